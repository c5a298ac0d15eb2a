//! The toolbar's hint, with the buttons that confirm or cancel an action.

use crate::app::common::ui::browser;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::stage::run::model::toolbar::{NodeTool, ToolbarMsg};
use crate::label;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct HintProps {
    pub text: Option<String>,
    /// The action that is waiting for the user to select nodes.
    pub pending_tool: Option<NodeTool>,
    /// Whether the selected nodes can be partitioned from the others.
    pub can_split: bool,
    /// The ways to force several timeouts at once, each with its label.
    pub election_presets: Vec<(ToolbarMsg, String)>,
    pub send: Callback<ToolbarMsg>,
}

#[derive(PartialEq, Eq, Properties)]
struct ToolFocusProps {
    pending_tool: Option<NodeTool>,
}

/// An action that was started by keyboard moves the focus to its targets, and back to its button when it ends.
#[component]
fn ToolFocus(ToolFocusProps { pending_tool }: &ToolFocusProps) -> Html {
    use_effect_with(*pending_tool, |&pending_tool| {
        let focused_button = pending_tool.and_then(|_| gloo_utils::document().query_selector(".tools :focus").ok()?);
        if focused_button.is_some() {
            let is_for_message = pending_tool == Some(NodeTool::Drop);
            browser::focus_first(if is_for_message {
                ".stage .message[tabindex='0']"
            } else {
                ".stage .nodes [role=button]"
            });
        }
        move || focused_button.iter().for_each(browser::focus)
    });
    Html::default()
}

#[component]
pub fn Hint(HintProps { text, pending_tool, can_split, election_presets, send }: &HintProps) -> Html {
    let dismiss_label = if pending_tool.is_some() { label!("page-cancel") } else { label!("panel-close") };
    html! {
        <div class="toolbar-hint">
            <ToolFocus pending_tool={*pending_tool} />
            <p data-announce="true">{ text.clone().unwrap_or_default() }</p>
            if *pending_tool == Some(NodeTool::Partition) {
                <Button kind={ButtonKind::Primary} disabled={!can_split} onclick={send.reform(|_| ToolbarMsg::Split)}>
                    { label!("toolbar-split") }
                </Button>
            }
            { for election_presets.iter().cloned().map(|(msg, text)| html! {
                <Button class="contest" onclick={send.reform(move |_| msg)}>{ text }</Button>
            }) }
            if text.is_some() {
                <Button class="dismiss" onclick={send.reform(|_| ToolbarMsg::Dismiss)}>{ dismiss_label }</Button>
            }
        </div>
    }
}
