//! The details that the inspector shows under *More* for its *subject*: the selected node, message, link, client or
//! entry.
//!
//! Every subject has the same structure (a sentence, fields, tables and actions), so one component draws them all.

use crate::app::panels::events::view::rows::message_actions;
use crate::app::panels::inspector::view::causes::Thread;
use crate::app::stage::cluster::model::actions::{Selected, shutdown};
use crate::app::stage::cluster::model::description::describe;
use crate::app::stage::cluster::view::scene::next_value;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::explain::{Question, entry_at, entry_on, holders};
use crate::label;
use crate::raft::{Replica, ReplicaId, RoleKind, Traffic, Verdict};
use crate::report::entry_names::read_result;
use crate::report::fields::{self, Row};
use crate::report::flights::{duplicate, find_flight};
use crate::report::pending::{QueuedTask, tasks};
use crate::report::rpc::{MessageNamer, accessible_name, request_name};
use crate::report::wording::{self, language};
use crate::session::Session;
use crate::sim::{
    ClientOperation, Command, EventName, Flight, FlightName, LinkConditions, Outcome, TraceEventKind, client_id, fate,
};
use crate::text::{Sentence, capital};

/// A table in the inspector.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Table {
    pub caption: String,
    /// The column headings.
    pub headings: Vec<String>,
    /// The cells, row by row.
    pub rows: Vec<Vec<String>>,
}

/// A vertical list of buttons.
#[derive(Clone, Debug, PartialEq)]
pub struct List {
    pub heading: &'static str,
    /// A note on the whole list.
    pub note: String,
    pub buttons: Vec<Button>,
}

/// The effect of a button.
#[derive(Clone, Debug, PartialEq)]
pub enum ButtonAction {
    /// Applies commands as one action.
    Perform(Vec<Command>),
    /// Controls playback, for example by going to an earlier event.
    Playback(PlaybackMsg),
    /// Opens the details of another subject.
    Inspect(Selected),
}

/// A button in the inspector.
#[derive(Clone, Debug, PartialEq)]
pub struct Button {
    /// The label.
    pub text: String,
    /// The effect of selecting the button.
    pub action: ButtonAction,
}

/// The parameter that a numeric field sets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    /// The delay to add to a message, in microseconds.
    Delay(FlightName),
    /// The time between a message and its duplicate, in microseconds. The fields are its sender, receiver and number.
    Duplicate(ReplicaId, ReplicaId, u32),
    /// The rate of a node's clock, in local microseconds per million global ones.
    Clock(ReplicaId),
    /// The interval between a client's periodic writes, in microseconds.
    WriteInterval(u8),
    /// The spacing between the voters' election timeouts, in microseconds. `StaggerTimeouts` is another name for it.
    StaggerTimeouts,
    /// The delay to add to a timer, in microseconds.
    Postpone(EventName),
}

impl Purpose {
    /// The command that applies a value, which is given in the stored unit.
    #[must_use]
    pub const fn command(self, value: u32) -> Command {
        match self {
            Self::Delay((from, to, message_number, is_copy)) => {
                Command::Delay { from, to, number: message_number, is_copy, by_us: value }
            }
            Self::Duplicate(from, to, message_number) => {
                Command::Duplicate { from, to, number: message_number, after_us: value }
            }
            Self::Clock(replica) => Command::SetClock { replica, rate_ppm: value },
            Self::WriteInterval(client) => Command::SetRate { client, every_us: value },
            Self::StaggerTimeouts => Command::SpaceTimers { apart_us: value },
            Self::Postpone(event) => Command::PushBack { event, by_us: value },
        }
    }

    /// The field's initial value in the stored unit, and the number of stored units in one displayed unit. For example,
    /// `(100_000, 1_000)` is 100,000 µs, displayed as 100 ms.
    #[must_use]
    pub const fn first(self) -> (u32, u32) {
        match self {
            Self::Delay(_) => (100_000, 1_000),
            Self::Duplicate(..) => (20_000, 1_000),
            Self::Clock(_) => (1_000_000, 10_000),
            Self::WriteInterval(_) | Self::Postpone(_) => (500_000, 1_000),
            Self::StaggerTimeouts => (300_000, 1_000),
        }
    }
}

