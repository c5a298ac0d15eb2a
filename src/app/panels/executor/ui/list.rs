//! Draws a [`TaskList`]: the tasks that have run, the clock line, and the queue. The line keeps its place, and the rows
//! on each side of it scroll.

use crate::app::common::ui::browser;
use crate::app::common::ui::button::{Button, ButtonKind, ButtonSize};
use crate::app::panels::executor::view::list::{Row, TaskList, TaskState};
use crate::app::panels::executor::view::picture::{Picture, Subject};
use crate::app::stage::run::model::effect::Effect;
use crate::label;
use crate::raft::{TaskKind, TimerKind};
use crate::sim::Command;
use gloo_events::EventListener;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// Rows fade out over this distance from the far end of each side.
const FADE_PX: f64 = 12.0;

#[derive(PartialEq, Properties)]
pub struct QueueProps {
    pub picture: Rc<Picture>,
    /// Which of the picture's lists to draw.
    pub index: usize,
    /// Without it, no task can be selected.
    pub on_effect: Option<Callback<Effect>>,
}

fn row_classes(row: &Row) -> Classes {
    let state_class = match row.state {
        TaskState::Ran => "ran",
        TaskState::Failed => "failed",
        TaskState::Running => "working",
        TaskState::Due => "due",
        TaskState::Scheduled => "scheduled",
        TaskState::Cancelled => "cancelled",
    };
    let is_inbound = matches!(row.kind, TaskKind::Message(_));
    classes!(
        "task",
        state_class,
        row.is_marked.then_some("marked"),
        is_inbound.then_some("inbound"),
        row.is_idle.then_some("idle")
    )
}

fn row_text(row: &Row) -> Html {
    let detail = match &row.message {
        Some(message) if row.summary.is_empty() => message.clone(),
        Some(message) => label!("executor-handled", message = message.clone(), summary = row.summary.clone()),
        None => row.summary.clone(),
    };
    html! {
        <span class="task-text">
            <b>{ row.name.clone() }</b>
            { " " }
            <span class="task-time">{ row.time.clone() }</span>
            { " " }
            if !detail.is_empty() {
                <span class="task-detail">{ detail }</span>
            }
        </span>
    }
}

fn plain_row(row: &Row) -> Html {
    html! { <li key={format!("{} {}", row.number, row.name)} class={row_classes(row)}>{ row_text(row) }</li> }
}

/// Scrolls one side of the list back to the clock line, and then just far enough to show its marked row.
fn reveal_marked_row(side_ref: &NodeRef) {
    let Some(side) = side_ref.cast::<Element>() else { return };
    side.set_scroll_top(0);
    let Ok(Some(row)) = side.query_selector(".marked") else { return };
    let [row_box, side_box] = [&row, &side].map(Element::get_bounding_client_rect);
    let overflow_below = (row_box.bottom() + FADE_PX - side_box.bottom()).max(0.0);
    side.scroll_by_with_x_and_y(0.0, overflow_below.min(row_box.top() - FADE_PX - side_box.top()));
}

/// The rows of the queue, with the next message at its place in time. Scheduled request timeouts fold into one row.
fn queue_rows(list: &TaskList, draw_row: &dyn Fn(&Row) -> Html) -> Vec<Html> {
    let is_foldable = |row: &&Row| row.state == TaskState::Scheduled && row.is_timer(TimerKind::Request);
    let timeouts: Vec<&Row> = list.waiting.iter().filter(is_foldable).collect();
    let mut incoming = list.incoming.as_ref();
    let incoming_row = |text: &String| html! { <li key="incoming" class="incoming">{ text.clone() }</li> };
    let mut rows = Vec::new();
    for row in &list.waiting {
        rows.extend(incoming.take_if(|message| message.at_us < row.at_us).map(|message| incoming_row(&message.text)));
        if timeouts.len() < 2 || !is_foldable(&row) {
            rows.push(draw_row(row));
        } else if row == timeouts[0] {
            let fold = Row { name: label!("executor-request-timeouts", count = timeouts.len()), ..row.clone() };
            rows.push(html! {
                <li key="timeouts">
                    <details>
                        <summary class={row_classes(&fold)}>{ row_text(&fold) }</summary>
                        <ol>{ for timeouts.iter().copied().map(draw_row) }</ol>
                    </details>
                </li>
            });
        }
    }
    rows.extend(incoming.map(|message| incoming_row(&message.text)));
    rows.extend(list.cancelled.iter().map(plain_row));
    rows
}

