//! Generates the [practice problem](super) *Play a node*, in which the student acts as one node throughout a run. That
//! node is a follower, then a candidate, then the leader, and is finally deposed.
//!
//! A *decision* is a message to that node which the student has to handle. Any other message to it is delivered only if
//! it is routine, and changes nothing that a decision would change. The network loses the rest, so that nothing is
//! decided for the student.
//!
//! The run is built in random phases. A phase returns `None` if it does not work out, and is then tried again.
//! Repeated items weight a draw: `pick([1, 1, 2])` gives 1 two times in three.

use super::case::{Case, Kind};
use super::delivery::{Delivery, Message, NodeState};
use super::random::RandomStream;
use super::response::Response;
use super::run::PracticeRun;
use crate::raft::{ReplicaId, RoleKind};
use crate::sim::{Command, EventName, Groups};
use std::ops::RangeInclusive;

/// How many decisions a problem has in total, and before the node becomes a candidate.
const DECISIONS: RangeInclusive<usize> = 8..=12;
const FOLLOWER_DECISIONS: RangeInclusive<usize> = 4..=6;
/// The maximum number of events in one phase, and how often a phase is tried from the same state.
const EVENTS_MAX: u32 = 120;
const PHASE_TRIES: u32 = 6;
/// An answer that is one higher than this still has a single digit.
const TERM_AND_INDEX_MAX: u32 = 8;

#[derive(Clone)]
pub(super) enum Decision {
    Delivery(Box<Delivery>),
    Response(Box<Response>),
}

impl Decision {
    pub const fn case(&self) -> Case {
        match self {
            Self::Delivery(delivery) => delivery.case,
            Self::Response(response) => response.case,
        }
    }

    fn is_positive_reply(&self) -> bool {
        matches!(self, Self::Delivery(delivery) if delivery.correct.reply == Some(true))
    }

    /// The kind whose problems practise the same rule.
    pub const fn kind(&self) -> Kind {
        match self {
            Self::Delivery(delivery) => match delivery.message {
                Message::RequestVote { .. } => Kind::Vote,
                Message::AppendEntries { .. } => Kind::Append,
                Message::Acknowledgement { .. } => Kind::Commit,
            },
            Self::Response(response) => match response.case {
                Case::StepsDown => Kind::Vote,
                Case::Backtracks => Kind::Append,
                _ => Kind::Election,
            },
        }
    }
}

/// A problem under construction.
#[derive(Clone)]
struct Play {
    run: PracticeRun,
    student: ReplicaId,
    decisions: Vec<Decision>,
}

fn deliver_all(run: &mut PracticeRun) {
    while run.sim.flights().next().is_some() && !run.is_over() {
        run.sim.step();
    }
}

fn elect(run: &mut PracticeRun, id: ReplicaId) {
    run.time_out(id);
    deliver_all(run);
}

/// Partitions these nodes from the others.
fn partition_off(run: &mut PracticeRun, nodes: &[ReplicaId]) {
    let mut groups = Groups::default();
    nodes.iter().for_each(|&id| groups.put(id, 1));
    run.apply(Command::Partition { groups });
}

/// The state that only a decision may change.
fn decided_state(run: &PracticeRun, id: ReplicaId) -> Option<impl PartialEq + use<>> {
    let NodeState { role, term, voted_for, log, commit_index, .. } = NodeState::of(id, run.replica(id)?);
    Some((role, term, voted_for, log, run.sim.votes(id)?.granted, (role == RoleKind::Leader).then_some(commit_index)))
}

impl Play {
    fn state(&self, id: ReplicaId) -> Option<NodeState> {
        Some(NodeState::of(id, self.run.replica(id)?))
    }

    fn peers(&self) -> impl Iterator<Item = ReplicaId> {
        self.run.sim.ids().filter(|&id| id != self.student)
    }

    fn has_asked(&self, case: Case) -> bool {
        self.decisions.iter().any(|decision| decision.case() == case)
    }

    fn decision_count(&self, kind: Kind) -> usize {
        self.decisions.iter().filter(|decision| decision.kind() == kind).count()
    }

