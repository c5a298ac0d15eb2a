//! The runs behind *Show me what breaks*: one for each rule that can be disabled.

pub mod kraft;
pub mod raft;

use crate::plain::plain;
use crate::play::Play;
use raftwerk::hunt::{Hunt, Wanted};
use raftwerk::page::settings::keeps;
use raftwerk::raft::{Family, Impact, ProtocolSettings, Variant};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::view::say::language;
use std::collections::BTreeMap;

const SEARCH_EVENTS: u64 = 3_000_000;

/// The path and content of each protocol's demo file, and of the counterexamples to the unsafe variants.
pub fn generate() -> [(String, String); 3] {
    let variants = Variant::ALL.iter().copied().filter(|variant| variant.impact() == Impact::Unsafe);
    [
        file("raft", raft::demos()),
        file("kraft", kraft::demos()),
        json("variants", &variants.map(counterexample).collect()),
    ]
}

/// Each demo is a rule, the settings without that rule, the number of nodes, and the events.
fn file(name: &str, all: Vec<(&str, ProtocolSettings, u8, &str)>) -> (String, String) {
    assert_eq!(all.len(), ProtocolSettings::rules(all[0].1.family()).len(), "one for each rule");
    let run = |(rule, protocol, servers, events): (&str, ProtocolSettings, u8, &str)| {
        assert!(!language().switch(rule).is_empty(), "{rule} has no name");
        let shown = Play::shown(servers, protocol, events);
        let mut session =
            Session::from_run(Run::from_link(&shown).expect("a good link").expect("a link")).expect("it opens");
        while session.actions().iter().any(|placed| placed.step >= session.position()) {
            assert!(session.step(), "the script goes on");
        }
        assert_eq!(session.sim().violations().is_empty(), keeps(rule).is_none(), "{rule}\n#{shown}");
        (rule.to_owned(), plain(&shown))
    };
    let runs: BTreeMap<String, String> = all.into_iter().map(run).collect();
    json(name, &runs)
}

/// The first run that the search finds for an unsafe variant, shrunk, or its script if it has one.
fn counterexample(variant: Variant) -> (String, String) {
    if let Some((_, given, events)) = raft::BREAKING_VARIANTS.iter().find(|script| script.0 == variant) {
        let mut protocol = ProtocolSettings::Classic(raft::settings(given, None));
        protocol.apply_change(variant.name());
        return (variant.name().to_owned(), plain(&Play::shown(given.servers, protocol, events)));
    }
    let wanted = Wanted { family: Some(Family::PAPER), off: Some(variant.name().to_owned()), ..Wanted::default() };
    let found =
        Hunt::new(wanted, 0).search(SEARCH_EVENTS).unwrap_or_else(|| panic!("{variant:?} has no counterexample"));
    (variant.name().to_owned(), found.shrunk().run.to_link())
}

fn json(name: &str, runs: &BTreeMap<String, String>) -> (String, String) {
    (format!("lessons/rules/{name}.json"), serde_json::to_string_pretty(runs).expect("plain data") + "\n")
}
