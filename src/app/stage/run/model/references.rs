//! Looks up what the text of the current chapter refers to, which decides what the lesson shows and highlights.
//!
//! The lesson generator writes `references.json`, with a string of keywords for each chapter. For example, `commitIndex
//! entry-3` opens the node table with that column and highlights entry 3, and `as-2` shows the run as node 2 sees it.

use super::context::RunContext;
use super::protocol_view::Pane;
use crate::app::common::view::table_parts::Withheld;
use crate::lesson::beat::TaskMark;
use crate::lesson::story::{Activity, Vocabulary};
use crate::raft::{ReplicaId, ReplicaSet};
use crate::session::Session;
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// The columns of the node table that a chapter can name.
const VARIABLES: [&str; 15] = [
    "commitIndex",
    "currentTerm",
    "directoryId",
    "fetchOffset",
    "highWatermark",
    "lastApplied",
    "leaderEpoch",
    "lease",
    "machine",
    "matchIndex",
    "membership",
    "nextIndex",
    "snapshot",
    "votedFor",
    "voters",
];

/// For each lesson, the references of each chapter and of the challenge, as words separated by spaces. Those of a
/// chapter's exercise follow a `|`.
static KEYWORDS_BY_LESSON: LazyLock<BTreeMap<&str, Vec<&str>>> =
    LazyLock::new(|| serde_json::from_str(include_str!("references.json")).unwrap_or_default());

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct References {
    pub pane: Option<Pane>,
    pub nodes: ReplicaSet,
    /// The task to highlight in the picture of those nodes' executors.
    pub task: Option<TaskMark>,
    pub variables: Vec<&'static str>,
    /// The positions in the log, counted as the protocol does.
    pub entries: Vec<u64>,
    /// Whether the text is about the votes that elected a leader.
    pub has_votes: bool,
    /// The node in whose view the chapter opens.
    pub viewer: Option<ReplicaId>,
    /// Whether the lesson's next run is shown beside the chapter's own.
    pub has_compared_run: bool,
    /// Whether the clients are drawn with the responses that they have received.
    pub has_receipts: bool,
    /// Whether this is the lesson's challenge, or its solution.
    pub is_challenge: bool,
    /// From `without-RULE`: the chapter offers a run that shows what goes wrong without this rule.
    pub rule: Option<&'static str>,
}

impl References {
    /// Reads a chapter's keywords. It ignores those for things that the cluster view always shows.
    fn parse(keywords: &'static str) -> Self {
        let mut references = Self { has_votes: keywords.split(' ').any(|word| word == "votes"), ..Self::default() };
        // A keyword such as `<votes` or `>entry-3` names something that exists only before, or only after, the answer.
        // The prefix is ignored here, so that the table keeps its columns for the whole chapter.
        for word in keywords.split_whitespace().map(|word| word.trim_start_matches(['<', '>'])) {
            let entry_number = word.strip_prefix("entry-").and_then(|number| number.parse::<u64>().ok());
            let variable = Some(word).filter(|word| VARIABLES.contains(word));
            let viewer = word.strip_prefix("as-").and_then(|number| number.parse::<u8>().ok()?.checked_sub(1));
            references.viewer = references.viewer.or(viewer.map(ReplicaId));
            references.has_compared_run |= word == "pair";
            references.has_receipts |= word == "receipts";
            references.rule = references.rule.or(word.strip_prefix("without-"));
            references.entries.extend(entry_number);
            references.variables.extend(variable);
            references.pane = references.pane.or(match word {
                "states" => Some(Pane::States),
                "sequence" => Some(Pane::Sequence),
                "executor" => Some(Pane::Executor),
                "modes" => Some(Pane::Modes),
                _ => (word == "log" || entry_number.is_some() || variable.is_some()).then_some(Pane::State),
            });
        }
        references
    }
}

/// What each chapter of a lesson refers to.
pub fn lesson_references(lesson: &str) -> impl Iterator<Item = References> {
    KEYWORDS_BY_LESSON.get(lesson).into_iter().flatten().map(|keywords| References::parse(keywords))
}

/// The nodes with these numbers, counted from 1.
fn node_set(node_numbers: &[u8]) -> ReplicaSet {
    node_numbers.iter().filter_map(|number| number.checked_sub(1)).map(ReplicaId).collect()
}

