//! A KRaft follower's periodic check of its own entry in the voter set (KIP-853).
//!
//! The check runs after each *update period*, which lasts one fetch timeout. If the entry is wrong or missing, the
//! follower sends the leader a request:
//!
//! - A voter sends UpdateRaftVoter if its listed network address is outdated. If the voter set is still fixed in the
//!   configuration but can be upgraded, it sends UpdateRaftVoter to report its *directory id*, the id of its disk.
//! - A non-voter (*observer*) with *auto-join* enabled sends AddRaftVoter for itself. If the voter set lists its
//!   previous disk, it first sends RemoveRaftVoter for that disk.
//!
//! Kafka's follower sleeps until a message arrives or a timeout expires. The end of the period does not wake it, so its
//! check runs later, when something else does. A simulated follower is polled as soon as the period ends, and a check
//! at that poll would run earlier than Kafka's. That poll therefore only records that the period has ended. The check
//! runs at the next message or timeout that would wake Kafka's follower.
//!
//! [`Behaviour`] is the revision of the simulated rules. New runs use `V4`, and the code for lower revisions only
//! replays older runs.

use super::message::{Body, Change, ChangeKind, ErrorCode, ResponseHeader};
use super::note::Note;
use super::replica::{Cx, FETCH, KRaftReplica, UPDATE_VOTER};
use super::rulebook;
use super::settings::{Behaviour, Bootstrap, VoterSource};
use super::state::Role;
use super::voter_set::{SUPPORTED_VERSION, UpdatePeriod};
use crate::executor::{MICROS_PER_MILLI, NEVER};
use crate::raft::checks::applied;
use crate::raft::ids::{ReplicaId, ReplicaSet};
use crate::raft::timers::{Timer, TimerKind};

impl KRaftReplica {
    /// Starts the update period when the replica becomes a follower.
    pub(super) fn start_update_period(&mut self, cx: &mut Cx<'_>) {
        let Some(membership) = &mut self.membership else { return };
        if self.behaviour >= Behaviour::V4 {
            (membership.period, membership.updated_epoch) = (UpdatePeriod::Running, None);
        }
        applied!(rulebook::UPDATE_PERIOD);
        cx.arm(&mut self.timers, UPDATE_VOTER, cx.settings.fetch_timeout_us());
    }

    /// If the update period has ended, records that and disarms its timer. The follower's request may have to wait
    /// until the connection to the leader is ready. A timer that stayed expired during that wait would cause a busy
    /// loop of polls (KAFKA-17751).
    pub(super) fn expire_update_period(&mut self, cx: &mut Cx<'_>) {
        if self.timers.is_expired(UPDATE_VOTER, cx.now_us)
            && let Some(membership) = &mut self.membership
        {
            membership.period = UpdatePeriod::Expired;
            cx.disarm(&mut self.timers, UPDATE_VOTER);
        }
    }

    /// Lets the next state poll check this follower's entry in the voter set, if the update period has ended. This is
    /// called for every inbound message, because Kafka's follower would wake up for it and notice that the period is
    /// over.
    #[inline]
    pub(super) fn notice_update_period(&mut self) {
        if self.update_period() == UpdatePeriod::Expired && self.behaviour >= Behaviour::V4 {
            self.set_update_period(UpdatePeriod::CheckDue);
        }
    }

    /// Checks this follower's entry in the voter set, if that check is due. Returns true if a request was sent or is
    /// waiting for the connection to the leader, in which case the follower does not fetch.
    #[inline]
    pub(super) fn poll_voter_update(&mut self, leader: ReplicaId, cx: &mut Cx<'_>) -> bool {
        match self.update_period() {
            UpdatePeriod::Running => return false,
            UpdatePeriod::Expired if self.behaviour < Behaviour::V4 || !self.is_woken_by_timer(cx) => return false,
            UpdatePeriod::Expired | UpdatePeriod::CheckDue => {}
        }
        let Some(change) = self.needed_change(cx) else {
            if self.is_voter() {
                self.restart_update_period(cx);
            } else {
                // As in Kafka, an observer that needs no change starts no new period. It repeats the check at each
                // message or timeout, until it has a request to send or becomes a voter.
                self.set_update_period(UpdatePeriod::Expired);
            }
            return false;
        };
        self.expire_connection_timers(cx);
        if self.connections.is_ready(leader) {
            self.restart_update_period(cx);
            self.request_change(leader, change, cx);
        } else {
            // The check stays due, so that the poll at which the connection becomes ready sends the request.
            self.set_update_period(UpdatePeriod::CheckDue);
        }
        true
    }

    /// Runs the check in a replay under the rules before [`Behaviour::V4`]. Those rules check only when the follower is
    /// about to fetch from the leader, and send the request in place of that Fetch. Returns true if a request was sent.
    pub(super) fn update_voter_before_fetch(&mut self, leader: ReplicaId, cx: &mut Cx<'_>) -> bool {
        if self.behaviour >= Behaviour::V4 || self.update_period() == UpdatePeriod::Running {
            return false;
        }
        self.restart_update_period(cx);
        self.needed_change(cx).map(|change| self.request_change(leader, change, cx)).is_some()
    }

