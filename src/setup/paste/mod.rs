//! Reads logs as people copy them from slides, PDFs, spreadsheets, Markdown and LaTeX.
//!
//! Two rules keep a paste from silently becoming another state:
//!
//! - Every token is used or reported. A stage has to account for the tokens that it puts into a row, and all other
//!   words, numbers and symbols become notes. Text that may be an entry but cannot be read stays in its cell.
//! - A stage that sees several possibilities asks the `Reader`. The paste is read again for each answer, and the user
//!   chooses among the results that differ.
//!
//! | Stage | Modules |
//! |---|---|
//! | Text to tokens | `markup`, `token`, `words` |
//! | Tables with a header | `grid`, `header`, `heading` |
//! | Other lines | `list`, `records`, `ruler`, `verdict` |
//! | One node | `node`, `label`, `facts`, `entries` |
//! | All nodes to rows | `terms`, `indexes`, `rows` |

mod entries;
mod facts;
mod grid;
mod header;
mod heading;
mod indexes;
mod label;
mod list;
mod markup;
mod node;
mod reader;
mod reading;
mod records;
mod rows;
mod ruler;
mod search;
mod terms;
mod token;
mod verdict;
mod words;

pub use reading::{BYTES_MAX, Choice, Note, PasteError, Reading, Readings};
pub use search::read;
