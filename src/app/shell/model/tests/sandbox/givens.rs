//! A question shows what it is given: the logs, and the numbers that its author has set.

use super::*;
use crate::app::shell::model::tests::questions::{SEE_WHAT_HAPPENS, shown_answer};
use crate::app::shell::model::tests::tab::BrowserTab;
use crate::app::stage::run::model::protocol_view::{Pane, ProtocolMsg};
use crate::app::stage::run::model::view_state::ViewMsg;
use crate::app::stage::steps::view::recap::recap;
use crate::sim::{Command, LinkConditions};
use serde_json::json;

/// From version 2.1: five logs from the state editor, on the tab *Outcomes*.
const FIVE_LOGS: &str = "?view=protocol&tab=election#1.AVXMPQoCMRAF4HmTP0HB0jad1Qr-7DnMFRY2auESycaTeAbB2srDeADPYGXYICLTvA_mPQhIeo7xmPHLTAkCymgodkt2K3Zrdht2tVQSglmwhiGiAiH_wD-wHqC-bwqFlG-eE-4GqLex9dGmg7fHsO_tLoauyDd9sikM6ELO51OVQtU2yS9ohNy_Xt43M8lrHwikxl0A";
/// From version 2.1: timeouts and delays from the state editor, with a chosen ending.
const TIMEOUTS_AND_DELAYS: &str = "?view=protocol&tab=election&until=34#1.AW1PO4pCQRCcnulmlt1ll4mMxAEfGgpewAMIBibGoiMa6IC_yMDwmWmkgYIggqYmGongNTyAqaGZ41PkIRZFUwXVTTUIQHb6gV2En-U_AwEkEYkBc_gwSDF4g2LvUBK4GOaGOaedxN2IOz4M-Uk_GUjBXxGBqyM4PgzNp-AYGOShZRShGNKkM-kEkvjrKInQMuEz4jp7vH9BT9wHHtbSI3_wfa-6ma-u8d72L5ZXy0U0tc9KUIlC1eqyNS1tiqWqbtiy0V3bNrpim7rW0G3TrOt0hn251-E8u4x_bw4fbejw";

fn recap_in(tab: &BrowserTab) -> Vec<String> {
    recap(tab.page().session().unwrap())
}

#[test]
fn a_tab_that_the_question_hides_gives_way_to_the_logs() {
    let pane_of = |link: &str| BrowserTab::open(link).page().protocol_view.pane;
    assert_eq!(pane_of(FIVE_LOGS), Pane::State);
    assert_eq!(pane_of(&FIVE_LOGS.replace("tab=election", "tab=sequence")), Pane::Sequence);
}

#[test]
fn a_question_keeps_a_chosen_view_but_not_one_that_has_opened_by_itself() {
    let toggle = Effect::View(ViewMsg::ToggleProtocolView);
    for (presses, query) in [
        (vec![], ""),
        (vec![Effect::Protocol(ProtocolMsg::Show(Pane::Rules))], "?view=protocol&tab=rules"),
        (vec![toggle.clone(), toggle], "?view=protocol&tab=election"),
    ] {
        let mut author = Sandbox::new(Family::Classic);
        author.visit.send(Effect::SuggestPane(Pane::Election));
        for press in presses {
            author.visit.send(press);
        }
        author.type_note("Who wins?");
        assert_eq!(author.sharing().route.to_url("").split('#').next().unwrap(), query);
    }
}

#[test]
fn a_question_lists_the_timeouts_and_the_delays_with_their_numbers() {
    let mut reader = BrowserTab::open(TIMEOUTS_AND_DELAYS);
    assert_eq!(
        recap_in(&reader),
        [
            "Between nodes 2 and 3: latency 10 ms",
            "Between nodes 2 and 4: latency 35 ms",
            "Between nodes 2 and 5: latency 5 ms",
            "Between nodes 3 and 4: latency 25 ms",
            "Between nodes 3 and 5: latency 20 ms",
            "Between nodes 4 and 5: latency 15 ms",
            "Node 1 crashed",
            "Node 2 was set to time out in 80 ms",
            "Node 3 was set to time out in 80 ms",
            "Node 4 was set to time out in 120 ms",
            "Node 5 was set to time out in 165 ms"
        ]
    );
    reader.play(SEE_WHAT_HAPPENS);
    assert_eq!(reader.page().session().unwrap().position(), 34);
}

