//! Draws the list of the run's notable steps below the narration, newest first. Selecting one goes back to it.
//!
//! The list is not a live region, because the narration already announces each step.

use super::view::list::ListedStep;
use crate::app::common::ui::browser;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::{click_handler, scroll_into_view};
use crate::app::stage::playback::model::player::TimeMsg;
use crate::label;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct StepListProps {
    /// Oldest first.
    pub steps: Rc<[ListedStep]>,
    /// The position of the latest step that has happened.
    pub current: Option<u64>,
    /// The positions of the steps that inject or repair a fault.
    pub fault_positions: Vec<u64>,
    pub on_time: Callback<TimeMsg>,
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

#[component]
pub fn StepList(StepListProps { steps, current, fault_positions, on_time }: &StepListProps) -> Html {
    // Only a small screen folds the list.
    let (list_ref, is_unfolded) = (use_node_ref(), use_state_eq(|| false));
    // Scroll to the current step, which is the only row with a `tabindex` of 0.
    use_effect_with((list_ref.clone(), *current, *is_unfolded), |(list_ref, ..)| {
        scroll_into_view(list_ref, "[tabindex='0']");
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
                    onclick={click_handler(TimeMsg::GoToStep(position), on_time)}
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
            <ol ref={list_ref} aria-label={label!("steps-title")} {onkeydown}>{ for steps.iter().enumerate().rev().map(row) }</ol>
            <Button kind={ButtonKind::Text} expanded={*is_unfolded} onclick={toggle_folding}>
                { if *is_unfolded { label!("steps-hide") } else { label!("steps-show") } }
            </Button>
        </div>
    }
}
