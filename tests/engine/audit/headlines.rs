//! Every count, node and quorum in a headline and in its reason is true of the state.

use super::facts::{
    Nodes, Template, counts_older_entries, delivers, has_role, headline, holders, id, in_standard_terms, is_running,
    leaders, log, majority, named_nodes, needed, newest_leader, nodes, numbers, status, suffices, term, those,
    voter_sets, voters_among,
};
use super::report::Report;
use super::results::{Fact, Results, has_name};
use super::retries::without_retries;
use super::{defeats, directions, earlier_terms, elections, lines, losses, news, stalls, trials};
use raftwerk::internal::report::narration;
use raftwerk::internal::text::{Part, Referent};
use raftwerk::raft::{Entry, Replica, RoleKind, Variant};
use raftwerk::session::Session;
use raftwerk::sim::Sim;
use std::collections::BTreeSet;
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
    leader: u8,
    /// Whether its term keeps it from being committed by counting copies.
    is_old: bool,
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
        self.offset.is_some_and(|offset| has_name(self.sim, offset, entry, &self.parts[0]))
    }

    fn write(&self) -> Option<Write> {
        let (sim, offset) = (self.sim, self.offset?);
        let has_write = |&node: &u8| log(sim, node).get(offset).is_some_and(|entry| self.names(entry));
        let leader = leaders(sim).into_iter().filter(has_write).max_by_key(|&node| term(sim, node))?;
        let entry = log(sim, leader).get(offset).filter(|&entry| self.names(entry))?;
        let holders = holders(sim, offset, entry);
        let is_uncommitted = status(sim, leader)?.committed.unwrap_or(0) <= offset;
        is_uncommitted.then(|| Write {
            leader,
            is_old: entry.epoch < term(sim, leader) && !counts_older_entries(sim),
            voting_holders: voters_among(sim, leader, &holders),
            voter_sets: voter_sets(sim, leader),
            needed: voter_sets(sim, leader).iter().map(|set| needed(sim, set, true)).collect(),
        })
    }

    /// Whether the second and third placeholders, such as "2" and "node", count the copies of a write that needs more.
    fn counts_copies(&self, write: &Write) -> bool {
        let are_all_voters = write.voter_sets.iter().flatten().collect::<BTreeSet<_>>().len() == self.sim.ids().count();
        // Any node counts only if every node is a voter.
        !write.has_quorum()
            && self.number(1) == write.voting_holders.len()
            && (self.parts[2] == "voter" || are_all_voters)
    }

    fn last_part(&self) -> &str {
        self.parts.last().expect("a placeholder")
    }

    /// The nodes with which the named one can exchange messages, itself included.
    fn reach(&self) -> Nodes {
        let (sim, node) = (self.sim, self.node());
        those(sim, |peer| {
            peer == node || is_running(sim, peer) && delivers(sim, node, peer) && delivers(sim, peer, node)
        })
    }

    fn reaches_majority(&self) -> bool {
        let voters = voters_among(self.sim, self.node(), &self.reach());
        suffices(self.sim, &voters, &voter_sets(self.sim, self.node()), true)
    }

    fn is_sole_leader(&self) -> bool {
        leaders(self.sim) == self.nodes(0)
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

    /// Whether the named nodes have this role in one term. Without a leader, any other such node must have lost.
    fn names_all(&self, role: RoleKind) -> bool {
        let sim = self.sim;
        let all = those(sim, |node| has_role(sim, node, role) && term(sim, node) == term(sim, self.node()));
        let hides_rival = || (&all - &self.nodes(0)).iter().any(|&node| elections::wins_with_help(sim, node));
        self.nodes(0).is_subset(&all) && (newest_leader(sim).is_some() || !hides_rival())
    }

    /// Whether the second placeholder counts the votes of the named node, and the third says what it needs.
    fn has_tally(&self, role: RoleKind) -> bool {
        let Some(tally) = self.tally(self.node(), role) else { return false };
        let granted = nodes(self.sim.votes(id(self.node())).unwrap_or_default().granted);
        let voters: Nodes = voter_sets(self.sim, self.node()).into_iter().flatten().collect();
        let is_need_true = match self.parts.get(2) {
            None => tally.chunks(2).all(|set| set[0] >= set[1]),
            Some(need) if tally.len() == 2 => *need == tally[1].to_string() && tally[0] < tally[1],
            Some(_) => self.is_shortfall(&tally),
        };
        self.names_all(role) && self.number(1) == (&granted & &voters).len() && is_need_true
    }

    /// Whether the last placeholder says what the old and the new voters lack, given each set's count and quorum.
    fn is_shortfall(&self, tally: &[usize]) -> bool {
        let &[old, old_need, new, new_need] = tally else { return false };
        self.last_part().replace("1 more voter ", "1 more voters ")
            == match [old_need.saturating_sub(old), new_need.saturating_sub(new)] {
                [old, 0] => format!("{old} more voters in the old configuration"),
                [0, new] => format!("{new} more voters in the new configuration"),
                [old, new] => format!("{old} more voters in the old configuration and {new} more in the new one"),
            }
    }

    /// Whether the last placeholder says what follows for a write of an earlier term. The leader that it names must not
    /// commit the write in its term without an entry of that term, even if the messages of older terms arrive first.
    fn has_consequence(&self) -> bool {
        let clause = self.last_part().replace("record", "entry");
        if self.sim.settings().protocol.has(Variant::CommitIfOnAll) {
            return clause == "it may have to wait for a newer entry";
        }
        let Some((Write { leader, .. }, offset)) = self.write().zip(self.offset) else { return false };
        let (mut sim, own_term, mut needs_own_entry) = (self.sim.clone(), term(self.sim, leader), true);
        let mut observe = |sim: &Sim| {
            let Some(status) = status(sim, leader).filter(|it| (it.role, it.epoch) == (RoleKind::Leader, own_term))
            else {
                return;
            };
            let last_committed =
                status.committed.filter(|&end| end > offset).and_then(|end| log(sim, leader).get(end - 1));
            needs_own_entry &= last_committed.is_none_or(|entry| entry.epoch == own_term);
        };
        if clause == format!("node {leader} can commit it only with a new entry of its own") {
            trials::deliver_all(&mut sim, |sim, message| trials::term_of(sim, message) < own_term, &mut observe);
            trials::deliver_all(&mut sim, |_, _| true, &mut observe);
            return needs_own_entry;
        }
        false
    }

    fn names_obstacle(&self) -> bool {
        news::is_true_obstacle(self.sim, self.last_part()) == Some(true)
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
const HEADLINES: &[(&str, Check)] = &[
    ("There is no leader.", |it| leaders(it.sim).is_empty()),
    ("{nodes} is the leader in term {n}.", |it| it.is_sole_leader() && it.is_term_of(it.node(), 1)),
    ("{nodes} is the leader in term {n}. It still has a majority without {nodes}.", |it| {
        let reached_voters = voters_among(it.sim, it.node(), &it.reach());
        it.is_sole_leader()
            && it.is_term_of(it.node(), 1)
            && it.reaches_majority()
            && it.nodes(2).is_disjoint(&reached_voters)
    }),
    ("{nodes} is the leader in term {n}. It steps down when it hears of term {n}.", |it| {
        it.is_sole_leader()
            && it.is_term_of(it.node(), 1)
            && trials::is_deposed_by_term(it.sim, it.node(), it.number(2))
    }),
    ("{nodes}, the leader, is paused.", |it| it.is_sole_leader() && it.sim.is_paused(id(it.node()))),
    ("{nodes} still leads, but (cannot reach|does not hear back from) a majority.", |it| {
        it.is_sole_leader() && directions::lacks_majority(it.sim, it.node(), it.last_part())
    }),
    (
        "{nodes} are leaders at the same time. {nodes} has won term {n}, but {nodes} (?:is|are) still in an earlier term.",
        |it| {
            let are_earlier = it.nodes(3).iter().all(|&node| (term(it.sim, node) as usize) < it.number(2));
            leaders(it.sim) == it.nodes(0)
                && &it.nodes(1) | &it.nodes(3) == it.nodes(0)
                && it.nodes(1).iter().all(|&node| it.is_term_of(node, 2))
                && are_earlier
        },
    ),
    ("{nodes} is a candidate with {n} votes?(?:. It needs {n} in all)?.", |it| it.has_tally(RoleKind::Candidate)),
    ("{nodes} is a candidate with {n} votes?. It still needs a yes from {*}.", |it| it.has_tally(RoleKind::Candidate)),
    ("{nodes} has {n} pre-votes?(?:. It needs {n} in all to start an election)?.", |it| {
        it.has_tally(RoleKind::Prospective)
    }),
    ("{nodes} has {n} pre-votes?. It still needs a yes from {*}.", |it| it.has_tally(RoleKind::Prospective)),
    ("{nodes} are requesting pre-votes.", |it| it.are(RoleKind::Prospective)),
    ("{nodes} are candidates. Each needs {n} votes? in all.", |it| {
        let needs = |&node: &u8| matches!(it.tally(node, RoleKind::Candidate).as_deref(), Some(&[_, need]) if need == it.number(1));
        it.are(RoleKind::Candidate) && it.nodes(0).iter().all(needs)
    }),
    ("{nodes} are candidates.", |it| it.are(RoleKind::Candidate)),
    ("The vote is split, so nobody can win term {n}. No candidate can get enough of the remaining votes.", |it| {
        it.is_split()
    }),
    ("{*} has reached {n} (node|controller|voter)s?. It cannot commit until it reaches {*}.", |it| {
        it.write().is_some_and(|write| {
            let tally: Vec<_> = write.counts().iter().flat_map(|&[have, _, need]| [have, need]).collect();
            it.counts_copies(&write) && write.has_target() && it.is_shortfall(&tally)
        })
    }),
    ("{*} has reached {n} (node|controller|voter)s?. It cannot commit until {n} (?:has|have) it.", |it| {
        it.write().is_some_and(|write| it.counts_copies(&write) && write.has_target() && write.needed == [it.number(3)])
    }),
    ("{*} has reached {n} (node|controller|voter)s?. It needs {n}, but {*}.", |it| {
        it.write().is_some_and(|write| it.counts_copies(&write) && write.has_target() && write.needed == [it.number(3)])
            && it.names_obstacle()
    }),
    ("{*} has reached {n} (node|controller|voter)s?. It is from an earlier term, so {*}.", |it| {
        it.has_consequence() && it.write().is_some_and(|write| it.counts_copies(&write) && write.is_old)
    }),
    ("{*} has not reached a voter yet(?:. It is from an earlier term, so {*})?.", |it| {
        it.write().is_some_and(|write| write.voting_holders.is_empty() && write.is_old == it.has_consequence())
    }),
    ("{*} has reached a majority.", |it| it.write().is_some_and(|write| write.has_quorum() && !write.is_old)),
    ("{*} has reached a majority. The leader has not heard that yet.", |it| {
        let Some(write @ Write { leader, .. }) = it.write() else { return false };
        let peers = it.sim.replica(id(leader)).and_then(Replica::peers).unwrap_or_default();
        let is_known =
            |node| node == leader || peers.iter().any(|peer| peer.id == id(node) && peer.matched > it.offset);
        write.has_quorum() && !write.is_old && !suffices(it.sim, &those(it.sim, is_known), &write.voter_sets, true)
    }),
    ("{*} has reached a majority. {*}.", |it| {
        it.write().is_some_and(|write| write.has_quorum()) && it.names_obstacle()
    }),
    ("{*} has reached {n} (node|controller|voter)s?. {*}.", |it| {
        it.write().is_some_and(|write| it.counts_copies(&write)) && it.names_obstacle()
    }),
    ("{*} is on a majority, but is not committed. It is from an earlier term, so {*}.", |it| {
        it.has_consequence()
            && it.write().is_some_and(|write| write.has_quorum() && write.is_old)
            && it.offset.is_some_and(|offset| it.sim.ever_committed(offset).is_none())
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
];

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
    // A periodic client's writes stay out of the headline.
    let has_periodic_client = sim.clients().iter().any(|client| client.every_us() > 0);
    !(named_nodes(&parts[0]).contains(&leader) && is_current && is_voter && is_assignment)
        || has_periodic_client
        || headline.starts_with(&format!("{} ", parts[1]))
}

pub fn audit(session: &Session, results: &Results, report: &mut Report) {
    static TEMPLATES: LazyLock<Vec<Template>> =
        LazyLock::new(|| HEADLINES.iter().map(|(text, _)| Template::new(text)).collect());
    let (sim, narration) = (session.sim(), narration(session, false));
    let [text, brief] =
        [headline(session).replace("epoch", "term"), in_standard_terms(&narration.brief.plain(&[]), sim)]
            .map(|sentence| without_retries(&sentence));
    let offset = narration.headline.parts.iter().find_map(|part| match part {
        Part::Subject(Referent::Entry(offset), _) => Some(*offset),
        _ => None,
    });
    if !brief_is_true(sim, &brief) {
        report.fault(session, "a false majority below the headline".into(), || brief.clone());
    }
    defeats::audit_headline(session, &text, report);
    defeats::audit_split_vote(session, &text, report);
    lines::audit(session, report);
    if stalls::audit_facts(session, &text, report) || news::audit(session, results, &text, offset, report) {
        return;
    }
    elections::audit_precedence(session, &text, report);
    let is_about_fate = |offset, report: &mut Report| {
        losses::audit(session, &text, offset, report) || earlier_terms::audit(session, &text, offset, report)
    };
    if elections::audit_verdicts(session, &text, report) || offset.is_some_and(|offset| is_about_fate(offset, report)) {
        return;
    }
    // The templates have a digit for zero.
    let text = text.replace(" no votes yet", " 0 votes").replace(" no pre-votes yet", " 0 pre-votes");
    let found = TEMPLATES
        .iter()
        .zip(HEADLINES)
        .find_map(|(template, &(name, check))| Some((template.read(&text)?, name, check)));
    let Some((parts, name, check)) = found else {
        report.fault(session, format!("an unknown headline: {}", text.replace(char::is_numeric, "")), || text.clone());
        return;
    };
    report.reach(name, || text.clone());
    let has_just_appended = results.since(session.begun()).any(|fact| matches!(fact, Fact::Appended { .. }));
    if has_just_appended
        && text.contains(" reached")
        && !stalls::has_no_quorum(sim)
        && !names_appended_write(session, &text, &brief)
    {
        report.fault(session, "the headline is about another write than the line below it".into(), || brief.clone());
    }
    if !check(&Claim { sim, parts, offset }) {
        report.fault(session, format!("false: {name}"), || text);
    }
}

pub fn expected() -> impl Iterator<Item = String> {
    HEADLINES.iter().map(|&(name, _)| name.to_owned())
}
