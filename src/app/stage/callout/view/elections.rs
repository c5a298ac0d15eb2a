//! The text of the [speech bubble](crate::app::stage::callout) of a node that votes, counts votes or steps down.
//!
//! The values come from the checks that the node recorded for its [`Decision`]. Where a lookup lists two names, they
//! are usually Raft's and KRaft's. A function returns `None` if a value is missing.

use super::speaker::{Reason, Speaker, Statement, joint_shortfall};
use crate::app::common::view::table_parts::VOTE_KEYS;
use crate::app::stage::cluster::view::scene::node_label;
use crate::decision::{Decision, Outcome};
use crate::label;
use crate::raft::checks::{RuleName, ValueName};
use crate::raft::{ReplicaId, RoleKind, Variant};
use crate::report::wording;
use crate::session::Session;
use crate::sim::{HandledInput, InputSource, notes_of};

/// The comparison of the last entries (§5.4.1).
fn log_comparison_reason(speaker: Speaker<'_>) -> Option<Reason> {
    let Decision { node, check, .. } = speaker.decision;
    let last_terms = check.compared(&[ValueName::LastLogTerm, ValueName::LastOffsetEpoch])?;
    let log_lengths = check.compared(&[ValueName::LastLogIndex, ValueName::LastOffset])?;
    let [their_term, own_term] = [last_terms.theirs, last_terms.own].map(|term| speaker.term_text(term));
    let verdict = if check.has_failed() { label!("callout-log-behind") } else { label!("callout-log-ahead") };
    let text = match (log_lengths.theirs, log_lengths.own) {
        (0, 1..) => label!("callout-their-log-empty"),
        (1.., 0) => label!("callout-own-log-empty"),
        (theirs @ 1.., own) if speaker.has_rule_change(Variant::LongestLogWins) => {
            label!("callout-only-lengths", theirs = theirs, own = own)
        }
        _ if last_terms.theirs != last_terms.own => {
            label!("callout-last-terms", verdict = verdict, theirs = their_term, own = own_term)
        }
        (1.., _) if speaker.has_rule_change(Variant::LastTermOnly) => label!("callout-only-terms", term = own_term),
        (theirs, own) if theirs != own => {
            label!(
                if theirs < own { "callout-shorter-log" } else { "callout-longer-log" },
                term = own_term,
                entries = speaker.entry_count_text(theirs.abs_diff(own))
            )
        }
        _ if check.has_failed() => label!("callout-not-newer"),
        (_, 0) => label!("callout-both-logs-empty"),
        (_, length) => label!("callout-equal-logs", index = speaker.index_text(length - 1), term = own_term),
    };
    let own = log_lengths.own.checked_sub(1).map(|offset| (*node, offset));
    let theirs = log_lengths.theirs.checked_sub(1).and_then(|offset| speaker.peer_entry(offset, last_terms.theirs));
    Some(Reason { entries: own.into_iter().chain(theirs).collect(), ..text.into() })
}

/// The reason that the node has already voted in this term.
fn earlier_vote_reason(speaker: Speaker<'_>) -> Option<Reason> {
    let Decision { node, peer, check, .. } = speaker.decision;
    let (voted_for, term) = (check.node(&[ValueName::VotedFor, ValueName::VotedId])?, speaker.current_term_text()?);
    // KRaft can reject the very node that it voted for, if that node has returned with another disk.
    let text = if Some(voted_for) == *peer && check.has_failed() {
        label!("callout-voted-for-other-disk", term = term)
    } else if Some(voted_for) == *peer && !speaker.has_rule_change(Variant::KeepVoteAcrossTerms) {
        label!("callout-repeated-vote", term = term)
    } else if voted_for == *node {
        label!(for speaker.phrases(), "callout-voted-for-self", term = term)
    } else {
        label!(for speaker.phrases(), "callout-voted", node = speaker.node_name(voted_for), term = term)
    };
    Some(Reason { variables: vec![(*node, &VOTE_KEYS)], ..text.into() })
}

/// The reason that a leader may still be active, so that no election is needed.
fn active_leader_reason(speaker: Speaker<'_>) -> Option<String> {
    let Decision { node, check, .. } = speaker.decision;
    let (old_status, status) = (speaker.sim_before.status(*node)?, speaker.sim_after.status(*node)?);
    if let Some(elapsed_ms) = check.number(&[ValueName::SinceRestartMs]) {
        return Some(label!("callout-recent-restart", elapsed = elapsed_ms));
    }
    Some(match check.number(&[ValueName::SinceContactMs]).zip(check.number(&[ValueName::MinTimeoutMs])) {
        _ if status.role == RoleKind::Leader => label!("callout-still-leader", term = speaker.current_term_text()?),
        _ if old_status.role == RoleKind::Leader => {
            label!("callout-was-leader", term = speaker.term_text(old_status.epoch.into()))
        }
        Some((elapsed_ms, timeout_ms)) => label!("callout-recent-leader", elapsed = elapsed_ms, timeout = timeout_ms),
        None => label!("callout-fetching", node = speaker.node_name(status.leader?)),
    })
}

