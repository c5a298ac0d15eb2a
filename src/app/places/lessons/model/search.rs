//! The search in *Lessons*: what it covers, and how a result opens. It matches the text of every loaded language,
//! because students often know a term only in the paper's English.

use super::ranking::{Index, Match, Source};
use super::terms::names_kafka;
use crate::app::common::view::wording::{change, language};
use crate::app::panels::rules::view::{message_id, wording};
use crate::app::places::help::view::{all_terms, glossary};
use crate::app::places::practice::model::{name, question};
use crate::app::places::what_if::model::state::Tab;
use crate::app::stage::run::model::look::Overlay;
use crate::app::stage::run::model::panes::Pane;
use crate::label;
use crate::lesson::ChapterWords;
use crate::lesson::story::Story;
use crate::lesson::unit::Unit;
use crate::practice::Kind;
use crate::raft::checks::ProtocolRule;
use crate::raft::{Family, QUORUM, Variant};
use crate::scenario::Run;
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
    /// A lesson or a scenario, by its index, and a chapter from 0.
    Lesson(usize, usize),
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
    /// The sentence of a lesson that answers the query best.
    pub sentence: Option<String>,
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

/// Who applies the rules of Figure 2, and when. A rule's own sentence leaves that to the event beside which it appears.
const FIGURE_2: [(&str, &str); 7] = [
    ("persistent and volatile state", "restart"),
    ("node receives RequestVote", "current-term one-vote up-to-date grant-vote"),
    ("follower receives AppendEntries", "leader-term consistency conflict append follower-commit"),
    ("candidate receives AppendEntries", "follow-leader"),
    ("candidate receives RequestVote response", "majority-votes become-leader"),
    ("leader receives AppendEntries response", "match-index next-index majority-match own-term commit"),
    ("node receives request or response", "higher-term"),
];

