use crate::rules::all_rules;
use fluent_syntax::ast::{Entry, Resource};
use raftwerk::raft::{Family, ReplicaId};
use raftwerk::text::{English, Labels, TONGUES};
use raftwerk::tr;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;

/// The messages of a language, each with the names of its arguments.
fn messages(language: &str) -> BTreeMap<String, BTreeSet<String>> {
    let mut messages = BTreeMap::new();
    for file in fs::read_dir(format!("locales/{language}")).unwrap() {
        let source = fs::read_to_string(file.unwrap().path()).unwrap();
        for entry in fluent_syntax::parser::parse_runtime(source.as_str()).unwrap().body {
            let Entry::Message(message) = &entry else { continue };
            let id = message.id.name.to_owned();
            let text = fluent_syntax::serializer::serialize(&Resource { body: vec![entry] });
            let arguments = text.split("{ $").skip(1).map(|rest| rest.split(' ').next().unwrap().to_owned());
            assert!(messages.insert(id.clone(), arguments.collect()).is_none(), "{language} defines {id} twice");
        }
    }
    messages
}

#[test]
fn all_languages_have_the_same_messages_and_no_unknown_arguments() {
    let english = messages("en");
    for language in TONGUES.iter().skip(1) {
        let other = messages(language.code);
        assert_eq!(other.keys().collect::<Vec<_>>(), english.keys().collect::<Vec<_>>());
        for (id, arguments) in other {
            assert!(arguments.is_subset(&english[&id]), "{id} in {}", language.code);
        }
    }
}

#[test]
fn every_rule_has_its_wording() {
    let expected: BTreeSet<_> =
        Family::ALL.into_iter().flat_map(all_rules).map(|it| format!("rule-{}", it.id)).collect();
    assert_eq!(messages("en").into_keys().filter(|id| id.starts_with("rule-")).collect::<BTreeSet<_>>(), expected);
}

#[test]
fn arguments_stay_text_and_nodes_stay_nodes() {
    let sentence =
        tr!(in &English, "rpc-from-to", rpc = "{ $to }\u{e001}", from = English.who(ReplicaId(0)), to = u64::MAX);
    assert_eq!(sentence.plain(&["S1".to_owned()]), "{ $to }\u{e001}, from S1 to 18446744073709551615");
}
