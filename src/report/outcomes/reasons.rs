//! The explanations in *Outcomes*: how a node can win the election, why a node cannot, and why a term can end without a
//! winner. Frequencies come from random continuations of the run; a [`Share`] counts those with one outcome.

use super::forecasts::{Forecast, election_forecasts};
use super::percent::percentages;
use crate::explain::pause::{pause_denies_quorum, paused_voters};
use crate::explain::{QuestionAnswer, prospect};
use crate::order::Order;
use crate::outcome::candidate_status::pauses_behind_defeat;
use crate::outcome::{Defeat, Example, Obstacle, Outcome, Outcomes, Possibility, Share, election_wait_limit_us};
use crate::raft::{ReplicaId, ReplicaSet};
use crate::report::wording::{self, language};
use crate::session::{Demonstration, Session};
use crate::text::{Phrases, Sentence};
use crate::tr;
use std::cmp::Reverse;

pub(super) fn obstacle_sentence(phrases: Phrases, obstacle: Obstacle) -> Sentence {
    match obstacle {
        Obstacle::Down => tr!("outcome-down"),
        Obstacle::Paused => tr!("outcome-paused"),
        Obstacle::NotAVoter => tr!("outcome-not-a-voter"),
        Obstacle::NewDisk => tr!("outcome-new-disk"),
        Obstacle::ShuttingDown => tr!("outcome-shutting-down"),
        Obstacle::Voted { candidate } => tr!("outcome-voted", node = language().who(candidate)),
        Obstacle::PastTerm => tr!("outcome-past-term", term_word = phrases.terminology().epoch),
        Obstacle::TooFewVotes { unavailable: unavailable_voters, left: votes_left, need: votes_needed } => {
            tr!("outcome-too-few", nodes = phrases.nodes(unavailable_voters), left = votes_left, need = votes_needed)
        }
        Obstacle::LogBehind { ahead: voters_ahead } => phrases.about_nodes("outcome-log-behind", voters_ahead),
        Obstacle::Now(_) | Obstacle::NotFound => tr!("outcome-not-found"),
    }
}

/// Says why nobody wins. `candidates` is `None` if they differ between the random runs.
fn no_winner_sentence(phrases: Phrases, defeat: Defeat, candidates: Option<ReplicaSet>) -> Sentence {
    let (id_with_names, id_without_names) = match defeat {
        Defeat::Unreachable => ("outcome-unreachable", "outcome-any-unreachable"),
        Defeat::LogRejected => ("outcome-log-rejected", "outcome-any-log-rejected"),
        Defeat::LeaderActive => ("outcome-ignored", "outcome-any-ignored"),
        Defeat::SplitVote => ("outcome-votes-divided", "outcome-any-votes-divided"),
        Defeat::VotesMissing => return tr!("outcome-votes-late"),
    };
    candidates.map_or_else(|| tr!(id_without_names), |nodes| phrases.about_nodes(id_with_names, nodes))
}

/// The nodes that are elected after a term without a winner, the most frequent first.
pub(super) fn next_leaders(share: &Share) -> Vec<(ReplicaId, u32)> {
    let mut leaders: Vec<_> =
        (0..).map(ReplicaId).zip(share.next.iter().copied()).filter(|&(_, count)| count > 0).collect();
    leaders.order_by_key(|&(_, count)| Reverse(count));
    leaders
}

pub struct Reasons<'a> {
    session: &'a Session,
    phrases: Phrases,
    /// The term of the election in progress.
    term: Option<u32>,
    /// For each node, whether it would win an election that it started now. Empty while an election is in progress.
    forecasts: Vec<Forecast>,
}

impl<'a> Reasons<'a> {
    pub fn new(session: &'a Session, outcomes: &Outcomes) -> Self {
        let forecasts = if outcomes.term.is_none() { election_forecasts(session) } else { Vec::new() };
        Self { session, phrases: wording::phrases(session), term: outcomes.term, forecasts }
    }

