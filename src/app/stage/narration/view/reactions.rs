//! Puts a node's [reaction](Reaction) into words, as a remark on the headline.

use super::news::News;
use super::statement::Remark;
use crate::app::common::view::entry_names::message_name;
use crate::app::common::view::priorities::{ReactionRank, reaction_rank};
use crate::app::common::view::wording::{self, language};
use crate::milestone::{NodeReaction, Reaction};
use crate::raft::{ChangeError, Rejection, ReplicaId, ReplicaSet, RoleKind};
use crate::session::Session;
use crate::sim::{Mark, MarkKind};
use crate::text::Sentence;
use crate::tr;

/// Whether a node already had the vote with which it has refused a candidate when it stopped last.
fn is_kept_vote(session: &Session, refusal: &NodeReaction) -> bool {
    let Reaction::Rejected(Rejection::AlreadyVoted { voted_for, .. }) = refusal.reaction else { return false };
    let Some(term) = session.sim().status(refusal.node).map(|status| status.epoch) else { return false };
    let is_earlier_term = |mark: &Mark| matches!(mark.what, MarkKind::Became { epoch, .. } if epoch < term);
    let own_marks =
        session.marks().iter().rev().filter(|mark| mark.replica == refusal.node && mark.step < refusal.position);
    let last_stop = own_marks.take_while(|mark| !is_earlier_term(mark)).find(|mark| mark.what == MarkKind::Stopped);
    let status_on_disk = last_stop.and_then(|mark| session.after_step(mark.step)?.status(refusal.node));
    status_on_disk.is_some_and(|status| (status.epoch, status.voted) == (term, Some(voted_for)))
}

fn refused_change(session: &Session, node: ReplicaId, error: ChangeError) -> Sentence {
    let message_id = match error {
        ChangeError::Busy | ChangeError::LastNotCommitted => "remark-change-unfinished",
        ChangeError::NothingCommitted => "remark-change-too-early",
        ChangeError::Behind => "remark-change-behind",
        ChangeError::Unreachable => "remark-change-unreachable",
        ChangeError::Configured => "remark-change-static",
        _ => "remark-change-refused",
    };
    tr!(message_id, node = language().who(node), term_word = wording::words(session).epoch)
}

fn describe_rejection(session: &Session, news: &News, last: NodeReaction, rejection: Rejection) -> Option<Sentence> {
    let (sim, phrases, nodes) = (session.sim(), wording::phrases(session), news.nodes_with(last.reaction));
    let about = |message_id, other| {
        tr!(
            message_id,
            nodes = phrases.nodes(nodes),
            count = nodes.len(),
            other = language().who(other),
            term_word = phrases.terminology.epoch
        )
    };
    Some(match rejection {
        Rejection::AlreadyVoted { candidate, voted_for } => {
            let is_candidate = sim.status(candidate)?.role == RoleKind::Candidate;
            if !is_candidate || voted_for == last.node || voted_for == candidate {
                return None;
            }
            tr!(
                if is_kept_vote(session, &last) { "remark-vote-kept" } else { "remark-already-voted" },
                node = language().who(last.node),
                other = language().who(candidate),
                rival = language().who(voted_for)
            )
        }
        Rejection::LogBehind { candidate } => about("remark-log-behind", candidate),
        Rejection::LeaderActive { candidate } => about("remark-leader-active", candidate),
        // In every KRaft election, some Fetch requests arrive too late.
        Rejection::EarlierTerm { .. } if phrases.terminology.pulls && news.has_election => return None,
        Rejection::EarlierTerm { sender } => about("remark-earlier-term", sender),
        Rejection::LateMessage { .. } => return None,
        Rejection::LogMismatch if news.appended_after(last.node, last.position).next().is_some() => {
            phrases.about_nodes("remark-backtracked", nodes)
        }
        Rejection::LogMismatch => phrases.about_nodes("remark-log-mismatch", nodes),
        Rejection::DivergingLog { follower } => about("remark-diverging-log", follower),
        Rejection::NotLeader => phrases.about_nodes("remark-not-leader", nodes),
        Rejection::Transferring { to } => about("remark-transferring", to),
        Rejection::UnfinishedTransfer { to } => about("remark-unfinished-transfer", to),
        Rejection::MembershipChange(error) => refused_change(session, last.node, error),
        Rejection::NotVoter => phrases.about_nodes("remark-not-voter", nodes),
    })
}

