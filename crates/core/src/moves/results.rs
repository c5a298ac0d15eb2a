//! Lists what a run has achieved so far, so that two runs can be compared: its leaders, what has become of the user's
//! requests, and its first violation. Each run's results come from that run alone. They leave out terms, indexes and
//! times, which differ between any two sets of rules.

use super::deviation::Renumbering;
use super::series::is_forced_timeout;
use super::turns::{is_win, win_after, written_by};
use crate::explain::{is_leader, stored_log};
use crate::milestone::{Milestone, doomed_writes};
use crate::raft::{ClientResponse, MemberChange, Payload, ReplicaId, ReplicaSet, RoleKind, StateMachineRequest};
use crate::requests::{Request, open_requests};
use crate::session::Session;
use crate::sim::{Command, Mark, MarkKind, Placed, Property};
use std::collections::BTreeMap;

/// What a row of a comparison is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    /// The winner of an election that follows this many earlier wins.
    Leader(usize),
    Write {
        key: u16,
        value: u64,
    },
    /// The user's read that follows this many earlier ones.
    Read(usize),
    Membership {
        change: MemberChange,
        nodes: ReplicaSet,
    },
    Violation,
}

/// What has started a winner's campaign.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trigger {
    Timer,
    Forced,
    Transfer,
}

/// What has become of a [`Subject`] in one run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cell {
    NotYet,
    /// The run has no such request.
    NotMade,
    /// The cluster no longer remembers what has become of the request.
    Forgotten,
    Waiting,
    Won {
        node: ReplicaId,
        trigger: Trigger,
    },
    /// This leader has stepped down, and has no successor yet.
    Vacated(ReplicaId),
    Committed {
        count: usize,
    },
    /// A log still has the write, but it can no longer commit.
    Doomed,
    Lost,
    Refused,
    Answered {
        key: u16,
        value: Option<u64>,
    },
    Violated(Property),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Row {
    pub subject: Subject,
    pub cells: [Cell; 2],
    /// False if a result is unknown, or has come about after the runs parted.
    pub is_comparable: bool,
}

impl Row {
    pub fn differs(&self) -> bool {
        self.is_comparable && self.cells[0] != self.cells[1]
    }

    /// Whether both runs have elected a leader in the same way, although perhaps not the same node.
    pub fn has_same_kind_of_win(&self) -> bool {
        matches!(self.cells, [Cell::Won { trigger, .. }, Cell::Won { trigger: other, .. }] if trigger == other)
    }
}

/// A result, with the position at which its subject came up.
type Dated = (u64, Subject, Cell);

/// `earlier_marks` are those before the win.
fn trigger(session: &Session, win: Mark, earlier_marks: &[Mark]) -> Trigger {
    let mut roles = earlier_marks.iter().rev().filter(|mark| mark.replica == win.replica).filter_map(|mark| {
        let MarkKind::Became { role, .. } = mark.kind else { return None };
        Some((role, mark.step))
    });
    let candidacy_step = roles.next().map_or(win.step, |(_, step)| step);
    let pre_vote_step = roles.next().filter(|&(role, _)| role == RoleKind::Prospective).map(|(_, step)| step);
    let commands = session.past_commands();
    let earlier_commands = &commands[..commands.partition_point(|placed| placed.step < win.step)];
    let start_step = pre_vote_step.unwrap_or(candidacy_step);
    let mut campaign_commands = earlier_commands.iter().rev().take_while(|placed| placed.step + 1 >= start_step);
    if campaign_commands.any(|placed| is_forced_timeout(placed.command) && placed.command.place() == win.replica) {
        return Trigger::Forced;
    }
    let transfer = earlier_commands.iter().rfind(|placed| matches!(placed.command, Command::Transfer { .. }));
    if transfer.is_some_and(|&transfer| win_after(session, transfer) == Some(win)) {
        Trigger::Transfer
    } else {
        Trigger::Timer
    }
}

/// The mark with which the last leader has stepped down while it was running, unless another has won since.
pub(super) fn last_step_down(session: &Session) -> Option<Mark> {
    let marks = session.past_marks();
    let win_index = marks.iter().rposition(is_win)?;
    let is_end = |mark: &&Mark| {
        mark.replica == marks[win_index].replica && matches!(mark.kind, MarkKind::Became { .. } | MarkKind::Stopped)
    };
    marks[win_index + 1..].iter().find(is_end).filter(|end| end.kind != MarkKind::Stopped).copied()
}

fn leaders(session: &Session) -> Vec<Dated> {
    let marks = session.past_marks();
    let wins = marks.iter().enumerate().filter(|(_, mark)| is_win(mark));
    let won = |(number, (index, &win)): (usize, (usize, &Mark))| {
        let cell = Cell::Won { node: win.replica, trigger: trigger(session, win, &marks[..index]) };
        (win.step, Subject::Leader(number), cell)
    };
    let mut results: Vec<Dated> = wins.enumerate().map(won).collect();
    if let Some(end) = last_step_down(session) {
        results.push((end.step, Subject::Leader(results.len()), Cell::Vacated(end.replica)));
    }
    results
}

