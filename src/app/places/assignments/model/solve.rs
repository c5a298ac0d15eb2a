//! The state of the page on which a student solves an [assignment](crate::app::places::assignments). They enter their
//! id, answer the problems one by one, and finally copy the result to hand in.

use super::assignment::Assignment;
use super::challenges::claim;
use super::student_id::StudentId;
use super::work::StudentWork;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::places::practice::model::AnswerMsg;
use crate::label;

#[derive(Clone, Debug)]
pub enum SolveMsg {
    /// The id as typed, and in Unicode's NFKC form, which composes the accents that keyboards enter in different ways.
    EditId {
        typed: String,
        normalised: String,
    },
    Start,
    ChangeStudent,
    /// Shows a problem, or the result.
    Show(Option<usize>),
    Answer(AnswerMsg),
    /// Makes this student the one whom a new tab offers (see [`claim`]), because they may be about to open a challenge
    /// in one.
    ClaimChallenges,
}

#[derive(Default)]
pub struct SolvePage {
    pub typed_id: String,
    normalised_id: String,
    shows_error: bool,
    /// The student's answers; `None` until they have entered their id.
    pub work: Option<StudentWork>,
    /// The problem on screen; `None` for the result.
    pub problem_index: Option<usize>,
    /// Whether the [`claim`] was stored, without which challenges that are solved in their lessons do not count.
    pub are_challenges_claimed: bool,
    /// The URL to which a solved challenge leads back.
    return_url: String,
}

/// The key in the tab's storage for the index of the problem on screen. The index after the last problem means the
/// result.
fn problem_index_key(assignment: &Assignment) -> String {
    format!("assignment-problem.{}", assignment.code_digits())
}

impl SolvePage {
    pub fn open(&mut self, assignment: Assignment, return_url: String, environment: &mut dyn PageEnvironment) {
        self.return_url = return_url;
        match &mut self.work {
            Some(work) => work.synchronise(environment),
            None => {
                self.show_work(StudentWork::resume(assignment, environment));
                self.restore_index(environment);
            }
        }
        self.claim(environment);
    }

    /// What is wrong with the id, once the student has tried to start.
    pub fn id_error(&self) -> Option<String> {
        StudentId::new(&self.normalised_id).err().filter(|_| self.shows_error)
    }

    fn show_work(&mut self, work: Option<StudentWork>) {
        self.problem_index = work.as_ref().and_then(|work| work.next_unanswered(0));
        self.work = work;
    }

    /// Returns to the problem or the result that this tab showed before a reload.
    fn restore_index(&mut self, environment: &dyn PageEnvironment) {
        let Some(StudentWork { assignment, .. }) = &self.work else { return };
        if let Some(stored_index) =
            environment.tab_item(&problem_index_key(assignment)).and_then(|text| text.parse().ok())
        {
            self.problem_index = Some(stored_index).filter(|&problem_index| problem_index < assignment.task_count());
        }
    }

    fn claim(&mut self, environment: &mut dyn PageEnvironment) {
        self.are_challenges_claimed = self
            .work
            .as_ref()
            .is_none_or(|work| claim(&work.assignment, &work.student_id, &self.return_url, environment));
    }

    pub fn update(&mut self, msg: SolveMsg, assignment: Assignment, environment: &mut dyn PageEnvironment) {
        match (msg, self.work.as_mut().zip(self.problem_index)) {
            (SolveMsg::EditId { typed, normalised }, _) => (self.typed_id, self.normalised_id) = (typed, normalised),
            (SolveMsg::Start, _) => {
                let student_id = StudentId::new(&self.normalised_id).ok();
                self.show_work(student_id.map(|student_id| StudentWork::open(assignment, student_id, environment)));
                self.shows_error = self.work.is_none();
                self.claim(environment);
            }
            (SolveMsg::ChangeStudent, _) => {
                if let Some(work) =
                    self.work.take_if(|work| work.is_saved || environment.confirm(&label!("assignment-discard")))
                {
                    work.close(environment);
                    (self.typed_id, self.normalised_id) = Default::default();
                }
            }
            (SolveMsg::ClaimChallenges, _) => self.claim(environment),
            (SolveMsg::Show(problem_index), _) => self.problem_index = problem_index,
            (SolveMsg::Answer(AnswerMsg::Next), Some((work, problem_index))) => {
                self.problem_index = work.next_unanswered(problem_index + 1);
            }
            (SolveMsg::Answer(msg), Some((work, problem_index))) => work.update(problem_index, msg, environment),
            (SolveMsg::Answer(_), None) => {}
        }
        if self.work.is_some() {
            let index = self.problem_index.unwrap_or(assignment.task_count());
            environment.set_tab_item(&problem_index_key(&assignment), &index.to_string());
        }
    }
}
