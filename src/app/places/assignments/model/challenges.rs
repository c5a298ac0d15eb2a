//! Stores and grades the solutions of an assignment's [challenges](crate::lesson::challenge::Challenge).
//!
//! A student solves a challenge in its lesson, which has to know for whom the solution counts. So the assignment's page
//! stores a *claim* that names the *owner*: the assignment's numeric code and the student's id. A lesson uses only
//! the claim that was made in the same tab. The browser's last claim may belong to another student, so a new tab asks
//! before it uses that claim.

use super::assignment::{Assignment, challenge_key};
use super::student_id::StudentId;
use super::submission::{from_hex, hex};
use crate::app::common::model::environment::PageEnvironment;
use crate::app::places::assignments::model::help;
use crate::lesson::Lesson;
use crate::lesson::challenge::Outcome;
use crate::scenario::Run;
use crate::text::Failure;

/// The storage key of the claim's owner.
const OWNER_KEY: &str = "assignment-work.1";
/// The storage key of the URL of the claim's assignment. Both keys exist for the tab and for the browser.
const URL_KEY: &str = "assignment-url.1";
/// The key in the tab's storage for the owner as whom the user has declined to continue.
const DECLINED_KEY: &str = "assignment-declined.1";
/// The longest link that a result holds. A solution has about 200 characters.
pub const LINK_MAX: usize = 2_000;

fn owner(assignment: &Assignment, student_id: &StudentId) -> String {
    format!("{}.{}", assignment.code_digits(), hex(student_id.key()))
}

fn solution_key(owner: &str, key: u32) -> String {
    format!("assignment-run.1.{owner}.{key}")
}

/// Makes solved challenges count for a student in this tab, and lets new tabs offer the same. False if storage does not allow that.
pub fn claim(
    assignment: &Assignment,
    student_id: &StudentId,
    url: &str,
    environment: &mut dyn PageEnvironment,
) -> bool {
    let mut is_stored = true;
    if !assignment.challenge_keys().is_empty() {
        for (key, value) in [(OWNER_KEY, owner(assignment, student_id).as_str()), (URL_KEY, url)] {
            environment.set_tab_item(key, value);
            is_stored &= environment.try_item(key, Some(value));
        }
    }
    is_stored
}

/// Ends a student's claim.
pub fn release_claim(assignment: &Assignment, student_id: &StudentId, environment: &mut dyn PageEnvironment) {
    environment.set_tab_item(OWNER_KEY, "");
    if environment.item(OWNER_KEY) == Some(owner(assignment, student_id)) {
        environment.set_item(OWNER_KEY, None);
        environment.set_item(URL_KEY, None);
    }
}

/// Whether an owner's assignment includes a lesson's challenge.
fn is_assigned(owner: &str, lesson_name: &str) -> bool {
    let assignment = owner.split('.').next().and_then(Assignment::from_digits);
    assignment.is_some_and(|assignment| assignment.challenge_keys().contains(&challenge_key(lesson_name)))
}

/// The owner of a lesson's challenge and the URL of their assignment, if the challenge is assigned in this tab.
pub fn claim_for_lesson(lesson_name: &str, environment: &dyn PageEnvironment) -> Option<(String, String)> {
    let claim = environment.tab_item(OWNER_KEY).zip(environment.tab_item(URL_KEY));
    claim.filter(|(owner, _)| is_assigned(owner, lesson_name))
}

/// The browser's last claim, which this tab adopts if the user says that it is theirs.
#[derive(Clone, Debug)]
pub struct OfferedClaim {
    pub student_id: StudentId,
    owner: String,
    url: String,
}

impl OfferedClaim {
    /// `None` if this tab has its own claim to the lesson's challenge, or has declined the browser's.
    pub fn for_lesson(lesson_name: &str, environment: &dyn PageEnvironment) -> Option<Self> {
        let (owner, url) = environment.item(OWNER_KEY).zip(environment.item(URL_KEY))?;
        let is_settled = claim_for_lesson(lesson_name, environment).is_some()
            || environment.tab_item(DECLINED_KEY).as_ref() == Some(&owner);
        if is_settled || !is_assigned(&owner, lesson_name) {
            return None;
        }
        let student_id = StudentId::new(&from_hex(owner.split_once('.')?.1)?).ok()?;
        Some(Self { student_id, owner, url })
    }

