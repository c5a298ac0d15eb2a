//! The methods by which other programs drive and query a [`Page`], [kept for compatibility](super). Most forward to the
//! code that the page itself uses. [`Page::panels`] returns the data of the protocol view in its older structure.

use super::log_table::{LogTable, log_table};
use super::message::Msg;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::view::replay::Transition;
use crate::app::common::view::rpc::MessageId;
use crate::app::common::view::wording;
use crate::app::panels::documents::model::history::Direction;
use crate::app::panels::documents::model::state::DocumentMsg;
use crate::app::panels::events::view::rows::NextEvent;
use crate::app::panels::executor::view::queues::Executors;
use crate::app::panels::outcomes::view::{Forecast, election_forecasts};
use crate::app::panels::protocol_view::model::contents::Widths;
use crate::app::panels::rules::view::Rules;
use crate::app::panels::sequence::view::content::Sequence;
use crate::app::shell::model::embed;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::page::Page;
use crate::app::shell::model::shortcuts::{Shortcut, shortcut};
use crate::app::stage::narration::view::summary::Narration;
use crate::app::stage::node_table::view::run::changed_entries;
use crate::app::stage::node_table::view::variables::{StateTable, VariableReader};
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::run::model::effect::Redraw;
use crate::app::stage::run::model::protocol_view::Pane;
use crate::app::stage::timeline::view::leader_timeline::LeaderTimeline;
use crate::explain::stored_log;
use crate::raft::{Family, ReplicaId};
use crate::scenario::{Chapter, Record};
use crate::session::{Edit, Session};
use crate::sim::Sim;
use std::rc::Rc;

/// How many entries of each log the table shows.
const LOG_WIDTH: u64 = 40;

/// The table of all nodes' logs, with what is needed to label it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Logs {
    pub table: LogTable,
    /// The name of each node, and the offset at which its snapshot ends.
    pub nodes: Vec<(String, u64)>,
    /// The custom names of the nodes, for sentences.
    pub names: Vec<String>,
    /// The entries that the last event appended, replaced or removed.
    pub changed: Vec<(ReplicaId, u64)>,
    pub family: Family,
}

/// The contents of the protocol view, the detailed view of a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Panels {
    pub state: Rc<StateTable>,
    pub logs: Rc<Logs>,
    /// The next events, and how many more there are.
    pub next: Rc<(Vec<NextEvent>, usize)>,
    pub rules: Rc<Rules>,
    pub sequence: Rc<Sequence>,
    /// The task queues of the nodes' executors, while their tab is open. If the user compares the two executor modes,
    /// there is a second item for the other mode, and the text warns if that comparison has diverged or is unavailable.
    pub executors: Rc<(Vec<Executors>, Option<String>)>,
    /// The predictions in the open tab, such as who can win an election. `None` while the run plays, or if they would
    /// reveal the answer to an open question.
    pub forecasts: Option<Vec<Forecast>>,
}

impl Logs {
    /// Shows `entry_count` entries from `first_offset` on. `sim_before` is the simulation before the last event.
    #[must_use]
    pub fn new(session: &Session, sim_before: Option<&Sim>, first_offset: Option<u64>, entry_count: u64) -> Self {
        let sim = session.sim();
        let snapshot_end = |id: ReplicaId| stored_log(sim, id).map_or(0, |log| log.start().end_offset);
        Self {
            table: log_table(sim, first_offset, entry_count),
            nodes: sim.ids().map(|id| (wording::short_node_name(session, id), snapshot_end(id))).collect(),
            names: session.names().to_vec(),
            changed: sim_before.map(|sim_before| changed_entries(session, sim_before)).unwrap_or_default(),
            family: session.settings().protocol.family(),
        }
    }
}

/// The variables of each node, with those marked that differ from `sim_before`.
#[must_use]
pub fn state_table(session: &Session, sim_before: Option<&Sim>) -> StateTable {
    let reader = VariableReader { session, sim_before };
    let has_leader = session.leader().is_some();
    let is_leader_only = |key: &str| ["nextIndex", "matchIndex", "fetchOffset"].contains(&key);
    let variables = reader.protocol_variables(&|key| has_leader || !is_leader_only(key));
    let variables = [reader.roles()].into_iter().chain(variables.into_iter().map(|(_, variable)| variable)).collect();
    StateTable { nodes: reader.nodes(), variables }
}

impl Page {
    /// Handles a message. `word_count` is the length of the current narration, for which playback leaves reading time.
    pub fn update(&mut self, msg: Msg, word_count: usize, environment: &mut dyn PageEnvironment) -> Redraw {
        self.handle(msg.into(), word_count, environment)
    }

