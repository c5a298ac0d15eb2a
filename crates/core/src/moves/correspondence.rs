//! Says which node of a [rerun](super::Rerun) stands for which node of the original.
//!
//! At first each node stands for itself. If the runs elect different leaders, these two nodes trade places, so that a
//! move at the leader of one run is a move at the leader of the other. Only nodes that the same faults affect can trade
//! places, and so both runs keep the same nodes up, the same voters and the same sides of a partition.

use super::deviation::Parting;
use crate::explain::acting_leader;
use crate::raft::{ReplicaId, ReplicaSet, StateEdit, Timer};
use crate::sim::{Command, EventName, FlightName, Groups, Sim, client_id, client_number};

/// What must be the same in both runs, if a fault is to be the same.
#[derive(Clone, Copy, Debug)]
pub(super) struct Roles {
    /// The [acting leader](acting_leader).
    pub leader: Option<ReplicaId>,
    pub voters: ReplicaSet,
    pub running: ReplicaSet,
}

impl Roles {
    pub fn of(sim: &Sim) -> Self {
        let running = sim.ids().filter(|&id| sim.replica(id).is_some()).collect();
        Self { leader: acting_leader(sim), voters: sim.voters().all(), running }
    }
}

/// Whether the effect of a command depends on which node leads. A repair only undoes such a command.
pub(super) const fn harms_node(command: Command) -> bool {
    matches!(
        command,
        Command::Crash { .. }
            | Command::Shutdown { .. }
            | Command::FailTask { .. }
            | Command::Pause { .. }
            | Command::Partition { .. }
            | Command::SetCut { is_cut: true, .. }
            | Command::SetLink { link: Some(_), .. }
            | Command::SetClock { .. }
            | Command::SetSyncInterval { .. }
            | Command::SetDurations { .. }
            | Command::StallDisk { .. }
    )
}

/// A leader of the rerun has taken the place of another node, and that node has taken the leader's.
#[derive(Clone, Copy, Debug)]
pub(super) struct Trade {
    pub leader: ReplicaId,
    pub other: ReplicaId,
}

impl Trade {
    fn node(self, id: ReplicaId) -> ReplicaId {
        match id {
            _ if id == self.leader => self.other,
            _ if id == self.other => self.leader,
            _ => id,
        }
    }

    fn event(self, event: EventName) -> EventName {
        match event {
            EventName::Delivery { from, to, number, is_copy } => {
                EventName::Delivery { from: self.node(from), to: self.node(to), number, is_copy }
            }
            EventName::Timer { replica, timer, number } => {
                let timer = Timer { peer: timer.peer.map(|peer| self.node(peer)), ..timer };
                EventName::Timer { replica: self.node(replica), timer, number }
            }
            EventName::Task { replica, number } => EventName::Task { replica: self.node(replica), number },
            EventName::Client { .. } => event,
        }
    }

    fn flight(self, (from, to, number, is_copy): FlightName) -> FlightName {
        (self.node(from), self.node(to), number, is_copy)
    }

    fn groups(self, original: Groups) -> Groups {
        let mut groups = original;
        groups.put(self.leader, original.of(self.other));
        groups.put(self.other, original.of(self.leader));
        groups
    }

