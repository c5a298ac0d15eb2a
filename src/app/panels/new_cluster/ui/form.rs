//! The *New cluster* panel: protocol, size and network, with all other settings on request, and the prepared
//! scenarios.

use super::settings::settings_fields;
use crate::app::common::ui::address;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::segmented_control;
use crate::app::common::ui::number_field::input_value;
use crate::app::common::view::refusals::refusal;
use crate::app::panels::new_cluster::model::form::{NewCluster, NewClusterMsg};
use crate::app::panels::new_cluster::model::settings::{Network, cluster};
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::view_state::Overlay;
use crate::app::stage::run::ui::{PanelContext, close_panel_button};
use crate::label;
use crate::lesson::Lesson;
use crate::raft::Family;
use crate::report::wording::language;
use crate::scenario::Run;
use yew::prelude::*;

/// The numbers of nodes that have a button of their own.
const NODE_COUNTS: [u8; 5] = [3, 4, 5, 6, 7];

fn option_group<T: Copy + PartialEq + 'static>(
    legend: String,
    options: &[(T, String)],
    selected: Option<T>,
    on_select: &Callback<T>,
) -> Html {
    let option_button = |(value, text): &(T, String)| {
        let (value, is_selected) = (*value, selected == Some(*value));
        html! {
            <Button
                kind={ButtonKind::Segment}
                pressed={is_selected}
                onclick={on_select.reform(move |_: MouseEvent| value)}
            >
                { text.clone() }
            </Button>
        }
    };
    html! {
        <fieldset class="field">
            <legend>{ legend }</legend>
            <div class="switch">{ for options.iter().map(option_button) }</div>
        </fieldset>
    }
}

/// The heading that this panel shares with the state editor, with buttons that switch between the two. `is_custom` is
/// true in the state editor, where the nodes start from a custom state instead of empty.
pub fn heading(is_custom: bool, on_effect: &Callback<Effect>) -> Html {
    let panel_options = [
        (label!("new-cluster-empty"), !is_custom, Overlay::NewCluster),
        (label!("panel-custom-initial-state"), is_custom, Overlay::STATE_EDITOR),
    ];
    html! {
        <>
            <h1 class="headline" tabindex="-1">{ label!("page-new-cluster") }</h1>
            <div class="field">
                { segmented_control(label!("new-cluster-state"), panel_options, &on_effect.reform(Effect::Show)) }
            </div>
        </>
    }
}

/// The basic settings: the protocol, the number of nodes and the network.
fn basic_settings(form: &NewCluster, run: &Run, send: &Callback<NewClusterMsg>) -> Html {
    let on_change = send.reform(|run| NewClusterMsg::Choose(Some(Box::new(run))));
    let family = run.protocol.family();
    let network = Network::ALL.into_iter().find(|network| network.links() == run.links);
    let on_family = {
        let (replicas, seed, extensions) = (run.replicas, run.seed, run.extensions.clone());
        on_change.reform(move |family| {
            let mut run = cluster(family, replicas, network.unwrap_or_default(), seed);
            run.extensions = extensions.clone();
            run
        })
    };
    let on_node_count = send.reform(|count: u8| NewClusterMsg::NodeCount(count.to_string()));
    let on_network = {
        let run = run.clone();
        on_change.reform(move |network: Network| {
            let mut run = run.clone();
            run.links = network.links();
            run
        })
    };
    let protocol_options = Family::ALL.map(|family| (family, language().terminology_of(family).protocol.to_owned()));
    let node_count_options = NODE_COUNTS.map(|count| (count, count.to_string()));
    let network_options = [
        (Network::Good, label!("panel-good")),
        (Network::Slow, label!("panel-slow")),
        (Network::Lossy, label!("panel-lossy")),
    ];
    html! {
        <>
            { option_group(label!("panel-protocol"), &protocol_options, Some(family), &on_family) }
            { option_group(label!("setting-nodes"), &node_count_options, Some(run.replicas), &on_node_count) }
            <label class="number">
                <span>{ label!("setting-node-range") }</span>
                <input
                    type="text"
                    inputmode="numeric"
                    autocomplete="off"
                    value={form.node_count_text.clone().unwrap_or_else(|| run.replicas.to_string())}
                    aria-invalid={form.node_count_error.is_some().to_string()}
                    oninput={send.reform(|event| NewClusterMsg::NodeCount(input_value(&event)))}
                />
                if let Some(error) = &form.node_count_error {
                    <span class="wrong" role="alert">{ refusal(error) }</span>
                }
            </label>
            { option_group(label!("panel-network"), &network_options, network, &on_network) }
        </>
    }
}

/// Links to the scenarios among `lessons`, which is empty until they are downloaded.
fn scenario_list(lessons: &[Lesson], is_protocol_view: bool) -> Html {
    let item = |scenario: &Lesson| {
        html! {
            <li>
                <Button kind={ButtonKind::Row} href={address::of_run(&scenario.scenario_link(), is_protocol_view)}>
                    { scenario.title.clone() }
                </Button>
            </li>
        }
    };
    html! {
        if !lessons.is_empty() {
            <h2>{ label!("lessons-scenarios") }</h2>
            <ul class="scenarios">{ for lessons.iter().filter(|lesson| lesson.is_scenario()).map(item) }</ul>
        }
    }
}

pub fn panel(
    form: &NewCluster,
    lessons: &[Lesson],
    &PanelContext { run, on_effect, .. }: &PanelContext<'_>,
    send: &Callback<NewClusterMsg>,
) -> Html {
    let Some(chosen_run) = &form.chosen_run else { return Html::default() };
    let on_settings = send.reform(|draft| NewClusterMsg::Settings(Box::new(draft)));
    let onsubmit = send.reform(|event: SubmitEvent| {
        event.prevent_default();
        NewClusterMsg::Start
    });
    html! {
        <section aria-label={label!("page-new-cluster")}>
            { close_panel_button(on_effect) }
            { heading(false, on_effect) }
            if let Some(draft) = &form.settings_draft {
                <form aria-label={label!("page-all-settings")} {onsubmit}>
                    { settings_fields(draft, true, &on_settings) }
                    <p class="do">
                        <Button kind={ButtonKind::Primary} submit=true>{ label!("panel-start") }</Button>
                    </p>
                </form>
            } else {
                <form {onsubmit}>
                    { basic_settings(form, chosen_run, send) }
                    <p class="do">
                        <Button kind={ButtonKind::Primary} submit=true>{ label!("panel-start") }</Button>
                        <Button onclick={send.reform(|_| NewClusterMsg::OpenSettings)}>
                            { label!("page-all-settings") }
                        </Button>
                    </p>
                </form>
                { scenario_list(lessons, run.view_state.is_protocol_view) }
            }
        </section>
    }
}
