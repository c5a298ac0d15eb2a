//! The methods of the JavaScript class [`Simulation`] that read the cluster's state as plain data, or that act on many
//! messages or links at once.
//!
//! JavaScript counts nodes from 1, and log entries from `first_index`: 1 in Raft and 0 in KRaft. Text comes from
//! [`STABLE`], the English wording whose field and message names never change.

use super::shapes::{Asking, Client, Ends, Entry, Heard, Message, Node, NodeDisk, Peer, State, Work};
use super::{LIST_MAX, Simulation, StateValue, Whole, act_error, error, from_js, replica_id, to_js};
use crate::moves::round::Waves;
use crate::raft::{Log, PeerView, Probe, Replica, ReplicaId};
use crate::report::{fields, wording};
use crate::scenario::{Code, v1, v1::Big};
use crate::session::{ActError, Session};
use crate::sim::{self, ClientRequest, Command, DeliveryKey, EventName, Flight, Outcome, Sim, client_id};
use crate::text::STABLE;
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// `Entry[]`
    #[wasm_bindgen(typescript_type = "Entry[]")]
    pub type EntriesValue;
    /// `Heard`: a hypothetical request for `wouldAnswer`.
    #[wasm_bindgen(typescript_type = "Heard")]
    pub type HeardValue;
    /// `Message[]`
    #[wasm_bindgen(typescript_type = "Message[]")]
    pub type MessagesValue;
    /// `Ends`: selects messages by sender and receiver.
    #[wasm_bindgen(typescript_type = "Ends")]
    pub type EndsValue;
    /// `[number, number][]`
    #[wasm_bindgen(typescript_type = "[number, number][]")]
    pub type LinksValue;
}

/// Run-length encodes a log as pairs of an epoch and a number of entries.
fn run_length_encode(log: &Log) -> Vec<(u32, u32)> {
    let mut runs: Vec<(u32, u32)> = Vec::new();
    for entry in (log.start().end_offset..).map_while(|offset| log.get(offset)) {
        match runs.last_mut() {
            Some((epoch, count)) if *epoch == entry.epoch => *count += 1,
            _ => runs.push((entry.epoch, 1)),
        }
    }
    runs
}

/// Converts a leader's replication state for a node. The leader has no next index for itself.
fn convert_peer(peer_view: &PeerView, leader: ReplicaId, first_index: u64) -> Peer {
    Peer {
        node: peer_view.id.0 + 1,
        is_voter: peer_view.is_voter,
        matched: peer_view.matched.map(Big),
        next: peer_view.next.filter(|_| peer_view.id != leader).map(|next| Big(next + first_index)),
        heard_us: peer_view.heard_us.map(Big),
    }
}

fn convert_request(request: &ClientRequest, first_index: u64) -> Asking {
    let (outcome, offset) = match request.outcome {
        Outcome::Waits => ("waits", None),
        Outcome::Asked => ("asked", None),
        Outcome::Acknowledged { offset } => ("committed", Some(Big(offset + first_index))),
        Outcome::Refused => ("refused", None),
        Outcome::Unknown => ("unknown", None),
    };
    Asking {
        number: request.number,
        text: STABLE.write(request.key, request.value),
        attempts: request.attempts,
        outcome,
        offset,
    }
}

/// An exchange of messages that takes more waves than this counts as endless.
const SETTLE_WAVES_MAX: u32 = 4_000;

/// Delivers one wave after another until no message is left or, with `ends_in_routine`, until a round of the sandbox
/// would end for having only routine ones.
fn deliver_waves(session: &mut Session, ends_in_routine: bool) -> Result<u32, JsValue> {
    let too_much = || error(Code::TooMuch.name(), "", "the network does not become idle");
    let (mut waves, mut delivered_count) = (Waves::new(session.sim()), 0);
    for _ in 0..SETTLE_WAVES_MAX {
        match deliver(session, &Ends::default())? {
            0 => return Ok(delivered_count),
            count => delivered_count += count,
        }
        if ends_in_routine {
            if waves.ends_in_routine(session.sim()) {
                return Ok(delivered_count);
            }
            waves = waves.after_wave(session.sim()).ok_or_else(too_much)?;
        }
    }
    Err(too_much())
}

/// Delivers the messages in flight between `ends`, and returns their number.
fn deliver(session: &mut Session, ends: &Ends) -> Result<u32, JsValue> {
    let matches_node = |node_filter: Option<u8>, id: ReplicaId| {
        node_filter.is_none_or(|node_filter| node_filter == v1::display_number(id))
    };
    let keys = session
        .sim()
        .flights()
        .map(|(key, _)| key)
        .filter(|key| matches_node(ends.from, key.from) && matches_node(ends.to, key.to));
    let deliveries: Vec<EventName> =
        keys.map(|key| EventName::from((key.from, key.to, key.number, key.is_copy))).collect();
    let mut delivered_count = 0;
    for event in deliveries {
        match session.act_without_undo(Command::RunNow { event }) {
            Ok(()) => delivered_count += 1,
            // The receiver is paused.
            Err(ActError::Command(_)) => {}
            Err(error) => return Err(act_error(session, &error)),
        }
    }
    Ok(delivered_count)
}

