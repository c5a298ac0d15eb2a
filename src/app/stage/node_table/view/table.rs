//! The [node table](crate::app::stage::node_table) as plain data, and how it divides its width between the logs and the
//! variables. Entries that do not fit are collapsed into *folds*, columns that stand for a range of offsets.

use super::columns::{
    Column, ColumnLayout, ENTRY_MIN_REM, ENTRY_REM, EntryShape, Logs, Slot, SlotState, Tightening, choose_columns,
    column_count, float, text_rem,
};
use super::priority::bring_into_view;
use super::variables::{ABSENT, StateCell, Variable, fits_change};
use crate::app::common::view::table_parts::{TERM_KEYS, VOTE_KEYS};
use crate::raft::ReplicaId;
use crate::report::wording::term_prefix;
use crate::text::Terminology;
use std::rc::Rc;

const ROLES_REM: f64 = 4.5;
/// The least width of the names of the nodes.
const NAMES_MIN_REM: f64 = 2.25;
/// The width kept for the state machine, so that the log does not move when it changes.
const MACHINE_REM: f64 = 3.5;
/// If the log would get less than this width, variables may move out of view, to the right.
const LOG_MIN_REM: f64 = 9.0;
/// The part of the width that the log keeps in that case.
const SCROLLED_LOG_SHARE: f64 = 0.4;
/// If the log needs this width and would get less, the roles are omitted. The cluster view shows them anyway.
const LOG_ROOMY_REM: f64 = 11.25;
/// How much narrower the margins of a table with compact entries are.
const COMPACT_MARGIN_SAVING_REM: f64 = 0.5;

/// The longest log that takes precedence over the variables.
const WHOLE_LOG_MAX: u64 = 13;

/// A reason to draw attention to a cell.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CellMark {
    /// The last event changed it.
    Changed,
    /// The selected message carries this entry.
    Carried,
    /// A consistency check compares this position.
    Checked,
    /// A [speech bubble](crate::app::stage::callout) compares this position, or a lesson's sentence names it.
    Framed,
    /// The leader's nextIndex for the node.
    Next,
    /// The last entry that the leader knows to match its own.
    Matched,
    /// A power failure would lose this entry.
    Unsynced,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cell {
    pub column: Column,
    /// For a fold, the state that all its entries share, without a term.
    pub slot: Slot,
    pub command: String,
    pub marks: Vec<CellMark>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    pub id: ReplicaId,
    pub name: String,
    /// Absent in a narrow table.
    pub role: Option<StateCell>,
    /// The values of [`NodeTable::leading_headings`] and [`NodeTable::trailing_headings`].
    pub leading_values: Vec<StateCell>,
    pub trailing_values: Vec<StateCell>,
    pub cells: Vec<Cell>,
    /// The content of the snapshot in its first cells, and the term of its last entry.
    pub snapshot: Option<(String, u32)>,
}