    /// The settings of the current run, without its commands and extensions.
    #[must_use]
    pub fn at_start(&self) -> Record {
        Record::without_extensions(self.context().run_at_start())
    }

    /// Handles a message about the document that the user is editing: a walkthrough or a state table.
    #[doc(hidden)]
    pub fn edit_document(&mut self, msg: DocumentMsg, environment: &mut dyn PageEnvironment) {
        self.handle(PageMsg::Document(msg), 0, environment);
    }

    /// Handles the undo and redo shortcuts.
    #[doc(hidden)]
    pub fn press_history_key(
        &mut self,
        direction: Direction,
        is_in_editor: bool,
        environment: &mut dyn PageEnvironment,
    ) {
        self.handle(PageMsg::UndoOrRedo(direction, is_in_editor), 0, environment);
    }

    /// The edit that *Undo* would revert.
    #[must_use]
    pub fn to_undo(&self) -> Option<&Edit> {
        self.context().to_undo()
    }

    /// The current chapter, from 0, if the run has several.
    #[must_use]
    pub fn chapter(&self) -> Option<usize> {
        self.context().scenario_chapter_index()
    }

    /// The question that came with a link, while it is unanswered.
    #[must_use]
    pub fn question(&self) -> Option<&Chapter> {
        self.context().question()
    }

    /// The message that leads to the next or the previous chapter.
    #[must_use]
    pub fn turn_chapter(&self, is_next: bool) -> Option<TimeMsg> {
        self.context().adjacent_chapter_msg(is_next)
    }

    /// Whether a lesson, a chapter or the start of a run offers the primary action, instead of *Play*.
    #[must_use]
    pub fn has_primary_action(&self) -> bool {
        self.context().has_primary_action()
    }

    /// Whether a run without chapters is paused at its start, in the simple view.
    #[must_use]
    pub fn is_at_start(&self) -> bool {
        self.context().is_at_start()
    }

    /// The text that describes the current moment.
    #[must_use]
    pub fn narration(&self) -> Option<Narration> {
        self.source().narration()
    }

    /// The leaders over time. A lesson shows only the past, so that it does not reveal an answer.
    #[must_use]
    pub fn timeline(&self) -> Option<Rc<LeaderTimeline>> {
        self.source().timeline().map(|timeline| timeline.leaders)
    }

    /// How many messages in flight the user's filter leaves out of the scene.
    #[must_use]
    pub fn filtered_messages(&self) -> usize {
        self.source().hidden_message_count()
    }

    /// The messages that were delivered after a position, up to now.
    #[must_use]
    pub fn delivered_since(&self, position: u64) -> Vec<MessageId> {
        self.source().delivered_since(position)
    }

    /// The message that a key sends at this moment, if any.
    #[must_use]
    pub fn shortcut(&self, key: Shortcut) -> Option<Msg> {
        Msg::of_shortcut(shortcut(self, key)?, self.look.panel)
    }

    /// Handles a request from the embedding page, and returns the response with the request's number.
    pub fn serve(&mut self, request: &str, environment: &mut dyn PageEnvironment) -> Option<String> {
        embed::serve(self, request, environment)
    }

    /// The panels, for a sequence diagram of this width; `None` unless a run is shown in the protocol view.
    #[must_use]
    pub fn panels(&self, diagram_rem: f64) -> Option<Panels> {
        let (is_protocol_view, is_setting_up_run) = (self.look.is_close, self.look.panel.is_new());
        let session = self.session().filter(|_| is_protocol_view && !is_setting_up_run)?;
        let is_visible = |pane| match pane {
            // The state table is built below, in its older structure.
            Pane::State => false,
            Pane::Next | Pane::Rules | Pane::Sequence => true,
            _ => pane == self.protocol_view.pane,
        };
        let contents = self.source().panel_contents(&is_visible, Widths { diagram_rem, ..Widths::default() });
        let sim_before = Transition::last(session).map(|transition| transition.before);
        let (executors, warning) = contents.executors.map(Rc::unwrap_or_clone).unwrap_or_default();
        Some(Panels {
            state: Rc::new(state_table(session, sim_before.as_ref())),
            logs: Rc::new(Logs::new(session, sim_before.as_ref(), self.protocol_view.first_entry, LOG_WIDTH)),
            next: contents.next_events?,
            rules: contents.rules?,
            sequence: contents.sequence?,
            executors: Rc::new((executors.into_iter().map(Executors::of).collect(), warning)),
            // `Panels` has no field for the tab of outcomes, so election forecasts stand in for it.
            forecasts: if contents.outcomes.is_some() { Some(election_forecasts(session)) } else { contents.forecasts },
        })
    }
}
