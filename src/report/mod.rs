//! What the page, the npm package and the command say about a run, a state table or an imported log.
//!
//! Everything here is a function of its arguments and the selected language. It knows nothing of the page's state, so
//! all three give the same account. [`wording`] names the nodes, events and commands of a run.

pub mod answers;
pub mod changes;
pub mod codes;
pub mod commit_chance;
pub mod costs;
pub mod counterexample;
pub mod entry_names;
pub mod export;
pub mod fields;
pub mod flights;
pub mod inputs;
pub mod logs;
pub mod mermaid_limit;
pub mod narration;
pub mod needs;
pub mod outcomes;
pub mod pending;
pub mod refusals;
pub mod repeats;
pub mod rpc;
pub mod search_target;
pub mod state_table;
pub mod stops;
pub mod values;
pub mod why;
pub mod wording;
