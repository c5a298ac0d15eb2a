//! The shell's state and update logic, which need no browser. Start with [`page`], the simulator's state, and
//! [`dispatch`], which handles its messages. [`app`] wraps the simulator, and adds the URL and the browser's history.

pub mod app;
pub mod dispatch;
pub mod documents;
pub mod effects;
mod election;
pub mod embed;
pub mod front;
pub mod lessons;
pub mod message;
pub mod narrated;
pub mod navigation;
pub mod opening;
mod option_change;
pub mod page;
pub mod picture;
pub mod places;
pub mod projection;
pub mod rehearsal;
pub mod shortcuts;
pub mod slide;
pub mod source;
mod table_plan;
#[cfg(test)]
pub(crate) mod tests;
pub mod worker;
