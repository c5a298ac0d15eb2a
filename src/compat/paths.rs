//! The released public paths of the page. Each item is defined in a feature of `app`, or elsewhere in `compat`.

/// The state and update logic of the page, without a browser.
pub mod page {
    pub use crate::app::shell::model::page::Page;
    pub use crate::app::stage::run::model::branch_message::FuturesMsg;
    pub use crate::app::stage::run::model::effect::Draws;
    pub use crate::compat::message::Msg;

    pub mod acts {
        pub use crate::app::stage::cluster::model::actions::{Act, Chosen, commands};
        pub use crate::compat::menu::{Menu, Row, menu};
    }

    #[doc(hidden)]
    pub mod author {
        pub use crate::app::panels::walkthrough::model::choices::{ChoiceEdit, field_count};
        pub use crate::app::panels::walkthrough::model::editor::{Author, AuthorMsg};
    }

    pub mod beside {
        pub use crate::app::stage::run::model::comparison::{Beside, Which};
    }

    pub mod choices {
        pub use crate::app::common::model::preferences::{Choices, ChoicesMsg, Wish};
    }

    #[doc(hidden)]
    pub mod content {
        pub use crate::app::stage::saved_runs::model::content::{Content, read};
    }

    pub mod details {
        pub use crate::app::panels::inspector::model::details::{Button, Deed, Details, List, Purpose, Table, details};
    }

    #[doc(hidden)]
    pub mod documents {
        pub use crate::app::panels::documents::model::history::Direction;
        pub use crate::app::panels::documents::model::state::DocumentMsg;
        pub use crate::app::shell::model::documents::has_shown_document;
    }

    #[doc(hidden)]
    pub mod editor {
        pub use crate::app::panels::state_editor::model::cells::is_cells;
        pub use crate::app::panels::state_editor::model::draft::{Editor, EditorMsg};
    }

    #[doc(hidden)]
    pub mod export {
        pub use crate::app::common::model::files::file_name;
        #[doc(hidden)]
        pub use crate::app::panels::share::model::diagram::{MERMAID_MAX, last_fitting_end, mermaid_length};
        pub use crate::app::panels::share::model::export::range;
    }

    pub mod fields {
        pub use crate::app::common::model::fields::{read, shown};
    }

    pub mod host {}

    pub mod hunting {
        pub use crate::app::common::model::worker::{Catch, Task};
        pub use crate::app::places::what_if::model::find_violation::{AIMS, HuntMsg, Hunting, Progress, Wish};
        pub use crate::compat::worker::{News, work};
    }

    #[doc(hidden)]
    pub mod keys {
        pub use crate::app::shell::model::shortcuts::Shortcut;
    }

    pub mod log_import {
        pub use crate::app::common::model::log_import::{Imported, LogRequest};
    }

    pub mod look {
        pub use crate::app::stage::run::model::look::{Asks, Look, LookMsg, Panel, Tab};
    }

    #[doc(hidden)]
    pub mod membership {
        pub use crate::app::stage::run::model::membership::Membership;
    }

    pub mod outside {
        pub use crate::app::common::model::environment::{Outside, Slot};
    }

    #[doc(hidden)]
    pub mod practice {
        pub use crate::app::places::practice::model::{
            Control, Exhibit, Input, LogRow, PARAMETERS, Progress, Request, Score, WORKSHEET_MAX, exhibits,
            explanation, inputs, instructions, name, question, rule_wording,
        };
    }

    #[doc(hidden)]
    pub mod protocol {
        pub use crate::app::common::model::route::VIEW_PARAMETERS as PARAMETERS;
        pub use crate::app::panels::events::model::{Bulk, Scope};
        pub use crate::app::panels::rules::view::Rules;
        pub use crate::app::stage::run::model::panes::{Pane, ProtocolMsg, ProtocolView};
        pub use crate::compat::panels::{Logs, Panels};
    }

    pub mod runs {
        pub use crate::app::stage::saved_runs::model::current::{Run, Runs, RunsMsg, Source, is_run};
        pub use crate::app::stage::saved_runs::model::opening::Progress;
    }

    pub mod school {
        pub use crate::app::stage::run::model::course::{School, SchoolMsg, finished};
    }

    pub mod settings {
        pub use crate::app::panels::new_cluster::model::settings::{
            Draft, Field, Kind, Network, broken_runs, cluster, fields, keeps,
        };
    }

    pub mod share {
        pub use crate::app::panels::share::model::links::{embed_code, figure, lesson, links};
    }

    pub mod situation {
        pub use crate::compat::situation::{Line, Part, lines, situation};
    }

    pub mod store {
        pub use crate::app::stage::saved_runs::model::store::{SavedRun, backup, export, list};
    }

    pub mod time {
        pub use crate::app::stage::playback::model::player::{Pace, Ticked, Time, TimeMsg};
    }

    pub mod traced {
        pub use crate::app::places::check_logs::model::state::{
            EXAMPLE, FINDINGS_MAX, FOUND_MAX, ROWS, TraceMsg, Traced,
        };
    }
}

/// Projections of a run into the numbers and text that the page draws.
pub mod view {
    pub use crate::app::common::view::answers::Candidacy;
    pub use crate::app::common::view::counterexample::Need;
    pub use crate::app::common::view::message_filter::Kinds;
    pub use crate::app::common::view::message_filter::Sieve;
    pub use crate::app::common::view::rpc::MessageId;
    pub use crate::app::panels::events::view::history::{EventLine, events};
    pub use crate::app::panels::events::view::pending::{PendingItem, QueuedTask, pending, tasks};
    pub use crate::app::panels::inspector::view::causes::{Part, Thread};
    pub use crate::app::places::what_if::view::needs::needs;
    pub use crate::compat::log_table::{Cell, CellState, LogRow, LogTable, log_table};

