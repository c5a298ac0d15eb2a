//! The *narration* is the text beside the cluster outside a lesson. Its *headline* states the situation, such as who
//! leads. The *brief* below it describes the last notable change in one sentence.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
pub mod view;
