//! The released public paths of the page. Each item is defined in a feature of `app`, or elsewhere in `compat`.
//! A `self::New as Old` keeps the name under which a renamed item was released.

/// The state and update logic of the page, without a browser.
pub mod page {
    pub use crate::app::shell::model::page::Page;
    pub use crate::app::stage::run::model::branch_message::BranchMsg;
    pub use crate::app::stage::run::model::effect::Redraw;
    pub use crate::compat::message::Msg;

    pub mod acts {
        pub use self::{ClusterAction as Act, Selected as Chosen};
        pub use crate::app::stage::cluster::model::actions::{ClusterAction, Selected, commands};
        pub use crate::compat::menu::{Menu, Row, menu};
    }

    #[doc(hidden)]
    pub mod author {
        pub use crate::app::panels::walkthrough::model::choices::{ChoiceEdit, field_count};
        pub use crate::app::panels::walkthrough::model::editor::{Author, AuthorMsg};
    }

    pub mod beside {
        pub use self::{ComparedRun as Beside, ComparisonTarget as Which};
        pub use crate::app::stage::run::model::comparison::{ComparedRun, ComparisonTarget};
    }

    pub mod choices {
        pub use self::SystemOverride as Wish;
        pub use crate::app::common::model::preferences::{Choices, ChoicesMsg, SystemOverride};
    }

    #[doc(hidden)]
    pub mod content {
        pub use crate::app::stage::saved_runs::model::content::{Content, read};
    }

    pub mod details {
        pub use self::ButtonAction as Deed;
        pub use crate::app::panels::inspector::model::details::{
            Button, ButtonAction, Details, List, Purpose, Table, details,
        };
    }

    #[doc(hidden)]
    pub mod documents {
        pub use crate::app::panels::documents::model::history::Direction;
        pub use crate::app::panels::documents::model::state::DocumentMsg;
        pub use crate::app::shell::model::documents::has_shown_document;
    }

    #[doc(hidden)]
    pub mod editor {
        pub use crate::app::panels::state_editor::model::cells::is_cell_block;
        pub use crate::app::panels::state_editor::model::form::{Editor, EditorMsg};
    }

    #[doc(hidden)]
    pub mod export {
        pub use crate::app::common::model::files::file_name;
        #[doc(hidden)]
        pub use crate::app::panels::share::model::diagram::{MERMAID_MAX, last_fitting_end, mermaid_length};
        pub use crate::app::panels::share::model::export::parse_step_range;
    }

    pub mod fields {
        pub use self::format_number as shown;
        pub use crate::app::common::model::fields::{format_number, read};
    }

    pub mod host {}

    pub mod hunting {
        pub use self::{
            Counterexample as Catch, SEARCH_CONDITIONS as AIMS, SearchOptions as Wish, ViolationSearch as Hunting,
        };
        pub use crate::app::common::model::worker::{Counterexample, Task};
        pub use crate::app::places::what_if::model::find_violation::{
            HuntMsg, Progress, SEARCH_CONDITIONS, SearchOptions, ViolationSearch,
        };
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
        pub use self::{QuestionDraft as Asks, ViewMsg as LookMsg, ViewState as Look};
        pub use crate::app::stage::run::model::view_state::{Panel, QuestionDraft, Tab, ViewMsg, ViewState};
    }

    #[doc(hidden)]
    pub mod membership {
        pub use crate::app::stage::run::model::membership::Membership;
    }

    pub mod outside {
        pub use self::PageEnvironment as Outside;
        pub use crate::app::common::model::environment::{PageEnvironment, Slot};
    }

    #[doc(hidden)]
    pub mod practice {
        pub use crate::app::places::practice::model::{
            Control, Exhibit, Input, LogRow, PARAMETERS, Progress, Request, Score, WORKSHEET_MAX, exhibits,
            explanation, inputs, instructions, kind_name, kind_question, rule_wording,
        };
    }

