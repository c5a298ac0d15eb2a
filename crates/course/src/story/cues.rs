//! Ties each sentence of the [story](super), the lesson *Invent Raft*, to a moment of its run.
//!
//! The author writes a [`Cue`] for each sentence: the event that it is about, and what the page marks meanwhile.
//! [`resolve_cues`] finds those events in the run, and so turns each cue into a [`Beat`], which has a position.

use crate::beats::Marks;
use crate::movements::{Movement, claim_message};
use crate::nodes::id;
use raftwerk::internal::decision::{Decision, Outcome};
use raftwerk::internal::lesson::beat::{Beat, Fact};
use raftwerk::internal::lesson::story::{Bidder, Flaw, is_saved, values_in_log};
use raftwerk::raft::checks::RuleName;
use raftwerk::raft::{RoleKind, Traffic};
use raftwerk::session::Session;
use raftwerk::sim::{Command, TraceEventKind};

/// How many events may lie between two beats.
const STEPS_MAX: usize = 500;

/// What a cue waits for. Nodes count from 1.
#[derive(Clone, Copy, Debug)]
pub enum Event {
    /// The moment of the previous beat.
    SameMoment,
    Crashed(u8),
    Restarted(u8),
    Partitioned,
    Healed,
    /// A message is dropped.
    Dropped,
    /// The last message in flight arrives.
    Settled,
    /// A node appends a value to its log.
    Stored(u8, u64),
    /// A leader has committed this value, so its client is told that it is saved.
    Saved(u64),
    /// A node sends a heartbeat, or resends entries.
    Sends(u8),
    Receives(u8),
    TimesOut(u8),
    Leads(u8),
    /// A node makes a decision with this outcome. It is asserted that the named rule was the reason.
    Decides(u8, Outcome, RuleName),
    /// The cluster shows this flaw, such as two leaders in one term.
    HasFlaw(Flaw),
}

#[derive(Clone, Debug)]
pub struct Cue {
    event: Event,
    beat: Beat,
    /// Whether the story's article shows this moment as its figure.
    is_figure: bool,
}

pub fn at(event: Event) -> Cue {
    Cue { event, beat: Beat { is_decision: matches!(event, Event::Decides(..)), ..Beat::default() }, is_figure: false }
}

pub fn same_moment() -> Cue {
    at(Event::SameMoment)
}

impl Cue {
    pub fn marking(mut self, nodes: &[u8]) -> Self {
        self.beat.nodes = nodes.to_vec();
        self
    }

    /// Marks nodes, and frames their entries at an index.
    pub fn marking_entry(mut self, nodes: &[u8], index: u64) -> Self {
        self.beat.offset = Some(index - 1);
        self.marking(nodes)
    }

    /// Marks one of the two clients, who bid in an auction.
    pub const fn marking_bidder(mut self, bidder: Bidder) -> Self {
        self.beat.client = Some(bidder as u8);
        self
    }

    /// The sentence describes a [message](crate::movements) or another movement.
    pub fn showing(mut self, movement: impl Into<Movement>) -> Self {
        self.beat.movement = Some(movement.into());
        self
    }

    pub fn noting(self, nodes: &[u8], fact: Fact) -> Self {
        Self { beat: self.beat.noting(nodes, fact), ..self }
    }

    /// Shows a callout that explains the node's decision.
    pub const fn with_callout(mut self) -> Self {
        self.beat.is_decision = true;
        self
    }

    /// The decisive moment: *Play* gives it more time, and the article shows it as its figure.
    pub const fn key_moment(mut self) -> Self {
        (self.beat.stops, self.is_figure) = (true, true);
        self
    }

    /// The article shows this moment as its figure, but *Play* gives it the usual time.
    pub const fn use_as_figure(mut self) -> Self {
        self.is_figure = true;
        self
    }

    /// The sentence defines a technical word, such as “heartbeat”, so *Play* gives it more time.
    pub const fn defining_term(mut self) -> Self {
        self.beat.stops = true;
        self
    }
}

impl Event {
    /// Whether the session's last step was this event. `decision` is what a node decided in that step, if anything.
    fn has_happened(self, session: &Session, decision: Option<Decision>) -> bool {
        let sim = session.sim();
        let has_event = |node, predicate: &dyn Fn(TraceEventKind) -> bool| {
            sim.last_step().iter().any(|event| event.replica == id(node) && predicate(event.kind))
        };
        let took_role = |node, role| {
            has_event(node, &|kind| match kind {
                TraceEventKind::Note(note) => note.role_change().is_some_and(|change| change.to == role),
                _ => false,
            })
        };
        let has_command = |predicate: &dyn Fn(Command) -> bool| {
            sim.last_step()
                .iter()
                .any(|event| matches!(event.kind, TraceEventKind::Command(command) if predicate(command)))
        };
        match self {
            Self::SameMoment => true,
            Self::Crashed(node) => sim.replica(id(node)).is_none(),
            Self::Restarted(node) => {
                has_command(&|command| matches!(command, Command::Restart { replica, .. } if replica == id(node)))
            }
            Self::Partitioned => has_command(&|command| matches!(command, Command::Partition { .. })),
            Self::Healed => has_command(&|command| command == Command::Heal),
            Self::Dropped => has_command(&|command| matches!(command, Command::Drop { .. })),
            Self::Settled => sim.flights().next().is_none(),
            Self::Stored(node, value) => values_in_log(sim, id(node)).any(|stored_value| stored_value == value),
            Self::Saved(value) => is_saved(sim, value),
            Self::Sends(node) => has_event(
                node,
                &|kind| matches!(kind, TraceEventKind::Sent { summary, .. } if summary.traffic() != Traffic::Votes),
            ),
            // A delivery is wasted if the node is down.
            Self::Receives(node) => {
                has_event(node, &|kind| matches!(kind, TraceEventKind::Delivered { is_wasted: false, .. }))
            }
            Self::TimesOut(node) => took_role(node, RoleKind::Candidate),
            Self::Leads(node) => took_role(node, RoleKind::Leader),
            Self::Decides(node, outcome, rule) => decision
                .filter(|decision| (decision.node, decision.outcome) == (id(node), outcome))
                .inspect(|decision| assert_eq!(decision.check.name, rule, "the deciding rule of {self:?}"))
                .is_some(),
            Self::HasFlaw(flaw) => flaw.holds(session),
        }
    }

    /// Steps the session to this event. A state, such as `Saved`, needs no step if it holds already.
    fn run_to(self, session: &mut Session) {
        let may_already_hold = matches!(self, Self::SameMoment | Self::HasFlaw(_) | Self::Saved(_));
        if may_already_hold && self.has_happened(session, None) {
            return;
        }
        let is_reached = (0..STEPS_MAX).any(|_| {
            let (has_stepped, decision) = Decision::step(session);
            has_stepped && self.has_happened(session, decision)
        });
        assert!(is_reached, "the run never reaches {self:?}");
    }
}

/// The index of the cue that the article's figure shows: the chosen one, or else the last.
pub fn figure_index(cues: &[Cue]) -> usize {
    cues.iter().position(|cue| cue.is_figure).unwrap_or(cues.len() - 1)
}

/// Plays a run to each cue in turn, and returns their beats.
pub fn resolve_cues(session: &mut Session, cues: &[Cue]) -> Vec<Beat> {
    let beat = |Cue { event, beat, .. }: &Cue| {
        event.run_to(session);
        let beat = Beat { position: session.position(), ..beat.clone() };
        claim_message(&beat, session).unwrap_or_else(|error| panic!("{event:?}: this claim fails: {error}"));
        beat
    };
    cues.iter().map(beat).collect()
}
