//! What the election by hand says after each move is true, and each move changes what it says.
//!
//! With three nodes, every state within some moves of the start is visited. Five nodes get random sequences.

use super::elections::{is_hopeless, wins_with_help};
use super::facts::{Nodes, Template, has_role, id, leaders, named_nodes, status, term, those};
use super::headlines;
use super::report::Report;
use super::results::Results;
use super::trials::{deliver, final_leaders};
use crate::properties::random::Random;
use crate::seeds::{is_quick, seeds};
use raftwerk::internal::page::{election_callout, election_text};
use raftwerk::internal::report::headline;
use raftwerk::raft::{AnyKind, MessageSummary, RoleKind, Traffic, Verdict};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{Command, FlightName, Sim, TraceEventKind};
use std::collections::BTreeSet;
use std::sync::LazyLock;

/// The number of moves up to which all states are visited: in CI, and with all seeds.
const QUICK_DEPTH: usize = 5;
const FULL_DEPTH: usize = 6;

#[derive(Clone, Copy, Debug, PartialEq)]
struct Message {
    name: FlightName,
    from: u8,
    to: u8,
    summary: MessageSummary<AnyKind>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Move {
    TimeOut(u8),
    SendHeartbeats(u8),
    Crash(u8),
    Restart(u8),
    Deliver(Message),
    Drop(Message),
}

impl Message {
    fn is_heartbeat(self) -> bool {
        (self.summary.traffic(), self.summary.verdict) == (Traffic::Heartbeats, Verdict::Request)
    }
}

impl Move {
    fn command(self, sim: &Sim) -> Command {
        match self {
            Self::TimeOut(node) => Command::RunNow { event: sim.campaign(id(node)).expect("its timer runs") },
            Self::SendHeartbeats(node) => Command::RunNow { event: sim.heartbeat(id(node)).expect("it leads") },
            Self::Crash(node) => Command::Crash { replica: id(node), keep_unflushed: false },
            Self::Restart(node) => Command::Restart { replica: id(node), is_wiped: false },
            Self::Deliver(message) => Command::RunNow { event: message.name.into() },
            Self::Drop(Message { name: (from, to, number, is_copy), .. }) => {
                Command::Drop { from, to, number, is_copy }
            }
        }
    }

    /// Whether both do the same to two messages between the same nodes, which the same words can describe.
    fn repeats(self, earlier: Self) -> bool {
        match (self, earlier) {
            (Self::Deliver(one), Self::Deliver(other)) | (Self::Drop(one), Self::Drop(other)) => {
                (one.from, one.to) == (other.from, other.to)
            }
            _ => self == earlier && matches!(self, Self::SendHeartbeats(_)),
        }
    }
}

fn arrows(sim: &Sim) -> Vec<Message> {
    let messages = sim.flights().map(|(key, flight)| Message {
        name: (key.from, key.to, key.number, key.is_copy),
        from: key.from.0 + 1,
        to: key.to.0 + 1,
        summary: flight.message.summary(),
    });
    messages.collect()
}

fn node_moves(sim: &Sim) -> Vec<Move> {
    let moves_of = |node| match status(sim, node).map(|status| status.role) {
        None => vec![Move::Restart(node)],
        Some(RoleKind::Leader) => vec![Move::SendHeartbeats(node), Move::Crash(node)],
        Some(_) => vec![Move::TimeOut(node), Move::Crash(node)],
    };
    (1..=sim.replicas()).flat_map(moves_of).collect()
}

/// One sentence about a move.
struct Claim<'a> {
    before: &'a Sim,
    sim: &'a Sim,
    made: Move,
    conceders: &'a Nodes,
    parts: Vec<String>,
}

