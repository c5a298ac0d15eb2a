//! The *narration* is the text beside the cluster outside a lesson. Its *headline* states one result, such as a win. The
//! one sentence below it gives that result's reason, or after *Step* describes the event.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
pub mod view;
