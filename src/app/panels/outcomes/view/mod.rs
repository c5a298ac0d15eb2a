//! The cards of the *Outcomes* panel.

pub mod cards;
