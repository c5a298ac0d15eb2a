//! The form for a new assignment, and the lecturer's earlier assignments.

use super::links::link;
use crate::app::common::ui::address;
use crate::app::common::ui::browser::{self, Browser};
use crate::app::common::ui::number_field::typed;
use crate::app::places::assignments::model::assignment::{Assignment, challenge_key};
use crate::app::places::assignments::model::route::{Route, TITLE_MAX, heading, remembered};
use crate::app::places::lessons::ui::list::All;
use crate::app::places::practice::model::{name, question};
use crate::label;
use crate::lesson::unit::Unit;
use crate::practice::Kind;
use gloo_utils::window;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct CreateProps {
    pub units: All,
    pub language: &'static str,
}

pub enum Msg {
    Title(String),
    Count(Kind, String),
    /// Adds or removes the challenge with this key.
    Toggle(u32),
    Submit,
}

pub struct Create {
    title: String,
    counts: [String; 5],
    challenges: Vec<u32>,
    shows_error: bool,
}

impl Component for Create {
    type Message = Msg;
    type Properties = CreateProps;

    fn create(_: &Context<Self>) -> Self {
        Self {
            title: String::new(),
            counts: Kind::ALL.map(|_| "2".to_owned()),
            challenges: Vec::new(),
            shows_error: false,
        }
    }

    fn update(&mut self, _: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Title(text) => self.title = text,
            Msg::Count(kind, text) => self.counts[kind as usize] = text,
            Msg::Toggle(key) if self.challenges.contains(&key) => self.challenges.retain(|&it| it != key),
            Msg::Toggle(key) => self.challenges.push(key),
            Msg::Submit => match Assignment::new(&self.counts, &self.challenges, browser::fresh_seed()) {
                Ok(assignment) => {
                    let route = Route::Collect(assignment, self.title.trim().to_owned());
                    let _ = window().location().assign(&address::of_assignment(&route));
                }
                Err(_) => self.shows_error = true,
            },
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let on = ctx.link().callback(|msg| msg);
        let onsubmit = on.reform(|event: SubmitEvent| {
            event.prevent_default();
            Msg::Submit
        });
        let count = |kind: Kind| {
            html! {
                <label class="number">
                    <span>{ name(kind) }<small>{ question(kind) }</small></span>
                    <input type="text" inputmode="numeric" value={self.counts[kind as usize].clone()}
                        oninput={on.reform(move |event| Msg::Count(kind, typed(&event)))} />
                </label>
            }
        };
        let challenge = |unit: &Unit| {
            let key = challenge_key(&unit.lesson.name);
            html! {
                <label>
                    <input type="checkbox" checked={self.challenges.contains(&key)} onchange={on.reform(move |_| Msg::Toggle(key))} />
                    <span>{ unit.words.title.clone() }<small>{ unit.notes.challenge.asks.clone() }</small></span>
                </label>
            }
        };
        let earlier = remembered(&Browser);
        let item = |(assignment, title): (Assignment, String)| {
            html! { <li>{ link(heading(&assignment, &title), &Route::Collect(assignment, title)) }<small>{ assignment.summary() }</small></li> }
        };
        html! {
            <main class="assignment">
                <h1 tabindex="-1">{ label!("assignment-create") }</h1>
                <p>{ label!("assignment-intro") }</p>
                <p class="note">{ label!("assignment-not-secure") }</p>
                <form {onsubmit}>
                    <label class="field">
                        { label!("assignment-title") }
                        <input type="text" maxlength={TITLE_MAX.to_string()} value={self.title.clone()}
                            oninput={on.reform(|event| Msg::Title(typed(&event)))} />
                    </label>
                    <fieldset><legend>{ label!("practice-count") }</legend>{ for Kind::ALL.map(count) }</fieldset>
                    <details class="assignment-challenges">
                        <summary>{ format!("{} ({})", label!("assignment-challenges"), self.challenges.len()) }</summary>
                        { for ctx.props().units.iter().filter(|unit| unit.challenge.is_some()).map(challenge) }
                    </details>
                    if let Some(error) = Assignment::new(&self.counts, &self.challenges, 0).err().filter(|_| self.shows_error) {
                        <p class="wrong" role="alert">{ error }</p>
                    }
                    <p class="do"><button type="submit" class="button primary">{ label!("assignment-create-link") }</button></p>
                </form>
                if !earlier.is_empty() {
                    <h2>{ label!("assignment-earlier") }</h2>
                    <ul>{ for earlier.into_iter().map(item) }</ul>
                }
            </main>
        }
    }
}
