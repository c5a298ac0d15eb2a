//! Parses the log of hashicorp/raft in Consul, Vault and Nomad: hclog's text and JSON layouts, and the older plain
//! sentences. Each [`Statement`] pairs the pattern of a log message with its meaning.
//!
//! A node is identified by its address, which it states only when it logs a change of role. Voters do not log the votes
//! that they grant. In a pattern, `#term#` captures a number under the name `term`.

use super::statement::{LogGrammar, Statement, StatementMatch, field};
use crate::format::Format;
use crate::lazy_regex::LazyRegex;
use crate::line::{EventKind, Note};
use crate::parsed_line::{Identity, ParsedLine};
use raftwerk_engine::raft::RoleKind;

pub(super) static GRAMMAR: LogGrammar =
    LogGrammar { format: Format::Hashicorp, statements: STATEMENTS, find_node: own_address, find_group: raft_group };

const STATEMENTS: &[Statement] = &[
    (r"entering (?<role>[Cc]andidate) state(?: in term #term#)?", |line_match| {
        Some(ParsedLine {
            term: line_match.parse_capture("term").or_else(|| line_match.field("term")),
            ..line_match.state_line()
        })
    }),
    (r"entering (?<role>[Ll]eader) state", |line_match| Some(line_match.state_line())),
    (r"entering (?<role>[Ff]ollower) state", |line_match| {
        Some(ParsedLine {
            leader: address_field(line_match, &["leader-address", "leader", "Leader"]),
            ..line_match.state_line()
        })
    }),
    (r#"[Hh]eartbeat timeout (?:from "(?<peer>[^"]+)?" )?reached, starting election"#, |line_match| {
        line_match.note_line(Note::Timeout {
            leader: line_match
                .parse_capture("peer")
                .or_else(|| address_field(line_match, &["last-leader-addr", "last-leader"]))
                .map(Some),
        })
    }),
    (r"Election timeout reached, restarting election", |line_match| {
        line_match.note_line(Note::Timeout { leader: None })
    }),
    (r"no known peers[,.] [Aa]borting election", |line_match| {
        line_match.note_line(Note::ElectionAborted { has_peers: false })
    }),
    (r"not part of (?:a )?stable configuration(?:, aborting election| or a non-voter)", |line_match| {
        line_match.note_line(Note::ElectionAborted { has_peers: true })
    }),
    // Consul's periodic writes fail with "No cluster leader". If the line also says "rpc error", that is the answer of
    // another server, and says nothing about this one.
    (r"failed to sync (?:remote state|changes)|[Cc]oordinate update error", |line_match| {
        let lacks_leader = line_match.line.contains("No cluster leader") && !line_match.line.contains("rpc error");
        line_match.note_line(Note::NoLeader).filter(|_| lacks_leader)
    }),
    (r"pre-vote successful, starting election", parse_pre_vote_result),
    (r"pre-vote campaign failed", |line_match| {
        Some(ParsedLine { role: Some(RoleKind::Prospective), ..parse_pre_vote_result(line_match)? })
    }),
    (r"[Ee]lection won", |line_match| {
        let tally_note = Note::Tally(line_match.field("tally").or_else(|| line_match.field("Tally"))?);
        Some(ParsedLine { term: line_match.field("term"), ..line_match.state_line().with_note(tally_note) })
    }),
    (r"[Rr]ejecting (?<pre>pre-)?vote request (?:from (?<peer>\S+) )?since", |line_match| {
        let candidate =
            line_match.parse_capture("peer").or_else(|| address_field(line_match, &["from", "candidate"]))?;
        let (is_pre_vote, is_granted) = (line_match.capture("pre").is_some(), false);
        line_match.event_line(EventKind::Send(line_match.vote_response(candidate, is_pre_vote, is_granted)))
    }),
    (r"[Ff]ailed to make [Rr]equestVote RPC", |line_match| {
        line_match.note_line(Note::RequestFailed(peer_address(line_match)?, line_match.field("term")))
    }),
    (r"peer (?:\{[^}]*\} )?has newer term, stopping replication", |line_match| {
        line_match.note_line(Note::NewerTerm(Some(peer_address(line_match)?)))
    }),
    (r"[Ff]ailed to contact quorum of nodes, stepping down", |line_match| line_match.note_line(Note::QuorumLost)),
    (r#"(?:(?:consul|server|nomad): |"@message":")cluster leadership lost"#, |line_match| {
        line_match.note_line(Note::SteppedDown)
    }),
    (r"leadership lost, stopping active operation", |line_match| line_match.note_line(Note::SteppedDown)),
    (r"removed ourself, (?:transitioning to follower|shutting down)", |line_match| {
        line_match.note_line(Note::SteppedDown)
    }),
    // "lost leadership because received a requestVote" is left out, because followers log it too.
    (r#"(?:raft: |"@message":")[Nn]ew leader elected, stepping down"#, |line_match| {
        line_match.note_line(Note::SteppedDown)
    }),
    (r"starting leadership transfer|stepping down from active operation", |line_match| {
        line_match.note_line(Note::Transfer)
    }),
    (r#"(?:nomad[\w.]*: |server: |"@message":")(?:successfully )?transferred leadership"#, |line_match| {
        line_match.note_line(Note::Transferred)
    }),
    (r#"(?:nomad[\w.]*: |server: |"@message":")failed to transfer leadership"#, |line_match| {
        line_match.note_line(Note::TransferFailed)
    }),
    (r"found peers.json file, recovering Raft|raft recovery initiated", |line_match| {
        line_match.note_line(Note::ForcedNewCluster)
    }),
    (r#"[Ii]nitial configuration(?:: index=| \(index=|",)"#, parse_initial_configuration),
    (r"updating configuration.*servers", |line_match| {
        Some(ParsedLine { voters: Some(voters(line_match.line)), ..line_match.state_line() })
    }),
    (
        r#"agent: Caught:? signal|"@message":"Caught(?: signal|")|Vault shutdown triggered|==> Caught signal"#,
        |line_match| {
            let signals = ["terminated", "interrupt", "shutdown", r#""signal":15"#, r#""signal":2"#];
            let is_stop_signal = signals.iter().any(|signal| line_match.line.contains(signal));
            line_match.note_line(Note::ShuttingDown).filter(|_| is_stop_signal)
        },
    ),
    (r#"(?:core: |"@message":")marked as sealed"#, |line_match| line_match.note_line(Note::ShuttingDown)),
    (r#"(?:core: |"@message":")vault is sealed"#, |line_match| line_match.event_line(EventKind::Stop)),
    (r#"agent: shutdown complete|"@message":"shutdown complete","@module":"agent""#, |line_match| {
        line_match.event_line(EventKind::Stop)
    }),
    (r#"(?:server: |consul: |"@message":")New leader elected(?:: (?<name>[^\s=]+) *$)?"#, |line_match| {
        let leader = line_match
            .parse_capture("name")
            .or_else(|| line_match.field("payload"))
            .filter(|_| !line_match.line.contains("agent.client"))?;
        Some(ParsedLine { leader: Some(leader), ..line_match.note_line(Note::Announced)? })
    }),
    (r#"Adding LAN server.*?[ "](?<name>[^\s"]+) \(Addr: tcp/(?<address>[^\s)]+)\)"#, |line_match| {
        let identity =
            Identity::Name { name: line_match.parse_capture("name")?, address: line_match.parse_capture("address")? };
        Some(ParsedLine { identity: Some(identity), ..line_match.state_line() })
    }),
    // Consul's startup banner, which names the server before it logs its address.
    (r"Node name: '(?<name>[^']+)'", |line_match| line_match.alias_line(true)),
];

