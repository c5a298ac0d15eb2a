//! Answers the user's questions "Can this node be elected?" and "Why is this entry not committed?" in full sentences.
//!
//! [`crate::explain`] supplies a reason code, a [`QuestionAnswer`], in which `Nothing` means that nothing stands in the
//! way. This file adds the facts behind the code, and cites the source with [`Sentence::by`].

use super::commit_chance::Chance;
use crate::explain::durability::has_guarantees;
use crate::explain::slow_work::{Slowness, slowness};
use crate::explain::{
    Prospect, Question, QuestionAnswer, Reason, acknowledged, commit_status, commits_older_by_count, deposing_voters,
    has_active_leader, holders, is_superseded, is_timer_cancelled, prospect, suppressing_leader, unaware_voters,
    wiped_voters,
};
use crate::raft::{Entry, ReplicaId, ReplicaSet, RoleKind, TimerKind, Voters};
use crate::sim::{Sim, WorkKind};
use crate::text::{Language, Phrases, Sentence};
use crate::tr;
use std::cell::OnceCell;

/// Whether a node can be elected now.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Candidacy {
    pub id: ReplicaId,
    /// Whether the node is the current leader or can win an election.
    pub can_win: bool,
    /// The votes that the node would receive, or the reason why it cannot win. The sentence calls the node "it".
    pub says: Sentence,
}

/// Answers questions about one moment.
pub(crate) struct Answerer<'a> {
    sim: &'a Sim,
    now_us: u64,
    say: Phrases<'a>,
    /// The nodes that could become the next leader, computed on first use.
    winners: OnceCell<ReplicaSet>,
}

impl<'a> Answerer<'a> {
    pub(crate) fn new(language: &'a dyn Language, sim: &'a Sim, now_us: u64) -> Self {
        Self { sim, now_us, say: Phrases::of(language, sim), winners: OnceCell::new() }
    }