    pub fn answer(&self, is_accepted: bool, environment: &mut dyn PageEnvironment) {
        if is_accepted {
            environment.set_tab_item(OWNER_KEY, &self.owner);
            environment.set_tab_item(URL_KEY, &self.url);
        } else {
            environment.set_tab_item(DECLINED_KEY, &self.owner);
        }
    }
}

/// Whether an owner's assignment has the oldest format, in which a challenge always starts from the same situation.
pub fn has_fixed_challenges(owner: &str) -> bool {
    owner.split('.').next().and_then(Assignment::from_digits).is_some_and(|assignment| !assignment.is_varied())
}

/// How much help the student had with each challenge; empty if the assignment does not record that.
pub fn help_counts(
    assignment: &Assignment,
    student_id: &StudentId,
    environment: &dyn PageEnvironment,
) -> Vec<help::HelpCounts> {
    let counts_for = |&key: &u32| {
        let help = help::load(key, Some(&owner(assignment, student_id)), environment);
        help.counts().into_iter().chain([help.failures()]).take(assignment.format.recorded_counts()).collect()
    };
    assignment.challenge_keys().iter().filter(|_| assignment.is_varied()).map(counts_for).collect()
}

pub fn has_solution(owner: &str, lesson_name: &str, environment: &dyn PageEnvironment) -> bool {
    environment.item(&solution_key(owner, challenge_key(lesson_name))).is_some()
}

/// Stores the first solution of a lesson's challenge, if `owner` still has the claim to it.
pub fn save_solution(
    lesson_name: &str,
    owner: &str,
    build_solution: impl FnOnce() -> Option<Run>,
    environment: &mut dyn PageEnvironment,
) -> Result<(), Failure> {
    if claim_for_lesson(lesson_name, environment).is_none_or(|(claimant, _)| claimant != owner) {
        return Ok(());
    }
    let key = solution_key(owner, challenge_key(lesson_name));
    if environment.item(&key).is_some() {
        return Ok(());
    }
    let Some(run) = build_solution() else { return Ok(()) };
    let link = run.to_link();
    if link.len() > LINK_MAX {
        return Err(Failure::SolutionTooLong);
    }
    if environment.set_item(&key, Some(&link)) {
        return Ok(());
    }
    // The browser's storage may be full. The tab's has a separate quota, and keeps the link for another try.
    environment.set_tab_item(&key, &link);
    Err(Failure::SolutionNotSaved)
}

/// The link to each challenge's solution, which is empty if there is none, and whether all links will outlive this tab.
/// For a link that only the tab's storage has, this tries again to save it in the browser's.
pub fn solution_links(
    assignment: &Assignment,
    student_id: &StudentId,
    environment: &mut dyn PageEnvironment,
) -> (Vec<String>, bool) {
    let mut are_all_saved = true;
    let link = |&key: &u32| {
        let key = solution_key(&owner(assignment, student_id), key);
        let link = environment.item(&key).or_else(|| {
            environment.tab_item(&key).inspect(|link| are_all_saved &= environment.set_item(&key, Some(link)))
        });
        link.filter(|link| link.len() <= LINK_MAX).unwrap_or_default()
    };
    (assignment.challenge_keys().iter().map(link).collect(), are_all_saved)
}

/// The lesson whose challenge has this [key](challenge_key).
pub fn challenge_lesson(key: u32, lessons: &[Lesson]) -> Option<&Lesson> {
    lessons.iter().find(|lesson| challenge_key(&lesson.name) == key)
}

/// Grades the solution in `link` for the assignment's challenge at `index`. The link's seed identifies the starting
/// situation, in which its actions are replayed.
pub fn is_solved(assignment: &Assignment, index: usize, link: &str, lessons: &[Lesson]) -> bool {
    let challenge =
        challenge_lesson(assignment.challenge_keys()[index], lessons).and_then(|lesson| lesson.challenge.as_ref());
    let Some((challenge, run)) = challenge.zip(Run::from_link(link).ok().flatten()) else { return false };
    let situations = challenge.cases_and_seeds(/* ignores_cases */ !assignment.is_varied());
    let situation = situations.into_iter().find(|&(_, seed)| seed == run.seed);
    situation.and_then(|(situation, _)| situation.replay(&run)) == Some(Outcome::Solved)
}
