//! A new cluster: what matters first, and everything that can be set.

use super::number::typed;
use super::{Tells, back};
use crate::ui::browser;
use raftwerk::page::settings::{Draft, Kind, Network, cluster, fields, keeps};
use raftwerk::raft::{Family, ProtocolSettings};
use raftwerk::scenario::Record;
use raftwerk::view::say::{labels, language};
use yew::prelude::*;

/// The numbers of nodes that have a button of their own.
const COUNTS: [u8; 5] = [3, 4, 5, 6, 7];

#[derive(Clone, PartialEq, Properties)]
pub struct NewClusterProps {
    /// The cluster that is there, from its start.
    pub base: Record,
    /// What the cluster would be, to be shown on the stage.
    pub on_preview: Callback<Record>,
    pub on_start: Callback<Record>,
    /// A run that shows what breaks without a rule is to be opened; the text is empty if it cannot be had.
    pub on_broken: Callback<String>,
    pub on: Callback<Tells>,
}

fn pick<T: Copy + PartialEq + 'static>(
    name: &'static str,
    all: &[(T, String)],
    now: Option<T>,
    on: &Callback<T>,
) -> Html {
    let choice = |(value, says): &(T, String)| {
        let (value, is_on) = (*value, now == Some(*value));
        html! {
            <button type="button" aria-pressed={is_on.to_string()} onclick={on.reform(move |_: MouseEvent| value)}>{ says.clone() }</button>
        }
    };
    html! { <fieldset class="field"><legend>{ name }</legend><div class="pick">{ for all.iter().map(choice) }</div></fieldset> }
}

