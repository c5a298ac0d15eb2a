//! Components.

pub mod downloads;
pub mod form;
pub mod page_link;
pub mod qr;
