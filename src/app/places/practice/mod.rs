//! *Practice*: generated [problems](crate::practice::Problem), which a student answers on screen or on a printed
//! worksheet.
//!
//! Most problems ask for one *decision*, such as how a node handles a RequestVote. *Play a node* asks for a series of
//! decisions from one run, each of which is a `Problem` itself. The answer to a decision has several
//! [fields](crate::practice::Field), such as the reply and the new term, and the value of each field is a list of
//! numbers.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
