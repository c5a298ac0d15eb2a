//! Parses the log of raft-rs, in TiKV's layouts and slog's. Each [`Statement`] pairs the pattern of a log message with
//! its meaning. The node is the field `raft_id`, and the Raft group is `region_id`.

use super::statement::{LogGrammar, Statement, StatementMatch, field, numbers};
use crate::raft::RoleKind;
use crate::trace::import::Format;
use crate::trace::lazy_regex::LazyRegex;
use crate::trace::line::{EventKind, Message, Note};
use crate::trace::parsed_line::ParsedLine;

pub(super) static GRAMMAR: LogGrammar = LogGrammar { format: Format::RaftRs, statements: STATEMENTS, node, group };

/// In these patterns, `<name>` captures a word and `#name#` a number. `get` reads such a capture, and `field` reads a
/// structured field of the line, such as `[log_index=7]`.
const STATEMENTS: &[Statement] = &[
    (r"became (?<role>follower|pre-candidate|candidate|leader) at term #term#", |found| Some(found.state())),
    (r"starting a new election", |found| Some(state(found).with_note(Note::Timeout { leader: None }))),
    (r"broadcasting vote request", |found| {
        Some(ParsedLine { last: found.field("log_index"), last_term: found.field("log_term"), ..state(found) })
    }),
    (
        concat!(
            r"\[logterm: #last_term#, index: #last#, vote: \d+\] (?:cast vote for|(?<no>rejected) vote from) ",
            r"<peer> \[logterm: #log_term#, index: #index#\] at term #term#"
        ),
        |found| {
            let is_granted = found.text("no").is_none();
            found.event(EventKind::Send(found.vote(found.get("peer")?, is_pre_vote(found)?, is_granted)))
        },
    ),
    (r"ignored vote from <peer> \[", |found| found.note(Note::IgnoredVote(found.get("peer")?))),
    (r"received votes response", |found| {
        let vote = found.vote(found.field("from")?, is_pre_vote(found)?, found.field("vote")?).reversed();
        let state = state(found);
        Some(ParsedLine { event_kind: EventKind::Receive(Message { term: state.term, ..vote }), ..state })
    }),
    (r"received a message with higher term from <peer>", |found| {
        Some(state(found).with_note(Note::HigherTerm { from: found.get("peer")?, term: found.field("message_term")? }))
    }),
    (r"stepped down to follower since quorum is not active", |found| found.note(Note::QuorumLost)),
    (r"\[term #term#\] starts to transfer leadership to|sen(?:ds|t) MsgTimeoutNow to", |found| {
        found.note(Note::Transfer)
    }),
    (r"\[term #term#\] received MsgTimeoutNow from <peer>", |found| found.note(Note::TimeoutNow(found.get("peer")?))),
    (r"incoming: Configuration \{ voters: \{(?<voters>[\d, ]*)\}", |found| {
        let voters = numbers(found.text("voters")?).map(str::to_owned).collect();
        found.line.contains("switched to configuration").then(|| ParsedLine { voters: Some(voters), ..found.state() })
    }),
    (r"newRaft", |found| {
        let (commit, last, last_term) = (found.field("commit"), found.field("last index"), found.field("last term"));
        Some(ParsedLine {
            event_kind: EventKind::Start,
            role: Some(RoleKind::Follower),
            commit,
            last,
            last_term,
            ..state(found)
        })
    }),
    (r"to_commit #wanted# is out of range \[last_index #has#\]", |found| {
        found.note(Note::LogLost { commit: found.get("wanted")?, last: found.get("has")? })
    }),
];

/// The node that wrote a line. A line that is cut off within a `[key=value]` field is ignored, since a number in it may
/// be incomplete.
fn node<'a>(found: &StatementMatch<'a>) -> Option<&'a str> {
    let is_truncated = found.line.contains("[raft_id=") && found.line.rfind('[') > found.line.rfind(']');
    field(found.line, "raft_id").filter(|_| !is_truncated)
}

fn group(line: &str) -> Option<String> {
    field(line, "region_id").map(|region| format!("region {region}"))
}

/// The node's state, with the field `term`, which must not be confused with `last term`.
fn state(found: &StatementMatch<'_>) -> ParsedLine {
    // `[term=5`, `, term: 5`, `"term":5` or ` term=5`. The `[^t]` excludes `last term=5`.
    static TERM: LazyRegex = LazyRegex::new(r#"(?:\[term=|, term: |"term":"?|[^t] term=)(\d+)"#);
    ParsedLine { term: TERM.first_group(found.line).and_then(|term| term.parse().ok()), ..found.state() }
}

/// Votes and pre-votes have the same wording, so a line without the message type is ambiguous.
fn is_pre_vote(found: &StatementMatch<'_>) -> Option<bool> {
    let is_pre_vote = found.line.contains("MsgRequestPreVote");
    (is_pre_vote || found.line.contains("MsgRequestVote")).then_some(is_pre_vote)
}
