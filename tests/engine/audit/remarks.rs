//! The remark on a headline is true. The checks read the nodes' raw state and the messages that they have exchanged.

use super::facts::{
    Nodes, Template, delivers, holders, id, is_quorum, is_running, log, named_nodes, newest_leader, nodes, status,
    term, those, voter_sets,
};
use super::news::start_of_news;
use super::report::Report;
use super::results::{Fact, Results, write_name};
use raftwerk::raft::{AnyKind, MessageSummary, Payload, Replica, ReplicaId, RoleKind, Status, Traffic, Verdict};
use raftwerk::session::Session;
use raftwerk::sim::{AppendedAt, ClientState, Command, Outcome, Sim, TraceEventKind};
use std::sync::LazyLock;

type Message = MessageSummary<AnyKind>;

#[derive(Clone)]
struct NodeState {
    /// `None` while it is down.
    status: Option<Status>,
    /// The term of its last entry, and the length of its log.
    log_end: (u32, u64),
    votes: Nodes,
}

fn node_states(sim: &Sim) -> Vec<NodeState> {
    let state_of = |node| NodeState {
        status: status(sim, node),
        log_end: (log(sim, node).last_epoch(), log(sim, node).end_offset()),
        votes: sim.replica(id(node)).map(|replica| nodes(replica.votes().granted)).unwrap_or_default(),
    };
    (1..=sim.replicas()).map(state_of).collect()
}

/// What the checks need of one step.
pub struct Step {
    pub position: u64,
    before: Vec<NodeState>,
    after: Vec<NodeState>,
    events: Vec<(ReplicaId, TraceEventKind)>,
}

impl Step {
    pub fn last(session: &Session, before: &Sim) -> Self {
        Self {
            position: session.begun(),
            before: node_states(before),
            after: node_states(session.sim()),
            events: session.last_step().iter().map(|event| (event.replica, event.what)).collect(),
        }
    }

    fn old(&self, node: u8) -> Option<Status> {
        self.before.get(id(node).index())?.status
    }

    fn new_status(&self, node: u8) -> Option<Status> {
        self.after.get(id(node).index())?.status
    }

    /// The messages that a node has received, with their senders.
    fn received(&self, node: u8) -> impl Iterator<Item = (u8, Message)> {
        self.events.iter().filter_map(move |&(receiver, event)| match event {
            TraceEventKind::Delivered { from, summary, .. } if receiver == id(node) => Some((from.0 + 1, summary)),
            _ => None,
        })
    }

    fn has_sent(&self, node: u8, is_wanted: impl Fn(u8, Message) -> bool) -> bool {
        self.events.iter().any(|&(sender, event)| {
            sender == id(node)
                && matches!(event, TraceEventKind::Sent { to, summary, .. } if is_wanted(to.0 + 1, summary))
        })
    }

    fn keeps_log(&self, node: u8) -> bool {
        self.before[id(node).index()].log_end == self.after[id(node).index()].log_end
    }

    fn commands(&self) -> impl Iterator<Item = Command> {
        self.events
            .iter()
            .filter_map(|(_, event)| if let TraceEventKind::Command(it) = event { Some(*it) } else { None })
    }
}

struct Claim<'a> {
    sim: &'a Sim,
    all_steps: &'a [Step],
    /// The steps from the user's last move on.
    steps: &'a [Step],
    facts: Vec<&'a Fact>,
    parts: Vec<String>,
    /// The headline without the remark.
    rest: String,
}

fn is_vote_request(message: Message) -> bool {
    message.traffic() == Traffic::Votes && message.verdict == Verdict::REQUEST
}

