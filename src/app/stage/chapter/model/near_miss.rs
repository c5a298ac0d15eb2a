//! Feedback for a [challenge](crate::lesson::challenge::Challenge) whose goal is to violate safety. It explains why a
//! state that looks like a violation is not one, such as two leaders in different terms.

use crate::explain::leaders;
use crate::label;
use crate::lesson::challenge::{Challenge, Check, Tool};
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

/// Says why the client's last read was not stale. A read is correct if it reflects every write that was committed when
/// it began.
fn explain_last_read(sim: &Sim) -> Option<String> {
    let read_value =
        sim.clients().first()?.requests().rfind(|request| request.operation == ClientOperation::Read)?.result?;
    let latest_value = latest_committed_value(sim)?;
    Some(if read_value == latest_value {
        label!("near-miss-latest", value = read_value)
    } else {
        label!("near-miss-concurrent", value = read_value, latest = latest_value)
    })
}

/// Says why the current state is still safe, if it could be taken for a violation. `None` unless the goal is a
/// violation, and the run has none.
pub fn near_miss(challenge: &Challenge, session: &Session) -> Option<String> {
    let sim = session.sim();
    if !challenge.goal.contains(&Check::Is(Condition::Broken)) || !sim.violations().is_empty() {
        None
    } else if challenge.tools.contains(&Tool::Read) {
        explain_last_read(sim)
    } else {
        (leaders(sim).count() > 1).then(|| label!("near-miss-terms"))
    }
}
