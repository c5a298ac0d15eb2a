//! The *Network and clients* panel. Here the user sets the latency and loss of all links, adds clients, staggers the
//! nodes' election timeouts, asks why there is no leader, and schedules actions.

use super::schedule::schedule_section;
use crate::app::common::model::fields::check_command;
use crate::app::common::ui::button::Button;
use crate::app::common::ui::number_form::{Field, NumberForm};
use crate::app::panels::inspector::model::details::Purpose;
use crate::app::panels::inspector::ui::details::command_field;
use crate::app::panels::inspector::ui::link_conditions::link_conditions_form;
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::view_state::{Overlay, ViewMsg};
use crate::app::stage::run::ui::{PanelContext, close_panel_button};
use crate::explain::Question;
use crate::label;
use crate::report::wording;
use crate::sim::{ClientOptions, Command, Writes, client_id};
use std::rc::Rc;
use yew::prelude::*;

/// The kinds of client, each with the Fluent id of the button that adds one.
const CLIENT_KINDS: [(Writes, &str); 3] = [
    (Writes::Set, "panel-add-a-client"),
    (Writes::Add, "panel-add-counter-client"),
    (Writes::AddOnce, "panel-add-counter-client-with-session"),
];

/// `values` are in the order of the form's fields.
fn add_client(values: &[u32], writes: Writes) -> Command {
    let attempts = u8::try_from(values[2]).unwrap_or(u8::MAX);
    Command::AddClient { options: ClientOptions { timeout_ms: values[0], backoff_ms: values[1], attempts, writes } }
}

pub fn panel(&PanelContext { run, session, on_effect, .. }: &PanelContext<'_>) -> Html {
    let no_leader_reason = run.view_state.asks_why.then(|| wording::answer(session, Question::WhyNobodyElected));
    let client_button = |client_number: u8| {
        let onclick = on_effect.reform(move |_| Effect::Toggle(Overlay::Details(Selected::Client(client_number))));
        html! { <Button {onclick}>{ wording::node(session, client_id(client_number)) }</Button> }
    };
    let defaults = ClientOptions::default();
    let field = |name, label_id, unit, initial| Field { name, label: label!(label_id), unit, initial, scale: 1 };
    let client_fields: Rc<[Field]> = Rc::new([
        field("timeout_ms", "panel-request-timeout", "ms", defaults.timeout_ms),
        field("backoff_ms", "panel-retry-backoff", "ms", defaults.backoff_ms),
        field("attempts", "panel-max-attempts", "", defaults.attempts.into()),
    ]);
    let on_add_client = on_effect.reform(|(button_index, values): (usize, Rc<[u32]>)| {
        let (write_kind, _) = CLIENT_KINDS[button_index];
        Effect::perform([add_client(&values, write_kind)])
    });
    html! {
        <section aria-label={label!("panel-network-and-clients")}>
            { close_panel_button(on_effect) }
            <h1 class="headline" tabindex="-1">{ label!("panel-network-and-clients") }</h1>
            <h2>{ label!("panel-all-links") }</h2>
            <p class="note">{ label!("panel-one-link") }</p>
            { link_conditions_form(None, &session.base().links, &on_effect.reform(Effect::perform)) }
            <h2>{ label!("panel-clients") }</h2>
            <p class="buttons">{ for (0..).take(session.sim().clients().len()).map(client_button) }</p>
            <NumberForm
                fields={client_fields}
                buttons={Rc::from(CLIENT_KINDS.map(|(_, label_id)| label!(label_id)))}
                check={|values: Rc<[u32]>| check_command(&add_client(&values, Writes::Set))}
                on_set={on_add_client}
            />
            <h2>{ label!("panel-election-timers") }</h2>
            { command_field(Purpose::StaggerTimeouts, on_effect) }
            <p class="buttons">
                <Button onclick={on_effect.reform(|_| Effect::View(ViewMsg::AskWhy))}>
                    { label!("panel-why-is-there-no-leader") }
                </Button>
            </p>
            if let Some(no_leader_reason) = no_leader_reason {
                <p class="note" data-announce="true">{ wording::plain(session, &no_leader_reason) }</p>
            }
            { schedule_section(run, session, on_effect) }
        </section>
    }
}
