//! Links and scenario files: round trips, and compatibility with released versions.
//!
//! | File | Content |
//! | --- | --- |
//! | `schema` | Lists the options that a scenario uses, and generates arbitrary scenarios from the schema |
//! | `golden` | `tests/golden/links.txt`: every option and command has a link that must always give the same run |
//! | `extensions` | Runs that use features added after version 1.2 |
//! | `behaviour` | Scenario files that omit `behaviour` |
//! | `releases` | `tests/golden/scenarios-1.2.jsonl`: short files, and runs in which a variant has an effect |
//! | `round_trip` | Decoding reverses encoding, and links are short |
//! | `documented_layout` | The documented byte layout agrees with the encoder |

mod behaviour;
mod documented_layout;
mod extensions;
mod golden;
mod releases;
mod round_trip;
mod schema;
