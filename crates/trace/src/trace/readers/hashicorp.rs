//! Parses the log of hashicorp/raft in Consul, Vault and Nomad: hclog's text and JSON layouts, and the older plain
//! sentences. Each [`Statement`] pairs the pattern of a log message with its meaning.
//!
//! A node is identified by its address, which it states only when it logs a change of role. Voters do not log the votes
//! that they grant. In a pattern, `#term#` captures a number under the name `term`.

use super::statement::{LogGrammar, Statement, StatementMatch, field};
use crate::raft::RoleKind;
use crate::trace::import::Format;
use crate::trace::lazy_regex::LazyRegex;
use crate::trace::line::{EventKind, Note};
use crate::trace::parsed_line::{Identity, ParsedLine};

pub(super) static GRAMMAR: LogGrammar = LogGrammar { format: Format::Hashicorp, statements: STATEMENTS, node, group };

const STATEMENTS: &[Statement] = &[
    (r"entering (?<role>[Cc]andidate) state(?: in term #term#)?", |found| {
        Some(ParsedLine { term: found.get("term").or_else(|| found.field("term")), ..found.state() })
    }),
    (r"entering (?<role>[Ll]eader) state", |found| Some(found.state())),
    (r"entering (?<role>[Ff]ollower) state", |found| {
        Some(ParsedLine { leader: address(found, &["leader-address", "leader", "Leader"]), ..found.state() })
    }),
    (r#"[Hh]eartbeat timeout (?:from "(?<peer>[^"]+)?" )?reached, starting election"#, |found| {
        found.note(Note::Timeout {
            leader: found.get("peer").or_else(|| address(found, &["last-leader-addr", "last-leader"])),
        })
    }),
    (r"Election timeout reached, restarting election", |found| found.note(Note::Timeout { leader: None })),
    (r"no known peers[,.] [Aa]borting election", |found| found.note(Note::ElectionAborted { has_peers: false })),
    (r"not part of (?:a )?stable configuration(?:, aborting election| or a non-voter)", |found| {
        found.note(Note::ElectionAborted { has_peers: true })
    }),
    // Consul's periodic writes fail with "No cluster leader". If the line also says "rpc error", that is the answer of
    // another server, and says nothing about this one.
    (r"failed to sync (?:remote state|changes)|[Cc]oordinate update error", |found| {
        let lacks_leader = found.line.contains("No cluster leader") && !found.line.contains("rpc error");
        found.note(Note::NoLeader).filter(|_| lacks_leader)
    }),
    (r"pre-vote successful, starting election", pre_vote_result),
    (r"pre-vote campaign failed", |found| {
        Some(ParsedLine { role: Some(RoleKind::Prospective), ..pre_vote_result(found)? })
    }),
    (r"[Ee]lection won", |found| {
        let tally = Note::Tally(found.field("tally").or_else(|| found.field("Tally"))?);
        Some(ParsedLine { term: found.field("term"), ..found.state().with_note(tally) })
    }),
    (r"[Rr]ejecting (?<pre>pre-)?vote request (?:from (?<peer>\S+) )?since", |found| {
        let candidate = found.get("peer").or_else(|| address(found, &["from", "candidate"]))?;
        let (is_pre_vote, is_granted) = (found.text("pre").is_some(), false);
        found.event(EventKind::Send(found.vote(candidate, is_pre_vote, is_granted)))
    }),
    (r"[Ff]ailed to make [Rr]equestVote RPC", |found| found.note(Note::RequestFailed(server(found)?))),
    (r"peer (?:\{[^}]*\} )?has newer term, stopping replication", |found| found.note(Note::NewerTerm(server(found)?))),
    (r"[Ff]ailed to contact quorum of nodes, stepping down", |found| found.note(Note::QuorumLost)),
    (r#"(?:(?:consul|server|nomad): |"@message":")cluster leadership lost"#, |found| found.note(Note::SteppedDown)),
    (r"leadership lost, stopping active operation", |found| found.note(Note::SteppedDown)),
    (r"removed ourself, transitioning to follower", |found| found.note(Note::SteppedDown)),
    (r"starting leadership transfer|stepping down from active operation", |found| found.note(Note::Transfer)),
    (r#"(?:nomad[\w.]*: |server: |"@message":")(?:successfully )?transferred leadership"#, |found| {
        found.note(Note::Transferred)
    }),
    (r#"(?:nomad[\w.]*: |server: |"@message":")failed to transfer leadership"#, |found| {
        found.note(Note::TransferFailed)
    }),
    (r"found peers.json file, recovering Raft|raft recovery initiated", |found| found.note(Note::ForcedNewCluster)),
    (r#"[Ii]nitial configuration(?:: index=| \(index=|",)"#, start),
    (r#"agent: Caught:? signal|"@message":"Caught(?: signal|")|Vault shutdown triggered|==> Caught signal"#, |found| {
        let signals = ["terminated", "interrupt", "shutdown", r#""signal":15"#, r#""signal":2"#];
        let stops = signals.iter().any(|signal| found.line.contains(signal));
        found.note(Note::ShuttingDown).filter(|_| stops)
    }),
    (r#"(?:core: |"@message":")marked as sealed"#, |found| found.note(Note::ShuttingDown)),
    (r#"(?:core: |"@message":")vault is sealed"#, |found| found.event(EventKind::Stop)),
    (r#"agent: shutdown complete|"@message":"shutdown complete","@module":"agent""#, |found| {
        found.event(EventKind::Stop)
    }),
    (r#"(?:server: |consul: |"@message":")New leader elected(?:: (?<name>[^\s=]+) *$)?"#, |found| {
        let leader =
            found.get("name").or_else(|| found.field("payload")).filter(|_| !found.line.contains("agent.client"))?;
        Some(ParsedLine { leader: Some(leader), ..found.note(Note::Announced)? })
    }),
    (r#"Adding LAN server.*?[ "](?<name>[^\s"]+) \(Addr: tcp/(?<address>[^\s)]+)\)"#, |found| {
        let identity = Identity::Name { name: found.get("name")?, address: found.get("address")? };
        Some(ParsedLine { identity: Some(identity), ..found.state() })
    }),
    // Consul's startup banner, which names the server before it logs its address.
    (r"Node name: '(?<name>[^']+)'", |found| found.alias(true)),
];

