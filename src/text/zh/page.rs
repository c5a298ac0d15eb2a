//! Simplified Chinese: the words of the page itself, and the short sentences on its stage.

use super::{LEADER, LOG, MAJORITY, VOTE, art, count, epoch as epoch_of, message_short, nodes, who};
use crate::explain::{Change, Headline, Reason, Write};
use crate::lesson::Guess;
use crate::raft::{AnyKind, MessageSummary, ReplicaId, ReplicaSet, RoleKind};
use crate::says;
use crate::scenario::link::LinkError;
use crate::scenario::{Code, InputError, Record};
use crate::session::{ActError, BRANCHES_MAX, Difference, Fork};
use crate::sim::{CallFate, ClientState, Command, CommandError, EventName, Outcome, Plan, Property};
use crate::text::keys::key_name;
use crate::text::{
    ActLabels, Around, Art, Chinese, CostLabels, DetailLabels, HuntLabels, Notice, PageLabels, PageTexts, PanelLabels,
    Part, Phrases, SchoolLabels, Sentence, Thing, TraceLabels, Words,
};
use crate::text::{Events, Labels, Language};

/// A number that may be large, with the space that it needs before Chinese words: `340 `, `12 万`.
fn many(count: f64) -> String {
    if count < 1e5 {
        format!("{count:.0} ")
    } else if count < 1e8 {
        format!("{:.0} 万", count / 1e4)
    } else {
        format!("{:.1} 亿", count / 1e8)
    }
}

/// A write: `x = 3`.
fn write(name: u16, value: u64) -> String {
    format!("{} = {value}", key_name(name))
}

/// A write that leads to its entry in the log when it is pressed.
fn written(write_of: Write) -> Sentence {
    Part::Thing(Thing::Entry(write_of.offset), write(write_of.key, write_of.value).into()).into()
}

/// What stands between Chinese words and the protocol's word for a term: a space if that word is `epoch`.
const fn gap(words: &Words) -> &'static str {
    if words.epoch.is_ascii() { " " } else { "" }
}

/// A term right after Chinese words: `领导任期 2`, `领导 epoch 2`.
fn then_epoch(words: &Words, epoch: u32) -> Sentence {
    says!("{}{}", gap(words), epoch_of(words, epoch))
}

/// What the nodes are called.
const fn member(words: &Words) -> &'static str {
    if words.pulls { "控制器" } else { "节点" }
}

/// Says how a safety property was broken.
fn broken(words: &Words, property: Property, epoch: u32, lacks: Option<Write>) -> Sentence {
    if let Some(write) = lacks {
        return says!("{} 已完成，新领导者却没有它。", written(write));
    }
    match property {
        Property::ElectionSafety => says!("{} 有两个领导者。", epoch_of(words, epoch)),
        Property::LeaderAppendOnly => says!("领导者改了自己的日志。"),
        Property::LogMatching => says!("两份日志有同一个条目，之前的内容却不同。"),
        Property::LeaderCompleteness => says!("新领导者缺少一个已完成的{}。", words.entry),
        Property::StateMachineSafety => says!("两个节点在同一位置完成了不同的写入。"),
        Property::MonotonicEpoch => says!("有个节点退回了更早的{}{}。", gap(words), words.epoch),
        Property::MonotonicCommit => says!("有个节点收回了已完成的内容。"),
        Property::HighWatermarkOnMajority => says!("内容还没存到多数节点，领导者却说已完成。"),
        Property::LeaderHighWatermark => says!("新领导者知道的比上一任少。"),
        Property::LinearizableReads => says!("客户端读到了旧值。"),
        Property::ExactlyOnce => says!("发送两次的命令执行了两次。"),
    }
}

