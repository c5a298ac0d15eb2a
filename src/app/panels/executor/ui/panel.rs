//! The *Executor* panel: one node in full and a row for each of the others, with one column for each executor mode.

use super::pipeline::pipeline;
use crate::app::common::ui::controls::send;
use crate::app::common::ui::select::Select;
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
    let selection = use_state_eq(|| None::<usize>);
    use_effect_with(*referenced, {
        let selection = selection.setter();
        move |_| selection.set(None)
    });
    let Some(own) = modes.first() else { return Html::default() };
    let (automatic, selected) = (own.focus(*referenced), selection.filter(|&node| node < own.nodes.len()));
    let large = selected.unwrap_or(automatic);
    let on_select = Callback::from(move |node| selection.set(node));
    let names = own.nodes.iter().map(|node| node.name.clone());
    let options: Rc<[String]> =
        [label!("executor-follow", node = own.nodes[automatic].name.clone())].into_iter().chain(names).collect();
    let large_cell = |(index, mode): (usize, &Mode)| {
        let name = html! {
            if index == 0 {
                <Select label={label!("executor-shown-node")} options={options.clone()} selected={selected.map_or(0, |node| node + 1)}
                    on_change={on_select.reform(|option: usize| option.checked_sub(1))} />
            } else {
                <b>{ mode.nodes[large].name.clone() }</b>
            }
        };
        // Task numbers belong to the run's own mode, which comes first.
        pipeline(&mode.nodes[large], mode, name, (*has_controls && index == 0).then_some(on))
    };
    let row = |index: usize| {
        let class = classes!("executor-row", referenced.contains(own.nodes[index].id).then_some("referenced"));
        let cell = |mode: &Mode| {
            let node = &mode.nodes[index];
            html! { <td class={node.current_task().map(|_| "active")}><b>{ node.name.clone() }</b>{ " " }{ node.summary(mode.now_us) }</td> }
        };
        // The list of nodes does the same for the keyboard.
        html! { <tr {class} onclick={send(Some(index), &on_select)}>{ for modes.iter().map(cell) }</tr> }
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
            <div class="executors scrolls" tabindex="0" role="group" aria-label={label!("executor")}>
                <table>
                    <thead><tr>{ for modes.iter().map(heading) }</tr></thead>
                    <tbody>
                        <tr>{ for modes.iter().enumerate().map(large_cell) }</tr>
                        { for (0..own.nodes.len()).filter(|&index| index != large).map(row) }
                        <tr class="executor-about">{ for modes.iter().map(description) }</tr>
                    </tbody>
                </table>
            </div>
        </>
    }
}
