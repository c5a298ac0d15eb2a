//! The report on imported logs, which the page, `raftwerk trace` and `judgeTrace` share. Start with [`report`].

pub mod citation;
pub mod duration;
pub mod ending;
pub mod findings;
pub mod hints;
pub mod names;
pub mod proof;
pub mod report;
pub(crate) mod standing;
pub mod summary;
