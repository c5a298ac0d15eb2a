//! What our own binaries, the course and the tests need beyond the public modules. It can change in any release.
//!
//! Only the items in use are listed, so that the compiler still finds unused code in the private modules.

pub use raftwerk_core::{
    cause, decision, experiment, explain, lesson, milestone, moves, outcome, practice, requests, setup,
};

pub mod document {
    pub use crate::document::content;
}

pub mod text {
    pub use crate::text::*;
}

/// For the command, the npm package and the course.
pub mod report {
    pub use crate::report::changes::last_notable_change;
    pub use crate::report::codes::code_and_args;
    pub use crate::report::costs::costs;
    pub use crate::report::export;
    pub use crate::report::fields;
    pub use crate::report::logs::citation::Citation;
    pub use crate::report::logs::ending::{LastEvent, NodeEnding};
    pub use crate::report::logs::findings::Finding;
    pub use crate::report::logs::hints::HintRow;
    pub use crate::report::logs::report::summary as log_summary;
    pub use crate::report::logs::report::{CitedInterval, ElectionRow, SectionReport, report as log_report};
    pub use crate::report::mermaid_limit::{MERMAID_MAX, last_fitting_end, mermaid_length};
    pub use crate::report::narration::advice::advice;
    pub use crate::report::narration::defeat::{describe_defeat, foregone_defeat};
    pub use crate::report::narration::headline::headline;
    pub use crate::report::narration::last_event::describe_last_event;
    pub use crate::report::narration::line::{Viewing, line};
    pub use crate::report::narration::summary::narration;
    pub use crate::report::needs::action_explanations;
    pub use crate::report::outcomes::forecasts::{Forecast, Outlook, election_forecasts, entry_forecasts, outlooks};
    pub use crate::report::outcomes::report::outcomes;
    pub use crate::report::pending::pending;
    pub use crate::report::state_table::history::report as history;
    pub use crate::report::state_table::problems::finding;
    pub use crate::report::why::report::{causes, stable_causes};
    pub use crate::report::wording;
}

/// The views that the audit and other tests compare with the engine, and what the log worker sends to the page.
pub mod page {
    pub use crate::app::common::view::options::usual_sandbox;
    pub use crate::app::common::view::replay::Transition;
    pub use crate::app::panels::events::view::preview::previews;
    pub use crate::app::panels::events::view::rows::next_events;
    pub use crate::app::panels::inspector::model::details::details;
    pub use crate::app::panels::inspector::view::event as inspector;
    pub use crate::app::panels::new_cluster::model::settings::{
        Kind as FieldKind, Network, cluster as new_cluster, fields as settings_fields,
    };
    pub use crate::app::panels::outcomes::view::cards::cards as outcome_cards;
    pub use crate::app::panels::rules::view::{AppliedRule, applied_rules, wording as rule_wording};
    pub use crate::app::stage::callout::view::content::Callout;
    pub use crate::app::stage::cluster::model::actions::Selected;
    pub use crate::app::stage::cluster::view::ballot::Ballot;
    pub use crate::app::stage::cluster::view::shapes::text_columns;
    pub use crate::app::stage::election::view::text::election_text;
    pub use crate::app::stage::node_table::view::columns::{Logs, SlotState};
    pub use crate::app::stage::node_table::view::entries::RunLogs;
    pub use crate::app::stage::playback::model::bulk::Bulk;
    pub use crate::app::stage::playback::model::player::PlaybackMsg;
    pub use crate::app::stage::saved_runs::model::store::backup;
    pub use crate::app::stage::steps::view::list::{ListedStep, StepFilter, listed_steps};
    pub use crate::app::stage::steps::view::moves::{NamedMoves, with_moves};
    pub use crate::app::stage::steps::view::shown::ShownSteps;
    pub use crate::app::stage::story::view::callout::election_callout;

    /// The replay of imported logs.
    pub mod logs {
        pub use crate::app::common::model::log_import::Imported;
        pub use crate::app::places::check_logs::model::simulate::{Remark, Simulation};
        pub use crate::app::places::check_logs::model::state::{EXAMPLE, ImportedLogs};
        pub use crate::app::places::check_logs::view::panels::{axis, sequence, state_table};
        pub use crate::app::places::check_logs::view::replay::{leadership_timeline, narration, scene};
        pub use crate::report::logs::names::plain;
    }
}

/// The entry points of the page's binaries.
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod entry {
    pub use crate::app::common::ui::languages::load_language;
    pub use crate::app::places::assignments::model::mail::read as read_mail;
    pub use crate::app::shell::ui::startup::{begin, show};
    pub use crate::app::shell::ui::worker::hunt;
}
