//! Chooses which log entries the [node table](crate::app::stage::node_table) shows when the logs are too long for its
//! width.
//!
//! The most informative offsets, called *anchors*, get a column first: where logs diverge, end, or change state or
//! term. Their neighbours fill the remaining space. Each range that is left over becomes a single column, a *fold*.

use crate::app::stage::cluster::view::lines::line_width;
use crate::order::Order;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// The table's font size, the padding of a cell with text, and the narrowest column, in rem.
const FONT_REM: f64 = 0.75;
const PADDING_REM: f64 = 0.6;
pub const ENTRY_MIN_REM: f64 = 1.5;
/// The usual width of an entry with its command.
pub const ENTRY_REM: f64 = 3.25;
/// The least width of the first column, if it stands for a snapshot.
const SNAPSHOT_REM: f64 = 4.0;
/// How much larger the command of a large entry is than the rest of the table.
const LARGE_COMMAND_SCALE: f64 = 1.2;
/// What keeps that command clear of a thick outline, on both sides together.
const COMMAND_MARGIN_REM: f64 = 0.25;
/// How much narrower a compact entry is than a cell with the same text, and its least width.
const COMPACT_SAVING_REM: f64 = 0.125;
const COMPACT_MIN_REM: f64 = 1.125;
/// The most entries shown, however wide the table is.
const COLUMNS_MAX: usize = 64;
/// Empty columns fill the table up to this many. A longer log is followed by only one.
const FILLED_COLUMNS: u64 = 4;
/// How many changes of term are looked for in each log, from its end.
const TERM_CHANGES_MAX: usize = 6;

/// The state of a position in a node's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum SlotState {
    /// The node knows that the entry is committed.
    Committed,
    /// The entry is committed, but this node does not know that.
    Unannounced,
    Uncommitted,
    /// In the view of one node, which does not know whether the entry is committed.
    Unconfirmed,
    /// In the view of one node, a position in another node's log.
    Unknown,
    /// In a practice problem, the student has deleted the entry, or has not appended it.
    Omitted,
    /// The source does not say whether the entry is committed.
    Stored,
    /// A lesson is asking whether the entry is committed, so that is hidden.
    Withheld,
    /// The leader has another entry here or at an earlier position.
    Conflicting,
    /// There is no leader to compare with, and another entry is committed here or at an earlier position.
    Superseded,
    /// The log matches the whole of the leader's log and continues with this entry.
    Extra,
    /// The leader has an entry here, or one is committed here, and this node has none.
    Missing,
    /// The node has replaced the entry with a snapshot.
    Compacted,
    /// A fold covers entries in several states.
    Mixed,
    Empty,
}

/// What one node has at one offset. `term` is `None` if no entry is shown there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Slot {
    pub state: SlotState,
    pub term: Option<u32>,
}

/// The logs of a simulation, an import or a practice problem.
pub trait Logs {
    fn row_count(&self) -> usize;

    /// The offset after the last entry of any node.
    fn end(&self) -> u64;

    fn slot(&self, row: usize, offset: u64) -> Slot;

    /// The entries below this offset are always folded, whatever the table's width.
    fn folded_end(&self) -> u64 {
        0
    }

    /// The text of an entry besides its term, such as `x=3`. Without `_is_full`, space is short, and only
    /// configurations and the requests of client sessions get a text.
    fn command(&self, _row: usize, _offset: u64, _is_full: bool) -> String {
        String::new()
    }

    /// The content of the snapshot that has replaced the start of a log, such as `x=3`, and the term of its last entry.
    fn snapshot(&self, _row: usize) -> Option<(String, u32)> {
        None
    }
}

/// One offset, or a folded range of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Column {
    pub first_offset: u64,
    pub last_offset: u64,
    pub is_fold: bool,
}

impl Column {
    pub fn contains(self, offset: u64) -> bool {
        (self.first_offset..=self.last_offset).contains(&offset)
    }
}

#[expect(clippy::cast_precision_loss, reason = "widths need few digits")]
pub const fn float(number: u64) -> f64 {
    number as f64
}

