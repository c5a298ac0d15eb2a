//! The search in *Lessons*: what it covers, and how a result opens. It matches the text of every loaded language,
//! because students often know a term only in the paper's English.

use super::ranking::{DocumentText, Index, Match};
use super::terms::mentions_kafka;
use crate::app::panels::rules::view::{message_id, wording};
use crate::app::places::help::view::{all_terms, glossary};
use crate::app::places::practice::model::{kind_name, kind_question};
use crate::app::places::what_if::model::state::Tab;
use crate::app::stage::run::model::protocol_view::Pane;
use crate::app::stage::run::model::view_state::Overlay;
use crate::label;
use crate::lesson::story::Story;
use crate::lesson::{Answer, Chapter, Lesson};
use crate::practice::Kind;
use crate::raft::checks::ProtocolRule;
use crate::raft::{Family, ProtocolSettings, RuleChange, Variant};
use crate::report::wording::{language, rule_change_name};
use crate::scenario::Run;
use crate::text::{LANGUAGES, Language, fluent};

/// A part of the simulator that a search result opens.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// A glossary term, by number.
    Term(usize),
    Rule(Family, &'static ProtocolRule),
    /// A change in *What if?*, by name.
    RuleChange(RuleChange),
    WhatIf(Tab),
    Panel(Overlay),
    Pane(Pane),
    WalkthroughEditor,
}

/// Where selecting a search result leads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Destination {
    /// A lesson or a scenario, by its index, and a chapter from 0.
    Lesson(usize, usize),
    Practice(Kind),
    Page(Target),
    /// The result itself is the answer.
    None,
}

/// A search result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hit {
    pub destination: Destination,
    pub title: String,
    /// The kind of result, and more about it.
    pub detail: String,
    /// The answer to the question in the title, or the sentence of a lesson that matches the query best.
    pub sentence: Option<String>,
}

/// The Fluent ids of each tool's name and description.
const TOOLS: [(&str, &str, Target); 11] = [
    ("what-if-experiment", "tool-experiment", Target::WhatIf(Tab::Experiment)),
    ("search-find-a-violation", "tool-search", Target::WhatIf(Tab::Search)),
    ("what-if-change-a-rule", "tool-change", Target::WhatIf(Tab::Rule)),
    ("outcomes", "tool-election", Target::Pane(Pane::Election)),
    ("outlook", "tool-entries", Target::Pane(Pane::Entries)),
    ("author-create", "author-about", Target::WalkthroughEditor),
    ("panel-branches", "tool-branches", Target::Panel(Overlay::Branches)),
    ("tab-sequence", "tool-sequence", Target::Pane(Pane::Sequence)),
    ("panel-network-and-clients", "tool-network", Target::Panel(Overlay::Network)),
    ("disks", "tool-disks", Target::Panel(Overlay::Disks)),
    ("members", "tool-membership", Target::Panel(Overlay::Membership)),
];

/// The Fluent ids of what is not modelled, of its explanation, and of the questions about it.
const NOT_MODELLED: [(&str, &str, &str); 12] = [
    ("limit-byzantine", "limit-byzantine-about", "limit-byzantine-questions"),
    ("limit-protocols", "limit-protocols-about", "limit-protocols-questions"),
    ("limit-zab", "limit-zab-about", "limit-zab-questions"),
    ("limit-sharding", "limit-sharding-about", "limit-sharding-questions"),
    ("limit-transactions", "limit-transactions-about", "limit-transactions-questions"),
    ("limit-brokers", "limit-brokers-about", "limit-brokers-questions"),
    ("limit-migration", "limit-migration-about", "limit-migration-questions"),
    ("limit-load", "limit-load-about", "limit-load-questions"),
    ("limit-threads", "limit-threads-about", "limit-threads-questions"),
    ("limit-storage", "limit-storage-about", "limit-storage-questions"),
    ("limit-witnesses", "limit-witnesses-about", "limit-witnesses-questions"),
    ("limit-recovery", "limit-recovery-about", "limit-recovery-questions"),
];

const STATE_EDITOR: Destination = Destination::Page(Target::Panel(Overlay::STATE_EDITOR));
/// A query with this many numbers is taken to list the terms in several logs.
const LOG_NUMBERS_MIN: usize = 6;

/// The weight of a result that was written to answer a question, of a glossary term, of a rule, and of any other.
const ANSWER_WEIGHT: f64 = 1.0;
const DEFINITION_WEIGHT: f64 = 0.9;
const RULE_WEIGHT: f64 = 0.6;
const OTHER_WEIGHT: f64 = 0.7;

