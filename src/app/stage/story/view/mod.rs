//! Simplifies the cluster view and the table to the concepts that the [story](crate::app::stage::story) has introduced
//! so far.

pub mod badges;
pub mod bidders;
pub mod callout;
pub mod names;
pub mod scene;
pub mod table;