/// The estimated width of a cell with this text, with 2% to spare.
pub fn text_rem(text: &str) -> f64 {
    line_width(text) * FONT_REM * 1.02 + PADDING_REM
}

/// Adds the offsets in `low + 1..=high` at which `value_at` changes, latest first, until there are `limit`.
///
/// States and terms never return to an earlier value along a log, so a range with equal ends has no change.
fn find_changes<K: PartialEq>(
    value_at: &impl Fn(u64) -> K,
    low: u64,
    high: u64,
    limit: usize,
    change_offsets: &mut Vec<u64>,
) {
    if change_offsets.len() >= limit || value_at(low) == value_at(high) {
        return;
    }
    if high == low + 1 {
        change_offsets.push(high);
        return;
    }
    let middle = low.midpoint(high);
    find_changes(value_at, middle, high, limit, change_offsets);
    find_changes(value_at, low, middle, limit, change_offsets);
}

/// The offsets at which the logs begin to differ or change state, most important first, and those at which a term
/// begins.
fn boundaries(logs: &dyn Logs, end: u64) -> (Vec<u64>, Vec<u64>) {
    let (mut state_changes, mut term_changes) = (BTreeSet::new(), BTreeSet::new());
    for row in 0..logs.row_count() {
        let mut change_offsets = Vec::new();
        find_changes(&|offset| logs.slot(row, offset).state, 0, end, usize::from(u8::MAX), &mut change_offsets);
        for offset in change_offsets.into_iter().chain([0]) {
            // Rank the offsets: first where a log diverges (0), then its last entry (1), its first missing entry (2),
            // and any other change of state, such as the end of the committed part (3).
            state_changes.extend(match logs.slot(row, offset).state {
                SlotState::Conflicting | SlotState::Superseded | SlotState::Extra => Some((0, offset)),
                SlotState::Missing => Some((2, offset)),
                _ if offset == 0 => None,
                SlotState::Empty => Some((1, offset - 1)),
                _ => Some((3, offset)),
            });
        }
        let mut change_offsets = Vec::new();
        find_changes(&|offset| logs.slot(row, offset).term, 0, end - 1, TERM_CHANGES_MAX, &mut change_offsets);
        term_changes.extend(change_offsets);
    }
    let mut state_changes: Vec<_> = state_changes.into_iter().collect();
    // The earliest divergence matters most. In the other ranks, the latest offset does.
    state_changes.order_by_key(|&(rank, offset)| (rank, if rank == 0 { offset } else { end - offset }));
    (state_changes.into_iter().map(|(_, offset)| offset).collect(), term_changes.into_iter().rev().collect())
}

/// The space for the log.
#[derive(Clone, Copy, Debug, Default)]
pub struct LogSpace {
    pub width_rem: f64,
    /// Whether the rows are high enough for entries of two lines.
    pub is_large: bool,
    pub tightening: Tightening,
}

/// What a table gives up before it folds entries. The large type of presentation mode leaves it little width.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tightening {
    #[default]
    Nothing,
    /// The roles, the membership and the state machine.
    Variables,
    /// Also the size of its entries. The rows have to be high enough for [compact](EntryShape::Compact) ones.
    VariablesAndSize,
}

/// How an entry shows its command and its term.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EntryShape {
    /// `t2 x=3`
    OneLine,
    /// `x=3` in larger type, above `term 2`
    Large,
    /// `x=3` above `t2`
    Compact,
}

/// The columns that fit.
#[derive(Debug, Default)]
pub struct ColumnLayout {
    pub columns: Vec<Column>,
    /// Whether the entries have room for their commands, such as `x=3`, besides their terms.
    pub has_commands: bool,
    /// How many empty columns follow the entries.
    pub spare_columns: usize,
    /// The width of the entries at their usual size.
    pub used_rem: f64,
    /// Whether the table is wide enough that it need not fold any entry.
    pub is_whole: bool,
}

impl ColumnLayout {
    /// Whether every entry fits, together with its command.
    pub const fn is_complete(&self) -> bool {
        self.has_commands && self.is_whole
    }
}

