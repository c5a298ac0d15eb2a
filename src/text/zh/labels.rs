//! Simplified Chinese: names of things, and the short texts beside them.

use super::details::marks;
use super::{client, epoch, mark, node, who};
use crate::raft::{AnyKind, Ended, MessageSummary, Payload, Ran, ReplicaId, RoleKind, TaskKind, Timer, TimerKind};
use crate::says;
use crate::sim::{Alarm, EventName};
use crate::text::keys::key_name;
use crate::text::{Chinese, English, Labels, Language, PageTexts, Sentence, Words};

/// The states of an entry, in the order of `view::CellState`.
const RECORD_STATES: [&str; 5] = ["尚不知是否已提交", "已提交", "已提交并应用", "永远无法提交", "与领导者的日志不同"];

const fn timer_kind(kind: TimerKind) -> &'static str {
    match kind {
        TimerKind::Election => "选举超时",
        TimerKind::Fetch => "Fetch 超时",
        TimerKind::CheckQuorum => "CheckQuorum 超时",
        TimerKind::BeginQuorumEpoch => "下一轮 BeginQuorumEpoch",
        TimerKind::Request => "请求超时",
        TimerKind::RetryBackoff => "重试前停顿",
        TimerKind::LongPoll => "搁置的 Fetch 超时",
        TimerKind::Shutdown => "关闭超时",
        TimerKind::Linger => "追加前等待（linger）",
        TimerKind::Heartbeat => "心跳",
        TimerKind::UpdateVoter => "UpdateVoter 周期",
        TimerKind::VoterChange => "变更投票者的时限",
        TimerKind::Transfer => "移交领导权的时限",
        TimerKind::CatchUp => "新投票者赶上的时限",
    }
}

impl Labels for Chinese {
    fn who(&self, id: ReplicaId) -> Sentence {
        who(id)
    }

    fn mark(&self, id: ReplicaId) -> Sentence {
        mark(id)
    }

    fn event_kinds(&self) -> [&'static str; 8] {
        ["全部", "角色变化", "投票", "拒绝", "提交", "日志", "故障与命令", "客户端"]
    }

    fn task(&self, kind: TaskKind) -> Sentence {
        match kind {
            TaskKind::Poll => says!("轮询"),
            TaskKind::PollState => says!("查看状态"),
            TaskKind::Message(from) => says!("来自{} 的消息", node(from)),
            TaskKind::PollListeners => says!("通知状态机"),
            TaskKind::Timer(which) => timer(which),
            TaskKind::Request => says!("执行收到的要求"),
            TaskKind::Arrival(from) => says!("{} 的消息到达", node(from)),
        }
    }

    fn poll_finds(&self, timers: &[Timer], messages: usize) -> Sentence {
        let messages = (messages > 0).then(|| says!("{} 条消息", messages));
        let found = timers.iter().map(|&which| timer(which)).chain(messages);
        let found = found.reduce(|before, next| says!("{}、{}", before, next));
        says!("轮询，将发现：{}", found.unwrap_or_else(|| "无".into()))
    }

    fn last_task(&self, ran: Ran) -> Sentence {
        let queued = match ran.queued_for_us {
            0 => "没有等待".to_owned(),
            us => format!("排队 {}", self.time(us)),
        };
        says!("上一个是 #{}：{}，{}。", ran.number, self.task(ran.kind), queued)
    }

    fn task_at(&self, task: &str, due_us: u64) -> String {
        format!("{task}，{}", self.time(due_us))
    }

    fn task_counters(&self, ran: u64, empty: u64) -> String {
        format!("已执行 {ran} 个任务，其中 {empty} 个查看状态后无事可做。先到的消息先处理。")
    }

    fn pending(&self, name: &EventName, summary: Option<&MessageSummary<AnyKind>>) -> Sentence {
        match *name {
            EventName::Delivery { from, to, is_copy, .. } => {
                let what = summary.map_or_else(|| "消息".to_owned(), |summary| self.message(summary));
                says!("{}，{} → {}{}", what, mark(from), mark(to), if is_copy { "，再次" } else { "" })
            }
            EventName::Timer { replica, timer: which, .. } => says!("{}：{}", node(replica), timer(which)),
            EventName::Task { replica, number } => says!("{}：任务 #{}", node(replica), number),
            EventName::Client { client: which, alarm: what, .. } => says!("{}：{}", client(which), alarm(what)),
        }
    }

