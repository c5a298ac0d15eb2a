//! The state of the *Check logs* screen after an import.
//!
//! The logs consist of one [section](crate::trace::Section) for each test run or Raft group. For the selected one, the
//! screen shows either the report or a replay of its events. A web worker reads the files.

use super::simulate::{Simulation, simulate};
use crate::app::common::model::log_import::{Imported, LogRequest, may_be_log};
use crate::app::places::check_logs::view::panels::{axis, state_table};
use crate::app::places::check_logs::view::replay::leadership_timeline;
use crate::app::places::check_logs::view::verdict::Proof;
use crate::app::stage::node_table::view::variables::StateTable;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::timeline::view::leader_timeline::{Axis, LeaderTimeline};
use crate::label;
use crate::report::logs::citation::place;
use crate::report::logs::ending::{NodeEnding, node_endings};
use crate::report::logs::findings::Finding;
use crate::report::logs::hints::HintRow;
use crate::report::logs::report::{self, ElectionRow};
use crate::report::logs::summary::{describe_print_mistakes, headline, test_advice, test_message};
use crate::scenario::InputError;
use crate::trace::{Clock, Excerpts, Import, ReadError, Replay, Trace, Verdict, main_section};
use std::rc::Rc;

/// How long playback shows an event, in milliseconds: a notable one, such as a vote or a change of role, and any other.
const NOTABLE_EVENT_MS: f64 = 450.0;
const OTHER_EVENT_MS: f64 = 30.0;
/// The most search results that are listed.
pub const SEARCH_RESULTS_MAX: usize = 30;
/// The most violations that are listed.
pub const FINDINGS_MAX: usize = 50;
/// Rows per page of the election table.
pub const ROWS: usize = 50;
/// The most sections that the menu offers.
const SECTIONS_MAX: usize = 2_000;

/// An example log, in which a node votes for a candidate whose log is less up-to-date than its own.
pub const EXAMPLE: &str = include_str!("example.log");

/// A message for the import or the replay of logs.
#[derive(Clone, Debug)]
pub enum CheckLogsMsg {
    /// Seeks to this position.
    Seek(usize),
    /// Reads the logs again with these patterns.
    Patterns(String),
    /// Changes the text in the field for pasting.
    Paste(String),
    /// Imports the text in that field.
    CheckPasted,
    /// Searches the lines for this text.
    Find(String),
    /// Starts a simulation from the current state.
    TakeOver,
    /// Closes the logs and returns to the run.
    Close,
    /// Returns from the replay to the report.
    Report,
    /// Selects a test run or Raft group.
    Section(usize),
    /// Shows the election table from this row on.
    FirstRow(usize),
    /// Imports a file that is not valid text, unless it is a document. Its invalid bytes have been replaced.
    OpenUndecodable(String),
    /// The worker has read this percentage of the files.
    Progress(u8),
    /// The worker has read new files.
    Imported(Box<Imported>),
    /// The worker has read the same files with new patterns.
    Reread(Box<Imported>),
    /// The worker did not start, or crashed.
    Failed,
    /// Stops the worker.
    Cancel,
}

/// The imported logs.
#[derive(Clone, Debug)]
pub struct ImportedLogs {
    /// The imported text, kept to read it again with other patterns. `None` for files, which the browser keeps.
    text: Option<String>,
    /// All sections. The events of the selected one are moved out, into `replay`.
    import: Import,
    /// The text of the lines that were kept for quoting and searching.
    excerpts: Excerpts,
    /// The result of the checks for each section.
    verdicts: Vec<Verdict>,
    is_test_output: bool,
    /// The index of the selected section.
    section_index: usize,
    /// The patterns that parse free-form log lines.
    pub patterns: String,
    /// Whether they are from an earlier import, and these logs were read without them.
    pub are_patterns_unused: bool,
    /// Whether no line was understood without patterns.
    pub needs_patterns: bool,
    /// The search text.
    pub search_text: String,
    /// The replay of the selected section, or the reason why nothing could be read.
    pub replay: Result<Box<Replay>, ReadError>,
    pub findings: Vec<Finding>,
    /// The proof of the first finding.
    proof: Option<Proof>,
    /// The timeline of leaders, and the labels of its axis.
    pub timeline: Rc<LeaderTimeline>,
    pub axis: Rc<Axis>,
    /// The nodes' variables at the replay's position.
    pub state: Rc<StateTable>,
    /// The first row on the current page of the election table.
    pub first_row: usize,
    /// Whether the report is shown instead of the replay.
    pub shows_report: bool,
    /// Whether the replay is playing.
    is_playing: bool,
    /// How long playback has shown the current event.
    event_shown_ms: f64,
}