/// The offsets shown so far, each with its width.
struct Selection<'a> {
    logs: &'a dyn Logs,
    end: u64,
    has_commands: bool,
    room_rem: f64,
    shape: EntryShape,
    /// "term" or "epoch", as a large entry spells it out.
    term_word: &'a str,
    widths: BTreeMap<u64, f64>,
}

impl Selection<'_> {
    fn columns(&self) -> Vec<Column> {
        let (mut columns, mut next_offset) = (Vec::new(), 0);
        for offset in self.widths.keys().copied().chain([self.end]) {
            if offset > next_offset {
                columns.push(Column { first_offset: next_offset, last_offset: offset - 1, is_fold: true });
            }
            if offset < self.end {
                columns.push(Column { first_offset: offset, last_offset: offset, is_fold: false });
            }
            next_offset = offset + 1;
        }
        columns
    }

    fn width_min_rem(&self, offset: u64) -> f64 {
        let has_snapshot = |row| self.logs.slot(row, 0).state == SlotState::Compacted;
        match self.shape {
            _ if offset == 0 && (0..self.logs.row_count()).any(has_snapshot) => SNAPSHOT_REM,
            EntryShape::Compact => COMPACT_MIN_REM,
            EntryShape::OneLine | EntryShape::Large => ENTRY_MIN_REM,
        }
    }

    /// The width of an offset's column: that of its heading or its widest entry.
    fn width_rem(&self, offset: u64) -> f64 {
        // The heading of a compact column needs less padding than its entries.
        let heading_saving_rem = if self.shape == EntryShape::Compact { PADDING_REM / 2.0 } else { 0.0 };
        let mut widest_rem = text_rem(&(offset + 1).to_string()) - heading_saving_rem;
        let mut previous_term = None;
        for row in 0..self.logs.row_count() {
            let term = self.logs.slot(row, offset).term;
            // An entry with the same term as the one above it is the same entry, and need not be measured again.
            if let Some(new_term) = term.filter(|_| term != previous_term) {
                let command = self.logs.command(row, offset, self.has_commands);
                widest_rem = widest_rem.max(match self.shape {
                    _ if command.is_empty() => text_rem(&format!("t{new_term}")),
                    EntryShape::OneLine => text_rem(&format!("t{new_term} {command}")),
                    EntryShape::Large => (text_rem(&command) * LARGE_COMMAND_SCALE + COMMAND_MARGIN_REM)
                        .max(text_rem(&format!("{} {new_term}", self.term_word))),
                    EntryShape::Compact => text_rem(&command).max(text_rem(&format!("t{new_term}"))),
                });
                previous_term = term;
            }
        }
        let saving_rem = if self.shape == EntryShape::Compact { COMPACT_SAVING_REM } else { 0.0 };
        (widest_rem - saving_rem).max(self.width_min_rem(offset))
    }

    /// The offsets that may get a column of their own.
    fn candidates(&self) -> Range<u64> {
        self.logs.folded_end()..self.end
    }

    /// Whether the chosen offsets and the folds between them fit into the space.
    fn fits(&self) -> bool {
        let digits = |offset: u64| f64::from((offset + 1).ilog10() + 1);
        let width = |column: Column| match column {
            Column { is_fold: false, first_offset: first, .. } => self.widths[&first],
            // A fold is as wide as its heading, such as "3–17": 0.45 rem per digit, plus the dash and the padding.
            Column { first_offset: first, last_offset: last, .. } => {
                (0.45 * (digits(first) + digits(last)) + 0.65).max(self.width_min_rem(first))
            }
        };
        self.columns().into_iter().map(width).sum::<f64>() <= self.room_rem
    }

    /// Adds a column for an offset if it fits. Returns true if it was added.
    fn try_add(&mut self, offset: u64) -> bool {
        let is_wanted = self.candidates().contains(&offset) && !self.widths.contains_key(&offset);
        if !is_wanted || self.widths.len() >= COLUMNS_MAX {
            return false;
        }
        self.widths.insert(offset, self.width_rem(offset));
        let fits = self.widths.len() == 1 || self.fits();
        if !fits {
            self.widths.remove(&offset);
        }
        fits
    }

    /// Adds neighbours of the anchors, nearest first, for as long as any fits.
    fn add_neighbours(&mut self, anchors: &[u64]) {
        let mut frontier: Vec<u64> =
            anchors.iter().copied().filter(|offset| self.widths.contains_key(offset)).collect();
        while !frontier.is_empty() {
            let neighbours = frontier.iter().flat_map(|&offset| [offset.saturating_sub(1), offset + 1]);
            frontier = neighbours.filter(|&offset| self.try_add(offset)).collect();
        }
    }
}

