//! Draws two panes of *Analysis*: *Outcomes*, which lists how an election can end, and *Safe entries*, which lists what
//! can become of each log entry. *Show me* plays an example of a row.

use crate::app::common::ui::button::{Button, ButtonSize};
use crate::app::common::ui::controls::click_handler;
use crate::app::panels::outcomes::model::ShowMe;
use crate::app::panels::outcomes::view::cards::{Card, Cards};
use crate::app::stage::run::model::context::RunContext;
use crate::label;
use crate::report::outcomes::forecasts::Forecast;
use yew::prelude::*;

pub fn show_me_button(subject: &str, msg: Option<ShowMe>, send: &Callback<ShowMe>) -> Html {
    html! {
        if let Some(msg) = msg {
            <Button
                size={ButtonSize::Small}
                label={format!("{}: {subject}", label!("forecast-show"))}
                onclick={click_handler(msg, send)}
            >
                { label!("forecast-show") }
            </Button>
        }
    }
}

/// The *Outcomes* pane. `cards` is `None` while they would reveal the answer to a question.
pub fn outcomes_pane(cards: Option<&Cards>, send: &Callback<ShowMe>) -> Html {
    let Some(Cards { title, summary, cards, note }) = cards else {
        return html! { <p class="hint">{ label!("forecast-hidden") }</p> };
    };
    let card_item = |Card { title, reason, outcome, lost_election, share, percent }: &Card| {
        let msg = outcome
            .map(|possibility| ShowMe::Outcome(possibility.outcome, possibility.example))
            .or(lost_election.map(ShowMe::Forecast));
        html! {
            <li class={outcome.is_some().then_some("possible")}>
                <span>
                    <b>{ title.clone() }</b>
                    { " · " }
                    { reason.clone() }
                </span>
                if outcome.is_some() || share.is_some() {
                    <span class="share">
                        if let Some((0, _)) = *share {
                            <small>{ percent.clone() }</small>
                        } else if let Some((matching_runs, total_runs)) = *share {
                            { percent.clone() }
                            <progress
                                value={matching_runs.to_string()}
                                max={total_runs.to_string()}
                                aria-hidden="true"
                            />
                        }
                    </span>
                }
                { show_me_button(title, msg, send) }
            </li>
        }
    };
    html! {
        <div class="outcomes scrolls" tabindex="0" role="group" aria-label={title.clone()}>
            <h2>
                { title.clone() }
                { " " }
                <span>{ summary.clone() }</span>
            </h2>
            <ul>{ for cards.iter().map(card_item) }</ul>
            <p class="hint">{ note.clone() }</p>
        </div>
    }
}

/// The *Safe entries* pane. `forecasts` is `None` during playback, and while they would reveal an answer.
pub fn safe_entries_pane(context: RunContext<'_>, forecasts: Option<&[Forecast]>, send: &Callback<ShowMe>) -> Html {
    let forecast_item = |Forecast { subject, reason, demonstration }: &Forecast| {
        html! {
            <li>
                <span>
                    <b>{ subject.clone() }</b>
                    { " · " }
                    { reason.clone() }
                </span>
                { show_me_button(subject, demonstration.map(ShowMe::Forecast), send) }
            </li>
        }
    };
    match forecasts {
        None if context.is_moving => html! { <p class="hint">{ label!("forecast-playing") }</p> },
        None => html! { <p class="hint">{ label!("forecast-hidden") }</p> },
        Some([]) => html! { <p class="hint">{ label!("state-logs-empty") }</p> },
        Some(forecasts) => {
            html! {
                <ul class="outcomes scrolls" tabindex="0" aria-label={label!("outlook")}>
                    { for forecasts.iter().map(forecast_item) }
                </ul>
            }
        }
    }
}
