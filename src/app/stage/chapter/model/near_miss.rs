//! Explains why a state that resembles a safety violation is not one.

use crate::label;
use crate::lesson::challenge::{Challenge, Check, Tool};
use crate::lesson::story::leaders;
use crate::raft::Payload;
use crate::session::{Condition, Session};
use crate::sim::{ClientOperation, Sim};

fn latest_committed_value(sim: &Sim) -> Option<u64> {
    let log = sim.committed_log();
    (0..log.end_offset()).rev().find_map(|offset| match log.get(offset)?.payload {
        Payload::Set { value, .. } => Some(value),
        _ => None,
    })
}

/// A read violates nothing if it has every write that was committed when it began.
fn last_read(sim: &Sim) -> Option<String> {
    let value = sim.clients().first()?.requests().rfind(|request| request.want == ClientOperation::Read)?.result?;
    let latest = latest_committed_value(sim)?;
    Some(if value == latest {
        label!("near-miss-latest", value = value)
    } else {
        label!("near-miss-concurrent", value = value, latest = latest)
    })
}

/// `None` unless the goal is a violation, and the run has none.
pub fn near_miss(challenge: &Challenge, session: &Session) -> Option<String> {
    let sim = session.sim();
    if !challenge.goal.contains(&Check::Is(Condition::Broken)) || !sim.violations().is_empty() {
        None
    } else if challenge.tools.contains(&Tool::Read) {
        last_read(sim)
    } else {
        (leaders(sim).count() > 1).then(|| label!("near-miss-terms"))
    }
}
