//! The run on screen, and the regions that show and control it.

pub mod callout;
pub mod chapter;
pub mod cluster;
pub mod election;
pub mod narration;
pub mod node_table;
pub mod playback;
pub mod run;
pub mod saved_runs;
pub mod steps;
pub mod still;
pub mod story;
pub mod timeline;
pub mod toolbar;
pub mod viewpoint;
