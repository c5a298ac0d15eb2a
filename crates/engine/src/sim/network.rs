//! The simulated network: a one-way *link* for each sender and receiver, and the messages in flight on those links.
//!
//! Each message gets a sequence number on its link, counted from 1. Its latency, and whether it is lost, duplicated or
//! reordered, are chosen at random when it is sent. Unless it is reordered, it is delivered in FIFO order, as on a TCP
//! connection.
//!
//! The user can interfere in these ways:
//!
//! - *Cutting* a link or partitioning the network drops the messages sent from then on. Messages already in flight
//!   still arrive.
//! - *Holding* a message stops it in the network until the user releases it. Later messages overtake it.
//! - *Pausing* a replica makes its incoming messages wait. They are delivered in order when it resumes.
//!
//! Each client has links to and from every replica, which are created when the client is added. All times are on the
//! simulation's global clock.

use super::clients::{CLIENTS_MAX, FIRST_CLIENT, NetworkMessage, client_id, client_number};
use super::command::{FlightName, Groups};
use super::random::{PPM, Stream, scale};
use super::settings::LinkConditions;
use crate::executor::{Handle, NEVER, OrderedQueue};
use crate::raft::{Encoder, ReplicaId, ReplicaSet};

/// The limit on in-flight messages, which only extreme link settings reach. Further messages are lost.
pub const FLIGHTS_MAX: usize = 5_000;

/// Identifies an in-flight message, and determines the order of delivery. Keys are compared field by field.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct DeliveryKey {
    /// The arrival time, in global microseconds; [`NEVER`] while the message is held or its receiver is paused.
    pub at_us: u64,
    pub to: ReplicaId,
    pub from: ReplicaId,
    /// The sequence number on the link.
    pub number: u32,
    /// Whether it is the second delivery of a duplicated message.
    pub is_copy: bool,
}

impl DeliveryKey {
    /// A numeric sort key with the same order as `Ord`.
    fn sort_key(&self) -> [u64; 3] {
        let link = u64::from(self.to.0) << 8 | u64::from(self.from.0);
        [self.at_us, link, u64::from(self.number) << 1 | u64::from(self.is_copy)]
    }
}

/// A message that has been sent and has not arrived yet.
#[derive(Clone, Debug)]
pub struct Flight {
    pub message: NetworkMessage,
    /// When it was sent, in global microseconds.
    pub sent_us: u64,
    /// Set while the user [holds](super::Command::SetHeld) the message: (the global time at which the hold began, the
    /// remaining latency), both in microseconds.
    pub held: Option<(u64, u64)>,
    /// Set while the receiver is paused: the message's regular arrival time, in global microseconds. During the pause,
    /// the time in the message's [`DeliveryKey`] is [`NEVER`]. It is restored from this field when the receiver
    /// resumes.
    pub paused_arrival_us: Option<u64>,
}

/// What the network did with a message when it was sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SendOutcome {
    /// The message is in flight.
    InFlight,
    /// The message was duplicated, and both copies are in flight.
    Duplicated,
    /// The message was dropped at random, or because too many are in flight.
    Lost,
    /// The message was dropped because the link is cut or crosses a partition.
    Cut,
}

#[derive(Clone, Debug)]
struct Link {
    /// The number of messages sent on this link, which is also the latest sequence number.
    sent: u32,
    /// The arrival time of the last message that was not reordered. To keep FIFO order, the next one arrives no
    /// earlier.
    in_order_us: u64,
    random: Stream,
    is_cut: bool,
    conditions: LinkConditions,
}

impl Link {
    fn new(seed: u64, from: ReplicaId, to: ReplicaId, conditions: LinkConditions) -> Self {
        Self { sent: 0, in_order_us: 0, random: Stream::of_link(seed, from, to), is_cut: false, conditions }
    }
}

/// All links of a cluster.
#[derive(Clone, Debug)]
pub struct Network {
    replicas: u8,
    seed: u64,
    /// First the links between replicas, ordered by sender and then by receiver. Then, for each client, its links to
    /// all replicas, followed by its links from them.
    links: Vec<Link>,
    flights: OrderedQueue<DeliveryKey, Flight>,
    groups: Groups,
    paused: ReplicaSet,
}

/// The result of [`Network::send`].
#[derive(Clone, Copy, Debug)]
pub struct Sent {
    /// The sequence number on the link.
    pub number: u32,
    /// When the message arrives, or would have arrived if it had not been dropped, in global microseconds.
    pub at_us: u64,
    pub outcome: SendOutcome,
}

