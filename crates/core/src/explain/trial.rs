//! A trial election on copies of the replicas, so that explanations use the protocol's own vote and quorum logic.
//!
//! No time passes for the candidate, and only the candidate's vote requests and their responses are delivered.

use crate::order::Order;
use crate::raft::{
    AnyMessage, AnyNote, AnyReplica, Ballot, Context, Effects, NoteCategory, Purpose, Random, Replica, ReplicaId,
    ReplicaSet, RoleKind, Traffic, Verdict,
};
use crate::sim::{NetworkMessage, Sim};
use std::collections::VecDeque;

/// The length of a timeout does not matter in a trial.
struct NoJitter;

impl Random for NoJitter {
    fn below(&mut self, _: Purpose, _: u32) -> u32 {
        0
    }
}

pub(super) struct TrialElection<'a> {
    sim: &'a Sim,
    now_us: u64,
    candidate_id: ReplicaId,
    candidate: AnyReplica,
    /// The other voters that the candidate can reach, by index.
    voters: Vec<Option<AnyReplica>>,
    /// The latest response of each voter in this round, by index.
    ballots: Vec<Option<Ballot>>,
    /// The votes that the candidate had counted before this round.
    counted_votes: ReplicaSet,
    /// The voters that were sent a request since the candidate's last transition. KRaft would retry some requests
    /// indefinitely.
    asked_voters: ReplicaSet,
    /// The responses that the candidate has yet to receive, each with its sender.
    responses: VecDeque<(ReplicaId, AnyMessage)>,
    /// The voters that receive the request only after they have timed out.
    timed_out_voters: ReplicaSet,
    /// Whether the candidate has stopped with a fatal error, as it can after losing its disk.
    has_failed: bool,
}

impl<'a> TrialElection<'a> {
    pub(super) fn new(
        sim: &'a Sim,
        now_us: u64,
        candidate_id: ReplicaId,
        candidate: &AnyReplica,
        reachable_nodes: ReplicaSet,
    ) -> Self {
        let copy_voter = |voter_id| {
            sim.replica(voter_id).filter(|_| voter_id != candidate_id && reachable_nodes.contains(voter_id)).cloned()
        };
        Self {
            sim,
            now_us,
            candidate_id,
            candidate: candidate.clone(),
            voters: sim.ids().map(copy_voter).collect(),
            ballots: vec![None; sim.replicas().into()],
            counted_votes: candidate.votes().granted,
            asked_voters: ReplicaSet::default(),
            responses: VecDeque::new(),
            timed_out_voters: ReplicaSet::default(),
            has_failed: false,
        }
    }

    /// Lets voters time out on their leader. A voter that rejects candidates until its timer fires becomes prospective.
    pub(super) fn let_time_out(&mut self, voters: ReplicaSet) {
        self.timed_out_voters = voters;
        for voter_id in voters.iter() {
            let now_us = self.request_time_us(voter_id);
            let Some(voter) = &mut self.voters[voter_id.index()] else { continue };
            if let Some(timer) = voter.campaigns_on()
                && rejects_until_timer_fires(self.sim, voter_id, self.candidate_id)
            {
                with_context(self.sim, now_us, voter_id, |cx| {
                    voter.fire(timer, cx);
                    while voter.poll_state(cx) {}
                });
            }
        }
    }

    /// The time at which a voter receives the request, in global microseconds.
    fn request_time_us(&self, voter_id: ReplicaId) -> u64 {
        let (clock, timeout_us) = (self.sim.clock(voter_id), self.sim.settings().protocol.longest_timeout_us());
        if self.timed_out_voters.contains(voter_id) {
            clock.global_us(clock.local_us(self.now_us) + timeout_us)
        } else {
            self.now_us
        }
    }

    pub(super) fn is_won(&self) -> bool {
        self.candidate.status().role == RoleKind::Leader && !self.has_failed
    }

    /// The voters that gave this response in the last round.
    pub(super) fn voters_with_ballot(&self, ballot: Ballot) -> ReplicaSet {
        self.sim.ids().filter(|voter_id| self.ballots[voter_id.index()] == Some(ballot)).collect()
    }

    /// The voters that voted for the candidate in the last round, including the candidate if its own vote counts.
    pub(super) fn supporters(&self) -> ReplicaSet {
        self.voters_with_ballot(Ballot::Granted)
            .union(self.counted_votes)
            .intersection(self.candidate.votes().voters.all())
    }

