//! The grades, links and storage of releases since 1.3, from `challenges.mjs` and `visits.mjs` in `tests/capture`.

use super::lessons::{LESSONS, lesson_named, time_out};
use super::questions::{SEE_WHAT_HAPPENS, shown_answer};
use super::tab::{BrowserTab, Storage};
use crate::app::common::model::route::Route;
use crate::app::panels::walkthrough::model::editor::AuthorMsg;
use crate::app::places::assignments::model::collection::{Collection, Content};
use crate::app::places::assignments::model::report::Report;
use crate::app::places::assignments::model::{assignment::Assignment, table::Cell, work::StudentWork};
use crate::app::places::check_logs::model::state::CheckLogsMsg;
use crate::app::places::lessons::model::record::{LessonStatus, StudentRecord};
use crate::app::shell::model::message::PageMsg;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::view_state::Overlay;
use crate::lesson::story::Bidder;
use crate::lesson::walkthrough::Walkthrough;
use crate::lesson::{Course, Stage, StudentResponse};
use crate::raft::ReplicaId;
use crate::report::outcomes::next_leader::NextLeaderText;
use serde_json::{Value, json};

const VERSIONS: [&str; 11] = ["1.3", "1.4", "1.5", "1.6", "1.7", "1.8", "1.9", "1.10", "2.0", "2.1", "2.2"];

/// The releases from `first_version` on.
fn since(first_version: &str) -> &'static [&'static str] {
    &VERSIONS[VERSIONS.iter().position(|&version| version == first_version).unwrap()..]
}

fn recorded(name: &str, version: &str) -> Value {
    serde_json::from_str(&std::fs::read_to_string(format!("tests/golden/{name}-{version}.json")).unwrap()).unwrap()
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap()
}

fn storage(visit: &Value) -> Storage {
    let storage = Storage::default();
    for (area, items) in [("localStorage", &storage.local), ("sessionStorage", &storage.session)] {
        for (key, value) in visit["storage"][area].as_object().unwrap() {
            items.borrow_mut().insert(key.strip_prefix("raftwerk.").unwrap().into(), text(value).into());
        }
    }
    storage
}

fn reloaded(visit: &Value) -> BrowserTab {
    BrowserTab::with_history_state(storage(visit), text(&visit["url"]), visit["state"].as_str())
}

fn new_tab(visit: &Value, url: &str) -> BrowserTab {
    BrowserTab::with(Storage { local: storage(visit).local, ..Storage::default() }, url)
}

fn course(tab: &BrowserTab) -> &Course {
    tab.page().lesson_player.course().unwrap()
}

fn work(tab: &BrowserTab) -> &StudentWork {
    tab.app.place_states().assignments.solve_pages.values().next().unwrap().work.as_ref().unwrap()
}

fn assignment(link: &Value) -> Assignment {
    Assignment::from_code(&Route::parse(text(link)).query().get("assignment").unwrap()).unwrap()
}

/// A result text without its introduction, whose wording may change.
fn code(result: &str) -> &str {
    result.split_whitespace().find(|word| word.starts_with("RWRESULT")).unwrap()
}

/// The number of correct answers by student id.
fn grades(mut collection: Collection) -> Value {
    while collection.grade_next(&LESSONS) {}
    let grade = |row: &Vec<Cell>| (row[0].text(), row[1].text().parse::<u64>().unwrap());
    Report::new(&collection).student_table.rows.iter().map(grade).collect()
}

fn collected_grades(lecturer: &Value) -> Value {
    grades(Collection::open(assignment(&lecturer["url"]), &storage(lecturer)))
}

/// Checks that the recorded attempt at the challenge of `who-leads` is open, and takes its last action.
fn finish_attempt(tab: &mut BrowserTab, visit: &Value) {
    assert_eq!((tab.moment().as_str(), course(tab).has_task()), (text(&visit["moment"]), true));
    tab.play(time_out(visit["target"].as_u64().unwrap().try_into().unwrap()));
    assert_eq!(course(tab).stage(), Stage::Shown(StudentResponse::Did));
}

