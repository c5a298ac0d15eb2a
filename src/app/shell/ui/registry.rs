//! The panels of the sidebar. The menu lists them in this order.

use super::panel::PanelEntry;
use crate::app::{
    branches, details, import_logs, membership, menu, network, new_cluster, safety, saved_runs, share, state_editor,
    statistics, walkthrough, what_if,
};
const SETUP: &str = "menu-setup";
const ANALYSIS: &str = "menu-analysis";

pub static PANELS: &[PanelEntry] = &[
    PanelEntry { id: "new_cluster", menu: Some((SETUP, "page-new-cluster")), view: new_cluster::ui::form::panel },
    PanelEntry { id: "state_editor", menu: Some((SETUP, "panel-custom-initial-state")), view: state_editor::ui::panel },
    PanelEntry { id: "network", menu: Some((SETUP, "panel-network-and-clients")), view: network::ui::form::panel },
    PanelEntry { id: "membership", menu: Some((SETUP, "members")), view: membership::ui::panel },
    PanelEntry { id: "walkthrough", menu: Some((SETUP, "walkthrough")), view: walkthrough::ui::editor::panel },
    PanelEntry { id: "import_logs", menu: Some((SETUP, "trace-open")), view: import_logs::ui::sidebar::panel },
    PanelEntry { id: "safety", menu: Some((ANALYSIS, "panel-safety")), view: safety::ui::panel },
    PanelEntry { id: "what_if", menu: Some((ANALYSIS, "what-if")), view: what_if::ui::screen::screen },
    PanelEntry { id: "branches", menu: Some((ANALYSIS, "panel-branches")), view: branches::ui::list::panel },
    PanelEntry { id: "saved_runs", menu: None, view: saved_runs::ui::list::panel },
    PanelEntry { id: "statistics", menu: None, view: statistics::ui::panel },
    PanelEntry { id: "details", menu: None, view: details::ui::panel },
    PanelEntry { id: "share", menu: None, view: share::ui::form::panel },
    PanelEntry { id: "menu", menu: None, view: |context| menu::ui::panel(context, PANELS) },
];
