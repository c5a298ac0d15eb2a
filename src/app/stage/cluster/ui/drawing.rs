//! Assembles the SVG of the cluster view from a [scene](crate::app::stage::cluster::view::scene::Scene) and its layout:
//! partitions, links, messages, the client and the nodes. Yew creates the elements, and [`Motion`] then moves them in
//! each frame.

use super::animation::Motion;
use super::ballot::ballots;
use super::bands::bands;
use super::client::{Client, named_client};
use super::drag::MessageDrag;
use super::lasso::Lasso;
use super::message::{MessageArrow, MessageHead, MessageLabel};
use super::node::Node;
use crate::app::common::ui::browser;
use crate::app::stage::cluster::model::actions::{ClusterAction, Selected};
use crate::app::stage::cluster::ui::svg::{ClusterInput, px};
use crate::app::stage::cluster::view::arrows::{Arrow, DETAILED_NODES_MAX};
use crate::app::stage::cluster::view::badges::Badges;
use crate::app::stage::cluster::view::bands::Band;
use crate::app::stage::cluster::view::clients::NamedClient;
use crate::app::stage::cluster::view::layout::SceneLayout;
use crate::app::stage::cluster::view::scene::{Link, Scene};
use crate::app::stage::cluster::view::shapes::{cross, point, translation};
use crate::label;
use crate::raft::{ReplicaId, ReplicaSet, RoleKind};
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
    /// The names of the nodes, by id.
    #[prop_or_default]
    pub names: Rc<[String]>,
    pub layout: Rc<SceneLayout>,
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
    /// The node that the student chose as the answer in a lesson.
    #[prop_or_default]
    pub answered_node: Option<ReplicaId>,
    /// Whether selecting a node answers a question.
    #[prop_or_default]
    pub is_asking: bool,
    /// Whether selecting an arrow delivers it. No partition can be drawn then.
    #[prop_or_default]
    pub is_by_hand: bool,
    /// How many messages the user has filtered out of the scene.
    #[prop_or_default]
    pub filtered_count: usize,
    /// The labels around each node, such as its vote, by id.
    #[prop_or_default]
    pub badges: Rc<[Badges]>,
    /// If there are any, they replace the scene's client.
    #[prop_or_default]
    pub clients: Rc<[NamedClient]>,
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
    let ClusterViewProps {
        names,
        scene,
        layout,
        motion,
        selected,
        pointed,
        pointed_message,
        size,
        answered_node,
        is_asking,
        is_by_hand,
        filtered_count,
        badges,
        clients,
        groups,
        referenced,
        annotation,
        on_press,
    } = props;
    let is_subject_selected = |subject: Selected| *selected == Some(subject);

    let node = |(node_index, node): (usize, &Rc<crate::app::stage::cluster::view::scene::Node>)| {
        let (refs, badges) = (motion.node_refs(node_index), badges.get(node.id.index()).cloned().unwrap_or_default());
        let label = |id: &ReplicaId| Some(scene.nodes.iter().find(|other| other.id == *id)?.label.clone());
        let vote = badges.vote.as_ref().and_then(label);
        html! {
            <Node
                key={node.id.0}
                node={node.clone()}
                name={names.get(node.id.index()).cloned().unwrap_or_default()}
                position={layout.spots[node_index]}
                rem={layout.ground().rem}
                refs={refs}
                is_upper={layout.is_upper(node_index)}
                has_room_below={scene.nodes.len() <= 2}
                has_margin={layout.has_margin(node_index)}
                side={layout.side_letter(node_index)}
                {badges}
                {vote}
                is_referenced={referenced.contains(node.id)}
                is_selected={is_subject_selected(Selected::Node(node.id)) || pointed.contains(node.id)}
                answer_flag={(*answered_node == Some(node.id)).then(|| layout.spots[node_index].at.0 + layout.radius + 3.2 * layout.ground().rem > layout.ground().width)}
                on_press={on_press.clone()}
            />
        }
    };
    let arrows = motion.arrows();
    // Packs an arrow's identity into one number, as its key for Yew.
    let key = |arrow: &Arrow| {
        let (from, to, number, is_copy, is_lost) = arrow.key();
        u64::from(number) << 32 | u64::from(u32::from_be_bytes([from.0, to.0, is_copy.into(), is_lost.into()]))
    };
    let is_selected =
        |arrow: &Arrow| arrow.flight.name.is_some_and(|name| is_subject_selected(Selected::Message(name)));
    let is_pointed = |arrow: &Arrow| pointed_message.is_some() && arrow.flight.name == *pointed_message;
    let arrow = |arrow: &Rc<Arrow>| {
        html! {
            <MessageArrow
                key={key(arrow)}
                is_pointed={is_pointed(arrow)}
                arrow={arrow.clone()}
                refs={motion.flight_refs(arrow)}
                is_selected={is_selected(arrow)}
                on_press={on_press.clone()}
            />
        }
    };
    let head = |it: &Rc<Arrow>| {
        html! {
            <MessageHead
                key={key(it)}
                arrow={it.clone()}
                refs={motion.flight_refs(it)}
                is_selected={is_selected(it)}
                on_press={on_press.clone()}
            />
        }
    };
    let label = |it: &Rc<Arrow>| {
        html! {
            <MessageLabel key={key(it)} arrow={it.clone()} is_selected={is_selected(it)} on_press={on_press.clone()} />
        }
    };
    let arriving = motion.arriving().into_iter().map(|(it, refs)| {
        html! { <MessageArrow key={key(&it)} arrow={it.clone()} {refs} is_arriving=true on_press={on_press.clone()} /> }
    });
    let hidden = arrows.unplaced + filtered_count;
    let is_electing = scene.nodes.iter().any(|node| node.votes.is_some())
        && scene.nodes.iter().all(|node| node.role != Some(RoleKind::Leader));
    let is_crowded = scene.nodes.len() > DETAILED_NODES_MAX;
    let has_own_elements = |it: &&Rc<Arrow>| {
        !is_crowded || is_selected(it) || is_pointed(it) || it.flight.is_touched || it.flight.held.is_some()
    };

    html! {
        <svg
            class={classes!("stage", motion.is_rearranging().then_some("rearranging"), is_asking.then_some("asking"), is_electing.then_some("electing"))}
            viewBox={size.map(|(width, height)| format!("0 0 {width} {height}"))}
            ref={motion.svg()}
            onmousedown={|event: MouseEvent| browser::clear_focus(&event)}
            aria-label={label!("page-cluster-view")}
            role="group"
        >
            { bands(groups, scene, layout) }
            { partition_lines(layout, size.is_none().then_some(on_press)) }
            { for scene.links.iter().filter_map(|link| link_line(scene, layout, link)) }
            { annotation.background.clone() }
            { motion.bundles() }
            <g class="arrows">{ for arrows.arrows.iter().filter(has_own_elements).map(arrow) }</g>
            <g>{ for arriving }</g>
            <>
                { for clients.iter().zip(0..).map(|(client, number)| named_client(client, number, layout, is_subject_selected(Selected::Client(number)), on_press)) }
            </>
            if let (Some(client), Some(at), true) = (&scene.client, layout.client, clients.is_empty()) {
                <Client
                    client={client.clone()}
                    at={at}
                    rem={layout.ground().rem}
                    radius={layout.client_radius()}
                    is_selected={is_subject_selected(Selected::Client(0))}
                    on_press={on_press.clone()}
                />
            }
            <g
                class="nodes"
            >
                { for scene.nodes.iter().enumerate().map(node) }
            </g>
            { ballots(scene, layout) }
            <g aria-hidden="true">{ for arrows.labelled(scene, layout, &is_selected).iter().map(label) }</g>
            <g class="heads">{ for arrows.arrows.iter().filter(has_own_elements).map(head) }</g>
            { for arrows.overflow.iter().map(|&(at, count)| html! {
                <text class="overflow" transform={translation(at)} y="4">{ format!("+{count}") }</text>
            }) }
            if hidden > 0 {
                <text class="overflow total" x="12" y={px(layout.ground().height - 6.0)}>
                    { label!("arrow-hidden", count = hidden) }
                </text>
            }
            { motion.entry_animations() }
            if !scene.altered.is_empty() {
                <text class="altered" x="12" y="20">{ scene.altered.clone() }</text>
            }
            { annotation.foreground.clone() }
            if size.is_none() {
                <MessageDrag
                    layout={layout.clone()}
                    scene={scene.clone()}
                    motion={motion.clone()}
                    selected={*selected}
                    is_by_hand={*is_by_hand}
                    on_press={on_press.clone()}
                />
            }
            if size.is_none() && !is_by_hand {
                <Lasso
                    layout={layout.clone()}
                    scene={scene.clone()}
                    on_partition={on_press.reform(|(nodes, with_client)| ClusterInput::Act(ClusterAction::CutOff { nodes, with_client }))}
                />
            }
        </svg>
    }
}

