//! Extracts log lines from the JSON records of Docker, journald, stern, Loki and Elasticsearch.

use crate::decode::strip_escapes;
use crate::lazy_regex::LazyRegex;
use crate::timestamp::{self, Stamp};
use serde_json::Value;
use std::borrow::Cow;
use std::collections::BTreeMap;

/// The content of one line of a file.
pub(crate) enum Unwrapped<'a> {
    Line(Cow<'a, str>),
    /// The result of a search, with many log lines.
    Batch(Vec<String>),
    /// The start of a record that continues in the next line.
    Incomplete,
    /// An export of several records that is not valid JSON, with the error.
    Invalid(String),
}

/// The default unit of a numeric time.
const SECOND_US: f64 = 1e6;
/// Fields that hold nothing but a program's line.
const LINE_FIELDS: [&str; 2] = ["MESSAGE", "log"];
/// Fields that hold either a program's whole line, or only its message text if the collector has parsed the line.
pub(super) const MESSAGE_FIELDS: [&str; 5] = ["message", "line", "_raw", "content", "body"];
/// Fields that name the process, best first. A pod is more specific than its host, but the containers of different
/// pods have the same name.
pub(super) const HOST_FIELDS: [&str; 15] = [
    "pod",
    "pod_name",
    "podname",
    "pod.name",
    "k8s_pod_name",
    "_hostname",
    "hostname",
    "host.name",
    "host",
    "node_name",
    "nodename",
    "instance",
    "container_name",
    "container.name",
    "container",
];
pub(super) const TIME_FIELDS: [&str; 7] =
    ["__realtime_timestamp", "tsns", "@timestamp", "timestamp", "time", "_time", "date"];

/// The values of a record, by their dotted paths in lower case, such as `.kubernetes.pod.name`.
#[derive(Default)]
struct Fields<'a>(BTreeMap<String, &'a Value>);

impl<'a> Fields<'a> {
    fn add(&mut self, path: &str, value: &'a Value) {
        match value {
            Value::Object(fields) => {
                fields.iter().for_each(|(key, value)| self.add(&format!("{path}.{}", key.to_ascii_lowercase()), value));
            }
            // Elasticsearch wraps each of a hit's `fields` in an array.
            Value::Array(values) if values.len() == 1 => self.add(path, &values[0]),
            value => drop(self.0.insert(path.to_owned(), value)),
        }
    }

    /// The values whose paths end with one of the names, in the order of the names.
    fn values_named(&self, names: &[&str]) -> impl Iterator<Item = &'a Value> {
        let values_with_name = |name: &&str| {
            let has_name = |path: &str| path.strip_suffix(name).is_some_and(|parent| parent.ends_with('.'));
            self.0.iter().filter(|(path, _)| has_name(path)).map(|(_, &value)| value).collect::<Vec<_>>()
        };
        names.iter().flat_map(values_with_name)
    }

    fn texts_named(&self, names: &[&str]) -> impl Iterator<Item = &'a str> {
        self.values_named(names).filter_map(Value::as_str).filter(|text| !matches!(*text, "" | "-"))
    }

    /// `host | `, or nothing.
    fn host_prefix(&self) -> String {
        // Docker Swarm gives each restart a new task ID, so `etcd.1.<25 characters>` is shortened to `etcd.1`.
        static SWARM_TASK: LazyRegex = LazyRegex::new(r"^(.+\.\d+)\.[a-z\d]{25}$");
        let Some(host) = self.texts_named(&HOST_FIELDS).next() else { return String::new() };
        // A DNS name has at most 253 characters.
        let characters = SWARM_TASK.first_group(host).unwrap_or(host).trim_start_matches('/').chars().take(253);
        let is_safe = |character: char| character.is_ascii_alphanumeric() || "./:-".contains(character);
        characters.map(|character| if is_safe(character) { character } else { '_' }).collect::<String>() + " | "
    }

    /// The collector's timestamp. One without a time zone is ignored, since it is in the exporting user's unknown zone.
    fn time(&self) -> Option<jiff::Timestamp> {
        self.values_named(&TIME_FIELDS).find_map(|value| {
            let Stamp { local_us, offset_min, .. } = match value {
                Value::String(text) => timestamp::parse(text, SECOND_US)?,
                number => Stamp::from_number(number.as_f64()?, SECOND_US)?,
            };
            jiff::Timestamp::from_microsecond(local_us - i64::from(offset_min?) * timestamp::MINUTE_US).ok()
        })
    }

    /// Formats a message as `host | time message`.
    fn format_line(&self, message: &str) -> String {
        let message = strip_escapes(message.trim_end());
        // A program's own time is more exact than the collector's.
        let time = self.time().filter(|_| !(message.starts_with('{') && timestamp::of_line(&message, 0).is_some()));
        format!("{}{} {message}", self.host_prefix(), time.map(|time| format!("{time:.6}")).unwrap_or_default())
    }
}

/// Whether a message field holds a program's complete line, rather than only the text that a collector parsed from it.
fn is_whole_line(message: &str) -> bool {
    // HashiCorp's servers start their banner lines with `==>` instead of a time.
    message.starts_with('{') || message.contains("==>") || timestamp::find(message).is_some()
}

