//! English: names of things, and the short texts beside them.

use super::details::marks;
use super::{English, client, epoch, mark, node, who};
use crate::raft::{AnyKind, Ended, MessageSummary, Payload, Ran, ReplicaId, RoleKind, TaskKind, Timer, TimerKind};
use crate::says;
use crate::sim::{Alarm, EventName};
use crate::text::keys::key_name;
use crate::text::{Labels, Language, PageTexts, Sentence, Words};

/// The states of an entry, in the order of `view::CellState`.
const RECORD_STATES: [&str; 5] = [
    "not known to be committed",
    "committed",
    "committed and applied",
    "can never be committed",
    "differs from the leader’s log",
];

const fn timer_kind(kind: TimerKind) -> &'static str {
    match kind {
        TimerKind::Election => "election timeout",
        TimerKind::Fetch => "fetch timeout",
        TimerKind::CheckQuorum => "check-quorum timeout",
        TimerKind::BeginQuorumEpoch => "BeginQuorumEpoch round",
        TimerKind::Request => "request timeout",
        TimerKind::RetryBackoff => "retry backoff",
        TimerKind::LongPoll => "parked fetch timeout",
        TimerKind::Shutdown => "shutdown timeout",
        TimerKind::Linger => "linger",
        TimerKind::Heartbeat => "heartbeat",
        TimerKind::UpdateVoter => "UpdateVoter period",
        TimerKind::VoterChange => "time for a change of the voters",
        TimerKind::Transfer => "time to hand over",
        TimerKind::CatchUp => "time for a new voter to get on",
    }
}

impl Labels for English {
    fn who(&self, id: ReplicaId) -> Sentence {
        who(id)
    }

    fn mark(&self, id: ReplicaId) -> Sentence {
        mark(id)
    }

    fn event_kinds(&self) -> [&'static str; 8] {
        ["everything", "role changes", "votes", "refusals", "commits", "logs", "faults and commands", "clients"]
    }

    fn task(&self, kind: TaskKind) -> Sentence {
        match kind {
            TaskKind::Poll => says!("poll"),
            TaskKind::PollState => says!("look at the state"),
            TaskKind::Message(from) => says!("message from {}", node(from)),
            TaskKind::PollListeners => says!("tell the state machine"),
            TaskKind::Timer(which) => timer(which),
            TaskKind::Request => says!("do what it is asked for"),
            TaskKind::Arrival(from) => says!("arrival from {}", node(from)),
        }
    }

    fn poll_finds(&self, timers: &[Timer], messages: usize) -> Sentence {
        let messages = match messages {
            0 => None,
            1 => Some(says!("1 message")),
            more => Some(says!("{} messages", more)),
        };
        let found = timers.iter().map(|&which| timer(which)).chain(messages);
        let found = found.reduce(|before, next| says!("{}, {}", before, next));
        says!("poll: will find {}", found.unwrap_or_else(|| "nothing".into()))
    }

    fn last_task(&self, ran: Ran) -> Sentence {
        let queued = match ran.queued_for_us {
            0 => "was not kept waiting".to_owned(),
            us => format!("was queued for {}", self.time(us)),
        };
        says!("The last one was #{}: {}. It {}.", ran.number, self.task(ran.kind), queued)
    }

    fn task_at(&self, task: &str, due_us: u64) -> String {
        format!("{task} at {}", self.time(due_us))
    }

    fn task_counters(&self, ran: u64, empty: u64) -> String {
        let tasks = if ran == 1 { "1 task run".to_owned() } else { format!("{ran} tasks run") };
        format!(
            "{tasks}, {empty} of them looked at the state and found nothing to do. A message that arrives earlier goes first."
        )
    }

    fn pending(&self, name: &EventName, summary: Option<&MessageSummary<AnyKind>>) -> Sentence {
        let line = match *name {
            EventName::Delivery { from, to, is_copy, .. } => {
                let what = summary.map_or_else(|| "message".to_owned(), |summary| self.message(summary));
                return says!("{}, {} → {}{}", what, mark(from), mark(to), if is_copy { ", again" } else { "" });
            }
            EventName::Timer { replica, timer: which, .. } => says!("{}: {}", node(replica), timer(which)),
            EventName::Task { replica, number } => says!("{}: task #{}", node(replica), number),
            EventName::Client { client: which, alarm: what, .. } => says!("{}: {}", client(which), alarm(what)),
        };
        line.capital()
    }

