//! Finds the glossary terms, rules and rule variants for a search in *Lessons*, and opens them. A query matches the text
//! of any language, because students often know a term only in the paper's English.

use crate::app::Page;
use crate::app::common::model::environment::Outside;
use crate::app::common::view::wording::{change, language};
use crate::app::help::view::{all_terms, glossary};
use crate::app::protocol_view::model::frames::Frames;
use crate::app::protocol_view::model::options::Pane;
use crate::app::rules::view::{message_id, wording};
use crate::app::what_if::model::choice::Choice;
use crate::app::what_if::model::state::WhatIfMsg;
use crate::label;
use crate::lesson::Words;
use crate::raft::checks::ProtocolRule;
use crate::raft::{Family, QUORUM, Variant};
use crate::scenario::Run;
use crate::text::{TONGUES, Tongue, fluent};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// A glossary term, by number.
    Term(usize),
    Rule(Family, &'static ProtocolRule),
    /// A change in *What if?*, by name.
    Variant(&'static str),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hit {
    pub target: Target,
    pub title: String,
    pub detail: String,
}

/// The terms, the rules and the variants that match a query. A blank query has none.
pub fn find(query: &str) -> [Vec<Hit>; 3] {
    if query.trim().is_empty() { Default::default() } else { [terms(query), rules(query), variants(query)] }
}

/// The languages that are searched: all whose wording is available.
fn tongues() -> impl Iterator<Item = &'static Tongue> {
    TONGUES.iter().filter(|tongue| fluent::is_available(tongue.code))
}

/// A message in all languages.
fn translations(id: &str) -> String {
    tongues().map(|tongue| fluent::format(tongue.code, id, &[]).plain(&[]) + "\n").collect()
}

/// Matches as the search for lessons does.
fn matches(query: &str, text: String) -> bool {
    Words { title: text, found_by: String::new(), chapters: Vec::new() }.matches(query)
}

/// The terms whose name matches, the shortest first, and then those whose definition does.
fn terms(query: &str) -> Vec<Hit> {
    let languages: Vec<_> = tongues().map(|tongue| all_terms(tongue.catalogue)).collect();
    let ranked = glossary(language()).into_iter().filter_map(|term| {
        let translated = || languages.iter().map(|terms| &terms[term.number]);
        let name = translated().map(|it| it.name).filter(|&name| matches(query, name.into())).map(str::len).min();
        let text = translated().map(|it| format!("{} {}\n", it.name, it.meaning)).collect();
        let hit = Hit { target: Target::Term(term.number), title: term.name.into(), detail: term.meaning };
        matches(query, text).then_some(((name.unwrap_or(usize::MAX), term.number), hit))
    });
    ranked.collect::<std::collections::BTreeMap<_, _>>().into_values().collect()
}

/// The matching rules of both protocols, in the order of *All rules*.
fn rules(query: &str) -> Vec<Hit> {
    let mut hits = Vec::new();
    for family in Family::ALL {
        for &(topic, rules) in family.rulebook() {
            let (topic, protocol) = (format!("topic-{topic}"), language().words(family).protocol);
            let topics = translations(&topic);
            for &rule in rules {
                let switch = rule.switch.into_iter().flat_map(|name| tongues().map(|it| it.catalogue.switch(name)));
                let switch: String = switch.map(|name| format!("{name}\n")).collect();
                let text = translations(&message_id(rule));
                if matches(query, format!("{text}{switch}{topics}{protocol} {} {}", rule.source, rule.id)) {
                    let detail = format!("{protocol} · {} · {}", label!(&topic), rule.source);
                    hits.push(Hit { target: Target::Rule(family, rule), title: wording(rule), detail });
                }
            }
        }
    }
    hits
}

/// The matching variants. Their verdicts are not searched, because *What if?* asks for a guess first.
fn variants(query: &str) -> Vec<Hit> {
    let variant = |variant: &Variant| {
        let (name, rule) = (variant.name(), variant.rule());
        let text = translations(&format!("variant-{}", name.replace('_', "-"))) + &translations(&message_id(rule));
        matches(query, text + name).then(|| Hit {
            target: Target::Variant(name),
            title: change(name),
            detail: wording(rule),
        })
    };
    let quorum = ["what-if-quorum", "what-if-election-quorum", "what-if-commit-quorum"].map(translations).concat();
    let quorum = matches(query, quorum).then(|| Hit {
        target: Target::Variant(QUORUM),
        title: label!("what-if-quorum"),
        detail: String::new(),
    });
    quorum.into_iter().chain(Variant::ALL.iter().filter_map(variant)).collect()
}

impl Page {
    /// Shows a search result. The run stays as it is, even for a rule of the other protocol.
    pub(crate) fn show_search_target(&mut self, target: Target, outside: &mut dyn Outside) {
        if self.session().is_none() && !matches!(target, Target::Term(_)) {
            self.begin_run(Run::newcomer().into_new_run(), outside);
        }
        match target {
            Target::Term(number) => {
                self.look.show("help");
                self.look.found_term = Some(number);
            }
            Target::Rule(family, rule) => {
                (self.look.is_close, self.protocol.pane) = (true, Pane::AllRules);
                (self.protocol.found_rule, self.protocol.frames) = (Some((family, rule)), Frames::default());
                self.look.show("narration");
            }
            Target::Variant(name) => {
                self.update_what_if(WhatIfMsg::Choose(Choice { name, ..Choice::default() }), outside);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn has(hits: &[Hit], target: Target) -> bool {
        hits.iter().any(|hit| hit.target == target)
    }

    #[test]
    fn every_term_is_the_first_result_for_its_name_in_every_language() {
        for term in glossary(language()) {
            for tongue in &TONGUES {
                let name = all_terms(tongue.catalogue)[term.number].name;
                assert_eq!(terms(&name.to_uppercase())[0].target, Target::Term(term.number), "{name}");
            }
        }
    }

    #[test]
    fn every_rule_and_variant_is_found_by_its_text_in_every_language() {
        for family in Family::ALL {
            for &rule in family.rulebook().iter().flat_map(|(_, rules)| *rules) {
                for text in translations(&message_id(rule)).lines() {
                    assert!(has(&rules(text), Target::Rule(family, rule)), "{text}");
                }
            }
        }
        for name in Variant::ALL.iter().map(|variant| variant.name()) {
            for text in translations(&format!("variant-{}", name.replace('_', "-"))).lines() {
                assert!(has(&variants(text), Target::Variant(name)), "{text}");
            }
        }
    }

    #[test]
    fn a_blank_or_unrelated_query_finds_nothing() {
        for query in ["", "  ", "leader xylophone"] {
            assert_eq!(find(query).concat(), []);
        }
    }
}
