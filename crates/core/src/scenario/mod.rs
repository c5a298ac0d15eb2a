//! Stores and shares runs. A *run* is one execution of a simulated cluster, and a *scenario* is its stored form.
//!
//! A [`Run`] holds the settings, the seed, the commands and the moment to show. It is encoded as a [`link`] or as JSON.
//! All input passes [`Run::validate`], whose errors name the field.
//!
//! Each format version is frozen in a separate module with its own types. The simulation's types are never serialised
//! directly; they are converted explicitly.

pub(crate) mod document;
mod json;
pub mod link;
pub mod number;
mod plain;
mod run;
pub mod v1;
mod validate;

pub use json::read_json;
pub use json::{command_from_wire, command_to_wire, run_from_wire, run_to_wire};
pub use plain::{plain, plain_lines, plain_names};
pub(crate) use run::is_extension;
pub use run::{Chapter, ChosenEnding, Run, Start};
pub use validate::validate_command;
pub(crate) use validate::{AT_US_MAX, COMMANDS_MAX};
pub use validate::{Code, InputError, POSITION_MAX};
