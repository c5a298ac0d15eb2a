//! Searches for a run that meets a condition, and shrinks it.
//!
//! The search runs in a worker ([`work`]), which receives a [`Task`] and reports [`News`], both as JSON. Cancelling
//! terminates the worker.

use crate::app::common::view::wording;
use crate::app::find_violation::view::{Need, needs};
use crate::app::narration::view::summary::narration;
use crate::hunt;
use crate::hunt::{Found, Hunt, Shrink};
use crate::scenario::Record;
use crate::scenario::link::{self, LinkError};
use crate::session::{Condition, Session};
use serde::{Deserialize, Serialize};

/// What can be looked for; without a condition, any safety property that is broken.
pub const AIMS: [Option<Condition>; 5] = [
    None,
    Some(Condition::Leaders(2)),
    Some(Condition::Gap { from_ms: 10_000 }),
    Some(Condition::Vanished),
    Some(Condition::NoMajority),
];

/// How many events are checked between two pieces of news.
const PIECE: u64 = 40_000;

/// The search options.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Wish {
    /// An index into [`AIMS`].
    pub aim: usize,
    /// The disabled rule.
    pub off: Option<&'static str>,
    /// Whether to search the current cluster instead of random ones.
    pub is_here: bool,
}

/// What a worker is asked to do.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Task {
    /// The run on the page, as the fragment of a link.
    run: String,
    /// What has to be found first; otherwise the run on the page is made small.
    hunt: Option<Quarry>,
}

/// What is looked for, and where.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Quarry {
    condition: Option<Condition>,
    off: Option<String>,
    is_here: bool,
    seed: u64,
}

/// A report from the worker.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum News {
    /// Nothing has been found yet.
    Looks { events: u64, runs: u64 },
    /// A run was found or shrunk.
    Has(Catch),
    /// The run cannot be shrunk further.
    Done(Catch),
    /// The current run has nothing to shrink.
    Nothing,
}

/// A run that shows something.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Catch {
    /// The fragment of its link.
    pub run: String,
    /// What it shows.
    pub says: String,
    pub acts: usize,
    pub events: u64,
    /// What each act is needed for; empty until it is as small as it gets.
    pub needs: Vec<Need>,
}

impl Catch {
    fn of(found: &Found) -> Self {
        let record = &found.record;
        let session = Session::open(record.clone()).ok();
        let says = session.map(|session| {
            let headline = wording::plain(&session, &narration(&session, false).headline);
            let Some(violation) = session.sim().violations().first() else { return headline };
            let (property, _) = wording::language().property(wording::words(&session), violation.property);
            crate::label!("search-violated", property = property, headline = headline)
        });
        let (acts, events) = (record.commands.len(), record.position);
        Self { run: link::encode(record), says: says.unwrap_or_default(), acts, events, needs: Vec::new() }
    }
}

/// Does what is asked, and tells how far it is.
///
/// # Errors
/// [`LinkError`] if the run of the task cannot be opened.
pub fn work(task: &Task, tell: &mut dyn FnMut(News)) -> Result<(), LinkError> {
    let run = link::decode(&task.run)?.ok_or(LinkError::Damaged)?;
    let found = match &task.hunt {
        Some(quarry) => look(quarry, run, tell),
        None => match Found::here(&Session::open(run).map_err(LinkError::Invalid)?) {
            Some(found) => found,
            None => {
                tell(News::Nothing);
                return Ok(());
            }
        },
    };
    shrink(found, tell);
    Ok(())
}

/// Shrinks a run, and reports each improvement and the result.
pub(crate) fn shrink(found: Found, tell: &mut dyn FnMut(News)) {
    tell(News::Has(Catch::of(&found)));
    let mut shrink = Shrink::new(found);
    let mut acts = shrink.least().record.commands.len();
    while shrink.step() {
        let now = shrink.least().record.commands.len();
        if std::mem::replace(&mut acts, now) != now {
            tell(News::Has(Catch::of(shrink.least())));
        }
    }
    let mut catch = Catch::of(shrink.least());
    catch.needs = Session::open(shrink.least().record.clone()).map(|session| needs(&session)).unwrap_or_default();
    tell(News::Done(catch));
}

