//! Simplified Chinese: what is said of a real cluster's trace.

use super::{Chinese, nodes, who};
use crate::raft::{ReplicaId, ReplicaSet, RoleKind};
use crate::says;
use crate::text::{Sentence, Traces, log_event};
use crate::trace::{Event, Fault, Kind, Message, Trace, What, Wrong};

/// A message leaves a node.
fn sent(me: Sentence, message: &Message) -> Sentence {
    let to = who(message.to);
    match (message.kind, message.is_answer, message.ok) {
        (Kind::Vote, false, _) => says!("{} 向{} 拉票。", me, to),
        (Kind::PreVote, false, _) => says!("{} 问{} 会不会投票给它。", me, to),
        (Kind::Vote, true, Some(true)) => says!("{} 投票给{}。", me, to),
        (Kind::Vote | Kind::PreVote, true, Some(false)) => says!("{} 拒绝投票给{}。", me, to),
        (Kind::Append, false, _) if message.entries.unwrap_or(0) > 0 => says!("{} 把条目发给{}。", me, to),
        (Kind::Append | Kind::Heartbeat, false, _) => says!("{} 告诉{}：自己在领导。", me, to),
        (Kind::Append, true, Some(true)) => says!("{} 告诉{}：条目已经有了。", me, to),
        (Kind::Append, true, Some(false)) => says!("{} 拒绝{} 的条目。", me, to),
        (Kind::Snapshot, false, _) => says!("{} 把快照发给{}。", me, to),
        _ => says!("{} 答复{}。", me, to),
    }
}

impl Traces for Chinese {
    fn wrong(&self, fault: &Fault) -> Sentence {
        let me = who(fault.node);
        match fault.wrong {
            Wrong::VotedTwice { term, first, second } => {
                says!("{} 在任期 {} 投票给{}，而此前已投给{}。", me, term, who(second), who(first))
            }
            Wrong::VotedForOlderLog { to } => says!("{} 投票给{}，而对方的日志比自己的旧。", me, who(to)),
            Wrong::KeptVote { term, to } => {
                says!("{} 在任期 {} 拒绝投票给{}，而它还没投过票，对方的日志也够新。", me, term, who(to))
            }
            Wrong::LedWithoutMajority { term, have, need } => {
                says!("{} 领导任期 {}，但这个任期只得到 {} 票；需要 {} 票。", me, term, have, need)
            }
            Wrong::SecondLeader { term, first } => {
                says!("{} 领导任期 {}，而这个任期已由{} 领导。", me, term, who(first))
            }
            Wrong::TermFell { from, to } => says!("{} 从任期 {} 退回任期 {}。", me, from, to),
            Wrong::IgnoredTerm { told, term } => says!("{} 已得知任期 {}，却留在任期 {}。", me, told, term),
            Wrong::ObeyedOldLeader { old, term } => {
                says!("{} 在任期 {}，却接受任期 {} 的领导者发来的条目。", me, term, old)
            }
            Wrong::TookWithoutMatch { index } => {
                says!("{} 的日志里没有条目 {}，却接受了它后面的条目。", me, index)
            }
            Wrong::CutLog { from, to } => {
                says!("{} 把日志从 {} 个条目截到 {} 个，而并没有什么与它们冲突。", me, from, to)
            }
            Wrong::CommittedTooFar { index, agrees } => {
                says!("{} 认为条目 {} 已提交，却只知道到条目 {} 为止与领导者一致。", me, index, agrees)
            }
            Wrong::CommittedOldTerm { index } => {
                says!("{} 是领导者，认为旧任期的条目 {} 已提交，而自己任期的条目还没有一个提交。", me, index)
            }
            Wrong::CommittedWithoutMajority { index, have, need } => {
                says!("{} 认为条目 {} 已提交，但只有 {} 个节点有它；需要 {} 个。", me, index, have, need)
            }
            Wrong::CommittedOther { index } => {
                says!("{} 认为条目 {} 已提交，而那里早就提交过另一个条目。", me, index)
            }
            Wrong::ForgotTerm { from, to } => says!("{} 重启前在任期 {}，现在却在任期 {}。", me, from, to),
            Wrong::ForgotVote { term } => says!("{} 重启后，不记得在任期 {} 投给了谁。", me, term),
            Wrong::ForgotLog { from, to } => says!("{} 说过有 {} 个条目；重启后却有 {} 个。", me, from, to),
            Wrong::AppliedOutOfOrder { index, next } => {
                says!("{} 应用条目 {}；下一个该是条目 {}。", me, index, next)
            }
            Wrong::AppliedTooEarly { index, commit } => {
                says!("{} 应用条目 {}，而只提交了 {} 个条目。", me, index, commit)
            }
        }
    }

