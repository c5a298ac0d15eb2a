//! A headline reports only a [result](super::results) that the run has had since the user's last move, and what it says
//! about the present still holds.

use super::directions::lacks_majority;
use super::facts::{
    Nodes, Template, delivers, has_role, holders, id, is_running, leaders, log, majority, may_defer_change,
    named_nodes, newest_leader, nodes, numbers, status, suffices, term, those, voter_sets, voters_among,
};
use super::report::Report;
use super::results::{Fact, Results, has_name};
use super::trials::is_deposed_by_term;
use raftwerk::raft::{Ballot, ClientResponse, Payload, Replica, ReplicaSet, RoleKind, Rpc, TimerKind};
use raftwerk::session::Session;
use raftwerk::sim::{Command, EventName, Sim, notes_of};
use std::sync::LazyLock;

struct Claim<'a> {
    session: &'a Session,
    sim: &'a Sim,
    /// The results since the user's last move.
    news: Vec<&'a Fact>,
    all: &'a [(u64, Fact)],
    parts: Vec<String>,
    /// The offset that the headline's write links to.
    offset: Option<u64>,
}

/// The position after the user's last move, or 0.
pub fn start_of_news(session: &Session) -> u64 {
    let mut past_actions = session.commands().iter().rev().filter(|action| action.step < session.position());
    let last_move = past_actions.find(|action| match action.command {
        Command::RunNow { event: EventName::Timer { timer, .. } } => {
            matches!(timer.kind, TimerKind::Election | TimerKind::Fetch)
        }
        Command::RunNow { .. } | Command::Drop { .. } => false,
        _ => true,
    });
    last_move.map_or(0, |action| action.step + 1)
}

/// Whether a reason that names an obstacle is true. `None` for any other. Its first node is the one that waits.
pub fn is_true_obstacle(sim: &Sim, reason: &str) -> Option<bool> {
    let named: Vec<u8> = numbers(reason).into_iter().map(|node| node.try_into().expect("a node")).collect();
    let mut flights = sim.flights().filter(|(_, flight)| {
        flight
            .message
            .summary()
            .kind
            .rpc()
            .is_some_and(|rpc| reason.starts_with(&format!("The {} message", rpc.name())))
    });
    let arrives = |node, peer| peer == node || status(sim, peer).is_some() && delivers(sim, node, peer);
    let leader_of = |node| Some(status(sim, node)?.leader?.0 + 1);
    Some(if reason.contains(" a majority") {
        lacks_majority(sim, named[0], reason)
    } else if reason.ends_with("but cannot reach it") {
        !arrives(named[0], leader_of(named[0])?)
    } else if reason.ends_with("but the answer cannot get back") {
        let leader = leader_of(named[0])?;
        arrives(named[0], leader) && !delivers(sim, leader, named[0])
    } else if reason.contains("cannot reach") {
        named[1..].iter().all(|&peer| !arrives(named[0], peer))
    } else if reason.contains("does not hear back from") {
        named[1..].iter().all(|&peer| arrives(named[0], peer) && !delivers(sim, peer, named[0]))
    } else if reason.ends_with("is paused") {
        sim.is_paused(id(named[0]))
    } else if reason.ends_with(" stalled") {
        named.iter().all(|&node| sim.stalled_until_us(id(node), sim.now_us()).is_some())
    } else if reason.ends_with("is held") {
        flights.any(|(_, flight)| flight.held.is_some())
    } else if reason.ends_with("nobody will send it again") {
        // The audit of obstacles shows that no such message comes.
        true
    } else {
        return None;
    })
}