impl PageTexts for Chinese {
    fn page(&self) -> &'static PageLabels {
        &LABELS
    }

    fn first_lesson(&self) -> &'static str {
        include_str!("first.json")
    }

    fn wrong_input(&self, error: &InputError) -> String {
        let what = match error.code {
            Code::Shape => "写法不对",
            Code::Range => "数值超出范围",
            Code::TooMuch => "太多了",
            Code::NoSuch => "它指的东西不存在",
            Code::Contradiction => "与别处矛盾",
            Code::Version => "版本未知",
            Code::CannotBeDone => "在这里做不到",
        };
        // The exact reason is worded for whoever writes files by hand, in English.
        format!("{what}（{}）", error.says)
    }

    fn write(&self, key: u16, value: u64) -> String {
        write(key, value)
    }

    fn message_short(&self, summary: &MessageSummary<AnyKind>) -> &'static str {
        message_short(summary)
    }

    fn headline(&self, words: &Words, headline: &Headline) -> Sentence {
        match *headline {
            Headline::Broken { property, epoch, lacks, .. } => {
                says!("{}这绝不该发生。", broken(words, property, epoch, lacks))
            }
            Headline::Done(write) => says!("{} 已完成。", written(write)),
            Headline::Leaders(ref leaders) => {
                let mut all = says!("{} 个领导者：", leaders.len());
                for (place, &(id, epoch)) in leaders.iter().enumerate() {
                    let before = if place == 0 { "" } else { "，" };
                    all = all.and(says!("{}{} 在{}", before, who(id), then_epoch(words, epoch)));
                }
                all.and("。".into())
            }
            Headline::TooFew { left, need } => says!("能投票的还剩 {} 个，需要 {} 票。", left, need),
            Headline::Asks { candidate, votes, need } if votes >= need => {
                says!("{} 得到 {} 票。", who(candidate), votes)
            }
            Headline::Asks { candidate, votes, need } => {
                says!("{} 在拉票：有 {} 票，需要 {} 票。", who(candidate), votes, need)
            }
            Headline::Rivals { candidates, need } => says!("{} 在拉票，各需要 {} 票。", nodes(candidates), need),
            Headline::PreVote { candidates, votes, need } => Phrases(self, words).pre_vote(candidates, votes, need),
            Headline::SplitVote { epoch, .. } => Phrases(self, words).split_vote(epoch),
            Headline::Nobody => says!("没有领导者。"),
            Headline::Waits { write, on, need, is_old } => {
                let is_on = says!("{} 在 {} 个{}上", written(write), on, member(words));
                if on < need {
                    says!("{}，需要 {} 个。", is_on, need)
                } else if is_old {
                    says!("{}，但属于更早的{}{}。", is_on, gap(words), words.epoch)
                } else {
                    says!("{}，够了。", is_on)
                }
            }
            Headline::Leads { leader, epoch, is_alone: true } => {
                says!("{} 独自领导{}。", who(leader), then_epoch(words, epoch))
            }
            Headline::Leads { leader, epoch, .. } => says!("{} 是{} 的领导者。", who(leader), then_epoch(words, epoch)),
        }
    }

    fn brief(&self, words: &Words, change: Change, around: &Around) -> Sentence {
        let Around { need, of, left, role, epoch, leader, write, is_whole, .. } = *around;
        match change {
            Change::Elected { .. } if of == 1 => says!("自己的一票就够了。"),
            Change::Elected { leader: id, .. } => says!("{} 票中有 {} 票投给了{}。", of, need, who(id)),
            Change::Campaigns(id) if around.is_by_hand => says!("你让{} 超时，它就开始拉票。", who(id)),
            Change::Campaigns(id) => {
                says!("{} 没听到领导者，{}耗尽了。", who(id), art(Art::Patience, "耐心"))
            }
            Change::Counted { candidate, from, is_yes } => {
                says!("{} {}投票给{}。", who(from), if is_yes { "同意" } else { "拒绝" }, who(candidate))
            }
            Change::Vote { by, to, is_yes: true } => {
                says!("{} 在{} 只有一张{}，投给了{}。", who(by), then_epoch(words, epoch), VOTE, who(to))
            }
            Change::Vote { by, to, .. } => says!("{} 不投票给{}。", who(by), who(to)),
            Change::Stopped(id) if left < need => {
                says!("{} 崩溃了。选出领导者要 {} 票，能投票的只剩 {} 个。", who(id), need, left)
            }
            Change::Stopped(id) => {
                let enough = if left == need { "，刚好够选出领导者" } else { "" };
                says!("{} 崩溃了。还剩 {} 个{}。", who(id), left, enough)
            }
            Change::Started(id) => says!("{} 回来了，还记得{}。", who(id), then_epoch(words, epoch)),
            Change::Network if is_whole => says!("所有节点又能互相联系了。"),
            Change::Network => says!("水就是断开的地方：什么都过不去。"),
            Change::Deposed(id) => match leader {
                Some(leader) => says!("{} 不再领导，现在跟随{}。", who(id), who(leader)),
                None => says!("{} 不再领导，现在处于{}。", who(id), then_epoch(words, epoch)),
            },
            Change::Role(id) => match (role, leader) {
                (Some(RoleKind::Follower), Some(leader)) => {
                    says!("{} 得知{}，跟随{}。", who(id), then_epoch(words, epoch), who(leader))
                }
                _ if let Some(leader) = around.late => says!("{} 刚收到{} 崩溃前发出的消息。", who(id), who(leader)),
                _ => says!("{} 得知{}。", who(id), then_epoch(words, epoch)),
            },
            Change::Committed { .. } => {
                says!("{} 个中有 {} 个存下了它，这就是{}。它的方块变成实心。", of, need, MAJORITY)
            }
            Change::Log(id) => match write {
                Some(write) if around.is_in_vain => {
                    says!(
                        "{} 把 {} 写进了{}，但保不住：{}在这个位置有别的内容。",
                        who(id),
                        written(write),
                        LOG,
                        MAJORITY
                    )
                }
                Some(write) => says!("{} 把 {} 写进了{}。", who(id), written(write), LOG),
                None if around.has_new_voters => says!("{} 有了新的投票者名单。", who(id)),
                None => says!("{} 的{}变了。", who(id), LOG),
            },
            Change::Cut(id) => match leader {
                Some(leader) => says!("{} 丢弃了{}（{}）没有的内容。", who(id), LEADER, who(leader)),
                None => says!("{} 丢弃了{}没有的内容。", who(id), LEADER),
            },
            Change::Noted { by, note } => super::note(by, &note),
            Change::Refused { by, why } => super::events::refused(words, by, why),
        }
    }

    fn start(&self, words: &Words, of: u32) -> Sentence {
        let fuse = art(Art::Patience, "引线");
        if of == 1 {
            return says!("一个节点保存着一份写入列表。{}烧完后，它就选自己当领导者。", fuse);
        }
        says!(
            "{} 个{}保存同一份写入列表，要由其中一个领导。谁的{}先烧完，谁就先向其他节点争取{}。",
            of,
            member(words),
            fuse,
            VOTE
        )
    }

    fn reason(&self, words: &Words, reason: Reason) -> Sentence {
        match reason {
            Reason::Down { epoch, entries: 0 } => says!("它停了。磁盘上还记着{}。", then_epoch(words, epoch)),
            Reason::Down { epoch, entries } => {
                says!("它停了。磁盘上还有 {}，也记着{}。", count(words, entries), then_epoch(words, epoch))
            }
            Reason::Paused => says!("它停着不动。消息等在门口。"),
            Reason::Leads { of: 1, .. } => says!("它在领导，投票者只有一个。"),
            Reason::Leads { need, of } => says!("它在领导，且能联系到多数派：{} 个中至少 {} 个。", of, need),
            Reason::LeadsInVain { with, of } if with.is_empty() => {
                says!("它在领导，但没人听得到：{} 个中只有它自己。", of)
            }
            Reason::LeadsInVain { with, of } => {
                says!("它在领导，但算上{}，{} 个中也只有 {} 个。", nodes(with), of, with.len() + 1)
            }
            Reason::LeftBehind { epoch } => says!("它还在领导：它没听说过{}。", then_epoch(words, epoch)),
            Reason::Asks { votes, need } => says!("它没听到领导者，所以在拉票：有 {} 票，需要 {} 票。", votes, need),
            Reason::CannotWin => says!("它在拉票，但这次赢不了：太多节点已投票给别人。"),
            Reason::Follows(leader) => says!("它跟随{}。每次听到那边的消息，就换一根新引线。", who(leader)),
            Reason::Observes { voters } if voters.len() > 5 => {
                says!("它复制日志，没有投票权。另外 {} 个节点有。", voters.len())
            }
            Reason::Observes { voters } => says!("它复制日志，没有投票权。{} 有。", nodes(voters)),
            Reason::Waits => says!("它现在听不到领导者。身边的引线烧完后，它就拉票。"),
            Reason::WouldLose { is_apart: true } => says!("它听不到领导者，能联系到的节点也太少，自己当不了。"),
            Reason::WouldLose { .. } => says!("它听不到领导者，而太多节点的日志比它的更新。"),
            Reason::AsksPreVotes { votes, need } => crate::tr!(in self, "reason-pre-votes", votes = votes, need = need),
            Reason::LogBehind { own, ahead, theirs } => Phrases(self, words).log_behind(own, ahead, theirs),
            Reason::NewDisk => crate::tr!(in self, "reason-new-disk").by("KIP-853"),
            Reason::LacksMajorityOf(voters) => Phrases(self, words).about("reason-lacks-majority", voters),
            Reason::Resigned => says!("它领导过，现在请其他节点另选一个。"),
        }
    }

    fn client_knows(&self, last: Option<(String, Outcome)>) -> String {
        let Some((write, outcome)) = last else { return "客户端还没写过东西".to_owned() };
        match outcome {
            Outcome::Waits | Outcome::Asked => format!("客户端在等 {write} 的答复"),
            Outcome::Acknowledged { .. } => format!("客户端知道 {write} 已完成"),
            Outcome::Refused => format!("客户端知道没有节点接受 {write}"),
            Outcome::Unknown => format!("客户端不知道 {write} 结果如何"),
        }
    }

    fn water(&self, groups: &[ReplicaSet]) -> Sentence {
        match *groups {
            [one, other] => says!("{} 和{} 互相联系不上。", nodes(one), nodes(other)),
            _ => says!("什么都过不了水：有 {} 座岛。", groups.len()),
        }
    }

    fn sender_and_receiver(&self, from: ReplicaId, to: ReplicaId) -> Sentence {
        says!("从{} 到{}。", who(from), who(to))
    }

    fn to(&self, id: ReplicaId) -> Sentence {
        says!("到{}", who(id))
    }

    fn join(&self, with: ReplicaId) -> Sentence {
        says!("加入{}", who(with))
    }

    fn undo(&self, done: &Command) -> &'static str {
        match done {
            Command::Crash { .. } => "撤销崩溃",
            Command::Restart { .. } => "撤销启动",
            Command::Append { .. } | Command::ClientRequest { .. } | Command::SetRate { .. } => "撤销写入",
            Command::Partition { .. } | Command::SetCut { is_cut: true, .. } => "撤销断开",
            Command::Heal | Command::SetCut { .. } => "撤销修复",
            Command::RunNow { event: EventName::Timer { .. } } => "撤销超时",
            Command::RunNow { event: EventName::Delivery { .. } } => "撤销送达",
            Command::Drop { .. } => "撤销丢弃",
            Command::SetHeld { is_held: true, .. } => "撤销扣住",
            _ => "撤销",
        }
    }

    fn behind(&self, count: u64) -> String {
        format!("落后 {count}")
    }

    fn must_agree(&self, is_new: bool, need: u32, of: u32) -> String {
        format!("{}投票者：需 {need}/{of}", if is_new { "新" } else { "旧" })
    }

    fn patience(&self, us: u64) -> Sentence {
        says!("耐心到 {}", self.time(us))
    }

    fn island(&self, with: ReplicaSet) -> Sentence {
        says!("所在的岛：{}", nodes(with))
    }

    fn flight_name(&self, from: ReplicaId, to: ReplicaId, is_answer: bool, says: &str, entries: usize) -> Sentence {
        let what = match (says, entries) {
            ("", 0) if is_answer => "答复".to_owned(),
            ("", 0) => "心跳".to_owned(),
            ("", _) => format!("{entries} 个条目"),
            _ => format!("“{says}”"),
        };
        says!("{}，从{} 到{}", what, who(from), who(to))
    }

    fn reign(&self, words: &Words, leader: ReplicaId, epoch: u32) -> [Sentence; 3] {
        [says!("{}，{}", who(leader), epoch_of(words, epoch)), epoch_of(words, epoch), epoch.into()]
    }

    fn link_is_long(&self, letters: usize) -> String {
        format!("这个链接有 {letters} 个字符。有些聊天和邮件软件会截断这么长的链接；那就改用文件分享。")
    }

    fn bad_link(&self, error: &LinkError) -> (&'static str, String) {
        match error {
            LinkError::Damaged => (
                "链接不完整或已损坏",
                "有些字符缺失或被改动，所以什么都没打开。链接还在地址栏里：也许复制时漏掉了末尾。".to_owned(),
            ),
            LinkError::Unknown(version) => (
                "链接的版本未知",
                format!("链接是完整的，但由本页面的版本 {version} 生成，这里不认识。请试试更新的页面。"),
            ),
            LinkError::Invalid(error) => {
                ("链接的内容不成立", format!("链接是完整的，但 {} 无法打开：{}。", error.path, self.wrong_input(error)))
            }
        }
    }

    fn link(&self, from: ReplicaId, to: ReplicaId) -> Sentence {
        says!("从{} 到{} 的连接", who(from), who(to))
    }

    fn swap(&self, other: &str) -> String {
        format!("与 {other} 交换")
    }

    fn client_fields(&self, state: &ClientState) -> Vec<(&'static str, String)> {
        let (tally, options) = (state.tally(), state.options());
        vec![
            ("询问", format!("节点 {}", state.believes())),
            ("完成", tally.acknowledged.to_string()),
            ("被拒绝", tally.refused.to_string()),
            ("结果未知", tally.unknown.to_string()),
            ("最多等待", format!("{} ms", options.timeout_ms)),
            ("尝试", format!("{} 次", options.attempts)),
        ]
    }

    fn outcome(&self, words: &Words, outcome: Outcome) -> String {
        match outcome {
            Outcome::Waits => "排队中".to_owned(),
            Outcome::Asked => "还没有答复".to_owned(),
            Outcome::Acknowledged { offset } => format!("已完成，{} {}", words.place, words.number(offset)),
            Outcome::Refused => "被拒绝".to_owned(),
            Outcome::Unknown => "未知".to_owned(),
        }
    }

    fn truth(&self, words: &Words, fate: CallFate, offset: u64) -> String {
        let fate = match fate {
            CallFate::Committed => "已完成",
            CallFate::Overwritten => "被覆盖",
            CallFate::Lost => "丢失",
            CallFate::Open => "未定",
        };
        format!("{fate}，{} {}", words.place, words.number(offset))
    }

    fn on_nodes(&self, count: u32) -> String {
        format!("在 {count} 个节点上")
    }

    fn setting(&self, path: &str) -> (&'static str, &'static str) {
        match path {
            "replicas" => ("节点", "1 到 25 个"),
            "seed" => ("种子", "决定一切随机"),
            "links.latency_min_us" => ("最短延迟", "ms"),
            "links.latency_max_us" => ("最长延迟", "ms"),
            "links.loss_ppm" => ("丢失的消息", "%"),
            "raft_client.poll_state_max_age_ms" => ("处理消息前，状态最多旧", "ms"),
            "raft_client.form" => ("执行器上的工作", ""),
            "protocol.kraft.observers" => ("其中的观察者", "最后几个"),
            "protocol.kraft.election_timeout_ms" => ("选举超时", "ms，最长为两倍"),
            "protocol.kraft.fetch_timeout_ms" => ("Fetch 超时", "ms"),
            "protocol.kraft.linger_ms" => ("追加前等待（linger）", "ms"),
            "protocol.kraft.bootstrap" => ("向投票者打听领导者", "在还不知道时"),
            "protocol.kraft.voters_from" => ("投票者名单来自", ""),
            "protocol.kraft.auto_join" => ("观察者申请投票权", "拿到日志之后"),
            "protocol.kraft.snapshot_every" => ("快照间隔", "条记录；0：只在要求时"),
            "protocol.classic.election_min_ms" => ("最短选举超时", "ms"),
            "protocol.classic.election_max_ms" => ("最长选举超时", "ms"),
            "protocol.classic.heartbeat_ms" => ("心跳间隔", "ms"),
            "protocol.classic.batch" => ("每个 AppendEntries 最多", "个条目"),
            "protocol.classic.backtracking" => ("nextIndex 如何后退", ""),
            "protocol.classic.refused" => ("被多数派拒绝的候选人", ""),
            "protocol.classic.newcomers" => ("其中的新节点", "最后几个；加入后才能投票"),
            "protocol.classic.snapshot_every" => ("快照间隔", "个条目；0：只在要求时"),
            "protocol.classic.reads" => ("如何答复读取", ""),
            "protocol.classic.rules.no_op" => ("no-op 条目", "在任期开始时"),
            "protocol.classic.rules.pre_vote" => ("PreVote", "先询问，再增加任期"),
            "protocol.classic.rules.check_quorum" => ("CheckQuorum", "领导者失去多数派就退位"),
            _ => ("", ""),
        }
    }

    fn replaced_by(&self, id: ReplicaId) -> Sentence {
        says!("改由{} 投票", who(id))
    }

    fn switch(&self, name: &str) -> &'static str {
        match name {
            "one_vote" => "节点在一个任期里只投一票",
            "vote_on_disk" => "选票先写入磁盘，再发出",
            "entries_on_disk" => "条目先写入磁盘，节点才说自己有",
            "compare_logs" => "不投票给日志落后的节点",
            "count_own_term" => "领导者只数自己任期的条目",
            "check_prev" => "新条目必须接得上前一个",
            "cut_at_conflict" => "只有矛盾才会截断日志",
            "refuse_old_term" => "不接受旧领导者的条目",
            "keep_known" => "忽略没有新内容的快照",
            "sessions_in_snapshot" => "快照包含客户端的会话",
            "config_from_log" => "以日志中最新的投票者名单为准",
            "config_rolls_back" => "条目被截掉，其中的投票者名单也作废",
            "one_change" => "投票者一次只做一项变更",
            "change_after_own_entry" => "新领导者先提交一个条目，再变更投票者",
            "joint" => "变更多个投票者要分两步",
            "both_majorities" => "过渡期间，新旧投票者都要同意",
            "removed_does_not_count" => "已离开的领导者不把自己算进去",
            "round_for_reads" => "领导者先问过其他节点，再答复读取",
            "own_entry_for_reads" => "新领导者先提交一个条目，再答复读取",
            "lease_needs_votes" => "刚听到领导者的节点不投票给别人",
            "lease_and_restart" => "刚启动的节点也不投票",
            "lease_and_terms" => "任期刚增加的节点也不投票",
            "lease_and_transfer" => "移交了领导权的领导者不再依靠租约",
            "pre_vote_lease" => "刚听到领导者的节点拒绝 PreVote",
            "run_once" => "发送两次的命令只执行一次",
            "catch_up" => "新投票者先拿到日志",
            "transfer_when_caught_up" => "领导权只移交给日志完整的节点",
            "own_epoch" => "高水位要等领导者自己 epoch 的一条记录",
            "only_voters" => "观察者存下的不算数",
            _ => "",
        }
    }

    fn altered(&self, words: &Words, rules: &[&str]) -> (String, String) {
        if rules.is_empty() {
            return (String::new(), String::new());
        }
        let (protocol, off) = (words.protocol, rules.len());
        let names: String = rules.iter().map(|rule| format!("“{}”", self.switch(rule))).collect();
        (format!("不是 {protocol}：关闭了 {off} 条规则"), format!("这不是 {protocol}。已关闭：{names}。"))
    }

    fn setting_choices(&self, path: &str) -> &'static [&'static str] {
        match path {
            "raft_client.form" => &["分开的事件", "一个轮询事件"],
            "protocol.classic.backtracking" => &["逐个", "按任期的第一个索引", "按双方的提示"],
            "protocol.kraft.voters_from" => &["配置", "配置，直到升级", "日志，这样可以变更投票者"],
            "protocol.classic.reads" => &["经过日志", "一次心跳之后", "凭租约", "由任意节点"],
            "protocol.classic.refused" => &["继续等待", "变为跟随者"],
            _ => &[],
        }
    }

    fn planned(&self, plan: &Plan, why_not: Option<&CommandError>) -> Sentence {
        let says = says!("{}：{}", self.time(plan.at_us), self.command(&plan.command));
        match why_not {
            None => says,
            Some(why) => says!("{}没能做到：{}。", says, self.cannot(why)),
        }
    }

    fn future(&self, id: u32) -> String {
        if id == 0 { "最初的未来".to_owned() } else { format!("未来 {}", id + 1) }
    }

    fn future_left(&self, from: &str, fork: &Fork, length: u64) -> Sentence {
        says!(
            "在 {} 从“{}”分出：{}共 {} 个事件。",
            self.time(fork.at_us),
            from.to_owned(),
            self.command(&fork.command),
            length
        )
    }

    fn run(&self, record: &Record) -> String {
        let done = match record.commands.len() {
            0 => String::new(),
            done => format!("，手动操作 {done} 次"),
        };
        format!("{}，事件 {}{done}", self.words(record.protocol.family()).protocol, record.position)
    }

    fn guessed(&self, said: Option<Option<ReplicaId>>, was: Option<ReplicaId>, is_right: bool) -> Sentence {
        let name = |id: Option<ReplicaId>| id.map_or_else(|| "“都不是”".into(), who);
        match said {
            Some(said) if is_right => says!("你猜{}，猜对了。", name(said)),
            Some(said) => says!("你猜{}，答案是{}。", name(said), name(was)),
            None => says!("答案是{}。", name(was)),
        }
    }

    fn guess(&self, guess: Guess, choices: &[String]) -> Sentence {
        match guess {
            Guess::Node(id) => who(id),
            Guess::Choice(place) => choices.get(place).cloned().unwrap_or_default().into(),
            Guess::ShowMe => "直接看了结果".into(),
            Guess::Did => "亲手做了".into(),
        }
    }

    fn result(&self, title: &str, variant: usize, given: &[(usize, String)]) -> String {
        let all: Vec<String> = given.iter().map(|(chapter, said)| format!("第 {chapter} 章：{said}")).collect();
        format!("{title}第 {variant} 套。{}。", all.join("；"))
    }

    fn answers(&self, variant: usize) -> String {
        format!("第 {variant} 套的答案")
    }

    fn you_said(&self, answer: &str) -> String {
        format!("你的回答是“{answer}”。")
    }

    fn right_is(&self, said: Option<&str>, right: &str) -> String {
        match said {
            Some(said) if said == right => format!("你的回答是“{right}”，答对了。"),
            Some(said) => format!("你的回答是“{said}”，正确答案是“{right}”。"),
            None => format!("正确答案是“{right}”。"),
        }
    }

    fn hunted(&self, events: u64, runs: u64, a_second: f64) -> String {
        format!(
            "试了 {}次模拟、{}个事件，每秒 {}个，还没找到。",
            many(runs as f64),
            many(events as f64),
            many(a_second)
        )
    }

    fn made_small(&self, acts: usize, events: u64, is_done: bool) -> String {
        let events = many(events as f64);
        if is_done {
            format!("只需 {acts} 个操作、{events}个事件。")
        } else {
            format!("正在去掉不需要的部分。还剩 {acts} 个操作、{events}个事件。")
        }
    }

    fn without(&self, says: &str) -> String {
        format!("没有它就不会这样：{says}")
    }

    fn both(&self, first: &str, second: &str) -> String {
        format!("{first}{second}")
    }

    fn minutes(&self, minutes: u8) -> String {
        format!("{minutes} 分钟")
    }

    fn notice(&self, notice: &Notice) -> (String, Option<&'static str>) {
        let plain = |says: &str| (says.to_owned(), None);
        let unopened = |why: &str| (format!("无法打开：{why}。一切照旧。"), None);
        match notice {
            Notice::CannotOpen(LinkError::Invalid(error)) => {
                unopened(&format!("{}：{}", error.path, self.wrong_input(error)))
            }
            Notice::CannotOpen(error) => unopened(self.bad_link(error).0),
            Notice::CannotRead(why) => unopened(why),
            Notice::Failed(failure) => (failure.text("zh"), failure.offers_download().then_some("下载")),
            Notice::LostRun => plain("此版本无法打开你上次的模拟。它仍保留在以前的模拟中；当前是一次新的模拟。"),
            Notice::Differs(first, commands) => {
                let before =
                    |index: usize| if index == 0 { "开头".to_owned() } else { format!("第 {index} 个命令") };
                let between = match *first {
                    Difference::Command(index) => format!("{}和第 {} 个命令", before(index), index + 1),
                    Difference::Moment => format!("{}和分享的时刻", before(*commands)),
                };
                (format!("这不是分享的那次模拟：两者在{between}之间出现不同。你看到的是另一次模拟。"), None)
            }
            Notice::NotOpened => plain("没有打开。一切照旧。"),
            Notice::Replaced => ("你刚才的模拟已保留。".to_owned(), Some("返回")),
            Notice::NoLesson => ("没有这一课，或者加载失败。一切照旧。".to_owned(), Some("全部课程")),
            Notice::LeftLesson => plain("现在你可以自由操作，课程会等你。"),
            Notice::LessonOver => {
                ("这一课结束了。现在由你来操作集群：点一个节点，或让客户端写点什么。".to_owned(), Some("换一课"))
            }
            Notice::NotKept => ("无法保存你的模拟：浏览器存储已满或被禁用。".to_owned(), Some("下载")),
            Notice::Cannot(error) => {
                let why = match error {
                    ActError::Command(why) => self.cannot(why).plain(&[]),
                    ActError::TooManyBranches => self.too_many_branches(BRANCHES_MAX).plain(&[]),
                    ActError::Input(wrong) => self.wrong_input(wrong),
                };
                (format!("做不到：{why}。"), None)
            }
            Notice::OtherFuture(_) => ("你的另一个未来已保留。".to_owned(), Some("去那里")),
            Notice::Planned(at_us) => (format!("将在 {} 发生。", self.time(*at_us)), None),
            Notice::NotYet(us) => (format!("运行了 {} s，还没等到。", us / 1_000_000), Some("继续等")),
            Notice::Never => plain("这样等不到它：先做点什么。"),
            Notice::NothingLeft => plain("不会再发生什么了。"),
            Notice::Full => plain("这次模拟已到链接能容纳的上限。请往回走，或开始另一次。"),
            Notice::Filming => plain("正在录制视频。暂停就会结束录制。"),
            Notice::Newer => ("本页面有新版本。".to_owned(), Some("加载")),
            Notice::WasHidden => plain("你离开时，时间停住了。"),
        }
    }
}