/// The end of the committed log when a command was made.
fn committed_end_before(session: &Session, placed: Placed) -> u64 {
    let marks = &session.marks()[..session.marks().partition_point(|mark| mark.step <= placed.step)];
    let end_of = |mark: &Mark| if let MarkKind::Committed { end } = mark.kind { Some(end) } else { None };
    marks.iter().rev().find_map(end_of).unwrap_or(0)
}

fn was_refused(session: &Session, placed: Placed) -> bool {
    session.milestones_at(placed.step + 1).iter().any(|milestone| matches!(milestone, Milestone::Refused { .. }))
}

fn uncommitted_write(session: &Session, placed: Placed, write: Payload) -> Cell {
    let (sim, node) = (session.sim(), placed.command.place());
    let first_offset = committed_end_before(session, placed);
    // The write may be among the entries that the committed log no longer has.
    if first_offset < sim.committed_log().start().end_offset {
        return Cell::Forgotten;
    }
    let Command::Append { .. } = placed.command else { return Cell::Waiting };
    if doomed_writes(sim).iter().any(|doomed| doomed.entry.payload == write) {
        return Cell::Doomed;
    }
    let is_stored = sim
        .ids()
        .filter_map(|id| stored_log(sim, id))
        .any(|log| (0..log.end_offset()).rev().map_while(|offset| log.get(offset)).any(|entry| entry.payload == write));
    if !is_stored && was_refused(session, placed) {
        return Cell::Refused;
    }
    // The write can also be in a queue, in a KRaft leader's batch, or only in a message.
    let has_kept_its_role = !session.past_marks().iter().any(|mark| {
        mark.step > placed.step
            && mark.replica == node
            && matches!(mark.kind, MarkKind::Became { .. } | MarkKind::Stopped)
    });
    let present_epoch = sim.replica(node).and(sim.status(node)).map(|status| status.epoch);
    let is_in_flight = sim.flights().any(|(key, flight)| {
        let summary = flight.message.summary();
        key.from == node && summary.entries > 0 && Some(summary.epoch) != present_epoch
    });
    if is_stored || has_kept_its_role || is_in_flight { Cell::Waiting } else { Cell::Lost }
}

fn writes(session: &Session) -> Vec<Dated> {
    let (sim, log) = (session.sim(), session.sim().committed_log());
    // The last command of each write, and how often that write is committed.
    let mut writes: BTreeMap<(u16, u64), (Placed, usize)> = BTreeMap::new();
    for &placed in session.past_commands() {
        writes.extend(written_by(sim, placed.command).map(|write| (write, (placed, 0))));
    }
    for entry in (0..log.end_offset()).rev().map_while(|offset| log.get(offset)) {
        if let Payload::Set { key, value } = entry.payload
            && let Some((_, count)) = writes.get_mut(&(key, value))
        {
            *count += 1;
        }
    }
    let dated = |((key, value), (placed, count)): ((u16, u64), (Placed, usize))| {
        let cell = match count {
            0 => uncommitted_write(session, placed, Payload::Set { key, value }),
            count => Cell::Committed { count },
        };
        (placed.step + 1, Subject::Write { key, value }, cell)
    };
    writes.into_iter().map(dated).collect()
}

/// `None` if the cluster no longer remembers the read.
fn read(session: &Session, placed: Placed) -> Option<Cell> {
    let ticket = session.after_step(placed.step + 1)?.reads().last()?.ticket;
    let read = session.sim().reads().iter().find(|read| read.ticket == ticket)?;
    Some(match read.response {
        Some(ClientResponse::Done { value, .. }) => Cell::Answered { key: read.key, value },
        Some(ClientResponse::NotLeader { .. } | ClientResponse::Transferring { .. }) => Cell::Refused,
        None if session.sim().read_wait(*read).is_some() => Cell::Waiting,
        _ => Cell::NotYet,
    })
}

fn read_commands(session: &Session) -> impl Iterator<Item = Placed> {
    let commands = session.past_commands().iter().copied();
    commands.filter(|placed| matches!(placed.command, Command::Ask { request: StateMachineRequest::Read { .. }, .. }))
}

fn reads(session: &Session) -> Vec<Dated> {
    let forgotten = |(number, placed): (usize, Placed)| (placed, Subject::Read(number), Cell::Forgotten);
    let mut reads: Vec<_> = read_commands(session).enumerate().map(forgotten).collect();
    // Finding a read costs a short replay, and the cluster forgets the oldest ones first.
    for (placed, _, cell) in reads.iter_mut().rev() {
        let Some(result) = read(session, *placed) else { break };
        *cell = result;
    }
    reads.into_iter().map(|(placed, subject, cell)| (placed.step + 1, subject, cell)).collect()
}

