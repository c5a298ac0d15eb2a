//! The URL parameters that restore the view and the selection. Values that make no sense are ignored.

use crate::app::Page;
use crate::app::common::view::wording;
use crate::app::panels::details::model::details;
use crate::app::panels::sequence::view::geometry::Spacing;
use crate::app::stage::cluster::model::actions::Chosen;
use crate::app::stage::run::model::look::{LookMsg, Panel, Tab};
use crate::app::stage::run::model::panes::Pane;
use crate::cause::Topic;
use crate::raft::ReplicaId;
use crate::session::Session;
use crate::sim::client_id;

pub const PARAMETERS: [&str; 6] = ["view", "tab", "list", "spacing", "select", "step"];

const TABS: [(Pane, &str); 8] = [
    (Pane::State, "state"),
    (Pane::Sequence, "sequence"),
    (Pane::Rules, "rules"),
    (Pane::AllRules, "all-rules"),
    (Pane::Election, "election"),
    (Pane::Entries, "entries"),
    (Pane::Executor, "executor"),
    (Pane::Modes, "modes"),
];
const DETAILS: &str = "-details";

fn write(session: &Session, chosen: Chosen) -> String {
    let words = wording::words(session);
    match chosen {
        Chosen::Node(id) => format!("node-{id}"),
        Chosen::Message((from, to, number, false)) => format!("message-{from}-{to}-{number}"),
        Chosen::Message((from, to, number, true)) => format!("duplicate-{from}-{to}-{number}"),
        Chosen::Entry(offset) => format!("entry-{}", words.number(offset)),
        Chosen::EntryOn(id, offset) => format!("entry-{}-on-{id}", words.number(offset)),
        Chosen::Link(from, to) => format!("link-{from}-{to}"),
        Chosen::Client(client) => format!("client-{}", client + 1),
        Chosen::Water => "partition".to_owned(),
    }
}

fn read(session: &Session, text: &str) -> Option<Chosen> {
    let sim = session.sim();
    let node = |text: &str| sim.ids().find(|id| id.to_string() == text);
    let clients = || (0..).take(sim.clients().len().max(1));
    let end = |text: &str| -> Option<ReplicaId> {
        node(text).or_else(|| clients().map(client_id).find(|id| id.to_string() == text))
    };
    let offset = |text: &str| u64::from(text.parse::<u32>().ok()?).checked_sub(wording::words(session).first);
    let chosen = match *text.split('-').collect::<Vec<_>>() {
        ["node", id] => Chosen::Node(node(id)?),
        [kind @ ("message" | "duplicate"), from, to, number] => {
            Chosen::Message((end(from)?, end(to)?, number.parse().ok()?, kind == "duplicate"))
        }
        ["entry", index] => Chosen::Entry(offset(index)?),
        ["entry", index, "on", id] => Chosen::EntryOn(node(id)?, offset(index)?),
        ["link", from, to] => Chosen::Link(end(from)?, end(to)?),
        ["client", number] => Chosen::Client(clients().find(|client| (client + 1).to_string() == number)?),
        ["partition"] => Chosen::Water,
        _ => return None,
    };
    details(session, chosen).map(|_| chosen)
}

/// The page's own parameters that have an unknown value or lack the parameter that they belong to, as `name=value`.
/// Other parameters may belong to the host.
pub(crate) fn ignored_parameters(parameter: impl Fn(&str) -> Option<String>) -> Vec<String> {
    let has_effect = |name: &str, value: &str| match name {
        "view" => matches!(value, "simple" | "protocol"),
        "tab" => TABS.iter().any(|&(_, tab)| tab == value),
        "list" => value == "history",
        "spacing" => value == "time",
        "why" => value
            .rsplit_once('-')
            .is_some_and(|(topic, step)| Topic::named(topic).is_some() && step.parse::<u64>().is_ok()),
        "step" => value.parse::<usize>().is_ok(),
        "seed" => parameter("practice").is_some(),
        "answers" => value == "off" && parameter("lesson").is_some(),
        _ => parameter("lesson").is_some(),
    };
    let names = ["view", "tab", "list", "spacing", "why", "step", "seed", "answers", "chapter", "variant"];
    let given = names.into_iter().filter_map(|name| Some((name, parameter(name)?)));
    given.filter(|(name, value)| !has_effect(name, value)).map(|(name, value)| format!("{name}={value}")).collect()
}

