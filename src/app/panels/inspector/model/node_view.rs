//! The inspector's content while the user sees the run from one node's point of view. It shows only what that node can
//! know.

use super::card::{Inspection, node_view_offer};
use crate::app::panels::inspector::view::event::{EventView, past_event};
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::viewpoint::model::NodeView;
use crate::report::wording;

/// What the viewing node knows of the selected node, or else the message that it has just handled.
pub fn node_view_card(run: RunContext<'_>, node_view: &NodeView) -> Option<Inspection> {
    let session = run.session?;
    if let Some(Selected::Node(id)) = run.view_state.subject() {
        // The node's accessible name in the picture already describes it as the viewing node knows it.
        let description = node_view.scene.nodes.get(id.index())?.name.clone().into();
        // Any other node gets a button that switches to its point of view.
        let viewpoint_offer = (id != node_view.observations.node).then(|| node_view_offer(id));
        return Some(Inspection {
            title: wording::node(session, id),
            is_selected: true,
            text: description,
            viewpoint_offer,
            ..Inspection::default()
        });
    }
    let last_delivery = node_view
        .observations
        .events()
        .last()
        .filter(|event| event.received_message.is_some() && run.is_sandbox() && !run.is_moving)?;
    let event = past_event(session, last_delivery.step).filter(|event| !event.rows.is_empty())?;
    Some(Inspection {
        title: event.title.clone(),
        event: Some(EventView { reaction: None, ..event }),
        ..Inspection::default()
    })
}
