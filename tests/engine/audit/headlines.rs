//! Every count, node and quorum in a headline is true of the state.

use super::facts::{
    Nodes, Template, counts_older_entries, delivers, has_role, holders, id, in_standard_terms, leaders, log, majority,
    named_nodes, needed, newest_leader, nodes, numbers, status, suffices, term, those, voter_sets, voters_among,
    without_read,
};
use super::report::Report;
use super::results::{Results, write_name};
use super::retries::without_retries;
use super::{disks, earlier_terms, elections, losses, news, remarks, stalls};
use raftwerk::raft::{Entry, RoleKind};
use raftwerk::session::Session;
use raftwerk::sim::Sim;
use raftwerk::text::{Part, Referent};
use raftwerk::view::narration::narration;
use std::sync::LazyLock;

/// A headline that fits a template.
struct Claim<'a> {
    sim: &'a Sim,
    /// The text of the template's placeholders.
    parts: Vec<String>,
    /// The offset that the headline's write links to.
    offset: Option<u64>,
}

/// The leader's copy of the write that a headline names.
struct Write {
    /// Whether its term keeps it from being committed by counting copies.
    is_old: bool,
    holders: Nodes,
    voting_holders: Nodes,
    voter_sets: Vec<Nodes>,
    /// For each set, the number of copies that commit.
    needed: Vec<usize>,
}

impl Write {
    /// For each voter set: how many of its members hold the write, its size, and its majority.
    fn counts(&self) -> Vec<[usize; 3]> {
        self.voter_sets
            .iter()
            .zip(&self.needed)
            .map(|(set, &need)| [(set & &self.voting_holders).len(), set.len(), need])
            .collect()
    }

    /// Whether more copies would commit it.
    fn has_target(&self) -> bool {
        !self.has_quorum() && !self.is_old
    }

    fn has_quorum(&self) -> bool {
        self.counts().iter().all(|[have, _, need]| have >= need)
    }
}