#[test]
fn results_since_1_3_keep_their_grades_for_every_case_of_every_challenge() {
    for set in VERSIONS.map(|version| recorded("grades", version)).iter().flat_map(|sets| sets.as_array().unwrap()) {
        let mut storage = Storage::default();
        let mut collection = Collection::open(assignment(&set["link"]), &storage);
        let results: Vec<_> = set["results"].as_array().unwrap().iter().map(text).collect();
        collection.add(&[(String::new(), Content::Text(results.join("\n")))], &mut storage).unwrap();
        assert_eq!(grades(collection), set["grades"]);
    }
}

#[test]
fn a_learner_keeps_their_record_and_continues_their_attempt() {
    for &release in since("1.4") {
        let learner = &recorded("challenges", release)["learner"];
        let record = StudentRecord::load(&storage(learner));
        let solved = if matches!(release, "1.4" | "1.5") { "figure-16" } else { "timing" };
        assert_eq!(record.status(lesson_named(solved)), LessonStatus::Solved);
        let missed: Vec<_> = record
            .missed_questions(&LESSONS)
            .iter()
            .map(|(lesson, at, _)| (lesson.name.as_str(), at.chapter))
            .collect();
        assert_eq!(missed, [("who-leads", 0)]);
        for mut tab in [reloaded(learner), new_tab(learner, "?lesson=who-leads")] {
            finish_attempt(&mut tab, learner);
        }
    }
}

#[test]
fn an_assigned_attempt_continues_and_counts_for_its_student() {
    for &release in since("1.4") {
        let visits = recorded("challenges", release);
        let student = &visits["student"];
        let mut tab = reloaded(student);
        tab.follow(text(&student["link"]));
        assert_eq!(code(&work(&tab).result_text()), code(text(&student["result"])));
        let mut tab = reloaded(student);
        finish_attempt(&mut tab, student);
        tab.follow(text(&student["link"]));
        assert_eq!(work(&tab).answered_count(), 2);
        assert_eq!(collected_grades(&visits["lecturer"]), json!({ "Ada 007": 1 }));
    }
}

#[test]
fn a_link_keeps_its_goal() {
    for &release in since("1.4") {
        for (goal, link) in recorded("challenges", release)["goals"].as_object().unwrap() {
            let tab = BrowserTab::open(text(link));
            let step = &tab.page().walkthrough().unwrap().steps[0];
            assert_eq!((&step.goal, &step.link, course(&tab).has_task()), (goal, &tab.moment(), true));
        }
    }
}

#[test]
fn the_story_keeps_its_repair_and_continues_its_attack() {
    for &release in since("1.4") {
        let story = &recorded("visits", release)["story"];
        for mut tab in [reloaded(story), new_tab(story, "")] {
            assert_eq!((tab.moment().as_str(), course(&tab).has_task()), (text(&story["moment"]), true));
            tab.play(Effect::Bid(Bidder::Alice, ReplicaId(0)));
            assert_eq!(course(&tab).stage(), Stage::Shown(StudentResponse::Did));
        }
        let tab = reloaded(story);
        let answers: Vec<_> =
            course(&tab).questions().filter_map(|(chapter, _, response)| Some((chapter, response?))).collect();
        assert_eq!(answers, [(7, StudentResponse::Choice(0))]);
    }
}

#[test]
fn a_run_of_play_a_node_continues_after_its_answers() {
    for &release in since("1.4") {
        let tab = reloaded(&recorded("visits", release)["node"]);
        let attempt = tab.app.place_states().practice.attempt().unwrap();
        assert_eq!((attempt.verdicts(), attempt.decision_index), (vec![false, true, true], 3));
    }
}

