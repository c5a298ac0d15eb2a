//! The *Executor* panel: one row for each node, and one column for each executor mode.

use super::pipeline::pipeline;
use crate::app::common::ui::controls::{reveal, send};
use crate::app::panels::executor::view::queues::Mode;
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::panes::Pane;
use crate::app::stage::run::ui::tab;
use crate::label;
use crate::raft::{Form, ReplicaSet};
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct ExecutorProps {
    pub modes: Rc<(Vec<Mode>, Option<String>)>,
    pub compares: bool,
    pub has_controls: bool,
    /// The nodes that the text of a lesson is about.
    pub referenced: ReplicaSet,
    pub on: Callback<Effect>,
}

fn heading(mode: &Mode) -> Html {
    let name = if mode.form == Form::OnePoll { label!("executor-poll") } else { label!("executor-separate") };
    let count = label!("executor-count", count = mode.nodes.iter().map(|node| node.queues.count).sum::<u64>());
    html! { <th scope="col">{ name }{ " · " }{ count }</th> }
}

/// How a mode handles messages.
fn description(mode: &Mode) -> Html {
    let phases = [label!("executor-phase-state"), label!("executor-phase-wait"), label!("executor-phase-listeners")];
    html! {
        <td>
            if mode.form == Form::OnePoll {
                <ol class="phases">{ for phases.map(|phase| html! { <li>{ phase }</li> }) }</ol>
                <p class="hint">{ label!("executor-virtual-wait") }</p>
            } else {
                { label!("executor-no-queue") }
            }
        </td>
    }
}

#[component]
pub fn ExecutorPanel(ExecutorProps { modes, compares, has_controls, referenced, on }: &ExecutorProps) -> Html {
    let (modes, warning) = &**modes;
    let list = use_node_ref();
    use_effect({
        let (list, selector) = (list.clone(), if referenced.is_empty() { ".active" } else { ".referenced" });
        move || reveal(&list, selector)
    });
    let row = |node: usize| {
        let class = referenced.contains(modes[0].nodes[node].id).then_some("referenced");
        // Task numbers belong to the run's own mode, which comes first.
        let cell = |(index, mode): (usize, &Mode)| {
            pipeline(&mode.nodes[node], mode, (*has_controls && index == 0).then_some(on))
        };
        html! { <tr {class}>{ for modes.iter().enumerate().map(cell) }</tr> }
    };
    html! {
        <>
            if *has_controls {
                <p class="buttons small">
                    <button type="button" onclick={send(Effect::Time(TimeMsg::Task), on)}>{ label!("executor-step") }</button>
                    { tab(label!("executor-compare"), *compares, if *compares { Pane::Executor } else { Pane::Modes }, on) }
                </p>
            }
            if let Some(warning) = warning {
                <p class="hint" role="status">{ warning.clone() }</p>
            }
            <div class="executors scrolls" ref={list} tabindex="0" role="group" aria-label={label!("executor")}>
                <table>
                    <thead><tr>{ for modes.iter().map(heading) }</tr></thead>
                    <tbody>
                        <tr>{ for modes.iter().map(description) }</tr>
                        { for (0..modes.first().map_or(0, |mode| mode.nodes.len())).map(row) }
                    </tbody>
                </table>
            </div>
        </>
    }
}