    #[doc(hidden)]
    pub mod arrows {
        pub use crate::app::stage::cluster::view::arrows::{Arrow, Arrows, ENTRY_WIDTH, Key, Label, Rect, Route};
    }

    pub mod costs {
        pub use crate::app::panels::analysis::view::{Costs, costs};
    }

    pub mod draw {
        pub use crate::app::stage::cluster::view::shapes::{
            bars, closed, cross, fuse, long, moved, on, pill, point, px, rays, shape, spark,
        };
    }

    pub mod export {
        pub use crate::app::panels::share::view::{Line, as_json_lines, as_text, kind, lines, mermaid};
    }

    #[doc(hidden)]
    pub mod findings {
        pub use crate::app::panels::state_editor::view::{finding, summary};
    }

    pub mod inspect {
        pub use crate::app::panels::inspector::view::fields::{
            MessageView, PeerLine, Row, in_flight, in_flight_in, link, marked, message, peers, replica, replica_in,
        };
    }

    pub mod islands {
        pub use crate::app::stage::cluster::view::partitions::{Group, Island, Islands};
        pub use crate::compat::islands::islands;
    }

    pub mod lanes {
        pub use crate::compat::lanes::{Lane, Lanes, Line, Stretch, lanes};
    }

    pub mod layout {
        pub use crate::app::stage::cluster::view::layout::{Floor, Spot, Track};
    }

    pub mod log_panels {
        pub use crate::app::places::check_logs::view::panels::{axis, sequence, state_table};
        pub use crate::app::stage::timeline::view::reigns::Axis;
    }

    pub mod log_report {
        pub use crate::app::places::check_logs::view::citation::{Citation, place};
        pub use crate::app::places::check_logs::view::ending::{LastEvent, NodeEnding};
        pub use crate::app::places::check_logs::view::findings::{Compared, Finding};
        pub use crate::app::places::check_logs::view::hints::HintRow;
        pub use crate::app::places::check_logs::view::report::{
            CitedInterval, ElectionRow, SectionReport, Unchecked, columns, notes, report, summary, title, unchecked,
        };
    }

    pub mod narration {
        pub use crate::app::common::view::changes::{change_at, last_moment};
        pub use crate::app::stage::narration::view::summary::{Narration, narration};
    }

    pub mod place {
        pub use crate::app::stage::cluster::view::placement::{
            Crowd, FULL, Ground, Measures, Places, Point, SMALL, has_large_places, measures,
        };
        pub use crate::app::stage::cluster::view::ring::place;
        pub use crate::compat::islands::{between, client_half};
    }

    #[doc(hidden)]
    pub mod protocol {
        pub use crate::app::common::view::replay::Transition;

        pub mod diagram {
            pub use crate::app::common::view::message_filter::Spacing;
            pub use crate::app::panels::sequence::view::geometry::{Diagram, Text};
        }

        pub mod executor {
            pub use crate::app::panels::executor::view::queues::{Executors, Queues, Task};
        }

        pub mod forecast {
            pub use crate::app::panels::outcomes::view::{
                EntryOutlook, Forecast, Outlook, elections, entries, outlooks,
            };
        }

        pub mod mirror {
            pub use crate::app::panels::executor::view::other_mode::{Comparison, EVENTS_MAX, Mirror};
        }

        pub mod narration {
            pub use crate::app::stage::narration::view::last_event::last_event;
        }

        pub mod next {
            pub use crate::app::common::view::flights::{DUPLICATE_US, duplicate};
            pub use crate::app::panels::events::view::rows::{NextEvent, arguments, message_actions, next_events};
        }

        pub mod rules {
            pub use crate::app::panels::rules::view::{AppliedRule, applied_rules, wording};
        }

        pub mod sequence {
            pub use crate::app::panels::sequence::view::content::{
                End, Event, Lifeline, Message, Phase, Sequence, sequence,
            };
        }

        pub mod state {
            pub use crate::app::stage::node_table::view::variables::{ABSENT, StateCell, StateTable, Variable};
            pub use crate::compat::panels::state_table;
        }
    }

    pub mod reigns {
        pub use crate::app::stage::timeline::view::reigns::{Campaign, Reign, Reigns, reigns};
    }

    #[doc(hidden)]
    pub mod rpc {
        pub use crate::app::common::view::rpc::Rpc;
    }

    pub mod say {
        pub use crate::app::common::view::wording::{
            altered, answer, because, cannot, command, entry, language, node, node_reason, plain, sentence, short,
            speak, step, tongue, violation, who_can_win, words,
        };
        pub use crate::compat::labels::labels;
    }

    pub mod scene {
        pub use crate::app::stage::cluster::view::messages::{Flight, Manner};
        pub use crate::app::stage::cluster::view::scene::{
            Client, Fuse, LOG_PLACES, Link, List, Node, Place, Scene, Strip, next_value,
        };
        pub use crate::compat::scene::scene;
    }

    pub mod traced {
        pub use crate::app::places::check_logs::view::duration::duration;
        pub use crate::app::places::check_logs::view::replay::{narration, plain, reigns, words};
        pub use crate::compat::scene::imported_scene as scene;
    }
}
