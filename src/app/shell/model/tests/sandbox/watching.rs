//! A recorded run plays as its author saw it.

use super::*;
use crate::app::shell::model::tests::tab::BrowserTab;
use crate::app::stage::run::model::lesson_player::LessonMsg;
use crate::app::stage::run::model::view_state::ViewMsg;
use crate::lesson::walkthrough::{Step, Walkthrough};
use crate::milestone::Milestone;
use crate::report::entry_names::write_text;
use crate::scenario::Chapter;
use crate::seeds::seeds;
use std::collections::{BTreeMap, BTreeSet};

const FRAME_MS: u32 = 100;
const PLAY_PAUSE: Effect = Effect::Playback(PlaybackMsg::PlayPause);

/// Plays on, and returns how long each position was on screen.
fn shown_ms(sandbox: &mut Sandbox, end: u64) -> BTreeMap<u64, u32> {
    let mut durations = BTreeMap::new();
    while sandbox.visit.page.is_moving() && sandbox.session().position() < end {
        *durations.entry(sandbox.session().position()).or_default() += FRAME_MS;
        sandbox.visit.send(PageMsg::Tick(FRAME_MS.into()));
    }
    durations
}

#[test]
fn playback_shows_the_pictures_that_the_author_saw_and_rests_at_faults_and_writes() {
    let mut author = Sandbox::new(Family::Classic);
    let mut seen = BTreeSet::from([0]);
    for label in format!("Force timeout, 1, Deliver all, {}", FIGURE_8.join(", ")).split(", ") {
        if label == "Deliver all" {
            author.visit.send(Effect::Toolbar(ToolbarMsg::DeliverAll));
            seen.extend(shown_ms(&mut author, u64::MAX).into_keys());
        } else {
            author.click(label);
        }
        seen.insert(author.session().position());
    }
    let end = seen.pop_last().unwrap();
    for effect in [Effect::WatchFromStart, PLAY_PAUSE, Effect::Playback(PlaybackMsg::PlayTo(end))] {
        let mut recipient = Sandbox::linked(&author.session().run());
        recipient.go_to(0);
        recipient.visit.send(effect.clone());
        let durations = shown_ms(&mut recipient, end);
        assert!(durations.keys().eq(&seen), "{effect:?}: {durations:?}");
        for named in recipient.visit.page.source().timeline().unwrap().scale.moves.iter() {
            if named.action.is_fault() || named.name().starts_with("The client") {
                assert!(durations[&named.end] >= 1_400, "{effect:?}: {named:?}");
            }
        }
    }
}

#[test]
fn watching_stops_at_the_shared_moment_even_after_a_pause() {
    let mut author = Sandbox::elected(Family::Classic.other());
    author.click("Write, Step, Step, Crash, 1, Step, Restart, 1, Back");
    assert!(!author.visit.page.context().can_watch());
    let mut recipient = Sandbox::linked(&author.session().run());
    assert!(recipient.visit.page.context().can_watch());
    recipient.visit.send(Effect::WatchFromStart);
    assert_eq!(recipient.session().position(), 0);
    shown_ms(&mut recipient, 5);
    recipient.visit.send(PLAY_PAUSE);
    recipient.visit.send(PLAY_PAUSE);
    recipient.watch();
    assert_eq!(recipient.session().run(), author.session().run());

    recipient.visit.send(Effect::WatchFromStart);
    recipient.click("Crash, 2");
    assert!(!recipient.visit.page.context().can_watch() && recipient.visit.page.playback.watched_moment().is_none());
}

#[test]
fn watching_the_past_of_a_question_shows_no_answer() {
    let mut author = Sandbox::figure_8();
    author.go_to(40);
    let question = Chapter { position: 40, text: "Is x = 1 safe?".into(), ..Chapter::default() };
    let mut run = author.session().run();
    run.chapters.push(question);
    let mut recipient = Sandbox::linked(&run);
    recipient.visit.send(Effect::WatchFromStart);
    while recipient.visit.page.is_moving() {
        for msg in [
            PLAY_PAUSE.into(),
            PLAY_PAUSE.into(),
            PageMsg::Tick(250.0),
            PageMsg::Tick(250.0),
            PageMsg::Tick(250.0),
            PageMsg::Tick(250.0),
        ] {
            recipient.visit.send(msg);
            let page = &recipient.visit.page;
            assert!(page.context().withholds_controls() && page.callout.is_none());
            assert!(page.source().steps().is_none() && page.source().request_receipt().is_none());
            assert!(page.source().chapter_card(&page.source().narration().unwrap()).is_some());
        }
    }
    assert!(recipient.visit.page.context().question().is_some());
}

