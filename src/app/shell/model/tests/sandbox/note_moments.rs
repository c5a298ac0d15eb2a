//! A note belongs to the moment and the branch at which it was written.

use super::Sandbox;
use crate::app::panels::branches::model::origin;
use crate::app::panels::share::model::run_files::RunFile;
use crate::app::panels::share::model::targets::{Sharing, TARGET_FIELD};
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::slide::Slide;
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::effect::{Effect, NoteEdit};
use crate::app::stage::run::model::lesson_player::LessonMsg;
use crate::app::stage::run::model::view_state::Overlay;
use crate::raft::Family;
use crate::scenario::Run;
use crate::sim::Command;

const QUESTION: &str = "Who leads next?";

impl Sandbox {
    fn with_question() -> Self {
        let mut sandbox = Self::elected(Family::Classic);
        sandbox.click("Crash, 1");
        sandbox.type_note(QUESTION);
        sandbox
    }

    pub(super) fn sharing(&mut self) -> Sharing {
        self.visit.send(Effect::Show(Overlay::Share));
        self.visit.page.sharing().unwrap()
    }

    fn shared_run(&mut self) -> Run {
        Run::from_link(&self.sharing().route.fragment).unwrap().unwrap()
    }
}

#[test]
fn after_the_answer_share_offers_the_link_that_the_class_scanned() {
    let mut lecturer = Sandbox::with_question();
    let answer = lecturer.sharing().note.answers.unwrap().options.last().unwrap().ending;
    lecturer.visit.send(Effect::EditNote(NoteEdit::Ending(answer)));
    lecturer.visit.send(Effect::AskLive);
    let scanned = lecturer.visit.page.context().live_route().unwrap().clone();
    let position = lecturer.session().position();
    lecturer.visit.send(Effect::Lesson(LessonMsg::Answer(None)));
    lecturer.watch();
    assert!(lecturer.session().leader().is_some());
    for _ in 0..2 {
        let sharing = lecturer.sharing();
        assert_eq!(sharing.route, scanned);
        assert_eq!(sharing.target_label(sharing.target()), "the note");
        assert!(
            sharing.note.distant.unwrap().text.ends_with(&format!("(event {position}), and the link opens there."))
        );
        assert!(lecturer.session().run_with_note().chapters.is_empty());
        assert_ne!(Slide::of(&lecturer.visit.page).unwrap().text.headline, QUESTION);
        let file = Run::from_json(&RunFile::Scenario.texts(lecturer.session())[0]).unwrap();
        assert_eq!((file.position, file.chapters[0].position), (position, position));
        lecturer.visit.reload();
    }
}

#[test]
fn one_press_returns_to_the_note_and_another_moves_it() {
    let mut author = Sandbox::with_question();
    let position = author.session().position();
    author.click("Add node, Force timeout, 3, Deliver all");
    let later_position = author.session().position();
    author.type_note("Who leads next, and why?");
    assert_eq!(author.shared_run().position, position);

    author.visit.send(Effect::GoToNote);
    assert_eq!((author.session().position(), author.sharing().note.distant), (position, None));
    author.go_to(later_position);
    author.visit.send(Effect::MoveNote);
    assert_eq!((author.shared_run().chapters[0].position, author.sharing().note.distant), (later_position, None));
}

#[test]
fn a_note_stays_in_its_branch_and_out_of_a_link_to_the_start() {
    let mut author = Sandbox::with_question();
    let noted_run = author.shared_run();
    author.go_to(noted_run.position - 1);
    author.click("Crash, 2");
    assert_eq!(author.session().position(), noted_run.position);
    assert!(author.sharing().note.distant.unwrap().text.contains("in the branch"));
    assert_eq!(author.shared_run(), noted_run);

    author.visit.send(PageMsg::SetField(TARGET_FIELD.into(), "1".into()));
    let start = Run::from_link(&author.visit.page.sharing().unwrap().route.fragment).unwrap().unwrap();
    assert_eq!((start.position, start.chapters.len()), (0, 0));
}

#[test]
fn a_note_whose_moment_was_undone_is_in_no_link_until_that_returns() {
    let mut author = Sandbox::with_question();
    let noted_run = author.shared_run();
    author.click("Undo, Crash, 2");
    assert_eq!(author.session().position(), noted_run.position);
    let sharing = author.sharing();
    assert_eq!((sharing.note.fields.text.as_str(), sharing.note.distant.unwrap().is_reachable), (QUESTION, false));
    assert!(author.shared_run().chapters.is_empty());

    author.visit.send(Effect::Branches(BranchMsg::Undo));
    author.click("Crash, 1");
    assert_eq!(author.shared_run(), noted_run);
}

#[test]
fn a_branch_is_described_by_its_move_and_not_by_the_messages_that_this_drops() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.click("Write");
    let position = sandbox.session().position();
    sandbox.click("Deliver all");
    sandbox.go_to(position);
    sandbox.click("Partition, 1, Split");
    let (session, branch) = (sandbox.session(), sandbox.session().branch());
    assert!(matches!(session.fork_of(branch).unwrap().command, Command::Drop { .. }));
    assert!(origin(session, &session.branches()[1]).unwrap().contains("cut off"));
}
