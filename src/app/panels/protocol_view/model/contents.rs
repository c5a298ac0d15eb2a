//! Computes the data for the panels beside the cluster view, such as the node table, the next events and the sequence
//! diagram. Hidden panels are skipped, and so is anything that would reveal the answer to a lesson's open question.

use crate::app::common::view::replay::Transition;
use crate::app::common::view::table_parts::Withheld;
use crate::app::common::view::wording;
use crate::app::panels::events::view::preview::previews;
use crate::app::panels::events::view::rows::{NextEvent, next_events};
use crate::app::panels::executor::model::ModeComparison;
use crate::app::panels::executor::view::picture::{Focus, Picture, Subject};
use crate::app::panels::executor::view::queues::ExecutorSnapshot;
use crate::app::panels::inspector::model::card::Inspection;
use crate::app::panels::outcomes::model::Sampling;
use crate::app::panels::outcomes::view::cards::{Cards, cards};
use crate::app::panels::outcomes::view::{Forecast, entries};
use crate::app::panels::rules::view::states::{StateDiagram, state_diagram};
use crate::app::panels::rules::view::{Rules, applied_rules};
use crate::app::panels::sequence::view::activity::Activity;
use crate::app::panels::sequence::view::content::{Sequence, sequence};
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::node_table::view::columns::LogSpace;
use crate::app::stage::node_table::view::run::{TableOptions, node_table};
use crate::app::stage::node_table::view::table::NodeTable;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::protocol_view::Pane;
use crate::label;
use crate::lesson::challenge::Tool;
use crate::outcome::outcomes;
use crate::raft::ReplicaSet;
use crate::session::Session;
use crate::sim::Sim;
use std::rc::Rc;

/// How many next events are listed while paused, and while playing.
const NEXT_ROWS: [usize; 2] = [100, 14];

/// The space of the node table, and the width of the sequence diagram in rem.
#[derive(Clone, Copy, Debug, Default)]
pub struct Widths {
    pub table: LogSpace,
    pub diagram: f64,
}

/// The content of each panel that is visible.
#[derive(Clone, Debug, Default)]
pub struct Contents {
    pub inspection: Option<Rc<Inspection>>,
    pub table: Option<Rc<NodeTable>>,
    /// The next events, and how many more there are.
    pub next: Option<Rc<(Vec<NextEvent>, usize)>>,
    /// What the first of those events would do. Empty while the run plays, or if that would reveal an answer.
    pub previews: Rc<[String]>,
    pub rules: Option<Rc<Rules>>,
    pub states: Option<Rc<StateDiagram>>,
    pub sequence: Option<Rc<Sequence>>,
    /// The busy time and the waiting timers in that diagram.
    pub activity: Rc<Activity>,
    /// The executors in the run's own mode and, while modes are compared, in the other. The text warns if the
    /// comparison has diverged or is unavailable.
    pub executors: Option<Rc<(Vec<ExecutorSnapshot>, Option<String>)>>,
    pub executor_picture: Option<Rc<Picture>>,
    /// How the election can end. Also `None` if that would reveal an answer.
    pub outcomes: Option<Cards>,
    /// *Safe entries*. Also `None` while the run plays, or if the rows would reveal an answer.
    pub forecasts: Option<Vec<Forecast>>,
}

fn rules(session: &Session, last_event: Option<&Transition>, withheld: Withheld) -> Rules {
    let applied = last_event.map(|last_event| applied_rules(session, &last_event.checks)).unwrap_or_default();
    let caption = match last_event.map(|last_event| last_event.node) {
        _ if withheld == Withheld::Commits => label!("lessons-hidden-until-answer"),
        None => label!("rules-start"),
        Some(Some(id)) if !applied.is_empty() => {
            label!("rules-by", node = wording::node(session, id), event = session.begun())
        }
        Some(_) => label!("rules-none"),
    };
    let protocol = &session.base().protocol;
    Rules { family: protocol.family(), caption, applied, disabled: protocol.switched_off() }
}

fn executor_picture(
    run: RunContext<'_>,
    session: &Session,
    (modes, warning): &(Vec<ExecutorSnapshot>, Option<String>),
    compares_modes: bool,
) -> Picture {
    let references = run.references().unwrap_or_default();
    let subject = if compares_modes {
        Subject::Designs
    } else if references.has_threads && !run.view_state.is_close {
        Subject::Threads
    } else {
        Subject::Executors
    };
    let nodes = match run.protocol_view.selected() {
        Some(Selected::Node(id)) if references.nodes.is_empty() => ReplicaSet::only(id),
        _ => references.nodes,
    };
    let focus = Focus { nodes, task: references.task };
    Picture { warning: warning.clone(), ..Picture::new(session, modes, subject, focus) }
}

