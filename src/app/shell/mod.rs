//! The top of the page, and the only part that knows all features. It opens what the URL names, passes each message to
//! its feature, applies the effects that features return, and arranges their components.
//!
//! It has three layers, each of which owns the next. `Root` is the Yew component, and talks to the browser.
//! [`App`](model::app::App) has the URL, the history and *Practice*. [`Page`](model::page::Page) is the simulator.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
