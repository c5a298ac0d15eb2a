//! Challenges, wrong answers and the record, through the page's messages.

use super::Visit;
use crate::app::common::model::route::{Route, Subject};
use crate::app::panels::disks::model::DiskOperation;
use crate::app::places::lessons::model::record::{LessonStatus, StudentRecord};
use crate::app::shell::model::message::PageMsg;
use crate::app::stage::chapter::model::card::card;
use crate::app::stage::chapter::model::content::{Card, Verdict};
use crate::app::stage::cluster::model::actions::{ClusterAction, Selected};
use crate::app::stage::cluster::model::description::describe;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::lesson_player::{ChallengeMsg, LessonMsg};
use crate::app::stage::run::model::toolbar::NodeTool::OnNode;
use crate::app::stage::run::model::toolbar::ToolbarMsg;
use crate::app::stage::run::model::view_state::ViewMsg;
use crate::app::stage::toolbar::model::buttons;
use crate::lesson::challenge::Outcome;
use crate::lesson::{Lesson, LessonStart, Stage, StudentResponse};
use crate::raft::{ReplicaId, ReplicaSet};
use crate::report::wording;
use crate::scenario::Run;
use crate::sim::{Command, Durations};
use std::sync::LazyLock;

pub(crate) static LESSONS: LazyLock<Vec<Lesson>> = LazyLock::new(|| {
    let read = |path| std::fs::read_to_string(path).unwrap();
    Lesson::read_all(&read("lessons/all.json"), &read("lessons/en.json")).unwrap()
});

pub(crate) fn lesson_named(name: &str) -> &'static Lesson {
    LESSONS.iter().find(|lesson| lesson.name == name).unwrap()
}

pub const fn node(number: u8) -> ReplicaId {
    ReplicaId(number - 1)
}

pub const fn restart(number: u8) -> PageMsg {
    PageMsg::Effect(Effect::Act(ClusterAction::Restart { node: node(number), is_wiped: false }))
}

pub const fn time_out(number: u8) -> PageMsg {
    PageMsg::Effect(Effect::Act(ClusterAction::TimeOut(node(number))))
}

impl Visit {
    pub(super) fn begin(&mut self, name: &str, chapter: usize, variant: usize) {
        self.send(PageMsg::BeginLesson(
            Box::new(lesson_named(name).clone()),
            LessonStart { chapter, variant, has_class: false },
        ));
    }

    pub(super) fn at_challenge(name: &str) -> Self {
        let mut visit = Self::new("");
        visit.begin(name, lesson_named(name).chapters.len(), 0);
        visit
    }

    /// Sends a message, and waits until playback stops.
    pub(super) fn play(&mut self, msg: impl Into<PageMsg>) {
        self.send(msg);
        for _ in 0..20_000 {
            if !self.page.playback.is_active() {
                return;
            }
            self.send(PageMsg::Tick(250.0));
        }
        panic!("playback does not stop");
    }

    /// Goes past the opening beats of a chapter.
    pub(super) fn open_question(&mut self, name: &str, chapter: usize, variant: usize) {
        self.begin(name, chapter, variant);
        self.send(Effect::SkipBeats);
    }

    /// Answers, and goes past the beats that show the result.
    pub(super) fn answer(&mut self, msg: impl Into<PageMsg>) {
        self.play(msg);
        self.send(Effect::SkipBeats);
    }

    pub(super) fn stage(&self) -> Stage {
        self.page.lesson_player.course().unwrap().stage()
    }

    pub(super) fn is_solved(&self) -> bool {
        self.stage() == Stage::Shown(StudentResponse::Did)
    }

    fn failure(&self) -> Option<Outcome> {
        self.page.context().challenge_attempt()?.failure()
    }

    pub(super) fn card(&self) -> Card {
        card(self.page.context(), &self.page.source().narration().unwrap()).unwrap()
    }

    pub(super) fn record(&self) -> StudentRecord {
        StudentRecord::load(&self.browser)
    }
}