    pub(crate) fn candidacy(&self, id: ReplicaId) -> Candidacy {
        let (sim, words) = (self.sim, self.say.terminology);
        let Prospect { because, votes, after, .. } = prospect(sim, self.now_us, id);
        let is_shutting_down =
            || sim.timers(id).is_some_and(|(it, _)| it.armed().any(|(timer, _)| timer.kind == TimerKind::Shutdown));
        let term = sim.status(id).map_or(0, |status| status.epoch);
        let (is_stale, unaware) = (sim.leader().is_some_and(|(_, latest)| latest > term), unaware_voters(sim));
        let is_asleep = because == QuestionAnswer::Nothing && is_timer_cancelled(sim, id);
        let deposing = deposing_voters(sim, id).filter(|_| because == QuestionAnswer::Leads);
        let answer = match because {
            _ if is_asleep => tr!(for self.say, "answer-timer-cancelled"),
            QuestionAnswer::Nothing if !after.is_empty() => {
                let (after, votes) = (self.say.nodes(after), self.say.nodes(votes));
                tr!(for self.say, "answer-can-win-after", after = after, nodes = votes).by("Raft §5.2")
            }
            QuestionAnswer::Leads if is_stale => {
                let (leader, term) = sim.leader().unwrap_or((id, 0));
                let (leader, term) = (self.say.nodes(ReplicaSet::only(leader)), self.say.term(term));
                tr!(for self.say, "answer-stale-leader", leader = leader, term = term).by("Raft §5.1")
            }
            QuestionAnswer::Leads if let Some(voters) = deposing => tr!(
                for self.say,
                "answer-deposed-leader",
                nodes = self.say.nodes(voters),
                count = voters.len(),
                entry_word = words.entry,
                term_word = words.epoch
            )
            .by("Raft §5.1"),
            QuestionAnswer::IsObserver if unaware.contains(id) => tr!(for self.say, "answer-unaware"),
            QuestionAnswer::OthersFollow { refusing, .. } | QuestionAnswer::LeaseActive { refusing }
                if !refusing.iter().any(|voter| has_active_leader(sim, voter)) =>
            {
                let message =
                    if refusing.without(unaware).is_empty() { "answer-unaware-voters" } else { "answer-loyal-voters" };
                self.say.about(message, refusing).by("KIP-853 · KIP-996")
            }
            QuestionAnswer::Nothing => self.say.about("answer-can-win", votes).by("Raft §5.2"),
            QuestionAnswer::IsObserver if sim.voters().contains(id) && !sim.is_voter(id) => {
                self.say.reason(Reason::NewDisk)
            }
            QuestionAnswer::Unknown if is_shutting_down() => tr!(for self.say, "answer-shutting-down"),
            QuestionAnswer::Unknown if sim.settings().protocol.variants().next().is_some() => {
                tr!(for self.say, "answer-changed-rule")
            }
            QuestionAnswer::LogBehind { ahead, .. } if sim.settings().protocol.changes_log_comparison() => {
                self.say.about("answer-changed-comparison", ahead)
            }
            QuestionAnswer::LogBehind { ahead, rest, need } => self.say.join([
                self.say.reason(Reason::log_behind(sim, id, ahead)),
                tr!(for self.say, "answer-only-votes", count = rest.len(), need = need),
            ]),
            _ => self.say.because(Question::WhyNotElected { replica: id }, &because),
        };
        let joint = match (because, sim.votes(id)) {
            (
                QuestionAnswer::TooFewInReach { .. }
                | QuestionAnswer::LogBehind { .. }
                | QuestionAnswer::VotesAreGone { .. },
                Some(tally),
            ) => self.missing_majority(tally.voters, votes),
            _ => Sentence::default(),
        };
        let can_be_elected = because == QuestionAnswer::Nothing && !is_asleep;
        let suppressed = suppressing_leader(sim, id).filter(|_| can_be_elected).map(
            |leader| tr!(for self.say, "answer-timer-suppressed", leader = self.say.nodes(ReplicaSet::only(leader))),
        );
        let involved = || votes.union(ReplicaSet::only(id)).iter();
        let (disk_message, slow_disks) = if matches!(because, QuestionAnswer::TooSlow { .. }) {
            let syncing = involved().filter(|&it| sim.disk_settings(it).wait_us(WorkKind::Sync) > 0);
            ("answer-includes-syncs", syncing.collect::<ReplicaSet>())
        } else {
            let is_stalled = |&it: &ReplicaId| slowness(sim, self.now_us, it) == Some(Slowness::Stalled);
            ("answer-stalled-disks", involved().filter(|it| can_be_elected && is_stalled(it)).collect())
        };
        let disks = (!slow_disks.is_empty()).then(|| self.say.about(disk_message, slow_disks));
        Candidacy {
            id,
            can_win: can_be_elected || because == QuestionAnswer::Leads && !is_stale && deposing.is_none(),
            says: self.say.join([joint, answer].into_iter().chain(disks).chain(suppressed)),
        }
    }

    /// The prospects of all nodes. Nodes with the same obstacle share a sentence.
    pub(crate) fn election_prospects(&self) -> Sentence {
        let mut winners = ReplicaSet::default();
        let mut groups: Vec<(ReplicaSet, Sentence)> = Vec::new();
        for Candidacy { id, can_win, says } in self.sim.ids().map(|id| self.candidacy(id)) {
            match groups.iter_mut().find(|(_, known)| *known == says) {
                _ if can_win && self.sim.status(id).is_some_and(|it| it.role != RoleKind::Leader) => winners.insert(id),
                Some((nodes, _)) => nodes.insert(id),
                None => groups.push((ReplicaSet::only(id), says)),
            }
        }
        let summary = match (winners.is_empty(), self.sim.leader()) {
            (false, _) => self.say.about("answer-can-win-if", winners),
            (true, None) => tr!(for self.say, "answer-no-winner"),
            (true, Some(_)) => Sentence::default(),
        };
        let line = |(nodes, answer): (ReplicaSet, Sentence)| {
            tr!(for self.say, "answer-about", count = nodes.len(), nodes = self.say.nodes(nodes), answer = answer)
                .capital()
        };
        self.say.join(std::iter::once(summary).chain(groups.into_iter().map(line)))
    }

