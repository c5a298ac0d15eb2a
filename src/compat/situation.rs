//! Starts a run from a *situation*: a log, a term, a vote and a status ([`Part`]) for each node, as typed into a form.
//! This is the form of version 1.0, [kept for compatibility](super). The state editor supersedes it.

use crate::app::common::model::fields::read;
use crate::app::common::view::wording;
use crate::app::stage::cluster::model::actions::{ClusterAction, commands};
use crate::explain::Question;
use crate::raft::{ReplicaId, ReplicaSet};
use crate::scenario::{Code, InputError, Record, Start};
use crate::session::Session;

/// The status of a node at the start of the run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Part {
    /// The node is running.
    #[default]
    Runs,
    /// The node is the leader.
    Leads,
    /// The node is down.
    IsDown,
    /// The node is running, and is partitioned from the rest together with the other nodes of this status.
    IsCutOff,
}

impl Part {
    /// All statuses, in the order of their labels.
    pub const ALL: [Self; 4] = [Self::Runs, Self::Leads, Self::IsDown, Self::IsCutOff];
}

/// The form's input for one node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Line {
    /// The terms of the node's entries, separated by spaces.
    pub log: String,
    /// The node's term. If it is empty or too low, the term of the last entry is used.
    pub term: String,
    /// The node it voted for in that term, if any.
    pub vote: String,
    /// The node's status.
    pub part: Part,
}

/// Fills the form with the current state of a run. Of several leaders, only the one with the highest term counts. The
/// nodes that it cannot reach are marked as partitioned.
#[must_use]
pub fn lines(session: &Session) -> Vec<Line> {
    let sim = session.sim();
    let leader = sim.leader().map(|(id, _)| id);
    let side_of = |id: ReplicaId| sim.groups().of(id);
    let main_side = leader.or_else(|| sim.ids().next()).map_or(0, side_of);
    let line = |id: ReplicaId| {
        let log = sim.log(id).or_else(|| sim.disk_log(id));
        let entries = log.into_iter().flat_map(|log| (0..log.end_offset()).filter_map(|offset| log.get(offset)));
        let status = sim.status(id);
        let part = if sim.replica(id).is_none() {
            Part::IsDown
        } else if side_of(id) != main_side {
            Part::IsCutOff
        } else if leader == Some(id) {
            Part::Leads
        } else {
            Part::Runs
        };
        Line {
            log: entries.map(|entry| entry.epoch.to_string()).collect::<Vec<_>>().join(" "),
            term: status.map_or_else(String::new, |status| status.epoch.to_string()),
            vote: status.and_then(|status| status.voted).map_or_else(String::new, |id| id.to_string()),
            part,
        }
    };
    sim.ids().map(line).collect()
}

/// Parses the persistent state of a node.
fn parse_start(node_index: usize, line: &Line) -> Result<Start, InputError> {
    let field_path = |field: &str| format!("starts[{node_index}].{field}");
    // Terms and node numbers have no unit to convert, so the factor is 1.
    let parse_number = |field: &str, text: &str| read(&field_path(field), text, 1);
    let terms = line.log.replace([',', '，', '、'], " ");
    let log = terms.split_whitespace().map(|term| parse_number("log", term)).collect::<Result<Vec<_>, _>>()?;
    let last_term = log.last().copied().unwrap_or(0);
    // A node's term is at least that of its last entry.
    let epoch = if line.term.trim().is_empty() { last_term } else { parse_number("epoch", &line.term)?.max(last_term) };
    let voted = match line.vote.trim() {
        "" => None,
        vote => {
            let number = parse_number("voted", vote)?;
            let id = number.checked_sub(1).and_then(|id| u8::try_from(id).ok());
            Some(ReplicaId(
                id.ok_or_else(|| InputError::new(Code::NoSuch, field_path("voted"), "there is no such node"))?,
            ))
        }
    };
    // A leader is elected in the term of the form, so it starts in the previous term, unless it already has an entry of
    // that term.
    let (epoch, voted) =
        if line.part == Part::Leads { (epoch.saturating_sub(1).max(last_term), None) } else { (epoch, voted) };
    Ok(Start { log, epoch, voted, ..Start::default() })
}

