//! Fills a [state table](super::Table) from a *paste*: text that describes the nodes' logs, such as `S1: 1 1 2`, as
//! people copy it from slides, PDFs, spreadsheets, source code, Markdown, HTML and LaTeX.
//!
//! Each word and number is *marked* with a [`Meaning`], and the rows are built from those alone. The code only proposes
//! them: the user sees them, corrects them and confirms the result. `plain` lists the few forms that need no
//! confirmation, so a wrong proposal cannot start a run, and a new layout needs no new rule.
//!
//! | Stage | Modules |
//! |---|---|
//! | Text to tokens | `markup`, `token`, `words` |
//! | Tokens to records, each about at most one node | `table`, `heading`, `records` |
//! | Proposed meanings | `proposal`, `name`, `facts`, `entries`, `numbers` |
//! | The user's corrections | `answers`, `parts` |
//! | Meanings to rows | `nodes`, `logs`, `rows` |
//! | Whether to ask for confirmation | `plain` |

mod answers;
mod entries;
mod facts;
mod heading;
mod logs;
mod markup;
mod name;
mod nodes;
mod numbers;
mod parts;
mod plain;
mod proposal;
mod read;
mod reading;
mod records;
mod rows;
mod table;
mod token;
mod words;

pub use answers::{Answer, Choice, Meaning, Question, Scope};
pub use parts::{Part, fitting_scope, targets};
pub use read::read;
pub use reading::{BYTES_MAX, Note, PasteError, Reading};