/// Returns the log line in a record, as `host | time message`. If a collector has parsed the line into fields, the
/// whole record follows the host instead. `raw_record` is the record's original text, if available.
pub(super) fn extract_line(record: &Value, raw_record: Option<&str>) -> Option<String> {
    // A `node` field marks Raftwerk's own JSON-lines format, which needs no unwrapping.
    if record.get("node").is_some() && record.get("@message").is_none() {
        return None;
    }
    let mut fields = Fields::default();
    fields.add("", record);
    // journald exports a message with control characters as bytes.
    if let Some(Value::Array(bytes)) = record.get("MESSAGE") {
        let bytes = bytes.iter().filter_map(|byte| u8::try_from(byte.as_u64()?).ok()).collect();
        return Some(fields.format_line(&String::from_utf8(bytes).ok()?));
    }
    let message = LINE_FIELDS.iter().find_map(|name| record.get(name)?.as_str());
    match message.or_else(|| fields.texts_named(&MESSAGE_FIELDS).find(|message| is_whole_line(message))) {
        Some(message) => Some(fields.format_line(message)),
        None => Some(fields.host_prefix() + &raw_record.map_or_else(|| record.to_string(), str::to_owned)),
    }
}

/// The line in a record of Docker's `json-file` driver or of `journalctl -o json`.
pub(super) fn unwrap_runtime_record(line: &str) -> Option<Unwrapped<'static>> {
    let is_envelope = line.starts_with("{\"log\":") || line.starts_with('{') && line.contains("\"MESSAGE\"");
    is_envelope.then(|| unwrap_export(line)).flatten()
}

/// The lines in any supported record, search result or array.
pub(super) fn unwrap_export(line: &str) -> Option<Unwrapped<'static>> {
    // A cheap test before parsing: the line must have a collector's field, such as `"log": "` or `"_source": {`.
    static COLLECTOR_FIELD: LazyRegex = LazyRegex::new(
        r#""(?:MESSAGE"|(?:log|message|[Ll]ine|_raw|host|hostname|pod|pod_name)": ?"|(?:_source|fields|host|kubernetes|labels|stream)": ?\{)"#,
    );
    if !line.starts_with(['{', '[']) {
        return unwrap_logcli(line).map(|line| Unwrapped::Line(line.into()));
    }
    // An array may have one record per line.
    let text = line.trim_end().trim_end_matches(',');
    let value: Value = match COLLECTOR_FIELD.is_match(line).then(|| serde_json::from_str(text))? {
        Ok(value) => value,
        Err(error) => return has_several_records(text).then(|| Unwrapped::Invalid(describe_json_error(&error))),
    };
    // Loki lists its streams in `data.result`. Elasticsearch lists `hits.hits`, each with its record in `_source`.
    let line_of_hit = |hit: &Value, raw_record| extract_line(hit.get("_source").unwrap_or(hit), raw_record);
    if let Some(streams) = value["data"]["result"].as_array() {
        return Some(Unwrapped::Batch(streams.iter().filter_map(loki_stream_lines).flatten().collect()));
    }
    match value.as_array().or_else(|| value["hits"]["hits"].as_array()) {
        Some(hits) => hits.iter().map(|hit| line_of_hit(hit, None)).collect::<Option<_>>().map(Unwrapped::Batch),
        None => {
            let raw_record = value.get("_source").is_none().then_some(line);
            line_of_hit(&value, raw_record).map(|line| Unwrapped::Line(line.into()))
        }
    }
}

/// Whether a text is an array or a search response. Read as one line, all but one of its records would be lost.
fn has_several_records(text: &str) -> bool {
    // Matches `[{"a": 1}, {"`, or an object that contains `"hits": [` or `"values": [`.
    static SEVERAL_RECORDS: LazyRegex = LazyRegex::new(r#"^\[\s*\{\s*".*\}\s*,?\s*\{\s*"|^\{.*"(?:hits|values)": ?\["#);
    SEVERAL_RECORDS.is_match(text)
}

fn describe_json_error(error: &serde_json::Error) -> String {
    let text = error.to_string();
    format!("at column {}: {}", error.column(), text.rsplit_once(" at line ").map_or(&*text, |(cause, _)| cause))
}

/// The lines of one stream in a response of Loki's API.
fn loki_stream_lines(stream: &Value) -> Option<Vec<String>> {
    let mut fields = Fields::default();
    fields.add("", &stream["stream"]);
    // Only the host is kept, and cut to 300 bytes, because it is copied into a record for every line.
    let host = fields.texts_named(&HOST_FIELDS).next().map(|host| &host[..host.floor_char_boundary(300)]);
    let line_of_entry =
        |entry: &Value| extract_line(&serde_json::json!({ "host": host, "time": entry[0], "log": entry[1] }), None);
    Some(stream["values"].as_array()?.iter().filter_map(line_of_entry).collect())
}

/// Unwraps a line from Loki's `logcli`, which has the form `time {label="value", ...} line`.
fn unwrap_logcli(line: &str) -> Option<String> {
    static ENTRY: LazyRegex = LazyRegex::new(r#"^(\d\S+) \{((?:\w+="[^"]*",? ?)+)\} +"#);
    static LABEL: LazyRegex = LazyRegex::new(r#"(\w+)="([^"]*)""#);
    let entry = ENTRY.is_match(line).then(|| ENTRY.captures(line)).flatten()?;
    let labels: Value =
        LABEL.captures_iter(&entry[2]).map(|captures| (captures[1].to_owned(), captures[2].to_owned())).collect();
    extract_line(&serde_json::json!({ "labels": labels, "time": &entry[1], "log": &line[entry[0].len()..] }), None)
}
