//! Localised sentences for the user's commands to the simulation, such as crashing a node or dropping a message, and
//! for the reasons why one cannot be executed.

use super::labels::timer_name;
use super::locale::{Locale, Localized, selectable};
use crate::raft::{MemberChange, StateEdit, StateMachineRequest, TimerKind};
use crate::sim::{CLIENTS_MAX, Command, CommandError, EventName, FlightName, WAITING_MAX, Writes};
use crate::text::keys::key_name;
use crate::text::{Labels, Referent, Sentence};

/// The name of an event, such as `link 2>3 #17` for the delivery of message 17 from node 2 to node 3.
fn event_name(event: EventName) -> Sentence {
    match event {
        EventName::Delivery { from, to, number, is_copy } => {
            selectable(Referent::Message((from, to, number, is_copy)), event.to_string())
        }
        EventName::Timer { .. } | EventName::Task { .. } | EventName::Client { .. } => event.to_string().into(),
    }
}

pub fn describe(locale: Locale, command: &Command) -> Sentence {
    // A message in flight is identified by its sender, its receiver, its number on that link, and whether it is a
    // duplicate (`is_copy`).
    let message_phrase = |name @ (from, to, ..): FlightName| {
        let noun = selectable(Referent::Message(name), locale.label("label-message").into());
        say!(locale, "command-message", noun, from, to)
    };
    match *command {
        Command::Crash { replica: node, keep_unflushed: true } => say!(locale, "command-flush-and-crash", node),
        Command::Crash { replica: node, .. } => say!(locale, "command-crash", node),
        Command::Restart { replica: node, is_wiped: true } => say!(locale, "command-restart-wiped", node),
        Command::Restart { replica: node, .. } => say!(locale, "command-restart", node),
        Command::Resign { replica: node } => say!(locale, "command-resign", node),
        Command::ChangeMembers { replica: node, how: change, who: members } => match change {
            MemberChange::Add => say!(locale, "command-add-voters", node, members),
            MemberChange::Remove => say!(locale, "command-remove-voters", node, members),
            MemberChange::Learn => say!(locale, "command-add-learners", node, members),
            MemberChange::Replace => say!(locale, "command-replace-voters", node, members),
        },
        Command::Transfer { replica: node, to: Some(to) } => say!(locale, "command-transfer-to", node, to),
        Command::Transfer { replica: node, to: None } => say!(locale, "command-transfer", node),
        Command::Ask { replica: node, ask: request } => match request {
            StateMachineRequest::Read { key } => say!(locale, "command-read", node, key = key_name(key)),
            StateMachineRequest::Register => say!(locale, "command-register", node),
            // Session 0 means that the request belongs to no client session.
            StateMachineRequest::Add { session: 0, key, by, .. } => {
                say!(locale, "command-add", node, by, key = key_name(key))
            }
            StateMachineRequest::Add { session, number, key, by } => {
                say!(locale, "command-add-in-session", node, by, key = key_name(key), session, number)
            }
        },
        Command::TakeSnapshot { replica: node } => say!(locale, "command-take-snapshot", node),
        Command::Upgrade { replica: node } => say!(locale, "command-upgrade", node),
        Command::Append { replica: node, count, .. } => say!(locale, "command-append", count, node),
        Command::Shutdown { replica: node, .. } => say!(locale, "command-shutdown", node),
        Command::Cancel { replica: node, .. } => say!(locale, "command-cancel", node),
        Command::RunNow { event: EventName::Timer { replica: node, timer, .. } } if is_timeout(timer.kind) => {
            say!(locale, "command-time-out", node)
        }
        Command::RunNow { event: EventName::Timer { replica: node, timer, .. } } => {
            say!(locale, "command-fire-timer", node, timer = timer_name(locale, timer))
        }
        Command::RunNow { event: EventName::Delivery { from, to, number, is_copy } } => {
            say!(locale, "command-deliver", message = message_phrase((from, to, number, is_copy)))
        }
        Command::RunNow { event } => say!(locale, "command-run-now", event = event_name(event)),
        Command::Drop { from, to, number, is_copy } => {
            say!(locale, "command-drop", message = message_phrase((from, to, number, is_copy)))
        }
        Command::SetHeld { from, to, number, is_copy, is_held: true } => {
            say!(locale, "command-hold", message = message_phrase((from, to, number, is_copy)))
        }
        Command::SetHeld { from, to, number, is_copy, .. } => {
            say!(locale, "command-release", message = message_phrase((from, to, number, is_copy)))
        }
        Command::Duplicate { from, to, number, .. } => {
            say!(locale, "command-duplicate", message = message_phrase((from, to, number, false)))
        }
        Command::Delay { from, to, number, is_copy, by_us } => {
            say!(
                locale,
                "command-delay",
                message = message_phrase((from, to, number, is_copy)),
                delay = locale.span(by_us)
            )
        }
        Command::Swap { one, other } => {
            say!(locale, "command-swap", first = event_name(one.into()), second = event_name(other.into()))
        }
        Command::PushBack { event, by_us } => {
            say!(locale, "command-push-back", event = event_name(event), delay = locale.span(by_us))
        }
        Command::SpaceTimers { apart_us: 0 } => say!(locale, "command-align-timers"),
        Command::SpaceTimers { apart_us } => say!(locale, "command-stagger-timers", interval = locale.span(apart_us)),
        Command::SetTimeout { replica: node, after_us: 0 } => say!(locale, "command-time-out", node),
        Command::SetTimeout { replica: node, after_us } => {
            say!(locale, "command-set-timeout", node, delay = locale.span(after_us))
        }
        Command::Edit { replica: node, edit: StateEdit::Candidate | StateEdit::Leader } => {
            say!(locale, "command-set-role", node)
        }
        Command::Edit { edit: StateEdit::Progress { follower, next_index, match_index }, .. } => {
            say!(locale, "command-set-progress", follower, next_index, match_index)
        }
        Command::NumberEntries => say!(locale, "command-number-entries"),
        Command::Pause { replica: node } => say!(locale, "command-pause", node),
        Command::Resume { replica: node } => say!(locale, "command-resume", node),
        Command::SetClock { replica: node, rate_ppm } => {
            say!(locale, "command-set-clock", node, rate = locale.percent(rate_ppm))
        }
        // The sides are numbered from 0, and `last` is the highest number. A single side is no partition.
        Command::Partition { groups } if groups.last() == 0 => say!(locale, "command-partition-healed"),
        Command::Partition { groups } => say!(locale, "command-partition", count = groups.last() + 1),
        Command::Heal => say!(locale, "command-heal"),
        Command::AddClient { options } => {
            let client_sentence = match options.writes {
                Writes::Set => say!(locale, "command-add-client"),
                Writes::Add => say!(locale, "command-add-counter"),
                Writes::AddOnce => say!(locale, "command-add-session-counter"),
            };
            locale.paragraph([
                client_sentence,
                say!(locale, "command-client-options", timeout = options.timeout_ms, attempts = options.attempts),
            ])
        }
        Command::ClientRequest { client, key, value } => {
            say!(locale, "command-client-request", client = locale.client(client), key = key_name(key), value)
        }
        Command::ClientRead { client, key } => {
            say!(locale, "command-client-read", client = locale.client(client), key = key_name(key))
        }
        Command::SetRate { client, every_us: 0 } => {
            say!(locale, "command-stop-writing", client = locale.client(client))
        }
        Command::SetRate { client, every_us } => {
            say!(locale, "command-set-rate", client = locale.client(client), interval = locale.span(every_us))
        }
        Command::SetCut { from, to, is_cut: true } => say!(locale, "command-block-link", from, to),
        Command::SetCut { from, to, .. } => say!(locale, "command-restore-link", from, to),
        Command::SetLink { link: Some((from, to)), .. } => say!(locale, "command-set-link", from, to),
        Command::SetLink { link: None, .. } => say!(locale, "command-set-all-links"),
    }
    .capital()
}

