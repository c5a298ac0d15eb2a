//! The sentence in the *Why?* panel that says why some nodes did not hear from others, for example because of a
//! partition or because their heartbeats were lost.

use crate::cause::Hop;
use crate::raft::{ReplicaSet, Rpc, Traffic, Verdict};
use crate::report::wording;
use crate::requests::Obstacle;
use crate::session::Session;
use crate::text::Sentence;
use crate::tr;

/// The message with the noun for a lost message, and the name of the RPC if the noun includes it.
fn noun(hop: &Hop) -> (&'static str, &'static str) {
    let is_request = hop.summary.verdict == Verdict::Request;
    let Some(rpc) = hop.summary.kind.rpc() else { return ("unheard-messages", "") };
    if is_request {
        match rpc {
            _ if rpc.is_vote() => ("unheard-vote-requests", ""),
            Rpc::AppendEntries if hop.summary.traffic() == Traffic::Heartbeats => ("unheard-heartbeats", ""),
            _ => ("unheard-rpc-requests", rpc.name()),
        }
    } else if rpc.is_vote() || matches!(rpc, Rpc::AppendEntries | Rpc::Fetch) {
        ("unheard-responses", "")
    } else {
        ("unheard-rpc-responses", rpc.name())
    }
}

/// Counts the lost messages: "3 heartbeats", or "3 messages" if they are of several kinds.
fn lost_messages_phrase(lost_messages: &[Hop]) -> Sentence {
    let shared_noun = lost_messages
        .iter()
        .map(noun)
        .reduce(|shared, next| if shared == next { shared } else { ("unheard-messages", "") });
    let (message_id, rpc) = shared_noun.unwrap_or(("unheard-any-message", ""));
    tr!(message_id, count = lost_messages.len(), rpc = rpc)
}

/// A KRaft follower has only one Fetch at a time, so losing it costs a whole request timeout.
fn is_one_fetch(lost_messages: &[Hop]) -> bool {
    matches!(lost_messages, [hop] if hop.summary.kind.rpc() == Some(Rpc::Fetch))
}

/// Says that the user has dropped `count` messages, of which `lost_messages` matter to the chain.
pub(super) fn drop_sentence(session: &Session, count: usize, lost_messages: &[Hop]) -> Sentence {
    let phrases = wording::phrases(session);
    let messages = tr!(
        "unheard-route",
        messages = lost_messages_phrase(lost_messages),
        nodes = phrases.nodes(lost_messages.iter().map(|hop| hop.from).collect()),
        to = phrases.nodes(lost_messages.iter().map(|hop| hop.to).collect())
    );
    let message_id = if count > lost_messages.len() { "unheard-dropped-among" } else { "unheard-dropped" };
    let clause = tr!(message_id, messages = messages, count = count);
    tr!(if is_one_fetch(lost_messages) { "unheard-fetch-retry" } else { "cause-verdict" }, verdict = clause)
}

/// Says how `obstacle` kept the messages of `senders` from reaching `receivers`.
pub(super) fn obstacle_sentence(
    session: &Session,
    obstacle: Obstacle,
    [senders, receivers]: [ReplicaSet; 2],
    lost_messages: &[Hop],
) -> Sentence {
    let message_id = match obstacle {
        Obstacle::Down => "unheard-down",
        Obstacle::Paused => "unheard-paused",
        Obstacle::Syncing => "unheard-syncing",
        Obstacle::Applying => "unheard-applying",
        Obstacle::WritingSnapshot => "unheard-snapshot",
        Obstacle::Unsynced => "unheard-unsynced",
        Obstacle::Partitioned => "unheard-partitioned",
        Obstacle::Blocked => "unheard-blocked",
        Obstacle::Dropped => return drop_sentence(session, lost_messages.len(), lost_messages),
        Obstacle::Lost if is_one_fetch(lost_messages) => "unheard-lost-fetch",
        Obstacle::Lost => "unheard-lost",
        Obstacle::Unsent => "unheard-unsent",
        Obstacle::InFlight => "unheard-in-flight",
        Obstacle::Held => "unheard-held",
    };
    let (phrases, count) = (wording::phrases(session), senders.len().max(receivers.len()));
    tr!(
        message_id,
        nodes = phrases.nodes(senders),
        to = phrases.nodes(receivers),
        count = count,
        messages = lost_messages_phrase(lost_messages),
        entries_word = phrases.terminology().entries
    )
}
