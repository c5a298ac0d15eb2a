//! The steps name every [result](super::results) of a run, and no result that it does not have.

use super::facts::{Nodes, Template, has_role, id, in_standard_terms, named_nodes, numbers, status, term, those};
use super::report::{Exemption, Report};
use super::results::{Fact, Results, write_name};
use super::{disks, runs, staging};
use crate::seeds::seeds;
use raftwerk::internal::page::{ListedStep, NamedMoves, ShownSteps, StepFilter, with_moves};
use raftwerk::raft::{ClientResponse, Replica, RoleKind, StateMachineRequest, Traffic};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{ClientNote, ClientOperation, Command, Outcome, Property, Sim, TraceEventKind};
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// The list during playback, which has no row for a routine event.
const PLAYING: StepFilter = StepFilter { has_last_event: false, has_future: false };
const PAUSED: StepFilter = StepFilter { has_last_event: true, has_future: false };
const HANDED_OVER: &str = "{nodes} stepped down to let {nodes} take over";

const LOSS_WITH_OLD_DISK: Exemption =
    Exemption { reason: "a write is in no log, but a disk may hold an older log", percent_max: 60 };
const UNCERTAIN_LOSS: Exemption =
    Exemption { reason: "a write is in no log and on no disk, but a client or a message has it", percent_max: 25 };

/// The parts of a step's name, and whether it has a remark about a wall.
pub fn clauses(name: &str) -> (Vec<String>, bool) {
    let mut has_wall_remark = false;
    let clause = |part: &str| {
        let (part, remark) = part.split_once(" (the message was sent before").unwrap_or((part, ""));
        has_wall_remark |= !remark.is_empty();
        part.replace(" (retry)", "")
    };
    (name.split(". ").map(clause).collect(), has_wall_remark)
}

/// A list of writes, as a name has it.
fn listed(writes: &[String]) -> String {
    match writes {
        [first, .., last] if writes.len() == 2 => format!("{first} and {last}"),
        [_, .., last] => format!("{} writes, up to {last}", writes.len()),
        _ => writes.concat(),
    }
}

/// A clause that fits a template.
struct Claim<'a> {
    before: &'a Sim,
    sim: &'a Sim,
    facts: Vec<&'a Fact>,
    parts: Vec<String>,
}

