//! Follows the output of each server process in a log file: both its *statements*, the lines about Raft that a
//! [reader](crate::readers) understands, and its unrelated lines.
//!
//! The latter matter for their times alone: they date a statement without a timestamp, and they show how long a
//! process ran before it restarted or fell [silent](crate::silence). Most lines of a log are unrelated, so their
//! timestamps are only compared, and are parsed when one is needed.

use crate::format::Format;
use crate::lazy_regex::LazyRegex;
use crate::line::{EventKind, Note};
use crate::parsed_line::ParsedLine;
use crate::readers::Reading;
use crate::silence::{Aftermaths, SILENCE_MIN_MS, SilenceRecorder};
use crate::timestamp::{self, Stamp};
use raftwerk_engine::raft::RoleKind;
use std::collections::BTreeMap;

/// A shorter pause is not a restart.
const PAUSE_MIN_MS: u64 = 100;
/// Of the pauses before a restart, the last one that is at least this long is taken as the downtime. If all are
/// shorter, the longest one is.
const PAUSE_LONG_MS: u64 = 5_000;
/// The maximum number of processes that are tracked per file.
const PROCESSES_MAX: usize = 1_000;

/// A parsed line, and where it was found. The other fields are those of a [`Record`](crate::split::Record).
#[derive(Debug)]
pub(crate) struct LocatedReading {
    pub line: u32,
    pub origin: String,
    pub may_lack_start: bool,
    pub may_lack_end: bool,
    pub reading: Reading,
}

impl LocatedReading {
    /// Locates the reading of a line that is not truncated at either end.
    pub(crate) fn intact(line: u32, origin: &str, reading: Reading) -> Self {
        Self { line, origin: origin.to_owned(), may_lack_start: false, may_lack_end: false, reading }
    }
}

/// A line with a timestamp in the layout of a known system's logger.
#[derive(Clone, Debug, Default)]
struct TimedLine {
    line: u32,
    /// A cheap approximation of the time, for comparing lines. It treats every month as 31 days long.
    ordinal_ms: u64,
    text: String,
    /// The byte offset at which the log message begins. The timestamp precedes it, or is a field of a JSON message.
    statement_start: usize,
}

impl TimedLine {
    fn stamp(&self) -> Option<Stamp> {
        timestamp::of_line(&self.text, self.statement_start)
    }
}

/// Returns `ordinal_ms` and `statement_start` for a [`TimedLine`]. Only the layouts of known loggers count, because
/// other programs share a journal or a terminal.
fn logger_time(line: &str) -> Option<(u64, usize)> {
    static TIME: LazyRegex = LazyRegex::new(
        r#"(?x) "(?:ts|@timestamp)":"\d{4}-\d\d-\d\dT[\d:.]{8,}[^"]*"      # zap, hclog
        | \d{4}[-/]\d\d[-/]\d\d[T\x20][\d:.,]{8,}\S*\x20
          (?: [DINWEC]\x20\| | \[[A-Z]{3,5}\] | (?:INFO|WARN|ERROR)\b )     # capnslog, hclog, log4j"#,
    );
    let time_match = TIME.find(line)?;
    let mut digits = time_match.as_str().bytes().skip_while(|byte| !byte.is_ascii_digit());
    // Consumes `length` bytes of the timestamp, and returns the number that their digits form.
    let mut take_number = |length| {
        digits.by_ref().take(length).filter(u8::is_ascii_digit).fold(0, |sum, byte| sum * 10 + u64::from(byte - b'0'))
    };
    // From the year to the second: each field's width with its separator, and how many make the next larger unit.
    let seconds = [(5, 0), (3, 12), (3, 31), (3, 24), (3, 60), (3, 60)]
        .into_iter()
        .fold(0, |sum, (length, radix)| sum * radix + take_number(length));
    let statement_start =
        if time_match.as_str().starts_with('"') { line.find('{').unwrap_or(0) } else { time_match.end() };
    Some((seconds * 1000 + take_number(3), statement_start))
}

