//! Walkthroughs that include lessons or set goals, and the clicker.

use super::lessons::{LESSONS, lesson_named, restart, time_out};
use super::tab::{BrowserTab, Storage, run_link};
use crate::app::common::model::route::Route;
use crate::app::panels::state_editor::model::form::EditorMsg;
use crate::app::panels::state_editor::model::update::StateEditorMsg;
use crate::app::panels::walkthrough::model::editor::AuthorMsg;
use crate::app::panels::walkthrough::model::lessons::{estimated_minutes, includable_lessons, suggested_lesson};
use crate::app::shell::model::app::{App, AppMsg, LoadConditions};
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::shortcuts::{Key, Shortcut};
use crate::app::stage::chapter::model::card::card;
use crate::app::stage::chapter::model::content::Card;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::lesson_player::LessonMsg;
use crate::app::stage::run::model::protocol_view::{Pane, ProtocolMsg};
use crate::app::stage::run::model::view_state::Overlay;
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::lesson::walkthrough::{Step, Walkthrough};
use crate::lesson::{Course, Stage, StudentResponse};
use crate::scenario::Run;
use crate::session::Session;

fn chapters(lesson: &str, first: u16, last: u16) -> Step {
    Step { chapters: Some([first, last]), ..Step::of_lesson(lesson) }
}

fn note(text: &str) -> Step {
    Step { link: run_link(7), view: "protocol".into(), note: text.into(), ..Step::default() }
}

fn link(steps: impl Into<Vec<Step>>) -> String {
    format!("#{}", Walkthrough::new("Lecture".into(), steps.into()).link().unwrap())
}

impl BrowserTab {
    fn playing(&self) -> &Course {
        self.page().lesson_player.course().unwrap()
    }

    fn slide(&self) -> Card {
        card(self.page().context(), &self.page().source().narration().unwrap())
            .unwrap()
            .for_presentation(self.page().view_state.hides_prose)
    }

    /// Presses Page Down or Page Up, and again to get past an animation or beats.
    fn turn(&mut self, is_next: bool) {
        let key = AppMsg::Key(Key::Shortcut(Shortcut::Page(is_next)));
        self.send(key.clone());
        while self.page().playback.is_active() || is_next && self.page().lesson_player.unfinished_passage().is_some() {
            self.send(key.clone());
        }
    }

    fn screenful(&self) -> String {
        let Card {
            title,
            headline,
            text,
            question,
            answered_question: asked,
            limits_text: limits,
            source_link: source,
            ..
        } = self.slide();
        let (text, references) = (text.plain(&[]), self.page().context().references());
        format!("{:?}", (title, headline, text, question, asked, limits, source, references, self.moment()))
    }
}

#[test]
fn page_down_shows_the_same_screens_in_a_lecture_of_all_lessons_as_in_the_lessons_themselves() {
    let lessons = || LESSONS.iter().filter(|lesson| !lesson.is_scenario() && lesson.is_listed());
    let url = link(lessons().map(|lesson| Step::of_lesson(&lesson.name)).collect::<Vec<_>>());
    assert!(url.len() < 700, "{}", url.len());
    let (mut lecture, mut alone) = (BrowserTab::open(&url), BrowserTab::open("?lesson=why-consensus&answers=off"));
    let mut seen = Vec::new();
    for _ in 0..1_000 {
        assert_eq!(lecture.screenful(), alone.screenful());
        seen.push(lecture.playing().chapter_index());
        if lecture.playing().is_over() {
            break;
        }
        let question = lecture.slide().question;
        lecture.turn(true);
        alone.turn(true);
        assert_eq!(lecture.slide().answered_question, question);
    }
    seen.dedup();
    let note_count = lessons().filter_map(|lesson| lesson.notes.note_chapter).count();
    assert_eq!(seen.len() + note_count, lessons().map(|lesson| lesson.chapters.len() + 1).sum::<usize>());
    lecture.turn(true);
    assert!(lecture.playing().is_over());
    for mut tab in [lecture, alone] {
        // The solution, the challenge, and the five opening beats of its three chapters.
        (0..7).for_each(|_| tab.turn(false));
        assert_eq!(tab.playing().chapter(), Some(("snapshot-loop", 4)));
    }
}

#[test]
fn an_outage_shows_its_rule_and_its_note_with_the_last_answer() {
    let mut tab = BrowserTab::open("?lesson=slow-disk&chapter=3");
    assert!(tab.slide().rule.is_none());
    tab.turn(true);
    for _ in 0..2 {
        let Card { rule, footnote, progress, .. } = tab.slide();
        assert!(rule.is_some() && footnote.unwrap().contains("simplified"));
        assert_eq!(progress, Some((2, 4)));
        assert!(tab.playing().has_only_challenges_left());
        tab.reload();
    }
    tab.turn(true);
    assert!(tab.playing().graded_attempt().is_some() && tab.url().contains("chapter=5"));
    assert_eq!((tab.slide().progress, tab.slide().skipped_note), (Some((3, 4)), None));
    tab.turn(false);
    assert_eq!(tab.playing().chapter_index(), 2);
}

