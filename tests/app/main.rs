//! The page without a browser, its text and its lessons.
#![cfg(not(target_arch = "wasm32"))]
#![expect(
    clippy::disallowed_types,
    clippy::disallowed_methods,
    clippy::disallowed_fields,
    reason = "the successors of the banned items are private"
)]

#[path = "../common/seeds.rs"]
mod seeds;

#[path = "../common/slow_disks.rs"]
mod slow_disks;
#[path = "../common/unsynced.rs"]
mod unsynced;

mod buttons;
mod environment;
mod extensions;
mod lessons;
mod page;
mod practice;
mod protocol_view;
mod released;
mod stage_sources;
mod storage;
mod text;
mod views;
