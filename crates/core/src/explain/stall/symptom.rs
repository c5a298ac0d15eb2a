//! Detects that a cluster makes no progress: it has no leader, keeps replacing its leader, or commits nothing.
//!
//! The evidence is the run's [marks](Mark), its list of notable events. Only the time since the user's last command
//! counts, because the cluster needs time to recover. Writes and reads do not restart that time.

use super::diagnosis::{Past, Symptom};
use crate::explain::durability::committed_end;
use crate::raft::RoleKind;
use crate::sim::{ClientState, Command, Mark, MarkKind, Sim};

/// How many of the longest timeouts may pass without a leader, or without a commit while a request is waiting.
const GRACE_TIMEOUTS: u64 = 3;
/// Leadership is unstable after this many elections within `WINDOW_TIMEOUTS` of the longest timeouts.
const ELECTIONS_MAX: usize = 3;
pub(crate) const WINDOW_TIMEOUTS: u64 = 10;

const fn is_client_request(command: &Command) -> bool {
    matches!(
        command,
        Command::Append { .. } | Command::Ask { .. } | Command::ClientRequest { .. } | Command::ClientRead { .. }
    )
}

pub(super) const fn is_election(mark: &Mark) -> bool {
    matches!(mark.kind, MarkKind::Became { role: RoleKind::Leader, .. })
}

impl<'a> Past<'a> {
    /// The time of the user's last command other than a write or a read, such as a crash; 0 if there was none.
    fn last_interference_us(self) -> u64 {
        self.commands.iter().rfind(|placed| !is_client_request(&placed.command)).map_or(0, |placed| placed.at_us)
    }

    /// The marks of the period in which elections are counted.
    pub(super) fn marks_in_window(self, sim: &Sim) -> &'a [Mark] {
        let length_us = WINDOW_TIMEOUTS * sim.settings().protocol.longest_timeout_us();
        let start_us = self.now_us.saturating_sub(length_us).max(self.last_interference_us());
        &self.marks[self.marks.partition_point(|mark| mark.at_us <= start_us)..]
    }
}

/// Whether the last elected leader was still in office at the start of `recent_marks`, which must be a suffix of
/// `marks` that contains no election.
fn led_until_recently(marks: &[Mark], recent_marks: &[Mark]) -> bool {
    let Some(election_index) = marks.iter().rposition(is_election) else { return false };
    let leader = marks[election_index].replica;
    let ends_leadership =
        |mark: &Mark| mark.replica == leader && matches!(mark.kind, MarkKind::Became { .. } | MarkKind::Stopped);
    marks[election_index + 1..marks.len() - recent_marks.len()].iter().all(|mark| !ends_leadership(mark))
}

/// Whether an entry or a client has been waiting for a commit since `since_us`.
fn has_waiting_request(sim: &Sim, past: Past<'_>, since_us: u64) -> bool {
    let is_commit = |mark: &&Mark| matches!(mark.kind, MarkKind::Committed { .. });
    let last_commit_us = past.marks.iter().rfind(is_commit).map_or(0, |mark| mark.at_us);
    let later_commands = &past.commands[past.commands.partition_point(|placed| placed.at_us < last_commit_us)..];
    let first_request_us =
        later_commands.iter().find(|placed| is_client_request(&placed.command)).map_or(0, |placed| placed.at_us);
    let leader_log = sim.leader().and_then(|(id, _)| sim.log(id));
    let has_uncommitted_entry = leader_log.is_some_and(|log| log.end_offset() > committed_end(sim));
    // `every_us` is the interval of a client's automatic writes, or 0 if it makes none. A client that writes at least
    // once per timeout always counts as waiting.
    let is_waiting = |client: &ClientState| match client.every_us() {
        0 => client.requests().next_back().is_some_and(|request| !request.is_settled()),
        every_us => every_us <= sim.settings().protocol.longest_timeout_us(),
    };
    last_commit_us.max(first_request_us) <= since_us && (has_uncommitted_entry || sim.clients().iter().any(is_waiting))
}

/// The symptom that the recent past shows. `None` if there is none, or if the cluster has not had time to recover yet.
pub(super) fn detect_symptom(sim: &Sim, past: Past<'_>) -> Option<Symptom> {
    let window_marks = past.marks_in_window(sim);
    if window_marks.iter().filter(|mark| is_election(mark)).count() >= ELECTIONS_MAX {
        return Some(Symptom::UnstableLeader);
    }
    let since_us = past.now_us.checked_sub(GRACE_TIMEOUTS * sim.settings().protocol.longest_timeout_us())?;
    let recent_marks = &window_marks[window_marks.partition_point(|mark| mark.at_us <= since_us)..];
    if past.last_interference_us() > since_us || recent_marks.iter().any(is_election) {
        return None;
    }
    match sim.leader() {
        Some(_) => has_waiting_request(sim, past, since_us).then_some(Symptom::NoCommits),
        None => (!led_until_recently(past.marks, recent_marks)).then_some(Symptom::NoLeader),
    }
}
