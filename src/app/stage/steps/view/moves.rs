//! The [moves](crate::moves) of the run on screen with their names, and their rows in the list of steps.

use super::list::{ListedStep, Names, SHOWN_STEPS_MAX, StepFilter, rows_of};
use super::move_names::series_name;
use super::names::joined;
use super::result_names::{Span, control_entry_names, result_names};
use super::shown::last_shared_position;
use super::writes::written_value;
use crate::milestone::{Milestone, summarise};
use crate::moves::{MoveKind, Series, SeriesKind, is_forced_timeout, moves_between, series_at, simultaneous_timeouts};
use crate::outcome::contest::RecordedContest;
use crate::report::wording::{self, language};
use crate::session::Session;
use crate::sim::{Command, Placed};
use std::cell::RefCell;
use std::rc::Rc;

/// A run with more actions was made by a program. Naming its rounds would take long, and no timeline has room for them.
const ACTIONS_MAX: usize = 10_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NamedMove {
    /// The positions before and after it.
    pub start: u64,
    pub end: u64,
    pub at_us: u64,
    pub action: Command,
    /// Its action, its results or both, each with a row of its own in the list.
    names: Vec<String>,
    /// Such as `x=3`, if it writes one value.
    pub written_value: Option<String>,
    /// Set if it delivers messages.
    delivery_kind: Option<MoveKind>,
}

impl NamedMove {
    fn of(session: &Session, series: Series<'_>) -> Self {
        Self {
            start: series.start(),
            end: series.end(),
            at_us: series.at_us(),
            action: series.main_command(),
            names: vec![series_name(session, series)],
            written_value: written_value(session, series.main_command()).map(|text| text.replace(' ', "")),
            delivery_kind: None,
        }
    }

    pub fn name(&self) -> String {
        joined(self.names.clone())
    }

    pub const fn delivers_several(&self) -> bool {
        self.delivery_kind.is_some() && self.end - self.start > 1
    }

    /// Whether it has rows of its own, instead of those of its events.
    fn is_listed_whole(&self, present: u64, is_playing: bool) -> bool {
        let is_being_stepped_through = !is_playing && self.start < present && present < self.end;
        match self.delivery_kind {
            _ if is_being_stepped_through => false,
            Some(MoveKind::Round) => self.delivers_several(),
            Some(_) => self.delivers_several() && present != self.end,
            None => !matches!(self.action, Command::AddClient { .. }),
        }
    }
}

fn results_of(session: &Session, series: Series<'_>) -> Vec<Milestone> {
    summarise(
        session.milestones(series.start() + 1..=series.end()).into_iter().map(|reached| reached.milestone).collect(),
    )
}

/// Names a round of deliveries by its results. `None` if it has none.
fn round_names(session: &Session, series: Series<'_>) -> Option<Vec<String>> {
    let results = results_of(session, series);
    let mut names = result_names(session, &results, Span::Round);
    if names.is_empty() {
        names = control_entry_names(session, &results);
    }
    (!names.is_empty()).then(|| names.iter().map(|name| wording::plain(session, name)).collect())
}

/// Names a move other than a delivery. If it has several actions, its rows replace theirs, and so have their results.
fn action_move(session: &Session, series: Series<'_>) -> NamedMove {
    let mut named = NamedMove::of(session, series);
    if series.commands.len() == 1 {
        return named;
    }
    let mut results = results_of(session, series);
    // The name of a write implies that its leader has appended it.
    results.retain(|result| !matches!(result, Milestone::LogChanged { .. }));
    named.names.extend(result_names(session, &results, Span::Round).iter().map(|name| wording::plain(session, name)));
    named
}

fn named_moves_of(session: &Session, series: Series<'_>) -> Vec<NamedMove> {
    if series.kind != SeriesKind::Deliveries {
        return vec![action_move(session, series)];
    }
    let moves = moves_between(session, series.start()..series.end());
    let named_moves = moves.iter().map(|delivery| {
        let mut named = NamedMove { delivery_kind: Some(delivery.kind), ..NamedMove::of(session, delivery.series()) };
        if (delivery.kind != MoveKind::Literal || named.delivers_several())
            && let Some(names) = round_names(session, delivery.series())
        {
            named.names = names;
        }
        named
    });
    named_moves.collect()
}

