//! Shortens the names of a log's nodes where space is limited.

/// Enough for any IPv4 address with a port.
const HEADING_MAX: usize = 21;
/// The number of characters that fit inside a node.
const LABEL_MAX: usize = 4;

/// The number of leading characters that a name shares with all others.
fn common_prefix_length(names: &[String], name: &str) -> usize {
    let shared_with = |other: &String| name.chars().zip(other.chars()).take_while(|(one, other)| one == other).count();
    names.iter().filter(|other| *other != name).map(shared_with).min().unwrap_or(0)
}

/// A name as the heading of a column or lifeline. A long name is shortened to the part that differs from the others.
pub(crate) fn heading(names: &[String], name: &str) -> String {
    let shorten = |name: &str| {
        let length = name.chars().count();
        // Centre the kept characters on the first one that differs, as far as the name's ends allow.
        let start =
            common_prefix_length(names, name).saturating_sub(HEADING_MAX / 2).min(length.saturating_sub(HEADING_MAX));
        let ellipsis = |is_cut| if is_cut { "…" } else { "" };
        let kept: String = name.chars().skip(start).take(HEADING_MAX).collect();
        format!("{}{kept}{}", ellipsis(start > 0), ellipsis(start + HEADING_MAX < length))
    };
    let shortened = shorten(name);
    // Keep the full name if two nodes would get the same heading.
    if shortened != name && names.iter().any(|other| other != name && shorten(other) == shortened) {
        name.to_owned()
    } else {
        shortened
    }
}

/// The text inside a node in the cluster view, below its name: `1` for `etcd-1.example.org:2380`.
pub(crate) fn label(names: &[String], name: &str) -> String {
    if names.iter().all(|name| name.chars().count() <= LABEL_MAX) {
        return name.to_owned();
    }
    let characters =
        name.chars().skip(common_prefix_length(names, name)).take_while(|character| character.is_alphanumeric());
    let short: String = characters.take(LABEL_MAX).collect();
    if short.is_empty() { name.chars().take(LABEL_MAX).collect() } else { short }
}