/// The student takes the solution's actions one turn after another, as the page offers them.
#[test]
fn every_challenge_is_solved_in_turns_and_not_by_play_alone() {
    let mut errors = Vec::new();
    for (name, challenge) in LESSONS.iter().filter_map(|lesson| Some((&lesson.name, lesson.challenge.as_ref()?))) {
        let mut visit = Visit::at_challenge(name);
        visit.send(Effect::Playback(PlaybackMsg::Pace(crate::app::stage::playback::model::player::Pace::Fast)));
        for _ in 0..1_000 {
            if visit.failure().is_none() {
                visit.play(Effect::Playback(PlaybackMsg::PlayPause));
            }
        }
        assert!(visit.failure().is_some() && !visit.card().text.is_empty(), "{name}");

        visit.play(Effect::Challenge(ChallengeMsg::Retry));
        let (challenge, _) = challenge.cases_and_seeds(false)[1];
        if challenge.setting > 0 {
            visit.play(Effect::Challenge(ChallengeMsg::ChooseSetting(challenge.setting)));
        }
        let plans = Run::from_link(&challenge.runs[challenge.setting]).unwrap().unwrap().plans;
        let mut last_us = challenge.start_us();
        for plan in challenge.solution.iter().map(|&index| plans[index]) {
            // The student waits only where the solution waits for more than a turn.
            while plan.at_us > last_us + challenge.turn_ms * 1_000 && visit.page.playhead_us() < Some(plan.at_us) {
                visit.send(Effect::Playback(PlaybackMsg::Step { is_event: true }));
            }
            last_us = plan.at_us;
            if !visit.is_solved() {
                visit.play(match plan.command {
                    Command::SetTimeout { replica, .. } => Effect::Act(ClusterAction::TimeOut(replica)),
                    action => Effect::Perform(vec![action]),
                });
            }
        }
        if !visit.is_solved() || visit.record().status(lesson_named(name)) != LessonStatus::Solved {
            errors.push(format!("{name}: {:?}", visit.failure()));
        }
    }
    assert!(errors.is_empty(), "{errors:#?}");
}

#[test]
fn the_other_solutions_that_the_hints_name_count_too() {
    let fast_disks = PageMsg::Disk(None, DiskOperation::SetDurations(Durations::default()));
    for (name, messages) in [
        ("slow-disk", vec![fast_disks]),
        ("slow-leader", vec![Effect::Act(ClusterAction::Crash(node(1))).into()]),
        ("power-failure", vec![PageMsg::Disk(None, DiskOperation::SetSyncInterval(0))]),
        ("restored-backup", vec![PageMsg::Disk(Some(node(2)), DiskOperation::BackUp)]),
        ("stale-controller", vec![Effect::Act(ClusterAction::Crash(node(1))).into()]),
        ("log-repair", vec![Effect::Challenge(ChallengeMsg::ChooseSetting(1)).into(), time_out(1)]),
        ("who-leads", vec![restart(5), restart(4), time_out(4)]),
        ("write-done", vec![isolate(2), isolate(3), Effect::Act(ClusterAction::Write).into()]),
        (
            "how-many-may-fail",
            vec![
                Effect::Act(ClusterAction::Crash(node(2))).into(),
                Effect::Act(ClusterAction::Crash(node(3))).into(),
                Effect::Act(ClusterAction::Write).into(),
            ],
        ),
        (
            "leader-reads",
            vec![
                time_out(3),
                Effect::Act(ClusterAction::WriteHere(node(3))).into(),
                Effect::Act(ClusterAction::Read).into(),
            ],
        ),
    ] {
        let mut visit = Visit::at_challenge(name);
        messages.into_iter().for_each(|msg| visit.play(msg));
        assert!(visit.is_solved(), "{name}: {:?}", visit.failure());
    }
}

pub fn isolate(number: u8) -> PageMsg {
    PageMsg::Effect(Effect::Act(ClusterAction::Partition { nodes: ReplicaSet::only(node(number)), with_client: false }))
}

