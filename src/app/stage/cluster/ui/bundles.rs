//! Draws the arrows of a large cluster as a few shared paths. The browser styles and paints each element separately,
//! which is too slow for a hundred moving arrows.

use super::frames::set_attribute;
use crate::app::stage::cluster::ui::term_colours::term_class;
use crate::app::stage::cluster::view::arrows::Arrow;
use crate::app::stage::cluster::view::messages::MessageStyle;
use crate::app::stage::cluster::view::shapes::cross_at;
use std::collections::BTreeMap;
use std::rc::Rc;
use yew::prelude::*;

/// The requests, or the responses, of one term. Each field is a `<path>` element, with the path data that has been
/// collected for its next frame.
#[derive(Debug, Default)]
struct Bundle {
    /// The lines of the arrows, as far as their messages have travelled.
    trails: (NodeRef, String),
    heads: (NodeRef, String),
}

/// The bundles by term, and by whether they are responses.
#[derive(Debug, Default)]
pub struct Bundles {
    by_key: BTreeMap<(u32, bool), Bundle>,
    /// The crosses of the lost messages.
    lost_path: String,
}

/// The key of an arrow's bundle: its term, and whether it is a response.
fn bundle_key(arrow: &Arrow) -> (u32, bool) {
    (arrow.flight.term, matches!(arrow.flight.style, MessageStyle::Response | MessageStyle::HeartbeatResponse))
}

impl Bundles {
    /// Creates the bundles that a new scene's arrows need, and removes the others.
    pub fn prepare(&mut self, arrows: &[Rc<Arrow>]) {
        self.by_key.retain(|&key, _| arrows.iter().any(|arrow| bundle_key(arrow) == key));
        for arrow in arrows {
            self.by_key.entry(bundle_key(arrow)).or_default();
        }
        let lost_arrows = arrows.iter().filter(|arrow| arrow.flight.lost.is_some());
        self.lost_path = lost_arrows.map(|arrow| cross_at(arrow.route.point_at(arrow.max_progress), 5.0)).collect();
    }

    /// Appends an arrow to its bundle's paths for this frame. `progress` is the fraction of its route that it covers,
    /// and `head_size` the length of its arrowhead in pixels.
    pub fn add(&mut self, arrow: &Arrow, progress: f64, head_size: f64) {
        let Some(Bundle { trails: (_, trails), heads: (_, heads) }) = self.by_key.get_mut(&bundle_key(arrow)) else {
            return;
        };
        trails.push_str(&arrow.route.path(progress));
        heads.push_str(&arrow.route.arrowhead_path(progress, head_size));
    }

    /// Draws the arrows that were added since the last call.
    pub fn flush(&mut self) {
        for (element, path) in self.by_key.values_mut().flat_map(|bundle| [&mut bundle.trails, &mut bundle.heads]) {
            set_attribute(element, "d", path);
            path.clear();
        }
    }

    pub fn view(&self) -> Html {
        let bundle = |(&(term, is_response), bundle): (&(u32, bool), &Bundle)| {
            html! {
                <g
                    key={2 * u64::from(term) + u64::from(is_response)}
                    class={classes!("bundle", term_class(term), is_response.then_some("answer"))}
                >
                    <path class="trail" ref={bundle.trails.0.clone()} />
                    <path class="arrowhead" ref={bundle.heads.0.clone()} />
                </g>
            }
        };
        html! {
            <g aria-hidden="true">
                <g>{ for self.by_key.iter().map(bundle) }</g>
                if !self.lost_path.is_empty() {
                    <path class="lost" d={self.lost_path.clone()} />
                }
            </g>
        }
    }
}
