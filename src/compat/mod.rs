//! Released API that the product no longer uses under these names. See `docs/reference/promises.md`.

#![allow(clippy::disallowed_fields, reason = "the released calls read the released fields")]

mod floor;
mod islands;
mod labels;
mod lanes;
mod log_table;
pub mod menu;
pub mod message;
mod methods;
mod panels;
pub mod paths;
mod scene;
pub mod situation;
pub mod text;
mod variants;
pub mod worker;
