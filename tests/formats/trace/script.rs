//! Writes short recordings of three nodes, call by call.

use crate::trace::files::text;
use raftwerk::internal::report::SectionReport;
use raftwerk::internal::report::log_report as report;

/// A request: its type, its id, the caller and the callee, and its term.
#[derive(Clone, Copy)]
pub struct Call(&'static str, usize, [u8; 2], u32);

/// How far a call gets.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Fate {
    Cut,
    /// Its handler starts and does not return.
    Blocked,
    /// Its handler returns this result, which stays in flight.
    Handled(bool),
    Answered(bool),
}

pub const OK: Fate = Fate::Answered(true);
pub const REJECTED: Fate = Fate::Answered(false);

#[derive(Clone, Default)]
pub struct Script {
    pub lines: Vec<String>,
    now_ms: u32,
}

impl Script {
    pub fn new() -> Self {
        let mut script = Self::default();
        (0..3).for_each(|node| script.event(node, "start", ""));
        script
    }

    /// Node 0 leads term 1, and both followers have these entries.
    pub fn led(entries: &[u32]) -> Self {
        let mut script = Self::new();
        script.vote([0, 1], 1, (0, 0), OK);
        for follower in [1, 2] {
            script.append([0, follower], 1, (0, 0), entries, 0, OK);
        }
        script
    }

    pub const fn wait(&mut self, ms: u32) {
        self.now_ms += ms;
    }

    pub fn event(&mut self, node: u8, event: &str, rest: &str) {
        let time = f64::from(self.now_ms) / 1e3;
        self.lines.push(format!(r#"{{"time":{time:.4},"node":{node},"event":"{event}"{rest}}}"#));
    }

    fn message(&mut self, kind: &str, id: usize, is_send: bool, [node, peer]: [u8; 2], fields: &str) {
        let (event, end) = if is_send { ("send", "to") } else { ("receive", "from") };
        self.event(node, event, &format!(r#","message":{{"type":"{kind}","id":{id},"{end}":{peer},{fields}"#));
    }

    fn call(&mut self, kind: &'static str, [from, to]: [u8; 2], term: u32, fields: &str, fate: Fate) -> Call {
        let (id, fields) = (self.lines.len() + 1, format!(r#""term":{term},{fields}}}"#));
        let call = Call(kind, id, [from, to], term);
        if fate == Fate::Cut {
            self.message(kind, id, true, [from, to], &format!(r#"{fields},"cut":true"#));
            return call;
        }
        self.message(kind, id, true, [from, to], &fields);
        self.message(kind, id, false, [to, from], &fields);
        if let Fate::Handled(ok) | Fate::Answered(ok) = fate {
            self.message(&format!("{kind}_answer"), id, true, [to, from], &format!(r#""term":{term},"ok":{ok}}}"#));
        }
        if let Fate::Answered(ok) = fate {
            self.deliver(call, ok);
        }
        call
    }

    pub fn deliver(&mut self, Call(kind, id, ends, term): Call, ok: bool) {
        self.message(&format!("{kind}_answer"), id, false, ends, &format!(r#""term":{term},"ok":{ok}}}"#));
    }

    /// `last` is the term and the index of the candidate's last entry.
    pub fn vote(&mut self, ends: [u8; 2], term: u32, last: (u32, u64), fate: Fate) -> Call {
        self.call("vote", ends, term, &format!(r#""index":{},"log_term":{}"#, last.1, last.0), fate)
    }

    pub fn append(&mut self, ends: [u8; 2], term: u32, previous: (u32, u64), entries: &[u32], commit: u64, fate: Fate) {
        let (log_term, index) = previous;
        let fields = format!(r#""index":{index},"log_term":{log_term},"entries":{entries:?},"commit":{commit}"#);
        self.call("append", ends, term, &fields, fate);
    }

    /// The output of one test. The script's first line is line 2.
    pub fn output(&self, ending: &str) -> String {
        format!("=== RUN   TestOne\n{}\n{ending}\n", self.lines.join("\n"))
    }

    pub fn passed(&self) -> SectionReport {
        report(&text(self.output("--- PASS: TestOne (1.00s)"))).remove(0)
    }

    pub fn failed(&self) -> SectionReport {
        report(&text(self.output("--- FAIL: TestOne (1.00s)"))).remove(0)
    }
}