impl Claim<'_> {
    fn nodes(&self, index: usize) -> Nodes {
        named_nodes(&self.parts[index])
    }

    fn node(&self, index: usize) -> u8 {
        *self.nodes(index).first().expect("a node")
    }

    fn number(&self, index: usize) -> usize {
        self.parts[index].parse().expect("a number")
    }

    fn has(&self, is_wanted: impl Fn(&Fact) -> bool) -> bool {
        self.news.iter().any(|fact| is_wanted(fact))
    }

    /// A leader that is shutting down can stop in the event in which it resigns.
    fn has_stepped_down(&self) -> bool {
        self.has(|fact| matches!(fact, Fact::SteppedDown { node, .. } if *node == self.node(0)))
            || self.sim.ended(id(self.node(0))).is_some()
    }

    /// Whether the recent traces have a note with this cause.
    fn has_cause(&self, cause: &str) -> bool {
        let node = id(self.node(0));
        let mut role_changes = self.session.traces().flat_map(|(_, trace)| trace).filter(|event| {
            event.replica == node
                && matches!(event.kind, raftwerk::sim::TraceEventKind::Note(note) if note.role_change().is_some())
        });
        self.has_stepped_down() && role_changes.any(|event| format!("{event:?}").contains(cause))
    }

    /// Whether the named node won the election that lies this many wins before the last one.
    fn has_won_before(&self, later_wins: usize) -> bool {
        let mut winners = self
            .all
            .iter()
            .rev()
            .filter_map(|(_, fact)| if let Fact::Won { node, .. } = fact { Some(*node) } else { None });
        // A leader can also come from a custom state or an edit, or stop in the event in which it wins.
        winners.nth(later_wins).is_none_or(|node| node == self.node(0))
            || self.has_edits()
            || self.sim.ids().any(|node| self.sim.ended(node).is_some())
    }

    fn has_edits(&self) -> bool {
        self.has_command(|command| matches!(command, Command::Edit { .. }))
    }

    /// The nodes that have the committed write in the first placeholder, or a snapshot that has replaced it.
    fn holders(&self) -> Option<Nodes> {
        let offset = self.offset?;
        let entry =
            self.sim.ever_committed(offset).filter(|&entry| has_name(self.sim, offset, entry, &self.parts[0]))?;
        let has_compacted = those(self.sim, |node| offset < log(self.sim, node).start().end_offset);
        Some(&holders(self.sim, offset, entry) | &has_compacted)
    }

    fn is_on_majority(&self) -> bool {
        let voters = nodes(self.sim.voters().all());
        self.holders().is_some_and(|holders| (&holders & &voters).len() >= majority(&voters))
    }

    /// Whether the named node has won since the last move, and is the only leader.
    fn has_won(&self) -> bool {
        let (node, is_successor) = (self.node(0), !self.parts[1].is_empty());
        let is_own_successor = self.has_won_before(1);
        leaders(self.sim) == self.nodes(0)
            && self.news.contains(&&Fact::Won { node, term: term(self.sim, node) })
            && (is_successor || is_own_successor)
    }

    /// The node's present voter sets. A leader can have changed them since its election.
    fn voter_sets_unless_changed(&self) -> Option<Vec<Nodes>> {
        (!self.has(|fact| matches!(fact, Fact::Reconfigured { .. }))).then(|| voter_sets(self.sim, self.node(0)))
    }

    fn has_command(&self, is_wanted: impl Fn(Command) -> bool) -> bool {
        self.session.commands().iter().map(|action| action.command).any(is_wanted)
    }

    fn has_lost_pre_vote(&self) -> bool {
        self.sim.settings().protocol.has_pre_vote() && !self.has(|fact| matches!(fact, Fact::Won { .. }))
    }

    fn has_lost_term(&self) -> bool {
        let (node, term) = (self.node(0), self.number(1).try_into().expect("a term"));
        super::facts::term(self.sim, node) >= term && !self.has(|fact| *fact == Fact::Won { node, term })
    }

    /// Whether a voter has refused the named node because it had a leader.
    fn was_refused_for_leader(&self) -> bool {
        let notes = self.session.traces().flat_map(|(_, trace)| notes_of(trace));
        let refusals = notes.filter(|note| note.vote() == Some((id(self.node(0)), false)));
        refusals.filter_map(|note| note.ballot()).any(|reason| reason == Ballot::HasLeader)
    }

    /// Whether a running leader can exchange messages with a majority.
    fn has_working_leader(&self) -> bool {
        newest_leader(self.sim).is_some_and(|leader| is_running(self.sim, leader) && self.reaches_majority(leader))
    }

    fn reaches_majority(&self, node: u8) -> bool {
        let sim = self.sim;
        let is_linked =
            |peer| peer == node || is_running(sim, peer) && delivers(sim, node, peer) && delivers(sim, peer, node);
        suffices(sim, &voters_among(sim, node, &those(sim, is_linked)), &voter_sets(sim, node), true)
    }

    /// Whether a reason for an open membership change or transfer is true. The first node that it names is the leader.
    fn explains_wait(&self, reason: &str) -> bool {
        if let Some(is_true) = is_true_obstacle(self.sim, reason) {
            return is_true;
        }
        let (sim, named) = (self.sim, numbers(reason));
        let named: Vec<u8> = named.into_iter().map(|node| node.try_into().expect("a node")).collect();
        if reason.contains("must first catch up") || reason.contains("must first hear from") {
            named.iter().all(|&node| status(sim, node).is_some() || sim.flights().any(|(key, _)| key.from == id(node)))
        } else if reason.contains("from its own term") {
            let last_committed = status(sim, named[0]).and_then(|status| status.committed?.checked_sub(1));
            last_committed
                .and_then(|offset| log(sim, named[0]).get(offset))
                .is_none_or(|it| it.epoch < term(sim, named[0]))
        } else if reason == "Meanwhile, it refuses writes" {
            let mut session = self.session.clone();
            let length = log(sim, self.node(0)).end_offset();
            _ = session.act(Command::Append { replica: id(self.node(0)), key: 0, value: 0, count: 1 });
            log(session.sim(), self.node(0)).end_offset() == length
        } else {
            reason == "A majority must first acknowledge the new configuration"
        }
    }

    /// A message that has left before a fault can still get past it.
    fn has_messages_under_way(&self) -> bool {
        self.sim.flights().next().is_some() || self.sim.ids().any(|node| self.sim.has_unfinished_work(node))
    }

    fn has_waiting_read(&self) -> bool {
        self.sim.reads().iter().any(|read| read.response.is_none())
    }

    fn has_refused_read(&self, is_wanted: impl Fn(ClientResponse) -> bool) -> bool {
        self.has(
            |fact| matches!(*fact, Fact::Responded { node, response } if node == self.node(0) && is_wanted(response)),
        )
    }

    /// Whether the named node has reported one of these errors since the last move.
    fn has_failed_with(&self, errors: &[&str]) -> bool {
        let start = start_of_news(self.session);
        let events = self.session.traces().filter(|&(position, _)| position >= start).flat_map(|(_, trace)| trace);
        let mut texts =
            events.filter(|event| event.replica == id(self.node(0))).map(|event| format!("{:?}", event.kind));
        texts.any(|text| errors.iter().any(|error| text.contains(error)))
    }

    /// Whether a majority has the write, and each named voter lacks it for a reason.
    fn commits_without(&self, is_absent: impl Fn(u8) -> bool) -> bool {
        self.is_on_majority()
            && self.holders().is_some_and(|holders| holders.is_disjoint(&self.nodes(1)))
            && self.nodes(1).into_iter().all(|node| self.sim.voters().contains(id(node)) && is_absent(node))
    }

    fn has_answered(&self) -> bool {
        let result = numbers(&self.parts[1]).last().filter(|_| self.parts[1].contains(" = ")).map(|&it| it as u64);
        self.has(|fact| {
            matches!(fact, Fact::Responded { node, response: ClientResponse::Done { value, .. } } if *node == self.node(0) && *value == result)
        })
    }

    fn reads_are(&self, kind: &str) -> bool {
        format!("{:?}", self.sim.settings().protocol).contains(&format!("reads: {kind}"))
    }

    fn has_snapshot(&self, wanted: bool) -> bool {
        // Raft counts entries from 1, and KRaft records from 0.
        let end = self.number(2) as u64 + u64::from(self.parts[1] == "record");
        self.nodes(0)
            .into_iter()
            .all(|node| self.news.contains(&&Fact::Snapshot { node, end_offset: end, is_own: wanted }))
    }

    fn has_snapshot_message(&self, node: u8) -> bool {
        self.sim.flights().any(|(key, flight)| {
            [key.from, key.to].contains(&id(node))
                && matches!(flight.message.summary().kind.rpc(), Some(Rpc::InstallSnapshot | Rpc::FetchSnapshot))
        })
    }

    fn is_snapshot_under_way(&self, leader: u8, to: u8) -> bool {
        let is_sent = self.news.contains(&&Fact::SentSnapshot { node: leader, to });
        [self.node(2), self.node(3)] == [leader, to]
            && is_running(self.sim, to)
            && log(self.sim, leader).start().end_offset > 0
            && (is_sent || self.sim.has_unfinished_work(id(leader)))
            && (self.has_snapshot_message(to)
                || [leader, to].iter().any(|&node| self.sim.has_unfinished_work(id(node))))
    }

    fn have_caught_up(&self) -> bool {
        self.nodes(0).iter().all(|named| self.has(|fact| matches!(fact, Fact::Completed { node, .. } if node == named)))
    }

    /// Whether the named nodes have new disks, with which the leader no longer counts them as voters.
    fn have_lost_votes(&self, index: usize) -> bool {
        let named = self.nodes(index);
        named.is_subset(&self.nodes(0))
            && named.iter().all(|&node| self.sim.directory(id(node)) > 1)
            && newest_leader(self.sim).is_none_or(|leader| voters_among(self.sim, leader, &named).is_empty())
    }

    /// Whether the first placeholder says truly who is a voter in the present configuration.
    fn describes_members(&self) -> bool {
        let (voters, named, sentence) = (nodes(self.sim.voters().all()), self.nodes(0), &self.parts[0]);
        let says = |phrases: &[&str]| phrases.iter().any(|phrase| sentence.contains(phrase));
        let is_true = if sentence.starts_with("The ") {
            named == voters
        } else if says(&["no longer", "removed from"]) {
            says(&["learner"]) || named.is_disjoint(&voters)
        } else if says(&["voter"]) {
            named.is_subset(&voters)
        } else {
            says(&["learner"]) && named.is_disjoint(&voters)
        };
        self.sim.voters().both().is_none() && is_true
    }

    fn has_uncommitted_configuration(&self) -> bool {
        let Some(log) = newest_leader(self.sim).map(|leader| log(self.sim, leader)) else { return false };
        let mut entries =
            (self.sim.committed_log().end_offset()..log.end_offset()).filter_map(|offset| log.get(offset));
        entries.any(|entry| matches!(entry.payload, Payload::Members { .. } | Payload::Voters { .. }))
    }

    fn is_committed_again(&self) -> bool {
        self.news.contains(&&Fact::CommittedAgain { write: self.parts[0].clone() })
    }
}

