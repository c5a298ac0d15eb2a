//! The model of *Practice*. It hides the simulator, so no panel, narration or notice can reveal an answer.

mod attempt;
pub mod board;
mod card;
pub mod draft;
pub mod explanation;
pub mod fields;
pub mod logs;
pub mod progress;
pub mod prompt;
pub mod replay;
mod request;
pub mod review;
pub mod run_score;
pub mod state;
pub mod statement;

pub use attempt::{AnswerMsg, Attempt};
pub use fields::rule_wording;
pub use request::Request;
pub use statement::{kind_name, kind_question};

#[cfg(test)]
pub mod tests;
