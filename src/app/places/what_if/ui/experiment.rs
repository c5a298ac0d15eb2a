//! Renders the *Experiment* tab of *What if?*. The user picks a preset scenario, and either several
//! [settings](crate::experiment::Setting) to compare or one parameter to [sweep](crate::experiment::Sweep). Each edit
//! sends a changed copy of the whole form.

use super::results::experiment_outcome;
use crate::app::common::ui::button::{Button, ButtonKind, ButtonSize};
use crate::app::common::ui::more_options::more_options_button;
use crate::app::common::ui::number_field::input_value;
use crate::app::common::ui::select::Select;
use crate::app::places::what_if::model::form::{ExperimentForm, FIELDS, SettingRow};
use crate::app::places::what_if::model::state::{Tab, WhatIf, WhatIfMsg, WorkerActivity};
use crate::app::places::what_if::view::wording;
use crate::app::stage::run::ui::PanelContext;
use crate::experiment::{Preset, SETTINGS_MAX, SweptParameter, TRIALS_MAX};
use crate::label;
use crate::raft::{Family, ProtocolSettings, REPLICAS_MAX, ReplicaId};
use crate::report::wording::{language, node, rule_change_name};
use crate::scenario::Run;
use crate::scenario::v1::ProtocolName;
use crate::session::Session;
use std::rc::Rc;
use yew::prelude::*;

/// A callback that applies `edit` to a copy of `original`, which is the form or one of its rows, and sends that copy.
fn edit_callback<T: Clone + 'static, Input: 'static>(
    original: &T,
    send: &Callback<T>,
    edit: impl Fn(&mut T, Input) + 'static,
) -> Callback<Input> {
    let original = original.clone();
    send.reform(move |input| {
        let mut copy = original.clone();
        edit(&mut copy, input);
        copy
    })
}

/// A drop-down list of values with their labels. An extra first option sends `None`, which keeps the cluster's value.
fn optional_select<T: Clone + PartialEq + 'static>(
    field_label: String,
    choices: Vec<(T, String)>,
    value: Option<&T>,
    send: &Callback<Option<T>>,
) -> Html {
    let options: Rc<[String]> =
        [label!("experiment-same")].into_iter().chain(choices.iter().map(|(_, text)| text.clone())).collect();
    let selected_index = choices.iter().position(|(choice, _)| Some(choice) == value).map_or(0, |index| index + 1);
    let on_change = send.reform(move |index: usize| index.checked_sub(1).map(|index| choices[index].0.clone()));
    html! {
        <label>
            { field_label }
            <Select {options} selected={selected_index} {on_change} />
        </label>
    }
}

/// The fields of one setting. `placeholders` has the values of those that stay empty.
fn setting_fields(
    row: &SettingRow,
    placeholders: &SettingRow,
    current_family: Family,
    send: &Callback<SettingRow>,
) -> Html {
    let text_field = |(index, name): (usize, &str)| {
        let oninput = edit_callback(row, send, move |row, event: InputEvent| row.texts[index] = input_value(&event));
        html! {
            <label>
                { wording::field(name) }
                <input
                    type="text"
                    autocomplete="off"
                    value={row.texts[index].clone()}
                    placeholder={placeholders.texts[index].clone()}
                    {oninput}
                />
            </label>
        }
    };
    let protocols =
        ProtocolName::ALL.map(|name| (name, language().terminology_of(name.into()).protocol.to_owned())).into();
    let family = row.protocol.or(placeholders.protocol).map_or(current_family, Family::from);
    let rule_changes = ProtocolSettings::possible_changes(family)
        .into_iter()
        .map(|change| (change.name().to_owned(), rule_change_name(change)))
        .collect();
    let pre_vote_choices = vec![(true, label!("page-on")), (false, label!("page-off"))];
    // Each protocol has its own rule changes, so selecting a protocol clears the change.
    let on_protocol = edit_callback(row, send, |row, name| (row.protocol, row.change) = (name, None));
    let on_pre_vote = edit_callback(row, send, |row, pre_vote| row.pre_vote = pre_vote);
    let on_rule_change = edit_callback(row, send, |row, change| row.change = change);
    html! {
        <>
            { optional_select(label!("panel-protocol"), protocols, row.protocol.as_ref(), &on_protocol) }
            { for FIELDS.into_iter().enumerate().map(text_field) }
            { optional_select("PreVote".to_owned(), pre_vote_choices, row.pre_vote.as_ref(), &on_pre_vote) }
            { optional_select(label!("what-if-change"), rule_changes, row.change.as_ref(), &on_rule_change) }
        </>
    }
}

