//! Repeats an action as the button that it came from would act, independently of the product's moves.

use super::blame::repeat;
use raftwerk::internal::page::Bulk;
use raftwerk::raft::RoleKind;
use raftwerk::session::Session;
use raftwerk::sim::{Command, EventName, FlightName, Placed, Sim};

fn messages(sim: &Sim) -> Vec<FlightName> {
    sim.flights().map(|(key, _)| (key.from, key.to, key.number, key.is_copy)).collect()
}

fn crossing_messages(sim: &Sim) -> Vec<FlightName> {
    messages(sim).into_iter().filter(|&(from, to, ..)| sim.is_blocked(from, to)).collect()
}

fn drop_each(session: &mut Session, messages: Vec<FlightName>) {
    for (from, to, number, is_copy) in messages {
        repeat(session, Command::Drop { from, to, number, is_copy });
    }
}

/// Whether an action is among the drops with which a partition begins.
pub fn is_drop_at_partition(original: &Session, placed: &Placed) -> bool {
    let command_at = |step| {
        Some(original.commands().iter().find(|other| (other.step, other.at_us) == (step, placed.at_us))?.command)
    };
    let dropped_link =
        |step| if let Command::Drop { from, to, .. } = command_at(step)? { Some((from, to)) } else { None };
    let end = (placed.step..u64::MAX).find(|&step| dropped_link(step).is_none()).unwrap();
    let Some(Command::Partition { groups }) = command_at(end) else { return false };
    end > placed.step && (0..end).rev().map_while(dropped_link).all(|(from, to)| groups.are_apart(from, to))
}

/// `after` is the original cluster after the action.
pub fn press(session: &mut Session, mut command: Command, is_planned: bool, after: &Sim) {
    let leads = |sim: &Sim, id| sim.replica(id).is_some() && sim.status(id).unwrap().role == RoleKind::Leader;
    let sim = session.sim();
    match &mut command {
        Command::Append { replica, .. } if leads(after, *replica) && !leads(sim, *replica) => {
            *replica = sim.leader().map_or(*replica, |(leader, _)| leader);
        }
        Command::RunNow { event: EventName::Delivery { from, to, number, is_copy } }
        | Command::Drop { from, to, number, is_copy }
            if !messages(sim).contains(&(*from, *to, *number, *is_copy)) =>
        {
            let on_link = sim.flights().map(|(key, _)| key).filter(|key| (key.from, key.to) == (*from, *to));
            if let Some(next) = on_link.min_by_key(|key| key.at_us) {
                (*number, *is_copy) = (next.number, next.is_copy);
            }
        }
        Command::RunNow { event: EventName::Timer { replica, timer, number } } => {
            *number = sim.timers(*replica).map_or(*number, |(timers, _)| timers.get(*timer).number);
        }
        _ => {}
    }
    repeat(session, command);
    match command {
        Command::Partition { .. } | Command::SetCut { is_cut: true, .. }
            if !is_planned && crossing_messages(after).is_empty() =>
        {
            drop_each(session, crossing_messages(session.sim()));
        }
        Command::Drop { .. } if messages(after).is_empty() => drop_each(session, messages(session.sim())),
        Command::RunNow { event: EventName::Delivery { .. } } if messages(after).is_empty() => {
            for delivery in Bulk::DeliverUntilIdle.commands(session) {
                repeat(session, delivery);
            }
        }
        _ => {}
    }
}
