//! Numbers in form fields. `unit` is the number of stored units in one displayed unit, such as 1000 for microseconds
//! that are shown as milliseconds.

use crate::raft::REPLICAS_MAX;
use crate::scenario::{InputError, number, validate_command};
use crate::sim::Command;
use std::collections::BTreeMap;
use std::rc::Rc;

/// Formats a number: 1500 with a unit of 1000 is `1.5`.
#[must_use]
pub fn format_number(value: u32, unit: u32) -> String {
    number::format_decimal(value, unit)
}

/// Parses a field and converts its value to the stored unit.
///
/// # Errors
/// [`InputError`] for the field at `path`.
pub fn read(path: &str, text: &str, unit: u32) -> Result<u32, InputError> {
    number::parse_decimal(path, text, unit)
}

/// Checks the numbers in a command that a form is about to perform.
///
/// # Errors
/// [`InputError`] whose path ends with the name of the command's field.
pub fn check_command(command: &Command) -> Result<(), InputError> {
    validate_command("", command, REPLICAS_MAX)
}

/// What the user has entered in the fields of one form but not yet applied, by field name.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Fields(Rc<BTreeMap<String, String>>);

impl Fields {
    /// `None` if the field still has its initial value.
    pub fn get(&self, name: &str) -> Option<&str> {
        self.0.get(name).map(String::as_str)
    }

    pub fn set(&mut self, name: String, text: String) {
        Rc::make_mut(&mut self.0).insert(name, text);
    }
}