/// The heading of a variable's column.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Heading {
    /// The name by which lessons refer to it, in any language.
    pub key: &'static str,
    pub text: String,
    /// The text whose width the column reserves, such as `none → 0`.
    pub widest_change: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct NodeTable {
    /// The word for a position in the log, and the number of the first one.
    pub numbering: (&'static str, u64),
    /// The variables to the left and to the right of the log.
    pub leading_headings: Vec<Heading>,
    pub trailing_headings: Vec<Heading>,
    pub columns: Vec<Column>,
    pub rows: Vec<Rc<Row>>,
    /// The node of the last event.
    pub active_node: Option<ReplicaId>,
    /// Statements that belong to the legend, such as the quorums of a joint configuration.
    pub notes: Vec<String>,
    /// The number of empty columns after the last entry, which keep entries the same size as the logs grow.
    pub spare_columns: usize,
    /// Whether the rows are high, and their text is large.
    pub is_large: bool,
    pub entry_shape: EntryShape,
    /// How a term is written in a large entry ("term 2") and in a small one ("t2").
    pub term_word: &'static str,
    pub term_prefix: char,
    /// The width that the columns need, without the spare ones.
    pub content_rem: f64,
}

/// What a table should show besides the logs, before it is fitted to a width. Each variable comes with its key.
#[derive(Debug, Default)]
pub struct TableSpec {
    pub nodes: Vec<(ReplicaId, String)>,
    pub roles: Option<Variable>,
    pub leading: Vec<(&'static str, Variable)>,
    pub trailing: Vec<(&'static str, Variable)>,
    /// Whether the table may scroll sideways if the log and the variables do not all fit.
    pub may_scroll: bool,
    /// The variables that the text is about. They are the last to move out of view.
    pub discussed_keys: Vec<String>,
    /// Whether the state machine may be omitted, if short logs that diverge then fit whole.
    pub may_omit_machine: bool,
    pub marks: Vec<(ReplicaId, u64, CellMark)>,
    /// The offsets that must not be folded, most important first.
    pub focus_offsets: Vec<u64>,
    /// Whether the user has scrolled to the first of `focus_offsets`, so that the entries around it take priority.
    pub is_browsing: bool,
    /// Whether the rows are high enough for entries of two lines.
    pub is_large: bool,
    pub tightening: Tightening,
}

/// A heading in two lines, split at its last space, or else at its first capital letter, as in "commit" and "Index".
pub fn heading_lines(text: &str) -> (&str, &str) {
    let split_index =
        text.rfind(' ').or_else(|| text.find(|letter: char| letter.is_ascii_uppercase()).filter(|&at| at > 0));
    text.split_at(split_index.unwrap_or(text.len()))
}

/// The widest way in which a change of a vote or of a number is written. All digits are equally wide.
fn widest_change(key: &str, variable: &Variable) -> Option<String> {
    if VOTE_KEYS.contains(&key) {
        // Under its heading for beginners, a vote does not show its changes.
        return (variable.name == key).then(|| "none → 0".to_owned());
    }
    let values = variable.cells.iter().flat_map(|cell| cell.old.iter().chain([&cell.value]));
    let digits = values.filter(|value| fits_change(value) && value.parse::<u64>().is_ok()).map(String::len).max()?;
    // A change of one digit is no wider than the heading.
    (digits > 1).then(|| format!("{0} → {0}", "0".repeat(digits)))
}

/// The estimated width of a variable's column.
fn column_rem((key, variable): &(&str, Variable), widest_change: Option<&str>) -> f64 {
    let ((first_line, second_line), min_rem) =
        (heading_lines(&variable.name), if *key == "machine" { MACHINE_REM } else { 0.0 });
    variable
        .cells
        .iter()
        .map(|cell| &*cell.value)
        .chain([first_line, second_line.trim()])
        .chain(widest_change)
        .map(text_rem)
        .fold(min_rem, f64::max)
}

impl NodeTable {
    /// Fits a table to `width_rem`. It first decides which variables stay in view, then gives the remaining width to
    /// the log, and finally builds the rows.
    pub fn new(terminology: &Terminology, mut spec: TableSpec, logs: &dyn Logs, width_rem: f64) -> Self {
        // A name counts for at most 8 rem. Below, 0.75 rem of the width are held back as a margin.
        let names_rem = spec.nodes.iter().map(|(_, name)| text_rem(name).min(8.0)).fold(NAMES_MIN_REM, f64::max);
        // A table that scrolls sideways reserves no width for changes.
        let kept_text = |(key, variable): &(&str, Variable)| widest_change(key, variable).filter(|_| !spec.may_scroll);
        let column_rem = |column: &(&str, Variable)| column_rem(column, kept_text(column).as_deref());
        let total_rem = |variables: &[(&str, Variable)]| variables.iter().map(column_rem).sum::<f64>();
        let marked_end = spec.marks.iter().map(|&(_, offset, _)| offset + 1).max().unwrap_or(0);
        let end_offset = logs.end().max(marked_end);
        let log_columns = float(column_count(logs, end_offset));
        let (mut free_rem, variables_rem) =
            (width_rem - 0.75 - names_rem, total_rem(&spec.leading) + total_rem(&spec.trailing));
        // The width that would remain with every entry at its narrowest. If it is negative, the log must be folded.
        let slack_rem = free_rem - variables_rem - ENTRY_MIN_REM * log_columns;
        let wanted_log_rem = if spec.may_scroll { LOG_ROOMY_REM } else { LOG_ROOMY_REM.min(ENTRY_REM * log_columns) };
        let has_room_for_roles = !spec.is_browsing && free_rem - variables_rem - ROLES_REM >= wanted_log_rem;
        // If the whole log fits, show the roles only if it still fits with them. If the log is folded anyway, show them
        // only if no variables precede it.
        let log_allows_roles = if slack_rem >= 0.0 { slack_rem >= ROLES_REM } else { spec.leading.is_empty() };
        let mut roles = spec.roles.take().filter(|_| has_room_for_roles && log_allows_roles);
        free_rem -= if roles.is_some() { ROLES_REM } else { 0.0 };
        let mut log_space_rem = free_rem - variables_rem;
        // Short logs that diverge are shown whole, as in Figure 7 of the paper. To make room, variables move out of
        // view, or else the roles and the state machine are omitted.
        let diverges = |offset: u64| {
            let mut terms = (0..logs.row_count()).filter_map(|row_index| logs.slot(row_index, offset).term);
            terms.next().is_some_and(|first_term| terms.any(|term| term != first_term))
        };
        let whole_log_rem = ENTRY_MIN_REM * log_columns + 0.5;
        let needs_whole_log = end_offset <= WHOLE_LOG_MAX && (0..end_offset).any(diverges);
        let least_log_rem = if needs_whole_log { whole_log_rem.max(LOG_MIN_REM).min(free_rem) } else { LOG_MIN_REM };
        let scrolls = spec.may_scroll && log_space_rem < least_log_rem;
        if scrolls {
            spec.trailing.append(&mut spec.leading);
            let room_rem = free_rem - least_log_rem.max(free_rem * SCROLLED_LOG_SHARE);
            log_space_rem = free_rem - bring_into_view(&mut spec.trailing, &spec.discussed_keys, room_rem, &column_rem);
        } else if needs_whole_log && log_space_rem < whole_log_rem && spec.may_omit_machine && !spec.may_scroll {
            let without_roles_rem = free_rem + if roles.is_some() { ROLES_REM } else { 0.0 } - total_rem(&spec.leading);
            let other_variables = spec.trailing.iter().filter(|(key, _)| *key != "machine");
            let without_machine_rem = without_roles_rem - other_variables.map(column_rem).sum::<f64>();
            if whole_log_rem <= without_machine_rem + 0.5 {
                spec.trailing.retain(|(key, _)| *key != "machine");
                roles = None;
                log_space_rem = without_machine_rem.max(whole_log_rem);
            }
        }
        let layout_in = |room_rem, shape| {
            choose_columns(logs, end_offset, &[], /* is_browsing */ false, room_rem, shape, terminology.epoch)
        };
        let mut shape = if spec.is_large { EntryShape::Large } else { EntryShape::OneLine };
        let is_tightened = spec.tightening != Tightening::Nothing;
        let may_tighten = !spec.may_scroll && end_offset > 0 && (is_tightened || end_offset <= WHOLE_LOG_MAX);
        if may_tighten && !layout_in(log_space_rem, shape).is_complete() {
            let is_optional = |(key, _): &(&str, Variable), optional_key: &str| {
                *key == optional_key && !spec.discussed_keys.iter().any(|other| other == key)
            };
            let optional_rem = |variables: &[(&str, Variable)], key| {
                variables.iter().filter(|column| is_optional(column, key)).map(column_rem).sum::<f64>()
            };
            // The cluster view shows the roles and the membership too, so they give way if the logs then fit whole.
            let gained_rem = optional_rem(&spec.leading, "membership") + if roles.is_some() { ROLES_REM } else { 0.0 };
            if is_tightened || layout_in(log_space_rem + gained_rem, shape).is_complete() {
                spec.leading.retain(|column| !is_optional(column, "membership"));
                (roles, log_space_rem) = (None, log_space_rem + gained_rem);
            }
            if spec.tightening == Tightening::VariablesAndSize && !layout_in(log_space_rem, shape).is_complete() {
                (shape, log_space_rem) = (EntryShape::Compact, log_space_rem + COMPACT_MARGIN_SAVING_REM);
            }
            if is_tightened && !layout_in(log_space_rem, shape).is_complete() {
                log_space_rem += optional_rem(&spec.trailing, "machine");
                spec.trailing.retain(|column| !is_optional(column, "machine"));
            }
        }
        let ColumnLayout { columns, has_commands, spare_columns, used_rem, .. } = choose_columns(
            logs,
            end_offset,
            &spec.focus_offsets,
            spec.is_browsing,
            log_space_rem,
            shape,
            terminology.epoch,
        );
        let content_rem = width_rem - log_space_rem + used_rem;
        // Without the roles in between, node 1 and term 2 would read as "1 2". Write the term as "t2" then.
        if let Some((_, terms)) = spec.leading.first_mut().filter(|(key, _)| roles.is_none() && TERM_KEYS.contains(key))
        {
            for cell in terms.cells.iter_mut().filter(|cell| cell.value != ABSENT) {
                cell.value.insert(0, term_prefix(terminology));
            }
        }

        let row = |(row_index, (id, name)): (usize, &(ReplicaId, String))| {
            let cell = |&column: &Column| {
                let (slot, last_slot) =
                    (logs.slot(row_index, column.first_offset), logs.slot(row_index, column.last_offset));
                let is_in_cell =
                    |&&(node, offset, _): &&(ReplicaId, u64, CellMark)| node == *id && column.contains(offset);
                let mut marks: Vec<CellMark> = spec.marks.iter().filter(is_in_cell).map(|&(.., mark)| mark).collect();
                marks.dedup();
                if column.is_fold {
                    let state = if slot.state == last_slot.state { slot.state } else { SlotState::Mixed };
                    let term = slot.term.filter(|_| column.first_offset == column.last_offset);
                    return Cell { column, slot: Slot { state, term }, command: String::new(), marks };
                }
                Cell { column, slot, command: logs.command(row_index, column.first_offset, has_commands), marks }
            };
            let values = |variables: &[(&str, Variable)]| {
                variables.iter().map(|(_, variable)| variable.cells[row_index].clone()).collect()
            };
            Rc::new(Row {
                id: *id,
                name: name.clone(),
                role: roles.as_ref().map(|roles| roles.cells[row_index].clone()),
                leading_values: values(&spec.leading),
                trailing_values: values(&spec.trailing),
                cells: columns.iter().map(cell).collect(),
                snapshot: logs.snapshot(row_index),
            })
        };
        let headings = |variables: &[(&'static str, Variable)]| {
            variables
                .iter()
                .map(|column @ (key, variable)| Heading {
                    key,
                    text: variable.name.clone(),
                    widest_change: kept_text(column),
                })
                .collect()
        };
        Self {
            numbering: (terminology.place, terminology.first),
            leading_headings: headings(&spec.leading),
            trailing_headings: headings(&spec.trailing),
            rows: spec.nodes.iter().enumerate().map(row).collect(),
            columns,
            active_node: None,
            notes: Vec::new(),
            spare_columns: if scrolls && end_offset > 0 { 0 } else { spare_columns },
            is_large: spec.is_large,
            entry_shape: shape,
            term_word: terminology.epoch,
            term_prefix: term_prefix(terminology),
            content_rem,
        }
    }

    /// A table of bare terms, as in an exam question. Each log has a name and the offset of its first entry.
    pub fn of_terms(terminology: &Terminology, logs: &[(String, u64, &[u32])]) -> Self {
        let nodes = (0..).map(ReplicaId).zip(logs.iter().map(|(name, ..)| name.clone())).collect();
        let term_logs = TermLogs(logs);
        // The width is generous, because the reader could not open a fold.
        let width_rem = 20.0 + 4.0 * float(term_logs.end());
        let table = Self::new(terminology, TableSpec { nodes, ..TableSpec::default() }, &term_logs, width_rem);
        debug_assert!(table.columns.iter().all(|column| !column.is_fold));
        Self { spare_columns: 0, ..table }
    }

    /// The number of the first entry of a log: 1 in Raft, and 0 in KRaft.
    pub const fn first_index(&self) -> u64 {
        self.numbering.1
    }

    pub const fn is_kraft(&self) -> bool {
        self.first_index() == 0
    }

    /// How many entries of a log have a column of their own.
    pub fn shown_entry_count(&self) -> usize {
        self.columns.iter().filter(|column| !column.is_fold).count()
    }

    pub fn terms(&self) -> impl Iterator<Item = u32> {
        self.cells().filter_map(|cell| cell.slot.term)
    }

    pub fn cells(&self) -> impl Iterator<Item = &Cell> {
        self.rows.iter().flat_map(|row| &row.cells)
    }
}

/// Logs that consist only of terms: each has a name, the offset of its first entry, and the terms.
struct TermLogs<'a>(&'a [(String, u64, &'a [u32])]);

impl Logs for TermLogs<'_> {
    fn row_count(&self) -> usize {
        self.0.len()
    }

    fn end(&self) -> u64 {
        self.0.iter().map(|(_, first_offset, terms)| first_offset + terms.len() as u64).max().unwrap_or(0)
    }

    fn slot(&self, row_index: usize, offset: u64) -> Slot {
        let (_, first_offset, terms) = &self.0[row_index];
        let term = offset.checked_sub(*first_offset).and_then(|index| terms.get(usize::try_from(index).ok()?)).copied();
        Slot { state: if term.is_some() { SlotState::Stored } else { SlotState::Empty }, term }
    }
}