/// The details of the selected subject.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Details {
    pub title: String,
    /// An explanation of its current state.
    pub reason: Sentence,
    /// Its fields, under the protocol's own names.
    pub rows: Vec<Row>,
    /// Its tables, such as a leader's replication state or a client's requests.
    pub tables: Vec<Table>,
    /// The actions that apply to it.
    pub actions: Vec<Button>,
    /// The actions that take a numeric value.
    pub numbers: Vec<Purpose>,
    /// For a link: its sender, its receiver and its editable conditions.
    pub conditions: Option<(ReplicaId, ReplicaId, LinkConditions)>,
    /// The causes of a message, or the tasks that are queued on a node's executor.
    pub list: Option<List>,
    /// Buttons that select related subjects.
    pub links: Vec<Button>,
}

fn command_button(text: String, command: Command) -> Button {
    Button { text, action: ButtonAction::Perform(vec![command]) }
}

/// The details of a subject; `None` if it does not exist.
#[must_use]
pub fn details(session: &Session, selected: Selected) -> Option<Details> {
    match selected {
        Selected::Node(id) => node_details(session, id),
        Selected::Message(name) => message_details(session, name),
        Selected::Link(from, to) => session.sim().has_link(from, to).then(|| link_details(session, from, to)),
        Selected::Client(number) => client_details(session, number),
        Selected::Entry(offset) => Some(entry_details(session, None, offset)),
        Selected::EntryOn(id, offset) => Some(entry_details(session, Some(id), offset)),
        Selected::Partition => {
            let description = describe(session, Selected::Partition)?;
            Some(Details { title: description.name, reason: description.reason, ..Details::default() })
        }
    }
}

fn node_details(session: &Session, id: ReplicaId) -> Option<Details> {
    let sim = session.sim();
    let description = describe(session, Selected::Node(id))?;
    let current_rows = fields::replica(session, sim, id);
    let rows = match session.before() {
        Some(sim_before) => fields::mark_changes(current_rows, &fields::replica(session, sim_before, id)),
        None => current_rows,
    };
    let other_nodes = sim.ids().filter(|&other| other != id);
    let link_buttons = other_nodes.map(|to| Button {
        text: wording::plain(session, &language().go_to_label(to)),
        action: ButtonAction::Inspect(Selected::Link(id, to)),
    });
    Some(Details {
        title: description.name,
        reason: description.reason,
        rows,
        tables: replication_table(session, id).into_iter().collect(),
        actions: node_actions(session, id),
        numbers: vec![Purpose::Clock(id)],
        list: task_list(session, id),
        links: link_buttons.collect(),
        conditions: None,
    })
}

fn node_actions(session: &Session, id: ReplicaId) -> Vec<Button> {
    let sim = session.sim();
    let replica = id;
    let Some(running_replica) = sim.replica(id) else {
        return vec![
            command_button(label!("action-restart"), Command::Restart { replica, is_wiped: false }),
            command_button(label!("action-restart-with-an-empty-disk"), Command::Restart { replica, is_wiped: true }),
        ];
    };
    let mut buttons = vec![
        command_button(label!("action-crash"), Command::Crash { replica, keep_unflushed: false }),
        command_button(label!("details-flush-and-crash"), Command::Crash { replica, keep_unflushed: true }),
    ];
    if sim.is_paused(id) {
        buttons.push(command_button(label!("action-resume"), Command::Resume { replica }));
        return buttons;
    }
    buttons.push(command_button(label!("details-pause"), Command::Pause { replica }));
    if let Some(vote_response) = last_vote(session, id) {
        buttons.push(Button {
            text: label!("details-explain-vote"),
            action: ButtonAction::Inspect(Selected::Message(vote_response)),
        });
    }
    buttons.push(command_button(label!("details-shut-down"), shutdown(replica)));
    if running_replica.status().role == RoleKind::Leader && sim.settings().protocol.has_resignation() {
        buttons.push(command_button(label!("details-resign"), Command::Resign { replica }));
    }
    buttons.extend(log_actions(session, id));
    // The node runs the next task if it has the next event, or is in the middle of the current one.
    if sim.next_event().is_some_and(|event| event.replica == id) || sim.open_on() == Some(id) {
        buttons
            .push(Button { text: label!("details-run-one-task"), action: ButtonAction::Playback(PlaybackMsg::Task) });
    }
    buttons
}

