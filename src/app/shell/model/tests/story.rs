//! Visits to the first screen and the story.

use super::tab::{BrowserTab, STORY};
use crate::app::common::model::route::Screen;
use crate::app::places::welcome::model::demo::Demo;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::places::Place;
use crate::app::stage::callout::view::content::Callout;
use crate::app::stage::chapter::model::content::{ButtonStyle, Card, Verdict};
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::lesson_player::LessonMsg;
use crate::app::stage::run::model::view_state::ViewMsg;
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::app::stage::story::model::card::story_card;
use crate::app::stage::story::model::rules::invented_rules;
use crate::lesson::story::{Activity, Chapter, Vocabulary};
use crate::lesson::{Stage, StudentResponse};
use crate::raft::ReplicaId;
use crate::sim::client_number;

const FRAME_MS: f64 = 100.0;
const ALICE: Selected = Selected::Client(0);
const BOB: Selected = Selected::Client(1);

pub fn chapters() -> &'static [Chapter] {
    &STORY.story.as_ref().unwrap().chapters
}

pub fn url(id: &str) -> String {
    format!("?lesson=invent-raft&chapter={}", chapters().iter().position(|chapter| chapter.id == id).unwrap() + 1)
}

pub fn card(tab: &BrowserTab) -> Card {
    story_card(tab.page().context()).unwrap()
}

fn chapter(tab: &BrowserTab) -> &str {
    &tab.page().context().story().unwrap().chapter.id
}

fn rule_count(tab: &BrowserTab) -> usize {
    let context = tab.page().context();
    invented_rules(context, context.story().unwrap()).len()
}

fn next(tab: &mut BrowserTab) {
    tab.play(Effect::Lesson(LessonMsg::Next));
}

pub fn finish_beats(tab: &mut BrowserTab) {
    while tab.page().lesson_player.unfinished_passage().is_some() {
        tab.send(Effect::Lesson(LessonMsg::Next));
    }
}

fn node(number: u8) -> Selected {
    Selected::Node(ReplicaId(number - 1))
}

/// Selects a subject, and returns the entries of its menu.
pub fn offers(tab: &mut BrowserTab, subject: Selected) -> Vec<(String, Effect)> {
    tab.send(Effect::View(ViewMsg::Select(Some(subject))));
    let offers = tab.page().source().menu().map(|menu| menu.offers).unwrap_or_default();
    offers.into_iter().map(|offer| (offer.text, offer.effect)).collect()
}

fn offer(tab: &mut BrowserTab, subject: Selected, text: &str) -> Effect {
    let all = offers(tab, subject);
    all.iter().find(|(own, _)| own.starts_with(text)).unwrap_or_else(|| panic!("no {text} in {all:?}")).1.clone()
}

fn act(tab: &mut BrowserTab, subject: Selected, text: &str) {
    let effect = offer(tab, subject, text);
    tab.play(effect);
}

fn press(tab: &mut BrowserTab, text: &str) {
    let button = card(tab).buttons.into_iter().find(|button| button.text == text);
    tab.play(button.unwrap_or_else(|| panic!("no button {text}")).effect);
}

fn receipts(tab: &BrowserTab) -> Vec<String> {
    tab.page().source().clients().iter().map(|client| client.description()).collect()
}

#[test]
fn a_first_visit_is_welcomed_and_a_later_one_continues_where_it_was() {
    let mut tab = BrowserTab::open("");
    assert_eq!((tab.page().screen(), tab.url()), (Some(Screen::Welcome), ""));
    tab.follow("?lesson=invent-raft");
    finish_beats(&mut tab);
    next(&mut tab);
    assert_eq!(chapter(&tab.beside("")), "one-server");
    tab.back();
    assert_eq!(tab.page().screen(), Some(Screen::Welcome));
    tab.go(Place::Sandbox);
    tab.crash(1);
    assert_eq!(tab.beside("").page().current_place(), Place::Sandbox);

    let mut other = tab.beside(&url("auction"));
    finish_beats(&mut other);
    next(&mut other);
    tab.reload();
    assert_eq!(tab.page().current_place(), Place::Sandbox);
}

