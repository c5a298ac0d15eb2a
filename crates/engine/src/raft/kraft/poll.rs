//! The work that a KRaft replica does in each [`Role`] when it is polled: handling expired timers and sending requests.
//!
//! A replica is polled after each message and whenever a timer expires. One that knows no leader fetches from a
//! *bootstrap server*, a configured node whose response can name the leader. The [parent module](super) defines Kafka's
//! other terms.

use super::message::Body;
use super::note::Cause;
use super::replica::{BEGIN_QUORUM, CHECK_QUORUM, Cx, ELECTION, FETCH, KRaftReplica, VOTER_CHANGE};
use super::rulebook;
use super::settings::Bootstrap;
use super::state::Role;
use crate::executor::MICROS_PER_MILLI;
use crate::raft::checks::applied;
use crate::raft::context::Purpose;
use crate::raft::ids::ReplicaId;
use crate::raft::request::ChangeError;
use crate::raft::timers::{Timer, TimerKind};

impl KRaftReplica {
    /// Does the current role's due work. Returns true if the role changed and needs another poll.
    ///
    /// Follows `KafkaRaftClient.pollCurrentState`. The first three arms follow `pollUnattached`, `pollProspective` and
    /// `pollCandidate`.
    #[inline]
    pub(super) fn poll_current_state(&mut self, cx: &mut Cx<'_>) -> bool {
        if self.is_shutting_down() && self.maybe_complete_shutdown(cx) {
            return false;
        }
        match &self.role {
            Role::Unattached { .. } => {
                if self.timers.is_expired(ELECTION, cx.now_us) {
                    if self.is_voter() {
                        self.become_prospective(Cause::ElectionTimeout, cx);
                        return true;
                    }
                    // An observer (non-voter) starts no election.
                    cx.disarm(&mut self.timers, ELECTION);
                }
                self.expire_connection_timers(cx);
                if !self.is_shutting_down() {
                    self.fetch_from_bootstrap(cx);
                }
                // A leader that learns of a higher epoch but not of its leader becomes Unattached, and still holds the
                // Fetch requests that it had parked. It responds to each one when its wait expires, and continues to do
                // so as Prospective and as Candidate.
                self.expire_parked(cx);
                false
            }
            Role::Prospective { .. } => {
                if self.timers.is_expired(ELECTION, cx.now_us) {
                    self.abandon_pre_vote(Cause::ElectionTimeout, cx);
                    return true;
                }
                self.expire_connection_timers(cx);
                self.send_vote_requests(true, cx);
                self.expire_parked(cx);
                false
            }
            Role::Candidate { is_lost, .. } => {
                let is_lost = *is_lost;
                if self.timers.is_expired(ELECTION, cx.now_us) {
                    self.become_prospective(Cause::ElectionTimeout, cx);
                    return true;
                }
                self.expire_connection_timers(cx);
                if !is_lost {
                    self.send_vote_requests(false, cx);
                }
                self.expire_parked(cx);
                false
            }
            Role::Leader { .. } => {
                self.expire_connection_timers(cx);
                self.poll_leader(cx)
            }
            Role::Resigned { .. } => {
                self.expire_connection_timers(cx);
                self.poll_resigned(cx)
            }
            Role::Follower { leader, .. } => {
                let leader = *leader;
                self.poll_follower(leader, cx)
            }
        }
    }

    /// Sends Vote or PreVote to the voters that have not responded.
    ///
    /// Follows `KafkaRaftClient.maybeSendVoteRequests`.
    fn send_vote_requests(&mut self, pre_vote: bool, cx: &mut Cx<'_>) {
        let (Role::Prospective { tally, .. } | Role::Candidate { tally, .. }) = &self.role else {
            return;
        };
        let undecided = self.voters.all().without(tally.granted).without(tally.refused);
        let (last_epoch, end) = self.log_position();
        for peer in undecided.iter() {
            if self.connections.is_ready(peer) {
                let body = Body::VoteRequest {
                    epoch: self.signed_epoch(),
                    last_epoch: i32::try_from(last_epoch).unwrap_or(i32::MAX),
                    last_offset: i64::try_from(end).unwrap_or(i64::MAX),
                    pre_vote,
                };
                applied!(rulebook::REQUEST_VOTES, ["voterId" = peer]);
                self.send_request(peer, body, cx);
            }
        }
    }