    /// Handles the response to a voter change. Returns false if the connection must back off.
    ///
    /// For UpdateRaftVoter, follows `KafkaRaftClient.handleUpdateVoterResponse`.
    pub(super) fn on_change_response(&mut self, kind: ChangeKind, response: ResponseHeader, cx: &mut Cx<'_>) -> bool {
        cx.note(Note::ChangeAnswered { kind, is_done: response.error == ErrorCode::None });
        if kind != ChangeKind::Update {
            // These results of AddRaftVoter and RemoveRaftVoter are normal during auto-join, and need no backoff. The
            // follower checks again after another period.
            let expected =
                [ErrorCode::None, ErrorCode::RequestTimedOut, ErrorCode::DuplicateVoter, ErrorCode::VoterNotFound];
            let skips_backoff = expected.contains(&response.error);
            if skips_backoff && self.behaviour >= Behaviour::V2 && matches!(self.role, Role::Follower { .. }) {
                self.restart_update_period(cx);
            }
            return skips_backoff;
        }
        if !matches!(response.error, ErrorCode::None | ErrorCode::UnsupportedVersion) {
            // After a failed update, Kafka's follower backs off from the leader and fetches from a random bootstrap
            // server (a configured contact node). If the leader is a bootstrap server too, that Fetch can still reach
            // it, over a separate connection that is not backing off. The simulation has only one connection to each
            // peer, so it skips the backoff whenever Kafka would have that second connection. The rules before `V4`
            // never back off here.
            return self.behaviour < Behaviour::V4 || self.has_bootstrap_connection_to_leader(cx);
        }
        // The leader has accepted the update or does not support it. In both cases, repeating it is pointless.
        if let Some(membership) = &mut self.membership {
            membership.updated_epoch = Some(self.epoch);
        }
        self.reset_fetch_timer(cx);
        true
    }

    /// Whether the leader is also one of this replica's bootstrap servers (its configured contact nodes) in a dynamic
    /// quorum. Kafka then has a second connection to it, which stays usable while the first backs off.
    fn has_bootstrap_connection_to_leader(&self, cx: &Cx<'_>) -> bool {
        let servers = cx.settings.voters(self.connections.replica_count());
        cx.settings.voters_from == VoterSource::Log
            && cx.settings.bootstrap == Bootstrap::Voters
            && self.leader().is_some_and(|leader| servers.contains(leader))
    }

    /// Whether a timeout would wake Kafka's follower now, so that it would notice the end of the update period.
    fn is_woken_by_timer(&self, cx: &Cx<'_>) -> bool {
        let any_expired =
            |kind, peers: ReplicaSet| peers.iter().any(|peer| self.timers.is_expired(Timer::of(kind, peer), cx.now_us));
        let in_flight = self.connections.in_flight;
        // A disarmed fetch timer means that this is an observer whose fetch timeout has expired. In Kafka, such an
        // observer no longer sleeps, so it always counts as awake. Any other follower wakes when a request times out
        // or, if no request is in flight, when a retry backoff ends.
        self.timers.deadline_us(FETCH) == NEVER
            || any_expired(TimerKind::Request, in_flight)
            || (in_flight.is_empty() && any_expired(TimerKind::RetryBackoff, self.connections.backing_off))
    }

    /// The request that would correct this replica's entry in the voter set; `None` if no request is needed.
    fn needed_change(&self, cx: &Cx<'_>) -> Option<Change> {
        let membership = self.membership.as_ref()?;
        let (voter, directory) = (self.id, self.directory);
        let update = Change::Update {
            epoch: self.signed_epoch(),
            voter,
            directory,
            listeners: Some(self.endpoints_version),
            supports: SUPPORTED_VERSION,
        };
        let listed = membership.latest().get(voter);
        if !membership.is_dynamic_quorum() {
            let has_updated_leader = membership.updated_epoch == Some(self.epoch);
            return (self.is_voter() && !has_updated_leader).then_some(update);
        }
        if self.is_voter() {
            return listed.filter(|info| info.listeners != self.endpoints_version).map(|_| update);
        }
        // Kafka's observer asks to join only once its log shows that the quorum is dynamic (`kraft.version` 1). A node
        // that started with an empty voter set fetches that version together with its first voters record. A voter set
        // that is not empty therefore shows that the node knows the version.
        let knows_version = self.behaviour < Behaviour::V4 || !self.voters.all().is_empty();
        if !cx.settings.auto_join || !cx.settings.observers_flush || !knows_version {
            return None;
        }
        Some(match listed {
            Some(old_disk) => Change::Remove { voter, directory: old_disk.directory },
            None => Change::Add { voter, directory, has_listener: true, acks_when_committed: false },
        })
    }

    fn request_change(&mut self, leader: ReplicaId, change: Change, cx: &mut Cx<'_>) {
        applied!(rulebook::REQUEST_CHANGE, [LeaderId = leader]);
        self.send_request(leader, Body::ChangeRequest(change), cx);
    }

    fn restart_update_period(&mut self, cx: &mut Cx<'_>) {
        if let Some(membership) = &mut self.membership {
            membership.period = UpdatePeriod::Running;
            applied!(rulebook::UPDATE_PERIOD);
            cx.arm(&mut self.timers, UPDATE_VOTER, cx.settings.fetch_timeout_us().max(MICROS_PER_MILLI));
        }
    }

    #[inline]
    fn update_period(&self) -> UpdatePeriod {
        self.membership.as_ref().map_or(UpdatePeriod::Running, |membership| membership.period)
    }

    pub(super) fn set_update_period(&mut self, period: UpdatePeriod) {
        if let Some(membership) = &mut self.membership {
            membership.period = period;
        }
    }
}