impl Network {
    /// Creates a link with the same conditions from each replica to each replica, including itself.
    #[must_use]
    #[inline]
    pub fn new(replicas: u8, seed: u64, conditions: LinkConditions) -> Self {
        let ids = 0..replicas;
        let links = ids
            .clone()
            .flat_map(|from| ids.clone().map(move |to| (ReplicaId(from), ReplicaId(to))))
            .map(|(from, to)| Link::new(seed, from, to, conditions))
            .collect();
        let (flights, groups, paused) = (OrderedQueue::default(), Groups::default(), ReplicaSet::default());
        Self { replicas, seed, links, flights, groups, paused }
    }

    /// Creates the links of a new client. Clients must be added in the order of their ids.
    pub fn add_client(&mut self, client: ReplicaId, conditions: LinkConditions) {
        let ids = || (0..self.replicas).map(ReplicaId);
        let to = ids().map(|id| Link::new(self.seed, client, id, conditions));
        let from = ids().map(|id| Link::new(self.seed, id, client, conditions));
        let all: Vec<Link> = to.chain(from).collect();
        self.links.extend(all);
    }

    /// The index of a link in `links`.
    #[inline]
    fn index(&self, from: ReplicaId, to: ReplicaId) -> usize {
        let replicas = usize::from(self.replicas);
        if from.0 < FIRST_CLIENT && to.0 < FIRST_CLIENT {
            return from.index() * replicas + to.index();
        }
        let (client, index_in_client) = match client_number(from) {
            Some(client) => (client, to.index()),
            None => (client_number(to).unwrap_or_default(), replicas + from.index()),
        };
        replicas * replicas + usize::from(client) * 2 * replicas + index_in_client
    }

    /// Puts a message in flight. If its receiver is paused, it is not delivered until the receiver resumes.
    #[inline]
    fn enqueue(&mut self, key: DeliveryKey, flight: Flight) {
        let must_wait = self.paused.contains(key.to) && flight.held.is_none();
        if must_wait {
            let door_us = Some(flight.paused_arrival_us.unwrap_or(key.at_us));
            self.flights.push(DeliveryKey { at_us: NEVER, ..key }, Flight { paused_arrival_us: door_us, ..flight });
        } else {
            self.flights.push(key, flight);
        }
    }

    /// Sends a message at `now_us`: numbers it, and decides at random when and whether it arrives.
    #[inline]
    pub fn send(&mut self, from: ReplicaId, to: ReplicaId, message: NetworkMessage, now_us: u64) -> Sent {
        let index = self.index(from, to);
        let crosses_partition = self.groups.are_apart(from, to);
        let link = &mut self.links[index];
        link.sent += 1;
        let number = link.sent;
        // Draw all six numbers even if some are unused, so that changing a link's conditions does not shift the numbers
        // that its later messages get.
        let [latency, loss, duplicate, reorder, copy_latency, reorder_delay] =
            std::array::from_fn(|_| link.random.draw());
        let conditions = link.conditions;
        let range_len = (conditions.latency_max_us - conditions.latency_min_us).saturating_add(1);
        let latency_us = |draw| u64::from(conditions.latency_min_us) + u64::from(scale(draw, range_len));
        let mut at_us = now_us + latency_us(latency);
        if scale(reorder, PPM) < conditions.reorder_ppm {
            // Reordered: later messages do not wait for it, and it is delayed by up to the maximum latency.
            at_us += u64::from(scale(reorder_delay, conditions.latency_max_us.saturating_add(1)));
        } else {
            at_us = at_us.max(link.in_order_us);
            link.in_order_us = at_us;
        }
        let is_full = self.flights.len() >= FLIGHTS_MAX;
        let outcome = if link.is_cut || crosses_partition {
            SendOutcome::Cut
        } else if is_full || scale(loss, PPM) < conditions.loss_ppm {
            SendOutcome::Lost
        } else if scale(duplicate, PPM) < conditions.duplicate_ppm {
            SendOutcome::Duplicated
        } else {
            SendOutcome::InFlight
        };
        if outcome == SendOutcome::Duplicated {
            let key = DeliveryKey { at_us: at_us + latency_us(copy_latency), to, from, number, is_copy: true };
            self.enqueue(
                key,
                Flight { message: message.clone(), sent_us: now_us, held: None, paused_arrival_us: None },
            );
        }
        if matches!(outcome, SendOutcome::InFlight | SendOutcome::Duplicated) {
            let key = DeliveryKey { at_us, to, from, number, is_copy: false };
            self.enqueue(key, Flight { message, sent_us: now_us, held: None, paused_arrival_us: None });
        }
        Sent { number, at_us, outcome }
    }