#[test]
fn assignments_with_play_a_node_keep_their_answers_help_and_grades() {
    for &release in since("1.4") {
        let visits = recorded("visits", release);
        // Since 2.1, the student has to try the challenge before its solution is shown.
        let failure_count = since("2.1").contains(&release).into();
        let with_challenge =
            if release == "1.4" { (1, '4', vec![vec![1, 1]]) } else { (1, '5', vec![vec![1, 1, failure_count]]) };
        for (index, version, help) in [(0, '3', vec![]), with_challenge] {
            let lecturer = &visits["assignments"][index];
            let student = &lecturer["student"];
            let tab = reloaded(student);
            let work = work(&tab);
            assert_eq!((work.assignment.version(), &work.help_counts), (version, &help));
            assert_eq!(json!(work.attempts[0].verdicts()), student["verdicts"]);
            assert_eq!(code(&work.result_text()), code(text(&student["result"])));
            assert_eq!(collected_grades(lecturer), lecturer["grades"]);
        }
    }
}

#[test]
fn a_lecture_opens_whole_from_its_link_and_from_its_draft() {
    for &release in since("1.4") {
        let visits = recorded("visits", release);
        let assert_whole = |lecture: &Walkthrough| {
            let steps: Vec<_> =
                lecture.steps.iter().map(|step| (&*step.lesson, step.chapters, &*step.goal, &*step.note)).collect();
            let goal = ("", None, "elect-3", "No crashes 选举");
            assert_eq!(steps, [("who-leads", Some([1, 1]), "", ""), goal, ("write-done", None, "", "")]);
        };
        let reader = BrowserTab::open(text(&visits["files"]["lecture"]["link"]));
        assert_whole(reader.page().walkthrough().unwrap());
        assert_eq!(course(&reader).chapter(), Some(("who-leads", 0)));
        let mut author = reloaded(&visits["author"]);
        author.send(PageMsg::Walkthrough(AuthorMsg::Open));
        assert_whole(&author.page().author.draft);
    }
}

#[test]
fn an_attempt_at_the_goal_of_a_lecture_continues() {
    for &release in since("1.4") {
        let lecture = &recorded("visits", release)["lecture"];
        let mut tab = reloaded(lecture);
        assert_eq!((tab.moment().as_str(), course(&tab).chapter_index()), (text(&lecture["moment"]), 1));
        tab.play(Effect::Playback(PlaybackMsg::PlayPause));
        assert_eq!(course(&tab).stage(), Stage::Shown(StudentResponse::Did));
    }
}

#[test]
fn a_link_keeps_the_view_of_its_node() {
    for &release in since("1.4") {
        let visits = recorded("visits", release);
        let link = text(&visits["files"]["run"]["link"]);
        let tab = BrowserTab::open(link);
        assert_eq!((tab.moment(), tab.page().context().viewer()), (Route::parse(link).fragment, Some(ReplicaId(1))));
    }
}

#[test]
fn an_election_by_hand_keeps_its_steps_in_its_link_and_after_a_reload() {
    for version in since("1.7") {
        let election = &recorded("visits", version)["election"];
        for tab in [BrowserTab::open(text(&election["link"])), reloaded(election)] {
            assert!(tab.page().runs.election().is_some());
            assert_eq!(tab.moment(), text(&election["moment"]));
            assert_eq!(tab.page().session().unwrap().commands().len(), 4);
        }
    }
}

#[test]
fn an_answer_that_was_playing_continues() {
    for version in since("1.7") {
        let tab = reloaded(&recorded("visits", version)["answer"]);
        let passage = tab.page().lesson_player.unfinished_passage().unwrap();
        assert_eq!((passage.is_answer, passage.index), (true, 0));
    }
}

/// Checks that a question's sender still has the run, and returns the headline at which its answer ends.
fn answer_to(question: &Value) -> String {
    assert_eq!(reloaded(question).moment(), text(&question["moment"]));
    let mut student = BrowserTab::open(text(&question["link"]));
    assert_eq!(student.page().notice, None);
    student.play(SEE_WHAT_HAPPENS);
    student.page().source().narration().unwrap().headline.plain(&[])
}

