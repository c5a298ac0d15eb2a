use crate::raftwerk;
use std::net::TcpListener;

#[test]
fn every_command_has_help_with_an_example() {
    for command in ["serve", "site", "run", "link", "trace", "recorder", "hunt"] {
        let help = raftwerk(&[command, "--help"], "");
        assert_eq!(help.status, 0);
        assert!(help.stdout.contains(&format!("\n  raftwerk {command}")), "{}", help.stdout);
    }
    assert_eq!(raftwerk(&["--version"], "").stdout, format!("raftwerk {}\n", env!("CARGO_PKG_VERSION")));
}

#[test]
fn bad_input_exits_with_status_2_and_names_the_cause() {
    let oversized = vec![b' '; 16_000_001];
    let cases: [(&[&str], &[u8], &str); 12] = [
        (&["run", "missing.json"], b"", "cannot read missing.json"),
        (&["run", "scenarios"], b"", "cannot read scenarios"),
        (&["run", "-"], b"", "JSON"),
        (&["run", "-"], b"\xff\x00\x1b", "save it as UTF-8"),
        (&["run", "-"], &oversized, "larger than 16 MB"),
        (&["link", "-"], br#"{"format":1,"protocol":{"classic":{}},"replicas":99}"#, "replicas"),
        (&["run", "https://example.org/"], b"", "no fragment"),
        (&["run", "#1.AAAAAAAA"], b"", "link"),
        (&["trace", "\x1b[2J"], b"", "cannot read \u{fffd}[2J"),
        (&["hunt", "--off", "one_vot"], b"", "one_vote"),
        (&["site", "out", "--base-url", "example.org"], b"", "https://"),
        (&["site", "out", "--single-file", "out.html"], b"", "cannot be used with"),
    ];
    for (args, input, cause) in cases {
        let result = raftwerk(args, input);
        assert_eq!((result.status, result.stdout.as_str()), (2, ""), "{args:?}");
        assert!(result.stderr.contains(cause), "{args:?}: {}", result.stderr);
    }
    assert!(raftwerk(&["run", "missing.json", "--json"], "").json()["error"]["message"].is_string());
}

#[test]
fn a_port_in_use_is_reported() {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let port = listener.local_addr().unwrap().port().to_string();
    let result = raftwerk(&["serve", "--no-open", "--port", &port], "");
    assert_eq!(result.status, 2);
    assert!(result.stderr.contains(&format!("port {port} is already in use")), "{}", result.stderr);
}
