//! An [`Offer`] is an action that the user can take on the selected node, message or client, such as *Crash*. It is
//! drawn as a button in the inspector or in a [`Menu`].

use super::effect::Effect;
use crate::app::stage::cluster::model::actions::Selected;
use crate::lesson::challenge::Tool;

#[derive(Clone, Debug)]
pub struct Offer<E = Effect> {
    pub text: String,
    /// The letter that selects it while the inspector has the focus.
    pub shortcut_key: Option<char>,
    pub effect: E,
}

impl<E> Offer<E> {
    pub const fn with_key(text: String, shortcut_key: char, effect: E) -> Self {
        Self { text, shortcut_key: Some(shortcut_key), effect }
    }

    pub fn map<F>(self, convert: impl FnOnce(E) -> F) -> Offer<F> {
        Offer { text: self.text, shortcut_key: self.shortcut_key, effect: convert(self.effect) }
    }
}

impl Offer {
    pub const fn new(text: String, effect: Effect) -> Self {
        Self { text, shortcut_key: None, effect }
    }

    /// The kind of action, as a [challenge](crate::lesson::challenge::Challenge) lists it among its allowed tools.
    pub fn tool(&self) -> Option<Tool> {
        let Effect::Perform(actions) = &self.effect else { return None };
        actions.iter().find_map(|&action| Tool::of(action))
    }
}

/// The actions of a subject, offered beside it in the cluster view.
#[derive(Clone, Debug)]
pub struct Menu {
    pub subject: Selected,
    pub offers: Vec<Offer>,
    /// The text to show if there are no actions.
    pub empty_note: String,
}
