//! The *New cluster* panel: protocol, size and network, with all other settings on request.

use super::settings::settings;
use crate::app::common::ui::browser;
use crate::app::common::ui::controls::switch;
use crate::app::common::ui::number_field::typed;
use crate::app::common::view::wording::language;
use crate::app::panels::new_cluster::model::{Draft, Network, cluster};
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::ui::message::RootMsg;
use crate::app::stage::run::ui::{PanelContext, back};
use crate::label;
use crate::raft::Family;
use crate::scenario::Run;
use yew::prelude::*;

/// The numbers of nodes that have a button of their own.
const COUNTS: [u8; 5] = [3, 4, 5, 6, 7];

#[derive(Clone, PartialEq, Properties)]
pub struct NewClusterProps {
    /// The cluster that is there, from its start.
    pub base: Run,
    /// What the cluster would be, to be shown on the stage.
    pub on_preview: Callback<Run>,
    pub on_start: Callback<Run>,
    pub on: Callback<RootMsg>,
}

fn pick<T: Copy + PartialEq + 'static>(name: String, all: &[(T, String)], now: Option<T>, on: &Callback<T>) -> Html {
    let choice = |(value, says): &(T, String)| {
        let (value, is_on) = (*value, now == Some(*value));
        html! {
            <button type="button" aria-pressed={is_on.to_string()} onclick={on.reform(move |_: MouseEvent| value)}>{ says.clone() }</button>
        }
    };
    html! { <fieldset class="field"><legend>{ name }</legend><div class="switch">{ for all.iter().map(choice) }</div></fieldset> }
}

/// The heading of both forms that start a cluster, with the switch between them.
pub fn heading(is_custom: bool, on: &Callback<RootMsg>) -> Html {
    let forms = [
        (label!("new-cluster-empty"), !is_custom, "new_cluster"),
        (label!("panel-custom-initial-state"), is_custom, "state_editor"),
    ];
    html! {
        <>
            <h1 class="headline" tabindex="-1">{ label!("page-new-cluster") }</h1>
            <div class="field">{ switch(label!("new-cluster-state"), forms, &on.reform(|id| RootMsg::Page(PageMsg::ShowPanel(id)))) }</div>
        </>
    }
}

/// What matters first: the protocol, the number of nodes, and the network.
fn first_choices(record: &Run, on: &Callback<Run>) -> Html {
    let family = record.protocol.family();
    let network = Network::ALL.into_iter().find(|network| network.links() == record.links);
    let on_family = {
        let (replicas, seed, extensions) = (record.replicas, record.seed, record.extensions.clone());
        on.reform(move |family| Run {
            extensions: extensions.clone(),
            ..cluster(family, replicas, network.unwrap_or_default(), seed).into()
        })
    };
    let on_nodes = {
        let record = record.clone();
        on.reform(move |replicas| {
            // A smaller cluster may lack the nodes that these are about.
            Run { starts: Vec::new(), names: Vec::new(), replicas, ..record.clone() }
        })
    };
    let on_network = {
        let record = record.clone();
        on.reform(move |network: Network| Run { links: network.links(), ..record.clone() })
    };
    let other_nodes = {
        let on_nodes = on_nodes.clone();
        Callback::from(move |event: InputEvent| {
            if let Some(nodes) = typed(&event).parse::<u8>().ok().filter(|nodes| (1..=25).contains(nodes)) {
                on_nodes.emit(nodes);
            }
        })
    };
    let families = Family::ALL.map(|family| (family, language().words(family).protocol.to_owned()));
    let counts = COUNTS.map(|count| (count, count.to_string()));
    let networks = [
        (Network::Good, label!("panel-good")),
        (Network::Slow, label!("panel-slow")),
        (Network::Lossy, label!("panel-lossy")),
    ];
    html! {
        <>
            { pick(label!("panel-protocol"), &families, Some(family), &on_family) }
            { pick(label!("setting-nodes"), &counts, Some(record.replicas), &on_nodes) }
            <label class="number">
                <span>{ label!("setting-node-range") }</span>
                <input type="text" inputmode="numeric" autocomplete="off" value={record.replicas.to_string()} oninput={other_nodes} />
            </label>
            { pick(label!("panel-network"), &networks, network, &on_network) }
        </>
    }
}

#[component]
pub fn NewCluster(props: &NewClusterProps) -> Html {
    let NewClusterProps { base, on_preview, on_start, on } = props;
    let chosen = use_state_eq(|| {
        let mut record = Run { seed: browser::fresh_seed(), ..base.clone() }.into_new_run();
        record.protocol.clear_changes();
        record
    });
    let has_all = use_state_eq(|| false);
    // Shown on the stage from the beginning.
    use_effect_with((*chosen).clone(), {
        let on_preview = on_preview.clone();
        move |record| on_preview.emit(record.clone())
    });
    let choose = {
        let chosen = chosen.setter();
        Callback::from(move |next| chosen.set(next))
    };
    let start = {
        let record = (*chosen).clone();
        on_start.reform(move |_: MouseEvent| record.clone())
    };
    let open_all = {
        let has_all = has_all.setter();
        Callback::from(move |_: MouseEvent| has_all.set(true))
    };
    html! {
        <section aria-label={label!("page-new-cluster")}>
            { back(on) }
            { heading(false, on) }
            if *has_all {
                <Settings base={(*chosen).clone()} on_start={on_start.clone()} />
            } else {
                { first_choices(&chosen, &choose) }
                <p class="do">
                    <button class="button primary" type="button" onclick={start}>{ label!("panel-start") }</button>
                    <button class="button" type="button" onclick={open_all}>{ label!("page-all-settings") }</button>
                </p>
            }
        </section>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct SettingsProps {
    base: Run,
    on_start: Callback<Run>,
}

/// Everything that can be set. A bad field keeps what was typed and says what is wrong with it.
#[component]
fn Settings(props: &SettingsProps) -> Html {
    let SettingsProps { base, on_start } = props;
    let draft = use_state_eq(|| Draft::of_run(base));
    let submit = {
        let (draft, base, on_start) = (draft.clone(), base.clone(), on_start.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            match draft.apply(&base) {
                Ok(record) => on_start.emit(record),
                Err(error) => draft.set(Draft { error: Some(error), ..(*draft).clone() }),
            }
        })
    };
    let setter = draft.setter();
    let on_change = Callback::from(move |next| setter.set(next));
    html! {
        <form aria-label={label!("page-all-settings")} onsubmit={submit}>
            { settings(&draft, true, &on_change) }
            <p class="do"><button class="button primary" type="submit">{ label!("panel-start") }</button></p>
        </form>
    }
}

pub fn panel(&PanelContext { page, on, send, .. }: &PanelContext<'_>) -> Html {
    let on_start = send.reform(|record| PageMsg::Begin(Box::new(record)));
    let on_preview = send.reform(|record| PageMsg::Preview(Some(Box::new(record))));
    html! { <NewCluster base={page.run_at_start()} {on_preview} {on_start} on={on.clone()} /> }
}