/// What matters first: the protocol, the number of nodes, and the network.
fn first_choices(record: &Record, on: &Callback<Record>) -> Html {
    let words = &labels().panels;
    let family = record.protocol.family();
    let network = Network::ALL.into_iter().find(|network| network.links() == record.links);
    let on_family = {
        let (replicas, seed) = (record.replicas, record.seed);
        on.reform(move |family| cluster(family, replicas, network.unwrap_or_default(), seed))
    };
    let on_nodes = {
        let record = record.clone();
        on.reform(move |replicas| {
            // A smaller cluster may lack the nodes that these are about.
            Record { starts: Vec::new(), names: Vec::new(), replicas, ..record.clone() }
        })
    };
    let on_network = {
        let record = record.clone();
        on.reform(move |network: Network| Record { links: network.links(), ..record.clone() })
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
    let networks: Vec<(Network, String)> = Network::ALL.into_iter().zip(words.networks.map(str::to_owned)).collect();
    html! {
        <>
            { pick(words.protocol, &families, Some(family), &on_family) }
            { pick(words.nodes, &counts, Some(record.replicas), &on_nodes) }
            <label class="number">
                <span>{ words.other_nodes }</span>
                <input type="text" inputmode="numeric" autocomplete="off" value={record.replicas.to_string()} oninput={other_nodes} />
            </label>
            { pick(words.network, &networks, network, &on_network) }
        </>
    }
}

#[component]
pub fn NewCluster(props: &NewClusterProps) -> Html {
    let NewClusterProps { base, on_preview, on_start, on_broken, on } = props;
    let chosen = use_state_eq(|| Record { seed: browser::fresh_seed(), ..base.clone() }.with_latest_behaviour());
    let has_all = use_state_eq(|| false);
    // Shown on the stage from the beginning.
    use_effect_with((*chosen).clone(), {
        let on_preview = on_preview.clone();
        move |record| on_preview.emit(record.clone())
    });
    let words = &labels().panels;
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
        <section aria-label={words.cluster}>
            { back(on) }
            <h1 class="headline" tabindex="-1">{ words.cluster }</h1>
            if *has_all {
                <Settings base={(*chosen).clone()} on_start={on_start.clone()} on_broken={on_broken.clone()} />
            } else {
                { first_choices(&chosen, &choose) }
                <p class="do">
                    <button class="solid" type="button" onclick={start}>{ words.start }</button>
                    <button class="quiet" type="button" onclick={open_all}>{ words.all_settings }</button>
                </p>
            }
        </section>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct SettingsProps {
    base: Record,
    on_start: Callback<Record>,
    on_broken: Callback<String>,
}

/// The rules that can be switched off, each beside the promise that it keeps.
fn rules(draft: &UseStateHandle<Draft>, on_broken: &Callback<String>) -> Html {
    let words = &labels().panels;
    let protocol = language().words(draft.family);
    let rule = |rule: &'static str| {
        let is_on = !draft.off.contains(&rule);
        let turn = {
            let draft = draft.clone();
            Callback::from(move |_: Event| {
                let mut next = (*draft).clone();
                next.off.retain(|off| *off != rule);
                if is_on {
                    next.off.push(rule);
                }
                draft.set(next);
            })
        };
        let show = {
            let (family, on_broken) = (draft.family, on_broken.clone());
            Callback::from(move |_: MouseEvent| {
                let on_broken = on_broken.clone();
                wasm_bindgen_futures::spawn_local(async move { on_broken.emit(browser::broken(family, rule).await) });
            })
        };
        let kept = keeps(rule).map_or(words.keeps_going, |property| language().property(protocol, property).0);
        html! {
            <li>
                <label><input type="checkbox" checked={is_on} onchange={turn} />{ language().switch(rule) }</label>
                <p><span>{ kept }</span><button class="quiet" type="button" onclick={show}>{ words.show_broken }</button></p>
            </li>
        }
    };
    let (heading, note) = words.rules;
    html! {
        <details class="rules">
            <summary>{ heading }</summary>
            <p class="note">{ note }</p>
            <ul>{ for ProtocolSettings::rules(draft.family).into_iter().map(rule) }</ul>
        </details>
    }
}

/// Everything that can be set. A bad field keeps what was typed and says what is wrong with it.
#[component]
fn Settings(props: &SettingsProps) -> Html {
    let SettingsProps { base, on_start, on_broken } = props;
    let draft = use_state_eq(|| Draft::of(base));
    let submit = {
        let (draft, base, on_start) = (draft.clone(), base.clone(), on_start.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            match draft.record(&base) {
                Ok(record) => on_start.emit(record),
                Err(error) => draft.set(Draft { error: Some(error), ..(*draft).clone() }),
            }
        })
    };
    let field = |(place, field): (usize, &'static raftwerk::page::settings::Field)| {
        let (label, unit) = language().setting(field.path);
        let text = &draft.texts[place];
        let put = {
            let draft = draft.clone();
            Callback::from(move |text: String| {
                let mut next = (*draft).clone();
                next.texts[place] = text;
                draft.set(next);
            })
        };
        let error = draft.error.as_ref().filter(|error| error.path == field.path);
        let is_number = matches!(field.kind, Kind::Number(..));
        let input = match field.kind {
            Kind::Number(..) | Kind::Seed => html! {
                <input type="text" inputmode="decimal" autocomplete="off" value={text.clone()} oninput={put.reform(|event| typed(&event))}
                    aria-invalid={error.is_some().to_string()} />
            },
            Kind::Tick(..) => {
                let is_on = text == "true";
                html! { <input type="checkbox" checked={is_on} onchange={put.reform(move |_| (!is_on).to_string())} /> }
            }
            Kind::Choice(..) => {
                let change =
                    put.reform(|event: Event| event.target_unchecked_into::<web_sys::HtmlSelectElement>().value());
                let option = |(place, says): (usize, &&'static str)| {
                    html! { <option value={place.to_string()} selected={*text == place.to_string()}>{ *says }</option> }
                };
                html! { <select onchange={change}>{ for language().setting_choices(field.path).iter().enumerate().map(option) }</select> }
            }
        };
        html! {
            <label class="number">
                <span>{ label }if !is_number && !unit.is_empty() { <small>{ unit }</small> }</span>
                { input }
                if is_number { <span class="unit">{ unit }</span> }
                if let Some(error) = error {
                    <span class="wrong" role="alert">{ language().wrong_input(error) }</span>
                }
            </label>
        }
    };
    let is_elsewhere = |path: &str| !fields(draft.family).any(|field| field.path == path);
    let other = draft.error.as_ref().filter(|error| is_elsewhere(&error.path));
    html! {
        <form aria-label={labels().panels.all_settings} onsubmit={submit}>
            { for fields(draft.family).enumerate().map(field) }
            { rules(&draft, on_broken) }
            if let Some(error) = other {
                <p class="wrong" role="alert">{ error.to_string() }</p>
            }
            <p class="do"><button class="solid" type="submit">{ labels().panels.start }</button></p>
        </form>
    }
}
