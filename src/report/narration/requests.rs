//! The headline about an [open request](crate::requests), whose reason says what blocks that request, or else what
//! it is waiting for.

use super::moment::Moment;
use super::obstacles::block_reason;
use super::statement::Statement;
use super::{replication, writes};
use crate::cause::{Focus, Topic};
use crate::explain::stall::Symptom;
use crate::milestone::{LogEntry, Milestone, Reached};
use crate::raft::ReplicaId;
use crate::report::wording::{self, language};
use crate::requests::{OpenRequest, Request, Wait, latest_of_user, open_requests};
use crate::session::Session;
use crate::text::Sentence;
use crate::tr;

/// How many open requests a node's card names.
const REQUESTS_ON_CARD_MAX: usize = 3;

/// Says what must happen next for a read, a membership change or a transfer.
fn next_step(session: &Session, open: OpenRequest) -> Option<Sentence> {
    let (phrases, node) = (wording::phrases(session), language().who(open.held_by));
    let is_read = matches!(open.request, Request::Read(_));
    if !is_read && !session.sim().settings().protocol.changes().is_empty() {
        return None;
    }
    let step = match open.wait {
        Wait::ReadIndex => tr!("because-read-awaits-index", node = node),
        Wait::OwnTermCommit => tr!("because-read-awaits-commit", node = node),
        Wait::Confirmation => tr!(for phrases, "because-read-awaits-confirmation", node = node),
        Wait::Apply => tr!("because-read-awaits-apply", node = node),
        Wait::Copies { .. } if is_read => tr!("because-read-awaits-entry", node = node),
        Wait::Copies { .. } => tr!("because-awaits-acknowledgements"),
        // A KRaft leader first asks the new voter which versions it supports.
        Wait::CatchUp { nodes } if phrases.terminology().pulls => {
            tr!("because-awaits-response", node = node, nodes = phrases.nodes(nodes))
        }
        Wait::CatchUp { nodes } => phrases.about_nodes("because-must-catch-up", nodes),
        Wait::Takeover => tr!("because-refuses-writes"),
    };
    Some(step.capital())
}

/// Says that a request is open, and why.
pub(crate) fn describe(session: &Session, open: OpenRequest) -> Statement {
    let (phrases, obstacles) = (wording::phrases(session), open.obstacles(session.sim()));
    let text = match (open.request, open.wait) {
        (Request::Write(write), _) => return replication::uncommitted_write(session, open, &write, &obstacles),
        (Request::Read(_), _) => tr!("headline-read-waits"),
        (Request::Membership { .. }, Wait::CatchUp { nodes }) => phrases.about_nodes("headline-waits-to-vote", nodes),
        (Request::Membership { .. }, _) => tr!("headline-change-waits"),
        (Request::Transfer { to }, _) => {
            tr!("headline-transferring", leader = language().who(open.node), node = language().who(to)).capital()
        }
    };
    let reason = block_reason(session, open, &obstacles).or_else(|| next_step(session, open));
    Statement::new(text, Focus { request: Some(open), ..Focus::on(Topic::Request) }).because(reason)
}

/// The headline for news that a request has advanced. While the request is blocked, it says that instead.
pub(super) fn unless_blocked(moment: &Moment<'_>, open: Option<OpenRequest>, progress: Statement) -> Statement {
    match open {
        Some(open) if open.obstacles(moment.sim).is_blocked() => describe(moment.session, open),
        _ => progress,
    }
}

/// A write that can no longer commit is called lost instead.
fn describe_outlook(moment: &Moment<'_>, open: OpenRequest) -> Statement {
    let loss = if let Request::Write(write) = open.request { writes::if_doomed(moment, &write) } else { None };
    loss.unwrap_or_else(|| describe(moment.session, open))
}

/// The headline for an open write that a node has just appended.
pub(super) fn copied_write(moment: &Moment<'_>, reached: &Reached) -> Option<Statement> {
    let Milestone::LogChanged { appended, .. } = &reached.milestone else { return None };
    let as_open_request = |write: &LogEntry| {
        let is_same = |other: LogEntry| (other.offset, other.entry.epoch) == (write.offset, write.entry.epoch);
        let copies =
            moment.requests.iter().filter(|open| matches!(open.request, Request::Write(other) if is_same(other)));
        // Of two leaders that have it, the later one can commit it.
        copies.max_by_key(|open| moment.sim.status(open.node).map(|status| status.epoch))
    };
    let open = appended.iter().rev().find_map(as_open_request).filter(|_| !moment.has_steady_writes())?;
    Some(describe_outlook(moment, *open))
}

/// The request that the user's last move has made, unless a stall has developed since. That the cluster has lost its
/// majority is older news, so the request takes the place of that stall.
pub(super) fn made_without_quorum(moment: &Moment<'_>) -> Option<Statement> {
    let (open, action) = latest_of_user(moment.session, &moment.requests)?;
    let last_move = moment.last_move()?;
    let has_no_quorum = moment.stall.is_some_and(|stall| stall.symptom == Symptom::CannotCommit);
    (has_no_quorum && last_move.step == action.step && !open.lacks_only_new_voters(moment.sim))
        .then(|| describe_outlook(moment, open))
}

/// The user's latest open request.
pub(super) fn latest(moment: &Moment<'_>) -> Option<Statement> {
    latest_of_user(moment.session, &moment.requests).map(|(open, _)| describe_outlook(moment, open))
}

/// The leader's first open write, even if the user has not made it, as in a custom state.
pub(super) fn inherited_write(moment: &Moment<'_>) -> Option<Statement> {
    let (leader, _) = moment.sim.leader().filter(|_| !moment.has_steady_writes())?;
    let open = moment.requests.iter().find(|open| open.node == leader && matches!(open.request, Request::Write(_)))?;
    Some(describe(moment.session, *open))
}

/// The user's latest requests that are open at a node, and what blocks the last of them, for its card.
pub(crate) fn at_node(session: &Session, id: ReplicaId) -> Vec<Sentence> {
    let mut requests = open_requests(session.sim());
    requests.retain(|open| open.node == id && open.command(session).is_some());
    let latest_requests = &requests[requests.len().saturating_sub(REQUESTS_ON_CARD_MAX)..];
    let mut texts: Vec<_> = latest_requests.iter().map(|&open| describe(session, open).text).collect();
    texts.dedup();
    texts.extend(requests.last().and_then(|&open| block_reason(session, open, &open.obstacles(session.sim()))));
    texts
}