    /// Describes which nodes hold an entry, why it is or is not committed, and whether it still can be.
    pub(crate) fn entry(&self, offset: u64, entry: Entry, chance: Option<Chance>) -> Sentence {
        let (sim, say) = (self.sim, self.say);
        let (holders, because) = (holders(sim, offset, entry), commit_status(sim, offset, entry));
        let general = || say.because(Question::WhyNotCommitted { offset }, &because);
        let status = match (because, sim.leader()) {
            (QuestionAnswer::NoSuchEntry, _) => return general(),
            (QuestionAnswer::IsCommitted { .. }, _) => tr!(for self.say, "answer-entry-committed").by(say.terminology.source),
            _ if is_superseded(sim, offset, entry) => {
                let message = if has_guarantees(sim) { "answer-entry-superseded" } else { "answer-entry-conflicts" };
                tr!(for self.say, message).by("Raft §5.4.3")
            }
            _ if matches!(chance, Some(Chance::Never(_))) => Sentence::default(),
            (QuestionAnswer::NotInTheLeadersLog { leader }, _) => {
                say.about("answer-entry-differs", ReplicaSet::only(leader)).by("Raft §5.3")
            }
            (QuestionAnswer::NoLeader { .. }, _) => {
                say.join([tr!(for self.say, "answer-entry-no-leader"), self.risk(holders)]).by("Raft §5.4")
            }
            (QuestionAnswer::TooFewHaveIt { .. }, Some((_, term)))
                if entry.epoch < term && !commits_older_by_count(sim) =>
            {
                tr!(for say, "answer-entry-older", term_word = say.terminology.epoch, term = say.term(term)).by("Raft §5.4.2")
            }
            (QuestionAnswer::TooFewHaveIt { .. }, Some((leader, _))) => {
                let wiped = sim.replica(leader).map(|it| wiped_voters(sim, it)).filter(|wiped| !wiped.is_empty());
                let disks = wiped.map(|wiped| say.about("answer-new-disks", wiped)).unwrap_or_default();
                say.join([self.missing_majority(sim.voters(), acknowledged(sim, leader, offset)), general(), disks])
            }
            _ => general(),
        };
        let chance = chance.map(|it| it.describe(say, 1)).unwrap_or_default();
        let (name, term, nodes) = (say.entry(offset), say.term(entry.epoch), say.nodes(holders));
        say.join([
            tr!(for self.say, "answer-entry-on", entry = name, term = term, nodes = nodes).capital(),
            status,
            chance,
        ])
    }

    /// Whether the next leader could be a node other than `holders`.
    fn risk(&self, holders: ReplicaSet) -> Sentence {
        let can_win = |id: &ReplicaId| {
            matches!(
                prospect(self.sim, self.now_us, *id).because,
                QuestionAnswer::Nothing | QuestionAnswer::VotesAreGone { .. }
            )
        };
        let winners = *self.winners.get_or_init(|| self.sim.ids().filter(can_win).collect());
        match winners.without(holders) {
            _ if winners.is_empty() => tr!(for self.say, "answer-no-winner"),
            lacking if lacking.is_empty() => tr!(for self.say, "answer-entry-on-winners"),
            lacking => self.say.about("answer-entry-at-risk", lacking),
        }
    }

    /// Names the half of a joint configuration in which `supporters` are not a majority.
    fn missing_majority(&self, voters: Voters, some: ReplicaSet) -> Sentence {
        let (Some([old, _]), Some(set)) = (voters.both(), voters.lacking(some)) else { return Sentence::default() };
        self.say.about(if set.all() == old { "answer-joint-old" } else { "answer-joint-new" }, set.all()).by("D §4.3")
    }
}
