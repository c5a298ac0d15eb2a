//! Repeats the current run with one option changed, and says how the result differs.

use super::page::Page;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::view::options::RunOption;
use crate::app::common::view::wording;
use crate::app::stage::narration::view::headline::headline;
use crate::app::stage::run::model::repetition::repeated_session;
use crate::session::Session;
use crate::text::{Notice, Sentence};
use crate::{label, tr};

fn describe_leader(session: &Session) -> Sentence {
    let Some((leader, term)) = session.leader() else { return tr!("headline-no-leader") };
    tr!("headline-leads", leader = wording::language().who(leader), term = wording::phrases(session).term(term))
        .capital()
}

/// The first respect in which two runs differ: their headlines, or else their leaders.
fn describe_difference(original: &Session, repeated: &Session, option: RunOption) -> String {
    let results = |session: &Session| {
        [headline(session).text, describe_leader(session)].map(|text| wording::plain(session, &text))
    };
    let difference = results(original).into_iter().zip(results(repeated)).find(|(old, new)| old != new);
    let was_on = option.is_on(&original.base().protocol);
    match difference {
        Some((result, _)) if was_on => label!("option-result-with", option = option.name(), result = result),
        Some((result, _)) => label!("option-result-without", option = option.name(), result = result),
        None => label!("option-same-result", option = option.name()),
    }
}

pub(super) fn toggle_option(page: &mut Page, option: RunOption, environment: &mut dyn PageEnvironment) {
    let Some(original) = page.context().session.filter(|_| page.context().is_sandbox()) else { return };
    let (repeated, failure) = match repeated_session(original, option.toggled_in(original.base())) {
        Ok(repetition) => repetition,
        Err(error) => return page.notice = Some(Notice::CannotOpen(error.into())),
    };
    let difference = (original.position() > 0).then(|| describe_difference(original, &repeated, option));
    page.begin_run(repeated.run(), environment);
    page.notice.take_if(|notice| *notice == Notice::Replaced);
    page.toolbar.option_change =
        difference.map(|difference| [Some(difference), failure].into_iter().flatten().collect());
}
