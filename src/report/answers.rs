//! Answers the user's questions "Can this node be elected?" and "Why is this entry not committed?" in full sentences.
//!
//! [`crate::explain`] supplies a reason code, a [`QuestionAnswer`], in which `Nothing` means that nothing stands in the
//! way. This file adds the facts behind the code, and cites the source with [`Sentence::by`]. `D` is Ongaro's
//! dissertation.

use super::commit_chance::Chance;
use crate::explain::durability::has_guarantees;
use crate::explain::pause::{pause_denies_quorum, paused_nodes, paused_voters, resume_removes};
use crate::explain::slow_work::{Slowness, slowness};
use crate::explain::{
    Prospect, Question, QuestionAnswer, Reason, acknowledged, commit_status, commits_older_by_count, deposing_voters,
    has_active_leader, holders, is_shutting_down, is_superseded, is_timer_cancelled, prospect, reason,
    suppressing_leader, unaware_voters, wiped_voters,
};
use crate::raft::{Entry, ReplicaId, ReplicaSet, RoleKind, Voters};
use crate::sim::{Sim, WorkKind};
use crate::text::{Phrases, Sentence};
use crate::tr;
use std::cell::OnceCell;

/// Whether a node can be elected now.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Candidacy {
    pub id: ReplicaId,
    /// Whether the node is the current leader or can win an election.
    pub can_win: bool,
    /// The votes that the node would receive, or the reason why it cannot win. The sentence calls the node "it".
    pub explanation: Sentence,
}

/// Whether the sentence for an obstacle compares the votes that a node can get with those that it needs.
const fn counts_votes(obstacle: QuestionAnswer) -> bool {
    matches!(
        obstacle,
        QuestionAnswer::TooFewInReach { .. } | QuestionAnswer::LogBehind { .. } | QuestionAnswer::VotesAreGone { .. }
    )
}

/// Answers questions about one moment.
pub(crate) struct Answerer<'a> {
    sim: &'a Sim,
    now_us: u64,
    phrases: Phrases,
    /// The nodes that could become the next leader, computed on first use.
    possible_winners: OnceCell<ReplicaSet>,
}

impl<'a> Answerer<'a> {
    pub(crate) fn new(sim: &'a Sim, now_us: u64) -> Self {
        Self { sim, now_us, phrases: Phrases::current().for_run(sim), possible_winners: OnceCell::new() }
    }