    /// Resigns if necessary. Otherwise appends the buffered records, and handles the leader's expired timers.
    ///
    /// Follows `KafkaRaftClient.pollLeader`.
    fn poll_leader(&mut self, cx: &mut Cx<'_>) -> bool {
        if self.is_shutting_down() {
            self.become_resigned(Cause::ShuttingDown, cx);
            return true;
        }
        if matches!(self.role, Role::Leader { must_resign: true, .. }) {
            if !self.is_voter() {
                applied!(rulebook::REMOVED_LEADER, ["voters" = self.voters.all()]);
            }
            self.become_resigned(if self.is_voter() { Cause::ResignAsked } else { Cause::Removed }, cx);
            return true;
        }
        if self.timers.is_expired(CHECK_QUORUM, cx.now_us) {
            applied!(rulebook::CHECK_QUORUM, [TimeoutMs = cx.settings.check_quorum_us() / MICROS_PER_MILLI]);
            self.become_resigned(Cause::QuorumLost, cx);
            return true;
        }
        if self.timers.is_expired(VOTER_CHANGE, cx.now_us) {
            applied!(rulebook::CHANGE_TIMEOUT);
            self.end_change(Err(ChangeError::TimedOut), cx);
        }
        if self.sync_limit.has_advanced {
            // More of the leader's own log has reached the disk, which may commit records.
            self.on_synced(cx);
        }
        self.drain(cx);
        self.expire_parked(cx);
        if self.timers.is_expired(BEGIN_QUORUM, cx.now_us) {
            self.send_begin_quorum_epoch(cx);
        }
        false
    }

    /// Announces the resignation until the election timeout expires. The replica then moves to the next epoch, because
    /// the current one cannot have another leader.
    ///
    /// Follows `KafkaRaftClient.pollResigned`.
    fn poll_resigned(&mut self, cx: &mut Cx<'_>) -> bool {
        self.send_end_quorum_epoch(cx);
        let is_expired = self.timers.is_expired(ELECTION, cx.now_us);
        if is_expired {
            applied!(rulebook::RESIGNED_TIMEOUT, [Epoch = self.epoch + 1]);
            self.become_unattached(self.epoch + 1, Cause::ElectionTimeout, cx);
        }
        is_expired
    }

    /// Starts a PreVote if the fetch timeout has expired. Otherwise sends the next request, normally a Fetch.
    ///
    /// Follows `KafkaRaftClient.pollFollower`, for both voters and observers.
    fn poll_follower(&mut self, leader: ReplicaId, cx: &mut Cx<'_>) -> bool {
        if self.timers.is_expired(FETCH, cx.now_us) && !self.is_voter() {
            // An observer (non-voter) starts no election and keeps fetching (KAFKA-19354).
            cx.disarm(&mut self.timers, FETCH);
        }
        if self.timers.is_expired(FETCH, cx.now_us) {
            let has_leader_resigned = matches!(self.role, Role::Follower { leader_resigned: true, .. });
            let cause = if has_leader_resigned { Cause::NamedSuccessor } else { Cause::FetchTimeout };
            self.become_prospective(cause, cx);
            return true;
        }
        // A request to correct this replica's entry in the voter set takes priority over a Fetch.
        self.expire_update_period(cx);
        if self.poll_voter_update(leader, cx) {
            return false;
        }
        // If the last request to the leader timed out or failed, the leader may have changed, so the follower fetches
        // from a bootstrap server. The request timer must be tested before `expire_connection_timers` disarms it.
        let leader_timed_out = self.connections.in_flight.contains(leader)
            && self.timers.is_expired(Timer::of(TimerKind::Request, leader), cx.now_us);
        let is_backing_off = self.connections.backing_off.contains(leader)
            && !self.timers.is_expired(Timer::of(TimerKind::RetryBackoff, leader), cx.now_us);
        self.expire_connection_timers(cx);
        if (leader_timed_out || is_backing_off) && cx.settings.bootstrap != Bootstrap::Nobody {
            self.fetch_from_bootstrap(cx);
        } else if self.connections.in_flight.is_empty() && self.connections.is_ready(leader) {
            if self.update_voter_before_fetch(leader, cx) {
                return false;
            }
            match self.role {
                Role::Follower { download: Some(download), .. } => self.send_snapshot_fetch(leader, download, cx),
                _ => {
                    applied!(rulebook::FETCH, [FetchOffset = self.log.end_offset()]);
                    self.send_fetch(leader, cx);
                }
            }
        }
        false
    }

    /// Fetches from a random ready bootstrap server, unless a request is in flight. Draws a random number only if a
    /// server is ready, so that an idle poll does not change the later draws.
    fn fetch_from_bootstrap(&mut self, cx: &mut Cx<'_>) {
        if cx.settings.bootstrap == Bootstrap::Nobody || !self.connections.in_flight.is_empty() {
            return;
        }
        // The bootstrap servers are configured, so they do not change with the voter set.
        let servers = cx.settings.voters(self.connections.replica_count()).all();
        if !servers.iter().any(|peer| self.connections.is_ready(peer)) {
            return;
        }
        // Search the servers in circular order from a random position.
        let start = cx.random.below(Purpose::Bootstrap, servers.len());
        let from_start = servers.iter().skip(start as usize).chain(servers.iter().take(start as usize));
        if let Some(peer) = from_start.into_iter().find(|&peer| self.connections.is_ready(peer)) {
            applied!(rulebook::DISCOVER, ["server" = peer]);
            self.send_fetch(peer, cx);
        }
    }
}
