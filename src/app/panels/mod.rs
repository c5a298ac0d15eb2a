//! The panels that open beside the [stage](crate::app::stage), which shows the run. Together they form the sandbox.

pub mod analysis;
pub mod branches;
pub mod disks;
pub mod documents;
pub mod events;
pub mod executor;
pub mod inspector;
pub mod membership;
pub mod network;
pub mod new_cluster;
pub mod outcomes;
pub mod protocol_view;
pub mod rules;
pub mod sequence;
pub mod share;
pub mod state_editor;
pub mod walkthrough;
pub mod why;
