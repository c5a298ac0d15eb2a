//! The state of the page on which a student solves an [assignment](crate::app::places::assignments). They enter their
//! id, answer the problems one by one, and finally copy the result to hand in.

use super::assignment::Assignment;
use super::challenges::claim;
use super::student_id::StudentId;
use super::work::Work;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::places::practice::model::AnswerMsg;
use crate::label;

#[derive(Clone, Debug)]
pub enum SolveMsg {
    /// The id as typed, and in Unicode's NFKC form, which composes the accents that keyboards enter in different ways.
    Id {
        typed: String,
        normalised: String,
    },
    Start,
    ChangeStudent,
    /// Shows a problem, or the result.
    Show(Option<usize>),
    Answer(AnswerMsg),
    /// Renews the student's [`claim`], because they may be about to open a challenge in another tab.
    Claim,
}

#[derive(Default)]
pub struct Solve {
    pub id: String,
    normalised_id: String,
    shows_error: bool,
    /// The student's answers; `None` until they have entered their id.
    pub work: Option<Work>,
    /// The problem on screen; `None` for the result.
    pub index: Option<usize>,
    /// Whether the [`claim`] was stored, without which challenges that are solved in their lessons do not count.
    pub is_claimed: bool,
    /// The URL to which a solved challenge leads back.
    url: String,
}

/// The key in the tab's storage for the index of the problem on screen. The index after the last problem means the
/// result.
fn index_key(assignment: &Assignment) -> String {
    format!("assignment-problem.{}", assignment.digits())
}

impl Solve {
    pub fn open(&mut self, assignment: Assignment, url: String, outside: &mut dyn PageEnvironment) {
        self.url = url;
        match &mut self.work {
            Some(work) => work.synchronise(outside),
            None => {
                self.show_work(Work::resume(assignment, outside));
                self.restore_index(outside);
            }
        }
        self.claim(outside);
    }

    /// What is wrong with the id, once the student has tried to start.
    pub fn error(&self) -> Option<String> {
        StudentId::new(&self.normalised_id).err().filter(|_| self.shows_error)
    }

    fn show_work(&mut self, work: Option<Work>) {
        self.index = work.as_ref().and_then(|work| work.unanswered(0));
        self.work = work;
    }

    /// Returns to the problem or the result that this tab showed before a reload.
    fn restore_index(&mut self, outside: &dyn PageEnvironment) {
        let Some(Work { assignment, .. }) = &self.work else { return };
        if let Some(stored) = outside.tab_item(&index_key(assignment)).and_then(|text| text.parse().ok()) {
            self.index = Some(stored).filter(|&index| index < assignment.tasks());
        }
    }

    fn claim(&mut self, outside: &mut dyn PageEnvironment) {
        self.is_claimed = self.work.as_ref().is_none_or(|work| claim(&work.assignment, &work.id, &self.url, outside));
    }

    pub fn update(&mut self, msg: SolveMsg, assignment: Assignment, outside: &mut dyn PageEnvironment) {
        match (msg, self.work.as_mut().zip(self.index)) {
            (SolveMsg::Id { typed, normalised }, _) => (self.id, self.normalised_id) = (typed, normalised),
            (SolveMsg::Start, _) => {
                self.show_work(StudentId::new(&self.normalised_id).ok().map(|id| Work::open(assignment, id, outside)));
                self.shows_error = self.work.is_none();
                self.claim(outside);
            }
            (SolveMsg::ChangeStudent, _) => {
                if let Some(work) =
                    self.work.take_if(|work| work.is_saved || outside.confirm(&label!("assignment-discard")))
                {
                    work.close(outside);
                    (self.id, self.normalised_id) = Default::default();
                }
            }
            (SolveMsg::Claim, _) => self.claim(outside),
            (SolveMsg::Show(index), _) => self.index = index,
            (SolveMsg::Answer(AnswerMsg::Next), Some((work, index))) => self.index = work.unanswered(index + 1),
            (SolveMsg::Answer(msg), Some((work, index))) => work.update(index, msg, outside),
            (SolveMsg::Answer(_), None) => {}
        }
        if self.work.is_some() {
            outside.set_tab_item(&index_key(&assignment), &self.index.unwrap_or(assignment.tasks()).to_string());
        }
    }
}
