//! The sentence in the *Why?* panel that says why some nodes did not hear from others, for example because of a
//! partition or because their heartbeats were lost.

use crate::cause::{Hop, Obstacle};
use crate::raft::{ReplicaSet, Traffic, Verdict};
use crate::report::wording;
use crate::session::Session;
use crate::text::Sentence;
use crate::tr;

/// Counts the lost messages: "3 heartbeats", or "3 messages" if they are of several kinds.
fn lost_messages_phrase(session: &Session, lost_messages: &[Hop]) -> Sentence {
    // KRaft's followers pull from the leader, so its counterpart of a heartbeat is a Fetch.
    let is_kraft = wording::words(session).pulls;
    let noun_id = |hop: &Hop| match (hop.summary.traffic(), hop.summary.verdict, is_kraft) {
        (Traffic::Heartbeats, Verdict::Request, false) => "unheard-heartbeats",
        (Traffic::Heartbeats, Verdict::Request, true) => "unheard-fetches",
        (Traffic::Votes, Verdict::Request, _) => "unheard-vote-requests",
        (_, Verdict::Request, _) => "unheard-messages",
        _ => "unheard-responses",
    };
    let shared_noun_id = lost_messages
        .iter()
        .map(noun_id)
        .reduce(|shared_id, next_id| if shared_id == next_id { shared_id } else { "unheard-messages" });
    tr!(shared_noun_id.unwrap_or("unheard-any-message"), count = lost_messages.len())
}

/// Says how `obstacle` kept the messages of `senders` from reaching `receivers`.
pub(super) fn obstacle_sentence(
    session: &Session,
    obstacle: Obstacle,
    [senders, receivers]: [ReplicaSet; 2],
    lost_messages: &[Hop],
) -> Sentence {
    let is_one_fetch = wording::words(session).pulls
        && matches!(lost_messages, [hop] if matches!(hop.summary.traffic(), Traffic::Heartbeats | Traffic::Entries));
    let message_id = match obstacle {
        Obstacle::Down => "unheard-down",
        Obstacle::Paused => "unheard-paused",
        Obstacle::Syncing => "unheard-syncing",
        Obstacle::Applying => "unheard-applying",
        Obstacle::WritingSnapshot => "unheard-snapshot",
        Obstacle::Unsynced => "unheard-unsynced",
        Obstacle::Partitioned => "unheard-partitioned",
        Obstacle::Blocked => "unheard-blocked",
        Obstacle::Lost if is_one_fetch => "unheard-lost-fetch",
        Obstacle::Lost => "unheard-lost",
        Obstacle::Unsent => "unheard-unsent",
        Obstacle::InFlight => "unheard-in-flight",
    };
    let (phrases, count) = (wording::phrases(session), senders.len().max(receivers.len()));
    tr!(
        message_id,
        nodes = phrases.nodes(senders),
        to = phrases.nodes(receivers),
        count = count,
        messages = lost_messages_phrase(session, lost_messages),
        entries_word = phrases.terminology().entries
    )
}
