//! What a press of one of the sandbox's buttons does to a run.

pub mod round;
