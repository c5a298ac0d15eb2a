//! Reads the raw state of a cluster, and numbers in text. Nodes count from 1.

use raftwerk::internal::report;
use raftwerk::raft::{Entry, Log, Replica, ReplicaId, ReplicaSet, RoleKind, RuleChange, Status};
use raftwerk::session::Session;
use raftwerk::sim::{Command, MarkKind, PPM, Sim};
use regex::Regex;
use std::collections::BTreeSet;
use std::sync::LazyLock;

pub type Nodes = BTreeSet<u8>;

pub const fn id(node: u8) -> ReplicaId {
    ReplicaId(node - 1)
}

pub fn nodes(set: ReplicaSet) -> Nodes {
    set.iter().map(|id| id.0 + 1).collect()
}

pub fn those(sim: &Sim, test: impl Fn(u8) -> bool) -> Nodes {
    (1..=sim.replicas()).filter(|&node| test(node)).collect()
}

/// The status of a node that is up.
pub fn status(sim: &Sim, node: u8) -> Option<Status> {
    sim.replica(id(node)).map(Replica::status)
}

pub fn has_role(sim: &Sim, node: u8, role: RoleKind) -> bool {
    status(sim, node).is_some_and(|it| it.role == role)
}

pub fn term(sim: &Sim, node: u8) -> u32 {
    sim.status(id(node)).expect("the node exists").epoch
}

pub fn leaders(sim: &Sim) -> Nodes {
    those(sim, |node| has_role(sim, node, RoleKind::Leader))
}

pub fn newest_leader(sim: &Sim) -> Option<u8> {
    leaders(sim).into_iter().max_by_key(|&node| term(sim, node))
}

pub fn is_running(sim: &Sim, node: u8) -> bool {
    status(sim, node).is_some() && !sim.is_paused(id(node))
}

pub fn delivers(sim: &Sim, from: u8, to: u8) -> bool {
    !sim.is_blocked(id(from), id(to)) && sim.link(id(from), id(to)).loss_ppm < PPM
}

pub fn log(sim: &Sim, node: u8) -> &Log {
    sim.log(id(node)).or_else(|| sim.disk_log(id(node))).expect("a node has a log")
}

pub fn is_same(one: Option<Entry>, other: Option<Entry>) -> bool {
    one.zip(other).is_some_and(|(one, other)| (one.epoch, one.payload) == (other.epoch, other.payload))
}

/// The nodes that have an entry in their logs.
pub fn holders(sim: &Sim, offset: u64, entry: Entry) -> Nodes {
    those(sim, |node| is_same(log(sim, node).get(offset), Some(entry)))
}

/// The voters in a running node's configuration: one set, or the old and the new one.
pub fn voter_sets(sim: &Sim, node: u8) -> Vec<Nodes> {
    let voters = sim.votes(id(node)).expect("the node is up").voters;
    voters.both().map_or_else(|| vec![nodes(voters.all())], |both| both.map(nodes).into())
}

/// The members of `some` that `node` lists as voters, with the disks that they have now.
pub fn voters_among(sim: &Sim, node: u8, some: &Nodes) -> Nodes {
    let replica = sim.replica(id(node)).expect("the node is up");
    some.iter().copied().filter(|&it| replica.counts_as_voter(id(it), sim.directory(id(it)))).collect()
}

pub fn majority(voters: &Nodes) -> usize {
    voters.len() / 2 + 1
}

pub fn is_quorum(some: &Nodes, sets: &[Nodes]) -> bool {
    sets.iter().all(|set| 2 * (some & set).len() > set.len())
}

/// The number of these voters that elects a leader, or that commits an entry.
pub fn needed(sim: &Sim, voters: &Nodes, to_commit: bool) -> usize {
    let size = sim.settings().protocol.quorum().map(|it| if to_commit { it.commit } else { it.election });
    size.map_or_else(|| majority(voters), usize::from)
}

pub fn suffices(sim: &Sim, some: &Nodes, sets: &[Nodes], to_commit: bool) -> bool {
    sets.iter().all(|set| (some & set).len() >= needed(sim, set, to_commit))
}

/// Whether the rule of §5.4.2 is disabled.
pub fn counts_older_entries(sim: &Sim) -> bool {
    has_change(sim, "count_own_term") || has_change(sim, "own_epoch")
}

/// The headline, followed by its reason.
pub fn headline(session: &Session) -> String {
    let statement = report::headline(session);
    let text = format!("{} {}", statement.text.plain(&[]), statement.reason.plain(&[]));
    in_standard_terms(&as_stall(text.trim_end(), session.sim()), session.sim())
}

