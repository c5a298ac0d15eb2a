//! The headline about an [open request](crate::requests), whose reason says what that request is waiting for.

use super::moment::Moment;
use super::statement::Statement;
use super::{replication, writes};
use crate::cause::{Focus, Topic};
use crate::explain::reach;
use crate::explain::stall::Symptom;
use crate::milestone::{LogEntry, Milestone, Reached};
use crate::moves::starts_something;
use crate::raft::{ReplicaId, ReplicaSet, Voters};
use crate::report::wording::{self, language};
use crate::requests::{OpenRequest, Request, Wait, latest_of_user, open_requests, reaches_majority};
use crate::session::Session;
use crate::sim::Sim;
use crate::text::Sentence;
use crate::tr;

/// How many open requests a node's card names.
const REQUESTS_ON_CARD_MAX: usize = 3;

fn reaches_all(sim: &Sim, id: ReplicaId, nodes: ReplicaSet) -> bool {
    reach(sim, id, Voters::new(nodes)) == nodes
}

fn read_reason(session: &Session, open: OpenRequest) -> Option<Sentence> {
    let (phrases, node) = (wording::phrases(session), language().who(open.held_by));
    Some(match open.wait {
        Wait::ReadIndex => tr!("because-read-awaits-index", node = node),
        Wait::OwnTermCommit => tr!("because-read-awaits-commit", node = node),
        Wait::Confirmation if reaches_majority(session.sim(), open.held_by) => {
            tr!(for phrases, "because-read-awaits-confirmation", node = node)
        }
        Wait::Confirmation => tr!(for phrases, "because-read-unconfirmed", node = node),
        Wait::Apply => tr!("because-read-awaits-apply", node = node),
        Wait::Copies { .. } => tr!("because-read-awaits-entry", node = node),
        Wait::CatchUp { .. } | Wait::Takeover => return None,
    })
}

/// The reason for a membership change or a transfer.
fn change_reason(session: &Session, open: OpenRequest) -> Option<Sentence> {
    let (sim, phrases, node) = (session.sim(), wording::phrases(session), language().who(open.node));
    let awaited_nodes = match (open.wait, open.request) {
        (Wait::CatchUp { nodes }, _) => nodes,
        (_, Request::Transfer { to }) => ReplicaSet::only(to),
        _ => ReplicaSet::default(),
    };
    let has_standard_rules = sim.settings().protocol.changes().is_empty();
    Some(match open.wait {
        _ if !reaches_all(sim, open.node, awaited_nodes) => {
            let nodes = awaited_nodes.without(reach(sim, open.node, Voters::new(awaited_nodes)));
            tr!("because-out-of-reach", node = node, nodes = phrases.nodes(nodes))
        }
        _ if !has_standard_rules => return None,
        // A KRaft leader first asks the new voter which versions it supports.
        Wait::CatchUp { nodes } if phrases.terminology().pulls => {
            tr!("because-awaits-response", node = node, nodes = phrases.nodes(nodes))
        }
        Wait::CatchUp { nodes } => phrases.about_nodes("because-must-catch-up", nodes),
        Wait::Takeover => tr!("because-refuses-writes"),
        Wait::OwnTermCommit => tr!("because-read-awaits-commit", node = node),
        _ if open.lacks_only_new_voters(sim) => tr!("because-lacks-new-voters", node = node),
        _ if !reaches_majority(sim, open.node) => tr!("because-lacks-majority", node = node),
        _ => tr!("because-awaits-acknowledgements"),
    })
}

/// Says that a request is open, and what it is waiting for.
pub(crate) fn describe(session: &Session, open: OpenRequest) -> Statement {
    let phrases = wording::phrases(session);
    let (text, reason) = match (open.request, open.wait) {
        (Request::Write(write), _) => return replication::uncommitted_write(session, open, &write),
        (Request::Read(_), _) => (tr!("headline-read-waits"), read_reason(session, open)),
        (Request::Membership { .. }, Wait::CatchUp { nodes }) => {
            (phrases.about_nodes("headline-waits-to-vote", nodes), change_reason(session, open))
        }
        (Request::Membership { .. }, _) => (tr!("headline-change-waits"), change_reason(session, open)),
        (Request::Transfer { to }, _) => {
            let text = tr!("headline-transferring", leader = language().who(open.node), node = language().who(to));
            (text.capital(), change_reason(session, open))
        }
    };
    let focus = Focus { request: Some(open), ..Focus::on(Topic::Request) };
    Statement::new(text, focus).because(reason.map(Sentence::capital))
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
    let last_move = moment.session.past_actions().iter().rfind(|action| starts_something(action.command))?;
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

/// The user's latest requests that are open at a node, for its card.
pub(crate) fn at_node(session: &Session, id: ReplicaId) -> Vec<Sentence> {
    let requests = open_requests(session.sim()).into_iter().rev().filter(|open| open.node == id);
    let own_requests = requests.filter(|open| open.action(session).is_some());
    let mut texts: Vec<_> = own_requests.take(REQUESTS_ON_CARD_MAX).map(|open| describe(session, open).text).collect();
    texts.dedup();
    texts.reverse();
    texts
}
