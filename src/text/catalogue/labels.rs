//! Short localised names for timers, executor tasks, entries and nodes, and the formats of times. [`Labels`] describes
//! each method in full.

use super::locale::{Locale, Localized, selectable};
use crate::raft::{
    AnyKind, CompletedTask, MessageSummary, Payload, ReplicaId, ReplicaSet, RoleKind, ShutdownOutcome, TaskKind, Timer,
    TimerKind,
};
use crate::sim::{ClientTimer, EventName, client_number};
use crate::text::keys::key_name;
use crate::text::{Labels, Language, PageTexts, Referent, Sentence, Terminology};

pub fn timer_name(locale: Locale, timer: Timer) -> Sentence {
    let name = match timer.kind {
        TimerKind::Election => locale.label("timer-election"),
        TimerKind::Fetch => locale.label("timer-fetch"),
        TimerKind::CheckQuorum => locale.label("timer-check-quorum"),
        TimerKind::BeginQuorumEpoch => locale.label("timer-begin-quorum-epoch"),
        TimerKind::Request => locale.label("timer-request"),
        TimerKind::RetryBackoff => locale.label("timer-retry-backoff"),
        TimerKind::LongPoll => locale.label("timer-long-poll"),
        TimerKind::Shutdown => locale.label("timer-shutdown"),
        TimerKind::Linger => locale.label("timer-linger"),
        TimerKind::Heartbeat => locale.label("timer-heartbeat"),
        TimerKind::UpdateVoter => locale.label("timer-update-voter"),
        TimerKind::VoterChange => locale.label("timer-voter-change"),
        TimerKind::Transfer => locale.label("timer-transfer"),
        TimerKind::CatchUp => locale.label("timer-catch-up"),
    };
    timer.peer.map_or_else(|| name.into(), |peer| say!(locale, "timer-for-peer", name, peer))
}

pub fn client_timer_name(locale: Locale, timer: ClientTimer) -> &'static str {
    match timer {
        ClientTimer::Timeout => locale.label("timer-timeout"),
        ClientTimer::Retry => locale.label("timer-retry"),
        ClientTimer::Next => locale.label("timer-next-request"),
    }
}

/// A list of short node names: `1, 2`.
pub fn short_names(locale: Locale, ids: impl Iterator<Item = ReplicaId>) -> Sentence {
    let list = locale.list(ids.map(|id| locale.mark(id)));
    if list.is_empty() { say!(locale, "value-no-nodes") } else { list }
}

impl<L: Localized> Labels for L {
    /// The full name of a node or a client: `node 3` or `client 1`.
    fn who(&self, id: ReplicaId) -> Sentence {
        self.locale().participant(id)
    }

    /// The short name of a node or a client: `3` or `c1`.
    fn mark(&self, id: ReplicaId) -> Sentence {
        match client_number(id) {
            Some(client) => selectable(Referent::Client(client), format!("c{}", client + 1)),
            None => selectable(Referent::Nodes(ReplicaSet::only(id)), id.to_string()),
        }
    }

    fn event_kinds(&self) -> [&'static str; 8] {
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

    fn task(&self, kind: TaskKind) -> Sentence {
        match kind {
            TaskKind::Poll => "poll".into(),
            TaskKind::PollState => "poll-state".into(),
            TaskKind::Message(from) => say!(self, "label-inbound-message", from),
            TaskKind::PollListeners => "poll-listeners".into(),
            TaskKind::Timer(timer) => timer_name(self.locale(), timer),
            TaskKind::Request => say!(self, "label-request"),
            TaskKind::Arrival(from) => say!(self, "label-arrival", from),
        }
    }

    /// The expired timers and the `count` messages that a poll task will handle.
    fn poll_finds(&self, timers: &[Timer], count: usize) -> Sentence {
        let messages = (count > 0).then(|| say!(self, "label-message-count", count));
        let work = self.locale().list(timers.iter().map(|&timer| timer_name(self.locale(), timer)).chain(messages));
        if work.is_empty() { say!(self, "label-poll-idle") } else { say!(self, "label-poll-work", work) }
    }

    fn last_task(&self, completed_task: CompletedTask) -> Sentence {
        let (number, task) = (completed_task.number, self.task(completed_task.kind));
        match completed_task.queued_for_us {
            0 => say!(self, "label-last-task", number, task),
            us => say!(self, "label-last-task-queued", number, task, time = self.time(us)),
        }
    }

    fn task_at(&self, task: &str, due_us: u64) -> String {
        text!(self, "label-task-at", task, time = self.time(due_us))
    }

    fn task_counters(&self, total: u64, idle: u64) -> String {
        text!(self, "label-task-counters", total, idle)
    }

    /// Describes an event that has not happened yet. `summary` is that of the message, if the event is a delivery.
    fn pending(&self, event_name: &EventName, summary: Option<&MessageSummary<AnyKind>>) -> Sentence {
        match *event_name {
            EventName::Delivery { from, to, is_copy, .. } => {
                let message =
                    summary.map_or_else(|| self.label("label-message").into(), |summary| self.message(summary));
                let (from, to) = (self.mark(from), self.mark(to));
                if is_copy {
                    say!(self, "label-duplicate-delivery", message, from, to)
                } else {
                    say!(self, "label-delivery", message, from, to)
                }
            }
            EventName::Timer { replica, timer, .. } => self.pending_task(replica, timer_name(self.locale(), timer)),
            EventName::Task { replica, number } => self.pending_task(replica, say!(self, "label-task-number", number)),
            EventName::Client { client, alarm: timer, .. } => say!(
                self,
                "label-pending",
                owner = self.locale().client(client),
                event = client_timer_name(self.locale(), timer)
            )
            .capital(),
        }
    }

    fn pending_task(&self, owner: ReplicaId, event: Sentence) -> Sentence {
        say!(self, "label-pending", owner, event).capital()
    }

    /// Why a message is not delivered: it is held, or its receiver is paused.
    fn waits(&self, is_held: bool) -> &'static str {
        if is_held { self.label("label-held") } else { self.label("label-queued") }
    }

