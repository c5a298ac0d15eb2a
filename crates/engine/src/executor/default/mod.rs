//! The single-threaded executor that runs in real time.
//!
//! A [`DefaultEventExecutor`] is a handle, and its clones refer to the same executor. It accepts tasks as soon as it is
//! created, and runs them once [`DefaultEventExecutor::serve`] gives it a *worker*, the closure that runs each task.
//! The worker may hold a handle too, so a running task can submit, schedule or cancel other tasks, and shut the
//! executor down.
//!
//! On native targets, a dedicated thread sleeps until the next deadline. In a browser, due tasks are triggered through
//! a message channel, because browsers throttle nested timers. One browser timer waits for the earliest deadline. Each
//! message runs one task, so that the page can render and handle input between tasks.
//!
//! # Invariants
//!
//! - One task runs at a time.
//! - A task's error becomes its outcome, and does not affect the executor.
//! - The executor finishes only after a shutdown.
//! - The clock counts microseconds from the executor's creation, and never goes backwards.

#[cfg(target_arch = "wasm32")]
mod browser;
#[cfg(not(target_arch = "wasm32"))]
mod native;

#[cfg(target_arch = "wasm32")]
pub use browser::DefaultEventExecutor;
#[cfg(not(target_arch = "wasm32"))]
pub use native::DefaultEventExecutor;

/// The number of task outcomes that an executor stores.
const OUTCOMES_KEPT: usize = 1_024;
