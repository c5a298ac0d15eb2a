//! Repeats the current run with one option changed. A further change starts from the same original, so that the note
//! compares with that run, and *Back to the original run* takes all changes back.

use super::page::Page;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::view::options::{RunOption, differing_options};
use crate::app::stage::run::model::option_change::OptionChange;
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::text::Notice;
use std::rc::Rc;

pub(super) fn toggle_option(page: &mut Page, option: RunOption, environment: &mut dyn PageEnvironment) {
    let Some(session) = page.session().filter(|_| page.context().is_sandbox()) else { return };
    let settings = option.toggled_in(session.base());
    let earlier_change = page.toolbar.option_change.clone().filter(|change| !change.is_linked);
    let (original, moment) = match &earlier_change {
        Some(change) => (change.rerun.original(), change.rerun.original_moment(session)),
        None => (session, (session.position(), session.playhead_us())),
    };
    if differing_options(original.base(), &settings).is_empty() {
        return page.open(RunsMsg::Back, environment);
    }
    let has_moves = original.length() > 0;
    let (change, run) = match OptionChange::repeat(original, settings, moment) {
        Ok(repetition) => repetition,
        Err(error) => return page.notice = Some(Notice::CannotOpen(error.into())),
    };
    if earlier_change.is_some() {
        page.open(RunsMsg::Back, environment);
    }
    page.begin_run(run, environment);
    page.notice.take_if(|notice| *notice == Notice::Replaced);
    page.toolbar.option_change = has_moves.then(|| Rc::new(change));
}
