//! Turns a session at its playhead into the numbers and the texts that are drawn.
//!
//! This room uses no web types and keeps no state: the same moment always gives the same picture.
//!
//! | file | what it makes of a run |
//! | --- | --- |
//! | `scene`, `flights` | the things on the stage |
//! | `layout`, `place`, `islands`, `draw` | where these things stand, and their outlines |
//! | `arrows`, `rpc` | messages as labelled arrows, and their names |
//! | `protocol` | the panels of the protocol view |
//! | `narration` | the words beside the stage |
//! | `reigns`, `lanes` | the line of time, and messages over time |
//! | `logs`, `next`, `events`, `thread` | the log table, what can happen, what has happened, what led to a message |
//! | `inspect` | the fields of a thing |
//! | `costs` | what a run has cost |
//! | `export` | a run as text |
//! | `traced` | the stage, the words and the line of time for a real cluster's trace |
//! | `say` | the catalogue's sentences for a run |

mod answers;
#[doc(hidden)]
pub mod arrows;
pub mod costs;
pub mod draw;
mod events;
pub mod export;
#[doc(hidden)]
pub mod findings;
mod flights;
pub mod inspect;
pub mod islands;
mod kinds;
pub mod lanes;
pub mod layout;
pub mod log_panels;
pub mod log_report;
mod logs;
pub mod narration;
mod needs;
mod next;
pub mod place;
#[doc(hidden)]
pub mod protocol;
pub mod reigns;
#[doc(hidden)]
pub mod rpc;
pub mod say;
pub mod scene;
mod thread;
pub mod traced;

pub use answers::Candidacy;
pub use events::{EventLine, Sieve, events};
pub use kinds::Kinds;
pub use logs::{Cell, CellState, LogRow, LogTable, log_table};
pub use needs::{Need, needs};
pub use next::{PendingItem, QueuedTask, pending, tasks};
pub use thread::{MessageId, Part, Thread};
