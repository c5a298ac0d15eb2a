//! Released API that the product no longer uses under these names. See `docs/promises.md`.

mod floor;
mod islands;
mod labels;
mod lanes;
mod log_table;
mod panels;
pub mod paths;
mod scene;
pub mod situation;
