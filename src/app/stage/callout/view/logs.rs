//! The text of the [speech bubble](crate::app::stage::callout) of a node that appends, rejects or deletes entries.
//!
//! The values come from the checks that the node recorded for its [`Decision`]. In a comparison, `theirs` is the value
//! in the message, and `own` is the node's. `Terminology::pulls` is true for KRaft.

use super::speaker::{Reason, Speaker, Statement};
use crate::decision::{Compared, Decision, NoEffect};
use crate::explain::entry_on;
use crate::label;
use crate::raft::Replica;
use crate::raft::checks::{RuleName, ValueName};

/// Raft's consistency check, which the follower makes (§5.3).
fn previous_entry_reason(speaker: Speaker<'_>) -> Option<Reason> {
    let check = &speaker.decision.check;
    let Some(offset) = check.number(&[ValueName::PrevLogIndex])?.checked_sub(1) else {
        return Some(label!("callout-log-start").into());
    };
    let (index_text, term) = (speaker.index_text(offset), check.number(&[ValueName::PrevLogTerm])?);
    let reason_text = match check.number(&[ValueName::Own]) {
        None => label!("callout-previous-missing", index = index_text, theirs = speaker.term_text(term)),
        Some(own_term) if own_term == term => {
            label!("callout-previous-matches", index = index_text, term = speaker.term_text(term))
        }
        Some(own_term) => {
            label!(
                "callout-previous-differs",
                index = index_text,
                theirs = speaker.term_text(term),
                own = speaker.term_text(own_term)
            )
        }
    };
    Some(speaker.entry_comparison(reason_text, offset, term))
}

/// KRaft's consistency check, which the leader makes.
fn diverging_epoch_reason(speaker: Speaker<'_>) -> Option<Reason> {
    let check = &speaker.decision.check;
    let (epochs, end_offsets) =
        (check.compared(&[ValueName::LastFetchedEpoch])?, check.compared(&[ValueName::FetchOffset])?);
    let (last_offset, term) = (end_offsets.theirs.checked_sub(1)?, speaker.term_text(epochs.theirs));
    let reason_text = if epochs.theirs == epochs.own {
        label!(
            "callout-longer-epoch",
            term = term,
            theirs = speaker.index_text(last_offset),
            own = speaker.index_text(end_offsets.own)
        )
    } else if end_offsets.own == 0 {
        label!("callout-no-such-epoch", term = term)
    } else {
        label!("callout-unknown-epoch", term = term, own = speaker.term_text(epochs.own), end = end_offsets.own)
    };
    Some(speaker.entry_comparison(reason_text, last_offset, epochs.theirs))
}

/// A follower appends entries.
pub(super) fn append(speaker: Speaker<'_>) -> Option<Statement> {
    let decision = speaker.decision;
    let entry_count = decision.checks.last(&[RuleName::Append])?.number(&[ValueName::Entries, ValueName::Records])?;
    let reason = match (decision.check.name, decision.check.number(&[ValueName::LogEndOffset])) {
        (RuleName::Consistency, _) => previous_entry_reason(speaker)?,
        (RuleName::LeaderTerm, _) => speaker.term_mismatch()?,
        (_, Some(end_offset)) => {
            let reason_text = label!("callout-continues-log", index = speaker.index_text(end_offset - entry_count));
            Reason { entries: vec![(decision.node, end_offset - entry_count)], ..reason_text.into() }
        }
        (_, None) => label!("callout-previous-in-snapshot").into(),
    };
    Some((label!("callout-append", appended = speaker.entry_count_text(entry_count)), reason))
}

/// A node rejects a replication request, because the logs or the terms differ.
pub(super) fn rejection(speaker: Speaker<'_>) -> Option<Statement> {
    let peer_name = speaker.peer_name()?;
    Some(match speaker.decision.check.name {
        RuleName::Consistency if speaker.terminology().pulls => {
            (label!("callout-diverges", node = peer_name), diverging_epoch_reason(speaker)?)
        }
        RuleName::Consistency => (label!("callout-reject", node = peer_name), previous_entry_reason(speaker)?),
        _ => (label!("callout-reject", node = peer_name), speaker.term_mismatch()?),
    })
}

