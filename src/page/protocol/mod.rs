//! The protocol view: its options, its actions, and its part of a link.

mod bulk;
mod demonstrate;
mod lessons;
mod link;
mod options;
mod panels;

pub use bulk::{Bulk, Scope};
pub use link::PARAMETERS;
pub use options::{Pane, ProtocolMsg, ProtocolView};
pub use panels::{Logs, Panels, Rules};
