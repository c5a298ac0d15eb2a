//! Parses the log of raft-rs, in TiKV's layouts and slog's. Each [`Statement`] pairs the pattern of a log message with
//! its meaning. The node is the field `raft_id`, and the Raft group is `region_id`.

use super::statement::{Match, Statement, System, field, numbers};
use crate::raft::RoleKind;
use crate::trace::draft::Draft;
use crate::trace::expression::Expression;
use crate::trace::import::Format;
use crate::trace::line::{EventKind, Message, Note};

pub(super) static SYSTEM: System = System { format: Format::RaftRs, statements: STATEMENTS, node, group };

const STATEMENTS: &[Statement] = &[
    (r"became (?<role>follower|pre-candidate|candidate|leader) at term #term#", |it| Some(it.state())),
    (r"starting a new election", |it| Some(state(it).with_note(Note::Timeout { leader: None }))),
    (r"broadcasting vote request", |it| {
        Some(Draft { last: it.field("log_index"), last_term: it.field("log_term"), ..state(it) })
    }),
    (
        concat!(
            r"\[logterm: #last_term#, index: #last#, vote: \d+\] (?:cast vote for|(?<no>rejected) vote from) ",
            r"<peer> \[logterm: #log_term#, index: #index#\] at term #term#"
        ),
        |it| it.event(EventKind::Send(it.vote(it.get("peer")?, is_pre_vote(it)?, it.text("no").is_none()))),
    ),
    (r"ignored vote from <peer> \[", |it| it.note(Note::IgnoredVote(it.get("peer")?))),
    (r"received votes response", |it| {
        let vote = it.vote(it.field("from")?, is_pre_vote(it)?, it.field("vote")?).reversed();
        let state = state(it);
        Some(Draft { what: EventKind::Receive(Message { term: state.term, ..vote }), ..state })
    }),
    (r"received a message with higher term from <peer>", |it| {
        Some(state(it).with_note(Note::HigherTerm { from: it.get("peer")?, term: it.field("message_term")? }))
    }),
    (r"stepped down to follower since quorum is not active", |it| it.note(Note::QuorumLost)),
    (r"\[term #term#\] starts to transfer leadership to|sen(?:ds|t) MsgTimeoutNow to", |it| it.note(Note::Transfer)),
    (r"\[term #term#\] received MsgTimeoutNow from <peer>", |it| it.note(Note::TimeoutNow(it.get("peer")?))),
    (r"incoming: Configuration \{ voters: \{(?<voters>[\d, ]*)\}", |it| {
        let voters = numbers(it.text("voters")?).map(str::to_owned).collect();
        it.line.contains("switched to configuration").then(|| Draft { voters: Some(voters), ..it.state() })
    }),
    (r"newRaft", |it| {
        let (commit, last, last_term) = (it.field("commit"), it.field("last index"), it.field("last term"));
        Some(Draft { what: EventKind::Start, role: Some(RoleKind::Follower), commit, last, last_term, ..state(it) })
    }),
    (r"to_commit #wanted# is out of range \[last_index #has#\]", |it| {
        it.note(Note::LogLost { commit: it.get("wanted")?, last: it.get("has")? })
    }),
];

fn node<'a>(found: &Match<'a>) -> Option<&'a str> {
    let is_cut = found.line.contains("[raft_id=") && found.line.rfind('[') > found.line.rfind(']');
    field(found.line, "raft_id").filter(|_| !is_cut)
}

fn group(line: &str) -> Option<String> {
    field(line, "region_id").map(|region| format!("region {region}"))
}

/// The node's state, with the field `term`, which must not be confused with `last term`.
fn state(found: &Match<'_>) -> Draft {
    static TERM: Expression = Expression::new(r#"(?:\[term=|, term: |"term":"?|[^t] term=)(\d+)"#);
    Draft { term: TERM.group(found.line).and_then(|term| term.parse().ok()), ..found.state() }
}

/// Votes and pre-votes have the same wording, so a line without the message type is ambiguous.
fn is_pre_vote(found: &Match<'_>) -> Option<bool> {
    let is_pre_vote = found.line.contains("MsgRequestPreVote");
    (is_pre_vote || found.line.contains("MsgRequestVote")).then_some(is_pre_vote)
}