/// Creates a run that starts in the state of the form, with the settings of `base`.
///
/// # Errors
/// [`InputError`] that names the field, as `starts[1].log`.
pub fn situation(base: &Record, lines: &[Line]) -> Result<Session, InputError> {
    let starts =
        lines.iter().enumerate().map(|(node_index, line)| parse_start(node_index, line)).collect::<Result<_, _>>()?;
    let mut session = Session::open(Record { starts, title: String::new(), ..base.clone() })?;
    let nodes_with = |part: Part| {
        let matching_lines = session.sim().ids().zip(lines).filter(|(_, line)| line.part == part);
        matching_lines.map(|(id, _)| id).collect::<ReplicaSet>()
    };
    let (down_nodes, leaders, partitioned_nodes) =
        (nodes_with(Part::IsDown), nodes_with(Part::Leads), nodes_with(Part::IsCutOff));
    down_nodes.iter().for_each(|id| perform(&mut session, ClusterAction::Crash(id)));
    // A partitioned node may have a higher term than the leader, so the partition precedes the election.
    if !partitioned_nodes.is_empty() {
        perform(&mut session, ClusterAction::CutOff { nodes: partitioned_nodes, with_client: false });
    }
    for id in leaders.iter() {
        // If another node has a higher term, the first attempt only makes the candidate adopt it.
        if !session.elect(id) && !session.elect(id) {
            let reason = wording::answer(&session, Question::WhyNotElected { replica: id });
            let reason = wording::plain(&session, &reason);
            return Err(InputError::new(Code::Contradiction, format!("starts[{}].part", id.0), reason));
        }
    }
    // Clear the undo history, so that the user cannot undo the set-up.
    session.forget_others();
    Ok(session)
}

fn perform(session: &mut Session, action: ClusterAction) {
    let action_commands = commands(session, action);
    // These actions are valid for any node that has just started, so they cannot fail.
    let _ = session.perform_all(&action_commands);
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Starts a run from one `(log, term, vote, status)` per node.
    fn start_run(rows: &[(&str, &str, &str, Part)]) -> Result<Session, InputError> {
        let base = Record { replicas: u8::try_from(rows.len()).expect("there are few nodes"), ..Record::newcomer() };
        let line = |&(log, term, vote, part): &(&str, &str, &str, Part)| Line {
            log: log.into(),
            term: term.into(),
            vote: vote.into(),
            part,
        };
        situation(&base, &rows.iter().map(line).collect::<Vec<_>>())
    }

    #[test]
    fn the_form_round_trips_through_a_run() {
        let rows = [("1 1 2", "3", "", Part::Leads), ("1 1 2", "", "", Part::Runs), ("1 1", "2", "1", Part::IsDown)];
        let session = start_run(&rows).expect("the state is valid");
        assert_eq!(session.leader(), Some((ReplicaId(0), 3)));
        assert!(session.sim().replica(ReplicaId(2)).is_none());
        let refilled_lines = lines(&session);
        assert_eq!((refilled_lines[0].log.as_str(), refilled_lines[0].part), ("1 1 2", Part::Leads));
        assert_eq!(
            refilled_lines[2],
            Line { log: "1 1".into(), term: "2".into(), vote: "1".into(), part: Part::IsDown }
        );
    }

    #[test]
    fn a_partitioned_run_with_two_leaders_round_trips() {
        let mut session = start_run(&[("", "", "", Part::Runs); 5]).expect("the state is valid");
        assert!(session.elect(ReplicaId(0)));
        let partitioned_nodes = [ReplicaId(0), ReplicaId(1)].into_iter().collect();
        perform(&mut session, ClusterAction::CutOff { nodes: partitioned_nodes, with_client: false });
        assert!(session.elect(ReplicaId(2)));
        let rows = lines(&session);
        let statuses: Vec<_> = rows.iter().map(|line| line.part).collect();
        assert_eq!(statuses, [Part::IsCutOff, Part::IsCutOff, Part::Leads, Part::Runs, Part::Runs]);
        let rebuilt_session = situation(&session.record(), &rows).expect("the state is valid");
        assert_eq!(rebuilt_session.leader().map(|(id, _)| id), Some(ReplicaId(2)));
        assert_eq!(lines(&rebuilt_session).iter().map(|line| line.part).collect::<Vec<_>>(), statuses);
    }

    #[test]
    fn the_leader_is_elected_although_others_have_a_higher_term() {
        let session = start_run(&[("1", "2", "", Part::Leads), ("1", "7", "", Part::Runs), ("1", "7", "", Part::Runs)]);
        assert_eq!(session.expect("the state is valid").leader(), Some((ReplicaId(0), 8)));
    }

    #[test]
    fn an_error_names_the_invalid_field() {
        let valid_row = ("1", "", "", Part::Runs);
        for (invalid_row, path) in [
            (("2 1", "", "", Part::Runs), "starts[1].log"),
            (("1 x", "", "", Part::Runs), "starts[1].log"),
            (("1 3", "two", "", Part::Runs), "starts[1].epoch"),
            (("1", "1", "9", Part::Runs), "starts[1].voted"),
            (("", "", "", Part::Leads), "starts[1].part"),
        ] {
            assert_eq!(
                start_run(&[valid_row, invalid_row, valid_row]).map_err(|error| error.path).err(),
                Some(path.into()),
                "{invalid_row:?}"
            );
        }
        // The logs have an entry with the same index and term, but differ before it.
        let error = start_run(&[("1 1 3", "", "", Part::Runs), ("2 2 3", "", "", Part::Runs), valid_row])
            .map(|_| ())
            .expect_err("no run");
        assert_eq!(error.path, "starts[1].log");
    }
}
