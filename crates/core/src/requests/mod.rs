//! Lists the *open requests* of a cluster: the writes, reads, membership changes and leadership transfers that a node
//! has accepted and has not finished. Each says what it is waiting for, and its [`Obstacles`] say what prevents that.

mod obstacles;
mod snapshots;

pub use obstacles::{AwaitedPeer, Block, Obstacle, Obstacles, PlacedObstacle, awaits_sync};
pub(crate) use obstacles::{flight_obstacle, network_obstacle, node_obstacle};
pub use snapshots::SnapshotTransfer;

use crate::explain::{acknowledged, commits_older_by_count, reach, wiped_voters};
use crate::milestone::{LogEntry, log_entry, uncommitted_change, uncommitted_entries};
use crate::raft::{Entry, Payload, ReadWait, Replica, ReplicaId, ReplicaSet, RoleKind, StateMachineRequest, Voters};
use crate::session::Session;
use crate::sim::{Command, Placed, Sim, SubmittedRead, Writes};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Request {
    /// A write in a leader's log. One that waits in a KRaft leader's batch is not listed yet.
    Write(LogEntry),
    Read(SubmittedRead),
    /// A membership change away from these voters.
    Membership {
        old_voters: ReplicaSet,
    },
    Transfer {
        to: ReplicaId,
    },
}

/// What a request is waiting for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wait {
    /// A majority must store the leader's entry at this offset, and acknowledge it.
    Copies { offset: u64 },
    /// The leader must commit an entry from its own term (§5.4.2).
    OwnTermCommit,
    /// A majority must confirm that the leader still leads.
    Confirmation,
    /// A follower needs the leader's read index.
    ReadIndex,
    /// The node must apply the entries up to the read index.
    Apply,
    /// These new voters, or the target of a transfer, must catch up with the leader.
    CatchUp { nodes: ReplicaSet },
    /// The target of a transfer must start its election.
    Takeover,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OpenRequest {
    pub request: Request,
    /// The node that has accepted it.
    pub node: ReplicaId,
    /// The node that waits. That is `node`, except for a follower's read that its leader holds up.
    pub held_by: ReplicaId,
    pub wait: Wait,
}

/// The voters whose copies count for a running leader, with the quorum that a commit needs.
pub fn committers(sim: &Sim, leader: ReplicaId) -> Voters {
    sim.settings().protocol.committers(sim.votes(leader).unwrap_or_default().voters)
}

/// Those of `voters` with which a running node can exchange messages. One that has lost its disk no longer counts.
pub fn reached_voters(sim: &Sim, id: ReplicaId, voters: Voters) -> ReplicaSet {
    sim.replica(id).map(|replica| reach(sim, id, voters).without(wiped_voters(sim, replica))).unwrap_or_default()
}

pub fn reaches_majority(sim: &Sim, id: ReplicaId) -> bool {
    let voters = committers(sim, id);
    sim.replica(id).is_some() && voters.is_majority(reached_voters(sim, id, voters))
}

/// The requests that only a leader accepts.
fn requests_at_leader(sim: &Sim, leader: ReplicaId) -> Vec<(Request, Wait)> {
    let Some(replica) = sim.replica(leader).filter(|replica| replica.status().role == RoleKind::Leader) else {
        return Vec::new();
    };
    let commit_wait = |offset, entry: Entry| {
        let is_from_earlier_term = entry.epoch < replica.status().epoch && !commits_older_by_count(sim);
        if is_from_earlier_term { Wait::OwnTermCommit } else { Wait::Copies { offset } }
    };
    let entries = uncommitted_entries(sim, leader).map(|(offset, entry)| log_entry(sim, offset, entry));
    let writes = entries.filter(LogEntry::is_write);
    let mut requests: Vec<_> =
        writes.map(|write| (Request::Write(write), commit_wait(write.offset, write.entry))).collect();
    if let Some((configuration, old_voters)) = uncommitted_change(sim, leader) {
        requests.push((Request::Membership { old_voters }, commit_wait(configuration.offset, configuration.entry)));
    } else if replica.has_deferred_change() && replica.transfer_target().is_none() {
        // During a transfer, the change waits for that instead, and is abandoned if it succeeds.
        requests.push((Request::Membership { old_voters: replica.votes().voters.all() }, Wait::OwnTermCommit));
    } else if !replica.joining_nodes().is_empty() {
        let old_voters = replica.votes().voters.all();
        requests.push((Request::Membership { old_voters }, Wait::CatchUp { nodes: replica.joining_nodes() }));
    }
    if let Some(to) = replica.transfer_target() {
        let last_offset = sim.log(leader).and_then(|log| log.end_offset().checked_sub(1));
        let is_behind = last_offset.is_some_and(|offset| !acknowledged(sim, leader, offset).contains(to));
        let wait = if is_behind { Wait::CatchUp { nodes: ReplicaSet::only(to) } } else { Wait::Takeover };
        requests.push((Request::Transfer { to }, wait));
    }
    requests
}