#[test]
fn a_shared_election_is_watched_on_its_own_screen() {
    let mut author = BrowserTab::open("?election");
    author.send(Effect::View(ViewMsg::Select(Some(Selected::Node(ReplicaId(1))))));
    for _ in 0..4 {
        author.send(Effect::Playback(PlaybackMsg::Step { is_event: true }));
    }
    assert!(!author.page().context().can_watch());
    let mut recipient = BrowserTab::open(&author.shared());
    assert!(recipient.page().context().can_watch());
    recipient.play(Effect::WatchFromStart);
    assert!(recipient.page().source().controls().is_by_hand);
    assert_eq!(recipient.moment(), author.moment());
}

#[test]
fn a_move_that_changes_no_node_is_described_while_playback_rests_at_it() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.click("Write, Drop all");
    let end = sandbox.session().position();
    let description = sandbox.visit.page.source().narration().unwrap().brief;
    sandbox.go_to(0);
    sandbox.visit.send(PLAY_PAUSE);
    shown_ms(&mut sandbox, end);
    assert_eq!(sandbox.visit.page.source().narration().unwrap().brief, description);
}

#[test]
fn a_walkthrough_and_an_answer_play_wave_by_wave() {
    let mut author = Sandbox::figure_8();
    let last_step = Step::at(author.session());
    author.go_to(1);
    let mut run = author.session().run();
    run.chapters.push(Chapter { position: 1, text: "What happens?".into(), ..Chapter::default() });
    let mut student = Sandbox::linked(&run);
    student.visit.send(Effect::Lesson(LessonMsg::Answer(None)));

    let walkthrough = Walkthrough::new(String::new(), vec![Step::at(author.session()), last_step]);
    author.visit.send(Effect::PlayWalkthrough(Box::new(walkthrough)));
    author.watch();
    author.visit.send(Effect::Lesson(LessonMsg::Next));
    assert!(author.visit.page.source().timeline().unwrap().leaders.periods.is_empty());
    for viewer in [&mut student, &mut author] {
        // The timeout is followed by four waves of four messages.
        assert_eq!(Vec::from_iter(shown_ms(viewer, 18).into_keys()), [1, 5, 9, 13, 17]);
    }
}

/// Watches a link, and returns each headline with the last position and the time for which it was shown.
fn watched_headlines(run: &Run) -> Vec<(String, u64, u32)> {
    let mut recipient = Sandbox::linked(run);
    recipient.visit.send(Effect::WatchFromStart);
    let mut shown: Vec<(String, u64, u32)> = Vec::new();
    while recipient.visit.page.is_moving() {
        let caption = recipient.visit.page.source().caption().map(|caption| caption.text);
        let (headline, position) = (caption.unwrap_or_else(|| recipient.headline()), recipient.session().position());
        match shown.last_mut() {
            Some((text, last_position, duration_ms)) if *text == headline => {
                (*last_position, *duration_ms) = (position, *duration_ms + FRAME_MS);
            }
            _ => shown.push((headline, position, FRAME_MS)),
        }
        recipient.visit.send(PageMsg::Tick(FRAME_MS.into()));
    }
    shown
}

fn let_time_pass(sandbox: &mut Sandbox, duration_us: u64) {
    let session = sandbox.visit.page.runs.session_mut().unwrap();
    let end_us = session.playhead_us() + duration_us;
    while session.playhead_us() < end_us && session.step() {}
}

