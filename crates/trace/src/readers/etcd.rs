//! Parses the log of etcd 3.1 to 3.6, and of other users of its Raft library. Each [`Statement`] pairs the pattern of a
//! log message with its meaning; `<name>` captures a word, and `#name#` a number.

use super::statement::{LogGrammar, Statement, StatementMatch, field, numbers};
use crate::format::Format;
use crate::lazy_regex::LazyRegex;
use crate::line::{EventKind, Message, Note};
use crate::parsed_line::{Alias, Identity, ParsedLine};
use raftwerk_engine::raft::RoleKind;

pub(super) static GRAMMAR: LogGrammar =
    LogGrammar { format: Format::Etcd, statements: STATEMENTS, find_node: member_id, find_group: raft_group };

const STATEMENTS: &[Statement] = &[
    // The Raft library.
    (r"<node> became (?<role>follower|pre-candidate|candidate|leader) at term #term#", |found| {
        Some(found.state_line())
    }),
    (r"<node> is starting a new election at term #term#", |found| found.note_line(Note::Timeout { leader: None })),
    (
        r"<node> \[logterm: #last_term#, index: #last#\] sent Msg(?<pre>Pre)?Vote request to <peer> at term #term#",
        |found| {
            found.event_line(EventKind::Send(Message {
                is_answer: false,
                ok: None,
                index: found.parse_capture("last"),
                log_term: found.parse_capture("last_term"),
                ..vote_response(found)?
            }))
        },
    ),
    (
        concat!(
            r"<node> \[logterm: #last_term#, index: #last#, vote: \w+\] (?:cast|(?<no>rejected)|(?<ignored>ignored)) ",
            r"Msg(?<pre>Pre)?Vote (?:for|from) <peer> \[logterm: #log_term#, index: #index#\] at term #term#"
        ),
        |found| match found.capture("ignored") {
            Some(_) => found.note_line(Note::IgnoredVote(found.parse_capture("peer")?)),
            None => found.event_line(EventKind::Send(vote_response(found)?)),
        },
    ),
    (r"<node> received Msg(?<pre>Pre)?VoteResp (?<no>rejection )?from <peer> at term #term#", |found| {
        found.event_line(EventKind::Receive(vote_response(found)?.reversed()))
    }),
    (r"<node> (?:\[quorum:#quorum#\] )?has received #votes# Msg(?<pre>Pre)?VoteResp votes", |found| {
        let tally_note = if found.capture("pre").is_some() { Note::PreVoteTally } else { Note::Tally };
        Some(ParsedLine {
            quorum: found.parse_capture("quorum"),
            ..found.note_line(tally_note(found.parse_capture("votes")?))?
        })
    }),
    (r"<node> \[term: #term#\] received a \w+ message with higher term from <peer> \[term: #higher#\]", |found| {
        found.note_line(Note::HigherTerm { from: found.parse_capture("peer")?, term: found.parse_capture("higher")? })
    }),
    (r"<node> \[term: #term#\] ignored a \w+ message with lower term", |found| Some(found.state_line())),
    (r"<node> (?:elected leader|changed leader from \w+ to) <leader> at term #term#", |found| Some(found.state_line())),
    (r"<node> lost leader <peer> at term #term#", |found| {
        found.note_line(Note::LostLeader(found.parse_capture("peer")?))
    }),
    (r"<node> no leader at term #term#; dropping", |found| found.note_line(Note::NoLeader)),
    (r"<node> stepped down to follower since quorum is not active", |found| found.note_line(Note::QuorumLost)),
    (r"<node> \[term #term#\] starts to transfer leadership to", |found| found.note_line(Note::Transfer)),
    (r"<node> sen(?:ds|t) MsgTimeoutNow to", |found| found.note_line(Note::Transfer)),
    (r"<node> \[term #term#\] abort previous transferring leadership to", |found| {
        found.note_line(Note::TransferFailed)
    }),
    (r"<node> \[term #term#\] received MsgTimeoutNow from <peer>", |found| {
        found.note_line(Note::TimeoutNow(found.parse_capture("peer")?))
    }),
    // A joint configuration is printed as `(1 2 3)&&(1 2)`. Only the first, incoming set is read, since a leader needs
    // its majority in any case. This message has decimal IDs, while all others have hexadecimal ones.
    (r"<node> switched to configuration voters=\((?<voters>[\d ]*)\)", |found| {
        let to_hexadecimal = |id: &str| Some(format!("{:x}", id.parse::<u64>().ok()?));
        Some(ParsedLine {
            voters: numbers(found.capture("voters")?).map(to_hexadecimal).collect(),
            ..found.state_line()
        })
    }),
    // `peers` is not used: before 3.4, the library does not log later changes to it.
    (
        concat!(
            r"newRaft <node> \[peers: \[[^\]]*\], term: #term#, commit: #commit#, applied: \d+, ",
            r"lastindex: #last#, lastterm: #last_term#\]"
        ),
        |found| Some(ParsedLine { event_kind: EventKind::Start, role: Some(RoleKind::Follower), ..found.state_line() }),
    ),
    (r"tocommit\(#wanted#\) is out of range \[lastIndex\(#has#\)\]", |found| {
        found.note_line(Note::LogLost { commit: found.parse_capture("wanted")?, last: found.parse_capture("has")? })
    }),
    // The server.
    (r"peer (?:<peer> )?became (?<down>in)?active", parse_connection_change),
    (r"health check for peer <peer> (?:could not connect|failed)|prober detected unhealthy status", |found| {
        found.note_line(Note::ProbeFailed(found.parse_capture("peer").or_else(|| found.field("remote-peer-id"))?))
    }),
    (r"received (?:signal;|\w+ signal,) shutting down", |found| found.note_line(Note::ShuttingDown)),
    (r"leadership transfer failed|<node> failed to transfer leadership \(", |found| {
        found.note_line(Note::TransferFailed)
    }),
    (r"forcing restart (?:member|of member <node>)", |found| found.note_line(Note::ForcedNewCluster)),
    (r"closed etcd server|data-dir used by this member must be removed", |found| found.event_line(EventKind::Stop)),
    // Two messages give the member's name. The argument of `alias` says whether it is logged before the member's ID.
    (r"published (?:local member to cluster through raft[^N]*)?\{Name:(?<name>\S+) ClientURLs", |found| {
        found.alias_line(false)
    }),
    (r"(?:embed|etcdserver): name = (?<name>\S+)", |found| found.alias_line(true)),
    (r"starting (?:local member|member <node> in cluster <cluster>)", |found| {
        let cluster = found.parse_capture("cluster").or_else(|| found.field("cluster-id"))?;
        Some(ParsedLine { identity: Some(Identity::Cluster(cluster)), ..found.state_line() })
    }),
    (r"starting an etcd server", |found| {
        let alias = Alias { name: found.field("name")?, is_banner: true };
        Some(ParsedLine { alias: Some(alias), ..found.state_line() })
    }),
];

