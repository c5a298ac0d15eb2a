//! A link with a note or a question opens without the sandbox's tools, until its reader asks for them.

use super::*;
use crate::app::panels::protocol_view::model::workspace::Arrangement;
use crate::app::shell::model::places::Place;
use crate::app::shell::model::tests::tab::BrowserTab;
use crate::app::stage::chapter::model::card::title;
use crate::app::stage::run::model::lesson_player::LessonMsg;
use crate::app::stage::run::model::protocol_view::Pane;
use crate::app::stage::run::model::view_state::ViewMsg;
use crate::scenario::Chapter;

const ELECTION: &str = "Force timeout, 1, Deliver all";
const NOTE: &str = "A majority is enough.";

/// The fragment of a link to the run of these clicks, with a text at a position or else at its end.
fn link(clicks: &str, text: &str, position: Option<u64>) -> String {
    let mut author = Sandbox::new(Family::Classic);
    author.click(clicks);
    author.go_to(position.unwrap_or_else(|| author.session().position()));
    let mut run = author.session().run();
    run.chapters.extend((!text.is_empty()).then(|| Chapter {
        position: run.position,
        text: text.into(),
        ..Chapter::default()
    }));
    format!("#{}", run.to_link().trim_start_matches('#'))
}

fn has_tools(tab: &BrowserTab) -> bool {
    let has_options = tab.page().source().controls().has_playback_options;
    assert_eq!(has_options, !tab.page().context().is_for_reader());
    has_options
}

fn has_table(tab: &BrowserTab) -> bool {
    tab.page().source().arrangement((85.0, 40.0)) == Arrangement::Simple(Some(Pane::State))
}

#[test]
fn only_a_link_with_a_text_in_the_simple_view_of_the_full_page_opens_for_reading() {
    let noted = link(ELECTION, NOTE, None);
    let reader = BrowserTab::open(&noted);
    assert!(!has_tools(&reader) && reader.page().source().steps().is_none() && reader.page().hint().is_none());
    assert!(has_tools(&BrowserTab::open(&link(ELECTION, "", None))));
    for query in ["?view=protocol", "?view=simple", "?embed", "?projector", "?node=2", "?goal=commit"] {
        assert!(has_tools(&BrowserTab::open(&format!("{query}{noted}"))), "{query}");
    }
}

#[test]
fn the_tools_open_at_the_same_moment_and_a_reload_changes_neither_layout() {
    let mut tab = BrowserTab::open(&link(ELECTION, NOTE, None));
    tab.send(Effect::Playback(PlaybackMsg::Back { is_event: false }));
    let moment = tab.moment();
    tab.reload();
    assert!(!has_tools(&tab));
    tab.send(Effect::View(ViewMsg::OpenTools));
    assert!(has_tools(&tab));
    tab.reload();
    assert!(has_tools(&tab));
    assert_eq!(tab.moment(), moment);

    tab.send(Effect::BackToQuestion);
    assert!(!has_tools(&BrowserTab::open(&tab.shared())), "the next reader starts without them");
}

#[test]
fn an_edit_or_the_sandbox_tab_brings_the_tools_but_inspecting_or_a_lesson_does_not() {
    let noted = link(ELECTION, NOTE, None);
    let mut tab = BrowserTab::open(&noted);
    tab.send(Effect::View(ViewMsg::Select(Some(Selected::Node(ReplicaId(1))))));
    assert!(!has_tools(&tab) && tab.page().view_state.has_selection());
    tab.follow("?lesson=who-leads");
    tab.back();
    assert!(!has_tools(&tab));
    tab.go(Place::Sandbox);
    assert!(has_tools(&tab));

    let mut tab = BrowserTab::open(&noted);
    tab.crash(1);
    assert!(has_tools(&tab));
    tab.reload();
    assert!(has_tools(&tab));
}

#[test]
fn a_question_gets_the_playback_buttons_with_its_answer() {
    let mut tab = BrowserTab::open(&link(ELECTION, "Who wins?", Some(1)));
    assert!(tab.page().context().withholds_controls());
    tab.play(Effect::Lesson(LessonMsg::Answer(None)));
    let context = tab.page().context();
    assert!(context.is_at_question_ending() && !context.withholds_controls() && !has_tools(&tab));
}

#[test]
fn the_table_is_there_from_the_start_if_the_run_ever_has_an_entry() {
    let mut without_entries = BrowserTab::open(&link(ELECTION, NOTE, None));
    assert!(!has_table(&without_entries));
    without_entries.send(Effect::View(ViewMsg::OpenTools));
    assert!(has_table(&without_entries));

    let with_write = format!("{ELECTION}, Write");
    assert!(has_table(&BrowserTab::open(&link(&with_write, NOTE, Some(1)))), "the entry lies ahead");
    let mut tab = BrowserTab::open(&link(&with_write, NOTE, None));
    tab.send(Effect::Playback(PlaybackMsg::GoToStep(0)));
    assert!(has_table(&tab));
}

#[test]
fn a_note_is_shown_only_at_its_own_moment() {
    let mut tab = BrowserTab::open(&link(ELECTION, NOTE, None));
    let shows_note = |tab: &BrowserTab| {
        let page = tab.page();
        page.source().caption().is_some_and(|caption| caption.text == NOTE)
            || title(page.context(), page.session().unwrap()) == NOTE
    };
    assert!(shows_note(&tab));
    tab.send(Effect::WatchFromStart);
    while tab.page().is_moving() {
        assert!(!shows_note(&tab));
        tab.send(PageMsg::Tick(250.0));
    }
    assert!(shows_note(&tab));
}