    /// The number of positive replies of a kind, minus the number of rejections.
    fn positive_reply_surplus(&self, kind: Kind) -> i32 {
        let decisions = self.decisions.iter().filter(|decision| decision.kind() == kind);
        decisions.map(|decision| if decision.is_positive_reply() { 1 } else { -1 }).sum()
    }

    /// Runs the next event. A message to the student becomes a decision if it `is_wanted`, and its [`Case`] has not
    /// been asked yet. Otherwise it is dropped, unless it is routine.
    fn step(&mut self, is_wanted: impl Fn(&Self, &Decision) -> bool) -> Option<()> {
        let (from, to, number, is_copy) = match self.run.sim.next_event()?.name {
            EventName::Delivery { from, to, number, is_copy } if to == self.student => (from, to, number, is_copy),
            _ => return self.run.sim.step().then_some(()),
        };
        let mut run_after_delivery = self.run.clone();
        run_after_delivery.sim.step();
        let delivery = Delivery::peek(&self.run, |_| true).map(|delivery| Decision::Delivery(delivery.into()));
        let decision = delivery.or_else(|| {
            Response::peek(&self.run, &run_after_delivery).map(|response| Decision::Response(response.into()))
        });
        let decision = decision.filter(|decision| !self.has_asked(decision.case()) && is_wanted(self, decision));
        if decision.is_some() || decided_state(&self.run, to) == decided_state(&run_after_delivery, to) {
            self.decisions.extend(decision);
            self.run = run_after_delivery;
        } else {
            self.run.apply(Command::Drop { from, to, number, is_copy });
        }
        Some(())
    }

    /// Duplicates the message of the next event, if that is a delivery to the student. Returns whether it is.
    fn duplicate_next(&mut self, after_us: u32) -> bool {
        let event_name =
            self.run.sim.next_event().map(|event| event.name).filter(|event_name| event_name.place() == self.student);
        let Some(EventName::Delivery { from, to, number, .. }) = event_name else { return false };
        self.run.apply(Command::Duplicate { from, to, number, after_us });
        true
    }

    /// Tries a phase on copies until it succeeds.
    fn try_phase(
        &self,
        random: &mut RandomStream,
        phase: impl Fn(Self, &mut RandomStream) -> Option<Self>,
    ) -> Option<Self> {
        (0..PHASE_TRIES).find_map(|_| phase(self.clone(), random))
    }

    /// Elects a leader while the student and `old_leader` are isolated. If `case` is given, the RequestVote can still
    /// reach the student, and becomes a decision if it is of that case.
    fn elect_without_student(&mut self, leader: ReplicaId, old_leader: ReplicaId, case: Option<Case>) -> Option<()> {
        let Some(case) = case else {
            elect(&mut self.run, leader);
            return Some(());
        };
        partition_off(&mut self.run, &[old_leader]);
        self.run.time_out(leader);
        while self.run.flight_names().iter().any(|&(from, to, ..)| (from, to) == (leader, self.student))
            && !self.run.is_leader(leader)
        {
            self.step(|_, decision| decision.case() == case)?;
        }
        partition_off(&mut self.run, &[old_leader, self.student]);
        deliver_all(&mut self.run);
        Some(())
    }

