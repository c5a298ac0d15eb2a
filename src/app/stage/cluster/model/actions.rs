//! The actions on a selected node, message, client or partition, and the commands that they produce.

use crate::app::stage::cluster::view::scene::next_value;
use crate::order::Order;
use crate::raft::{MemberChange, ReplicaId, ReplicaSet, SHUTDOWN_TIMEOUT_US, StateMachineRequest};
use crate::report::flights::duplicate;
use crate::session::Session;
use crate::sim::{ClientOptions, Command, EventName, FlightName, Groups, Sim, client_id, client_number};

/// The interval between continuous writes, in microseconds.
const WRITE_INTERVAL_US: u32 = 1_000_000;

/// A subject that the user can select.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Selected {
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
    Partition,
}

/// An action in the cluster view.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClusterAction {
    Crash(ReplicaId),
    /// Restarts a node, with an empty disk if `is_wiped`.
    Restart {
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
    TransferLeadership(ReplicaId),
    /// The client reads.
    Read,
    /// Replaces one voter with another node.
    Replace {
        node: ReplicaId,
        by: ReplicaId,
    },
    /// Partitions some nodes from the rest.
    Partition {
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
    WriteContinuously(bool),
    Deliver(FlightName),
    /// Holds or releases a message.
    Hold {
        message: FlightName,
        is_held: bool,
    },
    Drop(FlightName),
    /// Heals the partition.
    Heal,
    Duplicate(FlightName),
}

/// Builds the command that moves each node, and `client_count` clients, to a side of a partition. `new_group` maps
/// an id and its current group to its new group. The groups are then renumbered without gaps, largest first, so a
/// client that joins later is on the largest side.
fn regroup(session: &Session, client_count: usize, new_group: impl Fn(ReplicaId, u8) -> u8) -> Command {
    let (sim, old_groups) = (session.sim(), session.sim().groups());
    let clients = (0..client_count).filter_map(|client| u8::try_from(client).ok()).map(client_id);
    let assignments: Vec<(ReplicaId, u8)> =
        sim.ids().chain(clients).map(|id| (id, new_group(id, old_groups.of(id)))).collect();
    let mut sides: Vec<u8> = Vec::new();
    for &(_, group) in &assignments {
        if !sides.contains(&group) {
            sides.push(group);
        }
    }
    // Only nodes count towards the size of a side, not clients.
    let node_count_of =
        |group| assignments.iter().filter(|&&(id, side)| side == group && client_number(id).is_none()).count();
    sides.order_by_key(|&group| std::cmp::Reverse(node_count_of(group)));
    let mut groups = Groups::default();
    for (id, group) in assignments {
        let side_index = sides.iter().position(|&side| side == group).unwrap_or(0);
        groups.put(id, u8::try_from(side_index).unwrap_or(0));
    }
    // If everyone is in group 0, no partition is left.
    if groups.last() == 0 { Command::Heal } else { Command::Partition { groups } }
}

/// Converts an action into the commands that perform it, in order. Reads and writes use the first client.
#[must_use]
pub fn commands(session: &Session, action: ClusterAction) -> Vec<Command> {
    commands_for_client(session, action, 0, next_value(session.sim()))
}

/// Like [`commands`], with the client that reads or writes, and the value of a write.
pub(crate) fn commands_for_client(session: &Session, action: ClusterAction, client: u8, value: u64) -> Vec<Command> {
    let sim = session.sim();
    let add_first_client =
        || sim.clients().is_empty().then(|| Command::AddClient { options: ClientOptions::default() });
    match action {
        ClusterAction::Crash(replica) => vec![Command::Crash { replica, keep_unflushed: false }],
        ClusterAction::Restart { node: replica, is_wiped } => vec![Command::Restart { replica, is_wiped }],
        ClusterAction::Resume(replica) => vec![Command::Resume { replica }],
        ClusterAction::TimeOut(replica) => {
            sim.campaign(replica).map(|event| Command::RunNow { event }).into_iter().collect()
        }
        ClusterAction::SetVoter { node: voter, votes } => {
            let change = if votes { MemberChange::Add } else { MemberChange::Remove };
            let Some((replica, _term)) = sim.leader() else { return Vec::new() };
            vec![Command::ChangeMembers { replica, change, nodes: ReplicaSet::only(voter) }]
        }
        ClusterAction::Replace { node, by } => {
            let new_voters = sim.voters().all().without(ReplicaSet::only(node)).union(ReplicaSet::only(by));
            let change = MemberChange::Replace;
            sim.leader()
                .map(|(replica, _)| Command::ChangeMembers { replica, change, nodes: new_voters })
                .into_iter()
                .collect()
        }
        ClusterAction::TransferLeadership(to) => {
            sim.leader().map(|(replica, _)| Command::Transfer { replica, to: Some(to) }).into_iter().collect()
        }
        ClusterAction::Read => add_first_client().into_iter().chain([Command::ClientRead { client, key: 0 }]).collect(),
        ClusterAction::Partition { nodes, with_client } => {
            let new_side = sim.groups().last() + 1;
            let should_move =
                |id: ReplicaId| if client_number(id).is_some() { with_client } else { nodes.contains(id) };
            // If there is no client yet, one is added now so that it can be put on this side.
            let client_count = if with_client { sim.clients().len().max(1) } else { sim.clients().len() };
            let partition = regroup(session, client_count, |id, group| if should_move(id) { new_side } else { group });
            add_first_client().filter(|_| with_client).into_iter().chain([partition]).collect()
        }
        ClusterAction::Join { node, with } => {
            let groups = sim.groups();
            let (old_side, new_side) = (groups.of(node), groups.of(with));
            // The clients move with the last node of their side, because they could otherwise reach no node.
            let is_last_on_side = sim.ids().all(|id| id == node || groups.of(id) != old_side);
            let should_move = |id: ReplicaId, group: u8| id == node || is_last_on_side && group == old_side;
            vec![regroup(
                session,
                sim.clients().len(),
                |id, group| if should_move(id, group) { new_side } else { group },
            )]
        }
        ClusterAction::WriteHere(replica) => vec![Command::Append { replica, key: 0, value, count: 1 }],
        ClusterAction::Write => {
            let write = Command::ClientRequest { client, key: 0, value };
            add_first_client().into_iter().chain([write]).collect()
        }
        ClusterAction::WriteContinuously(is_on) => {
            let set_rate = Command::SetRate { client, every_us: if is_on { WRITE_INTERVAL_US } else { 0 } };
            add_first_client().into_iter().chain([set_rate]).collect()
        }
        ClusterAction::Deliver((from, to, side_index, is_copy)) => {
            vec![Command::RunNow { event: EventName::Delivery { from, to, number: side_index, is_copy } }]
        }
        ClusterAction::Hold { message: (from, to, side_index, is_copy), is_held } => {
            vec![Command::SetHeld { from, to, number: side_index, is_copy, is_held }]
        }
        ClusterAction::Drop((from, to, side_index, is_copy)) => {
            vec![Command::Drop { from, to, number: side_index, is_copy }]
        }
        ClusterAction::Duplicate(name) => duplicate(sim, name).into_iter().collect(),
        ClusterAction::Heal => vec![Command::Heal],
    }
}

/// Adapts an action so that it can be scheduled for later. Firing an election timer becomes setting it to zero. Other
/// commands that name a pending event, such as dropping a message, give `None`: the event may be gone by then.
pub(crate) fn schedulable(session: &Session, command: Command) -> Option<Command> {
    match command {
        // `place` is the event's node, and `campaign` is the timer that makes that node start an election.
        Command::RunNow { event } if session.sim().campaign(event.place()) == Some(event) => {
            Some(Command::SetTimeout { replica: event.place(), after_us: 0 })
        }
        _ => (!command.names_an_event()).then_some(command),
    }
}

/// A graceful shutdown with the default timeout.
pub(crate) fn shutdown(replica: ReplicaId) -> Command {
    Command::Shutdown { replica, timeout_ms: u32::try_from(SHUTDOWN_TIMEOUT_US / 1_000).unwrap_or(u32::MAX) }
}

/// One attempt to read x at a node.
pub(crate) const fn read_at(replica: ReplicaId) -> Command {
    Command::Ask { replica, request: StateMachineRequest::Read { key: 0 } }
}

/// Blocks both directions of a link.
pub(crate) fn block_link(one: ReplicaId, other: ReplicaId) -> [Command; 2] {
    [(one, other), (other, one)].map(|(from, to)| Command::SetCut { from, to, is_cut: true })
}

/// Removes the partition and all blocks on links.
pub(crate) fn heal_all(sim: &Sim) -> Vec<Command> {
    let endpoints: Vec<_> = sim.ids().chain((0..).take(sim.clients().len()).map(client_id)).collect();
    let links = endpoints.iter().flat_map(|&from| endpoints.iter().map(move |&to| (from, to)));
    // Two clients have no link between them.
    let exists = |from, to| from != to && client_number(from).and(client_number(to)).is_none();
    let blocked_links = links.filter(|&(from, to)| exists(from, to) && sim.is_cut(from, to));
    let restorations = blocked_links.map(|(from, to)| Command::SetCut { from, to, is_cut: false });
    restorations.chain((sim.groups().last() > 0).then_some(Command::Heal)).collect()
}
