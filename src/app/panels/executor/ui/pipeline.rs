//! One executor as a picture: its tasks move from scheduled to ready to running.

use crate::app::common::ui::controls::send;
use crate::app::common::view::disk_work::{Progress, duration};
use crate::app::panels::executor::view::queues::{Mode, NodeExecutor, Task};
use crate::app::stage::run::model::effect::Effect;
use crate::label;
use crate::raft::{Form, ReplicaId};
use crate::sim::Command;
use yew::prelude::*;

/// The most tasks drawn in a queue, and the most messages. The rest are counted.
const SHOWN_MAX: usize = 6;

/// The node whose tasks can be cancelled.
type Cancel<'a> = Option<(ReplicaId, &'a Callback<Effect>)>;

fn card(task: &Task, time: Option<String>, cancel: Cancel<'_>) -> Html {
    let button = cancel.zip(u32::try_from(task.number).ok()).map(|((replica, on), number)| {
        let name = label!("executor-cancel", task = task.name.clone());
        let onclick = send(Effect::perform([Command::Cancel { replica, number }]), on);
        html! { <button type="button" title={name.clone()} aria-label={name} {onclick}></button> }
    });
    html! {
        <li class="task" key={task.number}>
            <span>{ task.name.clone() }if let Some(time) = time { { " " }<time>{ time }</time> }</span>
            { button }
        </li>
    }
}

fn cards(class: &'static str, name: String, tasks: &[Task], draw: &dyn Fn(&Task) -> Html) -> Html {
    html! {
        if !tasks.is_empty() {
            <ul {class} aria-label={name}>{ for tasks.iter().take(SHOWN_MAX).map(draw) }</ul>
            if tasks.len() > SHOWN_MAX {
                <p class="hint">{ label!("executor-more", count = tasks.len() - SHOWN_MAX) }</p>
            }
        }
    }
}

/// Tasks that no longer wait or run, under their own caption.
fn past(class: &'static str, name: String, tasks: &[Task]) -> Html {
    html! {
        if !tasks.is_empty() {
            <div class="earlier-tasks">
                <span aria-hidden="true">{ name.clone() }</span>{ " " }
                { cards(class, name, tasks, &|task| card(task, None, None)) }
            </div>
        }
    }
}

fn work(name: String, progress: &Progress) -> Html {
    html! {
        <div class="task working">
            <b>{ name }</b>
            <span>{ progress.text.clone() }</span>
            <progress max="100" value={progress.percent.to_string()} aria-label={progress.text.clone()} />
        </div>
    }
}

fn running(node: &NodeExecutor) -> Html {
    let ran = &node.queues.ran;
    let (finished, current) = ran.split_at(ran.len().saturating_sub(1));
    html! {
        <>
            if node.is_stopped {
                { past("finished", label!("executor-last"), current) }
            } else if let Some((name, progress)) = &node.busy {
                { work(name.clone(), progress) }
            } else {
                { cards("current", label!("executor-running"), current, &|task| card(task, None, None)) }
            }
            if let Some(progress) = &node.background_sync {
                { work(label!("executor-background"), progress) }
            }
            if node.withheld > 0 {
                <p class="hint">{ label!("executor-withheld", count = node.withheld) }</p>
            }
            { past("finished", label!("executor-finished"), finished) }
        </>
    }
}

/// The three phases of a poll, with the `RaftMessageQueue` on which the second one waits.
fn phases(node: &NodeExecutor) -> Html {
    let is_waiting = node.busy.is_none() && node.queues.ran.is_empty() && node.queues.ready.is_empty();
    let contents = match (node.queued_messages, &node.taken_message) {
        (0, Some(taken)) => taken.clone(),
        (count, _) => label!("executor-messages", count = count),
    };
    html! {
        <ol class="poll" aria-label={label!("executor-phases")}>
            <li>{ label!("executor-poll-state") }</li>
            <li aria-current={is_waiting.then_some("step")}>
                { contents }
                { for (0..node.queued_messages.min(SHOWN_MAX)).map(|_| html! { <i class="envelope" /> }) }
            </li>
            <li>{ label!("executor-poll-listeners") }</li>
        </ol>
    }
}

fn stage(name: String, content: Html) -> Html {
    html! { <div><p class="hint">{ name }</p><div class="tray">{ content }</div></div> }
}

/// `name` labels the node. With `on`, each waiting task has a button that cancels it.
pub fn pipeline(node: &NodeExecutor, mode: &Mode, name: Html, on: Option<&Callback<Effect>>) -> Html {
    let (queues, now_us) = (&node.queues, mode.now_us);
    let counts = [label!("executor-count", count = queues.count), label!("executor-idle", count = queues.idle)];
    let stopped = node.is_stopped.then(|| label!("executor-down"));
    let summary = stopped.into_iter().chain(counts).collect::<Vec<_>>().join(" · ");
    let cancel = on.filter(|_| node.can_cancel).map(|on| (node.id, on));
    let due_in = |task: &Task| label!("executor-due-in", time = duration(task.due_us.saturating_sub(now_us)));
    let waited =
        |task: &Task| (task.due_us < now_us).then(|| label!("executor-waited", time = duration(now_us - task.due_us)));
    let scheduled = html! {
        <>
            { cards("scheduled", label!("executor-scheduled"), &queues.scheduled, &|it| card(it, Some(due_in(it)), cancel)) }
            if node.is_stopped {
                { past("cancelled", label!("executor-dropped"), &queues.cancelled) }
            } else if mode.form == Form::SeparateEvents {
                { past("cancelled", label!("executor-cancelled"), &queues.cancelled) }
            }
        </>
    };
    let ready = cards("ready", label!("executor-ready"), &queues.ready, &|it| card(it, waited(it), cancel));
    html! {
        <td>
            <p class="executor-name">{ name }<span class="hint">{ summary }</span></p>
            <div class="pipeline">
                { stage(label!("executor-running"), running(node)) }
                { stage(label!("executor-ready"), ready) }
                { stage(label!("executor-scheduled"), scheduled) }
            </div>
            if mode.form == Form::OnePoll && !node.is_stopped {
                { phases(node) }
            }
        </td>
    }
}
