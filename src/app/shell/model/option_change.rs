//! Repeats the current run with one option changed. A further change starts from the same original, so that the note
//! compares with that run, and *Back to the original run* takes all changes back.

use super::page::Page;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::view::options::{RunOption, differing_options};
use crate::app::stage::run::model::option_change::OptionChange;
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::text::Notice;
use std::rc::Rc;

/// After a reload, the address has only one branch of the original, so the saved run is preferred.
pub(super) fn return_to_original(page: &mut Page, environment: &mut dyn PageEnvironment) {
    let Some(change) = page.toolbar.option_change.clone() else { return };
    if !change.is_linked {
        return page.open(RunsMsg::Back, environment);
    }
    let mut saved_runs = page.runs.saved(environment).into_iter();
    let msg = match saved_runs.find(|saved| saved.run.as_ref().is_some_and(|run| change.has_original(run))) {
        Some(saved) => RunsMsg::OpenSaved(saved.id),
        None => RunsMsg::OpenText(change.rerun.original().run().to_link()),
    };
    page.open(msg, environment);
}

pub(super) fn toggle_option(page: &mut Page, option: RunOption, environment: &mut dyn PageEnvironment) {
    let Some(session) = page.session().filter(|_| page.context().is_sandbox()) else { return };
    let settings = option.toggled_in(session.base());
    let earlier_change = page.toolbar.option_change.clone();
    let (original, moment) = match &earlier_change {
        Some(change) => (change.rerun.original(), change.rerun.original_moment(session)),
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