    /// Plays the opening, in which the student's node misses some elections and then rejoins the cluster. With
    /// `has_conflict`, the node stores entries that the next leader lacks.
    fn prepare(&mut self, random: &mut RandomStream, has_conflict: bool) -> Option<()> {
        let first_leader = random.pick(self.peers())?;
        let second_leader = random.pick(self.peers().filter(|&id| id != first_leader))?;

        // Whether the student will judge a candidate with a shorter log, and one with a newer last term. Both need the
        // node's extra entries, so they hardly occur once it has caught up.
        let asks_shorter_log = has_conflict && random.below(2) == 0;
        let asks_newer_term = has_conflict && random.below(2) == 0;
        let run = &mut self.run;
        for leader in [first_leader, second_leader] {
            elect(run, leader);
            if has_conflict && leader == second_leader {
                if asks_shorter_log {
                    run.write(leader, 1);
                    deliver_all(run);
                }
                partition_off(run, &[second_leader, self.student]);
            }
            run.write(leader, random.pick([1, 1, 2])?);
            deliver_all(run);
        }
        // The node misses one or two elections. After two, the leader's first request fails the consistency check.
        let missed_elections = random.pick([1, 2, 2, 2])?;
        partition_off(run, &[second_leader, self.student]);
        let mut isolated_nodes = vec![second_leader];
        for round in 1..=missed_elections {
            let run = &mut self.run;
            deliver_all(run);
            let leader = random
                .pick(run.sim.ids().filter(|&id| ![second_leader, self.student].contains(&id) && !run.is_leader(id)))?;
            let case = if round == 1 {
                asks_shorter_log.then_some(Case::ShorterLog)
            } else {
                asks_newer_term.then_some(Case::NewerLastTerm)
            };
            self.elect_without_student(leader, second_leader, case)?;
            let run = &mut self.run;
            if round == missed_elections {
                // The old leader stays behind, so that the student will have a follower to repair. If another node does
                // too, the last entry is not committed before the student stores it.
                let other_follower =
                    random.pick(run.sim.ids().filter(|id| ![second_leader, leader, self.student].contains(id)))?;
                isolated_nodes.extend((random.below(4) > 0).then_some(other_follower));
                run.apply(Command::Heal);
                isolated_nodes.iter().for_each(|&to| run.apply(Command::SetCut { from: leader, to, is_cut: true }));
            }
            run.write(leader, random.pick([1, 1, 1, 1, 2])?);
        }
        Some(())
    }

    /// One event of the student as a follower, with late and duplicated messages, and without its own timeout.
    fn step_as_follower(&mut self, random: &mut RandomStream) -> Option<()> {
        // If the student's election timeout is next, it is postponed by a second.
        if self.run.sim.campaign(self.student) == Some(self.run.sim.next_event()?.name) {
            self.run.apply(Command::SetTimeout { replica: self.student, after_us: 1_000_000 });
        }
        match self.run.random_command(random) {
            Some(command @ Command::Delay { to, .. }) if to == self.student => self.run.apply(command),
            Some(command @ Command::Append { .. }) if random.below(8) == 0 => self.run.apply(command),
            _ => {}
        }
        if random.below(6) == 0 {
            self.duplicate_next(random.pick([100_000, 600_000])?);
        }
        // The student must not succeed by always accepting, so a second positive reply needs a rejection before it.
        self.step(|play, decision| {
            matches!(decision.case(), Case::RepeatedRequest | Case::KnownEntries)
                || !decision.is_positive_reply()
                || play.positive_reply_surplus(decision.kind()) < 1
        })
    }

    /// Ends when the node has accepted entries of the current leader.
    fn catch_up(mut self, random: &mut RandomStream) -> Option<Self> {
        for _ in 0..EVENTS_MAX {
            self.step_as_follower(random)?;
            let (_, leader_term) = self.run.sim.leader()?;
            if self.state(self.student)?.last_term() == leader_term {
                return Some(self);
            }
        }
        None
    }

    /// Lets other nodes ask for votes. Ends when the student has made enough decisions, could win an election, and
    /// would then have a follower to repair.
    fn vote(mut self, random: &mut RandomStream) -> Option<Self> {
        // The student may grant at most `surplus_max` more votes than they reject.
        let (surplus_max, earlier_vote_count) = (random.pick([0, 0, 1])?, self.decision_count(Kind::Vote));
        for event_index in 0..EVENTS_MAX / 2 {
            // Two more terms must fit: the one that the student wins, and the one that deposes them.
            let student_state = self
                .state(self.student)
                .filter(|state| state.role == RoleKind::Follower && state.term + 2 <= TERM_AND_INDEX_MAX)?;
            if FOLLOWER_DECISIONS.contains(&self.decisions.len())
                && self.decision_count(Kind::Vote) > earlier_vote_count
                && self.positive_reply_surplus(Kind::Vote) <= surplus_max
            {
                let peer_last_entries: Vec<_> =
                    self.peers().filter_map(|id| self.state(id)).map(|state| state.last_entry()).collect();
                // Two votes besides its own are a majority of five, and a log that is behind will need repair.
                if peer_last_entries.iter().filter(|&&last_entry| last_entry <= student_state.last_entry()).count() >= 2
                    && peer_last_entries.iter().any(|&last_entry| last_entry < student_state.last_entry())
                {
                    return Some(self);
                }
            }
            if self.decisions.len() == *FOLLOWER_DECISIONS.end() {
                break;
            }
            // Every 20 events, about two thirds of the other nodes start an election.
            if event_index % 20 == 0 {
                let candidates: Vec<_> = self.peers().filter(|_| random.below(3) > 0).collect();
                candidates.into_iter().for_each(|id| self.run.time_out(id));
            }
            self.step_as_follower(random)?;
        }
        None
    }