/// Why a command failed, as a clause.
pub fn error(locale: Locale, error: &CommandError) -> Sentence {
    match *error {
        CommandError::NoSuchReplica(node) => say!(locale, "cannot-no-such-replica", node = locale.node(node)),
        CommandError::IsDown(node) => say!(locale, "cannot-is-down", node),
        CommandError::IsUp(node) => say!(locale, "cannot-is-up", node),
        CommandError::IsPaused(node) => say!(locale, "cannot-is-paused", node),
        CommandError::IsNotPaused(node) => say!(locale, "cannot-is-not-paused", node),
        CommandError::NoSuchEvent => say!(locale, "cannot-no-such-event"),
        CommandError::IsHeld => say!(locale, "cannot-is-held"),
        CommandError::IsNotHeld => say!(locale, "cannot-is-not-held"),
        CommandError::CannotSwap => say!(locale, "cannot-cannot-swap"),
        CommandError::NoSuchClient => say!(locale, "cannot-no-such-client"),
        CommandError::TooManyClients => say!(locale, "cannot-too-many-clients", limit = CLIENTS_MAX),
        CommandError::ClientIsFull(number) => say!(locale, "cannot-client-is-full", number, limit = WAITING_MAX),
        CommandError::NothingToSpace => say!(locale, "cannot-too-few-timers"),
        CommandError::NotInThisProtocol => say!(locale, "cannot-not-in-this-protocol"),
        CommandError::NothingToHeal => say!(locale, "cannot-nothing-to-heal"),
        CommandError::NoElectionTimer(node) => say!(locale, "cannot-no-election-timer", node),
        CommandError::InvalidEdit => say!(locale, "cannot-invalid-edit"),
        CommandError::HasCopy => say!(locale, "cannot-has-copy"),
        CommandError::WrongTime { at_us, now_us, next_us } => say!(locale, "cannot-wrong-time", at_us, now_us, next_us),
    }
}

/// Whether a timer limits a wait. The others schedule routine work, such as a heartbeat.
const fn is_timeout(kind: TimerKind) -> bool {
    use TimerKind::{BeginQuorumEpoch, Heartbeat, Linger, RetryBackoff, UpdateVoter};
    !matches!(kind, Heartbeat | BeginQuorumEpoch | RetryBackoff | Linger | UpdateVoter)
}