    /// The next delivery, excluding messages that are held or whose receiver is paused.
    #[must_use]
    #[inline]
    pub fn first(&self) -> Option<DeliveryKey> {
        self.flights.first_key().filter(|key| key.at_us != NEVER)
    }

    /// Removes the message that arrives first. Call it only if [`first`](Self::first) has found one, because otherwise
    /// it removes a message that is held or waits for a paused receiver.
    #[inline]
    pub fn pop(&mut self) -> Option<(DeliveryKey, Flight)> {
        self.flights.pop()
    }

    /// All in-flight messages, in no particular order.
    #[inline]
    pub fn flights(&self) -> impl Iterator<Item = (DeliveryKey, &Flight)> {
        self.flights.iter().map(|(_, key, flight)| (key, flight))
    }

    #[inline]
    fn find(&self, from: ReplicaId, to: ReplicaId, number: u32, is_copy: bool) -> Option<Handle> {
        self.flights
            .iter()
            .find(|(_, key, _)| (key.from, key.to, key.number, key.is_copy) == (from, to, number, is_copy))
            .map(|(handle, ..)| handle)
    }

    /// Removes an in-flight message.
    #[inline]
    pub fn take(
        &mut self,
        from: ReplicaId,
        to: ReplicaId,
        number: u32,
        is_copy: bool,
    ) -> Option<(DeliveryKey, Flight)> {
        let handle = self.find(from, to, number, is_copy)?;
        self.flights.remove(handle)
    }

    /// Duplicates an in-flight message; the copy arrives `after_us` later. Returns false if the message is not in
    /// flight or already has a copy.
    #[inline]
    pub fn duplicate(&mut self, from: ReplicaId, to: ReplicaId, number: u32, after_us: u64) -> bool {
        let Some((key, flight)) = self
            .find(from, to, number, false)
            .and_then(|handle| self.flights.get(handle))
            .map(|(key, flight)| (key, flight.clone()))
        else {
            return false;
        };
        if self.find(from, to, number, true).is_some() {
            return false;
        }
        let flight = Flight { paused_arrival_us: flight.paused_arrival_us.map(|at_us| at_us + after_us), ..flight };
        self.enqueue(DeliveryKey { at_us: key.at_us.saturating_add(after_us), is_copy: true, ..key }, flight);
        true
    }

    /// Holds a message, or releases a held one with its remaining latency. Returns false if the message is not in
    /// flight or is already in the requested state.
    #[inline]
    pub fn set_held(&mut self, key: FlightName, is_held: bool, now_us: u64) -> bool {
        let (from, to, number, is_copy) = key;
        if !self.can_set_held(key, is_held) {
            return false;
        }
        let Some((key, flight)) = self.take(from, to, number, is_copy) else {
            return false;
        };
        // Holding saves the remaining latency, and releasing adds it to the present time.
        let (at_us, held) = match flight.held {
            None => (NEVER, Some((now_us, flight.paused_arrival_us.unwrap_or(key.at_us).saturating_sub(now_us)))),
            Some((_, remaining_us)) => (now_us + remaining_us, None),
        };
        self.enqueue(DeliveryKey { at_us, ..key }, Flight { held, paused_arrival_us: None, ..flight });
        true
    }

    /// Delays a message. Returns false if it is not in flight.
    pub fn delay(&mut self, (from, to, number, is_copy): FlightName, by_us: u64) -> bool {
        let Some((key, mut flight)) = self.take(from, to, number, is_copy) else {
            return false;
        };
        let mut at_us = key.at_us;
        // If the message is held or its receiver is paused, the time in its key is `NEVER`. The delay is then added to
        // the remaining latency or the arrival time that is saved in the `Flight`.
        match (&mut flight.held, &mut flight.paused_arrival_us) {
            (Some((_, remaining_us)), _) => *remaining_us += by_us,
            (None, Some(door_us)) => *door_us += by_us,
            (None, None) => at_us += by_us,
        }
        self.flights.push(DeliveryKey { at_us, ..key }, flight);
        true
    }

