//! Simplified Chinese: what a command did.

use super::{Chinese, client, node, who};
use crate::raft::{Ask, MemberChange};
use crate::says;
use crate::sim::{Command, EventName, Writes};
use crate::text::keys::key_name;
use crate::text::{Labels, PageTexts, Part, Sentence, Thing};

/// The name of an event, such as `link 2>3 #17`.
fn named(event: EventName) -> Sentence {
    let name = event.to_string();
    match event {
        EventName::Delivery { from, to, number, is_copy } => {
            Part::Thing(Thing::Message((from, to, number, is_copy)), name.into()).into()
        }
        EventName::Timer { .. } | EventName::Task { .. } | EventName::Client { .. } => name.into(),
    }
}

/// Says what a command did.
pub(super) fn command(command: &Command) -> Sentence {
    // A message in flight, with its sender and its receiver.
    let message = |from, to, number, is_copy| {
        let what = Part::Thing(Thing::Message((from, to, number, is_copy)), "消息".into());
        says!("{} 发给{} 的{}", who(from), who(to), what)
    };
    let link = |from, to| says!("{} 到{} 的连接", who(from), who(to));
    match *command {
        Command::Crash { replica, keep_unflushed: true } => {
            says!("{} 崩溃。写下的内容都还在磁盘上，不管有没有刷盘。", node(replica))
        }
        Command::Crash { replica, .. } => says!("{} 崩溃。已经刷盘的内容还在。", node(replica)),
        Command::Restart { replica, is_wiped: true } => says!(
            "{} 以空磁盘启动：许下的承诺和日志都丢了。只有让换了磁盘的节点重新加入集群，Raft 才经得起。",
            node(replica)
        ),
        Command::Restart { replica, .. } => says!("{} 重启，从磁盘恢复。", node(replica)),
        Command::Resign { replica } => says!("{} 被要求辞任。", node(replica)),
        Command::ChangeMembers { replica, how, who } => {
            let who = super::nodes(who);
            match how {
                MemberChange::Add => says!("{} 被要求让{} 成为投票者。", node(replica), who),
                MemberChange::Remove => says!("{} 被要求取消{} 的投票权。", node(replica), who),
                MemberChange::Learn => says!("{} 被要求让{} 只收日志，不投票。", node(replica), who),
                MemberChange::Replace => says!("{} 被要求只让{} 做投票者。", node(replica), who),
            }
        }
        Command::Transfer { replica, to: Some(to) } => {
            says!("{} 被要求把领导权移交给{}。", node(replica), node(to))
        }
        Command::Transfer { replica, to: None } => says!("{} 被要求移交领导权。", node(replica)),
        Command::Ask { replica, ask } => match ask {
            Ask::Read { key } => says!("客户端问{}：{} 的值是多少。", node(replica), key_name(key)),
            Ask::Register => says!("客户端向{} 申请会话。", node(replica)),
            Ask::Add { session: 0, key, by, .. } => {
                says!("客户端让{} 给 {} 加 {}。", node(replica), key_name(key), by)
            }
            Ask::Add { session, number, key, by } => says!(
                "会话 {} 的客户端让{} 给 {} 加 {}：这是它的第 {} 条命令。",
                session,
                node(replica),
                key_name(key),
                by,
                number
            ),
        },
        Command::TakeSnapshot { replica } => says!("{} 被要求写快照。", node(replica)),
        Command::Upgrade { replica } => says!("{} 被要求把投票者写进日志，这样就能更改。", node(replica)),
        Command::Append { replica, count, .. } => says!("客户端在{} 追加 {} 条命令。", node(replica), count),
        Command::Shutdown { replica, .. } => says!("{} 被要求正常关闭。", node(replica)),
        Command::Cancel { replica, number } => {
            says!("手动从{} 的执行器拿走任务 #{}；节点并不知情。", node(replica), number)
        }
        Command::RunNow { event: EventName::Timer { replica, .. } } => says!("手动让{} 超时。", node(replica)),
        Command::RunNow { event: EventName::Delivery { from, to, number, is_copy } } => {
            says!("手动让{}立即到达。", message(from, to, number, is_copy))
        }
        Command::RunNow { event } => says!("手动让它现在发生：{}。", named(event)),
        Command::Drop { from, to, number, is_copy } => {
            says!("手动丢弃{}。", message(from, to, number, is_copy))
        }
        Command::SetHeld { from, to, number, is_copy, is_held: true } => {
            says!("手动扣住{}：放行后才会到达。", message(from, to, number, is_copy))
        }
        Command::SetHeld { from, to, number, is_copy, .. } => {
            says!("放行{}，它继续飞。", message(from, to, number, is_copy))
        }
        Command::Duplicate { from, to, number, .. } => {
            says!("手动让{}到达两次。", message(from, to, number, false))
        }
        Command::Delay { from, to, number, is_copy, by_us } => {
            says!("手动让{}晚到 {}。", message(from, to, number, is_copy), Chinese.span(by_us))
        }
        Command::Swap { one, other } => {
            says!("两条消息互换到达时刻：{} 和 {}。", named(one.into()), named(other.into()))
        }
        Command::PushBack { event, by_us } => says!("手动推迟 {}：{}。", Chinese.span(by_us), named(event)),
        Command::SpaceTimers { apart_us: 0 } => says!("各节点参选前的超时将同时到期：谁也不抢先。"),
        Command::SpaceTimers { apart_us } => {
            says!("各节点参选前的超时将依次到期，相隔 {}。", Chinese.span(apart_us))
        }
        Command::Pause { replica } => {
            says!("{} 暂停：什么也不做，消息在门口等着。时钟照走。", node(replica))
        }
        Command::Resume { replica } => says!("{} 继续，先处理积压的事。", node(replica)),
        Command::SetClock { replica, rate_ppm } => {
            says!("{} 的时钟从现在起以 {}% 的速度走。", node(replica), Chinese.percent(rate_ppm))
        }
        Command::Partition { groups } if groups.last() == 0 => says!("全体回到同一组。"),
        Command::Partition { groups } => {
            says!("集群分成 {} 组：从现在起，组与组之间的消息都会丢失。", groups.last() + 1)
        }
        Command::Heal => says!("全部修复：没有断开的连接，全体在同一组。"),
        Command::AddClient { options } => says!(
            "一个客户端加入{}。它等答复 {} ms，每个请求最多发送 {} 次。",
            match options.writes {
                Writes::Set => "",
                Writes::Add => "，负责计数",
                Writes::AddOnce => "，在会话里计数",
            },
            options.timeout_ms,
            options.attempts
        ),
        Command::ClientRequest { client: which, key, value } => {
            says!("{} 想设置 {}。", client(which), Chinese.write(key, value))
        }
        Command::ClientRead { client: which, key } => {
            says!("{} 想知道 {} 的值。", client(which), key_name(key))
        }
        Command::SetRate { client: which, every_us: 0 } => says!("{} 不再自己写入。", client(which)),
        Command::SetRate { client: which, every_us } => {
            says!("{} 从现在起每 {} 写入一次。", client(which), Chinese.span(every_us))
        }
        Command::SetCut { from, to, is_cut: true } => {
            says!("{}断开：从现在起，经过它的消息都会丢失。", link(from, to))
        }
        Command::SetCut { from, to, .. } => says!("{}恢复了。", link(from, to)),
        Command::SetLink { link: Some((from, to)), .. } => says!("{}从现在起表现不同。", link(from, to)),
        Command::SetLink { link: None, .. } => says!("所有连接从现在起表现不同。"),
    }
}
