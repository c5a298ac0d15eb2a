//! The run with which *Play a node* meets a new learner.

use super::tab::BrowserTab;
use crate::app::common::model::next_step::NextStep;
use crate::app::common::model::route::Route;
use crate::app::places::lessons::model::record::{LessonStatus, StudentRecord};
use crate::app::places::practice::model::board::Board;
use crate::app::places::practice::model::draft::Edit;
use crate::app::places::practice::model::run_score::RunScore;
use crate::app::places::practice::model::state::PracticeMsg;
use crate::app::places::practice::model::{AnswerMsg, Attempt};
use crate::app::shell::model::app::AppMsg;
use crate::lesson::path::PLAY_A_NODE;
use crate::practice::{Case, Field};

fn attempt(tab: &BrowserTab) -> &Attempt {
    tab.app.place_states().practice.attempt().unwrap()
}

#[test]
fn the_first_run_starts_with_a_vote_for_the_only_candidate() {
    let tab = BrowserTab::open("?practice=node");
    assert_eq!(attempt(&tab).current_field(), Some(Field::VoteGranted));
    let nodes = Board::of(attempt(&tab)).scene.nodes;
    let roles: Vec<_> = nodes.iter().map(|node| node.state_word).filter(|word| !word.is_empty()).collect();
    assert_eq!(roles, ["follower", "candidate"]);
}

#[test]
fn a_learner_who_has_answered_gets_another_run() {
    let mut tab = BrowserTab::open("?practice=node");
    for field in [Field::VoteGranted, Field::Term] {
        for msg in [AnswerMsg::Edit(Edit::Choose(field, 1)), AnswerMsg::Submit] {
            tab.send(AppMsg::Practice(PracticeMsg::Answer(msg)));
        }
    }
    assert_ne!(attempt(&tab.beside("?practice=node")).problem.seed, attempt(&tab).problem.seed);
}

#[test]
fn the_step_of_the_path_has_an_opening_and_records_its_result_at_the_end() {
    let mut tab = BrowserTab::open(&NextStep::PlayNode.route(&Route::default()).to_url(""));
    let send = |tab: &mut BrowserTab, msg| tab.send(AppMsg::Practice(PracticeMsg::Answer(msg)));
    assert!(attempt(&tab).is_at_introduction());
    send(&mut tab, AnswerMsg::Start);
    assert!(!attempt(&tab).is_at_introduction());
    let decisions = attempt(&tab).problem.decisions().to_vec();
    assert_eq!([decisions[0].case, decisions[1].case], [Case::ShorterLog, Case::NewEntries]);
    for decision in &decisions {
        assert_eq!(StudentRecord::load(&tab.storage).step_status(PLAY_A_NODE), LessonStatus::New);
        for (field, value) in decision.answer() {
            // The logs stay as they are, which may be wrong.
            if field != Field::Log {
                send(&mut tab, AnswerMsg::Edit(Edit::Choose(field, value[0])));
            }
            send(&mut tab, AnswerMsg::Submit);
        }
        send(&mut tab, AnswerMsg::Continue);
    }
    let (record, correct) =
        (StudentRecord::load(&tab.storage), attempt(&tab).verdicts().into_iter().filter(|&it| it).count());
    assert_eq!(record.run_score, Some(RunScore { correct, total: decisions.len() }));
    assert_eq!((record.step_status(PLAY_A_NODE), record.next_step()), (LessonStatus::Seen, Some("safety-argument")));
}
