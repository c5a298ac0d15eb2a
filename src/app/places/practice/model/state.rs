//! The state of *Practice*: the problem or the worksheet on screen, unfinished answers, and the student's scores.

use super::attempt::{AnswerMsg, Attempt};
use super::progress::Progress;
use super::request::Request;
use super::run_score::RunScore;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::model::route::Parameters;
use crate::lesson::path;
use crate::practice::{Kind, Problem};

/// The key in the tab's storage for the seed and the answers of the last run of *Play a node* ([`Kind::Node`]), the
/// problem in which the student makes a series of decisions for one node.
const NODE_ANSWERS_KEY: &str = "practice-run.1";

#[derive(Clone, Debug)]
pub enum PracticeMsg {
    Answer(AnswerMsg),
    /// The first seed in the worksheet's form.
    Seed(String),
    /// The number of problems in that form.
    Count(String),
    UpdateWorksheet,
}

pub struct Worksheet {
    pub request: Request,
    pub problems: Vec<Problem>,
    /// The fields of the form, as typed.
    pub seed_text: String,
    pub count_text: String,
    pub error: Option<String>,
}

#[derive(Default)]
pub struct Practice {
    /// The last attempt is the one on screen. The others are unfinished, and are kept in case the student returns.
    attempts: Vec<Attempt>,
    pub worksheet: Option<Worksheet>,
    pub progress: Progress,
}

impl Practice {
    pub fn attempt(&self) -> Option<&Attempt> {
        self.attempts.last()
    }

    /// The seed for a request without one. A beginner's *Play a node* is the run from the [learning
    /// path](crate::lesson::path).
    fn choose_seed(&self, kind: Kind, entropy: u64, environment: &dyn PageEnvironment) -> u64 {
        // An embedded page stores no progress, so the open attempts count too.
        let has_answered = || {
            self.attempts.iter().any(|attempt| !attempt.field_values().is_empty())
                || Kind::SINGLE_QUESTION.into_iter().any(|kind| self.progress.totals(kind, environment) != (0, 0))
        };
        if kind == Kind::Node && !has_answered() {
            return path::PLAY_A_NODE_SEED;
        }
        self.progress.next_seed(kind, entropy, environment)
    }

    /// Opens a problem or a worksheet, and returns the request with its seed. The error is a message for the user.
    pub fn open(&mut self, mut request: Request, environment: &mut dyn PageEnvironment) -> Result<Request, String> {
        let entropy = environment.random_seed();
        let seed = *request.seed.get_or_insert_with(|| self.choose_seed(request.kind, entropy, environment));
        match request.worksheet_size {
            Some(_) if self.worksheet.as_ref().is_some_and(|worksheet| worksheet.request == request) => {}
            Some(count) => {
                let (seed, count) = (seed.to_string(), count.to_string());
                self.worksheet = Some(Worksheet {
                    request,
                    problems: request.problems()?,
                    seed_text: seed,
                    count_text: count,
                    error: None,
                });
            }
            None => {
                let open_attempt = self
                    .attempts
                    .extract_if(.., |attempt| (attempt.problem.kind, attempt.problem.seed) == (request.kind, seed))
                    .next();
                let attempt = match open_attempt {
                    Some(attempt) => attempt,
                    None => resume_attempt(request.problems()?.remove(0), environment),
                };
                self.attempts.retain(|other| other.complete_answer().is_none());
                self.attempts.push(attempt);
            }
        }
        Ok(request)
    }

    /// Returns the problem or worksheet to go to.
    pub fn update(&mut self, msg: PracticeMsg, environment: &mut dyn PageEnvironment) -> Option<Request> {
        let (attempt, worksheet) = (self.attempts.last_mut(), self.worksheet.as_mut());
        match msg {
            PracticeMsg::Answer(AnswerMsg::Next) => return Some(Request::of(attempt?.problem.kind)),
            PracticeMsg::Answer(msg) => {
                let attempt = attempt?;
                let has_answered = attempt.update(msg);
                if has_answered {
                    self.progress.record_answer(attempt.decision(), attempt.answer()?, environment);
                    if attempt.problem.kind == Kind::Node {
                        RunScore::record(attempt, environment);
                        let answers_json =
                            serde_json::to_string(&(attempt.problem.seed, attempt.field_values())).ok()?;
                        environment.set_tab_item(NODE_ANSWERS_KEY, &answers_json);
                    }
                }
            }
            PracticeMsg::Seed(text) => worksheet?.seed_text = text,
            PracticeMsg::Count(text) => worksheet?.count_text = text,
            PracticeMsg::UpdateWorksheet => return worksheet?.submit_form(),
        }
        None
    }
}

/// Starts an attempt. *Play a node* continues with the answers from before a reload, so that none counts twice.
fn resume_attempt(problem: Problem, environment: &dyn PageEnvironment) -> Attempt {
    let stored_answers = environment
        .tab_item(NODE_ANSWERS_KEY)
        .and_then(|text| serde_json::from_str::<(u64, Vec<Vec<u64>>)>(&text).ok());
    let (_, field_values) =
        stored_answers.filter(|&(seed, _)| (Kind::Node, seed) == (problem.kind, problem.seed)).unwrap_or_default();
    let mut attempt = Attempt::new(problem);
    attempt.restore(&field_values);
    attempt
}

impl Worksheet {
    /// Returns the worksheet that the form describes, or else sets the error.
    fn submit_form(&mut self) -> Option<Request> {
        let mut query: Parameters = self.request.parameters().into_iter().collect();
        query.set("seed", Some(&self.seed_text));
        query.set("worksheet", Some(&self.count_text));
        let request = Request::parse(|name| query.get(name));
        self.error = request.clone().err();
        request.ok()
    }
}
