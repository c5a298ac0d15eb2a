//! Computes the data and the text of several features from a run.

pub mod answers;
pub mod changes;
pub mod codes;
pub mod commit_chance;
pub mod consistency_check;
pub mod counterexample;
pub mod disk_work;
pub mod flights;
pub mod halt;
pub mod inputs;
pub mod message_filter;
pub mod milestone;
pub mod observation;
pub mod replay;
pub mod retries;
pub mod rpc;
pub mod table_parts;
pub mod values;
pub mod wording;
pub mod write_fate;