    /// Swaps the arrival times of two messages. Returns false unless they are distinct and both have an arrival time.
    pub fn swap(&mut self, one: FlightName, other: FlightName) -> bool {
        let has_arrival_time = |name: FlightName| self.arrives_us(name).is_some();
        if !has_arrival_time(one) || !has_arrival_time(other) || one == other {
            return false;
        }
        let mut take = |name: FlightName| self.take(name.0, name.1, name.2, name.3);
        let (Some((one_key, one)), Some((other_key, other))) = (take(one), take(other)) else {
            return false;
        };
        self.enqueue(DeliveryKey { at_us: other_key.at_us, ..one_key }, one);
        self.enqueue(DeliveryKey { at_us: one_key.at_us, ..other_key }, other);
        true
    }

    /// A message's arrival time; `None` if it is not in flight, is held or is addressed to a paused replica.
    #[must_use]
    pub fn arrives_us(&self, (from, to, number, is_copy): FlightName) -> Option<u64> {
        let (key, flight) = self.find(from, to, number, is_copy).and_then(|handle| self.flights.get(handle))?;
        (flight.held.is_none() && flight.paused_arrival_us.is_none()).then_some(key.at_us)
    }

    /// Suspends or resumes delivery to a replica, including that of the messages already in flight.
    pub fn set_paused(&mut self, id: ReplicaId, is_paused: bool) {
        if is_paused {
            self.paused.insert(id);
        } else {
            self.paused.remove(id);
        }
        let affected: Vec<FlightName> = self
            .flights()
            .filter(|(key, flight)| key.to == id && flight.held.is_none())
            .map(|(key, _)| (key.from, key.to, key.number, key.is_copy))
            .collect();
        // Give each message its regular arrival time. If the receiver is now paused, `enqueue` makes it wait again.
        for (from, to, number, is_copy) in affected {
            if let Some((key, flight)) = self.take(from, to, number, is_copy) {
                let at_us = flight.paused_arrival_us.unwrap_or(key.at_us);
                self.enqueue(DeliveryKey { at_us, ..key }, Flight { paused_arrival_us: None, ..flight });
            }
        }
    }

    /// Switches every link to a new random seed, and chooses a new arrival time for each message in flight.
    ///
    /// The new time gives the message a latency within the link's minimum and maximum, is not in the past, and keeps
    /// the order of the link's messages. A message keeps its arrival time if its current latency is outside the link's
    /// range, for example because it is held, waits for a paused receiver or has been delayed.
    pub(super) fn reseed(&mut self, seed: u64, now_us: u64) {
        self.seed = seed;
        let clients = (0..CLIENTS_MAX).map(client_id);
        let endpoints: Vec<ReplicaId> = (0..self.replicas).map(ReplicaId).chain(clients).collect();
        for (from, to) in endpoints.iter().flat_map(|&from| endpoints.iter().map(move |&to| (from, to))) {
            if self.has_link(from, to) {
                let index = self.index(from, to);
                let link = &mut self.links[index];
                (link.random, link.in_order_us) = (Stream::of_link(seed, from, to), 0);
            }
        }
        let mut flights: Vec<_> = self.flights().map(|(key, flight)| (key, flight.sent_us)).collect();
        flights.sort_by_key(|(key, _)| key.sort_key());
        for (key, sent_us) in flights {
            let index = self.index(key.from, key.to);
            let link = &mut self.links[index];
            let earliest_us = (sent_us + u64::from(link.conditions.latency_min_us)).max(now_us);
            let latest_us = sent_us + u64::from(link.conditions.latency_max_us);
            if !(earliest_us..=latest_us).contains(&key.at_us) {
                continue;
            }
            let range_len = u32::try_from(latest_us - earliest_us + 1).unwrap_or(u32::MAX);
            let at_us = (earliest_us + u64::from(scale(link.random.draw(), range_len))).max(link.in_order_us);
            link.in_order_us = at_us;
            if let Some((key, flight)) = self.take(key.from, key.to, key.number, key.is_copy) {
                self.enqueue(DeliveryKey { at_us, ..key }, flight);
            }
        }
    }

    /// The replicas to which delivery is suspended.
    #[must_use]
    #[inline]
    pub const fn paused(&self) -> ReplicaSet {
        self.paused
    }

    /// Partitions the network into groups that cannot reach each other.
    pub const fn set_groups(&mut self, groups: Groups) {
        self.groups = groups;
    }

