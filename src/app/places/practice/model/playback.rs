//! Replays the events that demonstrate an answer.

#![allow(clippy::disallowed_types, reason = "the frozen generator creates runs without extensions")]

use super::form::subjects;
use super::statement::LogRow;
use crate::app::common::view::rpc::MessageId;
use crate::app::common::view::wording;
use crate::app::panels::rules::view::{AppliedRule, applied_rules};
use crate::app::stage::cluster::view::scene::{Scene, scene};
use crate::app::stage::narration::view::last_event::last_event;
use crate::label;
use crate::practice::Problem;
use crate::raft::checks;
use crate::scenario::{Record, Run};
use crate::session::Session;
use crate::sim::What;
use std::ops::Range;

/// The cluster before the first event, or after an event.
#[derive(Clone, Debug)]
pub struct Frame {
    pub scene: Scene,
    pub at_us: u64,
    pub delivered: Vec<MessageId>,
    pub logs: Vec<LogRow>,
    pub caption: String,
    pub rules: Vec<AppliedRule>,
}

#[derive(Clone, Debug)]
pub struct Playback {
    pub frames: Vec<Frame>,
    /// The URL fragment that opens the run at the first frame.
    pub link: String,
}

/// The labels of [`Problem::demonstrations`]; empty if there is only one.
#[must_use]
pub fn demonstration_names(problem: &Problem) -> Vec<String> {
    subjects(problem).into_iter().map(|(_, name)| name).collect()
}

fn frame(session: &Session, caption: String) -> Frame {
    let scene = Scene { client: None, ..scene(session) };
    let sim = session.sim();
    let logs = sim.ids().filter_map(|id| {
        let log = sim.log(id).or_else(|| sim.disk_log(id))?;
        let terms = (0..).map_while(|offset| log.get(offset)).map(|entry| entry.epoch).collect();
        Some(LogRow { label: label!("practice-node", node = id.0 + 1), offset: 0, terms })
    });
    Frame {
        logs: logs.collect(),
        scene,
        at_us: session.playhead_us(),
        delivered: Vec::new(),
        caption,
        rules: Vec::new(),
    }
}

impl Playback {
    /// # Panics
    /// If the record is not one of [`Problem::demonstrations`] and cannot be opened.
    #[must_use]
    pub fn new(record: &Record, positions: Range<u64>) -> Self {
        Self::visiting(record, positions, &mut |_| {})
    }

    /// Also calls `visit` with the run at each frame.
    pub(crate) fn visiting(record: &Record, positions: Range<u64>, visit: &mut dyn FnMut(&Session)) -> Self {
        let mut record = Run { position: positions.start, ..record.clone().into() };
        record.commands.retain(|placed| placed.step < positions.end);
        let mut session = Session::from_run(record).expect("a generated run can be replayed");
        let link = session.run().to_link();
        let mut frames = vec![frame(&session, label!("practice-playback-start"))];
        let mut involved = Vec::new();
        visit(&session);
        for _ in positions {
            let (_, checks) = checks::record(|| session.step_and_look());
            let mut next = frame(&session, wording::plain(&session, &last_event(&session)));
            next.rules = applied_rules(&session, &checks);
            for event in session.last_step() {
                match event.what {
                    What::Delivered { from, number, .. } => next.delivered.push((from, event.replica, number)),
                    What::Sent { to, number, .. } => involved.push((event.replica, to, number)),
                    _ => {}
                }
            }
            involved.extend(&next.delivered);
            frames.push(next);
            visit(&session);
        }
        // Unrelated messages would distract from the answer.
        for frame in &mut frames {
            frame.scene.flights.retain(|it| involved.contains(&(it.from, it.to, it.number)));
        }
        Self { frames, link }
    }
}
