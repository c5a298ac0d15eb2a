//! Runs are played again, with more or less done in them, to see whether they still show something.

use crate::executor::NEVER;
use crate::scenario::{Record, validate_command};
use crate::session::{Condition, Session};
use crate::sim::{Command, Placed, Property, Sim};

/// What a run shows at its end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shown {
    /// A safety property was broken by the last event.
    Broken(Property),
    /// A condition holds after the last event, and did not before.
    Holds(Condition),
}

/// A run that shows something. It ends right after the event that did it.
#[derive(Clone, Debug)]
pub struct Found {
    pub shows: Shown,
    pub record: Record,
}

impl Found {
    /// What a session shows at its present moment: a broken safety property.
    #[must_use]
    pub fn here(session: &Session) -> Option<Self> {
        let broken = session.sim().violations().first()?;
        let mut record = session.record();
        record.commands.retain(|placed| placed.step < broken.step);
        record.plans.clear();
        Some(Self { shows: Shown::Broken(broken.property), record: Record { position: broken.step, ..record } })
    }
}

/// Something that was done, and when: after so many of the events at that time.
#[derive(Clone, Copy, Debug)]
pub struct Act {
    pub at_us: u64,
    pub events: u32,
    pub command: Command,
}

/// A run that is played, and how many events have happened at the present time.
pub struct Player {
    pub sim: Sim,
    events: u32,
}

impl Player {
    /// A run at its start; `None` if there is no such cluster.
    pub fn new(record: &Record) -> Option<Self> {
        Some(Self { sim: Session::open(record.at_start(record.seed)).ok()?.sim().clone(), events: 0 })
    }

    fn step(&mut self) -> bool {
        let before_us = self.sim.now_us();
        let has_stepped = self.sim.step();
        self.events = if self.sim.now_us() == before_us { self.events + 1 } else { 1 };
        has_stepped
    }

    fn is_time_for(&self, act: &Act) -> bool {
        let now_us = self.sim.now_us();
        act.at_us < now_us.max(self.sim.next_due_us()) || act.at_us == now_us && act.events <= self.events
    }

    /// Does what is to be done now, if it is possible, or lets the next event happen. False if nothing is left to happen.
    pub fn go<'a>(
        &mut self,
        replicas: u8,
        acts: &mut std::iter::Peekable<impl Iterator<Item = &'a Act>>,
        done: &mut Vec<Placed>,
    ) -> bool {
        let Some(act) = acts.next_if(|act| self.is_time_for(act)) else {
            return self.sim.next_due_us() < NEVER && self.step();
        };
        let placed = Placed::by_hand(self.sim.steps(), act.at_us.max(self.sim.now_us()), act.command);
        if validate_command("", &act.command, replicas).is_ok() && self.sim.apply(placed).is_ok() {
            done.push(placed);
        }
        true
    }
}

/// The first moment of a run at which a condition holds.
pub fn first_moment(record: &Record, condition: Condition) -> Option<Found> {
    let mut session = Session::open(Record { position: 0, ..record.clone() }).ok()?;
    while session.position() < record.position && session.step_unseen() {
        if session.holds(condition, 0) {
            let position = session.position();
            let mut record = record.clone();
            record.commands.retain(|placed| placed.step < position);
            return Some(Found { shows: Shown::Holds(condition), record: Record { position, ..record } });
        }
    }
    None
}

/// What was done in a run, with its times.
pub fn acts_of(record: &Record) -> Vec<Act> {
    let mut player = Player::new(record).expect("the run can be opened");
    let act = |placed: &Placed| {
        while player.sim.steps() < placed.step && player.step() {}
        player.sim.apply(*placed).expect("it was possible then");
        Act { at_us: placed.at_us, events: player.events, command: placed.command }
    };
    record.commands.iter().map(act).collect()
}

/// Plays some acts at their times, and says whether the run shows the same.
pub fn play(record: &Record, acts: &[Act], shows: Shown, most: u64) -> Option<Found> {
    let mut player = Player::new(record)?;
    let (mut acts, mut commands) = (acts.iter().peekable(), Vec::new());
    let ends = |sim: &Sim| match shows {
        Shown::Broken(property) => sim.violations().iter().any(|violation| violation.property == property),
        Shown::Holds(_) => false,
    };
    while player.sim.steps() < most && !ends(&player.sim) && player.go(record.replicas, &mut acts, &mut commands) {}
    let record = Record { commands, position: player.sim.steps(), ..record.at_start(record.seed) };
    match shows {
        Shown::Broken(_) => ends(&player.sim).then_some(Found { shows, record }),
        Shown::Holds(condition) => first_moment(&record, condition),
    }
}

/// Whether a changed rule is needed to show this: under the unchanged protocol, the same actions do not.
pub fn is_for_want_of_a_rule(found: &Found) -> bool {
    let mut record = found.record.clone();
    record.protocol.clear_changes();
    play(&record, &acts_of(&found.record), found.shows, found.record.position).is_none()
}
