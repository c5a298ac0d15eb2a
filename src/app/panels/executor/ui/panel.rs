//! The [*Executor* panel](crate::app::panels::executor), which shows the nodes' task queues. As in a unit test with a
//! mock clock, the user can run one task, advance the clock, and cancel a task or make it fail. If not all nodes fit,
//! the panel shows one.

use super::drawing::Drawing;
use super::list::lane_list;
use super::task::TaskButtons;
use crate::app::common::ui::button::{Button, ButtonSize};
use crate::app::common::ui::controls::click_handler;
use crate::app::common::ui::select::Select;
use crate::app::common::view::wording::language;
use crate::app::panels::executor::view::geometry::{Layout, WIDTH_MIN, fits, slide_unit};
use crate::app::panels::executor::view::picture::{Picture, Subject};
use crate::app::stage::cluster::view::placement::Point;
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::protocol_view::{Pane, ProtocolMsg};
use crate::label;
use crate::raft::ReplicaSet;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct ExecutorProps {
    /// What to show: a lane for each task queue, a card for each task, and the messages between them.
    pub picture: Rc<Picture>,
    /// In a lesson, the user cannot start a comparison, or cancel or fail tasks.
    pub is_lesson: bool,
    /// Whether the user may run tasks and advance the clock.
    pub can_run: bool,
    /// The nodes that the text of a lesson is about.
    pub referenced_nodes: ReplicaSet,
    /// The panel's width and height, and the size of 1 rem, in pixels.
    pub size: Point,
    pub rem: f64,
    /// Whether the panel is on a presentation slide, where it may be scaled down to fit.
    pub is_slide: bool,
    pub on_effect: Callback<Effect>,
}

/// The buttons that run a task and advance the clock. They are enabled in turn, so the disabled one must be able to
/// keep the focus.
fn step_buttons(ExecutorProps { picture, can_run, on_effect, .. }: &ExecutorProps) -> Html {
    let is_task_due = picture.next_event_us.is_some_and(|at_us| at_us <= picture.now_us);
    let is_task_ahead = picture.next_event_us.is_some() && !is_task_due;
    let button = |name: String, is_possible: bool, effect: Effect| {
        let onclick = (*can_run && is_possible).then(|| click_handler(effect, on_effect));
        html! { <Button size={ButtonSize::Small} {onclick}>{ name }</Button> }
    };
    html! {
        <>
            { button(label!("executor-step"), is_task_due, Effect::Playback(TimeMsg::Task)) }
            { button(label!("executor-advance"), is_task_ahead, Effect::AdvanceClock) }
        </>
    }
}

/// Scrolls a list so that the card that a lesson names, or else the start of the queue, is in its middle.
fn reveal_marked_card(diagram_ref: &NodeRef) {
    let Some(panel) = diagram_ref.cast::<web_sys::Element>() else { return };
    let find = |selector| panel.query_selector(selector).ok().flatten();
    if let Some(card) =
        find(".lanes :is(.marked, .failed)").or_else(|| find(":not(.designs) > .lanes .mock-clock ~ .task"))
    {
        let [card_box, panel_box] = [&card, &panel].map(web_sys::Element::get_bounding_client_rect);
        let scroll_px = card_box.top().midpoint(card_box.bottom()) - panel_box.top().midpoint(panel_box.bottom());
        panel.scroll_by_with_x_and_y(0.0, scroll_px);
    }
}

