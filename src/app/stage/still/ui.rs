//! Draws the cluster view and its callout, without a frame loop.

use crate::app::stage::callout::ui::{annotation, block};
use crate::app::stage::callout::view::content::Callout;
use crate::app::stage::callout::view::placement::place;
use crate::app::stage::cluster::ui::animation::Motion;
use crate::app::stage::cluster::ui::drawing::Stage;
use crate::app::stage::cluster::view::layout::SceneLayout;
use crate::app::stage::cluster::view::placement::{Point, StageArea};
use crate::app::stage::cluster::view::scene::scene;
use crate::raft::ReplicaSet;
use crate::session::Session;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties)]
pub struct StillProps {
    pub session: Rc<Session>,
    /// The size for which it is laid out, in pixels. It is then scaled to fit its container.
    pub size: Point,
    #[prop_or_default]
    pub callout: Option<Callout>,
}

impl PartialEq for StillProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.session, &other.session) && self.size == other.size && self.callout == other.callout
    }
}

#[component]
pub fn Still(StillProps { session, size, callout }: &StillProps) -> Html {
    let ground = StageArea { width: size.0, height: size.1, rem: 16.0, has_nav: false, has_client: true };
    let (scene, at_us) = (Rc::new(scene(session)), session.playhead_us());
    let floor = Rc::new(SceneLayout::new(&scene, &ground));
    let motion = (*use_state(Motion::default)).clone();
    motion.prepare(&scene, &floor, at_us, &[]);
    let bubble = callout.as_ref().and_then(|callout| place(callout, &scene, &floor, &[], &motion.arrows()));
    let annotation = callout.as_ref().map(|callout| annotation(callout, bubble.as_ref(), &scene, &floor));
    use_effect({
        let (scene, floor, motion) = (scene.clone(), floor.clone(), motion.clone());
        move || {
            motion.draw(&scene, &floor, at_us, 0.0, true);
        }
    });
    html! {
        <span class="still" inert=true>
            <Stage {scene} {floor} {motion} chosen={None} pointed={ReplicaSet::default()} size={Some(*size)}
                annotation={annotation.unwrap_or_default()} on_press={Callback::noop()} />
            { callout.as_ref().filter(|_| bubble.is_none()).map(block) }
        </span>
    }
}
