//! Visits to the first screen and the story.

use super::tab::{BrowserTab, STORY};
use crate::app::common::model::route::Screen;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::places::Place;
use crate::app::shell::model::source::interface::Side;
use crate::app::stage::chapter::model::content::{Card, Verdict};
use crate::app::stage::run::model::course::SchoolMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::tools::{Tool, ToolbarMsg};
use crate::app::stage::story::model::story_card;
use crate::app::stage::story::view::protocol::invented_rules;
use crate::lesson::Guess;
use crate::lesson::story::{Activity, Vocabulary};
use crate::raft::ReplicaId;

fn url(id: &str) -> String {
    let index = STORY.story.as_ref().unwrap().chapters.iter().position(|it| it.id == id).unwrap();
    format!("?lesson=invent-raft&chapter={}", index + 1)
}

fn card(tab: &BrowserTab) -> Card {
    story_card(tab.page().context()).unwrap()
}

fn chapter(tab: &BrowserTab) -> &str {
    &tab.page().context().story().unwrap().chapter.id
}

fn rule_count(tab: &BrowserTab) -> usize {
    invented_rules(tab.page().context().story().unwrap()).len()
}

fn next(tab: &mut BrowserTab) {
    tab.play(Effect::Lesson(SchoolMsg::Next));
}

#[test]
fn a_first_visit_is_welcomed_and_a_later_one_continues_where_it_was() {
    let mut tab = BrowserTab::open("");
    assert_eq!((tab.page().screen(), tab.url()), (Some(Screen::Welcome), ""));
    tab.follow("?lesson=invent-raft");
    (0..2).for_each(|_| next(&mut tab));
    assert_eq!(chapter(&tab.beside("")), "one-server");
    tab.back();
    assert_eq!(tab.page().screen(), Some(Screen::Welcome));
    tab.go(Place::Sandbox);
    tab.crash(1);
    assert_eq!(tab.beside("").page().place(), Place::Sandbox);

    let mut other = tab.beside(&url("auction"));
    (0..2).for_each(|_| next(&mut other));
    tab.reload();
    assert_eq!(tab.page().place(), Place::Sandbox);
}

#[test]
fn a_wrong_repair_adds_no_rule_and_leads_back_to_the_choice() {
    let mut tab = BrowserTab::open(&url("copy"));
    for (choice, verdict, rules, following) in
        [(0, Verdict::Incorrect, 0, "copy"), (2, Verdict::Correct, 1, "failures")]
    {
        tab.send(Effect::Lesson(SchoolMsg::Guess(Guess::Choice(choice))));
        assert!(!tab.page().is_moving() && card(&tab).verdict.is_none());
        next(&mut tab);
        tab.reload();
        assert_eq!((card(&tab).verdict, rule_count(&tab)), (Some(verdict), rules));
        next(&mut tab);
        assert_eq!(chapter(&tab), following);
    }
}

#[test]
fn an_attack_survives_a_reload_and_accepts_the_writes_in_any_order() {
    let mut tab = BrowserTab::open(&url("alone"));
    tab.play(Effect::Toolbar(ToolbarMsg::Use(Tool::Partition)));
    for node in [1, 1, 0] {
        tab.reload();
        assert_eq!(card(&tab).verdict, None);
        tab.send(Effect::Toolbar(ToolbarMsg::Use(Tool::Write)));
        tab.play(Effect::Toolbar(ToolbarMsg::Pick(ReplicaId(node))));
    }
    assert_eq!(card(&tab).verdict, Some(Verdict::Correct));
}

#[test]
fn the_backup_sees_the_same_after_a_crash_and_after_a_partition() {
    let mut tab = BrowserTab::open(&url("silence"));
    assert_eq!(tab.page().scene.as_ref(), tab.page().scene_beside());
    next(&mut tab);
    let primaries = [tab.page().scene.as_ref(), tab.page().scene_beside()].map(|it| it.unwrap().nodes[0].word);
    assert_eq!(primaries, ["crashed", "primary"]);
}

#[test]
fn a_free_attack_stays_open_without_a_majority_until_the_student_goes_on() {
    let mut tab = BrowserTab::open(&url("free-attack"));
    (1..=3).for_each(|node| tab.crash(node));
    assert!(tab.page().context().offers_actions() && card(&tab).verdict.is_none());
    next(&mut tab);
    assert_eq!(chapter(&tab), "limits");
    assert!(tab.page().session().unwrap().leader().is_some());
}

#[test]
fn back_returns_from_a_failure_to_figure_2() {
    let mut tab = BrowserTab::open(&url("figure-2"));
    assert_eq!(rule_count(&tab), 11);
    tab.follow(&url("alone"));
    assert_eq!(chapter(&tab), "alone");
    tab.back();
    assert_eq!(chapter(&tab), "figure-2");
}

fn assert_shows_nothing_early(tab: &BrowserTab) {
    const FIRST_USES: [(Vocabulary, &str); 7] = [
        (Vocabulary::Backups, "primary backup copy"),
        (Vocabulary::Heartbeats, "heartbeat"),
        (Vocabulary::Votes, "vote candidate"),
        (Vocabulary::Roles, "leader follower node election"),
        (Vocabulary::Terms, "term"),
        (Vocabulary::Logs, "index entry entries commit"),
        (Vocabulary::Rpcs, "requestvote appendentries"),
    ];
    let (page, scene) = (tab.page(), tab.page().scene.as_ref().unwrap());
    let nodes = scene.nodes.iter().map(|it| format!("{} {} {} ", it.name, it.hint, it.word));
    let arrows = scene.flights.iter().map(|it| format!("{} {} ", it.says, it.label));
    let events = page.source().events().unwrap().into_iter().map(|it| it.name);
    let text = nodes
        .chain(arrows)
        .chain(events)
        .chain(page.source().badges(Side::Main).into_iter().map(|it| it.tally))
        .collect::<String>()
        .to_lowercase();
    for (_, words) in FIRST_USES
        .into_iter()
        .filter(|&(idea, _)| page.context().story().is_some_and(|place| place.clip.vocabulary < idea))
    {
        assert!(words.split(' ').all(|word| !text.contains(word)), "{}: {text}", chapter(tab));
    }
}

#[test]
fn every_run_plays_within_half_a_minute_and_shows_nothing_before_it_is_invented() {
    for it in STORY
        .story
        .as_ref()
        .unwrap()
        .chapters
        .iter()
        .filter(|it| !matches!(it.activity, Activity::Summary | Activity::Explore(_)))
    {
        let choices = (0..it.trials().len()).map(Guess::Choice);
        for guess in choices.chain(it.trials().is_empty().then_some(Guess::ShowMe)) {
            let mut tab = BrowserTab::open(&url(&it.id));
            assert_shows_nothing_early(&tab);
            tab.send(Effect::Lesson(SchoolMsg::Guess(guess)));
            if guess != Guess::ShowMe {
                tab.send(Effect::Lesson(SchoolMsg::Next));
            }
            let mut frames = 0;
            while tab.page().is_moving() {
                tab.send(PageMsg::Tick(50.0));
                assert_shows_nothing_early(&tab);
                frames += 1;
                assert!(frames <= 600, "{} {guess:?}", it.id);
            }
            assert_eq!(tab.page().school.course().unwrap().stage(), crate::lesson::Stage::Shown(guess), "{}", it.id);
        }
    }
}
