//! A headline reports only a [result](super::results) that the run has had since the user's last move, and what it says
//! about the present still holds.

use super::facts::{
    Nodes, Template, delivers, has_role, holders, id, is_running, log, majority, named_nodes, newest_leader, nodes,
    numbers, status, term, those,
};
use super::report::Report;
use super::results::{Fact, Results, write_name};
use raftwerk::raft::{ClientResponse, Payload, RoleKind, TimerKind};
use raftwerk::session::Session;
use raftwerk::sim::{Command, EventName, Sim};
use std::sync::LazyLock;

struct Claim<'a> {
    session: &'a Session,
    sim: &'a Sim,
    /// The results since the user's last move.
    news: Vec<&'a Fact>,
    all: &'a [(u64, Fact)],
    parts: Vec<String>,
}

/// The position after the user's last move, or 0.
pub fn start_of_news(session: &Session) -> u64 {
    let mut past_actions = session.actions().iter().rev().filter(|action| action.step < session.position());
    let last_move = past_actions.find(|action| match action.command.as_command() {
        Some(Command::RunNow { event: EventName::Timer { timer, .. } }) => {
            matches!(timer.kind, TimerKind::Election | TimerKind::Fetch)
        }
        Some(Command::RunNow { .. } | Command::Drop { .. }) => false,
        _ => true,
    });
    last_move.map_or(0, |action| action.step + 1)
}

