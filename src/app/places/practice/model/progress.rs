//! Stores how often a student has applied each Raft rule correctly in *Practice*, and chooses the next problem.
//!
//! A mistake gives its rule some *reviews*. Problems about that rule are then more likely, until correct answers have
//! used up the reviews.

use crate::app::common::model::environment::PageEnvironment;
use crate::practice::{Kind, Problem, RandomStream, term_rule};
use crate::raft::checks::ProtocolRule;
use serde::{Deserialize, Serialize};

const REVIEWS_PER_MISS: u32 = 2;
const REVIEWS_MAX: u32 = 4;
/// Chosen seeds are short enough to read aloud.
const SEED_COUNT: u32 = 1_000_000;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Score {
    pub correct: u32,
    pub missed: u32,
    /// How many correct answers are needed until the rule is no longer favoured.
    pub reviews: u32,
    /// The last seed counted, so that answering again after a reload changes nothing.
    seed: String,
}

#[derive(Clone, Debug)]
struct GradedAnswer {
    /// The storage key of the rule's score.
    key: String,
    seed: String,
    is_correct: bool,
    /// Whether it adds to `correct` or `missed`. An answer that involves several rules does so only for the first, so
    /// that the totals count it once. It changes the reviews of all of them.
    is_counted: bool,
}

impl Score {
    /// `None` if there is an entry that cannot be read.
    fn load(key: &str, environment: &dyn PageEnvironment) -> Option<Self> {
        environment.item(key).map_or(Some(Self::default()), |json| serde_json::from_str(&json).ok())
    }

    fn with_answer(self, answer: &GradedAnswer) -> Self {
        let (seed, increment) = (answer.seed.clone(), u32::from(answer.is_counted));
        if seed == self.seed {
            self
        } else if answer.is_correct {
            Self {
                correct: self.correct.saturating_add(increment),
                reviews: self.reviews.saturating_sub(1),
                seed,
                ..self
            }
        } else {
            let reviews = self.reviews.saturating_add(REVIEWS_PER_MISS).min(REVIEWS_MAX);
            Self { missed: self.missed.saturating_add(increment), reviews, seed, ..self }
        }
    }
}

/// The rules behind the wrong fields of an answer.
pub fn missed_rules(problem: &Problem, field_answers: &[Vec<u64>]) -> Vec<&'static ProtocolRule> {
    problem.marks(field_answers).into_iter().filter(|mark| !mark.is_correct).map(|mark| mark.rule).collect()
}

fn storage_key(kind: Kind, rule: &ProtocolRule) -> String {
    format!("practice.1.{}.{}", kind.name(), rule.id)
}

/// Scores are read again for every use, so that answers from other tabs count. Only unsaved answers are held here.
#[derive(Clone, Debug, Default)]
pub struct Progress {
    unsaved_answers: Vec<GradedAnswer>,
}

impl Progress {
    /// Records a wrong answer under the rules behind its wrong fields, and a correct one under the problem's deciding
    /// rule. Correctly adopting a higher term also counts as a review of that rule.
    pub fn record_answer(
        &mut self,
        problem: &Problem,
        field_answers: &[Vec<u64>],
        environment: &mut dyn PageEnvironment,
    ) {
        let (kind, seed) = (problem.kind, problem.seed);
        let failed_rules = missed_rules(problem, field_answers);
        let is_term_rule_due = |(rule, score): &(&ProtocolRule, Score)| *rule == term_rule() && score.reviews > 0;
        if !failed_rules.is_empty() {
            self.record_under_rules(kind, seed, false, &failed_rules, environment);
        } else if problem.adopts_term() && self.scores(kind, environment).iter().any(is_term_rule_due) {
            self.record_under_rules(kind, seed, true, &[term_rule(), problem.case.rule()], environment);
        } else {
            self.record_under_rules(kind, seed, true, &[problem.case.rule()], environment);
        }
    }

    /// Stores an answer, unless its seed has just been counted, and retries any answers that could not be saved. An
    /// unreadable entry is never overwritten.
    pub fn record_under_rules(
        &mut self,
        kind: Kind,
        seed: u64,
        is_correct: bool,
        rules: &[&ProtocolRule],
        environment: &mut dyn PageEnvironment,
    ) {
        let seed = seed.to_string();
        if self.scores(kind, environment).iter().all(|(_, score)| score.seed != seed) {
            for (index, rule) in rules.iter().enumerate() {
                let key = storage_key(kind, rule);
                self.unsaved_answers.push(GradedAnswer { key, seed: seed.clone(), is_correct, is_counted: index == 0 });
            }
        }
        // Writes each answer, and keeps only those that could not be written.
        self.unsaved_answers.retain(|answer| {
            let json = Score::load(&answer.key, environment)
                .and_then(|score| serde_json::to_string(&score.with_answer(answer)).ok());
            !json.is_some_and(|json| environment.set_item(&answer.key, Some(&json)))
        });
    }

    #[must_use]
    pub const fn is_saved(&self) -> bool {
        self.unsaved_answers.is_empty()
    }

    #[must_use]
    pub fn scores(&self, kind: Kind, environment: &dyn PageEnvironment) -> Vec<(&'static ProtocolRule, Score)> {
        let score = |key: String| {
            let stored_score = Score::load(&key, environment).unwrap_or_default();
            self.unsaved_answers.iter().filter(|answer| answer.key == key).fold(stored_score, Score::with_answer)
        };
        kind.marked_rules().into_iter().map(|rule| (rule, score(storage_key(kind, rule)))).collect()
    }

    /// The number of correct answers and of all answers.
    #[must_use]
    pub fn totals(&self, kind: Kind, environment: &dyn PageEnvironment) -> (u64, u64) {
        self.scores(kind, environment).iter().fold((0, 0), |(correct, total), (_, score)| {
            (correct + u64::from(score.correct), total + u64::from(score.correct) + u64::from(score.missed))
        })
    }

    /// Chooses the seed of the next problem at random. A problem has the weight `1 + reviews` of the rule that it is
    /// about. If its node adopts a higher term, the reviews of that rule ([`term_rule`]) are used if they are more.
    #[must_use]
    pub fn next_seed(&self, kind: Kind, entropy: u64, environment: &dyn PageEnvironment) -> u64 {
        // `u8::MAX` only selects a random sequence of its own for this purpose.
        let (scores, mut random) = (self.scores(kind, environment), RandomStream::new(entropy, u8::MAX));
        // *Play a node* covers many rules, so all its seeds are equally likely.
        if kind == Kind::Node {
            return random.below(SEED_COUNT).into();
        }
        // This is rejection sampling: a seed is accepted if its rule's reviews reach a random threshold.
        loop {
            let (seed, threshold) = (u64::from(random.below(SEED_COUNT)), random.below(REVIEWS_MAX + 1));
            let is_due =
                |problem_rule| scores.iter().any(|(rule, score)| *rule == problem_rule && score.reviews >= threshold);
            let adopts_term = || Problem::generate(kind, seed).is_some_and(|problem| problem.adopts_term());
            let is_repeat = scores.iter().any(|(_, score)| score.seed == seed.to_string());
            if !is_repeat && (is_due(kind.case(seed).rule()) || (is_due(term_rule()) && adopts_term())) {
                return seed;
            }
        }
    }
}
