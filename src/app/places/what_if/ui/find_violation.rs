//! The *Find a violation* tab: search options, progress and result.

use crate::app::common::model::worker::Counterexample;
use crate::app::common::ui::browser;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::view::wording::{change, language};
use crate::app::panels::why::ui::Causes;
use crate::app::places::what_if::model::find_violation::{HuntMsg, Progress, SearchOptions, ViolationSearch};
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::ui::PanelContext;
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::label;
use crate::raft::ProtocolSettings;
use yew::prelude::*;

/// A drop-down list whose options are identified by index.
fn choice(label: String, all: &[String], now: usize, is_off: bool, on: &Callback<usize>) -> Html {
    let onchange = on.reform(|event: Event| {
        let chosen = event.target_unchecked_into::<web_sys::HtmlSelectElement>().selected_index();
        usize::try_from(chosen).unwrap_or(0)
    });
    let option = |(place, says): (usize, &String)| html! { <option selected={place == now}>{ says.clone() }</option> };
    html! {
        <label class="field">
            { label }
            <select disabled={is_off} {onchange}>{ for all.iter().enumerate().map(option) }</select>
        </label>
    }
}

/// The run that was found, and the chain of events that produces its result.
pub fn found(catch: &Counterexample, is_done: bool, on_open: &Callback<String>) -> Html {
    let open = {
        let run = catch.run.clone();
        on_open.reform(move |_: MouseEvent| run.clone())
    };
    html! {
        <>
            <h2>{ catch.says.clone() }</h2>
            <p class="says">{ language().made_small(catch.acts, catch.events, is_done) }</p>
            if is_done {
                <p class="do"><Button kind={ButtonKind::Primary} onclick={open}>{ label!("search-show-me") }</Button></p>
                <Causes link={catch.run.clone()} />
            }
        </>
    }
}

pub fn panel(
    state: &ViolationSearch,
    &PanelContext { session, send, .. }: &PanelContext<'_>,
    on_hunt: Callback<HuntMsg>,
) -> Html {
    let family = session.base().protocol.family();
    let on_open = &send.reform(|link| Effect::Runs(RunsMsg::Given(link)));
    let aims = [
        "search-safety-is-violated",
        "search-there-are-two-leaders",
        "search-leaderless",
        "search-a-write-is-lost",
        "search-no-node-can-be-elected",
    ]
    .map(|id| label!(id));
    let scopes = [label!("search-random-clusters"), label!("search-this-cluster")];
    let (wish, is_going) = (state.wish, state.is_going());
    let rules = ProtocolSettings::possible_changes(family);
    let offs: Vec<String> =
        std::iter::once(label!("search-none")).chain(rules.iter().map(|rule| change(rule))).collect();
    let off = wish.off.and_then(|off| rules.iter().position(|rule| *rule == off)).map_or(0, |place| place + 1);
    let wishes = on_hunt.reform(HuntMsg::Wish);
    let on_aim = wishes.reform(move |aim| SearchOptions { aim, ..wish });
    let on_off = wishes.reform(move |place: usize| SearchOptions {
        off: place.checked_sub(1).and_then(|place| rules.get(place).copied()),
        ..wish
    });
    let on_place = wishes.reform(move |place| SearchOptions { is_here: place == 1, ..wish });
    let press =
        on_hunt.reform(
            move |_: MouseEvent| {
                if is_going { HuntMsg::Stop } else { HuntMsg::Go(browser::fresh_seed(), browser::now_ms()) }
            },
        );
    let says = match state.progress {
        Progress::Looks { events, runs, a_second } => language().hunted(events, runs, a_second),
        Progress::Broke => label!("search-failed"),
        Progress::Rests | Progress::Shrinks => String::new(),
    };
    html! {
        <section aria-label={label!("search-find-a-violation")}>
            // The result comes first, so that it is visible without scrolling.
            <div role="status">
                if let Some(catch) = &state.catch {
                    { found(catch, !is_going, on_open) }
                }
            </div>
            { choice(label!("search-until"), &aims, wish.aim, is_going, &on_aim) }
            { choice(label!("what-if-change"), &offs, off, is_going, &on_off) }
            { choice(label!("search-scope"), &scopes, usize::from(wish.is_here), is_going, &on_place) }
            <p class="do">
                <Button kind={ButtonKind::primary_if(state.catch.is_none())} onclick={press}>{ if is_going { label!("search-stop") } else { label!("search-start") } }</Button>
            </p>
            <p class="note">{ if says.is_empty() { label!("search-help") } else { says } }</p>
        </section>
    }
}
