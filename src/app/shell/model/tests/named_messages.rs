//! The picture at each beat: its named message, its label, its crosses and its speech bubble.

use super::Visit;
use super::lessons::LESSONS;
use super::tab::{BrowserTab, STORY, TOUR};
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::narrated::message_details;
use crate::app::shell::model::page::Page;
use crate::app::stage::callout::view::placement::place_whole_bubble;
use crate::app::stage::cluster::view::arrows::{Arrow, Arrows, MarkKind};
use crate::app::stage::cluster::view::key::{Key, Symbol};
use crate::app::stage::cluster::view::layout::SceneLayout;
use crate::app::stage::cluster::view::narrated::Emphasis;
use crate::app::stage::cluster::view::placement::StageArea;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::lesson_player::LessonMsg;
use crate::lesson::movement::MessageKind;
use crate::lesson::{Lesson, LessonStart, StudentResponse};
use crate::seeds::sample;
use crate::sim::{Command, client_number};

/// The cluster view of a lesson at 1366x650.
const LAPTOP: StageArea = StageArea { width: 501.0, height: 496.0, rem: 16.0, has_client: true };
const LAPTOP_IN_STORY: StageArea = StageArea { width: 592.0, height: 598.0, ..LAPTOP };

pub fn picture(page: &Page) -> (SceneLayout, Arrows) {
    let (scene, source) = (page.scene.as_ref().unwrap(), page.source());
    let area = if page.context().story().is_some() { LAPTOP_IN_STORY } else { LAPTOP };
    let layout = SceneLayout::new(scene, &area, &source.clients());
    let (details, at_us) = (message_details(page, None), page.playhead_us().unwrap());
    let arrows = Arrows::new(scene, &layout, &details, at_us, &Arrows::default());
    (layout, arrows)
}

/// Each label, after the link of its arrow.
pub fn labels(page: &Page) -> Vec<String> {
    let (_, arrows) = picture(page);
    let describe = |Arrow { flight, label, .. }: &Arrow| {
        Some(format!("{}→{} {}", flight.from, flight.to, label.as_ref()?.lines.join(" ")))
    };
    arrows.arrows.iter().filter_map(|arrow| describe(arrow)).collect()
}

/// Pages through every chapter and every answer, and returns what `find_fault` says about each beat.
fn faults_in(lesson: &Lesson, variant: usize, find_fault: impl Fn(&Page) -> Option<String>) -> Vec<String> {
    let mut faults = Vec::new();
    for chapter in 0..lesson.chapters.len() {
        let trial_count = lesson.story.as_ref().map_or(0, |story| story.chapters[chapter].trials().len());
        let choices = (0..trial_count).map(StudentResponse::Choice);
        for response in choices.chain((trial_count == 0).then_some(StudentResponse::ShowMe)) {
            let mut visit = Visit::new("");
            visit.page.view_state.has_reduced_motion = true;
            visit.send(PageMsg::BeginLesson(
                Box::new(lesson.clone()),
                LessonStart { chapter, variant, has_class: false },
            ));
            while let Some(course) =
                visit.page.lesson_player.course().filter(|course| course.chapter_index() == chapter)
            {
                let sentence =
                    visit.page.lesson_player.passage().and_then(|passage| passage.texts().pop()).unwrap_or_default();
                let place = format!("{} {}, variant {variant}, “{sentence}”", lesson.name, chapter + 1);
                faults.extend(find_fault(&visit.page).map(|fault| format!("{place}: {fault}")));
                if visit.page.lesson_player.unfinished_passage().is_some() {
                    visit.send(Effect::Lesson(LessonMsg::Next));
                } else if course.can_reveal() && !course.is_open_ended() {
                    visit.play(Effect::Lesson(LessonMsg::Guess(response)));
                } else {
                    break;
                }
            }
        }
    }
    faults
}

/// Checks the tour, the story and one variant of every lesson.
fn assert_at_every_beat(find_fault: impl Fn(&Page) -> Option<String>) {
    let lessons = sample(LESSONS.iter().enumerate()).chain([(0, &*STORY), (0, &*TOUR)]);
    let mut faults: Vec<_> = lessons
        .flat_map(|(index, lesson)| faults_in(lesson, index % lesson.variants.len().max(1), &find_fault))
        .collect();
    faults.dedup();
    assert!(faults.is_empty(), "{faults:#?}");
}

/// The mark follows from the arrow's own text and entries, not from the summary by which the message was found.
const fn expected_mark(kind: MessageKind) -> &'static [MarkKind] {
    match kind {
        MessageKind::Entries | MessageKind::Snapshot | MessageKind::Bid => &[MarkKind::Entries],
        MessageKind::Heartbeat => &[MarkKind::Heartbeat],
        MessageKind::RefusedVote | MessageKind::Rejection => &[MarkKind::No],
        MessageKind::GrantedVote
        | MessageKind::Acknowledgement
        | MessageKind::FetchResponse
        | MessageKind::BidResponse => &[MarkKind::Yes],
        MessageKind::ClientResponse => &[MarkKind::Yes, MarkKind::No],
        _ => &[MarkKind::Request],
    }
}