#[test]
fn a_question_about_a_lost_write_keeps_its_run_and_its_answer() {
    for version in since("1.8") {
        let headline = answer_to(&recorded("visits", version)["question"]);
        assert!(headline.ends_with("1 was lost."), "{headline}");
    }
}

#[test]
fn a_question_about_a_read_keeps_its_changed_option_and_its_answer() {
    // Without the no-op entry, this read would wait for a write.
    for version in since("1.9") {
        let headline = answer_to(&recorded("visits", version)["read"]);
        assert!(headline.starts_with("Node 3 answered the read with x = 1"), "{headline}");
    }
}

#[test]
fn a_comparison_with_a_note_keeps_both_in_its_link() {
    for version in since("1.10") {
        let comparison = &recorded("visits", version)["comparison"];
        assert_eq!(reloaded(comparison).moment(), text(&comparison["moment"]));
        let mut recipient = BrowserTab::open(text(&comparison["link"]));
        recipient.play(PageMsg::Tick(0.0));
        let source = recipient.page().source();
        assert_eq!(source.caption().unwrap().text, "KRaft waits for a timer.");
        assert!(
            source.differences().sentence.unwrap().ends_with("wait for their own timers."),
            "{:?}",
            source.differences()
        );
    }
}

#[test]
fn a_saved_run_keeps_its_note() {
    for version in since("2.0") {
        let sender = reloaded(&recorded("visits", version)["comparison"]);
        assert_eq!(sender.page().session().unwrap().author_note().unwrap().text, "KRaft waits for a timer.");
    }
}

#[test]
fn a_question_about_the_next_leader_keeps_its_moment_and_its_answer() {
    for version in since("2.1") {
        let question = &recorded("visits", version)["nextLeader"];
        let mut sender = reloaded(question);
        assert_eq!(sender.moment(), text(&question["moment"]));
        sender.send(Effect::Show(Overlay::Share));
        for link in [text(&question["link"]), &sender.page().sharing().unwrap().route.to_url("")] {
            let mut student = BrowserTab::open(link);
            student.send(SEE_WHAT_HAPPENS);
            let (session, leaders) = (student.page().session().unwrap(), student.page().panels.why.next_leaders());
            let answer = NextLeaderText::of(session, leaders.unwrap());
            assert_eq!(answer.headline, "Nodes 2, 3, 4 and 5 can win, but node 1 cannot.");
        }
    }
}

#[test]
fn a_question_keeps_its_written_answer_and_its_ending() {
    for version in since("2.2") {
        let question = &recorded("visits", version)["writtenAnswer"];
        let mut sender = reloaded(question);
        assert_eq!(sender.moment(), text(&question["moment"]));
        sender.send(Effect::Show(Overlay::Share));
        for link in [text(&question["link"]), &sender.page().sharing().unwrap().route.to_url("")] {
            let mut student = BrowserTab::open(link);
            assert!(shown_answer(&student).is_none());
            student.play(SEE_WHAT_HAPPENS);
            assert_eq!(shown_answer(&student).unwrap().headline, "Node 3.\n选举");
            assert_eq!(student.page().session().unwrap().digests(), sender.page().session().unwrap().digests());
        }
    }
}

#[test]
fn stored_patterns_read_the_next_log() {
    for version in since("2.0") {
        let mut tab = new_tab(&recorded("visits", version)["patterns"], "");
        tab.send(PageMsg::CheckLogs(CheckLogsMsg::Paste("S4 votes for S1 at T1\nS4 votes for S2 at T1".into())));
        tab.send(PageMsg::CheckLogs(CheckLogsMsg::CheckPasted));
        assert_eq!(tab.page().imported_logs.as_ref().unwrap().headline().unwrap(), "1 violation");
    }
}
