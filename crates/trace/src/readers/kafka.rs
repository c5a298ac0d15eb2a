//! Parses the log of Kafka 3.3 to 4.x, from controllers and brokers. Each [`Statement`] pairs the pattern of a log
//! message with its meaning.

use super::statement::{LogGrammar, Statement, StatementMatch, numbers};
use crate::format::Format;
use crate::lazy_regex::LazyRegex;
use crate::line::{EventKind, Message, Note};
use crate::parsed_line::ParsedLine;
use raftwerk_engine::raft::RoleKind;

pub(super) static GRAMMAR: LogGrammar =
    LogGrammar { format: Format::Kafka, statements: STATEMENTS, find_node: node, find_group: |_| None };

/// In these patterns, `<name>` captures a word and `#name#` a number.
const STATEMENTS: &[Statement] = &[
    (r"Completed transition to <state>\(", parse_transition),
    (r"Vote request VoteRequestData\(", parse_vote),
    (r"High watermark set to (?:Optional\[)?LogOffsetMetadata\(offset=#commit#,", |line_match| {
        Some(line_match.state_line())
    }),
    (r"Truncated to offset #last# ", |line_match| Some(line_match.state_line())),
    (
        r"due to fetch timeout|Re-elect as candidate after election backoff|Election timed out before receiving",
        |line_match| line_match.note_line(Note::Timeout { leader: None }),
    ),
    (r"Election has timed out, backing off", |line_match| line_match.note_line(Note::Timeout { leader: None })),
    (r"Insufficient remaining votes to (?:become leader|win election)", |line_match| {
        line_match.note_line(Note::NoLeader)
    }),
    (r"Connection to node #peer# \(.*\) could not be established", |line_match| {
        line_match.note_line(Note::RequestFailed(line_match.parse_capture("peer")?, None))
    }),
    (r"Error connecting to node \S+ \(id: #peer# ", |line_match| {
        line_match.note_line(Note::RequestFailed(line_match.parse_capture("peer")?, None))
    }),
    (r"Disconnecting from node #peer# due to socket connection setup timeout", |line_match| {
        line_match.note_line(Note::RequestFailed(line_match.parse_capture("peer")?, None))
    }),
    (r"Did not receive fetch request from the majority", |line_match| line_match.note_line(Note::QuorumLost)),
    (r"Beginning graceful shutdown", |line_match| line_match.note_line(Note::ShuttingDown)),
    (r"Graceful shutdown (?:of RaftClient )?(?:completed|timed out)", |line_match| {
        line_match.event_line(EventKind::Stop)
    }),
    (r"(?:Starting voters are|Latest set of voters is) VoterSet\(", |line_match| {
        Some(ParsedLine { voters: parse_voters(line_match.rest()), ..line_match.state_line() })
    }),
    // The controller, which has a log file of its own. The capture `controller` only tells `node` which prefix to read.
    (r"Becoming the (?<controller>active) controller at epoch #term#,", |line_match| {
        announcement(line_match, RoleKind::Leader)
    }),
    (
        r"We were the leader at epoch \d+, but in the (?<controller>new) epoch #term#, the leader is \(none\)",
        |line_match| announcement(line_match, RoleKind::Resigned),
    ),
    (r"[Ii]n the (?<controller>new) epoch #term#, the leader is (?:#leader#\.|\(none\))", |line_match| {
        announcement(
            line_match,
            if line_match.capture("leader").is_some() { RoleKind::Follower } else { RoleKind::Unattached },
        )
    }),
];

/// The id of the node that wrote a line, from its prefix: `[RaftManager id=1]` or `[QuorumController id=1]`.
fn node<'a>(line_match: &StatementMatch<'a>) -> Option<&'a str> {
    static NODE: LazyRegex = LazyRegex::new(r"\[RaftManager (?:id|nodeId)=(\d+)\]");
    static CONTROLLER: LazyRegex = LazyRegex::new(r"\[(?:QuorumController id=|Controller (?:id=)?)(\d+)\]");
    let prefix_pattern = if line_match.capture("controller").is_some() { &CONTROLLER } else { &NODE };
    prefix_pattern.first_group(line_match.line)
}

fn announcement(line_match: &StatementMatch<'_>, role: RoleKind) -> Option<ParsedLine> {
    Some(ParsedLine { role: Some(role), ..line_match.note_line(Note::Announced)? })
}