/// Names the timeouts of several nodes with which `actions` begin, together with the actions that have made a contest of
/// them. These stay separate [series](Series), because a rerun repeats each of them on its own.
fn timeouts_move(session: &Session, actions: &[Placed]) -> Option<NamedMove> {
    let timeouts = Some(simultaneous_timeouts(actions)).filter(|timeouts| timeouts.len() > 1)?;
    let contest = RecordedContest::first_of(session.after_step(timeouts[0].step)?, actions);
    let (message_id, nodes, length) = match contest.filter(|contest| contest.length > timeouts.len()) {
        Some(RecordedContest { candidates, is_tie, length }) => {
            (if is_tie { "step-split-vote" } else { "step-two-candidates" }, candidates, length)
        }
        None => ("step-timeouts", timeouts.iter().map(|action| action.command.place()).collect(), timeouts.len()),
    };
    let series = Series { kind: SeriesKind::Other, commands: &actions[..length] };
    let mut results = results_of(session, series);
    // The name of a contest implies that both nodes have won their pre-votes.
    results.retain(|result| !matches!(result, Milestone::PreVoteWon { .. }));
    let name = wording::phrases(session).about_nodes(message_id, nodes);
    let names = [name].into_iter().chain(result_names(session, &results, Span::Round));
    Some(NamedMove {
        end: series.end(),
        names: names.map(|name| wording::plain(session, &name)).collect(),
        ..NamedMove::of(session, Series::first_of(timeouts)?)
    })
}

fn name_moves(session: &Session, mut actions: &[Placed]) -> Vec<NamedMove> {
    let mut moves = Vec::new();
    while let Some(series) = Series::first_of(actions) {
        let timeouts = timeouts_move(session, actions);
        let end = timeouts.as_ref().map_or_else(|| series.end(), |named| named.end);
        moves.extend(timeouts.map_or_else(|| named_moves_of(session, series), |named| vec![named]));
        actions = &actions[actions.partition_point(|action| action.step < end)..];
    }
    moves
}

/// The moves, and the version of the run that they describe.
#[derive(Debug, Default)]
struct Memory {
    moves: Rc<[NamedMove]>,
    run_generation: u64,
    language_code: &'static str,
    actions: Vec<Placed>,
}

/// Remembers the names, because a round has to be replayed to get one.
#[derive(Clone, Debug, Default)]
pub struct NamedMoves {
    memory: Rc<RefCell<Memory>>,
}

impl NamedMoves {
    /// All moves, including those after the present. `run_generation` changes when another run opens.
    pub fn of(&self, session: &Session, run_generation: u64) -> Rc<[NamedMove]> {
        let actions = session.commands();
        let actions = &actions[..actions.partition_point(|action| action.step < session.length())];
        if actions.len() > ACTIONS_MAX {
            return Rc::default();
        }
        let memory = &mut *self.memory.borrow_mut();
        let language_code = language().code();
        if memory.run_generation != run_generation || memory.language_code != language_code {
            *memory = Memory { run_generation, language_code, ..Memory::default() };
        }
        if memory.actions != actions {
            // The last shared series may have grown or shrunk.
            let shared_end = last_shared_position(&memory.actions, actions);
            let last_series = [&memory.actions, actions].map(|version| series_at(version, shared_end));
            let kept_end = last_series.into_iter().flatten().map(Series::start).fold(shared_end, u64::min);
            // A timeout just before it may now be part of a longer move.
            let stays =
                |known: &NamedMove| known.end < kept_end || known.end == kept_end && !is_forced_timeout(known.action);
            let kept = &memory.moves[..memory.moves.partition_point(stays)];
            let named_end = kept.last().map_or(0, |known| known.end);
            let new_moves = name_moves(session, &actions[actions.partition_point(|action| action.step < named_end)..]);
            memory.moves = kept.iter().cloned().chain(new_moves).collect();
            actions.clone_into(&mut memory.actions);
        }
        Rc::clone(&memory.moves)
    }
}

/// Lists each move near the present by its results, in place of the rows of its steps.
pub fn with_moves(
    steps: Vec<ListedStep>,
    moves: &[NamedMove],
    present: u64,
    filter: StepFilter,
    is_playing: bool,
) -> Vec<ListedStep> {
    let mut names = Names::new();
    for step in steps {
        names.entry(step.position).or_default().push(step.name);
    }
    let (past, future) = moves.split_at(moves.partition_point(|named| named.end <= present));
    let future = future.iter().take(if filter.has_future { SHOWN_STEPS_MAX } else { 0 });
    for named in past.iter().rev().take(SHOWN_STEPS_MAX).chain(future) {
        // A single step keeps its name, which has its results. Only the move names the sides of a partition.
        let keeps_name = named.end - named.start == 1
            && !matches!(named.action, Command::Partition { .. })
            && names.contains_key(&named.end);
        if named.is_listed_whole(present, is_playing) && !keeps_name {
            for position in named.start + 1..named.end {
                names.remove(&position);
            }
            names.insert(named.end, named.names.clone());
        }
    }
    names.iter().flat_map(rows_of).collect()
}
