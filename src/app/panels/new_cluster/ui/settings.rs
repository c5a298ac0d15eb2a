//! The form fields for a cluster's settings.

use crate::app::common::ui::number_field::input_value;
use crate::app::common::ui::select::Select;
use crate::app::common::view::refusals::refusal;
use crate::app::panels::new_cluster::model::settings::{Draft, Field, Kind, fields};
use crate::label;
use crate::report::wording::language;
use yew::prelude::*;

#[derive(Clone, Copy, PartialEq, Eq)]
enum SettingGroup {
    Cluster,
    Elections,
    Log,
    Network,
    Executor,
}

impl SettingGroup {
    const ALL: [Self; 5] = [Self::Cluster, Self::Elections, Self::Log, Self::Network, Self::Executor];

    fn of(path: &str) -> Self {
        match path.rsplit('.').next().unwrap_or(path) {
            _ if path.starts_with("links.") => Self::Network,
            _ if path.starts_with("raft_client.") => Self::Executor,
            "replicas" | "seed" | "newcomers" | "observers" | "voters_from" | "auto_join" | "bootstrap" => {
                Self::Cluster
            }
            "election_min_ms"
            | "election_max_ms"
            | "election_timeout_ms"
            | "fetch_timeout_ms"
            | "heartbeat_ms"
            | "refused"
            | "pre_vote"
            | "check_quorum" => Self::Elections,
            _ => Self::Log,
        }
    }

    fn heading(self) -> String {
        label!(match self {
            Self::Cluster => "settings-group-cluster",
            Self::Elections => "settings-group-elections",
            Self::Log => "settings-group-log",
            Self::Network => "settings-group-network",
            Self::Executor => "settings-group-executor",
        })
    }
}

/// One input for each setting, with its validation error.
pub fn settings_fields(draft: &Draft, shows_node_counts: bool, on_change: &Callback<Draft>) -> Html {
    let field_row = |(index, field): (usize, &'static Field)| {
        let (label, unit_or_hint) = language().setting_label(field.path);
        // The draft keeps every value as text: "true" or "false" for a checkbox, and the index of a selected option.
        let text = &draft.texts[index];
        let on_text = {
            let draft = draft.clone();
            on_change.reform(move |text| draft.with_text(index, text))
        };
        let error = draft.error.as_ref().filter(|error| error.path == field.path);
        let is_number = matches!(field.kind, Kind::Number(..));
        let input = match field.kind {
            Kind::Number(..) | Kind::Seed => html! {
                <input
                    type="text"
                    inputmode="decimal"
                    autocomplete="off"
                    value={text.clone()}
                    oninput={on_text.reform(|event| input_value(&event))}
                    aria-invalid={error.is_some().to_string()}
                />
            },
            Kind::Checkbox(..) => {
                let is_checked = text == "true";
                html! {
                    <input
                        type="checkbox"
                        checked={is_checked}
                        onchange={on_text.reform(move |_| (!is_checked).to_string())}
                    />
                }
            }
            Kind::Choice(..) => {
                let options: std::rc::Rc<[String]> =
                    language().setting_options(field.path).iter().map(|&option| option.to_owned()).collect();
                html! {
                    <Select
                        {options}
                        selected={text.parse::<usize>().unwrap_or(0)}
                        on_change={on_text.reform(|index: usize| index.to_string())}
                    />
                }
            }
        };
        html! {
            <label class="number">
                <span>
                    { label }
                    if !is_number && !unit_or_hint.is_empty() {
                        <small>{ unit_or_hint }</small>
                    }
                </span>
                { input }
                if is_number {
                    <span class="unit">{ unit_or_hint }</span>
                }
                if let Some(error) = error {
                    <span class="wrong" role="alert">{ refusal(error) }</span>
                }
            </label>
        }
    };
    let has_no_field = |path: &str| !fields(draft.family).any(|field| field.path == path);
    let general_error = draft.error.as_ref().filter(|error| has_no_field(&error.path));
    let is_shown = |path: &str| {
        shows_node_counts || !["replicas", "observers", "newcomers"].iter().any(|suffix| path.ends_with(suffix))
    };
    let group_rows = |group: SettingGroup| {
        let is_in_group = |(_, field): &(usize, &Field)| SettingGroup::of(field.path) == group && is_shown(field.path);
        html! {
            <fieldset class="setting-group">
                <legend>{ group.heading() }</legend>
                { for fields(draft.family).enumerate().filter(is_in_group).map(field_row) }
            </fieldset>
        }
    };
    html! {
        <>
            { for SettingGroup::ALL.map(group_rows) }
            if let Some(error) = general_error {
                <p class="wrong" role="alert">{ error.to_string() }</p>
            }
        </>
    }
}
