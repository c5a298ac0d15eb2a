//! Fills a [state table](Table) with the nodes' logs, terms and roles at some moment of a run, so that the user can
//! edit that state and start a new run from it.

use super::build::evaluate;
use super::finding::Problem;
use super::parse::{BLOCKED, ENTRIES_MAX};
use super::table::{Column, Role, Row, Table};
use crate::explain::{entry_on, stored_log};
use crate::raft::{Family, Payload, Replica, ReplicaId, RoleKind};
use crate::scenario::Run;
use crate::scenario::number::format_decimal;
use crate::session::Session;
use crate::sim::{Command, LinkConditions, Placed, Sim};

impl Table {
    /// The state at the current moment. Messages in flight, clients and the content of entries are not part of it.
    #[must_use]
    pub fn at_moment(session: &Session) -> Self {
        // The default link conditions are those last set for all links (`link: None`), or else the initial ones.
        let mut past_commands = session.commands().iter().rev().filter(|placed| placed.step < session.position());
        let link_conditions = past_commands.find_map(|placed| match placed.command {
            Command::SetLink { link: None, conditions } => Some(conditions),
            _ => None,
        });
        let link_conditions = link_conditions.unwrap_or(session.base().links);
        let mut table = Self::empty(&Run { links: link_conditions, ..session.base().clone() }.into_new_run());
        table.rows = session.sim().ids().map(|id| node_row(session, id, link_conditions)).collect();
        // Either of these invalidates the checks that rely on majorities.
        table.voters_changed = session.sim().has_lost_a_disk() || has_changed_membership(session.sim());
        table.omit_what_cannot_start();
        table
    }

    /// Clears the values that would keep the table from starting a run. Not every reachable state can be an initial
    /// one: KRaft has to elect its leader, and commit indexes and replication progress must fit the initial voters and
    /// the logs.
    fn omit_what_cannot_start(&mut self) {
        let has_problem = |table: &Self, predicate: fn(&Problem) -> bool| {
            evaluate(table).findings.iter().any(|finding| predicate(&finding.problem))
        };
        let is_refused =
            |table: &Self| table.voters_changed && has_problem(table, |problem| matches!(problem, Problem::Invalid(_)));
        // Give up the commit indexes first, and the replication progress only if that is not enough.
        for columns in [&[Column::Commit][..], &[Column::Next, Column::Match]] {
            if is_refused(self) {
                self.rows.iter_mut().for_each(|row| columns.iter().for_each(|&column| row.set(column, "")));
            }
        }
        if self.settings().protocol.family() != Family::Classic
            && has_problem(self, |problem| *problem == Problem::NotElected)
        {
            self.rows.iter_mut().filter(|row| row.role == Role::Leader).for_each(|row| row.role = Role::Follower);
        }
    }

    /// The state after the commands that set up the run.
    #[must_use]
    pub fn at_start(session: &Session) -> Self {
        let mut start_session = session.clone();
        start_session.seek(setup_commands(session).count() as u64);
        Self::at_moment(&start_session)
    }
}

fn has_changed_membership(sim: &Sim) -> bool {
    let initial_voters = sim.settings().protocol.voters(sim.replicas());
    let logs = sim.ids().filter_map(|id| stored_log(sim, id)).chain([sim.committed_log()]);
    let mut entries =
        logs.flat_map(|log| (log.start().end_offset..log.end_offset()).filter_map(|offset| log.get(offset)));
    entries.any(|entry| match entry.payload {
        // KRaft may also log its initial voters, whereas Raft's `Members` entry is always a change.
        Payload::Voters { members, .. } => members != initial_voters.all(),
        payload => matches!(payload, Payload::Members { .. }),
    })
}

/// The commands at the start of a run that may stem from a state table. A table sets up its faults first, and then
/// timers and roles, so a fault after those ends the list.
fn setup_commands(session: &Session) -> impl Iterator<Item = Command> {
    (0..).zip(session.commands()).scan(false, |is_past_faults, (step, placed): (u64, &Placed)| {
        let command = placed.command;
        match command {
            Command::SetTimeout { .. } | Command::Edit { .. } => *is_past_faults = true,
            Command::NumberEntries
            | Command::SetLink { .. }
            | Command::SetCut { .. }
            | Command::Partition { .. }
            | Command::Crash { .. }
                if !*is_past_faults => {}
            _ => return None,
        }
        // Setup commands follow each other at time 0, with no event in between.
        ((placed.step, placed.at_us) == (step, 0)).then_some(command)
    })
}

