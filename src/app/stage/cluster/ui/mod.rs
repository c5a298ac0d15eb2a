//! Draws and animates the cluster view as SVG, and handles the pointer in it. [`drawing`] puts the parts together.

pub mod animation;
pub mod bands;
pub mod bundles;
pub mod client;
pub mod drag;
pub mod drawing;
pub mod entry_animation;
pub mod frames;
mod key;
pub mod lasso;
mod links;
pub mod marks;
pub mod message;
pub mod node;
mod notes;
mod request_receipt;
pub mod standalone;
pub mod svg;
pub mod term_colours;
pub mod viewport;