static LABELS: PageLabels = PageLabels {
    name: "Raftwerk",
    stage: "集群",
    client: "客户端",
    play: "播放",
    pause: "暂停",
    step: "下一步",
    step_back: "上一步",
    share: "分享",
    menu: "菜单",
    messages_and_logs: "消息与日志",
    mend: ["修复断开", "修复"],
    more: "为什么？",
    go_there: "去那里",
    first: "看看会是谁",
    time: "谁在何时领导",
    clock: "时间：速度与跳转",
    paces: ["原速", "留时间阅读", "快进"],
    one_event: "下一个事件",
    to_start: "回到开头",
    replaying: "正在重放这次模拟。",
    long_replay: "这次模拟很长，重放要花一会儿。",
    go_on: "继续",
    cancel: "不打开",
    own_run_back: "回到你自己的模拟",
    first_election: "改为打开第一次选举",
    undo: "撤销",
    back_to_run: "返回模拟",
    new_cluster: "新集群",
    same_run_in: "同一次模拟，改用",
    all_settings: "全部设置",
    theme: "外观",
    themes: ["跟随系统", "深色", "浅色"],
    motion: "动画",
    motions: ["跟随系统", "关", "开"],
    share_heading: "此刻的链接",
    link: "通向此刻的链接",
    copy_link: "复制链接",
    copied: "已复制",
    close: "关闭消息与日志",
    acts: ActLabels {
        crash: ("崩溃", 'C'),
        start: ("启动", 'S'),
        start_empty: ("用空磁盘启动", 'E'),
        resume: ("继续", 'G'),
        time_out: ("让它超时", 'T'),
        hand_over: ("让它领导", 'O'),
        read: ("读取", 'R'),
        replace: ("改由别的节点投票", 'N'),
        add_voter: ("让它投票", 'V'),
        remove_voter: ("不再让它投票", 'V'),
        cut_off: ("隔离", 'X'),
        join: ("到", 'I'),
        write_here: ("向它写入", 'W'),
        details: ("全部细节", 'A'),
        deliver: ("立即送达", 'N'),
        hold: ("扣住", 'H'),
        let_go: ("放行", 'L'),
        drop: ("丢弃", 'D'),
        write: ("写入", 'W'),
        write_steadily: ("持续写入", 'Y'),
        stop_writing: ("停止写入", 'Y'),
        mend: ("修复断开", 'M'),
    },
    details: DetailLabels {
        node: "节点",
        others: "它对其他节点的了解",
        crash_complete: "崩溃，但保留全部已写内容",
        pause: "暂停",
        shut_down: "关闭",
        resign: "卸任",
        snapshot: "写一个快照",
        upgrade: "把投票者写进日志",
        one_task: "只执行一个任务",
        executor: "事件循环中接下来的任务：点一下立即执行",
        last_vote: "为什么这样投票",
        because: "发出它的原因",
        cut_link: "断开这个方向",
        mend_link: "修复这个方向",
        cut_both: "断开两个方向",
        mend_both: "修复两个方向",
        requests_caption: "它写过什么，最新的在前",
        requests: ["写入", "客户端所知", "实际"],
        nobody_took: "没有节点接受",
        nothing: "无",
        says: "内容",
        acts: "可以做什么",
        links: "它的连接",
        numbers: [
            ("推迟到达", "ms"),
            ("再次到达，相隔", "ms"),
            ("时钟速度", "%"),
            ("写入间隔", "ms"),
            ("各超时相隔", "ms"),
            ("推迟触发", "ms"),
        ],
        conditions: [("最短延迟", "ms"), ("最长延迟", "ms"), ("丢失", "%"), ("重复到达", "%"), ("可能抢先", "%")],
        set_conditions: ["设置这个方向", "设置两个方向", "设置所有连接"],
        set: "设置",
    },
    panels: PanelLabels {
        cluster: "新集群",
        protocol: "协议",
        nodes: "节点",
        other_nodes: "1 到 25 个",
        network: "网络",
        networks: ["良好", "缓慢", "会丢消息"],
        start: "开始",
        all_settings: "全部设置",
        situation: "自己设定场景",
        situation_note: "依次输入每个条目的任期：1 1 2。设为领导的节点会先在新任期中当选。",
        situation_fields: ["日志", "任期", "投票给", "状态"],
        parts: ["运行", "领导", "停止", "被隔离"],
        rules: ("关闭一条规则", "每条规则都守着一个承诺。看看没有它会出什么问题。"),
        show_broken: "看看会出什么问题",
        keeps_going: "能有进展",
        start_here: "从这里开始",
        connections: "连接与客户端",
        how_to_cut: "要断开网络，就在图上画一条线：画在节点之间，或者圈住几个节点。",
        all_links: "所有连接",
        clients: "客户端",
        client_options: [("等待答复", "ms"), ("重新询问前停顿", "ms"), ("尝试", "次")],
        add_client: ["添加客户端", "添加计数的客户端", "添加在会话中计数的客户端"],
        timeouts: "拉票前的超时",
        align: "对齐：同时超时",
        why_nobody: "为什么选不出领导者？",
        plans: "计划",
        later: ("你接下来的操作发生在", "s"),
        take_back: "撤回",
        futures: "其他未来",
        futures_note: "在过去做任何事，都会开始另一个未来。原来的那个会保留。",
        here: "你在这里。",
        future_acts: ["去那里", "对比", "结束对比", "删除"],
        future_name: "名称",
        first_difference: "到第一处不同",
        other_protocol: "与另一种协议对比",
        catching_up: "正在赶上 …",
        earlier: "你以前的模拟",
        redo: "重做",
        safety: "安全性质",
        promises: ["守住了", "被打破"],
        event_before: "到前一个事件",
        title: "标题",
        question: ("想让大家看什么？", "接下来会怎样？"),
        answers: ("供选择的答案", "测验"),
        answer_fields: ["正确答案（可以不填）", "其他答案，最多 3 个，每行一个"],
        opens_at: ("打开时位于", ["此刻", "开头"]),
        takes: [("放进幻灯片", "图片、视频"), ("放进网页", "插图"), ("存到磁盘", "文件")],
        files: ["场景", "事件：文本", "事件：JSON 行", "事件：时序图"],
        pictures: ["矢量图（SVG）", "图片（PNG）", "动态图片（视频）"],
        copy_code: "复制用于网页的代码",
        open_file: "打开文件",
        span: ["从第几秒", "到第几秒"],
        tabs: ["接下来", "事件"],
        next_acts: ["现在", "扣住", "放行", "丢弃", "推迟"],
        more: "项未列出",
        search: "查找事件",
        none_found: "这里没有包含这些词的事件。",
        any_node: "任意节点",
        kinds: "事件类型",
        logs: "日志",
        zoom: ["显示更短时间", "显示更长时间"],
        chapters: ["下一章", "上一章"],
        marks: "词语、标记与按键",
        projector: "适合投影（Esc 返回）",
        on_off: ["开", "关"],
        open_full: "打开完整页面",
        jumps: (["上一个", "下一个"], ["选举", "角色变化", "提交", "故障", "消息", "定时器"]),
        untils: ["直到两个节点同时领导", "直到只剩心跳"],
    },
    hunt: HuntLabels {
        hunt: "搜寻",
        heading: "查找违反安全性质的模拟",
        note: "反复播放随机的模拟，其中有崩溃、断开和丢失的消息，直到有一次出现你选的情况。然后去掉它不需要的部分。",
        aim: ("直到", ["有承诺被打破", "两个节点同时领导", "10 s 没有领导者", "有写入丢失", "选不出领导者"]),
        off: ("关闭规则", "不关闭"),
        place: ("范围", ["各种集群", "这个集群"]),
        go: "搜寻",
        stop: "停止",
        small: "精简它",
        show: "给我看",
        broke: "搜寻中断了。请再试一次。",
    },
    costs: CostLabels {
        numbers: "统计",
        sent: ("发送的消息", "合计"),
        led: ("谁领导了多久", "没有领导者"),
        count_from: ["从此刻开始统计", "从开头开始统计"],
    },
    trace: TraceLabels {
        open: "导入日志",
        about: "在舞台上逐步播放，并指出能证明错误的每一行。文件只留在你的浏览器里。",
        kinds: [
            "etcd：一个或所有节点的日志",
            "Kafka：控制器的日志",
            "你自己的 Raft：无论它输出什么，由你说明每种行的意思",
        ],
        choose: "选择文件",
        example: "看一个例子",
        title: "你的集群输出的内容",
        wrong: "哪里出了错",
        nothing: "没有发现确定的错误。",
        take_over: "从这里接手",
        patterns: (
            "这些行是什么意思？",
            "每种行复制一行到这里，把会变的地方写成 {node}、{term} 或 {to}，并在 => 后面写它的意思：follower、candidate、leader、grants、refuses、got vote、start、stop 或 applies。例如：S{node} Granting Vote to S{to} at T{term} => grants",
        ),
        unknown: "还没看懂",
    },
    school: SchoolLabels {
        lessons: "课程",
        question: "你想知道什么？",
        paths: [
            ("第一个小时", "适合所有人，从零开始。"),
            ("遇到故障", "消息迟到、领导者被换下时。"),
            ("每条规则的理由", "拿掉一条规则，看看会出什么问题。"),
            ("Kafka 的 KRaft", "给运行 Kafka 或阅读其日志的人。"),
            ("客户端", "只调用集群的人会看到什么。"),
            ("场景", "不设提问：可以细看，也可以接着操作。"),
        ],
        finished: "已学完",
        none_found: "没有课程包含这些词。少写几个，或写你在画面上看到的。",
        press_node: "点那个节点。",
        show_me: "直接看结果",
        next: "下一步",
        back: "返回",
        it_was: "正确答案",
        sent: "有人把这个时刻发给了你。",
        see: "看看会发生什么",
        class: ("用于课堂", "课程"),
        class_acts: ["复制本章的链接", "同上，但先投票", "复制我的结果", "打印问题和答案"],
        next_lesson: "下一课",
        show_answer: "显示答案",
        did_it: "你做到了。",
        not_yet: "任务还没完成。",
        you: "你",
        resume: "回到课程",
        why: "讲解它的课程",
        leave: "自由操作",
    },
};
