//! Two forecasts in the *Analysis* tab. *Outcomes* lists how an election can end and how likely each end is. *Safe
//! entries* says which log entries can still be overwritten.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
pub mod view;