fn table_role(sim: &Sim, id: ReplicaId) -> Role {
    match sim.replica(id).map(|replica| replica.status().role) {
        _ if !sim.voters().contains(id) => Role::Spare,
        None => Role::Crashed,
        Some(RoleKind::Leader) => Role::Leader,
        Some(RoleKind::Candidate) if sim.settings().protocol.family() == Family::Classic => Role::Candidate,
        Some(_) => Role::Follower,
    }
}

/// The time left on a node's election timer. At the very start it is `None` unless a command has set it, so that the
/// new run draws its own timeout.
fn remaining_timeout_us(session: &Session, id: ReplicaId) -> Option<u32> {
    let was_set = || {
        setup_commands(session).any(|command| matches!(command, Command::SetTimeout { replica, .. } if replica == id))
    };
    let replica = session.sim().replica(id).filter(|_| session.playhead_us() > 0 || was_set())?;
    // `campaigns_on` is the timer that makes the node start an election. Its deadline is in local time.
    let deadline_us = session.sim().clock(id).global_us(replica.timers().deadline_us(replica.campaigns_on()?));
    u32::try_from(deadline_us.saturating_sub(session.playhead_us())).ok()
}

/// Describes one node. The delay of a link is only listed if it differs from `default_conditions` or from the opposite
/// direction.
fn node_row(session: &Session, id: ReplicaId, default_conditions: LinkConditions) -> Row {
    let (sim, mut row) = (session.sim(), Row::default());
    row.choose_role(Some(table_role(sim, id)));
    row.set(Column::Name, session.base().names.get(id.index()).cloned().unwrap_or_default());
    // One entry beyond the limit is enough for the parser to report it.
    let terms = (0..).map_while(|offset| Some(entry_on(sim, id, offset)?.epoch.to_string())).take(ENTRIES_MAX + 1);
    row.set(Column::Log, terms.collect::<Vec<_>>().join(" "));
    let mut set_number =
        |column, value: Option<u64>| row.set(column, value.map(|number| number.to_string()).unwrap_or_default());
    // Before the first election, these cells stay empty.
    let has_terms = sim.ids().any(|id| sim.status(id).is_some_and(|status| status.epoch > 0));
    if let Some(status) = sim.status(id).filter(|_| has_terms) {
        set_number(Column::Term, Some(status.epoch.into()));
        set_number(
            Column::Vote,
            status.voted.filter(|&vote| sim.voters().contains(vote)).map(|vote| u64::from(vote.0) + 1),
        );
        set_number(Column::Commit, status.committed.filter(|&index| index > 0 && sim.replica(id).is_some()));
    }
    // The leader's nextIndex and matchIndex for this node.
    let peers = sim.leader().filter(|&(leader, _)| leader != id).and_then(|(leader, _)| sim.replica(leader)?.peers());
    if let Some(peer) = peers.into_iter().flatten().find(|peer| peer.id == id && peer.next.is_some()) {
        set_number(Column::Next, peer.next.map(|offset| offset + 1));
        set_number(Column::Match, peer.matched.filter(|&index| index > 0));
    }
    // The node's side of the partition, if there is more than group 0.
    set_number(Column::Side, (sim.groups().last() > 0).then(|| u64::from(sim.groups().of(id)) + 1));
    row.set(Column::Timeout, remaining_timeout_us(session, id).map(|us| format_decimal(us, 1_000)).unwrap_or_default());
    // In milliseconds, such as `10` or `60-120`.
    let latency_text = |conditions: LinkConditions| {
        let [min, max] = [conditions.latency_min_us, conditions.latency_max_us].map(|us| format_decimal(us, 1_000));
        if min == max { min } else { format!("{min}-{max}") }
    };
    let delay_text =
        |from, to| if sim.is_cut(from, to) { BLOCKED.to_owned() } else { latency_text(sim.link(from, to)) };
    for to in sim.ids().filter(|&to| to != id) {
        let text = delay_text(id, to);
        // An empty cell takes the delay of the opposite direction, so a symmetric link is listed only once.
        if text != delay_text(to, id) || id < to && text != latency_text(default_conditions) {
            row.delays.insert(to.index(), text);
        }
    }
    row
}