#[test]
fn the_sandbox_continues_the_run_of_the_first_screen_and_keeps_saved_work() {
    let mut tab = BrowserTab::sandbox();
    tab.crash(4);
    let own = tab.moment();
    tab.follow("?screen=welcome");
    let mut demo = Demo::default();
    demo.toggle_node(ReplicaId(0));
    demo.settle();
    tab.follow(&demo.link().unwrap());
    assert_eq!(
        (tab.page().current_place(), tab.page().session().unwrap().digests()),
        (Place::Sandbox, demo.session.digests())
    );
    assert_eq!(tab.beside("").moment(), own);
    tab.crash(2);
    let [earlier] = &tab.page().runs.saved(&tab.storage)[..] else {
        panic!("the earlier run is not the only other one")
    };
    tab.send(Effect::Runs(RunsMsg::OpenSaved(earlier.id.clone())));
    assert_eq!(tab.moment(), own);
}

#[test]
fn a_wrong_repair_adds_no_rule_and_leads_back_to_the_choice() {
    let mut tab = BrowserTab::open(&url("copy"));
    for (choice, verdict, rules, following) in
        [(0, Verdict::Incorrect, 0, "copy"), (2, Verdict::Correct, 1, "failures")]
    {
        tab.send(Effect::Lesson(LessonMsg::Guess(StudentResponse::Choice(choice))));
        assert_eq!((card(&tab).verdict, rule_count(&tab)), (None, 0));
        finish_beats(&mut tab);
        tab.reload();
        assert_eq!((card(&tab).verdict, rule_count(&tab)), (Some(verdict), rules));
        next(&mut tab);
        assert_eq!(chapter(&tab), following);
    }
}

#[test]
fn each_right_repair_stops_at_a_callout_and_marks_its_rule_there() {
    for chapter in chapters().iter().filter(|chapter| matches!(chapter.activity, Activity::Repair { .. })) {
        let mut tab = BrowserTab::open(&url(&chapter.id));
        finish_beats(&mut tab);
        let (before, choice) = (rule_count(&tab), chapter.correct_trial().unwrap());
        tab.play(Effect::Lesson(LessonMsg::Guess(StudentResponse::Choice(choice))));
        let clip = &chapter.trials()[choice];
        for _ in 0..clip.deciding {
            next(&mut tab);
        }
        assert_eq!(tab.page().session().unwrap().position(), clip.beats[clip.deciding].position, "{}", chapter.id);
        assert!(tab.page().callout.is_some() && rule_count(&tab) == before + 1, "{}", chapter.id);
    }
}

#[test]
fn an_attack_survives_a_reload_and_accepts_the_bids_in_any_order() {
    let mut tab = BrowserTab::open(&url("alone"));
    act(&mut tab, node(2), "Isolate");
    for bidder in [BOB, BOB, ALICE] {
        tab.reload();
        assert!(card(&tab).verdict.is_none() && card(&tab).buttons.iter().any(|button| button.text == "Try again"));
        act(&mut tab, bidder, "Bid");
    }
    assert_eq!(card(&tab).verdict, Some(Verdict::Correct));
    assert_eq!(receipts(&tab)[0], "Alice, ✗ told “$90 saved”, but server 2 lacks it");
}

#[test]
fn a_copy_in_flight_arrives_before_the_verdict() {
    let mut tab = BrowserTab::open(&url("late-copy"));
    let bid = offer(&mut tab, ALICE, "Bid $50");
    tab.send(bid);
    assert_eq!(tab.page().scene.as_ref().unwrap().flights[0].text.name, "bid $50");
    let crash = offer(&mut tab, node(1), "Crash");
    tab.send(crash);
    assert_eq!(card(&tab).verdict, None);
    tab.play(PageMsg::Tick(0.0));
    assert_eq!(card(&tab).verdict, Some(Verdict::Incorrect));
    assert_eq!(receipts(&tab)[0], "Alice, ✓ $50 saved, no primary reachable");
}

#[test]
fn a_selection_offers_exactly_the_allowed_actions_even_during_the_opening() {
    let mut tab = BrowserTab::open(&url("wait-for-both"));
    let texts = |tab: &mut BrowserTab, subject| offers(tab, subject).into_iter().map(|it| it.0).collect::<Vec<_>>();
    assert!(tab.page().lesson_player.unfinished_passage().is_some());
    assert_eq!([texts(&mut tab, node(2)), texts(&mut tab, BOB)], [&["Crash", "Isolate"][..], &["Bid $60"]]);
    act(&mut tab, node(2), "Isolate");
    assert_eq!([texts(&mut tab, node(1)), texts(&mut tab, BOB)], [&["Crash"][..], &[]]);
    let mut tab = BrowserTab::open(&url("anyone-wins"));
    assert_eq!([texts(&mut tab, node(2)), texts(&mut tab, node(3))], [&["Crash", "Force timeout"][..], &["Restart"]]);
}