impl Contents {
    pub fn of(
        run: RunContext<'_>,
        modes: &ModeComparison,
        sampling: &Sampling,
        is_visible: &dyn Fn(Pane) -> bool,
        widths: Widths,
    ) -> Self {
        let Some(session) = run.session else { return Self::default() };
        let is_playing = run.is_moving;
        let has_rules = is_visible(Pane::Rules) || is_visible(Pane::AllRules);
        let has_executors = is_visible(Pane::Executor) || is_visible(Pane::Modes);
        // Replaying the last event is the costly part, and the table's highlights are not worth it during playback.
        let needs_last_event = has_rules || has_executors || is_visible(Pane::State) && !is_playing;
        let last_event = needs_last_event.then(|| Transition::last(session)).flatten();
        // The rules of the last event would say whether it has committed an entry.
        let last_event = last_event.filter(|_| run.withheld() != Withheld::Commits);
        let before = last_event.as_ref().map(|last_event| &last_event.before);
        // The known future would reveal the answer to an open question, or the event of a later beat.
        let is_asking = run.has_open_question();
        let diagram = || {
            let past = (is_asking || run.lesson_player.unfinished_passage().is_some()).then(|| session.detached());
            sequence(
                past.as_ref().unwrap_or(session),
                run.protocol_view.event_count(widths.diagram),
                run.view_state.hidden,
            )
        };
        let sequence = is_visible(Pane::Sequence).then(|| Rc::new(diagram()));
        let next = is_visible(Pane::Next).then(|| Rc::new(next_events(session, NEXT_ROWS[usize::from(is_playing)])));
        let shows_forecast = |pane| run.protocol_view.pane == pane && is_visible(pane) && !is_asking;
        // The text of a chapter needs the column for itself, unless it asks for the rules.
        let has_chapter_text =
            run.lesson_player.course().is_some() || run.scenario_chapter().is_some() || run.question().is_some();
        let lists_rules =
            run.view_state.is_close && !is_playing && (!has_chapter_text || run.protocol_view.pane == Pane::Rules);
        let executors = has_executors.then(|| Rc::new(modes.executors(session, before, is_visible(Pane::Modes))));
        Self {
            inspection: Inspection::of(run, last_event.as_ref().filter(|_| lists_rules)).map(Rc::new),
            previews: next
                .as_deref()
                .filter(|_| !is_asking && !is_playing)
                .map(|(events, _)| previews(session, events))
                .unwrap_or_default()
                .into(),
            next,
            table: is_visible(Pane::State).then(|| {
                Rc::new(run_table(run, session, before.filter(|_| !is_playing), widths.table, shows_votes(run)))
            }),
            rules: has_rules.then(|| Rc::new(rules(session, last_event.as_ref(), run.withheld()))),
            states: is_visible(Pane::States).then(|| Rc::new(state_diagram(session))),
            activity: Rc::new(sequence.as_ref().map(|it| Activity::of(session, it)).unwrap_or_default()),
            sequence,
            executor_picture: executors
                .as_deref()
                .map(|it| Rc::new(executor_picture(run, session, it, is_visible(Pane::Modes)))),
            executors,
            outcomes: shows_forecast(Pane::Election)
                .then(|| cards(session, &outcomes(session), sampling.shares(session))),
            forecasts: (shows_forecast(Pane::Entries) && !is_playing).then(|| entries(session)),
        }
    }
}

/// Whether the table has each node's term and vote. A lesson names the variables that it needs.
pub fn shows_votes(run: RunContext<'_>) -> bool {
    run.lesson_player.course().is_none() || run.challenge_attempt().is_some() && run.allows_any(&[Tool::Timeout])
}

/// The node table, which includes the entries and variables that are selected or that a lesson's text refers to.
/// `has_votes` adds each node's term and vote.
pub fn run_table(
    run: RunContext<'_>,
    session: &Session,
    before: Option<&Sim>,
    space: LogSpace,
    has_votes: bool,
) -> NodeTable {
    let references = run.references().unwrap_or_default();
    let (message, entry) = match run.protocol_view.selected() {
        Some(Selected::Message(name)) => (Some(name), None),
        Some(Selected::Entry(offset) | Selected::EntryOn(_, offset)) => (None, Some(offset)),
        _ => (None, None),
    };
    let offsets: Vec<u64> = entry.into_iter().chain(run.referenced_offsets()).collect();
    let framed_entries = (run.callout.is_some() || run.lesson_player.passage().is_some()).then(|| run.framed_entries());
    let request = TableOptions {
        width_rem: space.width_rem,
        is_large: space.is_large,
        before,
        has_all_variables: run.view_state.is_close,
        prefers_logs: run.walkthrough().is_some(),
        omits_empty_logs: run.is_sandbox() && !run.view_state.is_close,
        has_votes,
        variables: &references.variables,
        offsets: &offsets,
        scrolled_offset: run.protocol_view.first_entry,
        message,
        framed: framed_entries.as_deref(),
        withheld: run.withheld(),
    };
    node_table(session, &request)
}
