//! Finds reasons why a tested cluster makes no progress: a handler never returns, a leader sends no heartbeats or does
//! not advance its commit index, or elections produce no leader.
//!
//! These hints rest on messages that are never sent, so they need a complete [recording](crate#terms) with real
//! times.

use crate::calls::{CallStage, Calls, stage_and_message};
use crate::line::{Event, EventKind, Kind, Message};
use crate::violation::{Hint, Stall};
use raftwerk_engine::raft::{ReplicaId, ReplicaSet};

/// A leader is silent if it sends a follower nothing for this long: twice the usual interval between heartbeats.
const SILENCE_US: u64 = 200_000;
/// How many leaders must be deposed after such a silence before it gives a hint.
const SILENT_LEADERS_MIN: u32 = 3;
/// How long a leader may take to commit an entry that a majority has acknowledged.
const COMMIT_DELAY_US: u64 = 1_000_000;
/// A handler that has not returned after this time counts as blocked.
const BLOCKED_US: u64 = 2_000_000;
/// A hint needs this many terms, over this many microseconds, in which a candidate won but never acted as leader.
const WON_SERIES_MIN: (u32, u64) = (3, 1_000_000);
/// The same for terms in which a majority responded to a candidate, whether or not it granted its votes.
const ANSWERED_SERIES_MIN: (u32, u64) = (5, 2_000_000);

#[derive(Clone, Copy, Default)]
struct Follower {
    /// The position of the leader's last request to it, and whether the response has arrived.
    last_request: Option<(usize, bool)>,
    /// The highest entry of the leader's term that it has acknowledged.
    acknowledged_index: u64,
}

/// The leader of the highest term, until it stops or hears of a higher one.
struct Leader {
    node: ReplicaId,
    term: u32,
    election_position: usize,
    followers: Vec<Follower>,
    commit_index: u64,
    /// The index of an uncommitted entry that a majority has acknowledged, and the position of the response that
    /// completed the majority.
    committable: Option<(u64, usize)>,
}

/// A node's latest candidacy, with the voters that have responded and those that have granted their vote.
#[derive(Clone, Copy, Default)]
struct Election {
    term: u32,
    responders: ReplicaSet,
    granting_voters: ReplicaSet,
}

/// Successive elections since a leader last sent a request. `events` has the positions of the responses that completed
/// a majority in the first election and in the last.
#[derive(Clone, Copy)]
struct ElectionSeries {
    events: [usize; 2],
    term_count: u32,
    last_term: u32,
}

impl ElectionSeries {
    fn extend(series: &mut Option<Self>, term: u32, position: usize) {
        let series = series.get_or_insert(Self { events: [position; 2], term_count: 0, last_term: 0 });
        if term > series.last_term {
            (series.events[1], series.term_count, series.last_term) = (position, series.term_count + 1, term);
        }
    }
}

/// Reads the events in order. A *position* is an index into `events`.
struct ProgressMonitor<'a> {
    events: &'a [Event],
    calls: &'a Calls,
    leader: Option<Leader>,
    highest_leader_term: u32,
    elections: Vec<Election>,
    /// The elections in which a majority responded, and those in which it granted its votes.
    answered_elections: Option<ElectionSeries>,
    won_elections: Option<ElectionSeries>,
    /// For each node, its first handler since its start that never returns.
    blocked_handlers: Vec<Option<(usize, Kind)>>,
    silent_leader_count: u32,
    /// The last occurrence of each pattern, which is nearest to the failure.
    silence_hint: Option<Hint>,
    late_commit_hint: Option<Hint>,
}

fn elapsed_us(events: &[Event], [from, to]: [usize; 2]) -> u64 {
    events[to].at_us.saturating_sub(events[from].at_us)
}

