//! Sets two runs against each other: the two sides of a comparison, or a run with other options and its original. The
//! page shows their results, and gives no verdict.

use crate::app::common::view::options::differing_options;
use crate::app::stage::narration::view::deviations::{describe_deviation, describe_peculiarity};
use crate::app::stage::narration::view::results::{ResultTable, repeated_result, result_table};
use crate::app::stage::run::model::comparison::{ComparedRun, ComparisonTarget};
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::option_change::{OptionChange, Outcome};
use crate::app::stage::steps::view::move_names::series_name;
use crate::moves::{Cell, Peculiarity, Row, compare, series_at};
use crate::report::narration::headline::{headline, headlines_on_one_subject};
use crate::report::wording;
use crate::session::Session;
use crate::{label, tr};

/// What the page says about two runs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Differences {
    pub table: Option<ResultTable>,
    pub sentence: Option<String>,
}

/// The runs that the user is comparing, unless their results would answer an open question.
fn compared_runs<'a>(run: RunContext<'a>) -> Option<(&'a Session, &'a ComparedRun)> {
    let compared_run =
        run.compared_run.filter(|compared_run| !compared_run.is_from_lesson() && !run.has_open_question());
    run.session.zip(compared_run)
}

/// Runs with the same results get headlines about the same one, so that they do not seem to differ.
pub fn side_headlines(run: RunContext<'_>) -> Option<[String; 2]> {
    let (session, compared_run) = compared_runs(run)?;
    let runs = [session, compared_run.session()];
    // Which node wins an election is a matter of chance.
    let differs = |row: &Row| row.differs() && !matches!(row.cells, [Cell::Won { .. }, Cell::Won { .. }]);
    let statements =
        if compare(runs).iter().any(differs) { runs.map(headline) } else { headlines_on_one_subject(runs) };
    Some([0, 1].map(|side| wording::plain(runs[side], &statements[side].text)))
}

/// Names the first move that only one of two branches has, once that has been reached.
fn parting_of_branches(session: &Session, compared_run: &ComparedRun) -> Option<String> {
    let position = compared_run.parting_position(session).filter(|&position| position <= session.position())?;
    let name_in = |branch: &Session| Some(series_name(branch, series_at(branch.commands(), position)?));
    Some(label!("comparison-branches-part", name = name_in(session).or_else(|| name_in(compared_run.session()))?))
}

/// The latest move that has gone differently under the other protocol, or else what only one protocol has done.
fn protocol_sentence(session: &Session, compared_run: &ComparedRun) -> Option<String> {
    let runs = [session, compared_run.session()];
    let opening = |side: usize| label!("repeat-in-protocol", protocol = wording::words(runs[side]).protocol);
    if let Some(deviation) = compared_run.latest_deviation(session) {
        return Some(describe_deviation(runs, opening(1), deviation));
    }
    let (side, peculiarity) = Peculiarity::between(runs)?;
    Some(describe_peculiarity(runs[side], opening(side), peculiarity))
}

fn of_comparison(session: &Session, compared_run: &ComparedRun) -> Differences {
    if compared_run.is_behind() {
        return Differences::default();
    }
    let runs = [session, compared_run.session()];
    Differences {
        table: compared_run.names(session).and_then(|names| result_table(runs, names, &compare(runs))),
        sentence: match compared_run.target() {
            Some(ComparisonTarget::Protocol) => protocol_sentence(session, compared_run),
            _ => parting_of_branches(session, compared_run),
        },
    }
}

fn of_option_change(repeated: &Session, change: &OptionChange) -> Option<String> {
    let original = change.rerun.original();
    let options = differing_options(original.base(), repeated.base());
    let (opening, options_name) = match options[..] {
        [option] => {
            let label_id = if option.is_on(&repeated.base().protocol) { "repeat-with" } else { "repeat-without" };
            (label!(label_id, option = option.name()), option.name())
        }
        _ => (label!("repeat-with-options"), label!("repeat-these-options")),
    };
    // Beyond the end of the original, there is nothing to compare with.
    let is_compared = change.end_us.is_some_and(|end_us| repeated.playhead_us() <= end_us);
    match change.outcome {
        Outcome::Differs { row, leader } => {
            let sentence = tr!("repeat-result", opening = opening, result = repeated_result(repeated, row, leader));
            Some(wording::plain(repeated, &sentence))
        }
        Outcome::Deviates(deviation) => Some(describe_deviation([original, repeated], opening, deviation)),
        Outcome::SameAfterPreVotes => is_compared.then(|| label!("option-only-pre-votes")),
        Outcome::Same => is_compared.then(|| label!("option-same-result", options = options_name)),
    }
}

pub fn differences(run: RunContext<'_>) -> Differences {
    if let Some((session, compared_run)) = compared_runs(run) {
        return of_comparison(session, compared_run);
    }
    // The sentence on an option tells of the whole run, and so of its future.
    match run.session.zip(run.toolbar.option_change.as_deref()) {
        Some((session, change)) if run.view_state.live_question.is_none() && !run.hides_predictions() => {
            Differences { table: None, sentence: of_option_change(session, change) }
        }
        _ => Differences::default(),
    }
}
