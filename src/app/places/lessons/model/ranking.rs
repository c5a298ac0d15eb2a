//! The index behind the search in *Lessons*. It ranks documents, such as lessons and glossary entries, for a query, and
//! finds the chapter and the sentence that answer it. Texts are compared by their [`terms()`]: their stemmed words.
//!
//! BM25F measures whether a document is about the query's terms. The best documents then gain by how closely one of
//! their titles resembles the whole query, which tells "What is a term?" from the many other questions about terms.

use super::terms::{is_chinese, is_typo, mentions_kafka, sentences, terms};
use std::collections::{BTreeMap, BTreeSet};

/// A document has three fields: its titles, its keywords and its text. This is each field's weight, and its typical
/// number of terms.
const FIELD_WEIGHTS_AND_LENGTHS: [(f64, f64); 3] = [(2.0, 16.0), (1.5, 20.0), (1.0, 40.0)];
/// How much a field's length lowers the weight of its terms.
const BM25_B: f64 = 0.5;
/// BM25's saturation of the term frequency.
const BM25_K1: f64 = 1.6;
/// The weights of two adjacent terms, of an unfinished or misspelled word, and of a single Chinese character.
const PHRASE_WEIGHT: f64 = 0.2;
const INEXACT_WEIGHT: f64 = 0.7;
const CHINESE_CHARACTER_WEIGHT: f64 = 0.2;
/// The weight of two adjacent Chinese characters, which need not be a word.
const CHINESE_PAIR_WEIGHT: f64 = 0.5;
/// Keeps one rare but incidental word from outweighing several common ones, such as "leader" and "commit".
const RARITY_MIN: f64 = 1.5;
/// The weight of the [resemblance](Index::resemblance) between the query and a document's closest title.
const TITLE_BONUS: f64 = 0.7;
/// The same for the first title, which names the document's subject.
const SUBJECT_BONUS: f64 = 0.2;
/// Lowers the score of a document about the other protocol. A query is about KRaft if it has one of Kafka's words, and
/// otherwise about the paper's Raft.
const OTHER_PROTOCOL_FACTOR: f64 = 0.6;
/// Results below this share of the best score are noise.
const SCORE_SHARE_MIN: f64 = 0.15;
/// The number of documents whose titles and sentences are compared with the query.
const CANDIDATES_MAX: usize = 100;
const RESULTS_MAX: usize = 30;
/// Further words of a query are ignored.
const WORDS_MAX: usize = 30;

/// The text of a document.
#[derive(Clone, Copy)]
pub struct DocumentText<'a> {
    /// One line for each phrasing and language.
    pub title: &'a str,
    pub keywords: &'a str,
    pub chapters: &'a [&'a str],
    /// Scales the document's scores.
    pub weight: f64,
    pub is_kafka: bool,
}

struct Sentence {
    text: String,
    terms: String,
}

struct Document {
    /// The terms of each field, and the weight of one occurrence there.
    fields: [(String, f64); 3],
    /// The terms of each line of the title.
    titles: Vec<String>,
    chapters: Vec<Vec<Sentence>>,
    weight: f64,
    is_kafka: bool,
}

/// A substring to look for in the terms of a text. Those are one string, with a space around each term. So `" log "`
/// matches that term exactly, and `" log"` matches every term that starts with it.
struct Pattern {
    text: String,
    /// What a match is worth. A rarer pattern has a higher weight.
    weight: f64,
    /// Its weighted number of occurrences in each document.
    frequencies: Vec<f64>,
}

pub struct Match<'a> {
    /// The document's index, in the order in which the documents were added.
    pub document_index: usize,
    /// The best chapter and its best statement, unless only the title or the keywords match.
    pub passage: Option<(usize, &'a str)>,
    score: f64,
}

#[derive(Default)]
pub struct Index {
    documents: Vec<Document>,
    /// The number of documents that have each term.
    document_counts: BTreeMap<String, usize>,
}

#[expect(clippy::cast_precision_loss, reason = "counts of words")]
const fn float(count: usize) -> f64 {
    count as f64
}

