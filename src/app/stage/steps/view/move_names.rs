//! Names a [move](crate::moves) by its actions, for the list of steps, the timeline and the recap of a question.

use super::names::{client_timer_name, name_of_action};
use crate::moves::{Series, is_forced_timeout};
use crate::raft::{ReplicaSet, TaskKind};
use crate::report::wording::{self, language, phrases};
use crate::session::Session;
use crate::sim::{Command, EventName, Groups, client_number};
use crate::text::Sentence;
use crate::tr;

/// Names the smaller side of a partition. `None` unless the nodes are on exactly two sides.
fn cut_off_side(session: &Session, groups: Groups) -> Option<Sentence> {
    let side = |number| session.sim().ids().filter(|&id| groups.of(id) == number).collect::<ReplicaSet>();
    let sides: Vec<_> = (0..=groups.last()).map(side).filter(|nodes| !nodes.is_empty()).collect();
    let [first, second] = sides[..] else { return None };
    let nodes = if first.len() < second.len() { first } else { second };
    Some(tr!("recap-cut-off", nodes = phrases(session).nodes(nodes), count = nodes.len()))
}

fn early_event_name(event: EventName) -> Sentence {
    let node = language().who(event.place());
    match event {
        _ if is_forced_timeout(Command::RunNow { event }) => tr!("step-times-out", node = node),
        EventName::Delivery { from, .. } => tr!("step-delivered", node = node, other = language().who(from)),
        EventName::Timer { timer, .. } => {
            tr!("step-timer", node = node, name = language().task(TaskKind::Timer(timer)))
        }
        EventName::Client { timer, .. } => tr!("step-timer", node = node, name = client_timer_name(timer)),
        EventName::Task { .. } => tr!("step-task"),
    }
}

/// Whether a series changes the two directions of one link between nodes, and nothing else.
fn is_both_ways(series: Series<'_>) -> bool {
    let [first, second] = series.chosen_commands() else { return false };
    let Command::SetCut { from, to, is_cut } = first.command else { return false };
    let is_between_nodes = client_number(from).or(client_number(to)).is_none();
    is_between_nodes && second.command == Command::SetCut { from: to, to: from, is_cut }
}

pub fn series_name(session: &Session, series: Series<'_>) -> String {
    let count = series.chosen_commands().len();
    let sentence = match series.main_command() {
        Command::Partition { groups } if let Some(side) = cut_off_side(session, groups) => side,
        Command::Drop { .. } if count > 1 => tr!("step-drops", count = count),
        Command::SetCut { from, to, is_cut } if is_both_ways(series) => {
            let nodes = phrases(session).nodes([from, to].into_iter().collect());
            tr!(if is_cut { "step-blocked-both-ways" } else { "step-restored-both-ways" }, nodes = nodes)
        }
        Command::SetCut { is_cut: true, .. } if count > 1 => tr!("step-links-blocked", count = count),
        Command::SetCut { .. } if count > 1 => tr!("step-links-restored", count = count),
        Command::RunNow { .. } if count > 1 => tr!("round-deliveries", count = count),
        Command::RunNow { event } => early_event_name(event),
        _ => return name_of_action(session, series.main_command()).unwrap_or_default(),
    };
    wording::plain(session, &sentence.capital())
}
