//! Describes a saved run by what the user did in it. The list has many runs, so none of them is replayed.

use crate::label;
use crate::moves::is_forced_timeout;
use crate::raft::StateMachineRequest;
use crate::report::wording::language;
use crate::scenario::Run;
use crate::sim::Command;

/// The Fluent id of the message that counts actions of this kind. `None` if such actions are too minor to mention.
fn count_id(command: Command) -> Option<&'static str> {
    Some(match command {
        _ if is_forced_timeout(command) => "saved-timeouts",
        Command::Append { .. }
        | Command::ClientRequest { .. }
        | Command::Ask { request: StateMachineRequest::Add { .. }, .. } => "saved-writes",
        Command::ClientRead { .. } | Command::Ask { request: StateMachineRequest::Read { .. }, .. } => "saved-reads",
        Command::Crash { .. } => "saved-crashes",
        Command::Partition { groups } if groups.last() > 0 => "saved-partitions",
        Command::SetCut { is_cut: true, .. } => "saved-blocks",
        Command::ChangeMembers { .. } => "saved-membership-changes",
        Command::Transfer { .. } => "saved-transfers",
        Command::TakeSnapshot { .. } => "saved-snapshots",
        _ => return None,
    })
}

/// Such as "Raft: 2 timeouts, 1 write, 1 crash", in the order in which these first occur.
pub fn describe_run(run: &Run) -> String {
    let mut counts: Vec<(&str, usize)> = Vec::new();
    for id in run.commands.iter().filter_map(|action| count_id(action.command)) {
        match counts.iter_mut().find(|(counted_id, _)| *counted_id == id) {
            Some((_, count)) => *count += 1,
            None => counts.push((id, 1)),
        }
    }
    let protocol = language().terminology_of(run.protocol.family()).protocol;
    let texts = counts.into_iter().map(|(id, count)| label!(id, count = count));
    match texts.reduce(|list, next| label!("name-list", list = list, next = next)) {
        Some(actions) => label!("saved-actions", protocol = protocol, actions = actions),
        None if run.playhead_us == 0 => label!("saved-new", protocol = protocol),
        None => label!("saved-duration", protocol = protocol, time = language().time(run.playhead_us)),
    }
}