/// The number of columns that the offsets below `end` need if they all fit.
pub fn column_count(logs: &dyn Logs, end: u64) -> u64 {
    end - logs.folded_end().saturating_sub(1)
}

/// Chooses the columns for the offsets below `end`. The `focused_offsets` take precedence. If `is_browsing`, the user
/// has scrolled to the first of them, and only its neighbourhood is shown.
pub fn choose_columns(
    logs: &dyn Logs,
    end: u64,
    focused_offsets: &[u64],
    is_browsing: bool,
    room_rem: f64,
    shape: EntryShape,
    term_word: &str,
) -> ColumnLayout {
    let count_spare_columns = |used_rem: f64| {
        let counts = 1..=FILLED_COLUMNS.saturating_sub(column_count(logs, end)).max(1);
        counts.take_while(|&count| used_rem + ENTRY_REM * float(count) <= room_rem).count()
    };
    if end == 0 {
        return ColumnLayout { spare_columns: count_spare_columns(0.0), ..ColumnLayout::default() };
    }
    let (state_changes, term_changes) = boundaries(logs, end);
    let mut anchors: Vec<u64> = Vec::new();
    for &offset in focused_offsets.iter().chain(&state_changes).chain(&[end - 1]).chain(&term_changes) {
        if offset >= logs.folded_end() && !anchors.contains(&offset) {
            anchors.push(offset);
        }
    }
    let select = |has_commands: bool| {
        let mut selection = Selection { logs, end, has_commands, room_rem, shape, term_word, widths: BTreeMap::new() };
        // A fold can be wider than the entries that it replaces, so a log that fits is taken whole.
        if end <= COLUMNS_MAX as u64 {
            let widths = selection.candidates().map(|offset| (offset, selection.width_rem(offset))).collect();
            let whole_log = Selection { widths, ..selection };
            if whole_log.fits() {
                return whole_log;
            }
        }
        let anchors = if is_browsing { &anchors[..anchors.len().min(1)] } else { &anchors[..] };
        for &offset in anchors {
            selection.try_add(offset);
        }
        selection.add_neighbours(anchors);
        selection
    };
    let with_commands = select(true);
    let count_anchors =
        |selection: &Selection<'_>| anchors.iter().filter(|offset| selection.widths.contains_key(offset)).count();
    // If some anchors did not fit, try narrower entries without their commands. That is worthwhile for short logs, and
    // for logs that diverge, where seeing the place matters more than seeing the commands.
    let is_divergent = |&offset: &u64| {
        (0..logs.row_count())
            .any(|row| matches!(logs.slot(row, offset).state, SlotState::Conflicting | SlotState::Superseded))
    };
    let needs_more_columns = !is_browsing
        && count_anchors(&with_commands) < anchors.len()
        && (end <= 16 || state_changes.first().is_some_and(is_divergent));
    let selection = needs_more_columns
        .then(|| select(false))
        .filter(|without_commands| count_anchors(without_commands) > count_anchors(&with_commands))
        .unwrap_or(with_commands);
    let columns = selection.columns();
    let first_fold_rem = if logs.folded_end() > 0 { ENTRY_MIN_REM } else { 0.0 };
    let used_rem = first_fold_rem + selection.widths.values().map(|width| width.max(ENTRY_REM)).sum::<f64>();
    let is_whole = selection.candidates().all(|offset| selection.widths.contains_key(&offset));
    let layout = ColumnLayout { columns, has_commands: selection.has_commands, spare_columns: 0, used_rem, is_whole };
    ColumnLayout { spare_columns: if layout.is_complete() { count_spare_columns(used_rem) } else { 0 }, ..layout }
}