#[test]
fn a_failure_says_why_and_lasts_until_it_is_undone() {
    let mut visit = Visit::at_challenge("write-done");
    visit.play(Effect::Act(ClusterAction::WriteHere(node(1))));
    assert_eq!(visit.card().text.plain(&[]), "A fourth node has stored the entry.");
    // The condition of that failure no longer holds once all five nodes have the entry.
    (0..10).for_each(|_| visit.play(Effect::Playback(PlaybackMsg::Step { is_event: true })));
    visit.play(isolate(2));
    assert_eq!((visit.failure(), visit.page.session().unwrap().sim().is_whole()), (Some(Outcome::Failed(0)), true));
    visit.play(Effect::Branches(crate::app::stage::run::model::branch_message::BranchMsg::Undo));
    assert_eq!(visit.failure(), None);

    let mut visit = Visit::at_challenge("who-leads");
    [restart(4), time_out(4), time_out(4)].into_iter().for_each(|msg| visit.play(msg));
    assert_eq!((visit.failure(), visit.card().verdict), (Some(Outcome::OutOfActions), Some(Verdict::Incorrect)));
}

#[test]
fn every_wrong_setting_plays_until_it_fails() {
    for lesson in LESSONS.iter().filter(|lesson| lesson.name != "log-repair") {
        let Some(challenge) = &lesson.challenge else { continue };
        for setting in (1..challenge.runs.len()).filter(|&setting| setting != challenge.setting) {
            let mut visit = Visit::at_challenge(&lesson.name);
            visit.play(Effect::Challenge(ChallengeMsg::ChooseSetting(setting)));
            assert!(visit.failure().is_some(), "{}, setting {setting}", lesson.name);
        }
    }
}

#[test]
fn only_the_allowed_actions_are_offered_and_accepted() {
    let mut visit = Visit::at_challenge("who-leads");
    let rows = visit.page.context().actions_on(Selected::Node(node(1)));
    assert_eq!(rows.iter().map(|row| &row.text).collect::<Vec<_>>(), ["Force timeout"]);
    let toolbar = buttons(visit.page.context(), visit.page.session().unwrap().sim());
    assert_eq!(toolbar.iter().map(|button| &button.text).collect::<Vec<_>>(), ["Restart", "Force timeout"]);
    let before = visit.page.session().unwrap().digests();
    visit.play(Effect::Act(ClusterAction::Crash(node(1))));
    assert_eq!(visit.page.context().toolbar_hint().unwrap(), "This challenge does not allow that action.");
    visit.play(Effect::Schedule(Some(5_000_000)));
    visit.play(restart(4));
    assert!(visit.page.session().unwrap().scheduled().is_empty());
    visit.play(Effect::Playback(PlaybackMsg::GoToStep(1)));
    visit.play(restart(2));
    visit.play(Effect::Playback(PlaybackMsg::GoToStep(4)));
    assert_eq!(visit.page.session().unwrap().digests(), before);
    visit.play(restart(4));
    assert_eq!(visit.card().limits_text.unwrap(), "2 actions and 50 s left");
}

#[test]
fn the_inspector_offers_what_a_challenge_needs_without_unfolding() {
    for (name, expected) in [
        ("snapshots", &["Take a snapshot"][..]),
        ("redirects-and-leases", &["Write here", "Set clock rate to 25%", "Set clock rate to 400%"]),
        ("who-leads", &["Force timeout"]),
    ] {
        let rows = Visit::at_challenge(name).page.context().actions_on(Selected::Node(node(1)));
        assert_eq!(rows.iter().map(|row| row.text.as_str()).collect::<Vec<_>>(), expected);
    }
    let mut visit = Visit::at_challenge("restart");
    visit.send(Effect::Toolbar(ToolbarMsg::Use(OnNode(crate::lesson::challenge::Tool::Shutdown))));
    visit.play(Effect::Toolbar(ToolbarMsg::Pick(node(1))));
    assert!(visit.is_solved());
}