    fn pending_task(&self, replica: ReplicaId, does: Sentence) -> Sentence {
        says!("{}: {}", node(replica), does).capital()
    }

    fn waits(&self, is_held: bool) -> &'static str {
        if is_held { "held" } else { "at the door" }
    }

    fn became(&self, words: &Words, role: RoleKind, number: u32) -> Sentence {
        says!("{}, {}", words.role(role), epoch(words, number))
    }

    fn condition(&self, words: &Words, role: Option<RoleKind>, ended: Option<Ended>) -> &'static str {
        match (role, ended) {
            (Some(shape), _) => words.role(shape),
            (None, Some(_)) => "shut down",
            (None, None) => "crashed",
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
        let number = number.map_or_else(Sentence::default, |number| says!(", {}", epoch(words, number)));
        let paused = if is_paused { ", paused" } else { "" };
        says!("{}, {}{}{}{}", node(id), word, number, paused, in_group(group)).capital()
    }

    fn payload(&self, payload: Payload) -> Sentence {
        match payload {
            Payload::LeaderChange { leader, .. } => says!("LeaderChange to {}", node(leader)),
            Payload::NoOp => says!("no-op"),
            Payload::Upgraded => says!("kraft.version 1"),
            Payload::Voters { members, changed, .. } => {
                says!("Voters: {} ({} changed)", marks(members.iter()), mark(changed))
            }
            Payload::Set { key, value } => self.write(key, value).into(),
            Payload::Members { voters, old, learners } => {
                let old = if old.is_empty() { Sentence::default() } else { says!(" with {}", marks(old.iter())) };
                let learners = if learners.is_empty() {
                    Sentence::default()
                } else {
                    says!(", learners {}", marks(learners.iter()))
                };
                says!("voters {}{}{}", marks(voters.iter()), old, learners)
            }
            Payload::Register => "new session".into(),
            Payload::Read { key } => says!("read {}", key_name(key)),
            Payload::Add { key, by, .. } => says!("{} + {}", key_name(key), by),
        }
    }

    fn record(&self, words: &Words, what: Payload, number: u32, state: usize, why: Sentence) -> Sentence {
        says!("{}, {}, {}. {}", self.payload(what), epoch(words, number), RECORD_STATES[state], why)
    }

    fn told(&self, words: &Words, number: u32, leader: Option<ReplicaId>) -> Sentence {
        says!("{}, {}", leader.map_or_else(|| "nobody".into(), who), epoch(words, number))
    }

    fn position(&self, steps: u64, tasks: u32, length: u64) -> String {
        let into = match tasks {
            0 => String::new(),
            1 => " + 1 task".to_owned(),
            more => format!(" + {more} tasks"),
        };
        format!("event {steps}{into} of {length}")
    }

    fn span(&self, us: u32) -> String {
        match us {
            0..1_000 => format!("{us} µs"),
            _ if us.is_multiple_of(1_000) => format!("{} ms", us / 1_000),
            _ => format!("{}.{:03} ms", us / 1_000, us % 1_000),
        }
    }

    fn percent(&self, ppm: u32) -> String {
        let (whole, rest) = (ppm / 10_000, ppm % 10_000);
        match rest {
            0 => whole.to_string(),
            _ => format!("{whole}.{rest:04}").trim_end_matches('0').to_owned(),
        }
    }

    fn time(&self, us: u64) -> String {
        let ms = us / 1_000;
        format!("{}.{:03} s", ms / 1_000, ms % 1_000)
    }
}

pub(super) fn timer(timer: Timer) -> Sentence {
    let kind = timer_kind(timer.kind);
    timer.peer.map_or_else(|| kind.into(), |peer| says!("{} for {}", kind, node(peer)))
}

pub(super) const fn alarm(alarm: Alarm) -> &'static str {
    match alarm {
        Alarm::Timeout => "timeout",
        Alarm::Retry => "retry",
        Alarm::Next => "next request",
    }
}

fn in_group(group: Option<char>) -> String {
    group.map_or_else(String::new, |letter| format!(", group {letter}"))
}