impl Claim<'_> {
    fn number(&self, index: usize) -> usize {
        self.parts[index].parse().expect("a number")
    }

    fn nodes(&self, index: usize) -> Nodes {
        named_nodes(&self.parts[index])
    }

    fn node(&self) -> u8 {
        *self.nodes(0).first().expect("a node")
    }

    fn is_term_of(&self, node: u8, index: usize) -> bool {
        usize::try_from(term(self.sim, node)) == Ok(self.number(index))
    }

    fn names(&self, entry: Entry) -> bool {
        write_name(entry).is_some_and(|name| name == self.parts[0])
    }

    fn write(&self) -> Option<Write> {
        let (sim, offset, leader) = (self.sim, self.offset?, newest_leader(self.sim)?);
        let entry = log(sim, leader).get(offset).filter(|&entry| self.names(entry))?;
        let holders = holders(sim, offset, entry);
        let is_uncommitted = status(sim, leader)?.committed.unwrap_or(0) <= offset;
        is_uncommitted.then(|| Write {
            is_old: entry.epoch < term(sim, leader) && !counts_older_entries(sim),
            voting_holders: voters_among(sim, leader, &holders),
            holders,
            voter_sets: voter_sets(sim, leader),
            needed: voter_sets(sim, leader).iter().map(|set| needed(sim, set, true)).collect(),
        })
    }

    /// Whether a phrase such as "2 nodes", "1 voter" or "4 nodes, including 1 voter" counts the copies of the write.
    fn counts_copies(&self, write: &Write) -> bool {
        let (phrase, [on_nodes, on_voters]) = (&self.parts[1], [write.holders.len(), write.voting_holders.len()]);
        let is_plain = !phrase.contains("voter");
        write.voter_sets.len() == 1
            && match numbers(phrase)[..] {
                [all, voters] => (all, voters) == (on_nodes, on_voters),
                // Any node counts only if every node is a voter.
                [all] => {
                    all == on_nodes
                        && all == on_voters
                        && (!is_plain || write.voter_sets[0].len() == usize::from(self.sim.replicas()))
                }
                _ => false,
            }
    }

    /// For each voter set of a node in this role: its votes, and how many it needs.
    fn tally(&self, node: u8, role: RoleKind) -> Option<Vec<usize>> {
        let granted = nodes(self.sim.votes(id(node)).filter(|_| has_role(self.sim, node, role))?.granted);
        Some(
            voter_sets(self.sim, node)
                .iter()
                .flat_map(|set| [(set & &granted).len(), needed(self.sim, set, false)])
                .collect(),
        )
    }

    /// Whether the named nodes are all that have this role in their term.
    fn names_all(&self, role: RoleKind) -> bool {
        let sim = self.sim;
        self.nodes(0) == those(sim, |node| has_role(sim, node, role) && term(sim, node) == term(sim, self.node()))
    }

    fn has_tally(&self, role: RoleKind) -> bool {
        self.names_all(role)
            && self.tally(self.node(), role) == Some((1..self.parts.len()).map(|index| self.number(index)).collect())
    }

    /// Whether the second placeholder says what the old and the new voters lack, given each set's count and quorum.
    fn is_shortfall(&self, tally: &[usize]) -> bool {
        let &[old, old_need, new, new_need] = tally else { return false };
        self.parts[1].replace("1 more voter ", "1 more voters ")
            == match [old_need.saturating_sub(old), new_need.saturating_sub(new)] {
                [old, 0] => format!("{old} more voters in the old configuration"),
                [0, new] => format!("{new} more voters in the new configuration"),
                [old, new] => format!("{old} more voters in the old configuration and {new} more in the new one"),
            }
    }

    fn lacks_votes(&self, role: RoleKind) -> bool {
        self.names_all(role) && self.tally(self.node(), role).is_some_and(|tally| self.is_shortfall(&tally))
    }

    /// Whether the last placeholder says what follows for a write of an earlier term.
    fn has_consequence(&self) -> bool {
        let commits_on_all = self.sim.settings().protocol.changes().contains(&"commit_if_on_all");
        let expected = if commits_on_all {
            "may have to wait for a newer entry"
        } else {
            "cannot commit until the current term’s first entry does"
        };
        self.parts.last().is_some_and(|part| part.replace("record", "entry") == expected)
    }

    fn are(&self, role: RoleKind) -> bool {
        self.nodes(0).len() > 1 && self.names_all(role)
    }

    fn is_split(&self) -> bool {
        let sim = self.sim;
        let in_term = |node| self.is_term_of(node, 0);
        let candidates = those(sim, |node| has_role(sim, node, RoleKind::Candidate) && in_term(node));
        let can_win = |&candidate: &u8| {
            let voted = |node| sim.status(id(node)).and_then(|it| it.voted).filter(|_| in_term(node));
            let is_asked = |node| sim.flights().any(|(key, _)| (key.from, key.to) == (id(candidate), id(node)));
            let can_answer = |node| {
                status(sim, node).is_some()
                    && delivers(sim, node, candidate)
                    && (delivers(sim, candidate, node) || is_asked(node))
            };
            let free = those(sim, |node| voted(node).map_or(can_answer(node), |it| it == id(candidate)));
            let tally = sim.votes(id(candidate)).expect("it is up");
            suffices(
                sim,
                &(&(&free - &nodes(tally.refused)) | &nodes(tally.granted)),
                &voter_sets(sim, candidate),
                false,
            )
        };
        candidates.len() > 1 && !candidates.iter().any(can_win)
    }
}