impl Claim<'_> {
    fn node(&self, index: usize) -> u8 {
        *named_nodes(&self.parts[index]).first().expect("a node")
    }

    fn term(&self, index: usize) -> u32 {
        self.parts[index].parse().expect("a term")
    }

    fn message(&self) -> Option<Message> {
        if let Move::Deliver(message) | Move::Drop(message) = self.made { Some(message) } else { None }
    }

    /// Whether the placeholders name the receiver and the sender of the delivered message.
    fn is_delivery(&self, receiver: usize, sender: usize) -> bool {
        matches!(self.made, Move::Deliver(it) if (it.to, it.from) == (self.node(receiver), self.node(sender)))
    }

    /// The cluster if the message had been delivered instead of dropped.
    fn if_delivered(&self) -> Option<Sim> {
        let Move::Drop(message) = self.made else { return None };
        let mut sim = self.before.clone();
        deliver(&mut sim, message.name).then_some(sim)
    }

    /// Whether the message has left its receiver as it was, and has caused no other.
    fn has_changed_nothing(&self) -> bool {
        let Some(Message { to, .. }) = self.message() else { return false };
        let state = |sim: &Sim| (status(sim, to), sim.votes(id(to)));
        state(self.before) == state(self.sim) && self.sim.flights().count() + 1 == self.before.flights().count()
    }

    /// The response that the move has caused.
    fn response(&self) -> Option<Message> {
        let (sender, request) = (self.message()?.to, self.message()?);
        let sent = self.sim.last_step().iter().find_map(|event| match event.kind {
            TraceEventKind::Sent { to, number, .. } if to == id(request.from) => Some((id(sender), to, number, false)),
            _ => None,
        })?;
        arrows(self.sim).into_iter().find(|message| message.name == sent)
    }

    /// The candidate of the vote that was just cast, and whether that vote counts when it is delivered.
    fn vote_and_result(&self) -> Option<(u8, bool)> {
        let vote = self.response().filter(|message| message.summary.verdict == Verdict::Granted)?;
        let mut future = self.sim.clone();
        deliver(&mut future, vote.name);
        let standing = |sim: &Sim| {
            let has_vote = sim.votes(id(vote.to)).is_some_and(|tally| tally.granted.contains(id(vote.from)));
            (has_vote && has_role(sim, vote.to, RoleKind::Candidate), has_role(sim, vote.to, RoleKind::Leader))
        };
        Some((vote.to, standing(&future) != standing(self.sim)))
    }

    fn is_vote_in_vain(&self, is_cause: impl Fn(u8) -> bool) -> bool {
        self.vote_and_result().is_some_and(|(candidate, counts)| !counts && is_cause(candidate))
    }

    fn has_refused(&self) -> bool {
        self.response().is_some_and(|message| message.summary.verdict == Verdict::Refused)
    }

    /// Whether the first node has left a role for a later term.
    fn has_left(&self, role: RoleKind) -> bool {
        let node = self.node(0);
        has_role(self.before, node, role)
            && has_role(self.sim, node, RoleKind::Follower)
            && term(self.before, node) < term(self.sim, node)
    }

    fn has_won(&self, node: u8, won_term: u32) -> bool {
        leaders(self.sim).contains(&node) && !leaders(self.before).contains(&node) && term(self.sim, node) == won_term
    }

    fn has_restarted_with(&self, vote: Option<u8>) -> bool {
        let node = self.node(0);
        self.made == Move::Restart(node)
            && has_role(self.sim, node, RoleKind::Follower)
            && status(self.sim, node).and_then(|status| status.voted) == vote.map(id)
            && term(self.sim, node) == self.parts.get(1).map_or(0, |_| self.term(1))
    }

    /// Whether the first node has received a heartbeat from the second, and has answered it like this.
    fn has_answered_heartbeat(&self, verdict: Verdict) -> bool {
        self.is_delivery(0, 1)
            && self.message().is_some_and(Message::is_heartbeat)
            && self.response().is_some_and(|response| response.summary.verdict == verdict)
    }

    fn is_counted(&self, verdict: Verdict) -> bool {
        let tally = self.sim.votes(id(self.node(0))).unwrap_or_default();
        let voters = if verdict == Verdict::Granted { tally.granted } else { tally.refused };
        self.is_delivery(0, 1) && voters.contains(id(self.node(1)))
    }
}

const CONCESSION: &str = "{nodes} gave up when (?:it|they) heard from the leader, because term {n} can have only one";