type Check = fn(&Claim<'_>) -> bool;

/// The headlines about the leader and about elections, each with its reason.
const LEADERSHIP: &[(&str, Check)] = &[
    ("{nodes} is the (new |)leader.", |it| it.has_won() && !it.sim.settings().protocol.changes().is_empty()),
    ("{nodes} is the (new |)leader. A majority voted for it in term {n}.", |it| {
        it.has_won() && term(it.sim, it.node(0)) as usize == it.number(2)
    }),
    ("{nodes} is the (new |)leader. It is the only voter.", |it| {
        it.has_won() && it.voter_sets_unless_changed().is_none_or(|sets| sets == [it.nodes(0)])
    }),
    ("{nodes} is the (new |)leader. Majorities of both the old and the new voters voted for it.", |it| {
        it.has_won() && it.voter_sets_unless_changed().is_none_or(|sets| sets.len() == 2)
    }),
    ("{nodes} is the (new |)leader. {nodes} transferred the leadership to it.", |it| {
        it.has_won()
            && it.has(|fact| matches!(fact, Fact::SteppedDown { node, .. } if *node == it.node(2)))
            && it.has_command(|command| matches!(command, Command::Transfer { .. }))
    }),
    ("{nodes} is the (new |)leader. Its later term has deposed {nodes}.", |it| {
        let deposed = Fact::SteppedDown { node: it.node(2), later_term: Some(term(it.sim, it.node(0))) };
        it.has_won() && (it.news.contains(&&deposed) || it.sim.ended(id(it.node(2))).is_some())
    }),
    ("{nodes} is the (new |)leader. It steps down when it hears of term {n}.", |it| {
        it.has_won() && is_deposed_by_term(it.sim, it.node(0), it.number(2))
    }),
    ("There is no leader. {nodes}, the previous leader, is down.", |it| {
        leaders(it.sim).is_empty() && status(it.sim, it.node(0)).is_none() && it.has_won_before(0)
    }),
    ("{nodes} stepped down. It learned of term {n}(?: from node [0-9]+)?.", |it| {
        it.news.contains(&&Fact::SteppedDown { node: it.node(0), later_term: it.number(1).try_into().ok() })
            || it.sim.ended(id(it.node(0))).is_some()
    }),
    ("{nodes} stepped down. It is transferring its leadership to {nodes}.", |it| {
        it.has_stepped_down() && it.has_command(|command| matches!(command, Command::Transfer { .. }))
    }),
    ("{nodes} stepped down. It had not heard from a majority.", |it| it.has_cause("QuorumLost")),
    ("{nodes} resigned. Too few voters were fetching from it.", |it| it.has_cause("QuorumLost")),
    ("{nodes} (?:stepped down|resigned). It has committed its own removal.", |it| it.has_cause("Removed")),
    ("{nodes} resigned. It was asked to shut down.", |it| it.has_cause("ShuttingDown")),
    ("{nodes} (?:stepped down|resigned).", |it| it.has_stepped_down()),
    ("{nodes} did not win its pre-vote. The others still have a leader.", |it| {
        it.has_lost_pre_vote() && it.was_refused_for_leader() && it.has_working_leader()
    }),
    ("{nodes} did not win its pre-vote. The others still believe that they have a leader.", |it| {
        it.has_lost_pre_vote() && it.was_refused_for_leader()
    }),
    // `defeats` tests the reasons of these two, and rejects any that it does not know.
    ("{nodes} did not win its pre-vote(?:. {*})?.", |it| it.has_lost_pre_vote()),
    ("{nodes} did not win term {n}(?:. {*})?.", |it| it.has_lost_term()),
];

/// The headlines that say something of a node that may be down, cut off or absent.
const ABSENCES: &[(&str, Check)] = &[
    ("{*} is committed. A majority has it.", |it| it.is_on_majority()),
    ("{*} is committed. A majority has it, although {nodes} (?:is|are) down.", |it| {
        it.commits_without(|node| status(it.sim, node).is_none())
    }),
    ("{*} is committed. A majority has it, although {nodes} (?:is|are) out of reach.", |it| {
        let leader = newest_leader(it.sim).expect("a leader");
        it.commits_without(|node| !is_running(it.sim, node) || !delivers(it.sim, leader, node))
    }),
    ("{*} is committed. {nodes} is the only voter.", |it| {
        it.is_on_majority() && nodes(it.sim.voters().all()) == it.nodes(1)
    }),
    ("The read waits. A majority must first confirm that {nodes} is still the leader.", |it| {
        has_role(it.sim, it.node(0), RoleKind::Leader)
            && it.has_waiting_read()
            && (it.reaches_majority(it.node(0)) || it.has_messages_under_way())
            && !it.reads_are("Local")
    }),
    ("The read waits. {nodes} cannot reach a majority to confirm that it is still the leader.", |it| {
        has_role(it.sim, it.node(0), RoleKind::Leader)
            && it.has_waiting_read()
            && lacks_majority(it.sim, it.node(0), "cannot reach")
    }),
    ("{nodes} refused the read. It does not know who the leader is.", |it| {
        it.has_refused_read(|response| response == ClientResponse::NotLeader { leader: None })
    }),
    ("{*}. The leader already uses the new configuration, but has not committed it.", |it| {
        let is_under_way = it.parts[0].contains(" being ") || it.parts[0].contains(" becoming ");
        is_under_way && it.describes_members() && it.has_uncommitted_configuration()
    }),
    ("{*}. The change is committed, and a majority is {n} of {n} voters?.", |it| {
        let voters = nodes(it.sim.voters().all());
        it.describes_members() && [it.number(1), it.number(2)] == [majority(&voters), voters.len()]
    }),
];

/// The headlines that need a link that is blocked in one direction, or a lost snapshot.
const ONE_WAY: &[(&str, Check)] = &[
    (
        "The read waits. {nodes} does not hear back from a majority, so it cannot confirm that it is still the leader.",
        |it| {
            has_role(it.sim, it.node(0), RoleKind::Leader)
                && it.has_waiting_read()
                && lacks_majority(it.sim, it.node(0), "does not hear back")
        },
    ),
    ("The snapshot for {nodes} was lost. That node is still behind, so the leader must send it again.", |it| {
        let was_sent = |fact: &Fact| matches!(*fact, Fact::SentSnapshot { to, .. } if to == it.node(0));
        it.has(was_sent) && !it.has_snapshot_message(it.node(0))
    }),
];

const REQUESTS: &[(&str, Check)] = &[
    ("{*} is committed. {nodes}, the new leader, inherited it from term {n}.", |it| {
        let entry = it.offset.and_then(|offset| it.sim.ever_committed(offset));
        it.holders().is_some()
            && entry.is_some_and(|entry| entry.epoch as usize == it.number(2))
            && newest_leader(it.sim) == Some(it.node(1))
            && term(it.sim, it.node(1)) as usize > it.number(2)
    }),
    ("The client retries {*} at {nodes}. It does not know whether its earlier attempt succeeded.", |it| {
        let mut requests = it.sim.clients().iter().flat_map(|client| client.requests());
        it.news.contains(&&Fact::Retried) && requests.any(|request| request.is_doubtful && !request.is_settled())
    }),
    ("{*} is applied twice. Both the first attempt and the retry were committed.", |it| it.is_committed_again()),
    ("{*} is applied twice. Two entries for the same request were committed.", |it| it.is_committed_again()),
    ("{*} is applied only once. It was committed twice, but the client’s session reveals the duplicate.", |it| {
        it.is_committed_again()
    }),
    ("The read waits. {nodes} must first hear from the leader how much is committed.", |it| {
        // A pre-vote does not change the term, so the node still accepts the leader's response.
        [RoleKind::Follower, RoleKind::Prospective].into_iter().any(|role| has_role(it.sim, it.node(0), role))
    }),
    ("The read waits. {nodes} must first commit an entry from its own term.", |it| {
        let (node, log) = (it.node(0), log(it.sim, it.node(0)));
        let last_committed = status(it.sim, node).and_then(|it| it.committed?.checked_sub(1));
        has_role(it.sim, node, RoleKind::Leader)
            && last_committed.and_then(|offset| log.get(offset)).is_none_or(|entry| entry.epoch < term(it.sim, node))
    }),
    ("The read waits. {nodes} must first apply the committed entries.", |it| {
        let applied = it.sim.replica(id(it.node(0))).map(|replica| replica.listener().next_offset());
        applied < Some(it.sim.committed_log().end_offset())
    }),
    ("The read waits. It goes through the log, so {nodes} must first commit its entry.", |it| it.reads_are("Log")),
    ("The read waits. {*}.", |it| it.has_waiting_read() && is_true_obstacle(it.sim, &it.parts[0]) == Some(true)),
    ("A majority has confirmed that {nodes} still leads.", |it| has_role(it.sim, it.node(0), RoleKind::Leader)),
    ("{nodes} answered the read with {*}. It first had a majority confirm that it is still the leader.", |it| {
        it.has_answered() && !it.reads_are("Local") && !it.reads_are("Log")
    }),
    ("{nodes} answered the read with {*}. It first asked the leader how much is committed.", |it| it.has_answered()),
    ("{nodes} answered the read with {*}. It did not ask any other node.", |it| {
        it.has_answered() && (it.reads_are("Local") || it.sim.voters().all() == ReplicaSet::only(id(it.node(0))))
    }),
    ("{nodes} answered the read with {*}. It held a lease, so it did not have to ask the others.", |it| {
        it.has_answered() && it.reads_are("Lease")
    }),
    ("{nodes} answered the read with ([^.]+).", |it| it.has_answered()),
    ("{nodes} refused the read. It is not the leader.", |it| {
        it.has_refused_read(|response| matches!(response, ClientResponse::NotLeader { leader: Some(_) }))
    }),
    ("{nodes} refused the read. It is transferring its leadership to {nodes}.", |it| {
        it.has_refused_read(|response| response == ClientResponse::Transferring { to: id(it.node(1)) })
    }),
    ("{nodes} refused the (?:write|membership change|request). It is not the leader.", |it| {
        it.has_failed_with(&["NotLeader"])
    }),
    ("{nodes} refused the request. It is transferring its leadership to {nodes}.", |it| {
        it.has_failed_with(&["Transferring"])
    }),
    ("{nodes} refused the request. There is nothing new to put into a snapshot.", |it| {
        it.has_failed_with(&["NothingNew"])
    }),
    ("{nodes} refused the membership change. The previous change is not committed yet.", |it| {
        it.has_failed_with(&["Busy", "LastNotCommitted"])
    }),
    ("{nodes} refused the membership change. It has not committed anything in its own term yet.", |it| {
        it.has_failed_with(&["NothingCommitted"])
    }),
    ("{nodes} refused the membership change. This cluster uses a static quorum.", |it| {
        it.has_failed_with(&["Configured"])
    }),
    ("{nodes} refused the (?:write|membership change|request).", |it| it.has_failed_with(&["Refused"])),
    ("{nodes} gave up the membership change. The new voter had not caught up.", |it| {
        it.has_failed_with(&["Behind", "TimedOut"])
    }),
    ("{nodes} gave up the membership change. It did not finish in time.", |it| it.has_failed_with(&["TimedOut"])),
    ("{nodes} gave up the membership change. The new voter did not respond.", |it| {
        it.has_failed_with(&["Unreachable"])
    }),
    ("{nodes} gave up the leadership transfer. {nodes} did not take over in time.", |it| {
        it.has_command(|command| matches!(command, Command::Transfer { .. }))
            && !it.has(|fact| matches!(fact, Fact::Won { node, .. } if *node == it.node(1)))
    }),
    ("{nodes} did not start an election. Only a voter may do that.", |it| {
        it.sim.replica(id(it.node(0))).is_some_and(|replica| !replica.may_campaign())
    }),
    ("Joint consensus is in effect. A decision needs {n} of the {n} old voters, and {n} of the {n} new ones.", |it| {
        let sizes = it.sim.voters().both().map(|sets| sets.map(nodes).map(|set| [majority(&set), set.len()]).concat());
        sizes == Some((0..4).map(|index| it.number(index)).collect())
    }),
    ("{nodes} (?:is waiting to become a voter|are waiting to become voters)(?:. {*})?.", |it| {
        it.nodes(0).iter().all(|&node| !it.sim.voters().contains(id(node)) || leaders(it.sim).len() > 1)
            && it.has_command(|command| matches!(command, Command::ChangeMembers { .. }))
            && it.parts.get(1).is_none_or(|reason| it.explains_wait(reason))
    }),
    ("The membership change is not committed yet(?:. {*})?.", |it| {
        let is_deferred = leaders(it.sim).into_iter().any(|leader| may_defer_change(it.session, leader));
        (it.has_uncommitted_configuration() || is_deferred || leaders(it.sim).len() > 1)
            && it.parts.first().is_none_or(|reason| it.explains_wait(reason))
    }),
    ("{nodes} is transferring its leadership to {nodes}(?:. {*})?.", |it| {
        it.sim.replica(id(it.node(0))).is_some_and(|replica| replica.transfer_target() == Some(id(it.node(1))))
            && it.parts.get(2).is_none_or(|reason| it.explains_wait(reason))
    }),
];

const CATCHING_UP: &[(&str, Check)] = &[
    ("{nodes} (?:has|have) taken a snapshot. The snapshot replaces the log up to (entry|record) {n}.", |it| {
        it.has_snapshot(true)
            && it.nodes(0).into_iter().all(|node| log(it.sim, node).start().end_offset >= it.number(2) as u64)
    }),
    ("{nodes} (?:has|have) taken a snapshot. The snapshot covers everything up to (entry|record) {n}.", |it| {
        it.has_snapshot(true)
    }),
    ("{nodes} has installed the leader’s snapshot. The snapshot covers everything up to (entry|record) {n}.", |it| {
        it.has_snapshot(false)
    }),
    (
        "{nodes} has caught up by installing a snapshot. The snapshot covers everything up to (entry|record) {n}.",
        |it| it.has_snapshot(false) && it.have_caught_up(),
    ),
    ("{nodes} sends its snapshot to {nodes}. {nodes} has discarded the entries that {nodes} needs.", |it| {
        it.is_snapshot_under_way(it.node(0), it.node(1))
    }),
    ("{nodes} fetches a snapshot from {nodes}. {nodes} has discarded the records that {nodes} needs.", |it| {
        it.is_snapshot_under_way(it.node(1), it.node(0))
    }),
    ("{nodes} (?:has|have) caught up with the leader.", |it| {
        let counts =
            |leader| voters_among(it.sim, leader, &it.nodes(0)) == &it.nodes(0) & &nodes(it.sim.voters().all());
        it.have_caught_up()
            && newest_leader(it.sim).is_some_and(|leader| counts(leader) || it.sim.voters().both().is_some())
    }),
    (
        "{nodes} (?:has|have) caught up with the leader. {nodes} (?:has lost its disk, so it is now an observer|have lost their disks, so they are now observers) without a vote.",
        |it| it.have_caught_up() && it.have_lost_votes(1),
    ),
    (
        "{nodes} has (?:caught up by installing a|installed the leader’s) snapshot. {nodes} has lost its disk, so it is now an observer without a vote.",
        |it| it.has(|fact| matches!(*fact, Fact::Snapshot { node, .. } if node == it.node(0))) && it.have_lost_votes(1),
    ),
    ("{nodes}’s log has lost {*}.", |it| {
        it.has(|fact| matches!(fact, Fact::Deleted { node, .. } if *node == it.node(0)))
    }),
];

fn rows() -> impl Iterator<Item = (&'static str, Check)> {
    [LEADERSHIP, ABSENCES, ONE_WAY, REQUESTS, CATCHING_UP].into_iter().flatten().copied()
}

/// Checks a headline with its reason, whose write links to `offset`. Returns false for any other headline.
pub fn audit(session: &Session, results: &Results, headline: &str, offset: Option<u64>, report: &mut Report) -> bool {
    static TEMPLATES: LazyLock<Vec<(Template, Check)>> =
        LazyLock::new(|| rows().map(|(text, check)| (Template::new(text), check)).collect());
    let found = TEMPLATES.iter().find_map(|(template, check)| Some((template.read(headline)?, template.text, check)));
    let Some((parts, name, check)) = found else { return false };
    let news = results.since(start_of_news(session)).collect();
    let claim = Claim { session, sim: session.sim(), news, all: &results.facts, parts, offset };
    report.reach(name, || headline.to_owned());
    if !check(&claim) {
        report.fault(session, format!("false: {name}"), || format!("{headline} {:?}", claim.news));
    }
    true
}

/// Words of the sentences that the random scenes need not reach, each with the reason.
const RARE: [(&str, &str); 9] = [
    ("lost its disk", "it needs a KRaft voter with a new disk, which `a_kraft_voter_with_a_new_disk` has"),
    ("when it hears of term", "it needs a vote that is overtaken by a later term, which the election by hand has"),
    ("has lost", "it needs a disk that loses acknowledged entries, which the audit of disks has"),
    ("taken a snapshot. The snapshot covers", "it needs a log that is kept after its snapshot, as with a slow disk"),
    ("both the old and the new", "it needs an election during joint consensus, which `cases` has"),
    ("stepped down. It is transferring", "the target's election is the headline, unless the target fails just then"),
    ("refused the read. It is transferring", "only a read through the log is refused during a transfer"),
    ("did not respond", "it needs the leader's request timeout to end before the timeout of the change"),
    ("did not start an election", "the page offers no forced timeout for a node that is not a voter"),
];

pub fn expected() -> impl Iterator<Item = String> {
    let texts = [LEADERSHIP, REQUESTS, CATCHING_UP].into_iter().flatten().map(|&(text, _)| text.to_owned());
    texts.filter(move |text| text != LEADERSHIP[0].0 && !RARE.iter().any(|(words, _reason)| text.contains(words)))
}

pub fn expected_one_way() -> impl Iterator<Item = String> {
    ONE_WAY.iter().map(|&(text, _)| text.to_owned())
}

pub fn expected_absences() -> impl Iterator<Item = String> {
    ABSENCES.iter().map(|&(text, _)| text.to_owned())
}
