//! Draws the *Why?* panel: the question, one numbered sentence for each event in the [`Chain`] of causes, and the
//! buttons that replay the run without a cause. A sequence diagram of those events replaces the cluster view.

use crate::app::common::ui::button::{Button, ButtonKind, ButtonSize};
use crate::app::common::ui::controls::{send, switch};
use crate::app::common::view::message_filter::Spacing;
use crate::app::common::view::wording;
use crate::app::panels::sequence::ui::SequenceDiagram;
use crate::app::panels::sequence::view::activity::Activity;
use crate::app::panels::sequence::view::content::sequence;
use crate::app::panels::why::model::{Explanation, WhyMsg};
use crate::app::panels::why::view::diagram::diagram;
use crate::app::panels::why::view::focus::inquire;
use crate::app::panels::why::view::remarks::{cause_names, reason, remark};
use crate::app::panels::why::view::text::{question, sentence, title};
use crate::app::stage::cluster::view::placement::Point;
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::look::Overlay;
use crate::app::stage::run::ui::PanelContext;
use crate::cause::{Chain, Inquiry, Link, Topic};
use crate::label;
use crate::scenario::Run;
use crate::session::Session;
use std::rc::Rc;
use yew::prelude::*;

/// The numbered sentences and the general reason. With a position and a callback, each sentence leads to its event.
fn sentences(inquiry: &Inquiry, chain: &Chain, navigation: Option<(u64, &Callback<Effect>)>) -> Html {
    let session = inquiry.session();
    let item = |link: &Link| {
        let text = wording::plain(session, &sentence(inquiry, link));
        let remark = remark(session, chain, link).map(|it| wording::plain(session, &it));
        html! {
            <li class={(link.is_cause || remark.is_some()).then_some("cause")}>
                if let Some((here, on)) = navigation {
                    <Button kind={ButtonKind::Row} size={ButtonSize::Small} current={(link.step == here).then_some("true")}
                        onclick={send(Effect::Time(TimeMsg::GoToStep(link.step)), on)}>{ text }</Button>
                } else {
                    <span>{ text }</span>
                }
                if let Some(remark) = remark { <b>{ remark }</b> }
            </li>
        }
    };
    html! {
        <>
            <ol class="chain">{ for chain.links.iter().map(item) }</ol>
            if chain.has_untested_faults { <p class="note">{ label!("why-untested") }</p> }
            if let Some(reason) = reason(session, chain) { <p class="card reason">{ reason }</p> }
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
    open: &Explanation,
    &PanelContext { session, send: on, .. }: &PanelContext<'_>,
    on_why: &Callback<WhyMsg>,
) -> Html {
    let (inquiry, chain) = (&*open.inquiry, &open.answer.chain);
    let replay = |(index, causes): (usize, String)| {
        html! { <Button kind={ButtonKind::primary_if(index == 0)} onclick={send(WhyMsg::Replay(index), on_why)}>{ label!("why-replay", causes = causes) }</Button> }
    };
    let replays =
        chain.blame.iter().flat_map(|it| it.remedies().into_iter().map(|some| cause_names(session, it, some)));
    let is_testing = !open.answer.is_finished();
    let other = |&topic: &Topic| {
        html! { <li><Button kind={ButtonKind::Text} onclick={send(WhyMsg::Ask(topic), on_why)}>{ wording::plain(session, &question(inquiry, topic)) }</Button></li> }
    };
    html! {
        <>
            <h1 class={classes!("headline", (chain.topic == Topic::Violation).then_some("alarm"))} tabindex="-1" aria-live="polite">
                { wording::plain(session, &title(inquiry, chain)) }
            </h1>
            <div aria-live="polite" aria-busy={is_testing.to_string()}>
                { sentences(inquiry, chain, Some((session.position(), on))) }
                if is_testing { <p class="note">{ label!("why-testing") }</p> }
            </div>
            <p class="do">
                { for replays.enumerate().map(replay) }
                <Button onclick={on.reform(|_| Effect::Show(Overlay::None))}>{ label!("panel-close") }</Button>
            </p>
            <ul class="questions" aria-label={label!("why-others")}>
                { for open.topics.iter().filter(|&&topic| topic != chain.topic).map(other) }
            </ul>
        </>
    }
}

/// The diagram, which takes the place of the cluster. `size` is its measured size.
pub fn picture(
    open: &Explanation,
    &PanelContext { run, session, send: on, .. }: &PanelContext<'_>,
    size: Point,
    rem: f64,
    on_why: &Callback<WhyMsg>,
) -> Html {
    let (causes, markers) = diagram(open.inquiry.session(), &open.answer.chain, session.position());
    let count = label!("why-count", count = causes.events.len(), total = open.inquiry.session().position());
    let (content, markers) = if open.shows_all {
        (sequence(session, run.protocol.event_count(size.0 / rem), run.look.hidden), Vec::new())
    } else {
        (causes, markers)
    };
    let options = [("why-causes", false), ("why-all-events", true)]
        .map(|(id, shows_all)| (label!(id), open.shows_all == shows_all, WhyMsg::ShowAll(shows_all)));
    html! {
        <section class="causes" aria-label={label!("why-diagram")}>
            <div>
                <p><b>{ label!("why-diagram") }</b>{ " " }<span class="hint">{ count }</span></p>
                { switch(label!("why-diagram"), options, on_why) }
            </div>
            <div class="card">
                <SequenceDiagram sequence={Rc::new(content)} activity={Rc::new(Activity::default())} {markers} spacing={Spacing::ByEvent} {size} {rem} on={on.clone()} />
            </div>
        </section>
    }
}