#[component]
pub fn ExecutorPanel(props: &ExecutorProps) -> Html {
    let ExecutorProps { picture, is_lesson, referenced_nodes, rem, is_slide, on_effect, .. } = props;
    // The node that the user chose to show alone. With `None`, the panel shows `picture.followed_node`.
    let node_selection = use_state_eq(|| None::<usize>);
    use_effect_with(*referenced_nodes, {
        let node_selection = node_selection.setter();
        move |_| node_selection.set(None)
    });
    // Whether the buttons on the cards make a task fail, instead of cancelling it.
    let is_fail_mode = use_state_eq(|| false);
    let toggle_failing = {
        let is_fail_mode = is_fail_mode.clone();
        Callback::from(move |_| is_fail_mode.set(!*is_fail_mode))
    };
    let diagram_ref = use_node_ref();
    use_effect_with(picture.clone(), {
        let (diagram_ref, is_lesson) = (diagram_ref.clone(), *is_lesson);
        move |_| {
            if is_lesson {
                reveal_marked_card(&diagram_ref);
            }
        }
    });
    let (width_px, height_px) = props.size;
    let unit_px = if *is_slide { slide_unit(width_px, *rem) } else { *rem };
    let size @ (width, _) = (width_px / unit_px, height_px / unit_px);
    let compares_designs = picture.subject == Subject::Designs;
    let shows_all_nodes = !compares_designs && fits(picture.node_lanes.len(), size);
    let selected_node = node_selection.filter(|&node_index| node_index < picture.node_lanes.len());
    // A node that is shown alone has one lane for each design that is being compared.
    let lanes = if shows_all_nodes {
        &picture.node_lanes
    } else {
        &picture.single_node_lanes[selected_node.unwrap_or(picture.followed_node)]
    };
    let follow_option = label!("executor-follow", node = picture.node_lanes[picture.followed_node].name.clone());
    let options: Rc<[String]> =
        [follow_option].into_iter().chain(picture.node_lanes.iter().map(|lane| lane.name.clone())).collect();
    let on_change = Callback::from(move |option: usize| node_selection.set(option.checked_sub(1)));

    // The illustration of Kafka's polling threads has a real clock, and no tasks to step through.
    let shows_threads = picture.subject == Subject::Threads;
    let clock_label = label!(
        if shows_threads { "executor-real-clock" } else { "executor-clock" },
        time = language().time(picture.now_us)
    );
    let task_buttons = (!is_lesson).then_some(TaskButtons { makes_task_fail: *is_fail_mode, on_effect });
    let drawing = (width >= WIDTH_MIN).then(|| {
        let layout = if shows_all_nodes {
            Layout::of_cluster(lanes, &picture.flights, size, task_buttons.is_some())
        } else {
            Layout::of_single_node(lanes, size, task_buttons.is_some())
        };
        let future_label = label!(if shows_threads { "executor-no-tasks" } else { "executor-future" });
        let axis_labels = [label!("executor-past"), clock_label.clone(), future_label];
        let marked_nodes = if shows_all_nodes { *referenced_nodes } else { ReplicaSet::default() };
        Drawing { lanes, layout, axis_captions: axis_labels, marked_nodes, px_per_rem: unit_px, buttons: task_buttons }
            .view()
    });
    let flights = if compares_designs { &[] } else { picture.flights.as_slice() };
    let other_pane = if compares_designs { Pane::Executor } else { Pane::Modes };
    // Screen readers always get the lists. They are visible only if the panel is too narrow for the drawing.
    let is_drawn = drawing.is_some();
    let list_buttons = task_buttons.filter(|_| !is_drawn);
    html! {
        <>
            <div class="buttons small executor-tools">
                if !shows_threads {
                    { step_buttons(props) }
                }
                if !is_lesson {
                    <Button size={ButtonSize::Small} pressed={*is_fail_mode} onclick={toggle_failing}>
                        { label!("executor-fail-a-task") }
                    </Button>
                    <Button
                        size={ButtonSize::Small}
                        pressed={compares_designs}
                        onclick={click_handler(Effect::Protocol(ProtocolMsg::Show(other_pane)), on_effect)}
                    >
                        { label!("executor-compare") }
                    </Button>
                }
                if !shows_all_nodes {
                    <Select
                        label={label!("executor-shown-node")}
                        {options}
                        selected={selected_node.map_or(0, |node_index| node_index + 1)}
                        {on_change}
                    />
                }
                if !compares_designs {
                    <b>{ picture.design_name.clone() }</b>
                }
            </div>
            if let Some(warning) = &picture.warning {
                <p role="status">{ warning.clone() }</p>
            }
            <div
                ref={diagram_ref}
                class={classes!("diagram", "executors", (compares_designs && *is_lesson).then_some("designs"))}
                tabindex="0"
                role="group"
                aria-label={label!("executor")}
            >
                { drawing }
                <div class={if is_drawn { "spoken" } else { "lanes" }}>
                    { for lanes.iter().map(|lane| lane_list(lane, &clock_label, flights, list_buttons)) }
                </div>
            </div>
        </>
    }
}