impl Claim<'_> {
    fn nodes(&self, index: usize) -> Nodes {
        named_nodes(&self.parts[index])
    }

    fn node(&self, index: usize) -> u8 {
        *self.nodes(index).first().expect("a node")
    }

    fn number(&self, index: usize) -> u32 {
        self.parts[index].parse().expect("a number")
    }

    /// Whether each node in the first placeholder passes a test in some step since the last move.
    fn each_has_step(&self, test: impl Fn(&Step, u8) -> bool) -> bool {
        self.nodes(0).into_iter().all(|node| self.steps.iter().any(|step| test(step, node)))
    }

    /// The same for a node that has received a message from the node in the second placeholder. It may have been paused or
    /// busy, so the message can have arrived in an earlier step.
    fn each_has_handled(&self, test: impl Fn(&Step, u8, Message) -> bool) -> bool {
        self.each_has_step(|step, node| {
            let earlier_steps = self.all_steps.iter().rev().skip_while(|other| other.position > step.position);
            let mut messages = earlier_steps.flat_map(|other| other.received(node));
            step.events.iter().any(|&(actor, _)| actor == id(node))
                && messages.any(|(sender, message)| sender == self.node(1) && test(step, node, message))
        })
    }

    /// Whether the trace of each named node has this word. For results that leave neither a state nor a message.
    fn each_has_traced(&self, words: &[&str]) -> bool {
        self.each_has_step(|step, node| {
            let own_events = step.events.iter().filter(|&&(actor, _)| actor == id(node));
            own_events.map(|event| format!("{event:?}")).any(|text| words.iter().any(|word| text.contains(word)))
        })
    }

    fn has_voted_for_rival(&self) -> bool {
        self.each_has_handled(|step, node, message| {
            is_vote_request(message)
                && step.old(node).is_some_and(|old| old.epoch == message.epoch && old.voted == Some(id(self.node(2))))
        }) && self.node(1) != self.node(2)
    }

    fn has_failed_check(&self) -> bool {
        self.each_has_traced(&["Mismatch"]) && !self.is_kraft()
    }

    fn has_restarted(&self, is_wiped: bool) -> bool {
        self.each_has_step(|step, node| {
            step.commands().any(|it| it == Command::Restart { replica: id(node), is_wiped })
        })
    }

    fn has_timed_out(&self) -> bool {
        self.each_has_step(|step, node| {
            let is_leading = step.old(self.node(1)).is_some_and(|status| status.role == RoleKind::Leader);
            let was_following = step.old(node).is_some_and(|old| old.leader == Some(id(self.node(1))));
            let has_left = step.new_status(node).is_some_and(|new| new.role != RoleKind::Follower);
            is_leading && was_following && has_left
        })
    }

    fn leader(&self) -> u8 {
        newest_leader(self.sim).expect("a leader")
    }

    fn linked_nodes(&self, leader: u8) -> Nodes {
        let sim = self.sim;
        those(sim, |node| {
            node == leader || is_running(sim, node) && delivers(sim, leader, node) && delivers(sim, node, leader)
        })
    }

    fn reaches_majority(&self, leader: u8) -> bool {
        is_quorum(&self.linked_nodes(leader), &voter_sets(self.sim, leader))
    }

    fn follows_leader(&self, node: u8) -> bool {
        status(self.sim, node).is_some_and(|it| it.leader == Some(id(self.leader())))
    }

    /// The name of the write that the headline is about.
    fn write(&self) -> String {
        let subject = self.rest.split(" is committed").next().and_then(|it| it.split(" has reached").next());
        subject.expect("a write").trim_start_matches("A retry of ").to_owned()
    }

    fn committed_offset(&self, name: &str) -> Option<u64> {
        (0..self.sim.committed_log().end_offset())
            .rfind(|&offset| self.sim.ever_committed(offset).and_then(write_name).is_some_and(|it| it == name))
    }

    fn have_learned_commit(&self) -> bool {
        let is_about_all = self.parts[0].ends_with("followers");
        let followers = if is_about_all { those(self.sim, |node| node != self.leader()) } else { self.nodes(0) };
        followers.iter().all(|named| {
            self.facts.iter().any(|fact| matches!(fact, Fact::Learned { node, writes } if node == named && writes.contains(&self.write())))
        })
    }

    /// Whether a majority has the write, and too few of its acknowledgements have reached the leader.
    fn has_unheard_majority(&self) -> bool {
        let (leader, sets) = (self.leader(), voter_sets(self.sim, self.leader()));
        let peers = self.sim.replica(id(leader)).and_then(Replica::peers).expect("a leader has peers");
        let log = log(self.sim, leader);
        (self.sim.committed_log().end_offset()..log.end_offset()).any(|offset| {
            let Some(entry) = log.get(offset).filter(|&entry| write_name(entry) == Some(self.write())) else {
                return false;
            };
            let is_known =
                |node| node == leader || peers.iter().any(|it| it.id == id(node) && it.matched > Some(offset));
            is_quorum(&holders(self.sim, offset, entry), &sets) && !is_quorum(&those(self.sim, is_known), &sets)
        })
    }

    /// The end of the no-op entry of the leader's term.
    fn no_op_end(&self) -> Option<u64> {
        let (log, term) = (log(self.sim, self.leader()), term(self.sim, self.leader()));
        let is_no_op =
            |offset| log.get(offset).is_some_and(|entry| entry.epoch == term && entry.payload == Payload::NoOp);
        (0..log.end_offset()).find(|&offset| is_no_op(offset)).map(|offset| offset + 1)
    }

    fn known_commit(&self) -> Option<u64> {
        status(self.sim, self.leader())?.committed
    }

    fn was_in_role(&self, node: u8, role: RoleKind, term: u32) -> bool {
        let mut states = self.all_steps.iter().flat_map(|step| [step.old(node), step.new_status(node)]).flatten();
        states.any(|status| (status.role, status.epoch) == (role, term))
    }

    fn is_kraft(&self) -> bool {
        self.sim.settings().protocol.family() == raftwerk::raft::Family::KRaft
    }
}