/// The weight of the patterns that occur among some terms.
fn covered_weight(patterns: &[Pattern], terms: &str) -> f64 {
    patterns.iter().filter(|pattern| terms.contains(&pattern.text)).map(|pattern| pattern.weight).sum()
}

impl Document {
    fn frequency(&self, pattern: &str) -> f64 {
        self.fields.iter().map(|(terms, weight)| weight * float(terms.matches(pattern).count())).sum()
    }

    /// The sentence that covers most of the query, and the index of its chapter. Questions are skipped.
    fn best_passage(&self, patterns: &[Pattern]) -> Option<(usize, &str)> {
        let (mut best_score, mut best_passage) = (f64::MIN_POSITIVE, None);
        for (chapter_index, chapter) in self.chapters.iter().enumerate() {
            for sentence in chapter.iter().filter(|sentence| !sentence.text.ends_with(['?', '？'])) {
                let score = covered_weight(patterns, &sentence.terms);
                // A lesson sets the scene before it concludes, so the later of equal sentences wins.
                if score >= best_score {
                    (best_score, best_passage) = (score, Some((chapter_index, sentence.text.as_str())));
                }
            }
        }
        best_passage
    }
}

/// Inserts a match into a list that is ordered by score and has at most `limit` items.
fn insert_by_score<'a>(matches: &mut Vec<Match<'a>>, new_match: Match<'a>, limit: usize) {
    matches.insert(matches.partition_point(|other| other.score >= new_match.score), new_match);
    matches.truncate(limit);
}

impl Index {
    pub fn add(&mut self, DocumentText { title, keywords, chapters, weight, is_kafka }: DocumentText<'_>) {
        let to_sentence = |text: &str| Sentence { text: text.into(), terms: terms(text) };
        let chapters: Vec<Vec<_>> =
            chapters.iter().map(|text| sentences(text).into_iter().map(to_sentence).collect()).collect();
        let text = chapters.iter().flatten().map(|sentence| sentence.terms.as_str()).collect();
        let titles: Vec<_> = title.lines().map(terms).collect();
        let mut fields = [titles.concat(), terms(keywords), text].map(|terms| (terms, 0.0));
        for ((field_terms, term_weight), (weight, typical_length)) in fields.iter_mut().zip(FIELD_WEIGHTS_AND_LENGTHS) {
            *term_weight =
                weight / (1.0 - BM25_B + BM25_B * float(field_terms.split_whitespace().count()) / typical_length);
        }
        for term in fields.iter().flat_map(|(terms, _)| terms.split_whitespace()).collect::<BTreeSet<_>>() {
            *self.document_counts.entry(term.into()).or_default() += 1;
        }
        self.documents.push(Document { fields, titles, chapters, weight, is_kafka });
    }

    /// The matching documents, the best first.
    pub fn rank(&self, query: &str) -> Vec<Match<'_>> {
        let (terms, is_kafka) = (terms(query), mentions_kafka(query));
        let patterns = self.patterns(&terms);

        let weight_of = |document: &Document| {
            document.weight * if document.is_kafka == is_kafka { 1.0 } else { OTHER_PROTOCOL_FACTOR }
        };