    #[doc(hidden)]
    pub mod protocol {
        pub use crate::app::common::model::route::VIEW_PARAMETERS as PARAMETERS;
        pub use crate::app::panels::rules::view::Rules;
        pub use crate::app::stage::playback::model::bulk::{Bulk, Scope};
        pub use crate::app::stage::run::model::protocol_view::{Pane, ProtocolMsg, ProtocolView};
        pub use crate::compat::panels::{Logs, Panels};
    }

    pub mod runs {
        pub use crate::app::stage::saved_runs::model::current::{Run, Runs, RunsMsg, Source, is_run};
        pub use crate::app::stage::saved_runs::model::opening::Progress;
    }

    pub mod school {
        pub use self::{LessonMsg as SchoolMsg, LessonPlayer as School, finished_lessons as finished};
        pub use crate::app::stage::run::model::lesson_player::{LessonMsg, LessonPlayer, finished_lessons};
    }

    pub mod settings {
        pub use self::{counterexamples_path as broken_runs, protected_property as keeps};
        pub use crate::app::panels::new_cluster::model::settings::{
            Draft, Field, Kind, Network, cluster, counterexamples_path, fields, protected_property,
        };
    }

    pub mod share {
        pub use self::embed_run as figure;
        pub use crate::app::panels::share::model::links::{embed_code, embed_run, lesson, links};
    }

    pub mod situation {
        pub use crate::compat::situation::{Line, Part, lines, situation};
    }

    pub mod store {
        pub use crate::app::stage::saved_runs::model::store::{SavedRun, backup, export, list};
    }

    pub mod time {
        pub use self::{FrameResult as Ticked, PlaybackState as Time};
        pub use crate::app::stage::playback::model::player::{FrameResult, Pace, PlaybackState, TimeMsg};
    }

    pub mod traced {
        pub use self::{ImportedLogs as Traced, SEARCH_RESULTS_MAX as FOUND_MAX};
        pub use crate::app::places::check_logs::model::state::{
            EXAMPLE, FINDINGS_MAX, ImportedLogs, ROWS, SEARCH_RESULTS_MAX, TraceMsg,
        };
    }
    pub use self::{BranchMsg as FuturesMsg, Redraw as Draws};
}

/// Projections of a run into the numbers and text that the page draws.
pub mod view {
    pub use crate::app::common::view::answers::Candidacy;
    pub use crate::app::common::view::counterexample::RequiredAction;
    pub use crate::app::common::view::message_filter::{EventFilter, TrafficKinds};
    pub use crate::app::common::view::rpc::MessageId;
    pub use crate::app::panels::events::view::history::{EventLine, events};
    pub use crate::app::panels::events::view::pending::{PendingItem, QueuedTask, pending, tasks};
    pub use crate::app::panels::inspector::view::causes::{Part, Thread};
    pub use crate::app::places::what_if::view::needs::action_explanations;
    pub use crate::compat::log_table::{Cell, CellState, LogRow, LogTable, log_table};

    #[doc(hidden)]
    pub mod arrows {
        pub use crate::app::stage::cluster::view::arrows::{
            Arrow, ArrowKey, Arrows, Label, Mark, MarkKind, Rect, Route,
        };
    }

    pub mod costs {
        pub use crate::app::panels::analysis::view::{Costs, costs};
    }

    pub mod draw {
        pub use self::{
            pause_bars as bars, pill_size as pill, polar_point as on, polygon_path as closed, text_columns as long,
            timer_arc as fuse, timer_tip as spark, translation as moved,
        };
        pub use crate::app::stage::cluster::view::shapes::{
            cross, pause_bars, pill_size, point, polar_point, polygon_path, px, rays, shape, text_columns, timer_arc,
            timer_tip, translation,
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
        pub use self::mark_changes as marked;
        pub use crate::app::panels::inspector::view::fields::{
            MessageView, PeerLine, Row, in_flight, in_flight_in, link, mark_changes, message, peers, replica,
            replica_in,
        };
    }