/// What a chapter's sentences describe: an example run of the real protocol, a run with changed rules, or one of the
/// flawed protocols on the [story](crate::lesson::story)'s way to Raft.
#[derive(Clone, Copy)]
enum Scope {
    Example,
    ChangedRules,
    UnfinishedDesign,
}

impl Scope {
    fn of_chapters(lesson: &Lesson) -> Vec<Self> {
        // PreVote and CheckQuorum are optional in Raft, but rules of KRaft.
        let lacks_safeguard = |settings: &ProtocolSettings| {
            settings.family() != Family::Classic && !(settings.has_pre_vote() && settings.has_check_quorum())
        };
        let scope = |link: &String| match Run::from_link(link) {
            Ok(Some(run)) if !run.protocol.changes().is_empty() || lacks_safeguard(&run.protocol) => Self::ChangedRules,
            _ => Self::Example,
        };
        // The first variant of the lesson stands for all of them.
        let run_scopes: Vec<_> = lesson.variants.iter().take(1).flat_map(|variant| &variant.runs).map(scope).collect();
        lesson.chapters.iter().map_while(|chapter| run_scopes.get(chapter.run).copied()).collect()
    }

    /// Says where a sentence comes from, so that it is not mistaken for a rule of Raft.
    fn quote(self, sentence: &str) -> String {
        match self {
            Self::UnfinishedDesign => label!("lessons-from-design", sentence = sentence),
            // A sentence that starts with "Rule:" does state a rule of Raft.
            _ if sentence.starts_with(&label!("lessons-rule")) => sentence.into(),
            Self::ChangedRules => label!("lessons-from-changed-run", sentence = sentence),
            Self::Example => label!("lessons-from-example", sentence = sentence),
        }
    }
}

/// The languages whose wording is available. `LANGUAGES` lists all languages.
fn loaded_languages() -> impl Iterator<Item = &'static Language> {
    LANGUAGES.iter().filter(|language| fluent::is_available(language.code))
}

/// The text of a Fluent id in every loaded language, each on a line of its own.
fn translations(id: &str) -> String {
    loaded_languages().map(|language| label!(for language.phrases(), id) + "\n").collect()
}

#[derive(Default)]
pub struct Search {
    index: Index,
    /// The result for each document of the index.
    hits: Vec<Hit>,
    /// The scope of each chapter, by lesson. A scenario is only a run, and has no chapters.
    scopes: Vec<Vec<Scope>>,
}

impl Search {
    pub fn new(lessons: &[Lesson]) -> Self {
        let mut search = Self::default();
        search.add_lessons(lessons);
        search.add_glossary();
        search.add_rules();
        search.add_rule_changes();
        for (name_id, description_id, target) in TOOLS {
            let hit = hit(Destination::Page(target), label!(name_id), "lessons-tool", &label!(description_id));
            search.add(hit, [&translations(name_id), &translations(description_id), ""], OTHER_WEIGHT);
        }
        search.add_state_editor();
        for (name_id, description_id, questions_id) in NOT_MODELLED {
            let hit = hit(Destination::None, label!(name_id), "lessons-not-modelled", &label!(description_id));
            let titles = translations(name_id) + &translations(questions_id).replace([';', '；'], "\n");
            search.add(hit, [&titles, "", &translations(description_id)], ANSWER_WEIGHT);
        }
        for kind in Kind::OFFERED {
            let hit = hit(Destination::Practice(kind), kind_question(kind), "practice-title", &kind_name(kind));
            let titles = format!("{}\n{}", kind_question(kind), kind_name(kind));
            search.add(hit, [&titles, &translations("practice-keywords"), ""], OTHER_WEIGHT);
        }
        search
    }

    /// The results for a query, the best first. A chapter appears either with its prepared [`Answer`]s or with a quoted
    /// sentence, whichever ranks higher.
    pub fn find(&self, query: &str) -> Vec<Hit> {
        let mut hits: Vec<(Hit, bool)> = Vec::new();
        // Only the state editor can answer a question about particular logs.
        let number_count = query.split(|letter: char| !letter.is_ascii_digit()).filter(|part| !part.is_empty()).count();
        let state_editor = self.hits.iter().find(|hit| hit.destination == STATE_EDITOR);
        let first_hit = if number_count >= LOG_NUMBERS_MIN { state_editor } else { None };
        for document_match in self.index.rank(query) {
            let (hit, is_answer) =
                (self.hit_with_quote(&document_match), self.hits[document_match.document_index].sentence.is_some());
            let mut same_destination_hits = hits.iter().filter(|(other, _)| other.destination == hit.destination);
            if same_destination_hits.all(|&(_, is_other_answer)| is_other_answer == is_answer) {
                hits.push((hit, is_answer));
            }
        }
        let other_hits = hits.into_iter().map(|(hit, _)| hit).filter(|hit| Some(hit) != first_hit);
        first_hit.cloned().into_iter().chain(other_hits).collect()
    }

