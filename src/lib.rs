#![doc = include_str!("crate.md")]

#[doc(hidden)]
pub use raftwerk_core::{cause, decision, milestone, moves, outcome, practice, requests, setup};
pub use raftwerk_core::{experiment, explain, hunt, lesson, scenario, session};
pub use raftwerk_engine::{executor, raft, sim};
#[doc(inline)]
pub use raftwerk_trace as trace;

#[cfg(doctest)]
#[doc = include_str!("../docs/reference/executors.md")]
struct ExecutorManual;

#[cfg(doctest)]
#[doc = include_str!("../docs/tutorials/tasks.md")]
struct TasksTutorial;

#[cfg_attr(not(all(feature = "page", target_arch = "wasm32")), allow(dead_code, reason = "the components use it"))]
mod app;
#[cfg(test)]
#[path = "../tests/common/seeds.rs"]
mod seeds;
#[cfg(test)]
#[path = "../tests/common/slow_disks.rs"]
mod slow_disks;
#[cfg(test)]
#[path = "../tests/common/unsynced.rs"]
mod unsynced;
// Those files are shared with the integration tests, and so import from `raftwerk`.
#[cfg(test)]
extern crate self as raftwerk;
pub mod text;

/// The views of the page that the CLI, the npm package, the course and the tests use. They are not a stable interface.
#[doc(hidden)]
pub mod reports {
    pub use crate::app::common::view::changes::last_notable_change;
    pub use crate::app::common::view::replay::Transition;
    pub use crate::app::common::view::{codes::code_and_args, wording};
    pub use crate::app::panels::analysis::view::costs;
    pub use crate::app::panels::events::view::{pending::pending, preview::previews, rows::next_events};
    pub use crate::app::panels::inspector::model::details::details;
    pub use crate::app::panels::inspector::view::{event as inspector, fields};
    pub use crate::app::panels::new_cluster::model::settings::{Kind as FieldKind, fields as settings_fields};
    pub use crate::app::panels::outcomes::view::{Forecast, Outlook, election_forecasts, entry_forecasts, outlooks};
    pub use crate::app::panels::outcomes::view::{cards::cards as outcome_cards, report::outcomes};
    pub use crate::app::panels::rules::view::{AppliedRule, applied_rules, wording as rule_wording};
    pub use crate::app::panels::share::model::diagram::{MERMAID_MAX, last_fitting_end, mermaid_length};
    pub use crate::app::panels::share::view as export;
    pub use crate::app::panels::state_editor::view::finding;
    pub use crate::app::panels::state_editor::view::history::report as history;
    pub use crate::app::panels::why::view::report::{causes, stable_causes};
    pub use crate::app::places::check_logs::view::ending::{LastEvent, NodeEnding};
    pub use crate::app::places::check_logs::view::report::{
        CitedInterval, ElectionRow, SectionReport, report as log_report,
    };
    pub use crate::app::places::check_logs::view::{citation::Citation, findings::Finding, hints::HintRow};
    pub use crate::app::places::what_if::view::needs::action_explanations;
    pub use crate::app::stage::callout::view::content::Callout;
    pub use crate::app::stage::cluster::model::actions::Selected;
    pub use crate::app::stage::cluster::view::ballot::Ballot;
    pub use crate::app::stage::cluster::view::shapes::text_columns;
    pub use crate::app::stage::election::view::election_text;
    pub use crate::app::stage::narration::view::last_event::describe_last_event;
    pub use crate::app::stage::narration::view::summary::narration;
    pub use crate::app::stage::narration::view::{advice::advice, defeat::describe_defeat, headline::headline};
    pub use crate::app::stage::node_table::view::columns::{Logs, SlotState};
    pub use crate::app::stage::node_table::view::entries::RunLogs;
    pub use crate::app::stage::playback::model::bulk::Bulk;
    pub use crate::app::stage::playback::model::player::PlaybackMsg;
    pub use crate::app::stage::saved_runs::model::content;
    pub use crate::app::stage::saved_runs::model::store::backup;
    pub use crate::app::stage::steps::view::list::{ListedStep, StepFilter, listed_steps};
    pub use crate::app::stage::steps::view::moves::{NamedMoves, with_moves};
    pub use crate::app::stage::steps::view::shown::ShownSteps;
    pub use crate::app::stage::story::view::callout::story_callout;

    /// Imported logs, with their report and their replay.
    pub mod logs {
        pub use crate::app::common::model::log_import::Imported;
        pub use crate::app::places::check_logs::model::state::{EXAMPLE, ImportedLogs};
        pub use crate::app::places::check_logs::view::panels::{axis, sequence, state_table};
        pub use crate::app::places::check_logs::view::replay::{leadership_timeline, narration, plain, scene};
        pub use crate::app::places::check_logs::view::report::{report, summary};
    }
}

/// The entry points for the page's binaries. They are not a stable interface.
#[cfg(all(feature = "page", target_arch = "wasm32"))]
#[doc(hidden)]
pub mod entry {
    pub use crate::app::common::ui::languages::load_language;
    pub use crate::app::places::assignments::model::mail::read as read_mail;
    pub use crate::app::shell::ui::startup::{begin, show};
    pub use crate::app::shell::ui::worker::hunt;
}
