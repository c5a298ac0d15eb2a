//! A situation of one's own: a log, a term and a vote for each node, typed as text.

use super::number::typed;
use super::{Tells, back};
use raftwerk::page::situation::{Line, Part, situation};
use raftwerk::scenario::Record;
use raftwerk::view::say::{labels, language};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct SituationProps {
    /// The cluster that is there, from its start.
    pub base: Record,
    /// What is typed at first.
    pub first: Vec<Line>,
    /// The names of the nodes.
    pub names: Rc<[String]>,
    /// The run that would begin, to be shown on the stage.
    pub on_preview: Callback<Record>,
    pub on_start: Callback<Record>,
    pub on: Callback<Tells>,
}

#[component]
pub fn Situation(props: &SituationProps) -> Html {
    let SituationProps { base, first, names, on_preview, on_start, on } = props;
    let lines = use_state_eq(|| first.clone());
    let made = use_memo((*lines).clone(), |lines| situation(base, lines).map(|session| session.record()));
    // The stage shows the last situation that can be.
    use_effect_with(made.clone(), {
        let on_preview = on_preview.clone();
        move |made| made.iter().for_each(|record| on_preview.emit(record.clone()))
    });
    let words = &labels().panels;
    let submit = {
        let (made, on_start) = (made.clone(), on_start.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            made.iter().for_each(|record| on_start.emit(record.clone()));
        })
    };
    let change = |place: usize, put: fn(&mut Line, String)| {
        let lines = lines.clone();
        Callback::from(move |text: String| {
            let mut next = (*lines).clone();
            put(&mut next[place], text);
            lines.set(next);
        })
    };
    let node = |(place, line): (usize, &Line)| {
        let error = made.as_ref().as_ref().err().filter(|it| it.path.starts_with(&format!("starts[{place}]")));
        let is_wrong = |field: &str| error.is_some_and(|it| it.path.ends_with(field)).to_string();
        let [log, term, vote, part] = words.situation_fields;
        let input = |label: &'static str, field: &str, text: &str, put: fn(&mut Line, String)| {
            html! {
                <label>
                    <span>{ label }</span>
                    <input type="text" inputmode={if field == "log" { "text" } else { "numeric" }} autocomplete="off" value={text.to_owned()} aria-invalid={is_wrong(field)}
                        oninput={change(place, put).reform(|event: InputEvent| typed(&event))} />
                </label>
            }
        };
        let choose = change(place, |line, text| line.part = Part::ALL[text.parse::<usize>().unwrap_or(0).min(3)])
            .reform(|event: Event| event.target_unchecked_into::<web_sys::HtmlSelectElement>().value());
        let option = |(at, says): (usize, &'static str)| {
            html! { <option value={at.to_string()} selected={line.part == Part::ALL[at]}>{ says }</option> }
        };
        html! {
            <fieldset class="node-form">
                <legend>{ names[place].clone() }</legend>
                { input(log, "log", &line.log, |line, text| line.log = text) }
                { input(term, "epoch", &line.term, |line, text| line.term = text) }
                { input(vote, "voted", &line.vote, |line, text| line.vote = text) }
                <label>
                    <span>{ part }</span>
                    <select onchange={choose}>{ for words.parts.into_iter().enumerate().map(option) }</select>
                </label>
                if let Some(error) = error {
                    <p class="wrong" role="alert">{ language().wrong_input(error) }</p>
                }
            </fieldset>
        }
    };
    html! {
        <form aria-label={words.situation} onsubmit={submit}>
            { back(on) }
            <h1 class="headline" tabindex="-1">{ words.situation }</h1>
            <p class="says">{ words.situation_note }</p>
            <p class="do"><button class="solid" type="submit" disabled={made.is_err()}>{ words.start_here }</button></p>
            { for lines.iter().enumerate().map(node) }
        </form>
    }
}