/// The address of the server that wrote a line, as in `Node at 10.0.0.1:8300 [Leader]`. It is empty if the line does
/// not say, and `None` if the line is from another program.
fn own_address<'a>(line_match: &StatementMatch<'a>) -> Option<&'a str> {
    static NODE: LazyRegex = LazyRegex::new(r"Node at (\S+) \[");
    let address = NODE.first_group(line_match.line);
    // Other programs also print "entering leader state".
    if line_match.capture("role").is_some() && address.is_none() && !line_match.line.contains("\"@message\"") {
        return None;
    }
    // A wildcard address is the same on every node.
    let is_wildcard =
        |address: &str| ["[::]:", "0.0.0.0:", ":"].iter().any(|wildcard_prefix| address.starts_with(wildcard_prefix));
    Some(address.filter(|address| !is_wildcard(address)).unwrap_or_default())
}

/// Treats Vault and Nomad as Raft groups of their own, because the products often share a host and its journal.
fn raft_group(line: &str) -> Option<String> {
    static VAULT: LazyRegex = LazyRegex::new(r#"storage\.raft|Vault shutdown|\] +core: |"@module":"core""#);
    static NOMAD: LazyRegex =
        LazyRegex::new(r#"nomad\.raft|\] +nomad[\w.]*: |"@module":"nomad|(?:==> |"@message":")Caught signal"#);
    let products = [("Vault", &VAULT), ("Nomad", &NOMAD)];
    products.into_iter().find(|(_, markers)| markers.is_match(line)).map(|(product, _)| product.to_owned())
}

/// The address in `{Voter id address}`, or in the same structure as JSON.
fn peer_address(line_match: &StatementMatch<'_>) -> Option<String> {
    static SERVER: LazyRegex = LazyRegex::new(r#"\{(?:Voter|Nonvoter|Staging) \S+ ([^\s}]+)\}|"Address": ?"([^"]+)""#);
    SERVER.first_group(line_match.line).map(str::to_owned)
}

/// The value of the first of these fields that the line has. Their names differ between versions.
fn address_field(line_match: &StatementMatch<'_>, keys: &[&str]) -> Option<String> {
    keys.iter().find_map(|key| field(line_match.rest(), key)).map(str::to_owned)
}

fn parse_pre_vote_result(line_match: &StatementMatch<'_>) -> Option<ParsedLine> {
    let tally_note = Note::PreVoteTally(line_match.field("tally")?);
    Some(ParsedLine { quorum: line_match.field("votesNeeded"), ..line_match.note_line(tally_note)? })
}

/// The addresses of the voters in a configuration.
fn voters(line: &str) -> Vec<String> {
    static VOTER: LazyRegex = LazyRegex::new(r"Suffrage:Voter ID:\S+ Address:([^\s}]+)\}");
    VOTER.captures_iter(line).map(|captures| captures[1].to_owned()).collect()
}

/// Parses the "initial configuration" that a starting server logs. Index 0 means that it has no data.
fn parse_initial_configuration(line_match: &StatementMatch<'_>) -> Option<ParsedLine> {
    let event_kind =
        if line_match.field::<u64>("index")? == 0 { EventKind::Note(Note::NewServer) } else { EventKind::Start };
    Some(ParsedLine { event_kind, voters: Some(voters(line_match.line)), ..line_match.state_line() })
}