/// Whether a configuration entry has the members that a change asks for.
fn completes(payload: Payload, change: MemberChange, nodes: ReplicaSet) -> bool {
    let (voters, learners) = match payload {
        Payload::Members { voters, old, learners } if old.is_empty() => (voters, learners),
        Payload::Voters { members, .. } => (members, ReplicaSet::default()),
        _ => return false,
    };
    match change {
        MemberChange::Add => nodes.without(voters).is_empty(),
        MemberChange::Remove => nodes.intersection(voters.union(learners)).is_empty(),
        MemberChange::Learn => nodes.without(learners).is_empty(),
        MemberChange::Replace => voters == nodes,
    }
}

/// A row names the nodes by their numbers in the original.
fn membership_changes(session: &Session, renumberings: &[Renumbering]) -> Vec<Dated> {
    let (sim, log) = (session.sim(), session.sim().committed_log());
    let mut results: Vec<Dated> = Vec::new();
    // A change that the user has repeated counts from its last attempt.
    for &placed in session.past_commands().iter().rev() {
        let Command::ChangeMembers { change, nodes, replica } = placed.command else { continue };
        let renumbering = renumberings.iter().rfind(|renumbering| renumbering.position == placed.step);
        let original = renumbering.map_or(placed, |renumbering| renumbering.original);
        let Some(subject) = request_subject(session, original) else { continue };
        let first_offset = committed_end_before(session, placed);
        if results.iter().any(|&(_, listed, _)| listed == subject) {
            continue;
        }
        let mut later_entries = (first_offset..log.end_offset()).filter_map(|offset| log.get(offset));
        let is_open = || {
            let is_change = |request| matches!(request, Request::Membership { .. });
            is_leader(sim, replica)
                && open_requests(sim).iter().any(|open| open.node == replica && is_change(open.request))
        };
        let cell = if first_offset < log.start().end_offset {
            Cell::Forgotten
        } else if was_refused(session, placed) {
            Cell::Refused
        } else if later_entries.any(|entry| completes(entry.payload, change, nodes)) {
            Cell::Committed { count: 1 }
        } else if results.iter().all(|&(.., cell)| cell == Cell::Refused) && is_open() {
            Cell::Waiting
        } else {
            Cell::NotYet
        };
        results.push((placed.step + 1, subject, cell));
    }
    results
}

/// The results of a run up to its present, in the order in which their subjects came up.
fn results(session: &Session, renumberings: &[Renumbering]) -> Vec<Dated> {
    let mut results =
        [leaders(session), writes(session), reads(session), membership_changes(session, renumberings)].concat();
    let violation = session.sim().violations().first();
    results.extend(violation.map(|violation| (violation.step, Subject::Violation, Cell::Violated(violation.property))));
    results.sort_by_key(|&(position, ..)| position);
    results
}

/// The subject of the row that tells what has become of a command. `None` unless it is a request with such a row.
pub(super) fn request_subject(session: &Session, placed: Placed) -> Option<Subject> {
    match placed.command {
        Command::ChangeMembers { change, nodes, .. } => Some(Subject::Membership { change, nodes }),
        Command::Ask { .. } => read_commands(session).position(|read| read.step == placed.step).map(Subject::Read),
        command => written_by(session.sim(), command).map(|(key, value)| Subject::Write { key, value }),
    }
}

/// The results of two runs side by side.
pub fn compare(runs: [&Session; 2]) -> Vec<Row> {
    compare_renumbered(runs, &[])
}

/// The same, if some moves of the second run have named other nodes.
pub(super) fn compare_renumbered([first, second]: [&Session; 2], renumberings: &[Renumbering]) -> Vec<Row> {
    let (first_results, second_results) = (results(first, &[]), results(second, renumberings));
    let mut rows: Vec<(Subject, [Option<Cell>; 2])> =
        first_results.into_iter().map(|(_, subject, cell)| (subject, [Some(cell), None])).collect();
    // What only the second run has follows the row that precedes it there.
    let mut next_index = 0;
    for (_, subject, cell) in second_results {
        let mut indexes = (next_index..rows.len()).chain(0..next_index);
        let index =
            indexes.find(|&index| matches!(rows[index], (listed, _) if listed == subject)).unwrap_or_else(|| {
                rows.insert(next_index, (subject, [None; 2]));
                next_index
            });
        let (_, [_, second_cell]) = &mut rows[index];
        *second_cell = Some(cell);
        next_index = next_index.max(index + 1);
    }
    let complete = |(subject, cells): (Subject, [Option<Cell>; 2])| {
        let is_request = !matches!(subject, Subject::Leader(_) | Subject::Violation);
        let cells = cells.map(|cell| cell.unwrap_or(if is_request { Cell::NotMade } else { Cell::NotYet }));
        Row { subject, cells, is_comparable: !cells.contains(&Cell::Forgotten) }
    };
    rows.into_iter().map(complete).collect()
}
