//! Writes and reads the URL parameters that restore the view and the selection, such as `view=protocol&select=node-2`.
//! Values that make no sense are ignored.
//!
//! The protocol view has two sets of tabs. The URL's `tab` chooses the pane (`ProtocolView::pane`), and its `list`
//! chooses between past and upcoming events (`ViewState::tab`).

use crate::app::common::model::route::TASKS;
use crate::app::common::view::message_filter::Spacing;
use crate::app::panels::inspector::model::details::details;
use crate::app::panels::why::model::parse_question;
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::passage::BeatParameter;
use crate::app::stage::run::model::protocol_view::{PANE_NAMES, ProtocolView};
use crate::app::stage::run::model::view_state::Tools;
use crate::app::stage::run::model::view_state::{Overlay, Tab, ViewMsg, ViewState};
use crate::raft::ReplicaId;
use crate::report::wording;
use crate::session::Session;
use crate::sim::client_id;

/// Ends the value of `select` if the inspector's details are unfolded.
const DETAILS_SUFFIX: &str = "-details";

fn format_selection(session: &Session, selected: Selected) -> String {
    let terminology = wording::words(session);
    match selected {
        Selected::Node(id) => format!("node-{id}"),
        Selected::Message((from, to, number, false)) => format!("message-{from}-{to}-{number}"),
        Selected::Message((from, to, number, true)) => format!("duplicate-{from}-{to}-{number}"),
        Selected::Entry(offset) => format!("entry-{}", terminology.number(offset)),
        Selected::EntryOn(id, offset) => format!("entry-{}-on-{id}", terminology.number(offset)),
        Selected::Link(from, to) => format!("link-{from}-{to}"),
        Selected::Client(client) => format!("client-{}", client + 1),
        Selected::Partition => "partition".to_owned(),
    }
}

fn parse_selection(session: &Session, text: &str) -> Option<Selected> {
    let sim = session.sim();
    let parse_node = |text: &str| sim.ids().find(|id| id.to_string() == text);
    // The first client is accepted even before the run has one.
    let client_indexes = || (0..).take(sim.clients().len().max(1));
    let parse_node_or_client = |text: &str| -> Option<ReplicaId> {
        parse_node(text).or_else(|| client_indexes().map(client_id).find(|id| id.to_string() == text))
    };
    // A URL numbers entries as the protocol does: from 1 in Raft, and from 0 in KRaft.
    let parse_offset = |text: &str| u64::from(text.parse::<u32>().ok()?).checked_sub(wording::words(session).first);
    let selected = match *text.split('-').collect::<Vec<_>>() {
        ["node", id] => Selected::Node(parse_node(id)?),
        [kind @ ("message" | "duplicate"), from, to, number] => Selected::Message((
            parse_node_or_client(from)?,
            parse_node_or_client(to)?,
            number.parse().ok()?,
            kind == "duplicate",
        )),
        ["entry", index] => Selected::Entry(parse_offset(index)?),
        ["entry", index, "on", id] => Selected::EntryOn(parse_node(id)?, parse_offset(index)?),
        ["link", from, to] => Selected::Link(parse_node_or_client(from)?, parse_node_or_client(to)?),
        ["client", number] => Selected::Client(client_indexes().find(|client| (client + 1).to_string() == number)?),
        ["partition"] => Selected::Partition,
        _ => return None,
    };
    // Something that does not exist in this run has no details.
    details(session, selected).map(|_| selected)
}