/// Keywords for a rule of Figure 2.
fn headings(rule: &ProtocolRule) -> String {
    let has_rule = |ids: &str| ids.split(' ').any(|id| rule.id.strip_prefix("raft-") == Some(id));
    FIGURE_2.iter().find(|it| has_rule(it.1)).map_or_else(String::new, |it| format!(" {}", it.0))
}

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
            search.add(
                hit,
                [&format!("{}\n{}", question(kind), name(kind)), &translations("practice-keywords"), ""],
                0.7,
            );
        }
        search
    }

    /// The best results first, but with a lesson among the first three, because it explains the most.
    pub fn find(&self, query: &str) -> Vec<Hit> {
        let mut hits: Vec<_> = self.index.rank(query).iter().map(|found| self.result(found)).collect();
        if let Some(place @ 3..) = hits.iter().position(|hit| matches!(hit.destination, Destination::Lesson(..))) {
            let lesson = hits.remove(place);
            hits.insert(2, lesson);
        }
        hits
    }

    fn result(&self, found: &Match<'_>) -> Hit {
        let mut hit = self.hits[found.document].clone();
        if let (Destination::Lesson(_, chapter), Some((number, sentence))) = (&mut hit.destination, found.passage) {
            (*chapter, hit.sentence) = (*chapter + number, Some(sentence.into()));
        }
        hit
    }

    /// Adds a title, its keywords and its text.
    fn add(&mut self, hit: Hit, [title, keywords, text]: [&str; 3], weight: f64) {
        let is_kafka = match hit.destination {
            Destination::Page(Target::Rule(family, _)) => family != Family::PAPER,
            _ => names_kafka(title),
        };
        self.index.add(Source { title, keywords, chapters: &[text], weight, is_kafka });
        self.hits.push(hit);
    }

    /// Questions and tasks are left out, because they answer nothing.
    fn add_lessons(&mut self, units: &[Unit]) {
        for (index, Unit { lesson, words, story, follow_ups, .. }) in units.iter().enumerate() {
            let text = |(chapter, own): (usize, &ChapterWords)| {
                let follow_up = follow_ups.get(chapter).into_iter().flatten().map(|it| &it.words);
                [own]
                    .into_iter()
                    .chain(follow_up)
                    .flat_map(|it| [it.says.as_str(), &it.then])
                    .collect::<Vec<_>>()
                    .join("\n")
            };
            let texts: Vec<_> = words.chapters.iter().enumerate().map(text).collect();
            let chapters: Vec<_> = texts.iter().map(String::as_str).collect();
            if let Some(story) = story {
                self.add_story(index, story, &chapters);
                continue;
            }
            let is_kafka =
                matches!(Run::from_link(&lesson.still), Ok(Some(run)) if run.protocol.family() != Family::PAPER);
            self.index.add(Source {
                title: &words.title,
                keywords: &words.found_by,
                chapters: &chapters,
                // An elective treats a special case, which a general question does not ask about.
                weight: if lesson.path == 0 { 1.25 } else { 1.05 },
                is_kafka,
            });
            let (kind, detail) = match lesson.minutes {
                0 => ("lessons-scenarios", String::new()),
                minutes => ("lessons-title", language().minutes(minutes)),
            };
            self.hits.push(hit(Destination::Lesson(index, 0), words.title.clone(), kind, &detail));
        }
    }

    /// Each part is a result of its own, because the whole story is about everything.
    fn add_story(&mut self, index: usize, story: &Story, texts: &[&str]) {
        for (part, name) in story.text.parts.iter().enumerate() {
            let (start, title) = (story.start_of(part), format!("{} · {name}", story.text.title));
            let keywords = if part == 0 { &story.text.found_by } else { "" };
            self.index.add(Source {
                title: &title,
                keywords,
                chapters: &texts[start..story.start_of(part + 1)],
                weight: 1.0,
                is_kafka: false,
            });
            self.hits.push(hit(Destination::Lesson(index, start), title, "lessons-title", ""));
        }
    }

    fn add_terms(&mut self) {
        let languages: Vec<_> = tongues().map(|tongue| all_terms(tongue.catalogue)).collect();
        for term in glossary(language()) {
            let (mut names, mut meanings) = (String::new(), String::new());
            for it in languages.iter().map(|terms| &terms[term.number]) {
                (names, meanings) = (format!("{names}\n{}", it.name), format!("{meanings} {}", it.meaning));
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
                    self.add(hit, ["", &(keywords + &headings(rule)), &translations(&message_id(rule))], 0.95);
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
            // A variant reads like a rule of Raft, so it must not outrank the rule that it changes.
            self.add(variant(name, change(name), &wording(rule)), [&title, "", &translations(&message_id(rule))], 0.65);
        }
    }
}

/// `kind` is a Fluent id.
fn hit(destination: Destination, title: String, kind: &str, detail: &str) -> Hit {
    let separator = if detail.is_empty() { "" } else { " · " };
    Hit { destination, title, detail: format!("{}{separator}{detail}", label!(kind)), sentence: None }
}

#[cfg(test)]
mod tests {
    use super::super::terms::sentences;
    use super::*;
    use crate::lesson::unit;

    fn search(code: &str) -> (Search, Vec<Unit>) {
        let read = |path: &str| std::fs::read_to_string(path).unwrap();
        let mut units = unit::all(&read("lessons/all.json"), &read(&format!("lessons/{code}.json"))).unwrap();
        units.extend(
            Story::read(&read("lessons/story.json"), &read(&format!("lessons/{code}-story.json"))).map(Unit::from),
        );
        (Search::new(&units), units)
    }

    /// The name of a result in `queries.txt`.
    fn name(hit: &Hit, units: &[Unit]) -> String {
        match hit.destination {
            Destination::Lesson(index, _) => units[index].lesson.name.clone(),
            Destination::Page(Target::Variant(name)) => name.into(),
            Destination::Page(Target::Rule(_, rule)) => rule.id.into(),
            Destination::Page(Target::Term(_)) => hit.title.replace(' ', "_"),
            Destination::Page(target) => TOOLS.iter().find(|it| it.2 == target).unwrap().1.into(),
            Destination::None => LIMITS.iter().find(|it| label!(it.0) == hit.title).unwrap().0.into(),
            Destination::Practice(_) => "practice".into(),
        }
    }