    /// The result for a match. A lesson without a prepared answer quotes its best sentence, and opens at that chapter.
    fn hit_with_quote(&self, document_match: &Match<'_>) -> Hit {
        let mut hit = self.hits[document_match.document_index].clone();
        if let Hit { destination: Destination::Lesson(lesson_index, chapter), sentence: quote @ None, .. } = &mut hit
            && let Some((chapter_offset, sentence)) = document_match.passage
        {
            // A part of the story counts its chapters from its own first one.
            *chapter += chapter_offset;
            *quote = Some(self.scopes[*lesson_index].get(*chapter).unwrap_or(&Scope::Example).quote(sentence));
        }
        hit
    }

    /// Adds a title, its keywords and its text.
    fn add(&mut self, hit: Hit, [title, keywords, text]: [&str; 3], weight: f64) {
        let is_kafka = match hit.destination {
            Destination::Page(Target::Rule(family, _)) => family != Family::Classic,
            _ => title.lines().next().is_some_and(mentions_kafka),
        };
        self.index.add(DocumentText { title, keywords, chapters: &[text], weight, is_kafka });
        self.hits.push(hit);
    }

    /// The state editor answers whether given logs are possible, so it ranks like a prepared answer.
    fn add_state_editor(&mut self) {
        let hit = hit(STATE_EDITOR, label!("panel-custom-initial-state"), "lessons-tool", &label!("tool-state"));
        let questions = translations("tool-state-questions").replace([';', '；'], "\n");
        let titles = translations("panel-custom-initial-state") + &questions;
        self.add(hit, [&titles, "", &translations("tool-state")], ANSWER_WEIGHT);
    }

    /// Indexes the listed lessons. Their questions and tasks are left out, because they answer nothing.
    fn add_lessons(&mut self, lessons: &[Lesson]) {
        for (lesson_index, lesson) in lessons.iter().enumerate() {
            if !lesson.is_listed() {
                self.scopes.push(Vec::new());
                continue;
            }
            let chapter_text = |chapter: &Chapter| {
                let follow_up = chapter.follow_up.as_ref().map(|follow_up| &follow_up.wording);
                // `says` is the text before the question, and `then` is the text after the answer.
                let paragraphs =
                    [&chapter.wording].into_iter().chain(follow_up).flat_map(|part| [part.says.as_str(), &part.then]);
                paragraphs.collect::<Vec<_>>().join("\n")
            };
            let chapter_texts: Vec<_> = lesson.chapters.iter().map(chapter_text).collect();
            let chapters: Vec<_> = chapter_texts.iter().map(String::as_str).collect();
            if let Some(story) = lesson.story.as_ref().filter(|story| !story.is_tour()) {
                self.add_story(lesson_index, story, &chapters);
                continue;
            }
            // The run in the lesson's thumbnail tells its protocol.
            let is_kafka = matches!(Run::from_link(&lesson.thumbnail_link), Ok(Some(run)) if run.protocol.family() != Family::Classic);
            self.index.add(DocumentText {
                title: &lesson.title,
                keywords: &lesson.keywords,
                chapters: &chapters,
                weight: OTHER_WEIGHT,
                is_kafka,
            });
            // A scenario has no duration.
            let (category_id, detail) = match lesson.minutes {
                0 => ("lessons-scenarios", String::new()),
                minutes => ("lessons-title", language().minutes(minutes)),
            };
            self.hits.push(hit(Destination::Lesson(lesson_index, 0), lesson.title.clone(), category_id, &detail));
            self.scopes.push(Scope::of_chapters(lesson));
            self.add_answers(lesson_index, &lesson.title, &lesson.answers);
        }
    }

    fn add_answers(&mut self, lesson_index: usize, lesson_title: &str, answers: &[Answer]) {
        for Answer { chapter, questions, answer } in answers {
            let (Some(question), Some(chapter)) = (questions.first(), chapter.checked_sub(1)) else { continue };
            let hit = hit(Destination::Lesson(lesson_index, chapter), question.clone(), "lessons-title", lesson_title);
            self.add(Hit { sentence: Some(answer.clone()), ..hit }, [&questions.join("\n"), "", answer], ANSWER_WEIGHT);
        }
    }