/// Whether the line is among the first that a server prints.
fn is_banner(line: &str) -> bool {
    static BANNER: LazyRegex = LazyRegex::new(concat!(
        "starting an etcd server|etcdmain: etcd Version|restarting (?:local )?member|Vault server configuration",
        "|Starting (?:Nomad|Consul) agent|Registered .?kafka:type=kafka.Log4jController"
    ));
    BANNER.is_match(line)
}

/// The program that a syslog prefix names: `etcd` in `host etcd[71]: `.
fn program(line: &str) -> &str {
    // Only the first 120 bytes are searched, since the prefix starts the line.
    let line_start = &line[..line.floor_char_boundary(120)];
    let tag = line_start.split_once("]: ").and_then(|(tag, _)| tag.rsplit_once('['));
    tag.filter(|(_, pid)| pid.parse::<u32>().is_ok()).and_then(|(name, _)| name.rsplit(' ').next()).unwrap_or_default()
}

/// What the lines so far show about one server process.
#[derive(Debug, Default)]
struct Process {
    /// The system and group of its latest Raft statement.
    format_and_group: Option<(Format, String)>,
    /// Its latest line with a timestamp.
    last_timed_line: Option<TimedLine>,
    /// The pause in its output that counts as the downtime if a restart follows: the last line before the pause, and
    /// its length in milliseconds. Only pauses since the latest statement qualify.
    pause: Option<(TimedLine, u64)>,
    phase: Phase,
    silence_recorder: SilenceRecorder,
    /// A statement that waits for the next timestamp.
    undated_reading: Option<LocatedReading>,
    /// The peers to which requests have failed since its last other statement.
    failing_peers: Vec<String>,
    /// Whether its last statement is Consul's "No cluster leader".
    lacks_leader: bool,
    /// Whether its statements so far would have shown that it is the leader.
    shows_leadership: bool,
}

/// Whether, from this statement on, it is known if its node is the leader.
fn shows_leadership(parsed_line: &ParsedLine) -> bool {
    match parsed_line.event_kind {
        EventKind::Start | EventKind::Note(Note::NewServer | Note::Timeout { .. }) => true,
        EventKind::Note(Note::QuorumLost | Note::NewerTerm(_) | Note::Transfer | Note::Transferred) => true,
        // A hashicorp/raft leader becomes a follower before its application notices.
        _ => parsed_line.role.is_some_and(|role| role != RoleKind::Follower || parsed_line.leader.is_some()),
    }
}

/// How far a process has got with a restart. A *banner* is one of the first lines that it prints.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Phase {
    #[default]
    Running,
    /// After a banner without a timestamp.
    AfterBanner,
    /// From the first timestamp of a start until Raft runs. Pauses in this phase are not downtime.
    Starting,
}

impl Process {
    /// Records the timestamp of any line. If the line begins a restart, emits the pause before it as the downtime.
    fn advance(
        &mut self,
        line: u32,
        text: &str,
        origin: &str,
        is_start: bool,
        ready_readings: &mut Vec<LocatedReading>,
    ) {
        if self.phase == Phase::Running && (is_start || is_banner(text)) {
            self.phase = Phase::AfterBanner;
        }
        let Some((ordinal_ms, statement_start)) = logger_time(text) else { return };
        if self.undated_reading.is_some() {
            self.release_undated(timestamp::of_line(text, statement_start), ready_readings);
        }
        if let Some(previous_line) = &self.last_timed_line {
            if ordinal_ms >= previous_line.ordinal_ms + SILENCE_MIN_MS {
                self.silence_recorder.record_gap(previous_line.stamp(), timestamp::of_line(text, statement_start));
            } else if ordinal_ms + PAUSE_LONG_MS < previous_line.ordinal_ms {
                // Another server's log may begin here.
                self.silence_recorder.record_end(previous_line.stamp());
            }
        }
        if let Some(last_timed_line) = self.last_timed_line.as_mut().filter(|_| self.phase != Phase::Starting) {
            let threshold_ms = self.pause.as_ref().map_or(0, |&(_, gap_ms)| gap_ms).clamp(PAUSE_MIN_MS, PAUSE_LONG_MS);
            match ordinal_ms.checked_sub(last_timed_line.ordinal_ms) {
                Some(gap_ms) if gap_ms >= threshold_ms => {
                    let (before_pause, pause_ms) = self.pause.get_or_insert_default();
                    std::mem::swap(before_pause, last_timed_line);
                    *pause_ms = gap_ms;
                }
                // Another file begins here, or the newest line comes first.
                None if last_timed_line.ordinal_ms - ordinal_ms > PAUSE_LONG_MS => self.pause = None,
                _ => {}
            }
        }
        let last_timed_line = self.last_timed_line.get_or_insert_default();
        (last_timed_line.line, last_timed_line.ordinal_ms, last_timed_line.statement_start) =
            (line, ordinal_ms, statement_start);
        text.clone_into(&mut last_timed_line.text);
        if self.phase == Phase::AfterBanner {
            self.phase = Phase::Starting;
            ready_readings.extend(self.take_pause(origin));
        }
    }

