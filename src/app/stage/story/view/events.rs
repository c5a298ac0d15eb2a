//! The events of a chapter, and what its clients were told.

use crate::app::common::view::wording::language;
use crate::app::stage::timeline::view::events::TimelineEvent;
use crate::label;
use crate::lesson::story::{Clip, Status, Vocabulary, receipts};
use crate::raft::{ReplicaId, RoleKind};
use crate::session::Session;
use crate::sim::{Action, Command, Mark, Marked};

/// "Server 1" or "Node 1".
pub fn who(id: ReplicaId, vocabulary: Vocabulary) -> String {
    label!(if vocabulary < Vocabulary::Roles { "story-server" } else { "story-node" }, number = id.to_string())
}

fn action_name(action: Action, vocabulary: Vocabulary) -> Option<String> {
    let about = |id, replica| label!(id, who = who(replica, vocabulary));
    Some(match action {
        Action::Command(Command::Append { replica, value, .. }) => {
            label!("story-event-write", who = who(replica, vocabulary), write = language().write(0, value))
        }
        Action::Command(Command::Crash { replica, .. }) => about("story-event-crash", replica),
        Action::Command(Command::Restart { replica, is_wiped: false }) => about("story-event-restart", replica),
        Action::Command(Command::Restart { replica, .. }) | Action::RestartFromBackup { replica } => {
            about("story-event-replace", replica)
        }
        Action::Command(Command::Partition { .. }) => label!("story-event-partition"),
        Action::Command(Command::Heal) => label!("story-event-heal"),
        _ => return None,
    })
}

fn role_name(mark: &Mark, vocabulary: Vocabulary) -> Option<String> {
    let id = match mark.what {
        Marked::Became { role: RoleKind::Candidate, .. } if vocabulary >= Vocabulary::Votes => "story-event-timeout",
        Marked::Became { role: RoleKind::Leader, .. } if vocabulary >= Vocabulary::Roles => "story-event-win",
        Marked::Became { role: RoleKind::Leader, .. } if vocabulary >= Vocabulary::Heartbeats => "story-event-takeover",
        _ => return None,
    };
    Some(label!(id, who = who(mark.replica, vocabulary)))
}

/// The faults, writes and elections from the start of the clip up to now.
pub fn story_events(session: &Session, clip: &Clip) -> Vec<TimelineEvent> {
    let actions = session.actions().iter().map(|it| (it.step + 1, it.at_us, action_name(it.command, clip.vocabulary)));
    let roles = session.marks().iter().map(|it| (it.step, it.at_us, role_name(it, clip.vocabulary)));
    let mut events: Vec<_> = (actions.chain(roles))
        .filter(|&(step, ..)| clip.start < step && step <= session.begun())
        .filter_map(|(step, at_us, name)| Some(TimelineEvent { step, number: step, at_us, name: name?, subject: None }))
        .collect();
    events.sort_by_key(|event| event.step);
    events.dedup_by_key(|event| event.step);
    events
}

/// One client's write, and the answer to it.
#[derive(Debug)]
pub struct Answer {
    pub write: String,
    pub text: String,
    /// Identifies its kind to the styles.
    pub class: &'static str,
}

/// How many of the latest writes are shown.
const ANSWERS_MAX: usize = 4;

pub fn answers(session: &Session, vocabulary: Vocabulary) -> Vec<Answer> {
    let all = receipts(session);
    let latest = all.iter().skip(all.len().saturating_sub(ANSWERS_MAX));
    latest
        .map(|receipt| {
            let (class, text) = match receipt.status {
                Status::Waiting => ("open", label!("story-waiting")),
                Status::Unanswered => ("open", label!("story-unanswered")),
                Status::Saved => ("saved", label!("story-saved")),
                Status::Unavailable => ("broken", label!("story-unavailable")),
                Status::MissingOn(id) => ("broken", label!("story-missing", who = who(id, vocabulary).to_lowercase())),
            };
            Answer { write: language().write(0, receipt.value), text, class }
        })
        .collect()
}
