//! The *Network and clients* panel: links, clients, election timers and scheduled actions.

use super::link_conditions::conditions;
use crate::app::cluster::model::actions::Chosen;
use crate::app::common::ui::number_field::Number;
use crate::app::common::ui::number_form::{Field, Numbers};
use crate::app::common::view::wording::{self, language};
use crate::app::details::model::Purpose;
use crate::app::details::ui::number;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::view_state::{LookMsg, Panel};
use crate::app::shell::ui::panel::{PanelContext, back};
use crate::explain::Question;
use crate::label;
use crate::sim::{Action, ClientOptions, Command, Plan, Writes, client_id};
use crate::text::Sentence;
use std::rc::Rc;
use yew::prelude::*;

/// The kinds of client, each with the Fluent id of the button that adds one.
const CLIENTS: [(Writes, &str); 3] = [
    (Writes::Set, "panel-add-a-client"),
    (Writes::Add, "panel-add-counter-client"),
    (Writes::AddOnce, "panel-add-counter-client-with-session"),
];

pub fn panel(&PanelContext { page, session, on, send, .. }: &PanelContext<'_>) -> Html {
    let pending = session.scheduled().iter().map(|plan| (wording::phrases(session).scheduled(plan, None), Some(*plan)));
    let missed = session.skipped().map(|(plan, why)| (wording::phrases(session).scheduled(&plan, Some(&why)), None));
    let answer = page.look.asks_why.then(|| wording::answer(session, Question::WhyNobodyElected));
    let do_it = |command: Command| send.reform(move |_: MouseEvent| PageMsg::perform([command]));
    let plan = |(says, plan): (Sentence, Option<Plan<Action>>)| {
        html! {
            <li>
                { wording::plain(session, &says) }
                if let Some(plan) = plan {
                    { " " }
                    <button class="button" type="button" onclick={send.reform(move |_| PageMsg::Unplan(plan))}>{ label!("page-cancel") }</button>
                }
            </li>
        }
    };
    let client = |number: u8| {
        let onclick = send.reform(move |_| PageMsg::Look(LookMsg::Show(Panel::Details(Chosen::Client(number)))));
        html! { <button type="button" {onclick}>{ wording::node(session, client_id(number)) }</button> }
    };
    let usual = ClientOptions::default();
    let options: Rc<[Field]> = Rc::new([
        Field { label: label!("panel-request-timeout"), unit: "ms", first: usual.timeout_ms, scale: 1 },
        Field { label: label!("panel-retry-backoff"), unit: "ms", first: usual.backoff_ms, scale: 1 },
        Field { label: label!("panel-max-attempts"), unit: "", first: usual.attempts.into(), scale: 1 },
    ]);
    let add = send.reform(|(button, numbers): (usize, Rc<[u32]>)| {
        let attempts = u8::try_from(numbers[2]).unwrap_or(u8::MAX);
        let options =
            ClientOptions { timeout_ms: numbers[0], backoff_ms: numbers[1], attempts, writes: CLIENTS[button].0 };
        PageMsg::perform([Command::AddClient { options }])
    });
    let schedule = send.reform(|us: u32| PageMsg::Later(Some(us.into())));
    html! {
        <section aria-label={label!("panel-network-and-clients")}>
            { back(on) }
            <h1 class="headline" tabindex="-1">{ label!("panel-network-and-clients") }</h1>
            <h2>{ label!("panel-all-links") }</h2>
            { conditions(None, &session.base().links, &send.reform(PageMsg::perform)) }
            <h2>{ label!("panel-clients") }</h2>
            <p class="buttons">{ for (0..).take(session.sim().clients().len()).map(client) }</p>
            <Numbers fields={options} buttons={Rc::from(CLIENTS.map(|(_, id)| label!(id)))} on_set={add} />
            <h2>{ label!("panel-election-timers") }</h2>
            { number(Purpose::Apart, send) }
            <p class="buttons">
                <button type="button" onclick={do_it(Command::SpaceTimers { apart_us: 0 })}>{ label!("panel-align-timeouts") }</button>
                <button type="button" onclick={send.reform(|_| PageMsg::Look(LookMsg::AskWhy))}>{ label!("panel-why-is-there-no-leader") }</button>
            </p>
            if let Some(answer) = answer {
                <p class="note" role="status">{ wording::plain(session, &answer) }</p>
            }
            <h2>{ label!("panel-scheduled") }</h2>
            <Number label={label!("panel-schedule-next-action-at")} unit="s" first={10_000_000} scale={1_000_000} on_set={schedule} />
            <p class="note" role="status">
                if let Some(at_us) = page.later_us {
                    { label!("panel-next-action-is-scheduled", time = language().time(at_us)) }
                    { " " }
                    <button class="button" type="button" onclick={send.reform(|_| PageMsg::Later(None))}>{ label!("page-cancel") }</button>
                }
            </p>
            <ol class="queue">{ for pending.chain(missed).map(plan) }</ol>
        </section>
    }
}
