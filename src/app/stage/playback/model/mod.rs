//! Decides how fast a run plays, where it pauses, and how far a step or a skip goes.

pub mod bulk;
pub mod callouts;
pub mod glide;
pub mod moment;
pub mod next_task;
mod obstacle;
pub mod player;
pub mod recorded;
pub mod round;
mod routine_write;
mod skip;
pub mod speed;
mod stepping;
mod watching;
