//! The inspector's sentence that justifies a leader's decision on a commit. It gives the index in question (the paper's
//! N, or an offset in KRaft), and the voters that are known to have that entry.

use crate::decision::{Decision, Outcome};
use crate::explain::acknowledged;
use crate::raft::checks::{RuleName, ValueName};
use crate::raft::{ReplicaId, ReplicaSet, RoleKind};
use crate::report::wording;
use crate::session::Session;
use crate::sim::HandledInput;
use crate::text::Sentence;
use crate::tr;

/// A sentence such as "The leader counts 2 of 3 voters (…) as storing entry 4, from term 2." `None` if the event has
/// also changed its role or its voters.
fn counted_voters_sentence(
    session: &Session,
    HandledInput { before, after, .. }: &HandledInput,
    leader: ReplicaId,
    offset: u64,
) -> Option<Sentence> {
    let voters = after.votes(leader)?.voters;
    if voters != before.votes(leader)?.voters || after.status(leader)?.role != RoleKind::Leader {
        return None;
    }
    let (phrases, counted_voters) =
        (wording::phrases(session), acknowledged(after, leader, offset).intersection(voters.all()));
    let count_among = |voter_set: ReplicaSet| {
        tr!("inspector-share", count = counted_voters.intersection(voter_set).len(), all = voter_set.len())
    };
    let tally_phrase = match voters.both() {
        Some([old_voters, new_voters]) => {
            tr!("inspector-joint-voters", old = count_among(old_voters), new = count_among(new_voters))
        }
        None => tr!("inspector-voters", share = count_among(voters.all())),
    };
    let (entry_phrase, term_phrase) = (phrases.entry(offset), phrases.term(after.log(leader)?.get(offset)?.epoch));
    Some(tr!(
        "inspector-replicas",
        tally = tally_phrase,
        nodes = phrases.nodes(counted_voters),
        entry = entry_phrase,
        term = term_phrase
    ))
}

/// `None` unless the leader commits, or refuses to although a majority has the entry.
pub(super) fn commit_evidence(session: &Session, input: &HandledInput, leader: ReplicaId) -> Option<Sentence> {
    let decision = Decision::about(input)?;
    // The offset after the entry in question. Offsets count from 0, so this is also the entry's Raft index.
    let end_offset = match decision.outcome {
        Outcome::Commit => input.after.status(leader)?.committed?,
        Outcome::RefuseCommit => decision.checks.last(&[RuleName::MajorityMatch])?.number(&[ValueName::N])?,
        _ => return None,
    };
    // Only KRaft pulls entries from the leader.
    let is_kraft = wording::words(session).pulls;
    let message_id = if is_kraft { "inspector-commit-offset" } else { "inspector-commit-index" };
    let voters_sentence =
        end_offset.checked_sub(1).and_then(|offset| counted_voters_sentence(session, input, leader, offset));
    Some(wording::phrases(session).join([tr!(message_id, end = end_offset), voters_sentence.unwrap_or_default()]))
}