/// The ID of the member that wrote a line: empty if the line does not say, and `None` if it is not from etcd.
fn member_id<'a>(found: &StatementMatch<'a>) -> Option<&'a str> {
    match found.capture("node") {
        // Ports of the library print the same messages without an ID, so `<node>` captures the log level instead.
        Some("INFO" | "WARN" | "DEBUG" | "info" | "-") => None,
        node => Some(node.or_else(|| field(found.line, "local-member-id")).unwrap_or_default()),
    }
}

/// The Raft group that a line names: a label such as `shard_id=3`, a Hyperledger Fabric channel (`channel=orders`), or
/// a CockroachDB range (`r7` in `[n1,s1,r7/1]`).
fn raft_group(line: &str) -> Option<String> {
    static GROUP: LazyRegex =
        LazyRegex::new(r"\b((?:group|shard|region)(?:[_-]?id)?[ =:]+\d+|channel=[\w.-]+)|[\[,](r\d+)/");
    GROUP.first_group(line).map(str::to_owned)
}

/// This node's vote response to `<peer>`. The capture `pre` marks a pre-vote, and `no` a rejection.
fn vote_response(found: &StatementMatch<'_>) -> Option<Message<String>> {
    Some(found.vote_response(
        found.parse_capture("peer")?,
        found.capture("pre").is_some(),
        found.capture("no").is_none(),
    ))
}

/// Parses "peer became active" and "peer became inactive".
fn parse_connection_change(found: &StatementMatch<'_>) -> Option<ParsedLine> {
    // These errors mean that this node closed the connection, or was itself removed.
    if ["context canceled", "permanently removed"].iter().any(|error| found.rest().contains(error)) {
        return None;
    }
    let peer = found.parse_capture("peer").or_else(|| found.field("peer-id"))?;
    found.note_line(if found.capture("down").is_some() { Note::Unreachable(peer) } else { Note::Reachable(peer) })
}
