//! The pattern compiler. The first line of the input is the pattern, and the rest is the log.

#![no_main]

#[path = "../import.rs"]
mod import;

libfuzzer_sys::fuzz_target!(|data: &[u8]| {
    let text = String::from_utf8_lossy(data);
    let (pattern, log) = text.split_once('\n').unwrap_or((&text, ""));
    import::import(log.as_bytes(), pattern);
});
