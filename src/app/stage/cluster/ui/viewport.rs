//! Connects one cluster view to its size in the browser. It measures the SVG element, and keeps the layout of the nodes
//! for as long as that is valid, because computing it is slow.

use super::animation::Motion;
use crate::app::common::ui::browser;
use crate::app::common::view::rpc::MessageId;
use crate::app::stage::cluster::view::badges::{Badges, are_captioned};
use crate::app::stage::cluster::view::ballot_layout::place_ballots;
use crate::app::stage::cluster::view::clients::NamedClient;
use crate::app::stage::cluster::view::layout::SceneLayout;
use crate::app::stage::cluster::view::placement::StageArea;
use crate::app::stage::cluster::view::scene::Scene;
use crate::raft::{ReplicaId, ReplicaSet};
use std::rc::Rc;

#[derive(Clone, Debug, Default)]
pub struct Viewport {
    pub motion: Motion,
    /// The layout, once the size of the cluster view is known.
    pub floor: Option<Rc<SceneLayout>>,
    /// The labels around each node, by id.
    pub badges: Rc<[Badges]>,
    pub clients: Rc<[NamedClient]>,
    ground: Option<StageArea>,
    /// The width for which the ring is laid out, which can be less than that of the drawing area.
    ring_width: f64,
}

impl Viewport {
    /// Updates the layout for a scene with the current badges and clients, and prepares its animation. `delivered` are
    /// the messages whose arrival is to be animated.
    pub fn show(&mut self, scene: &Scene, at_us: u64, delivered: &[MessageId]) {
        let needs_seating = self.clients.len() == 2;
        if let Some(ground) = &self.ground
            && !self.floor.as_ref().is_some_and(|it| it.suits(scene, ground) && it.seating.is_some() == needs_seating)
        {
            self.floor = Some(Rc::new(SceneLayout::with_clients(scene, ground, &self.clients, self.ring_width)));
        }
        let Some(floor) = &mut self.floor else { return };
        let with_plates = (0..).zip(self.badges.iter()).filter(|(_, badges)| badges.plates_rem() > 0.0);
        let badged: ReplicaSet = with_plates.map(|(id, _)| ReplicaId(id)).collect();
        let (is_captioned, ballots) = (are_captioned(&self.badges), place_ballots(scene, floor, &self.badges));
        if (floor.badged, floor.is_captioned, &floor.ballots) != (badged, is_captioned, &ballots) {
            let floor = Rc::make_mut(floor);
            (floor.badged, floor.is_captioned, floor.ballots) = (badged, is_captioned, ballots);
        }
        self.motion.prepare(scene, floor, at_us, delivered);
    }

    /// Measures the cluster view and the root font size. Returns true if either has changed.
    pub fn measure(&mut self) -> bool {
        let Some(stage) = self.motion.stage().cast::<web_sys::SvgElement>() else { return false };
        let place = stage.get_bounding_client_rect();
        let ground = StageArea {
            width: place.width(),
            height: place.height(),
            rem: browser::rem(),
            has_nav: false,
            has_client: true,
        };
        // Pass the node size to the styles. The content security policy forbids inline styles, but allows setting a
        // property.
        if let Some(floor) = &self.floor {
            let style = stage.style();
            let _ = style.set_property("--r", &format!("{}px", floor.radius));
            // Exports need the size even while the stage is hidden.
            let _ = style.set_property("--layout-width", &floor.ground().width.to_string());
            let _ = style.set_property("--layout-height", &floor.ground().height.to_string());
        }
        let is_visible = ground.width > 0.0 && ground.height > 0.0;
        let has_changed = self.ground != Some(ground) && is_visible;
        if has_changed {
            self.ring_width = min_width(&stage).unwrap_or(ground.width);
        }
        self.ground = Some(ground).filter(|_| is_visible).or(self.ground);
        has_changed
    }
}

/// The least width that the styles give a cluster view whose width depends on the table, in pixels.
fn min_width(stage: &web_sys::Element) -> Option<f64> {
    let value = gloo_utils::window().get_computed_style(stage).ok()??.get_property_value("min-width").ok()?;
    value.strip_suffix("px")?.parse().ok().filter(|&width| width > 0.0)
}