/// Looks until something is found.
fn look(quarry: &Quarry, run: Record, tell: &mut dyn FnMut(News)) -> Found {
    let (condition, off) = (quarry.condition, quarry.off.clone());
    let family = Some(run.protocol.family());
    let cluster = quarry.is_here.then_some(run);
    let mut hunt = Hunt::new(hunt::Wanted { cluster, family, off, condition }, quarry.seed);
    loop {
        if let Some(found) = hunt.go(PIECE) {
            return found;
        }
        tell(News::Looks { events: hunt.events(), runs: hunt.runs() });
    }
}

/// A message for the search. Each `f64` is the real time in milliseconds.
#[derive(Clone, Debug)]
pub enum HuntMsg {
    /// Changes the options.
    Wish(Wish),
    /// Starts searching with this seed.
    Go(u64, f64),
    /// Shrinks the current run.
    Small,
    Stop,
    /// [`News`] as JSON; empty if the worker crashed.
    News(String, f64),
}

/// The state of the worker.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Progress {
    /// Idle.
    #[default]
    Rests,
    /// Searching, at `a_second` events per second.
    Looks {
        events: u64,
        runs: u64,
        a_second: f64,
    },
    Shrinks,
    /// The worker crashed.
    Broke,
}

/// The state of *Find a violation*.
#[derive(Clone, Debug, Default)]
pub struct Hunting {
    pub wish: Wish,
    pub progress: Progress,
    /// The smallest run found so far.
    pub catch: Option<Catch>,
    since_ms: f64,
}

impl Hunting {
    /// Whether the worker works.
    #[must_use]
    pub const fn is_going(&self) -> bool {
        matches!(self.progress, Progress::Looks { .. } | Progress::Shrinks)
    }

    /// Does what a message says. Gives what the worker has to do now, if that has changed; an empty text ends its work.
    pub fn update(&mut self, msg: HuntMsg, run: &Record) -> Option<String> {
        let task = match msg {
            HuntMsg::Wish(wish) => {
                self.wish = wish;
                return None;
            }
            HuntMsg::Go(seed, now_ms) => {
                self.since_ms = now_ms;
                self.progress = Progress::Looks { events: 0, runs: 0, a_second: 0.0 };
                let Wish { aim, off, is_here } = self.wish;
                let condition = AIMS.get(aim).copied().flatten();
                Some(Quarry { condition, off: off.map(str::to_owned), is_here, seed })
            }
            HuntMsg::Small => {
                self.progress = Progress::Shrinks;
                None
            }
            HuntMsg::Stop => return self.stop().then(String::new),
            HuntMsg::News(news, now_ms) => {
                self.hear(&news, now_ms);
                return None;
            }
        };
        self.catch = None;
        serde_json::to_string(&Task { run: link::encode(run), hunt: task }).ok()
    }

    /// Ends all work; what was found stays. False if there was none.
    pub fn stop(&mut self) -> bool {
        let was_going = self.is_going();
        self.progress = Progress::Rests;
        was_going
    }

    fn hear(&mut self, news: &str, now_ms: f64) {
        match serde_json::from_str(news) {
            Ok(News::Looks { events, runs }) => {
                let a_second = events as f64 * 1_000.0 / (now_ms - self.since_ms).max(1.0);
                self.progress = Progress::Looks { events, runs, a_second };
            }
            Ok(News::Has(catch)) => (self.progress, self.catch) = (Progress::Shrinks, Some(catch)),
            Ok(News::Done(catch)) => (self.progress, self.catch) = (Progress::Rests, Some(catch)),
            Ok(News::Nothing) => self.progress = Progress::Rests,
            Err(_) if self.is_going() => self.progress = Progress::Broke,
            Err(_) => {}
        }
    }
}
