//! The actions on a selected node, message, client or partition, and the commands that they produce.

use crate::app::common::view::flights::duplicate;
use crate::app::common::view::wording::{self, language};
use crate::app::stage::cluster::view::scene::next_value;
use crate::explain::Question;
use crate::label;
use crate::raft::{MemberChange, Replica, ReplicaId, ReplicaSet, RoleKind, SHUTDOWN_TIMEOUT_US};
use crate::session::Session;
use crate::sim::{Action, ClientOptions, Command, EventName, FlightName, Groups, What, client_id, client_number};
use crate::text::{Sentence, capital};

/// From one steady write to the next, in microseconds.
const STEADILY_US: u32 = 1_000_000;

/// A subject that the user can select.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Chosen {
    Node(ReplicaId),
    Message(FlightName),
    /// A log entry, by offset.
    Entry(u64),
    /// The entry that one node holds at an offset.
    EntryOn(ReplicaId, u64),
    /// A link, by sender and receiver.
    Link(ReplicaId, ReplicaId),
    /// A client, counted from 0.
    Client(u8),
    /// The network partition.
    Water,
}

/// An action in the cluster view.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Act {
    Crash(ReplicaId),
    /// Restarts a node, with an empty disk if `is_wiped`.
    Start {
        node: ReplicaId,
        is_wiped: bool,
    },
    /// Resumes a paused node.
    Resume(ReplicaId),
    /// Fires a node's election timer.
    TimeOut(ReplicaId),
    /// Adds or removes a voter.
    SetVoter {
        node: ReplicaId,
        votes: bool,
    },
    /// Transfers leadership to a node.
    HandOver(ReplicaId),
    /// The client reads.
    Read,
    /// Replaces one voter with another node.
    Replace {
        node: ReplicaId,
        by: ReplicaId,
    },
    /// Partitions some nodes from the rest.
    CutOff {
        nodes: ReplicaSet,
        with_client: bool,
    },
    /// Moves a node to another node's side of the partition.
    Join {
        node: ReplicaId,
        with: ReplicaId,
    },
    /// Appends the next value directly on a node.
    WriteHere(ReplicaId),
    /// The client writes the next value.
    Write,
    /// Starts or stops continuous writes.
    WriteSteadily(bool),
    Deliver(FlightName),
    /// Holds or releases a message.
    Hold {
        message: FlightName,
        is_held: bool,
    },
    Drop(FlightName),
    /// Heals the partition.
    Mend,
    Duplicate(FlightName),
}

/// A row of a menu.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// What it says.
    pub text: String,
    /// The letter that presses it.
    pub letter: char,
    /// What it does; nothing for the row that opens everything known of the thing.
    pub act: Option<Act>,
}

/// The menu of a thing: first the reason, then what can be done.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Menu {
    /// The accessible name of the thing.
    pub name: String,
    /// Why it is as it is.
    pub reason: Sentence,
    /// What can be done to it.
    pub rows: Vec<Row>,
}

/// `id` is the Fluent id of the label.
fn row(id: &str, letter: char, act: Act) -> Row {
    Row { text: label!(id), letter, act: Some(act) }
}

fn details() -> Row {
    Row { text: label!("action-all-details"), letter: 'A', act: None }
}

