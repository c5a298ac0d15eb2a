//! Localised sentences for the user's commands to the simulation, such as crashing a node or dropping a message, and
//! for the reasons why one cannot be executed.

use super::labels::timer_name;
use crate::raft::{MemberChange, StateEdit, StateMachineRequest, TimerKind};
use crate::sim::{CLIENTS_MAX, Command, CommandError, EventName, FlightName, WAITING_MAX, Writes};
use crate::text::keys::key_name;
use crate::text::{Phrases, Referent, Sentence, selectable};
use crate::tr;

/// The name of an event, such as `link 2>3 #17` for the delivery of message 17 from node 2 to node 3.
fn event_name(event: EventName) -> Sentence {
    match event {
        EventName::Delivery { from, to, number, is_copy } => {
            selectable(Referent::Message((from, to, number, is_copy)), event.to_string())
        }
        EventName::Timer { .. } | EventName::Task { .. } | EventName::Client { .. } => event.to_string().into(),
    }
}

/// Whether a timer limits a wait. The others schedule routine work, such as a heartbeat.
const fn is_timeout(kind: TimerKind) -> bool {
    use TimerKind::{BeginQuorumEpoch, Heartbeat, Linger, RetryBackoff, UpdateVoter};
    !matches!(kind, Heartbeat | BeginQuorumEpoch | RetryBackoff | Linger | UpdateVoter)
}

