//! Ranks documents for a question, and finds the chapter and the sentence that answer it.
//!
//! BM25F measures whether a document is about the question's terms. The best chapter and its best sentence add to that,
//! so that terms count more when they occur close together.

use super::terms::{is_chinese, is_typo, names_kafka, sentences, terms};

/// The weight and the typical number of terms of a title, of keywords, and of a text.
const FIELDS: [(f64, f64); 3] = [(3.0, 6.0), (2.5, 20.0), (1.0, 60.0)];
/// How much a field's length lowers the weight of its terms.
const B: f64 = 0.5;
/// BM25's saturation of the term frequency.
const K1: f64 = 1.6;
/// The weights of two adjacent terms, of an unfinished or misspelled word, and of a single Chinese character.
const PHRASE: f64 = 0.4;
const GUESS: f64 = 0.7;
const CHARACTER: f64 = 0.25;
/// The factor for a term that is in no title and among no keywords. It may be rare, but is unlikely to be the topic.
const INCIDENTAL: f64 = 0.7;
/// What a term adds if it occurs in the best chapter, and in that chapter's best sentence.
const CHAPTER: f64 = 0.15;
const SENTENCE: f64 = 0.15;
/// The factor for a sentence with a number but no citation, which describes an example instead of a rule.
const EXAMPLE: f64 = 0.6;
/// The factor for a title that starts with the whole query.
const TITLE: f64 = 1.5;
/// The factor for a document about KRaft unless the query has one of Kafka's words, and for the others if it has.
const OTHER_PROTOCOL: f64 = 0.6;
/// Results below this share of the best score are noise.
const CUTOFF: f64 = 0.3;
const RESULTS_MAX: usize = 20;
const WORDS_MAX: usize = 30;

/// The text of a document.
#[derive(Clone, Copy)]
pub struct Source<'a> {
    /// One line for each language.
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
    weight: f64,
}

impl Sentence {
    fn new(text: &str) -> Self {
        let is_example = text.contains(|it: char| it.is_ascii_digit()) && !text.contains('§') && !text.contains("KIP");
        Self { text: text.into(), terms: terms(text), weight: if is_example { EXAMPLE } else { 1.0 } }
    }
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

/// Something to look for among the terms of a text.
struct Pattern {
    text: String,
    /// Includes its rarity.
    weight: f64,
    /// By document.
    frequencies: Vec<f64>,
}

pub struct Match<'a> {
    /// In the order in which they were added.
    pub document: usize,
    /// The best chapter and its best statement, unless only the title or the keywords match.
    pub passage: Option<(usize, &'a str)>,
    score: f64,
}

#[derive(Default)]
pub struct Index {
    documents: Vec<Document>,
}

#[expect(clippy::cast_precision_loss, reason = "counts of words")]
const fn float(count: usize) -> f64 {
    count as f64
}

/// The weight of the patterns that occur in some sentences.
fn coverage(patterns: &[&Pattern], sentences: &[Sentence]) -> f64 {
    let occurs = |pattern: &Pattern| sentences.iter().any(|it| it.terms.contains(&pattern.text));
    patterns.iter().filter(|it| occurs(it)).map(|it| it.weight).sum()
}

impl Document {
    fn frequency(&self, pattern: &str) -> f64 {
        self.fields.iter().map(|(terms, weight)| weight * float(terms.matches(pattern).count())).sum()
    }

    /// A question counts for its chapter, but is no answer.
    fn best_passage(&self, patterns: &[&Pattern]) -> (f64, Option<(usize, &str)>) {
        let mut best = (0.0, None);
        for (number, chapter) in self.chapters.iter().enumerate() {
            let context = CHAPTER * coverage(patterns, chapter);
            for sentence in chapter.iter().filter(|it| context > 0.0 && !it.text.ends_with(['?', '？'])) {
                let score = context + SENTENCE * sentence.weight * coverage(patterns, std::slice::from_ref(sentence));
                // A chapter sets the scene before it concludes, so the later of equal sentences wins.
                if score >= best.0 {
                    best = (score, Some((number, sentence.text.as_str())));
                }
            }
        }
        best
    }
}

impl Index {
    pub fn add(&mut self, Source { title, keywords, chapters, weight, is_kafka }: Source<'_>) {
        let chapters: Vec<Vec<_>> =
            chapters.iter().map(|it| sentences(it).into_iter().map(Sentence::new).collect()).collect();
        let text = chapters.iter().flatten().map(|it| it.terms.as_str()).collect();
        let mut fields = [terms(title), terms(keywords), text].map(|terms| (terms, 0.0));
        for (field, (weight, typical)) in fields.iter_mut().zip(FIELDS) {
            field.1 = weight / (1.0 - B + B * float(field.0.split_whitespace().count()) / typical);
        }
        self.documents.push(Document {
            fields,
            titles: title.lines().map(terms).collect(),
            chapters,
            weight,
            is_kafka,
        });
    }