/// The menu of a thing; `None` once the thing is gone.
#[must_use]
pub fn menu(session: &Session, chosen: Chosen) -> Option<Menu> {
    let words = wording::words(session);
    match chosen {
        Chosen::Node(id) => {
            let name = wording::node(session, id);
            Some(Menu { name, reason: wording::node_reason(session, id), rows: node_rows(session, id) })
        }
        Chosen::Message(message) => message_menu(session, message),
        Chosen::Entry(offset) => {
            let answer = wording::answer(session, Question::WhyNotCommitted { offset });
            let name = format!("{} {}", capital(words.entry), words.number(offset));
            Some(Menu { name, reason: answer, rows: vec![details()] })
        }
        Chosen::EntryOn(id, offset) => {
            Some(Menu { reason: wording::entry(session, id, offset)?, ..menu(session, Chosen::Entry(offset))? })
        }
        Chosen::Link(from, to) => {
            let is_cut = session.sim().is_blocked(from, to);
            let reason = language().link_state(session.sim().is_cut(from, to), is_cut);
            let name = wording::plain(session, &language().link(from, to));
            Some(Menu { name, reason: reason.into(), rows: vec![details()] })
        }
        Chosen::Client(_) => {
            let scene = crate::app::stage::cluster::view::scene::scene(session);
            let name = scene.client?.name;
            let is_steady = session.sim().clients().first().is_some_and(|client| client.every_us() > 0);
            let steadily = if is_steady { "action-stop-writing" } else { "action-write-continuously" };
            let mut rows =
                vec![row("action-write", 'W', Act::Write), row(steadily, 'Y', Act::WriteSteadily(!is_steady))];
            if session.base().protocol.answers_clients() {
                rows.push(row("action-read", 'R', Act::Read));
            }
            rows.push(details());
            Some(Menu { name: name.clone(), reason: name.into(), rows })
        }
        Chosen::Water => {
            let islands = islands(session);
            let rows = vec![row("page-heal-partition", 'M', Act::Mend)];
            (islands.len() > 1).then(|| Menu {
                name: label!("page-heal-partition"),
                reason: language().water(&islands),
                rows,
            })
        }
    }
}

/// The nodes on each island.
fn islands(session: &Session) -> Vec<ReplicaSet> {
    let groups = session.sim().groups();
    let mut islands = vec![ReplicaSet::default(); usize::from(groups.last()) + 1];
    for id in session.sim().ids() {
        islands[usize::from(groups.of(id))].insert(id);
    }
    islands.retain(|island| !island.is_empty());
    islands
}

fn node_rows(session: &Session, id: ReplicaId) -> Vec<Row> {
    let sim = session.sim();
    // The leader is asked, also about a node that will never come back.
    let protocol = &sim.settings().protocol;
    let can_change = sim.leader().is_some() && protocol.changes_voters();
    let is_voter = sim.voters().contains(id);
    let set_voter = can_change.then(|| {
        row(
            if is_voter { "action-remove-voter" } else { "action-add-voter" },
            'V',
            Act::SetVoter { node: id, votes: !is_voter },
        )
    });
    let Some(replica) = sim.replica(id) else {
        let mut rows = vec![
            row("action-restart", 'S', Act::Start { node: id, is_wiped: false }),
            row("action-restart-with-an-empty-disk", 'E', Act::Start { node: id, is_wiped: true }),
        ];
        rows.extend(set_voter.filter(|_| is_voter));
        // One that runs and has no vote can take its place.
        let spare = sim.ids().find(|&other| !sim.voters().contains(other) && sim.replica(other).is_some());
        if let Some(by) = spare.filter(|_| is_voter && can_change && protocol.answers_clients()) {
            rows.push(Row {
                text: wording::plain(session, &language().replaced_by(by)),
                ..row("action-replace-voter", 'N', Act::Replace { node: id, by })
            });
        }
        rows.push(details());
        return rows;
    };
    let mut rows = vec![row("action-crash", 'C', Act::Crash(id))];
    if sim.is_paused(id) {
        rows.insert(0, row("action-resume", 'G', Act::Resume(id)));
    } else if replica.campaigns_on().is_some() {
        rows.push(row("action-force-timeout", 'T', Act::TimeOut(id)));
    }
    let islands = islands(session);
    if islands.iter().any(|island| island.contains(id) && island.len() > 1) {
        rows.push(row("action-isolate", 'X', Act::CutOff { nodes: ReplicaSet::only(id), with_client: false }));
    }
    // Each other island is called after its first node.
    for with in islands.iter().filter(|island| !island.contains(id)).filter_map(|island| island.iter().next()).take(2) {
        let joins = Act::Join { node: id, with };
        rows.push(Row { text: wording::plain(session, &language().join(with)), ..row("action-connect", 'I', joins) });
    }
    if !sim.is_paused(id) && replica.status().role == RoleKind::Leader {
        rows.push(row("action-write-here", 'W', Act::WriteHere(id)));
    }
    if is_voter && replica.status().role != RoleKind::Leader && sim.leader().is_some() && protocol.answers_clients() {
        rows.push(row("action-transfer-leadership", 'O', Act::HandOver(id)));
    }
    rows.extend(set_voter);
    rows.push(details());
    rows
}