impl ProgressMonitor<'_> {
    fn read(&mut self, position: usize) {
        let event = &self.events[position];
        if matches!(event.what, EventKind::Start | EventKind::Stop) {
            self.blocked_handlers[event.node.index()] = None;
            self.leader.take_if(|leader| leader.node == event.node);
        }
        let Some((stage, message)) = stage_and_message(event).filter(|(_, message)| message.kind != Kind::PreVote)
        else {
            return;
        };
        match (stage, message.kind) {
            (CallStage::Request, Kind::Vote) => {
                let (election, term) = (&mut self.elections[event.node.index()], message.term.unwrap_or(0));
                if term > election.term {
                    *election = Election { term, ..Election::default() };
                }
            }
            (CallStage::Request, _) => self.record_leader_request(message, position),
            (CallStage::HandlerStart, kind) => {
                // The call has no later line, so this handler never returns.
                if !self.calls.is_continued(position) {
                    self.blocked_handlers[event.node.index()].get_or_insert((position, kind));
                }
                if kind == Kind::Vote {
                    self.check_silent_leader(message, position);
                }
            }
            (CallStage::Response, Kind::Vote) => self.count_vote(message, position),
            (CallStage::Response, _) => self.record_response(message, position),
            (CallStage::HandlerEnd, _) => {}
        }
        self.leader.take_if(|leader| leader.node == event.node && message.term > Some(leader.term));
    }

    fn record_leader_request(&mut self, request: &Message, position: usize) {
        // A leader's request ends a series of elections, unless an old leader sends it on a disabled link.
        let (node, term) = (request.from, request.term.unwrap_or(0));
        if term > self.highest_leader_term {
            let followers = vec![Follower::default(); self.elections.len()];
            self.leader =
                Some(Leader { node, term, election_position: position, followers, commit_index: 0, committable: None });
            self.highest_leader_term = term;
            (self.answered_elections, self.won_elections) = (None, None);
        } else if !self.calls.is_cut(position) {
            (self.answered_elections, self.won_elections) = (None, None);
        }
        let Some(leader) = self.leader.as_mut().filter(|leader| (leader.node, leader.term) == (node, term)) else {
            return;
        };
        leader.followers[request.to.index()].last_request = Some((position, false));
        let Some(commit_index) = request.commit else { return };
        leader.commit_index = leader.commit_index.max(commit_index);
        leader.committable.take_if(|(index, _)| *index <= commit_index);
        if let Some((index, majority_position)) = leader.committable
            && elapsed_us(self.events, [majority_position, position]) >= COMMIT_DELAY_US
        {
            let stall = Stall::CommitStalls { term, index, commit: leader.commit_index };
            self.late_commit_hint = Some(Hint { node, events: [majority_position, position], stall });
        }
    }

    fn record_response(&mut self, response: &Message, position: usize) {
        let Some((_, request)) = self.calls.request(self.events, position) else { return };
        let is_sender = |leader: &&mut Leader| leader.node == request.from && Some(leader.term) == request.term;
        let Some(leader) = self.leader.as_mut().filter(is_sender) else { return };
        let request_position = std::iter::successors(Some(position), |&line| self.calls.previous(line)).last();
        let follower = &mut leader.followers[response.from.index()];
        if let Some((send_position, is_answered)) = &mut follower.last_request {
            *is_answered |= request_position == Some(*send_position);
        }
        // Only an entry of the leader's own term can be committed by counting replicas (§5.4.2).
        let stores_own_term_entry = response.ok == Some(true) && request.terms.last() == Some(&leader.term);
        let Some(prev_log_index) = request.index.filter(|_| stores_own_term_entry) else { return };
        follower.acknowledged_index = follower.acknowledged_index.max(prev_log_index + request.terms.len() as u64);
        if leader.committable.is_none() {
            let mut acknowledged_indexes: Vec<u64> =
                leader.followers.iter().map(|peer| peer.acknowledged_index).collect();
            acknowledged_indexes.sort();
            // With the leader, n / 2 followers are a majority: of five nodes, take the second highest index.
            let majority_index =
                acknowledged_indexes[acknowledged_indexes.len() - (acknowledged_indexes.len() / 2).max(1)];
            leader.committable = (majority_index > leader.commit_index).then_some((majority_index, position));
        }
    }

    /// Checks whether a candidate timed out because the leader sent it nothing. If its vote request reaches the leader,
    /// the leader could have reached the candidate too.
    fn check_silent_leader(&mut self, request: &Message, position: usize) {
        let is_deposed = |leader: &&Leader| leader.node == request.to && Some(leader.term) < request.term;
        let Some(leader) = self.leader.as_ref().filter(is_deposed) else { return };
        // If the leader has sent this follower nothing, the silence began with its election, and no response is due.
        let (silence_start, is_answered) =
            leader.followers[request.from.index()].last_request.unwrap_or((leader.election_position, true));
        let campaign_position = self.calls.previous(position).unwrap_or(position);
        if is_answered && elapsed_us(self.events, [silence_start, campaign_position]) >= SILENCE_US {
            self.silent_leader_count += 1;
            let (send_position, has_response) = leader
                .followers
                .iter()
                .filter_map(|follower| follower.last_request)
                .max()
                .unwrap_or((silence_start, true));
            let (term, follower, count) = (leader.term, request.from, self.silent_leader_count);
            let stall = Stall::SilentLeader { term, follower, count, is_waiting: !has_response };
            self.silence_hint = Some(Hint {
                node: leader.node,
                events: [send_position.min(campaign_position), campaign_position],
                stall,
            });
        }
    }

    fn count_vote(&mut self, response: &Message, position: usize) {
        let others_needed = self.elections.len() / 2;
        let election = &mut self.elections[response.to.index()];
        if self.calls.request(self.events, position).and_then(|(_, request)| request.term) != Some(election.term) {
            return;
        }
        election.responders.insert(response.from);
        if response.ok == Some(true) {
            election.granting_voters.insert(response.from);
        }
        for (voters, series) in
            [(election.responders, &mut self.answered_elections), (election.granting_voters, &mut self.won_elections)]
        {
            if voters.len() as usize >= others_needed {
                ElectionSeries::extend(series, election.term, position);
            }
        }
    }

    fn no_leader_hint(&self, series: Option<ElectionSeries>, has_won: bool) -> Option<Hint> {
        let (terms_min, duration_us) = if has_won { WON_SERIES_MIN } else { ANSWERED_SERIES_MIN };
        let ElectionSeries { events, term_count, .. } = series
            .filter(|series| series.term_count >= terms_min && elapsed_us(self.events, series.events) >= duration_us)?;
        Some(Hint { node: self.events[events[1]].node, events, stall: Stall::NoLeader { terms: term_count, has_won } })
    }
}

