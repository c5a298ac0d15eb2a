//! Generates exam-style practice problems for the paper's Raft, such as "does this node grant its vote?", and grades
//! the answers. The page supplies their text.
//!
//! A [`Problem`] is identified by its [`Kind`] and a seed. The seed selects a [`Case`]: the situation to test, such as
//! a candidate with a shorter log. The generator plays runs with random faults until that case occurs, and takes the
//! answer from the engine.
//!
//! **The generator is frozen.** Teachers assign seeds, so no draw, constant, order or filter in this module may change;
//! `tests/golden/practice.txt` guards them. A different generator needs a new [`Kind`]. The module relies only on
//! engine behaviour that is frozen for the sake of shared links, and not on default settings or explanations, which may
//! change.

mod answer;
mod case;
mod delivery;
mod election;
mod marks;
mod play;
mod problem;
mod random;
mod response;
mod run;

pub use answer::{Answer, Field};
pub use case::{Case, Kind};
pub use delivery::{Delivery, Message, NodeState, Outcome};
pub use election::{Candidacy, Election};
pub use marks::{Mark, term_rule};
pub use problem::{Problem, Question};
pub use random::RandomStream;
pub use response::{Reply, Response};