#[wasm_bindgen]
impl Simulation {
    fn node(&self, id: ReplicaId) -> Option<Node> {
        let (sim, terminology) = (self.session.sim(), wording::words(&self.session));
        let (status, replica) = (sim.status(id)?, sim.replica(id));
        let log = sim.log(id).or_else(|| sim.disk_log(id))?;
        // A node's listener is its state machine, a key-value map.
        let key_values = replica.into_iter().flat_map(|replica| replica.listener().map());
        let peers = replica.and_then(Replica::peers).unwrap_or_default();
        let field_rows = fields::replica_in(STABLE, &self.session, sim, id);
        Some(Node {
            node: id.0 + 1,
            name: wording::plain(&self.session, &STABLE.who(id).capital()),
            is_up: replica.is_some(),
            is_paused: sim.is_paused(id),
            role: replica.map(|_| status.role),
            epoch: status.epoch,
            leader: status.leader.map(|id| id.0 + 1),
            voted: status.voted.map(|id| id.0 + 1),
            log: run_length_encode(log),
            log_start: Big(terminology.number(log.start().end_offset)),
            state_machine: key_values.map(|&(key, value)| (key.to_string(), Big(value))).collect(),
            committed: status.committed.map(Big),
            peers: peers.iter().map(|view| convert_peer(view, id, terminology.first)).collect(),
            fields: field_rows.into_iter().map(|row| (row.name, row.value)).collect(),
            disk: self.disk(id),
        })
    }

    fn disk(&self, id: ReplicaId) -> NodeDisk {
        let (sim, terminology) = (self.session.sim(), wording::words(&self.session));
        let node_work = sim.node_work(id, self.session.playhead_us());
        let convert_work =
            |sim::Work { kind, start_us, end_us, .. }| Work { kind, start_us: Big(start_us), end_us: Big(end_us) };
        NodeDisk {
            settings: v1::disk_out(node_work.disk),
            stalled_until_us: node_work.stalled_until_us.map(Big),
            busy: node_work.busy.map(convert_work),
            background_sync: node_work.background_sync.map(convert_work),
            queued: node_work.ready.len() + node_work.inbox,
            withheld: node_work.withheld,
            first_unsynced: node_work.first_unsynced.map(|offset| Big(terminology.number(offset))),
            backup_us: node_work.backup_us.map(Big),
            losses: sim.disk_losses().iter().filter(|loss| loss.replica == id).map(|loss| loss.cause).collect(),
        }
    }

    fn message(&self, sim: &Sim, (key, flight): (DeliveryKey, &Flight)) -> Message {
        let name = EventName::from((key.from, key.to, key.number, key.is_copy));
        let field_rows =
            fields::in_flight_in(STABLE, &self.session, sim, &name).map(|message| message.rows).unwrap_or_default();
        Message {
            name: name.to_string(),
            from: v1::display_number(key.from),
            to: v1::display_number(key.to),
            number: key.number,
            is_copy: key.is_copy,
            at_us: flight.held.is_none().then_some(Big(key.at_us)),
            text: STABLE.message_name(&flight.message.summary()),
            is_held: flight.held.is_some(),
            fields: field_rows.into_iter().map(|row| (row.name, row.value)).collect(),
        }
    }

    /// Returns the current state of the cluster.
    pub fn state(&self) -> Result<StateValue, JsValue> {
        let sim = self.session.sim();
        let first_index = wording::words(&self.session).first;
        let client = |(number, client): (u8, &sim::ClientState)| Client {
            client: v1::display_number(client_id(number)),
            requests: client.requests().map(|request| convert_request(request, first_index)).collect(),
        };
        to_js(&State {
            protocol: wording::words(&self.session).protocol,
            position: Big(self.session.position()),
            now_us: Big(self.session.playhead_us()),
            leader: self.session.leader().map(|(id, _)| id.0 + 1),
            nodes: sim.ids().filter_map(|id| self.node(id)).collect(),
            messages: sim.flights().map(|flight| self.message(sim, flight)).collect(),
            clients: (0..).zip(sim.clients()).map(client).collect(),
        })
    }

