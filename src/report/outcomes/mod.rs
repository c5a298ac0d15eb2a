//! How an election can end, and which entries can still be overwritten, as sentences and as JSON ([`report`]).

pub mod forecasts;
pub mod next_leader;
pub mod percent;
pub mod reasons;
pub mod report;
