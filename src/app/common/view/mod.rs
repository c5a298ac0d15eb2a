//! Computes the data and the text of several features from a run.

pub mod answers;
pub mod changes;
pub mod codes;
pub mod commit_chance;
pub mod consistency_check;
pub mod counterexample;
pub mod disk_work;
pub mod entry_names;
pub mod flights;
pub mod halt;
pub mod inputs;
pub mod message_filter;
pub mod observation;
pub mod options;
pub mod refusals;
pub mod replay;
pub mod rpc;
pub mod stops;
pub mod table_parts;
pub mod values;
pub mod wording;
