//! The state and update logic of the editors' drafts.

pub mod draft;
pub mod history;
pub mod state;
pub mod storage;
pub mod typing;