    /// Completes the election that is in progress by delivering its messages.
    pub(super) fn finish_current_round(&mut self) {
        let mut flights: Vec<_> = self.sim.flights().collect();
        // Requests come last, in sending order, so that a voter's ballot is its response to the latest one.
        flights.order_by_key(|(key, _)| {
            if key.from == self.candidate_id { (u64::MAX, key.number) } else { (key.at_us, key.number) }
        });
        for (key, flight) in flights {
            let NetworkMessage::Peer(message) = &flight.message else { continue };
            let summary = message.summary();
            match (summary.traffic(), summary.verdict) {
                (Traffic::Votes, Verdict::Request) if key.from == self.candidate_id => {
                    self.deliver_request(key.to, message.clone());
                }
                (Traffic::Votes, Verdict::Granted | Verdict::Refused) if key.to == self.candidate_id => {
                    if counts_as_vote(self.sim, self.now_us, self.candidate_id, key.from, &flight.message) {
                        self.counted_votes.insert(key.from);
                    }
                    self.responses.push_back((key.from, message.clone()));
                }
                _ => {}
            }
        }
        self.deliver_responses();
    }

    /// Expires the candidate's timer and completes the election that follows. False if it has no such timer.
    pub(super) fn run_round(&mut self) -> bool {
        let Some(timer) = self.candidate.campaigns_on() else { return false };
        self.drive_candidate(|candidate, cx| _ = candidate.fire(timer, cx));
        self.deliver_responses();
        true
    }

    fn deliver_responses(&mut self) {
        while !self.is_won()
            && let Some((from, message)) = self.responses.pop_front()
        {
            self.drive_candidate(|candidate, cx| candidate.handle(from, message, cx));
        }
    }

    /// Calls the candidate, polls it as its executor would, and delivers the vote requests that it sends.
    fn drive_candidate(&mut self, call: impl FnOnce(&mut AnyReplica, &mut Cx<'_>)) {
        let effects = with_context(self.sim, self.now_us, self.candidate_id, |cx| {
            call(&mut self.candidate, cx);
            while self.candidate.status().role != RoleKind::Leader && self.candidate.poll_state(cx) {}
        });
        self.has_failed |= effects.fault.is_some();
        let mut transitions = effects.notes.iter().filter_map(AnyNote::role_change);
        // A pre-vote or a vote has begun, so the tally starts again with the candidate's own vote.
        if transitions.any(|change| matches!(change.to, RoleKind::Prospective | RoleKind::Candidate)) {
            self.ballots.fill(None);
            (self.asked_voters, self.counted_votes) = (ReplicaSet::default(), ReplicaSet::only(self.candidate_id));
        }
        for (to, message) in effects.sends {
            if message.summary().traffic() == Traffic::Votes && !self.asked_voters.contains(to) {
                self.asked_voters.insert(to);
                self.deliver_request(to, message);
            }
        }
    }

    /// Lets a voter handle a request, records its ballot, and queues its response.
    fn deliver_request(&mut self, voter_id: ReplicaId, request: AnyMessage) {
        let now_us = self.request_time_us(voter_id);
        let Some(voter) = &mut self.voters[voter_id.index()] else { return };
        let effects = with_context(self.sim, now_us, voter_id, |cx| voter.handle(self.candidate_id, request, cx));
        self.ballots[voter_id.index()] = effects.notes.iter().find_map(AnyNote::ballot);
        let responses = effects
            .sends
            .into_iter()
            .filter(|(to, message)| *to == self.candidate_id && message.summary().traffic() == Traffic::Votes);
        self.responses.extend(responses.map(|(_, message)| (voter_id, message)));
    }
}

/// Whether a voter rejects a candidate, however much time passes, until its own timer fires.
pub(crate) fn rejects_until_timer_fires(sim: &Sim, voter_id: ReplicaId, candidate: ReplicaId) -> bool {
    // Asks whether the voter would still stick to its leader at the end of time.
    sim.replica(voter_id)
        .is_some_and(|replica| replica.loyal_to(&sim.settings().protocol, u64::MAX, candidate).is_some())
}

/// Whether a node would count a message as a vote in its current round. A late pre-vote looks much like a vote.
pub(super) fn counts_as_vote(
    sim: &Sim,
    now_us: u64,
    candidate_id: ReplicaId,
    from: ReplicaId,
    message: &NetworkMessage,
) -> bool {
    let (NetworkMessage::Peer(message), Some(candidate)) = (message, sim.replica(candidate_id)) else { return false };
    let summary = message.summary();
    (summary.traffic(), summary.verdict) == (Traffic::Votes, Verdict::Granted) && {
        let effects = with_context(sim, now_us, candidate_id, |cx| candidate.clone().handle(from, message.clone(), cx));
        effects.notes.iter().any(|note| note.summary().category == NoteCategory::Count)
    }
}

type Cx<'a> = Context<'a, crate::raft::ProtocolSettings>;

/// Runs `call` with the context of the node `id` at the global time `now_us`, and returns the effects, such as messages
/// to send.
fn with_context(sim: &Sim, now_us: u64, id: ReplicaId, call: impl FnOnce(&mut Cx<'_>)) -> Effects {
    let (mut effects, now_us) = (Effects::default(), sim.clock(id).local_us(now_us));
    call(&mut Context { now_us, settings: &sim.settings().protocol, random: &mut NoJitter, effects: &mut effects });
    effects
}
