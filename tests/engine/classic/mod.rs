//! Tests of Raft as the paper describes it.
//!
//! | File | Content |
//! | --- | --- |
//! | `paper` | The rules, in the order of the paper's sections |
//! | `cases` | Edge cases of elections and replication, taken from other test suites |
//! | `random` | The five safety properties in random runs with every fault, and liveness after the faults end |
//! | `extensions` | Snapshots, membership changes, leadership transfer, reads and client sessions |
//! | `switches` | The failure that each disabled rule causes |
//! | `lab` | A harness in which the test controls the network and the clock |

mod cases;
mod extensions;
mod lab;
mod paper;
mod random;
mod switches;
