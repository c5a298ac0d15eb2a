//! Version 1 of the format in which links and scenario files store a [run](super::Run). It is only ever extended, so
//! every link and file written in it still opens and gives the same run.
//!
//! | File | Content |
//! | --- | --- |
//! | `wire` | The types of JSON files and of the JavaScript package |
//! | `layout` | The binary layout of a link |
//! | `bundle` | Links that hold a walkthrough or a state table |
//! | `convert` | Conversions to and from the simulation's types |
//! | `before_1_0` | Links and files of the preview release, which preceded 1.0 |
//! | `bounds` | Limits on the length of lists |
//!
//! `docs/maintaining/development.md` says how to add a setting or a command. Any other change needs a new format, in a
//! module beside this one.

mod before_1_0;
mod bounds;
mod bundle;
mod convert;
mod layout;
#[cfg(test)]
mod schema;
mod wire;

pub(super) use before_1_0::upgrade_file;
pub(crate) use bundle::DocumentKind;
pub(super) use bundle::{Bundle, first_run};
pub use convert::disk_out;
pub use convert::display_number;
pub(super) use convert::{command_in, command_out, run_in, run_out};
pub(super) use layout::{PayloadError, UNPACKED_MAX, pack, unpack};
pub use wire::*;
