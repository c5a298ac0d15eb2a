//! The content of the visible panels at the current moment.

use super::workspace::Arrangement;
use crate::app::Page;
use crate::app::common::view::wording;
use crate::app::panels::events::view::preview::previews;
use crate::app::panels::events::view::rows::{NextEvent, next_events};
use crate::app::panels::executor::view::other_mode::EVENTS_MAX;
use crate::app::panels::executor::view::queues::Mode;
use crate::app::panels::outcomes::view::outcomes::{Cards, cards};
use crate::app::panels::outcomes::view::{Forecast, entries};
use crate::app::panels::protocol_view::view::Transition;
use crate::app::panels::rules::view::{AppliedRule, applied_rules};
use crate::app::panels::sequence::view::activity::Activity;
use crate::app::panels::sequence::view::content::{Sequence, sequence};
use crate::app::places::check_logs::view::panels as imported;
use crate::app::places::check_logs::view::table::log_table;
use crate::app::stage::cluster::model::actions::Chosen;
use crate::app::stage::node_table::view::columns::Room;
use crate::app::stage::node_table::view::run::{Request, node_table};
use crate::app::stage::node_table::view::table::NodeTable;
use crate::app::stage::run::model::panes::Pane;
use crate::label;
use crate::outcome::outcomes;
use crate::raft::Family;
use crate::session::Session;
use crate::sim::{EventName, Sim};
use std::rc::Rc;

/// How many next events are listed while paused, and while playing.
const NEXT_ROWS: [usize; 2] = [100, 14];

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rules {
    pub family: Family,
    /// The node and the event, or why the list is empty.
    pub caption: String,
    pub applied: Vec<AppliedRule>,
    /// The settings of the rules that are disabled.
    pub disabled: Vec<&'static str>,
}

/// The space of the node table, and the width of the sequence diagram in rem.
#[derive(Clone, Copy, Debug, Default)]
pub struct Widths {
    pub table: Room,
    pub diagram: f64,
}

/// The content of each panel that is visible.
#[derive(Clone, Debug, Default)]
pub struct Contents {
    pub table: Option<Rc<NodeTable>>,
    /// The next events, and how many more there are.
    pub next: Option<Rc<(Vec<NextEvent>, usize)>>,
    /// What the first of those events would do. Empty if that would reveal an answer.
    pub previews: Rc<[String]>,
    pub rules: Option<Rc<Rules>>,
    pub sequence: Option<Rc<Sequence>>,
    /// The busy time and the waiting timers in that diagram.
    pub activity: Rc<Activity>,
    /// The executors in the run's mode and perhaps in the other, and a warning.
    pub executors: Option<Rc<(Vec<Mode>, Option<String>)>>,
    /// Also `None` if it would reveal an answer.
    pub outcomes: Option<Cards>,
    /// *Safe entries*. Also `None` while the run plays, or if the rows would reveal an answer.
    pub forecasts: Option<Vec<Forecast>>,
}

fn rules(session: &Session, last: Option<&Transition>) -> Rules {
    let applied = last.map(|last| applied_rules(session, &last.checks)).unwrap_or_default();
    let caption = match last.map(|last| last.node) {
        None => label!("rules-start"),
        Some(Some(id)) if !applied.is_empty() => {
            label!("rules-by", node = wording::node(session, id), event = session.begun())
        }
        Some(_) => label!("rules-none"),
    };
    let protocol = &session.base().protocol;
    Rules { family: protocol.family(), caption, applied, disabled: protocol.switched_off() }
}

impl Page {
    pub(crate) fn contents(&self, arrangement: Arrangement, widths: Widths) -> Contents {
        self.contents_of(&|pane| arrangement.shows(pane), widths)
    }

