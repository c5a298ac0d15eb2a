//! The text on screen depends on the moment, the view and the language, and not on the way there. The guide for
//! maintainers lists the few texts that are meant to pass.

use super::super::tab::BrowserTab;
use super::checks::{Check, Step, Verdict, named, require, require_equal};
use super::observation::{Shown, headline};
use crate::app::panels::protocol_view::model::contents::Widths;
use crate::app::shell::model::page::Page;
use crate::app::shell::model::picture::PanelContent;
use crate::app::stage::playback::model::player::LastPress;
use crate::app::stage::run::model::view_state::Overlay;

pub const WORD_CHECKS: &[Check] = named![a_fresh_page_has_the_same_words, a_definition_ends_with_its_headline];

/// The sentence below the headline, the callout, and what the panels say.
fn details(page: &Page) -> [String; 7] {
    let source = page.source();
    let content = PanelContent::of(page, (85.0, 40.0), Widths::default());
    let panel = match page.view_state.overlay() {
        Overlay::NextLeader => format!("{:?}", page.panels.why.next_leaders()),
        _ => String::new(),
    };
    let contents = content.contents;
    [
        content.narration.line().plain(&[]),
        format!("{:?}", page.callout),
        format!("{:?}", source.differences()),
        format!("{:?}", contents.table),
        format!("{:?}", (contents.inspection, contents.rules)),
        format!("{:?}", (contents.next_events, contents.previews)),
        panel,
    ]
}

/// Everything besides the moment that the words may depend on.
fn view(page: &Page) -> impl PartialEq + use<> {
    let (view_state, run) = (&page.view_state, page.context());
    let selection = (view_state.selected, view_state.inspected_event(), page.schedule_at_us);
    let question = (run.shown_question().is_some(), run.is_at_question_ending(), run.is_for_reader());
    let arrangement = (view_state.is_protocol_view, page.protocol_view.pane, view_state.overlay());
    (arrangement, view_state.viewpoint, selection, question, run.has_comparison(), page.preferences)
}

fn a_fresh_page_has_the_same_words(step: &Step<'_>) -> Verdict {
    let (tab, page) = (step.visitor.browser_tab(), step.visitor.page());
    if step.after.shown.is_none() || page.playback.is_active() || page.is_moving() {
        return Ok(());
    }
    let fresh_tab = BrowserTab::with(tab.storage.copy(), tab.address());
    let fresh = fresh_tab.page();
    let moment = |page| Shown::of(page).map(|shown| (shown.is_election, shown.moment));
    if moment(fresh) != moment(page) || view(fresh) != view(page) || fresh.is_moving() {
        return Ok(());
    }
    require_equal(&headline(fresh), &headline(page))?;
    if page.playback.last_press != LastPress::Other && !page.view_state.is_protocol_view {
        return Ok(());
    }
    details(fresh).iter().zip(&details(page)).try_for_each(|(expected, actual)| require_equal(expected, actual))
}

fn a_definition_ends_with_its_headline(step: &Step<'_>) -> Verdict {
    if !step.before.has_definition || step.before.headline == step.after.headline {
        return Ok(());
    }
    require(!step.after.has_definition, || format!("it stands under {:?}", step.after.headline))
}