fn message_menu(session: &Session, name: FlightName) -> Option<Menu> {
    let (from, to, number, is_copy) = name;
    let sim = session.sim();
    let is_it = |key: &crate::sim::DeliveryKey| (key.from, key.to, key.number, key.is_copy) == name;
    let (_, flight) = sim.flights().find(|(key, _)| is_it(key))?;
    let sent = |event: &crate::sim::TraceEvent| {
        event.replica == from
            && matches!(event.what, What::Sent { to: whom, number: n, .. } if (whom, n) == (to, number))
    };
    let step = session.traces().rev().find(|(_, trace)| trace.events.iter().any(sent));
    let why = step.map(|(_, trace)| wording::describe(session, trace, false));

    let is_held = flight.held.is_some();

    let (hold, key) = if is_held { ("action-release", 'L') } else { ("action-hold", 'H') };
    let mut rows = vec![
        row("action-deliver", 'N', Act::Deliver(name)),
        row(hold, key, Act::Hold { message: name, is_held: !is_held }),
        row("action-drop", 'D', Act::Drop(name)),
    ];
    rows.extend(duplicate(sim, name).map(|_| row("action-duplicate", 'U', Act::Duplicate(name))));
    rows.push(details());
    let summary = flight.message.summary();
    let event = EventName::Delivery { from, to, number, is_copy };
    let title = wording::plain(session, &language().pending(&event, Some(&summary)));
    let reason = why.unwrap_or_else(|| language().sender_and_receiver(from, to));
    Some(Menu { name: title, reason, rows })
}

/// Everybody's group after some nodes were put into another one. Groups are numbered without gaps, the largest first: whoever joins
/// later, such as a client, is then with most of the others. `clients` is how many clients have a group.
fn regroup(session: &Session, clients: usize, put: impl Fn(ReplicaId, u8) -> u8) -> Command {
    let (sim, old) = (session.sim(), session.sim().groups());
    let clients = (0..clients).filter_map(|client| u8::try_from(client).ok()).map(client_id);
    let wanted: Vec<(ReplicaId, u8)> = sim.ids().chain(clients).map(|id| (id, put(id, old.of(id)))).collect();
    let mut numbers: Vec<u8> = Vec::new();
    for &(_, group) in &wanted {
        if !numbers.contains(&group) {
            numbers.push(group);
        }
    }
    let size = |group: u8| wanted.iter().filter(|(id, it)| *it == group && client_number(*id).is_none()).count();
    numbers.sort_by_key(|&group| std::cmp::Reverse(size(group)));
    let mut groups = Groups::default();
    for (id, group) in wanted {
        let number = numbers.iter().position(|&known| known == group).unwrap_or(0);
        groups.put(id, u8::try_from(number).unwrap_or(0));
    }
    if groups.last() == 0 { Command::Heal } else { Command::Partition { groups } }
}