fn known_leader_reason(speaker: Speaker<'_>) -> Option<String> {
    let leader = speaker.decision.check.node(&[ValueName::LeaderId])?;
    Some(label!("callout-known-leader", node = speaker.node_name(leader), term = speaker.current_term_text()?))
}

/// The node grants or denies a vote or a pre-vote. The deciding check selects the reason.
pub(super) fn vote(speaker: Speaker<'_>) -> Option<Statement> {
    let (decision, candidate_name) = (speaker.decision, speaker.peer_name()?);
    let reason = match decision.check.name {
        _ if speaker.repeats_vote() && !decision.ignores_rule() => {
            let text = label!("callout-repeated-vote", term = speaker.current_term_text()?);
            Reason { variables: vec![(decision.node, &VOTE_KEYS)], is_repetition: true, ..text.into() }
        }
        RuleName::UpToDate => log_comparison_reason(speaker)?,
        RuleName::OneVote | RuleName::RepeatVote => earlier_vote_reason(speaker)?,
        RuleName::LeaderContact | RuleName::PreVoteContact => active_leader_reason(speaker)?.into(),
        RuleName::NoLeader => known_leader_reason(speaker)?.into(),
        // The remaining checks come before the node looks at the kind of request.
        RuleName::VoterKey => {
            return Some((label!("callout-reject", node = candidate_name), label!("callout-other-voter").into()));
        }
        _ => return Some((label!("callout-reject", node = candidate_name), speaker.term_mismatch()?)),
    };
    let has_checked = |rules: &[RuleName]| decision.checks.last(rules).is_some();
    let is_kraft = speaker.terminology().pulls;
    // The checks reveal the kind of request: KRaft makes one of the last two for a real vote, but not for a pre-vote.
    let is_pre_vote =
        has_checked(&[RuleName::PreVoteContact]) || is_kraft && !has_checked(&[RuleName::OneVote, RuleName::NoLeader]);
    let vote_noun = if is_pre_vote { label!("callout-pre-vote") } else { label!("callout-vote") };
    let outcome_text = match decision.outcome {
        Outcome::GrantVote => label!("callout-grant", node = candidate_name, vote = vote_noun),
        _ if is_pre_vote => label!("callout-deny-pre-vote", node = candidate_name),
        _ => label!("callout-deny", node = candidate_name),
    };
    Some((outcome_text, reason))
}

/// A candidate has counted its responses: it has won, has lost, or keeps waiting.
pub(super) fn tally(speaker: Speaker<'_>) -> Option<Statement> {
    let Decision { node, outcome, check, .. } = speaker.decision;
    let (granted_by, voters, is_pre_vote) =
        (check.nodes(&[ValueName::GrantedBy])?, speaker.voters()?, check.name != RuleName::MajorityVotes);
    let sim = speaker.sim_after;
    let rejected_by =
        check.nodes(&[ValueName::RejectedBy]).unwrap_or(sim.votes(*node)?.refused).intersection(voters.all());
    let is_lost = speaker.decision.knows_defeat(sim);
    let outcome_text = match outcome {
        _ if is_lost && is_pre_vote => label!("callout-lose-pre-vote"),
        _ if is_lost => label!("callout-lose"),
        Outcome::Win => label!("callout-win", term = speaker.current_term_text()?),
        Outcome::WinPreVote => label!("callout-win-pre-vote"),
        _ if is_pre_vote => label!("callout-await-pre-votes"),
        _ => label!("callout-await-votes"),
    };
    if speaker.repeats_vote() {
        let text = label!("callout-counted-once", node = speaker.peer_name()?);
        return Some((outcome_text, Reason { counted_nodes: granted_by, is_repetition: true, ..text.into() }));
    }
    let votes_text =
        |count: u64| label!(if is_pre_vote { "callout-pre-votes" } else { "callout-votes" }, count = count);
    let vote_count = u64::from(granted_by.len());
    let text = match check.number(&[ValueName::Majority, ValueName::Quorum]) {
        Some(need) if is_lost && !rejected_by.is_empty() => {
            label!("callout-rejections", needed = votes_text(need), count = rejected_by.len(), all = voters.all().len())
        }
        Some(need) if vote_count == 0 => label!("callout-no-votes", needed = votes_text(need)),
        Some(need) if vote_count < need => label!("callout-tally", tally = votes_text(vote_count), need = need),
        Some(1) if vote_count == 1 => label!("callout-sole-vote", tally = votes_text(vote_count)),
        // The ballot beside the node already counts the votes of its election.
        Some(_) if is_pre_vote => label!(for speaker.phrases(), "callout-enough-pre-votes"),
        Some(_) => label!(for speaker.phrases(), "callout-enough-votes", tally = votes_text(vote_count)),
        None if is_lost => label!("callout-joint-rejections"),
        None => match joint_shortfall(granted_by, voters.both()?) {
            Some((name, missing)) => label!("callout-joint-tally", tally = votes_text(missing.into()), voters = name),
            None => label!("callout-joint-enough-votes"),
        },
    };
    Some((outcome_text, Reason { counted_nodes: granted_by, ..text.into() }))
}

