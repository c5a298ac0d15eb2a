//! Parses the log of raft-rs, in TiKV's layouts and slog's. Each [`Statement`] pairs the pattern of a log message with
//! its meaning. The node is the field `raft_id`, and the Raft group is `region_id`.

use super::statement::{LogGrammar, Statement, StatementMatch, field, numbers};
use crate::format::Format;
use crate::lazy_regex::LazyRegex;
use crate::line::{EventKind, Message, Note};
use crate::parsed_line::ParsedLine;
use raftwerk_engine::raft::RoleKind;

pub(super) static GRAMMAR: LogGrammar =
    LogGrammar { format: Format::RaftRs, statements: STATEMENTS, find_node: node, find_group: group };

/// In these patterns, `<name>` captures a word and `#name#` a number. `get` reads such a capture, and `field` reads a
/// structured field of the line, such as `[log_index=7]`.
const STATEMENTS: &[Statement] = &[
    (r"became (?<role>follower|pre-candidate|candidate|leader) at term #term#", |line_match| {
        Some(line_match.state_line())
    }),
    (r"starting a new election", |line_match| {
        Some(state_with_term(line_match).with_note(Note::Timeout { leader: None }))
    }),
    (r"broadcasting vote request", |line_match| {
        Some(ParsedLine {
            last: line_match.field("log_index"),
            last_term: line_match.field("log_term"),
            ..state_with_term(line_match)
        })
    }),
    (
        concat!(
            r"\[logterm: #last_term#, index: #last#, vote: \d+\] (?:cast vote for|(?<no>rejected) vote from) ",
            r"<peer> \[logterm: #log_term#, index: #index#\] at term #term#"
        ),
        |line_match| {
            let is_granted = line_match.capture("no").is_none();
            line_match.event_line(EventKind::Send(line_match.vote_response(
                line_match.parse_capture("peer")?,
                is_pre_vote(line_match)?,
                is_granted,
            )))
        },
    ),
    (r"ignored vote from <peer> \[", |line_match| {
        line_match.note_line(Note::IgnoredVote(line_match.parse_capture("peer")?))
    }),
    (r"received votes response", |line_match| {
        let vote = line_match
            .vote_response(line_match.field("from")?, is_pre_vote(line_match)?, line_match.field("vote")?)
            .reversed();
        let state = state_with_term(line_match);
        Some(ParsedLine { event_kind: EventKind::Receive(Message { term: state.term, ..vote }), ..state })
    }),
    (r"received a message with higher term from <peer>", |line_match| {
        Some(state_with_term(line_match).with_note(Note::HigherTerm {
            from: line_match.parse_capture("peer")?,
            term: line_match.field("message_term")?,
        }))
    }),
    (r"stepped down to follower since quorum is not active", |line_match| line_match.note_line(Note::QuorumLost)),
    (r"\[term #term#\] starts to transfer leadership to|sen(?:ds|t) MsgTimeoutNow to", |line_match| {
        line_match.note_line(Note::Transfer)
    }),
    (r"\[term #term#\] received MsgTimeoutNow from <peer>", |line_match| {
        line_match.note_line(Note::TimeoutNow(line_match.parse_capture("peer")?))
    }),
    (r"incoming: Configuration \{ voters: \{(?<voters>[\d, ]*)\}", |line_match| {
        let voters = numbers(line_match.capture("voters")?).map(str::to_owned).collect();
        line_match
            .line
            .contains("switched to configuration")
            .then(|| ParsedLine { voters: Some(voters), ..line_match.state_line() })
    }),
    (r"newRaft", |line_match| {
        let (commit, last, last_term) =
            (line_match.field("commit"), line_match.field("last index"), line_match.field("last term"));
        Some(ParsedLine {
            event_kind: EventKind::Start,
            role: Some(RoleKind::Follower),
            commit,
            last,
            last_term,
            ..state_with_term(line_match)
        })
    }),
    (r"to_commit #wanted# is out of range \[last_index #has#\]", |line_match| {
        line_match.note_line(Note::LogLost {
            commit: line_match.parse_capture("wanted")?,
            last: line_match.parse_capture("has")?,
        })
    }),
];

/// The node that wrote a line. A line that is cut off within a `[key=value]` field is ignored, since a number in it may
/// be incomplete.
fn node<'a>(line_match: &StatementMatch<'a>) -> Option<&'a str> {
    let is_truncated = line_match.line.contains("[raft_id=") && line_match.line.rfind('[') > line_match.line.rfind(']');
    field(line_match.line, "raft_id").filter(|_| !is_truncated)
}

fn group(line: &str) -> Option<String> {
    field(line, "region_id").map(|region| format!("region {region}"))
}

/// The node's state, with the field `term`, which must not be confused with `last term`.
fn state_with_term(line_match: &StatementMatch<'_>) -> ParsedLine {
    // `[term=5`, `, term: 5`, `"term":5` or ` term=5`. The `[^t]` excludes `last term=5`.
    static TERM: LazyRegex = LazyRegex::new(r#"(?:\[term=|, term: |"term":"?|[^t] term=)(\d+)"#);
    ParsedLine { term: TERM.first_group(line_match.line).and_then(|term| term.parse().ok()), ..line_match.state_line() }
}

/// Votes and pre-votes have the same wording, so a line without the message type is ambiguous.
fn is_pre_vote(line_match: &StatementMatch<'_>) -> Option<bool> {
    let is_pre_vote = line_match.line.contains("MsgRequestPreVote");
    (is_pre_vote || line_match.line.contains("MsgRequestVote")).then_some(is_pre_vote)
}