    /// Whether a node can be elected now: the main reason, with notes on joint configurations, disks and timers.
    pub(crate) fn candidacy(&self, id: ReplicaId) -> Candidacy {
        let (sim, terminology) = (self.sim, self.phrases.terminology());
        let Prospect { because: answer, votes, votes_after_timeout, .. } = prospect(sim, self.now_us, id);
        let term = sim.status(id).map_or(0, |status| status.epoch);
        // An *unaware* voter has been added to the cluster, but its own log does not say so yet.
        let (is_stale_leader, unaware_nodes) =
            (sim.leader().is_some_and(|(_, latest_term)| latest_term > term), unaware_voters(sim));
        let has_cancelled_timer = answer == QuestionAnswer::Nothing && is_timer_cancelled(sim, id);
        // The voters that have moved on to later terms, if this leader cannot commit without them.
        let later_term_voters = deposing_voters(sim, id).filter(|_| answer == QuestionAnswer::Leads);
        let explanation = match answer {
            _ if has_cancelled_timer => tr!(for self.phrases, "answer-timer-cancelled"),
            QuestionAnswer::Nothing if !votes_after_timeout.is_empty() => {
                let (late_voter_names, voter_names) =
                    (self.phrases.nodes(votes_after_timeout), self.phrases.nodes(votes));
                tr!(for self.phrases, "answer-can-win-after", after = late_voter_names, nodes = voter_names)
                    .by("Raft §5.2")
            }
            QuestionAnswer::Leads if is_stale_leader => {
                let (leader, term) = sim.leader().unwrap_or((id, 0));
                let (leader_name, term) = (self.phrases.nodes(ReplicaSet::only(leader)), self.phrases.term(term));
                tr!(for self.phrases, "answer-stale-leader", leader = leader_name, term = term).by("Raft §5.1")
            }
            QuestionAnswer::Leads if let Some(voters) = later_term_voters => tr!(
                for self.phrases,
                "answer-deposed-leader",
                nodes = self.phrases.nodes(voters),
                count = voters.len(),
                entry_word = terminology.entry,
                term_word = terminology.epoch
            )
            .by("Raft §5.1"),
            QuestionAnswer::IsObserver if unaware_nodes.contains(id) => tr!(for self.phrases, "answer-unaware"),
            // These voters reject pre-votes for the sake of a leader that is no longer active.
            QuestionAnswer::OthersFollow { refusing: refusing_voters, .. }
            | QuestionAnswer::LeaseActive { refusing: refusing_voters }
                if !refusing_voters.iter().any(|voter| has_active_leader(sim, voter)) =>
            {
                let message_id = if refusing_voters.without(unaware_nodes).is_empty() {
                    "answer-unaware-voters"
                } else {
                    "answer-loyal-voters"
                };
                self.phrases.about_nodes(message_id, refusing_voters).by("KIP-853 · KIP-996")
            }
            QuestionAnswer::Nothing => self.phrases.about_nodes("answer-can-win", votes).by("Raft §5.2"),
            // The configuration lists the node, but with a disk that it has since lost.
            QuestionAnswer::IsObserver if sim.voters().contains(id) && !sim.is_voter(id) => {
                self.phrases.reason(Reason::NewDisk)
            }
            QuestionAnswer::Unknown if is_shutting_down(sim, id) => tr!(for self.phrases, "answer-shutting-down"),
            QuestionAnswer::Unknown if sim.settings().protocol.variants().next().is_some() => {
                tr!(for self.phrases, "answer-changed-rule")
            }
            QuestionAnswer::LogBehind { ahead: voters_ahead, .. }
                if sim.settings().protocol.changes_log_comparison() =>
            {
                self.phrases.about_nodes("answer-changed-comparison", voters_ahead)
            }
            QuestionAnswer::LogBehind { ahead: voters_ahead, rest: remaining_voters, need: votes_needed } => {
                self.phrases.join([
                    self.phrases.reason(Reason::log_behind(sim, id, voters_ahead)),
                    tr!(for self.phrases, "answer-only-votes", count = remaining_voters.len(), need = votes_needed),
                ])
            }
            _ => self.phrases.because(Question::WhyNotElected { replica: id }, &answer),
        };
        let joint_note = match sim.votes(id) {
            Some(tally) if counts_votes(answer) => self.missing_majority(tally.voters, votes),
            _ => Sentence::default(),
        };
        let can_be_elected = answer == QuestionAnswer::Nothing && !has_cancelled_timer;
        // The node could win, but a leader that cannot commit keeps resetting its election timer.
        let suppression_note = suppressing_leader(sim, id).filter(|_| can_be_elected).map(|leader| {
            tr!(for self.phrases, "answer-timer-suppressed", leader = self.phrases.nodes(ReplicaSet::only(leader)))
        });
        // Name the disks that make the election too slow, or the stalled ones that will delay a win.
        let candidate_and_voters = || votes.union(ReplicaSet::only(id)).iter();
        let (disk_message_id, slow_disks) = if matches!(answer, QuestionAnswer::TooSlow { .. }) {
            let syncing_nodes =
                candidate_and_voters().filter(|&node| sim.disk_settings(node).wait_us(WorkKind::Sync) > 0);
            ("answer-includes-syncs", syncing_nodes.collect::<ReplicaSet>())
        } else {
            let is_stalled = |&node: &ReplicaId| slowness(sim, self.now_us, node) == Some(Slowness::Stalled);
            ("answer-stalled-disks", candidate_and_voters().filter(|node| can_be_elected && is_stalled(node)).collect())
        };
        let disk_note = (!slow_disks.is_empty()).then(|| self.phrases.about_nodes(disk_message_id, slow_disks));
        let explanation = self.with_pause(id, answer, self.phrases.join([joint_note, explanation]));
        Candidacy {
            id,
            can_win: can_be_elected
                || answer == QuestionAnswer::Leads && !is_stale_leader && later_term_voters.is_none(),
            explanation: self.phrases.join(std::iter::once(explanation).chain(disk_note).chain(suppression_note)),
        }
    }

    /// Adapts the explanation of a node's `obstacle` to the paused voters, which that code counts as unreachable.
    fn with_pause(&self, id: ReplicaId, obstacle: QuestionAnswer, explanation: Sentence) -> Sentence {
        let (sim, paused) = (self.sim, paused_voters(self.sim, id));
        let note_id = match obstacle {
            QuestionAnswer::IsPaused => return explanation,
            QuestionAnswer::TooFewInReach { .. } if pause_denies_quorum(sim, id) => {
                return self.phrases.about_pause("answer-pause-blocks-votes", paused).by("Raft §5.2");
            }
            _ if resume_removes(sim, self.now_us, id, obstacle) => "pause-condition",
            // The count leaves out the paused voters.
            _ if counts_votes(obstacle) || matches!(obstacle, QuestionAnswer::DisksReplaced { .. }) => "pause-remark",
            _ => return explanation,
        };
        self.phrases.join([explanation, self.phrases.about_pause(note_id, paused)])
    }

