//! A *rerun* repeats a run under other rules, and follows what the user meant:
//!
//! - Every move acts on the [corresponding nodes](super::correspondence). If a fault has no fair counterpart, the runs
//!   have [parted](Parting), and their later results are not compared.
//! - A request to the leader goes to the leader on its side of the network, and may wait for an election.
//! - Once the original has elected a leader or committed a request, the rerun gets the time to do the same. No winner
//!   is forced, and no time passes for a result that does not come.
//! - A leadership transfer becomes a resignation, if the protocol has only that.
//!
//! Waiting delays all later moves, so the two runs are aligned by their [turns](super::turns), and each has its own
//! clock. Whatever goes differently is recorded as a [`Deviation`].
//!
//! This file keeps the two runs aligned. `commands` makes a move, `waiting` lets time pass for a result, `failures`
//! records the deviations, and `verdict` compares the results.

mod commands;
mod failures;
mod verdict;
mod waiting;

use super::correspondence::{Correspondence, harms_node};
use super::deviation::{Deviation, Renumbering};
use super::elections::Divide;
use super::pause::{Pause, Place};
use super::row::Row;
use super::turns::{Aim, Turn, is_win, requested_entry, turns_of, user_writes};
use crate::raft::ReplicaId;
use crate::session::Session;
use crate::sim::{Command, MarkKind, Placed, Plan};
use std::ops::Range;
use std::rc::Rc;

/// What a turn has become in the rerun.
#[derive(Clone, Debug)]
struct TakenTurn {
    positions: Range<u64>,
    /// How far the rerun's clock is ahead of the original's afterwards.
    delay_us: u64,
}

/// The progress of a rerun. Its session starts as a new cluster, and is passed to each call.
#[derive(Clone, Debug)]
pub struct Rerun {
    original: Rc<Session>,
    turns: Rc<[Turn]>,
    taken_turns: Vec<TakenTurn>,
    delay_us: u64,
    pause: Pause,
    deviations: Vec<Deviation>,
    correspondence: Correspondence,
    renumberings: Vec<Renumbering>,
    divides: Vec<Divide>,
    /// The first finished row that has differed at a divide, with the position of that divide in the original.
    verdict_row: Option<(u64, Row)>,
    /// The results just before the runs parted, if they have.
    rows_at_parting: Option<Vec<Row>>,
    /// Whether a voter has refused because it had a leader, since the user last timed out a node.
    was_vote_refused: bool,
    /// The latest membership change or transfer, which its node may still give up.
    lasting_request: Option<Placed>,
    /// How many of the original's marks have been examined for results, and the end of its committed log by then.
    examined_mark_count: usize,
    examined_end_offset: u64,
}

/// The end of the committed log after all recorded steps.
fn committed_end(session: &Session) -> u64 {
    let end_of = |kind| if let MarkKind::Committed { end } = kind { Some(end) } else { None };
    session.marks().iter().rev().find_map(|mark| end_of(mark.kind)).unwrap_or(0)
}

impl Rerun {
    pub fn of(original: &Session) -> Self {
        Self {
            original: Rc::new(original.clone()),
            turns: turns_of(original).into(),
            taken_turns: Vec::new(),
            delay_us: 0,
            pause: Pause::START,
            deviations: Vec::new(),
            correspondence: Correspondence::default(),
            renumberings: Vec::new(),
            divides: Vec::new(),
            verdict_row: None,
            rows_at_parting: None,
            was_vote_refused: false,
            lasting_request: None,
            examined_mark_count: original.marks().len(),
            examined_end_offset: committed_end(original),
        }
    }

    /// The original run, as it was when its turns were last listed.
    pub fn original(&self) -> &Session {
        &self.original
    }

    /// Adds the turns for the results that the original has reached by playing on. Returns false if the turns taken so
    /// far no longer fit, as when scheduled commands have become one move. The rerun must then begin again.
    pub fn extend(&mut self, original: &Session) -> bool {
        let Some(new_marks) = original.marks().get(self.examined_mark_count..).filter(|marks| !marks.is_empty()) else {
            return true;
        };
        let new_offsets = self.examined_end_offset..committed_end(original);
        (self.examined_mark_count, self.examined_end_offset) = (original.marks().len(), new_offsets.end);
        // A scheduled fault can be checked only once the original has reached it.
        let new_commands = original.commands().get(self.original.commands().len()..).unwrap_or_default();
        let has_new_result = new_marks.iter().any(is_win)
            || new_commands.iter().any(|placed| harms_node(placed.command))
            || requested_entry(original.sim(), new_offsets, &user_writes(original)).is_some();
        if !has_new_result {
            return true;
        }
        let turns = turns_of(original);
        let outline = |turn: &Turn| (turn.at_us, turn.as_move().map(|made| made.commands.len()));
        let taken_count = self.taken_turns.len();
        let fits = turns.iter().take(taken_count).map(outline).eq(self.turns[..taken_count].iter().map(outline));
        (self.original, self.turns) = (Rc::new(original.clone()), turns.into());
        fits
    }

    /// The deviations so far, in order.
    pub fn deviations(&self) -> &[Deviation] {
        &self.deviations
    }

    /// Those that have shown by the present of the original.
    pub fn past_deviations(&self, original: &Session) -> &[Deviation] {
        let is_past = |deviation: &&Deviation| {
            deviation.position <= original.position() && deviation.at_us <= original.playhead_us()
        };
        &self.deviations[..self.deviations.iter().take_while(is_past).count()]
    }

