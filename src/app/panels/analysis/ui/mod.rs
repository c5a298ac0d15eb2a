//! The Yew components of the *Analysis* tab.

pub mod safety;
pub mod statistics;
