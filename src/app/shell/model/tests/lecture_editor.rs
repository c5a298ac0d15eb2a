//! The editor numbers and edits the steps of a walkthrough as they play.

use super::lessons::LESSONS;
use super::tab::{BrowserTab, run_link};
use crate::app::panels::documents::model::history::Direction;
use crate::app::panels::documents::model::state::DocumentMsg;
use crate::app::panels::walkthrough::model::chapters::{ChapterMsg, played_step_count};
use crate::app::panels::walkthrough::model::editor::AuthorMsg;
use crate::app::panels::walkthrough::model::lessons::includable_lessons;
use crate::app::shell::model::message::PageMsg;
use crate::lesson::Course;
use crate::lesson::walkthrough::{STEPS_MAX, Step, Walkthrough};

fn chapters(first: u16, last: u16) -> Step {
    Step { chapters: Some([first, last]), ..Step::of_lesson("who-leads") }
}

fn moment() -> Step {
    Step { link: run_link(7), ..Step::default() }
}

/// Plays a walkthrough at the step with this number, and opens the editor there.
fn edit(steps: Vec<Step>, number: usize) -> BrowserTab {
    let link = Walkthrough::new("Lecture".into(), steps).link().unwrap();
    let mut tab = BrowserTab::open(&format!("?step={number}#{link}"));
    tab.send(PageMsg::Walkthrough(AuthorMsg::Open));
    tab
}

fn ranges(tab: &BrowserTab) -> Vec<Option<[u16; 2]>> {
    tab.page().author.draft.steps.iter().map(|step| step.chapters).collect()
}

#[test]
fn the_editor_counts_the_steps_of_each_part_as_the_agenda_does() {
    let lessons = includable_lessons(&LESSONS).map(|lesson| Step::of_lesson(&lesson.name));
    let others = [moment(), chapters(2, 3), chapters(4, 90), chapters(80, 90), Step::of_lesson("unknown")];
    let steps: Vec<_> = lessons.chain(others).collect();
    let course = Course::of_walkthrough(Walkthrough::new(String::new(), steps.clone()), &LESSONS).unwrap();
    let played: Vec<_> = course.agenda().map(|(steps, _)| steps.len()).collect();
    assert_eq!(steps.iter().map(|step| played_step_count(step, &LESSONS)).collect::<Vec<_>>(), played);
}

#[test]
fn one_chapter_of_an_included_lesson_is_deleted_and_restored() {
    let mut tab = edit(vec![moment(), chapters(2, 5)], 3);
    tab.reload();
    tab.send(PageMsg::IncludedChapter(ChapterMsg::Delete));
    assert_eq!(ranges(&tab), [None, Some([2, 2]), Some([4, 5])]);
    assert_eq!((tab.page().author.selected, tab.page().author.selected_chapter), (2, Some(4)));
    tab.send(PageMsg::Document(DocumentMsg::UndoOrRedo(Direction::Undo)));
    assert_eq!(ranges(&tab), [None, Some([2, 5])]);
}

#[test]
fn a_new_step_follows_the_selected_chapter_or_moment() {
    let mut tab = edit(vec![moment(), chapters(1, 4)], 1);
    tab.send(PageMsg::Walkthrough(AuthorMsg::Add));
    assert_eq!((ranges(&tab), tab.page().author.selected), (vec![None, None, Some([1, 4])], 1));
    tab.send(PageMsg::IncludedChapter(ChapterMsg::Select(2, 2)));
    tab.send(PageMsg::Walkthrough(AuthorMsg::Add));
    assert_eq!((ranges(&tab), tab.page().author.selected), (vec![None, None, Some([1, 2]), None, Some([3, 4])], 3));
}

#[test]
fn splitting_a_lesson_cannot_exceed_the_limit() {
    let steps = vec![chapters(1, 3); STEPS_MAX];
    for msg in [PageMsg::IncludedChapter(ChapterMsg::Delete), PageMsg::Walkthrough(AuthorMsg::Add)] {
        let mut tab = edit(steps.clone(), 2);
        tab.send(msg);
        assert_eq!((&tab.page().author.draft.steps, tab.page().notice.is_some()), (&steps, true));
    }
}
