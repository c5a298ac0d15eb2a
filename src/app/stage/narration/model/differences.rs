//! Sets two runs against each other: the two sides of a comparison, or a run with other options and its original. The
//! page shows their results, and gives no verdict.

use crate::app::common::view::options::differing_options;
use crate::app::stage::narration::view::deviations::describe_difference;
use crate::app::stage::narration::view::results::{ResultTable, result_table};
use crate::app::stage::run::model::comparison::ComparedRun;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::option_change::{ChangeKind, OptionResults};
use crate::app::stage::run::model::rule_trial::RuleTrial;
use crate::app::stage::steps::view::move_names::series_name;
use crate::decision::Refusal;
use crate::moves::{Cell, Difference, Emphasis, Peculiarity, Rerun, Row, series_at};
use crate::raft::Rule;
use crate::report::narration::headline::{headline, headlines_on_one_subject};
use crate::report::narration::leadership::winners;
use crate::report::wording::{self, language};
use crate::session::Session;
use crate::{label, tr};

/// What the page says about two runs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Differences {
    pub table: Option<ResultTable>,
    pub sentence: Option<String>,
    /// The disabled rule whose counterexample the sentence points to.
    pub unrefuted_rule: Option<Rule>,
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
    let differs =
        |row: &Row| row.cells[0] != row.cells[1] && !matches!(row.cells, [Cell::Won { .. }, Cell::Won { .. }]);
    let statements = if compared_run.rows(session).iter().any(differs) {
        runs.map(headline)
    } else {
        headlines_on_one_subject(runs)
    };
    Some([0, 1].map(|side| wording::plain(runs[side], &statements[side].text)))
}

/// Names the first move that only one of two branches has, once that has been reached.
fn parting_of_branches(session: &Session, compared_run: &ComparedRun) -> Option<String> {
    let position = compared_run.parting_position(session).filter(|&position| position <= session.position())?;
    let name_in = |branch: &Session| Some(series_name(branch, series_at(branch.commands(), position)?));
    Some(label!("comparison-branches-part", name = name_in(session).or_else(|| name_in(compared_run.session()))?))
}

fn join(sentences: [Option<String>; 3]) -> Option<String> {
    sentences
        .into_iter()
        .flatten()
        .reduce(|first, second| label!("comparison-sentences", first = first, second = second))
}

/// Explains the results under the other protocol, and says if a move has landed on another node there.
fn protocol_sentence(runs: [&Session; 2], rerun: &Rerun, rows: &[Row]) -> Option<String> {
    let [session, repeated] = runs;
    let openings = runs.map(|run| label!("repeat-in-protocol", protocol = wording::words(run).protocol));
    let difference = rerun.difference(runs, rows, Emphasis::Cause);
    let parting = rerun.parting(session).map(Difference::Deviation);
    // The reason for parting may name a later leader.
    let renumbering = rerun.renumbering_leader(session).filter(|_| parting.is_none()).map(|leader| {
        let node = language().who(leader);
        let sentence = match difference {
            _ if winners(repeated).next() != Some(leader) => tr!("repeat-renumbered-earlier"),
            None | Some(Difference::Winners | Difference::Peculiarity(0, _)) => {
                tr!("repeat-renumbered", opening = openings[1].clone(), node = node)
            }
            // The first sentence has named the protocol.
            Some(_) => tr!("repeat-renumbered-there", node = node),
        };
        wording::plain(repeated, &sentence)
    });
    let describe = |difference| describe_difference(runs, openings.clone(), difference);
    join([difference.map(describe), parting.map(describe), renumbering])
}

fn of_comparison(session: &Session, compared_run: &ComparedRun) -> Differences {
    if compared_run.is_behind() {
        return Differences::default();
    }
    let (runs, rows) = ([session, compared_run.session()], compared_run.rows(session));
    Differences {
        table: compared_run.names(session).and_then(|names| result_table(runs, names, &rows)),
        sentence: match compared_run.rerun() {
            Some(rerun) => protocol_sentence(runs, rerun, &rows),
            None => parting_of_branches(session, compared_run),
        },
        unrefuted_rule: None,
    }
}

fn of_option_change(repeated: &Session, change: &OptionResults) -> Option<String> {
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
    let renumbering = change
        .renumbering_leader
        .map(|leader| wording::plain(repeated, &tr!("repeat-followed-leader", node = language().who(leader))));
    let describe = |difference| describe_difference([original, repeated], [String::new(), opening.clone()], difference);
    let outcome = match change.difference {
        Some(Difference::Peculiarity(_, Peculiarity::PreVoteRounds)) => {
            is_compared.then(|| label!("option-only-pre-votes"))
        }
        None if change.parting.is_some() => None,
        None | Some(Difference::Peculiarity(..)) => {
            is_compared.then(|| label!("option-same-result", options = options_name))
        }
        Some(difference) => Some(describe(difference)),
    };
    join([outcome, change.parting.map(Difference::Deviation).map(describe), renumbering])
}

/// Marks the event that goes differently without a rule, and says so if that has done no harm yet.
fn of_rule_trial(session: &Session, trial: &RuleTrial) -> Differences {
    let protocol = wording::words(session).protocol;
    let is_at_difference = trial.is_at_difference(session);
    let standard_decision = is_at_difference.then(|| {
        let Some(Refusal { node, rule, .. }) = trial.refusal else { return label!("trial-differs") };
        let label_id = match rule {
            Rule::RefuseOldTerm | Rule::CheckPrev => "trial-rejected",
            Rule::CountOwnTerm | Rule::OwnEpoch => "trial-withheld-commit",
            _ => "trial-refused-vote",
        };
        wording::plain(session, &tr!(label_id, protocol, node))
    });
    let is_earlier = is_at_difference && trial.position < trial.original.position();
    let is_safe = session.sim().violations().is_empty() && session.position() >= trial.position;
    Differences {
        table: None,
        sentence: join([
            is_earlier.then(|| label!("trial-earlier")),
            standard_decision,
            is_safe.then(|| label!("trial-safe-so-far")),
        ]),
        unrefuted_rule: is_safe.then_some(trial.rule),
    }
}

pub fn differences(run: RunContext<'_>) -> Differences {
    if let Some((session, compared_run)) = compared_runs(run) {
        return of_comparison(session, compared_run);
    }
    // The sentence on an option tells of the whole run, and so of its future.
    match run.session.zip(run.toolbar.option_change.as_deref()) {
        Some((session, change)) if run.view_state.live_question.is_none() && !run.hides_predictions() => {
            match &change.kind {
                ChangeKind::Options(results) => {
                    Differences { sentence: of_option_change(session, results), ..Differences::default() }
                }
                ChangeKind::Rule(trial) => of_rule_trial(session, trial),
            }
        }
        _ => Differences::default(),
    }
}
