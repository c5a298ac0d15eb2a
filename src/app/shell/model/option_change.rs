//! Repeats the current run with one option changed, or without a rule. A further option starts from the same original, so
//! that the note compares with that run, and *Back to the original run* reverts all of them.

use super::page::Page;
use super::places::NavigationMsg;
use super::worker::jobs;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::model::route::Screen;
use crate::app::common::view::options::{RunOption, differing_options};
use crate::app::places::what_if::model::proposal::Proposal;
use crate::app::places::what_if::model::state::WhatIfMsg;
use crate::app::stage::run::model::option_change::OptionChange;
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::app::stage::saved_runs::model::election_note::with_kept_note;
use crate::decision::Refusal;
use crate::raft::Rule;
use crate::text::Notice;
use std::rc::Rc;

/// After a reload, the address has only one branch of the original, so the saved run is preferred.
pub(super) fn return_to_original(page: &mut Page, environment: &mut dyn PageEnvironment) {
    let Some(change) = page.toolbar.option_change.clone() else { return };
    if change.is_from_election || page.runs.election().is_some() {
        let original = change.original().clone();
        let original = if change.is_linked { with_kept_note(original, environment) } else { original };
        return page.replace_with_election(original, environment);
    }
    if !change.is_linked {
        return page.open(RunsMsg::Back, environment);
    }
    let mut saved_runs = page.runs.saved(environment).into_iter();
    let msg = match saved_runs.find(|saved| saved.run.as_ref().is_some_and(|run| change.has_original(run))) {
        Some(saved) => RunsMsg::OpenSaved(saved.id),
        None => RunsMsg::OpenText(change.original().run().to_link()),
    };
    page.open(msg, environment);
}

pub(super) fn toggle_option(page: &mut Page, option: RunOption, environment: &mut dyn PageEnvironment) {
    let Some(session) = page.session().filter(|_| page.context().is_sandbox()) else { return };
    let settings = option.toggled_in(session.base());
    let earlier_change = page.toolbar.option_change.clone().filter(|change| change.results().is_some());
    let (original, moment) = match earlier_change.as_deref().and_then(OptionChange::results) {
        Some(results) => (results.rerun.original(), results.rerun.original_moment(session)),
        None => (session, (session.position(), session.playhead_us())),
    };
    if differing_options(original.base(), &settings).is_empty() {
        return return_to_original(page, environment);
    }
    let has_moves = original.length() > 0;
    let (change, run) = match OptionChange::repeat(original, settings, moment) {
        Ok(repetition) => repetition,
        Err(error) => return page.notice = Some(Notice::CannotOpen(error.into())),
    };
    let is_linked = earlier_change.as_ref().is_some_and(|change| change.is_linked);
    if earlier_change.is_some() && !is_linked {
        page.open(RunsMsg::Back, environment);
    }
    page.begin_run(run, environment);
    page.notice.take_if(|notice| *notice == Notice::Replaced);
    page.toolbar.option_change = has_moves.then(|| Rc::new(OptionChange { is_linked, ..change }));
}

pub(super) fn try_without_rule(page: &mut Page, refusal: Refusal, environment: &mut dyn PageEnvironment) {
    let repetition =
        page.session().and_then(|session| OptionChange::without_rule(session, refusal.rule, refusal.position));
    let Some((change, session)) = repetition else { return };
    let is_from_election = page.runs.election().is_some();
    if is_from_election {
        page.replace_with_election(session, environment);
    } else {
        page.begin_run(session.run(), environment);
        page.notice.take_if(|notice| *notice == Notice::Replaced);
    }
    page.toolbar.option_change = Some(Rc::new(OptionChange { is_from_election, ..change }));
}

pub(super) fn show_counterexample(page: &mut Page, rule: Rule, environment: &mut dyn PageEnvironment) {
    page.navigate(NavigationMsg::Show(Some(Screen::WhatIf)), environment);
    let proposal = Proposal { change: rule.into(), ..Proposal::default() };
    for msg in [WhatIfMsg::Choose(proposal), WhatIfMsg::FindCounterexample] {
        jobs::update_what_if(page, msg, environment);
    }
}
