//! Chapters with beats, and what a question withholds.

use super::Visit;
use super::lessons::{LESSONS, lesson_named, node};
use super::tab::BrowserTab;
use crate::app::panels::inspector::model::card::Inspection;
use crate::app::panels::protocol_view::model::contents::run_table;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::shortcuts::{Shortcut, shortcut};
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::node_table::view::columns::{LogSpace, SlotState};
use crate::app::stage::node_table::view::table::{CellMark, NodeTable};
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::lesson_player::LessonMsg;
use crate::app::stage::run::model::view_state::ViewMsg;
use crate::lesson::{LessonStart, Stage, StudentResponse};

const NO: Effect = Effect::Lesson(LessonMsg::Guess(StudentResponse::Choice(1)));

impl Visit {
    fn at_question(lesson: &str, chapter: usize) -> Self {
        let mut visit = Self::new("");
        visit.begin(lesson, chapter, 0);
        visit.send(Effect::SkipBeats);
        visit
    }

    fn click(&mut self, is_forward: bool) {
        self.send(shortcut(&self.page, Shortcut::Page(is_forward)).unwrap());
    }

    fn beat(&self) -> Option<usize> {
        self.page.lesson_player.unfinished_passage().map(|passage| passage.index)
    }

    fn table(&self) -> NodeTable {
        run_table(
            self.page.context(),
            self.page.session().unwrap(),
            None,
            LogSpace { width_rem: 32.0, is_large: true, ..LogSpace::default() },
            false,
        )
    }

    /// The number of each node and the index of its framed entry.
    fn framed(&self) -> Vec<(u8, u64)> {
        let table = self.table();
        let cells = table.rows.iter().flat_map(|row| row.cells.iter().map(|cell| (row.id, cell)));
        cells
            .filter(|(_, cell)| cell.marks.contains(&CellMark::Framed))
            .map(|(id, cell)| (id.0 + 1, cell.column.first_offset + 1))
            .collect()
    }
}

#[test]
fn in_play_beats_follow_at_reading_speed_and_the_question_comes_last() {
    let mut visit = Visit::new("");
    visit.begin("old-entry", 3, 0);
    visit.send(Effect::PlayBeats);
    let mut shown_ms = [0; 3];
    while let Some(index) = visit.beat() {
        assert!(visit.page.playback.is_active() && visit.card().question.is_none());
        assert!(shortcut(&visit.page, Shortcut::Digit(0)).is_none());
        visit.send(PageMsg::Tick(50.0));
        shown_ms[index] += 50;
    }
    // The first beat has been read. The second hurries to its event, and has 13 words and a callout with 14.
    assert!(shown_ms[0] == 0 && (6_750..7_750).contains(&shown_ms[1]), "{shown_ms:?}");
    assert_eq!(visit.card().question.unwrap(), "Will node 5 win now?");
    assert_eq!(visit.card().beat.unwrap().earlier_sentences.len(), 2);
}

#[test]
fn the_run_stops_at_the_decision_and_frames_what_was_compared() {
    let mut visit = Visit::at_question("old-entry", 3);
    assert_eq!(visit.page.callout, None);
    visit.play(NO);
    assert_eq!(
        visit.quotation(),
        "Node 2: “I won’t vote for node 5. Its log is less up-to-date: it ends in term 3, mine in term 4.”"
    );
    assert_eq!((visit.framed(), visit.card().verdict), (vec![(2, 3), (5, 2)], None));
    assert_eq!(visit.card().beat.unwrap().highlighted_phrase, "the last entries");
    visit.send(Effect::SkipBeats);
    assert_eq!(visit.stage(), Stage::Shown(StudentResponse::Choice(1)));

    for (chapter, index) in [(0, 4), (1, 2)] {
        let mut visit = Visit::at_question("log-repair", chapter);
        visit.answer(NO);
        assert_eq!(visit.framed(), [(1, index), (2, index)]);
    }
}

#[test]
fn a_clicker_hurries_and_goes_back() {
    let mut visit = Visit::at_question("old-entry", 3);
    visit.send(NO);
    assert!(visit.page.playback.is_active());
    visit.click(true);
    let rejection = visit.quotation();
    assert_eq!((visit.beat(), visit.page.playback.is_active()), (Some(0), false));
    visit.click(true);
    visit.click(false);
    assert_eq!((visit.beat(), visit.quotation(), visit.page.playback.is_active()), (Some(0), rejection, false));
    visit.click(false);
    assert!(visit.card().question.is_some());
    for expected in [Some(1), Some(0), None] {
        visit.click(false);
        assert_eq!(visit.beat(), expected);
    }
    assert_eq!(visit.card().progress, Some((2, 6)));
}

#[test]
fn stepping_keeps_the_sentence_with_its_event() {
    let mut visit = Visit::new("");
    visit.begin("log-repair", 1, 0);
    assert_eq!(visit.beat(), Some(0));
    visit.send(Effect::Playback(PlaybackMsg::Step { is_event: false }));
    assert_eq!((visit.beat(), visit.framed()), (Some(1), vec![(1, 3), (2, 3)]));
    visit.play(Effect::Playback(PlaybackMsg::PlayPause));
    assert!(visit.card().question.is_some());
}

