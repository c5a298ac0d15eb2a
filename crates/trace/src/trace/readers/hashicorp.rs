//! Parses the log of hashicorp/raft in Consul, Vault and Nomad: hclog's text and JSON layouts, and the older plain
//! sentences. Each [`Statement`] pairs the pattern of a log message with its meaning.
//!
//! Nodes are addresses. Only changes of state name their own node, and voters do not log the votes that they grant.

use super::statement::{Match, Statement, System, field};
use crate::raft::RoleKind;
use crate::trace::draft::{Draft, Identity};
use crate::trace::expression::Expression;
use crate::trace::import::Format;
use crate::trace::line::{EventKind, Note};

pub(super) static SYSTEM: System = System { format: Format::Hashicorp, statements: STATEMENTS, node, group };

const STATEMENTS: &[Statement] = &[
    (r"entering (?<role>[Cc]andidate) state(?: in term #term#)?", |it| {
        Some(Draft { term: it.get("term").or_else(|| it.field("term")), ..it.state() })
    }),
    (r"entering (?<role>[Ll]eader) state", |it| Some(it.state())),
    (r"entering (?<role>[Ff]ollower) state", |it| {
        Some(Draft { leader: address(it, &["leader-address", "leader", "Leader"]), ..it.state() })
    }),
    (r#"[Hh]eartbeat timeout (?:from "(?<peer>[^"]+)?" )?reached, starting election"#, |it| {
        it.note(Note::Timeout { leader: it.get("peer").or_else(|| address(it, &["last-leader-addr", "last-leader"])) })
    }),
    (r"Election timeout reached, restarting election", |it| it.note(Note::Timeout { leader: None })),
    (r"no known peers[,.] [Aa]borting election", |it| it.note(Note::ElectionAborted { has_peers: false })),
    (r"not part of (?:a )?stable configuration(?:, aborting election| or a non-voter)", |it| {
        it.note(Note::ElectionAborted { has_peers: true })
    }),
    // Consul's periodic writes. In an RPC error, another server has no leader.
    (r"failed to sync (?:remote state|changes)|[Cc]oordinate update error", |it| {
        it.note(Note::NoLeader).filter(|_| it.line.contains("No cluster leader") && !it.line.contains("rpc error"))
    }),
    (r"pre-vote successful, starting election", pre_vote_result),
    (r"pre-vote campaign failed", |it| Some(Draft { role: Some(RoleKind::Prospective), ..pre_vote_result(it)? })),
    (r"[Ee]lection won", |it| {
        let tally = Note::Tally(it.field("tally").or_else(|| it.field("Tally"))?);
        Some(Draft { term: it.field("term"), ..it.state().with_note(tally) })
    }),
    (r"[Rr]ejecting (?<pre>pre-)?vote request (?:from (?<peer>\S+) )?since", |it| {
        let candidate = it.get("peer").or_else(|| address(it, &["from", "candidate"]))?;
        it.event(EventKind::Send(it.vote(candidate, it.text("pre").is_some(), false)))
    }),
    (r"[Ff]ailed to make [Rr]equestVote RPC", |it| it.note(Note::RequestFailed(server(it)?))),
    (r"peer (?:\{[^}]*\} )?has newer term, stopping replication", |it| it.note(Note::NewerTerm(server(it)?))),
    (r"[Ff]ailed to contact quorum of nodes, stepping down", |it| it.note(Note::QuorumLost)),
    (r#"(?:(?:consul|server|nomad): |"@message":")cluster leadership lost"#, |it| it.note(Note::SteppedDown)),
    (r"leadership lost, stopping active operation", |it| it.note(Note::SteppedDown)),
    (r"removed ourself, transitioning to follower", |it| it.note(Note::SteppedDown)),
    (r"starting leadership transfer|stepping down from active operation", |it| it.note(Note::Transfer)),
    (r#"(?:nomad[\w.]*: |server: |"@message":")(?:successfully )?transferred leadership"#, |it| {
        it.note(Note::Transferred)
    }),
    (r#"(?:nomad[\w.]*: |server: |"@message":")failed to transfer leadership"#, |it| it.note(Note::TransferFailed)),
    (r"found peers.json file, recovering Raft|raft recovery initiated", |it| it.note(Note::ForcedNewCluster)),
    (r#"[Ii]nitial configuration(?:: index=| \(index=|",)"#, start),
    (r#"agent: Caught:? signal|"@message":"Caught(?: signal|")|Vault shutdown triggered|==> Caught signal"#, |it| {
        let signals = ["terminated", "interrupt", "shutdown", r#""signal":15"#, r#""signal":2"#];
        let stops = signals.iter().any(|signal| it.line.contains(signal));
        it.note(Note::ShuttingDown).filter(|_| stops)
    }),
    (r#"(?:core: |"@message":")marked as sealed"#, |it| it.note(Note::ShuttingDown)),
    (r#"(?:core: |"@message":")vault is sealed"#, |it| it.event(EventKind::Stop)),
    (r#"agent: shutdown complete|"@message":"shutdown complete","@module":"agent""#, |it| it.event(EventKind::Stop)),
    (r#"(?:server: |consul: |"@message":")New leader elected(?:: (?<name>[^\s=]+) *$)?"#, |it| {
        let leader = it.get("name").or_else(|| it.field("payload")).filter(|_| !it.line.contains("agent.client"))?;
        Some(Draft { leader: Some(leader), ..it.note(Note::Announced)? })
    }),
    (r#"Adding LAN server.*?[ "](?<name>[^\s"]+) \(Addr: tcp/(?<address>[^\s)]+)\)"#, |it| {
        let identity = Identity::Name { name: it.get("name")?, address: it.get("address")? };
        Some(Draft { identity: Some(identity), ..it.state() })
    }),
    (r"Node name: '(?<name>[^']+)'", |it| it.alias(true)),
];

fn node<'a>(found: &Match<'a>) -> Option<&'a str> {
    static NODE: Expression = Expression::new(r"Node at (\S+) \[");
    let address = NODE.group(found.line);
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
    static VAULT: Expression = Expression::new(r#"storage\.raft|Vault shutdown|\] +core: |"@module":"core""#);
    static NOMAD: Expression =
        Expression::new(r#"nomad\.raft|\] +nomad[\w.]*: |"@module":"nomad|(?:==> |"@message":")Caught signal"#);
    let products = [("Vault", &VAULT), ("Nomad", &NOMAD)];
    products.into_iter().find(|(_, markers)| markers.is_match(line)).map(|(product, _)| product.to_owned())
}

/// The address in `{Voter id address}`, or in the same structure as JSON.
fn server(found: &Match<'_>) -> Option<String> {
    static SERVER: Expression =
        Expression::new(r#"\{(?:Voter|Nonvoter|Staging) \S+ ([^\s}]+)\}|"Address": ?"([^"]+)""#);
    SERVER.group(found.line).map(str::to_owned)
}

fn address(found: &Match<'_>, keys: &[&str]) -> Option<String> {
    keys.iter().find_map(|key| field(found.rest(), key)).map(str::to_owned)
}

fn pre_vote_result(found: &Match<'_>) -> Option<Draft> {
    Some(Draft { quorum: found.field("votesNeeded"), ..found.note(Note::PreVoteTally(found.field("tally")?))? })
}

/// Parses the "initial configuration" that a starting server logs. Index 0 means that it has no data.
fn start(found: &Match<'_>) -> Option<Draft> {
    static VOTER: Expression = Expression::new(r"Suffrage:Voter ID:\S+ Address:([^\s}]+)\}");
    let voters = VOTER.captures_iter(found.line).map(|voter| voter[1].to_owned()).collect();
    let what = if found.field::<u64>("index")? == 0 { EventKind::Note(Note::NewServer) } else { EventKind::Start };
    Some(Draft { what, voters: Some(voters), ..found.state() })
}