/// The address of the server that wrote a line, as in `Node at 10.0.0.1:8300 [Leader]`. It is empty if the line does
/// not say, and `None` if the line is from another program.
fn node<'a>(found: &StatementMatch<'a>) -> Option<&'a str> {
    static NODE: LazyRegex = LazyRegex::new(r"Node at (\S+) \[");
    let address = NODE.first_group(found.line);
    // Other programs also print "entering leader state".
    if found.text("role").is_some() && address.is_none() && !found.line.contains("\"@message\"") {
        return None;
    }
    // A wildcard address is the same on every node.
    let is_wildcard = |address: &str| ["[::]:", "0.0.0.0:", ":"].iter().any(|any| address.starts_with(any));
    Some(address.filter(|address| !is_wildcard(address)).unwrap_or_default())
}

/// Treats Vault and Nomad as Raft groups of their own, because the products often share a host and its journal.
fn group(line: &str) -> Option<String> {
    static VAULT: LazyRegex = LazyRegex::new(r#"storage\.raft|Vault shutdown|\] +core: |"@module":"core""#);
    static NOMAD: LazyRegex =
        LazyRegex::new(r#"nomad\.raft|\] +nomad[\w.]*: |"@module":"nomad|(?:==> |"@message":")Caught signal"#);
    let products = [("Vault", &VAULT), ("Nomad", &NOMAD)];
    products.into_iter().find(|(_, markers)| markers.is_match(line)).map(|(product, _)| product.to_owned())
}

/// The address in `{Voter id address}`, or in the same structure as JSON.
fn server(found: &StatementMatch<'_>) -> Option<String> {
    static SERVER: LazyRegex = LazyRegex::new(r#"\{(?:Voter|Nonvoter|Staging) \S+ ([^\s}]+)\}|"Address": ?"([^"]+)""#);
    SERVER.first_group(found.line).map(str::to_owned)
}

/// The value of the first of these fields that the line has. Their names differ between versions.
fn address(found: &StatementMatch<'_>, keys: &[&str]) -> Option<String> {
    keys.iter().find_map(|key| field(found.rest(), key)).map(str::to_owned)
}

fn pre_vote_result(found: &StatementMatch<'_>) -> Option<ParsedLine> {
    let tally = Note::PreVoteTally(found.field("tally")?);
    Some(ParsedLine { quorum: found.field("votesNeeded"), ..found.note(tally)? })
}

/// Parses the "initial configuration" that a starting server logs. Index 0 means that it has no data.
fn start(found: &StatementMatch<'_>) -> Option<ParsedLine> {
    static VOTER: LazyRegex = LazyRegex::new(r"Suffrage:Voter ID:\S+ Address:([^\s}]+)\}");
    let voters = VOTER.captures_iter(found.line).map(|voter| voter[1].to_owned()).collect();
    let event_kind =
        if found.field::<u64>("index")? == 0 { EventKind::Note(Note::NewServer) } else { EventKind::Start };
    Some(ParsedLine { event_kind, voters: Some(voters), ..found.state() })
}