fn open_read(sim: &Sim, read: SubmittedRead) -> Option<OpenRequest> {
    let (held_by, wait) = sim.read_wait(read).filter(|_| read.response.is_none())?;
    let wait = match wait {
        ReadWait::ReadIndex => Wait::ReadIndex,
        ReadWait::FirstCommit => Wait::OwnTermCommit,
        ReadWait::Confirmation => Wait::Confirmation,
        ReadWait::Apply => Wait::Apply,
        ReadWait::OwnEntry => uncommitted_entries(sim, held_by)
            .rfind(|(_, entry)| entry.payload == Payload::Read { key: read.key })
            .map_or(Wait::Apply, |(offset, _)| Wait::Copies { offset }),
    };
    Some(OpenRequest { request: Request::Read(read), node: read.node, held_by, wait })
}

/// The requests of each leader, with its writes in the order of its log, and then the reads, oldest first.
pub fn open_requests(sim: &Sim) -> Vec<OpenRequest> {
    let at_leader = |node| {
        let requests = requests_at_leader(sim, node).into_iter();
        requests.map(move |(request, wait)| OpenRequest { request, node, held_by: node, wait })
    };
    sim.ids().flat_map(at_leader).chain(sim.reads().iter().filter_map(|&read| open_read(sim, read))).collect()
}

impl OpenRequest {
    /// The request that would be open if a leader were asked now to make `node` a voter.
    pub fn addition(sim: &Sim, leader: ReplicaId, node: ReplicaId) -> Self {
        let request = Request::Membership { old_voters: sim.voters().all() };
        Self { request, node: leader, held_by: leader, wait: Wait::CatchUp { nodes: ReplicaSet::only(node) } }
    }

    /// Whether a command asks for such a request.
    fn is_asked_by(&self, sim: &Sim, command: Command) -> bool {
        let options = |client: u8| sim.clients().get(usize::from(client)).filter(|client| client.every_us() == 0);
        match (self.request, command) {
            (Request::Write(write), Command::Append { key, value, count, .. }) => {
                matches!(write.entry.payload, Payload::Set { key: written_key, value: written_value }
                    if written_key == key && written_value.wrapping_sub(value) < count.into())
            }
            (Request::Write(write), Command::ClientRequest { client, key, value }) => match write.entry.payload {
                Payload::Add { .. } => options(client).is_some_and(|client| client.options().writes != Writes::Set),
                payload => payload == Payload::Set { key, value },
            },
            (Request::Read(read), Command::Ask { replica, request: StateMachineRequest::Read { key } }) => {
                (read.node, read.key) == (replica, key)
            }
            (Request::Read(read), Command::ClientRead { key, .. }) => read.key == key,
            (Request::Membership { .. }, Command::ChangeMembers { .. }) => true,
            (Request::Transfer { to }, Command::Transfer { to: asked, .. }) => asked.is_none_or(|asked| asked == to),
            _ => false,
        }
    }

    /// The user's latest command that asks for it. A periodic client's request has none.
    pub fn command(&self, session: &Session) -> Option<Placed> {
        session.past_commands().iter().rfind(|placed| self.is_asked_by(session.sim(), placed.command)).copied()
    }

    /// Whether it is a membership change whose leader reaches a majority of the old voters, but not of the new ones.
    pub fn lacks_only_new_voters(&self, sim: &Sim) -> bool {
        let Request::Membership { old_voters } = self.request else { return false };
        let old_voters = Voters::new(old_voters);
        sim.settings().protocol.quorum().is_none()
            && old_voters.is_majority(reached_voters(sim, self.node, old_voters))
            && !reaches_majority(sim, self.node)
    }
}

/// The one among `requests` that the user has made last, with that command.
pub fn latest_of_user(session: &Session, requests: &[OpenRequest]) -> Option<(OpenRequest, Placed)> {
    session.past_commands().iter().rev().find_map(|&placed| {
        let command = placed.command;
        Some((*requests.iter().rfind(|request| request.is_asked_by(session.sim(), command))?, placed))
    })
}
