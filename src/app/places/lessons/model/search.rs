//! The search in *Lessons*: what it covers, and how a result opens. It matches the text of every loaded language,
//! because students often know a term only in the paper's English.

use super::ranking::Index;
use crate::app::common::view::wording::{change, language};
use crate::app::panels::rules::view::{message_id, wording};
use crate::app::places::help::view::{all_terms, glossary};
use crate::app::places::practice::model::{name, question};
use crate::app::places::what_if::model::state::Tab;
use crate::app::stage::run::model::look::Overlay;
use crate::app::stage::run::model::panes::Pane;
use crate::label;
use crate::lesson::unit::Unit;
use crate::practice::Kind;
use crate::raft::checks::ProtocolRule;
use crate::raft::{Family, QUORUM, Variant};
use crate::text::{TONGUES, Tongue, fluent};

/// A place within the simulator.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// A glossary term, by number.
    Term(usize),
    Rule(Family, &'static ProtocolRule),
    /// A change in *What if?*, by name.
    Variant(&'static str),
    WhatIf(Tab),
    Panel(Overlay),
    Pane(Pane),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Destination {
    /// A lesson or a scenario, by its index.
    Lesson(usize),
    Practice(Kind),
    Page(Target),
    /// The result itself is the answer.
    None,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hit {
    pub destination: Destination,
    pub title: String,
    /// The kind of result, and more about it.
    pub detail: String,
}

/// The Fluent ids of each tool's name and description.
const TOOLS: [(&str, &str, Target); 9] = [
    ("what-if-experiment", "tool-experiment", Target::WhatIf(Tab::Experiment)),
    ("search-find-a-violation", "tool-search", Target::WhatIf(Tab::Search)),
    ("what-if-change-a-rule", "tool-change", Target::WhatIf(Tab::Rule)),
    ("outcomes", "tool-election", Target::Pane(Pane::Election)),
    ("outlook", "tool-entries", Target::Pane(Pane::Entries)),
    ("tab-sequence", "tool-sequence", Target::Pane(Pane::Sequence)),
    ("panel-network-and-clients", "tool-network", Target::Panel(Overlay::Network)),
    ("disks", "tool-disks", Target::Panel(Overlay::Disks)),
    ("members", "tool-membership", Target::Panel(Overlay::Membership)),
];

/// The Fluent ids of what is not modelled, and of its explanation.
const LIMITS: [(&str, &str); 7] = [
    ("limit-byzantine", "limit-byzantine-about"),
    ("limit-protocols", "limit-protocols-about"),
    ("limit-brokers", "limit-brokers-about"),
    ("limit-load", "limit-load-about"),
    ("limit-storage", "limit-storage-about"),
    ("limit-witnesses", "limit-witnesses-about"),
    ("limit-recovery", "limit-recovery-about"),
];

/// The languages whose wording is available.
fn tongues() -> impl Iterator<Item = &'static Tongue> {
    TONGUES.iter().filter(|tongue| fluent::is_available(tongue.code))
}

/// A message in all languages.
fn translations(id: &str) -> String {
    tongues().map(|tongue| fluent::format(tongue.code, id, &[]).plain(&[]) + "\n").collect()
}

#[derive(Default)]
pub struct Search {
    index: Index,
    hits: Vec<Hit>,
}

impl Search {
    pub fn new(units: &[Unit]) -> Self {
        let mut search = Self::default();
        search.add_lessons(units);
        search.add_terms();
        search.add_rules();
        search.add_variants();
        for (name, about, target) in TOOLS {
            let hit = hit(Destination::Page(target), label!(name), "lessons-tool", &label!(about));
            search.add(hit, [&translations(name), &translations(about), ""], 1.0);
        }
        for (name, about) in LIMITS {
            let hit = hit(Destination::None, label!(name), "lessons-not-modelled", &label!(about));
            search.add(hit, [&translations(name), "", &translations(about)], 1.0);
        }
        for kind in Kind::OFFERED {
            let hit = hit(Destination::Practice(kind), question(kind), "practice-title", &name(kind));
            search.add(hit, [&name(kind), &translations("practice-keywords"), &question(kind)], 0.7);
        }
        search
    }

    /// The best results first, but with a lesson among the first three, because it explains the most.
    pub fn find(&self, query: &str) -> Vec<&Hit> {
        let mut hits: Vec<_> = self.index.rank(query).into_iter().map(|number| &self.hits[number]).collect();
        if let Some(place @ 3..) = hits.iter().position(|hit| matches!(hit.destination, Destination::Lesson(_))) {
            let lesson = hits.remove(place);
            hits.insert(2, lesson);
        }
        hits
    }

    fn add(&mut self, hit: Hit, texts: [&str; 3], weight: f64) {
        self.index.add(texts, weight);
        self.hits.push(hit);
    }

    fn add_lessons(&mut self, units: &[Unit]) {
        for (index, Unit { lesson, words, .. }) in units.iter().enumerate() {
            let text: String =
                words.chapters.iter().map(|it| format!("{} {} {}\n", it.says, it.asks, it.then)).collect();
            let hit = match lesson.minutes {
                0 => hit(Destination::Lesson(index), words.title.clone(), "lessons-scenarios", ""),
                minutes => {
                    hit(Destination::Lesson(index), words.title.clone(), "lessons-title", &language().minutes(minutes))
                }
            };
            self.add(hit, [&words.title, &words.found_by, &text], 1.1);
        }
    }

    fn add_terms(&mut self) {
        let languages: Vec<_> = tongues().map(|tongue| all_terms(tongue.catalogue)).collect();
        for term in glossary(language()) {
            let (mut names, mut meanings) = (String::new(), String::new());
            for it in languages.iter().map(|terms| &terms[term.number]) {
                (names, meanings) = (format!("{names} {}", it.name), format!("{meanings} {}", it.meaning));
            }
            let hit =
                hit(Destination::Page(Target::Term(term.number)), term.name.into(), "glossary-heading", &term.meaning);
            self.add(hit, [&names, "", &meanings], 1.0);
        }
    }

    fn add_rules(&mut self) {
        for family in Family::ALL {
            for &(topic, rules) in family.rulebook() {
                let (topic, protocol) = (format!("topic-{topic}"), language().words(family).protocol);
                for &rule in rules {
                    let switch = rule.switch.into_iter().flat_map(|name| tongues().map(|it| it.catalogue.switch(name)));
                    let switch: String = switch.map(|name| format!("{name}\n")).collect();
                    let keywords = format!("{switch}{}{protocol} {}", translations(&topic), rule.source);
                    let detail = format!("{protocol} · {} · {}", label!(&topic), rule.source);
                    let hit = hit(Destination::Page(Target::Rule(family, rule)), wording(rule), "tab-rules", &detail);
                    self.add(hit, ["", &keywords, &translations(&message_id(rule))], 0.75);
                }
            }
        }
    }

    /// The verdicts are left out, because *What if?* asks for a guess first.
    fn add_variants(&mut self) {
        let variant = |name, title, detail: &str| {
            hit(Destination::Page(Target::Variant(name)), title, "lessons-rule-variants", detail)
        };
        let sizes = ["what-if-election-quorum", "what-if-commit-quorum"].map(translations).concat();
        self.add(variant(QUORUM, label!("what-if-quorum"), ""), [&translations("what-if-quorum"), "", &sizes], 0.9);
        for it in Variant::ALL {
            let (name, rule) = (it.name(), it.rule());
            let title = translations(&format!("variant-{}", name.replace('_', "-")));
            self.add(variant(name, change(name), &wording(rule)), [&title, "", &translations(&message_id(rule))], 0.9);
        }
    }
}

/// `kind` is a Fluent id.
fn hit(destination: Destination, title: String, kind: &str, detail: &str) -> Hit {
    let separator = if detail.is_empty() { "" } else { " · " };
    Hit { destination, title, detail: format!("{}{separator}{detail}", label!(kind)) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lesson::unit;

    fn search(code: &str) -> (Search, Vec<Unit>) {
        let read = |path: &str| std::fs::read_to_string(path).unwrap();
        let units = unit::all(&read("lessons/all.json"), &read(&format!("lessons/{code}.json"))).unwrap();
        (Search::new(&units), units)
    }

    /// The name of a result in `queries.txt`.
    fn name(hit: &Hit, units: &[Unit]) -> String {
        match hit.destination {
            Destination::Lesson(index) => units[index].lesson.name.clone(),
            Destination::Page(Target::Variant(name)) => name.into(),
            Destination::Page(Target::Term(_)) => hit.title.replace(' ', "_"),
            Destination::Page(target) => TOOLS.iter().find(|it| it.2 == target).map_or("rule", |it| it.1).into(),
            Destination::None => LIMITS.iter().find(|it| label!(it.0) == hit.title).unwrap().0.into(),
            Destination::Practice(_) => "practice".into(),
        }
    }

    #[test]
    fn at_least_34_of_40_public_questions_have_an_answer_in_the_first_three_results() {
        let (english, chinese) = (search("en"), search("zh"));
        let text = std::fs::read_to_string("tests/app/lessons/queries.txt").unwrap();
        let queries: Vec<_> = text.lines().filter_map(|line| line.split_once(" => ")).collect();
        let mut missed = Vec::new();
        for &(query, expected) in &queries {
            let (search, units) = if query.is_ascii() { &english } else { &chinese };
            let found: Vec<_> = search.find(query).into_iter().take(3).map(|hit| name(hit, units)).collect();
            if !expected.split(' ').any(|name| found.iter().any(|it| it == name)) {
                missed.push(format!("{query}: {found:?}"));
            }
        }
        println!("{missed:#?}");
        assert!(queries.len() == 40 && missed.len() <= 6, "{missed:#?}");
    }

    #[test]
    fn everything_is_found_by_its_title() {
        let (search, _) = search("en");
        let is_found = |hit: &&Hit| search.find(&hit.title).contains(hit);
        let lost: Vec<_> = search.hits.iter().filter(|hit| !is_found(hit)).map(|hit| &hit.title).collect();
        assert!(lost.is_empty(), "{lost:#?}");
    }

    #[test]
    fn inflections_synonyms_and_unfinished_words_match() {
        let (search, units) = search("en");
        for (query, expected) in [
            ("primary dies", "leader-dies"),
            ("votedFor", "vote-on-disk"),
            ("split brain", "two-leaders"),
            ("Figure 16", "figure-16"),
            ("byzan", "limit-byzantine"),
            ("repairing logs", "log-repair"),
            ("选票瓜分", "split_vote"),
        ] {
            let found: Vec<_> = search.find(query).into_iter().take(3).map(|hit| name(hit, &units)).collect();
            assert!(found.iter().any(|name| name == expected), "{query}: {found:?}");
        }
        for query in ["", "  ", "what is the", "xylophone", "\u{0}é😀"] {
            assert!(search.find(query).is_empty(), "{query}");
        }
    }
}