/// What an act means for the run, as commands that are done one after the other.
#[must_use]
pub fn commands(session: &Session, act: Act) -> Vec<Command> {
    let sim = session.sim();
    let value = next_value(sim);
    let join_first = || sim.clients().is_empty().then(|| Command::AddClient { options: ClientOptions::default() });
    match act {
        Act::Crash(replica) => vec![Command::Crash { replica, keep_unflushed: false }],
        Act::Start { node: replica, is_wiped } => vec![Command::Restart { replica, is_wiped }],
        Act::Resume(replica) => vec![Command::Resume { replica }],
        Act::TimeOut(replica) => sim.campaign(replica).map(|event| Command::RunNow { event }).into_iter().collect(),
        Act::SetVoter { node: voter, votes } => {
            let how = if votes { MemberChange::Add } else { MemberChange::Remove };
            let leader =
                sim.leader().map(|(replica, _)| Command::ChangeMembers { replica, how, who: ReplicaSet::only(voter) });
            leader.into_iter().collect()
        }
        Act::Replace { node, by } => {
            let who = sim.voters().all().without(ReplicaSet::only(node)).union(ReplicaSet::only(by));
            let how = MemberChange::Replace;
            sim.leader().map(|(replica, _)| Command::ChangeMembers { replica, how, who }).into_iter().collect()
        }
        Act::HandOver(to) => {
            sim.leader().map(|(replica, _)| Command::Transfer { replica, to: Some(to) }).into_iter().collect()
        }
        Act::Read => join_first().into_iter().chain([Command::ClientRead { client: 0, key: 0 }]).collect(),
        Act::CutOff { nodes, with_client } => {
            let own = sim.groups().last() + 1;
            let goes = |id: ReplicaId| if client_number(id).is_some() { with_client } else { nodes.contains(id) };
            // A client that nobody has used yet joins the cluster now, to stand on this side.
            let clients = sim.clients().len().max(usize::from(with_client));
            let cut = regroup(session, clients, |id, group| if goes(id) { own } else { group });
            join_first().filter(|_| with_client).into_iter().chain([cut]).collect()
        }
        Act::Join { node, with } => {
            let groups = sim.groups();
            let (mine, theirs) = (groups.of(node), groups.of(with));
            // The last node takes the clients along: alone on their island they would reach nobody.
            let is_last = sim.ids().all(|id| id == node || groups.of(id) != mine);
            let goes = |id: ReplicaId, group: u8| id == node || is_last && group == mine;
            vec![regroup(session, sim.clients().len(), |id, group| if goes(id, group) { theirs } else { group })]
        }
        Act::WriteHere(replica) => vec![Command::Append { replica, key: 0, value, count: 1 }],
        Act::Write => {
            let write = Command::ClientRequest { client: 0, key: 0, value };
            join_first().into_iter().chain([write]).collect()
        }
        Act::WriteSteadily(is_on) => {
            let rate = Command::SetRate { client: 0, every_us: if is_on { STEADILY_US } else { 0 } };
            join_first().into_iter().chain([rate]).collect()
        }
        Act::Deliver((from, to, number, is_copy)) => {
            vec![Command::RunNow { event: EventName::Delivery { from, to, number, is_copy } }]
        }
        Act::Hold { message: (from, to, number, is_copy), is_held } => {
            vec![Command::SetHeld { from, to, number, is_copy, is_held }]
        }
        Act::Drop((from, to, number, is_copy)) => vec![Command::Drop { from, to, number, is_copy }],
        Act::Duplicate(name) => duplicate(sim, name).into_iter().collect(),
        Act::Mend => vec![Command::Heal],
    }
}

/// The equivalent of a command that can run at a later time; `None` if its event may be gone by then.
pub(crate) fn schedulable(session: &Session, action: Action) -> Option<Action> {
    let Some(command) = action.as_command() else { return Some(action) };
    match command {
        Command::RunNow { event } if session.sim().campaign(event.place()) == Some(event) => {
            Some(Command::SetTimeout { replica: event.place(), after_us: 0 }.into())
        }
        _ => (!command.names_an_event()).then_some(action),
    }
}

/// A graceful shutdown with the default timeout.
pub(crate) fn shutdown(replica: ReplicaId) -> Command {
    Command::Shutdown { replica, timeout_ms: u32::try_from(SHUTDOWN_TIMEOUT_US / 1_000).unwrap_or(u32::MAX) }
}
