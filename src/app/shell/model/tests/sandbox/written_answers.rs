//! The author of a question writes its answer and chooses its ending, and the reader gets both only on request.

use super::*;
use crate::app::common::model::preferences::Preference;
use crate::app::panels::share::model::note::{SHOWS_ANSWER_FIELD, SharedNote};
use crate::app::panels::share::model::run_files::RunFile;
use crate::app::panels::walkthrough::model::editor::AuthorMsg;
use crate::app::shell::model::slide::Slide;
use crate::app::shell::model::tests::questions::{SEE_WHAT_HAPPENS, shown_answer};
use crate::app::shell::model::tests::tab::BrowserTab;
use crate::app::stage::run::model::effect::NoteEdit;
use crate::app::stage::run::model::view_state::Overlay;
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::scenario::ChosenEnding;
use crate::session::NOTE_CHARS_MAX;

const QUESTION: &str = "When does node 4 commit x = 1?";
const ANSWER: &str = "Together with x = 2.\nThe next <b>AppendEntries</b> tells it.";
const LAST_STEP: &str = "Node 4 learned that x = 1 and x = 2 are committed";

impl Sandbox {
    /// The author has typed the question, has stepped on to its answer, and has opened *Share* again.
    fn showing_ending() -> Self {
        let mut author = Self::elected(Family::Classic);
        author.click("Write, Partition, 5, Split, Deliver all, Crash, 1, Heal, Force timeout, 3, Deliver all, Write");
        author.type_note(QUESTION);
        author.edit_note(NoteEdit::Answer(ANSWER.into()));
        author.visit.send(Effect::Show(Overlay::None));
        author.click("Deliver all");
        while author.sim().status(ReplicaId(3)).unwrap().committed < Some(2) {
            author.click("Step");
        }
        author.visit.send(Effect::Show(Overlay::Share));
        author
    }

    fn with_ending() -> Self {
        let mut author = Self::showing_ending();
        author.edit_note(NoteEdit::Ending(author.shared_note().distant.unwrap().offered_ending.unwrap()));
        author
    }

    fn edit_note(&mut self, edit: NoteEdit) {
        self.visit.send(Effect::EditNote(edit));
    }

    fn shared_note(&self) -> SharedNote {
        self.visit.page.sharing().unwrap().note
    }

    fn link(&self) -> String {
        self.visit.page.sharing().unwrap().route.to_url("")
    }
}

fn answered(link: &str) -> BrowserTab {
    let mut reader = BrowserTab::open(link);
    reader.play(SEE_WHAT_HAPPENS);
    reader
}

#[test]
fn the_reader_gets_the_written_answer_and_a_list_that_ends_with_the_chosen_step() {
    let author = Sandbox::with_ending();
    let answers = author.shared_note().answers.unwrap();
    assert_eq!(answers.options[answers.selected_index].text, format!("Play until: {LAST_STEP}"));
    assert!(author.shared_note().distant.unwrap().ends_here);

    let reader = answered(&author.link());
    let answer = shown_answer(&reader).unwrap();
    assert_eq!((answer.headline.as_str(), answer.is_written), (ANSWER, true));
    assert_eq!(answer.evidence.steps.last().unwrap(), LAST_STEP);
    assert_eq!(reader.page().session().unwrap().digests(), author.session().digests());
}

#[test]
fn playing_the_answer_changes_no_link() {
    let mut author = Sandbox::showing_ending();
    let link = author.link();
    assert_eq!(Run::from_link(&link).unwrap().unwrap().chapters[0].ending, None);
    author.click("Step, Step");
    assert_eq!(author.link(), link);

    let link = Sandbox::with_ending().link();
    assert_eq!([BrowserTab::open(&link).shared(), answered(&link).shared()], [link.clone(), link]);
}

#[test]
fn no_two_endings_read_alike() {
    let mut author = Sandbox::elected(Family::Classic);
    author.type_note("What happens?");
    author.click("Crash, 2");
    author.edit_note(NoteEdit::Ending(ChosenEnding::Until(author.session().position())));
    author.click("Restart, 2, Crash, 2");
    let options = author.shared_note().answers.unwrap().options;
    let crashes: Vec<_> = options.iter().filter(|option| option.text.ends_with("Node 2 crashed")).collect();
    assert!(crashes.len() == 2 && crashes[0].text != crashes[1].text, "{options:?}");
}

#[test]
fn an_answer_without_playback_appears_in_place_and_can_be_asked_again() {
    for written in ["", "Nobody."] {
        let mut author = Sandbox::elected(Family::Classic);
        author.click("Crash, 1");
        author.type_note("Who leads?");
        author.edit_note(NoteEdit::Answer(written.into()));
        author.edit_note(NoteEdit::Ending(author.shared_note().answers.unwrap().options[0].ending));
        let mut reader = BrowserTab::open(&author.link());
        for _ in 0..2 {
            assert!(reader.page().context().has_open_question() && shown_answer(&reader).is_none());
            reader.play(SEE_WHAT_HAPPENS);
            let expected = if written.is_empty() { author.headline() } else { written.to_owned() };
            assert_eq!(shown_answer(&reader).unwrap().headline, expected);
            assert_eq!(reader.page().session().unwrap().digests(), author.session().digests());
            reader.send(Effect::BackToQuestion);
        }
    }
}

