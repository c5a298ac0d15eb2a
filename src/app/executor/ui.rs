//! The event executors: each node's tasks, from finished to scheduled.

use crate::app::common::ui::controls::{reveal, send, tab};
use crate::app::common::view::wording::language;
use crate::app::executor::view::queues::{Mode, NodeExecutor, Task};
use crate::app::playback::model::player::TimeMsg;
use crate::app::protocol_view::model::options::Pane;
use crate::app::shell::model::message::PageMsg;
use crate::label;
use crate::raft::{Form, ReplicaId, ReplicaSet};
use crate::sim::Command;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct ExecutorProps {
    pub modes: Rc<(Vec<Mode>, Option<String>)>,
    pub compares: bool,
    pub has_controls: bool,
    /// The nodes that the text of a lesson is about.
    pub referenced: ReplicaSet,
    pub on: Callback<PageMsg>,
}

/// The tasks of one queue. With `cancel`, each has a button that cancels it.
fn queue(name: String, class: &'static str, tasks: &[Task], cancel: Option<(ReplicaId, &Callback<PageMsg>)>) -> Html {
    let task = |task: &Task| {
        let button = cancel.zip(u32::try_from(task.number).ok()).map(|((replica, on), number)| {
            let name = label!("executor-cancel", task = task.name.clone());
            let onclick = send(PageMsg::perform([Command::Cancel { replica, number }]), on);
            html! { <button type="button" title={name.clone()} aria-label={name} {onclick}></button> }
        });
        html! {
            <span class="task">
                { task.name.clone() }
                if matches!(class, "scheduled" | "cancelled") {
                    { " · " }<time>{ language().time(task.due_us) }</time>
                }
                { button }
            </span>
        }
    };
    html! {
        if !tasks.is_empty() || class == "ready" {
            <dt>{ name }</dt>
            <dd {class}>
                { for tasks.iter().map(task) }
                if tasks.is_empty() {
                    { label!("executor-empty") }
                }
            </dd>
        }
    }
}

/// The `RaftMessageQueue` on which the poll waits.
fn message_queue(node: &NodeExecutor) -> Html {
    let contents = match (node.queued_messages, &node.taken_message) {
        (0, Some(taken)) => taken.clone(),
        (count, _) => label!("executor-messages", count = count),
    };
    html! { <><dt>{ label!("executor-queue") }</dt><dd>{ contents }</dd></> }
}

fn executor(node: &NodeExecutor, form: Form, on: Option<&Callback<PageMsg>>) -> Html {
    let queues = &node.queues;
    let (finished, current) = queues.ran.split_at(queues.ran.len().saturating_sub(1));
    let counts = [label!("executor-count", count = queues.count), label!("executor-idle", count = queues.idle)];
    let stopped = node.is_stopped.then(|| label!("executor-down"));
    let summary = stopped.into_iter().chain(counts).collect::<Vec<_>>().join(" · ");
    let cancel = on.filter(|_| node.can_cancel).map(|on| (node.id, on));
    let waiting = if form == Form::OnePoll { label!("executor-waiting") } else { label!("executor-scheduled") };
    html! {
        <td class={(!current.is_empty() && !node.is_stopped).then_some("active")}>
            <p><b>{ node.name.clone() }</b>{ " · " }{ summary }</p>
            <dl>
                { queue(label!("executor-finished"), "finished", finished, None) }
                if node.is_stopped {
                    { queue(label!("executor-last"), "finished", current, None) }
                    { queue(label!("executor-dropped"), "cancelled", &queues.cancelled, None) }
                } else {
                    { queue(label!("executor-current"), "current", current, None) }
                    { queue(label!("executor-ready"), "ready", &queues.ready, cancel) }
                    { queue(waiting, "scheduled", &queues.scheduled, cancel) }
                    if form == Form::OnePoll {
                        { message_queue(node) }
                    } else {
                        { queue(label!("executor-cancelled"), "cancelled", &queues.cancelled, None) }
                    }
                }
            </dl>
        </td>
    }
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
            executor(&mode.nodes[node], mode.form, (*has_controls && index == 0).then_some(on))
        };
        html! { <tr {class}>{ for modes.iter().enumerate().map(cell) }</tr> }
    };
    html! {
        <>
            if *has_controls {
                <p class="buttons small">
                    <button type="button" onclick={send(PageMsg::Time(TimeMsg::Task), on)}>{ label!("executor-step") }</button>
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
