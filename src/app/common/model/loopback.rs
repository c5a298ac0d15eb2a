//! Recognises host names that mean "this computer".

/// `host` is in the normal form of a URL's host name. Some browsers also treat the wildcard addresses as loopback.
pub(crate) fn is_loopback(host: &str) -> bool {
    let host = host.trim_end_matches('.');
    let is_ipv4 = host.bytes().all(|byte| byte == b'.' || byte.is_ascii_digit());
    matches!(host, "localhost" | "0.0.0.0" | "[::]" | "[::1]")
        || host.ends_with(".localhost")
        || is_ipv4 && host.starts_with("127.")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_loopback_hosts_are_local() {
        for host in ["127.0.0.1", "127.1.2.3", "localhost", "localhost.", "raft.localhost", "[::1]", "0.0.0.0"] {
            assert!(is_loopback(host), "{host}");
        }
        for host in ["192.0.2.7", "127.example.org", "localhost.example.org", "notlocalhost", "[2001:db8::1]", ""] {
            assert!(!is_loopback(host), "{host}");
        }
    }
}