impl ImportedLogs {
    /// Imports a text that is a log, or may be one with suitable patterns. `None` for any other text.
    #[must_use]
    pub fn new(text: &str) -> Option<Self> {
        may_be_log(text).then(|| Self::from_import(Imported::from_text(text, ""), Some(text.to_owned())))
    }

    pub(crate) fn from_import(imported: Imported, text: Option<String>) -> Self {
        let mut imported_logs = Self {
            text,
            import: Import::default(),
            excerpts: Excerpts::default(),
            verdicts: Vec::new(),
            is_test_output: false,
            section_index: 0,
            patterns: String::new(),
            are_patterns_unused: false,
            needs_patterns: imported.import.is_err(),
            search_text: String::new(),
            replay: Err(ReadError::Nothing),
            findings: Vec::new(),
            proof: None,
            timeline: Rc::default(),
            axis: Rc::default(),
            state: Rc::default(),
            first_row: 0,
            shows_report: true,
            is_playing: false,
            event_shown_ms: 0.0,
        };
        imported_logs.load(imported);
        imported_logs
    }

    /// Replaces the logs, and shows the report on their most relevant section.
    pub(crate) fn load(&mut self, Imported { import, excerpts, verdicts, is_test_output }: Imported) {
        self.is_test_output = is_test_output;
        self.show_report();
        // An invalid pattern ends an import before any line is read. Keep the old lines then, as a sample to work from.
        if excerpts.iter().next().is_some() {
            self.excerpts = excerpts;
        }
        self.replay = Err(import.as_ref().err().cloned().unwrap_or(ReadError::Nothing));
        (self.import, self.verdicts) = (import.unwrap_or_default(), verdicts);
        self.select_section(main_section(&self.import.sections, &self.verdicts));
    }

    /// Builds the replay, the timeline and the findings of a section.
    pub(crate) fn select_section(&mut self, section_index: usize) {
        if section_index >= self.import.sections.len() {
            return;
        }
        // Give the previous section its events back.
        if let Ok(replay) = std::mem::replace(&mut self.replay, Err(ReadError::Nothing)) {
            self.import.sections[self.section_index].trace = replay.trace;
        }
        let (selected_section, violations) =
            (&mut self.import.sections[section_index], &self.verdicts[section_index].violations);
        let trace =
            Trace { events: std::mem::take(&mut selected_section.trace.events), ..selected_section.trace.clone() };
        let faults = violations.iter().map(|violation| violation.fault).collect();
        let mut replay = Replay::new(trace, selected_section.calls.clone(), faults);
        (self.section_index, self.first_row, self.timeline) = (section_index, 0, Rc::new(leadership_timeline(&replay)));
        self.axis = Rc::new(axis(&replay, self.clock(), &self.timeline));
        let finding = |violation| Finding::from_violation(&self.import, &replay.trace, replay.calls(), violation);
        self.findings = violations.iter().take(FINDINGS_MAX).map(finding).collect();
        let first_violation = violations.first().zip(self.findings.first());
        self.proof = first_violation.map(|(violation, finding)| Proof::new(&mut replay, violation, finding));
        self.replay = Ok(Box::new(replay));
        self.go_to(0);
    }

    pub(crate) const fn show_report(&mut self) {
        (self.shows_report, self.is_playing) = (true, false);
    }

