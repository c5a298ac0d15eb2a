//! Lists what a run has achieved so far, so that two runs can be compared: its leaders, what has become of the user's
//! requests, and its first violation. The results leave out terms, indexes and times,
//! which differ between any two sets of rules.

use super::deviation::Renumbering;
use super::elections::{Divide, PairedElection, paired_elections};
use super::row::{Cell, Row, Subject};
use super::turns::written_by;
use crate::explain::is_leader;
use crate::milestone::{Milestone, WriteFate, fate_of_uncommitted};
use crate::order::Order;
use crate::raft::{ClientResponse, MemberChange, Payload, ReplicaSet, StateMachineRequest};
use crate::requests::{Request, open_requests};
use crate::session::Session;
use crate::sim::{Command, Mark, MarkKind, Placed};
use std::collections::BTreeMap;

/// A result, with the position at which its subject came up.
type Dated = (u64, Subject, Cell);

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
    // Until its node changes its role, the write can also be in a queue or in a KRaft leader's batch.
    let has_kept_its_role = || {
        !session.past_marks().iter().any(|mark| {
            mark.step > placed.step
                && mark.replica == node
                && matches!(mark.kind, MarkKind::Became { .. } | MarkKind::Stopped)
        })
    };
    match fate_of_uncommitted(sim, write) {
        WriteFate::Undecided => Cell::Waiting,
        WriteFate::Doomed => Cell::Doomed,
        WriteFate::Lost if was_refused(session, placed) => Cell::Refused,
        WriteFate::Lost if has_kept_its_role() => Cell::Waiting,
        WriteFate::Lost => Cell::Lost,
    }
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

/// The results of the run on one side up to its present, in the order in which their subjects came up.
fn results(session: &Session, side: usize, elections: &[PairedElection], renumberings: &[Renumbering]) -> Vec<Dated> {
    let dated = |(number, election): (usize, &PairedElection)| {
        Some((election.positions[side]?, Subject::Leader(number), election.cells[side]))
    };
    let leaders = elections.iter().enumerate().filter_map(dated).collect();
    let mut results = [leaders, writes(session), reads(session), membership_changes(session, renumberings)].concat();
    let violation = session.sim().violations().first();
    results.extend(violation.map(|violation| (violation.step, Subject::Violation, Cell::Violated(violation.property))));
    results.order_by_key(|&(position, ..)| position);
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

/// The results of two runs side by side. Their moves do not correspond, so their elections are paired in order.
pub fn compare(runs: [&Session; 2]) -> Vec<Row> {
    compare_rerun(runs, &[], &[])
}

/// The same for a run and its rerun, some of whose moves may have named other nodes.
pub(super) fn compare_rerun(runs: [&Session; 2], divides: &[Divide], renumberings: &[Renumbering]) -> Vec<Row> {
    let elections = paired_elections(runs, divides);
    let (first_results, second_results) =
        (results(runs[0], 0, &elections, &[]), results(runs[1], 1, &elections, renumberings));
    let mut rows: Vec<(Subject, [Option<Cell>; 2])> =
        first_results.into_iter().map(|(_, subject, cell)| (subject, [Some(cell), None])).collect();
    // What only the second run has follows the row that precedes it there.
    let mut next_index = 0;
    for (_, subject, cell) in second_results {
        let mut indexes = (next_index..rows.len()).chain(0..next_index);
        let index =
            indexes.find(|&index| matches!(rows[index], (listed, _) if listed == subject)).unwrap_or_else(|| {
                let is_earlier_election = |&(listed, _): &(Subject, _)| {
                    matches!((listed, subject), (Subject::Leader(earlier), Subject::Leader(number)) if earlier < number)
                };
                let index = rows.iter().rposition(is_earlier_election).map_or(0, |index| index + 1).max(next_index);
                rows.insert(index, (subject, [None; 2]));
                index
            });
        let (_, [_, second_cell]) = &mut rows[index];
        *second_cell = Some(cell);
        next_index = next_index.max(index + 1);
    }
    let complete = |(subject, cells): (Subject, [Option<Cell>; 2])| {
        let cells = match subject {
            Subject::Leader(number) => elections[number].cells,
            Subject::Violation => cells.map(|cell| cell.unwrap_or(Cell::NotYet)),
            _ => cells.map(|cell| cell.unwrap_or(Cell::NotMade)),
        };
        Row { subject, cells, is_comparable: !cells.contains(&Cell::Forgotten) }
    };
    rows.into_iter().map(complete).collect()
}
