//! Computes the data and the text of several features from a run.

pub mod consistency_check;
pub mod disk_work;
pub mod halt;
pub mod message_filter;
pub mod observation;
pub mod options;
pub mod refusals;
pub mod replay;
pub mod table_parts;
