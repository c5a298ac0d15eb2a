//! A note in a link is a caption beside the unchanged picture. Only a question hides what is on screen.

use super::*;
use crate::app::panels::protocol_view::model::contents::Widths;
use crate::app::shell::model::slide::Slide;
use crate::app::stage::run::model::effect::NoteEdit;
use crate::app::stage::run::model::lesson_player::LessonMsg;
use crate::app::stage::run::model::protocol_view::Pane;
use crate::app::stage::run::model::view_state::Overlay;
use crate::scenario::Chapter;
use crate::session::NOTE_CHARS_MAX;

const STALE_READ: &str =
    "Write, Deliver all, Partition, 1, Split, Force timeout, 3, Deliver all, Write, 3, Deliver all, Read, 1";
const NOTE: &str = "A cut-off leader cannot know that it has been replaced.";

impl Sandbox {
    pub(super) fn type_note(&mut self, text: &str) {
        self.visit.send(Effect::Show(Overlay::Share));
        self.visit.send(Effect::EditNote(NoteEdit::Text(text.to_owned())));
    }

    fn recipient(&mut self, text: &str) -> Self {
        self.type_note(text);
        Self::linked(&Run::from_link(&self.visit.page.sharing().unwrap().route.fragment).unwrap().unwrap())
    }

    fn caption(&self) -> Option<String> {
        self.visit.page.source().caption().map(|caption| caption.text)
    }
}

#[test]
fn a_note_leaves_the_picture_the_headline_and_the_steps_as_they_are() {
    let mut sender = Sandbox::elected(Family::Classic);
    sender.click(STALE_READ);
    let (plain, noted) = (sender.recipient(""), sender.recipient(NOTE));
    assert_eq!((plain.caption(), noted.caption()), (None, Some(NOTE.to_owned())));
    let screen = |sandbox: &Sandbox| {
        (sandbox.visit.page.scene.clone(), sandbox.headline(), sandbox.receipt(), sandbox.step_names())
    };
    assert_eq!(screen(&noted), screen(&plain));
    let context = noted.visit.page.context();
    assert!(context.can_watch() && !context.has_open_question());
    assert_eq!(context.question_ending_ahead(), None, "no result follows");

    let slide = Slide::of(&sender.visit.page).unwrap();
    assert_eq!((slide.text.headline.as_str(), slide.text.body.as_str()), (NOTE, "The read waits."));
    assert!(slide.request_receipt.is_some());

    let asked = sender.recipient("Does the read return?");
    assert!(asked.caption().is_none() && asked.visit.page.source().request_receipt().is_none());
}

#[test]
fn a_note_reveals_nothing_of_the_future_until_its_result_is_played() {
    let mut sender = Sandbox::elected(Family::Classic);
    sender.click("Crash, 1");
    let moment = sender.session().position();
    sender.click("Force timeout, 4, Deliver all");
    sender.go_to(moment);
    let mut recipient = sender.recipient("Predict the winner.");
    let shows_winner = |sandbox: &Sandbox| {
        let timeline = sandbox.visit.page.source().timeline().unwrap();
        sandbox.step_names().iter().any(|name| name.contains("Node 4")) || timeline.leaders.periods.len() > 1
    };
    assert!(shows_winner(&sender) && !shows_winner(&recipient));
    recipient.visit.send(Effect::WatchFromStart);
    assert!(!shows_winner(&recipient) && recipient.caption().is_none());
    recipient.watch();
    assert!(!shows_winner(&recipient) && recipient.caption().is_some());

    recipient.visit.send(Effect::Lesson(LessonMsg::Answer(None)));
    recipient.watch();
    assert!(shows_winner(&recipient) && recipient.session().leader() == Some((ReplicaId(3), 2)));
    recipient.visit.send(Effect::BackToQuestion);
    assert!(!shows_winner(&recipient) && recipient.caption().is_some());
}

#[test]
fn a_note_that_is_shown_to_a_class_is_a_caption_too() {
    let mut sender = Sandbox::elected(Family::Classic);
    sender.click(STALE_READ);
    sender.type_note(NOTE);
    sender.visit.send(Effect::AskLive);
    assert_eq!(sender.caption().as_deref(), Some(NOTE));
    assert!(
        sender.visit.page.context().live_route().is_some() && sender.visit.page.source().request_receipt().is_some()
    );
    sender.visit.send(Effect::CloseLiveQuestion);
    assert_eq!(sender.caption(), None);
}

#[test]
fn the_sender_decides_whether_the_answer_is_hidden() {
    for (text, hiding_choice, is_hidden) in [
        ("Who wins?", None, true),
        ("Who wins? Think of the logs.", None, true),
        ("Predict the winner.", None, false),
        ("Reading: example.org/raft?week=3", None, false),
        ("Predict the winner.", Some(true), true),
        ("Who wins? Node 4 does.", Some(false), false),
    ] {
        let mut sender = Sandbox::elected(Family::Classic);
        sender.type_note(text);
        if let Some(hides_answer) = hiding_choice {
            sender.visit.send(Effect::EditNote(NoteEdit::HidesAnswer(hides_answer)));
        }
        let sharing = sender.visit.page.sharing().unwrap();
        assert_eq!(sharing.note.fields.hides_answer(), is_hidden, "{text}");
        let run = Run::from_link(&sharing.route.fragment).unwrap().unwrap();
        assert_eq!(Run::from_json(&run.to_json()).unwrap(), run);
        let recipient = Sandbox::linked(&run);
        assert_eq!(recipient.visit.page.context().has_open_question(), is_hidden, "{text}");
        let received_note = recipient.visit.page.sharing().unwrap().note.fields;
        assert_eq!((received_note.text.as_str(), received_note.hides_answer()), (text, is_hidden));
        assert!(!sender.visit.page.context().has_open_question(), "the author is not quizzed");
    }
}

#[test]
fn an_older_link_goes_by_any_question_mark() {
    let mut run = Sandbox::elected(Family::Classic).session().run();
    run.chapters.push(Chapter { position: run.position, text: "example.org/raft?week=3".into(), ..Chapter::default() });
    assert!(Sandbox::linked(&run).visit.page.context().has_open_question());
}

#[test]
fn a_long_question_arrives_whole_or_is_refused() {
    let mut sender = Sandbox::elected(Family::Classic);
    let longest = format!("{}?", "字".repeat(NOTE_CHARS_MAX - 1));
    assert_eq!(sender.recipient(&longest).visit.page.context().question().unwrap().text, longest);
    sender.type_note(&format!("Is {longest}"));
    assert!(sender.visit.page.sharing().unwrap().note.fields.is_too_long());
}

#[test]
fn nothing_predicts_the_result_that_follows_a_note() {
    let mut sender = Sandbox::elected(Family::Classic);
    sender.click("Crash, 1");
    let mut recipient = sender.recipient("Predict the winner.");
    let has_outcomes = |sandbox: &mut Sandbox| {
        sandbox.visit.send(Effect::ShowPane(Some(Pane::Election)));
        let widths = Widths { diagram_rem: 40.0, ..Widths::default() };
        sandbox.visit.page.source().panel_contents(&|_| true, widths).outcomes.is_some()
    };
    assert!(has_outcomes(&mut sender) && !has_outcomes(&mut recipient));
    recipient.visit.send(Effect::Lesson(LessonMsg::Answer(None)));
    recipient.watch();
    assert!(has_outcomes(&mut recipient));
}