#[component]
pub fn TaskQueue(QueueProps { picture, index, on_effect }: &QueueProps) -> Html {
    let list = &picture.lists[*index];
    let selected_task = use_state_eq(|| None::<u32>);
    let past_ref = use_node_ref();
    let queue_ref = use_node_ref();
    let marked_task = list.past.iter().chain(&list.waiting).chain(&list.cancelled).position(|row| row.is_marked);
    use_effect_with((list.past.last().cloned(), marked_task), {
        let side_refs = [past_ref.clone(), queue_ref.clone()];
        move |_| {
            let reveal = move || side_refs.iter().for_each(reveal_marked_row);
            reveal();
            let listener = EventListener::new(&gloo_utils::window(), "resize", move |_| reveal());
            move || drop(listener)
        }
    });
    let waiting_row = |row: &Row| {
        let (Some(on_effect), Ok(number), true) = (on_effect, u32::try_from(row.number), list.can_cancel) else {
            return plain_row(row);
        };
        let is_selected = *selected_task == Some(number);
        let select = selected_task.setter();
        let action_button = |text: String, action: Command| {
            let queue_ref = queue_ref.clone();
            let onclick = on_effect.reform(move |_| {
                // The button disappears with its task, and would take the keyboard's focus along.
                queue_ref.cast::<Element>().iter().for_each(browser::focus);
                Effect::perform([action])
            });
            html! { <Button size={ButtonSize::Small} {onclick}>{ text }</Button> }
        };
        let replica = picture.node;
        html! {
            <li key={number} class={row_classes(row)}>
                <Button
                    kind={ButtonKind::Cell}
                    expanded={is_selected}
                    onclick={Callback::from(move |_| select.set((!is_selected).then_some(number)))}
                >
                    { row_text(row) }
                </Button>
                if is_selected {
                    <p class="buttons small">
                        { action_button(label!("executor-cancel"), Command::Cancel { replica, number }.into()) }
                        if !list.is_blocked {
                            { action_button(label!("executor-fail"), Command::FailTask { replica, number }) }
                        }
                    </p>
                }
            </li>
        }
    };
    let passing_row = picture.passing_task.iter().map(|task| {
        let row = Row { time: label!("executor-due"), summary: String::new(), ..task.clone() };
        html! { <li key={row.number} class="task passing" aria-hidden="true">{ row_text(&row) }</li> }
    });
    html! {
        <div class="task-queue">
            if picture.subject == Subject::Designs {
                <p class="design-name">
                    <b>{ list.title.clone() }</b>
                    { " " }
                    <span>{ list.subtitle.clone() }</span>
                </p>
            }
            <div
                ref={past_ref}
                class="past-tasks scrolls"
                tabindex="0"
                role="group"
                aria-label={label!("executor-past")}
            >
                <ol>{ for list.past.iter().map(plain_row) }</ol>
            </div>
            <p class="mock-clock">
                <b>{ picture.clock.clone() }</b>
                <span class="clock-line" />
                { picture.elapsed.clone() }
            </p>
            <div
                ref={&queue_ref}
                class="waiting-tasks scrolls"
                tabindex="0"
                role="group"
                aria-label={label!("executor-future")}
            >
                <>{ for list.notes.iter().map(|note| html! { <p class="queue-note">{ note.clone() }</p> }) }</>
                <ol>{ for passing_row.chain(queue_rows(list, &waiting_row)) }</ol>
            </div>
        </div>
    }
}
