//! When a callout appears.

use super::Visit;
use super::lessons::{isolate, lesson_named, node, restart, time_out};
use crate::app::shell::model::message::PageMsg;
use crate::app::stage::chapter::model::content::Verdict;
use crate::app::stage::cluster::model::actions::ClusterAction;
use crate::app::stage::playback::model::player::{Pace, PlaybackMsg};
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::view_state::Viewpoint;
use crate::decision::Outcome;
use crate::raft::Family;
use crate::scenario::Run;
use crate::sim::{Command, EventName};

const STEP: Effect = Effect::Playback(PlaybackMsg::Step { is_event: false });
const PLAY: Effect = Effect::Playback(PlaybackMsg::PlayPause);

impl Visit {
    pub(super) fn quotation(&self) -> String {
        self.page.callout.as_ref().expect("a callout").quotation()
    }

    fn outcome(&self) -> Option<Outcome> {
        self.page.callout.as_ref().map(|callout| callout.outcome)
    }

    /// Each callout during some seconds of playback, and for how many milliseconds it is shown.
    fn watch_callouts(&mut self, seconds: usize) -> Vec<(Outcome, usize)> {
        let frame = |_| {
            self.send(PageMsg::Tick(100.0));
            self.outcome()
        };
        let frames: Vec<_> = (0..10 * seconds).map(frame).collect();
        frames.chunk_by(PartialEq::eq).filter_map(|same| Some((same[0]?, 100 * same.len()))).collect()
    }

    fn deliver_to(&mut self, receiver: u8) {
        let (key, _) = self.page.session().unwrap().sim().flights().find(|(key, _)| key.to == node(receiver)).unwrap();
        let event = EventName::from((key.from, key.to, key.number, key.is_copy));
        self.send(Effect::perform([Command::RunNow { event }]));
    }
}

#[test]
fn playback_pauses_for_a_win_and_a_commit_but_not_for_routine_events() {
    for family in [Family::Classic, Family::Classic.other()] {
        let mut visit = Visit::new(&Run::of(family).to_link());
        visit.send(PLAY);
        let callouts = visit.watch_callouts(40);
        assert!(callouts.iter().any(|&(outcome, _)| outcome == Outcome::Win) && callouts.len() <= 3, "{callouts:?}");
        assert!(callouts.iter().all(|&(_, shown_ms)| shown_ms >= 2_500), "{callouts:?}");
        assert_eq!(visit.watch_callouts(20), []);
        visit.send(Effect::Act(ClusterAction::Write));
        assert!(matches!(visit.watch_callouts(30)[..], [(Outcome::Commit, 3_500..)]));
        visit.send(Effect::Playback(PlaybackMsg::Pace(Pace::Fast)));
        visit.send(Effect::Act(ClusterAction::Write));
        assert_eq!(visit.watch_callouts(1), []);
    }
}

#[test]
fn a_delivery_by_hand_gets_a_callout_also_while_playing() {
    let mut visit = Visit::new("");
    visit.send(time_out(1));
    visit.deliver_to(2);
    assert_eq!(visit.quotation(), "Node 2: “Node 1 gets my vote. Its log is as up-to-date as mine: both are empty.”");
    assert!(visit.page.source().narration().unwrap().line().is_empty());
    visit.send(PLAY);
    assert_eq!(visit.outcome(), None);
    visit.deliver_to(3);
    assert_eq!(visit.watch_callouts(3), [(Outcome::GrantVote, 3_000)]);
}

#[test]
fn a_step_stops_at_each_rejection_in_both_directions() {
    let mut visit = Visit::new(&lesson_named("log-repair").thumbnail_link);
    let mut stops = Vec::new();
    while visit.outcome() != Some(Outcome::Truncate) {
        stops.push((visit.page.session().unwrap().position(), visit.outcome()));
        visit.send(STEP);
    }
    assert_eq!(stops.iter().filter(|(_, outcome)| *outcome == Some(Outcome::RejectRequest)).count(), 3);
    for stop in stops.into_iter().rev() {
        visit.send(Effect::Playback(PlaybackMsg::Back { is_event: false }));
        assert_eq!((visit.page.session().unwrap().position(), visit.outcome()), stop);
    }
}

#[test]
fn the_view_of_a_node_has_only_its_own_callouts() {
    let mut visit = Visit::new("");
    visit.send(time_out(1));
    visit.deliver_to(2);
    for (viewer, outcome) in [(2, Some(Outcome::GrantVote)), (1, None)] {
        visit.send(Effect::SetViewpoint(Some(Viewpoint::of(node(viewer)))));
        assert_eq!(visit.outcome(), outcome);
    }
}

#[test]
fn a_failed_attempt_goes_to_the_decision_that_stopped_it() {
    let cases = [
        (
            "why-consensus",
            vec![restart(3), time_out(3)],
            "Node 2: “I won’t vote for node 3. Its log is 2 entries shorter",
        ),
        (
            "who-leads",
            vec![restart(4), time_out(4), time_out(4)],
            "Node 4: “I haven’t won yet. I have 2 votes but need 3",
        ),
        ("who-leads", vec![restart(4), restart(2), time_out(2)], "Node 2: “I’ve won term 1."),
    ];
    for (lesson, actions, expected) in cases {
        let mut visit = Visit::at_challenge(lesson);
        actions.into_iter().for_each(|action| visit.play(action));
        assert!(visit.quotation().starts_with(expected), "{}", visit.quotation());
        assert_eq!(visit.card().verdict, Some(Verdict::Incorrect));
        visit.play(Effect::Branches(BranchMsg::Undo));
        assert_eq!(visit.page.context().challenge_attempt().unwrap().failure(), None);
    }
}

#[test]
fn the_obstacle_is_found_after_an_early_pause_and_can_be_stepped_through() {
    let mut visit = Visit::at_challenge("why-consensus");
    visit.play(restart(3));
    visit.send(time_out(3));
    visit.send(PLAY);
    assert_eq!(visit.outcome(), Some(Outcome::RejectVote));
    visit.send(Effect::Playback(PlaybackMsg::Back { is_event: true }));
    assert_eq!((visit.outcome(), visit.card().verdict), (None, Some(Verdict::Incorrect)));
    visit.send(STEP);
    assert!(
        visit
            .card()
            .text
            .plain(&[])
            .ends_with("Node 3 has not applied both entries. The picture shows what went wrong.")
    );
}

#[test]
fn a_refusal_that_the_goal_does_not_depend_on_is_no_obstacle() {
    let mut visit = Visit::at_challenge("what-a-node-knows");
    visit.play(isolate(3));
    visit.play(isolate(4));
    visit.play(isolate(5));
    visit.play(Effect::Act(ClusterAction::WriteHere(node(1))));
    let attempt = visit.page.context().challenge_attempt().unwrap();
    assert!(attempt.failure().is_some() && attempt.obstacle_position().is_none());
}

#[test]
fn a_replay_has_its_callouts_again() {
    let mut visit = Visit::new("");
    for _ in 0..2 {
        visit.send(PLAY);
        assert!(matches!(visit.watch_callouts(15)[..], [(Outcome::Win, _), ..]));
        visit.send(Effect::Playback(PlaybackMsg::GoToStep(0)));
    }
}
