//! Draws the list of the run's notable steps below the narration, newest first. Selecting one goes back to it.
//!
//! The list is not a live region, because the narration already announces each step.

use super::view::list::ListedStep;
use crate::app::common::ui::browser;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::{click_handler, use_effect_before_paint};
use crate::app::common::ui::intersections::Intersections;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::label;
use std::rc::Rc;
use web_sys::{Element, IntersectionObserverInit};
use yew::prelude::*;

/// A row counts as whole if this much of it is in view, which allows for rounding.
const WHOLE_ROW_SHARE: f64 = 0.97;

#[derive(PartialEq, Properties)]
pub struct StepListProps {
    /// Oldest first.
    pub steps: Rc<[ListedStep]>,
    /// The position of the latest step that has happened.
    pub current: Option<u64>,
    /// The positions of the steps that inject or repair a fault.
    pub fault_positions: Vec<u64>,
    pub on_time: Callback<PlaybackMsg>,
}

/// The button to which a key press moves the focus. The list is one tab stop, and the up and down arrows move within
/// it.
fn button_to_focus(event: &KeyboardEvent) -> Option<Element> {
    let row = event.target_dyn_into::<Element>()?.parent_element()?;
    match event.key().as_str() {
        "ArrowUp" => row.previous_element_sibling()?.first_element_child(),
        "ArrowDown" => row.next_element_sibling()?.first_element_child(),
        _ => None,
    }
}

/// Scrolls the current step to the top of the list, unless it is whole already. It is the only row with a `tabindex` of 0.
fn show_current_step(list: &Element) {
    let Ok(Some(step)) = list.query_selector("[tabindex='0']") else { return };
    let (list_box, step_box) = (list.get_bounding_client_rect(), step.get_bounding_client_rect());
    if step_box.top() < list_box.top() || step_box.bottom() > list_box.bottom() {
        list.scroll_by_with_x_and_y(0.0, step_box.top() - list_box.top());
    }
}

/// Marks the rows that an edge of the list would cut, until the result is dropped. Rows differ in height, and the text
/// above the list changes its height, so the styles cannot make it end between two rows.
fn mark_cut_rows(list: &Element) -> Option<Intersections> {
    let options = IntersectionObserverInit::new();
    options.set_root(Some(list));
    options.set_threshold(&WHOLE_ROW_SHARE.into());
    let rows = std::iter::successors(list.first_element_child(), Element::next_element_sibling);
    Intersections::observe(rows, &options, |entry| {
        let is_cut = entry.intersection_ratio() < WHOLE_ROW_SHARE;
        let _ = entry.target().toggle_attribute_with_force("data-cut", is_cut);
    })
}

#[component]
pub fn StepList(StepListProps { steps, current, fault_positions, on_time }: &StepListProps) -> Html {
    // Only a small screen folds the list.
    let (list_ref, is_unfolded) = (use_node_ref(), use_state_eq(|| false));
    use_effect_before_paint((*current, *is_unfolded), {
        let list_ref = list_ref.clone();
        move || list_ref.cast::<Element>().iter().for_each(show_current_step)
    });
    use_effect_with((list_ref.clone(), steps.clone()), |(list_ref, _)| {
        let marker = list_ref.cast::<Element>().and_then(|list| mark_cut_rows(&list));
        move || drop(marker)
    });
    if steps.is_empty() {
        return html! { <div class="past-steps" /> };
    }
    // Of a step with several rows, the last one stands for it.
    let current_index = steps.iter().rposition(|step| Some(step.position) == *current);
    let row = |(index, &ListedStep { position, ref name }): (usize, &ListedStep)| {
        let earlier_row_count = steps[..index].iter().rev().take_while(|step| step.position == position).count();
        let class = classes!(
            (Some(position) > *current).then_some("future"),
            fault_positions.contains(&position).then_some("fault-step")
        );
        let tabindex = if index == current_index.unwrap_or(0) { "0" } else { "-1" };
        html! {
            <li key={format!("{position}.{earlier_row_count}")} {class}>
                <Button
                    kind={ButtonKind::Row}
                    {tabindex}
                    current={(Some(index) == current_index).then_some("step")}
                    onclick={click_handler(PlaybackMsg::GoToStep(position), on_time)}
                >
                    { name.clone() }
                </Button>
            </li>
        }
    };
    let onkeydown = |event: KeyboardEvent| {
        if let Some(button) = button_to_focus(&event) {
            event.prevent_default();
            browser::focus(&button);
        }
    };
    let toggle_folding = {
        let is_unfolded = is_unfolded.clone();
        move |_| is_unfolded.set(!*is_unfolded)
    };
    html! {
        <div class={classes!("past-steps", is_unfolded.then_some("unfolded"))}>
            <ol ref={list_ref} aria-label={label!("steps-title")} {onkeydown}>
                { for steps.iter().enumerate().rev().map(row) }
            </ol>
            <Button kind={ButtonKind::Text} expanded={*is_unfolded} onclick={toggle_folding}>
                { if *is_unfolded { label!("steps-hide") } else { label!("steps-show") } }
            </Button>
        </div>
    }
}
