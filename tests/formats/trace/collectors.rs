//! Real logs as log collectors and search tools export them.

use crate::seeds::sample;
use crate::trace::files::{case, cluster, fault_lines, import, text, try_import};
use crate::trace::hashicorp;
use raftwerk::internal::report::log_report as report;
use raftwerk::trace::Import;
use raftwerk::trace::ReadError;
use regex::Regex;
use serde_json::{Value, json};

/// A line, its server, and the time at which a collector received it.
struct Entry {
    time: String,
    host: String,
    line: String,
}

/// The lines of a cluster in the order of time. A line without a time has that of the next one.
fn entries(name: &str) -> Vec<Entry> {
    let stamp = Regex::new("[0-9]{4}.[0-9]{2}.[0-9]{2}[T ][0-9:]{8}(?:[.][0-9]+)?").expect("valid");
    let mut entries = Vec::new();
    for (file, text) in cluster(name) {
        let mut time = None;
        for line in text.lines().rev().filter(|line| !line.is_empty()) {
            let own =
                stamp.find(line).filter(|_| !line.contains("built")).map(|it| it.as_str().replace(' ', "T") + "Z");
            time = own.or(time);
            entries.extend(time.clone().map(|time| Entry { time, host: file[..2].to_owned(), line: line.to_owned() }));
        }
    }
    entries.reverse();
    entries.sort_by(|one, other| one.time.cmp(&other.time));
    entries
}

fn quoted(cell: &str) -> String {
    format!("\"{}\"", cell.replace('"', "\"\""))
}

fn loki(Entry { time, host, line }: &Entry) -> Value {
    json!({ "labels": { "container": "main", "node": "worker", "pod": host }, "line": line, "timestamp": time })
}

fn hit(Entry { time, host, line }: &Entry) -> Value {
    let source = json!({ "@timestamp": time, "message": line, "agent": { "hostname": "beat" }, "kubernetes": { "pod": { "name": host } } });
    json!({ "_index": "logs", "_source": source })
}

fn exports(entries: &[Entry]) -> Vec<(&'static str, String)> {
    let lines = |wrap: &dyn Fn(&str, &str, &str) -> String| {
        entries.iter().map(|it| wrap(&it.time, &it.host, &it.line) + "\n").collect::<String>()
    };
    let records = |wrap: fn(&Entry) -> Value| entries.iter().map(|it| format!("{}\n", wrap(it))).collect::<String>();
    let task = |time: &str| format!("{:a>12}", time[11..16].replace(':', ""));
    let stream = |host: &str| {
        let values: Vec<_> = entries.iter().filter(|it| it.host == host).map(|it| json!([it.time, it.line])).collect();
        json!({ "stream": { "pod": host }, "values": values })
    };
    vec![
        ("stern", lines(&|_, host, line| format!("{host} main {line}"))),
        ("stern -A -t", lines(&|time, host, line| format!("prod {host} main {time} {line}"))),
        (
            "stern -o json",
            lines(&|_, host, line| json!({ "message": line, "nodeName": "a", "podName": host }).to_string()),
        ),
        ("pdsh", lines(&|_, host, line| format!("{host}: {line}"))),
        (
            "journalctl",
            lines(&|time, host, line| {
                format!("Dec 26 {} {} unit[7]: {line}", &time[11..time.len() - 1], host.to_uppercase())
            }),
        ),
        ("journalctl -o short-monotonic", lines(&|_, host, line| format!("[  12.500000] {host} unit[7]: {line}"))),
        ("Swarm", lines(&|time, host, line| format!("raft.{}.{}@a    | {line}", &host[1..], task(time)))),
        ("Swarm, global", lines(&|time, host, line| format!("{time} raft.0.{}@{host}    | {line}", task(time)))),
        ("logcli", lines(&|time, host, line| format!("{time} {{app=\"a\", pod=\"{host}\"}}   {line}"))),
        ("logcli -o jsonl", records(loki)),
        ("Grafana JSON", entries.iter().map(loki).collect::<Value>().to_string()),
        ("Loki API", json!({ "data": { "result": (["n1", "n2", "n3", "n4"].map(stream)) } }).to_string()),
        ("indented array", format!("{:#}", entries.iter().map(loki).collect::<Value>())),
        ("indented records", entries.iter().map(|it| format!("{:#}\n", hit(it))).collect()),
        ("array with a record per line", format!("[\n  {}]", records(loki).replace('\n', ",\n  "))),
        ("Elasticsearch hits", records(hit)),
        (
            "Elasticsearch response",
            json!({ "hits": { "hits": entries.iter().map(hit).collect::<Value>() } }).to_string(),
        ),
        (
            "Kibana CSV",
            "\"@timestamp\",\"host.name\",message\n".to_owned()
                + &lines(&|_, host, line| format!("\"Dec 26, 2026 @ 09:00:00.000\",{host},{}", quoted(line))),
        ),
        (
            "CSV from a spreadsheet, with line ends in the cells",
            "\u{feff}Export\r\nLine;Node;Time\r\n".to_owned()
                + &lines(&|time, host, line| format!("{};{host};{time}\r", quoted(&format!("{line}\n")))),
        ),
    ]
}

