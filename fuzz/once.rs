//! Reads bytes as the payload of a link with a valid checksum, as a fragment, and as a scenario file. Nothing may panic,
//! and a decoded run must survive a round trip. The fuzzer and a test both call this.

#[path = "../crates/course/src/plain.rs"]
pub mod plain;

use plain::link_with_checksum;
use raftwerk::scenario::Run;
use raftwerk::session::Opening;

/// Steps of a replay.
const STEPS: u64 = 500;

fn check(run: Run) {
    assert_eq!(Run::from_link(&run.to_link()).as_ref(), Ok(&Some(run.clone())));
    assert_eq!(Run::from_json(&run.to_json()).as_ref(), Ok(&run));
    if let Ok(mut opening) = Opening::of(run) {
        let _ = opening.go_on(STEPS);
    }
}

/// Tries some bytes.
pub fn once(data: &[u8]) {
    if let Ok(Some(run)) = Run::from_link(&link_with_checksum(data)) {
        check(run);
    }
    let Ok(text) = std::str::from_utf8(data) else { return };
    if let Ok(Some(run)) = Run::from_link(text) {
        check(run);
    }
    if let Ok(run) = Run::from_json(text) {
        check(run);
    }
}
