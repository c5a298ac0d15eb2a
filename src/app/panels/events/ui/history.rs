//! The list of past events.

use crate::app::common::ui::number_field::typed;
use crate::app::common::view::message_filter::Sieve;
use crate::app::common::view::wording::{self, language};
use crate::app::panels::events::view::history::{EventLine, events};
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::look::LookMsg;
use crate::label;
use crate::session::Session;
use std::rc::Rc;
use yew::prelude::*;

const PAST_ROWS: usize = 60;
const FUTURE_ROWS: usize = 6;

/// The newest event comes first. Events after the current position are dimmed.
pub fn history(session: &Session, sieve: &Sieve, send: &Callback<Effect>) -> Html {
    let lines = events(session, sieve, PAST_ROWS, FUTURE_ROWS);
    let nodes: Rc<[_]> = session.sim().ids().map(|id| (id, wording::node(session, id))).collect();
    let on_sieve = send.reform(|filter| Effect::Look(LookMsg::Sieve(filter)));
    let on_go = send.reform(|step| Effect::Time(TimeMsg::GoToStep(step)));
    let search = {
        let sieve = sieve.clone();
        on_sieve.reform(move |event: InputEvent| Sieve { search: typed(&event), ..sieve.clone() })
    };
    let value = |event: Event| {
        event.target_unchecked_into::<web_sys::HtmlSelectElement>().value().parse::<usize>().unwrap_or(0)
    };
    let kind = {
        let sieve = sieve.clone();
        on_sieve.reform(move |event: Event| Sieve { kind: value(event), ..sieve.clone() })
    };
    let node = {
        let (sieve, nodes) = (sieve.clone(), nodes.clone());
        on_sieve.reform(move |event: Event| {
            let replica = value(event).checked_sub(1).and_then(|place| nodes.get(place)).map(|(id, _)| *id);
            Sieve { replica, ..sieve.clone() }
        })
    };
    let option = |place: usize, is_on: bool, says: String| html! { <option value={place.to_string()} selected={is_on}>{ says }</option> };
    let kinds = language().event_kinds().into_iter().enumerate();
    let row = |line: &EventLine| {
        let step = line.step;
        let class = if line.is_here {
            "here"
        } else if line.is_ahead {
            "ahead"
        } else {
            ""
        };
        html! {
            <li key={step} {class} aria-current={line.is_here.then_some("true")}>
                <time>{ language().time(line.at_us).trim_end_matches(" s").to_owned() }</time>
                <button class="what" type="button" onclick={on_go.reform(move |_: MouseEvent| step)}>{ line.text.clone() }</button>
            </li>
        }
    };
    html! {
        <>
            <p class="sieve">
                <input type="search" aria-label={label!("list-find-events")} placeholder={label!("list-find-events")} value={sieve.search.clone()} oninput={search} />
                <select aria-label={label!("list-event-type")} onchange={kind}>
                    { for kinds.map(|(place, says)| option(place, place == sieve.kind, says.to_owned())) }
                </select>
                <select aria-label={label!("setting-nodes")} onchange={node}>
                    { option(0, sieve.replica.is_none(), label!("list-any-node")) }
                    { for nodes.iter().enumerate().map(|(place, (id, name))| option(place + 1, sieve.replica == Some(*id), name.clone())) }
                </select>
            </p>
            <ol class="list events" aria-label={label!("list-events")}>{ for lines.iter().map(row) }</ol>
            if lines.is_empty() && !sieve.search.is_empty() {
                <p class="note" role="status">{ label!("list-no-match") }</p>
            }
        </>
    }
}