/// A node gets a response that comes too late to matter, or entries that later ones have overtaken.
pub(super) fn late_message(speaker: Speaker<'_>) -> Option<Statement> {
    let Decision { node, peer, check, .. } = speaker.decision;
    let about_term = |message_id, term: u32| {
        Some(label!(message_id, theirs = speaker.term_text(term.into()), own = speaker.current_term_text()?).into())
    };
    let reason = match NoEffect::by_check(check, speaker.sim_after)? {
        NoEffect::HasEntries => return Some((label!("callout-keep-log"), label!("callout-has-entries").into())),
        NoEffect::EarlierElection(term) => about_term("callout-old-election", term)?,
        NoEffect::EarlierTerm(term) => about_term("callout-old-response", term)?,
        NoEffect::KnownMatch => {
            let peers = speaker.sim_before.replica(*node)?.peers()?;
            let match_index = peers.iter().find(|view| Some(view.id) == *peer)?.matched?;
            let text = label!("callout-known-match", index = speaker.index_text(match_index.checked_sub(1)?));
            Reason { variables: vec![((*peer)?, &["matchIndex"])], ..text.into() }
        }
        NoEffect::NoLongerLeader => label!("callout-no-longer-leader").into(),
        NoEffect::NotAwaited => label!("callout-not-awaited").into(),
        // No check stops these, and every run has them.
        NoEffect::ReceiverDown
        | NoEffect::AlreadyWon
        | NoEffect::RepeatedVote
        | NoEffect::OutdatedRejection
        | NoEffect::NothingNew => return None,
    };
    Some((label!("callout-ignore-response", node = speaker.peer_name()?), reason))
}

/// A Raft leader lowers a follower's nextIndex, and retries or sends a snapshot.
pub(super) fn backtrack(speaker: Speaker<'_>) -> Option<Statement> {
    // This check does not compare two nodes. It records the new nextIndex against the old one.
    let Compared { theirs: new_next_index, own: old_next_index } =
        speaker.decision.check.compared(&[ValueName::New])?;
    let snapshot_recipient =
        speaker.decision.checks.last(&[RuleName::SendSnapshot]).and_then(|check| check.node(&[ValueName::Follower]));
    if snapshot_recipient == Some(speaker.decision.peer?) {
        let reason_text =
            label!("callout-compacted", node = speaker.peer_name()?, index = speaker.index_text(new_next_index - 1));
        return Some((label!("callout-send-snapshot"), reason_text.into()));
    }
    let reason_text =
        label!("callout-next-index", node = speaker.peer_name()?, old = old_next_index, new = new_next_index);
    let reason = Reason { variables: vec![(speaker.decision.peer?, &["nextIndex"])], ..reason_text.into() };
    Some((label!("callout-retry", index = speaker.index_text(new_next_index - 1)), reason))
}

/// A follower deletes the end of its log.
pub(super) fn truncation(speaker: Speaker<'_>) -> Option<Statement> {
    let Decision { node, check, .. } = speaker.decision;
    // Raft numbers its first entry 1, and KRaft 0. Offsets here always start at 0.
    let offset = check.number(&[ValueName::Index, ValueName::Offset])? - speaker.terminology().first;
    let (index_text, own_term) =
        (speaker.index_text(offset), speaker.term_text(entry_on(speaker.sim_before, *node, offset)?.epoch.into()));
    // The check has a term if an entry of the leader conflicts with the follower's.
    if let Some(leader_term) = check.number(&[ValueName::Term]) {
        let reason_text = label!("callout-conflict", theirs = speaker.term_text(leader_term), own = own_term);
        return Some((
            label!("callout-replace", index = index_text),
            speaker.entry_comparison(reason_text, offset, leader_term),
        ));
    }
    let reason_text = if speaker.terminology().pulls {
        label!("callout-leader-lacks", own = own_term)
    } else {
        label!("callout-always-truncates")
    };
    let entries = [*node].into_iter().chain(speaker.decision.peer).map(|id| (id, offset)).collect();
    Some((label!("callout-truncate", index = index_text), Reason { entries, ..reason_text.into() }))
}

pub(super) fn snapshot_installation(speaker: Speaker<'_>) -> Option<Statement> {
    let (snapshot_id, _) = speaker.sim_after.latest_snapshot(speaker.decision.node)?;
    let reason_text =
        label!("callout-snapshot-covers", index = speaker.index_text(snapshot_id.end_offset.checked_sub(1)?));
    Some((label!("callout-install-snapshot"), reason_text.into()))
}
