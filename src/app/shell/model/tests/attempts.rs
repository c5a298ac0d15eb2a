//! An attempt belongs to its lesson, to its goal, or to its assignment and student.

use super::lessons::{LESSONS, restart, time_out};
use super::tab::BrowserTab;
use crate::app::places::assignments::model::assignment::{Assignment, challenge_key};
use crate::app::places::assignments::model::solve::SolveMsg;
use crate::app::places::assignments::model::state::AssignmentMsg;
use crate::app::places::lessons::model::message::ListMsg;
use crate::app::shell::model::app::AppMsg;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::places::Place;
use crate::app::shell::model::shortcuts::{Key, Shortcut};
use crate::app::stage::chapter::model::card::card;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::lesson_player::{ChallengeMsg, LessonMsg};
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::app::stage::saved_runs::model::store;
use crate::lesson::challenge::{Attempt, Outcome};
use crate::lesson::{Course, Lesson, StudentResponse};
use crate::scenario::Chapter;
use crate::seeds::sample;

const CHALLENGE: &str = "?lesson=who-leads&chapter=6";

impl BrowserTab {
    fn open_assignment(&mut self, serial: u64) {
        let assignment = Assignment::new(&[], &[challenge_key("who-leads")], serial).unwrap();
        self.follow(&format!("?assignment={}", assignment.code()));
    }

    fn sign_in(&mut self, serial: u64, id: &str) {
        self.open_assignment(serial);
        for msg in
            [SolveMsg::ChangeStudent, SolveMsg::EditId { typed: id.into(), normalised: id.into() }, SolveMsg::Start]
        {
            self.send(AppMsg::Assignment(AssignmentMsg::Solve(msg)));
        }
    }

    /// Opens the challenge in a new tab, and confirms the student.
    fn beside_as_student(&self) -> Self {
        let mut tab = self.beside(CHALLENGE);
        tab.send(PageMsg::ContinueAsStudent(true));
        tab
    }

    fn offered_student(&self) -> Option<&str> {
        self.page().lesson_tracker.offered_claim.as_ref().map(|claim| claim.student_id.text())
    }

    fn solve(&mut self) {
        [restart(4), restart(5), time_out(4)].into_iter().for_each(|msg| self.play(msg));
    }

    /// What *Just show me* does, if it is on screen.
    fn solution_button(&self) -> Option<Effect> {
        let card = card(self.page().context(), &self.page().source().narration().unwrap()).unwrap();
        card.buttons.into_iter().find(|button| button.text == "Just show me").map(|button| button.effect)
    }

    fn solutions_shown(&self) -> usize {
        self.page().lesson_player.course().and_then(Course::help).unwrap().shown.len()
    }

    fn credited_solutions(&self) -> usize {
        self.storage.local.borrow().keys().filter(|key| key.starts_with("assignment-run.")).count()
    }
}

#[test]
fn a_solution_counts_for_no_other_student_or_assignment_however_they_reach_the_challenge() {
    let ways: [fn(&mut BrowserTab); 5] = [
        |tab| tab.follow(CHALLENGE),
        BrowserTab::back,
        |tab| tab.send(AppMsg::Lessons(ListMsg::Continue)),
        |tab| {
            tab.reload();
            tab.back();
        },
        |tab| *tab = tab.beside_as_student(),
    ];
    for (number, open) in ways.into_iter().enumerate() {
        for (serial, id) in [(7, "1005"), (8, "1001")] {
            let mut tab = BrowserTab::sandbox();
            tab.sign_in(7, "1001");
            tab.follow(CHALLENGE);
            let start = tab.moment();
            tab.solve();
            tab.sign_in(serial, id);
            open(&mut tab);
            assert_eq!((tab.credited_solutions(), tab.moment()), (1, start), "way {number}");
            tab.solve();
            assert_eq!(tab.credited_solutions(), 2, "way {number}");
        }
    }
}

#[test]
fn a_new_tab_charges_help_and_credits_a_solution_only_after_the_student_has_confirmed_their_id() {
    for (answer, hints_and_solutions) in [(None, (0, 0)), (Some(false), (0, 0)), (Some(true), (1, 1))] {
        let mut first_tab = BrowserTab::sandbox();
        first_tab.sign_in(7, "ann");
        assert_eq!(first_tab.beside("?lesson=who-leads&chapter=2").offered_student(), None);
        let mut tab = first_tab.beside(CHALLENGE);
        assert_eq!(tab.offered_student(), Some("ann"));
        if let Some(is_accepted) = answer {
            tab.send(PageMsg::ContinueAsStudent(is_accepted));
            tab.reload();
            assert_eq!(tab.offered_student(), None);
        }
        tab.send(Effect::Challenge(ChallengeMsg::Hint));
        tab.solve();

        first_tab.reload();
        let solve_page = first_tab.app.place_states().assignments.solve_pages.values().next().unwrap();
        let work = solve_page.work.as_ref().unwrap();
        assert_eq!((work.help_counts[0][0], work.answered_count()), hints_and_solutions, "{answer:?}");
    }
}