#[test]
fn links_progress_and_lectures_still_count_a_note_as_a_chapter() {
    let linked = BrowserTab::open("?lesson=slow-disk&chapter=4");
    let mut earlier_visit = BrowserTab::open("?lesson=slow-disk");
    earlier_visit.send(Effect::GoToChapter(3));
    let resumed = earlier_visit.beside("?lesson=slow-disk");
    let mut lecture = BrowserTab::open(&link([note("Welcome"), chapters("slow-disk", 4, 5)]));
    lecture.turn(true);
    for mut tab in [linked, resumed, lecture] {
        assert_eq!(tab.playing().chapter(), Some(("slow-disk", 3)));
        assert!(tab.slide().rule.is_some());
        tab.turn(true);
        assert!(tab.playing().attempt().is_some());
    }
    assert!(BrowserTab::open("?lesson=slow-disk&chapter=5").playing().graded_attempt().is_some());
    for (last_chapter, turns, has_rule) in [(3, 1, false), (4, 2, true)] {
        let mut tab = BrowserTab::open(&link([chapters("slow-disk", 3, last_chapter)]));
        (0..turns).for_each(|_| tab.turn(true));
        assert_eq!((tab.playing().is_over(), tab.slide().rule.is_some()), (true, has_rule));
    }
}

#[test]
fn a_class_keeps_its_settings_from_one_lesson_to_the_next() {
    let mut tab = BrowserTab::open("?projector&lesson=who-leads&chapter=6&answers=off&view=protocol");
    tab.turn(true);
    tab.turn(true);
    assert_eq!(tab.url(), "?projector&lesson=write-done&chapter=1&answers=off&view=protocol");
}

#[test]
fn the_agenda_hides_the_notes_that_follow_an_open_question() {
    let mut tab = BrowserTab::open(&link(["The logs", "Who cannot win?", "Node 3 cannot win."].map(note)));
    for (step, last_line) in [(1, ""), (2, ""), (3, "Node 3 cannot win.")] {
        tab.send(Effect::GoToWalkthroughStep(step));
        assert_eq!(
            Vec::from_iter(tab.playing().agenda().map(|(_, text)| text)),
            ["The logs", "Who cannot win?", last_line]
        );
    }
}

#[test]
fn a_new_step_shows_an_analysis_only_if_its_author_has_opened_it() {
    let mut tab = BrowserTab::sandbox();
    tab.send(Effect::Show(Overlay::STATE_EDITOR));
    tab.send(PageMsg::StateEditor(StateEditorMsg::Edit(EditorMsg::Start)));
    assert_eq!(tab.page().protocol_view.pane, Pane::Election);
    tab.send(PageMsg::Walkthrough(AuthorMsg::Add));
    tab.send(Effect::Protocol(ProtocolMsg::Show(Pane::Election)));
    tab.send(PageMsg::Walkthrough(AuthorMsg::Add));
    assert_eq!(Vec::from_iter(tab.page().author.draft.steps.iter().map(|step| &step.view)), ["protocol", "election"]);
}

#[test]
fn the_agenda_leads_to_each_part_and_a_reload_stays_there() {
    let url =
        link([chapters("write-done", 2, 4), note("My run"), chapters("log-repair", 3, 3), Step::of_lesson("figure-8")]);
    let file = Walkthrough::from_link(&url).unwrap().unwrap().to_file();
    let mut dropped = BrowserTab::sandbox();
    dropped.send(Effect::Runs(RunsMsg::OpenText(file)));
    for mut tab in [BrowserTab::open(&url), dropped] {
        let title = |name| lesson_named(name).title.as_str();
        let expected =
            [(0..3, title("write-done")), (3..4, "My run"), (4..5, title("log-repair")), (5..10, title("figure-8"))];
        assert_eq!(tab.playing().agenda().collect::<Vec<_>>(), expected);
        for (number, chapter) in [(4, None), (5, Some(("log-repair", 2))), (3, Some(("write-done", 3)))] {
            tab.send(Effect::GoToWalkthroughStep(number));
            assert_eq!((tab.playing().chapter(), tab.page().view_state.is_protocol_view), (chapter, chapter.is_none()));
            let before = tab.screenful();
            tab.reload();
            assert_eq!(tab.screenful(), before);
        }
    }
}

