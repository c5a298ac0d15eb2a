//! Helps to grade a task in which the student has to make the cluster lose a write.
//!
//! `Condition::Vanished` follows only the requests of simulated clients. This module covers *direct* writes, which the
//! student makes on a node with [`Command::Append`].

use crate::raft::{Entry, Payload};
use crate::session::Session;
use crate::sim::{Command, Placed};

/// A leader appends within this many steps of the command, or not at all.
const APPEND_STEPS: u64 = 64;

/// The offset and the first entry that a command has appended.
fn appended_entry(session: &Session, placed: &Placed) -> Option<(u64, Entry)> {
    let Command::Append { replica, key, value, count } = placed.command else { return None };
    let mut offset_and_entry = None;
    // Looks for the first state after the command in which the node's log ends with the `count` new entries.
    session.visit_states(placed.step + 1, session.position().min(placed.step + APPEND_STEPS), &mut |sim| {
        offset_and_entry = offset_and_entry.or_else(|| {
            let log = sim.log(replica)?;
            let offset = log.end_offset().checked_sub(count.into())?;
            Some((offset, log.get(offset).filter(|entry| entry.payload == Payload::Set { key, value })?))
        });
    });
    offset_and_entry
}

/// Whether a direct write from the step `first_step` onward is in no log and no snapshot any more.
pub fn has_lost_direct_write(session: &Session, first_step: u64) -> bool {
    let sim = session.sim();
    let commands = session.commands().iter().filter(|placed| (first_step..session.position()).contains(&placed.step));
    commands.filter_map(|placed| appended_entry(session, placed)).any(|(offset, entry)| {
        sim.ids().filter_map(|id| sim.log(id).or_else(|| sim.disk_log(id))).all(|log| {
            // An entry before the start of the log is in a snapshot, which holds what was committed at that offset.
            let stored_entry =
                if offset < log.start().end_offset { sim.ever_committed(offset) } else { log.get(offset) };
            stored_entry.is_none_or(|stored_entry| stored_entry.epoch != entry.epoch)
        })
    })
}
