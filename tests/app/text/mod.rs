//! User-facing text: the Fluent files, the vocabulary, and the strings that programs read.

pub mod locales;
mod sentences;
mod stable;
mod translations;
mod vocabulary;