/// The actions that take a snapshot and upgrade to a dynamic quorum.
fn log_actions(session: &Session, id: ReplicaId) -> Vec<Button> {
    let sim = session.sim();
    let settings = &sim.settings().protocol;
    let mut buttons = vec![command_button(label!("details-take-a-snapshot"), Command::TakeSnapshot { replica: id })];
    if settings.is_upgradable() && sim.leader().is_some_and(|(leader, _)| leader == id) {
        buttons.push(command_button(label!("details-upgrade-to-dynamic-quorum"), Command::Upgrade { replica: id }));
    }
    buttons
}

/// The last response in which a node granted or rejected a vote.
fn last_vote(session: &Session, id: ReplicaId) -> Option<FlightName> {
    let responses = session.sent().filter_map(|event| match event.kind {
        TraceEventKind::Sent { to, number, summary, .. }
            if event.replica == id && summary.traffic() == Traffic::Votes && summary.verdict != Verdict::Request =>
        {
            Some((id, to, number, false))
        }
        _ => None,
    });
    responses.last()
}

/// A leader's replication state for each other replica.
fn replication_table(session: &Session, id: ReplicaId) -> Option<Table> {
    let peer_lines = fields::peers(session.sim(), id);
    let has_next_index = peer_lines.iter().any(|line| line.next.is_some());
    let headings = wording::words(session).peers;
    let node_heading = label!("details-node");
    let headings = [node_heading.as_str(), headings.match_index]
        .into_iter()
        .chain(has_next_index.then_some(headings.next_index))
        .chain([headings.last_contact]);
    let row = |line: &fields::PeerLine| {
        let leading_cells = [wording::short_node_name(session, line.id), line.matched.clone()];
        let next_index_cell = line.next.clone().filter(|_| has_next_index);
        leading_cells.into_iter().chain(next_index_cell).chain([line.heard.clone()]).collect()
    };
    let caption = label!("details-replication-state");
    let rows: Vec<Vec<String>> = peer_lines.iter().map(row).collect();
    (!rows.is_empty()).then(|| Table { caption, headings: headings.map(str::to_owned).collect(), rows })
}

/// The tasks that are queued on a node's executor, each with a button that runs it now.
fn task_list(session: &Session, id: ReplicaId) -> Option<List> {
    let sim = session.sim();
    let raft_client = sim.raft_client(id)?;
    let (_, tasks_run) = raft_client.executor().counters();
    let last_task = sim.last_ran(id).map(|last_task| wording::plain(session, &language().last_task(last_task)));
    let notes = [Some(language().task_counters(tasks_run, raft_client.empty_polls())), last_task].into_iter().flatten();
    let task = |task: QueuedTask| {
        let number = u32::try_from(task.number).ok()?;
        let event = EventName::Task { replica: id, number };
        let text = language().task_at(&wording::plain(session, &task.description), task.due_us);
        Some(command_button(text, Command::RunNow { event }))
    };
    let buttons = tasks(sim, id).into_iter().filter_map(task).collect();
    let note_texts: Vec<String> = notes.collect();
    Some(List { heading: language().label("details-executor"), note: note_texts.join(" "), buttons })
}

/// How many of the events that led to a message are listed.
const CAUSES_MAX: usize = 6;
/// How many other messages are offered to swap places with a message.
const SWAPS_MAX: usize = 4;

