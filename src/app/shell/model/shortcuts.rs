//! Keyboard commands whose meaning depends on what the page is showing.

use super::message::PageMsg;
use super::page::Page;
use super::places::{NavigationMsg, Place};
use crate::app::common::model::next_step::NextStep;
use crate::app::common::model::preferences::Preference;
use crate::app::common::model::route::{Screen, Subject};
use crate::app::panels::documents::model::history::Direction;
use crate::app::places::check_logs::model::state::CheckLogsMsg;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::lesson_player::LessonMsg;
use crate::app::stage::run::model::toolbar::ToolbarMsg;
use crate::app::stage::run::model::view_state::{Overlay, ViewMsg};
use crate::lesson::{Course, LessonStart, Stage, StudentResponse};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shortcut {
    /// Page Down (true) or Page Up.
    Page(bool),
    /// A digit key as an index: the key 1 is `Digit(0)`.
    Digit(usize),
    Escape,
}

/// A key press, by its general meaning. [`key_message`] decides what it does at the moment.
#[derive(Clone, Copy, Debug)]
pub enum Key {
    Playback(PlaybackMsg),
    Help,
    Enter,
    /// Hides or shows the prose in presentation mode.
    ToggleProse,
    /// Undo or redo, and whether the focus is in the editor of a document.
    UndoOrRedo(Direction, bool),
    Shortcut(Shortcut),
}

/// Whether a screen hides the run or the log, which then gets no keys.
fn is_run_covered(page: &Page) -> bool {
    page.screen().is_some_and(|screen| screen != Screen::LogReplay)
}

/// The message that a key sends at this moment, if any.
pub fn key_message(page: &Page, key: Key) -> Option<PageMsg> {
    let (screen, is_picking_nodes) = (page.screen(), page.toolbar.tool().is_some() && !is_run_covered(page));
    let has_toolbar_hint =
        !is_run_covered(page) && !page.view_state.has_selection() && page.context().toolbar_hint().is_some();
    Some(match key {
        _ if page.current_place() == Place::Practice => return None,
        Key::Help => Effect::Toggle(Overlay::Screen(Screen::Help)).into(),
        Key::Playback(PlaybackMsg::Step { .. }) if page.context().hides_transport() => {
            shortcut(page, Shortcut::Page(true))?
        }
        Key::Playback(PlaybackMsg::Back { .. }) if page.context().hides_transport() => {
            shortcut(page, Shortcut::Page(false))?
        }
        Key::Playback(msg) if !is_run_covered(page) => Effect::Playback(msg).into(),
        Key::UndoOrRedo(direction, is_in_editor) if matches!(screen, None | Some(Screen::StateEditor)) => {
            PageMsg::UndoOrRedo(direction, is_in_editor)
        }
        Key::ToggleProse if page.preferences.is_presenting && !is_run_covered(page) => Effect::ToggleProse.into(),
        Key::Enter if is_picking_nodes => Effect::Toolbar(ToolbarMsg::Split).into(),
        // A digit moves the focus to a node, as it does without a tool.
        Key::Shortcut(Shortcut::Digit(_)) if is_picking_nodes => return None,
        Key::Shortcut(Shortcut::Escape)
            if matches!(page.view_state.overlay(), Overlay::Why | Overlay::NextLeader) && !is_picking_nodes =>
        {
            Effect::Toggle(page.view_state.overlay()).into()
        }
        Key::Shortcut(Shortcut::Escape) if has_toolbar_hint => Effect::Toolbar(ToolbarMsg::Dismiss).into(),
        // The report stays available in *Check logs*.
        Key::Shortcut(Shortcut::Escape) if screen == Some(Screen::LogReport) && page.import_percent.is_none() => {
            PageMsg::Navigate(NavigationMsg::Show(None))
        }
        Key::Shortcut(key) => shortcut(page, key)?,
        Key::Playback(_) | Key::UndoOrRedo(..) | Key::Enter | Key::ToggleProse => return None,
    })
}