    /// Converts the recorded pause to a [`Note::Pause`] on the last line before it.
    fn take_pause(&mut self, origin: &str) -> Option<LocatedReading> {
        let ((line_before_pause, pause_ms), (format, group)) = (self.pause.take()?, self.format_and_group.clone()?);
        let time = line_before_pause.stamp()?;
        // The ordinal overstates a pause across the end of a month.
        let until_start_ms = self.last_timed_line.as_ref()?.stamp()?.local_us.abs_diff(time.local_us) / 1000;
        let parsed_line = ParsedLine { time: Some(time), ..ParsedLine::default() }
            .with_note(Note::Pause { ms: pause_ms.min(until_start_ms) });
        Some(LocatedReading::intact(line_before_pause.line, origin, Reading { format, group, parsed_line }))
    }

    /// Returns a [`Note::Follows`] for Consul's first successful write after "No cluster leader". Consul does not log
    /// that it has found its leader again.
    fn detect_leader_recovery(&mut self, line: u32, text: &str, origin: &str) -> Option<LocatedReading> {
        let statement_start = self.lacks_leader.then(|| text.find("Synced "))??;
        self.lacks_leader = false;
        let parsed_line = ParsedLine { time: timestamp::of_line(text, statement_start), ..ParsedLine::default() }
            .with_note(Note::Follows);
        let reading = Reading { format: Format::Hashicorp, group: String::new(), parsed_line };
        Some(LocatedReading::intact(line, origin, reading))
    }

    /// Emits the statement that had no timestamp. It gets the later time of the lines before and after it, which can be
    /// either of them, because some logs list the newest line first.
    fn release_undated(&mut self, next_stamp: Option<Stamp>, ready_readings: &mut Vec<LocatedReading>) {
        let Some(mut located_reading) = self.undated_reading.take() else { return };
        let neighbour_stamps = self.last_timed_line.as_ref().and_then(TimedLine::stamp).into_iter().chain(next_stamp);
        located_reading.reading.parsed_line.time = neighbour_stamps.max_by_key(|stamp| (stamp.scale, stamp.local_us));
        ready_readings.push(located_reading);
    }