#[test]
fn a_panel_hides_neither_a_refusal_nor_the_turn() {
    let mut visit = Visit::at_challenge("restored-backup");
    for act in [DiskOperation::FailPower, DiskOperation::BackUp] {
        visit.send(Effect::ShowDisk(Some(node(2))));
        assert!(visit.page.context().suspends_playback());
        visit.play(PageMsg::Disk(Some(node(2)), act));
        assert!(!visit.page.context().suspends_playback());
    }
    assert!(visit.is_solved());
}

#[test]
fn an_attempt_keeps_its_premise_and_says_what_the_goal_lacks() {
    let mut visit = Visit::at_challenge("leader-dies");
    let premise = visit.card().text.plain(&[]);
    visit.play(time_out(2));
    assert!(visit.card().text.plain(&[]).ends_with(". Node 1 still has x = 3 at index 3."));
    assert_eq!(visit.card().premise, Some(premise));
}

#[test]
fn an_increment_is_not_described_as_an_assignment() {
    let visit = Visit::at_challenge("no-answer");
    let (key, _) = visit.page.session().unwrap().sim().flights().find(|(key, _)| key.from.0 > 2).unwrap();
    let reason = |selected| describe(visit.page.session().unwrap(), selected).unwrap().reason.plain(&[]);
    assert!(reason(Selected::Message((key.from, key.to, key.number, false))).ends_with("to increment the counter."));
    assert_eq!(reason(Selected::Client(0)), "Client, waiting for a response to the increment");
    let request = Command::ClientRequest { client: 0, key: 0, value: 1 };
    let text = wording::command(visit.page.session().unwrap(), &request);
    assert_eq!(text, "Client 1 sends a request to increment the counter.");
}

#[test]
fn a_shown_solution_is_seen_but_not_solved_and_a_retry_has_another_seed() {
    let mut visit = Visit::at_challenge("who-leads");
    let seed = |visit: &Visit| visit.page.session().unwrap().base().seed;
    let first = seed(&visit);
    for hint in &lesson_named("who-leads").notes.challenge.hints {
        visit.play(Effect::Challenge(ChallengeMsg::Hint));
        assert_eq!(&visit.card().text.plain(&[]), hint);
    }
    visit.play(Effect::Lesson(LessonMsg::Guess(StudentResponse::ShowMe)));
    assert_eq!(visit.page.session().unwrap().leader(), Some((node(4), 1)));
    assert_eq!(
        (visit.stage(), visit.record().status(lesson_named("who-leads"))),
        (Stage::Shown(StudentResponse::ShowMe), LessonStatus::Seen)
    );
    assert_eq!(visit.record().next_step(), Some("log-repair"));
    visit.play(Effect::Challenge(ChallengeMsg::Retry));
    assert!(
        visit.page.context().challenge_attempt().is_some()
            && visit.page.session().unwrap().leader().is_none()
            && seed(&visit) != first
    );
}

#[test]
fn an_attempt_continues_after_a_reload() {
    let mut visit = Visit::at_challenge("who-leads");
    [Effect::Challenge(ChallengeMsg::Retry).into(), restart(1), restart(2)].into_iter().for_each(|msg| visit.play(msg));
    visit.return_without_link();
    visit.begin("who-leads", 0, 0);
    assert_eq!(visit.card().question.unwrap(), "Make node 1 the leader.");
    visit.play(time_out(1));
    assert!(visit.is_solved());
}

