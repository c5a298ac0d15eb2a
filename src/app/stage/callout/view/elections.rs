//! The text of the [speech bubble](crate::app::stage::callout) of a node that votes, counts votes or steps down.
//!
//! The values come from the checks that the node recorded for its [`Decision`]. Where a lookup lists two names, they
//! are usually Raft's and KRaft's. A function returns `None` if a value is missing.

use super::speaker::{Reason, Speaker, Statement, joint_count};
use crate::app::common::view::table_parts::VOTE_KEYS;
use crate::decision::{Decision, Outcome};
use crate::label;
use crate::raft::RoleKind;
use crate::raft::checks::RuleName;

/// The comparison of the last entries (§5.4.1).
fn last_entries(speaker: Speaker<'_>) -> Option<Reason> {
    let Decision { node, check, .. } = speaker.decision;
    let terms = check.compared(&["lastLogTerm", "lastOffsetEpoch"])?;
    let lengths = check.compared(&["lastLogIndex", "lastOffset"])?;
    let [their_term, own_term] = [terms.theirs, terms.own].map(|term| speaker.term(term));
    let verdict = if check.has_failed() { label!("callout-log-behind") } else { label!("callout-log-ahead") };
    let text = if speaker.has_rule_change("longest_log_wins") {
        label!("callout-only-lengths", theirs = lengths.theirs, own = lengths.own)
    } else if speaker.has_rule_change("last_term_only") {
        label!("callout-only-terms", theirs = terms.theirs, own = terms.own)
    } else {
        match (lengths.theirs, lengths.own) {
            (0, 1..) => label!("callout-their-log-empty", own = own_term),
            (1.., 0) => label!("callout-own-log-empty", theirs = their_term),
            _ if terms.theirs != terms.own => {
                label!("callout-last-terms", verdict = verdict, theirs = their_term, own = own_term)
            }
            (theirs, own) if theirs != own => {
                label!(
                    if theirs < own { "callout-shorter-log" } else { "callout-longer-log" },
                    term = own_term,
                    theirs = theirs,
                    own = own
                )
            }
            (_, length) if check.has_failed() => label!("callout-not-newer", length = length),
            (_, 0) => label!("callout-both-logs-empty"),
            (_, length) => label!("callout-equal-logs", index = speaker.index(length - 1), term = own_term),
        }
    };
    let own = lengths.own.checked_sub(1).map(|offset| (*node, offset));
    let theirs = lengths.theirs.checked_sub(1).and_then(|offset| speaker.peer_entry(offset, terms.theirs));
    Some(Reason { entries: own.into_iter().chain(theirs).collect(), ..text.into() })
}

/// The reason that the node has already voted in this term.
fn earlier_vote(speaker: Speaker<'_>) -> Option<Reason> {
    let Decision { node, peer, check, .. } = speaker.decision;
    let (voted, term) = (check.node(&["votedFor", "votedId"])?, speaker.current_term()?);
    // KRaft can reject the very node that it voted for, if that node has returned with another disk.
    let text = if Some(voted) == *peer && check.has_failed() {
        label!("callout-voted-for-other-disk", term = term)
    } else if voted == *node {
        label!(for speaker.phrases(), "callout-voted-for-self", term = term)
    } else {
        label!(for speaker.phrases(), "callout-voted", node = speaker.name(voted), term = term)
    };
    Some(Reason { variables: vec![(*node, &VOTE_KEYS)], ..text.into() })
}

/// The reason that a leader may still be active, so that no election is needed.
fn active_leader(speaker: Speaker<'_>) -> Option<String> {
    let Decision { node, check, .. } = speaker.decision;
    let status = speaker.session.sim().status(*node)?;
    if let Some(elapsed) = check.number(&["sinceRestartMs"]) {
        return Some(label!("callout-recent-restart", elapsed = elapsed));
    }
    Some(match check.number(&["sinceContactMs"]).zip(check.number(&["minTimeoutMs"])) {
        _ if status.role == RoleKind::Leader => label!("callout-still-leader", term = speaker.current_term()?),
        Some((elapsed, timeout)) => label!("callout-recent-leader", elapsed = elapsed, timeout = timeout),
        None => label!("callout-fetching", node = speaker.name(status.leader?)),
    })
}

fn known_leader(speaker: Speaker<'_>) -> Option<String> {
    let leader = speaker.decision.check.node(&["leaderId"])?;
    Some(label!("callout-known-leader", node = speaker.name(leader), term = speaker.current_term()?))
}