/// What Page Up, Page Down, a digit or Escape does, apart from the special cases in [`key_message`]. The page keys,
/// which a presenter's clicker sends, move by a chapter if there are chapters, and otherwise by a step.
#[must_use]
pub fn shortcut(page: &Page, shortcut: Shortcut) -> Option<PageMsg> {
    Some(match shortcut {
        Shortcut::Page(_) | Shortcut::Digit(_) if is_run_covered(page) => return None,
        Shortcut::Page(true) if page.context().live_route().is_some() => Effect::Lesson(LessonMsg::Answer(None)).into(),
        Shortcut::Page(false) if page.context().live_route().is_some() => Effect::ShowLiveCode(true).into(),
        Shortcut::Page(is_next) if page.context().scenario_chapter_index().is_some() => {
            Effect::Playback(page.context().adjacent_chapter_msg(is_next)?).into()
        }
        // Page Down does nothing at the end of a walkthrough.
        Shortcut::Page(true)
            if !page.playback.is_active()
                && page.lesson_player.unfinished_passage().is_none()
                && page
                    .lesson_player
                    .course()
                    .is_some_and(|course| course.walkthrough().is_some() && course.is_at_end()) =>
        {
            return None;
        }
        Shortcut::Page(is_next) if page.lesson_player.course().is_some() => {
            Effect::Lesson(if is_next { LessonMsg::Next } else { LessonMsg::Back }).into()
        }
        // A lecturer who has acted on the run returns to the lecture with the clicker.
        Shortcut::Page(_)
            if page.preferences.is_presenting
                && page
                    .lesson_player
                    .latest()
                    .is_some_and(|course| course.walkthrough().is_some() && !course.is_at_end()) =>
        {
            Effect::Lesson(LessonMsg::Resume).into()
        }
        Shortcut::Page(true) => Effect::Playback(PlaybackMsg::Step { is_event: false }).into(),
        Shortcut::Page(false) => Effect::Playback(PlaybackMsg::Back { is_event: false }).into(),
        Shortcut::Digit(index) => Effect::Lesson(numbered_answer(page, index)?).into(),
        // Escape leaves the first of these that applies: a running import, a log's replay, its report, the selection,
        // a live question or presentation mode (if no panel is open), and the open panel.
        Shortcut::Escape if page.import_percent.is_some() => PageMsg::CheckLogs(CheckLogsMsg::Cancel),
        Shortcut::Escape if page.imported_logs.as_ref().is_some_and(|logs| !logs.shows_report) => {
            PageMsg::CheckLogs(CheckLogsMsg::Report)
        }
        Shortcut::Escape if page.imported_logs.is_some() => PageMsg::CheckLogs(CheckLogsMsg::Close),
        Shortcut::Escape if page.view_state.has_selection() => Effect::View(ViewMsg::Select(None)).into(),
        Shortcut::Escape if page.view_state.overlay() == Overlay::None && page.context().live_route().is_some() => {
            Effect::CloseLiveQuestion.into()
        }
        Shortcut::Escape if page.view_state.overlay() == Overlay::None && page.preferences.is_presenting => {
            PageMsg::SetPreference(Preference::Presentation(false))
        }
        Shortcut::Escape => Effect::Toggle(page.view_state.overlay()).into(),
    })
}

/// Whether the key is Page Up at the very start of a lesson.
pub fn leads_to_previous_lesson(page: &Page, key: Key) -> bool {
    // `Told` is the stage of a chapter before its question is answered. A passage is a text that appears one sentence
    // at a time.
    let is_at_start =
        |course: &Course| (course.chapter_index(), course.stage()) == (0, Stage::Told) && !course.is_at_follow_up();
    matches!(key, Key::Shortcut(Shortcut::Page(false)))
        && !is_run_covered(page)
        && page.current_place() == Place::Lessons
        && page.lesson_player.lesson().is_some_and(is_at_start)
        && page.lesson_player.passage().is_none_or(|passage| passage.index == 0)
}

/// The adjacent lesson to which Page Down leads from the end of a lesson, or Page Up from its start.
pub fn adjacent_lesson(page: &Page, key: Key) -> Option<Subject> {
    let course =
        page.lesson_player.lesson().filter(|_| !is_run_covered(page) && page.current_place() == Place::Lessons)?;
    let passage = page.lesson_player.passage();
    let (lesson_name, chapter) = match key {
        Key::Shortcut(Shortcut::Page(true))
            if course.is_over() && !page.playback.is_active() && passage.is_none_or(|passage| passage.is_finished) =>
        {
            match NextStep::after(course)? {
                NextStep::Lesson(lesson_name) => (lesson_name, 0),
                NextStep::PlayNode | NextStep::PathEnd => return None,
            }
        }
        _ if leads_to_previous_lesson(page, key) => {
            let previous_lesson = page.lesson_tracker.lessons.iter().find(|lesson| lesson.next == course.name())?;
            (previous_lesson.name.clone(), previous_lesson.step_count().checked_sub(1)?)
        }
        _ => return None,
    };
    Some(Subject::chapter(&lesson_name, LessonStart { chapter, variant: 0, ..course.start() }))
}

/// Answers the open question with the node or the choice at `index`, for a digit key.
fn numbered_answer(page: &Page, index: usize) -> Option<LessonMsg> {
    match page
        .lesson_player
        .course()
        .filter(|course| course.has_question() && page.lesson_player.unfinished_passage().is_none())
    {
        Some(course) if course.is_about_nodes() => {
            Some(LessonMsg::Guess(StudentResponse::Node(page.scene.as_ref()?.nodes.get(index)?.id)))
        }
        Some(course) => {
            (index < course.words().choices.len()).then_some(LessonMsg::Guess(StudentResponse::Choice(index)))
        }
        None => (index < page.context().question()?.choices.len()).then_some(LessonMsg::Answer(Some(index))),
    }
}