#[test]
fn the_student_can_attack_a_repaired_design_and_sees_the_rule_stop_them() {
    let mut tab = BrowserTab::open(&format!("{}&play=2", url("compare")));
    finish_beats(&mut tab);
    press(&mut tab, "Try to break it");
    act(&mut tab, node(1), "Crash");
    tab.reload();
    act(&mut tab, node(3), "Restart");
    act(&mut tab, node(3), "Force timeout");
    assert_eq!(card(&tab).headline, "The new rule stopped you.");
    let quotation = tab.page().callout.as_ref().unwrap().quotation();
    assert!(quotation.starts_with("Node 2: “I won’t vote for node 3. Its log is 1 entry shorter"), "{quotation}");
    press(&mut tab, "Continue");
    assert_eq!(chapter(&tab), "long-log");
}

#[test]
fn a_prepared_attack_is_called_an_example() {
    let mut tab = BrowserTab::open(&url("one-server"));
    act(&mut tab, node(1), "Crash");
    assert_eq!(card(&tab).headline, "You broke it.");
    next(&mut tab);
    assert_eq!(card(&tab).headline, "An example attack");
    let mut tab = BrowserTab::open(&url("one-server"));
    next(&mut tab);
    assert_eq!(card(&tab).headline, "An example attack");
}

#[test]
fn the_progress_bar_opens_each_part() {
    let mut tab = BrowserTab::open(&url("copy"));
    for (part, (_, effect)) in card(&tab).progress_segments.into_iter().enumerate().rev() {
        tab.send(effect);
        assert_eq!(chapter(&tab), chapters().iter().find(|chapter| chapter.part == part).unwrap().id);
    }
}

#[test]
fn the_backup_sees_the_same_after_a_crash_and_after_a_partition() {
    let mut tab = BrowserTab::open(&url("silence"));
    finish_beats(&mut tab);
    assert_eq!(tab.page().scene.as_ref(), tab.page().compared_scene());
    next(&mut tab);
    let primaries =
        [tab.page().scene.as_ref(), tab.page().compared_scene()].map(|scene| scene.unwrap().nodes[0].state_word);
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

pub fn assert_shows_nothing_early(tab: &BrowserTab) {
    const FIRST_USES: [(Vocabulary, &str); 7] = [
        (Vocabulary::Backups, "primary backup copy"),
        (Vocabulary::Heartbeats, "heartbeat"),
        (Vocabulary::Votes, "vote candidate"),
        (Vocabulary::Roles, "leader follower node election"),
        (Vocabulary::Terms, "term"),
        (Vocabulary::Logs, "index entry entries commit"),
        (Vocabulary::Rpcs, "requestvote appendentries nextindex replica changed"),
    ];
    let (page, scene) = (tab.page(), tab.page().scene.as_ref().unwrap());
    let nodes = scene.nodes.iter().map(|node| format!("{} {} {} ", node.name, node.hint, node.state_word));
    let arrows =
        scene.flights.iter().map(|flight| format!("{} {} {} ", flight.text.name, flight.text.summary(), flight.label));
    let text = nodes
        .chain(arrows)
        .chain(receipts(tab))
        .chain(page.callout.iter().map(Callout::quotation))
        .chain(page.scene.iter().flat_map(|scene| &scene.nodes).map(|node| node.badges.tally_text.clone()))
        .collect::<String>()
        .to_lowercase();
    for (_, words) in FIRST_USES
        .into_iter()
        .filter(|&(idea, _)| page.context().story().is_some_and(|place| place.clip.vocabulary < idea))
    {
        assert!(words.split(' ').all(|word| !text.contains(word)), "{}: {text}", chapter(tab));
    }
}

/// The texts of the card and of the new rule.
fn texts(tab: &BrowserTab) -> Vec<String> {
    let (card, context) = (card(tab), tab.page().context());
    let beat = card.beat.iter().flat_map(|text| {
        text.earlier_sentences.iter().cloned().chain([format!(
            "{}{}{}",
            text.text_before.plain(&[]),
            text.highlighted_phrase,
            text.text_after.plain(&[])
        )])
    });
    let rules = invented_rules(context, context.story().unwrap()).into_iter().filter(|rule| rule.is_new);
    let choices = card.choices.iter().map(|rule_change| rule_change.text.clone());
    let optional = [&card.answered_question, &card.question, &card.instruction].into_iter().flatten().cloned();
    let own = [card.headline.clone(), card.text.plain(&[])].into_iter().chain(optional);
    own.chain(beat).chain(choices).chain(rules.map(|rule| rule.text.to_owned())).collect()
}

fn word_count<'a>(texts: impl IntoIterator<Item = &'a String>) -> usize {
    texts.into_iter().map(|text| text.split_whitespace().count()).sum()
}