    /// Says who is elected after a term without a winner, as in "Next leader: node 2 (60%), node 3 (40%)."
    fn next_leader_sentence(&self, share: &Share) -> Sentence {
        let (leaders, wait_limit_text) =
            (next_leaders(share), self.phrases.duration(election_wait_limit_us(self.session)));
        if leaders.is_empty() {
            return tr!("outcome-no-next-leader", duration = wait_limit_text);
        }
        let mut names_and_counts: Vec<_> = leaders.into_iter().map(|(id, count)| (language().who(id), count)).collect();
        let leaderless_count = share.count - share.next.iter().sum::<u32>();
        names_and_counts.extend(
            (leaderless_count > 0).then(|| (tr!("outcome-next-none", duration = wait_limit_text), leaderless_count)),
        );
        let percents = percentages(&names_and_counts.iter().map(|&(_, count)| count).collect::<Vec<_>>());
        let items = names_and_counts
            .into_iter()
            .zip(percents)
            .map(|((node_name, _), percent_text)| tr!("outcome-next-share", node = node_name, share = percent_text));
        let list = items.reduce(|list, next_item| tr!("answer-list", list = list, next = next_item));
        tr!("outcome-next-leader", list = list.unwrap_or_default())
    }

    /// Says why these candidates lose, and which of their voters keep them waiting. Unless they `are_named`, they are
    /// only an example.
    fn of_defeat(&self, defeat: Defeat, candidates: ReplicaSet, are_named: bool) -> Sentence {
        let (sim, phrases) = (self.session.sim(), self.phrases);
        let paused: ReplicaSet = candidates.iter().flat_map(|id| paused_voters(sim, id).iter()).collect();
        if defeat == Defeat::Unreachable
            && candidates.iter().any(|id| sim.is_paused(id) || pause_denies_quorum(sim, id))
        {
            return phrases.about_pause("outcome-pause-blocks-votes", paused);
        }
        phrases.join([
            no_winner_sentence(phrases, defeat, are_named.then_some(candidates)),
            wording::answerer(self.session).delays(sim.voters().all().union(paused)),
        ])
    }

    /// The other nodes whose pause keeps a node from winning the election in progress.
    pub fn pauses_behind(&self, id: ReplicaId, obstacle: Obstacle) -> ReplicaSet {
        match obstacle {
            Obstacle::Paused => ReplicaSet::default(),
            _ => self.term.map(|term| pauses_behind_defeat(self.session, id, term)).unwrap_or_default(),
        }
    }

    /// Says how an outcome comes about. `nodes` are those that vote for the winner, or else the failed candidates.
    pub fn of_outcome(&self, Possibility { outcome, nodes, example }: Possibility, share: Option<&Share>) -> String {
        let phrases = self.phrases;
        let text = match (outcome, example) {
            (Outcome::NoWinner(defeat), _) => phrases.join([
                self.of_defeat(defeat, nodes, share.is_none_or(|share| share.has_same_nodes)),
                share.map(|share| self.next_leader_sentence(share)).unwrap_or_default(),
            ]),
            // The node wins simply by timing out first, which is the case that `forecasts` explains.
            (_, Example::Campaign(id)) => return self.forecasts[id.index()].reason.clone(),
            (_, Example::Sample(_)) => tr!("outcome-sampled"),
            // An election is in progress.
            _ if self.forecasts.is_empty() => phrases.about_nodes("outcome-votes", nodes),
            (Outcome::Winner(id), _) => phrases.about_nodes(self.precondition_id(id), nodes),
        };
        wording::plain(self.session, &text)
    }

    /// For a node that would lose an election now: the Fluent id of the sentence that says what must happen before it
    /// can win.
    fn precondition_id(&self, id: ReplicaId) -> &'static str {
        match prospect(self.session.sim(), self.session.playhead_us(), id).because {
            QuestionAnswer::OthersFollow { .. } | QuestionAnswer::LeaseActive { .. } => "outcome-votes-after-timeouts",
            QuestionAnswer::LogBehind { .. } => "outcome-votes-after-catching-up",
            _ => "outcome-votes-other-timing",
        }
    }

    /// Says why a node cannot win. If no election is in progress, the reason may come with a demonstration, in which
    /// the node starts an election and loses it.
    pub fn of_excluded_node(&self, id: ReplicaId, obstacle: Obstacle) -> (String, Option<Demonstration>) {
        match self.forecasts.get(id.index()) {
            Some(forecast) if obstacle != Obstacle::NotFound => (forecast.reason.clone(), forecast.demonstration),
            _ => {
                let paused = self.pauses_behind(id, obstacle);
                let sentences =
                    [obstacle_sentence(self.phrases, obstacle), self.phrases.about_pause("pause-condition", paused)];
                (wording::plain(self.session, &self.phrases.join(sentences)), None)
            }
        }
    }
}
