//! The form for the latency, loss, duplication and reordering of links.

use crate::app::common::model::fields::check_command;
use crate::app::common::ui::number_form::{Field, NumberForm};
use crate::label;
use crate::raft::ReplicaId;
use crate::sim::{Command, LinkConditions};
use std::rc::Rc;
use yew::prelude::*;

/// `field_values` are in the order of the form's fields.
const fn to_conditions(field_values: &[u32]) -> LinkConditions {
    LinkConditions {
        latency_min_us: field_values[0],
        latency_max_us: field_values[1],
        loss_ppm: field_values[2],
        duplicate_ppm: field_values[3],
        reorder_ppm: field_values[4],
    }
}

/// The form for the conditions of one direction of a link, or of all links if `link` is `None`.
pub fn link_conditions_form(
    link: Option<(ReplicaId, ReplicaId)>,
    current_conditions: &LinkConditions,
    on_set: &Callback<Vec<Command>>,
) -> Html {
    // `scale` converts what the user types to the stored unit: microseconds, or parts per million.
    let latency_field = |name, label, initial| Field { name, label, unit: "ms", initial, scale: 1_000 };
    let probability_field = |name, label, initial| Field { name, label, unit: "%", initial, scale: 10_000 };
    let fields: Rc<[Field]> = Rc::new([
        latency_field("latency_min_us", label!("setting-min-latency"), current_conditions.latency_min_us),
        latency_field("latency_max_us", label!("setting-max-latency"), current_conditions.latency_max_us),
        probability_field("loss_ppm", label!("details-loss"), current_conditions.loss_ppm),
        probability_field("duplicate_ppm", label!("details-duplication"), current_conditions.duplicate_ppm),
        probability_field("reorder_ppm", label!("details-reordering"), current_conditions.reorder_ppm),
    ]);
    let (one_way_label, both_ways_label) = (label!("details-apply-one-way"), label!("details-apply-both-ways"));
    let all_links_label = label!("details-apply-to-all-links");
    let buttons: Rc<[String]> = if link.is_some() {
        [one_way_label, both_ways_label, all_links_label].into()
    } else {
        [all_links_label].into()
    };
    let on_set = on_set.reform(move |(button_index, field_values): (usize, Rc<[u32]>)| {
        let conditions = to_conditions(&field_values);
        // In the order of `buttons`: one direction, both directions, all links.
        let links = match (link, button_index) {
            (Some(link), 0) => vec![Some(link)],
            (Some((from, to)), 1) => vec![Some((from, to)), Some((to, from))],
            _ => vec![None],
        };
        links.into_iter().map(|link| Command::SetLink { link, conditions }).collect()
    });
    let check = |field_values: Rc<[u32]>| {
        check_command(&Command::SetLink { link: None, conditions: to_conditions(&field_values) })
    };
    html! { <NumberForm {fields} {buttons} {check} {on_set} /> }
}