type Check = fn(&Claim<'_>) -> bool;

const SENTENCES: &[(&str, Check)] = &[
    ("Time is divided into terms, and each begins with an election", |it| it.before.steps() == 0),
    ("{nodes} votes for itself and asks the others for their votes", |it| {
        it.made == Move::TimeOut(it.node(0)) && term(it.sim, it.node(0)) == 1
    }),
    ("{nodes} is now a candidate in term {n}, where votes from earlier terms don’t count", |it| {
        it.made == Move::TimeOut(it.node(0)) && term(it.sim, it.node(0)) == it.term(1)
    }),
    ("Nobody is told that {nodes} has crashed", |it| it.made == Move::Crash(it.node(0))),
    ("{nodes} has crashed, but the messages that it has sent can still arrive", |it| {
        it.made == Move::Crash(it.node(0)) && it.sim.flights().any(|(key, _)| key.from == id(it.node(0)))
    }),
    ("{nodes} is back as a follower", |it| it.has_restarted_with(None)),
    ("{nodes} is back as a follower, and remembers term {n}", |it| it.has_restarted_with(None)),
    ("{nodes} is back as a follower, and remembers term {n} and its vote for itself", |it| {
        it.has_restarted_with(Some(it.node(0)))
    }),
    ("{nodes} remembers term {n} and its vote for {nodes}, so it cannot vote for another", |it| {
        it.has_restarted_with(Some(it.node(2)))
    }),
    ("{nodes}’s (request to|vote for|refusal to|heartbeat to|response to) {nodes} is lost", |it| {
        let Move::Drop(lost) = it.made else { return false };
        let words = match lost.summary.verdict {
            _ if lost.is_heartbeat() => "heartbeat to",
            Verdict::Request => "request to",
            Verdict::Granted => "vote for",
            Verdict::Refused => "refusal to",
            Verdict::Acknowledged => "response to",
        };
        (lost.from, lost.to, words) == (it.node(0), it.node(2), &it.parts[1])
    }),
    ("That does no harm, because it could not have changed the result", |it| {
        it.if_delivered().is_some_and(|sim| final_leaders(sim) == final_leaders(it.sim.clone()))
    }),
    ("{nodes} can still win", |it| wins_with_help(it.sim, it.node(0))),
    ("{nodes} needed it to reach a majority", |it| {
        wins_with_help(it.before, it.node(0)) && is_hopeless(it.sim, it.node(0), &mut Report::default())
    }),
    ("{nodes} stays the leader, because it has not heard of term {n}", |it| {
        let is_deposed = |sim: Sim| !leaders(&sim).contains(&it.node(0)) && term(&sim, it.node(0)) == it.term(1);
        leaders(it.sim).contains(&it.node(0)) && it.if_delivered().is_some_and(is_deposed)
    }),
    ("{nodes} is down, so {nodes}’s message is lost", |it| {
        it.is_delivery(0, 1) && status(it.sim, it.node(0)).is_none() && it.has_changed_nothing()
    }),
    ("{nodes} has left term {n} behind, so {nodes}’s response changes nothing", |it| {
        it.is_delivery(0, 2) && it.term(1) < term(it.sim, it.node(0)) && it.has_changed_nothing()
    }),
    ("{nodes} has already won, so {nodes}’s response changes nothing", |it| {
        it.is_delivery(0, 1) && leaders(it.before).contains(&it.node(0)) && it.has_changed_nothing()
    }),
    ("{nodes} is no longer waiting for {nodes}’s response, so it changes nothing", |it| {
        it.is_delivery(0, 1) && !leaders(it.sim).contains(&it.node(0)) && it.has_changed_nothing()
    }),
    ("A vote counts once it reaches the candidate", |it| it.vote_and_result().is_some_and(|(_, counts)| counts)),
    ("This vote won’t count, because its candidate has already left term {n}", |it| {
        it.is_vote_in_vain(|candidate| term(it.sim, candidate) > it.term(0))
    }),
    ("This vote isn’t needed, because its candidate has already won term {n}", |it| {
        it.is_vote_in_vain(|candidate| leaders(it.sim).contains(&candidate) && term(it.sim, candidate) == it.term(0))
    }),
    ("This vote won’t count, because {nodes} is no longer a candidate", |it| {
        it.is_vote_in_vain(|candidate| candidate == it.node(0) && !has_role(it.sim, candidate, RoleKind::Candidate))
    }),
    ("Each node can vote for only one candidate per term", |it| {
        let has_other_vote = |request: Message| {
            status(it.before, request.to).is_some_and(|voter| {
                voter.epoch == request.summary.epoch && voter.voted.is_some_and(|voted| voted != id(request.from))
            })
        };
        it.has_refused() && it.message().is_some_and(has_other_vote)
    }),
    ("Messages from earlier terms no longer count", |it| {
        it.has_refused() && it.message().is_some_and(|request| request.summary.epoch < term(it.before, request.to))
    }),
    ("{nodes} sees a later term, so it steps down", |it| it.has_left(RoleKind::Leader)),
    ("{nodes} sees a later term, so it gives up its own election", |it| it.has_left(RoleKind::Candidate)),
    ("Term {n} has a leader, so {nodes} gives up its own election", |it| {
        let node = it.node(1);
        has_role(it.before, node, RoleKind::Candidate)
            && has_role(it.sim, node, RoleKind::Follower)
            && it.message().is_some_and(|message| message.is_heartbeat() && message.summary.epoch == it.term(0))
            && term(it.before, node) == it.term(0)
    }),
    ("{nodes} sends heartbeats, which keep the others from timing out", |it| {
        it.made == Move::SendHeartbeats(it.node(0)) && arrows(it.sim).len() > arrows(it.before).len()
    }),
    ("{nodes} follows {nodes}, and resets its timer", |it| {
        let node = id(it.node(0));
        it.has_answered_heartbeat(Verdict::Acknowledged)
            && it.sim.status(node).and_then(|status| status.leader) == Some(id(it.node(1)))
            && it.sim.campaign(node) != it.before.campaign(node)
    }),
    ("It follows {nodes}, and resets its timer", |it| {
        let Some(heartbeat) = it.message().filter(|message| message.is_heartbeat()) else { return false };
        let node = id(heartbeat.to);
        it.sim.status(node).and_then(|status| status.leader) == Some(id(it.node(0)))
            && it.sim.campaign(node) != it.before.campaign(node)
    }),
    ("{nodes} rejects {nodes}’s heartbeat, because term {n} is over", |it| {
        it.has_answered_heartbeat(Verdict::Refused)
            && it.message().is_some_and(|heartbeat| heartbeat.summary.epoch == it.term(2))
            && it.term(2) < term(it.before, it.node(0))
    }),
    ("{nodes} learns that {nodes} has received its heartbeat", |it| {
        it.is_delivery(0, 1)
            && leaders(it.sim).contains(&it.node(0))
            && it.message().is_some_and(|response| response.summary.verdict == Verdict::Acknowledged)
    }),
    ("This rejection answers an earlier request of {nodes}, so it changes nothing", |it| {
        it.message().is_some_and(|response| (response.to, response.summary.verdict) == (it.node(0), Verdict::Refused))
            && it.has_changed_nothing()
    }),
    (CONCESSION, |it| named_nodes(&it.parts[0]) == *it.conceders && !it.conceders.is_empty()),
    ("{nodes} learns of term {n}", |it| it.has_left(RoleKind::Follower) && term(it.sim, it.node(0)) == it.term(1)),
    ("{nodes} receives a vote from {nodes}", |it| it.is_counted(Verdict::Granted)),
    ("{nodes} receives a rejection from {nodes}", |it| it.is_counted(Verdict::Refused)),
    ("No other node can win term {n}", |it| it.message().is_some_and(|vote| it.has_won(vote.to, it.term(0)))),
    ("{nodes} has won term {n}", |it| it.has_won(it.node(0), it.term(1))),
];

/// A moment of the election, with what the audit needs of its past.
#[derive(Clone)]
struct Visit {
    session: Session,
    results: Results,
    last_move: Option<Move>,
    /// The followers whose last campaign was ended by a heartbeat of its own term, which they are still in.
    conceders: Nodes,
    text: String,
    callout: Option<String>,
}

impl Visit {
    fn new(replicas: u8) -> Self {
        let session = Session::from_run(Run::newcomer().resized(replicas)).expect("the run opens");
        Self {
            results: Results::new(&session),
            session,
            last_move: None,
            conceders: Nodes::new(),
            text: String::new(),
            callout: None,
        }
    }

    /// Makes a move, and checks what the page says then.
    fn after(&self, made: Move, report: &mut Report) -> Self {
        static TEMPLATES: LazyLock<Vec<Template>> =
            LazyLock::new(|| SENTENCES.iter().map(|(text, _)| Template::new(text)).collect());
        let (before, mut session, mut results) = (self.session.sim(), self.session.clone(), self.results.clone());
        session.act(made.command(before)).expect("the move is possible");
        results.observe(&session);
        let (sim, shown, statement) =
            (session.sim(), election_text(&session, /* is_playing */ false), headline(&session));
        let text = format!("{} {} {}", shown.headline, shown.explanation, shown.instruction);
        let callout = election_callout(&session).map(|callout| callout.quotation());
        let mut require = |holds: bool, fault: &str| {
            if !holds {
                report.fault(&session, fault.to_owned(), || format!("{made:?}: {text} {callout:?}"));
            }
        };

        let office = |sim: &Sim, node| {
            status(sim, node).filter(|it| it.role != RoleKind::Follower).map(|it| (it.role, it.epoch))
        };
        let changes_office = !those(sim, |node| office(before, node) != office(sim, node)).is_empty();
        let is_repetition = self.last_move.is_some_and(|earlier| made.repeats(earlier));
        require(!changes_office || text != self.text, "a candidate or a leader comes or goes without a word");
        require(text != self.text || callout != self.callout || is_repetition, "a move changes nothing on the page");
        require(shown.headline == statement.text.plain(&[]), "Simple has another headline");
        require(!text.contains("There is no leader") || leaders(sim).is_empty(), "a leader is overlooked");
        require(
            !text.contains("cannot win") || !statement.reason.is_empty() || !text.starts_with("Node"),
            "a defeat has no reason",
        );
        let running_count = those(sim, |node| status(sim, node).is_some()).len();
        require(
            !text.contains("elect another") || 2 * (running_count - 1) > sim.replicas().into(),
            "the instruction cannot succeed",
        );
        let quotation = callout.clone().unwrap_or_default();
        let conceders = those(sim, |node| {
            let has_conceded = has_role(before, node, RoleKind::Candidate) || self.conceders.contains(&node);
            has_conceded && has_role(sim, node, RoleKind::Follower) && term(before, node) == term(sim, node)
        });
        let newest_term = leaders(sim).into_iter().map(|leader| term(sim, leader)).max();
        let rivals = those(sim, |node| conceders.contains(&node) && Some(term(sim, node)) == newest_term);
        let is_over = matches!(made, Move::Deliver(_)) && arrows(sim).is_empty() && text.contains(" leader.");
        require(
            !is_over || rivals.is_empty() || text.contains("gave up") || changes_office,
            "the end of the election is not explained",
        );
        let claim = |parts| Claim { before, sim, made, conceders: &rivals, parts };
        let steps_down = matches!(made, Move::Deliver(_)) && !leaders(before).is_subset(&leaders(sim));
        require(
            quotation.contains("gets my vote") == claim(Vec::new()).vote_and_result().is_some()
                && quotation.contains(" down") == steps_down,
            "the callout omits or invents a decision",
        );

        let reason = statement.reason.plain(&[]);
        let about_move = shown.explanation.strip_prefix(&reason).unwrap_or(&shown.explanation);
        for sentence in about_move.split('.').map(str::trim).filter(|sentence| !sentence.is_empty()) {
            let found =
                TEMPLATES.iter().zip(SENTENCES).find_map(|(template, row)| Some((template.read(sentence)?, row)));
            let Some((parts, &(name, check))) = found else {
                report.fault(&session, "an unknown sentence".to_owned(), || text.clone());
                continue;
            };
            report.reach(name, || text.clone());
            if !check(&claim(parts)) {
                report.fault(&session, format!("false: {name}"), || format!("{made:?}: {text}"));
            }
        }
        if report.is_new(format!("{} {} {reason}", describe(sim, &[1, 2, 3, 4, 5]), shown.headline)) {
            headlines::audit(&session, &results, report);
        }
        Self { session, results, last_move: Some(made), conceders, text, callout }
    }
}

/// The state of a cluster, in which each node gets the number at its place in `names`.
fn describe(sim: &Sim, names: &[u8]) -> String {
    let name = |node: u8| names[usize::from(node) - 1];
    let set = |voters: raftwerk::raft::ReplicaSet| voters.iter().map(|it| name(it.0 + 1)).collect::<BTreeSet<_>>();
    let mut parts: Vec<String> = (1..=sim.replicas())
        .map(|node| {
            let (stored, tally) = (sim.status(id(node)).expect("a node"), sim.votes(id(node)).unwrap_or_default());
            let (role, vote) = (status(sim, node).map(|it| it.role), stored.voted.map(|it| name(it.0 + 1)));
            let leader = status(sim, node).and_then(|it| it.leader).map(|it| name(it.0 + 1));
            format!("{:?}", (name(node), role, stored.epoch, vote, leader, set(tally.granted), set(tally.refused)))
        })
        .collect();
    let messages = sim
        .flights()
        .map(|(key, flight)| format!("{:?}", (name(key.from.0 + 1), name(key.to.0 + 1), flight.message.summary())));
    parts.extend(messages);
    parts.sort();
    parts.concat()
}

/// Two states are equal if only the numbers of their three nodes differ.
fn canonical_state(sim: &Sim) -> String {
    let renamings = [[1, 2, 3], [1, 3, 2], [2, 1, 3], [2, 3, 1], [3, 1, 2], [3, 2, 1]];
    renamings.iter().map(|names| describe(sim, names)).min().expect("a renaming")
}

#[test]
fn the_text_is_true_and_moves_on_in_every_state_of_three_nodes() {
    let mut report = Report::default();
    let mut frontier = vec![Visit::new(3)];
    let (mut known_states, mut move_count) = (BTreeSet::from([canonical_state(frontier[0].session.sim())]), 0);
    let last_depth = if is_quick() { QUICK_DEPTH } else { FULL_DEPTH };
    for depth in 1..=last_depth {
        for visit in std::mem::take(&mut frontier) {
            let sim = visit.session.sim();
            let message_moves = arrows(sim).into_iter().flat_map(|arrow| [Move::Deliver(arrow), Move::Drop(arrow)]);
            for made in node_moves(sim).into_iter().chain(message_moves) {
                let next = visit.after(made, &mut report);
                move_count += 1;
                if known_states.insert(canonical_state(next.session.sim())) && depth < last_depth {
                    frontier.push(next);
                }
            }
        }
        println!("depth {depth}: {} states, {move_count} moves", known_states.len());
    }
    report.finish(std::iter::empty());
}

#[test]
fn the_text_is_true_and_moves_on_in_random_elections_of_five_nodes() {
    let mut report = Report::default();
    for seed in seeds(200) {
        let (mut random, mut visit) = (Random::new(seed), Visit::new(5));
        for _ in 0..70 {
            let (arrows, node_moves) = (arrows(visit.session.sim()), node_moves(visit.session.sim()));
            let choice_count = random.pick(&[6, 20]);
            let made = match random.below(choice_count) {
                1 if !arrows.is_empty() => Move::Drop(random.pick(&arrows)),
                2.. if !arrows.is_empty() => Move::Deliver(random.pick(&arrows)),
                _ => random.pick(&node_moves),
            };
            visit = visit.after(made, &mut report);
        }
    }
    report.finish(SENTENCES.iter().map(|&(text, _)| text.to_owned()));
}
