//! Renders *Practice*: a problem or a worksheet, and the row of links that selects the kind of problem.

use super::exercise::exercise;
use super::feedback::{next_button, scores};
use super::path_step::path_step;
use super::worksheet::worksheet;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::nothing;
use crate::app::common::ui::{address, browser};
use crate::app::places::practice::model::state::{Practice, PracticeMsg};
use crate::app::places::practice::model::{Request, kind_name};
use crate::label;
use crate::practice::{Kind, Problem};
use yew::prelude::*;

/// The initial number of problems on a worksheet.
const WORKSHEET_PROBLEMS: u64 = 6;

/// The CSS selector of the element that gets the focus after the student confirms a field: the feedback, the field that
/// lacks a value, or the next question.
pub const FEEDBACK_SELECTOR: &str = ".feedback h2, .invalid button; .exercise h1";

#[derive(PartialEq, Eq, Properties)]
pub struct KindSwitchProps {
    pub current_kind: Option<Kind>,
}

/// Scrolls the row of links sideways to the current one, since a phone shows only some of them.
fn centre_current_link(row: &NodeRef) {
    let Some(row) = row.cast::<web_sys::Element>() else { return };
    let Ok(Some(link)) = row.query_selector("[aria-current]") else { return };
    let centre = |element: &web_sys::Element| {
        let bounds = element.get_bounding_client_rect();
        bounds.left().midpoint(bounds.right())
    };
    row.scroll_by_with_x_and_y(centre(&link) - centre(&row), 0.0);
}

#[component]
pub fn KindSwitch(&KindSwitchProps { current_kind }: &KindSwitchProps) -> Html {
    let row = use_node_ref();
    use_effect_with((row.clone(), current_kind), |(row, _)| centre_current_link(row));
    let kind = |kind| {
        html! {
            <Button
                kind={ButtonKind::Segment}
                href={address::of(Request::of(kind))}
                current={(current_kind == Some(kind)).then_some("true")}
            >
                { kind_name(kind) }
            </Button>
        }
    };
    html! {
        if !browser::is_embedded() {
            <nav ref={row} class="switch" aria-label={label!("practice-kinds")}>{ for Kind::OFFERED.map(kind) }</nav>
        } else {
            { nothing() }
        }
    }
}

pub fn problem_or_worksheet(practice: &Practice, request: Request, send: &Callback<PracticeMsg>) -> Html {
    if let Some(sheet) = request.worksheet_size.and(practice.worksheet.as_ref()) {
        return worksheet(sheet, send);
    }
    let Some(attempt) = practice.attempt() else { return Html::default() };
    let Problem { kind, seed, .. } = *attempt.problem;
    let worksheet_request = Request { worksheet_size: Some(WORKSHEET_PROBLEMS), ..Request::of(kind) };
    let (scores, send) =
        (attempt.answer().map(|_| scores(kind, &practice.progress)), &send.reform(PracticeMsg::Answer));
    if attempt.is_path_step() && !browser::is_embedded() {
        return path_step(attempt, scores.unwrap_or_default(), send);
    }
    let footer = html! {
        <>
            { scores }
            if kind != Kind::Node {
                <p class="do note">
                    <Button kind={ButtonKind::Text} href={address::of(worksheet_request)}>
                        { label!("practice-make-worksheet") }
                    </Button>
                </p>
            }
        </>
    };
    exercise(attempt, label!("practice-number", seed = seed), next_button(label!("practice-next"), send), footer, send)
}
