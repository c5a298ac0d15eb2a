//! Short localised names for timers, executor tasks, entries and nodes, and the formats of times.

use crate::raft::{
    AnyKind, CompletedTask, MessageSummary, Payload, ReplicaId, ReplicaSet, RoleKind, ShutdownOutcome, TaskKind, Timer,
    TimerKind,
};
use crate::sim::{ClientTimer, EventName, client_number};
use crate::text::keys::key_name;
use crate::text::{Phrases, Referent, Sentence, selectable};
use crate::{label, tr};

pub fn timer_name(phrases: Phrases, timer: Timer) -> Sentence {
    let name = match timer.kind {
        TimerKind::Election => phrases.label("timer-election"),
        TimerKind::Fetch => phrases.label("timer-fetch"),
        TimerKind::CheckQuorum => phrases.label("timer-check-quorum"),
        TimerKind::BeginQuorumEpoch => phrases.label("timer-begin-quorum-epoch"),
        TimerKind::Request => phrases.label("timer-request"),
        TimerKind::RetryBackoff => phrases.label("timer-retry-backoff"),
        TimerKind::LongPoll => phrases.label("timer-long-poll"),
        TimerKind::Shutdown => phrases.label("timer-shutdown"),
        TimerKind::Linger => phrases.label("timer-linger"),
        TimerKind::Heartbeat => phrases.label("timer-heartbeat"),
        TimerKind::UpdateVoter => phrases.label("timer-update-voter"),
        TimerKind::VoterChange => phrases.label("timer-voter-change"),
        TimerKind::Transfer => phrases.label("timer-transfer"),
        TimerKind::CatchUp => phrases.label("timer-catch-up"),
    };
    timer.peer.map_or_else(|| name.into(), |peer| tr!(for phrases, "timer-for-peer", name, peer))
}

pub fn client_timer_name(phrases: Phrases, timer: ClientTimer) -> &'static str {
    match timer {
        ClientTimer::Timeout => phrases.label("timer-timeout"),
        ClientTimer::Retry => phrases.label("timer-retry"),
        ClientTimer::Next => phrases.label("timer-next-request"),
    }
}

/// A list of short node names: `1, 2`.
pub fn short_names(phrases: Phrases, ids: impl Iterator<Item = ReplicaId>) -> Sentence {
    let list = phrases.list(ids.map(|id| phrases.short_name(id)));
    if list.is_empty() { tr!(for phrases, "value-no-nodes") } else { list }
}

impl Phrases {
    /// The short name of a node or a client: `3` or `c1`.
    pub fn short_name(self, id: ReplicaId) -> Sentence {
        match client_number(id) {
            Some(client) => selectable(Referent::Client(client), format!("c{}", client + 1)),
            None => selectable(Referent::Nodes(ReplicaSet::only(id)), id.to_string()),
        }
    }

    /// The kinds of events by which the event list can be filtered. `EventFilter` identifies a kind by its index
    /// in this list.
    pub fn event_kinds(self) -> [&'static str; 8] {
        [
            self.label("filter-all-events"),
            self.label("filter-role-changes"),
            self.label("filter-votes"),
            self.label("filter-rejections"),
            self.label("filter-commits"),
            self.label("filter-logs"),
            self.label("filter-faults-and-commands"),
            self.label("filter-clients"),
        ]
    }

    /// Describes an executor's task in a few words.
    pub fn task(self, kind: TaskKind) -> Sentence {
        match kind {
            TaskKind::Poll => "poll".into(),
            TaskKind::PollState => "poll-state".into(),
            TaskKind::Message(from) => tr!(for self, "label-inbound-message", from),
            TaskKind::PollListeners => "poll-listeners".into(),
            TaskKind::Timer(timer) => timer_name(self, timer),
            TaskKind::Request => tr!(for self, "label-request"),
            TaskKind::Arrival(from) => tr!(for self, "label-arrival", from),
        }
    }

    /// The expired timers and the `count` messages that a poll task will handle.
    pub fn poll_finds(self, timers: &[Timer], count: usize) -> Sentence {
        let messages = (count > 0).then(|| tr!(for self, "label-message-count", count));
        let work = self.list(timers.iter().map(|&timer| timer_name(self, timer)).chain(messages));
        if work.is_empty() { tr!(for self, "label-poll-idle") } else { tr!(for self, "label-poll-work", work) }
    }

    /// Reports which task an executor ran last, and how long that task had been queued.
    pub fn last_task(self, completed_task: CompletedTask) -> Sentence {
        let (number, task) = (completed_task.number, self.task(completed_task.kind));
        match completed_task.queued_for_us {
            0 => tr!(for self, "label-last-task", number, task),
            us => tr!(for self, "label-last-task-queued", number, task, time = self.time(us)),
        }
    }

    /// Describes a queued task, with the time at which it is due.
    pub fn task_at(self, task: &str, due_us: u64) -> String {
        label!(for self, "label-task-at", task, time = self.time(due_us))
    }

    /// Reports how many tasks an executor has run, and how many of them found no work.
    pub fn task_counters(self, total: u64, idle: u64) -> String {
        label!(for self, "label-task-counters", total, idle)
    }

