//! The handle that resizes a frame, by pointer or with the arrow keys. A double click restores the default size.

use crate::app::common::ui::browser;
use wasm_bindgen::JsCast;
use web_sys::{DomRect, Element, HtmlElement};
use yew::prelude::*;

/// The change for one key press, and the smallest width and height of a frame, in rem.
const STEP_REM: f64 = 1.5;
const MIN_REM: (f64, f64) = (19.0, 5.0);
/// The largest part of the page's width and height that a frame can take.
const MAX_SHARE: (f64, f64) = (0.3, 0.6);
/// The column of the inspector also holds the table, so it may be wider.
const TABLE_COLUMN_SHARE: f64 = 0.55;

/// The edge of its frame on which a splitter lies.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Edge {
    Left,
    Right,
    Top,
}

#[derive(Clone, PartialEq, Properties)]
pub struct SplitterProps {
    pub name: String,
    /// The custom property of the page that holds the size, as a percentage.
    pub property: &'static str,
    pub edge: Edge,
    pub on_resize: Callback<()>,
}

impl Edge {
    fn extent(self, bounds: &DomRect) -> f64 {
        if self == Self::Top { bounds.height() } else { bounds.width() }
    }
}

/// The bounds of the splitter's frame, and the page.
fn surroundings(handle: &NodeRef) -> Option<(DomRect, HtmlElement)> {
    let handle = handle.cast::<Element>()?;
    Some((handle.parent_element()?.get_bounding_client_rect(), handle.closest(".page").ok()??.unchecked_into()))
}

#[component]
pub fn Splitter(props: &SplitterProps) -> Html {
    let (handle, percent, edge) = (use_node_ref(), use_state_eq(String::new), props.edge);
    use_effect_with((), {
        let (handle, percent) = (handle.clone(), percent.clone());
        move |()| {
            if let Some((frame, page)) = surroundings(&handle) {
                percent.set(format!(
                    "{:.0}",
                    100.0 * edge.extent(&frame) / edge.extent(&page.get_bounding_client_rect()).max(1.0)
                ));
            }
        }
    });
    let resize = {
        let (props, handle, percent) = (props.clone(), handle.clone(), percent.setter());
        move |size: &dyn Fn(&DomRect) -> f64| {
            let Some((frame, page)) = surroundings(&handle) else { return };
            let whole = edge.extent(&page.get_bounding_client_rect());
            let (least, most) = if edge == Edge::Top { (MIN_REM.1, MAX_SHARE.1) } else { (MIN_REM.0, MAX_SHARE.0) };
            let most = if edge == Edge::Left { TABLE_COLUMN_SHARE } else { most };
            let share = 100.0 * (size(&frame).max(least * browser::rem()) / whole).min(most);
            let unit = if edge == Edge::Top { "cqh" } else { "cqw" };
            let _ = page.style().set_property(props.property, &format!("{share:.2}{unit}"));
            percent.set(format!("{share:.0}"));
            props.on_resize.emit(());
        }
    };
    let onpointerdown = {
        let handle = handle.clone();
        move |event: PointerEvent| {
            event.prevent_default();
            let _ = handle.cast::<Element>().map(|it| it.set_pointer_capture(event.pointer_id()));
        }
    };
    let onpointermove = {
        let (handle, resize) = (handle.clone(), resize.clone());
        move |event: PointerEvent| {
            if handle.cast::<Element>().is_some_and(|it| it.has_pointer_capture(event.pointer_id())) {
                let (x, y) = (f64::from(event.client_x()), f64::from(event.client_y()));
                resize(&|frame| match edge {
                    Edge::Left => frame.right() - x,
                    Edge::Right => x - frame.left(),
                    Edge::Top => frame.bottom() - y,
                });
            }
        }
    };
    let onkeydown = move |event: KeyboardEvent| {
        let direction = match (edge, event.key().as_str()) {
            (Edge::Left, "ArrowLeft") | (Edge::Right, "ArrowRight") | (Edge::Top, "ArrowUp") => 1.0,
            (Edge::Left, "ArrowRight") | (Edge::Right, "ArrowLeft") | (Edge::Top, "ArrowDown") => -1.0,
            _ => return,
        };
        event.prevent_default();
        resize(&|frame| edge.extent(frame) + direction * STEP_REM * browser::rem());
    };
    let ondblclick = {
        let (handle, property) = (handle.clone(), props.property);
        props
            .on_resize
            .reform(move |_| drop(surroundings(&handle).map(|(_, page)| page.style().remove_property(property))))
    };
    html! {
        <div class="splitter" ref={handle} role="separator" tabindex="0" aria-label={props.name.clone()}
            aria-orientation={if edge == Edge::Top { "horizontal" } else { "vertical" }} aria-valuenow={(*percent).clone()}
            {onpointerdown} {onpointermove} {onkeydown} {ondblclick} />
    }
}
