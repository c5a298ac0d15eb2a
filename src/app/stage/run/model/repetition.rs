//! Shows the user's moves [repeated](Repetition) under other rules: as a new run, or beside the original.

use crate::app::common::view::refusals::is_refusal_for_leader;
use crate::app::common::view::wording::{self, language};
use crate::app::stage::steps::view::move_names::series_name;
use crate::moves::{FailedMove, Hindrance, Repetition, Series};
use crate::scenario::{InputError, Run};
use crate::session::Session;
use crate::sim::{Plan, TraceEventKind};
use crate::text::Sentence;
use crate::tr;

/// How far a new run is simulated in advance, so that the page stays responsive.
const EVENTS_MAX: u64 = 200_000;
/// How much of it is searched for the cause of a move that could not be made.
const SEARCHED_EVENTS_MAX: u64 = 5_000;

/// Says which of some moves was the first that could not be made, and why.
pub fn describe_failures(original: &Session, failures: &[FailedMove]) -> Option<String> {
    let (first, others) = failures.split_first()?;
    let reason = match first.hindrance {
        Hindrance::NoLeader => tr!("repeat-no-leader"),
        Hindrance::AlreadyLeader(node) => tr!("repeat-already-leader", node = language().who(node)),
        Hindrance::NoMessage { from, to } => {
            tr!("repeat-no-message", from = language().who(from), to = language().who(to))
        }
        Hindrance::Rejected(error) => language().cannot(&error),
        Hindrance::RunIsFull => tr!("repeat-full"),
    };
    let name = series_name(original, Series::first_of(&[first.action])?);
    let mut sentences = vec![tr!("repeat-failed", name = name, reason = reason)];
    if !others.is_empty() {
        sentences.push(tr!("repeat-more-failed", count = others.len()));
    }
    Some(wording::plain(original, &wording::phrases(original).join(sentences)))
}

/// Whether voters have refused a node for the sake of their leader, while the user was delivering the messages.
fn has_refusal_by_hand(session: &Session) -> bool {
    let mut has_refusal = false;
    session.visit(1, session.length().min(SEARCHED_EVENTS_MAX), &mut |_, trace| {
        let is_by_hand = trace.iter().any(|event| matches!(event.what, TraceEventKind::Command(_)));
        has_refusal |= is_by_hand && is_refusal_for_leader(trace);
    });
    has_refusal
}

/// The moves of `original` in a new run with `settings`, at the same moment, and a sentence if some could not be made.
pub fn repeated_session(original: &Session, settings: Run) -> Result<(Session, Option<String>), InputError> {
    let mut session = Session::from_run(settings)?;
    let mut repetition = Repetition::under_other_rules(original);
    let made_count = repetition.moves().len() - original.scheduled().len();
    repetition.make_moves(&mut session, made_count, &mut { EVENTS_MAX });
    follow(&mut repetition, &mut session, original.position(), original.playhead_us(), EVENTS_MAX);
    // The faults and writes that were scheduled, or lie beyond that limit, are scheduled for their times.
    let later_actions = repetition.moves()[repetition.spans().len()..].iter().flat_map(|later| &later.actions);
    let mut run = session.run();
    run.plans = later_actions
        .filter(|action| action.command.suits_any_run())
        .map(|action| Plan { at_us: action.at_us, command: action.command })
        .collect();
    let failure = describe_failures(original, repetition.failures()).map(|failure| {
        let cause = if has_refusal_by_hand(&session) { tr!("repeat-too-early") } else { Sentence::default() };
        wording::plain(original, &wording::phrases(original).join([failure.into(), cause]))
    });
    Ok((Session::from_run(run)?, failure))
}

/// Takes the `session` of a repetition to the moment that corresponds to a position and a time of the original. `None`
/// if the budget ends first; another call then continues.
pub(super) fn follow(
    repetition: &mut Repetition,
    session: &mut Session,
    position: u64,
    at_us: u64,
    mut event_budget: u64,
) -> Option<()> {
    let begun_count = repetition.moves().partition_point(|original| {
        original.at_us() < at_us || original.at_us() == at_us && original.start() < position
    });
    if begun_count >= repetition.spans().len() && at_us >= session.known_us() {
        if session.has_future() {
            session.seek(session.length());
        }
        repetition.make_moves(session, begun_count, &mut event_budget)?;
        repetition.wait_until(session, at_us, &mut event_budget)?;
    } else {
        session.seek_time(at_us);
    }
    let mut last_position = repetition.spans().get(begun_count).map_or(u64::MAX, |next| next.start);
    if let Some(index) = begun_count.checked_sub(1)
        && let Some((original, span)) = repetition.moves().get(index).zip(repetition.spans().get(index))
        && (original.start() + 1..original.end()).contains(&position)
    {
        // Within a round, both runs have made the same share of their deliveries.
        last_position =
            span.start + (span.end - span.start) * (position - original.start()) / (original.end() - original.start());
    }
    if session.position() > last_position {
        session.seek(last_position);
        session.set_playhead(at_us);
    }
    Some(())
}
