//! The form for the latency, loss, duplication and reordering of links.

use crate::app::common::ui::number_form::{Field, Numbers};
use crate::label;
use crate::raft::ReplicaId;
use crate::sim::{Command, LinkConditions};
use std::rc::Rc;
use yew::prelude::*;

/// The form for the conditions of one direction of a link, or of all links if `link` is `None`.
pub fn link_conditions_form(
    link: Option<(ReplicaId, ReplicaId)>,
    current: &LinkConditions,
    on_set: &Callback<Vec<Command>>,
) -> Html {
    // `scale` converts what the user types to the stored unit: microseconds, or parts per million.
    let latency = |label, initial| Field { label, unit: "ms", initial, scale: 1_000 };
    let probability = |label, initial| Field { label, unit: "%", initial, scale: 10_000 };
    let fields: Rc<[Field]> = Rc::new([
        latency(label!("setting-min-latency"), current.latency_min_us),
        latency(label!("setting-max-latency"), current.latency_max_us),
        probability(label!("details-loss"), current.loss_ppm),
        probability(label!("details-duplication"), current.duplicate_ppm),
        probability(label!("details-reordering"), current.reorder_ppm),
    ]);
    let (one_way, both_ways) = (label!("details-apply-one-way"), label!("details-apply-both-ways"));
    let all_links = label!("details-apply-to-all-links");
    let buttons: Rc<[String]> =
        if link.is_some() { [one_way, both_ways, all_links].into() } else { [all_links].into() };
    let on_set = on_set.reform(move |(button_index, numbers): (usize, Rc<[u32]>)| {
        let conditions = LinkConditions {
            latency_min_us: numbers[0],
            latency_max_us: numbers[1],
            loss_ppm: numbers[2],
            duplicate_ppm: numbers[3],
            reorder_ppm: numbers[4],
        };
        // In the order of `buttons`: one direction, both directions, all links.
        let links = match (link, button_index) {
            (Some(link), 0) => vec![Some(link)],
            (Some((from, to)), 1) => vec![Some((from, to)), Some((to, from))],
            _ => vec![None],
        };
        links.into_iter().map(|link| Command::SetLink { link, conditions }).collect()
    });
    html! { <Numbers {fields} {buttons} {on_set} /> }
}
