//! Stored data survives reloads, other tabs, failing storage and upgrades. Imports and exports lose nothing.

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
mod table_edits;
mod unsaved_work;
mod walkthrough_edits;