    /// Describes an event that has not happened yet. `summary` is that of the message, if the event is a delivery.
    pub fn pending(self, event_name: &EventName, summary: Option<&MessageSummary<AnyKind>>) -> Sentence {
        match *event_name {
            EventName::Delivery { from, to, is_copy, .. } => {
                let message =
                    summary.map_or_else(|| self.label("label-message").into(), |summary| self.message_name(summary));
                let (from, to) = (self.short_name(from), self.short_name(to));
                if is_copy {
                    tr!(for self, "label-duplicate-delivery", message, from, to)
                } else {
                    tr!(for self, "label-delivery", message, from, to)
                }
            }
            EventName::Timer { replica, timer, .. } => self.pending_task(replica, timer_name(self, timer)),
            EventName::Task { replica, number } => {
                self.pending_task(replica, tr!(for self, "label-task-number", number))
            }
            EventName::Client { client, timer, .. } => tr!(
                for self,
                "label-pending",
                owner = self.client(client),
                event = client_timer_name(self, timer)
            )
            .capital(),
        }
    }

    /// Describes a pending task of a node's executor in one line.
    pub fn pending_task(self, owner: ReplicaId, event: Sentence) -> Sentence {
        tr!(for self, "label-pending", owner, event).capital()
    }

    /// Why a message is not delivered: it is held, or its receiver is paused.
    pub fn delivery_status(self, is_held: bool) -> &'static str {
        if is_held { self.label("label-held") } else { self.label("label-queued") }
    }

    /// A node's new role, with its term.
    pub fn role_in_term(self, role: RoleKind, term: u32) -> Sentence {
        tr!(for self, "value-in-term", subject = self.terminology().role(role), term = self.term(term))
    }

    /// A node's role, or why it is down.
    pub fn node_state(self, role: Option<RoleKind>, outcome: Option<ShutdownOutcome>) -> &'static str {
        match (role, outcome) {
            (Some(role), _) => self.terminology().role(role),
            (None, Some(_)) => self.label("value-shut-down"),
            (None, None) => self.label("value-crashed"),
        }
    }

    /// The name for screen readers: `Node 3, leader, term 2`. `group` is the letter of its side of a partition.
    pub fn replica_name(
        self,
        id: ReplicaId,
        state: &'static str,
        term: Option<u32>,
        is_paused: bool,
        group: Option<char>,
    ) -> Sentence {
        let term = term.map(|term| self.term(term));
        let paused = is_paused.then(|| tr!(for self, "label-paused"));
        let group = group.map(|letter| tr!(for self, "label-group", letter = letter.to_string()));
        let details = [Some(state.into()), term, paused, group].into_iter().flatten();
        details.fold(self.who(id), |name, detail: Sentence| tr!(for self, "label-with-detail", name, detail)).capital()
    }

    /// The content of an entry.
    pub fn payload(self, payload: Payload) -> Sentence {
        let names = |set: ReplicaSet| short_names(self, set.iter());
        match payload {
            Payload::LeaderChange { leader, .. } => tr!(for self, "payload-leader-change", leader),
            Payload::NoOp => tr!(for self, "payload-no-op"),
            Payload::Upgraded => "kraft.version 1".into(),
            Payload::Voters { members, changed, .. } => {
                tr!(for self, "payload-voters", voters = names(members), changed = self.short_name(changed))
            }
            Payload::Set { key, value } => self.write(key, value).into(),
            Payload::Members { voters, old, learners } => {
                let voters = names(voters);
                let voters = if old.is_empty() {
                    tr!(for self, "payload-members", voters)
                } else {
                    tr!(for self, "payload-joint", voters, old = names(old))
                };
                if learners.is_empty() {
                    voters
                } else {
                    tr!(for self, "payload-learners", voters, learners = names(learners))
                }
            }
            Payload::Register => tr!(for self, "payload-new-session"),
            Payload::Read { key } => tr!(for self, "payload-read", key = key_name(key)),
            Payload::Add { key, by, .. } => format!("{} + {by}", key_name(key)).into(),
        }
    }

    /// The leader and term of which a state machine was last notified.
    pub fn notified_leader(self, term: u32, leader: Option<ReplicaId>) -> Sentence {
        let subject = leader.map_or_else(|| tr!(for self, "value-no-nodes"), |id| self.who(id));
        tr!(for self, "value-in-term", subject, term = self.term(term))
    }

    /// Formats a duration: `250 µs`, `12 ms` or `1.500 ms`.
    pub fn short_duration(self, us: u32) -> String {
        match us {
            0..1_000 => format!("{us} µs"),
            _ if us.is_multiple_of(1_000) => format!("{} ms", us / 1_000),
            _ => format!("{}.{:03} ms", us / 1_000, us % 1_000),
        }
    }

    /// Formats parts per million as a percentage: 12,500 becomes `1.25`.
    pub fn percent(self, ppm: u32) -> String {
        let (whole, fraction) = (ppm / 10_000, ppm % 10_000);
        match fraction {
            0 => whole.to_string(),
            _ => format!("{whole}.{fraction:04}").trim_end_matches('0').to_owned(),
        }
    }

    /// Formats a point in time: `2.874 s`.
    pub fn time(self, us: u64) -> String {
        let ms = us / 1_000;
        format!("{}.{:03} s", ms / 1_000, ms % 1_000)
    }
}
