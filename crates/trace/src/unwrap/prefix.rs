//! Finds the *origin* of a log line: the process that a collector's prefix names, such as `etcd-1` in `etcd-1 | ...`.

use crate::lazy_regex::LazyRegex;

/// Log levels, and other words that can stand where a host name would.
const NON_HOST_WORDS: [&str; 11] =
    ["trace", "debug", "info", "notice", "warn", "warning", "error", "fatal", "utc", "stdout", "stderr"];

/// Whether a word can name a host, unlike a log level or a time. A number with three dots is an IPv4 address.
fn can_be_host_name(word: &str) -> bool {
    let is_number_or_time = || word.bytes().all(|byte| byte.is_ascii_digit() || b".:-/TZ".contains(&byte));
    !NON_HOST_WORDS.iter().any(|non_host_word| word.eq_ignore_ascii_case(non_host_word))
        && (!is_number_or_time() || word.matches('.').count() == 3)
}

/// The pod, container, host or file that the line's prefix names; empty if there is none. It may have several words.
pub(crate) fn origin(line: &str) -> &str {
    static KNOWN_PREFIX: LazyRegex = LazyRegex::new(
        r"(?x)^(?:
            \[pod/([^/\]]+)                                              # kubectl logs --prefix
          | (?:\S+Z\s)?[\w.-]+\.(?:0|\w{25})\.\w+@([\w.-]+)\s+\|         # docker service logs, global mode
          | (?:\S+Z\s)?([\w.-]+\.\d+)\.\w+@[\w.-]+\s+\|                  # docker service logs, replicated mode
          | ([\w./@:-]+)\s+\|\s                                          # docker compose logs
          | ([\w./-]+\.log)[\w.-]*:                                      # grep
          | <\d+>1\s\S+\s(\S+)                                           # RFC 5424
          | (?:<\d+>)?[A-Z][a-z]{2}\s+\d+\s[\d:.]+\s(\w\S*)\s\S+:\s      # RFC 3164, journalctl
          | [\d-]+T\S+\s(\w\S*)\s[\w./@-]+(?:\[\d+\])?:\s                # rsyslog, journalctl -o short-iso
          | (?:[A-Z][a-z]{2}\s[\d-]+\s[\d:]+\s\S+|[\d.]+|\[\s*[\d.]+\])  # journalctl -o short-full, -unix, -monotonic
            \s(\w\S*)\s[\w./@-]+\[\d+\]:\s
        )",
    );
    // stern, pdsh and others print up to three words, as in `etcd-0 etcd {"level":...`. The pattern's second line lists
    // how the program's own line can start: with JSON, a date or a startup banner.
    static LEADING_WORDS: LazyRegex = LazyRegex::new(
        r#"(?x)^\[?(\w[\w./@-]*(?:[\s:\]\[]{1,3}\w[\w./@-]*){0,2}?)\]?:?\s+
            (?: \{" | (?:\[|raft)?\d{4}[-/]\d\d[-/] | \d\d-\d\d\s\d\d: | ==> | Node\sname: )"#,
    );
    // rqlite starts its lines with `[raft]` on every server, so that is no host.
    if line.starts_with('{') || line.starts_with("[raft] ") {
        return "";
    }
    // Most lines have no prefix, and a match is much cheaper than its groups.
    let capture_origin = |prefix: &LazyRegex| prefix.is_match(line).then(|| prefix.first_group(line)).flatten();
    // etcd's Raft library joins its name to the date, as in `raft2024/05/01`.
    let are_host_names = |words: &&str| !words.starts_with("raft2") && words.split([' ', '\t']).all(can_be_host_name);
    capture_origin(&KNOWN_PREFIX).or_else(|| capture_origin(&LEADING_WORDS)).filter(are_host_names).unwrap_or_default()
}