    pub(crate) fn reread_request(&self) -> LogRequest<'_> {
        let patterns = &self.patterns;
        self.text.as_ref().map_or(LogRequest::Reread { patterns }, |text| LogRequest::Read { text, patterns })
    }

    /// Reads the text given to [`ImportedLogs::new`] with other patterns.
    pub fn explain(&mut self, patterns: String) {
        if let Some(text) = &self.text {
            self.load(Imported::from_text(text, &patterns));
        }
        self.patterns = patterns;
    }

    /// Whether the replay is playing.
    #[must_use]
    pub const fn is_playing(&self) -> bool {
        self.is_playing
    }

    /// The index of the selected section.
    #[must_use]
    pub const fn section(&self) -> usize {
        self.section_index
    }

    /// The selectable sections with their labels, and whether the list is complete.
    #[must_use]
    pub fn sections(&self) -> (Vec<(usize, String)>, bool) {
        let section_indexes = 0..self.verdicts.len();
        let is_complete = section_indexes.len() <= SECTIONS_MAX;
        let has_failed = |section_index: usize| self.import.sections[section_index].test.has_passed == Some(false);
        // If the list has to be cut, the selected section and those with a violation or a failed test come first.
        let (preferred_indexes, other_indexes): (Vec<_>, Vec<_>) = section_indexes.partition(|&index| {
            is_complete || index == self.section_index || self.verdicts[index].total > 0 || has_failed(index)
        });
        let label = |section_index: usize| match (
            report::title(&self.import, section_index),
            self.verdicts[section_index].total,
        ) {
            (title, 0) if has_failed(section_index) => {
                (section_index, format!("{title} · {}", label!("trace-test-failed")))
            }
            (title, 0) => (section_index, title),
            (title, count) => (section_index, format!("{title} · {}", label!("trace-violation-count", count = count))),
        };
        (preferred_indexes.into_iter().chain(other_indexes).take(SECTIONS_MAX).map(label).collect(), is_complete)
    }

    /// The verdict on the selected section, in a few words.
    pub(crate) fn headline(&self) -> Option<String> {
        if self.is_test_output && self.replay.is_err() {
            return Some(label!("trace-verdict-no-calls"));
        }
        Some(headline(self.import.sections.get(self.section_index)?, self.verdicts.get(self.section_index)?))
    }

    pub(crate) fn violation_count(&self) -> usize {
        self.verdicts.get(self.section_index).map_or(0, |verdict| verdict.total)
    }

    pub(crate) const fn proof(&self) -> Option<&Proof> {
        self.proof.as_ref()
    }

    /// The mistakes in print statements that may have caused a violation.
    pub(crate) fn suspected_print_mistakes(&self) -> Vec<String> {
        self.verdicts
            .get(self.section_index)
            .map(|verdict| describe_print_mistakes(&verdict.suspicions))
            .unwrap_or_default()
    }

    /// The violations in the last event of the replay.
    pub(crate) fn current_violations(&self) -> Vec<String> {
        let Ok(replay) = &self.replay else { return Vec::new() };
        let violations = self.verdicts[self.section_index].violations.iter();
        violations
            .filter(|violation| violation.fault.event + 1 == replay.position())
            .map(|violation| Finding::from_violation(&self.import, &replay.trace, replay.calls(), violation).text)
            .collect()
    }

    pub(crate) fn hints(&self) -> Vec<HintRow> {
        let Ok(replay) = &self.replay else { return Vec::new() };
        HintRow::all(
            &self.import,
            &self.import.sections[self.section_index],
            &replay.trace,
            &self.verdicts[self.section_index],
        )
    }

    pub(crate) fn node_endings(&self) -> Vec<NodeEnding> {
        let Ok(replay) = &self.replay else { return Vec::new() };
        let (section, verdict) = (&self.import.sections[self.section_index], &self.verdicts[self.section_index]);
        node_endings(&self.import, section, &replay.trace, verdict, replay.elections.last())
    }

    /// The tester's message about a failure, and what the recording can say about it.
    pub(crate) fn test_failure(&self) -> Vec<String> {
        let Some((section, verdict)) =
            self.import.sections.get(self.section_index).zip(self.verdicts.get(self.section_index))
        else {
            return Vec::new();
        };
        let message = test_message(section).map(|message| label!("trace-test-message", message = message));
        message.into_iter().chain(test_advice(section, verdict)).collect()
    }

    fn clock(&self) -> Option<Clock> {
        self.import.sections.get(self.section_index)?.clock
    }

    /// The current time of day, or the position if the log has no times.
    #[must_use]
    pub fn now(&self) -> String {
        let Ok(replay) = &self.replay else { return String::new() };
        self.clock()
            .map_or_else(|| label!("trace-position", number = replay.position()), |clock| clock.time(replay.now_us()))
    }

    /// The current page of the election table.
    #[must_use]
    pub fn rows(&self) -> Vec<ElectionRow> {
        let Ok(replay) = &self.replay else { return Vec::new() };
        let elections = replay.elections.iter().skip(self.first_row).take(ROWS);
        elections.map(|election| ElectionRow::new(&self.import, &replay.trace, self.clock(), election)).collect()
    }

    /// The line counts and the caveats about the selected section.
    #[must_use]
    pub fn summary(&self) -> String {
        let notes = |section| report::notes(&self.import, section);
        let notes = self.import.sections.get(self.section_index).map(notes).unwrap_or_default();
        [vec![report::summary(&self.import)], notes].concat().join(" ")
    }

    /// A sentence for each check that the log has too little information for.
    #[must_use]
    pub fn unchecked(&self) -> Vec<String> {
        let Ok(replay) = &self.replay else { return Vec::new() };
        let unchecked =
            report::unchecked(&replay.trace, &self.verdicts[self.section_index].coverage, &replay.elections);
        unchecked.into_iter().map(|check| check.text).collect()
    }

    /// The first invalid lines, each with its location and the reason.
    #[must_use]
    pub fn rejections(&self) -> Vec<String> {
        self.import.rejections().map(|unread| format!("{}: {}", self.place(unread.line), unread.why)).collect()
    }

    /// The first six lines that were not understood, for which the user can write patterns.
    #[must_use]
    pub fn sample(&self) -> String {
        let lines: Vec<_> = match self.replay {
            Ok(_) => self.import.unread.iter().filter_map(|unread| self.excerpts.get(unread.line)).take(6).collect(),
            Err(_) => self.excerpts.iter().map(|(_, text)| text).take(6).collect(),
        };
        lines.join("\n")
    }

    /// The text of a line, counted from 1 across all files.
    #[must_use]
    pub fn line(&self, line_number: u32) -> String {
        self.excerpts.get(line_number).unwrap_or_default().to_owned()
    }

    /// The file and number of a line.
    #[must_use]
    pub fn place(&self, line_number: u32) -> String {
        let location = self.import.locate(line_number);
        place(location.file, location.line)
    }

    /// From this line on, only lines that were understood can be searched.
    #[must_use]
    pub const fn first_omitted_line(&self) -> Option<u32> {
        self.excerpts.first_omitted
    }

    /// The first lines that contain the search text, ignoring case. Each is given as the index of its event in the
    /// selected section, if it has one, and its line number.
    #[must_use]
    pub fn matches(&self) -> Vec<(Option<usize>, u32)> {
        let (Ok(replay), false) = (&self.replay, self.search_text.is_empty()) else { return Vec::new() };
        let query = self.search_text.to_lowercase();
        let lines =
            self.excerpts.iter().filter(|(_, text)| text.to_lowercase().contains(&query)).take(SEARCH_RESULTS_MAX);
        lines.map(|(line, _)| (replay.trace.events.iter().position(|event| event.line == line), line)).collect()
    }

    /// Whether the lines up to the current one show the log of any node.
    pub(crate) fn has_logs(&self) -> bool {
        self.replay.as_deref().is_ok_and(crate::app::places::check_logs::view::table::has_logs)
    }

    /// Seeks the replay. It stops one event earlier first, so that the table can mark what the last event changed.
    fn go_to(&mut self, position: usize) {
        let Ok(replay) = &mut self.replay else { return };
        replay.go_to(position.min(replay.trace.events.len()).saturating_sub(1));
        let previous_table = state_table(replay, &StateTable::default());
        replay.go_to(position);
        self.state = Rc::new(state_table(replay, &previous_table));
    }

    /// Applies a playback command to the replay.
    pub fn move_time(&mut self, msg: PlaybackMsg) {
        let Ok(replay) = &mut self.replay else { return };
        self.shows_report = false;
        let (position, end) = (replay.position(), replay.trace.events.len());
        let target_position = match msg {
            PlaybackMsg::PlayPause => {
                (self.is_playing, self.event_shown_ms) = (!self.is_playing && position < end, 0.0);
                return;
            }
            // A step moves by a single event, or else to the nearest notable one, which the replay calls a moment.
            PlaybackMsg::Step { is_event: true } => position + 1,
            PlaybackMsg::Step { is_event: false } => replay.moment(/* is_next */ true),
            PlaybackMsg::Back { is_event: true } => position.saturating_sub(1),
            PlaybackMsg::Back { is_event: false } => replay.moment(/* is_next */ false),
            PlaybackMsg::GoTo(at_us) => replay.at(at_us),
            PlaybackMsg::GoToStep(step) => usize::try_from(step).unwrap_or(end),
            PlaybackMsg::PlayTo(_)
            | PlaybackMsg::Task
            | PlaybackMsg::Until(_)
            | PlaybackMsg::UntilRule(_)
            | PlaybackMsg::Last(_)
            | PlaybackMsg::KeepWaiting
            | PlaybackMsg::Pace(_) => return,
        };
        self.is_playing = false;
        self.go_to(target_position);
    }

    /// Advances playback by `elapsed_ms` of real time. Returns true if the replay moved to the next event.
    pub fn tick(&mut self, elapsed_ms: f64) -> bool {
        let Ok(replay) = &mut self.replay else { return false };
        if !self.is_playing {
            return false;
        }
        self.event_shown_ms += elapsed_ms;
        let position = replay.position();
        if self.event_shown_ms < if replay.is_moment() { NOTABLE_EVENT_MS } else { OTHER_EVENT_MS } {
            return false;
        }
        self.event_shown_ms = 0.0;
        self.is_playing = position + 1 < replay.trace.events.len();
        self.go_to(position + 1);
        true
    }

    /// A simulation that starts in the replay's current state, as far as the log shows it. `None` if no section was
    /// read.
    ///
    /// # Errors
    /// [`InputError`] if that state is not a valid cluster.
    pub fn take_over(&self) -> Result<Option<Simulation>, InputError> {
        self.replay.as_deref().ok().map(simulate).transpose()
    }
}
