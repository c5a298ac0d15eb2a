//! The [*Executor* panel](crate::app::panels::executor). As in a unit test with a mock clock, the user can run a node's
//! next task, and cancel a task or make it fail.

use super::list::TaskQueue;
use super::test_lines::test_lines;
use crate::app::common::ui::address;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::{click_handler, segmented_control};
use crate::app::common::ui::select::Select;
use crate::app::panels::executor::view::picture::{Picture, Subject};
use crate::app::stage::cluster::view::arrows::DETAILED_NODES_MAX;
use crate::app::stage::playback::model::next_task::{can_run_task, first_campaigner};
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::protocol_view::{Pane, ProtocolMsg};
use crate::label;
use std::rc::Rc;
use yew::prelude::*;

fn node_switch(picture: &Picture, on_effect: &Callback<Effect>) -> Html {
    let nodes = picture.nodes.clone();
    if nodes.len() <= DETAILED_NODES_MAX {
        let options = nodes.into_iter().map(|(id, name)| (name, id == picture.node, Effect::ShowTasks(id)));
        return segmented_control(label!("executor-shown-node"), options, on_effect);
    }
    let (ids, names): (Vec<_>, Vec<_>) = nodes.into_iter().unzip();
    let options: Rc<[String]> = names.into();
    let on_change = on_effect.reform(move |index: usize| Effect::ShowTasks(ids[index]));
    html! { <Select label={label!("executor-shown-node")} {options} selected={picture.node.index()} {on_change} /> }
}

/// In a lesson, the user cannot start a comparison, or cancel or fail tasks.
pub fn executor_panel(
    run: RunContext<'_>,
    picture: &Rc<Picture>,
    is_lesson: bool,
    on_effect: &Callback<Effect>,
) -> Html {
    let compares_designs = picture.subject == Subject::Designs;
    let is_challenge = run.references().is_some_and(|references| references.is_challenge);
    // Another task would run ahead of a lesson's sentences, so the button waits for the one that asks for it.
    let passage = run.lesson_player.passage();
    let has_invitation = passage.is_some_and(|passage| passage.beats.iter().any(|beat| beat.invites_task));
    let is_invited = passage.is_some_and(|passage| passage.beat().invites_task);
    let can_run = (!is_lesson || is_invited)
        && !run.has_open_question()
        && !is_challenge
        && run.session.is_some_and(|session| can_run_task(session, picture.node));
    let campaigner = run.session.and_then(first_campaigner).filter(|_| can_run && !is_lesson);
    let has_test = passage.is_some_and(|passage| passage.beats.iter().any(|beat| beat.test_step.is_some()));
    let test_step = passage.and_then(|passage| passage.beat().test_step);
    let other_pane = if compares_designs { Pane::Executor } else { Pane::Modes };
    let queue = |index: usize| {
        let on_effect = (!is_lesson).then(|| on_effect.clone());
        html! { <TaskQueue key={format!("{} {index}", picture.node)} picture={picture.clone()} {index} {on_effect} /> }
    };
    html! {
        <div class={classes!("executor", compares_designs.then_some("designs"))}>
            <div class="executor-heading">
                <h2>{ picture.heading.clone() }</h2>
                { node_switch(picture, on_effect) }
            </div>
            if let Some(warning) = &picture.warning {
                <p data-announce="true">{ warning.clone() }</p>
            }
            <div
                class="task-queues"
            >
                { for (0..picture.lists.len()).map(queue) }
            </div>
            if has_test && !compares_designs {
                { test_lines(test_step) }
            }
            <div
                class="executor-tools"
            >
                if !is_lesson || has_invitation {
                    <Button
                        kind={ButtonKind::primary_if(!is_lesson)}
                        class="run-task"
                        onclick={can_run.then(|| click_handler(Effect::RunNextTask(picture.node), on_effect))}
                    >
                        { picture.run_label.clone() }
                    </Button>
                }
                if let Some(node) = campaigner {
                    <Button onclick={click_handler(Effect::RunToFirstElection(node), on_effect)}>
                        { label!("executor-run-to-election") }
                    </Button>
                }
                if !is_lesson {
                    <Button onclick={click_handler(Effect::Protocol(ProtocolMsg::Show(other_pane)), on_effect)}>
                        { label!(if compares_designs { "executor-end-comparison" } else { "executor-compare" }) }
                    </Button>
                }
            </div>
            if !is_lesson {
                <p class="hint">
                    if !compares_designs {
                        { label!("executor-mock-clock") }
                        { " " }
                    }
                    { label!("executor-proposal") }
                    { " " }
                    <a
                        href={address::of_lesson("event-executor")}
                    >
                        { label!("executor-lesson") }
                    </a>
                </p>
            }
        </div>
    }
}