fn message_details(session: &Session, name: FlightName) -> Option<Details> {
    let (from, to, number, _) = name;
    let message_fields = fields::message(session, &name.into())?;
    let causal_chain = Thread::of(session, (from, to, number));
    let cause_button = |&step: &u64| {
        let text = wording::plain(session, &wording::describe(session, session.trace_at(step)?, false));
        Some(Button { text, action: ButtonAction::Playback(PlaybackMsg::GoToStep(step)) })
    };
    let cause_buttons = causal_chain.cause_steps.iter().take(CAUSES_MAX).filter_map(cause_button).collect();
    let in_flight_description = describe(session, Selected::Message(name));
    let (mut buttons, mut numeric_fields) = (Vec::new(), Vec::new());
    if in_flight_description.is_some() {
        numeric_fields = vec![Purpose::Delay(name)];
        numeric_fields.extend(duplicate(session.sim(), name).map(|_| Purpose::Duplicate(from, to, number)));
        // A message that is held, or waits for a paused receiver, has no arrival time to swap.
        let has_arrival_time = |flight: &Flight| flight.held.is_none() && flight.paused_arrival_us.is_none();
        let is_swappable = find_flight(session.sim(), name).is_some_and(has_arrival_time);
        let namer = MessageNamer::in_flight(session);
        buttons.extend(session.sim().flights().filter_map(|(key, flight)| {
            let other_flight = (key.from, key.to, key.number, key.is_copy);
            let can_swap = is_swappable && other_flight != name && has_arrival_time(flight);
            let rpc = namer.name_message((key.from, key.to, key.number), &flight.message);
            let label = accessible_name(session, &rpc, key.from, key.to);
            can_swap.then(|| {
                command_button(language().swap_label(&label), Command::Swap { one: name, other: other_flight })
            })
        }));
        buttons.truncate(SWAPS_MAX);
        let actions = message_actions(session.sim(), name).into_iter();
        buttons.splice(0..0, actions.filter_map(|(id, command)| Some(command_button(label!(id), command?))));
    }
    Some(Details {
        title: message_fields.line,
        reason: in_flight_description.map(|description| description.reason).unwrap_or_default(),
        rows: message_fields.rows,
        actions: buttons,
        numbers: numeric_fields,
        list: Some(List {
            heading: language().label("details-caused-by"),
            note: String::new(),
            buttons: cause_buttons,
        }),
        ..Details::default()
    })
}

fn link_details(session: &Session, from: ReplicaId, to: ReplicaId) -> Details {
    let sim = session.sim();
    let is_cut = sim.is_cut(from, to);

    let set_both_directions = |is_cut: bool| {
        let command = |(from, to)| Command::SetCut { from, to, is_cut };
        ButtonAction::Perform([(from, to), (to, from)].map(command).to_vec())
    };
    let text = if is_cut { label!("details-restore-one-way") } else { label!("details-block-one-way") };
    Details {
        title: capital(&wording::plain(session, &language().link_name(from, to))),
        rows: fields::link(session, from, to),
        actions: vec![
            command_button(text, Command::SetCut { from, to, is_cut: !is_cut }),
            Button {
                text: if is_cut { label!("details-restore-both-ways") } else { label!("details-block-both-ways") },
                action: set_both_directions(!is_cut),
            },
        ],
        conditions: Some((from, to, sim.link(from, to))),
        links: vec![Button {
            text: capital(&wording::plain(session, &language().link_name(to, from))),
            action: ButtonAction::Inspect(Selected::Link(to, from)),
        }],
        ..Details::default()
    }
}

