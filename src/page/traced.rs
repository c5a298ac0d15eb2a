//! What a real cluster has printed, on the stage: it is played, stepped, judged, and taken over.

use super::log_start::simulate;
use super::time::TimeMsg;
use crate::scenario::InputError;
use crate::session::Session;
use crate::trace::{ReadError, Replay, read};
use crate::view::reigns::Reigns;
use crate::view::traced::reigns;
use std::rc::Rc;

/// How long an event is looked at, in milliseconds: one that changes something, and any other.
const LOOK_MS: [f64; 2] = [450.0, 30.0];
/// So many lines are listed of those that were searched for.
const FOUND_MAX: usize = 30;
/// The longest line that is shown, in letters.
const LINE_MAX: usize = 500;

/// The log of a cluster in which a node votes for another whose log is behind, for people without one at hand.
pub const EXAMPLE: &str = include_str!("example.log");

/// What can be done with a trace.
#[derive(Clone, Debug)]
pub enum TraceMsg {
    /// To the moment after so many events.
    Go(usize),
    /// Patterns that explain its lines.
    Patterns(String),
    /// Lines with this text are wanted.
    Find(String),
    /// A run of ours begins as the cluster is at this moment.
    TakeOver,
    /// Back to the run.
    Close,
}

/// A trace on the page.
#[derive(Clone, Debug)]
pub struct Traced {
    text: String,
    /// Where each line begins.
    lines: Vec<usize>,
    /// What explains its lines, if they are prints.
    pub patterns: String,
    /// What is searched for.
    pub wanted: String,
    /// What was understood.
    pub read: Result<Box<Replay>, ReadError>,
    /// Its line of time.
    pub reigns: Rc<Reigns>,
    is_going: bool,
    looked_ms: f64,
}

impl Traced {
    /// A text that is a trace, or may become one by patterns; `None` if it is something else.
    #[must_use]
    pub fn new(text: &str) -> Option<Self> {
        let read = read(text, "").map(|trace| Box::new(Replay::new(trace)));
        // A damaged run or link is told as what it is. Links have no spaces, and runs are one object, not one in each line.
        let mut lines = text.lines().map(str::trim).filter(|line| !line.is_empty());
        let may_be_prints = match lines.next() {
            Some(first) if first.starts_with('{') => first.ends_with('}') && lines.next().is_some(),
            Some(first) => first.contains(' ') || lines.any(|line| line.contains(' ')),
            None => false,
        };
        (read.is_ok() || may_be_prints).then(|| Self {
            text: text.to_owned(),
            lines: std::iter::once(0).chain(text.match_indices('\n').map(|(at, _)| at + 1)).collect(),
            patterns: String::new(),
            wanted: String::new(),
            reigns: line_of(&read),
            read,
            is_going: false,
            looked_ms: 0.0,
        })
    }

    /// Whether it plays.
    #[must_use]
    pub const fn is_going(&self) -> bool {
        self.is_going
    }

    /// The first lines that nobody has explained yet.
    #[must_use]
    pub fn sample(&self) -> String {
        let unread = self.read.as_ref().ok().map(|replay| &replay.trace.unread.1);
        let is_open = |number: u32| unread.is_none_or(|unread| unread.iter().any(|it| it.line == number));
        let lines = (1..).zip(self.text.lines()).filter(|&(number, line)| !line.trim().is_empty() && is_open(number));
        lines.take(6).map(|(_, line)| cut(line)).collect::<Vec<_>>().join("\n")
    }

    fn whole(&self, number: u32) -> &str {
        let start = self.lines.get(number.saturating_sub(1) as usize);
        start.and_then(|&start| self.text[start..].lines().next()).unwrap_or_default()
    }

    /// A line of the file, counted from 1.
    #[must_use]
    pub fn line(&self, number: u32) -> String {
        cut(self.whole(number))
    }

    /// The first events in whose lines the wanted text stands, in small or large letters: their places and lines.
    #[must_use]
    pub fn found(&self) -> Vec<(usize, u32)> {
        let (Ok(replay), false) = (&self.read, self.wanted.is_empty()) else { return Vec::new() };
        let events = replay.trace.events.iter().map(|event| event.line).enumerate();
        let wanted = self.wanted.to_ascii_lowercase();
        events.filter(|&(_, line)| self.whole(line).to_ascii_lowercase().contains(&wanted)).take(FOUND_MAX).collect()
    }

    /// Reads the file by other patterns.
    pub fn explain(&mut self, patterns: String) {
        self.read = read(&self.text, &patterns).map(|trace| Box::new(Replay::new(trace)));
        (self.reigns, self.patterns, self.is_going) = (line_of(&self.read), patterns, false);
    }

    /// Moves time.
    pub fn move_time(&mut self, msg: TimeMsg) {
        let Ok(replay) = &mut self.read else { return };
        let (here, end) = (replay.position(), replay.trace.events.len());
        let there = match msg {
            TimeMsg::PlayPause => {
                (self.is_going, self.looked_ms) = (!self.is_going && here < end, 0.0);
                return;
            }
            TimeMsg::Step { is_event: true } => here + 1,
            TimeMsg::Step { is_event: false } => replay.moment(true),
            TimeMsg::Back { is_event: true } => here.saturating_sub(1),
            TimeMsg::Back { is_event: false } => replay.moment(false),
            TimeMsg::GoTo(at_us) => replay.at(at_us),
            TimeMsg::GoToStep(step) => usize::try_from(step).unwrap_or(end),
            TimeMsg::PlayTo(_)
            | TimeMsg::Task
            | TimeMsg::Until(_)
            | TimeMsg::UntilRule(_)
            | TimeMsg::Last(_)
            | TimeMsg::WaitOn
            | TimeMsg::Pace(_) => return,
        };
        self.is_going = false;
        replay.go_to(there);
    }

    /// Lets some real time pass. True if something has happened.
    pub fn tick(&mut self, elapsed_ms: f64) -> bool {
        let Ok(replay) = &mut self.read else { return false };
        if !self.is_going {
            return false;
        }
        self.looked_ms += elapsed_ms;
        let here = replay.position();
        if self.looked_ms < LOOK_MS[usize::from(!replay.is_moment())] {
            return false;
        }
        self.looked_ms = 0.0;
        replay.go_to(here + 1);
        self.is_going = replay.position() < replay.trace.events.len();
        true
    }

    /// A run of ours in which the cluster is as it is at this moment, as far as that is known.
    ///
    /// # Errors
    /// [`InputError`] if there can be no such cluster.
    pub fn take_over(&self) -> Result<Option<Session>, InputError> {
        self.read.as_deref().ok().map(simulate).transpose()
    }
}

fn line_of(read: &Result<Box<Replay>, ReadError>) -> Rc<Reigns> {
    Rc::new(read.as_ref().map(|replay| reigns(replay)).unwrap_or_default())
}

fn cut(line: &str) -> String {
    line.chars().take(LINE_MAX).collect()
}
