//! Builds the named clients that some lessons draw. Each has a [`Receipt`]: a label with its latest request, and the
//! response that it has received so far.

use super::clients::{NamedClient, Receipt, ReceiptState};
use crate::label;
use crate::raft::ReplicaId;
use crate::report::wording::language;
use crate::sim::{ClientOperation, ClientRequest, Outcome, Property, Sim, client_id};

fn receipt(request: &ClientRequest, sim: &Sim) -> Receipt {
    let request_text = match request.operation {
        ClientOperation::Set => language().write(request.key, request.value),
        ClientOperation::Add { .. } => label!("receipt-add", amount = request.value),
        ClientOperation::Read => label!("receipt-read"),
        ClientOperation::Register => label!("receipt-register"),
    };
    let has_stale_read = sim.violations().iter().any(|violation| violation.property == Property::LinearizableReads);
    let value_read = if request.operation == ClientOperation::Read { request.result } else { None };
    // A single client is drawn inside the ring, where there is space for one short line.
    let is_only_client = sim.clients().len() == 1;
    let (response_text, state) = match (request.outcome, value_read) {
        (Outcome::Acknowledged { .. }, Some(value)) if has_stale_read => {
            (label!("receipt-stale", value = language().write(request.key, value)), ReceiptState::Broken)
        }
        (Outcome::Acknowledged { .. }, Some(value)) => (language().write(request.key, value), ReceiptState::Saved),
        (Outcome::Acknowledged { .. }, None) => (label!("client-committed"), ReceiptState::Saved),
        (Outcome::Waits | Outcome::Asked, _) if is_only_client => {
            (label!("client-caption-waiting"), ReceiptState::Pending)
        }
        (Outcome::Waits | Outcome::Asked, _) => (label!("client-no-response-yet"), ReceiptState::Pending),
        (Outcome::Refused, _) => (label!("client-rejected"), ReceiptState::Pending),
        (Outcome::Unknown, _) => (label!("client-unknown"), ReceiptState::Pending),
    };
    let lines = if is_only_client {
        vec![label!("receipt-line", asked = request_text, answer = response_text)]
    } else {
        vec![request_text, response_text]
    };
    Receipt { lines, state }
}

/// All clients of the simulation. `referenced_client` is the one that the lesson's text is about, counted from 0.
pub fn named_clients(sim: &Sim, referenced_client: Option<u8>) -> Vec<NamedClient> {
    // A single client is drawn inside the ring, where its arrow would cross the receipt. The arrow already shows that
    // it is waiting.
    let has_arrow =
        sim.clients().len() == 1 && sim.flights().any(|(key, _)| [key.from, key.to].contains(&client_id(0)));
    let is_shown = |receipt: &Receipt| !has_arrow || receipt.state != ReceiptState::Pending;
    let clients = sim.clients().iter().zip(0..).map(|(client, client_index)| NamedClient {
        name: if sim.clients().len() == 1 {
            label!("page-client")
        } else {
            label!("receipt-client", number = client_index + 1)
        },
        receipts: Vec::from_iter(client.requests().next_back().map(|request| receipt(request, sim)).filter(is_shown)),
        // The client is drawn on the same side of a partition as this node.
        neighbour: sim.ids().find(|&id| !sim.groups().are_apart(id, client_id(client_index))).unwrap_or(ReplicaId(0)),
        is_referenced: referenced_client == Some(client_index),
        is_selectable: false,
    });
    clients.collect()
}