#[test]
fn with_reduced_motion_every_beat_is_a_still_and_every_decision_has_its_callout() {
    for lesson in LESSONS.iter().filter(|lesson| lesson.has_beats()) {
        let mut visit = Visit::new("");
        visit.page.view_state.has_reduced_motion = true;
        visit.begin(&lesson.name, 0, 0);
        let mut seen = Vec::new();
        while visit.page.lesson_player.course().unwrap().graded_attempt().is_none() {
            if let Some(passage) = visit.page.lesson_player.passage().filter(|_| visit.card().beat.is_some()) {
                assert!(!visit.page.playback.is_active());
                assert_eq!(passage.beat().position, visit.page.session().unwrap().position());
                assert_eq!(passage.beat().is_decision, visit.page.callout.is_some());
                seen.push(passage.beat().clone());
            }
            visit.click(true);
        }
        // A chapter that has become a note has no screen of its own.
        let chapters = lesson
            .chapters
            .iter()
            .map(|chapter| &chapter.timings[0].beats)
            .zip(1..)
            .filter(|&(_, number)| lesson.notes.note_chapter != Some(number));
        assert!(chapters.flat_map(|(beats, _)| beats.opening.iter().chain(&beats.answer)).eq(&seen));
    }
}

#[test]
fn the_answer_waits_while_a_class_votes() {
    let mut visit = Visit::new("");
    let start = LessonStart { chapter: 3, variant: 0, has_class: true };
    visit.play(PageMsg::BeginLesson(Box::new(lesson_named("old-entry").clone()), start));
    visit.send(Effect::SkipBeats);
    visit.play(NO);
    assert!(visit.card().question.is_some() && visit.page.callout.is_none());
    visit.play(Effect::Lesson(LessonMsg::Next));
    assert!(visit.quotation().contains("I won’t vote for node 5"));
}

#[test]
fn no_question_shows_a_callout_or_which_entries_conflict() {
    let has_conflict = |visit: &Visit| {
        visit
            .table()
            .cells()
            .any(|cell| matches!(cell.slot.state, SlotState::Conflicting | SlotState::Superseded | SlotState::Extra))
    };
    for lesson in crate::seeds::sample(LESSONS.iter()) {
        for chapter in 0..lesson.chapters.len() {
            let visit = Visit::at_question(&lesson.name, chapter);
            let is_given_away = has_conflict(&visit) || visit.page.callout.is_some();
            assert!(!(visit.page.context().has_open_question() && is_given_away), "{} {chapter}", lesson.name);
        }
    }
    for (lesson, chapter) in [("two-leaders", 1), ("longest-log", 0)] {
        let mut visit = Visit::at_question(lesson, chapter);
        assert!(!has_conflict(&visit), "{lesson}");
        visit.play(NO);
        assert!(has_conflict(&visit), "{lesson}");
    }
}

#[test]
fn a_question_about_the_current_commits_hides_them_until_it_is_answered() {
    let mut visit = Visit::at_question("write-done", 2);
    let table = visit.table();
    assert!(table.cells().all(|cell| matches!(cell.slot.state, SlotState::Withheld | SlotState::Empty)));
    assert!(table.rows.iter().all(|row| row.trailing_values == table.rows[0].trailing_values));
    visit.play(Effect::Lesson(LessonMsg::Guess(StudentResponse::ShowMe)));
    assert!(visit.table().cells().any(|cell| cell.slot.state == SlotState::Committed));

    let mut visit = Visit::at_question("no-answer", 0);
    visit.send(Effect::View(ViewMsg::Select(Some(Selected::EntryOn(node(1), 0)))));
    assert_eq!(Inspection::of(visit.page.context(), None).unwrap().text.plain(&[]), "Answer the question to see this.");
}

#[test]
fn the_timeline_marks_a_violation_only_once_it_has_happened() {
    let is_marked = |visit: &Visit| visit.page.source().timeline().unwrap().leaders.violation_us.is_some();
    let mut visit = Visit::at_question("heartbeat", 1);
    visit.play(NO);
    visit.send(Effect::SkipBeats);
    assert!(is_marked(&visit));
    visit.click(false);
    assert!(visit.card().question.is_some() && !is_marked(&visit));
}

#[test]
fn a_host_pauses_and_plays_beats() {
    let mut visit = Visit::new("");
    visit.begin("log-repair", 0, 0);
    for (command, is_going) in [("play", true), ("pause", false), ("pause", false), ("play", true)] {
        visit.send(PageMsg::HostRequest(serde_json::json!([1, format!("\"{command}\"")]).to_string()));
        assert_eq!(visit.page.playback.is_active(), is_going);
    }
}

#[test]
fn an_interrupted_answer_keeps_its_sentence_and_plays_again_on_return() {
    let mut visit = Visit::at_question("old-entry", 3);
    visit.play(NO);
    visit.click(true);
    visit.send(Effect::Playback(PlaybackMsg::PlayPause));
    assert_eq!(visit.beat(), Some(1));
    visit.send(Effect::Lesson(LessonMsg::Leave));
    visit.play(Effect::Lesson(LessonMsg::Resume));
    assert!(visit.beat() == Some(0) && visit.quotation().contains("I won’t vote for node 5"));
}

#[test]
fn only_the_tour_and_a_link_that_asks_to_play_start_by_themselves() {
    for (url, is_going) in [
        ("?lesson=log-repair", false),
        ("?lesson=tour", true),
        ("?embed&lesson=tour", false),
        ("?embed&lesson=log-repair&play=opening", true),
    ] {
        assert_eq!(BrowserTab::open(url).page().playback.is_active(), is_going, "{url}");
    }
}
