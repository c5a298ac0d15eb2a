//! Format 1. It grows only at its ends: what is here opens every link and file that was ever written in it, and gives the same run.
//!
//! | file | holds |
//! | --- | --- |
//! | `wire` | the types, as JSON and the JavaScript package have them |
//! | `released` | the public types that the ones in `wire` have outgrown |
//! | `layout` | how they lie in a link |
//! | `bundle` | links that hold a walkthrough or a state table |
//! | `convert` | from and to the simulation's own types |
//! | `preview` | links and files of the preview release |
//! | `bounds` | how long lists may be |
//!
//! What may still grow, and how: an option of a protocol is a variant at the end of its list in `layout` and a field with a
//! default in `wire`; a command is a variant at the end; whatever else a record gains is a section at the end. A page that
//! does not know what it reads says so. Everything else is a format of its own, in a module beside this one.

mod bounds;
mod bundle;
mod convert;
mod layout;
mod preview;
mod released;
#[cfg(test)]
mod schema;
mod wire;

pub(crate) use bundle::DocumentKind;
pub(super) use bundle::{Bundle, first_run};
pub use convert::shown;
pub(super) use convert::{command_in, command_out, into_record, out};
pub(super) use layout::{UNPACKED_MAX, Unreadable, pack, unpack};
pub(super) use preview::upgrade_file;
pub use released::{Classic, Protocol, Scenario};
pub(crate) use wire::Scenario as CurrentScenario;
pub use wire::*;
