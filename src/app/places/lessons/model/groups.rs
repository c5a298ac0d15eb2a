//! Saves the student's selection in the lesson that shows that any two [`Majorities`] overlap. The student selects two
//! groups of nodes: those that hold an entry, and those that vote.
//!
//! The groups have their own storage key, because earlier versions reject a lesson's progress if it has an unknown
//! field.

use crate::app::common::model::environment::PageEnvironment;
use crate::lesson::Course;
use crate::lesson::majorities::{MAJORITY, Majorities, NODES};
use crate::raft::{ReplicaId, ReplicaSet};
use serde::{Deserialize, Serialize};

/// The numbers of the nodes, from 1.
#[derive(Serialize, Deserialize)]
struct StoredGroups {
    holders: Vec<u8>,
    voters: Vec<u8>,
}

fn storage_key(course: &Course) -> String {
    format!("groups.1.{}.{}", course.name(), course.variant() + 1)
}

fn parse_group(node_numbers: &[u8]) -> Option<ReplicaSet> {
    let nodes = node_numbers.iter().map(|&number| (1..=NODES).contains(&number).then(|| ReplicaId(number - 1)));
    nodes.collect::<Option<ReplicaSet>>().filter(|nodes| nodes.len() <= MAJORITY)
}

/// `None` if nothing valid is stored.
pub fn load(course: &Course, environment: &dyn PageEnvironment) -> Option<Majorities> {
    let StoredGroups { holders, voters } = serde_json::from_str(&environment.item(&storage_key(course))?).ok()?;
    Some(Majorities { holders: parse_group(&holders)?, voters: parse_group(&voters)? })
}

/// Stores the chosen nodes, if the current step asks for them and they have changed. Returns false if the storage
/// refuses.
pub fn save(course: &Course, environment: &mut dyn PageEnvironment) -> bool {
    let majorities = course.chosen_majorities();
    if course.majorities().is_none() || load(course, environment).unwrap_or_default() == majorities {
        return true;
    }
    let node_numbers = |nodes: ReplicaSet| nodes.iter().map(|id| id.0 + 1).collect();
    let stored_groups =
        StoredGroups { holders: node_numbers(majorities.holders), voters: node_numbers(majorities.voters) };
    serde_json::to_string(&stored_groups).is_ok_and(|json| environment.set_item(&storage_key(course), Some(&json)))
}
