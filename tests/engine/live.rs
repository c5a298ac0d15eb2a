//! Three clients on three threads, in real time. `tests/web.rs` runs the same tests in a browser.

#[path = "../common/live.rs"]
mod cluster;
use crate::sleep;

use raftwerk::raft::{ExecutorMode, Family};
use sleep::{Blocks, ready};

#[test]
fn three_clients_elect_and_replace_a_leader_with_separate_events() {
    for family in Family::ALL {
        ready(cluster::check::<Blocks>(family, ExecutorMode::SeparateEvents));
    }
}

#[test]
fn three_clients_elect_and_replace_a_leader_with_one_poll_event() {
    for family in Family::ALL {
        ready(cluster::check::<Blocks>(family, ExecutorMode::OnePoll));
    }
}