/// Reads the voters from a list, `voters=[1, 2, 3]`, or from the keys of a map, `{1=GRANTED, 2=UNRECORDED}`.
fn parse_voters(state: &str) -> Option<Vec<String>> {
    static LIST: LazyRegex = LazyRegex::new(r"\bvoters=\[([\d, ]*)\]");
    static KEY: LazyRegex = LazyRegex::new(r"(?:\{|, )(\d+)=");
    if let Some(list) = LIST.first_group(state) {
        return Some(numbers(list).map(str::to_owned).collect());
    }
    Some(KEY.captures_iter(state).map(|key| key[1].to_owned()).collect::<Vec<_>>()).filter(|keys| !keys.is_empty())
}

/// Parses a change of state, such as `CandidateState(localId=1, epoch=5, ...) from FollowerState(...)`. A node that has
/// just started comes `from null`.
fn parse_transition(line_match: &StatementMatch<'_>) -> Option<ParsedLine> {
    static EPOCH: LazyRegex = LazyRegex::new(r"\bepoch=(\d+)[,)]");
    static FETCH_TIMEOUT: LazyRegex = LazyRegex::new(r"\bfetchTimeoutMs=(\d{1,9})");
    static VOTE: LazyRegex = LazyRegex::new(r"\bvoted(?:Id|Key=(?:Optional\[)?ReplicaKey\(id)=(\d+)[,)]");
    static LEADER: LazyRegex = LazyRegex::new(r"\bleader(?:Id)?=(?:OptionalInt\[)?(\d+)[,)\]]");
    static COMMIT: LazyRegex = LazyRegex::new(r"highWatermark=Optional\[LogOffsetMetadata\(offset=(\d+),");
    let (state, previous_state) = line_match.rest().split_once(" from ").unwrap_or((line_match.rest(), ""));
    let role = match line_match.capture("state")?.trim_end_matches("State") {
        "Unattached" | "Voted" => RoleKind::Unattached,
        "Prospective" => RoleKind::Prospective,
        "Candidate" => RoleKind::Candidate,
        "Leader" => RoleKind::Leader,
        "Follower" => RoleKind::Follower,
        "Resigned" => RoleKind::Resigned,
        _ => return None,
    };
    let parsed_line = line_match.state_line();
    let votes_for_itself = matches!(role, RoleKind::Candidate | RoleKind::Leader);
    let vote = if votes_for_itself { Some(&*parsed_line.node) } else { VOTE.first_group(state) };
    let has_led = ["Leader", "Resigned"].iter().any(|state| previous_state.starts_with(state));
    Some(ParsedLine {
        event_kind: match role {
            _ if previous_state.starts_with("null") => EventKind::Start,
            RoleKind::Resigned | RoleKind::Unattached if has_led => EventKind::Note(Note::SteppedDown),
            RoleKind::Follower if previous_state.starts_with("Prospective") => {
                let fetch_timeout_ms = FETCH_TIMEOUT.first_group(state).and_then(|ms| ms.parse().ok());
                fetch_timeout_ms
                    .map_or(EventKind::State, |fetch_timeout_ms| EventKind::Note(Note::Returns { fetch_timeout_ms }))
            }
            _ => EventKind::State,
        },
        role: Some(role),
        term: Some(EPOCH.first_group(state)?.parse().ok()?),
        vote: vote.map(|vote| Some(vote.to_owned())),
        // Other states remember a leader that they no longer follow.
        leader: LEADER.first_group(state).filter(|_| role == RoleKind::Follower).map(str::to_owned),
        commit: COMMIT.first_group(state).and_then(|offset| offset.parse().ok()),
        voters: parse_voters(state),
        ..parsed_line
    })
}

/// Parses the decision on a vote request, such as `VoteRequestData(...) with epoch 5 is granted`.
fn parse_vote(line_match: &StatementMatch<'_>) -> Option<ParsedLine> {
    static RESULT: LazyRegex = LazyRegex::new(r" with epoch \d+ is (granted|rejected)");
    let candidate = line_match.field("replicaId").or_else(|| line_match.field("candidateId"))?;
    let is_granted = RESULT.first_group(line_match.rest())? == "granted";
    line_match.event_line(EventKind::Send(Message {
        term: line_match.field("replicaEpoch").or_else(|| line_match.field("candidateEpoch")),
        index: line_match.field("lastOffset"),
        log_term: line_match.field("lastOffsetEpoch"),
        ..line_match.vote_response(candidate, line_match.field("preVote").unwrap_or(false), is_granted)
    }))
}
