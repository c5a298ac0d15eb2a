//! A voter says that it has lost its log exactly if a restart has left that log less up-to-date.

use super::event::Event;
use crate::audit::facts::{id, log, status};
use crate::audit::report::Report;
use crate::audit::staging::{Lecture, Pace};
use crate::properties::random::Random;
use raftwerk::internal::decision::Outcome;
use raftwerk::raft::{ProtocolSettings, Variant};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{Command, Sim};
use std::collections::BTreeMap;

const WHOLE: &str = "I lost my log when I restarted.";
const PART: &str = "I lost part of my log when I restarted.";
const REFUSAL: &str = "a vote that the lost log would have prevented";
pub const EXPECTED: [&str; 3] = [WHOLE, PART, REFUSAL];

/// The term of a log's last entry, and its length.
type LogEnd = (u32, u64);

struct Restart {
    node: u8,
    former_end: LogEnd,
    kept_end: LogEnd,
}

#[derive(Default)]
pub struct Restarts {
    /// The logs with which the stopped nodes last ran.
    stopped: BTreeMap<u8, LogEnd>,
    all: Vec<Restart>,
}

impl Restarts {
    pub fn observe(&mut self, before: &Sim, after: &Sim) {
        for node in 1..=before.replicas() {
            if status(after, node).is_none() {
                self.stopped.entry(node).or_insert_with(|| log(before, node).last());
            } else if let Some(former_end) = self.stopped.remove(&node) {
                self.all.push(Restart { node, former_end, kept_end: log(after, node).last() });
            }
        }
    }

    pub fn audit(&self, session: &Session, event: &Event<'_>, report: &mut Report) {
        if event.callout.outcome != Outcome::GrantVote {
            return;
        }
        let text = event.callout.quotation();
        let current_end = log(event.before, event.node()).last();
        let recent = self.all.iter().rev().filter(|it| it.node == event.node()).take(4);
        let losses: Vec<_> = recent.filter(|it| it.former_end > it.kept_end.max(current_end)).collect();
        let expected = losses.first().map(|loss| if loss.kept_end == (0, 0) { WHOLE } else { PART });
        let is_volatile = event.changes(&["volatile_log"]);
        match [WHOLE, PART].into_iter().find(|sentence| text.contains(sentence)) {
            Some(said) if Some(said) == expected => report.reach(said, || text.clone()),
            // A reliable disk loses only what it has not synced, and the node has not acknowledged that.
            None if expected.is_none() || !is_volatile && !event.before.has_lost_a_disk() => {}
            _ => report.fault(session, format!("expected {expected:?}"), || text.clone()),
        }
        // After one loss, and with no entry since, the standard node has exactly the lost log.
        if let [loss] = losses[..]
            && is_volatile
            && !event.before.has_lost_a_disk()
            && current_end == loss.kept_end
            && let [request] = event.current
            && let Some(theirs) = request.field(&["lastLogTerm"]).zip(request.field(&["lastLogIndex"]))
        {
            let (term, length) = loss.former_end;
            let would_refuse = theirs < (term.into(), length);
            if would_refuse != text.contains("would not accept") {
                report.fault(session, format!("the standard rules refuse: {would_refuse}"), || text);
            } else if would_refuse {
                report.reach(REFUSAL, || text);
            }
        }
    }
}

/// An election after some nodes have missed a write, and others have lost their volatile logs.
pub fn forgetful_election(seed: u64) -> Run {
    let mut random = Random::new(seed);
    let mut run = Run::newcomer().at_start(seed);
    let ProtocolSettings::Classic(raft) = &mut run.protocol else { unreachable!("the run is one of Raft") };
    raft.options.set_variant(Variant::VolatileLog, true);
    let mut lecture = Lecture::new(run, random.pick(&[Pace::Waves, Pace::Shuffled(seed), Pace::Play]));
    let mut follower = || random.pick(&[2, 3, 4, 5]);
    lecture.elect(1).write(1).deliver_all().write(2).deliver_all();
    lecture.act(Command::TakeSnapshot { replica: id(follower()) });
    lecture.partition(&[follower()]).write(3).deliver_all().heal();
    for node in [follower(), follower()] {
        lecture.crash(node).restart(node);
    }
    lecture.elect(follower()).elect(follower()).session.run()
}
