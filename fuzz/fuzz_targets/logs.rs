//! The log readers. `tests/trace/data/cases` makes a good seed corpus; its recordings reach the checks of messages.

#![no_main]

#[path = "../import.rs"]
mod import;

libfuzzer_sys::fuzz_target!(|data: &[u8]| {
    import::import(data, "");
});