#[test]
fn another_language_translates_the_included_chapters_and_keeps_the_answer() {
    let mut tab = BrowserTab::open(&link([Step::of_lesson("who-leads")]));
    (0..2).for_each(|_| tab.turn(true));
    let read = |path| std::fs::read_to_string(path).unwrap();
    let chinese = crate::lesson::Lesson::read_all(&read("lessons/all.json"), &read("lessons/zh.json")).unwrap();
    tab.app.update(AppMsg::Language("zh"), 0);
    tab.send(AppMsg::LessonsLoaded(Some(chinese.as_slice().into())));
    let lesson = &chinese[1];
    assert_eq!(
        (tab.slide().title, tab.slide().answered_question),
        (lesson.title.clone(), Some(lesson.chapters[0].wording.asks.clone()))
    );
}

#[test]
fn an_unknown_lesson_or_chapter_is_named_and_the_rest_plays() {
    let mut tab =
        BrowserTab::open(&link([note("Start"), Step::of_lesson("paxos"), chapters("who-leads", 40, 50), note("End")]));
    assert!(format!("{:?}", tab.page().notice).contains("“paxos”"));
    for named in ["“paxos”", "chapter 40 of the lesson “who-leads”"] {
        tab.turn(true);
        assert!(tab.slide().note.unwrap().contains(named));
    }
    tab.turn(true);
    assert_eq!(tab.slide().text.plain(&[]), "End");
}

#[test]
fn the_own_steps_of_a_lecture_play_if_the_lessons_fail_to_load() {
    let route = Route::parse(&link([note("Start"), Step::of_lesson("timing")]));
    let mut app = App::new(route.into(), LoadConditions::default(), None, Box::new(Storage::default()));
    assert!(app.awaits_lesson());
    app.update(AppMsg::LessonsLoaded(None), 0);
    assert!(app.awaits_lesson());
    app.update(AppMsg::SkipLessons, 0);
    assert!(!app.awaits_lesson() && format!("{:?}", app.page().notice).contains("“timing”"));
    assert_eq!(app.page().lesson_player.course().unwrap().words().says, "Start");
}

#[test]
fn an_invalid_reference_or_goal_is_rejected_with_its_field() {
    for (step, field) in [
        (chapters("timing", 0, 1), "chapters"),
        (chapters("timing", 3, 2), "chapters"),
        (Step { lesson: "timing".into(), ..note("Both") }, "lesson"),
        (Step { goal: "elect-99".into(), ..note("") }, "goal"),
    ] {
        let error = Walkthrough::from_file(&Walkthrough::new(String::new(), vec![step]).to_file()).unwrap_err();
        assert!(error.to_string().contains(&format!("steps[0].{field}")), "{error}");
    }
    assert!(Run::from_link(&link([Step::of_lesson("timing")])).unwrap_err().to_string().contains("contains no run"));
    assert_eq!(Run::from_link(&link([Step::of_lesson("timing"), note("")])), Run::from_link(&run_link(7)));
}

#[test]
fn a_goal_can_be_solved_after_a_reload_or_skipped() {
    let goal = Step { goal: "elect-3".into(), note: "No crashes".into(), ..Step::at(&Session::newcomer()) };
    let mut tab = BrowserTab::open(&link([goal.clone(), goal, note("End")]));
    assert_eq!(tab.slide().question.unwrap(), "Make node 3 the leader.");
    tab.send(time_out(3));
    tab.reload();
    assert_eq!(tab.slide().note.unwrap(), "No crashes");
    tab.play(Effect::Playback(PlaybackMsg::PlayPause));
    assert_eq!(tab.playing().stage(), Stage::Shown(StudentResponse::Did));
    tab.turn(true);
    assert!(tab.playing().has_task());
    tab.turn(true);
    assert_eq!(tab.slide().text.plain(&[]), "End");
}

#[test]
fn an_action_plays_in_an_included_challenge_as_in_its_lesson() {
    let [included, alone] = [link([chapters("who-leads", 6, 6)]), "?lesson=who-leads&chapter=6".into()].map(|url| {
        let mut tab = BrowserTab::open(&url);
        let start = tab.moment();
        tab.play(restart(4));
        tab.play(time_out(4));
        assert_ne!(tab.moment(), start);
        tab.screenful()
    });
    assert_eq!(included, alone);
}

#[test]
fn the_clicker_returns_to_the_lecture_after_an_action() {
    let mut tab = BrowserTab::open(&format!("?projector&step=3{}", link([Step::of_lesson("who-leads")])));
    tab.send(Effect::SkipBeats);
    let before = tab.screenful();
    tab.crash(2);
    assert!(tab.page().lesson_player.course().is_none());
    tab.turn(true);
    assert_eq!(tab.screenful(), before);
    tab.reload();
    tab.send(Effect::SkipBeats);
    assert_eq!(tab.screenful(), before);
}