    fn pending_task(&self, replica: ReplicaId, does: Sentence) -> Sentence {
        says!("{}：{}", node(replica), does)
    }

    fn waits(&self, is_held: bool) -> &'static str {
        if is_held { "被扣住" } else { "在门口" }
    }

    fn became(&self, words: &Words, role: RoleKind, number: u32) -> Sentence {
        says!("{}，{}", words.role(role), epoch(words, number))
    }

    fn condition(&self, words: &Words, role: Option<RoleKind>, ended: Option<Ended>) -> &'static str {
        match (role, ended) {
            (Some(shape), _) => words.role(shape),
            (None, Some(_)) => "已关闭",
            (None, None) => "已崩溃",
        }
    }

    fn replica_name(
        &self,
        words: &Words,
        id: ReplicaId,
        word: &'static str,
        number: Option<u32>,
        is_paused: bool,
        group: Option<char>,
    ) -> Sentence {
        let number = number.map_or_else(Sentence::default, |number| says!("，{}", epoch(words, number)));
        let paused = if is_paused { "，已暂停" } else { "" };
        says!("{}，{}{}{}{}", node(id), word, number, paused, in_group(group))
    }

    fn payload(&self, payload: Payload) -> Sentence {
        match payload {
            Payload::LeaderChange { leader, .. } => says!("LeaderChange：{}", node(leader)),
            Payload::NoOp => says!("no-op"),
            Payload::Upgraded => says!("kraft.version 1"),
            Payload::Voters { members, changed, .. } => {
                says!("投票者：{}（变更：{}）", marks(members.iter()), mark(changed))
            }
            Payload::Set { key, value } => self.write(key, value).into(),
            Payload::Members { voters, old, learners } => {
                let old =
                    if old.is_empty() { Sentence::default() } else { says!("，连同旧的 {}", marks(old.iter())) };
                let learners = if learners.is_empty() {
                    Sentence::default()
                } else {
                    says!("，学习者 {}", marks(learners.iter()))
                };
                says!("投票者 {}{}{}", marks(voters.iter()), old, learners)
            }
            Payload::Register => "新会话".into(),
            Payload::Read { key } => says!("读取 {}", key_name(key)),
            Payload::Add { key, by, .. } => says!("{} + {}", key_name(key), by),
        }
    }

    fn record(&self, words: &Words, what: Payload, number: u32, state: usize, why: Sentence) -> Sentence {
        says!("{}，{}，{}。{}", self.payload(what), epoch(words, number), RECORD_STATES[state], why)
    }

    fn told(&self, words: &Words, number: u32, leader: Option<ReplicaId>) -> Sentence {
        says!("{}，{}", leader.map_or_else(|| "没有领导者".into(), who), epoch(words, number))
    }

    fn position(&self, steps: u64, tasks: u32, length: u64) -> String {
        let into = if tasks == 0 { String::new() } else { format!(" + {tasks} 个任务") };
        format!("事件 {steps}{into}，共 {length}")
    }

    // Numbers with units are written as in English.

    fn span(&self, us: u32) -> String {
        English.span(us)
    }

    fn percent(&self, ppm: u32) -> String {
        English.percent(ppm)
    }

    fn time(&self, us: u64) -> String {
        English.time(us)
    }
}

pub(super) fn timer(timer: Timer) -> Sentence {
    let kind = timer_kind(timer.kind);
    timer.peer.map_or_else(|| kind.into(), |peer| says!("{}（{}）", kind, node(peer)))
}

pub(super) const fn alarm(alarm: Alarm) -> &'static str {
    match alarm {
        Alarm::Timeout => "超时",
        Alarm::Retry => "重试",
        Alarm::Next => "下一个请求",
    }
}

fn in_group(group: Option<char>) -> String {
    group.map_or_else(String::new, |letter| format!("，{letter} 组"))
}
