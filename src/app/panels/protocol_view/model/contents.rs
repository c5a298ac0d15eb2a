//! Computes the data for the panels beside the cluster view, such as the node table, the next events and the sequence
//! diagram. Hidden panels are skipped, and so is anything that would reveal the answer to a lesson's open question.

use crate::app::common::view::replay::Transition;
use crate::app::common::view::table_parts::Withheld;
use crate::app::panels::events::view::preview::previews;
use crate::app::panels::events::view::rows::{NextEvent, next_events};
use crate::app::panels::executor::model::ModeComparison;
use crate::app::panels::executor::view::picture::{Focus, Picture, Subject};
use crate::app::panels::executor::view::queues::ExecutorSnapshot;
use crate::app::panels::inspector::model::card::Inspection;
use crate::app::panels::outcomes::model::OutcomeSampling;
use crate::app::panels::outcomes::view::cards::{Cards, cards};
use crate::app::panels::rules::view::states::{StateDiagram, state_diagram};
use crate::app::panels::rules::view::{Rules, applied_rules};
use crate::app::panels::sequence::view::activity::Activity;
use crate::app::panels::sequence::view::content::{Sequence, sequence};
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::cluster::view::arrows::DETAILED_NODES_MAX;
use crate::app::stage::node_table::view::columns::{LogSpace, Tightening};
use crate::app::stage::node_table::view::run::{NARROW_REM, TableOptions, node_table};
use crate::app::stage::node_table::view::table::NodeTable;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::protocol_view::Pane;
use crate::label;
use crate::lesson::challenge::Tool;
use crate::outcome::outcomes;
use crate::raft::ReplicaId;
use crate::report::outcomes::forecasts::{Forecast, entry_forecasts};
use crate::report::wording;
use crate::session::Session;
use crate::sim::Sim;
use std::rc::Rc;

/// How many next events are listed.
const NEXT_ROWS_PAUSED: usize = 100;
const NEXT_ROWS_PLAYING: usize = 14;

/// The space of the node table, and the width of the sequence diagram in rem.
#[derive(Clone, Copy, Debug, Default)]
pub struct Widths {
    pub table_space: LogSpace,
    pub diagram_rem: f64,
}

