//! A student's work on one problem.

use super::form::{Control, inputs, numbers, spaced};
use super::progress::Progress;
use crate::app::common::model::environment::Outside;
use crate::practice::{Field, Problem};
use std::rc::Rc;

#[derive(Clone, Debug)]
pub struct Attempt {
    pub problem: Rc<Problem>,
    /// The text of each input. Selected options are listed by value.
    drafts: Vec<String>,
    shows_errors: bool,
    submitted: Option<Vec<Vec<u64>>>,
}

impl Attempt {
    #[must_use]
    pub fn new(problem: Problem) -> Self {
        // Editing the current log is quicker than typing it again.
        let draft = |(field, _)| problem.delivery().filter(|_| field == Field::Log).map(|it| spaced(&it.before.log));
        let drafts = problem.answer().into_iter().map(draft).map(Option::unwrap_or_default).collect();
        Self { problem: Rc::new(problem), drafts, shows_errors: false, submitted: None }
    }

    #[must_use]
    pub fn draft(&self, input: usize) -> &str {
        &self.drafts[input]
    }

    pub fn edit(&mut self, input: usize, text: String) {
        self.drafts[input] = text;
    }

    #[must_use]
    pub fn is_selected(&self, input: usize, value: u64) -> bool {
        numbers(self.draft(input)).is_some_and(|values| values.contains(&value))
    }

    /// Selects an option, or toggles it if several can be selected.
    pub fn select(&mut self, input: usize, value: u64) {
        let values = match &inputs(&self.problem)[input].control {
            Control::SomeOf(options) => {
                options.iter().map(|it| it.0).filter(|&it| self.is_selected(input, it) != (it == value)).collect()
            }
            _ => vec![value],
        };
        self.edit(input, spaced(&values));
    }

    fn parsed(&self) -> impl Iterator<Item = Result<Vec<u64>, String>> {
        inputs(&self.problem).into_iter().zip(&self.drafts).map(|(input, text)| input.parse(text))
    }

    /// Why an input cannot be read, once the student has tried to submit it.
    #[must_use]
    pub fn error(&self, input: usize) -> Option<String> {
        self.shows_errors.then(|| self.parsed().nth(input)?.err())?
    }

    /// Grades and counts the answer, unless it is incomplete or was graded before.
    pub fn submit(&mut self, progress: &mut Progress, outside: &mut dyn Outside) {
        if let Some(values) = self.check() {
            progress.record_answer(&self.problem, &values, outside);
            self.settle(values);
        }
    }

    /// The answer in the form, unless it is incomplete or was graded before. From now on, errors are shown.
    pub(crate) fn check(&mut self) -> Option<Vec<Vec<u64>>> {
        self.shows_errors = true;
        self.parsed().collect::<Result<_, _>>().ok().filter(|_| self.submitted.is_none())
    }

    /// Replaces the form by the feedback on an answer.
    pub(crate) fn settle(&mut self, values: Vec<Vec<u64>>) {
        self.submitted = Some(values);
    }

    /// The student's answer. Until there is one, the page shows nothing but the statement and the form.
    #[must_use]
    pub fn submitted(&self) -> Option<&[Vec<u64>]> {
        self.submitted.as_deref()
    }

    #[must_use]
    pub fn is_correct(&self) -> bool {
        self.submitted().is_some_and(|given| given.iter().eq(self.problem.answer().iter().map(|(_, values)| values)))
    }
}
