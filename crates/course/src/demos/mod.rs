//! Generates the runs behind the button *Show me what breaks*: one for each rule that can be disabled, and one for each
//! unsafe [`Variant`] of a rule. Each file maps their names to links.

pub mod kraft;
pub mod raft;

use crate::plain::uncompressed_link;
use crate::play::Play;
use raftwerk::internal::explain::protected_property;
use raftwerk::raft::{Impact, ProtocolSettings, Rule, Variant};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use std::collections::BTreeMap;

/// The path and content of each protocol's demo file, and of the counterexamples to the unsafe variants.
pub fn generate() -> [(String, String); 3] {
    let unsafe_variants = Variant::ALL.iter().copied().filter(|variant| variant.impact() == Impact::Unsafe);
    [
        demo_file("raft", raft::demos()),
        demo_file("kraft", kraft::demos()),
        json_file("variants", &unsafe_variants.map(counterexample).collect()),
    ]
}

/// Plays a protocol's demos, and checks that a demo ends in a violation if and only if its rule protects a safety
/// property. Each demo is a rule, the settings without that rule, the number of nodes, and the events in the notation
/// of [`crate::play`].
fn demo_file(protocol_name: &str, demos: Vec<(Rule, ProtocolSettings, u8, &str)>) -> (String, String) {
    let (_, settings, ..) = &demos[0];
    assert_eq!(demos.len(), ProtocolSettings::rules(settings.family()).len(), "one for each rule");
    let play_demo = |(rule, protocol, node_count, event_script): (Rule, ProtocolSettings, u8, &str)| {
        let link = Play::demo_link(node_count, protocol, event_script);
        let mut session =
            Session::from_run(Run::from_link(&link).expect("a good link").expect("a link")).expect("it opens");
        // Replay the link until its last recorded action has run.
        while session.commands().iter().any(|action| action.step >= session.position()) {
            assert!(session.step(), "the script goes on");
        }
        assert_eq!(session.sim().violations().is_empty(), protected_property(rule).is_none(), "{rule:?}\n#{link}");
        (rule.name().to_owned(), uncompressed_link(&link))
    };
    let links: BTreeMap<String, String> = demos.into_iter().map(play_demo).collect();
    json_file(protocol_name, &links)
}

/// The name of a variant, and the link to a run in which it violates a safety property.
fn counterexample(variant: Variant) -> (String, String) {
    let (_, cluster, event_script) =
        raft::VARIANT_DEMOS.iter().find(|(demo_variant, ..)| *demo_variant == variant).expect("a script");
    let mut protocol = ProtocolSettings::Classic(raft::settings(cluster, None));
    protocol.apply_change(variant);
    (variant.name().to_owned(), uncompressed_link(&Play::demo_link(cluster.node_count, protocol, event_script)))
}

fn json_file(file_stem: &str, links: &BTreeMap<String, String>) -> (String, String) {
    (format!("lessons/rules/{file_stem}.json"), serde_json::to_string_pretty(links).expect("plain data") + "\n")
}