impl Page {
    /// The parameters of the view that differ from their defaults, without the selection.
    #[must_use]
    pub fn view_parameters(&self) -> Vec<(&'static str, &'static str)> {
        let all = [
            Some(("view", "protocol")),
            TABS.iter().find(|(pane, _)| *pane == self.protocol.pane).map(|&(_, name)| ("tab", name)),
            (self.look.tab == Tab::Events).then_some(("list", "history")),
            (self.protocol.spacing == Spacing::ByTime).then_some(("spacing", "time")),
        ];
        all.into_iter().flatten().filter(|_| self.look.is_close).collect()
    }

    /// `address` with the query that restores the current view and selection.
    #[must_use]
    pub fn address_of_view(&self, address: &str) -> String {
        let mut pairs: Vec<String> =
            self.view_parameters().iter().map(|(name, value)| format!("{name}={value}")).collect();
        if let Some((session, (chosen, has_details))) = self.session().zip(self.protocol.selection) {
            pairs.push(format!("select={}{}", write(session, chosen), if has_details { DETAILS } else { "" }));
        }
        pairs.extend(self.why_parameter().map(|value| format!("why={value}")));
        if pairs.is_empty() { address.to_owned() } else { format!("{address}?{}", pairs.join("&")) }
    }

    /// Applies the parameters of the URL. A shared run that names no view was shared from the simple view, so it
    /// overrides the stored preference.
    pub fn restore_view(&mut self, is_shared_run: bool, parameter: impl Fn(&str) -> Option<String>) {
        let is = |name: &str, value: &str| parameter(name).is_some_and(|given| given == value);
        self.look.is_close = is("view", "protocol") || self.look.is_close && !is("view", "simple") && !is_shared_run;
        self.look.tab = if is("list", "history") { Tab::Events } else { Tab::Next };
        self.protocol.pane = TABS.iter().find(|(_, name)| is("tab", name)).map(|&(pane, _)| pane).unwrap_or_default();
        self.protocol.spacing = if is("spacing", "time") { Spacing::ByTime } else { Spacing::ByEvent };
        self.protocol.requested = parameter("select");
        self.why.requested = parameter("why");
        self.go_to_walkthrough_step(parameter("step").and_then(|step| step.parse().ok()).unwrap_or(1));
        self.project();
    }

    /// The current view as a walkthrough stores it: `simple`, `protocol`, or the name of a tab.
    pub(crate) fn view_name(&self) -> &'static str {
        self.view_parameters()
            .into_iter()
            .rfind(|(name, _)| ["view", "tab"].contains(name))
            .map_or("simple", |(_, value)| value)
    }

    /// Shows the view with this name, if there is one.
    pub(crate) fn show_view(&mut self, name: &str) {
        match TABS
            .iter()
            .find(|(_, tab)| *tab == name)
            .map(|&(pane, _)| pane)
            .or((name == "protocol").then_some(Pane::State))
        {
            Some(pane) => (self.look.is_close, self.protocol.pane) = (true, pane),
            None => self.look.is_close &= name != "simple",
        }
    }

    /// Applies the link's selection as soon as its run is open.
    pub(crate) fn restore_selection(&mut self) {
        let Some(session) = self.runs.session() else { return };
        let Some(text) = self.protocol.requested.take() else { return };
        match read(session, text.trim_end_matches(DETAILS)) {
            Some(chosen) if text.ends_with(DETAILS) => self.look.update(LookMsg::Show(Panel::Details(chosen))),
            chosen => self.look.chosen = chosen,
        }
    }
}