impl RunContext<'_> {
    /// Whether the current chapter selects the node whose view is shown.
    pub(crate) fn chapter_selects_node(&self) -> bool {
        self.references().is_some_and(|references| references.viewer.is_some())
    }

    /// The node to whose view the student is confined, because any other would answer the chapter's open question.
    pub(crate) fn required_viewer(&self) -> Option<ReplicaId> {
        if self.withheld() == Withheld::Nothing { None } else { self.references()?.viewer }
    }

    /// The references of the current chapter; `None` outside a lesson.
    pub(crate) fn references(&self) -> Option<References> {
        let course = self.lesson_player.course()?;
        // The story, which is the introductory lesson *Invent Raft*, derives its keywords from the concepts that it has
        // introduced so far. `as-2 pair` shows two runs side by side, both as node 2 sees them.
        if let Some(story_place) = course.story() {
            let keywords = match story_place.chapter.activity {
                Activity::Compare(_) => "as-2 pair",
                Activity::Summary => "",
                _ if story_place.clip.vocabulary >= Vocabulary::Logs => "log",
                _ if story_place.clip.vocabulary >= Vocabulary::Roles && !story_place.story.is_tour() => "votes",
                _ => "",
            };
            let node_numbers = self.shown_beat().map_or(&[][..], |beat| &beat.nodes);
            return Some(References { nodes: node_set(node_numbers), ..References::parse(keywords) });
        }
        let (lesson, index) = course.chapter()?;
        let keywords_by_chapter = KEYWORDS_BY_LESSON.get(lesson).map_or(&["log"][..], Vec::as_slice);
        let keywords = keywords_by_chapter.get(index).copied().unwrap_or("log");
        let (chapter_keywords, exercise_keywords) = keywords.split_once(" | ").unwrap_or((keywords, keywords));
        let chapter_references =
            References::parse(if course.attempt().is_some() { exercise_keywords } else { chapter_keywords });
        // A panel that any chapter needs is there from the start, so that the cluster does not move.
        let pane = chapter_references
            .pane
            .or_else(|| keywords_by_chapter.iter().find_map(|keywords| References::parse(keywords).pane));
        let position = self.session.map_or(0, Session::position);
        // A chapter may be told one sentence (beat) at a time. Each beat then has its own highlights, which appear
        // with its sentence.
        let (node_numbers, task) = match self.lesson_player.passage() {
            None => (course.looks_at(), course.follow_up_beat().and_then(|beat| beat.task)),
            Some(passage) if passage.shows_beat_at(position) => (&passage.beat().nodes[..], passage.beat().task),
            Some(_) => (&[][..], None),
        };
        let is_challenge = index + 1 == keywords_by_chapter.len();
        Some(References { pane, nodes: node_set(node_numbers), task, is_challenge, ..chapter_references })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::stage::node_table::view::run::{TableOptions, node_table};
    use crate::app::stage::node_table::view::table::CellMark;
    use crate::lesson::{Chapter, Lesson};
    use crate::report::wording;

    fn lessons() -> Vec<Lesson> {
        let read = |path: &str| std::fs::read_to_string(path).unwrap();
        let mut lessons = Lesson::read_all(&read("lessons/all.json"), &read("lessons/en.json")).unwrap();
        lessons.retain(|lesson| !lesson.chapters.is_empty());
        lessons
    }

    #[test]
    fn a_chapter_declares_the_variables_and_panels_that_its_text_names() {
        assert_eq!(lessons().len(), KEYWORDS_BY_LESSON.len());
        for lesson in lessons() {
            let challenge_count = usize::from(!lesson.is_scenario());
            assert_eq!(
                KEYWORDS_BY_LESSON[lesson.name.as_str()].len(),
                lesson.chapters.len() + challenge_count,
                "{}",
                lesson.name
            );
            for (keywords, Chapter { wording, .. }) in
                KEYWORDS_BY_LESSON[lesson.name.as_str()].iter().zip(&lesson.chapters)
            {
                let (references, text) =
                    (References::parse(keywords), [&*wording.says, &wording.asks, &wording.then].join(" "));
                let context = format!("{}: {text}", lesson.name);
                for variable in ["nextIndex", "matchIndex", "lastApplied", "commitIndex", "votedFor"] {
                    assert!(
                        !text.contains(variable) || references.variables.contains(&variable),
                        "{variable} in {context}"
                    );
                }
                assert!(
                    !text.contains("at index") && !text.contains("the table") || references.pane == Some(Pane::State),
                    "{context}"
                );
                let has_executor = matches!(references.pane, Some(Pane::Executor | Pane::Modes));
                assert!(!text.contains("executor") && !text.contains("task") || has_executor, "{context}");
            }
        }
    }

    #[test]
    fn every_named_rule_has_a_counterexample() {
        let rules: Vec<_> =
            KEYWORDS_BY_LESSON.values().flatten().filter_map(|words| References::parse(words).rule).collect();
        assert!(!rules.is_empty());
        for rule in rules {
            assert!(
                crate::report::counterexample::stored_counterexample(
                    crate::raft::Family::Classic,
                    crate::raft::RuleChange::named(rule).expect(rule)
                )
                .is_some(),
                "{rule}"
            );
        }
    }

    #[test]
    fn a_phone_shows_every_declared_entry_and_variable_in_every_variant() {
        for lesson in lessons() {
            for (chapter, keywords) in lesson.chapters.iter().zip(&KEYWORDS_BY_LESSON[lesson.name.as_str()]) {
                for (variant, timing) in lesson.variants.iter().zip(&chapter.timings) {
                    let references = References::parse(keywords.split(" | ").next().unwrap());
                    if references.pane != Some(Pane::State) {
                        continue;
                    }
                    let session = variant.at(chapter, timing.answer_position.unwrap_or(timing.position)).unwrap();
                    let offsets: Vec<u64> =
                        references.entries.iter().map(|number| number - wording::words(&session).first).collect();
                    let table_options = TableOptions {
                        width_rem: 23.0,
                        required_variables: &references.variables,
                        unfolded_offsets: &offsets,
                        ..TableOptions::default()
                    };
                    let (table, context) =
                        (node_table(&session, &table_options), format!("{}: {keywords}", lesson.name));
                    let is_shown = |&offset: &u64| {
                        table.columns.iter().any(|column| !column.is_fold && column.first_offset == offset)
                    };
                    assert!(offsets.iter().all(is_shown), "{context}");
                    let keys: Vec<&str> = table
                        .leading_headings
                        .iter()
                        .chain(&table.trailing_headings)
                        .map(|heading| heading.key)
                        .collect();
                    let has_marker = table.cells().any(|cell| cell.marks.contains(&CellMark::Next));
                    let is_listed = |key: &&str| keys.contains(key) || *key == "nextIndex" && has_marker;
                    assert!(references.variables.iter().all(is_listed), "{context}: {keys:?}");
                }
            }
        }
    }
}
