//! Under `cargo test`, a benchmark runs with tiny sizes. That shows only that it still works, so no time is checked.

/// Only `cargo bench` passes `--bench`.
pub fn is_tiny() -> bool {
    !std::env::args().any(|arg| arg == "--bench")
}

pub fn sized<T>(full: T, tiny: T) -> T {
    if is_tiny() { tiny } else { full }
}