/// What must not depend on the layout: the number of nodes, and each election's term, cause and leader's number.
fn outcome(import: &Import) -> Vec<String> {
    let sections = report(import);
    let rows = sections.iter().flat_map(|section| {
        let leader = |name: &String| section.nodes.iter().position(|node| node == name);
        let row = move |row: &raftwerk::internal::report::ElectionRow| {
            format!(
                "{:?} {} {:?} of {}",
                row.term,
                row.cause,
                row.leader.as_ref().and_then(leader),
                section.nodes.len()
            )
        };
        section.elections.iter().map(row)
    });
    rows.collect()
}

#[test]
fn every_export_gives_the_elections_and_causes_of_the_original_files() {
    for name in sample(hashicorp::CLUSTERS.into_iter().chain(["etcd-json", "etcd-3.3", "consul"])) {
        let expected = outcome(&import(&cluster(name)));
        for (layout, export) in exports(&entries(name)) {
            let import = text(export);
            assert_eq!((outcome(&import), fault_lines(&import)), (expected.clone(), vec![]), "{name}, {layout}");
            assert!(import.unattributed.is_none(), "{name}, {layout}");
        }
    }
}

#[test]
fn an_export_may_list_the_newest_line_first() {
    for name in hashicorp::CLUSTERS {
        let export: String = entries(name).iter().rev().map(|it| format!("{}\n", loki(it))).collect();
        assert_eq!(outcome(&text(export)), outcome(&import(&cluster(name))), "{name}");
    }
}

#[test]
fn a_server_that_logs_no_address_is_named_by_what_distinguishes_its_source() {
    assert_eq!(text(case("stern.log")).nodes(), ["vault-1", "vault-2", "vault-3"]);
    for path in ["/var/log/NODE.log", "logs\\NODE\\vault.log.1", "NODE.LOG", "vault.log.d/NODE"] {
        let files = cluster("vault-json").into_iter().map(|(file, text)| (path.replace("NODE", &file[..2]), text));
        assert_eq!(import(&files.collect::<Vec<_>>()).nodes(), ["n1", "n2", "n3"], "{path}");
    }
}

#[test]
fn fields_that_a_collector_has_parsed_are_read_with_their_host() {
    let parsed = |entry: &Entry| {
        let mut record: Value = serde_json::from_str(&entry.line).ok()?;
        record["host"] = json!({ "name": entry.host });
        Some(format!("{record}\n"))
    };
    let export: String = entries("nomad-json").iter().filter_map(parsed).collect();
    assert_eq!(outcome(&text(export)), outcome(&import(&cluster("nomad-json"))));
}

#[test]
fn interleaved_lines_without_a_known_source_are_refused() {
    for name in ["nomad-text", "vault-json"] {
        let log: String = entries(name).iter().map(|it| format!("<{}> {}\n", it.host, it.line)).collect();
        assert!(matches!(try_import(&[("", log)], ""), Err(ReadError::MixedServers { .. })), "{name}");
    }
}