#[test]
fn students_who_share_a_browser_each_continue_their_own_attempt() {
    let mut tab = BrowserTab::sandbox();
    let attempts = [("ada", 4), ("bo", 5)].map(|(id, node)| {
        tab.sign_in(7, id);
        tab.follow(CHALLENGE);
        tab.play(restart(node));
        (id, tab.moment())
    });
    for (id, attempt) in attempts {
        tab.sign_in(7, id);
        assert_eq!(tab.beside_as_student().moment(), attempt, "{id}");
        tab.follow(CHALLENGE);
        assert_eq!(tab.moment(), attempt, "{id}");
    }
}

#[test]
fn an_attempt_and_the_sandbox_stay_apart_after_a_reload_and_in_a_new_tab() {
    for lesson in [CHALLENGE, "?lesson=who-leads&chapter=5"] {
        let mut tab = BrowserTab::sandbox();
        tab.crash(4);
        let own = tab.moment();
        tab.follow(lesson);
        let start = tab.moment();
        if lesson == CHALLENGE {
            tab.play(restart(4));
        } else {
            tab.crash(3);
        }
        let attempt = tab.moment();
        assert_ne!(attempt, start);
        assert_eq!(tab.beside("?lesson=who-leads").moment(), attempt);
        let mut other = tab.beside("");
        assert_eq!(other.moment(), attempt);
        other.go(Place::Sandbox);
        assert_eq!((other.moment(), store::list(&tab.storage).len()), (own.clone(), 1));
        for _ in 0..2 {
            tab.go(Place::Sandbox);
            assert_eq!(tab.moment(), own);
            tab.go(Place::Lessons);
            assert_eq!(tab.moment(), attempt);
            tab.reload();
            assert_eq!(tab.moment(), attempt);
        }
    }
}

#[test]
fn retrying_discards_the_stored_attempt() {
    let mut tab = BrowserTab::sandbox();
    tab.sign_in(7, "ada");
    tab.follow(CHALLENGE);
    tab.play(restart(4));
    tab.send(Effect::Challenge(ChallengeMsg::Retry));
    tab.reload();
    assert!(tab.page().runs.task_attempt().is_none());
}

#[test]
fn a_goal_keeps_its_note_and_its_attempt() {
    let note = "Use at most three crashes";
    let mut run = BrowserTab::sandbox().page().session().unwrap().run();
    run.chapters.push(Chapter { position: run.position, text: note.to_owned(), ..Chapter::default() });
    let link = format!("?goal=no-majority#{}", run.to_link());
    let mut tab = BrowserTab::open(&link);
    tab.crash(1);
    let attempt = tab.moment();
    let returns: [fn(&mut BrowserTab); 3] = [
        BrowserTab::reload,
        |tab| {
            tab.go(Place::Sandbox);
            tab.back();
        },
        |tab| {
            tab.go(Place::Sandbox);
            tab.go(Place::Lessons);
            tab.reload();
        },
    ];
    for leave_and_return in returns {
        leave_and_return(&mut tab);
        let card = card(tab.page().context(), &tab.page().source().narration().unwrap()).unwrap();
        assert_eq!((card.note.as_ref(), card.question.is_some()), (Some(&note.to_owned()), true));
        assert_eq!((tab.url(), &tab.moment()), (link.as_str(), &attempt));
    }
    // *Explore* makes it the user's own run.
    tab.send(Effect::Lesson(LessonMsg::Next));
    tab.reload();
    assert_eq!((tab.url(), tab.moment()), ("", attempt));
}

#[test]
fn a_solved_attempt_that_is_a_saved_run_opens_in_its_lesson_but_counts_for_no_new_student() {
    let mut solver = BrowserTab::open(CHALLENGE);
    solver.solve();
    for is_assigned in [false, true] {
        let mut tab = BrowserTab::sandbox();
        tab.send(Effect::Runs(RunsMsg::OpenText(solver.moment())));
        let progress = serde_json::json!({ "chapter": 5, "is_answered": true, "is_finished": true, "attempt": tab.page().runs.id(), "answers": { "5": "solved" } });
        tab.storage.local.borrow_mut().insert("lesson.1.who-leads.1".into(), progress.to_string());
        if is_assigned {
            tab.sign_in(7, "1005");
        }
        tab.follow(CHALLENGE);
        assert_eq!((tab.moment() == solver.moment(), tab.credited_solutions()), (!is_assigned, 0));
    }
}

