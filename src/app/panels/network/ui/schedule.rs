//! Lets the user postpone an action: after they enter a time, their next action, such as a crash, is scheduled for
//! then. The list below shows the actions that are waiting, and those that were skipped, with the reason.

use crate::app::common::ui::button::Button;
use crate::app::common::ui::number_field::Number;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::effect::Effect;
use crate::label;
use crate::report::wording::{self, language};
use crate::scenario::InputError;
use crate::session::Session;
use crate::sim::{CommandError, Plan};
use crate::text::Sentence;
use yew::prelude::*;

pub fn schedule_section(run: RunContext<'_>, session: &Session, on_effect: &Callback<Effect>) -> Html {
    let describe = |plan: &Plan, error: Option<&CommandError>| {
        wording::phrases(session).scheduled(plan.at_us, wording::action_sentence(session, &plan.command), error)
    };
    let pending_items = session.scheduled().iter().map(|plan| (describe(plan, None), Some(*plan)));
    let skipped_items = session.skipped().map(|(plan, error)| (describe(&plan, Some(&error)), None));
    let list_item = |(description, pending_plan): (Sentence, Option<Plan>)| {
        html! {
            <li>
                { wording::plain(session, &description) }
                if let Some(plan) = pending_plan {
                    { " " }
                    <Button onclick={on_effect.reform(move |_| Effect::Unschedule(plan))}>
                        { label!("page-cancel") }
                    </Button>
                }
            </li>
        }
    };
    // The field displays seconds, initially 10, and reports microseconds.
    let on_time_entered = on_effect.reform(|at_us: u32| Effect::Schedule(Some(at_us.into())));
    let now_us = session.playhead_us();
    let check = move |at_us: u32| {
        if u64::from(at_us) < now_us {
            return Err(InputError::out_of_range("at", at_us.into(), now_us..=u32::MAX.into()));
        }
        Ok(())
    };
    html! {
        <>
            <h2>{ label!("panel-scheduled") }</h2>
            <Number
                label={label!("panel-schedule-next-action-at")}
                unit="s"
                initial=10_000_000
                scale=1_000_000
                {check}
                on_set={on_time_entered}
            />
            <p class="note" data-announce="true">
                if let Some(at_us) = run.schedule_at_us {
                    { label!("panel-next-action-is-scheduled", time = language().time(at_us)) }
                    { " " }
                    <Button onclick={on_effect.reform(|_| Effect::Schedule(None))}>{ label!("page-cancel") }</Button>
                }
            </p>
            <ol class="queue">{ for pending_items.chain(skipped_items).map(list_item) }</ol>
        </>
    }
}