impl Claim<'_> {
    fn node(&self, index: usize) -> u8 {
        *named_nodes(&self.parts[index]).first().expect("a node")
    }

    fn number(&self, index: usize) -> u32 {
        self.parts[index].parse().expect("a number")
    }

    fn has(&self, is_wanted: impl Fn(&Fact) -> bool) -> bool {
        self.facts.iter().any(|fact| is_wanted(fact))
    }

    fn appends(&self, index: usize) -> bool {
        self.has(|fact| matches!(fact, Fact::Appended { node, writes } if *node == self.node(0) && listed(writes) == self.parts[index]))
    }

    fn deletes(&self, index: usize) -> bool {
        self.has(|fact| matches!(fact, Fact::Deleted { node, writes } if *node == self.node(0) && listed(writes) == self.parts[index]))
    }

    /// A leader that is shutting down can stop in the same event.
    fn steps_down(&self, later_term: Option<u32>) -> bool {
        self.facts.contains(&&Fact::SteppedDown { node: self.node(0), later_term })
            || has_role(self.before, self.node(0), RoleKind::Leader) && status(self.sim, self.node(0)).is_none()
    }

    fn is_deposed(&self) -> bool {
        self.steps_down(Some(term(self.sim, self.node(0))))
    }

    /// Whether the node had this role, and has left it, has begun again or has too many rejections.
    fn has_lost(&self, role: RoleKind) -> bool {
        let node = self.node(0);
        let Some(tally) = self.sim.votes(id(node)) else { return false };
        has_role(self.before, node, role)
            && !has_role(self.sim, node, RoleKind::Leader)
            && (role == RoleKind::Prospective || term(self.before, node) == self.number(1))
            && (self.has(|fact| matches!(fact, Fact::GaveUp { node: loser, .. } if *loser == node))
                || !tally.voters.is_majority(tally.voters.all().without(tally.refused))
                || role == RoleKind::Prospective && self.is_timeout())
    }

    fn is_timeout(&self) -> bool {
        format!("{:?}", self.sim.last_step()).contains("Timeout")
    }

    fn waits_in_vain(&self, role: RoleKind) -> bool {
        let node = id(self.node(0));
        let has_vote_coming = self.sim.flights().any(|(key, flight)| {
            let summary = flight.message.summary();
            summary.traffic() == Traffic::Votes && key.to == node && summary.verdict != raftwerk::raft::Verdict::Request
        });
        has_role(self.sim, self.node(0), role) && !has_vote_coming
    }

    fn answers(&self) -> bool {
        let result = numbers(&self.parts[1]).last().filter(|_| self.parts[1].contains(" = ")).map(|&it| it as u64);
        self.has(|fact| {
            matches!(fact, Fact::Responded { node, response: ClientResponse::Done { value, .. } } if *node == self.node(0) && *value == result)
        }) || self.sim.has_unfinished_work(id(self.node(0)))
            || self.before.has_unfinished_work(id(self.node(0)))
    }

    fn is_stale(&self) -> bool {
        self.sim.violations()[self.before.violations().len()..]
            .iter()
            .any(|it| it.property == Property::LinearizableReads)
    }

    /// Whether the clause names the change that led to one of these configurations.
    fn describes(&self, voter_sets: &[Nodes]) -> bool {
        match voter_sets {
            [voters] => {
                let named = named_nodes(&self.parts[0]);
                if self.parts[0].contains("without") { named.is_disjoint(voters) } else { named.is_subset(voters) }
            }
            _ => self.parts[0].contains("joint"),
        }
    }

    /// A change of the learners leaves the voters as they were.
    fn keeps_voters(&self) -> bool {
        let has_one_leader = super::facts::leaders(self.sim).len() == 1;
        self.parts[0] == "new configuration"
            && (!has_one_leader || self.describes(&[super::facts::nodes(self.sim.voters().all())]))
    }

    fn has_snapshot(&self, wanted: bool) -> bool {
        self.has(
            |fact| matches!(fact, Fact::Snapshot { node, is_own, .. } if *node == self.node(0) && *is_own == wanted),
        )
    }

    fn changes_other_entries(&self) -> bool {
        let state =
            |sim| (super::facts::log(sim, self.node(0)).last(), status(sim, self.node(0)).map(|it| it.committed));
        state(self.before) != state(self.sim)
    }

    /// The last write in a list.
    fn last_write(&self, index: usize) -> &str {
        self.parts[index].rsplit(" and ").next().unwrap().rsplit("up to ").next().unwrap()
    }

    fn is_committed(&self, write: &str) -> bool {
        let mut entries = (0..self.sim.committed_log().end_offset()).filter_map(|it| self.sim.ever_committed(it));
        entries.any(|entry| write_name(entry).is_some_and(|name| name == write))
    }
}

