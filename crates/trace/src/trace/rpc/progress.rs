//! Finds reasons why a tested cluster makes no progress: a handler never returns, a leader sends no heartbeats or does
//! not advance its commit index, or elections produce no leader.
//!
//! These hints rest on messages that are never sent, so they need a complete [recording](crate::trace#terms) with real
//! times.

use crate::raft::{ReplicaId, ReplicaSet};
use crate::trace::calls::{CallStage, Calls, stage};
use crate::trace::line::{Event, EventKind, Kind, Message};
use crate::trace::violation::{Hint, Stall};

/// A leader is silent if it sends a follower nothing for this long: twice the usual interval between heartbeats.
const SILENCE_US: u64 = 200_000;
/// How many leaders must be deposed after such a silence before it gives a hint.
const SILENT_LEADERS_MIN: u32 = 3;
/// How long a leader may take to commit an entry that a majority has acknowledged.
const COMMIT_DELAY_US: u64 = 1_000_000;
/// A handler that has not returned after this time counts as blocked.
const BLOCKED_US: u64 = 2_000_000;
/// A hint needs this many terms, over this many microseconds, in which a candidate won but never acted as leader.
const WON_MIN: (u32, u64) = (3, 1_000_000);
/// The same for terms in which a majority responded to a candidate, whether or not it granted its votes.
const ANSWERED_MIN: (u32, u64) = (5, 2_000_000);

#[derive(Clone, Copy, Default)]
struct Follower {
    /// The position of the leader's last request to it, and whether the response has arrived.
    request: Option<(usize, bool)>,
    /// The highest entry of the leader's term that it has acknowledged.
    acknowledged: u64,
}

/// The leader of the highest term, until it stops or hears of a higher one.
struct Leader {
    node: ReplicaId,
    term: u32,
    elected: usize,
    followers: Vec<Follower>,
    commit: u64,
    /// The index of an uncommitted entry that a majority has acknowledged, and the position of the response that
    /// completed the majority.
    committable: Option<(u64, usize)>,
}

/// A node's latest candidacy, with the voters that have responded and those that have granted their vote.
#[derive(Clone, Copy, Default)]
struct Election {
    term: u32,
    answered: ReplicaSet,
    granted: ReplicaSet,
}

/// Successive elections since a leader last sent a request. `events` has the positions of the responses that completed
/// a majority in the first election and in the last.
#[derive(Clone, Copy)]
struct ElectionSeries {
    events: [usize; 2],
    terms: u32,
    last_term: u32,
}

