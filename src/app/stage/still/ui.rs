//! Draws one moment of a run as a picture that neither moves nor reacts, such as the preview in the list of lessons.
//!
//! It reuses the live cluster view, whose arrows and timers get their shapes from an animation loop. Here, a single
//! frame of that animation is drawn after each render.

use crate::app::stage::callout::ui::{callout_annotation, callout_block};
use crate::app::stage::callout::view::content::Callout;
use crate::app::stage::callout::view::placement::place_whole_bubble;
use crate::app::stage::cluster::ui::animation::Motion;
use crate::app::stage::cluster::ui::drawing::ClusterView;
use crate::app::stage::cluster::view::arrows::MessageDetails;
use crate::app::stage::cluster::view::layout::SceneLayout;
use crate::app::stage::cluster::view::placement::{Point, StageArea};
use crate::app::stage::cluster::view::scene::scene;
use crate::raft::ReplicaSet;
use crate::session::Session;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties)]
pub struct StillPictureProps {
    /// The run, paused at the moment to show.
    pub session: Rc<Session>,
    /// The width and height for which the picture is laid out, in pixels. It is then scaled to fit its container.
    pub size: Point,
    /// A [speech bubble](crate::app::stage::callout) for one node. If the picture has no room for it, it follows as a
    /// block of text.
    #[prop_or_default]
    pub callout: Option<Callout>,
}

impl PartialEq for StillPictureProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.session, &other.session) && self.size == other.size && self.callout == other.callout
    }
}

#[component]
pub fn StillPicture(StillPictureProps { session, size, callout }: &StillPictureProps) -> Html {
    let (width, height) = *size;
    let area = StageArea { width, height, rem: 16.0, has_client: true };
    let (scene, at_us) = (Rc::new(scene(session)), session.playhead_us());
    let layout = Rc::new(SceneLayout::new(&scene, &area, &[]));
    let motion = (*use_state(Motion::default)).clone();
    let delivered_messages = &[];
    motion.prepare(&scene, &layout, &MessageDetails::default(), at_us, delivered_messages);
    let bubble = callout.as_ref().and_then(|callout| place_whole_bubble(callout, &scene, &layout, &motion.arrows()));
    let annotation = callout.as_ref().map(|callout| callout_annotation(callout, bubble.as_ref(), &scene, &layout));
    use_effect({
        let (scene, layout, motion) = (scene.clone(), layout.clone(), motion.clone());
        move || {
            let (now_ms, is_still) = (0.0, true);
            motion.draw(&scene, &layout, at_us, now_ms, is_still);
        }
    });
    html! {
        <span class="still" inert=true>
            <ClusterView
                scene={scene.clone()}
                {layout}
                arrows={motion.arrows()}
                {motion}
                selected={None}
                pointed={ReplicaSet::default()}
                size={Some(*size)}
                annotation={annotation.unwrap_or_default()}
                on_press={Callback::noop()}
            />
            { callout.as_ref().filter(|_| bubble.is_none()).map(|callout| callout_block(callout, &scene)) }
        </span>
    }
}
