//! The side panels, by the id that `PageMsg::ShowPanel` takes.

use crate::app::panels::{
    analysis, branches, details, disks, membership, network, new_cluster, share, state_editor, walkthrough, why,
};
use crate::app::stage::run::ui::PanelEntry;
use crate::app::stage::saved_runs;

pub static PANELS: &[PanelEntry] = &[
    PanelEntry { id: "new_cluster", view: new_cluster::ui::form::panel },
    PanelEntry { id: "state_editor", view: state_editor::ui::panel },
    PanelEntry { id: "network", view: network::ui::form::panel },
    PanelEntry { id: "disks", view: disks::ui::panel },
    PanelEntry { id: "membership", view: membership::ui::panel },
    PanelEntry { id: "walkthrough", view: walkthrough::ui::editor::panel },
    PanelEntry { id: "branches", view: branches::ui::list::panel },
    PanelEntry { id: "saved_runs", view: saved_runs::ui::list::panel },
    PanelEntry { id: "safety", view: analysis::ui::panel::panel },
    PanelEntry { id: "statistics", view: analysis::ui::panel::panel },
    PanelEntry { id: "details", view: details::ui::panel::panel },
    PanelEntry { id: why::model::state::NAME, view: why::ui::panel },
    PanelEntry { id: "share", view: share::ui::form::panel },
];
