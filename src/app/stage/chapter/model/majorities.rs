//! Feedback for the lesson tasks about majorities.
//!
//! In one, the student must leave the cluster without a majority. In the other, the student selects one majority that
//! stores an entry (the holders) and another that votes, and finds that the two always overlap.

use super::content::{ButtonStyle, Card};
use crate::app::stage::cluster::view::bands::Band;
use crate::label;
use crate::lesson::Course;
use crate::lesson::majorities::{Group, MAJORITY};
use crate::raft::ReplicaSet;
use crate::report::wording;
use crate::session::{Condition, Session};
use crate::text::Sentence;

fn node_names(nodes: ReplicaSet, session: &Session) -> String {
    wording::plain(session, &wording::phrases(session).nodes(nodes))
}

/// In a task that forbids every majority, names the running nodes that still form one and that no partition separates.
pub fn remaining_majority(course: &Course, session: &Session) -> Option<Sentence> {
    let sim = session.sim();
    let running_nodes = || sim.ids().filter(|&id| sim.replica(id).is_some());
    let mut partition_sides =
        running_nodes().map(|id| running_nodes().filter(|&other| !sim.groups().are_apart(id, other)).collect());
    let side = partition_sides
        .find(|&side| sim.voters().is_majority(side))
        .filter(|_| course.task() == [Condition::NoMajority])?;
    Some(wording::phrases(session).about_nodes("lessons-still-a-majority", side))
}

/// Says how many nodes are left to select, or gives the result of the student's choice.
pub fn add_majority_feedback(card: &mut Card, course: &Course, session: &Session) {
    let Some((group, majorities)) = course.majorities().filter(|_| course.is_open()) else { return };
    let (selected_nodes, overlap) = (majorities.nodes(group), majorities.overlap());
    if !majorities.is_complete(group) {
        let missing_count = MAJORITY - selected_nodes.len();
        card.instruction = Some(if selected_nodes.is_empty() {
            label!("lessons-select-three")
        } else {
            label!("lessons-select-more", nodes = node_names(selected_nodes, session), count = missing_count)
        });
        return;
    }
    card.instruction = Some(label!("lessons-select-other-nodes"));
    let Some(candidate) = majorities.candidate().filter(|_| group == Group::Voters) else { return };
    let candidate_name = node_names(ReplicaSet::only(candidate), session);
    card.text = if overlap == selected_nodes {
        label!("lessons-all-voters-store", candidate = candidate_name)
    } else {
        label!("lessons-groups-share", nodes = node_names(overlap, session), candidate = candidate_name)
    }
    .into();
    // The student has now seen the overlap, so the button that reveals the answer concedes that it is unavoidable.
    if let Some(reveal_button) = card.buttons.first_mut() {
        (reveal_button.style, reveal_button.text) = (ButtonStyle::Primary, label!("lessons-impossible"));
    }
}

/// The coloured bands that show the selected holders and voters in the cluster view.
pub fn bands(course: &Course, session: &Session) -> Vec<Band> {
    let Some((group, majorities)) = course.majorities() else { return Vec::new() };
    let band =
        |nodes, name: String| Band { nodes, description: format!("{name}: {}", node_names(nodes, session)), name };
    let voters_band = (group == Group::Voters).then(|| band(majorities.voters, label!("lessons-band-voters")));
    let bands = [band(majorities.holders, label!("lessons-band-holders"))].into_iter().chain(voters_band);
    bands.filter(|band| !band.nodes.is_empty()).collect()
}
