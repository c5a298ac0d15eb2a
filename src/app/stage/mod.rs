//! The *stage* is the main area of the page: the run on screen, and the regions that show and control it.
//!
//! A lesson may drive the run. Otherwise the user is in the *sandbox*, and may act freely. The *simple view* shows the
//! cluster, its logs and a short narration. The *protocol view* adds panes with the details, such as a sequence
//! diagram.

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