/// Draws the dividing lines of a partition. Selecting one explains the partition and offers to heal it.
fn partition_lines(layout: &SceneLayout, on_press: Option<&Callback<ClusterInput>>) -> Html {
    let onclick = on_press.map(|on_press| {
        on_press.reform(|event: MouseEvent| {
            event.stop_propagation();
            ClusterInput::Select(Selected::PARTITION)
        })
    });
    html! {
        if !layout.partition_lines.is_empty() {
            <g class="partition" role="button" tabindex="0" aria-label={label!("legend-partition")} {onclick}>
                <path class="partition-band" d={layout.partition_lines.path()} />
                <path class="partition-line" d={layout.partition_lines.path()} />
                if let Some(at) = layout.partition_lines.caption {
                    <text class="caption" transform={translation(at)} y="4">{ label!("legend-partition") }</text>
                }
            </g>
        }
    }
}

/// Draws a slow link with its latency, or a blocked link with a cross.
fn link_line(scene: &Scene, layout: &SceneLayout, link: &Link) -> Option<Html> {
    let (from, to) = layout.link(scene, link.from, link.to)?;
    let at = |fraction: f64| (from.0 + (to.0 - from.0) * fraction, from.1 + (to.1 - from.1) * fraction);
    Some(match &link.takes {
        Some(latency) => html! {
            <g class="link" aria-hidden="true">
                <path class="link-line" d={format!("M{}L{}", point(from), point(to))} />
                <g transform={translation(layout.latency_label_position(scene, link)?)}>
                    <text class="wait" y="4.5">{ latency.clone() }</text>
                </g>
            </g>
        },
        None => html! {
            <g class="link" aria-hidden="true">
                <path class="link-line" d={format!("M{}L{}", point(from), point(at(0.5)))} />
                <path class="lost" transform={translation(at(0.5))} d={cross(6.0)} />
            </g>
        },
    })
}