    /// A node's new role, with its term.
    fn became(&self, terminology: &Terminology, role: RoleKind, term: u32) -> Sentence {
        say!(self, "value-in-term", subject = terminology.role(role), term = self.locale().term(terminology, term))
    }

    /// A node's role, or why it is down.
    fn condition(
        &self,
        terminology: &Terminology,
        role: Option<RoleKind>,
        outcome: Option<ShutdownOutcome>,
    ) -> &'static str {
        match (role, outcome) {
            (Some(role), _) => terminology.role(role),
            (None, Some(_)) => self.label("value-shut-down"),
            (None, None) => self.label("value-crashed"),
        }
    }

    /// The name for screen readers: `Node 3, leader, term 2`. `group` is the letter of its side of a partition.
    fn replica_name(
        &self,
        terminology: &Terminology,
        id: ReplicaId,
        state: &'static str,
        term: Option<u32>,
        is_paused: bool,
        group: Option<char>,
    ) -> Sentence {
        let term = term.map(|term| self.locale().term(terminology, term));
        let paused = is_paused.then(|| say!(self, "label-paused"));
        let group = group.map(|letter| say!(self, "label-group", letter = letter.to_string()));
        let details = [Some(state.into()), term, paused, group].into_iter().flatten();
        details.fold(self.who(id), |name, detail: Sentence| say!(self, "label-with-detail", name, detail)).capital()
    }

    fn payload(&self, payload: Payload) -> Sentence {
        let names = |set: ReplicaSet| short_names(self.locale(), set.iter());
        match payload {
            Payload::LeaderChange { leader, .. } => say!(self, "payload-leader-change", leader),
            Payload::NoOp => say!(self, "payload-no-op"),
            Payload::Upgraded => "kraft.version 1".into(),
            Payload::Voters { members, changed, .. } => {
                say!(self, "payload-voters", voters = names(members), changed = self.mark(changed))
            }
            Payload::Set { key, value } => self.write(key, value).into(),
            Payload::Members { voters, old, learners } => {
                let voters = names(voters);
                let voters = if old.is_empty() {
                    say!(self, "payload-members", voters)
                } else {
                    say!(self, "payload-joint", voters, old = names(old))
                };
                if learners.is_empty() {
                    voters
                } else {
                    say!(self, "payload-learners", voters, learners = names(learners))
                }
            }
            Payload::Register => say!(self, "payload-new-session"),
            Payload::Read { key } => say!(self, "payload-read", key = key_name(key)),
            Payload::Add { key, by, .. } => format!("{} + {by}", key_name(key)).into(),
        }
    }

    /// Describes a cell of the log table.
    fn record(
        &self,
        terminology: &Terminology,
        payload: Payload,
        term: u32,
        state_index: usize,
        reason: Sentence,
    ) -> Sentence {
        // In the order of `view::CellState`.
        let state = match state_index {
            0 => self.label("cell-uncommitted"),
            1 => self.label("cell-committed"),
            2 => self.label("cell-applied"),
            3 => self.label("cell-superseded"),
            _ => self.label("cell-differs"),
        };
        say!(
            self,
            "cell-description",
            payload = self.payload(payload),
            term = self.locale().term(terminology, term),
            state,
            reason
        )
    }

    /// The leader and term of which a state machine was last notified.
    fn told(&self, terminology: &Terminology, term: u32, leader: Option<ReplicaId>) -> Sentence {
        let subject = leader.map_or_else(|| say!(self, "value-no-nodes"), |id| self.who(id));
        say!(self, "value-in-term", subject, term = self.locale().term(terminology, term))
    }

    /// The position in a run of `total` events: `event 12 + 1 task of 40`.
    fn position(&self, event: u64, tasks: u32, total: u64) -> String {
        if tasks == 0 {
            text!(self, "label-position", event, total)
        } else {
            text!(self, "label-position-in-event", event, tasks, total)
        }
    }

    /// Formats a duration: `250 µs`, `12 ms` or `1.500 ms`.
    fn span(&self, us: u32) -> String {
        match us {
            0..1_000 => format!("{us} µs"),
            _ if us.is_multiple_of(1_000) => format!("{} ms", us / 1_000),
            _ => format!("{}.{:03} ms", us / 1_000, us % 1_000),
        }
    }

    /// Formats parts per million as a percentage: 12,500 becomes `1.25`.
    fn percent(&self, ppm: u32) -> String {
        let (whole, fraction) = (ppm / 10_000, ppm % 10_000);
        match fraction {
            0 => whole.to_string(),
            _ => format!("{whole}.{fraction:04}").trim_end_matches('0').to_owned(),
        }
    }

    fn time(&self, us: u64) -> String {
        let ms = us / 1_000;
        format!("{}.{:03} s", ms / 1_000, ms % 1_000)
    }
}
