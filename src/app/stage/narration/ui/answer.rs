//! Draws a caption, and the parts of an answer that the narration, *Share* and *Who can become leader?* have in common.

use crate::app::common::ui::recap::recap_list;
use crate::app::stage::narration::model::caption::CaptionKind;
use crate::app::stage::narration::view::answer_lines::Evidence;
use crate::label;
use unicode_width::UnicodeWidthStr;
use yew::prelude::*;

/// A wider caption is set in smaller type.
const LARGE_CAPTION_WIDTH_MAX: usize = 100;

/// An author's answer is marked as theirs, because the page has not checked it.
pub fn caption_heading(text: &str, kind: CaptionKind) -> Html {
    let style = if kind == CaptionKind::Generated { "run-names" } else { "sender-note" };
    let size = (text.width() > LARGE_CAPTION_WIDTH_MAX).then_some("long");
    html! {
        <>
            if kind == CaptionKind::Answer {
                <p class="by-author" data-announce="true">{ label!("answer-by-author") }</p>
            }
            <h1
                class={classes!("headline", style, size)}
                tabindex="-1"
                data-announce="true"
            >
                { text.to_owned() }
            </h1>
        </>
    }
}

pub fn evidence_list(Evidence { steps, undecided }: &Evidence) -> Html {
    html! {
        <>
            { recap_list(steps, label!("answer-results")) }
            { for undecided.iter().map(|line| html! { <p class="undecided">{ line.clone() }</p> }) }
        </>
    }
}
