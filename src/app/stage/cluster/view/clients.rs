//! A client that is drawn with its name and its receipts, which show the responses that it has received.

use crate::raft::ReplicaId;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReceiptState {
    /// The request has not been acknowledged.
    Open,
    Saved,
    /// The client was told something that is not true.
    Broken,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Receipt {
    pub lines: Vec<String>,
    pub state: ReceiptState,
}

/// The most lines that the receipts of one client have together.
pub const RECEIPT_LINES_MAX: usize = 3;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NamedClient {
    pub name: String,
    /// Oldest first.
    pub receipts: Vec<Receipt>,
    /// The node on whose side of a partition it is.
    pub neighbour: ReplicaId,
    /// Whether the text is about it.
    pub is_referenced: bool,
    pub is_selectable: bool,
}

impl NamedClient {
    pub fn description(&self) -> String {
        let receipts = self.receipts.iter().map(|receipt| receipt.lines.join(" "));
        [self.name.clone()].into_iter().chain(receipts).collect::<Vec<_>>().join(", ")
    }
}