#[test]
fn a_resumed_attempt_can_be_started_again() {
    let retries = |tab: &BrowserTab| -> Vec<Effect> {
        let card = card(tab.page().context(), &tab.page().source().narration().unwrap()).unwrap();
        card.buttons.into_iter().filter(|button| button.text == "Try again").map(|button| button.effect).collect()
    };
    let goal = format!("?goal=no-majority#{}", super::tab::run_link(2));
    for (url, action) in [(CHALLENGE, time_out(1)), ("?lesson=who-leads&chapter=5", time_out(3)), (&goal, time_out(2))]
    {
        let mut tab = BrowserTab::open(url);
        let actions = |tab: &BrowserTab| tab.page().session().unwrap().run().commands.len();
        let at_start = actions(&tab);
        tab.send(action);
        tab.reload();
        assert_eq!(actions(&tab), at_start + 1, "{url}");
        let [retry] = retries(&tab).try_into().expect(url);
        tab.send(retry);
        tab.reload();
        assert_eq!((actions(&tab), retries(&tab).len()), (at_start, 0), "{url}");
    }
}

#[test]
fn a_reload_stays_at_the_problem_or_the_result_of_a_homework() {
    let assignment = Assignment::new(&["6".into()], &[], 7).unwrap();
    let mut tab = BrowserTab::open(&format!("?assignment={}", assignment.code()));
    let send = |tab: &mut BrowserTab, msg| tab.send(AppMsg::Assignment(AssignmentMsg::Solve(msg)));
    let index_after_reload = |tab: &mut BrowserTab| {
        tab.reload();
        tab.app.place_states().assignments.solve_pages[&assignment.code_digits()].problem_index
    };
    for (id, index) in [("ada", Some(4)), ("bo", None)] {
        for msg in
            [SolveMsg::ChangeStudent, SolveMsg::EditId { typed: id.into(), normalised: id.into() }, SolveMsg::Start]
        {
            send(&mut tab, msg);
        }
        assert_eq!(index_after_reload(&mut tab), Some(0));
        send(&mut tab, SolveMsg::Show(index));
        assert_eq!(index_after_reload(&mut tab), index);
    }
}

#[test]
fn homework_offers_the_solution_after_an_attempt_and_counts_it() {
    assert!(BrowserTab::open(CHALLENGE).solution_button().is_some());
    let mut tab = BrowserTab::sandbox();
    for id in ["ada", "bo"] {
        tab.sign_in(7, id);
        tab.follow(CHALLENGE);
        tab.send(Effect::Challenge(ChallengeMsg::Hint));
        assert!(tab.solution_button().is_none(), "{id}");
        tab.play(time_out(1));
        tab.reload();
        tab.send(Effect::Challenge(ChallengeMsg::Retry));
        tab.play(tab.solution_button().expect(id));

        tab.open_assignment(7);
        let solve_page = tab.app.place_states().assignments.solve_pages.values().next().unwrap();
        let [hints_read, solutions_shown, _] = solve_page.work.as_ref().unwrap().help_counts[0][..] else { panic!() };
        assert_eq!((hints_read, solutions_shown), (1, 1), "{id}");
    }
}

#[test]
fn no_key_or_link_shows_the_solution_of_homework_before_an_attempt() {
    let ways: [fn(&mut BrowserTab); 3] = [
        |tab| tab.send(AppMsg::Key(Key::Shortcut(Shortcut::Page(true)))),
        |tab| tab.send(Effect::Lesson(LessonMsg::Guess(StudentResponse::ShowMe))),
        |tab| tab.follow(&format!("{CHALLENGE}&play=answer")),
    ];
    for (number, ask) in ways.into_iter().enumerate() {
        let mut tab = BrowserTab::sandbox();
        tab.sign_in(7, "ada");
        tab.follow(CHALLENGE);
        ask(&mut tab);
        assert_eq!((tab.solutions_shown(), tab.page().lesson_player.has_task()), (0, true), "way {number}");
    }
}

#[test]
fn the_prepared_actions_of_a_challenge_are_no_attempt() {
    for lesson in LESSONS.iter().filter(|lesson| lesson.challenge.is_some()) {
        let assignment = Assignment::new(&[], &[challenge_key(&lesson.name)], 7).unwrap();
        let mut tab = BrowserTab::open(&format!("?assignment={}", assignment.code()));
        for msg in [SolveMsg::EditId { typed: "ada".into(), normalised: "ada".into() }, SolveMsg::Start] {
            tab.send(AppMsg::Assignment(AssignmentMsg::Solve(msg)));
        }
        tab.follow(&format!("?lesson={}&chapter={}", lesson.name, lesson.chapters.len() + 1));
        tab.send(Effect::SkipBeats);
        assert!(tab.solution_button().is_none(), "{}", lesson.name);
        assert!(tab.page().lesson_player.has_task(), "{}", lesson.name);
    }
}

