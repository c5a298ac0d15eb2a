//! The sentences of an explanation beside its diagram.

use super::model::state::WhyMsg;
use super::view::diagram::diagram;
use super::view::text::{causes, numbers, question, reason, remark, sentence, title};
use crate::app::Page;
use crate::app::common::ui::controls::{send, switch};
use crate::app::common::view::wording;
use crate::app::panels::sequence::ui::SequenceDiagram;
use crate::app::panels::sequence::view::activity::Activity;
use crate::app::panels::sequence::view::content::sequence;
use crate::app::panels::sequence::view::geometry::Spacing;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::ui::message::RootMsg;
use crate::app::stage::cluster::view::placement::Point;
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::run::ui::PanelContext;
use crate::cause::{Chain, Inquiry, Link, Topic};
use crate::label;
use crate::scenario::Run;
use crate::session::Session;
use std::rc::Rc;
use yew::prelude::*;

/// The numbered sentences and the general reason. With a position and a callback, each sentence leads to its event.
fn sentences(inquiry: &Inquiry, chain: &Chain, navigation: Option<(u64, &Callback<PageMsg>)>) -> Html {
    let session = inquiry.session();
    let item = |link: &Link| {
        let text = wording::plain(session, &sentence(inquiry, link));
        let remark = remark(session, chain, link).map(|it| wording::plain(session, &it));
        html! {
            <li class={(link.is_cause || remark.is_some()).then_some("cause")}>
                if let Some((here, on)) = navigation {
                    <button type="button" aria-current={(link.step == here).then_some("true")}
                        onclick={send(PageMsg::Time(TimeMsg::GoToStep(link.step)), on)}>{ text }</button>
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
    pub link: String,
}

/// The chain of a run that a search has found.
#[component]
pub fn Causes(CausesProps { link }: &CausesProps) -> Html {
    let list = use_memo(link.clone(), |link| {
        let inquiry = Inquiry::new(&Session::from_run(Run::from_link(link).ok()??).ok()?);
        let chain = inquiry.topics().into_iter().find_map(|topic| inquiry.chain(topic))?;
        Some(sentences(&inquiry, &chain, None))
    });
    (*list).clone().unwrap_or_default()
}

pub fn panel(&PanelContext { page, session, on, send: on_page, .. }: &PanelContext<'_>) -> Html {
    let Some(open) = page.explanation() else { return Html::default() };
    let (inquiry, chain) = (&*open.inquiry, &open.chain);
    let button = |class: &'static str, text: String, msg| {
        html! { <button {class} type="button" onclick={send(PageMsg::Why(msg), on_page)}>{ text }</button> }
    };
    let replay = |(index, numbers): (usize, String)| {
        let class = if index == 0 { "button primary" } else { "button" };
        button(class, label!("why-replay", numbers = numbers), WhyMsg::Replay(index))
    };
    let replays: Vec<String> = match &chain.blame {
        Some(blame) if blame.is_each_sufficient => vec![numbers(causes(chain))],
        _ => causes(chain).map(|number| number.to_string()).collect(),
    };
    let other = |&topic: &Topic| {
        html! { <li>{ button("text-button", wording::plain(session, &question(inquiry, topic)), WhyMsg::Ask(topic)) }</li> }
    };
    html! {
        <>
            <h1 class={classes!("headline", (chain.topic == Topic::Violation).then_some("alarm"))} tabindex="-1" aria-live="polite">
                { wording::plain(session, &title(inquiry, chain)) }
            </h1>
            { sentences(inquiry, chain, Some((session.position(), on_page))) }
            <p class="do">
                { for replays.into_iter().enumerate().map(replay) }
                <button class="button" type="button" onclick={on.reform(|_| RootMsg::ClosePanel)}>{ label!("panel-close") }</button>
            </p>
            <ul class="questions" aria-label={label!("why-others")}>
                { for open.topics.iter().filter(|&&topic| topic != chain.topic).map(other) }
            </ul>
        </>
    }
}

/// The diagram, which takes the place of the cluster. `size` is its measured size.
pub fn picture(page: &Page, size: Point, rem: f64, on: &Callback<PageMsg>) -> Html {
    let Some((open, session)) = page.explanation().zip(page.session()) else { return Html::default() };
    let (causes, markers) = diagram(open.inquiry.session(), &open.chain, session.position());
    let count = label!("why-count", count = causes.events.len(), total = open.inquiry.session().position());
    let (content, markers) = if open.shows_all {
        (sequence(session, page.protocol.event_count(size.0 / rem), page.look.hidden), Vec::new())
    } else {
        (causes, markers)
    };
    let options = [("why-causes", false), ("why-all-events", true)]
        .map(|(id, shows_all)| (label!(id), open.shows_all == shows_all, PageMsg::Why(WhyMsg::ShowAll(shows_all))));
    html! {
        <section class="causes" aria-label={label!("why-diagram")}>
            <div>
                <p><b>{ label!("why-diagram") }</b>{ " " }<span class="hint">{ count }</span></p>
                { switch(label!("why-diagram"), options, on) }
            </div>
            <div class="card">
                <SequenceDiagram sequence={Rc::new(content)} activity={Rc::new(Activity::default())} {markers} spacing={Spacing::ByEvent} {size} {rem} on={on.clone()} />
            </div>
        </section>
    }
}
