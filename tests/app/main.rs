//! The page without a browser, its text and its lessons.
#![cfg(not(target_arch = "wasm32"))]

#[path = "../common/seeds.rs"]
mod seeds;

mod lessons;
mod page;
mod practice;
mod protocol_view;
mod storage;
mod text;
mod views;
