//! Draws the *Why?* panel: the question, one numbered sentence for each event in the [`Chain`] of causes, and the
//! buttons that replay the run without a cause. A sequence diagram of those events replaces the cluster view.

use crate::app::common::ui::button::{Button, ButtonKind, ButtonSize};
use crate::app::common::ui::controls::{click_handler, switch};
use crate::app::common::view::message_filter::Spacing;
use crate::app::common::view::wording;
use crate::app::panels::sequence::ui::SequenceDiagram;
use crate::app::panels::sequence::view::activity::Activity;
use crate::app::panels::sequence::view::content::sequence;
use crate::app::panels::why::model::{Explanation, WhyMsg};
use crate::app::panels::why::view::diagram::diagram;
use crate::app::panels::why::view::focus::inquire;
use crate::app::panels::why::view::remarks::{cause_names, general_reason, remark};
use crate::app::panels::why::view::text::{link_sentence, question, title};
use crate::app::stage::cluster::view::placement::Point;
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::view_state::Overlay;
use crate::app::stage::run::ui::PanelContext;
use crate::cause::{Chain, Inquiry, Link, Topic};
use crate::label;
use crate::scenario::Run;
use crate::session::Session;
use std::rc::Rc;
use yew::prelude::*;

/// The numbered sentences, and the protocol rule that explains them. `navigation` is the run's current position and a
/// callback. If it is given, each sentence is a button that goes to its event.
fn sentences(inquiry: &Inquiry, chain: &Chain, navigation: Option<(u64, &Callback<Effect>)>) -> Html {
    let session = inquiry.session();
    let item = |chain_link: &Link| {
        let text = wording::plain(session, &link_sentence(inquiry, chain_link));
        let remark = remark(session, chain, chain_link).map(|sentence| wording::plain(session, &sentence));
        html! {
            <li class={(chain_link.is_cause || remark.is_some()).then_some("cause")}>
                if let Some((position, on_effect)) = navigation {
                    <Button
                        kind={ButtonKind::Row}
                        size={ButtonSize::Small}
                        current={(chain_link.step == position).then_some("true")}
                        onclick={click_handler(Effect::Playback(TimeMsg::GoToStep(chain_link.step)), on_effect)}
                    >
                        { text }
                    </Button>
                } else {
                    <span>{ text }</span>
                }
                if let Some(remark) = remark {
                    <b>{ remark }</b>
                }
            </li>
        }
    };
    html! {
        <>
            <ol class="chain">{ for chain.links.iter().map(item) }</ol>
            if chain.has_untested_faults {
                <p class="note">{ label!("why-untested") }</p>
            }
            if let Some(reason) = general_reason(session, chain) {
                <p class="card reason">{ reason }</p>
            }
        </>
    }
}

#[derive(PartialEq, Eq, Properties)]
pub struct CausesProps {
    /// The run, as a URL fragment.
    pub link: String,
}

/// The sentences alone, without controls. They explain a run that a search has found.
#[component]
pub fn Causes(CausesProps { link }: &CausesProps) -> Html {
    let list = use_memo(link.clone(), |link| {
        let inquiry = inquire(&Session::from_run(Run::from_link(link).ok()??).ok()?);
        let chain = inquiry.topics().into_iter().find_map(|topic| inquiry.investigate(topic))?.finish().chain;
        Some(sentences(&inquiry, &chain, None))
    });
    (*list).clone().unwrap_or_default()
}

pub fn panel(
    explanation: &Explanation,
    &PanelContext { session, on_effect, .. }: &PanelContext<'_>,
    on_why: &Callback<WhyMsg>,
) -> Html {
    let (inquiry, chain) = (&*explanation.inquiry, &explanation.investigation.chain);
    let replay_button = |(index, causes): (usize, String)| {
        html! {
            <Button kind={ButtonKind::primary_if(index == 0)} onclick={click_handler(WhyMsg::Replay(index), on_why)}>
                { label!("why-replay", causes = causes) }
            </Button>
        }
    };
    // A remedy is a set of causes without which the outcome does not occur. Each gets a button.
    let remedy_names = chain
        .blame
        .iter()
        .flat_map(|blame| blame.remedies().into_iter().map(|causes| cause_names(session, blame, causes)));
    let is_testing = !explanation.investigation.is_finished();
    let other_question = |&topic: &Topic| {
        html! {
            <li>
                <Button kind={ButtonKind::Text} onclick={click_handler(WhyMsg::Ask(topic), on_why)}>
                    { wording::plain(session, &question(inquiry, topic)) }
                </Button>
            </li>
        }
    };
    html! {
        <>
            <h1
                class={classes!("headline", (chain.topic == Topic::Violation).then_some("alarm"))}
                tabindex="-1"
                aria-live="polite"
            >
                { wording::plain(session, &title(inquiry, chain)) }
            </h1>
            <div aria-live="polite" aria-busy={is_testing.to_string()}>
                { sentences(inquiry, chain, Some((session.position(), on_effect))) }
                if is_testing {
                    <p class="note">{ label!("why-testing") }</p>
                }
            </div>
            <p class="do">
                { for remedy_names.enumerate().map(replay_button) }
                <Button onclick={on_effect.reform(|_| Effect::Show(Overlay::None))}>{ label!("panel-close") }</Button>
            </p>
            <ul class="questions" aria-label={label!("why-others")}>
                { for explanation.topics.iter().filter(|&&topic| topic != chain.topic).map(other_question) }
            </ul>
        </>
    }
}

/// The diagram, which takes the place of the cluster. `size` is its width and height in pixels, and `rem` the pixels
/// per rem.
pub fn diagram_view(
    explanation: &Explanation,
    &PanelContext { run, session, on_effect, .. }: &PanelContext<'_>,
    size: Point,
    rem: f64,
    on_why: &Callback<WhyMsg>,
) -> Html {
    let (causes, markers) =
        diagram(explanation.inquiry.session(), &explanation.investigation.chain, session.position());
    let count_label =
        label!("why-count", count = causes.events.len(), total = explanation.inquiry.session().position());
    let (content, markers) = if explanation.shows_all_events {
        (sequence(session, run.protocol_view.event_count(size.0 / rem), run.view_state.hidden), Vec::new())
    } else {
        (causes, markers)
    };
    let options = [("why-causes", false), ("why-all-events", true)]
        .map(|(id, shows_all)| (label!(id), explanation.shows_all_events == shows_all, WhyMsg::ShowAll(shows_all)));
    html! {
        <section class="causes" aria-label={label!("why-diagram")}>
            <div>
                <p>
                    <b>{ label!("why-diagram") }</b>
                    { " " }
                    <span class="hint">{ count_label }</span>
                </p>
                { switch(label!("why-diagram"), options, on_why) }
            </div>
            <div class="card">
                <SequenceDiagram
                    sequence={Rc::new(content)}
                    activity={Rc::new(Activity::default())}
                    {markers}
                    spacing={Spacing::ByEvent}
                    {size}
                    {rem}
                    on_effect={on_effect.clone()}
                />
            </div>
        </section>
    }
}