fn field_row((name, value): (&'static str, String)) -> Row {
    Row { name, value, is_changed: false }
}

/// How many requests of a client are listed.
const REQUESTS_MAX: usize = 12;

fn client_details(session: &Session, client_number: u8) -> Option<Details> {
    let (sim, phrases) = (session.sim(), wording::phrases(session));
    let description = describe(session, Selected::Client(client_number))?;
    let client_state = sim.clients().get(usize::from(client_number));
    let request = |request: &crate::sim::ClientRequest| {
        // What became of each log entry that was appended for the request. The client may believe otherwise.
        let actual_outcomes = request.appended_at.iter().map(|&appended_at| {
            phrases.request_result(fate(sim, client_number, request.number, appended_at), appended_at.offset)
        });
        let actual_outcomes: Vec<String> = actual_outcomes.collect();
        vec![
            request_name(request.operation, request.key, request.value),
            match (request.operation, request.outcome) {
                (ClientOperation::Read, Outcome::Acknowledged { .. }) => read_result(request.key, request.result),
                _ => phrases.request_outcome(request.outcome),
            },
            if actual_outcomes.is_empty() && request.operation == ClientOperation::Set {
                label!("details-not-accepted")
            } else {
                actual_outcomes.join(", ")
            },
        ]
    };
    let request_rows: Vec<Vec<String>> = client_state
        .into_iter()
        .flat_map(|client_state| client_state.requests().rev().take(REQUESTS_MAX).map(request))
        .collect();
    let headings = vec![label!("rpc-client"), label!("details-clients-view"), label!("details-actual-outcome")];
    let table = Table { caption: label!("details-requests-newest-first"), headings, rows: request_rows };
    let write_command =
        client_state.map(|_| Command::ClientRequest { client: client_number, key: 0, value: next_value(sim) });
    let write_button = write_command.map(|command| command_button(label!("action-write"), command));
    let periodic_writer = client_state.filter(|client_state| client_state.every_us() > 0);
    let stop_button = periodic_writer.map(|_| {
        command_button(label!("action-stop-writing"), Command::SetRate { client: client_number, every_us: 0 })
    });
    let link_buttons = client_state.into_iter().flat_map(|_| sim.ids()).map(|to| Button {
        text: wording::plain(session, &language().go_to_label(to)),
        action: ButtonAction::Inspect(Selected::Link(client_id(client_number), to)),
    });
    Some(Details {
        title: capital(&wording::plain(session, &language().who(client_id(client_number)))),
        reason: description.reason,
        rows: client_state
            .map(|client_state| language().client_fields(client_state))
            .unwrap_or_default()
            .into_iter()
            .map(field_row)
            .collect(),
        tables: (!table.rows.is_empty()).then_some(table).into_iter().collect(),
        actions: write_button.into_iter().chain(stop_button).collect(),
        numbers: client_state.map(|_| Purpose::WriteInterval(client_number)).into_iter().collect(),
        links: link_buttons.collect(),
        ..Details::default()
    })
}

/// Describes the entry that `holder` has. Without a node, or once that node has deleted the entry, the offset
/// alone identifies it.
fn entry_details(session: &Session, holder: Option<ReplicaId>, offset: u64) -> Details {
    let (sim, terminology) = (session.sim(), wording::words(session));
    let log = |id: ReplicaId| sim.log(id).or_else(|| sim.disk_log(id));
    let row = |id: ReplicaId| {
        let entry = log(id).and_then(|log| log.get(offset));
        let content = entry.map(|entry| wording::plain(session, &language().payload(entry.payload)));
        let term = entry.map_or_else(String::new, |entry| entry.epoch.to_string());
        vec![wording::short_node_name(session, id), term, content.unwrap_or_else(|| label!("details-none"))]
    };
    let headings = vec![label!("details-node"), terminology.epoch.to_owned(), label!("details-content")];
    let selected_entry = holder.and_then(|id| entry_on(sim, id, offset)).or_else(|| entry_at(sim, offset));
    let caption = language().stored_on(selected_entry.map_or(0, |entry| holders(sim, offset, entry).len()));
    Details {
        title: format!("{} {}", capital(terminology.entry), terminology.number(offset)),
        reason: holder
            .and_then(|id| wording::entry(session, id, offset))
            .unwrap_or_else(|| wording::answer(session, Question::WhyNotCommitted { offset })),
        tables: vec![Table { caption, headings, rows: sim.ids().map(row).collect() }],
        ..Details::default()
    }
}