    pub fn command(self, mut command: Command) -> Command {
        match &mut command {
            Command::Edit { replica, edit: StateEdit::Progress { follower: other, .. } }
            | Command::Transfer { replica, to: Some(other) } => {
                (*replica, *other) = (self.node(*replica), self.node(*other));
            }
            Command::Crash { replica, .. }
            | Command::Restart { replica, .. }
            | Command::Append { replica, .. }
            | Command::Resign { replica }
            | Command::Transfer { replica, to: None }
            | Command::Ask { replica, .. }
            | Command::TakeSnapshot { replica }
            | Command::Upgrade { replica }
            | Command::Shutdown { replica, .. }
            | Command::Cancel { replica, .. }
            | Command::Pause { replica }
            | Command::Resume { replica }
            | Command::SetClock { replica, .. }
            | Command::SetTimeout { replica, .. }
            | Command::Edit { replica, edit: StateEdit::Candidate | StateEdit::Leader }
            | Command::SetSyncInterval { replica, .. }
            | Command::SetDurations { replica, .. }
            | Command::StallDisk { replica, .. }
            | Command::TakeBackup { replica }
            | Command::RestartFromBackup { replica }
            | Command::RestartTruncated { replica, .. }
            | Command::FailTask { replica, .. } => *replica = self.node(*replica),
            Command::ChangeMembers { replica, nodes, .. } => {
                (*replica, *nodes) = (self.node(*replica), nodes.iter().map(|id| self.node(id)).collect());
            }
            Command::Drop { from, to, .. }
            | Command::SetHeld { from, to, .. }
            | Command::Duplicate { from, to, .. }
            | Command::Delay { from, to, .. }
            | Command::SetCut { from, to, .. }
            | Command::SetLink { link: Some((from, to)), .. } => (*from, *to) = (self.node(*from), self.node(*to)),
            Command::RunNow { event } | Command::PushBack { event, .. } => *event = self.event(*event),
            Command::Swap { one, other } => (*one, *other) = (self.flight(*one), self.flight(*other)),
            Command::Partition { groups } => *groups = self.groups(*groups),
            Command::SetLink { link: None, .. }
            | Command::SpaceTimers { .. }
            | Command::Heal
            | Command::AddClient { .. }
            | Command::ClientRequest { .. }
            | Command::ClientRead { .. }
            | Command::SetRate { .. }
            | Command::NumberEntries
            | Command::Reseed { .. } => {}
        }
        command
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Correspondence {
    trades: Vec<Trade>,
    /// The nodes of the rerun whose clock, disk or link speed the user has changed.
    adjusted_nodes: ReplicaSet,
}

impl Correspondence {
    /// The node that stands for one of the original. A client stands for itself.
    pub fn node(&self, original: ReplicaId) -> ReplicaId {
        self.trades.iter().fold(original, |id, trade| trade.node(id))
    }

    fn nodes(&self, original: ReplicaSet) -> ReplicaSet {
        original.iter().map(|id| self.node(id)).collect()
    }

    /// The same command for the corresponding nodes.
    pub fn command(&self, original: Command) -> Command {
        self.trades.iter().fold(original, |command, trade| trade.command(command))
    }

    /// The leader because of which a command names other nodes in the rerun. `None` if it names the same ones.
    pub fn renumbering_leader(&self, original: Command) -> Option<ReplicaId> {
        let (mut command, mut leader) = (original, None);
        for trade in &self.trades {
            if trade.command(command) != command {
                (command, leader) = (trade.command(command), Some(trade.leader));
            }
        }
        leader.filter(|_| command != original)
    }

    /// Takes note of a command that the rerun is making.
    pub fn observe(&mut self, command: Command) {
        if let Command::SetLink { link: Some((from, to)), .. } = command {
            let ends = [from, to].into_iter().filter(|&id| client_number(id).is_none());
            self.adjusted_nodes = self.adjusted_nodes.union(ends.collect());
        } else if command.concerns_disk() || matches!(command, Command::SetClock { .. }) {
            self.adjusted_nodes.insert(command.place());
        }
    }

    /// Whether the same faults affect two nodes of the rerun, and they have the same vote.
    fn are_alike(&self, sim: &Sim, trade: Trade) -> bool {
        let Trade { leader, other } = trade;
        let voter_sets = sim.voters().both().unwrap_or_else(|| [sim.voters().all(); 2]);
        let state_of = |id| (sim.replica(id).is_some(), sim.is_paused(id), voter_sets.map(|set| set.contains(id)));
        let clients = (0..).map(client_id).take(sim.clients().len());
        let has_same_links = sim.ids().chain(clients).filter(|&id| id != leader).all(|id| {
            sim.is_blocked(leader, id) == sim.is_blocked(other, trade.node(id))
                && sim.is_blocked(id, leader) == sim.is_blocked(trade.node(id), other)
        });
        let is_adjusted = self.adjusted_nodes.contains(leader) || self.adjusted_nodes.contains(other);
        state_of(leader) == state_of(other) && has_same_links && !is_adjusted
    }

    /// Makes `leader` stand for the leader of the original. Returns false if it cannot.
    pub fn match_leaders(&mut self, sim: &Sim, original_leader: ReplicaId, leader: ReplicaId) -> bool {
        let trade = Trade { leader, other: self.node(original_leader) };
        if trade.other != leader && self.are_alike(sim, trade) {
            self.trades.push(trade);
        }
        self.node(original_leader) == leader
    }

    /// Makes the leaders of the two runs correspond, if both have one, and says what would make a fault unfair.
    /// `roles` are those of the original.
    pub fn match_roles(&mut self, sim: &Sim, roles: Roles) -> Result<(), Parting> {
        let own = Roles::of(sim);
        match (roles.leader, own.leader) {
            (Some(original), Some(leader)) if !self.match_leaders(sim, original, leader) => {
                Err(Parting::UnlikeLeader(leader))
            }
            (Some(_), None) => Err(Parting::MissingLeader),
            (None, Some(leader)) => Err(Parting::ExtraLeader(leader)),
            _ if self.nodes(roles.voters) != own.voters => Err(Parting::OtherVoters),
            _ if self.nodes(roles.running) != own.running => Err(Parting::OtherNodesRunning),
            _ => Ok(()),
        }
    }
}