    fn happened(&self, event: &Event) -> Sentence {
        let me = who(event.node);
        match &event.what {
            What::Start => says!("{} 启动。", me),
            What::Stop => says!("{} 停止。", me),
            What::Apply(index) => says!("{} 应用条目 {}。", me, *index),
            What::Send(message) => sent(me, message),
            What::Receive(message) => says!("{} 收到{} 的消息。", me, who(message.from)),
            What::Note(_) => log_event::describe(self, "任期", event).unwrap_or_default(),
            What::State => match (event.now.role, event.now.term) {
                (Some(RoleKind::Leader), Some(term)) => says!("{} 是任期 {} 的领导者。", me, term),
                (Some(RoleKind::Candidate), Some(term)) => says!("{} 在任期 {} 参选。", me, term),
                (Some(RoleKind::Prospective), _) => says!("{} 打听自己能否当选。", me),
                (_, Some(term)) => says!("{} 在任期 {}。", me, term),
                (_, None) => says!("{} 报告自己的状态。", me),
            },
        }
    }

    fn new_voters(&self, leader: ReplicaId, voters: ReplicaSet) -> Sentence {
        says!("{} 的投票者变了，现在是{}。", who(leader), nodes(voters))
    }

    fn on_message(&self, message: &Message) -> &'static str {
        match (message.kind, message.is_answer, message.ok) {
            (Kind::Vote, false, _) => "请投我",
            (Kind::PreVote, false, _) => "会投我吗？",
            (Kind::Vote | Kind::PreVote, true, Some(true)) => "同意",
            (_, true, Some(false)) => "拒绝",
            (Kind::Snapshot, false, _) => "快照",
            _ => "",
        }
    }

    fn understood(&self, trace: &Trace) -> String {
        let (events, nodes, unread) = (trace.events.len(), trace.names.len(), trace.unread.0);
        let mut says = format!("{nodes} 个节点的 {events} 个事件。");
        if unread > 0 {
            says += &format!("另有 {unread} 行略过。");
        }
        if trace.moved > 0 {
            says += &format!("按时钟看，{} 条消息还没发送就到达；它们已被挪后。", trace.moved);
        }
        says
    }

    fn line(&self, number: u32) -> String {
        format!("第 {number} 行")
    }

    fn rule_broken(&self, wrong: Wrong) -> &'static str {
        match wrong {
            Wrong::VotedTwice { .. } => "Raft §5.2：每个任期只投一票",
            Wrong::VotedForOlderLog { .. } => "Raft §5.4.1：不投给落后的日志",
            Wrong::KeptVote { .. } => "Raft figure 2：新任期有新的一票",
            Wrong::LedWithoutMajority { .. } => "Raft §5.2：同一任期的选票须过半",
            Wrong::SecondLeader { .. } => "Raft §5.2：每个任期最多有一个领导者",
            Wrong::TermFell { .. } => "Raft §5.1：任期从不变小",
            Wrong::IgnoredTerm { .. } => "Raft §5.1：得知更高的任期，就进入它",
            Wrong::ObeyedOldLeader { .. } => "Raft §5.1：拒绝旧领导者的条目",
            Wrong::TookWithoutMatch { .. } => "Raft §5.3：新条目的前一个条目必须匹配",
            Wrong::CutLog { .. } => "Raft figure 2：只有冲突才截断日志",
            Wrong::CommittedTooFar { .. } => "Raft figure 2：跟随者只提交到确知一致之处",
            Wrong::CommittedOldTerm { .. } => "Raft §5.4.2：只有自己任期的条目靠计数提交",
            Wrong::CommittedWithoutMajority { .. } => "Raft §5.3：条目到了多数派才算提交",
            Wrong::CommittedOther { .. } => "Raft §5.4：提交了的不再改变",
            Wrong::ForgotTerm { .. } | Wrong::ForgotVote { .. } | Wrong::ForgotLog { .. } => {
                "Raft figure 2：任期、选票和日志先写入磁盘，再答复"
            }
            Wrong::AppliedOutOfOrder { .. } => "Raft §5.3：按日志的顺序应用条目",
            Wrong::AppliedTooEarly { .. } => "Raft §5.3：只应用已提交的条目",
        }
    }
}
