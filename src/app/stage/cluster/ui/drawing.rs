//! Assembles the SVG of the cluster view from a [scene](crate::app::stage::cluster::view::scene::Scene) and its layout:
//! partitions, links, messages, the client and the nodes. Yew creates the elements, and [`Motion`] then moves them in
//! each frame.

use super::animation::Motion;
use super::bands::bands;
use super::client::client_figures;
use super::drag::MessageDrag;
use super::key::key_line;
use super::lasso::Lasso;
use super::links::{link_line, waiting_fetch};
use super::message::{MessageArrow, MessageHead, MessageLabel, MessageProps};
use super::node::Node;
use super::notes::notes;
use super::term_colours::term_class;
use crate::app::common::ui::browser;
use crate::app::stage::cluster::model::actions::{ClusterAction, Selected};
use crate::app::stage::cluster::ui::svg::{ClusterInput, px, text_line};
use crate::app::stage::cluster::view::arrows::{Arrow, Arrows, DETAILED_NODES_MAX};
use crate::app::stage::cluster::view::bands::Band;
use crate::app::stage::cluster::view::clients::NamedClient;
use crate::app::stage::cluster::view::key::Symbol;
use crate::app::stage::cluster::view::layout::SceneLayout;
use crate::app::stage::cluster::view::narrated::Emphasis;
use crate::app::stage::cluster::view::partitions;
use crate::app::stage::cluster::view::placement::TEXT_REM;
use crate::app::stage::cluster::view::request_receipt::RequestReceipt;
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::cluster::view::shapes::translation;
use crate::label;
use crate::raft::ReplicaSet;
use crate::sim::FlightName;
use std::rc::Rc;
use yew::prelude::*;

/// The elements that another feature draws below and above the cluster.
#[derive(Clone, Default, PartialEq)]
pub struct Annotation {
    pub background: Html,
    pub foreground: Html,
}

#[derive(Clone, PartialEq, Properties)]
pub struct ClusterViewProps {
    pub scene: Rc<Scene>,
    pub layout: Rc<SceneLayout>,
    pub arrows: Rc<Arrows>,
    /// The references through which the frame loop animates messages and timers.
    pub motion: Motion,
    pub selected: Option<Selected>,
    /// The nodes whose names are under the pointer in a sentence.
    pub pointed: ReplicaSet,
    /// The message whose arrow or row is under the pointer.
    #[prop_or_default]
    pub pointed_message: Option<FlightName>,
    /// For a non-interactive picture, the size for which it is laid out, regardless of its displayed size.
    #[prop_or_default]
    pub size: Option<(f64, f64)>,
    /// Whether selecting a node answers a question.
    #[prop_or_default]
    pub is_asking: bool,
    /// Whether selecting an arrow delivers it. No partition can be drawn then.
    #[prop_or_default]
    pub is_by_hand: bool,
    /// If there are any, they replace the scene's client.
    #[prop_or_default]
    pub clients: Rc<[NamedClient]>,
    /// It takes the place of the name of the scene's client.
    #[prop_or_default]
    pub request_receipt: Option<RequestReceipt>,
    /// The nodes that ignore a click.
    #[prop_or_default]
    pub disabled_nodes: ReplicaSet,
    /// Groups of nodes to highlight with coloured bands.
    #[prop_or_default]
    pub groups: Vec<Band>,
    /// The nodes that the text of a lesson is about.
    #[prop_or_default]
    pub referenced: ReplicaSet,
    #[prop_or_default]
    pub annotation: Annotation,
    pub on_press: Callback<ClusterInput>,
}

