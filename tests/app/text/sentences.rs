//! The catalogue's choice of messages.

use raftwerk::internal::explain::{Question, QuestionAnswer};
use raftwerk::internal::page::{FieldKind, settings_fields};
use raftwerk::internal::text::{GlossaryTerm, LANGUAGES, Part, Phrases, Referent, STABLE, Sentence};
use raftwerk::raft::{ClientResponse, Either, Family, ProtocolSettings, ReplicaId, ReplicaSet, classic};
use raftwerk::scenario::Run;
use raftwerk::sim::CommandError;

fn language(code: &str) -> Phrases {
    LANGUAGES.iter().find(|language| language.code == code).unwrap().phrases()
}

fn glossary_links(sentence: &Sentence) -> Vec<(GlossaryTerm, &str)> {
    let links = sentence.parts.iter().filter_map(|part| match part {
        Part::Subject(Referent::GlossaryTerm(term), text) => Some((*term, text.as_ref())),
        _ => None,
    });
    links.collect()
}

#[test]
fn an_error_uses_the_custom_names_of_nodes() {
    let error = language("en").command_error(&CommandError::IsUp(ReplicaId(1)));
    assert_eq!(error.plain(&[]), "node 2 is running");
    assert_eq!(error.plain(&["S1", "S2"].map(str::to_owned)), "S2 is running");
}

/// A name with a space is prose. The others are identifiers of the paper or of Kafka.
#[test]
fn protocol_fields_in_prose_are_translated_and_keep_their_package_key() {
    let files = ["crates/engine/src/raft/classic", "crates/engine/src/raft/kraft"]
        .into_iter()
        .flat_map(|it| std::fs::read_dir(it).unwrap());
    let source: &str = files.flat_map(|file| std::fs::read_to_string(file.unwrap().path())).collect::<String>().leak();
    let names = source.split("put(\"").skip(1).map(|rest| rest.split_once('"').unwrap().0);
    let prose: Vec<_> = names.filter(|name| name.contains(' ')).collect();
    assert!(prose.len() > 20);
    for name in prose {
        assert_ne!(language("zh").protocol_field(name), name);
        assert_eq!(STABLE.protocol_field(name), name);
    }
}

#[test]
fn verbs_agree_with_the_number_of_nodes() {
    let answer = |set| {
        let none = ReplicaSet::default();
        let answer = QuestionAnswer::Standings {
            leading: set,
            free: none,
            stopped: set,
            apart: none,
            behind: none,
            refused: none,
            need: 2,
        };
        language("en").because(Question::WhyNobodyElected, &answer).plain(&[])
    };
    let outlook = "No other node can get the required 2 votes.";
    assert_eq!(answer(ReplicaSet(0b1)), format!("Node 1 is the leader. {outlook} Node 1 is down or paused."));
    assert_eq!(
        answer(ReplicaSet(0b11)),
        format!("Nodes 1 and 2 are leaders. {outlook} Nodes 1 and 2 are down or paused.")
    );
}

#[test]
fn terms_are_linked_where_they_first_appear() {
    let text = "The leader’s votes: a vote, a catalog, a log.";
    let linked = language("en").link_glossary_terms(&["A leader talks."], text);
    assert_eq!(glossary_links(&linked), [(GlossaryTerm::Vote, "votes"), (GlossaryTerm::Log, "log")]);
    assert_eq!(linked.plain(&[]), text);
    let linked = language("zh").link_glossary_terms(&["领导者"], "领导者的日志很长");
    assert_eq!(glossary_links(&linked), [(GlossaryTerm::Log, "日志")]);
}

#[test]
fn a_redirect_is_not_explained_as_a_read() {
    let note = Either::Classic(classic::Note::Answered { answer: ClientResponse::NotLeader { leader: None } });
    assert!(language("en").rule_of(&note).contains("redirects"));
}

#[test]
fn every_setting_option_and_rule_has_a_label_in_every_language() {
    for (language, family) in LANGUAGES.iter().flat_map(|it| Family::ALL.map(|family| (it.phrases(), family))) {
        for &rule in ProtocolSettings::rules(family) {
            assert!(!language.rule_label(rule).is_empty(), "{rule:?}");
        }
        for field in settings_fields(family) {
            assert!(!language.setting_label(field.path).0.is_empty(), "{}", field.path);
            if let FieldKind::Choice(get, set) = field.kind {
                let is_option = |&index: &usize| {
                    let mut record = Run::of(family);
                    set(&mut record, index);
                    get(&record) == Some(index)
                };
                assert_eq!(
                    language.setting_options(field.path).len(),
                    (0..10).filter(is_option).count(),
                    "{}",
                    field.path
                );
            }
        }
    }
}
