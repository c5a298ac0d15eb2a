//! The context menu of a *subject*: a selected node, message, client or partition. It is [kept for
//! compatibility](super); the page shows the same description and actions in the inspector.

use crate::app::stage::cluster::model::actions::{ClusterAction, Selected};
use crate::app::stage::cluster::model::description::{Description, describe};
use crate::app::stage::run::model::offer::Offer;
use crate::app::stage::run::model::possible_actions::possible_actions;
use crate::label;
use crate::session::Session;
use crate::text::Sentence;

/// A row of a menu.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// The row's label.
    pub text: String,
    /// The key that triggers the row.
    pub letter: char,
    /// The row's action; `None` for the row that opens the inspector.
    pub act: Option<ClusterAction>,
}

/// The menu of a subject: the reason for its state, followed by its actions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Menu {
    /// The accessible name of the subject.
    pub name: String,
    /// The reason for the subject's current state.
    pub reason: Sentence,
    /// The actions on the subject.
    pub rows: Vec<Row>,
}

/// The menu of a subject; `None` if the subject no longer exists.
#[must_use]
pub fn menu(session: &Session, selected: Selected) -> Option<Menu> {
    let Description { name, reason } = describe(session, selected)?;
    // An action without a shortcut key gets no row.
    let offer_to_row = |Offer { text, shortcut_key: key, effect }| Some(Row { text, letter: key?, act: Some(effect) });
    let details_row =
        (selected != Selected::PARTITION).then(|| Row { text: label!("action-all-details"), letter: 'A', act: None });
    // `ClusterAction` cannot name a client and always acts on the first, so every client gets that one's actions.
    let subject = if let Selected::Client(_) = selected { Selected::Client(0) } else { selected };
    let rows = possible_actions(session, subject).into_iter().filter_map(offer_to_row).chain(details_row).collect();
    Some(Menu { name, reason, rows })
}
