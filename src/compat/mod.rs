//! Public API of earlier releases that the page itself no longer uses, or uses under other names. It is kept so that
//! programs that depend on it still compile; see `docs/reference/promises.md`.

#![expect(deprecated, clippy::disallowed_types, clippy::disallowed_fields, reason = "these are the released calls")]

mod labels;
mod lanes;
mod layout;
mod log_table;
pub mod menu;
pub mod message;
mod methods;
mod panels;
pub mod paths;
mod scene;
mod side_outlines;
pub mod situation;
pub mod text;
mod track;
mod variants;
pub mod worker;
