//! State and update logic.

pub mod draft;
pub mod history;
pub mod state;
pub mod storage;
pub mod typing;
