//! The text that explains the correct answer to a practice problem. Each [`Case`] has a sentence, which is filled in
//! with the problem's terms and indexes. In these sentences, `own` is the deciding node's value, as opposed to the one
//! in the message. `id.0 + 1` is a node's number on screen.

use crate::label;
use crate::practice::{Candidacy, Case, Delivery, Election, Message, Problem, Question, Response};

/// The paragraphs that apply the deciding rule to the problem.
#[must_use]
pub fn explanation(problem: &Problem) -> Vec<String> {
    match &problem.question {
        Question::Delivery(delivery) => {
            let (own_term, term) = (delivery.before.term, delivery.correct.state.term);
            let term_adoption_text =
                (term > own_term).then(|| label!("practice-why-adopts", term = term, own = own_term));
            term_adoption_text
                .into_iter()
                .chain([delivery_reason(delivery)])
                .chain(follower_commit_reason(delivery))
                .collect()
        }
        Question::Response(response) => vec![response_reason(response)],
        Question::Run { .. } => Vec::new(),
        Question::Bug { events, violation_index } => {
            let event = &events[*violation_index];
            vec![
                label!("practice-why-bug", number = violation_index + 1, node = event.before.id.0 + 1),
                delivery_reason(event),
            ]
        }
        Question::Election(election) => {
            let candidacy_reasons = election.candidacies.iter().map(|candidacy| candidacy_reason(election, candidacy));
            [label!("practice-why-election")].into_iter().chain(candidacy_reasons).collect()
        }
    }
}

/// Why a candidate or a leader reacts to a response as it does. `votes` is its count before the response.
fn response_reason(&Response { from, ref before, ref after, votes, next_index, case, .. }: &Response) -> String {
    match case {
        Case::VoteCounted => label!("practice-why-counted", votes = votes + 1),
        Case::VoteRejected => label!("practice-why-rejected", votes = votes),
        Case::VoteRepeated => label!("practice-why-duplicate", node = from.0 + 1, votes = votes),
        Case::Elected => label!("practice-why-elected", votes = votes + 1, term = after.term),
        Case::Backtracks => label!("practice-why-backtracks", node = from.0 + 1, index = next_index.unwrap_or(0)),
        _ => label!("practice-why-steps-down", term = after.term, own = before.term),
    }
}

/// Why a node can or cannot win: its last entry, and the nodes that would vote for it.
fn candidacy_reason(election: &Election, candidacy: &Candidacy) -> String {
    let (term, index) = election.nodes[candidacy.id.index()].last_entry();
    let other_voters =
        candidacy.votes.iter().filter(|&id| id != candidacy.id).map(|id| id.to_string()).collect::<Vec<_>>();
    let voter_names = match other_voters.as_slice() {
        [] => String::new(),
        [number] => label!("name-node", number = number.as_str()),
        [earlier_voters @ .., last_voter] => {
            let earlier_voters =
                earlier_voters.iter().cloned().reduce(|list, next| label!("name-list", list = list, next = next));
            label!("name-nodes", others = earlier_voters.unwrap_or_default(), last = last_voter.as_str())
        }
    };
    let node_number = candidacy.id.0 + 1;
    if other_voters.is_empty() {
        label!("practice-why-alone", node = node_number, term = term, index = index)
    } else if candidacy.wins {
        label!("practice-why-wins", node = node_number, term = term, index = index, voters = voter_names)
    } else {
        label!("practice-why-loses", node = node_number, term = term, index = index, voters = voter_names)
    }
}

/// Why a request is accepted or rejected, or why an acknowledgement does or does not advance the leader's commitIndex.
fn delivery_reason(Delivery { message, before, correct, case, .. }: &Delivery) -> String {
    let (own_last_term, own_last_index) = before.last_entry();
    match *message {
        Message::RequestVote { term, last_term, last_index } => {
            let voted_for = before.voted_for.map_or(0, |id| id.0 + 1);
            let is_own_vote = before.voted_for == Some(before.id);
            match case {
                Case::StaleCandidate => label!("practice-why-stale", term = term, own = before.term),
                Case::AlreadyVoted if is_own_vote => label!("practice-why-own-vote", term = term),
                Case::AlreadyVoted => label!("practice-why-voted", voted = voted_for, term = term),
                Case::RepeatedRequest => label!("practice-why-repeated", voted = voted_for, term = term),
                Case::VoteInNewTerm if is_own_vote => label!("practice-why-old-own-vote", own = before.term),
                Case::VoteInNewTerm => label!("practice-why-new-term", voted = voted_for, own = before.term),
                Case::OlderLastTerm => label!("practice-why-older", term = last_term, own = own_last_term),
                Case::NewerLastTerm => label!("practice-why-newer", term = last_term, own = own_last_term),
                Case::ShorterLog => {
                    label!("practice-why-shorter", term = last_term, index = last_index, own = own_last_index)
                }
                _ => label!("practice-why-long-enough", term = last_term, index = last_index, own = own_last_index),
            }
        }
        Message::AppendEntries { term, prev_term, prev_index, .. } => {
            let kept_count = before.log.iter().zip(&correct.state.log).take_while(|(old, new)| old == new).count();
            match case {
                Case::StaleLeader => label!("practice-why-stale", term = term, own = before.term),
                Case::MissingEntry => label!("practice-why-missing", index = prev_index, own = own_last_index),
                Case::TermMismatch => {
                    let own_term = before.term_at(prev_index).unwrap_or(0);
                    label!("practice-why-mismatch", index = prev_index, term = prev_term, own = own_term)
                }
                Case::Conflict => {
                    let (own_term, term) = (before.log[kept_count], correct.state.log[kept_count]);
                    label!("practice-why-conflict", index = kept_count + 1, own = own_term, term = term)
                }
                Case::KnownEntries => label!("practice-why-known", index = own_last_index),
                _ => label!("practice-why-appends", index = prev_index, term = prev_term),
            }
        }
        Message::Acknowledgement { .. } => {
            let (index, commit_index) = (correct.state.majority_index(), before.commit_index);
            let term = before.term_at(index).unwrap_or(0);
            let replication_text =
                label!("practice-why-stored", indexes = format!("{:?}", correct.state.match_index), index = index);
            let conclusion = match case {
                Case::NoMajority => label!("practice-why-no-majority", commit = commit_index),
                Case::OldTermEntry => {
                    label!("practice-why-old-term", term = term, own = before.term, commit = commit_index)
                }
                Case::IndirectCommit => label!("practice-why-indirect", term = term, index = index),
                _ => label!("practice-why-commits", term = term, index = index),
            };
            label!("name-sentences", first = replication_text, second = conclusion)
        }
    }
}

/// How an AppendEntries request affects the follower's commitIndex; `None` for other messages.
fn follower_commit_reason(Delivery { message, before, correct, .. }: &Delivery) -> Option<String> {
    let Message::AppendEntries { prev_index, ref entries, commit: leader_commit, .. } = *message else { return None };
    let (last_new_index, new_commit_index) = (prev_index + entries.len() as u64, correct.state.commit_index);
    let is_accepted = correct.reply?;
    Some(if !is_accepted {
        label!("practice-why-unchanged")
    } else if leader_commit > before.commit_index {
        label!("practice-why-commit-min", commit = leader_commit, last = last_new_index, own = new_commit_index)
    } else {
        label!("practice-why-commit-same", commit = leader_commit, own = new_commit_index)
    })
}
