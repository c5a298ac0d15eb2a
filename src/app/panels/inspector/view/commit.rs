//! Gives the values behind a leader's decision on a commit, which the rules call "N" or "that offset".

use crate::app::common::view::replay::Replay;
use crate::app::common::view::wording;
use crate::explain::acknowledged;
use crate::raft::{ReplicaId, ReplicaSet, RoleKind, Value};
use crate::session::Session;
use crate::text::Sentence;
use crate::tr;

/// The voters that a leader counts for an entry. `None` if the event has also changed its role or its voters.
fn replicas(
    session: &Session,
    Replay { before, after, .. }: &Replay,
    leader: ReplicaId,
    offset: u64,
) -> Option<Sentence> {
    let voters = after.votes(leader)?.voters;
    if voters != before.votes(leader)?.voters || after.status(leader)?.role != RoleKind::Leader {
        return None;
    }
    let (say, counted) = (wording::phrases(session), acknowledged(after, leader, offset).intersection(voters.all()));
    let share = |set: ReplicaSet| tr!("inspector-share", count = counted.intersection(set).len(), all = set.len());
    let tally = match voters.both() {
        Some([old, new]) => tr!("inspector-joint-voters", old = share(old), new = share(new)),
        None => tr!("inspector-voters", share = share(voters.all())),
    };
    let (entry, term) = (say.entry(offset), say.term(after.log(leader)?.get(offset)?.epoch));
    Some(tr!("inspector-replicas", tally = tally, nodes = say.nodes(counted), entry = entry, term = term))
}

/// `None` unless `rule`, the name of the deciding rule, is about a commit.
pub(super) fn evidence(session: &Session, replay: &Replay, leader: ReplicaId, rule: &str) -> Option<Sentence> {
    let mut operands = replay.checks.iter().flat_map(|check| &check.values).flatten();
    let (message, end) = match (rule, operands.find(|(name, _)| *name == "N")) {
        ("commit", _) => ("inspector-commit-index", replay.after.status(leader)?.committed?),
        ("high-watermark", _) => ("inspector-commit-offset", replay.after.status(leader)?.committed?),
        ("own-term", Some(&(_, Value::Number(index)))) => ("inspector-commit-index", index),
        _ => return None,
    };
    let counted = end.checked_sub(1).and_then(|offset| replicas(session, replay, leader, offset));
    Some(wording::phrases(session).join([tr!(message, end = end), counted.unwrap_or_default()]))
}