    /// Emits a statement, unless it is redundant or must wait for a timestamp.
    fn add(&mut self, mut located_reading: LocatedReading, ready_readings: &mut Vec<LocatedReading>) {
        let Reading { format, group, parsed_line } = &mut located_reading.reading;
        if !parsed_line.is_event() {
            return ready_readings.push(located_reading);
        }
        // The note only serves to reveal a leadership that no earlier line has shown.
        if parsed_line.event_kind == EventKind::Note(Note::SteppedDown) && self.shows_leadership {
            parsed_line.event_kind = EventKind::State;
            if parsed_line.role.is_none() {
                return;
            }
        }
        self.shows_leadership |= shows_leadership(parsed_line);
        match &self.format_and_group {
            // An agent's last line does not say which product it is.
            Some((Format::Hashicorp, product)) if group.is_empty() && parsed_line.event_kind == EventKind::Stop => {
                group.clone_from(product);
            }
            _ if parsed_line.role.is_some() => self.format_and_group = Some((*format, group.clone())),
            _ => {}
        }
        if parsed_line.role.is_some() || parsed_line.event_kind == EventKind::Start {
            self.phase = Phase::Running;
        }
        self.pause = None;
        self.lacks_leader = *format == Format::Hashicorp && parsed_line.event_kind == EventKind::Note(Note::NoLeader);
        // Kafka repeats a failed connection many times per second, and etcd its health checks.
        match &parsed_line.event_kind {
            EventKind::Note(Note::RequestFailed(peer, _) | Note::ProbeFailed(peer)) => {
                if self.failing_peers.contains(peer) {
                    return;
                }
                self.failing_peers.push(peer.clone());
            }
            _ => self.failing_peers.clear(),
        }
        self.release_undated(parsed_line.time, ready_readings);
        if let Some(time) = parsed_line.time {
            self.silence_recorder.record_statement(located_reading.line, time);
        }
        // A panic is the end of its process, so the next timestamp is not its own.
        let is_panic = matches!(parsed_line.event_kind, EventKind::Note(Note::LogLost { .. }));
        if parsed_line.time.is_none() && self.last_timed_line.is_some() && !is_panic {
            self.undated_reading = Some(located_reading);
        } else {
            ready_readings.push(located_reading);
        }
    }
}

/// The processes of one file. Each method appends the readings that are complete to `ready_readings`.
#[derive(Debug, Default)]
pub(crate) struct Processes {
    /// By the host or container in the line's prefix, and then by [`program`].
    by_origin: BTreeMap<String, BTreeMap<String, Process>>,
    process_count: usize,
}

impl Processes {
    /// False until the file has a statement of a known system.
    pub(crate) const fn has_any(&self) -> bool {
        self.process_count > 0
    }

    fn get(&mut self, origin: &str, text: &str) -> Option<&mut Process> {
        self.by_origin.get_mut(origin)?.get_mut(program(text))
    }

    pub(crate) fn add_unrelated(
        &mut self,
        line: u32,
        text: &str,
        origin: &str,
        ready_readings: &mut Vec<LocatedReading>,
    ) {
        if let Some(process) = self.get(origin, text) {
            process.advance(line, text, origin, false, ready_readings);
            ready_readings.extend(process.detect_leader_recovery(line, text, origin));
        }
    }

    pub(crate) fn add(
        &mut self,
        located_reading: LocatedReading,
        text: &str,
        ready_readings: &mut Vec<LocatedReading>,
    ) {
        let is_known_system = located_reading.reading.format.is_known_system();
        if is_known_system && self.process_count < PROCESSES_MAX && self.get(&located_reading.origin, text).is_none() {
            let by_program = self.by_origin.entry(located_reading.origin.clone()).or_default();
            by_program.insert(program(text).to_owned(), Process::default());
            self.process_count += 1;
        }
        let process = if is_known_system { self.get(&located_reading.origin, text) } else { None };
        let Some(process) = process else { return ready_readings.push(located_reading) };
        let is_start = matches!(
            located_reading.reading.parsed_line.event_kind,
            EventKind::Start | EventKind::Note(Note::NewServer | Note::ForcedNewCluster)
        );
        process.advance(located_reading.line, text, &located_reading.origin, is_start, ready_readings);
        process.add(located_reading, ready_readings);
    }

    pub(crate) fn finish(&mut self, ready_readings: &mut Vec<LocatedReading>, aftermaths: &mut Aftermaths) {
        for mut process in std::mem::take(self).by_origin.into_values().flat_map(BTreeMap::into_values) {
            process.release_undated(None, ready_readings);
            process.silence_recorder.record_end(process.last_timed_line.as_ref().and_then(TimedLine::stamp));
            aftermaths.extend(process.silence_recorder.aftermaths);
        }
    }
}