/// A plain cluster that lacks running nodes has a shorter headline than other stalls. The templates have the general one.
fn as_stall(headline: &str, sim: &Sim) -> String {
    static TEMPLATE: LazyLock<Template> = LazyLock::new(|| {
        Template::new(
            "(?:Only )?(None|[0-9]+) of the {n} nodes (?:is|are) running. It takes {n} to elect a leader or to commit a write.",
        )
    });
    match TEMPLATE.read(headline).as_deref() {
        Some([_, all, _]) if *all != sim.replicas().to_string() => headline.to_owned(),
        Some([count, _, _]) if count == "None" => "New writes cannot commit. No voters are running.".to_owned(),
        Some([count, _, need]) => {
            let voters = if count == "1" { "voter is" } else { "voters are" };
            format!("New writes cannot commit. Only {count} {voters} running, and {need} are needed.")
        }
        _ => headline.to_owned(),
    }
}

/// The hint for a run that is stuck, or an empty text.
pub fn advice(session: &Session) -> String {
    report::advice(session).unwrap_or_default().plain(&[])
}

/// A sentence as a clause: without its capital and its full stop.
pub fn as_clause(sentence: &str) -> String {
    let (first, rest) = sentence.trim_end_matches('.').split_at(1);
    first.to_lowercase() + rest
}

/// A run with separate quorum sizes never speaks of a majority. The templates do.
pub fn in_standard_terms(text: &str, sim: &Sim) -> String {
    if sim.settings().protocol.quorum().is_none() {
        return text.to_owned();
    }
    assert!(!text.contains("majority"), "{text}");
    text.replace("an election quorum", "a quorum").replace("commit quorum", "quorum").replace("quorum", "majority")
}

/// All whole numbers in a text, in order.
pub fn numbers(text: &str) -> Vec<usize> {
    let digits = text.split(|it: char| !it.is_ascii_digit()).filter(|it| !it.is_empty());
    digits.map(|it| it.parse().expect("a number")).collect()
}

pub fn named_nodes(text: &str) -> Nodes {
    numbers(text).into_iter().map(|node| node.try_into().expect("a node")).collect()
}

/// A sentence with placeholders: `{n}` is a number, `{nodes}` a list of nodes, and `{*}` any text.
pub struct Template {
    pub text: &'static str,
    pattern: Regex,
}

impl Template {
    pub fn new(text: &'static str) -> Self {
        let pattern = text
            .replace('.', r"\.")
            .replace("{n}", "([0-9]+)")
            .replace("{nodes}", "[Nn]odes? ([0-9]+(?:(?:, and |, | and )[0-9]+)*)")
            .replace("{*}", "(.+?)");
        Self { text, pattern: Regex::new(&format!("^{pattern}$")).expect("a valid template") }
    }

    /// The text of each placeholder, if the sentence fits.
    pub fn read(&self, sentence: &str) -> Option<Vec<String>> {
        // Most sentences do not fit, and `is_match` finds that out faster.
        let found = self.pattern.is_match(sentence).then(|| self.pattern.captures(sentence))??;
        Some(found.iter().skip(1).flatten().map(|it| it.as_str().to_owned()).collect())
    }
}

/// Whether a run has the rule change with this name in scenario files. A misspelt name fails the test.
pub fn has_change(sim: &Sim, name: &str) -> bool {
    sim.settings().protocol.has(RuleChange::named(name).expect(name))
}

/// Whether a Raft leader may hold a membership change that waits for its no-op: it has been asked for a change since it
/// was elected, and has not committed an entry of its own term.
pub fn may_defer_change(session: &Session, leader: u8) -> bool {
    let sim = session.sim();
    let last_committed = status(sim, leader).and_then(|status| status.committed?.checked_sub(1));
    let has_own_commit = last_committed
        .and_then(|offset| log(sim, leader).get(offset))
        .is_some_and(|entry| entry.epoch == term(sim, leader));
    let mut own_marks = session.past_marks().iter().filter(|mark| mark.replica == id(leader));
    let win = own_marks.rfind(|mark| matches!(mark.kind, MarkKind::Became { role: RoleKind::Leader, .. }));
    let was_asked = session.past_commands().iter().any(|placed| {
        placed.step >= win.map_or(0, |mark| mark.step)
            && matches!(placed.command, Command::ChangeMembers { replica, .. } if replica == id(leader))
    });
    sim.settings().protocol.has_no_op_on_demand() && was_asked && !has_own_commit
}