#[test]
fn only_the_named_message_has_a_label_and_it_has_all_its_fields() {
    assert_at_every_beat(|page| {
        let beat = page.context().reached_beat()?;
        let Some((_, narrated)) = &page.lesson_player.narrated else {
            return beat.message().map(|_| "not narrated".to_owned());
        };
        let (_, Arrows { mut arrows, .. }) = picture(page);
        // Any message says why it passes through a wall.
        let is_in_wall = |Arrow { flight, .. }: &Arrow| {
            [flight.from, flight.to].map(client_number) == [None; 2]
                && page.session().unwrap().sim().is_blocked(flight.from, flight.to)
        };
        arrows.retain(|arrow| arrow.label.is_some() && (arrow.emphasis == Emphasis::Named || !is_in_wall(arrow)));
        let is_right = match (beat.message(), &arrows[..]) {
            (None, []) => true,
            (Some(message), [arrow]) => {
                message.sender.is_none_or(|number| number == arrow.flight.from.0 + 1)
                    && message.receiver.is_none_or(|number| number == arrow.flight.to.0 + 1)
                    && arrow
                        .mark
                        .kind
                        .is_some_and(|kind| kind == MarkKind::Lost || expected_mark(message.kind).contains(&kind))
                    && narrated.field_texts.len() == message.fields.len()
            }
            _ => false,
        };
        (!is_right).then(|| format!("{:?}", labels(page)))
    });
}

#[test]
fn no_cross_stands_on_a_working_link_unless_the_script_dropped_that_message() {
    assert_at_every_beat(|page| {
        let session = page.session()?;
        let was_dropped = |id| {
            let mut commands = session.commands().iter().map(|action| action.command);
            commands
                .any(|command| matches!(command, Command::Drop { from, to, number, .. } if (from, to, number) == id))
        };
        let mut crosses = page.scene.as_ref()?.flights.iter().filter(|flight| flight.lost.is_some());
        let stray =
            crosses.find(|flight| !session.sim().is_blocked(flight.from, flight.to) && !was_dropped(flight.id()))?;
        Some(format!("{}→{}", stray.from, stray.to))
    });
}

#[test]
fn with_three_nodes_and_no_partition_every_callout_is_a_bubble_on_a_laptop() {
    assert_at_every_beat(|page| {
        let (callout, scene) = page.callout.as_ref().zip(page.scene.as_ref())?;
        let (layout, arrows) = picture(page);
        (scene.nodes.len() <= 3
            && layout.partition_lines.is_empty()
            && place_whole_bubble(callout, scene, &layout, &arrows).is_none())
        .then(|| callout.quotation())
    });
}

#[test]
fn a_label_has_the_values_of_the_run() {
    for (query, label) in [
        ("log-repair&chapter=2&beat=3", "1→2 AppendEntries Do you have index 2, term 6?"),
        ("snapshots&chapter=3&beat=3", "1→3 AppendEntries Do you have index 5, term 1?"),
        ("kraft-log-repair&beat=3", "2→1 Fetch from offset 3 my last epoch is 5"),
        ("tour&chapter=4&beat=3", "3→1 stored"),
    ] {
        assert_eq!(labels(BrowserTab::open(&format!("?lesson={query}")).page()), [label], "{query}");
    }
}

#[test]
fn the_key_names_the_message_and_a_question_mark_always_asks() {
    for (query, symbol, meaning) in [
        ("who-asks-whom&chapter=4&beat=1", Symbol::Mark(MarkKind::Yes), "Fetch response"),
        ("who-asks-whom&beat=2", Symbol::Mark(MarkKind::Request), "Fetch"),
        ("graceful-shutdown&beat=2", Symbol::Announcement, "EndQuorumEpoch"),
        ("snapshot-loop&chapter=2&beat=1", Symbol::Mark(MarkKind::Entries), "data"),
        ("invent-raft&beat=2", Symbol::Mark(MarkKind::Entries), "data"),
    ] {
        let tab = BrowserTab::open(&format!("?lesson={query}"));
        let (_, arrows) = picture(tab.page());
        let key = Key::new(tab.page().scene.as_ref().unwrap(), &arrows);
        assert_eq!(key.items(false), [(symbol, meaning.to_owned())], "{query}");
    }
}

#[test]
fn a_note_shows_what_the_shape_of_a_node_cannot() {
    for (query, expected) in [
        ("safety-properties&beat=2", ["timed out", "timed out", ""]),
        ("vote-on-disk&beat=3", ["", "disk lost", ""]),
        ("vote-on-disk&chapter=2&beat=2", ["", "restarted\nvoted for 1", "timed out"]),
        ("restored-backup&chapter=2&beat=2", ["", "from backup", ""]),
        ("slow-leader&beat=3", ["sync: 2 s", "", ""]),
        ("timing&chapter=2&beat=1", ["round trip: 400–500\u{a0}ms", "", ""]),
        ("timing&chapter=3&beat=1", ["timeout: 5–10\u{a0}s"; 3]),
        ("redirects-and-leases&chapter=5&beat=1", ["", "no contact for 19\u{a0}s", ""]),
        ("redirects-and-leases&chapter=5&beat=2", ["", "lease expired", ""]),
        ("power-failure&beat=2", ["syncs every 120\u{a0}s"; 3]),
        ("kraft-election&chapter=4&beat=1", ["", "leader unknown", ""]),
        ("invent-raft&chapter=19&beat=6", ["highest bid: $50", "highest bid: $50", ""]),
        // TimeoutNow and a granted pre-vote start an election without a timeout.
        ("restart&chapter=4&beat=2", [""; 3]),
        ("kraft-election&chapter=3&beat=3", [""; 3]),
    ] {
        let tab = BrowserTab::open(&format!("?lesson={query}"));
        let nodes = &tab.page().scene.as_ref().unwrap().nodes;
        assert_eq!(
            Vec::from_iter(nodes.iter().map(|node| node.badges.note.clone().unwrap_or_default())),
            expected,
            "{query}"
        );
    }
}

#[test]
fn only_a_sentence_about_an_event_marks_what_it_changed() {
    for (query, expected) in
        [("log-repair&beat=2", false), ("vote-on-disk&beat=3", true), ("log-repair&beat=2&view=protocol", true)]
    {
        assert_eq!(
            BrowserTab::open(&format!("?lesson={query}")).page().context().marks_last_event(),
            expected,
            "{query}"
        );
    }
}
