//! The model of *Practice*. It hides the simulator, so no panel, narration or notice can reveal an answer.

mod attempt;
pub mod board;
mod card;
pub mod draft;
mod explanation;
mod fields;
pub mod logs;
pub mod progress;
pub mod prompt;
pub mod replay;
mod request;
pub mod review;
pub mod run_score;
pub mod state;
mod statement;

pub use attempt::{AnswerMsg, Attempt};
pub use explanation::explanation;
pub use fields::{Control, Input, inputs, rule_wording};

pub use progress::{Progress, Score};
pub use request::{PARAMETERS, Request, WORKSHEET_MAX};
pub use statement::{Exhibit, LogRow, exhibits, instructions, kind_name, kind_question};

#[cfg(test)]
pub mod tests;