/// The content of each panel that is visible.
#[derive(Clone, Debug, Default)]
pub struct Contents {
    pub inspection: Option<Rc<Inspection>>,
    pub table: Option<Rc<NodeTable>>,
    /// The next events, and how many more there are.
    pub next_events: Option<Rc<(Vec<NextEvent>, usize)>>,
    /// What each of the first few of those events would do. Empty while the run plays, or if that would reveal an
    /// answer.
    pub previews: Rc<[String]>,
    pub rules: Option<Rc<Rules>>,
    pub state_diagram: Option<Rc<StateDiagram>>,
    pub sequence: Option<Rc<Sequence>>,
    /// The busy time and the waiting timers in that diagram.
    pub activity: Rc<Activity>,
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

fn run_state_diagram(run: RunContext<'_>, session: &Session) -> StateDiagram {
    let diagram = state_diagram(session);
    if run.marks_last_event() {
        diagram
    } else {
        StateDiagram { taken_edges: Vec::new(), caption: String::new(), ..diagram }
    }
}

fn executor_picture(
    run: RunContext<'_>,
    session: &Session,
    (snapshots, warning): &(Vec<ExecutorSnapshot>, Option<String>),
    compares_modes: bool,
) -> Picture {
    // `references` has what the current text of a lesson refers to: nodes or a task.
    let references = run.references().unwrap_or_default();
    let subject = if compares_modes { Subject::Designs } else { Subject::Executor };
    let node = run.protocol_view.task_node.unwrap_or(ReplicaId(0));
    // Until the beat's event, the mark would fall on an earlier task of the same kind.
    let task = if references.nodes.contains(node) && run.reached_beat().is_some() { references.task } else { None };
    let focus = Focus { subject, node, task, elapsed_us: run.playback.task_moves.elapsed_us(session) };
    Picture { warning: warning.clone(), ..Picture::new(session, snapshots, focus) }
}

impl Contents {
    pub fn of(
        run: RunContext<'_>,
        mode_comparison: &ModeComparison,
        sampling: &OutcomeSampling,
        is_visible: &dyn Fn(Pane) -> bool,
        widths: Widths,
    ) -> Self {
        let Some(session) = run.session else { return Self::default() };
        let (is_playing, is_protocol_view) = (run.is_moving, run.view_state.is_protocol_view);
        let has_rules = is_visible(Pane::Rules) || is_visible(Pane::AllRules);
        let has_executors = is_visible(Pane::Executor) || is_visible(Pane::Modes);
        // Replaying the last event is the costly part, and the table's highlights are not worth it during playback.
        let needs_last_event = has_rules || has_executors || is_visible(Pane::State) && !is_playing;
        let last_event = needs_last_event.then(|| Transition::last(session)).flatten();
        // The rules of the last event would say whether it has committed an entry.
        let last_event = last_event.filter(|_| run.withheld() != Withheld::Commits);
        let sim_before = last_event.as_ref().map(|last_event| &last_event.before);
        // The diagram normally includes later events that were already played. Those would reveal the answer to an open
        // question, or what a lesson has yet to narrate.
        let build_sequence = || {
            let session_until_now =
                (run.has_open_question() || run.conceals_future() || run.lesson_player.unfinished_passage().is_some())
                    .then(|| session.detached());
            let event_count = run.protocol_view.event_count(widths.diagram_rem);
            sequence(session_until_now.as_ref().unwrap_or(session), event_count, run.view_state.hidden_traffic)
        };
        let sequence = is_visible(Pane::Sequence).then(|| Rc::new(build_sequence()));
        let next_event_limit = if is_playing { NEXT_ROWS_PLAYING } else { NEXT_ROWS_PAUSED };
        let listed_events = is_visible(Pane::Next).then(|| Rc::new(next_events(session, next_event_limit)));
        let shows_forecast = |pane| run.protocol_view.pane == pane && is_visible(pane) && !run.hides_predictions();
        // The inspector can list the last event's rules. It shares a column with a chapter's text, so beside such a
        // text it does so only if the *Rules* tab is selected. Beside a list of tasks, a second list would compete.
        let has_chapter_text =
            run.lesson_player.course().is_some() || run.scenario_chapter_index().is_some() || run.has_open_question();
        let lists_rules = is_protocol_view
            && !is_playing
            && !has_executors
            && (!has_chapter_text || run.protocol_view.pane == Pane::Rules);
        let executors = has_executors.then(|| mode_comparison.executors(session, sim_before, is_visible(Pane::Modes)));
        Self {
            inspection: Inspection::of(run, last_event.as_ref().filter(|_| lists_rules)).map(Rc::new),
            previews: listed_events
                .as_deref()
                .filter(|_| !run.hides_predictions() && !is_playing)
                .map(|(events, _)| previews(session, events))
                .unwrap_or_default()
                .into(),
            next_events: listed_events,
            table: is_visible(Pane::State).then(|| {
                Rc::new(run_table(
                    run,
                    session,
                    sim_before.filter(|_| !is_playing && run.marks_last_event()),
                    widths.table_space,
                    shows_votes(run, widths.table_space),
                ))
            }),
            rules: has_rules.then(|| Rc::new(rules(session, last_event.as_ref(), run.withheld()))),
            state_diagram: is_visible(Pane::States).then(|| Rc::new(run_state_diagram(run, session))),
            activity: Rc::new(sequence.as_ref().map(|sequence| Activity::of(session, sequence)).unwrap_or_default()),
            sequence,
            executor_picture: executors
                .as_ref()
                .map(|executors| Rc::new(executor_picture(run, session, executors, is_visible(Pane::Modes)))),
            outcomes: shows_forecast(Pane::Election)
                .then(|| cards(session, &outcomes(session), sampling.shares(session))),
            forecasts: (shows_forecast(Pane::Entries) && !is_playing).then(|| entry_forecasts(session)),
        }
    }
}

/// Whether the table has each node's term and vote. A lesson shows only the variables that its text names, except in a
/// challenge that lets the user start elections. Elsewhere, a narrow table leaves them to the cluster view, unless that
/// has too many nodes to show them.
fn shows_votes(run: RunContext<'_>, space: LogSpace) -> bool {
    if run.lesson_player.course().is_some() {
        return run.challenge_attempt().is_some() && run.allows_any(&[Tool::Timeout]);
    }
    space.width_rem >= NARROW_REM
        || run.session.is_some_and(|session| usize::from(session.sim().replicas()) > DETAILED_NODES_MAX)
}

/// The node table, which includes the entries and variables that are selected or that a lesson's text refers to.
/// `has_votes` adds each node's term and vote.
pub fn run_table(
    run: RunContext<'_>,
    session: &Session,
    sim_before: Option<&Sim>,
    space: LogSpace,
    has_votes: bool,
) -> NodeTable {
    let (references, is_protocol_view) = (run.references().unwrap_or_default(), run.view_state.is_protocol_view);
    let (selected_message, selected_offset) = match run.protocol_view.selected() {
        Some(Selected::Message(name)) => (Some(name), None),
        Some(Selected::Entry(offset) | Selected::EntryOn(_, offset)) => (None, Some(offset)),
        _ => (None, None),
    };
    let offsets: Vec<u64> = selected_offset.into_iter().chain(run.referenced_offsets()).collect();
    // The entries that a node's speech bubble or a lesson's narration mentions get a frame.
    let framed_entries = (run.callout.is_some() || run.lesson_player.passage().is_some()).then(|| run.framed_entries());
    let mut variables = references.variables;
    if is_protocol_view && let Some(callout) = run.callout {
        variables.extend(callout.reason.variables.iter().flat_map(|&(_, keys)| keys));
    }
    let options = TableOptions {
        width_rem: space.width_rem,
        is_large: space.is_large,
        // A lesson's text may be about any column.
        tightening: if run.is_simple_sandbox() { space.tightening } else { Tightening::Nothing },
        sim_before,
        has_all_variables: is_protocol_view,
        prefers_logs: run.walkthrough().is_some(),
        folds_opening: run.is_simple_sandbox(),
        has_votes,
        required_variables: &variables,
        unfolded_offsets: &offsets,
        scrolled_offset: run.protocol_view.first_entry,
        selected_message,
        framed_entries: framed_entries.as_deref(),
        withheld: run.withheld(),
    };
    node_table(session, &options)
}
