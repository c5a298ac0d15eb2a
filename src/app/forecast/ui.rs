//! Who can win an election, and what can become of each entry.

use crate::app::Page;
use crate::app::common::ui::controls::send;
use crate::app::forecast::view::Forecast;
use crate::app::protocol_view::model::options::Pane;
use crate::app::shell::model::message::PageMsg;
use crate::label;
use yew::prelude::*;

pub fn forecasts(page: &Page, rows: Option<&[Forecast]>, on: &Callback<PageMsg>) -> Html {
    let row = |Forecast { subject, reason, demonstration }: &Forecast| {
        html! {
            <li>
                <span><b>{ subject.clone() }</b>{ " · " }{ reason.clone() }</span>
                if let Some(demonstration) = *demonstration {
                    <button class="button small" type="button" aria-label={format!("{}: {subject}", label!("forecast-show"))}
                        onclick={send(PageMsg::Demonstrate(demonstration), on)}>{ label!("forecast-show") }</button>
                }
            </li>
        }
    };
    let name = if page.protocol.pane == Pane::Election { label!("who-can-win") } else { label!("outlook") };
    match rows {
        None if page.is_moving() => html! { <p class="hint">{ label!("forecast-playing") }</p> },
        None => html! { <p class="hint">{ label!("forecast-hidden") }</p> },
        Some([]) => html! { <p class="hint">{ label!("state-logs-empty") }</p> },
        Some(rows) => {
            html! { <ul class="winners scrolls" tabindex="0" aria-label={name}>{ for rows.iter().map(row) }</ul> }
        }
    }
}