    /// The leader because of which a move has last named other nodes, up to the present of the original. A request that
    /// only goes to the leader does not count.
    pub fn renumbering_leader(&self, original: &Session) -> Option<ReplicaId> {
        let counts = |renumbering: &&Renumbering| {
            let Placed { step, command, .. } = renumbering.original;
            step < original.position() && !matches!(command, Command::Append { .. } | Command::Ask { .. })
        };
        self.renumberings.iter().rfind(counts).map(|renumbering| renumbering.leader)
    }

    /// The commands that have not had their turn, at the times of the rerun.
    pub fn remaining_commands(&self) -> impl Iterator<Item = Plan> {
        let moves = self.turns[self.taken_turns.len()..].iter().filter_map(Turn::as_move);
        let commands = moves.flat_map(|later| &later.commands);
        commands.map(|placed| Plan {
            at_us: placed.at_us.saturating_add(self.delay_us),
            command: self.correspondence.command(placed.command),
        })
    }

    /// How many turns have begun at a moment of the original.
    fn begun_count(&self, position: u64, at_us: u64) -> usize {
        self.turns.partition_point(|turn| (turn.at_us, turn.positions.start) < (at_us, position))
    }

    fn delay_after_us(&self, turn_count: usize) -> u64 {
        self.taken_turns.iter().take(turn_count).next_back().map_or(0, |taken| taken.delay_us)
    }

    /// Takes `session` to the moment that corresponds to a position and a time of the original. `None` if the budget
    /// ends first; another call then continues.
    pub fn follow(&mut self, session: &mut Session, position: u64, at_us: u64, event_budget: &mut u64) -> Option<()> {
        let begun_count = self.begun_count(position, at_us);
        let is_known = match begun_count.cmp(&self.taken_turns.len()) {
            std::cmp::Ordering::Less => true,
            std::cmp::Ordering::Equal => at_us.saturating_add(self.delay_us) < session.known_us(),
            std::cmp::Ordering::Greater => false,
        };
        if is_known {
            session.seek_time(at_us.saturating_add(self.delay_after_us(begun_count)));
        } else {
            if session.has_future() {
                session.seek(session.length());
            }
            while self.taken_turns.len() < begun_count {
                self.take_next_turn(session, event_budget)?;
            }
            self.wait_until(session, at_us, event_budget)?;
        }
        let mut last_position = self.taken_turns.get(begun_count).map_or(u64::MAX, |next| next.positions.start);
        if let Some(index) = self.turn_in_progress(position, at_us) {
            // Within a round, both runs have made the same share of their deliveries.
            let (original, own) = (&self.turns[index].positions, &self.taken_turns[index].positions);
            last_position =
                own.start + (own.end - own.start) * (position - original.start) / (original.end - original.start);
        }
        if session.position() > last_position {
            session.seek(last_position);
            session.set_playhead(at_us.saturating_add(self.delay_after_us(begun_count)));
        }
        Some(())
    }

    /// The index of the turn that a moment of the original is in the middle of.
    fn turn_in_progress(&self, position: u64, at_us: u64) -> Option<usize> {
        let index = self.begun_count(position, at_us).checked_sub(1)?;
        let positions = &self.turns[index].positions;
        (positions.start + 1..positions.end).contains(&position).then_some(index)
    }

    /// The inverse of [`follow`](Self::follow): the position and the time of the original that correspond to the moment
    /// of `session`.
    pub fn original_moment(&self, session: &Session) -> (u64, u64) {
        let finished_count = self.taken_turns.partition_point(|taken| taken.positions.end <= session.position());
        let position = self.turns[..finished_count].last().map_or(0, |turn| turn.positions.end);
        let next_turn_us = self.turns.get(finished_count).map_or(u64::MAX, |next| next.at_us);
        (position, session.playhead_us().saturating_sub(self.delay_after_us(finished_count)).min(next_turn_us))
    }

    /// Runs the events up to and including the original's time `end_us`, but none that comes after the next move.
    fn wait_until(&mut self, session: &mut Session, end_us: u64, event_budget: &mut u64) -> Option<()> {
        let next_move = self.turns[self.taken_turns.len()..].iter().find_map(Turn::as_move);
        let next_move = Place::of(next_move, self.delay_us);
        let mut pause = self.pause;
        let result =
            pause.run_until(session, end_us.saturating_add(self.delay_us), next_move, event_budget, |session| {
                let has_stepped = session.step();
                if has_stepped {
                    self.examine_last_step(session, None);
                }
                has_stepped
            });
        self.pause = pause;
        result
    }

    fn take_next_turn(&mut self, session: &mut Session, event_budget: &mut u64) -> Option<()> {
        let turns = Rc::clone(&self.turns);
        let turn = &turns[self.taken_turns.len()];
        self.wait_until(session, turn.at_us, event_budget)?;
        *event_budget = event_budget.checked_sub(1)?;
        let start = session.position();
        match &turn.aim {
            Aim::Move(intended) => self.make_move(session, intended, event_budget),
            Aim::Takeover(takeover) => self.complete_takeover(session, *takeover, turn.positions.end, event_budget),
            Aim::Commit(payload) => self.await_commit(session, *payload, event_budget),
        }
        self.taken_turns.push(TakenTurn { positions: start..session.position(), delay_us: self.delay_us });
        Some(())
    }
}
