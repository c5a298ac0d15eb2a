//! Accounts for the terms between two leaders, which nobody has won.

use super::builder::Builder;
use super::chain::{Vacancy, VacantTerms};
use super::journal::{ANY_STEP, Change, Fact};
use crate::raft::{Ballot, ReplicaId, ReplicaSet};
use std::collections::BTreeMap;

impl Builder<'_> {
    /// The terms between the previous leader's and that of a campaign. Those from before the journal are left out.
    pub(super) fn vacant_terms(&self, campaign: &Fact) -> Option<VacantTerms> {
        let Change::Campaigned { term, .. } = campaign.change else { return None };
        // An earlier term may be won only after this campaign has begun.
        let previous_term =
            self.latest_leadership(term.checked_sub(1)?, ANY_STEP).map_or(0, |leadership| leadership.term);
        if previous_term + 1 >= term {
            return None;
        }
        let initial_sim = self.sim_after(self.journal.start);
        let initial_term =
            initial_sim.ids().filter_map(|id| initial_sim.status(id)).map(|status| status.epoch).max()?;
        let (first, last) = (previous_term.max(initial_term) + 1, term - 1);
        let voters = self.sim_after_fact(campaign).votes(campaign.node)?.voters;
        // For each term and candidate: who voted for it, and who rejected it because of its log.
        let mut ballots = BTreeMap::<u32, BTreeMap<ReplicaId, [ReplicaSet; 2]>>::new();
        for fact in &self.journal.facts {
            let (term, candidate, is_granted) = match fact.change {
                Change::Campaigned { term, .. } => (term, fact.node, true),
                Change::Voted { candidate, term, .. } => (term, candidate, true),
                Change::Rejected { request, note }
                    if note.ballot() == Some(Ballot::LogBehind) && !note.is_pre_vote() =>
                {
                    (request.summary.epoch, request.from, false)
                }
                _ => continue,
            };
            if (first..=last).contains(&term) {
                let [granted, ahead] = ballots.entry(term).or_default().entry(candidate).or_default();
                if is_granted { granted } else { ahead }.insert(fact.node);
            }
        }
        let vacancy = |candidates: &BTreeMap<ReplicaId, [ReplicaSet; 2]>| {
            let cast_votes = candidates.values().fold(ReplicaSet::default(), |cast, [granted, _]| cast.union(*granted));
            if candidates.values().any(|[granted, _]| voters.is_majority(*granted)) {
                Vacancy::UncountedVotes
            } else if candidates.values().all(|[_, ahead]| !voters.is_majority(voters.all().without(*ahead))) {
                Vacancy::LogBehind
            } else if voters.is_majority(cast_votes) {
                Vacancy::SplitVote
            } else {
                Vacancy::TooFewVotes
            }
        };
        let has_candidates_throughout = ballots.len() == (first..=last).count();
        let shared_reason = ballots
            .values()
            .map(vacancy)
            .reduce(|shared, next| if shared == next { shared } else { Vacancy::TooFewVotes });
        let reason = match shared_reason {
            None => Vacancy::NoCandidate,
            Some(reason) if has_candidates_throughout => reason,
            Some(_) => Vacancy::TooFewVotes,
        };
        (first <= last).then_some(VacantTerms { first, last, reason })
    }
}
