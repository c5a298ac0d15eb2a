//! Work that the storage refuses, and what a run shares.

use crate::app::common::model::preferences::Preference;
use crate::app::common::model::test_storage::Storage;
use crate::app::panels::why::model::WhyMsg;
use crate::app::places::check_logs::model::state::CheckLogsMsg;
use crate::app::places::practice::model::AnswerMsg;
use crate::app::places::practice::model::draft::Edit;
use crate::app::places::practice::model::state::PracticeMsg;
use crate::app::shell::model::app::AppMsg;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::places::Place;
use crate::app::shell::model::tests::tab::BrowserTab;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::effect::{Effect, NoteEdit};
use crate::app::stage::run::model::view_state::Overlay;
use crate::raft::{Family, ReplicaId};
use crate::session::{AuthorNote, Condition, Session};
use crate::sim::Command;

fn session(tab: &BrowserTab) -> &Session {
    tab.page().session().unwrap()
}

fn crash_or_restart(tab: &mut BrowserTab, replica: ReplicaId) {
    let is_up = session(tab).sim().replica(replica).is_some();
    let command = if is_up {
        Command::Crash { replica, keep_unflushed: false }
    } else {
        Command::Restart { replica, is_wiped: false }
    };
    tab.send(Effect::perform([command]));
}

#[test]
fn the_browser_returns_to_every_branch_of_a_run_that_could_not_be_saved() {
    let mut tab = BrowserTab::with(Storage { is_full: true, ..Storage::default() }, "");
    tab.go(Place::Sandbox);
    assert!(!tab.app.has_unsaved_work(), "an unused cluster is no work");
    crash_or_restart(&mut tab, ReplicaId(0));
    tab.send(Effect::Playback(PlaybackMsg::GoToStep(0)));
    crash_or_restart(&mut tab, ReplicaId(1));
    let branches = session(&tab).save_branches();
    assert_eq!(branches.len(), 2);
    tab.send(PageMsg::SwitchProtocol(Family::KRaft));
    assert!(tab.app.has_unsaved_work());
    tab.back();
    assert_eq!(session(&tab).save_branches(), branches);
}

#[test]
fn leaving_asks_until_the_refused_work_is_saved() {
    let mut tab = BrowserTab::sandbox();
    tab.storage.set_filled(true);
    tab.send(PageMsg::SetPreference(Preference::Presentation(true)));
    assert!(!tab.app.has_unsaved_work(), "a preference is no work");
    for is_filled in [true, false] {
        tab.storage.set_filled(is_filled);
        tab.send(PageMsg::CheckLogs(CheckLogsMsg::Patterns("{node} leads".into())));
        assert_eq!(tab.app.has_unsaved_work(), is_filled);
    }
}

#[test]
fn leaving_asks_after_a_practice_answer_that_could_not_be_saved() {
    let mut tab = BrowserTab::with(Storage { is_full: true, ..Storage::default() }, "?practice=vote&seed=7");
    assert!(!tab.app.has_unsaved_work());
    for (field, values) in tab.app.place_states().practice.attempt().unwrap().problem.answer() {
        for msg in [AnswerMsg::Edit(Edit::Choose(field, values[0])), AnswerMsg::Submit] {
            tab.send(AppMsg::Practice(PracticeMsg::Answer(msg)));
        }
    }
    assert!(tab.app.has_unsaved_work());
}

#[test]
fn a_note_survives_a_reload_without_quizzing_its_author() {
    let mut tab = BrowserTab::sandbox();
    let note = AuthorNote { text: "Who wins?".to_owned(), hiding_choice: None, answer: "Node 1.".to_owned() };
    tab.send(Effect::EditNote(NoteEdit::Text(note.text.clone())));
    tab.send(Effect::EditNote(NoteEdit::Answer(note.answer.clone())));
    tab.reload();
    assert_eq!(tab.page().sharing().unwrap().note.fields, note);
    assert!(!tab.page().context().has_open_question());
    assert!(BrowserTab::open(tab.address()).page().context().has_open_question());
}

#[test]
fn a_link_to_the_start_leaves_out_why() {
    let mut tab = BrowserTab::sandbox();
    crash_or_restart(&mut tab, ReplicaId(0));
    tab.play(Effect::Playback(PlaybackMsg::Until(Condition::Leaders(1))));
    tab.send(PageMsg::Why(WhyMsg::Open));
    tab.send(Effect::Show(Overlay::Share));
    assert!(tab.shared().contains("why="), "{}", tab.shared());
    tab.send(PageMsg::SetField("target".to_owned(), "1".to_owned()));
    assert_eq!(session(&BrowserTab::open(&tab.shared())).position(), 0);
}
