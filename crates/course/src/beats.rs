//! Beats in a script. Each states the event that its sentence is about, and fails if the run has another.

use crate::script::{Script, claim, id};
use raftwerk::decision::{Decision, Outcome};
use raftwerk::explain::{Change, change};
use raftwerk::lesson::beat::Beat;
use raftwerk::raft::checks::RuleName;

/// In place of a node: the one that decides first.
pub const ANY: u8 = 0;

impl Script {
    /// A beat at the last event, which must have made this change.
    pub fn changed(&mut self, expected: Change) -> Result<Beat, String> {
        let found = change(self.session.last_step(), false);
        claim(found == Some(expected), &format!("expected {expected:?}, but the event made {found:?}"))?;
        Ok(Beat { position: self.linger(), ..Beat::default() })
    }

    /// A beat at the last event, for a sentence about the state that it has left.
    pub fn moment(&self) -> Beat {
        Beat { position: self.session.position(), ..Beat::default() }
    }

    /// A beat at a node's first decision with this outcome after a position. `rule` must have decided it.
    pub fn decided(&self, after: u64, node: u8, outcome: Outcome, rule: RuleName) -> Result<Beat, String> {
        let mut decisions = Decision::since(&self.session, after).into_iter();
        let (position, decision) = decisions
            .find(|(_, decision)| decision.outcome == outcome && (node == ANY || decision.node == id(node)))
            .ok_or(format!("node {node} never decides {outcome:?}"))?;
        let found = decision.check.name;
        claim(found == rule, &format!("node {node} decides {outcome:?} by {found:?}, not by {rule:?}"))?;
        Ok(Beat { position, nodes: vec![decision.node.0 + 1], is_decision: true, ..Beat::default() })
    }
}

/// Derives further beats at the same event.
pub trait Marks {
    /// Marks these nodes, without a callout.
    fn marking(&self, nodes: &[u8]) -> Beat;
    /// Also frames their entries at an index, counted from 1.
    fn framing(&self, nodes: &[u8], index: u64) -> Beat;
    /// Marks a client, counted from 1.
    fn at_client(&self, client: u8) -> Beat;
    /// Makes the run wait for the reader.
    fn stopping(&self) -> Beat;
}

impl Marks for Beat {
    fn marking(&self, nodes: &[u8]) -> Beat {
        Self { position: self.position, nodes: nodes.to_vec(), ..Self::default() }
    }

    fn framing(&self, nodes: &[u8], index: u64) -> Beat {
        Self { offset: Some(index - 1), ..self.marking(nodes) }
    }

    fn at_client(&self, client: u8) -> Beat {
        Self { client: Some(client - 1), ..self.marking(&[]) }
    }

    fn stopping(&self) -> Beat {
        Self { stops: true, ..self.clone() }
    }
}