    #[must_use]
    pub const fn groups(&self) -> &Groups {
        &self.groups
    }

    /// Removes the partition and restores every cut link.
    pub fn heal(&mut self) {
        self.groups = Groups::default();
        for link in &mut self.links {
            link.is_cut = false;
        }
    }

    /// Whether the network is fully connected: there is no partition and no cut link.
    #[must_use]
    pub fn is_whole(&self) -> bool {
        self.groups == Groups::default() && self.links.iter().all(|link| !link.is_cut)
    }

    /// Whether [`set_held`](Self::set_held) would succeed: the message is in flight and is not yet in the requested
    /// state.
    #[must_use]
    #[inline]
    pub fn can_set_held(&self, (from, to, number, is_copy): FlightName, is_held: bool) -> bool {
        let flight = self.find(from, to, number, is_copy).and_then(|handle| self.flights.get(handle));
        flight.is_some_and(|(_, flight)| flight.held.is_some() != is_held)
    }

    /// Cuts or restores a link.
    #[inline]
    pub fn set_cut(&mut self, from: ReplicaId, to: ReplicaId, is_cut: bool) {
        let index = self.index(from, to);
        self.links[index].is_cut = is_cut;
    }

    /// The random number generator that decides the latency and faults of a link's next messages.
    #[must_use]
    #[inline]
    pub fn random(&self, from: ReplicaId, to: ReplicaId) -> &Stream {
        &self.links[self.index(from, to)].random
    }

    /// Whether messages on a link are dropped because it is cut or crosses a partition.
    #[must_use]
    #[inline]
    pub fn is_blocked(&self, from: ReplicaId, to: ReplicaId) -> bool {
        self.is_cut(from, to) || self.groups.are_apart(from, to)
    }

    /// Whether the link is cut individually, regardless of any partition.
    #[must_use]
    #[inline]
    pub fn is_cut(&self, from: ReplicaId, to: ReplicaId) -> bool {
        self.links[self.index(from, to)].is_cut
    }

    /// Sets a link's conditions, for messages sent from now on.
    #[inline]
    pub fn set_conditions(&mut self, from: ReplicaId, to: ReplicaId, conditions: LinkConditions) {
        let index = self.index(from, to);
        self.links[index].conditions = conditions;
    }

    /// Sets every link's conditions, for messages sent from now on.
    pub fn set_all_conditions(&mut self, conditions: LinkConditions) {
        for link in &mut self.links {
            link.conditions = conditions;
        }
    }

    /// Whether the link exists. Links connect two nodes, or a node and a client that has been added.
    #[must_use]
    pub fn has_link(&self, from: ReplicaId, to: ReplicaId) -> bool {
        let is_node = |id: ReplicaId| id.0 < self.replicas;
        let is_endpoint = |id: ReplicaId| is_node(id) || client_number(id).is_some();
        is_endpoint(from)
            && is_endpoint(to)
            && (is_node(from) || is_node(to))
            && self.index(from, to) < self.links.len()
    }

    #[must_use]
    #[inline]
    pub fn conditions(&self, from: ReplicaId, to: ReplicaId) -> LinkConditions {
        self.links[self.index(from, to)].conditions
    }

    /// Encodes all state that affects later steps, for the [state digest](super::Digests::state).
    #[inline]
    pub fn encode(&self, out: &mut Encoder) {
        for link in &self.links {
            out.u32(link.sent);
            out.u64(link.in_order_us);
            out.u64(link.random.drawn());
            out.bool(link.is_cut);
            let conditions = link.conditions;
            for value in [
                conditions.latency_min_us,
                conditions.latency_max_us,
                conditions.loss_ppm,
                conditions.duplicate_ppm,
                conditions.reorder_ppm,
            ] {
                out.u32(value);
            }
        }
        self.groups.encode(out);
        out.u32(self.paused.0);
        let mut flights: Vec<_> = self.flights().collect();
        flights.sort_by_key(|(key, _)| key.sort_key());
        for (key, flight) in flights {
            out.u64(key.at_us);
            out.u8(key.to.0);
            out.u8(key.from.0);
            out.u32(key.number);
            out.bool(key.is_copy);
            out.u64(flight.sent_us);
            if let Some((at_us, remaining_us)) = flight.held {
                out.u64(at_us);
                out.u64(remaining_us);
            }
            out.option(flight.paused_arrival_us);
            flight.message.encode(out);
        }
    }
}
