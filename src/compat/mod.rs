//! Released API that the product no longer uses under these names. See `docs/reference/promises.md`.

#![expect(deprecated, clippy::disallowed_types, clippy::disallowed_fields, reason = "these are the released calls")]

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
