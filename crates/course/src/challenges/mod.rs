//! The challenge that ends each lesson. See `docs/lessons.md`.

mod cases;
mod cast;
mod clients;
pub mod design;
mod faults;
mod first_hour;
mod kafka;
mod outages;
mod rules;

use crate::lessons::COURSE;
use raftwerk::lesson::challenge::Challenge;

/// The challenge of a lesson, with its cases if the lesson is in the course.
pub fn generate(lesson: &str) -> Result<Challenge, String> {
    let sections = [first_hour::design, faults::design, rules::design, kafka::design, clients::design, outages::design];
    let design = || sections.into_iter().find_map(|design| design(lesson)).ok_or("there is no challenge");
    let mut challenge = design()?.build()?;
    for case in (0..cases::COUNT).filter(|_| COURSE.contains(&lesson)) {
        challenge.cases.push(cases::build(lesson, design()?, case).map_err(|error| format!("case {case}: {error}"))?);
    }
    Ok(challenge)
}
