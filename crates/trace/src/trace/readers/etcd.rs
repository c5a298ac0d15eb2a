//! Parses the log of etcd 3.1 to 3.6, and of other users of its Raft library. Each [`Statement`] pairs the pattern of a
//! log message with its meaning; `<name>` captures a word, and `#name#` a number.

use super::statement::{Match, Statement, System, field, numbers};
use crate::raft::RoleKind;
use crate::trace::draft::{Alias, Draft, Identity};
use crate::trace::expression::Expression;
use crate::trace::import::Format;
use crate::trace::line::{EventKind, Message, Note};

pub(super) static SYSTEM: System = System { format: Format::Etcd, statements: STATEMENTS, node, group };

const STATEMENTS: &[Statement] = &[
    // The Raft library.
    (r"<node> became (?<role>follower|pre-candidate|candidate|leader) at term #term#", |it| Some(it.state())),
    (r"<node> is starting a new election at term #term#", |it| it.note(Note::Timeout { leader: None })),
    (
        r"<node> \[logterm: #last_term#, index: #last#\] sent Msg(?<pre>Pre)?Vote request to <peer> at term #term#",
        |it| {
            it.event(EventKind::Send(Message {
                is_answer: false,
                ok: None,
                index: it.get("last"),
                log_term: it.get("last_term"),
                ..vote(it)?
            }))
        },
    ),
    (
        concat!(
            r"<node> \[logterm: #last_term#, index: #last#, vote: \w+\] (?:cast|(?<no>rejected)|(?<ignored>ignored)) ",
            r"Msg(?<pre>Pre)?Vote (?:for|from) <peer> \[logterm: #log_term#, index: #index#\] at term #term#"
        ),
        |it| match it.text("ignored") {
            Some(_) => it.note(Note::IgnoredVote(it.get("peer")?)),
            None => it.event(EventKind::Send(vote(it)?)),
        },
    ),
    (r"<node> received Msg(?<pre>Pre)?VoteResp (?<no>rejection )?from <peer> at term #term#", |it| {
        it.event(EventKind::Receive(vote(it)?.reversed()))
    }),
    (r"<node> (?:\[quorum:#quorum#\] )?has received #votes# Msg(?<pre>Pre)?VoteResp votes", |it| {
        let tally = if it.text("pre").is_some() { Note::PreVoteTally } else { Note::Tally }(it.get("votes")?);
        Some(Draft { quorum: it.get("quorum"), ..it.note(tally)? })
    }),
    (r"<node> \[term: #term#\] received a \w+ message with higher term from <peer> \[term: #higher#\]", |it| {
        it.note(Note::HigherTerm { from: it.get("peer")?, term: it.get("higher")? })
    }),
    (r"<node> \[term: #term#\] ignored a \w+ message with lower term", |it| Some(it.state())),
    (r"<node> (?:elected leader|changed leader from \w+ to) <leader> at term #term#", |it| Some(it.state())),
    (r"<node> lost leader <peer> at term #term#", |it| it.note(Note::LostLeader(it.get("peer")?))),
    (r"<node> no leader at term #term#; dropping", |it| it.note(Note::NoLeader)),
    (r"<node> stepped down to follower since quorum is not active", |it| it.note(Note::QuorumLost)),
    (r"<node> \[term #term#\] starts to transfer leadership to", |it| it.note(Note::Transfer)),
    (r"<node> sen(?:ds|t) MsgTimeoutNow to", |it| it.note(Note::Transfer)),
    (r"<node> \[term #term#\] abort previous transferring leadership to", |it| it.note(Note::TransferFailed)),
    (r"<node> \[term #term#\] received MsgTimeoutNow from <peer>", |it| it.note(Note::TimeoutNow(it.get("peer")?))),
    // A joint configuration also needs a majority of this first, incoming half. Only here are IDs decimal.
    (r"<node> switched to configuration voters=\((?<voters>[\d ]*)\)", |it| {
        let hexadecimal = |id: &str| Some(format!("{:x}", id.parse::<u64>().ok()?));
        Some(Draft { voters: numbers(it.text("voters")?).map(hexadecimal).collect(), ..it.state() })
    }),
    // `peers` is not used: before 3.4, the library does not log later changes to it.
    (
        r"newRaft <node> \[peers: \[[^\]]*\], term: #term#, commit: #commit#, applied: \d+, lastindex: #last#, lastterm: #last_term#\]",
        |it| Some(Draft { what: EventKind::Start, role: Some(RoleKind::Follower), ..it.state() }),
    ),
    (r"tocommit\(#wanted#\) is out of range \[lastIndex\(#has#\)\]", |it| {
        it.note(Note::LogLost { commit: it.get("wanted")?, last: it.get("has")? })
    }),
    // The server.
    (r"peer (?:<peer> )?became (?<down>in)?active", connection),
    (r"health check for peer <peer> (?:could not connect|failed)|prober detected unhealthy status", |it| {
        it.note(Note::ProbeFailed(it.get("peer").or_else(|| it.field("remote-peer-id"))?))
    }),
    (r"received (?:signal;|\w+ signal,) shutting down", |it| it.note(Note::ShuttingDown)),
    (r"leadership transfer failed|<node> failed to transfer leadership \(", |it| it.note(Note::TransferFailed)),
    (r"forcing restart (?:member|of member <node>)", |it| it.note(Note::ForcedNewCluster)),
    (r"closed etcd server|data-dir used by this member must be removed", |it| it.event(EventKind::Stop)),
    (r"published (?:local member to cluster through raft[^N]*)?\{Name:(?<name>\S+) ClientURLs", |it| it.alias(false)),
    (r"(?:embed|etcdserver): name = (?<name>\S+)", |it| it.alias(true)),
    (r"starting (?:local member|member <node> in cluster <cluster>)", |it| {
        let cluster = it.get("cluster").or_else(|| it.field("cluster-id"))?;
        Some(Draft { identity: Some(Identity::Cluster(cluster)), ..it.state() })
    }),
    (r"starting an etcd server", |it| {
        let alias = Alias { name: it.field("name")?, is_banner: true };
        Some(Draft { alias: Some(alias), ..it.state() })
    }),
];

fn node<'a>(found: &Match<'a>) -> Option<&'a str> {
    match found.text("node") {
        // Ports of the library print the same statements without an ID.
        Some("INFO" | "WARN" | "DEBUG" | "info" | "-") => None,
        node => Some(node.or_else(|| field(found.line, "local-member-id")).unwrap_or_default()),
    }
}

/// A group label, a CockroachDB range or a Hyperledger Fabric channel.
fn group(line: &str) -> Option<String> {
    static GROUP: Expression =
        Expression::new(r"\b((?:group|shard|region)(?:[_-]?id)?[ =:]+\d+|channel=[\w.-]+)|[\[,](r\d+)/");
    GROUP.group(line).map(str::to_owned)
}

fn vote(found: &Match<'_>) -> Option<Message<String>> {
    Some(found.vote(found.get("peer")?, found.text("pre").is_some(), found.text("no").is_none()))
}

/// Parses "peer became active" and "peer became inactive".
fn connection(found: &Match<'_>) -> Option<Draft> {
    // These errors mean that this node closed the connection, or was itself removed.
    if ["context canceled", "permanently removed"].iter().any(|error| found.rest().contains(error)) {
        return None;
    }
    let peer = found.get("peer").or_else(|| found.field("peer-id"))?;
    found.note(if found.text("down").is_some() { Note::Unreachable(peer) } else { Note::Reachable(peer) })
}
