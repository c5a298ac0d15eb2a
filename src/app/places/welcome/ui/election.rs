//! Draws the election by hand, in place of the first screen's text and run.

use crate::app::common::ui::address;
use crate::app::places::welcome::model::election::Election;
use crate::app::stage::callout::ui::block;
use crate::app::stage::cluster::ui::ring::Ring;
use crate::label;
use crate::lesson::story;
use crate::raft::ReplicaSet;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct ElectionProps {
    pub is_still: bool,
    pub on_back: Callback<()>,
    /// It receives the URL of the run.
    pub on_sandbox: Callback<Option<String>>,
}

#[component]
pub fn ElectionByHand(ElectionProps { is_still, on_back, on_sandbox }: &ElectionProps) -> Html {
    let (election, render, heading) = (use_mut_ref(Election::default), use_force_update(), use_node_ref());
    let on_select = {
        let (election, render) = (election.clone(), render.clone());
        Callback::from(move |node| {
            election.borrow_mut().time_out(node);
            render.force_update();
        })
    };
    let on_message = {
        let election = election.clone();
        Callback::from(move |message| {
            election.borrow_mut().deliver(message);
            render.force_update();
        })
    };
    let election = election.borrow();
    let ((text, invitation), callout, link) = (election.caption(), election.callout(), election.link());
    let speaker: ReplicaSet = callout.iter().map(|callout| callout.node).collect();
    let (next, has_winner) = (election.next_message(), election.winner().is_some());
    // The button that had the focus is gone at the start, and when a node wins.
    use_effect_with((heading.clone(), has_winner), |(heading, _)| {
        heading.cast::<web_sys::HtmlElement>().and_then(|heading| heading.focus().ok());
    });
    html! {
        <>
            <section class="welcome-text by-hand">
                <h1 ref={heading} tabindex="-1">{ label!("welcome-election") }</h1>
                <p role="status">{ text }{ " " }<b>{ invitation }</b></p>
                if has_winner {
                    <a class="button primary" href={address::of_lesson(story::TOUR)}>{ label!("tour-title") }</a>
                    <button class="button" type="button" onclick={on_sandbox.reform(move |_| Some(link.clone()))}>{ label!("tour-sandbox") }</button>
                } else if let Some(message) = next {
                    <button class="button primary" type="button" onclick={on_message.reform(move |_| message)}>{ label!("election-deliver") }</button>
                }
                <button class="text-button" type="button" onclick={on_back.reform(|_| ())}>{ label!("navigation-back") }</button>
            </section>
            <div class="demo">
                <Ring picture={election.picture()} referenced={speaker} at_us={election.session.playhead_us()} is_still={*is_still} {on_select} {on_message} />
            </div>
            <div class="demo-caption">
                { callout.as_ref().map(block) }
                <p class="spoken" aria-live="polite">{ callout.as_ref().map(|callout| callout.quotation()) }</p>
            </div>
        </>
    }
}
