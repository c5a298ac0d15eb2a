//! Gives the [moves](crate::moves) that share an instant room on the timeline, as if each had taken some time.
//!
//! A *place* on the timeline is a time in microseconds, plus the room of all such moves before it. In a run without
//! them, places are times.

use crate::app::stage::steps::view::moves::NamedMove;
use std::rc::Rc;

/// This many moves get as much room as all the time of their run.
const MOVES_PER_RUN_LENGTH: u64 = 20;

/// What lies at a place.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target<'a> {
    /// The moment after this move.
    Move(&'a NamedMove),
    /// The position before the first move of an instant.
    Position(u64),
    Time(u64),
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Scale {
    /// All moves of the run; none if no move needs room.
    pub moves: Rc<[NamedMove]>,
    /// The indexes of the moves that have room.
    widened: Vec<usize>,
    room_us: u64,
}

impl Scale {
    pub fn new(moves: Rc<[NamedMove]>, run_length_us: u64) -> Self {
        let needs_room = |&index: &usize| {
            let neighbours = moves[..index].last().into_iter().chain(moves.get(index + 1));
            moves[index].delivers_several() || neighbours.into_iter().any(|other| other.at_us == moves[index].at_us)
        };
        let widened: Vec<usize> = (0..moves.len()).filter(needs_room).collect();
        if widened.is_empty() {
            return Self::default();
        }
        Self { moves, widened, room_us: (run_length_us / MOVES_PER_RUN_LENGTH).max(1) }
    }

    pub const fn room_us(&self) -> u64 {
        self.room_us
    }

    /// The place of a moment. Its position matters only among the moves of its instant.
    pub fn place(&self, position: u64, at_us: u64) -> u64 {
        let passed_count = self
            .widened
            .partition_point(|&index| (self.moves[index].at_us, self.moves[index].end) <= (at_us, position));
        let partial_us = match self.widened.get(passed_count).map(|&index| &self.moves[index]) {
            Some(next) if next.at_us == at_us => {
                self.room_us * position.saturating_sub(next.start) / (next.end - next.start)
            }
            _ => 0,
        };
        at_us.saturating_add(self.room_us * passed_count as u64 + partial_us)
    }

    pub fn place_after(&self, named: &NamedMove) -> u64 {
        self.place(named.end, named.at_us)
    }

    /// What a pointer means at a place: the nearest move within half a move's room, or else the time there.
    pub fn target_at(&self, place: u64) -> Target<'_> {
        let distance = |named: &&NamedMove| self.place_after(named).abs_diff(place);
        if let Some(nearest) = self.moves.iter().min_by_key(distance)
            && distance(&nearest) <= self.room_us / 2
        {
            return Target::Move(nearest);
        }
        let passed_count = self.widened.partition_point(|&index| self.place_after(&self.moves[index]) <= place);
        let at_us = place - self.room_us * passed_count as u64;
        match self.widened.get(passed_count).map(|&index| &self.moves[index]) {
            Some(next) if next.at_us <= at_us => Target::Position(next.start),
            _ => Target::Time(at_us),
        }
    }
}
