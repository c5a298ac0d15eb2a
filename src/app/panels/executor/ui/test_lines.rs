//! Draws the [test of a timeout](crate::app::panels::executor::view::timeout_test) beside the queue.

use crate::app::panels::executor::view::timeout_test::STEPS;
use crate::label;
use crate::lesson::beat::TestStep;
use yew::prelude::*;

/// Marks the lines of the step that the lesson's sentence stands for.
pub fn test_lines(current_step: Option<TestStep>) -> Html {
    let step_item = |(step, lines): (TestStep, &'static str)| {
        let aria_current = (Some(step) == current_step).then_some("step");
        html! {
            <li aria-current={aria_current}>
                <code translate="no">{ lines }</code>
            </li>
        }
    };
    html! {
        <figure class="executor-test">
            <figcaption>{ label!("executor-test") }</figcaption>
            <ol>{ for STEPS.map(step_item) }</ol>
        </figure>
    }
}
