//! Puts the [results of two runs](crate::moves::compare) into words: as a small table for a comparison, and as one
//! sentence for a changed option.

use crate::moves::{Cell, Row, Subject, Trigger};
use crate::raft::{MemberChange, ReplicaSet};
use crate::report::entry_names::read_result;
use crate::report::wording::{self, language};
use crate::session::Session;
use crate::text::Sentence;
use crate::tr;

/// A longer table folds the rows that matter least.
const ROWS_MAX: usize = 4;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ResultRow {
    pub subject: String,
    pub cells: [String; 2],
    pub differs: bool,
    /// Whether only its count shows at first. The latest row, those that differ and lost writes are never folded.
    pub is_folded: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ResultTable {
    pub names: [String; 2],
    pub rows: Vec<ResultRow>,
}

fn change_name(session: &Session, change: MemberChange, nodes: ReplicaSet) -> Sentence {
    let message_id = match change {
        MemberChange::Add => "result-addition",
        MemberChange::Remove => "result-removal",
        MemberChange::Learn => "result-new-learner",
        MemberChange::Replace => "result-replacement",
    };
    wording::phrases(session).about_nodes(message_id, nodes)
}

fn subject_name(session: &Session, subject: Subject) -> Sentence {
    match subject {
        Subject::Leader(0) => tr!("result-first-leader"),
        Subject::Leader(1) => tr!("result-next-leader"),
        Subject::Leader(earlier_count) => tr!("result-later-leader", number = earlier_count + 1),
        Subject::Write { key, value } => language().write(key, value).into(),
        Subject::Read(0) => tr!("result-read"),
        Subject::Read(earlier_count) => tr!("result-later-read", number = earlier_count + 1),
        Subject::Membership { change, nodes } => change_name(session, change, nodes).capital(),
        Subject::Violation => tr!("result-safety"),
    }
}

/// A win names what has started its campaign only if that is different in the other run.
fn cell_text(session: &Session, subject: Subject, cell: Cell, other_cell: Cell) -> Sentence {
    let phrases = wording::phrases(session);
    match cell {
        Cell::NotYet if subject == Subject::Violation => tr!("cell-safe"),
        Cell::NotYet => tr!("cell-not-yet"),
        Cell::NotMade => tr!("cell-not-made"),
        Cell::Forgotten => tr!("cell-forgotten"),
        Cell::Waiting => tr!("cell-waiting"),
        Cell::Won { node, trigger } => match (other_cell, trigger) {
            (Cell::Won { trigger: other_trigger, .. }, _) if other_trigger == trigger => language().who(node),
            (_, Trigger::Timer) => tr!("cell-by-timer", node = language().who(node)),
            (_, Trigger::Forced) => tr!("cell-forced", node = language().who(node)),
            (_, Trigger::Transfer) => tr!("cell-by-transfer", node = language().who(node)),
        },
        Cell::Kept(node) => tr!("cell-kept", node = language().who(node)),
        Cell::Vacated(node) => tr!("cell-vacated", node = language().who(node)),
        Cell::Committed { count } => tr!("cell-committed", count = count),
        Cell::Doomed => tr!("cell-doomed"),
        Cell::Lost => tr!("cell-lost"),
        Cell::Refused => tr!("cell-refused"),
        Cell::Answered { key, value } => read_result(key, value).into(),
        Cell::Violated(property) => tr!("cell-violated", property = phrases.property(property).0),
    }
}

/// `None` while neither run has a result.
pub fn result_table(runs: [&Session; 2], names: [String; 2], rows: &[Row]) -> Option<ResultTable> {
    let last_index = rows.len().checked_sub(1)?;
    let word = |(index, row): (usize, &Row)| {
        let [first, second] = row.cells;
        let text_in = |session, cell, other| wording::plain(session, &cell_text(session, row.subject, cell, other));
        let is_alarming = row.cells.iter().any(|cell| matches!(cell, Cell::Doomed | Cell::Lost | Cell::Violated(_)));
        ResultRow {
            subject: wording::plain(runs[0], &subject_name(runs[0], row.subject)),
            cells: [text_in(runs[0], first, second), text_in(runs[1], second, first)],
            differs: row.differs(),
            is_folded: rows.len() > ROWS_MAX && !(row.differs() || is_alarming || index == last_index),
        }
    };
    Some(ResultTable { names, rows: rows.iter().enumerate().map(word).collect() })
}

/// Says who leads in the second run of a row, as a clause.
fn leader_clause([original, repeated]: [Cell; 2]) -> Sentence {
    let name = |node| language().who(node);
    match (original, repeated) {
        (Cell::Won { node: other, .. }, Cell::Won { node, .. }) if node != other => {
            tr!("repeat-elected-instead", node = name(node), other = name(other))
        }
        (Cell::Won { .. }, Cell::Won { node, trigger: Trigger::Timer }) => {
            tr!("repeat-elected-by-timer", node = name(node))
        }
        (_, Cell::Won { node, .. }) => tr!("repeat-elected", node = name(node)),
        (_, Cell::Vacated(node)) => tr!("repeat-steps-down", node = name(node)),
        (Cell::Won { node: other, .. }, Cell::Kept(leader)) if leader != other => {
            tr!("repeat-keeps-leading", node = name(leader), other = name(other))
        }
        (Cell::Won { .. }, Cell::Kept(leader)) => tr!("repeat-needs-no-election", node = name(leader)),
        (Cell::Won { node, .. }, _) => tr!("repeat-not-elected", node = name(node)),
        (Cell::Vacated(node), _) => tr!("repeat-does-not-step-down", node = name(node)),
        _ => Sentence::default(),
    }
}

/// Says what has become of a row's subject in the second run, as a clause.
pub fn repeated_result(repeated: &Session, row: Row) -> Sentence {
    let [original_cell, cell] = row.cells;
    let request = match row.subject {
        Subject::Leader(_) => return leader_clause(row.cells),
        Subject::Violation => {
            return match cell {
                Cell::Violated(property) => {
                    tr!("repeat-violation", property = wording::phrases(repeated).property(property).0)
                }
                _ => tr!("repeat-no-violation"),
            };
        }
        Subject::Write { key, value } => language().write(key, value).into(),
        Subject::Read(_) => tr!("repeat-the-read"),
        Subject::Membership { change, nodes } => {
            tr!("repeat-the-change", change = change_name(repeated, change, nodes))
        }
    };
    match cell {
        Cell::Committed { count: 1 } if matches!(original_cell, Cell::Committed { .. }) => {
            tr!("repeat-committed-once", request = request)
        }
        Cell::Committed { count } => tr!("repeat-committed", request = request, count = count),
        Cell::Answered { key, value } => tr!("repeat-read-returns", result = read_result(key, value)),
        Cell::Doomed => tr!("repeat-doomed", request = request),
        Cell::Lost => tr!("repeat-lost", request = request),
        Cell::Refused | Cell::NotMade => tr!("repeat-not-accepted", request = request),
        _ => tr!("repeat-waiting", request = request),
    }
}