    pub(crate) fn contents_of(&self, shows: &dyn Fn(Pane) -> bool, widths: Widths) -> Contents {
        let Some(session) = self.session() else { return self.imported_contents(shows, widths) };
        let is_playing = self.is_moving();
        let has_rules = shows(Pane::Rules) || shows(Pane::AllRules);
        let has_executors = shows(Pane::Executor) || shows(Pane::Modes);
        // Replaying the last event is the costly part, and the table's highlights are not worth it during playback.
        let needs_last = has_rules || has_executors || shows(Pane::State) && !is_playing;
        let last = needs_last.then(|| Transition::last(session)).flatten();
        let before = last.as_ref().map(|last| &last.before);
        // The known future would reveal the answer to an open question.
        let is_asking = self.is_asking();
        let diagram = || {
            let past = is_asking.then(|| session.detached());
            sequence(past.as_ref().unwrap_or(session), self.protocol.event_count(widths.diagram), self.look.hidden)
        };
        let sequence = shows(Pane::Sequence).then(|| Rc::new(diagram()));
        let next = shows(Pane::Next).then(|| Rc::new(next_events(session, NEXT_ROWS[usize::from(is_playing)])));
        let is_forecast = |pane| self.protocol.pane == pane && shows(pane) && !is_asking;
        Contents {
            previews: next
                .as_ref()
                .filter(|_| !is_asking)
                .map(|it| previews(session, &it.0))
                .unwrap_or_default()
                .into(),
            next,
            table: shows(Pane::State)
                .then(|| Rc::new(self.table(session, before.filter(|_| !is_playing), widths.table))),
            rules: has_rules.then(|| Rc::new(rules(session, last.as_ref()))),
            activity: Rc::new(sequence.as_ref().map(|it| Activity::of(session, it)).unwrap_or_default()),
            sequence,
            executors: has_executors.then(|| Rc::new(self.executors(session, before, shows(Pane::Modes)))),
            outcomes: is_forecast(Pane::Election).then(|| cards(session, &outcomes(session), self.shares())),
            forecasts: (is_forecast(Pane::Entries) && !is_playing).then(|| entries(session)),
        }
    }

    fn imported_contents(&self, shows: &dyn Fn(Pane) -> bool, widths: Widths) -> Contents {
        let Some((traced, Ok(replay))) = self.traced.as_ref().map(|it| (it, &it.read)) else {
            return Contents::default();
        };
        let table = || log_table(replay, &traced.state, self.look.is_close, self.protocol.first_entry, widths.table);
        // A log has about two lines for each event of a simulation.
        let events = 2 * self.protocol.event_count(widths.diagram);
        Contents {
            table: shows(Pane::State).then(|| Rc::new(table())),
            sequence: shows(Pane::Sequence).then(|| Rc::new(imported::sequence(replay, events))),
            ..Contents::default()
        }
    }

    fn table(&self, session: &Session, before: Option<&Sim>, room: Room) -> NodeTable {
        let references = self.references().unwrap_or_default();
        let (message, entry) = match (self.protocol.selected(), self.protocol.expanded) {
            (Some(Chosen::Message(name)), _) => (Some(name), None),
            (Some(Chosen::Entry(offset) | Chosen::EntryOn(_, offset)), _) => (None, Some(offset)),
            (_, Some(EventName::Delivery { from, to, number, is_copy })) => (Some((from, to, number, is_copy)), None),
            _ => (None, None),
        };
        let offsets: Vec<u64> = entry.into_iter().chain(self.referenced_offsets()).collect();
        let request = Request {
            width_rem: room.width_rem,
            is_large: room.is_large,
            before,
            has_all_variables: self.look.is_close,
            variables: &references.variables,
            offsets: &offsets,
            browsed: self.protocol.first_entry,
            message,
        };
        node_table(session, &request)
    }

    /// The offsets of the entries that the current chapter of a lesson names.
    pub(crate) fn referenced_offsets(&self) -> Vec<u64> {
        let Some((references, session)) = self.references().zip(self.session()) else { return Vec::new() };
        references.entries.iter().filter_map(|number| number.checked_sub(wording::words(session).first)).collect()
    }

    fn executors(&self, session: &Session, before: Option<&Sim>, compares: bool) -> (Vec<Mode>, Option<String>) {
        let trace = if before.is_some() { session.last_step() } else { &[] };
        let own = Mode::new(session, session.sim(), before, trace);
        match (compares, &self.protocol.comparison) {
            (false, _) => (vec![own], None),
            (true, Some((other, has_diverged))) => {
                let sim = session.sim();
                let takes_time = sim.ids().any(|id| sim.disk_settings(id).durations.apply_us > 0);
                let message = if takes_time { "executor-diverged-by-work" } else { "executor-diverged" };
                (vec![own, other.clone()], has_diverged.then(|| label!(message)))
            }
            (true, None) => (vec![own], Some(label!("executor-too-long", count = EVENTS_MAX))),
        }
    }
}