#[test]
fn a_record_of_several_lines_is_cited_by_its_first() {
    let csv = "host,message\na,\"10:00:00 a became leader at term 2\n\"\nb,\"10:00:01 b became leader at term 2\n\"\n";
    assert_eq!(fault_lines(&text(csv)), [4]);
}

#[test]
fn csv_cells_may_have_spaces_before_their_quotes_and_rows_may_have_blank_lines_between_them() {
    let row = |node| format!(r#"{node}, "{{""node"":""{node}é"",""role"":""leader"",""term"":2}}", "x""#);
    let import = text(format!("\"host\", \"message\", \"pod\"\n{}\n\n  \n{}", row("a"), row("b")));
    assert_eq!(fault_lines(&import), [5]);
    assert_eq!(import.nodes(), ["aé", "bé"]);
}

#[test]
fn a_csv_quote_that_is_never_closed_hides_only_a_limited_number_of_rows() {
    let rows = "a,10:00:00 a became leader at term 2\nb,10:00:01 b became leader at term 2\n";
    assert_eq!(fault_lines(&text(format!("host,message\na,\"cut off\n{}{rows}", "a,idle\n".repeat(199)))), [203]);
}

#[test]
fn a_bracket_that_starts_no_export_hides_no_line() {
    let log = "[\na became leader at term 2\nb became leader at term 2\n";
    assert_eq!([log.to_owned(), format!("{log}]\n")].map(|log| fault_lines(&text(log))), [[3], [3]]);
}

#[test]
fn traces_and_patterns_see_their_own_fields() {
    let trace = |node| json!({ "node": node, "role": "leader", "term": 2, "host": "a", "message": "10:00:00 won" });
    assert_eq!(fault_lines(&text(format!("{}\n{}", trace(1), trace(2)))), [2]);
    let csv = [("", "time,node,message\n1,a,leads 2\n2,b,leads 2\n")];
    assert_eq!(fault_lines(&try_import(&csv, "{time},{node},leads {term} => leader").expect("a log")), [3]);
}

#[test]
fn an_export_on_one_line_with_an_invalid_record_is_rejected_with_its_position() {
    let array = case("L29-one-invalid-record.json");
    let repaired = array.replace(r#""n2" "message""#, r#""n2","message""#);
    assert_eq!(text(&repaired).understood, 5);
    let response = format!("\n{{\"hits\":{{\"hits\":{}}}}}", array.trim());
    let column = array.find(r#" "message""#).unwrap() + 2;
    for (export, expected) in [
        (array.as_str(), format!("line 1 is invalid JSON at column {column}: expected `,` or `}}`")),
        (&response, format!("line 2 is invalid JSON at column {}:", column + 16)),
        (&repaired[..300], "line 1 is invalid JSON at column 300: EOF".to_owned()),
    ] {
        let error = try_import(&[("export.json", export)], "").unwrap_err().to_string();
        assert!(error.starts_with("export.json: ") && error.contains(&expected), "{error}");
    }
}

#[test]
fn events_of_the_json_lines_format_are_read_as_an_indented_array_or_one_by_one() {
    let events = [
        json!({ "node": 1, "term": 1, "role": "candidate" }),
        json!({ "node": 1, "term": 1, "role": "leader" }),
        json!({ "node": 2, "term": 1, "role": "follower" }),
        json!({ "node": 2, "term": 2, "role": "leader" }),
    ];
    let read = |text: String| outcome(&import(&[("a.json".to_owned(), text)]));
    let expected = read(events.iter().map(|event| event.to_string() + "\n").collect());
    assert_eq!(expected.len(), 2);
    assert_eq!(read(format!("{:#}", json!(events))), expected);
    assert_eq!(read(format!("{:#}\n", json!(events)).replace('\n', "\r\n")), expected);
    assert_eq!(read(events.iter().map(|event| format!("{event:#}")).collect::<Vec<_>>().join("\n")), expected);
}
