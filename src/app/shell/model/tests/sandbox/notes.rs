//! A note in a link is a caption beside the unchanged picture. Only a question hides what is on screen.

use super::*;
use crate::app::shell::model::slide::Slide;
use crate::app::stage::run::model::lesson_player::LessonMsg;
use crate::app::stage::run::model::view_state::{Overlay, ViewMsg};

const STALE_READ: &str =
    "Write, Deliver all, Partition, 1, Split, Force timeout, 3, Deliver all, Write, 3, Deliver all, Read, 1";
const NOTE: &str = "A cut-off leader cannot know that it has been replaced.";

impl Sandbox {
    fn type_note(&mut self, text: &str) {
        self.visit.send(Effect::Show(Overlay::Share));
        self.visit.send(Effect::View(ViewMsg::Ask(text.to_owned())));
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
    let mut sender = Sandbox::elected(Family::PAPER);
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
    let mut sender = Sandbox::elected(Family::PAPER);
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
    let mut sender = Sandbox::elected(Family::PAPER);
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