#[test]
fn a_revealed_answer_is_stated_once_with_or_without_the_prose() {
    let own = |explanation: &str| Step {
        choices: vec!["yes".into(), "no".into()],
        right: Some(1),
        explanation: explanation.into(),
        ..note("Safe?")
    };
    let asking =
        lesson_named("log-repair").chapters.iter().position(|chapter| chapter.wording.then.starts_with("No.")).unwrap();
    let number = u16::try_from(asking + 1).unwrap();
    for step in [chapters("log-repair", number, number), own("No. It is stale."), own("Node 2 is stale.")] {
        for response in [StudentResponse::ShowMe, StudentResponse::Choice(0)] {
            let mut tab = BrowserTab::open(&format!("?projector{}", link([step.clone()])));
            tab.send(Effect::SkipBeats);
            let question = tab.slide().question;
            tab.play(Effect::Lesson(LessonMsg::Guess(response)));
            tab.send(Effect::SkipBeats);
            for is_hidden in [false, true] {
                let Card { answered_question: asked, headline, text, .. } = tab.slide();
                assert_eq!((&asked, text.is_empty()), (&question, is_hidden));
                assert_ne!(headline.contains("“no”"), text.plain(&[]).starts_with("No."), "{headline}");
                tab.send(AppMsg::Key(Key::ToggleProse));
            }
        }
    }
}

#[test]
fn each_added_lesson_follows_the_previous_one_and_the_draft_keeps_them() {
    let mut tab = BrowserTab::sandbox();
    tab.send(PageMsg::Walkthrough(AuthorMsg::Open));
    for _ in 0..3 {
        let lesson = suggested_lesson(&tab.page().author.draft, &tab.page().lesson_tracker.lessons).unwrap();
        tab.send(PageMsg::Walkthrough(AuthorMsg::Include(lesson)));
    }
    tab.reload();
    let (draft, names) = (&tab.page().author.draft, ["why-consensus", "who-leads", "write-done"]);
    assert_eq!(draft.steps, names.map(Step::of_lesson));
    assert_eq!(
        estimated_minutes(draft, &tab.page().lesson_tracker.lessons),
        names.map(|text| usize::from(lesson_named(text).minutes)).iter().sum::<usize>()
    );
    tab.send(PageMsg::Walkthrough(AuthorMsg::Preview));
    tab.send(Effect::GoToWalkthroughStep(8));
    tab.send(PageMsg::Walkthrough(AuthorMsg::Open));
    assert_eq!(tab.page().author.selected, 1);

    let all = includable_lessons(&LESSONS).map(|lesson| Step::of_lesson(&lesson.name)).collect();
    assert_eq!(
        Course::of_walkthrough(Walkthrough::new(String::new(), all), &LESSONS).unwrap().missing_references().count(),
        0
    );
}

#[test]
fn page_up_returns_from_a_follow_up_to_the_first_chapter() {
    let mut tab = BrowserTab::open("?lesson=vote-on-disk");
    tab.send(Effect::SkipBeats);
    let first = tab.slide().question;
    (0..2).for_each(|_| tab.turn(true));
    assert!(tab.playing().is_at_follow_up());
    tab.turn(false);
    assert_eq!(tab.slide().question, first);
}

#[test]
fn the_lecture_of_release_1_8_keeps_its_steps() {
    let tab =
        BrowserTab::open(&format!("?step=13#{}", include_str!("../../../../../tests/golden/lecture-1.8.txt").trim()));
    assert_eq!(tab.playing().place(), (12, 30));
    assert_eq!(tab.playing().chapter(), Some(("two-leaders", 1)));
}

#[test]
fn going_back_passes_every_question_that_going_forward_has_asked() {
    let lessons = LESSONS.iter().filter(|lesson| !lesson.is_scenario() && lesson.is_listed());
    let lecture = link(lessons.map(|lesson| Step::of_lesson(&lesson.name)).collect::<Vec<_>>());
    for url in [&lecture, "?lesson=write-done"] {
        let mut tab = BrowserTab::open(url);
        let place = |tab: &BrowserTab| (tab.playing().chapter_index(), tab.playing().is_at_follow_up());
        let mut places = vec![place(&tab)];
        while !tab.playing().is_over() {
            tab.turn(true);
            places.push(place(&tab));
        }
        places.dedup();
        assert!(places.iter().any(|&(_, is_follow_up)| is_follow_up));
        for [expected, current] in places.array_windows().rev() {
            let presses_max = 50;
            for _ in 0..presses_max {
                if place(&tab) == *current {
                    tab.send(Effect::Lesson(LessonMsg::Back));
                }
            }
            assert_eq!(place(&tab), *expected);
        }
    }
}
