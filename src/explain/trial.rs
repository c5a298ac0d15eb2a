//! A trial election on copies of the replicas, so that explanations use the protocol's own vote and quorum logic.
//!
//! No time passes in a trial, and only the candidate's vote requests and their responses are delivered.

use crate::raft::{
    AnyMessage, AnyNote, AnyReplica, Ballot, Context, Effects, Purpose, Random, Replica, ReplicaId, ReplicaSet,
    RoleKind, Traffic, Verdict,
};
use crate::sim::{Mail, Sim};
use std::collections::VecDeque;

/// The length of a timeout does not matter in a trial.
struct NoJitter;

impl Random for NoJitter {
    fn below(&mut self, _: Purpose, _: u32) -> u32 {
        0
    }
}

pub(super) struct Trial<'a> {
    sim: &'a Sim,
    now_us: u64,
    id: ReplicaId,
    candidate: AnyReplica,
    /// The other voters that the candidate can reach, by index.
    voters: Vec<Option<AnyReplica>>,
    /// The latest response of each voter in this round, by index.
    ballots: Vec<Option<Ballot>>,
    /// The votes that the candidate had counted before this round.
    counted: ReplicaSet,
    /// The voters that were asked since the candidate's last transition. KRaft would retry some requests without end.
    asked: ReplicaSet,
    responses: VecDeque<(ReplicaId, AnyMessage)>,
}

impl<'a> Trial<'a> {
    pub(super) fn new(sim: &'a Sim, now_us: u64, id: ReplicaId, candidate: &AnyReplica, reach: ReplicaSet) -> Self {
        let copy = |voter| sim.replica(voter).filter(|_| voter != id && reach.contains(voter)).cloned();
        Self {
            sim,
            now_us,
            id,
            candidate: candidate.clone(),
            voters: sim.ids().map(copy).collect(),
            ballots: vec![None; sim.replicas().into()],
            counted: candidate.votes().granted,
            asked: ReplicaSet::default(),
            responses: VecDeque::new(),
        }
    }

    pub(super) fn is_won(&self) -> bool {
        self.candidate.status().role == RoleKind::Leader
    }

    /// The voters that gave this response in the last round.
    pub(super) fn with(&self, ballot: Ballot) -> ReplicaSet {
        self.sim.ids().filter(|id| self.ballots[id.index()] == Some(ballot)).collect()
    }

    /// The voters that voted for the candidate in the last round, including the candidate if its own vote counts.
    pub(super) fn supporters(&self) -> ReplicaSet {
        self.with(Ballot::Granted).union(self.counted).intersection(self.candidate.votes().voters.all())
    }

    /// Completes the election that is in progress by delivering its messages.
    pub(super) fn finish_current_round(&mut self) {
        let mut flights: Vec<_> = self.sim.flights().collect();
        // Requests go in the order of sending, so that a voter's ballot is its response to the latest one.
        flights
            .sort_by_key(|(key, _)| if key.from == self.id { (u64::MAX, key.number) } else { (key.at_us, key.number) });
        for (key, flight) in flights {
            let Mail::Peer(message) = &flight.message else { continue };
            let summary = message.summary();
            match (summary.traffic(), summary.verdict) {
                (Traffic::Votes, Verdict::Asks) if key.from == self.id => self.ask(key.to, message.clone()),
                (Traffic::Votes, Verdict::Granted | Verdict::Refused) if key.to == self.id => {
                    if summary.verdict == Verdict::Granted && summary.epoch == self.candidate.status().epoch {
                        self.counted.insert(key.from);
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
        self.drive(|candidate, cx| _ = candidate.fire(timer, cx));
        self.deliver_responses();
        true
    }

    fn deliver_responses(&mut self) {
        while !self.is_won()
            && let Some((from, message)) = self.responses.pop_front()
        {
            self.drive(|candidate, cx| candidate.handle(from, message, cx));
        }
    }

    /// Calls the candidate, polls it as its executor would, and delivers the vote requests that it sends.
    fn drive(&mut self, call: impl FnOnce(&mut AnyReplica, &mut Cx<'_>)) {
        let effects = with_context(self.sim, self.now_us, self.id, |cx| {
            call(&mut self.candidate, cx);
            while self.candidate.status().role != RoleKind::Leader && self.candidate.poll_state(cx) {}
        });
        let mut transitions = effects.notes.iter().filter_map(AnyNote::role_change);
        if transitions.any(|change| matches!(change.to, RoleKind::Prospective | RoleKind::Candidate)) {
            self.ballots.fill(None);
            (self.asked, self.counted) = (ReplicaSet::default(), ReplicaSet::only(self.id));
        }
        for (to, message) in effects.sends {
            if message.summary().traffic() == Traffic::Votes && !self.asked.contains(to) {
                self.asked.insert(to);
                self.ask(to, message);
            }
        }
    }

    fn ask(&mut self, id: ReplicaId, request: AnyMessage) {
        let Some(voter) = &mut self.voters[id.index()] else { return };
        let effects = with_context(self.sim, self.now_us, id, |cx| voter.handle(self.id, request, cx));
        self.ballots[id.index()] = effects.notes.iter().find_map(AnyNote::ballot);
        let responses =
            effects.sends.into_iter().filter(|(to, it)| *to == self.id && it.summary().traffic() == Traffic::Votes);
        self.responses.extend(responses.map(|(_, message)| (id, message)));
    }
}

type Cx<'a> = Context<'a, crate::raft::ProtocolSettings>;

fn with_context(sim: &Sim, now_us: u64, id: ReplicaId, call: impl FnOnce(&mut Cx<'_>)) -> Effects {
    let (mut effects, now_us) = (Effects::default(), sim.clock(id).local_us(now_us));
    call(&mut Context { now_us, settings: &sim.settings().protocol, random: &mut NoJitter, effects: &mut effects });
    effects
}