#[test]
fn watching_leaves_time_to_read_the_headline_of_each_win_and_of_what_led_to_it() {
    for seed in seeds(40) {
        let random = &mut Random::new(seed);
        let mut author = Sandbox::elected(random.pick(&Family::ALL));
        for _ in 0..5 {
            author.click_at_random(random);
            let_time_pass(&mut author, random.pick(&[0, 3_000_000, 20_000_000]));
        }
        let (session, shown) = (author.session(), watched_headlines(&author.session().run()));
        let milestones = session.milestones(1..=session.position() - 1);
        for win in milestones.iter().filter(|reached| matches!(reached.milestone, Milestone::Won { .. })) {
            for position in [win.position - 1, win.position] {
                let Some((text, _, duration_ms)) = shown.iter().find(|&&(_, last, _)| last >= position) else {
                    continue;
                };
                assert!(*duration_ms >= 1_400, "seed {seed}: “{text}” for {duration_ms} ms at {position}");
            }
        }
    }
}

#[test]
fn watching_hurries_through_failed_elections_but_not_past_the_deciding_one() {
    let mut author = Sandbox::elected(Family::Classic);
    author.click("Crash, 1, Crash, 2, Crash, 3");
    let restart = crate::sim::Command::Restart { replica: ReplicaId(1), is_wiped: false };
    let session = author.visit.page.runs.session_mut().unwrap();
    session.schedule(crate::sim::Plan { at_us: 120_000_000, command: restart }).unwrap();
    let_time_pass(&mut author, 240_000_000);
    let shown = watched_headlines(&author.session().run());
    let total_ms: u32 = shown.iter().map(|&(_, _, duration_ms)| duration_ms).sum();
    assert!(total_ms < 120_000, "{total_ms} ms for four minutes");
    let is_seen = |words| {
        shown
            .iter()
            .any(|(text, position, duration_ms)| text.contains(words) && *position > 100 && *duration_ms >= 1_400)
    };
    assert!(is_seen("is a candidate") && is_seen("leader."), "{shown:?}");
}

#[test]
fn a_routine_write_gets_one_caption_but_the_last_write_and_a_lost_one_keep_their_headlines() {
    for family in Family::ALL {
        let mut author = Sandbox::elected(family);
        author.click("Write, Deliver all, Crash, 5, Write, Deliver all, Write, Drop all, Crash, 1");
        author.click("Step, Step, Restart, 5, Force timeout, 2, Deliver all");
        let shown = watched_headlines(&author.session().run());
        let texts_about =
            |write| Vec::from_iter(shown.iter().map(|(text, ..)| text).filter(|text| text.contains(write)));
        assert_eq!(texts_about("x = 1"), ["The cluster commits x = 1."], "{shown:#?}");
        assert_eq!(texts_about("x = 2"), ["The cluster commits x = 2."], "{shown:#?}");
        assert!(!texts_about("x = 3").is_empty() && texts_about("commits x = 3").is_empty(), "{shown:#?}");

        let mut author = Sandbox::elected(family);
        author.click("Write, Deliver all");
        let shown = watched_headlines(&author.session().run());
        assert!(shown.iter().all(|(text, ..)| !text.starts_with("The cluster commits")), "{shown:#?}");
    }
}

#[test]
fn a_write_that_is_captioned_as_committed_is_committed_before_the_next_move() {
    let mut caption_count = 0;
    for seed in seeds(60) {
        let random = &mut Random::new(seed);
        let mut author = Sandbox::elected(random.pick(&Family::ALL));
        for _ in 0..6 {
            author.click_at_random(random);
            author.click(random.pick(&["Deliver all", "Cancel"]));
        }
        for (text, last_position, _) in watched_headlines(&author.session().run()) {
            let Some(write) = text.strip_prefix("The cluster commits ") else { continue };
            let mut actions = author.session().commands().iter().filter(|action| action.step >= last_position);
            let next_move = actions.find(|action| crate::moves::starts_something(action.command)).unwrap();
            let sim = author.session().after_step(next_move.step).unwrap();
            let log = sim.committed_log();
            let mut committed = (0..log.end_offset()).filter_map(|offset| write_text(log.get(offset)?.payload));
            assert!(committed.any(|name| format!("{name}.") == write), "seed {seed}: {text}");
            caption_count += 1;
        }
    }
    assert!(caption_count > 0);
}
