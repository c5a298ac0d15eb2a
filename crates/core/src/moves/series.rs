//! Groups the actions that directly follow each other and belong together.

use super::side_effects::is_linger_of;
use crate::raft::TimerKind;
use crate::sim::{Command, EventName, Placed};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SeriesKind {
    Deliveries,
    Drops,
    /// A partition or some blocked links, after the drops of the messages that were crossing them.
    Wall,
    /// Any other action, with the client that was added for it, or the timer that ended its batch.
    Other,
}

/// The actions of one move. Only a series of deliveries or of drops can hold several moves.
#[derive(Clone, Copy, Debug)]
pub struct Series<'a> {
    pub kind: SeriesKind,
    /// Never empty.
    pub actions: &'a [Placed],
}

pub const fn is_forced_timeout(command: Command) -> bool {
    matches!(command, Command::RunNow { event: EventName::Timer { timer, .. } }
        if matches!(timer.kind, TimerKind::Election | TimerKind::Fetch))
}

/// Whether an action starts something new. Delivering or dropping a message only does the network's work.
pub const fn starts_something(command: Command) -> bool {
    is_forced_timeout(command) || !matches!(command, Command::RunNow { .. } | Command::Drop { .. })
}

pub(super) const fn is_drop(command: Command) -> bool {
    matches!(command, Command::Drop { .. })
}

/// Whether no event has run and no time has passed between two actions.
pub(super) const fn is_directly_followed(action: &Placed, next: &Placed) -> bool {
    next.step == action.step + 1 && next.tasks == 0 && next.at_us == action.at_us
}

/// The forced timeouts of different nodes with which `actions` begin, as far as they directly follow each other.
pub fn simultaneous_timeouts(actions: &[Placed]) -> &[Placed] {
    let continues = |&index: &usize| {
        let (earlier, action) = (&actions[..index], &actions[index]);
        is_forced_timeout(action.command)
            && earlier.last().is_none_or(|previous| is_directly_followed(previous, action))
            && earlier.iter().all(|other| other.command.place() != action.command.place())
    };
    &actions[..(0..actions.len()).take_while(continues).count()]
}

fn belong_together(action: &Placed, next: &Placed) -> bool {
    use Command::{AddClient, Append, ClientRead, ClientRequest, Drop, Partition, RunNow, SetCut, SetRate};
    is_directly_followed(action, next)
        && match (action.command, next.command) {
            (RunNow { event: EventName::Delivery { .. } }, RunNow { event: EventName::Delivery { .. } })
            | (Drop { .. }, Drop { .. })
            | (AddClient { .. }, ClientRequest { .. } | ClientRead { .. } | SetRate { .. } | Partition { .. }) => true,
            (SetCut { is_cut, .. }, SetCut { is_cut: is_next_cut, .. }) => is_cut == is_next_cut,
            (Append { replica, .. }, RunNow { event }) => is_linger_of(replica, event),
            _ => false,
        }
}

/// Whether `wall` blocks the link of a dropped message.
fn accounts_for(wall: Command, drop: Command) -> bool {
    let Command::Drop { from: sender, to: receiver, .. } = drop else { return false };
    match wall {
        Command::Partition { groups } => groups.are_apart(sender, receiver),
        Command::SetCut { from, to, is_cut } => is_cut && from == sender && to == receiver,
        _ => false,
    }
}

impl<'a> Series<'a> {
    /// The series with which `actions` begin.
    pub fn first_of(actions: &'a [Placed]) -> Option<Self> {
        let mut groups = actions.chunk_by(belong_together);
        let group = groups.next()?;
        let last = group.last()?;
        let kind = match last.command {
            Command::RunNow { event: EventName::Delivery { .. } } => SeriesKind::Deliveries,
            Command::Drop { .. } => SeriesKind::Drops,
            Command::Partition { .. } | Command::SetCut { is_cut: true, .. } => SeriesKind::Wall,
            _ => SeriesKind::Other,
        };
        if kind == SeriesKind::Drops
            && let Some(walls) = groups.next()
            && is_directly_followed(last, &walls[0])
            && group.iter().all(|drop| walls.iter().any(|wall| accounts_for(wall.command, drop.command)))
        {
            return Some(Self { kind: SeriesKind::Wall, actions: &actions[..group.len() + walls.len()] });
        }
        Some(Self { kind, actions: group })
    }

    /// The position before it.
    pub const fn start(self) -> u64 {
        self.actions[0].step
    }

    /// The position after it.
    pub const fn end(self) -> u64 {
        self.start() + self.actions.len() as u64
    }

    pub const fn at_us(self) -> u64 {
        self.actions[0].at_us
    }

    /// Its actions without their [side effects](super::side_effects).
    pub fn chosen_actions(self) -> &'a [Placed] {
        match self.actions[0].command {
            Command::Append { .. } => &self.actions[..1],
            _ if self.kind == SeriesKind::Wall => {
                &self.actions[self.actions.partition_point(|action| is_drop(action.command))..]
            }
            _ => self.actions,
        }
    }

    /// The action that stands for the series.
    pub fn main_action(self) -> Command {
        let actions = self.chosen_actions();
        actions[actions.len() - 1].command
    }
}

pub fn series_of(mut actions: &[Placed]) -> impl Iterator<Item = Series<'_>> {
    std::iter::from_fn(move || {
        let series = Series::first_of(actions)?;
        actions = &actions[series.actions.len()..];
        Some(series)
    })
}

/// The series with the action that ends at a position. `None` if that step was an ordinary event.
pub fn series_at(actions: &[Placed], position: u64) -> Option<Series<'_>> {
    let index = actions.binary_search_by_key(&position, |action| action.step + 1).ok()?;
    let first_at_instant = actions.partition_point(|action| action.at_us < actions[index].at_us);
    series_of(&actions[first_at_instant..]).find(|series| series.end() >= position)
}