/// The reason that a leader has not heard from a majority in time (CheckQuorum).
fn lost_quorum_reason(speaker: Speaker<'_>) -> Option<Reason> {
    let check = &speaker.decision.check;
    let Some(heard_from) = check.nodes(&[ValueName::HeardFrom]) else {
        return Some(label!("callout-no-fetches", timeout = check.number(&[ValueName::TimeoutMs])?).into());
    };
    let voters = speaker.session.base().protocol.committers(speaker.voters()?);
    let heard_voters = heard_from.intersection(voters.all());
    // The voter set without a majority. During joint consensus, it is either the old or the new one.
    let unmet_quorum = voters.lacking(heard_voters)?;
    let counted_nodes = heard_voters.intersection(unmet_quorum.all());
    let text = label!("callout-lost-contact", have = counted_nodes.len(), need = unmet_quorum.majority());
    Some(Reason { counted_nodes, ..text.into() })
}

/// A leader steps down, or a candidate gives up.
pub(super) fn step_down(speaker: Speaker<'_>) -> Option<Statement> {
    let Decision { node, outcome, check, checks, .. } = speaker.decision;
    let reason = match check.name {
        RuleName::HigherTerm | RuleName::HigherEpoch => speaker.term_mismatch()?,
        RuleName::FollowLeader => known_leader_reason(speaker)?.into(),
        RuleName::CheckQuorum => lost_quorum_reason(speaker)?,
        RuleName::RemovedLeader => label!("callout-removed").into(),
        _ => label!("callout-requested").into(),
    };
    let outcome_text = match outcome {
        Outcome::Concede => label!("callout-concede"),
        // A candidate that is shutting down or is no voter can leave office as soon as it has won.
        _ if speaker.sim_before.status(*node)?.role != RoleKind::Leader => label!("callout-win-and-step-down"),
        _ if checks.last(&[RuleName::Resign]).is_some() => label!("callout-resign"),
        _ => label!("callout-step-down"),
    };
    Some((outcome_text, reason))
}

/// One sentence for a change of role that precedes another decision in the same event. The bubble's reason belongs to
/// that other decision, so this sentence has to stand alone.
pub(super) fn role_change(speaker: Speaker<'_>) -> Option<String> {
    let term = speaker.current_term_text()?;
    Some(match (speaker.decision.outcome, speaker.decision.check.name) {
        (Outcome::StepDown, RuleName::HigherTerm | RuleName::HigherEpoch) => {
            label!("callout-step-down-for", term = term)
        }
        (Outcome::StepDown, _) => step_down(speaker).map(|(outcome_text, _)| outcome_text)?,
        _ => label!("callout-conceded"),
    })
}

/// What a node says about an input that changes its role without a decision, such as a timeout. That gets no callout of
/// its own, but it explains the decisions around it in the same event.
pub(super) fn new_role(session: &Session, input: &HandledInput, node: ReplicaId) -> Option<String> {
    let change = notes_of(input.after.last_step()).rev().find_map(|note| note.role_change())?;
    let term = format!("{} {}", wording::words(session).epoch, change.epoch);
    let is_new_term = change.epoch > input.before.status(node)?.epoch;
    let statement = match (change.to, input.after.status(node)?.leader) {
        (RoleKind::Candidate, _) => Some(label!("callout-start-election", term = term)),
        (RoleKind::Prospective, _) if is_new_term => Some(label!("callout-enter-and-request", term = term)),
        (RoleKind::Prospective, _) => Some(label!("callout-request-pre-votes")),
        (RoleKind::Follower, Some(leader)) => {
            Some(label!("callout-follow", node = node_label(session, leader), term = term))
        }
        _ => is_new_term.then(|| label!("callout-enter-term", term = term)),
    };
    match (input.source, statement) {
        (InputSource::Timer, Some(statement)) => Some(label!("callout-after-timeout", statement = statement)),
        (InputSource::Timer, None) => Some(label!("callout-time-out")),
        (_, statement) => statement,
    }
}
