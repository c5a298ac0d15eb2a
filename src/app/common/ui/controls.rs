//! The controls that all features share. Their styles are in `controls.css`.

use super::button::{Button, ButtonKind};
use crate::label;
use gloo_render::request_animation_frame;
use yew::prelude::*;

pub fn click_handler<T: Clone + 'static>(msg: T, send: &Callback<T>) -> Callback<MouseEvent> {
    send.reform(move |_| msg.clone())
}

/// A segmented control. Each option is its text, whether it is selected, and the value that selecting it emits.
pub fn segmented_control<T: Clone + 'static>(
    label: String,
    options: impl IntoIterator<Item = (String, bool, T)>,
    send: &Callback<T>,
) -> Html {
    let segments = options.into_iter().map(|(text, is_selected, value)| {
        let onclick = (!is_selected).then(|| send.reform(move |_: MouseEvent| value.clone()));
        html! { <Button kind={ButtonKind::Segment} pressed={is_selected} {onclick}>{ text }</Button> }
    });
    html! { <div class="switch" role="group" aria-label={label}>{ for segments }</div> }
}

/// The button in the corner of a side panel.
pub fn close_button(onclick: Callback<MouseEvent>) -> Html {
    html! { <Button kind={ButtonKind::Quiet} class="close" label={label!("panel-close")} {onclick}>{ "✕" }</Button> }
}

/// A text field with a magnifying glass. Its label is also its placeholder.
pub fn search_field(label: String, value: String, oninput: Callback<InputEvent>) -> Html {
    html! {
        <p class="search">
            <svg viewBox="0 0 18 18" aria-hidden="true">
                <path d="M12 12l5 5M13 7a6 6 0 1 0-12 0 6 6 0 0 0 12 0" />
            </svg>
            <input type="search" aria-label={label.clone()} placeholder={label} {value} {oninput} />
        </p>
    }
}

/// Runs `effect` before the next paint, whenever `dependencies` change. It is for effects that measure elements. An
/// ordinary effect can run while other components have yet to render, so measuring would lay out an unfinished page.
#[hook]
pub fn use_effect_before_paint<T, F>(dependencies: T, effect: F)
where
    T: PartialEq + 'static,
    F: FnOnce() + 'static,
{
    use_effect_with(dependencies, |_| {
        let frame = request_animation_frame(|_| effect());
        move || drop(frame)
    });
}

/// Scrolls a list, and nothing around it, just far enough to show the first element that matches a selector.
pub fn scroll_into_view(list: &NodeRef, selector: &str) {
    let Some(list) = list.cast::<web_sys::Element>() else { return };
    let Ok(Some(item)) = list.query_selector(selector) else { return };
    let (list_box, item_box) = (list.get_bounding_client_rect(), item.get_bounding_client_rect());
    // Leave a margin of 4 px below the item and 28 px above it. If both do not fit, its top stays visible.
    let overflow_below = (item_box.bottom() + 4.0 - list_box.bottom()).max(0.0);
    let room_above = item_box.top() - 28.0 - list_box.top();
    list.scroll_by_with_x_and_y(0.0, overflow_below.min(room_above));
}

/// What a component renders if it has nothing to show. Yew locates a component without a DOM node by its next sibling,
/// and panics if the parent's render has already removed that. An empty text is a node.
pub fn nothing() -> Html {
    Html::from("")
}