    pub mod islands {
        pub use self::{SideOutline as Island, SideOutlines as Islands};
        pub use crate::app::stage::cluster::view::partitions::{Group, SideOutline, SideOutlines};
        pub use crate::compat::side_outlines::islands;
    }

    pub mod lanes {
        pub use crate::compat::lanes::{Lane, Lanes, Line, Stretch, lanes};
    }

    pub mod layout {
        pub use self::{NodePosition as Spot, SceneLayout as Floor};
        pub use crate::app::stage::cluster::view::layout::{NodePosition, SceneLayout};
        pub use crate::compat::track::Track;
    }

    pub mod log_panels {
        pub use crate::app::places::check_logs::view::panels::{axis, sequence, state_table};
        pub use crate::app::stage::timeline::view::leader_timeline::Axis;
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
        pub use self::last_notable_change as last_moment;
        pub use crate::app::common::view::changes::{change_at, last_notable_change};
        pub use crate::app::stage::narration::view::summary::{Narration, narration};
    }

    pub mod place {
        pub use self::{
            FULL_RADIUS as FULL, NodesToPlace as Crowd, Placement as Places, SMALL_RADIUS as SMALL,
            StageArea as Ground, has_large_entries as has_large_places,
        };
        pub use crate::app::stage::cluster::view::placement::{
            FULL_RADIUS, Measures, NodesToPlace, Placement, Point, SMALL_RADIUS, StageArea, has_large_entries, measures,
        };
        pub use crate::app::stage::cluster::view::ring::place;
        pub use crate::compat::side_outlines::{between, client_half};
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
                EntryOutlook, Forecast, Outlook, election_forecasts, entry_forecasts, outlooks,
            };
        }

        pub mod mirror {
            pub use crate::app::panels::executor::view::other_mode::{Comparison, EVENTS_MAX, Mirror};
        }

        pub mod narration {
            pub use crate::app::stage::narration::view::last_event::describe_last_event;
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
        pub use self::{LeaderPeriod as Reign, LeaderTimeline as Reigns, leadership_timeline as reigns};
        pub use crate::app::stage::timeline::view::leader_timeline::{
            Campaign, LeaderPeriod, LeaderTimeline, leadership_timeline,
        };
    }

    #[doc(hidden)]
    pub mod rpc {
        pub use crate::app::common::view::rpc::Rpc;
    }

    pub mod say {
        pub use self::{
            action_error as cannot, answer_code as because, changed_rules_notice as altered,
            selected_language as tongue, short_node_name as short, switch_language as speak,
        };
        pub use crate::app::common::view::wording::{
            action_error, answer, answer_code, changed_rules_notice, command, entry, language, node, node_reason,
            plain, selected_language, sentence, short_node_name, step, switch_language, violation, who_can_win, words,
        };
        pub use crate::compat::labels::labels;
    }

    pub mod scene {
        pub use self::{
            LOG_ENTRIES_MAX as LOG_PLACES, LogCell as Place, LogStrip as Strip, MessageStyle as Manner,
            TimerRing as Fuse,
        };
        pub use crate::app::stage::cluster::view::messages::{Flight, MessageStyle};
        pub use crate::app::stage::cluster::view::scene::{
            Client, LOG_ENTRIES_MAX, Link, List, LogCell, LogStrip, Node, Scene, TimerRing, next_value,
        };
        pub use crate::compat::scene::scene;
    }

    pub mod traced {
        pub use self::leadership_timeline as reigns;
        pub use crate::app::places::check_logs::view::duration::duration;
        pub use crate::app::places::check_logs::view::replay::{leadership_timeline, narration, plain, words};
        pub use crate::compat::scene::imported_scene as scene;
    }
    pub use self::{EventFilter as Sieve, RequiredAction as Need, TrafficKinds as Kinds, action_explanations as needs};
}
