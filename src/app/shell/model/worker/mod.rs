//! The worker that runs searches and experiments.

pub mod jobs;
pub mod work;
