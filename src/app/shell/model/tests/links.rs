//! Links as they arrive: cut off, escaped by a relay, or with a sentence behind them. `tests/e2e/links.test.mjs` opens
//! one of each kind in a browser.

use super::tab::{BrowserTab, prepared_link, run_link};
use crate::app::shell::model::message::PageMsg;
use crate::app::stage::saved_runs::model::current;
use crate::raft::Family;
use crate::scenario::Run;
use crate::session::Session;
use crate::text::{Notice, current_language};

fn enter(tab: &mut BrowserTab, fragment: &str) {
    tab.enter(&format!("#{fragment}"));
    tab.play(PageMsg::Tick(0.0));
}

#[track_caller]
fn assert_called_damaged(tab: &BrowserTab, fragment: &str) {
    let current::CurrentRun::InvalidLink(error) = tab.page().runs.current() else { panic!("{fragment} shows a run") };
    assert_eq!(current_language().phrases().invalid_link(error).0, "This link is incomplete or damaged", "{fragment}");
}

#[test]
fn a_link_that_is_cut_or_changed_shows_only_its_error_and_stays_in_the_address() {
    let link = run_link(1);
    let middle = link.len() / 2;
    let other_letter = if link[middle..].starts_with('A') { "B" } else { "A" };
    let cut_links = [1, 2, 5, 20, middle].map(|count| link[..link.len() - count].to_owned());
    let changed_links = ["", other_letter].map(|letter| [&link[..middle], letter, &link[middle + 1..]].concat());

    let mut tab = BrowserTab::open(&format!("#{link}"));
    for damaged in cut_links.iter().chain(&changed_links) {
        enter(&mut tab, damaged);
        assert_called_damaged(&tab, damaged);
        assert_eq!(tab.address(), format!("#{damaged}"));
        enter(&mut tab, &link);
        assert_eq!(tab.moment(), link);
    }
}

#[test]
fn what_a_mail_or_a_chat_appends_is_ignored_but_a_letter_or_a_line_break_within_is_not() {
    let (link, other_link) = (run_link(5), run_link(6));
    let mut tab = BrowserTab::sandbox();
    let plain_tails = [").", ">", "\"", ",", "*", "!?]", ";:'", " \n", "。", "，然后看第三课", "&utm_source=chat"];
    // A browser escapes some of those before the page sees them.
    let escaped_tails = ["%0A", "%20", "%0A%20.", "%3E", "%22", "%E3%80%82", "%EF%BC%8C%E7%84%B6"];
    for tail in plain_tails.into_iter().chain(escaped_tails) {
        enter(&mut tab, &other_link);
        assert_eq!(tab.moment(), other_link);
        enter(&mut tab, &format!("{link}{tail}"));
        assert_eq!(tab.moment(), link, "{tail}");
    }
    for damaged in [format!("{link}x"), format!("{}%0A{}", &link[..30], &link[30..])] {
        enter(&mut tab, &damaged);
        assert_called_damaged(&tab, &damaged);
    }
}

#[test]
fn names_of_any_kind_survive_a_relay_that_escapes_the_link() {
    let names = ["50% & up", "a+b=c?#/", "节点 ①", "👩‍👩‍👧‍👦"];
    let mut run = Run::of(Family::KRaft).resized(4);
    run.names = names.map(String::from).into();
    let link = Session::from_run(run).unwrap().run().to_link();
    let escaped = link.replace('.', "%2E").replace('-', "%2D").replace('_', "%5F");
    for fragment in [&link, &escaped] {
        let tab = BrowserTab::open(&format!("#{fragment}"));
        assert_eq!(tab.page().session().unwrap().run().names, names);
        assert_eq!(tab.moment(), link);
    }
}

#[test]
fn a_fragment_that_does_not_decode_is_an_error_and_an_empty_one_is_the_start() {
    let link = run_link(8);
    for hash in ["", "#", "##", "#%", "#%E0%A4%A", "#%00", "#%FF%FE"] {
        let mut tab = BrowserTab::open(&format!("?x=%{hash}"));
        if matches!(hash, "" | "#") {
            assert_eq!(tab.page().session().unwrap().run().replicas, 5);
        } else {
            assert_called_damaged(&tab, hash);
        }
        tab.enter(&format!("?x=%#{link}"));
        assert_eq!(tab.moment(), link);
    }
}

#[test]
fn a_link_to_a_lesson_chapter_or_variant_that_does_not_exist_says_so() {
    for lesson in ["no-such", "two-leaders&chapter=99", "two-leaders&variant=x", "../index.html"] {
        assert_eq!(BrowserTab::open(&format!("?lesson={lesson}")).page().notice, Some(Notice::NoLesson), "{lesson}");
    }
}

#[test]
fn every_released_link_and_every_prepared_scenario_opens_at_its_moment_without_a_warning() {
    let lines = include_str!("../../../../../tests/golden/links.txt").lines().filter(|line| !line.starts_with('#'));
    let mut links: Vec<_> = lines.filter_map(|line| Some(line.split(' ').nth(1)?.to_owned())).collect();
    assert!(links.len() > 70);
    links.extend(["newcomer", "kraft", "figure-7", "figure-8d"].map(prepared_link));
    let mut tab = BrowserTab::sandbox();
    for link in links {
        enter(&mut tab, &link);
        let expected = Session::from_run(Run::from_link(&link).unwrap().unwrap()).unwrap();
        assert_eq!(
            (tab.page().session().unwrap().digests(), &tab.page().notice),
            (expected.digests(), &None),
            "{link}"
        );
    }
}