/// The fields of the sweep, and, for the preset *The current moment*, whether its trials keep the run's messages and
/// timers.
fn sweep_and_preset_fields(
    form: &ExperimentForm,
    session: &Session,
    cluster: &Run,
    send: &Callback<ExperimentForm>,
) -> Html {
    let checkbox = |label_id: &str, checked: bool, toggle: fn(&mut ExperimentForm, Event)| {
        html! {
            <label class="experiment-option">
                <input type="checkbox" {checked} onchange={edit_callback(form, send, toggle)} />
                { label!(label_id) }
            </label>
        }
    };
    // `sweep_texts` holds the range of the sweep, and the number of the node whose timeout it varies.
    let on_range = edit_callback(form, send, |form, event: InputEvent| form.sweep_texts[0] = input_value(&event));
    let on_node = edit_callback(form, send, |form, index: usize| form.sweep_texts[1] = (index + 1).to_string());
    let node_count = form.sweep_cluster_size(form.preset.defaults_for(cluster).nodes.unwrap_or(1));
    // If the user shrinks the cluster, the selected node stays in the list. Running the experiment then reports it.
    let node_names: Rc<[String]> =
        (0..node_count.max(form.swept_node()).min(REPLICAS_MAX)).map(|id| node(session, ReplicaId(id))).collect();
    let options: Rc<[String]> = [label!("search-none")]
        .into_iter()
        .chain(SweptParameter::ALL.iter().map(|&parameter| wording::swept_parameter(parameter)))
        .collect();
    let selected_index = form.swept.map_or(0, |parameter| parameter as usize + 1);
    let on_change = edit_callback(form, send, |form, index: usize| {
        form.swept = index.checked_sub(1).map(|index| SweptParameter::ALL[index]);
    });
    let node_index = || usize::from(form.swept_node() - 1);
    html! {
        <>
            if form.preset == Preset::CurrentMoment {
                { checkbox("experiment-keep-messages", form.keep_messages, |form, _| form.keep_messages ^= true) }
                { checkbox("experiment-keep-timers", form.keep_timers, |form, _| form.keep_timers ^= true) }
            }
            <div
                class="fields sweep"
            >
                <label class="field">
                    { label!("experiment-sweep") }
                    <Select {options} selected={selected_index} {on_change} />
                </label>
                if form.swept == Some(SweptParameter::NodeTimeoutMs) {
                    <label class="field">
                        { label!("experiment-sweep-node") }
                        <Select options={node_names} selected={node_index()} on_change={on_node} />
                    </label>
                }
                if form.swept.is_some() {
                    <label class="field">
                        { label!("experiment-sweep-range") }
                        <input
                            type="text"
                            autocomplete="off"
                            value={form.sweep_texts[0].clone()}
                            placeholder="10–300"
                            oninput={on_range}
                        />
                    </label>
                }
            </div>
        </>
    }
}

pub fn tab(what_if: &WhatIf, context: &PanelContext<'_>, own_cluster: &Run, send: &Callback<WhatIfMsg>) -> Html {
    let cluster = if what_if.form.preset == Preset::CurrentMoment { context.session.base() } else { own_cluster };
    let (form, placeholders) = (&what_if.form, SettingRow::of(&what_if.form.preset.defaults_for(cluster)));
    let on_form = &send.reform(WhatIfMsg::Edit);
    let setting_fieldset = |(index, row): (usize, &SettingRow)| {
        let name = label!("experiment-setting", number = index + 1);
        let on_row = edit_callback(form, on_form, move |form, row| form.rows[index] = row);
        html! {
            <fieldset class="field setting">
                <legend>{ name.clone() }</legend>
                { setting_fields(row, &placeholders, cluster.protocol.family(), &on_row) }
                <Button
                    disabled={form.used_rows().len() == 1}
                    label={format!("{}: {name}", label!("experiment-remove"))}
                    onclick={edit_callback(form, on_form, move |form, _: MouseEvent| _ = form.rows.remove(index))}
                >
                    { label!("experiment-remove") }
                </Button>
            </fieldset>
        }
    };
    let preset_names: Rc<[String]> = Preset::ALL.iter().map(|&preset| wording::preset(preset)).collect();
    let selected_index = Preset::ALL.iter().position(|&preset| preset == form.preset).unwrap_or(0);
    let on_change = edit_callback(form, on_form, |form, index: usize| *form = form.with_preset(Preset::ALL[index]));
    let oninput = edit_callback(form, on_form, |form, event: InputEvent| form.trials = input_value(&event));
    let add_row = edit_callback(form, on_form, |form, _: MouseEvent| {
        form.rows.push(form.rows.last().cloned().unwrap_or_default());
    });
    let shows_all = what_if.shows_all_fields;
    let is_busy = what_if.activity != WorkerActivity::Idle;
    let onsubmit = send.reform(move |event: SubmitEvent| {
        event.prevent_default();
        if is_busy { WhatIfMsg::Cancel } else { WhatIfMsg::Run }
    });
    html! {
        <>
            <form {onsubmit}>
                <div class="fields">
                    <label class="field">
                        { label!("experiment-preset") }
                        <Select options={preset_names} selected={selected_index} {on_change} />
                    </label>
                    <label class="field">
                        { label!("experiment-trials", limit = TRIALS_MAX) }
                        <input
                            type="text"
                            inputmode="numeric"
                            autocomplete="off"
                            value={form.trials.clone()}
                            {oninput}
                        />
                    </label>
                </div>
                <p class="note">{ wording::preset_description(form.preset) }</p>
                if shows_all {
                    { sweep_and_preset_fields(form, context.session, cluster, on_form) }
                    { for form.used_rows().iter().enumerate().map(setting_fieldset) }
                }
                <p
                    class="do"
                >
                    <Button kind={ButtonKind::Primary} submit=true>
                        { if is_busy { label!("search-stop") } else { label!("experiment-run") } }
                    </Button>
                    { more_options_button(shows_all, ButtonSize::Medium, &send.reform(WhatIfMsg::ShowAllFields)) }
                    if shows_all {
                        <Button disabled={form.rows.len() >= SETTINGS_MAX || form.swept.is_some()} onclick={add_row}>
                            { label!("experiment-add") }
                        </Button>
                    }
                </p>
            </form>
            { experiment_outcome(what_if, Tab::Experiment, send) }
        </>
    }
}
