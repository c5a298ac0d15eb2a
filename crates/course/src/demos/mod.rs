//! Generates the runs behind the button *Show me what breaks*: one for each rule that can be disabled, and one for each
//! unsafe [`Variant`] of a rule. Each file maps their names to links.

pub mod kraft;
pub mod raft;

use crate::plain::plain;
use crate::play::Play;
use raftwerk::page::settings::protected_property;
use raftwerk::raft::{Impact, ProtocolSettings, Variant};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::view::say::language;
use std::collections::BTreeMap;

/// The path and content of each protocol's demo file, and of the counterexamples to the unsafe variants.
pub fn generate() -> [(String, String); 3] {
    let variants = Variant::ALL.iter().copied().filter(|variant| variant.impact() == Impact::Unsafe);
    [
        file("raft", raft::demos()),
        file("kraft", kraft::demos()),
        json("variants", &variants.map(counterexample).collect()),
    ]
}

/// Plays a protocol's demos, and checks that exactly those of the safety rules end in a violation. Each demo is a rule,
/// the settings without that rule, the number of nodes, and the events.
fn file(name: &str, all: Vec<(&str, ProtocolSettings, u8, &str)>) -> (String, String) {
    let (_, settings, ..) = &all[0];
    assert_eq!(all.len(), ProtocolSettings::rules(settings.family()).len(), "one for each rule");
    let run = |(rule, protocol, servers, events): (&str, ProtocolSettings, u8, &str)| {
        assert!(!language().switch(rule).is_empty(), "{rule} has no name");
        let shown = Play::shown(servers, protocol, events);
        let mut session =
            Session::from_run(Run::from_link(&shown).expect("a good link").expect("a link")).expect("it opens");
        while session.actions().iter().any(|placed| placed.step >= session.position()) {
            assert!(session.step(), "the script goes on");
        }
        assert_eq!(session.sim().violations().is_empty(), protected_property(rule).is_none(), "{rule}\n#{shown}");
        (rule.to_owned(), plain(&shown))
    };
    let runs: BTreeMap<String, String> = all.into_iter().map(run).collect();
    json(name, &runs)
}

/// The name of a variant, and the link to a run in which it violates a safety property.
fn counterexample(variant: Variant) -> (String, String) {
    let (_, given, events) = raft::BREAKING_VARIANTS.iter().find(|(other, ..)| *other == variant).expect("a script");
    let mut protocol = ProtocolSettings::Classic(raft::settings(given, None));
    protocol.apply_change(variant.name());
    (variant.name().to_owned(), plain(&Play::shown(given.servers, protocol, events)))
}

fn json(name: &str, runs: &BTreeMap<String, String>) -> (String, String) {
    (format!("lessons/rules/{name}.json"), serde_json::to_string_pretty(runs).expect("plain data") + "\n")
}
