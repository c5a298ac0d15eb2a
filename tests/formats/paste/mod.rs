//! Logs that are pasted into the state editor.

mod examples;
mod layouts;
