//! Logs that are pasted into the state editor.

mod confirmation;
mod examples;
mod layouts;