impl<'a> Claim<'a> {
    fn new(session: &'a Session, results: &'a Results, parts: Vec<String>) -> Self {
        Self {
            session,
            sim: session.sim(),
            news: results.since(start_of_news(session)).collect(),
            all: &results.facts,
            parts,
        }
    }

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
        let mut role_changes = self.session.recent().flat_map(|(_, trace)| trace).filter(|event| {
            event.replica == node
                && matches!(event.what, raftwerk::sim::TraceEventKind::Note(note) if note.role_change().is_some())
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

    /// Whether none of the named nodes can exchange messages with a majority.
    fn are_cut_off(&self) -> bool {
        let voter_sets = super::facts::voter_sets(self.sim, newest_leader(self.sim).expect("a leader"));
        self.nodes(0).into_iter().all(|node| {
            let is_linked = |peer| {
                peer == node
                    || is_running(self.sim, peer) && delivers(self.sim, node, peer) && delivers(self.sim, peer, node)
            };
            !super::facts::is_quorum(&those(self.sim, is_linked), &voter_sets)
        })
    }

    fn has_edits(&self) -> bool {
        self.session.actions().iter().any(|action| matches!(action.command.as_command(), Some(Command::Edit { .. })))
    }

    /// The nodes that have the committed write in the first placeholder, if a snapshot has not replaced it.
    fn holders(&self) -> Option<Nodes> {
        let mut entries = (0..self.sim.committed_log().end_offset())
            .filter_map(|offset| Some((offset, self.sim.ever_committed(offset)?)));
        let (offset, entry) =
            entries.rfind(|&(_, entry)| write_name(entry).is_some_and(|name| name == self.parts[0]))?;
        let has_compacted = those(self.sim, |node| offset < log(self.sim, node).start().end_offset);
        Some(&holders(self.sim, offset, entry) | &has_compacted)
    }

    /// Whether a majority has the write, and each named voter lacks it for a reason.
    fn commits_without(&self, is_absent: impl Fn(u8) -> bool) -> bool {
        let voters = nodes(self.sim.voters().all());
        self.holders().is_some_and(|holders| {
            (&holders & &voters).len() >= majority(&voters) && holders.is_disjoint(&self.nodes(1))
        }) && self.nodes(1).into_iter().all(|node| voters.contains(&node) && is_absent(node))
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

    fn have_caught_up(&self) -> bool {
        self.nodes(0).iter().all(|named| self.has(|fact| matches!(fact, Fact::Completed { node, .. } if node == named)))
    }

    /// Whether the sentences about members hold in the present configuration, and the last two numbers describe it.
    fn describes_configuration(&self) -> bool {
        let voters = nodes(self.sim.voters().all());
        let holds = |sentence: &str| {
            let named = named_nodes(sentence);
            if sentence.contains(" now a voter") || sentence.contains(" now voters") {
                named.is_subset(&voters)
            } else {
                named.is_disjoint(&voters)
            }
        };
        self.sim.voters().both().is_none()
            && self.parts[0].split(". ").all(holds)
            && [self.number(1), self.number(2)] == [majority(&voters), voters.len()]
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

/// The sentences that can stand in front of another headline.
const OPENINGS: &[(&str, Check)] = &[
    ("{nodes} learned of term {n}(?: from node [0-9]+)? and stepped down.", |it| {
        it.news.contains(&&Fact::SteppedDown { node: it.node(0), later_term: it.number(1).try_into().ok() })
            || it.sim.ended(id(it.node(0))).is_some()
    }),
    ("{nodes} stepped down to transfer its leadership to {nodes}.", |it| {
        it.has_stepped_down()
            && it.session.actions().iter().any(|it| matches!(it.command.as_command(), Some(Command::Transfer { .. })))
    }),
    ("{nodes} stepped down because it had not heard from a majority.", |it| it.has_cause("QuorumLost")),
    ("{nodes} resigned because too few voters were fetching from it.", |it| it.has_cause("QuorumLost")),
    ("{nodes} committed its own removal and (?:stepped down|resigned). A majority is now {n} of {n} voters?.", |it| {
        it.has_cause("Removed")
            && it.number(1) == it.number(2) / 2 + 1
            && it.sim.votes(id(it.node(0))).is_none_or(|tally| {
                tally.voters.all().len() as usize == it.number(2) || it.has(|fact| matches!(fact, Fact::Won { .. }))
            })
    }),
    ("{nodes} resigned on request, and asked the voters to elect a successor at once.", |it| {
        it.has_cause("ResignAsked")
    }),
    ("{nodes} resigned in order to shut down, and asked the voters to elect a successor at once.", |it| {
        it.has_cause("ShuttingDown")
    }),
    ("{nodes} stepped down.", |it| it.has_stepped_down()),
    ("{nodes}, the previous leader, is down.", |it| {
        // The present leader, if there is one, has won since.
        status(it.sim, it.node(0)).is_none() && it.has_won_before(usize::from(newest_leader(it.sim).is_some()))
    }),
    ("{nodes}, the previous leader, is back as a follower.", |it| {
        let leader = status(it.sim, it.node(0)).and_then(|status| status.leader);
        has_role(it.sim, it.node(0), RoleKind::Follower)
            && leader == newest_leader(it.sim).map(id)
            && it.has_won_before(1)
    }),
    ("{nodes} (?:is|are) cut off and cannot win a pre-vote, so (?:it stays|they stay) in term {n}.", |it| {
        it.are_cut_off()
            && it.sim.settings().protocol.has_pre_vote()
            && it.nodes(0).into_iter().all(|node| term(it.sim, node) as usize == it.number(1))
    }),
    ("{nodes} (?:is|are) cut off and cannot win an election.", |it| it.are_cut_off()),
    ("{nodes} did not win its pre-vote, because the others still have a leader.", |it| {
        let notes = it.session.recent().flat_map(|(_, trace)| raftwerk::sim::notes_of(trace));
        let reasons = notes.filter(|note| note.is_pre_vote() && note.vote() == Some((id(it.node(0)), false)));
        reasons.filter_map(|note| note.ballot()).any(|reason| reason == raftwerk::raft::Ballot::HasLeader)
    }),
    ("{nodes} did not win term {n}.", |it| {
        let (node, term) = (it.node(0), it.number(1).try_into().expect("a term"));
        super::facts::term(it.sim, node) >= term && !it.has(|fact| *fact == Fact::Won { node, term })
    }),
    ("{nodes} did not win its pre-vote.", |it| {
        it.sim.settings().protocol.has_pre_vote() && !it.has(|fact| matches!(fact, Fact::Won { .. }))
    }),
];

const HEADLINES: &[(&str, Check)] = &[
    ("{*} is committed. A majority has it, although {nodes} (?:is|are) down.", |it| {
        it.commits_without(|node| status(it.sim, node).is_none())
    }),
    ("{*} is committed. A majority has it, although {nodes} (?:is|are) out of reach.", |it| {
        let leader = newest_leader(it.sim).expect("a leader");
        it.commits_without(|node| !is_running(it.sim, node) || !delivers(it.sim, leader, node))
    }),
    ("{*} is committed. {nodes} (?:has|have) it too, but only the voters’ copies count.", |it| {
        it.holders().is_some_and(|holders| it.nodes(1).is_subset(&holders))
            && it.nodes(1).into_iter().all(|node| !it.sim.is_voter(id(node)))
    }),
    ("{*} is committed. {nodes}, the new leader, inherited it from term {n}.", |it| {
        let mut entries = (0..it.sim.committed_log().end_offset()).filter_map(|offset| it.sim.ever_committed(offset));
        entries.any(|entry| write_name(entry).as_ref() == Some(&it.parts[0]) && entry.epoch as usize == it.number(2))
            && newest_leader(it.sim) == Some(it.node(1))
            && term(it.sim, it.node(1)) as usize > it.number(2)
    }),
    ("{nodes} (?:has replaced its log|have replaced their logs) up to (entry|record) {n} with a snapshot.", |it| {
        it.has_snapshot(true)
            && it.nodes(0).into_iter().all(|node| log(it.sim, node).start().end_offset >= it.number(2) as u64)
    }),
    ("{nodes}’s log has lost {*}.", |it| {
        it.has(|fact| matches!(fact, Fact::Deleted { node, .. } if *node == it.node(0)))
    }),
    ("The client does not know whether {*} was committed, so it tries again at {nodes}.", |it| {
        let mut requests = it.sim.clients().iter().flat_map(|client| client.requests());
        it.news.contains(&&Fact::Retried) && requests.any(|request| request.is_doubtful && !request.is_settled())
    }),
    ("{*} is applied twice, because both the first attempt and the retry were committed.", |it| {
        it.is_committed_again()
    }),
    ("{*} is applied twice, because two entries for the same request were committed.", |it| it.is_committed_again()),
    ("{*} was committed twice, but the client’s session keeps it from being applied again.", |it| {
        it.is_committed_again()
    }),
    ("The read waits, because {nodes} must first ask the leader how much is committed.", |it| {
        has_role(it.sim, it.node(0), RoleKind::Follower)
    }),
    ("The read waits until {nodes} has committed an entry from its own term.", |it| {
        let (node, log) = (it.node(0), log(it.sim, it.node(0)));
        let last_committed = status(it.sim, node).and_then(|it| it.committed?.checked_sub(1));
        has_role(it.sim, node, RoleKind::Leader)
            && last_committed.and_then(|offset| log.get(offset)).is_none_or(|entry| entry.epoch < term(it.sim, node))
    }),
    ("The read waits until a majority confirms that {nodes} is still the leader.", |it| {
        has_role(it.sim, it.node(0), RoleKind::Leader) && !it.reads_are("Local")
    }),
    ("The read waits until {nodes} has applied the committed entries.", |it| {
        let applied =
            it.sim.replica(id(it.node(0))).map(|replica| raftwerk::raft::Replica::listener(replica).next_offset());
        applied < Some(it.sim.committed_log().end_offset())
    }),
    ("The read goes through the log, so it waits until {nodes} has committed its entry.", |it| it.reads_are("Log")),
    ("A majority has confirmed that {nodes} still leads, so {nodes} may answer the read.", |it| {
        has_role(it.sim, it.node(0), RoleKind::Leader)
    }),
    ("{nodes} answered the read with {*}, after a majority had confirmed that it still leads.", |it| {
        it.has_answered() && !it.reads_are("Local") && !it.reads_are("Log")
    }),
    ("{nodes} answered the read with {*}, after asking the leader how much is committed.", |it| it.has_answered()),
    ("{nodes} answered the read with {*}, without asking any other node.", |it| {
        it.has_answered() && it.reads_are("Local")
    }),
    ("{nodes} holds a lease, so it answered the read with {*} at once.", |it| {
        it.has_answered() && it.reads_are("Lease")
    }),
    ("{nodes} answered the read with {*}.", |it| it.has_answered()),
    ("{nodes} refused the read, because it is not the leader.", |it| {
        it.has(|fact| matches!(fact, Fact::Responded { node, response: ClientResponse::NotLeader { .. } } if *node == it.node(0)))
    }),
    ("{*}. The change is not committed yet, but is already in effect: a majority is {n} of {n} voters?.", |it| {
        it.describes_configuration() && it.has_uncommitted_configuration()
    }),
    ("{*}. The change is committed, and a majority is {n} of {n} voters?.", |it| it.describes_configuration()),
    ("Joint consensus is in effect. A decision needs {n} of the {n} old voters, and {n} of the {n} new ones.", |it| {
        let sizes = it.sim.voters().both().map(|sets| sets.map(nodes).map(|set| [majority(&set), set.len()]).concat());
        sizes == Some((0..4).map(|index| it.number(index)).collect())
    }),
    ("{nodes} (?:has|have) taken a snapshot of everything up to (entry|record) {n}.", |it| it.has_snapshot(true)),
    ("{nodes} has installed the leader’s snapshot of everything up to (entry|record) {n}.", |it| {
        it.has_snapshot(false)
    }),
    ("{nodes} has caught up by installing the leader’s snapshot of everything up to (entry|record) {n}.", |it| {
        it.has_snapshot(false) && it.have_caught_up()
    }),
    (
        "{nodes} has discarded the (?:entries|records) that {nodes} needs, so (?:it sends its|that node fetches a) snapshot.",
        |it| {
            let is_sent = it.news.contains(&&Fact::SentSnapshot { node: it.node(0), to: it.node(1) });
            log(it.sim, it.node(0)).start().end_offset > 0 && (is_sent || it.sim.has_unfinished_work(id(it.node(0))))
        },
    ),
    ("{nodes} (?:has|have) caught up with {nodes}, the leader in term {n}.", |it| {
        it.have_caught_up()
            && newest_leader(it.sim) == Some(it.node(1))
            && term(it.sim, it.node(1)) as usize == it.number(2)
    }),
];

fn templates(rows: &[(&'static str, Check)]) -> Vec<Template> {
    rows.iter().map(|(text, _)| Template::new(text)).collect()
}

/// The row of a headline's opening, the text of its placeholders, and the rest of the headline.
fn split_opening(headline: &str) -> Option<(usize, Vec<String>, String)> {
    static TEMPLATES: LazyLock<Vec<Template>> = LazyLock::new(|| templates(OPENINGS));
    headline.match_indices(". ").take(2).find_map(|(index, _)| {
        let opening = headline[..=index].replace("epoch", "term");
        TEMPLATES
            .iter()
            .enumerate()
            .find_map(|(row, template)| Some((row, template.read(&opening)?, headline[index + 2..].to_owned())))
    })
}

pub fn without_opening(headline: &str) -> String {
    split_opening(headline).map_or_else(|| headline.to_owned(), |(_, _, rest)| rest)
}

fn check(claim: &Claim<'_>, (template, check): (&str, Check), headline: &str, report: &mut Report) {
    report.reach(template, || headline.to_owned());
    if !check(claim) {
        report.fault(claim.session, format!("false: {template}"), || format!("{headline} {:?}", claim.news));
    }
}

/// Checks and removes a headline's opening about a leader that has stepped down, or about a lost election.
pub fn audit_opening(session: &Session, results: &Results, headline: &str, report: &mut Report) -> String {
    let Some((row, parts, rest)) = split_opening(headline) else { return headline.to_owned() };
    check(&Claim::new(session, results, parts), OPENINGS[row], headline, report);
    rest
}

/// Returns false for any other headline.
pub fn audit(session: &Session, results: &Results, headline: &str, report: &mut Report) -> bool {
    static TEMPLATES: LazyLock<Vec<Template>> = LazyLock::new(|| templates(HEADLINES));
    let found = TEMPLATES.iter().zip(HEADLINES).find_map(|(template, &row)| Some((template.read(headline)?, row)));
    let Some((parts, row)) = found else { return false };
    check(&Claim::new(session, results, parts), row, headline, report);
    true
}

/// All but the sentences about a failed disk, a sole voter and retained entries, which the staged scenes do not have.
pub fn expected() -> impl Iterator<Item = String> {
    let texts = OPENINGS.iter().chain(HEADLINES).map(|(text, _)| (*text).to_owned());
    texts.filter(|text| {
        !text.contains("has lost") && !text.contains("taken a snapshot") && text != "{nodes} stepped down."
    })
}
