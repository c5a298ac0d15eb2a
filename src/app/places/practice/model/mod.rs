//! The model of *Practice*. It hides the simulator, so no panel, narration or notice can reveal an answer.

mod attempt;
mod explanation;
mod form;
mod playback;
pub mod progress;
mod request;
pub mod state;
mod statement;

pub use attempt::Attempt;
pub use explanation::explanation;
pub use form::{Control, Input, inputs, rule_wording};
pub use playback::{Frame, Playback, demonstration_names};
pub use progress::{Progress, Score};
pub use request::{PARAMETERS, Request, WORKSHEET_MAX};
pub use statement::{Exhibit, LogRow, exhibits, instructions, name, question};
