//! The progress of opening a run, or the reason why its link is invalid.

use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::app::stage::saved_runs::model::opening::Progress;
use crate::label;
use crate::report::wording::language;
use crate::scenario::Run;
use crate::scenario::link::LinkError;
use yew::prelude::*;

/// Shows the progress of a replay. A long one asks for confirmation.
pub fn replay_progress(
    Progress { replayed_events: replayed_steps, total_events: total_steps, awaits_confirmation }: Progress,
    send: &Callback<RunsMsg>,
) -> Html {
    let send_answer = |should_continue: bool| send.reform(move |_: MouseEvent| RunsMsg::ConfirmReplay(should_continue));
    html! {
        <div class="opening" role={awaits_confirmation.then_some("alert")}>
            <p>{ if awaits_confirmation { label!("page-long-replay") } else { label!("page-replaying") } }</p>
            <progress
                max={total_steps.to_string()}
                value={replayed_steps.to_string()}
                aria-label={label!("page-replaying")}
            />
            <p class="do">
                if awaits_confirmation {
                    <Button kind={ButtonKind::Primary} onclick={send_answer(true)}>{ label!("page-continue") }</Button>
                }
                <Button
                    onclick={send_answer(false)}
                >
                    { label!("page-cancel") }
                </Button>
            </p>
        </div>
    }
}

/// Shows why a link is invalid. No other run is shown instead.
pub fn bad_link(
    error: &LinkError,
    has_previous_run: bool,
    send: &Callback<RunsMsg>,
    on_begin: &Callback<Box<Run>>,
) -> Html {
    let (heading, explanation) = language().invalid_link(error);
    let start_default_run = on_begin.reform(|_: MouseEvent| Box::new(Run::newcomer()));
    html! {
        <div role="alert">
            <h1 class="headline" tabindex="-1">{ heading }</h1>
            <p class="says">{ explanation }</p>
            <p class="do">
                if has_previous_run {
                    <Button kind={ButtonKind::Primary} onclick={send.reform(|_| RunsMsg::Back)}>
                        { label!("page-back-to-your-run") }
                    </Button>
                }
                <Button
                    kind={ButtonKind::primary_if(!has_previous_run)}
                    onclick={start_default_run}
                >
                    { label!("page-start-a-new-run") }
                </Button>
            </p>
        </div>
    }
}
