//! Creates the beats of a lesson. A [`Beat`] ties one sentence to an event of the run, and says what the page marks
//! while the sentence is shown.
//!
//! A lesson's script names the event that it expects. If something else happens with the current random seed, the
//! method returns an error, and that seed is skipped.

use crate::movements::Movement;
use crate::nodes::{ANY_NODE, id};
use crate::script::{Script, claim};
use raftwerk::internal::decision::{Decision, Outcome, leader_rejecting_change};
use raftwerk::internal::explain::{Change, change};
use raftwerk::internal::lesson::beat::{Beat, Fact, NodeNote, TaskMark, TestStep};
use raftwerk::raft::checks::RuleName;

impl Script {
    /// A beat at the last event, which must have made this change.
    pub fn beat_at_change(&mut self, expected_change: Change) -> Result<Beat, String> {
        // `false` says that the event is not treated as a commit. Beats at commits use `decision_after`.
        let actual_change = change(self.session.last_step(), false);
        claim(
            actual_change == Some(expected_change),
            &format!("expected {expected_change:?}, but the event made {actual_change:?}"),
        )?;
        Ok(Beat { position: self.bookmark_position(), ..Beat::default() })
    }

    /// A beat at the last event, which marks nothing yet. It suits a sentence about the current state.
    pub fn beat_now(&self) -> Beat {
        Beat { position: self.session.position(), ..Beat::default() }
    }

    /// A beat at the node's first decision with this outcome after `after_position`, such as a rejected vote. Fails
    /// unless `rule` was the reason. The page explains the decision in a callout.
    pub fn decision_after(
        &self,
        after_position: u64,
        node: u8,
        outcome: Outcome,
        rule: RuleName,
    ) -> Result<Beat, String> {
        find_decision(Decision::since(&self.session, after_position), node, outcome, rule)
    }

    /// Like [`Self::decision_after`], for the last such decision so far.
    pub fn last_decision_after(
        &self,
        after_position: u64,
        node: u8,
        outcome: Outcome,
        rule: RuleName,
    ) -> Result<Beat, String> {
        find_decision(Decision::since(&self.session, after_position).into_iter().rev(), node, outcome, rule)
    }

    /// Runs until the next node becomes a candidate. Returns it, and a beat that marks it.
    pub fn await_candidate(&mut self) -> Result<(u8, Beat), String> {
        let latest_term = self.nodes().map(|node| self.term(node)).max();
        let new_candidate =
            |script: &Self| script.candidates().into_iter().find(|&node| Some(script.term(node)) > latest_term);
        self.run_until("an election timeout", |script| new_candidate(script).is_some())?;
        let node = new_candidate(self).ok_or("a node is a candidate")?;
        Ok((node, self.beat_now().marking_nodes(&[node])))
    }

    /// Runs until the next node wins an election, which must be this one. Returns the beat of that decision.
    pub fn await_win(&mut self, node: u8) -> Result<Beat, String> {
        let (start_position, earlier_leaders) = (self.session.position(), self.leaders());
        self.run_until("a new leader", |script| {
            script.leaders().iter().any(|leader| !earlier_leaders.contains(leader))
        })?;
        self.decision_after(start_position, node, Outcome::Win, RuleName::MajorityVotes)
    }

    /// A beat at the last event, in which a leader must have rejected a membership change because of an earlier one.
    pub fn beat_at_rejected_change(&self, leader: u8) -> Result<Beat, String> {
        claim(leader_rejecting_change(self.session.sim()) == Some(id(leader)), "the leader rejects the change")?;
        Ok(Beat { is_decision: true, ..self.beat_now().marking_nodes(&[leader]) })
    }
}

/// A beat at the first matching decision. Each decision comes with its position in the run. `node` and the beat count
/// nodes from 1, while a decision counts them from 0.
fn find_decision(
    decisions: impl IntoIterator<Item = (u64, Decision)>,
    node: u8,
    outcome: Outcome,
    rule: RuleName,
) -> Result<Beat, String> {
    let (position, decision) = (decisions.into_iter())
        .find(|(_, decision)| decision.outcome == outcome && (node == ANY_NODE || decision.node == id(node)))
        .ok_or(format!("node {node} decides {outcome:?}"))?;
    let deciding_rule = decision.check.name;
    claim(deciding_rule == rule, &format!("node {node} decides {outcome:?} by {deciding_rule:?}, not by {rule:?}"))?;
    Ok(Beat { position, nodes: vec![decision.node.0 + 1], is_decision: true, ..Beat::default() })
}

/// Derives another beat at the same event, for a further sentence.
pub trait Marks {
    /// Marks these nodes, without a callout.
    fn marking_nodes(&self, nodes: &[u8]) -> Beat;
    /// Marks these nodes, and their log entries at an index, counted from 1.
    fn marking_nodes_at_index(&self, nodes: &[u8], index: u64) -> Beat;
    /// Marks a client, counted from 1.
    fn marking_client(&self, client: u8) -> Beat;
    /// Marks a task in the executor panel, on the nodes that this beat marks.
    fn marking_task(&self, task: TaskMark) -> Beat;
    /// The same beat, whose sentence describes a [message](crate::movements) or another movement.
    fn showing(&self, movement: impl Into<Movement>) -> Beat;
    /// The same beat, with a note beside each of these nodes.
    fn noting(&self, nodes: &[u8], fact: Fact) -> Beat;
    /// The same beat, at which *Play* pauses for longer.
    fn with_playback_pause(&self) -> Beat;
    /// The same beat, at which the reader can run the node's next task.
    fn inviting_next_task(&self) -> Beat;
    /// The same beat, which marks a step of the test beside the executor's queue.
    fn marking_test_step(&self, step: TestStep) -> Beat;
}

impl Marks for Beat {
    fn marking_nodes(&self, nodes: &[u8]) -> Beat {
        Self { position: self.position, nodes: nodes.to_vec(), ..Self::default() }
    }

    fn marking_nodes_at_index(&self, nodes: &[u8], index: u64) -> Beat {
        Self { offset: Some(index - 1), ..self.marking_nodes(nodes) }
    }

    fn marking_client(&self, client: u8) -> Beat {
        Self { client: Some(client - 1), ..self.marking_nodes(&[]) }
    }

    fn marking_task(&self, task: TaskMark) -> Beat {
        Self { task: Some(task), ..self.marking_nodes(&self.nodes) }
    }

    fn showing(&self, movement: impl Into<Movement>) -> Beat {
        Self { movement: Some(movement.into()), ..self.clone() }
    }

    fn noting(&self, nodes: &[u8], fact: Fact) -> Beat {
        let mut beat = self.clone();
        beat.notes.extend(nodes.iter().map(|&node| NodeNote { node, fact }));
        beat
    }

    fn with_playback_pause(&self) -> Beat {
        Self { stops: true, ..self.clone() }
    }

    fn inviting_next_task(&self) -> Beat {
        Self { invites_task: true, ..self.clone() }
    }

    fn marking_test_step(&self, step: TestStep) -> Beat {
        Self { test_step: Some(step), ..self.clone() }
    }
}
