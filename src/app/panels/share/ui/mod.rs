//! The Yew components of the *Share* panel.

pub mod downloads;
pub mod form;
pub mod link;
mod note;
pub mod qr;
pub mod single_file;