    /// Starts the student's election, and ends when they have won it.
    fn campaign(mut self, random: &mut RandomStream) -> Option<Self> {
        self.run.apply(Command::Heal);
        // Entries that are still in flight would spoil the election.
        self.run.drop_messages();
        self.run.time_out(self.student);

        let (term, mut repeats_vote) = (self.state(self.student)?.term, random.below(3) == 0);
        for _ in 0..EVENTS_MAX {
            if self.state(self.student).filter(|state| state.term == term)?.role == RoleKind::Leader {
                return Some(self);
            }
            // In a third of the runs, the first message to the student arrives twice, to test that a vote is counted
            // once.
            repeats_vote = repeats_vote && !self.duplicate_next(1_000);
            self.step(|_, decision| decision.kind() == Kind::Election)?;
        }
        None
    }

    /// Ends when the node has lowered a nextIndex and committed an entry.
    fn lead(mut self, random: &mut RandomStream) -> Option<Self> {
        let (initial_commit_index, write_event_index) = (self.state(self.student)?.commit_index, random.below(24));
        // Whether the student also gets one acknowledgement that commits nothing.
        let asks_before_commit = random.below(3) > 0;
        for event_index in 0..EVENTS_MAX {
            if event_index == write_event_index {
                self.run.write(self.student, random.pick([1, 1, 2])?);
            }
            if self.state(self.student)?.commit_index > initial_commit_index && self.has_asked(Case::Backtracks) {
                return Some(self);
            }
            self.step(|play, decision| match decision.case() {
                Case::NoMajority | Case::OldTermEntry => asks_before_commit && play.decision_count(Kind::Commit) == 0,
                case => case == Case::Backtracks || decision.kind() == Kind::Commit,
            })?;
        }
        None
    }

    /// Another node starts an election, of which the leader learns from a response.
    fn step_down(mut self, random: &mut RandomStream) -> Option<Self> {
        self.run.time_out(random.pick(self.peers())?);
        for _ in 0..EVENTS_MAX {
            self.step(|_, decision| decision.case() == Case::StepsDown)?;
            if self.has_asked(Case::StepsDown) {
                let student_state = self.state(self.student)?;
                let has_small_numbers =
                    student_state.term <= TERM_AND_INDEX_MAX && student_state.last_index() <= TERM_AND_INDEX_MAX.into();
                return (has_small_numbers && DECISIONS.contains(&self.decisions.len())).then_some(self);
            }
        }
        None
    }
}

/// Continues a new run to its end. Returns the student's node and its decisions, or `None` if this run does not work
/// out.
pub(super) fn play(run: &mut PracticeRun, random: &mut RandomStream, case: Case) -> Option<(ReplicaId, Vec<Decision>)> {
    let mut play = Play { run: run.clone(), student: random.pick(run.sim.ids())?, decisions: Vec::new() };
    play.prepare(random, case == Case::Conflict)?;
    let play_after_election = play
        .try_phase(random, Play::catch_up)?
        .try_phase(random, |play, random| play.vote(random)?.campaign(random))?;
    let finished_play = play_after_election.try_phase(random, |play, random| play.lead(random)?.step_down(random))?;
    *run = finished_play.run;
    Some((finished_play.student, finished_play.decisions))
}