#[test]
fn every_run_shows_its_callouts_and_nothing_before_it_is_invented() {
    for chapter in
        chapters().iter().filter(|chapter| !matches!(chapter.activity, Activity::Summary | Activity::Explore(_)))
    {
        let choices = (0..chapter.trials().len()).map(StudentResponse::Choice);
        for response in choices.chain(chapter.trials().is_empty().then_some(StudentResponse::ShowMe)) {
            let mut tab = BrowserTab::open(&url(&chapter.id));
            let play_beats = |tab: &mut BrowserTab| loop {
                assert_shows_nothing_early(tab);
                let needs_callout = tab.page().context().reached_beat().is_some_and(|beat| beat.is_decision);
                assert!(!needs_callout || tab.page().callout.is_some(), "{:?}", texts(tab));
                match tab.page().lesson_player.unfinished_passage() {
                    None => break,
                    Some(_) if tab.page().is_moving() => tab.send(PageMsg::Tick(250.0)),
                    Some(_) => tab.send(Effect::Lesson(LessonMsg::Next)),
                }
            };
            play_beats(&mut tab);
            if chapter.activity != Activity::Watch {
                tab.send(Effect::Lesson(LessonMsg::Guess(response)));
                play_beats(&mut tab);
                assert_eq!(
                    tab.page().lesson_player.course().unwrap().stage(),
                    Stage::Shown(response),
                    "{}",
                    chapter.id
                );
            }
        }
    }
}

/// Watches each attack's example, and chooses each right repair at once.
#[test]
fn the_main_path_draws_an_arrow_within_40_words_and_takes_at_most_25_minutes() {
    let mut tab = BrowserTab::open("?lesson=invent-raft");
    let (mut read, mut on_screen, mut animation_ms, mut words_before_arrow) = (Vec::new(), Vec::new(), 0.0, None);
    while chapter(&tab) != "figure-2" {
        let before = std::mem::replace(&mut on_screen, texts(&tab));
        read.extend(on_screen.iter().filter(|text| !before.contains(text)).cloned());
        if tab.page().scene.as_ref().unwrap().flights.iter().any(|flight| client_number(flight.from).is_some()) {
            words_before_arrow.get_or_insert(word_count(&read));
        }
        if tab.page().is_moving() {
            animation_ms += if tab.page().context().reached_beat().is_some() { 0.0 } else { FRAME_MS };
            tab.send(PageMsg::Tick(FRAME_MS));
        } else {
            let forward = card(&tab)
                .buttons
                .into_iter()
                .find(|button| matches!(button.style, ButtonStyle::Primary | ButtonStyle::Forward))
                .map(|button| button.effect);
            tab.send(forward.unwrap_or(Effect::Lesson(LessonMsg::Next)));
        }
    }
    let figure = STORY.story.as_ref().unwrap().text.figure.iter().flat_map(|figure_box| &figure_box.rules);
    let narration_words = word_count(&read) + word_count(figure.flat_map(|rule| [&rule.text, &rule.prevents]));
    let minutes = animation_ms / 60_000.0 + f64::from(u32::try_from(narration_words).unwrap()) / 200.0;
    println!(
        "first arrow after {words_before_arrow:?} words; {narration_words} words, {animation_ms} ms, {minutes:.1} minutes"
    );
    assert!(words_before_arrow.unwrap() <= 40 && minutes <= 25.0);
}

#[test]
fn a_figure_plays_past_the_definitions_to_its_deciding_beat() {
    for chapter in chapters() {
        let trials = chapter.trials().iter().zip(1..).map(|(clip, number)| (clip, number.to_string()));
        let opening = (chapter.activity == Activity::Watch).then(|| (&chapter.clip, "opening".to_owned()));
        for (clip, play) in trials.chain(opening) {
            let mut tab = BrowserTab::open(&format!("{}&play={play}", url(&chapter.id)));
            tab.play(PageMsg::Tick(FRAME_MS));
            assert_eq!(tab.page().lesson_player.passage().unwrap().index, clip.deciding, "{} {play}", chapter.id);
        }
    }
}
