//! The page's text and lessons, the practice problems' seeds, and rules for the page's source.
#![cfg(not(target_arch = "wasm32"))]

#[path = "../common/seeds.rs"]
mod seeds;

mod buttons;
mod lessons;
mod practice;
mod stage_sources;
mod text;