type Check = fn(&Claim<'_>) -> bool;

const REMARKS: &[(&str, Check)] = &[
    ("{nodes} refused to vote for {nodes}, because it had voted for {nodes}.", |it| it.has_voted_for_rival()),
    ("{nodes} refused to vote for {nodes}: it has kept its vote for {nodes} across its restart.", |it| {
        let (node, rival) = (it.node(0), Some(id(it.node(2))));
        let is_restart =
            |step: &Step| step.old(node).is_none() && step.new_status(node).is_some_and(|it| it.voted == rival);
        it.has_voted_for_rival() && it.all_steps.iter().any(is_restart)
    }),
    ("{nodes} refused to vote for {nodes}, whose log was less up-to-date.", |it| {
        it.each_has_handled(|step, node, message| {
            let own_end = step.before[id(node).index()].log_end;
            let asked_with_less = |earlier: &Step| {
                earlier.new_status(it.node(1)).is_some_and(|status| status.epoch == message.epoch)
                    && earlier.after[id(it.node(1)).index()].log_end < own_end
            };
            is_vote_request(message) && it.all_steps.iter().any(asked_with_less)
        })
    }),
    ("{nodes} ignored the vote request from {nodes}, to protect a leader that may still be active.", |it| {
        it.sim.settings().protocol.has_check_quorum()
            && it.each_has_handled(|step, node, message| {
                is_vote_request(message)
                    && step.old(node).map(|old| old.epoch) == step.new_status(node).map(|new| new.epoch)
            })
    }),
    ("{nodes} rejected a request from {nodes}, because it was from an earlier term.", |it| {
        it.each_has_handled(|step, node, message| {
            message.verdict == Verdict::REQUEST && step.new_status(node).is_some_and(|new| message.epoch < new.epoch)
        })
    }),
    ("{nodes} ignored a late (?:[A-Za-z ]+) from {nodes}, because term {n} is over.", |it| {
        it.each_has_handled(|step, node, message| {
            message.epoch == it.number(2)
                && step.old(node).is_some_and(|old| old.epoch > message.epoch)
                && step.keeps_log(node)
        })
    }),
    ("{nodes} ignored the records in a response that it was no longer waiting for.", |it| {
        it.each_has_step(|step, node| step.received(node).any(|(_, it)| it.entries > 0) && step.keeps_log(node))
    }),
    ("{nodes} received entries that (?:it|they) already had, and left (?:its log|their logs) unchanged.", |it| {
        it.each_has_step(|step, node| {
            step.received(node).any(|(_, it)| it.entries > 0 && it.verdict == Verdict::REQUEST)
                && step.keeps_log(node)
                && step.has_sent(node, |_, reply| reply.verdict != Verdict::Refused)
        })
    }),
    ("{nodes} was asked again, and repeated its vote for {nodes}.", |it| {
        it.each_has_handled(|step, node, message| {
            let has_voted = |status: Status| status.epoch == message.epoch && status.voted == Some(id(it.node(1)));
            is_vote_request(message) && step.old(node).is_some_and(has_voted)
        })
    }),
    ("{nodes} received {nodes}’s vote twice, but counts it only once.", |it| {
        it.each_has_step(|step, node| {
            let [old, new] = [&step.before, &step.after].map(|states| &states[id(node).index()].votes);
            step.received(node).any(|(sender, vote)| sender == it.node(1) && vote.verdict == Verdict::Granted)
                && old.contains(&it.node(1))
                && old == new
        })
    }),
    ("{nodes} rejected an AppendEntries that failed the consistency check.", |it| it.has_failed_check()),
    ("The consistency check failed on {nodes} at first, so the leader went back in its log.", |it| {
        it.has_failed_check() && it.nodes(0).into_iter().any(|node| it.steps.iter().any(|step| !step.keeps_log(node)))
    }),
    ("{nodes} answered a Fetch from {nodes} with the offset at which their logs diverge.", |it| {
        it.each_has_traced(&["ToldDiverging"])
            && it.each_has_handled(|_, _, message| message.kind.rpc() == Some("Fetch"))
    }),
    ("{nodes} refused a client’s request, because only the leader may handle it.", |it| {
        it.each_has_step(|step, node| step.new_status(node).is_some_and(|new| new.role != RoleKind::Leader))
            && it.each_has_traced(&["NotLeader", "Declined"])
    }),
    ("{nodes} refused a request while it was transferring its leadership to {nodes}.", |it| {
        it.each_has_traced(&["Transferring"])
    }),
    ("{nodes} gave up transferring its leadership, because {nodes} did not take over in time.", |it| {
        it.each_has_traced(&["KeepsLeading"])
    }),
    ("{nodes} timed out but started no election, because only voters may.", |it| it.each_has_traced(&["NoVote"])),
    ("{nodes} refused a membership change, because the previous one was not committed yet.", |it| {
        it.each_has_traced(&["Busy", "LastNotCommitted"])
    }),
    ("{nodes} refused a membership change, because it had committed nothing in its term yet.", |it| {
        it.each_has_traced(&["NothingCommitted"])
    }),
    ("{nodes} gave up a membership change, because the new voter had not caught up.", |it| {
        it.each_has_traced(&["Behind", "ChangeEnded { how: TimedOut"])
    }),
    ("{nodes} gave up a membership change, because the new voter did not respond.", |it| {
        it.each_has_traced(&["Unreachable"])
    }),
    ("{nodes} refused a membership change, because this cluster uses a static quorum.", |it| {
        it.each_has_traced(&["Configured"])
    }),
    ("{nodes} did not carry out a membership change.", |it| it.each_has_traced(&["Refused(Change", "ChangeRefused"])),
    ("{nodes} timed out without a heartbeat, although {nodes} had not crashed.", |it| it.has_timed_out()),
    ("{nodes} timed out on a faster clock, although {nodes} had not crashed.", |it| {
        let rate = |node| it.sim.clock(id(node)).rate_ppm;
        it.has_timed_out() && it.nodes(0).into_iter().all(|node| rate(node) > rate(it.node(1)))
    }),
    ("{nodes} timed out, and {nodes}, the previous leader, is paused.", |it| {
        it.has_timed_out() && it.sim.is_paused(id(it.node(1)))
    }),
    ("{nodes} (?:is|are) paused, and handles? no messages.", |it| {
        it.nodes(0).into_iter().all(|node| it.sim.is_paused(id(node)))
    }),
    ("{nodes} has resumed after a pause.", |it| {
        it.each_has_step(|step, node| step.commands().any(|command| command == Command::Resume { replica: id(node) }))
    }),
    ("{nodes} had restarted with (?:an empty disk|empty disks).", |it| {
        let commands: Vec<_> = it.all_steps.iter().flat_map(Step::commands).collect();
        it.nodes(0).into_iter().all(|node| commands.contains(&Command::Restart { replica: id(node), is_wiped: true }))
    }),
    ("{nodes} could not fetch from {nodes} within the fetch timeout.", |it| it.has_timed_out() && it.is_kraft()),
    ("{nodes} (?:has|have) found the leader without an election.", |it| {
        let is_new_term = |step: &Step, node| {
            let [old, new] = [step.old(node), step.new_status(node)];
            old.zip(new).is_some_and(|(old, new)| new.role == RoleKind::Candidate && new.epoch > old.epoch)
        };
        it.nodes(0).into_iter().all(|node| it.follows_leader(node))
            && it.each_has_step(|step, node| {
                step.old(node).is_some_and(|old| (old.leader, old.epoch) != (Some(id(it.leader())), term(it.sim, node)))
            })
            && it.steps.iter().all(|step| those(it.sim, |node| is_new_term(step, node)).is_empty())
    }),
    ("{nodes} restarted with an empty disk, and so lost its term, vote and log.", |it| it.has_restarted(true)),
    ("{nodes} restarted, but did not resume leading term {n}.", |it| {
        let leads = |status: Status| (status.role, status.epoch) == (RoleKind::Leader, it.number(1));
        it.has_restarted(false)
            && it.was_in_role(it.node(0), RoleKind::Leader, it.number(1))
            && !it.steps.iter().filter_map(|step| step.new_status(it.node(0))).any(leads)
    }),
    ("{nodes} has learned what is committed, and has rebuilt its state machine from its own log.", |it| {
        let applied = it.sim.replica(id(it.node(0))).map(|replica| replica.listener().next_offset());
        it.has_restarted(false)
            && applied >= Some(it.sim.committed_log().end_offset())
            && it.steps[1..].iter().all(|step| step.keeps_log(it.node(0)))
    }),
    ("{nodes} restarted with the term, vote and log on its disk, but has yet to learn what is committed.", |it| {
        let known_ends = (1..=it.sim.replicas()).filter_map(|node| it.sim.status(id(node))?.committed);
        let end = known_ends.fold(it.sim.committed_log().end_offset(), u64::max);
        it.has_restarted(false) && status(it.sim, it.node(0)).is_some_and(|status| status.committed.unwrap_or(0) < end)
    }),
    ("{nodes} restarted with the term, vote and log on its disk.", |it| it.has_restarted(false)),
    ("It still has a majority without {nodes}.", |it| {
        it.reaches_majority(it.leader()) && it.linked_nodes(it.leader()).is_disjoint(&it.nodes(0))
    }),
    ("It can no longer reach a majority.", |it| !it.reaches_majority(it.leader())),
    ("{nodes} lost that election, and now follows? it.", |it| {
        let won_term = term(it.sim, it.leader());
        it.nodes(0)
            .into_iter()
            .all(|node| it.follows_leader(node) && it.was_in_role(node, RoleKind::Candidate, won_term))
    }),
    ("Its later term has deposed {nodes}.", |it| {
        it.facts.contains(&&Fact::SteppedDown { node: it.node(0), later_term: Some(term(it.sim, it.leader())) })
    }),
    ("Term {n} passed without a leader.", |it| {
        let has_had = |role| !those(it.sim, |node| it.was_in_role(node, role, it.number(0))).is_empty();
        has_had(RoleKind::Candidate) && !has_had(RoleKind::Leader) && it.number(0) < term(it.sim, it.leader())
    }),
    ("{nodes} received it in a later message, after one was dropped.", |it| {
        it.each_has_step(|step, node| {
            let mut later_steps = it.steps.iter().filter(|later| later.position > step.position);
            step.commands().any(|command| matches!(command, Command::Drop { to, .. } if to == id(node)))
                && later_steps.any(|later| !later.keeps_log(node))
        })
    }),
    ("The leader has not heard that, so it cannot commit it yet.", |it| it.has_unheard_majority()),
    ("The client has not heard that yet, and will retry if no reply reaches it.", |it| {
        let has_unanswered_request = |client: &ClientState| {
            let mut requests = client.requests().filter(|request| request.outcome == Outcome::Asked);
            requests.any(|request| {
                let is_committed = |at: &AppendedAt| {
                    let entry = it.sim.ever_committed(at.offset).filter(|entry| entry.epoch == at.epoch);
                    entry.and_then(write_name) == Some(it.write())
                };
                let is_committed_increment = (0..it.sim.committed_log().end_offset()).any(|offset| {
                    let payload = it.sim.ever_committed(offset).map(|entry| entry.payload);
                    matches!(payload, Some(Payload::Add { number, .. }) if number == request.number)
                });
                (request.taken.iter().any(is_committed) || is_committed_increment)
                    && request.attempts < client.options().attempts
            })
        };
        it.sim.clients().iter().any(has_unanswered_request)
    }),
    ("It has appended a no-op entry, to find out which entries are committed.", |it| {
        it.no_op_end() > it.known_commit()
    }),
    ("It has committed a no-op entry, and so knows which entries are committed.", |it| {
        it.no_op_end().is_some() && it.no_op_end() == it.known_commit()
    }),
    ("A follower gets it only in the response to a Fetch.", |it| it.is_kraft()),
    ("It cannot reach a majority, so heal the network to end the wait.", |it| {
        !it.reaches_majority(*named_nodes(&it.rest).first().expect("a leader")) && !it.sim.is_whole()
    }),
    ("Committing a write will release it.", |it| {
        let leader = *named_nodes(&it.rest).first().expect("a leader");
        log(it.sim, leader).last_epoch() < term(it.sim, leader)
    }),
    ("Their next Fetch requests acknowledge it, which moves the high watermark.", |it| {
        it.has_unheard_majority() && it.is_kraft()
    }),
    ("So (?:is|are) {*}, earlier in the log.", |it| {
        let named_writes = it.parts[0].rsplit("up to ").next().expect("a write").split(" and ");
        named_writes.map(|name| name.trim_start_matches("a retry of ").trim_end_matches(" (retry)")).all(|name| {
            let end = it.committed_offset(&it.write()).unwrap_or(0);
            (0..end).any(|offset| it.sim.ever_committed(offset).and_then(write_name).is_some_and(|it| it == name))
        })
    }),
    ("(All followers|Nodes? [0-9, and]+) (?:has|have) since learned that from a later message.", |it| {
        it.have_learned_commit()
    }),
    ("A majority has fetched it, which moved the high watermark.", |it| {
        it.is_kraft() && it.committed_offset(&it.write()).is_some()
    }),
    (
        "A majority has fetched it, and (all followers|nodes? [0-9, and]+) (?:has|have) learned the new high watermark.",
        |it| it.is_kraft() && it.have_learned_commit(),
    ),
    ("{*} can no longer commit.", |it| {
        let last_name = it.parts[0].rsplit(['o', 'd']).next().expect("a write").trim();
        let committed_log = it.sim.committed_log();
        (1..=it.sim.replicas()).any(|node| {
            let own_log = log(it.sim, node);
            (0..own_log.end_offset()).filter_map(|offset| Some((offset, own_log.get(offset)?))).any(
                |(offset, entry)| {
                    let is_outdone = match it.sim.ever_committed(offset) {
                        Some(committed) => committed.epoch != entry.epoch,
                        None => committed_log.last_epoch() > entry.epoch,
                    };
                    is_outdone && write_name(entry).is_some_and(|name| last_name.starts_with(&name))
                },
            )
        })
    }),
];

/// The row of a headline's first or last sentence, the text of its placeholders, and the rest of the headline.
fn split_remark(headline: &str) -> Option<(usize, Vec<String>, String)> {
    static TEMPLATES: LazyLock<Vec<Template>> =
        LazyLock::new(|| REMARKS.iter().map(|(text, _)| Template::new(text)).collect());
    let (first, after_first) = headline.split_at(headline.find(". ")? + 1);
    let (before_last, last) = headline.split_at(headline.rfind(". ")? + 1);
    [(last, before_last), (first, after_first)].into_iter().find_map(|(sentence, rest)| {
        let sentence = sentence.trim().replace("epoch", "term").replace("Epoch ", "Term ");
        let mut rows = TEMPLATES.iter().enumerate();
        rows.find_map(|(row, template)| Some((row, template.read(&sentence)?, rest.trim().to_owned())))
    })
}

pub fn without_remark(headline: &str) -> String {
    split_remark(headline).map_or_else(|| headline.to_owned(), |(_, _, rest)| rest)
}

/// Checks and removes a headline's remarks. The advice on a waiting read can come with a second one.
pub fn audit(session: &Session, results: &Results, headline: &str, report: &mut Report) -> String {
    let Some((row, parts, rest)) = split_remark(headline) else { return headline.to_owned() };
    let ((template, check), start) = (REMARKS[row], start_of_news(session));
    let steps = &results.steps[results.steps.partition_point(|step| step.position < start)..];
    let facts = results.since(start).collect();
    let claim = Claim { sim: session.sim(), all_steps: &results.steps, steps, facts, parts, rest };
    report.reach(template, || headline.to_owned());
    if !check(&claim) {
        report.fault(session, format!("false: {template}"), || headline.to_owned());
    }
    audit(session, results, &claim.rest, report)
}

/// The remarks that late, repeated and lost messages and restarts can lead to.
pub fn expected() -> impl Iterator<Item = String> {
    let texts = REMARKS.iter().map(|(text, _)| (*text).to_owned());
    texts.filter(|text| {
        ![
            "membership",
            "transfer",
            "only voters",
            "the wait",
            "release",
            "pause",
            "clock",
            "had restarted",
            "no longer reach",
        ]
        .iter()
        .any(|word| text.contains(word))
    })
}