        // The first pass scores every document by BM25F.
        let mut candidates = Vec::new();
        for (document_index, document) in self.documents.iter().enumerate() {
            let scores = patterns.iter().map(|pattern| {
                pattern.weight * pattern.frequencies[document_index] / (pattern.frequencies[document_index] + BM25_K1)
            });
            let score = weight_of(document) * scores.sum::<f64>();
            insert_by_score(&mut candidates, Match { document_index, passage: None, score }, CANDIDATES_MAX);
        }
        // The second pass adds the bonuses for the titles of the best ones.
        let mut results = Vec::new();
        for mut candidate in candidates {
            let document = &self.documents[candidate.document_index];
            let mut title_resemblances =
                document.titles.iter().map(|title_terms| self.resemblance(&patterns, title_terms));
            let subject_resemblance = title_resemblances.next().unwrap_or(0.0);
            candidate.score += weight_of(document)
                * (SUBJECT_BONUS * subject_resemblance
                    + TITLE_BONUS * title_resemblances.fold(subject_resemblance, f64::max));
            insert_by_score(&mut results, candidate, RESULTS_MAX);
        }
        let score_min = results.first().map_or(0.0, |best_match| SCORE_SHARE_MIN * best_match.score);
        results.retain(|result| result.score > score_min);
        for result in &mut results {
            result.passage = self.documents[result.document_index].best_passage(&patterns);
        }
        results
    }

    /// How closely a title resembles the query. It is the weight of the patterns that the title contains, times the
    /// geometric mean of two shares: how much of the title they cover, and how much of the query.
    fn resemblance(&self, patterns: &[Pattern], title_terms: &str) -> f64 {
        let common_weight = covered_weight(patterns, title_terms);
        if common_weight <= 0.0 {
            return 0.0;
        }
        let (mut matched_weight, mut title_weight) = (0.0, 0.0);
        for term in title_terms.split_whitespace() {
            let weight = self.rarity(self.document_counts[term])
                * if term.starts_with(is_chinese) { CHINESE_PAIR_WEIGHT } else { 1.0 };
            let term = format!(" {term} ");
            title_weight += weight;
            matched_weight += if patterns.iter().any(|pattern| term.starts_with(&pattern.text)) { weight } else { 0.0 };
        }
        let query_weight: f64 = patterns.iter().map(|pattern| pattern.weight).sum();
        common_weight * (matched_weight / title_weight * common_weight / query_weight).sqrt()
    }

    /// BM25's inverse document frequency.
    fn rarity(&self, document_count: usize) -> f64 {
        ((float(self.documents.len() - document_count) + 0.5) / (float(document_count) + 0.5)).ln_1p() + RARITY_MIN
    }

    /// What to look for, given a query's terms: each word (or else a completion or a correction of it), and each pair
    /// of adjacent words.
    fn patterns(&self, terms: &str) -> Vec<Pattern> {
        let words: Vec<&str> = terms.split_whitespace().take(WORDS_MAX).collect();
        let mut patterns: Vec<Pattern> = Vec::new();
        // Adds a pattern, unless it is already listed or no document has it. Returns whether any document has it.
        let mut add_pattern = |text: String, weight| {
            patterns.iter().any(|pattern| pattern.text == text)
                || self.pattern(text, weight).map(|pattern| patterns.push(pattern)).is_some()
        };
        for (index, word) in words.iter().enumerate() {
            if word.starts_with(is_chinese) {
                // Words with a similar meaning often share a character.
                word.chars().for_each(|letter| _ = add_pattern(letter.into(), CHINESE_CHARACTER_WEIGHT));
                if word.chars().count() > 1 {
                    add_pattern(format!(" {word} "), CHINESE_PAIR_WEIGHT);
                }
            } else if !add_pattern(format!(" {word} "), 1.0)
                && !add_pattern(format!(" {word}"), INEXACT_WEIGHT)
                && let Some(corrected_word) = self.correction(word)
            {
                add_pattern(format!(" {corrected_word} "), INEXACT_WEIGHT);
            }
            if let Some(next_word) = words.get(index + 1) {
                add_pattern(format!(" {word} {next_word} "), PHRASE_WEIGHT);
                // "next index" means nextIndex.
                add_pattern(format!(" {word}{next_word} "), 1.0);
            }
        }
        patterns
    }

    fn pattern(&self, text: String, weight: f64) -> Option<Pattern> {
        let frequencies: Vec<f64> = self.documents.iter().map(|document| document.frequency(&text)).collect();
        let document_count = frequencies.iter().filter(|&&frequency| frequency > 0.0).count();
        (document_count > 0).then(|| Pattern { text, weight: weight * self.rarity(document_count), frequencies })
    }

    /// The indexed term that `word` probably misspells. Short words are not corrected, because they resemble too many
    /// terms.
    fn correction(&self, word: &str) -> Option<&str> {
        let mut known_terms = self.document_counts.keys().map(String::as_str);
        if word.len() < 6 { None } else { known_terms.find(|term| is_typo(word, term)) }
    }
}
