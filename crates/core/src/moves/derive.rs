//! Derives the moves of a run from its commands, and from the state of the cluster before each of them.

use super::round::{Waves, wave};
use super::series::{Series, SeriesKind, is_directly_followed};
use super::side_effects::drops_at_wall;
use crate::explain::is_leader;
use crate::raft::Family;
use crate::session::Session;
use crate::sim::{Command, Placed, Plan, Sim};
use std::ops::Range;

/// How many events before a command are replayed, to count those at its instant. Longer stretches without a command are
/// passed over.
const EVENTS_BEFORE_COMMAND: u64 = 1_000;

/// What a move means in a run that goes differently.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MoveKind {
    /// Delivers whatever is in flight, until the [round](super::round) is over.
    Round,
    /// The user interrupted a round after this many waves.
    Waves(u32),
    DropAll,
    /// A partition or blocked links. A script or a scheduled command may have let the crossing messages arrive.
    Wall {
        drops_all_crossing: bool,
    },
    /// A write at the leader, whichever node that is.
    Write {
        ends_linger: bool,
    },
    /// The commands mean what they say.
    Literal,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Move {
    pub kind: MoveKind,
    /// What it did in the original run. Never empty.
    pub commands: Vec<Placed>,
    /// How many events ran at its instant, after the previous move.
    pub(super) preceding_event_count: u32,
}

/// The number of deliveries with which `commands` begin, if they are exactly the next wave.
pub fn recorded_wave_length(sim: &Sim, commands: &[Placed]) -> Option<usize> {
    let wave = wave(sim);
    let recorded = commands.get(..wave.len())?.chunk_by(is_directly_followed).next()?;
    recorded.iter().map(|placed| placed.command).eq(wave).then_some(recorded.len())
}

/// The first move in a series of deliveries, and its number of commands.
fn first_delivery_move(sim: &Sim, deliveries: &[Placed]) -> (MoveKind, usize) {
    if deliveries[0].tasks > 0 || recorded_wave_length(sim, deliveries).is_none() {
        return (MoveKind::Literal, 1);
    }
    let mut sim = sim.clone();
    let mut waves = Waves::new(&sim);
    let mut length = 0;
    while let Some(wave_length) = recorded_wave_length(&sim, &deliveries[length..]) {
        for &delivery in &deliveries[length..length + wave_length] {
            // The run has performed it in the same state.
            let _ = sim.perform(delivery);
        }
        length += wave_length;
        let Some(next) = waves.after_wave(&sim) else { return (MoveKind::Round, length) };
        waves = next;
    }
    (MoveKind::Waves(waves.delivered_count()), length)
}

/// The first move in a series, and its number of commands.
fn first_move(sim: &Sim, family: Family, series: Series<'_>) -> (MoveKind, usize) {
    let length = series.commands.len();
    let is_by_hand = !series.commands[0].is_planned;
    let kind = match (series.kind, series.main_command()) {
        (SeriesKind::Deliveries, _) => return first_delivery_move(sim, series.commands),
        (SeriesKind::Drops, _) if length == sim.flights().count() => MoveKind::DropAll,
        (SeriesKind::Wall, _) => {
            let walls: Vec<_> = series.chosen_commands().iter().map(|placed| placed.command).collect();
            let crossing_count = drops_at_wall(sim, series.at_us(), &walls).len();
            MoveKind::Wall { drops_all_crossing: is_by_hand && crossing_count + walls.len() == length }
        }
        (_, Command::Append { replica, .. }) if is_leader(sim, replica) => {
            MoveKind::Write { ends_linger: length > 1 || is_by_hand && family == Family::Classic }
        }
        _ => MoveKind::Literal,
    };
    (kind, length)
}

/// The moves between two positions of a run, in order.
pub fn moves_between(session: &Session, positions: Range<u64>) -> Vec<Move> {
    let mut moves = Vec::new();
    visit_moves(session, positions, &mut |_, made_move| moves.push(made_move));
    moves
}

/// Passes each of these moves to `visitor`, with the cluster just before it.
pub(super) fn visit_moves(session: &Session, positions: Range<u64>, visitor: &mut dyn FnMut(&Sim, Move)) {
    let index_of = |position| session.commands().partition_point(|placed| placed.step < position);
    let commands = &session.commands()[index_of(positions.start)..index_of(positions.end.max(positions.start))];
    for mut remaining in commands.chunk_by(|placed, next| next.step - placed.step <= EVENTS_BEFORE_COMMAND) {
        let last_position = remaining[remaining.len() - 1].step;
        let mut previous_end = remaining[0].step.saturating_sub(EVENTS_BEFORE_COMMAND).max(positions.start);
        let mut event_count = 0;
        session.visit_states(previous_end, last_position, &mut |sim| {
            let Some(next) = remaining.first() else { return };
            event_count += u32::from(sim.steps() > previous_end && sim.now_us() == next.at_us);
            if sim.steps() == next.step
                && let Some(series) = Series::first_of(remaining)
            {
                let (kind, length) = first_move(sim, session.base().protocol.family(), series);
                let preceding_event_count = std::mem::take(&mut event_count);
                visitor(sim, Move { kind, commands: remaining[..length].to_vec(), preceding_event_count });
                previous_end = next.step + length as u64;
                remaining = &remaining[length..];
            }
        });
    }
}

impl Move {
    /// A command that is still waiting for its time. It comes after `position`.
    pub(super) fn scheduled(plan: Plan, position: u64) -> Self {
        let is_write = matches!(plan.command, Command::Append { .. });
        Self {
            kind: if is_write { MoveKind::Write { ends_linger: false } } else { MoveKind::Literal },
            commands: vec![Placed { is_planned: true, ..Placed::manual(position, plan.at_us, plan.command) }],
            preceding_event_count: 0,
        }
    }

    pub fn series(&self) -> Series<'_> {
        Series::first_of(&self.commands).expect("a move has an action")
    }

    /// The position before it in the original run.
    pub fn start(&self) -> u64 {
        self.commands[0].step
    }

    /// The position after it in the original run.
    pub fn end(&self) -> u64 {
        self.start() + self.commands.len() as u64
    }

    pub fn at_us(&self) -> u64 {
        self.commands[0].at_us
    }
}
