//! The problem or worksheet on screen, and the answers in progress.

use super::attempt::Attempt;
use super::progress::Progress;
use super::request::Request;
use crate::app::common::model::environment::Outside;
use crate::app::common::model::route::Parameters;
use crate::practice::Problem;

/// The messages of the answer form and its feedback.
#[derive(Clone, Debug)]
pub enum AnswerMsg {
    /// The text of an input changed.
    Edit(usize, String),
    /// An option of an input was selected.
    Select(usize, u64),
    Submit,
    /// Continue with another problem.
    Next,
}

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
    pub seed: String,
    pub count: String,
    pub error: Option<String>,
}

#[derive(Default)]
pub struct Practice {
    /// The problems that are still unanswered, and last the current one.
    attempts: Vec<Attempt>,
    pub worksheet: Option<Worksheet>,
    pub progress: Progress,
}

impl Practice {
    pub fn attempt(&self) -> Option<&Attempt> {
        self.attempts.last()
    }

    /// Opens a problem or a worksheet, and returns the request with its seed. The error is a message for the user.
    pub fn open(&mut self, mut request: Request, outside: &mut dyn Outside) -> Result<Request, String> {
        let entropy = outside.random_seed();
        let seed = *request.seed.get_or_insert_with(|| self.progress.next_seed(request.kind, entropy, outside));
        match request.worksheet {
            Some(_) if self.worksheet.as_ref().is_some_and(|it| it.request == request) => {}
            Some(count) => {
                let (seed, count) = (seed.to_string(), count.to_string());
                self.worksheet = Some(Worksheet { request, problems: request.problems()?, seed, count, error: None });
            }
            None => {
                let kept = self
                    .attempts
                    .extract_if(.., |it| (it.problem.kind, it.problem.seed) == (request.kind, seed))
                    .next();
                let attempt = match kept {
                    Some(attempt) => attempt,
                    None => Attempt::new(request.problems()?.remove(0)),
                };
                self.attempts.retain(|it| it.submitted().is_none());
                self.attempts.push(attempt);
            }
        }
        Ok(request)
    }

    /// Returns the problem or worksheet to go to.
    pub fn update(&mut self, msg: PracticeMsg, outside: &mut dyn Outside) -> Option<Request> {
        let (attempt, worksheet) = (self.attempts.last_mut(), self.worksheet.as_mut());
        match msg {
            PracticeMsg::Answer(AnswerMsg::Edit(input, text)) => attempt?.edit(input, text),
            PracticeMsg::Answer(AnswerMsg::Select(input, value)) => attempt?.select(input, value),
            PracticeMsg::Answer(AnswerMsg::Submit) => attempt?.submit(&mut self.progress, outside),
            PracticeMsg::Answer(AnswerMsg::Next) => return Some(Request::of(attempt?.problem.kind)),
            PracticeMsg::Seed(text) => worksheet?.seed = text,
            PracticeMsg::Count(text) => worksheet?.count = text,
            PracticeMsg::UpdateWorksheet => return worksheet?.edited(),
        }
        None
    }
}

impl Worksheet {
    fn edited(&mut self) -> Option<Request> {
        let mut query: Parameters = self.request.parameters().into_iter().collect();
        query.set("seed", Some(&self.seed));
        query.set("worksheet", Some(&self.count));
        let request = Request::parse(|name| query.get(name));
        self.error = request.clone().err();
        request.ok()
    }
}