#[test]
fn a_slide_has_the_question_or_the_answer_whichever_is_on_screen() {
    let mut author = Sandbox::elected(Family::Classic);
    author.click("Crash, 1");
    author.type_note("Who can lead?");
    let slide_of = |mut reader: BrowserTab| {
        reader.send(Effect::Show(Overlay::Share));
        Slide::of(reader.page()).unwrap().text
    };
    author.edit_note(NoteEdit::Ending(ChosenEnding::NextLeader));
    let text = slide_of(answered(&author.link()));
    assert_eq!((text.headline.as_str(), text.recap.len()), ("Nodes 2, 3, 4 and 5 can win, but node 1 cannot.", 5));

    author.edit_note(NoteEdit::Answer("Any follower.".into()));
    for option in author.shared_note().answers.unwrap().options {
        author.edit_note(NoteEdit::Ending(option.ending));
        assert_eq!(slide_of(BrowserTab::open(&author.link())).headline, "Who can lead?");
        let text = slide_of(answered(&author.link()));
        assert_eq!([text.headline, text.body], ["Any follower.", "The author’s answer"], "{option:?}");
    }
}

#[test]
fn share_folds_the_answer_for_a_reader_and_before_a_class_until_they_open_it() {
    let is_folded = |note: SharedNote| {
        assert_eq!(note.is_answer_folded, note.answers.is_none() && note.fields.answer.is_empty());
        note.is_answer_folded
    };
    let link = Sandbox::with_ending().link();
    assert!(is_folded(BrowserTab::open(&link).page().sharing().unwrap().note));
    assert!(!is_folded(answered(&link).page().sharing().unwrap().note));

    let presents = PageMsg::SetPreference(Preference::Presentation(true));
    for presses in [vec![presents], vec![Effect::AskLive.into(), Effect::CloseLiveQuestion.into()]] {
        let mut author = Sandbox::with_ending();
        assert!(!is_folded(author.shared_note()));
        for press in presses {
            author.visit.send(press);
        }
        author.visit.send(Effect::Show(Overlay::Share));
        assert!(is_folded(author.shared_note()));
        author.edit_note(NoteEdit::Text(format!("{QUESTION} Why?")));
        author.visit.send(PageMsg::SetField(SHOWS_ANSWER_FIELD.into(), "true".into()));
        assert_eq!(author.shared_note().fields.answer, ANSWER);
    }
}

#[test]
fn the_answer_does_not_describe_a_run_that_the_reader_has_changed() {
    let mut reader = BrowserTab::open(&Sandbox::with_ending().link());
    let has_answer = |reader: &BrowserTab| !reader.page().context().whole_question().unwrap().answer.is_empty();
    reader.crash(4);
    assert!(!has_answer(&reader) && !has_answer(&BrowserTab::open(reader.address())));
    reader.send(Effect::Branches(BranchMsg::Undo));
    reader.play(SEE_WHAT_HAPPENS);
    assert_eq!(shown_answer(&reader).unwrap().headline, ANSWER);
    reader.crash(4);
    assert!(has_answer(&reader), "a move after the ending changes nothing before it");
}

#[test]
fn an_author_can_reopen_a_file_and_revise_one_part_of_its_question() {
    let file = RunFile::Scenario.texts(Sandbox::with_ending().session()).concat();
    let mut author = BrowserTab::sandbox();
    author.send(Effect::Runs(RunsMsg::OpenText(file)));
    author.send(Effect::EditNote(NoteEdit::Answer("With x = 2.".into())));
    author.reload();
    let link = author.shared();
    author.play(SEE_WHAT_HAPPENS);
    for tab in [author, answered(&link)] {
        let answer = shown_answer(&tab).unwrap();
        assert_eq!([&answer.headline, answer.evidence.steps.last().unwrap()], ["With x = 2.", LAST_STEP]);
    }
}

#[test]
fn a_new_question_does_not_get_an_answer_that_its_author_cannot_see() {
    let mut reader = BrowserTab::open(&Sandbox::with_ending().link());
    reader.send(Effect::Show(Overlay::Share));
    for text in ["", "Who leads?"] {
        reader.send(Effect::EditNote(NoteEdit::Text(text.into())));
    }
    let question = Run::from_link(&reader.shared()).unwrap().unwrap().chapters.remove(0);
    assert_eq!((question.text.as_str(), question.answer.as_str(), question.ending), ("Who leads?", "", None));
}

#[test]
fn an_answer_that_is_too_long_is_kept_and_reported() {
    let mut author = Sandbox::with_ending();
    for (length, is_reported) in [(NOTE_CHARS_MAX, false), (NOTE_CHARS_MAX + 1, true)] {
        author.edit_note(NoteEdit::Answer("答".repeat(length)));
        let note = author.shared_note();
        assert_eq!((note.fields.answer.chars().count(), note.length_error.is_some()), (length, is_reported));
    }
}

#[test]
fn a_walkthrough_begins_with_the_question_and_its_answer() {
    let mut author = Sandbox::with_ending();
    author.visit.send(Effect::GoToNote);
    author.visit.send(PageMsg::Walkthrough(AuthorMsg::Add));
    let step = &author.visit.page.author.draft.steps[0];
    assert_eq!([&step.note, &step.explanation], [QUESTION, ANSWER]);
}