    /// Says which of these nodes have stalled disks. Empty if none has.
    pub(crate) fn stalled_disks(&self, nodes: ReplicaSet) -> Sentence {
        let is_stalled =
            |&id: &ReplicaId| nodes.contains(id) && slowness(self.sim, self.now_us, id) == Some(Slowness::Stalled);
        let stalled_nodes: ReplicaSet = self.sim.ids().filter(is_stalled).collect();
        if stalled_nodes.is_empty() {
            return Sentence::default();
        }
        tr!(for self.phrases, "headline-clause", clause = self.phrases.about_nodes("slow-stalled", stalled_nodes))
    }

    /// Says which of these nodes keep the others waiting because they are paused or their disks are stalled.
    pub(crate) fn delays(&self, nodes: ReplicaSet) -> Sentence {
        let paused = paused_nodes(self.sim).intersection(nodes);
        self.phrases.join([self.phrases.about_pause("pause-remark", paused), self.stalled_disks(nodes)])
    }

    /// Explains why a node is in its current state.
    pub(crate) fn node_reason(&self, id: ReplicaId) -> Sentence {
        let (sim, phrases, reason) = (self.sim, self.phrases, reason(self.sim, id));
        let (explanation, paused) = (phrases.reason(reason), paused_voters(sim, id));
        match reason {
            Reason::LeadsInVain { .. } | Reason::LeadsInIsolation(_) | Reason::LacksMajorityOf(_)
                if pause_denies_quorum(sim, id) =>
            {
                phrases.about_pause("reason-pause-blocks-commit", paused)
            }
            Reason::LeadsInVain { .. } | Reason::LeadsInIsolation(_) | Reason::LacksMajorityOf(_) => {
                phrases.join([explanation, phrases.about_pause("pause-remark", paused)])
            }
            Reason::WouldLose { .. } | Reason::LogBehind { .. } if !paused.is_empty() => {
                self.with_pause(id, prospect(sim, sim.now_us(), id).because, explanation)
            }
            Reason::Waits
                if let Some(leader) = sim.status(id).and_then(|status| status.leader)
                    && sim.is_paused(leader) =>
            {
                phrases.about_nodes("reason-leader-paused", ReplicaSet::only(leader))
            }
            _ => explanation,
        }
    }

    /// Says that no node can be elected.
    fn no_winner(&self) -> Sentence {
        let Self { sim, now_us, phrases, .. } = *self;
        let paused = paused_nodes(sim);
        if !paused.is_empty() && sim.ids().any(|id| resume_removes(sim, now_us, id, prospect(sim, now_us, id).because))
        {
            phrases.about_pause("answer-no-winner-paused", paused)
        } else {
            tr!(for phrases, "answer-no-winner")
        }
    }

    /// The prospects of all nodes. Nodes with the same obstacle share a sentence.
    pub(crate) fn election_prospects(&self) -> Sentence {
        let mut possible_winners = ReplicaSet::default();
        let mut groups: Vec<(ReplicaSet, Sentence)> = Vec::new();
        for Candidacy { id, can_win, explanation: prospect_text } in self.sim.ids().map(|id| self.candidacy(id)) {
            match groups.iter_mut().find(|(_, group_text)| *group_text == prospect_text) {
                _ if can_win && self.sim.status(id).is_some_and(|status| status.role != RoleKind::Leader) => {
                    possible_winners.insert(id);
                }
                Some((nodes, _)) => nodes.insert(id),
                None => groups.push((ReplicaSet::only(id), prospect_text)),
            }
        }
        let summary = match self.sim.leader() {
            _ if !possible_winners.is_empty() => self.phrases.about_nodes("answer-can-win-if", possible_winners),
            None => self.no_winner(),
            Some(_) => Sentence::default(),
        };
        let group_sentence = |(nodes, explanation): (ReplicaSet, Sentence)| {
            let (count, node_names) = (nodes.len(), self.phrases.nodes(nodes));
            tr!(for self.phrases, "answer-about", count = count, nodes = node_names, answer = explanation).capital()
        };
        self.phrases.join(std::iter::once(summary).chain(groups.into_iter().map(group_sentence)))
    }