/// The node grants or denies a vote or a pre-vote. The deciding check selects the reason.
pub(super) fn vote(speaker: Speaker<'_>) -> Option<Statement> {
    let (decision, node) = (speaker.decision, speaker.peer_name()?);
    let reason = match decision.check.name {
        RuleName::UpToDate => last_entries(speaker)?,
        RuleName::OneVote | RuleName::RepeatVote => earlier_vote(speaker)?,
        RuleName::LeaderContact | RuleName::PreVoteContact => active_leader(speaker)?.into(),
        RuleName::NoLeader => known_leader(speaker)?.into(),
        // The remaining checks come before the node looks at the kind of request.
        RuleName::VoterKey => {
            return Some((label!("callout-reject", node = node), label!("callout-other-voter").into()));
        }
        _ => return Some((label!("callout-reject", node = node), speaker.term_mismatch()?)),
    };
    let has_checked = |rules: &[RuleName]| decision.checks.last(rules).is_some();
    let is_kraft = speaker.terminology().pulls;
    // The checks reveal the kind of request: KRaft makes one of the last two for a real vote, but not for a pre-vote.
    let is_pre_vote =
        has_checked(&[RuleName::PreVoteContact]) || is_kraft && !has_checked(&[RuleName::OneVote, RuleName::NoLeader]);
    let vote = if is_pre_vote { label!("callout-pre-vote") } else { label!("callout-vote") };
    let result = match decision.outcome {
        _ if decision.ignores_rule() => label!("callout-grant-anyway", vote = vote),
        Outcome::GrantVote => label!("callout-grant", node = node, vote = vote),
        _ => label!("callout-deny", node = node, vote = vote),
    };
    Some((result, reason))
}

/// A candidate has counted its responses: it has won, has lost, or keeps waiting.
pub(super) fn tally(speaker: Speaker<'_>) -> Option<Statement> {
    let Decision { node, outcome, check, .. } = speaker.decision;
    let (counted, voters, is_pre_vote) =
        (check.nodes(&["grantedBy"])?, speaker.voters()?, check.name != RuleName::MajorityVotes);
    let sim = speaker.session.sim();
    let rejected = check.nodes(&["rejectedBy"]).unwrap_or(sim.votes(*node)?.refused).intersection(voters.all());
    let has_given_up = !matches!(sim.status(*node)?.role, RoleKind::Candidate | RoleKind::Prospective);
    let is_lost =
        *outcome == Outcome::AwaitVotes && (has_given_up || !voters.is_majority(voters.all().without(rejected)));
    let result = match outcome {
        _ if is_lost && is_pre_vote => label!("callout-lose-pre-vote"),
        _ if is_lost => label!("callout-lose"),
        Outcome::Win => label!("callout-win", term = speaker.current_term()?),
        Outcome::WinPreVote => label!("callout-win-pre-vote"),
        _ if is_pre_vote => label!("callout-await-pre-votes"),
        _ => label!("callout-await-votes"),
    };
    let votes = if is_pre_vote { label!("callout-pre-votes") } else { label!("callout-votes") };
    let text = match check.number(&["majority", "quorum"]) {
        Some(need) if is_lost && !rejected.is_empty() => {
            label!("callout-rejections", count = rejected.len(), all = voters.all().len(), votes = votes, need = need)
        }
        Some(need) => {
            let (have, all) = (counted.len(), voters.all().len());
            label!(for speaker.phrases(), "callout-tally", have = have, all = all, votes = votes, need = need)
        }
        None => joint_count(counted, voters)?,
    };
    Some((result, Reason { counted, ..text.into() }))
}

/// The reason that a leader has not heard from a majority in time (CheckQuorum).
fn lost_quorum(speaker: Speaker<'_>) -> Option<Reason> {
    let check = &speaker.decision.check;
    let Some(heard) = check.nodes(&["heardFrom"]) else {
        return Some(label!("callout-no-fetches", timeout = check.number(&["timeoutMs"])?).into());
    };
    let voters = speaker.session.base().protocol.committers(speaker.voters()?);
    let counted = heard.intersection(voters.all());
    // The voter set without a majority. During joint consensus, it is either the old or the new one.
    let lacking = voters.lacking(counted)?;
    let (have, all) = (counted.intersection(lacking.all()).len(), lacking.all().len());
    let text = label!(for speaker.phrases(), "callout-lost-contact", have = have, all = all, need = lacking.majority());
    Some(Reason { counted: counted.intersection(lacking.all()), ..text.into() })
}

/// A leader steps down, or a candidate gives up.
pub(super) fn step_down(speaker: Speaker<'_>) -> Option<Statement> {
    let Decision { outcome, check, checks, .. } = speaker.decision;
    let reason = match check.name {
        RuleName::HigherTerm | RuleName::HigherEpoch => speaker.term_mismatch()?,
        RuleName::FollowLeader => known_leader(speaker)?.into(),
        RuleName::CheckQuorum => lost_quorum(speaker)?,
        RuleName::RemovedLeader => label!("callout-removed").into(),
        _ => label!("callout-requested").into(),
    };
    let result = match outcome {
        Outcome::Concede => label!("callout-concede"),
        _ if checks.last(&[RuleName::Resign]).is_some() => label!("callout-resign"),
        _ => label!("callout-step-down"),
    };
    Some((result, reason))
}

/// One sentence for a change of role that precedes another decision in the same event. The bubble's reason belongs to
/// that other decision, so this sentence has to stand alone.
pub(super) fn role_change(speaker: Speaker<'_>) -> Option<String> {
    let term = speaker.current_term()?;
    Some(match (speaker.decision.outcome, speaker.decision.check.name) {
        (Outcome::StepDown, RuleName::HigherTerm | RuleName::HigherEpoch) => {
            label!("callout-step-down-for", term = term)
        }
        (Outcome::StepDown, _) => step_down(speaker).map(|(result, _)| result)?,
        _ => label!("callout-concede"),
    })
}
