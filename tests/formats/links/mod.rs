//! Links and files: what is written is read again, links of the list open for ever, and nothing from outside does harm.
//!
//! | file | holds |
//! | --- | --- |
//! | `schema` | the schema of scenario files, walked: what a scenario says, and scenarios that say anything |
//! | `golden` | `tests/golden/links.txt`: every option and every command has a link that must give the same run for ever |
//! | `extensions` | runs that use what version 1.2 does not have |
//! | `behaviour` | scenario files that omit `behaviour` |
//! | `releases` | `tests/golden/scenarios-1.2.jsonl`: short files, and runs in which a variant has an effect |
//! | `round` | encode and decode are each other's inverse; how long links are |

mod behaviour;
mod described;
mod extensions;
mod golden;
mod releases;
mod round;
mod schema;