#[test]
fn a_wrong_answer_is_explained_and_offered_again_in_another_variant() {
    let mut visit = Visit::new("");
    let answer =
        |visit: &mut Visit, choice| visit.answer(Effect::Lesson(LessonMsg::Guess(StudentResponse::Choice(choice))));
    let missed = |visit: &Visit| visit.record().missed_questions(&LESSONS).iter().map(|it| it.1).collect::<Vec<_>>();
    visit.open_question("write-done", 1, 0);
    answer(&mut visit, 0);
    let (question, reason) = visit.card().answered_question.zip(visit.card().correction).unwrap();
    assert!(question.starts_with("How many nodes") && reason.starts_with("You said “one”. One node is not enough"));
    let [.., result] = crate::app::panels::share::model::links::lesson(
        visit.page.lesson_player.course().unwrap(),
        visit.page.session().unwrap(),
        "/",
    );
    assert!(result.ends_with("gets a response? /?lesson=write-done&chapter=2"), "{result}");

    visit.play(Effect::Lesson(LessonMsg::Back));
    answer(&mut visit, 2);
    assert_eq!(visit.card().correction, None);
    assert_eq!(missed(&visit), [LessonStart { chapter: 1, variant: 1, has_class: false }]);
    visit.open_question("write-done", 1, 1);
    answer(&mut visit, 2);
    assert_eq!(missed(&visit), []);
}

#[test]
fn a_choice_between_nodes_or_entries_can_be_selected_in_the_picture() {
    for (name, chapter, selected, response) in [
        ("empty-disk", 0, Selected::Node(node(3)), StudentResponse::Choice(1)),
        ("two-leaders", 1, Selected::EntryOn(node(1), 0), StudentResponse::Choice(0)),
        ("write-done", 2, Selected::Node(node(2)), StudentResponse::Node(node(2))),
    ] {
        let mut visit = Visit::new("");
        visit.open_question(name, chapter, 0);
        visit.answer(Effect::View(ViewMsg::Select(Some(selected))));
        assert_eq!(visit.stage(), Stage::Shown(response), "{name}");
    }
}

#[test]
fn a_write_can_be_selected_by_a_message_that_carries_it() {
    for variant in 0..12 {
        for (to, choice) in [(2, 0), (4, 1), (5, 1)] {
            let mut visit = Visit::new("");
            visit.open_question("two-leaders", 1, variant);
            let (key, _) = visit.page.session().unwrap().sim().flights().find(|(key, _)| key.to == node(to)).unwrap();
            let message = Selected::Message((key.from, key.to, key.number, false));
            visit.answer(Effect::View(ViewMsg::Select(Some(message))));
            assert_eq!(visit.stage(), Stage::Shown(StudentResponse::Choice(choice)));
        }
    }
}

#[test]
fn a_shared_run_can_carry_a_goal() {
    let link = format!("/?view=protocol#{}", Run::newcomer().to_link());
    let route = Route { subject: Subject::Goal("elect-3".into()), ..Route::parse(&link) };
    assert!(route.to_url("/").starts_with("/?goal=elect-3&view=protocol#1."));
    let mut visit = Visit::new(&Run::newcomer().to_link());
    visit.send(PageMsg::StartGoal("elect-9".into()));
    assert!(visit.page.lesson_player.course().is_none() && visit.page.notice.is_some());
    visit.send(PageMsg::StartGoal("elect-3".into()));
    assert_eq!(visit.card().question.unwrap(), "Make node 3 the leader.");
    visit.send(time_out(3));
    assert!(!visit.is_solved());
    visit.play(Effect::Playback(PlaybackMsg::PlayPause));
    assert!(visit.is_solved() && visit.record() == StudentRecord::default());
}

#[test]
fn a_question_asks_for_a_node_only_if_its_choices_are_nodes_on_screen() {
    for (name, chapter, asks_for_node) in [
        ("who-leads", 0, true),
        ("stale-controller", 2, false),
        ("partial-partition", 1, false),
        ("event-executor", 4, true),
    ] {
        let mut visit = Visit::new("");
        visit.begin(name, chapter, 0);
        visit.send(Effect::SkipBeats);
        let card = visit.page.source().chapter_card(&Default::default()).unwrap();
        assert_eq!((card.question.is_some(), card.instruction.is_some()), (true, asks_for_node), "{name}");
    }
}