#[component]
pub fn ClusterView(props: &ClusterViewProps) -> Html {
    let ClusterViewProps { scene, layout, arrows, motion, selected, size, clients, annotation, on_press, .. } = props;
    let is_interactive = size.is_none();
    let is_subject_selected = |subject: Selected| *selected == Some(subject);

    let draw_node = |(node_index, node): (usize, &Rc<crate::app::stage::cluster::view::scene::Node>)| {
        let voted_for_label = node.badges.voted_for.map(|id| scene.label_of(id));
        html! {
            <Node
                key={node.id.0}
                node={node.clone()}
                position={layout.positions[node_index]}
                layout={layout.nodes[node_index].clone()}
                refs={motion.node_refs(node_index)}
                partition_letter={layout.side_letter(node_index)}
                vote={voted_for_label}
                is_disabled={props.disabled_nodes.contains(node.id)}
                is_referenced={props.referenced.contains(node.id)}
                is_selected={is_subject_selected(Selected::Node(node.id)) || props.pointed.contains(node.id)}
                on_press={on_press.clone()}
            />
        }
    };
    let annotated_nodes =
        scene.nodes.iter().zip(&layout.nodes).enumerate().filter(|(_, (_, layout))| !layout.notes.is_empty());
    let all_notes = annotated_nodes.map(|(node_index, (node, node_layout))| {
        notes(node, node_layout, node.badges.work_span_us.map(|_| motion.node_refs(node_index).work_bar))
    });
    // Packs an arrow's identity into one number, as its key for Yew.
    let arrow_key = |arrow: &Arrow| {
        let (from, to, number, is_copy, is_lost) = arrow.key();
        u64::from(number) << 32 | u64::from(u32::from_be_bytes([from.0, to.0, is_copy.into(), is_lost.into()]))
    };
    let is_selected =
        |arrow: &Arrow| arrow.flight.name.is_some_and(|name| is_subject_selected(Selected::Message(name)));
    let is_pointed = |arrow: &Arrow| props.pointed_message.is_some() && arrow.flight.name == props.pointed_message;
    let message = |arrow: &Rc<Arrow>| MessageProps {
        arrow: arrow.clone(),
        refs: motion.flight_refs(arrow),
        is_selected: is_selected(arrow),
        is_pointed: is_pointed(arrow),
        is_arriving: false,
        on_press: on_press.clone(),
    };
    let draw_line = |arrow: &Rc<Arrow>| html! { <MessageArrow key={arrow_key(arrow)} ..message(arrow) /> };
    let draw_label = |arrow: &Rc<Arrow>| html! { <MessageLabel key={arrow_key(arrow)} ..message(arrow) /> };
    let draw_head = |arrow: &Rc<Arrow>| html! { <MessageHead key={arrow_key(arrow)} ..message(arrow) /> };
    // These messages have been delivered, and only finish their animation.
    let arriving_arrows = motion.arriving_arrows().into_iter().map(|(arrow, refs)| {
        html! { <MessageArrow key={arrow_key(&arrow)} {refs} is_arriving=true ..message(&arrow) /> }
    });
    let highest_term = scene.nodes.iter().map(|node| node.term).max().unwrap_or_default();
    let is_crowded = scene.nodes.len() > DETAILED_NODES_MAX;
    // For speed, a large cluster merges its arrows into a few shared paths, `motion.bundles()`. Only those that the
    // user has selected, pointed at, manipulated or held remain separate elements.
    let has_own_elements = |arrow: &&Rc<Arrow>| {
        !is_crowded || is_selected(arrow) || is_pointed(arrow) || arrow.flight.is_altered || arrow.flight.held.is_some()
    };
    let separate_arrows = arrows.arrows.iter().filter(has_own_elements);
    let (selected_labelled, other_labelled): (Vec<_>, Vec<_>) =
        arrows.arrows.iter().filter(|arrow| arrow.label.is_some()).partition(|arrow| is_selected(arrow));
    let waiting_fetches =
        scene.nodes.iter().filter_map(|node| waiting_fetch(scene, layout, node, node.badges.fetch_waits_at?));
    let mut key = motion.key();
    if scene.nodes.iter().any(|node| node.badges.fetch_waits_at.is_some()) {
        key.add(Symbol::WaitingFetch);
    }
    let partition_input = |(nodes, with_client)| ClusterInput::Act(ClusterAction::Partition { nodes, with_client });

    html! {
        <svg
            class={classes!(
                "stage",
                motion.is_rearranging().then_some("rearranging"),
                props.is_asking.then_some("asking"),
            )}
            viewBox={size.map(|(width, height)| format!("0 0 {width} {height}"))}
            ref={motion.svg()}
            onmousedown={|event: MouseEvent| browser::clear_focus(&event)}
            aria-label={label!("page-cluster-view")}
            role="group"
        >
            { bands(&props.groups, scene, layout) }
            { partition_lines(layout, is_interactive.then_some(on_press)) }
            { for scene.links.iter().filter_map(|link| link_line(scene, layout, link, is_interactive.then_some(on_press))) }
            <g>{ for waiting_fetches }</g>
            { annotation.background.clone() }
            { motion.bundles() }
            <g class="arrows">{ for separate_arrows.clone().map(draw_line) }</g>
            <g>{ for arriving_arrows }</g>
            { client_figures(clients, props.request_receipt.as_ref(), scene, layout, arrows, *selected, on_press) }
            <g class="nodes">{ for scene.nodes.iter().enumerate().map(draw_node) }</g>
            <g class="node-notes" aria-hidden="true">{ for all_notes }</g>
            <g aria-hidden="true">{ for other_labelled.into_iter().map(draw_label) }</g>
            <g class="heads">
                { for separate_arrows.filter(|arrow| arrow.emphasis != Emphasis::Faded).map(draw_head) }
            </g>
            // The label of the selected message lies above the marks of the others.
            <g aria-hidden="true">{ for selected_labelled.into_iter().map(draw_label) }</g>
            { motion.entry_animations() }
            { key_line(&key, layout, classes!(term_class(highest_term))) }
            { notices(scene, layout, arrows.unplaced_count) }
            { annotation.foreground.clone() }
            if is_interactive {
                <MessageDrag
                    layout={layout.clone()}
                    scene={scene.clone()}
                    motion={motion.clone()}
                    selected={*selected}
                    is_by_hand={props.is_by_hand}
                    on_press={on_press.clone()}
                />
            }
            if is_interactive && !props.is_by_hand {
                <Lasso layout={layout.clone()} scene={scene.clone()} on_partition={on_press.reform(partition_input)} />
            }
        </svg>
    }
}

fn notices(scene: &Scene, layout: &SceneLayout, unplaced_count: usize) -> Html {
    let lines = layout.notices(scene, unplaced_count);
    let drawn_lines = lines.iter().map(|(line, rect)| {
        html! {
            <g transform={translation((rect.centre.0 - rect.half_size.0, rect.centre.1))}>
                { text_line(line, 0.0, TEXT_REM * layout.area().rem) }
            </g>
        }
    });
    html! {
        if !lines.is_empty() {
            <g class="altered">{ for drawn_lines }</g>
        }
    }
}

/// Draws the dividing lines of a partition. Selecting one explains the partition and offers to heal it.
fn partition_lines(layout: &SceneLayout, on_press: Option<&Callback<ClusterInput>>) -> Html {
    let onclick = on_press.map(|on_press| {
        on_press.reform(|event: MouseEvent| {
            event.stop_propagation();
            ClusterInput::Select(Selected::Partition)
        })
    });
    let path = partitions::path(&layout.visible_cuts());
    html! {
        if !layout.partition_lines.is_empty() {
            <g class="partition" role="button" tabindex="0" aria-label={label!("legend-partition")} {onclick}>
                <path class="partition-band" d={path.clone()} stroke-width={px(layout.wall_width())} />
                <path class="partition-line" d={path} />
            </g>
        }
    }
}
