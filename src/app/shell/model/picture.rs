//! Derives what the page draws from its model. The root component and the [rehearsal](super::rehearsal) both use this.

use super::narrated::message_details;
use super::page::Page;
use crate::app::panels::protocol_view::model::contents::{Contents, Widths};
use crate::app::panels::protocol_view::model::workspace::Arrangement;
use crate::app::stage::cluster::view::content::ClusterContent;
use crate::app::stage::timeline::view::content::Timeline;
use crate::report::narration::summary::Narration;
use crate::sim::FlightName;
use std::rc::Rc;

/// What the regions around the cluster view show.
pub struct PanelContent {
    pub narration: Rc<Narration>,
    pub timeline: Timeline,
    pub arrangement: Arrangement,
    pub contents: Contents,
}

impl Default for PanelContent {
    fn default() -> Self {
        Self {
            narration: Rc::default(),
            timeline: Timeline::default(),
            arrangement: Arrangement::Simple(None),
            contents: Contents::default(),
        }
    }
}

impl PanelContent {
    pub fn of(page: &Page, screen_rem: (f64, f64), widths: Widths) -> Self {
        let source = page.source();
        let arrangement = source.arrangement(screen_rem);
        Self {
            contents: source.panel_contents(&|pane| arrangement.shows(pane), widths),
            narration: Rc::new(source.narration().unwrap_or_default()),
            timeline: source.timeline().unwrap_or_default(),
            arrangement,
        }
    }
}

/// `pointed_message` is the one whose arrow or row is under the pointer.
pub fn cluster_content(page: &Page, pointed_message: Option<FlightName>) -> ClusterContent {
    let source = page.source();
    ClusterContent {
        clients: source.clients().into(),
        client_count: source.client_count(),
        request_receipt: source.request_receipt(),
        details: message_details(page, pointed_message),
    }
}
