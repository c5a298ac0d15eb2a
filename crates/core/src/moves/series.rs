//! Groups the commands that directly follow each other and belong together.

use super::side_effects::is_linger_of;
use crate::raft::TimerKind;
use crate::sim::{Command, EventName, Placed};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SeriesKind {
    Deliveries,
    Drops,
    /// A partition or some blocked links, after the drops of the messages that were crossing them.
    Wall,
    /// Any other command, with the client that was added for it, or the timer that ended its batch.
    Other,
}

/// The commands of one move. Only a series of deliveries or of drops can hold several moves.
#[derive(Clone, Copy, Debug)]
pub struct Series<'a> {
    pub kind: SeriesKind,
    /// Never empty.
    pub commands: &'a [Placed],
}

pub const fn is_forced_timeout(command: Command) -> bool {
    matches!(command, Command::RunNow { event: EventName::Timer { timer, .. } }
        if matches!(timer.kind, TimerKind::Election | TimerKind::Fetch))
}

/// Whether a command starts something new. Delivering or dropping a message only does the network's work.
pub const fn starts_something(command: Command) -> bool {
    is_forced_timeout(command) || !matches!(command, Command::RunNow { .. } | Command::Drop { .. })
}

pub(super) const fn is_drop(command: Command) -> bool {
    matches!(command, Command::Drop { .. })
}

/// Whether no event has run and no time has passed between two commands.
pub(super) const fn is_directly_followed(placed: &Placed, next: &Placed) -> bool {
    next.step == placed.step + 1 && next.tasks == 0 && next.at_us == placed.at_us
}

/// The forced timeouts of different nodes with which `commands` begin, as far as they directly follow each other.
pub fn simultaneous_timeouts(commands: &[Placed]) -> &[Placed] {
    let continues = |&index: &usize| {
        let (earlier, placed) = (&commands[..index], &commands[index]);
        is_forced_timeout(placed.command)
            && earlier.last().is_none_or(|previous| is_directly_followed(previous, placed))
            && earlier.iter().all(|other| other.command.place() != placed.command.place())
    };
    &commands[..(0..commands.len()).take_while(continues).count()]
}

fn belong_together(placed: &Placed, next: &Placed) -> bool {
    use Command::{AddClient, Append, ClientRead, ClientRequest, Drop, Partition, RunNow, SetCut, SetRate};
    is_directly_followed(placed, next)
        && match (placed.command, next.command) {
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
    /// The series with which `commands` begin.
    pub fn first_of(commands: &'a [Placed]) -> Option<Self> {
        let mut groups = commands.chunk_by(belong_together);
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
            return Some(Self { kind: SeriesKind::Wall, commands: &commands[..group.len() + walls.len()] });
        }
        Some(Self { kind, commands: group })
    }

    /// The position before it.
    pub const fn start(self) -> u64 {
        self.commands[0].step
    }

    /// The position after it.
    pub const fn end(self) -> u64 {
        self.start() + self.commands.len() as u64
    }

    pub const fn at_us(self) -> u64 {
        self.commands[0].at_us
    }

    /// Its commands without their [side effects](super::side_effects).
    pub fn chosen_commands(self) -> &'a [Placed] {
        match self.commands[0].command {
            Command::Append { .. } => &self.commands[..1],
            _ if self.kind == SeriesKind::Wall => {
                &self.commands[self.commands.partition_point(|placed| is_drop(placed.command))..]
            }
            _ => self.commands,
        }
    }

    /// The command that stands for the series.
    pub fn main_command(self) -> Command {
        let commands = self.chosen_commands();
        commands[commands.len() - 1].command
    }
}

pub fn series_of(mut commands: &[Placed]) -> impl Iterator<Item = Series<'_>> {
    std::iter::from_fn(move || {
        let series = Series::first_of(commands)?;
        commands = &commands[series.commands.len()..];
        Some(series)
    })
}

/// The series with the command that ends at a position. `None` if that step was an ordinary event.
pub fn series_at(commands: &[Placed], position: u64) -> Option<Series<'_>> {
    let index = commands.binary_search_by_key(&position, |placed| placed.step + 1).ok()?;
    let first_at_instant = commands.partition_point(|placed| placed.at_us < commands[index].at_us);
    series_of(&commands[first_at_instant..]).find(|series| series.end() >= position)
}
