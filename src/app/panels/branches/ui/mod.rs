//! The Yew components of the *Branches* panel.

pub mod comparison;
pub mod list;
