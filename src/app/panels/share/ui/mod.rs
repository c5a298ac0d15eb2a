//! Components.

pub mod downloads;
pub mod form;
pub mod link;
pub mod qr;
