//! Reads a link or a file for the command line, with the same code as the page.

use super::input::{self, Document};
use crate::lesson::walkthrough::Walkthrough;
use crate::scenario::Run;
use crate::scenario::link::LinkError;
use crate::setup::Table;

/// What a link or a file contains.
pub enum Content {
    /// A scenario, a link to a run or a saved run: its current branch, and the number of its branches.
    Run(Box<Run>, usize),
    /// A presentation made of moments of runs.
    Walkthrough(Walkthrough),
    /// The initial terms, votes and logs of a cluster, from the state editor.
    Table(Table),
}

/// Decodes a link, or the text of a file.
///
/// # Errors
/// If the link or the file is invalid.
pub fn read(text: &str) -> Result<Content, LinkError> {
    Ok(match input::document(text)? {
        Some(Document::Walkthrough(walkthrough)) => Content::Walkthrough(walkthrough),
        Some(Document::Table(table)) => Content::Table(table),
        None => {
            let branches = input::branches(text)?;
            Content::Run(Box::new(branches[0].run.clone()), branches.len())
        }
    })
}
