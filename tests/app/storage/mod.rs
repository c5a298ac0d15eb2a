//! What survives reloads, other tabs, failing storage and upgrades; and input and exports that must lose nothing.

mod documents;
mod edit_sequences;
mod editors;
mod input;
mod lessons;
mod migration;
mod pasted_logs;
mod release_1_1;
mod releases;
mod runs;
pub mod tab;
mod table_edits;
mod walkthrough_edits;
