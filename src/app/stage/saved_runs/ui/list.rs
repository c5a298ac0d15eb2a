//! The list of the runs that are saved in the browser. Each can be opened, downloaded, or deleted after a confirmation.

use crate::app::common::model::files::file_name;
use crate::app::common::ui::bridge::download;
use crate::app::common::ui::browser::{self, Browser};
use crate::app::common::ui::button::{Button, ButtonKind, ButtonSize};
use crate::app::stage::playback::model::speed::to_f64;
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::app::stage::saved_runs::model::name::describe_run;
use crate::app::stage::saved_runs::model::store::{self, SavedRun};
use crate::label;
use crate::report::wording::language;
use crate::scenario::plain;
use yew::prelude::*;

pub fn saved_run_list(runs: &[SavedRun], send: &Callback<RunsMsg>) -> Html {
    let row = |saved_run: &SavedRun| {
        html! { <Row key={saved_run.id.clone()} saved_run={saved_run.clone()} send={send.clone()} /> }
    };
    html! { <ul class="rows saved-runs" tabindex="-1">{ for runs.iter().map(row) }</ul> }
}

#[derive(PartialEq, Properties)]
struct RowProps {
    saved_run: SavedRun,
    send: Callback<RunsMsg>,
}

#[component]
fn Row(RowProps { saved_run, send }: &RowProps) -> Html {
    let is_confirming = use_state_eq(|| false);
    // The title may come from a link, so it is cleaned and limited to 80 characters.
    let title = saved_run.run.as_ref().map(|run| plain(&run.title, 80)).unwrap_or_default();
    let summary = match &saved_run.run {
        Some(run) => label!("saved-summary", run = describe_run(run), branches = saved_run.branches),
        None => label!("saved-unreadable"),
    };
    let display_name = if title.is_empty() { summary.clone() } else { title.clone() };
    let date = saved_run.saved_ms.map(|ms| {
        let date_format = js_sys::JSON::parse(r#"{ "dateStyle": "medium", "timeStyle": "short" }"#).unwrap_or_default();
        String::from(js_sys::Date::new(&to_f64(ms).into()).to_locale_string(language().code(), &date_format))
    });
    let node_count_text = saved_run.run.as_ref().map(|run| label!("saved-nodes", count = run.replicas));
    // A run without a title already has the summary as its name.
    let details = [(!title.is_empty()).then_some(summary), node_count_text, date];
    let (id, download_name) = (saved_run.id.clone(), format!("{}.json", file_name(&display_name)));
    let on_download = Callback::from(move |_| {
        if let Some(text) = store::export(&id, &Browser) {
            download(&download_name, "application/json", &text);
        }
    });
    let id = saved_run.id.clone();
    let on_open = send.reform(move |_| RunsMsg::OpenSaved(id.clone()));
    let id = saved_run.id.clone();
    let on_delete = send.reform(move |_| {
        // The focused button is about to disappear with its row.
        browser::focus_first(".saved-runs");
        RunsMsg::DeleteSaved(id.clone())
    });
    let confirming_handle = is_confirming.clone();
    let on_toggle_confirmation = Callback::from(move |_| confirming_handle.set(!*confirming_handle));
    let action_button = |text: String, onclick: Callback<MouseEvent>| {
        html! {
            <Button size={ButtonSize::Small} label={format!("{text}: {display_name}")} {onclick}>
                { text.clone() }
            </Button>
        }
    };
    let toggle_label = if *is_confirming { label!("saved-cancel") } else { label!("saved-delete") };
    html! {
        <li>
            <Button kind={ButtonKind::Row} size={ButtonSize::Large} onclick={on_open}>
                { display_name.clone() }
                <span>{ details.into_iter().flatten().collect::<Vec<_>>().join(" · ") }</span>
            </Button>
            <p>
                { action_button(label!("saved-download"), on_download) }
                { action_button(toggle_label, on_toggle_confirmation) }
                if *is_confirming {
                    { action_button(label!("saved-confirm-delete"), on_delete) }
                }
            </p>
        </li>
    }
}
