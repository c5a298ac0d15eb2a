//! The clients that some lessons draw by name, each with labels that show what the cluster has told it.

use super::lines::line_width;
use crate::raft::ReplicaId;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReceiptState {
    /// The request has not been acknowledged.
    Pending,
    /// The request has been acknowledged.
    Saved,
    /// The client was told something that is not true.
    Broken,
}

/// A label at a client, with one of its requests and the response so far.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Receipt {
    pub lines: Vec<String>,
    pub state: ReceiptState,
}

impl Receipt {
    /// The width of its frame, in units of the font size.
    pub fn width(&self) -> f64 {
        self.lines.iter().map(|line| line_width(line)).fold(0.0, f64::max) + 1.0
    }
}

/// The most lines that the receipts of one client have together.
pub const RECEIPT_LINES_MAX: usize = 3;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NamedClient {
    pub name: String,
    /// Oldest first.
    pub receipts: Vec<Receipt>,
    /// During a partition, the client is on the same side as this node.
    pub neighbour: ReplicaId,
    /// Whether the lesson's current sentence is about it.
    pub is_referenced: bool,
    pub is_selectable: bool,
}

impl NamedClient {
    /// The name and the receipts, for a screen reader.
    pub fn description(&self) -> String {
        let receipts = self.receipts.iter().map(|receipt| receipt.lines.join(" "));
        [self.name.clone()].into_iter().chain(receipts).collect::<Vec<_>>().join(", ")
    }
}