impl Phrases {
    /// Describes the effect of a command.
    pub fn command(self, command: &Command) -> Sentence {
        // A message in flight is identified by its sender, its receiver, its number on that link, and whether it is a
        // duplicate (`is_copy`).
        let message_phrase = |name @ (from, to, ..): FlightName| {
            let noun = selectable(Referent::Message(name), self.label("label-message").into());
            tr!(for self, "command-message", noun, from, to)
        };
        match *command {
        Command::Crash { replica: node, keep_unflushed: true } => tr!(for self, "command-flush-and-crash", node),
        Command::Crash { replica: node, .. } => tr!(for self, "command-crash", node),
        Command::Restart { replica: node, is_wiped: true } => tr!(for self, "command-restart-wiped", node),
        Command::Restart { replica: node, .. } => tr!(for self, "command-restart", node),
        Command::Resign { replica: node } => tr!(for self, "command-resign", node),
        Command::ChangeMembers { replica: node, change, nodes: members } => match change {
            MemberChange::Add => tr!(for self, "command-add-voters", node, members),
            MemberChange::Remove => tr!(for self, "command-remove-voters", node, members),
            MemberChange::Learn => tr!(for self, "command-add-learners", node, members),
            MemberChange::Replace => tr!(for self, "command-replace-voters", node, members),
        },
        Command::Transfer { replica: node, to: Some(to) } => tr!(for self, "command-transfer-to", node, to),
        Command::Transfer { replica: node, to: None } => tr!(for self, "command-transfer", node),
        Command::Ask { replica: node, request } => match request {
            StateMachineRequest::Read { key } => tr!(for self, "command-read", node, key = key_name(key)),
            StateMachineRequest::Register => tr!(for self, "command-register", node),
            // Session 0 means that the request belongs to no client session.
            StateMachineRequest::Add { session: 0, key, by, .. } => {
                tr!(for self, "command-add", node, by, key = key_name(key))
            }
            StateMachineRequest::Add { session, number, key, by } => {
                tr!(for self, "command-add-in-session", node, by, key = key_name(key), session, number)
            }
        },
        Command::TakeSnapshot { replica: node } => tr!(for self, "command-take-snapshot", node),
        Command::Upgrade { replica: node } => tr!(for self, "command-upgrade", node),
        Command::Append { replica: node, count, .. } => tr!(for self, "command-append", count, node),
        Command::Shutdown { replica: node, .. } => tr!(for self, "command-shutdown", node),
        Command::Cancel { replica: node, .. } => tr!(for self, "command-cancel", node),
        Command::RunNow { event: EventName::Timer { replica: node, timer, .. } } if is_timeout(timer.kind) => {
            tr!(for self, "command-time-out", node)
        }
        Command::RunNow { event: EventName::Timer { replica: node, timer, .. } } => {
            tr!(for self, "command-fire-timer", node, timer = timer_name(self, timer))
        }
        Command::RunNow { event: EventName::Delivery { from, to, number, is_copy } } => {
            tr!(for self, "command-deliver", message = message_phrase((from, to, number, is_copy)))
        }
        Command::RunNow { event } => tr!(for self, "command-run-now", event = event_name(event)),
        Command::Drop { from, to, number, is_copy } => {
            tr!(for self, "command-drop", message = message_phrase((from, to, number, is_copy)))
        }
        Command::SetHeld { from, to, number, is_copy, is_held: true } => {
            tr!(for self, "command-hold", message = message_phrase((from, to, number, is_copy)))
        }
        Command::SetHeld { from, to, number, is_copy, .. } => {
            tr!(for self, "command-release", message = message_phrase((from, to, number, is_copy)))
        }
        Command::Duplicate { from, to, number, .. } => {
            tr!(for self, "command-duplicate", message = message_phrase((from, to, number, false)))
        }
        Command::Delay { from, to, number, is_copy, by_us } => {
            tr!(
                for self,
                "command-delay",
                message = message_phrase((from, to, number, is_copy)),
                delay = self.short_duration(by_us)
            )
        }
        Command::Swap { one, other } => {
            tr!(for self, "command-swap", first = event_name(one.into()), second = event_name(other.into()))
        }
        Command::PushBack { event, by_us } => {
            tr!(for self, "command-push-back", event = event_name(event), delay = self.short_duration(by_us))
        }
        Command::SpaceTimers { apart_us: 0 } => tr!(for self, "command-align-timers"),
        Command::SpaceTimers { apart_us } => {
            tr!(for self, "command-stagger-timers", interval = self.short_duration(apart_us))
        }
        Command::SetTimeout { replica: node, after_us: 0 } => tr!(for self, "command-time-out", node),
        Command::SetTimeout { replica: node, after_us } => {
            tr!(for self, "command-set-timeout", node, delay = self.short_duration(after_us))
        }
        Command::Edit { replica: node, edit: StateEdit::Candidate | StateEdit::Leader } => {
            tr!(for self, "command-set-role", node)
        }
        Command::Edit { edit: StateEdit::Progress { follower, next_index, match_index }, .. } => {
            tr!(for self, "command-set-progress", follower, next_index, match_index)
        }
        Command::NumberEntries => tr!(for self, "command-number-entries"),
        Command::Pause { replica: node } => tr!(for self, "command-pause", node),
        Command::Resume { replica: node } => tr!(for self, "command-resume", node),
        Command::SetClock { replica: node, rate_ppm } => {
            tr!(for self, "command-set-clock", node, rate = self.percent(rate_ppm))
        }
        // The sides are numbered from 0, and `last` is the highest number. A single side is no partition.
        Command::Partition { groups } if groups.last() == 0 => tr!(for self, "command-partition-healed"),
        Command::Partition { groups } => tr!(for self, "command-partition", count = groups.last() + 1),
        Command::Heal => tr!(for self, "command-heal"),
        Command::AddClient { options } => {
            let client_sentence = match options.writes {
                Writes::Set => tr!(for self, "command-add-client"),
                Writes::Add => tr!(for self, "command-add-counter"),
                Writes::AddOnce => tr!(for self, "command-add-session-counter"),
            };
            self.join([
                client_sentence,
                tr!(for self, "command-client-options", timeout = options.timeout_ms, attempts = options.attempts),
            ])
        }
        Command::ClientRequest { client, key, value } => {
            tr!(for self, "command-client-request", client = self.client(client), key = key_name(key), value)
        }
        Command::ClientRead { client, key } => {
            tr!(for self, "command-client-read", client = self.client(client), key = key_name(key))
        }
        Command::SetRate { client, every_us: 0 } => {
            tr!(for self, "command-stop-writing", client = self.client(client))
        }
        Command::SetRate { client, every_us } => {
            tr!(for self, "command-set-rate", client = self.client(client), interval = self.short_duration(every_us))
        }
        Command::SetCut { from, to, is_cut: true } => tr!(for self, "command-block-link", from, to),
        Command::SetCut { from, to, .. } => tr!(for self, "command-restore-link", from, to),
        Command::SetLink { link: Some((from, to)), .. } => tr!(for self, "command-set-link", from, to),
        Command::SetLink { link: None, .. } => tr!(for self, "command-set-all-links"),
        Command::SetSyncInterval { replica: node, interval_us: 0 } => tr!(for self, "action-sync-always", node),
        Command::SetSyncInterval { replica: node, interval_us } => {
            tr!(for self, "action-sync-periodically", node, interval = self.duration(interval_us.into()))
        }
        Command::SetDurations { replica, durations } => self.describe_durations(replica, durations),
        Command::StallDisk { replica: node, duration_us: 0 } => tr!(for self, "action-end-stall", node),
        Command::StallDisk { replica: node, duration_us } => {
            tr!(for self, "action-stall", node, duration = self.duration(duration_us.into()))
        }
        Command::TakeBackup { replica: node } => tr!(for self, "action-take-backup", node),
        Command::RestartFromBackup { replica: node } => tr!(for self, "action-restart-from-backup", node),
        Command::RestartTruncated { replica: node, offset } => {
            tr!(for self, "action-restart-truncated", node, entry = self.entry(offset.into()))
        }
        Command::FailTask { replica: node, .. } => tr!(for self, "action-fail-task", node),
        Command::Reseed { seed } => tr!(for self, "action-reseed", seed = seed.to_string()),
    }
    .capital()
    }

