//! Draws and animates the cluster view as SVG, and handles the pointer in it. [`drawing`] puts the parts together.

pub mod animation;
mod ballot;
pub mod bands;
pub mod bundles;
pub mod client;
pub mod drag;
pub mod drawing;
pub mod entry_animation;
pub mod frames;
pub mod lasso;
pub mod message;
pub mod node;
pub mod standalone;
pub mod svg;
pub mod term_colours;
pub mod viewport;