/// Lists, as `name=value`, the parameters that have no effect: their value is unknown, or they need another parameter
/// that is missing. Unknown names are not listed, because they may belong to the hosting site.
pub(crate) fn ignored_parameters(read_parameter: impl Fn(&str) -> Option<String>) -> Vec<String> {
    let has_effect = |name: &str, value: &str| match name {
        "view" => matches!(value, "simple" | "protocol"),
        "tab" => PANE_NAMES.iter().any(|&(_, tab)| tab == value),
        "list" => value == "history",
        "spacing" => value == "time",
        "why" => parse_question(value).is_some(),
        "step" => value.parse::<u64>().is_ok(),
        // A valid value has become part of the question in the fragment.
        "until" => false,
        "beat" => BeatParameter::parse(value).is_some(),
        "seed" => read_parameter("practice").is_some(),
        "answers" => value == "off" && read_parameter("lesson").is_some(),
        // `chapter` and `variant`.
        _ => read_parameter("lesson").is_some(),
    };
    let names =
        ["view", "tab", "list", "spacing", "why", "step", "until", "beat", "seed", "answers", "chapter", "variant"];
    let present_parameters = names.into_iter().filter_map(|name| Some((name, read_parameter(name)?)));
    present_parameters
        .filter(|(name, value)| !has_effect(name, value))
        .map(|(name, value)| format!("{name}={value}"))
        .collect()
}

/// The parameters of the view that differ from their defaults, without the selection.
pub fn view_parameters(run: RunContext<'_>) -> Vec<(&'static str, &'static str)> {
    let parameters = [
        Some(("view", "protocol")),
        PANE_NAMES.iter().find(|(pane, _)| *pane == run.protocol_view.pane).map(|&(_, name)| ("tab", name)),
        (run.view_state.tab == Tab::Events).then_some(("list", "history")),
        (run.protocol_view.spacing == Spacing::ByTime).then_some(("spacing", "time")),
    ];
    let is_protocol_view = run.view_state.is_protocol_view;
    if is_protocol_view { parameters.into_iter().flatten().collect() } else { Vec::new() }
}

/// The current view as a walkthrough stores it: `simple`, `protocol`, or the name of a tab.
pub fn view_name(run: RunContext<'_>) -> &'static str {
    view_parameters(run)
        .into_iter()
        .rfind(|(name, _)| ["view", "tab"].contains(name))
        .map_or("simple", |(_, value)| value)
}

/// The value of the parameter `select`.
pub fn selection_parameter(run: RunContext<'_>) -> Option<String> {
    let (selected, has_details) = run.protocol_view.selection?;
    Some(format!("{}{}", format_selection(run.session?, selected), if has_details { DETAILS_SUFFIX } else { "" }))
}

/// Selects the subject that a value of `select` names.
pub fn restore_selection(view_state: &mut ViewState, session: &Session, text: &str) {
    match parse_selection(session, text.trim_end_matches(DETAILS_SUFFIX)) {
        Some(selected) if text.ends_with(DETAILS_SUFFIX) => view_state.toggle(Overlay::Details(selected)),
        selected => view_state.update(ViewMsg::Select(selected)),
    }
}

/// Applies the URL's parameters to the view. A shared run that names no view was shared from the simple view, so it
/// overrides the stored preference.
pub fn restore_view(
    view_state: &mut ViewState,
    protocol_view: &mut ProtocolView,
    is_shared_run: bool,
    read_parameter: impl Fn(&str) -> Option<String>,
) {
    let has_value = |name: &str, value: &str| read_parameter(name).is_some_and(|actual_value| actual_value == value);
    let was_protocol_view = view_state.is_protocol_view;
    view_state.is_protocol_view =
        has_value("view", "protocol") || was_protocol_view && !has_value("view", "simple") && !is_shared_run;
    if is_shared_run {
        view_state.tools = if has_value("view", "simple") { Tools::Requested } else { Tools::Hidden };
    }
    view_state.tab = if has_value("list", "history") { Tab::Events } else { Tab::Next };
    protocol_view.pane =
        PANE_NAMES.iter().find(|(_, name)| has_value("tab", name)).map(|&(pane, _)| pane).unwrap_or_default();
    protocol_view.has_opened_by_itself = false;
    protocol_view.spacing = if has_value("spacing", "time") { Spacing::ByTime } else { Spacing::ByEvent };
    protocol_view.requested_selection = read_parameter("select");
    protocol_view.requested_task_node = read_parameter(TASKS);
}
