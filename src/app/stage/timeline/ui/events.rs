//! Draws the events around the playhead as a row of buttons. Selecting one goes there and inspects it.

use crate::app::common::ui::controls::send;
use crate::app::common::view::wording::language;
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::timeline::view::events::TimelineEvent;
use crate::label;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct EventStripProps {
    pub events: Rc<[TimelineEvent]>,
    pub position: u64,
    pub on: Callback<Effect>,
}

/// Scrolls just far enough to show the current event and a part of each neighbour.
fn follow(strip: &NodeRef) -> Option<()> {
    let strip = strip.cast::<web_sys::Element>()?;
    let current = strip.query_selector("[aria-current]").ok()??.get_bounding_client_rect();
    let outer = strip.get_bounding_client_rect();
    let margin = (outer.width() - current.width()) / 4.0;
    strip.scroll_by_with_x_and_y(
        (current.right() + margin - outer.right()).max(0.0).min(current.left() - margin - outer.left()),
        0.0,
    );
    Some(())
}

#[component]
pub fn EventStrip(EventStripProps { events, position, on }: &EventStripProps) -> Html {
    let strip = use_node_ref();
    use_effect_with((*position, events.len()), {
        let strip = strip.clone();
        move |_| {
            follow(&strip);
        }
    });
    // In the view of one node, the position can lie between two events.
    let current = events.iter().map(|event| event.step).rfind(|step| step <= position);
    let button = |event: &TimelineEvent| {
        let (step, is_current) = (event.step, Some(event.step) == current);
        let effect = event.subject.map_or(Effect::Time(TimeMsg::GoToStep(step)), |it| Effect::InspectAt(step, it));
        // The left and right arrows step through the others.
        let tabindex = if step == current.unwrap_or(events[0].step) { "0" } else { "-1" };
        html! {
            <button key={step} type="button" class={classes!((step > *position).then_some("future"))} {tabindex}
                title={format!("{} · {}", label!("inspector-event", event = event.number), language().time(event.at_us))}
                aria-current={is_current.then_some("step")} onclick={send(effect, on)}>{ event.name.clone() }</button>
        }
    };
    let onwheel = {
        let strip = strip.clone();
        move |event: WheelEvent| {
            strip.cast::<web_sys::Element>().iter().for_each(|it| it.scroll_by_with_x_and_y(event.delta_y(), 0.0));
        }
    };
    html! {
        <div class="event-strip" ref={strip} role="group" aria-label={label!("timeline-events")} {onwheel}>{ for events.iter().map(button) }</div>
    }
}