    /// Why a command failed, as a clause.
    pub fn command_error(self, error: &CommandError) -> Sentence {
        match *error {
            CommandError::NoSuchReplica(node) => tr!(for self, "cannot-no-such-replica", node = self.node(node)),
            CommandError::IsDown(node) => tr!(for self, "cannot-is-down", node),
            CommandError::IsUp(node) => tr!(for self, "cannot-is-up", node),
            CommandError::IsPaused(node) => tr!(for self, "cannot-is-paused", node),
            CommandError::IsNotPaused(node) => tr!(for self, "cannot-is-not-paused", node),
            CommandError::NoSuchEvent => tr!(for self, "cannot-no-such-event"),
            CommandError::IsHeld => tr!(for self, "cannot-is-held"),
            CommandError::IsNotHeld => tr!(for self, "cannot-is-not-held"),
            CommandError::CannotSwap => tr!(for self, "cannot-cannot-swap"),
            CommandError::NoSuchClient => tr!(for self, "cannot-no-such-client"),
            CommandError::TooManyClients => tr!(for self, "cannot-too-many-clients", limit = CLIENTS_MAX),
            CommandError::ClientIsFull(number) => tr!(for self, "cannot-client-is-full", number, limit = WAITING_MAX),
            CommandError::NothingToSpace => tr!(for self, "cannot-too-few-timers"),
            CommandError::NotInThisProtocol => tr!(for self, "cannot-not-in-this-protocol"),
            CommandError::NothingToHeal => tr!(for self, "cannot-nothing-to-heal"),
            CommandError::NoElectionTimer(node) => tr!(for self, "cannot-no-election-timer", node),
            CommandError::InvalidEdit => tr!(for self, "cannot-invalid-edit"),
            CommandError::HasCopy => tr!(for self, "cannot-has-copy"),
            CommandError::WrongTime { at_us, now_us, next_us } => {
                tr!(for self, "cannot-wrong-time", at_us, now_us, next_us)
            }
        }
    }

    /// Describes a scheduled action with its time, and why it was skipped if there is an `error`.
    pub fn scheduled(self, at_us: u64, action: Sentence, error: Option<&CommandError>) -> Sentence {
        let action = tr!(for self, "view-scheduled", time = self.time(at_us), command = action);
        let failure = error.map(|error| tr!(for self, "notice-action-failed", reason = self.command_error(error)));
        self.join([action].into_iter().chain(failure))
    }
}
