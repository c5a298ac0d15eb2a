//! The *Network and clients* panel. Here the user sets the latency and loss of all links, adds clients, staggers the
//! nodes' election timeouts, asks why there is no leader, and schedules actions.

use super::schedule::schedule;
use crate::app::common::ui::button::Button;
use crate::app::common::ui::number_form::{Field, Numbers};
use crate::app::common::view::wording;
use crate::app::panels::inspector::model::details::Purpose;
use crate::app::panels::inspector::ui::details::number;
use crate::app::panels::inspector::ui::link_conditions::conditions;
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::look::{Overlay, ViewMsg};
use crate::app::stage::run::ui::{PanelContext, back};
use crate::explain::Question;
use crate::label;
use crate::sim::{ClientOptions, Command, Writes, client_id};
use std::rc::Rc;
use yew::prelude::*;

/// The kinds of client, each with the Fluent id of the button that adds one.
const CLIENTS: [(Writes, &str); 3] = [
    (Writes::Set, "panel-add-a-client"),
    (Writes::Add, "panel-add-counter-client"),
    (Writes::AddOnce, "panel-add-counter-client-with-session"),
];

pub fn panel(&PanelContext { run, session, send, .. }: &PanelContext<'_>) -> Html {
    let answer = run.look.asks_why.then(|| wording::answer(session, Question::WhyNobodyElected));
    let client = |number: u8| {
        let onclick = send.reform(move |_| Effect::Toggle(Overlay::Details(Selected::Client(number))));
        html! { <Button {onclick}>{ wording::node(session, client_id(number)) }</Button> }
    };
    let usual = ClientOptions::default();
    let client_fields: Rc<[Field]> = Rc::new([
        Field { label: label!("panel-request-timeout"), unit: "ms", first: usual.timeout_ms, scale: 1 },
        Field { label: label!("panel-retry-backoff"), unit: "ms", first: usual.backoff_ms, scale: 1 },
        Field { label: label!("panel-max-attempts"), unit: "", first: usual.attempts.into(), scale: 1 },
    ]);
    let add = send.reform(|(button, numbers): (usize, Rc<[u32]>)| {
        // The values are in the order of `client_fields`.
        let (writes, _) = CLIENTS[button];
        let attempts = u8::try_from(numbers[2]).unwrap_or(u8::MAX);
        let options =
            ClientOptions { timeout_ms: numbers[0], backoff_ms: numbers[1], attempts, writes };
        Effect::perform([Command::AddClient { options }])
    });
    html! {
        <section aria-label={label!("panel-network-and-clients")}>
            { back(send) }
            <h1 class="headline" tabindex="-1">{ label!("panel-network-and-clients") }</h1>
            <h2>{ label!("panel-all-links") }</h2>
            { conditions(None, &session.base().links, &send.reform(Effect::perform)) }
            <h2>{ label!("panel-clients") }</h2>
            <p class="buttons">{ for (0..).take(session.sim().clients().len()).map(client) }</p>
            <Numbers fields={client_fields} buttons={Rc::from(CLIENTS.map(|(_, id)| label!(id)))} on_set={add} />
            <h2>{ label!("panel-election-timers") }</h2>
            { number(Purpose::STAGGER_TIMEOUTS, send) }
            <p class="buttons">
                <Button onclick={send.reform(|_| Effect::Look(ViewMsg::AskWhy))}>{ label!("panel-why-is-there-no-leader") }</Button>
            </p>
            if let Some(answer) = answer {
                <p class="note" role="status">{ wording::plain(session, &answer) }</p>
            }
            { schedule(run, session, send) }
        </section>
    }
}