    /// Describes which nodes hold an entry, why it is or is not committed, and whether it still can be.
    pub(crate) fn describe_entry(&self, offset: u64, entry: Entry, chance: Option<Chance>) -> Sentence {
        let (sim, phrases) = (self.sim, self.phrases);
        let (holders, answer) = (holders(sim, offset, entry), commit_status(sim, offset, entry));
        let general_reason = || phrases.because(Question::WhyNotCommitted { offset }, &answer);
        let status_sentence = match (answer, sim.leader()) {
            (QuestionAnswer::NoSuchEntry, _) => return general_reason(),
            (QuestionAnswer::IsCommitted { .. }, _) => {
                tr!(for self.phrases, "answer-entry-committed").by(phrases.terminology().source)
            }
            _ if is_superseded(sim, offset, entry) => {
                let message_id = if has_guarantees(sim) { "answer-entry-superseded" } else { "answer-entry-conflicts" };
                tr!(for self.phrases, message_id).by("Raft §5.4.3")
            }
            // The sentence about `chance` below gives the reason.
            _ if matches!(chance, Some(Chance::Never(_))) => Sentence::default(),
            (QuestionAnswer::NotInTheLeadersLog { leader }, _) => {
                phrases.about_nodes("answer-entry-differs", ReplicaSet::only(leader)).by("Raft §5.3")
            }
            (QuestionAnswer::NoLeader { .. }, _) => phrases
                .join([tr!(for self.phrases, "answer-entry-no-leader"), self.overwrite_risk(holders)])
                .by("Raft §5.4"),
            (QuestionAnswer::TooFewHaveIt { .. }, Some((_, term)))
                if entry.epoch < term && !commits_older_by_count(sim) =>
            {
                tr!(for phrases, "answer-entry-older", term_word = phrases.terminology().epoch, term = phrases.term(term))
                    .by("Raft §5.4.2")
            }
            (QuestionAnswer::TooFewHaveIt { .. }, Some((leader, _))) => {
                let wiped_nodes = sim
                    .replica(leader)
                    .map(|replica| wiped_voters(sim, replica))
                    .filter(|wiped_nodes| !wiped_nodes.is_empty());
                let disk_note = wiped_nodes
                    .map(|wiped_nodes| phrases.about_nodes("answer-new-disks", wiped_nodes))
                    .unwrap_or_default();
                phrases.join([
                    self.missing_majority(sim.voters(), acknowledged(sim, leader, offset)),
                    general_reason(),
                    disk_note,
                ])
            }
            _ => general_reason(),
        };
        let awaited_nodes = match (answer, sim.leader(), chance) {
            (_, _, None | Some(Chance::Never(_))) => ReplicaSet::default(),
            (QuestionAnswer::TooFewHaveIt { .. }, Some((leader, _)), _) => {
                sim.voters().all().without(acknowledged(sim, leader, offset)).union(ReplicaSet::only(leader))
            }
            (QuestionAnswer::OfAnOlderEpoch { leader, .. }, ..) => sim.voters().all().union(ReplicaSet::only(leader)),
            _ => ReplicaSet::default(),
        };
        let chance_sentence = chance.map(|chance| chance.describe(phrases, 1)).unwrap_or_default();
        let (entry_name, term, node_names) = (phrases.entry(offset), phrases.term(entry.epoch), phrases.nodes(holders));
        phrases.join([
            tr!(for self.phrases, "answer-entry-on", entry = entry_name, term = term, nodes = node_names).capital(),
            status_sentence,
            self.delays(awaited_nodes),
            chance_sentence,
        ])
    }

    /// Whether the next leader could be a node other than `holders`.
    fn overwrite_risk(&self, holders: ReplicaSet) -> Sentence {
        let can_win = |id: &ReplicaId| {
            matches!(
                prospect(self.sim, self.now_us, *id).because,
                QuestionAnswer::Nothing | QuestionAnswer::VotesAreGone { .. }
            )
        };
        let possible_winners = *self.possible_winners.get_or_init(|| self.sim.ids().filter(can_win).collect());
        match possible_winners.without(holders) {
            _ if possible_winners.is_empty() => self.no_winner(),
            winners_without_entry if winners_without_entry.is_empty() => {
                tr!(for self.phrases, "answer-entry-on-winners")
            }
            winners_without_entry => self.phrases.about_nodes("answer-entry-at-risk", winners_without_entry),
        }
    }

    /// Names the half of a joint configuration in which `supporters` are not a majority.
    fn missing_majority(&self, voters: Voters, supporters: ReplicaSet) -> Sentence {
        let (Some([old_voters, _]), Some(half_without_majority)) = (voters.both(), voters.lacking(supporters)) else {
            return Sentence::default();
        };
        self.phrases
            .about_nodes(
                if half_without_majority.all() == old_voters { "answer-joint-old" } else { "answer-joint-new" },
                half_without_majority.all(),
            )
            .by("D §4.3")
    }
}