impl ElectionSeries {
    fn extend(series: &mut Option<Self>, term: u32, position: usize) {
        let series = series.get_or_insert(Self { events: [position; 2], terms: 0, last_term: 0 });
        if term > series.last_term {
            (series.events[1], series.terms, series.last_term) = (position, series.terms + 1, term);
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
    answered: Option<ElectionSeries>,
    won: Option<ElectionSeries>,
    /// For each node, its first handler since its start that never returns.
    blocked: Vec<Option<(usize, Kind)>>,
    silent_leaders: u32,
    /// The last occurrence of each pattern, which is nearest to the failure.
    silence: Option<Hint>,
    late_commit: Option<Hint>,
}

fn elapsed_us(events: &[Event], [from, to]: [usize; 2]) -> u64 {
    events[to].at_us.saturating_sub(events[from].at_us)
}

impl ProgressMonitor<'_> {
    fn read(&mut self, position: usize) {
        let event = &self.events[position];
        if matches!(event.what, EventKind::Start | EventKind::Stop) {
            self.blocked[event.node.index()] = None;
            self.leader.take_if(|leader| leader.node == event.node);
        }
        let Some((stage, message)) = stage(event).filter(|(_, message)| message.kind != Kind::PreVote) else { return };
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
                    self.blocked[event.node.index()].get_or_insert((position, kind));
                }
                if kind == Kind::Vote {
                    self.check_silent_leader(message, position);
                }
            }
            (CallStage::Response, Kind::Vote) => self.count_vote(message, position),
            (CallStage::Response, _) => self.acknowledge(message, position),
            (CallStage::HandlerEnd, _) => {}
        }
        self.leader.take_if(|leader| leader.node == event.node && message.term > Some(leader.term));
    }

    fn record_leader_request(&mut self, request: &Message, position: usize) {
        // A leader's request ends a series of elections, unless an old leader sends it on a disabled link.
        let (node, term) = (request.from, request.term.unwrap_or(0));
        if term > self.highest_leader_term {
            let followers = vec![Follower::default(); self.elections.len()];
            self.leader = Some(Leader { node, term, elected: position, followers, commit: 0, committable: None });
            self.highest_leader_term = term;
            (self.answered, self.won) = (None, None);
        } else if !self.calls.is_cut(position) {
            (self.answered, self.won) = (None, None);
        }
        let Some(leader) = self.leader.as_mut().filter(|leader| (leader.node, leader.term) == (node, term)) else {
            return;
        };
        leader.followers[request.to.index()].request = Some((position, false));
        let Some(commit) = request.commit else { return };
        leader.commit = leader.commit.max(commit);
        leader.committable.take_if(|(index, _)| *index <= commit);
        if let Some((index, since)) = leader.committable
            && elapsed_us(self.events, [since, position]) >= COMMIT_DELAY_US
        {
            let stall = Stall::CommitStalls { term, index, commit: leader.commit };
            self.late_commit = Some(Hint { node, events: [since, position], stall });
        }
    }

    fn acknowledge(&mut self, response: &Message, position: usize) {
        let Some((_, request)) = self.calls.request(self.events, position) else { return };
        let is_own = |leader: &&mut Leader| leader.node == request.from && Some(leader.term) == request.term;
        let Some(leader) = self.leader.as_mut().filter(is_own) else { return };
        let request_event = std::iter::successors(Some(position), |&line| self.calls.previous(line)).last();
        let follower = &mut leader.followers[response.from.index()];
        if let Some((sent, is_answered)) = &mut follower.request {
            *is_answered |= request_event == Some(*sent);
        }
        // Only an entry of the leader's own term can be committed by counting replicas (§5.4.2).
        let stores_own_term_entry = response.ok == Some(true) && request.terms.last() == Some(&leader.term);
        let Some(previous) = request.index.filter(|_| stores_own_term_entry) else { return };
        follower.acknowledged = follower.acknowledged.max(previous + request.terms.len() as u64);
        if leader.committable.is_none() {
            let mut indexes: Vec<u64> = leader.followers.iter().map(|peer| peer.acknowledged).collect();
            indexes.sort();
            // With the leader, n / 2 followers are a majority: of five nodes, take the second highest index.
            let index = indexes[indexes.len() - (indexes.len() / 2).max(1)];
            leader.committable = (index > leader.commit).then_some((index, position));
        }
    }

    /// Checks whether a candidate timed out because the leader sent it nothing. If its vote request reaches the leader,
    /// the leader could have reached the candidate too.
    fn check_silent_leader(&mut self, request: &Message, position: usize) {
        let is_deposed = |leader: &&Leader| leader.node == request.to && Some(leader.term) < request.term;
        let Some(leader) = self.leader.as_ref().filter(is_deposed) else { return };
        // If the leader has sent this follower nothing, the silence began with its election, and no response is due.
        let (since, is_answered) = leader.followers[request.from.index()].request.unwrap_or((leader.elected, true));
        let campaign = self.calls.previous(position).unwrap_or(position);
        if is_answered && elapsed_us(self.events, [since, campaign]) >= SILENCE_US {
            self.silent_leaders += 1;
            let (sent, has_response) =
                leader.followers.iter().filter_map(|follower| follower.request).max().unwrap_or((since, true));
            let (term, follower, count) = (leader.term, request.from, self.silent_leaders);
            let stall = Stall::SilentLeader { term, follower, count, is_waiting: !has_response };
            self.silence = Some(Hint { node: leader.node, events: [sent.min(campaign), campaign], stall });
        }
    }

    fn count_vote(&mut self, response: &Message, position: usize) {
        let others_needed = self.elections.len() / 2;
        let election = &mut self.elections[response.to.index()];
        if self.calls.request(self.events, position).and_then(|(_, request)| request.term) != Some(election.term) {
            return;
        }
        election.answered.insert(response.from);
        if response.ok == Some(true) {
            election.granted.insert(response.from);
        }
        for (voters, series) in [(election.answered, &mut self.answered), (election.granted, &mut self.won)] {
            if voters.len() as usize >= others_needed {
                ElectionSeries::extend(series, election.term, position);
            }
        }
    }

    fn no_leader_hint(&self, series: Option<ElectionSeries>, has_won: bool) -> Option<Hint> {
        let (terms_min, duration_us) = if has_won { WON_MIN } else { ANSWERED_MIN };
        let ElectionSeries { events, terms, .. } =
            series.filter(|run| run.terms >= terms_min && elapsed_us(self.events, run.events) >= duration_us)?;
        Some(Hint { node: self.events[events[1]].node, events, stall: Stall::NoLeader { terms, has_won } })
    }
}

/// At most one hint of each kind. `are_losses_explained` says that another hint already accounts for lost elections.
pub(in crate::trace) fn progress_hints(nodes: usize, events: &[Event], calls: &Calls, is_explained: bool) -> Vec<Hint> {
    let mut monitor = ProgressMonitor {
        events,
        calls,
        leader: None,
        highest_leader_term: 0,
        elections: vec![Election::default(); nodes],
        answered: None,
        won: None,
        blocked: vec![None; nodes],
        silent_leaders: 0,
        silence: None,
        late_commit: None,
    };
    (0..events.len()).for_each(|position| monitor.read(position));
    let blocked = monitor.blocked.iter().flatten().min().and_then(|&(start, kind)| {
        let hint =
            Hint { node: events[start].node, events: [start, events.len() - 1], stall: Stall::BlockedHandler(kind) };
        (elapsed_us(events, hint.events) >= BLOCKED_US).then_some(hint)
    });
    let lost = monitor.no_leader_hint(monitor.answered, false).filter(|_| !is_explained);
    let silence = monitor.silence.filter(|_| monitor.silent_leaders >= SILENT_LEADERS_MIN);
    let no_leader = monitor.no_leader_hint(monitor.won, true).or(lost);
    [blocked, silence, monitor.late_commit, no_leader].into_iter().flatten().collect()
}
