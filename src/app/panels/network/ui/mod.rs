//! The Yew components of the *Network and clients* panel.

pub mod form;
pub mod schedule;