/// Leaves out the nodes that follow the same leader again, and those behind a partition, which the picture explains.
fn describe_timeout(session: &Session, nodes: ReplicaSet, leader: ReplicaId) -> Option<Sentence> {
    let (sim, phrases) = (session.sim(), wording::phrases(session));
    let is_back =
        |id| sim.status(id).is_some_and(|status| (status.role, status.leader) == (RoleKind::Follower, Some(leader)));
    let nodes =
        Some(nodes.iter().filter(|&id| !is_back(id) && !sim.groups().are_apart(id, leader)).collect::<ReplicaSet>())
            .filter(|nodes| !nodes.is_empty())?;
    let fast_nodes: ReplicaSet =
        nodes.iter().filter(|&id| sim.clock(id).rate_ppm > sim.clock(leader).rate_ppm).collect();
    let (message_id, nodes) = if !fast_nodes.is_empty() {
        ("remark-fast-clock", fast_nodes)
    } else if sim.is_paused(leader) {
        ("remark-leader-paused", nodes)
    } else {
        (if phrases.terminology.pulls { "remark-fetch-timeout" } else { "remark-no-heartbeat" }, nodes)
    };
    Some(tr!(message_id, nodes = phrases.nodes(nodes), count = nodes.len(), leader = language().who(leader)).capital())
}

fn describe(session: &Session, news: &News, last: NodeReaction) -> Option<Remark> {
    let (phrases, node) = (wording::phrases(session), language().who(last.node));
    let nodes = news.nodes_with(last.reaction);
    let text = match last.reaction {
        Reaction::Rejected(rejection) => describe_rejection(session, news, last, rejection)?,
        Reaction::IgnoredEarlierTerm { sender, message } => tr!(
            "remark-ignored-earlier-term",
            node = node,
            other = language().who(sender),
            message = message_name(session, message),
            term = phrases.term(message.epoch)
        ),
        Reaction::IgnoredRecords if news.has_election => return None,
        Reaction::IgnoredRecords => tr!("remark-ignored-records", node = node),
        Reaction::KnewEntries => phrases.about_nodes("remark-knew-entries", nodes),
        Reaction::RepeatedVote { candidate } => {
            tr!("remark-repeated-vote", node = node, other = language().who(candidate))
        }
        Reaction::KnewVote { voter } => tr!("remark-knew-vote", node = node, other = language().who(voter)),
        // A leader that has won again did so in a later election, which this timeout does not explain.
        Reaction::TimedOut { leader } if news.has_won_after(leader, last.position) => return None,
        Reaction::TimedOut { leader } => return describe_timeout(session, nodes, leader).map(Remark::Before),
        // The remark on a node that has returned uses it.
        Reaction::FoundLeader => return None,
    };
    Some(Remark::After(text.capital()))
}

/// Whether a node has failed the consistency check, and has appended nothing since.
fn is_open_mismatch(news: &News, reaction: &NodeReaction) -> bool {
    reaction.reaction == Reaction::Rejected(Rejection::LogMismatch)
        && news.appended_after(reaction.node, reaction.position).next().is_none()
}

/// The most important of the reactions with at least this rank, and of several the latest.
pub(super) fn remark(session: &Session, news: &News, rank_min: ReactionRank) -> Option<Remark> {
    let rank_of = |reaction: &NodeReaction| {
        if is_kept_vote(session, reaction) || is_open_mismatch(news, reaction) {
            ReactionRank::Essential
        } else {
            reaction_rank(reaction.reaction)
        }
    };
    // A win or a retry ends the reactions before it, except for those that explain an election.
    let start = news.last_win_position().max(news.last_retry_position());
    let is_current = |reaction: &&NodeReaction| {
        reaction.position >= start
            || matches!(reaction.reaction, Reaction::TimedOut { .. } | Reaction::Rejected(Rejection::LogBehind { .. }))
    };
    let mut ranked: Vec<_> = news.reactions.iter().filter(is_current).map(|&last| (rank_of(&last), last)).collect();
    ranked.retain(|&(rank, _)| rank >= rank_min);
    ranked.sort_by_key(|&(rank, _)| rank);
    ranked.into_iter().rev().find_map(|(_, last)| describe(session, news, last))
}
