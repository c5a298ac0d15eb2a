//! The text of the [speech bubble](crate::app::stage::callout) of a node that appends, rejects or deletes entries.
//!
//! The values come from the checks that the node recorded for its [`Decision`]. In a comparison, `theirs` is the value
//! in the message, and `own` is the node's. `Terminology::pulls` is true for KRaft.

use super::speaker::{Reason, Speaker, Statement};
use crate::decision::{Compared, Decision};
use crate::explain::entry_on;
use crate::label;
use crate::raft::checks::RuleName;

/// Raft's consistency check, which the follower makes (§5.3).
fn previous_entry(speaker: Speaker<'_>) -> Option<Reason> {
    let check = &speaker.decision.check;
    let Some(offset) = check.number(&["prevLogIndex"])?.checked_sub(1) else {
        return Some(label!("callout-log-start").into());
    };
    let (index, term) = (speaker.index(offset), check.number(&["prevLogTerm"])?);
    let text = match check.number(&["own"]) {
        None => label!("callout-previous-missing", index = index, theirs = speaker.term(term)),
        Some(own) if own == term => label!("callout-previous-matches", index = index, term = speaker.term(term)),
        Some(own) => {
            label!("callout-previous-differs", index = index, theirs = speaker.term(term), own = speaker.term(own))
        }
    };
    Some(speaker.entry_comparison(text, offset, term))
}

/// KRaft's consistency check, which the leader makes.
fn diverging_epoch(speaker: Speaker<'_>) -> Option<Reason> {
    let check = &speaker.decision.check;
    let (epochs, ends) = (check.compared(&["lastFetchedEpoch"])?, check.compared(&["fetchOffset"])?);
    let (last, term) = (ends.theirs.checked_sub(1)?, speaker.term(epochs.theirs));
    let text = if epochs.theirs == epochs.own {
        label!("callout-longer-epoch", term = term, theirs = speaker.index(last), own = speaker.index(ends.own))
    } else {
        label!("callout-unknown-epoch", term = term, own = speaker.term(epochs.own), end = ends.own)
    };
    Some(speaker.entry_comparison(text, last, epochs.theirs))
}

/// A follower appends entries.
pub(super) fn append(speaker: Speaker<'_>) -> Option<Statement> {
    let (decision, terminology) = (speaker.decision, speaker.terminology());
    let count = decision.checks.last(&[RuleName::Append])?.number(&["entries", "records"])?;
    let reason = match (decision.check.name, decision.check.number(&["logEndOffset"])) {
        (RuleName::Consistency, _) => previous_entry(speaker)?,
        (RuleName::LeaderTerm, _) => speaker.term_mismatch()?,
        (_, Some(end)) => {
            let text = label!("callout-continues-log", index = speaker.index(end - count));
            Reason { entries: vec![(decision.node, end - count)], ..text.into() }
        }
        (_, None) => label!("callout-previous-in-snapshot").into(),
    };
    let result = if decision.ignores_rule() {
        label!("callout-append-anyway")
    } else {
        label!(
            "callout-append",
            count = count,
            entries = if count == 1 { terminology.entry } else { terminology.entries }
        )
    };
    Some((result, reason))
}

/// A node rejects a replication request, because the logs or the terms differ.
pub(super) fn rejection(speaker: Speaker<'_>) -> Option<Statement> {
    let node = speaker.peer_name()?;
    Some(match speaker.decision.check.name {
        RuleName::Consistency if speaker.terminology().pulls => {
            (label!("callout-diverges", node = node), diverging_epoch(speaker)?)
        }
        RuleName::Consistency => (label!("callout-reject", node = node), previous_entry(speaker)?),
        _ => (label!("callout-reject", node = node), speaker.term_mismatch()?),
    })
}

/// A Raft leader lowers a follower's nextIndex, and retries or sends a snapshot.
pub(super) fn backtrack(speaker: Speaker<'_>) -> Option<Statement> {
    // This check does not compare two nodes. It records the new nextIndex against the old one.
    let Compared { theirs: new, own: old } = speaker.decision.check.compared(&["new"])?;
    let recipient = speaker.decision.checks.last(&[RuleName::SendSnapshot]).and_then(|check| check.node(&["follower"]));
    if recipient == Some(speaker.decision.peer?) {
        let text = label!("callout-compacted", node = speaker.peer_name()?, index = speaker.index(new - 1));
        return Some((label!("callout-send-snapshot"), text.into()));
    }
    let text = label!("callout-next-index", node = speaker.peer_name()?, old = old, new = new);
    let reason = Reason { variables: vec![(speaker.decision.peer?, &["nextIndex"])], ..text.into() };
    Some((label!("callout-retry", index = speaker.index(new - 1)), reason))
}

/// A follower deletes the end of its log.
pub(super) fn truncation(speaker: Speaker<'_>) -> Option<Statement> {
    let Decision { node, check, .. } = speaker.decision;
    // Raft numbers its first entry 1, and KRaft 0. Offsets here always start at 0.
    let offset = check.number(&["index", "offset"])? - speaker.terminology().first;
    let (index, own) = (speaker.index(offset), speaker.term(entry_on(speaker.before, *node, offset)?.epoch.into()));
    // The check has a term if an entry of the leader conflicts with the follower's.
    if let Some(theirs) = check.number(&["term"]) {
        let text = label!("callout-conflict", theirs = speaker.term(theirs), own = own);
        return Some((label!("callout-replace", index = index), speaker.entry_comparison(text, offset, theirs)));
    }
    let text = if speaker.terminology().pulls {
        label!("callout-leader-lacks", own = own)
    } else {
        label!("callout-always-truncates")
    };
    let entries = [*node].into_iter().chain(speaker.decision.peer).map(|id| (id, offset)).collect();
    Some((label!("callout-truncate", index = index), Reason { entries, ..text.into() }))
}

pub(super) fn snapshot_installation(speaker: Speaker<'_>) -> Option<Statement> {
    let (end, _) = speaker.session.sim().latest_snapshot(speaker.decision.node)?;
    let text = label!("callout-snapshot-covers", index = speaker.index(end.end_offset.checked_sub(1)?));
    Some((label!("callout-install-snapshot"), text.into()))
}
