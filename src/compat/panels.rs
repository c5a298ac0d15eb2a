//! The content of the protocol view's panels in its released shape.

use super::log_table::{LogTable, log_table};
use crate::app::common::view::wording;
use crate::app::panels::events::view::rows::NextEvent;
use crate::app::panels::executor::view::queues::Executors;
use crate::app::panels::inspector::view::replay::Transition;
use crate::app::panels::outcomes::view::{Forecast, elections};
use crate::app::panels::protocol_view::model::panels::Widths;
use crate::app::panels::rules::view::Rules;
use crate::app::panels::sequence::view::content::Sequence;
use crate::app::shell::model::page::Page;
use crate::app::stage::node_table::view::run::changed_entries;
use crate::app::stage::node_table::view::variables::{Reader, StateTable};
use crate::app::stage::run::model::panes::Pane;
use crate::explain::stored_log;
use crate::raft::{Family, ReplicaId};
use crate::session::Session;
use crate::sim::Sim;
use std::rc::Rc;

const LOG_WIDTH: u64 = 40;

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

#[derive(Clone, Debug, PartialEq)]
pub struct Panels {
    pub state: Rc<StateTable>,
    pub logs: Rc<Logs>,
    /// The next events, and how many more there are.
    pub next: Rc<(Vec<NextEvent>, usize)>,
    pub rules: Rc<Rules>,
    pub sequence: Rc<Sequence>,
    /// While their tab is open: the executors in the run's mode and perhaps in the other, and a warning.
    pub executors: Rc<(Vec<Executors>, Option<String>)>,
    /// The rows of the open forecast tab. `None` while the run plays, or if they would reveal an answer.
    pub forecasts: Option<Vec<Forecast>>,
}

impl Logs {
    #[must_use]
    pub fn new(session: &Session, before: Option<&Sim>, first: Option<u64>, width: u64) -> Self {
        let now = session.sim();
        let start = |id: ReplicaId| stored_log(now, id).map_or(0, |log| log.start().end_offset);
        Self {
            table: log_table(now, first, width),
            nodes: now.ids().map(|id| (wording::short(session, id), start(id))).collect(),
            names: session.names().to_vec(),
            changed: before.map(|before| changed_entries(session, before)).unwrap_or_default(),
            family: session.settings().protocol.family(),
        }
    }
}

/// The current state, compared with `before`.
#[must_use]
pub fn state_table(session: &Session, before: Option<&Sim>) -> StateTable {
    let reader = Reader { session, before };
    let has_leader = session.leader().is_some();
    let variables = reader.protocol(&|key| has_leader || !["nextIndex", "matchIndex", "fetchOffset"].contains(&key));
    let variables = [reader.roles()].into_iter().chain(variables.into_iter().map(|(_, it)| it)).collect();
    StateTable { nodes: reader.nodes(), variables }
}

impl Page {
    /// The panels, for a sequence diagram of this width; `None` unless a run is shown in the protocol view.
    #[must_use]
    pub fn panels(&self, diagram_rem: f64) -> Option<Panels> {
        let session = self.session().filter(|_| self.look.is_close && !self.look.panel.is_new())?;
        let shows = |pane| match pane {
            Pane::State => false,
            Pane::Next | Pane::Rules | Pane::Sequence => true,
            _ => pane == self.protocol.pane,
        };
        let contents = self.source().contents(&shows, Widths { diagram: diagram_rem, ..Widths::default() });
        let before = Transition::last(session).map(|last| last.before);
        Some(Panels {
            state: Rc::new(state_table(session, before.as_ref())),
            logs: Rc::new(Logs::new(session, before.as_ref(), self.protocol.first_entry, LOG_WIDTH)),
            next: contents.next?,
            rules: contents.rules?,
            sequence: contents.sequence?,
            executors: contents
                .executors
                .map(|it| Rc::new((it.0.iter().cloned().map(Executors::of).collect(), it.1.clone())))
                .unwrap_or_default(),
            forecasts: contents.outcomes.map(|_| elections(session)).or(contents.forecasts),
        })
    }
}