#[test]
fn a_question_lists_only_the_settings_that_differ_from_those_of_the_sandbox() {
    for family in Family::ALL {
        assert_eq!(recap(Sandbox::new(family).session()), Vec::<String>::new());
    }
    let settings =
        json!({ "election_min_ms": 150, "election_max_ms": 300, "heartbeat_ms": 1000, "rules": { "pre_vote": true } });
    let mut author = Sandbox::with_raft_setting(&Run::newcomer(), &[], settings);
    let run = author.session().run();
    let lossy = LinkConditions { loss_ppm: 125_000, ..run.links };
    let slow = LinkConditions { latency_min_us: 400_000, latency_max_us: 400_000, ..lossy };
    author.visit.send(Effect::perform([
        Command::SetLink { link: None, conditions: lossy },
        Command::SetLink { link: Some((ReplicaId(1), ReplicaId(0))), conditions: slow },
    ]));
    assert_eq!(
        recap(author.session()),
        [
            "Raft with PreVote, pipelining",
            "Settings: election timeout 150–300 ms, 12.5% of messages lost",
            "From node 2 to node 1: latency 400 ms"
        ]
    );

    let changed = Sandbox::with_raft_setting(&Run::newcomer(), &["off"], json!(["one_vote"]));
    assert!(recap(changed.session())[0].contains("“A node votes at most once per term”"));
}

#[test]
fn a_shortened_list_of_pending_writes_says_how_many_are_missing() {
    let mut author = Sandbox::linked(&Run::newcomer().resized(9));
    author.click("Force timeout, 1, Deliver all");
    for cut_off in ["5, 6, 7, 8, 9", "4, 5, 6, 7, 8, 9", "3, 4, 5, 6, 7, 8, 9"] {
        author.click(&format!("Partition, {cut_off}, Split, Write, Deliver all, Heal"));
    }
    author.click("Write, Write");
    assert!(recap(author.session()).last().unwrap().ends_with("on nodes 1 and 2; … and 2 more entries"));
}

#[test]
fn an_entry_of_the_initial_logs_is_named_by_its_index_and_term() {
    let mut reader = BrowserTab::open(FIVE_LOGS.split_once("election").unwrap().1);
    assert_eq!(recap_in(&reader), Vec::<String>::new());
    reader.play(SEE_WHAT_HAPPENS);
    let answer = shown_answer(&reader).unwrap();
    assert_eq!(answer.headline, "Entry 8 of term 3 was lost.");
    assert!(answer.evidence.steps.iter().any(|step| step.contains("entries 8 and 9 (up to term 4)")), "{answer:?}");
    assert!(!format!("{answer:?}").contains("x = "), "{answer:?}");

    reader.send(Effect::View(ViewMsg::OpenTools));
    for position in (0..reader.page().session().unwrap().position()).rev() {
        reader.send(Effect::Playback(PlaybackMsg::GoToStep(position)));
        let source = reader.page().source();
        let text = format!("{:?}", (source.narration(), source.steps(), source.callout(), source.carried_entries()));
        assert!(!text.contains("x = ") && !text.contains("x="), "{position}: {text}");
    }
}

#[test]
fn a_lesson_keeps_the_values_of_its_initial_logs() {
    let reader = BrowserTab::open("?lesson=log-repair");
    let session = reader.page().session().unwrap();
    let first_term = session.base().starts[0].log[0];
    assert!(!session.has_invented_value(0, first_term));
}
