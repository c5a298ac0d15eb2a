//! The names of state machine keys, which are the same in every language.

/// The name of a key that clients write: x, y, z and so on.
pub(crate) fn key_name(key: u16) -> String {
    const NAMES: &[u8] = b"xyzabcdefghijklmnopqrstuvw";
    let name = NAMES.get(usize::from(key)).map(|&letter| char::from(letter).to_string());
    name.unwrap_or_else(|| format!("k{key}"))
}