/// At most one hint of each kind. `are_losses_explained` says that another hint already accounts for lost elections.
pub(crate) fn progress_hints(
    node_count: usize,
    events: &[Event],
    calls: &Calls,
    are_losses_explained: bool,
) -> Vec<Hint> {
    let mut monitor = ProgressMonitor {
        events,
        calls,
        leader: None,
        highest_leader_term: 0,
        elections: vec![Election::default(); node_count],
        answered_elections: None,
        won_elections: None,
        blocked_handlers: vec![None; node_count],
        silent_leader_count: 0,
        silence_hint: None,
        late_commit_hint: None,
    };
    (0..events.len()).for_each(|position| monitor.read(position));
    let blocked_hint = monitor.blocked_handlers.iter().flatten().min().and_then(|&(start, kind)| {
        let hint =
            Hint { node: events[start].node, events: [start, events.len() - 1], stall: Stall::BlockedHandler(kind) };
        (elapsed_us(events, hint.events) >= BLOCKED_US).then_some(hint)
    });
    let lost_elections_hint =
        monitor.no_leader_hint(monitor.answered_elections, false).filter(|_| !are_losses_explained);
    let silence_hint = monitor.silence_hint.filter(|_| monitor.silent_leader_count >= SILENT_LEADERS_MIN);
    let no_leader_hint = monitor.no_leader_hint(monitor.won_elections, true).or(lost_elections_hint);
    [blocked_hint, silence_hint, monitor.late_commit_hint, no_leader_hint].into_iter().flatten().collect()
}