    /// Indexes each part of the story as a result of its own, because the whole story would match every query.
    fn add_story(&mut self, lesson_index: usize, story: &Story, chapter_texts: &[&str]) {
        // Only the last part of the story describes the finished protocol.
        let scope = |part| if part + 1 < story.text.parts.len() { Scope::UnfinishedDesign } else { Scope::Example };
        self.scopes.push(story.chapters.iter().map(|chapter| scope(chapter.part)).collect());
        for (part, name) in story.text.parts.iter().enumerate() {
            let (first_chapter, title) = (story.start_of(part), format!("{} · {name}", story.text.title));
            let keywords = if part == 0 { &story.text.found_by } else { "" };
            self.index.add(DocumentText {
                title: &title,
                keywords,
                chapters: &chapter_texts[first_chapter..story.start_of(part + 1)],
                weight: OTHER_WEIGHT,
                is_kafka: false,
            });
            self.hits.push(hit(Destination::Lesson(lesson_index, first_chapter), title, "lessons-title", ""));
        }
    }

    fn add_glossary(&mut self) {
        let glossaries: Vec<_> = loaded_languages().map(|language| all_terms(language.phrases())).collect();
        for term in glossary(language()) {
            let (mut names, mut meanings) = (String::new(), String::new());
            for translation in glossaries.iter().map(|terms| &terms[term.number]) {
                (names, meanings) =
                    (format!("{names}{}\n", translation.name), format!("{meanings} {}", translation.definition));
            }
            let hit = hit(
                Destination::Page(Target::Term(term.number)),
                term.name.into(),
                "glossary-heading",
                &term.definition,
            );
            self.add(hit, [&names, "", &meanings], DEFINITION_WEIGHT);
        }
    }

    fn add_rules(&mut self) {
        for family in Family::ALL {
            for &(topic, rules) in family.rulebook() {
                let (topic, protocol) = (format!("topic-{topic}"), language().terminology_of(family).protocol);
                for &rule in rules {
                    // A rule that can be disabled is also found by the label of its switch.
                    let switch_labels = rule.switch.into_iter().flat_map(|switch| {
                        loaded_languages().map(move |language| language.phrases().rule_label(switch))
                    });
                    let switch_labels: String = switch_labels.map(|name| format!("{name}\n")).collect();
                    let keywords = format!("{switch_labels}{}{protocol} {}", translations(&topic), rule.source);
                    let detail = format!("{protocol} · {} · {}", label!(&topic), rule.source);
                    let hit = hit(Destination::Page(Target::Rule(family, rule)), wording(rule), "tab-rules", &detail);
                    self.add(hit, [&translations(&message_id(rule)), &keywords, ""], RULE_WEIGHT);
                }
            }
        }
    }

    /// Indexes the rule changes of *What if?*. Their verdicts are left out, because it asks for a guess first.
    fn add_rule_changes(&mut self) {
        let change_hit = |change, detail: &str| {
            let title = label!("lessons-variant", change = rule_change_name(change));
            hit(Destination::Page(Target::RuleChange(change)), title, "lessons-rule-variants", detail)
        };
        let quorum_labels = ["what-if-election-quorum", "what-if-commit-quorum"].map(translations).concat();
        let quorum_hit = change_hit(RuleChange::Quorum, "");
        self.add(quorum_hit, [&translations("what-if-quorum"), "", &quorum_labels], OTHER_WEIGHT);
        for rule_variant in Variant::ALL {
            let (name, rule) = (rule_variant.name(), rule_variant.rule());
            let title = translations(&format!("variant-{}", name.replace('_', "-")));
            let detail = label!("lessons-variant-rule", rule = wording(rule));
            let hit = change_hit(RuleChange::Variant(*rule_variant), &detail);
            self.add(hit, [&title, "", &translations(&message_id(rule))], OTHER_WEIGHT);
        }
    }
}

/// A result without a quoted sentence. `category_id` is a Fluent id.
fn hit(destination: Destination, title: String, category_id: &str, detail: &str) -> Hit {
    let separator = if detail.is_empty() { "" } else { " · " };
    Hit { destination, title, detail: format!("{}{separator}{detail}", label!(category_id)), sentence: None }
}

#[cfg(test)]
mod tests;