type Check = fn(&Claim<'_>) -> bool;

const LOST: &str = "{*} (?:was|were) lost";
const DOOMED: &str = "{*} can no longer commit";

const RESULTS: &[(&str, Check)] = &[
    ("{nodes} won the election", |it| {
        it.has(|fact| matches!(fact, Fact::Won { node, .. } if *node == it.node(0)))
            || it
                .sim
                .status(id(it.node(0)))
                .is_some_and(|status| status.role != RoleKind::Leader && status.leader == Some(id(it.node(0))))
    }),
    ("{nodes} won its pre-vote and started an election", |it| {
        it.facts.contains(&&Fact::PassedPreVote { node: it.node(0) })
    }),
    ("{nodes} did not win term {n}", |it| it.has_lost(RoleKind::Candidate)),
    ("{nodes} did not win its pre-vote", |it| it.has_lost(RoleKind::Prospective)),
    ("{nodes} timed out without winning term {n}", |it| it.has_lost(RoleKind::Candidate) && it.is_timeout()),
    ("{nodes} timed out without winning its pre-vote", |it| it.has_lost(RoleKind::Prospective) && it.is_timeout()),
    ("{nodes} got too few votes in term {n}", |it| it.waits_in_vain(RoleKind::Candidate)),
    ("{nodes} got too few pre-votes", |it| it.waits_in_vain(RoleKind::Prospective)),
    ("{nodes} stepped down: it saw term {n}", |it| it.steps_down(Some(it.number(1)))),
    (HANDED_OVER, |it| {
        it.is_deposed() && status(it.sim, it.node(0)).is_some_and(|status| status.voted == Some(id(it.node(1))))
    }),
    ("{nodes} (?:stepped down|resigned): it had not heard from a majority", |it| {
        (it.steps_down(None) || it.is_deposed()) && format!("{:?}", it.sim.last_step()).contains("QuorumLost")
    }),
    ("{nodes} (?:stepped down|resigned): it is no longer a voter", |it| {
        it.steps_down(None) && it.sim.votes(id(it.node(0))).is_none_or(|tally| !tally.voters.contains(id(it.node(0))))
    }),
    ("{nodes} (?:stepped down|resigned)(?: in order to shut down)?", |it| it.steps_down(None) || it.is_deposed()),
    ("{nodes} (?:appended|deleted|committed) (?:an? [^=]+|[0-9]+ control (?:entries|records))", |it| {
        it.changes_other_entries()
    }),
    ("{nodes} replaced {*} with {*}", |it| it.deletes(1) && it.appends(2)),
    ("{nodes} appended {*}", |it| it.appends(1) && !it.has(|fact| matches!(fact, Fact::Deleted { .. }))),
    ("{nodes} deleted {*}", |it| it.deletes(1) && !it.has(|fact| matches!(fact, Fact::Appended { .. }))),
    ("{nodes} lost {*} from its log", |it| {
        it.deletes(1) && status(it.before, it.node(0)).zip(status(it.sim, it.node(0))).is_none()
    }),
    ("{*} reached a majority", |it| {
        it.has(|fact| matches!(fact, Fact::OnMajority { writes } if listed(writes) == it.parts[0]))
            || super::facts::leaders(it.sim).is_empty()
    }),
    ("{nodes} committed {*}", |it| {
        it.has(|fact| matches!(fact, Fact::Committed { writes } if listed(writes) == it.parts[1]))
            && it.sim.status(id(it.node(0))).map(|it| it.committed)
                != it.before.status(id(it.node(0))).map(|it| it.committed)
    }),
    ("{nodes} learned that {*} (?:is|are) committed", |it| {
        it.has(|fact| matches!(fact, Fact::Learned { node, writes } if *node == it.node(0) && listed(writes) == it.parts[1]))
    }),
    // `audit_run` checks that these writes never commit.
    (DOOMED, |it| it.sim.violations().is_empty()),
    (LOST, |it| it.facts.contains(&&Fact::Vanished { write: it.last_write(0).to_owned() })),
    ("{*} was applied twice", |it| it.facts.contains(&&Fact::CommittedAgain { write: it.parts[0].clone() })),
    ("The second entry for {*} was skipped as a duplicate", |it| {
        it.facts.contains(&&Fact::CommittedAgain { write: it.parts[0].clone() }) && it.parts[0].contains('+')
    }),
    ("The read waits for the leader’s read index", |it| {
        format!("{:?}", it.sim.last_step()).contains("AsksForReadIndex")
    }),
    ("The read waits for {nodes} to commit an entry from its own term", |it| {
        let (node, log) = (it.node(0), super::facts::log(it.sim, it.node(0)));
        let last_committed = status(it.sim, node).and_then(|it| it.committed?.checked_sub(1));
        has_role(it.sim, node, RoleKind::Leader)
            && last_committed.and_then(|offset| log.get(offset)).is_none_or(|entry| entry.epoch < term(it.sim, node))
    }),
    ("The read waits for a majority to confirm {nodes}", |it| has_role(it.sim, it.node(0), RoleKind::Leader)),
    ("The read waits for {nodes} to apply the committed entries", |it| {
        let applied = it.sim.replica(id(it.node(0))).map(|replica| Replica::listener(replica).next_offset());
        applied < Some(it.sim.committed_log().end_offset())
    }),
    ("The read waits for its own entry to commit", |it| format!("{:?}", it.sim.settings()).contains("reads: Log")),
    ("A majority confirmed that {nodes} still leads", |it| has_role(it.sim, it.node(0), RoleKind::Leader)),
    ("{nodes} answered a read with {*}, which is stale", |it| it.answers() && it.is_stale()),
    ("{nodes} answered a read with {*}", |it| it.answers()),
    ("{nodes} refused a read", |it| {
        it.has(|fact| {
            matches!(fact, Fact::Responded { node, response } if *node == it.node(0) && !matches!(response, ClientResponse::Done { .. }))
        })
    }),
    ("{nodes} (?:refused|gave up) the (?:write|request|membership change|leadership transfer)", |it| {
        let mut events = it.sim.last_step().iter().filter(|event| event.replica == id(it.node(0)));
        events
            .any(|event| ["Refused", "KeepsLeading", "TimedOut"].iter().any(|word| format!("{event:?}").contains(word)))
    }),
    ("{nodes} did not start an election", |it| {
        it.sim.replica(id(it.node(0))).is_some_and(|replica| !replica.may_campaign())
    }),
    ("The client retried {*} at {nodes}", |it| it.facts.contains(&&Fact::Retried)),
    ("The {*} took effect", |it| {
        it.has(|fact| matches!(fact, Fact::Reconfigured { voter_sets } if it.describes(voter_sets)))
            || it.keeps_voters()
    }),
    ("The {*} was committed", |it| {
        it.has(|fact| matches!(fact, Fact::ConfigurationCommitted { voter_sets } if it.describes(voter_sets)))
            || it.keeps_voters()
    }),
    ("{nodes} took a snapshot", |it| it.has_snapshot(true)),
    ("{nodes} installed a snapshot", |it| it.has_snapshot(false)),
    ("{nodes} sent {nodes} a chunk of its snapshot", |it| {
        it.facts.contains(&&Fact::SentSnapshot { node: it.node(0), to: it.node(1) })
            || it.sim.has_unfinished_work(id(it.node(0)))
    }),
    ("{nodes} caught up", |it| it.has(|fact| matches!(fact, Fact::Completed { node, .. } if *node == it.node(0)))),
    ("{*} was violated", |it| it.facts.contains(&&Fact::Violated)),
    ("{nodes}’s {*} did not reach {nodes}", |it| {
        let is_stopped = |to| {
            it.sim.is_blocked(id(it.node(0)), id(to))
                || status(it.sim, to).is_none()
                || it.sim.link(id(it.node(0)), id(to)).loss_ppm > 0
        };
        named_nodes(&it.parts[2]).is_subset(&those(it.sim, is_stopped))
    }),
];

static TEMPLATES: LazyLock<Vec<Template>> =
    LazyLock::new(|| RESULTS.iter().map(|(text, _)| Template::new(text)).collect());

/// The template of a clause about a result, its check, and the text of its placeholders.
fn read(clause: &str) -> Option<(&'static str, Check, Vec<String>)> {
    let clause =
        clause.replace("epoch", "term").replace("a commit quorum", "a majority").replace("a quorum", "a majority");
    let clause = clause.replace("A commit quorum", "A majority");
    TEMPLATES.iter().zip(RESULTS).find_map(|(template, &(text, check))| Some((text, check, template.read(&clause)?)))
}

pub fn is_result(clause: &str) -> bool {
    read(clause).is_some()
}

/// The phrases, one of which a step's name must have for a fact. Empty if the fact is no result by itself.
fn phrases_for(fact: &Fact, sim: &Sim) -> Vec<String> {
    let has_write_action =
        sim.last_step().iter().any(|event| matches!(event.kind, TraceEventKind::Command(Command::Append { .. })));
    match fact {
        Fact::Won { node, .. } => vec![format!("Node {node} won")],
        Fact::SteppedDown { node, .. } => vec![format!("Node {node} stepped down"), format!("Node {node} resigned")],
        Fact::PassedPreVote { node } => {
            vec![format!("Node {node} won its pre-vote"), format!("Node {node} started an election")]
        }
        Fact::Appended { node, .. } if has_write_action => vec![format!("to node {node}")],
        Fact::Appended { writes, .. } => ["appended", "with"].map(|verb| format!("{verb} {}", listed(writes))).into(),
        Fact::Deleted { writes, .. } => {
            ["deleted", "replaced", "lost"].map(|verb| format!("{verb} {}", listed(writes))).into()
        }
        Fact::OnMajority { writes } => vec![format!("{} reached a", listed(writes))],
        Fact::Committed { writes } => vec![format!("committed {}", listed(writes))],
        Fact::Learned { node, writes } => vec![format!("Node {node} learned that {}", listed(writes))],
        Fact::Retried => vec!["The client retried".into()],
        Fact::Reconfigured { .. } => vec!["took effect".into()],
        Fact::ConfigurationCommitted { .. } => vec!["was committed".into()],
        Fact::Snapshot { node, is_own: true, .. } => vec![format!("Node {node} took a snapshot")],
        Fact::Snapshot { node, .. } => vec![format!("Node {node} installed a snapshot")],
        Fact::Completed { node, is_late: true } => vec![format!("Node {node} caught up")],
        Fact::Violated => vec!["was violated".into(), "which is stale".into()],
        // These may be named at an earlier step, or are results only in some cases.
        Fact::GaveUp { .. }
        | Fact::Vanished { .. }
        | Fact::CommittedAgain { .. }
        | Fact::Responded { .. }
        | Fact::SentSnapshot { .. }
        | Fact::Completed { .. } => Vec::new(),
    }
}

/// The rows of the step at a position, as one text.
pub fn joined_rows(rows: &[ListedStep], position: u64) -> String {
    let names: Vec<_> = rows.iter().filter(|row| row.position == position).map(|row| row.name.as_str()).collect();
    names.join(". ")
}

/// The rows of the last step, as one step.
pub fn last_step(rows: &[ListedStep]) -> Option<ListedStep> {
    let position = rows.last()?.position;
    Some(ListedStep { position, name: joined_rows(rows, position) })
}

/// The names of the steps so far, by position.
struct Story(BTreeMap<u64, String>);

impl Story {
    fn says(&self, phrases: &[String]) -> bool {
        self.0.values().rev().any(|name| phrases.iter().any(|phrase| name.contains(phrase)))
    }
}

/// Whether another entry has the same write, so that the write is not lost.
fn has_other_copy(sim: &Sim, write: &str) -> bool {
    (1..=sim.replicas()).map(|node| super::facts::log(sim, node)).any(|log| {
        let entries = (0..log.end_offset()).filter_map(|offset| log.get(offset).or(sim.ever_committed(offset)));
        entries.filter_map(write_name).any(|name| name == write)
    })
}

fn may_hold_older_log(sim: &Sim) -> bool {
    sim.has_backups() || sim.ids().any(|node| sim.has_unfinished_work(node) || sim.sync_interval_us(node) > 0)
}

/// Whether a write that is in no log could come back from a message, or from a client that may still send it.
fn may_return(sim: &Sim, write: &str) -> bool {
    let value = format!("value: {} ", numbers(write).last().expect("a value"));
    let is_carried = sim.flights().any(|(_, flight)| format!("{:?}", flight.message).contains(&value));
    let mut requests = sim.clients().iter().flat_map(|client| client.requests());
    let is_requested = requests
        .any(|request| request.outcome != Outcome::Unknown && write.ends_with(&format!(" = {}", request.value)));
    // Increments have no value of their own, so one cannot be told from another.
    is_carried || is_requested || write.contains('+')
}

/// The results that need not be named in their own step, each with the phrases of which the story must have one.
fn phrases_so_far(session: &Session, results: &Results, report: &mut Report) -> Vec<Vec<String>> {
    let sim = session.sim();
    let mut needed = Vec::new();
    for fact in results.since(session.position()) {
        needed.push(match fact {
            Fact::GaveUp { node, term, is_pre_vote } => {
                let contest = if *is_pre_vote { "its pre-vote".into() } else { format!("term {term}") };
                ["did not win", "timed out without winning"].map(|verb| format!("Node {node} {verb} {contest}")).into()
            }
            Fact::SentSnapshot { node, to } => vec![format!("Node {node} sent node {to} a chunk")],
            Fact::Vanished { write } => {
                if has_other_copy(sim, write)
                    || report.skips(LOSS_WITH_OLD_DISK, may_hold_older_log(sim))
                    || report.skips(UNCERTAIN_LOSS, may_return(sim, write))
                {
                    continue;
                }
                vec![" was lost".into(), " were lost".into()]
            }
            // A user may also write the same value twice.
            Fact::CommittedAgain { write } => {
                let mut requests = sim.clients().iter().flat_map(|client| client.requests());
                if sim.clients().len() != 1
                    || !sim.settings().protocol.changes().is_empty()
                    || !requests.any(|it| {
                        it.is_doubtful
                            && (write.contains('+')
                                || it.appended_at.len() > 1 && write.ends_with(&format!(" = {}", it.value)))
                    })
                {
                    continue;
                }
                vec![format!("{write} was applied twice"), format!("{write} was skipped")]
            }
            _ => continue,
        });
    }
    for event in sim.last_step() {
        match event.kind {
            TraceEventKind::Client(ClientNote::Heard { operation: ClientOperation::Read, value, .. }) => {
                needed.push(vec![value.map_or_else(|| "read with no value".into(), |_| "answered a read with".into())]);
            }
            TraceEventKind::Command(Command::Ask { replica, request: StateMachineRequest::Read { .. } })
                if sim.last_step().iter().any(|event| matches!(event.kind, TraceEventKind::Note(_)))
                    && sim.settings().protocol.answers_clients()
                    && !sim.has_unfinished_work(replica)
                    && !format!("{:?}", sim.last_step()).contains("Transferring") =>
            {
                needed.push(["The read waits", "answered a read", "refused a read"].map(String::from).into());
            }
            _ => {}
        }
    }
    needed
}

/// The phrases, one of which the row of a whole move must have for a fact. It leaves out the steps on the way.
fn phrases_in_move(fact: &Fact) -> Vec<String> {
    match fact {
        Fact::Won { node, .. } => vec![format!("Node {node} won")],
        Fact::SteppedDown { node, .. } => vec![format!("Node {node} stepped down"), format!("Node {node} resigned")],
        Fact::Committed { .. } => vec![" committed ".into()],
        Fact::Deleted { writes, .. } => {
            ["deleted", "replaced", "lost"].map(|verb| format!("{verb} {}", listed(writes))).into()
        }
        Fact::OnMajority { .. } => vec![" reached a".into(), " committed ".into()],
        Fact::Reconfigured { .. } => vec!["took effect".into(), "was committed".into()],
        Fact::ConfigurationCommitted { .. } => vec!["was committed".into()],
        Fact::Snapshot { .. } => vec![" a snapshot".into()],
        Fact::Completed { is_late: true, .. } => vec![" caught up".into()],
        Fact::Retried => vec!["The client retried".into()],
        Fact::Violated => vec!["was violated".into(), "which is stale".into()],
        _ => Vec::new(),
    }
}

/// Checks the name of a move that ends at `end`, if it tells of a leadership transfer. The name of a single event tells
/// of the vote instead.
fn audit_transfer(session: &Session, results: &Results, end: u64, name: &str, report: &mut Report) {
    static TEMPLATE: LazyLock<Template> = LazyLock::new(|| Template::new(HANDED_OVER));
    for parts in name.split(". ").filter_map(|clause| TEMPLATE.read(clause)) {
        let [leader, successor] = [0, 1].map(|index| *named_nodes(&parts[index]).first().expect("a node"));
        let has_stepped_down = results.facts.iter().any(|(position, fact)| {
            *position <= end && matches!(fact, Fact::SteppedDown { node, .. } if *node == leader)
        });
        let was_asked = session.commands().iter().filter(|action| action.step < end).any(|action| {
            matches!(action.command,
                Command::Transfer { replica, to } if replica == id(leader) && to.is_none_or(|to| to == id(successor)))
        });
        report.reach(HANDED_OVER, || name.to_owned());
        if !has_stepped_down || !was_asked {
            report.fault(session, format!("false in a move: {HANDED_OVER}"), || name.to_owned());
        }
    }
}

/// A run by hand is listed with one row for each move.
fn audit_moves(session: &Session, results: &Results, story: &Story, steps: &ShownSteps, report: &mut Report) {
    let moves = NamedMoves::default().of(session, 0);
    let steps = steps.list(session, 0, PLAYING);
    // The list keeps only the latest steps.
    let first_listed = steps.first().map_or(0, |step| step.position);
    let rows = with_moves(steps, &moves, session.position(), PLAYING, /* is_playing */ true);
    rows.iter().for_each(|row| audit_transfer(session, results, row.position, &row.name, report));
    for (position, fact) in results.facts.iter().filter(|&&(position, _)| position > first_listed) {
        let phrases = phrases_in_move(fact);
        let move_end = rows.iter().find(|row| row.position >= *position).map_or(0, |row| row.position);
        let name = joined_rows(&rows, move_end).replace(" (retry)", "");
        if !phrases.is_empty() && story.0.contains_key(position) && !phrases.iter().any(|phrase| name.contains(phrase))
        {
            report.fault(session, format!("a move omits {:?}", std::mem::discriminant(fact)), || {
                format!("{position} {fact:?}: {name}")
            });
        }
    }
}

/// `alter` changes each name before it is checked.
fn audit_run(mut run: Run, alter: &dyn Fn(String) -> String, report: &mut Report) {
    run.names.clear();
    let end = run.commands.last().map_or(0, |placed| placed.step + 1).max(run.position).min(800);
    let mut session = Session::from_run(run.rewound()).expect("the run opens");
    let (mut results, steps, mut story) = (Results::new(&session), ShownSteps::default(), Story(BTreeMap::new()));
    let mut lost_writes = Vec::new();
    while session.position() < end && session.sim().violations().is_empty() && session.step() {
        results.observe(&session);
        if session.is_open() {
            continue;
        }
        let (sim, position) = (session.sim(), session.position());
        let name = alter(joined_rows(&steps.list(&session, 0, PLAYING), position));
        let (mut named_clauses, _) = clauses(&name);
        let name = named_clauses.join(". ").replace("epoch", "term");
        // A lost heartbeat is listed only while the run is paused at it.
        if name.is_empty() {
            let last_name = joined_rows(&steps.list(&session, 0, PAUSED), position);
            named_clauses.extend(Some(last_name).filter(|name| name.contains(" did not reach ")));
        }
        in_standard_terms(&name, sim);
        for (template, check, parts) in named_clauses.iter().filter_map(|clause| read(clause)) {
            let claim = Claim { before: &results.before, sim, facts: results.since(position).collect(), parts };
            report.reach(template, || name.clone());
            if !check(&claim) {
                report.fault(&session, format!("false: {template}"), || format!("{name} {:?}", claim.facts));
            }
            if [LOST, DOOMED].contains(&template) && !claim.is_committed(claim.last_write(0)) {
                lost_writes.push((claim.last_write(0).to_owned(), position));
            }
        }
        for fact in results.since(position) {
            let phrases = phrases_for(fact, sim);
            if !phrases.is_empty() && !phrases.iter().any(|phrase| name.contains(phrase)) {
                let kind = format!("omitted: {}", phrases[0].replace(char::is_numeric, ""));
                report.fault(&session, kind, || format!("{fact:?} in “{name}”"));
            }
            let is_written_again = |since: u64| {
                session.commands().iter().any(|it| {
                    it.step >= since
                        && matches!(
                            it.command,
                            Command::Append { .. }
                                | Command::ClientRequest { .. }
                                | Command::SetRate { .. }
                                | Command::Edit { .. }
                        )
                })
            };
            if let Fact::Committed { writes } = fact
                && let Some((write, _)) =
                    lost_writes.iter().find(|(write, since)| writes.contains(write) && !is_written_again(*since))
            {
                report.fault(&session, "a lost write commits".into(), || write.clone());
            }
        }
        story.0.insert(position, name);
        for phrases in phrases_so_far(&session, &results, report) {
            if !story.says(&phrases) {
                report.fault(&session, format!("never named: {}", phrases[0].replace(char::is_numeric, "")), || {
                    format!("{phrases:?}")
                });
            }
        }
    }
    audit_moves(&session, &results, &story, &steps, report);
}

#[test]
fn the_steps_name_every_result_and_no_other_by_the_clock() {
    let mut report = Report::default();
    let random = seeds(150).map(runs::random).chain(seeds(40).map(runs::changed)).chain(seeds(30).map(runs::crowded));
    for run in random.chain(seeds(40).map(|seed| disks::random(seed, seed % 2 == 0))) {
        audit_run(run, &|name| name, &mut report);
    }
    report.finish(["{*} was violated", "{nodes} lost {*} from its log"].map(str::to_owned).into_iter());
}

#[test]
fn the_steps_name_every_result_and_no_other_in_staged_scenes() {
    let mut report = Report::default();
    let by_hand = seeds(100).map(staging::pressed_at_random).chain(seeds(40).map(staging::improvised));
    for run in by_hand.chain(seeds(200).map(staging::rest_of_the_paper)) {
        audit_run(run, &|name| name, &mut report);
    }
    let needs_faulty_disk_or_rule =
        |text: &&str| ["violated", "from its log", "did not start"].iter().any(|part| text.contains(part));
    report.finish(
        RESULTS.iter().map(|(text, _)| *text).filter(|text| !needs_faulty_disk_or_rule(text)).map(str::to_owned),
    );
}

#[test]
fn the_audit_notices_a_result_that_is_left_out_or_swapped() {
    let alterations = [
        (" caught up", " was busy"),
        (" installed a snapshot", " took a snapshot"),
        (" learned that ", " heard that "),
        (" appended x", " deleted x"),
        (" committed x", " appended x"),
        (" was lost", " was late"),
        (" was applied twice", " was sent"),
        (" took effect", " began"),
        (" stepped down", " stood by"),
        (" did not win", " did not stop"),
    ];
    for (right, wrong) in alterations {
        let is_noticed = |run: Run| {
            let mut report = Report::default();
            audit_run(run, &|name| name.replace(right, wrong), &mut report);
            report.has_faults()
        };
        let mut runs = (0..60).flat_map(|seed| [staging::rest_of_the_paper(seed), staging::pressed_at_random(seed)]);
        assert!(runs.any(is_noticed), "“{right}” is not checked");
    }
}
