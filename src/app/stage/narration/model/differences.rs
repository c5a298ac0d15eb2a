//! Says how two runs differ: the two sides of a comparison, or a run with other options and its original.

use crate::app::common::view::options::differing_options;
use crate::app::stage::narration::view::deviations::{RunPair, describe_deviations};
use crate::app::stage::run::model::comparison::{ComparedRun, ComparisonTarget};
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::option_change::OptionChange;
use crate::app::stage::steps::view::move_names::series_name;
use crate::label;
use crate::moves::series_at;
use crate::report::narration::headline::headline;
use crate::report::wording;
use crate::session::Session;

/// The runs that the user is comparing, unless their results would answer an open question.
fn compared_runs<'a>(run: RunContext<'a>) -> Option<(&'a Session, &'a ComparedRun)> {
    let compared_run =
        run.compared_run.filter(|compared_run| !compared_run.is_from_lesson() && !run.has_open_question());
    run.session.zip(compared_run)
}

pub fn side_headlines(run: RunContext<'_>) -> Option<[String; 2]> {
    let (session, compared_run) = compared_runs(run)?;
    Some([session, compared_run.session()].map(|side| wording::plain(side, &headline(side).text)))
}

/// Names the first move that only one of two branches has, once that has been reached.
fn parting_of_branches(session: &Session, compared_run: &ComparedRun) -> Option<String> {
    let position = compared_run.parting_position(session).filter(|&position| position <= session.position())?;
    let name_in = |branch: &Session| Some(series_name(branch, series_at(branch.actions(), position)?));
    Some(label!("comparison-branches-part", name = name_in(session).or_else(|| name_in(compared_run.session()))?))
}

fn of_comparison(session: &Session, compared_run: &ComparedRun, is_paused: bool) -> Vec<String> {
    let repeated = compared_run.session();
    if compared_run.target() != ComparisonTarget::Protocol {
        return Vec::from_iter(parting_of_branches(session, compared_run));
    }
    let rules = label!("repeat-in-protocol", protocol = wording::words(repeated).protocol);
    let deviations = compared_run.deviations(session, is_paused);
    describe_deviations(RunPair { original: session, repeated }, rules, &deviations, deviations.len())
}

fn of_option_change(repeated: &Session, change: &OptionChange) -> Vec<String> {
    let original = change.rerun.original();
    let (rules, options) = match differing_options(original.base(), repeated.base())[..] {
        [option] => {
            let label_id = if option.is_on(&repeated.base().protocol) { "repeat-with" } else { "repeat-without" };
            (label!(label_id, option = option.name()), option.name())
        }
        _ => (label!("repeat-with-options"), label!("repeat-these-options")),
    };
    if change.deviations.is_empty() {
        // Beyond the end of the original, there is nothing to compare with.
        let is_compared = change.end_us.is_some_and(|end_us| repeated.playhead_us() <= end_us);
        return Vec::from_iter(is_compared.then(|| label!("option-same-result", options = options)));
    }
    let (position, at_us) = change.rerun.original_moment(repeated);
    let past_count = change.rerun.past_deviation_count(position, at_us).min(change.deviations.len());
    describe_deviations(RunPair { original, repeated }, rules, &change.deviations, past_count)
}

pub fn differences(run: RunContext<'_>) -> Vec<String> {
    if let Some((session, compared_run)) = compared_runs(run) {
        return of_comparison(session, compared_run, /* is_paused */ !run.playback.is_active());
    }
    // The note on an option tells of the whole run, and so of its future.
    match run.session.zip(run.toolbar.option_change.as_deref()) {
        Some((session, change)) if run.view_state.live_question.is_none() => of_option_change(session, change),
        _ => Vec::new(),
    }
}
