//! A question on the lecturer's own screen, and on a slide.

use super::questions::{RIVAL_WRITES, SEE_WHAT_HAPPENS, ask, offered_answers};
use super::tab::BrowserTab;
use crate::app::common::view::options::usual_sandbox;
use crate::app::panels::share::model::targets::TARGET_FIELD;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::slide::Slide;
use crate::app::stage::cluster::model::actions::ClusterAction;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::effect::{Effect, NoteEdit};
use crate::app::stage::steps::view::recap::recap;
use crate::raft::{Family, ReplicaId, RoleKind};
use crate::scenario::ChosenEnding;
use crate::seeds::seeds;
use crate::session::Session;
use crate::sim::Command;

fn session(tab: &BrowserTab) -> &Session {
    tab.page().session().unwrap()
}

#[test]
fn the_lecturer_and_the_class_see_the_same_question_and_the_same_ending() {
    for (address, target) in [(RIVAL_WRITES, "0"), (RIVAL_WRITES, "1"), ("?election", "0")] {
        let mut lecturer = BrowserTab::open(address);
        ask(&mut lecturer);
        lecturer.send(PageMsg::SetField(TARGET_FIELD.into(), target.into()));
        lecturer.send(Effect::MoveNote);
        let answer = offered_answers(&lecturer).options.last().unwrap().ending;
        lecturer.send(Effect::EditNote(NoteEdit::Ending(answer)));
        lecturer.send(Effect::AskLive);
        let mut student = BrowserTab::open(&lecturer.page().context().live_route().unwrap().to_url(""));
        assert_eq!(lecturer.page().context().question(), student.page().context().question());
        assert_eq!(lecturer.page().scene, student.page().scene);
        assert_eq!(recap(session(&lecturer)), recap(session(&student)));
        for tab in [&mut lecturer, &mut student] {
            assert!(tab.page().context().withholds_controls() && tab.page().callout.is_none());
            tab.play(SEE_WHAT_HAPPENS);
            assert_eq!(ChosenEnding::Until(session(tab).position()), answer);
        }
    }
}

#[test]
fn closing_a_live_question_leaves_the_run_as_it_was() {
    let mut tab = BrowserTab::open(RIVAL_WRITES);
    tab.send(Effect::perform([Command::Crash { replica: ReplicaId(2), keep_unflushed: false }]));
    let run = session(&tab).run();
    ask(&mut tab);
    tab.send(PageMsg::SetField(TARGET_FIELD.into(), "1".into()));
    tab.send(Effect::MoveNote);
    tab.send(Effect::AskLive);
    assert_eq!(session(&tab).position(), 0);
    tab.send(Effect::CloseLiveQuestion);
    assert_eq!(session(&tab).run(), run);
    assert!(session(&tab).to_undo().is_some() && !tab.page().context().withholds_controls());
}

#[test]
fn every_frame_of_a_video_asks_the_question() {
    let mut tab = BrowserTab::open(RIVAL_WRITES);
    ask(&mut tab);
    tab.send(PageMsg::StartRecording(1, 48));
    for position in 0..=48 {
        let slide = Slide::of(tab.page()).unwrap();
        assert_eq!((slide.text.headline.as_str(), slide.text.body.as_str()), ("What happens?", ""));
        assert!(slide.callout.is_none() && slide.request_receipt.is_none());
        tab.send(Effect::Playback(PlaybackMsg::GoToStep(position)));
    }
}

#[test]
fn the_recap_lists_the_latest_actions_and_wins_and_nothing_of_the_future() {
    for seed in seeds(20) {
        let (family, word) = if seed % 2 == 0 { (Family::Classic, "term") } else { (Family::Classic.other(), "epoch") };
        let mut session = Session::from_run(usual_sandbox(family).at_start(seed)).unwrap();
        let mut history = Vec::new();
        for round in 0..6 {
            let leads = |session: &Session, id| {
                session.sim().replica(id).is_some() && session.sim().status(id).unwrap().role == RoleKind::Leader
            };
            while !session.sim().ids().any(|id| leads(&session, id)) && session.step() {}
            let replica = session.sim().ids().find(|&id| leads(&session, id)).unwrap();
            let term = session.sim().status(replica).unwrap().epoch;
            history.push((session.position(), format!("Node {replica} won {word} {term}")));
            session.act(Command::Crash { replica, keep_unflushed: false }).unwrap();
            history.push((session.position(), format!("Node {replica} crashed")));
            if round > 0 {
                session.act(Command::Restart { replica, is_wiped: false }).unwrap();
                history.push((session.position(), format!("Node {replica} restarted")));
            }
        }
        for (index, &(position, _)) in history.iter().enumerate() {
            session.seek(position);
            let omitted_count = if index < 6 { 0 } else { index - 4 };
            let count_line = (omitted_count > 0).then(|| format!("… {omitted_count} earlier steps"));
            let lines = history[omitted_count..=index].iter().map(|(_, line)| line.clone());
            assert_eq!(recap(&session), Vec::from_iter(count_line.into_iter().chain(lines)), "seed {seed}");
        }
    }
}

#[test]
fn the_recap_lists_a_forced_timeout_only_until_its_node_has_won() {
    let mut tab = BrowserTab::sandbox();
    tab.send(Effect::Act(ClusterAction::TimeOut(ReplicaId(3))));
    let mut session = session(&tab).clone();
    assert_eq!(recap(&session), ["Node 4 timed out"]);
    while session.leader().is_none() && session.step() {}
    assert_eq!(recap(&session), ["Node 4 won term 1"]);
}
