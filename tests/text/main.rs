//! User-facing text: the Fluent files, the vocabulary, and the strings that programs read.
#![cfg(not(target_arch = "wasm32"))]

mod locales;
mod sentences;
mod stable;
mod vocabulary;