    /// Returns the messages that node `of` would send if it received a request that you make up. The simulation is
    /// unchanged.
    ///
    /// Throws a `RaftwerkError` if the request is invalid, if a node does not exist, or if the protocol has no such
    /// request.
    #[wasm_bindgen(js_name = wouldAnswer)]
    pub fn would_answer(&self, of: u32, message: HeardValue) -> Result<MessagesValue, JsValue> {
        let sim = self.session.sim();
        let to = replica_id("node", of, sim.replicas())?;
        let (from, probe) = match from_js("message", &message)? {
            Heard::Vote { from, term: epoch, last_term: last_epoch, last, pre_vote: is_pre_vote } => {
                (from, Probe::Vote { epoch, last_epoch, last: last.into(), is_pre_vote })
            }
            Heard::Append { from, term: epoch, prev_term: prev_epoch, prev, entries, commit } => {
                (from, Probe::Append { epoch, prev_epoch, prev: prev.into(), entries, commit: commit.into() })
            }
            Heard::Fetch { from, term: epoch, last_term: last_epoch, last } => {
                (from, Probe::Fetch { epoch, last_epoch, last: last.into() })
            }
        };
        let from = replica_id("message.from", from, sim.replicas())?;
        let message = self.session.base().protocol.message(to, &probe);
        let message =
            message.ok_or_else(|| error(Code::NoSuch.name(), "message", "the protocol has no such message"))?;
        let sim_after_delivery = sim.after_receiving(from, to, message);
        let is_new = |(key, _): &(DeliveryKey, &Flight)| key.from == to && !sim.flights().any(|(old, _)| old == *key);
        let responses =
            sim_after_delivery.flights().filter(is_new).map(|flight| self.message(&sim_after_delivery, flight));
        to_js(&responses.collect::<Vec<_>>())
    }

    /// Lists up to 10,000 entries of the log of node `of`, from the Raft index or KRaft offset `from` or, by default,
    /// from the start of the log.
    ///
    /// Throws a `RaftwerkError` if the node does not exist, or if `from` is not a non-negative integer.
    pub fn entries(&self, of: u32, from: Option<Whole>) -> Result<EntriesValue, JsValue> {
        let id = replica_id("of", of, self.session.sim().replicas())?;
        let first_index = wording::words(&self.session).first;
        let first_offset =
            from.map_or(Ok(0), |from| from_js::<super::shapes::Whole>("from", &from).map(|from| from.0))?;
        let first_offset = first_offset.saturating_sub(first_index);
        let log = self.session.sim().log(id).or_else(|| self.session.sim().disk_log(id));
        let entry = |offset: u64| {
            let entry = log?.get(offset)?;
            let text = wording::plain(&self.session, &STABLE.payload(entry.payload));
            Some(Entry { offset: Big(offset + first_index), epoch: entry.epoch, text })
        };
        let start_offset = log.map_or(0, |log| log.start().end_offset).max(first_offset);
        to_js(&(start_offset..).map_while(entry).take(LIST_MAX).collect::<Vec<_>>())
    }

    /// Delivers the messages that are now in flight, without advancing time. Give `from` or `to` to deliver only those
    /// of one sender or receiver. Returns the number delivered.
    ///
    /// Throws a `RaftwerkError` if `ends` is invalid, or if the run would exceed its maximum number of actions.
    #[wasm_bindgen(js_name = deliverAll)]
    pub fn deliver_all(&mut self, ends: Option<EndsValue>) -> Result<u32, JsValue> {
        let ends: Ends = ends.map_or_else(|| Ok(Ends::default()), |ends| from_js("ends", &ends))?;
        self.session.try_moves(|session| deliver(session, &ends))
    }

    /// Delivers messages, including the responses that they cause, until none is in flight. No time passes. KRaft nodes
    /// that find no leader never stop fetching, so the call then returns once only those routine messages are left.
    /// Returns the number delivered.
    ///
    /// Throws a `RaftwerkError` if the exchange of messages never ends for another reason.
    pub fn settle(&mut self) -> Result<u32, JsValue> {
        // Some routine exchanges do end after many waves, so the shorter rule is only the second choice.
        let result = self.session.try_moves(|session| deliver_waves(session, /* ends_in_routine */ false));
        result.or_else(|_| self.session.try_moves(|session| deliver_waves(session, /* ends_in_routine */ true)))
    }

    /// Opens the listed network links, each given as `[sender, receiver]`, and blocks all other links between nodes.
    ///
    /// Throws a `RaftwerkError` if the list is invalid, for example if it names a node that does not exist.
    #[wasm_bindgen(js_name = onlyLinks)]
    pub fn only_links(&mut self, links: LinksValue) -> Result<(), JsValue> {
        let links: Vec<(u32, u32)> = from_js("links", &links)?;
        let node_count = self.session.sim().replicas();
        let parse_node = |number| replica_id("links", number, node_count);
        let open_links = links
            .into_iter()
            .map(|(from, to)| Ok((parse_node(from)?, parse_node(to)?)))
            .collect::<Result<Vec<_>, JsValue>>()?;
        let ids: Vec<ReplicaId> = self.session.sim().ids().collect();
        let mut commands = Vec::new();
        for (from, to) in
            ids.iter().flat_map(|&from| ids.iter().map(move |&to| (from, to))).filter(|(from, to)| from != to)
        {
            let is_cut = !open_links.contains(&(from, to));
            if self.session.sim().is_cut(from, to) != is_cut {
                commands.push(Command::SetCut { from, to, is_cut });
            }
        }
        let result =
            self.session.try_moves(|session| commands.iter().try_for_each(|&command| session.act_in_place(command)));
        result.map_err(|problem| act_error(&self.session, &problem))
    }
}
