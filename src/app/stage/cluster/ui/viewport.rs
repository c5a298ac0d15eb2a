//! Connects one cluster view to its size in the browser. It measures the SVG element, and keeps the layout of the nodes
//! for as long as that is valid, because computing it is slow.

use super::animation::Motion;
use crate::app::common::ui::browser;
use crate::app::stage::cluster::view::content::ClusterContent;
use crate::app::stage::cluster::view::layout::SceneLayout;
use crate::app::stage::cluster::view::placement::StageArea;
use crate::app::stage::cluster::view::scene::Scene;
use crate::report::rpc::MessageId;
use std::rc::Rc;

#[derive(Clone, Debug, Default)]
pub struct Viewport {
    pub motion: Motion,
    /// The layout, once the size of the cluster view is known.
    pub layout: Option<Rc<SceneLayout>>,
    pub content: ClusterContent,
    pub area: Option<StageArea>,
}

impl Viewport {
    /// Updates the layout for a scene with the current clients, and prepares its animation. That includes
    /// the arrival of `delivered_messages`.
    pub fn lay_out(&mut self, scene: &Scene, at_us: u64, delivered_messages: &[MessageId]) {
        // Named clients need a different arrangement. Two of them stand in the upper corners.
        let old_layout = self.layout.as_ref().filter(|layout| layout.named_client_count == self.content.clients.len());
        if let Some(area) = &self.area
            && !old_layout.is_some_and(|layout| layout.is_valid_for(scene, area))
        {
            self.layout = Some(Rc::new(SceneLayout::new(scene, area, &self.content.clients)));
        }
        let Some(layout) = &mut self.layout else { return };
        let new_layout = self.content.placed_in(layout, scene);
        // Components share the layout, and render again if it is replaced.
        if **layout != new_layout {
            *layout = Rc::new(new_layout);
        }
        self.motion.prepare(scene, layout, &self.content.details, at_us, delivered_messages);
    }

    /// Passes the size of a node to the styles. Call it after a render and before anything is measured, so that the
    /// browser computes the styles only once.
    pub fn publish_node_size(&self) {
        // The content security policy forbids inline styles, but allows setting a property.
        if let Some((svg, layout)) = self.motion.svg().cast::<web_sys::SvgElement>().zip(self.layout.as_ref()) {
            let _ = svg.style().set_property("--r", &format!("{}px", layout.radius));
        }
    }

    /// Measures the cluster view and the root font size. Returns true if either has changed.
    pub fn measure(&mut self) -> bool {
        let Some(svg) = self.motion.svg().cast::<web_sys::SvgElement>() else { return false };
        let bounds = svg.get_bounding_client_rect();
        let area =
            StageArea { width: bounds.width(), height: bounds.height(), rem: browser::rem_px(), has_client: true };
        // A hidden view keeps its last measurement, so that it is not drawn again when a panel opens and closes.
        let is_visible = area.width > 0.0 && area.height > 0.0 && (self.area.is_none() || !browser::is_hidden(&svg));
        let has_changed = self.area != Some(area) && is_visible;
        if has_changed {
            self.area = Some(area);
        }
        has_changed
    }
}