    /// The matching documents, the best first.
    pub fn rank(&self, query: &str) -> Vec<Match<'_>> {
        let (terms, is_kafka) = (terms(query), names_kafka(query));
        let patterns = self.patterns(&terms);

        let mut found: Vec<Match<'_>> = Vec::new();
        for (number, document) in self.documents.iter().enumerate() {
            let present: Vec<_> = patterns.iter().filter(|it| it.frequencies[number] > 0.0).collect();
            let (mut score, passage) = document.best_passage(&present);
            for Pattern { weight, frequencies, .. } in present {
                score += weight * frequencies[number] / (frequencies[number] + K1);
            }
            score *= document.weight;
            score *= if document.titles.iter().any(|it| it.starts_with(&terms)) { TITLE } else { 1.0 };
            score *= if document.is_kafka == is_kafka { 1.0 } else { OTHER_PROTOCOL };
            found.insert(found.partition_point(|it| it.score >= score), Match { document: number, passage, score });
            found.truncate(RESULTS_MAX);
        }
        let least = found.first().map_or(0.0, |best| CUTOFF * best.score);
        found.retain(|it| it.score > least);
        found
    }

    fn patterns(&self, terms: &str) -> Vec<Pattern> {
        let words: Vec<&str> = terms.split_whitespace().take(WORDS_MAX).collect();
        let mut patterns: Vec<Pattern> = Vec::new();
        // Returns whether any document has the pattern.
        let mut add = |text: String, weight| {
            patterns.iter().any(|it| it.text == text)
                || self.pattern(text, weight).map(|it| patterns.push(it)).is_some()
        };
        for (place, word) in words.iter().enumerate() {
            if word.starts_with(is_chinese) {
                // Words with a similar meaning often share a character.
                word.chars().for_each(|letter| _ = add(letter.into(), CHARACTER));
                if word.chars().count() > 1 {
                    add(format!(" {word} "), 1.0);
                }
            } else if !add(format!(" {word} "), 1.0)
                && !add(format!(" {word}"), GUESS)
                && let Some(meant) = self.correction(word)
            {
                add(format!(" {meant} "), GUESS);
            }
            if let Some(next) = words.get(place + 1) {
                add(format!(" {word} {next} "), PHRASE);
                // "next index" means nextIndex.
                add(format!(" {word}{next} "), 1.0);
            }
        }
        patterns
    }

    fn pattern(&self, text: String, weight: f64) -> Option<Pattern> {
        let frequencies: Vec<f64> = self.documents.iter().map(|it| it.frequency(&text)).collect();
        let count = frequencies.iter().filter(|&&frequency| frequency > 0.0).count();
        let rarity = (1.0 + (float(frequencies.len() - count) + 0.5) / (float(count) + 0.5)).ln();
        let is_topic = self.documents.iter().flat_map(|it| &it.fields[..2]).any(|it| it.0.contains(&text));
        let weight = if is_topic { weight } else { weight * INCIDENTAL };
        (count > 0).then_some(Pattern { text, weight: weight * rarity, frequencies })
    }

    /// A known term of which an unknown one is a misspelling. A short word resembles too many others.
    fn correction(&self, word: &str) -> Option<&str> {
        let mut known = self.documents.iter().flat_map(|it| &it.fields).flat_map(|it| it.0.split(' '));
        (word.len() >= 6).then(|| known.find(|it| is_typo(word, it)))?
    }
}
