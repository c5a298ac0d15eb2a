//! Judges votes, wins and commits by Figure 2, from the messages alone, and compares that with what the callout says about
//! changed rules.

use super::event::{Event, LastEntry, Received, number};
use crate::audit::facts::{Nodes, log};
use crate::audit::report::{Exemption, Report};
use raftwerk::internal::decision::Outcome;
use raftwerk::raft::classic::MessageKind;
use raftwerk::raft::{AnyKind, Family, Rpc, Traffic, Verdict};
use raftwerk::session::Session;
use raftwerk::sim::{Sim, TraceEventKind};

const SECOND_VOTE: &str = "a second vote in one term";
const OUTDATED_LOG: &str = "a vote for an outdated log";
const MINORITY_WIN: &str = "a win without a majority of this term";
const MINORITY_COMMIT: &str = "a commit without a majority's acknowledgement";
const OLD_COMMIT: &str = "a commit of an earlier term's entry";
pub const EXPECTED: [&str; 8] = [
    SECOND_VOTE,
    OUTDATED_LOG,
    MINORITY_WIN,
    MINORITY_COMMIT,
    OLD_COMMIT,
    "GrantVote despite an objection",
    "Append despite an objection",
    "Commit despite an objection",
];

const UNJUDGED: Exemption =
    Exemption { reason: "a changed rule in KRaft, on a slow disk or with new voters", percent_max: 20 };

fn is_majority(event: &Event<'_>, nodes: &Nodes) -> bool {
    event.voter_sets().iter().all(|set| 2 * set.intersection(nodes).count() > set.len())
}

/// A response to a pre-vote looks like a vote, so the messages do not tell who has voted.
fn has_pre_votes(event: &Event<'_>) -> bool {
    event.received.iter().any(|message| message.summary.kind == AnyKind::Classic(MessageKind::PreVote))
}

/// Whether the voter's first vote in this term was for another candidate. Any node may repeat its first vote.
fn has_voted_for_another(session: &Session, event: &Event<'_>) -> bool {
    let (node, term) = (event.callout.node, event.is().epoch);
    let first_vote = session.sent().find_map(|line| match line.kind {
        TraceEventKind::Sent { to, summary, .. }
            if line.replica == node && summary.kind.rpc() == Some(Rpc::RequestVote) =>
        {
            ((summary.verdict, summary.epoch) == (Verdict::Granted, term)).then_some(to)
        }
        _ => None,
    });
    first_vote.is_some() && first_vote != event.callout.peer
}

/// The node itself, and those from which it has a positive response of its term.
fn supporters(event: &Event<'_>, is_support: impl Fn(&Received) -> bool) -> Nodes {
    let responses = event
        .received
        .iter()
        .filter(|message| message.to == event.callout.node && event.has_term(message.summary.epoch.into()));
    responses.filter(|message| is_support(message)).map(|message| message.from.0 + 1).chain([event.node()]).collect()
}

/// The way in which the decision contradicts Figure 2, if it does.
fn contradiction(session: &Session, event: &Event<'_>) -> Option<&'static str> {
    match event.callout.outcome {
        Outcome::GrantVote if !event.callout.result.contains("pre-vote") => {
            let (term, length) = log(event.before, event.node()).last();
            let is_behind = event.got(|request| {
                let theirs = request.field(&["lastLogTerm"]).zip(request.field(&["lastLogIndex"]));
                theirs.is_some_and(|(their_term, their_length)| {
                    LastEntry { term: their_term, length: their_length } < LastEntry { term: term.into(), length }
                })
            });
            // A node that has lost its disk cannot know that it voted, under any rules.
            let can_forget = event.after.has_lost_a_disk();
            let is_second = !can_forget && !has_pre_votes(event) && has_voted_for_another(session, event);
            is_behind.then_some(OUTDATED_LOG).or(is_second.then_some(SECOND_VOTE))
        }
        Outcome::Win => {
            let voters = supporters(event, |response| {
                (response.summary.traffic(), response.summary.verdict) == (Traffic::Votes, Verdict::Granted)
            });
            (!is_majority(event, &voters)).then_some(MINORITY_WIN)
        }
        Outcome::Commit => {
            let index = event.subject();
            let holders =
                supporters(event, |response| response.field(&["matches up to", "lastIncludedIndex"]) >= Some(index));
            let is_old = event.term_at(event.after, index).is_some_and(|term| !event.has_term(term));
            is_old.then_some(OLD_COMMIT).or((!is_majority(event, &holders)).then_some(MINORITY_COMMIT))
        }
        _ => None,
    }
}

pub fn audit(session: &Session, event: &Event<'_>, report: &mut Report) {
    let (callout, protocol) = (event.callout, &event.after.settings().protocol);
    let detail = || format!("{callout:?} of node {}", number(callout.node));
    let says_changed = ["changed rule", "standard rules"].iter().any(|words| callout.quotation().contains(words));
    let excuses: &[&str] = match callout.outcome {
        Outcome::GrantVote => &["one_vote", "compare_logs", "lease_needs_votes", "pre_vote_lease"],
        Outcome::Append => &["check_prev", "refuse_old_term"],
        Outcome::Commit => &["count_own_term", "own_epoch", "commit_if_on_all"],
        _ => &[],
    };
    if callout.reason.is_ignored {
        report.reach(&format!("{:?} despite an objection", callout.outcome), detail);
        if !event.changes(excuses) {
            report.fault(session, "no changed rule excuses the objection".to_owned(), detail);
        }
    }
    if protocol.changes().is_empty() {
        if says_changed {
            report.fault(session, "a changed rule in a standard run".to_owned(), detail);
        }
        return;
    }
    // An edited role, a delayed message, a halt or a configuration that changes in the event leaves too little to
    // judge by.
    let has_same_voters = event.after.votes(callout.node).is_some()
        && event.voter_sets() == Event { configured: event.after, ..*event }.voter_sets();
    if report.skips(UNJUDGED, protocol.family() != Family::Classic || event.is_delayed || !has_same_voters) {
        return;
    }
    let claim = callout.standard_outcome.as_deref().unwrap_or_default();
    // Under these changes, a standard node may have other voters.
    let is_joint = |sim: &Sim| {
        sim.replica(callout.node).and_then(|it| it.classic()).is_some_and(|it| it.members().latest().1.is_joint())
    };
    let has_other_voters = event.changes(&["config_rolls_back", "config_from_log"])
        || event.changes(&["both_majorities"]) && is_joint(event.before);
    let can_judge_win = !has_pre_votes(event) && !has_other_voters;
    match contradiction(session, event) {
        Some(kind) if says_changed => report.reach(kind, detail),
        Some(kind) => report.fault(session, format!("{kind} is given as standard"), detail),
        None if callout.outcome == Outcome::Win && can_judge_win && claim.contains("would not be enough to win") => {
            report.fault(session, "a standard win is given as changed".to_owned(), detail);
        }
        None => {}
    }
}
