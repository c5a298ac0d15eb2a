//! Parses the log of Kafka 3.3 to 4.x, from controllers and brokers. Each [`Statement`] pairs the pattern of a log
//! message with its meaning.

use super::statement::{Match, Statement, System, numbers};
use crate::raft::RoleKind;
use crate::trace::draft::Draft;
use crate::trace::expression::Expression;
use crate::trace::import::Format;
use crate::trace::line::{EventKind, Message, Note};

pub(super) static SYSTEM: System = System { format: Format::Kafka, statements: STATEMENTS, node, group: |_| None };

const STATEMENTS: &[Statement] = &[
    (r"Completed transition to <state>\(", transition),
    (r"Vote request VoteRequestData\(", vote),
    (r"High watermark set to (?:Optional\[)?LogOffsetMetadata\(offset=#commit#,", |it| Some(it.state())),
    (r"Truncated to offset #last# ", |it| Some(it.state())),
    (r"due to fetch timeout|Re-elect as candidate after election backoff|Election timed out before receiving", |it| {
        it.note(Note::Timeout { leader: None })
    }),
    (r"Election has timed out, backing off", |it| it.note(Note::Timeout { leader: None })),
    (r"Insufficient remaining votes to (?:become leader|win election)", |it| it.note(Note::NoLeader)),
    (r"Connection to node #peer# \(.*\) could not be established", |it| it.note(Note::RequestFailed(it.get("peer")?))),
    (r"Error connecting to node \S+ \(id: #peer# ", |it| it.note(Note::RequestFailed(it.get("peer")?))),
    (r"Disconnecting from node #peer# due to socket connection setup timeout", |it| {
        it.note(Note::RequestFailed(it.get("peer")?))
    }),
    (r"Did not receive fetch request from the majority", |it| it.note(Note::QuorumLost)),
    (r"Beginning graceful shutdown", |it| it.note(Note::ShuttingDown)),
    (r"Graceful shutdown (?:of RaftClient )?(?:completed|timed out)", |it| it.event(EventKind::Stop)),
    (r"(?:Starting voters are|Latest set of voters is) VoterSet\(", |it| {
        Some(Draft { voters: voters(it.rest()), ..it.state() })
    }),
    // The controller, which has a log file of its own.
    (r"Becoming the (?<controller>active) controller at epoch #term#,", |it| announcement(it, RoleKind::Leader)),
    (r"[Ii]n the (?<controller>new) epoch #term#, the leader is (?:#leader#\.|\(none\))", |it| {
        announcement(it, if it.text("leader").is_some() { RoleKind::Follower } else { RoleKind::Unattached })
    }),
];

fn node<'a>(found: &Match<'a>) -> Option<&'a str> {
    static NODE: Expression = Expression::new(r"\[RaftManager (?:id|nodeId)=(\d+)\]");
    static CONTROLLER: Expression = Expression::new(r"\[(?:QuorumController id=|Controller (?:id=)?)(\d+)\]");
    if found.text("controller").is_some() { &CONTROLLER } else { &NODE }.group(found.line)
}

fn announcement(found: &Match<'_>, role: RoleKind) -> Option<Draft> {
    Some(Draft { role: Some(role), ..found.note(Note::Announced)? })
}

/// The voters as a list, or as the keys of a map.
fn voters(state: &str) -> Option<Vec<String>> {
    static LIST: Expression = Expression::new(r"\bvoters=\[([\d, ]*)\]");
    static KEY: Expression = Expression::new(r"(?:\{|, )(\d+)=");
    if let Some(list) = LIST.group(state) {
        return Some(numbers(list).map(str::to_owned).collect());
    }
    Some(KEY.captures_iter(state).map(|key| key[1].to_owned()).collect::<Vec<_>>()).filter(|keys| !keys.is_empty())
}

/// `CandidateState(localId=1, epoch=5, ...) from FollowerState(...)`
fn transition(found: &Match<'_>) -> Option<Draft> {
    static EPOCH: Expression = Expression::new(r"\bepoch=(\d+)[,)]");
    static VOTE: Expression = Expression::new(r"\bvoted(?:Id|Key=(?:Optional\[)?ReplicaKey\(id)=(\d+)[,)]");
    static LEADER: Expression = Expression::new(r"\bleader(?:Id)?=(?:OptionalInt\[)?(\d+)[,)\]]");
    static COMMIT: Expression = Expression::new(r"highWatermark=Optional\[LogOffsetMetadata\(offset=(\d+),");
    let (state, before) = found.rest().split_once(" from ").unwrap_or((found.rest(), ""));
    let role = match found.text("state")?.trim_end_matches("State") {
        "Unattached" | "Voted" => RoleKind::Unattached,
        "Prospective" => RoleKind::Prospective,
        "Candidate" => RoleKind::Candidate,
        "Leader" => RoleKind::Leader,
        "Follower" => RoleKind::Follower,
        "Resigned" => RoleKind::Resigned,
        _ => return None,
    };
    let draft = found.state();
    let vote =
        if matches!(role, RoleKind::Candidate | RoleKind::Leader) { Some(&*draft.node) } else { VOTE.group(state) };
    let has_led = ["Leader", "Resigned"].iter().any(|state| before.starts_with(state));
    Some(Draft {
        what: match role {
            _ if before.starts_with("null") => EventKind::Start,
            RoleKind::Resigned | RoleKind::Unattached if has_led => EventKind::Note(Note::SteppedDown),
            _ => EventKind::State,
        },
        role: Some(role),
        term: Some(EPOCH.group(state)?.parse().ok()?),
        vote: vote.map(|vote| Some(vote.to_owned())),
        // Other states remember a leader that they no longer follow.
        leader: LEADER.group(state).filter(|_| role == RoleKind::Follower).map(str::to_owned),
        commit: COMMIT.group(state).and_then(|offset| offset.parse().ok()),
        voters: voters(state),
        ..draft
    })
}

/// `VoteRequestData(...) with epoch 5 is granted`
fn vote(found: &Match<'_>) -> Option<Draft> {
    static RESULT: Expression = Expression::new(r" with epoch \d+ is (granted|rejected)");
    let candidate = found.field("replicaId").or_else(|| found.field("candidateId"))?;
    found.event(EventKind::Send(Message {
        term: found.field("replicaEpoch").or_else(|| found.field("candidateEpoch")),
        index: found.field("lastOffset"),
        log_term: found.field("lastOffsetEpoch"),
        ..found.vote(candidate, found.field("preVote").unwrap_or(false), RESULT.group(found.rest())? == "granted")
    }))
}