    /// The limits leave room for edits of the lessons. `--nocapture` prints the rates.
    #[test]
    fn most_questions_have_an_answer_first_or_in_the_first_three_results() {
        let (english, chinese) = (search("en"), search("zh"));
        for file in ["queries", "queries-tuning", "queries-held-out"] {
            let text = std::fs::read_to_string(format!("tests/app/lessons/{file}.txt")).unwrap();
            let place = |(query, expected): (&str, &str)| {
                let (search, units) = if query.is_ascii() { &english } else { &chinese };
                search.find(query).iter().position(|hit| expected.split(' ').any(|it| it == name(hit, units)))
            };
            let places: Vec<_> = text.lines().filter_map(|line| line.split_once(" => ")).map(place).collect();
            let [first, three] = [1, 3].map(|limit| places.iter().flatten().filter(|&&it| it < limit).count());
            println!("{file}: {first} first and {three} in the first three, of {}", places.len());
            assert!(places.len() >= 40 && 2 * first >= places.len() && 4 * three >= 3 * places.len(), "{places:?}");
        }
    }

    #[test]
    fn a_quoted_sentence_is_shown_and_opens_its_chapter() {
        for code in ["en", "zh"] {
            let (search, units) = search(code);
            let is_found = |(index, unit): (usize, &Unit)| {
                let quote = sentences(&unit.words.chapters.get(1)?.says).into_iter().max_by_key(|it| it.len())?;
                let hit = search.find(quote).into_iter().find(|it| it.destination == Destination::Lesson(index, 1));
                Some(hit.and_then(|it| it.sentence).as_deref() == Some(quote))
            };
            let all: Vec<_> = units.iter().enumerate().filter_map(is_found).collect();
            assert!(10 * all.iter().filter(|&&it| it).count() > 8 * all.len(), "{code}: {all:?}");
        }
    }

    #[test]
    fn a_sentence_keeps_its_citation_and_its_closing_quote() {
        assert_eq!(sentences("See §5.2. Say “yes.” 好。\n对"), ["See §5.2.", "Say “yes.”", "好。", "对"]);
    }

    #[test]
    fn the_papers_rules_come_first_unless_kafka_is_named() {
        let (search, _) = search("en");
        for (query, is_paper) in [("voter grants a pre-vote", true), ("Kafka voter grants a pre-vote", false)] {
            let family = search.find(query).iter().find_map(|hit| match hit.destination {
                Destination::Page(Target::Rule(family, _)) => Some(family),
                _ => None,
            });
            assert_eq!(family.unwrap() == Family::PAPER, is_paper, "{query}");
        }
    }

    #[test]
    fn the_headings_of_figure_2_name_existing_rules() {
        let rules = Family::PAPER.rulebook().iter().flat_map(|it| it.1);
        assert_eq!(
            rules.filter(|rule| !headings(rule).is_empty()).count(),
            FIGURE_2.iter().flat_map(|it| it.1.split(' ')).count()
        );
    }

    #[test]
    fn everything_is_found_by_its_title() {
        let (search, _) = search("en");
        let is_found =
            |hit: &&Hit| search.find(&hit.title).iter().any(|it| (&it.title, &it.detail) == (&hit.title, &hit.detail));
        let lost: Vec<_> = search.hits.iter().filter(|hit| !is_found(hit)).map(|hit| &hit.title).collect();
        assert!(lost.is_empty(), "{lost:#?}");
    }

    #[test]
    fn inflections_synonyms_typos_and_unfinished_words_match() {
        let (search, units) = search("en");
        for (query, expected) in [
            ("primary dies", "leader-dies"),
            ("votedFor", "vote-on-disk"),
            ("split brain", "two-leaders"),
            ("Figure 16", "figure-16"),
            ("byzatnine", "limit-byzantine"),
            ("bizantine", "limit-byzantine"),
            ("byzan", "limit-byzantine"),
            ("repairing logs", "log-repair"),
            ("选票瓜分", "split_vote"),
        ] {
            let found: Vec<_> = search.find(query).iter().take(3).map(|hit| name(hit, &units)).collect();
            assert!(found.iter().any(|name| name == expected), "{query}: {found:?}");
        }
        for query in ["", "  ", "what is the", "xylophone", "\u{0}é😀"] {
            assert!(search.find(query).is_empty(), "{query}");
        }
    }
}