#[test]
fn running_out_of_time_is_an_attempt_only_after_an_action() {
    for has_acted in [false, true] {
        let mut tab = BrowserTab::sandbox();
        tab.sign_in(7, "ada");
        tab.follow(CHALLENGE);
        if has_acted {
            let (_, node, _) = tab.page().session().unwrap().sim().election_timers()[0];
            tab.play(time_out(node.0 + 1));
        }
        while tab.page().context().challenge_attempt().unwrap().failure().is_none() {
            assert_eq!(tab.solution_button().is_some(), has_acted);
            tab.send(Effect::Playback(PlaybackMsg::Step { is_event: true }));
        }
        tab.send(Effect::Challenge(ChallengeMsg::Retry));
        tab.reload();
        assert_eq!(tab.solution_button().is_some(), has_acted);
    }
}

impl BrowserTab {
    fn attempt(&self) -> &Attempt {
        self.page().lesson_player.course().unwrap().attempt().unwrap()
    }

    /// The open challenge of a lesson, after its introduction.
    fn at_challenge(lesson: &Lesson) -> Self {
        let mut tab = Self::open(&format!("?lesson={}&chapter={}", lesson.name, lesson.chapters.len() + 1));
        tab.play(Effect::SkipBeats);
        tab
    }
}

#[test]
fn no_single_press_ends_a_challenge_and_waiting_is_no_attempt() {
    let presses = [PlaybackMsg::Step { is_event: false }, PlaybackMsg::Step { is_event: true }, PlaybackMsg::PlayPause];
    for lesson in sample(LESSONS.iter().filter(|lesson| lesson.is_listed() && lesson.challenge.is_some())) {
        for press in presses {
            let mut tab = BrowserTab::at_challenge(lesson);
            tab.play(Effect::Playback(press));
            assert_ne!(tab.attempt().failure(), Some(Outcome::OutOfTime), "{}, {press:?}", lesson.name);
        }
        let mut tab = BrowserTab::at_challenge(lesson);
        for _ in 0..1_000 {
            if tab.attempt().failure().is_none() {
                tab.send(Effect::Playback(presses[0]));
            }
        }
        assert!(tab.attempt().failure().is_some() && tab.attempt().help_received.failures() == 0, "{}", lesson.name);
    }
}

#[test]
fn a_setting_counts_as_an_attempt_only_once_it_has_played_to_an_outcome() {
    let mut outcome_counts = [0; 2];
    for lesson in LESSONS.iter().filter(|lesson| lesson.is_listed() && lesson.challenge.is_some()) {
        let challenge = BrowserTab::at_challenge(lesson).attempt().challenge.clone();
        for index in (0..challenge.runs.len()).filter(|_| challenge.runs.len() > 1) {
            let mut tab = BrowserTab::at_challenge(lesson);
            tab.play(Effect::Challenge(ChallengeMsg::ChooseSetting(index)));
            let has_failed = tab.attempt().failure().is_some();
            assert_eq!(tab.attempt().help_received.failures(), usize::from(has_failed), "{}, {index}", lesson.name);
            outcome_counts[usize::from(has_failed)] += 1;
        }
    }
    assert!(outcome_counts.iter().all(|&count| count > 0));
}

#[test]
fn a_winning_move_counts_although_the_student_leaves_while_it_plays() {
    let ways: [fn(&mut BrowserTab); 4] = [
        |tab| tab.open_assignment(7),
        |tab| tab.go(Place::Sandbox),
        |tab| tab.send(PageMsg::TabHidden(true)),
        BrowserTab::leave_and_return,
    ];
    for leave in ways {
        let mut tab = BrowserTab::sandbox();
        tab.sign_in(7, "ada");
        tab.follow(CHALLENGE);
        let roles = tab.attempt().challenge.roles.clone();
        let node = |number: u8| roles.get(usize::from(number) - 1).copied().unwrap_or(number);
        [restart(node(4)), restart(node(5))].into_iter().for_each(|msg| tab.play(msg));
        tab.send(time_out(node(4)));
        assert!(tab.page().is_moving() && tab.credited_solutions() == 0);
        leave(&mut tab);
        assert_eq!(tab.credited_solutions(), 1);
    }
}
