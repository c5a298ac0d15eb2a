//! Beside the stage while it shows what a real cluster has printed: what happens, in which line, and where it went wrong.

use super::number::typed;
use super::{Tells, back};
use raftwerk::page::traced::{TraceMsg, Traced};
use raftwerk::text::Sentence;
use raftwerk::trace::{Fault, Format, ReadError, Replay};
use raftwerk::view::narration::Narration;
use raftwerk::view::say::{labels, language};
use raftwerk::view::traced::plain;
use yew::prelude::*;

/// How many faults are listed.
const FAULTS: usize = 50;

/// Says which logs can be opened, and opens one.
pub fn before_trace(on_choose: &Callback<()>, on_example: &Callback<()>, on: &Callback<Tells>) -> Html {
    let words = &labels().trace;
    html! {
        <section aria-label={words.open}>
            { back(on) }
            <h1 class="headline" tabindex="-1">{ words.open }</h1>
            <p class="says">{ words.about }</p>
            <ul class="needs">{ for words.kinds.iter().map(|kind| html! { <li>{ *kind }</li> }) }</ul>
            <p class="do">
                <button class="solid" type="button" onclick={on_choose.reform(|_: MouseEvent| ())}>{ words.choose }</button>
                <button class="quiet" type="button" onclick={on_example.reform(|_: MouseEvent| ())}>{ words.example }</button>
            </p>
        </section>
    }
}

fn press(on: &Callback<TraceMsg>, msg: TraceMsg) -> Callback<MouseEvent> {
    on.reform(move |_| msg.clone())
}

/// What happens at this moment, and what can be done.
fn moment(traced: &Traced, replay: &Replay, narration: &Narration, on: &Callback<TraceMsg>) -> Html {
    let words = &labels().trace;
    let says = |sentence: &Sentence| plain(&replay.trace, sentence);
    let line = replay.last().map(|event| event.line);
    let fault = |fault: &Fault| {
        let wrong = says(&language().wrong(fault));
        html! {
            <li>
                <button class="quiet" type="button" onclick={press(on, TraceMsg::Go(fault.event + 1))}>{ language().line(fault.line) }</button>
                <p>{ wrong }{ " " }<span class="source">{ language().rule_broken(fault.wrong) }</span></p>
            </li>
        }
    };
    let events = traced.found();
    let found = |(event, line): (usize, u32)| {
        html! {
            <li>
                <button class="quiet" type="button" onclick={press(on, TraceMsg::Go(event + 1))}>{ language().line(line) }</button>
                <p class="raw">{ traced.line(line) }</p>
            </li>
        }
    };
    html! {
        <>
            <h1 class="headline" tabindex="-1" aria-live="polite">{ says(&narration.headline) }</h1>
            <p class="says">{ says(&narration.brief) }</p>
            if let Some(line) = line {
                <p class="raw"><span>{ language().line(line) }</span><code>{ traced.line(line) }</code></p>
            }
            <p class="do">
                <button class="solid" type="button" onclick={press(on, TraceMsg::TakeOver)}>{ words.take_over }</button>
                <button class="quiet" type="button" onclick={press(on, TraceMsg::Close)}>{ labels().back_to_run }</button>
            </p>
            <h2>{ words.wrong }</h2>
            if replay.faults.is_empty() {
                <p class="note">{ words.nothing }</p>
            } else {
                <ol class="needs">{ for replay.faults.iter().take(FAULTS).map(fault) }</ol>
                if let Some(more) = replay.faults.len().checked_sub(FAULTS + 1) {
                    <p class="note">{ format!("{} {}", more + 1, labels().panels.more) }</p>
                }
            }
            <p class="note">{ language().understood(&replay.trace) }</p>
            <label class="field">{ labels().panels.search }<input type="search" value={traced.wanted.clone()} oninput={on.reform(|event| TraceMsg::Find(typed(&event)))} /></label>
            <ul class="needs">{ for events.iter().copied().map(found) }</ul>
            if events.is_empty() && !traced.wanted.is_empty() {
                <p class="note" role="status">{ labels().panels.none_found }</p>
            }
            <ul class="unread">
                { for replay.trace.unread.1.iter().filter(|it| !it.why.is_empty()).map(|it| html! { <li class="note">{ format!("{}: {}", language().line(it.line), it.why) }</li> }) }
            </ul>
        </>
    }
}

/// `notice` is what there is to say besides.
pub fn traced(traced: &Traced, narration: &Narration, notice: Html, on: &Callback<TraceMsg>) -> Html {
    let words = &labels().trace;
    let (label, help) = words.patterns;
    let is_text = traced.read.as_ref().map_or(true, |replay| replay.trace.format == Format::Pattern);
    let explain = on.reform(|event: InputEvent| {
        TraceMsg::Patterns(event.target_unchecked_into::<web_sys::HtmlTextAreaElement>().value())
    });
    html! {
        <section class="words" aria-label={words.title}>
            <p class="title">{ words.title }</p>
            if is_text {
                <div class="field">
                    <pre class="raw">{ traced.sample() }</pre>
                    <label>{ label }<textarea rows="4" spellcheck="false" value={traced.patterns.clone()} oninput={explain} /></label>
                    <p class="note">{ help }</p>
                </div>
            }
            {
                match &traced.read {
                    Ok(replay) => moment(traced, replay, narration, on),
                    Err(error) => html! {
                        <>
                            <h1 class="headline" tabindex="-1">{ words.unknown }</h1>
                            if *error != ReadError::Nothing {
                                <p class="note" role="status">{ error.to_string() }</p>
                            }
                            <p class="do"><button class="quiet" type="button" onclick={press(on, TraceMsg::Close)}>{ labels().back_to_run }</button></p>
                        </>
                    },
                }
            }
            { notice }
        </section>
    }
}