type Check = fn(&Claim<'_>) -> bool;

/// Terms are called epochs in KRaft; the audit replaces that word first.
const HEADLINES: [(&str, Check); 23] = [
    ("There is no leader.", |it| leaders(it.sim).is_empty()),
    ("{nodes} is the leader in term {n}.", |it| leaders(it.sim) == it.nodes(0) && it.is_term_of(it.node(), 1)),
    ("{nodes}, the only voter, is the leader in term {n}.", |it| {
        leaders(it.sim) == it.nodes(0)
            && it.is_term_of(it.node(), 1)
            && voter_sets(it.sim, it.node()).iter().all(|set| *set == it.nodes(0))
    }),
    ("{*} leaders: {*}.", |it| {
        let listed = numbers(&it.parts[1]);
        let mut listed: Vec<_> = listed.chunks(2).map(|pair| format!("{pair:?}")).collect();
        listed.sort();
        let actual: Vec<_> =
            leaders(it.sim).iter().map(|&node| format!("{:?}", [node.into(), term(it.sim, node)])).collect();
        listed == actual && it.parts[0].replace("Two", "2") == actual.len().to_string()
    }),
    ("{nodes} is a candidate with {n} votes?. It needs {n}.", |it| it.has_tally(RoleKind::Candidate)),
    ("{nodes} is a candidate and still needs a yes from {*}.", |it| it.lacks_votes(RoleKind::Candidate)),
    ("{nodes} has {n} pre-votes?. It needs {n}.", |it| it.has_tally(RoleKind::Prospective)),
    ("{nodes} still needs pre-votes from {*}.", |it| it.lacks_votes(RoleKind::Prospective)),
    ("{nodes} are requesting pre-votes.", |it| it.are(RoleKind::Prospective)),
    ("{nodes} are candidates. Each needs {n} votes?.", |it| {
        let needs = |&node: &u8| matches!(it.tally(node, RoleKind::Candidate).as_deref(), Some(&[_, need]) if need == it.number(1));
        it.are(RoleKind::Candidate) && it.nodes(0).iter().all(needs)
    }),
    ("{nodes} are candidates.", |it| it.are(RoleKind::Candidate)),
    ("Split vote: no candidate can win the election for term {n}.", |it| it.is_split()),
    ("{*} cannot commit until it reaches {*}.", |it| {
        it.write().is_some_and(|write| {
            let tally: Vec<_> = write.counts().iter().flat_map(|&[have, _, need]| [have, need]).collect();
            write.has_target() && it.is_shortfall(&tally)
        })
    }),
    ("{*} has not reached a voter yet(, and copies on non-voters do not count|).", |it| {
        let changes = it.sim.settings().protocol.changes();
        let counts_others = ["only_voters", "removed_does_not_count"].iter().any(|name| changes.contains(name));
        it.write().is_some_and(|write| write.voting_holders.is_empty()) && it.parts[1].is_empty() == counts_others
    }),
    ("{*} has reached a majority of both the old and the new voters.", |it| {
        it.write().is_some_and(|write| write.voter_sets.len() == 2 && write.has_quorum() && !write.is_old)
    }),
    ("{*} has reached enough old and new voters. It is from an earlier term, so it {*}.", |it| {
        it.has_consequence()
            && it.write().is_some_and(|write| write.voter_sets.len() == 2 && write.has_quorum() && write.is_old)
    }),
    ("{*} has reached {*}. It cannot commit until {n} have it.", needs_more_copies),
    ("{*} has reached {*}. It cannot commit until {n} (?:voter has|voters have) it.", needs_more_copies),
    ("{*} has reached {n} nodes, including a majority of the voters.", |it| {
        it.write().is_some_and(|write| {
            write.holders.len() == it.number(1) && write.voter_sets.len() == 1 && write.has_quorum() && !write.is_old
        })
    }),
    ("{*} has reached a majority \\({*}\\).", |it| {
        it.write().is_some_and(|write| it.counts_copies(&write) && write.has_quorum() && !write.is_old)
    }),
    ("{*} has reached {n} (?:node|controller)s?. It is from an earlier term, so it {*}.", |it| {
        it.has_consequence() && it.write().is_some_and(|write| write.holders.len() == it.number(1) && write.is_old)
    }),
    ("{*} is committed.", |it| {
        let commits = |node| {
            let offset =
                it.offset.filter(|&offset| it.sim.status(id(node)).and_then(|status| status.committed) > Some(offset));
            offset.and_then(|offset| log(it.sim, node).get(offset)).is_some_and(|entry| it.names(entry))
        };
        // The entry may be in a snapshot by now.
        it.offset.and_then(|offset| it.sim.ever_committed(offset)).is_some_and(|entry| it.names(entry))
            || !those(it.sim, commits).is_empty()
    }),
    (
        "{*} is committed, but {nodes}, the leader, will not know that until it commits an entry from term {n}.",
        is_unapplied,
    ),
];

fn is_unapplied(it: &Claim<'_>) -> bool {
    let (sim, Some(offset), Some(leader)) = (it.sim, it.offset, it.nodes(1).first().copied()) else { return false };
    let (log, known) = (log(sim, leader), status(sim, leader).and_then(|it| it.committed).unwrap_or(0));
    let has_own_entry = (0..log.end_offset()).filter_map(|it| log.get(it)).any(|it| it.epoch == term(sim, leader));
    leaders(sim) == it.nodes(1)
        && it.is_term_of(leader, 2)
        && sim.ever_committed(offset).is_some_and(|entry| it.names(entry))
        && known <= offset
        && !has_own_entry
}

fn needs_more_copies(it: &Claim<'_>) -> bool {
    it.write()
        .is_some_and(|write| it.counts_copies(&write) && write.has_target() && write.counts()[0][2] == it.number(2))
}

/// Whether the numbers in the line below the headline are those of one voter set, where it gives a majority.
fn brief_is_true(sim: &Sim, brief: &str) -> bool {
    static ELECTED: LazyLock<Template> = LazyLock::new(|| Template::new("{*} got the {n} votes? it needed."));
    static QUORUM: LazyLock<Template> = LazyLock::new(|| Template::new("{*} running; {n} (?:is|are) needed."));
    let [votes, running] = [&ELECTED, &QUORUM].map(|template| Some(numbers(&template.read(brief)?[1])[0]));
    if let Some(quorum) = sim.settings().protocol.quorum() {
        let sizes = [quorum.election, quorum.commit].map(usize::from);
        return votes.is_none_or(|need| need == sizes[0]) && running.is_none_or(|need| sizes.contains(&need));
    }
    let has_one_majority = votes.or(running).is_some() || brief.contains("has reached a majority");
    (!has_one_majority || sim.voters().both().is_none())
        && running.is_none_or(|need| need == majority(&nodes(sim.voters().all())))
}

/// Whether the headline follows a write of the current term that the leader has just appended. An uncommitted write of
/// an older term takes precedence.
fn names_appended_write(session: &Session, headline: &str, brief: &str) -> bool {
    static APPENDS: LazyLock<Template> = LazyLock::new(|| Template::new("{nodes} appends {*} to its log."));
    let sim = session.sim();
    let Some((parts, leader)) = APPENDS.read(brief).zip(newest_leader(sim)) else { return true };
    let (log, committed) = (log(sim, leader), status(sim, leader).and_then(|it| it.committed).unwrap_or(0));
    let is_current =
        (committed..log.end_offset()).all(|it| log.get(it).is_some_and(|it| it.epoch == term(sim, leader)));
    let is_voter = sim.is_voter(id(leader));
    // The headline counts the copies of an assignment, but not of an increment or of an entry that opens a session.
    let is_assignment = parts[1].contains(" = ");
    !(named_nodes(&parts[0]).contains(&leader) && is_current && is_voter && is_assignment)
        || headline.starts_with(&format!("{} ", parts[1]))
}

pub fn audit(session: &Session, results: &Results, report: &mut Report) {
    static TEMPLATES: LazyLock<[Template; HEADLINES.len()]> = LazyLock::new(|| HEADLINES.map(|it| Template::new(it.0)));
    let (sim, narration) = (session.sim(), narration(session, false));
    let (text, brief) = (
        in_standard_terms(&narration.headline.plain(&[]), sim).replace("epoch", "term"),
        in_standard_terms(&narration.brief.plain(&[]), sim),
    );
    let text = remarks::audit(session, results, &text, report);
    let text = disks::audit_remarks(session, without_read(session, text), report);
    let [text, brief] = [text, brief].map(|sentence| without_retries(&sentence));
    let text = news::audit_opening(session, results, &text, report);
    if news::audit(session, results, &text, report) {
        return;
    }
    elections::audit_precedence(session, &text, report);
    if !brief_is_true(sim, &brief) {
        report.fault(session, "a false majority below the headline".into(), || brief.clone());
    }
    if stalls::audit_facts(session, &text, report)
        || losses::audit(session, &text, &brief, report)
        || elections::audit_verdicts(session, &text, report)
    {
        return;
    }
    let offset = narration.headline.parts.iter().find_map(|part| match part {
        Part::Thing(Referent::Entry(offset), _) => Some(*offset),
        _ => None,
    });
    if offset.is_some_and(|offset| earlier_terms::audit(session, &text, offset, report)) {
        return;
    }
    // The templates have a digit for zero.
    let text = match text.split_once(" yet. It needs ") {
        Some((votes, need)) => format!("{}. It needs {need}", votes.replace(" no ", " 0 ")),
        None => text,
    };
    let found = TEMPLATES
        .iter()
        .zip(HEADLINES)
        .find_map(|(template, (name, check))| Some((template.read(&text)?, name, check)));
    let Some((parts, name, check)) = found else {
        report.fault(session, format!("an unknown headline: {}", text.replace(char::is_numeric, "")), || text.clone());
        return;
    };
    report.reach(name, || text.clone());
    if text.contains(" reach") && !names_appended_write(session, &text, &brief) {
        report.fault(session, "the headline is about another write than the line below it".into(), || brief.clone());
    }
    if !check(&Claim { sim, parts, offset }) {
        report.fault(session, format!("false: {name}"), || text);
    }
}

pub fn expected() -> impl Iterator<Item = String> {
    HEADLINES.into_iter().map(|(name, _)| name.to_owned())
}
