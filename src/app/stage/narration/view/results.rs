//! Puts a [milestone](crate::milestone) into words for the headline, and says what *Why?* explains about it.

use super::statement::Statement;
use super::write_names::linked_entry;
use super::writes;
use crate::app::common::view::entry_names::{list_writes, read_result, write_text};
use crate::app::common::view::rpc::request_name;
use crate::app::common::view::wording::{self, language};
use crate::cause::{Focus, Topic};
use crate::explain::{holders, is_running, reach, stored_log};
use crate::milestone::{
    LogEntry, Milestone, Reached, Read, ReadBasis, Reconfiguration, Retry, StepDownReason,
    has_uncommitted_configuration,
};
use crate::raft::{Payload, ReadWait, ReplicaId, ReplicaSet, Voters};
use crate::session::Session;
use crate::sim::{ClientOperation, Sim, SubmittedRead};
use crate::text::Sentence;
use crate::tr;

/// What a read is waiting for now.
fn present_wait(sim: &Sim, read: Read) -> Option<(ReplicaId, ReadWait)> {
    sim.read_wait(
        *sim.reads().iter().find(|request| request.ticket == read.request.ticket && request.response.is_none())?,
    )
}

/// What the user must do for a read at a leader, if delivering the messages is not enough.
fn way_to_end_wait(sim: &Sim, leader: ReplicaId, wait: ReadWait) -> Option<Sentence> {
    if matches!(wait, ReadWait::ReadIndex | ReadWait::Apply) || !sim.settings().protocol.changes().is_empty() {
        return None;
    }
    let voters = sim.votes(leader)?.voters;
    if !voters.is_majority(reach(sim, leader, voters)) {
        return (!sim.is_whole()).then(|| tr!("remark-read-cut-off"));
    }
    let has_own_entry = sim.log(leader)?.last_epoch() == sim.status(leader)?.epoch;
    (wait == ReadWait::FirstCommit && !has_own_entry).then(|| tr!("remark-read-needs-write"))
}

fn waiting_read(session: &Session, read: Read, wait: ReadWait) -> Option<Sentence> {
    if present_wait(session.sim(), read) != Some((read.held_by, wait)) {
        return None;
    }
    let (phrases, node) = (wording::phrases(session), language().who(read.held_by));
    let reason = match wait {
        ReadWait::ReadIndex => tr!("headline-read-awaits-index", node = node),
        ReadWait::FirstCommit => tr!("headline-read-awaits-commit", node = node),
        ReadWait::Confirmation => tr!(for phrases, "headline-read-awaits-confirmation", node = node),
        ReadWait::Apply => tr!("headline-read-awaits-apply", node = node),
        ReadWait::OwnEntry => tr!("headline-read-awaits-entry", node = node),
    };
    Some(phrases.join([reason, way_to_end_wait(session.sim(), read.held_by, wait).unwrap_or_default()]))
}

fn answered_read(session: &Session, request: SubmittedRead, value: Option<u64>, basis: ReadBasis) -> Sentence {
    let (phrases, node) = (wording::phrases(session), language().who(request.node));
    let result = read_result(request.key, value);
    match basis {
        _ if session.base().has_local_reads() => tr!("headline-read-local", node = node, result = result),
        ReadBasis::Confirmation => tr!(for phrases, "headline-read-after-confirmation", node = node, result = result),
        ReadBasis::ReadIndex => tr!("headline-read-at-follower", node = node, result = result),
        ReadBasis::Lease => tr!("headline-read-by-lease", node = node, result = result),
        ReadBasis::Other => tr!("headline-read-answered", node = node, result = result),
    }
    .capital()
}

/// A retry is news while its client still waits, and only if the first attempt may have succeeded.
fn retried_write(sim: &Sim, retry: Retry) -> Option<Sentence> {
    let request =
        sim.clients().get(usize::from(retry.client))?.requests().find(|request| request.number == retry.number)?;
    let node = language().who(retry.to);
    match retry.operation {
        _ if request.is_settled() || !retry.is_in_doubt => None,
        ClientOperation::Set => {
            Some(tr!("headline-retries", write = request_name(retry.operation, retry.key, retry.value), node = node))
        }
        ClientOperation::Add { .. } => Some(tr!("headline-retries", write = tr!("client-increment"), node = node)),
        ClientOperation::Read | ClientOperation::Register => None,
    }
}

fn applied_twice(write: LogEntry) -> Sentence {
    let message_id = if write.is_retry { "headline-retry-applied-twice" } else { "headline-applied-twice" };
    // Both entries are meant, so the name links to neither.
    tr!(message_id, write = write_text(write.entry.payload).unwrap_or_default())
}

/// Says who has joined or left, and what a majority is now.
fn configuration(session: &Session, change: Reconfiguration, is_committed: bool) -> Sentence {
    let phrases = wording::phrases(session);
    if let Some([old, new]) = change.voters.both() {
        let [old_need, new_need] = [old, new].map(|set| Voters::new(set).majority());
        return tr!(
            "headline-joint",
            old_need = old_need,
            old_count = old.len(),
            new_need = new_need,
            new_count = new.len()
        );
    }
    let changes = [
        ("headline-now-voter", change.added_voters),
        ("headline-no-longer-voter", change.removed_voters.without(change.added_learners)),
        ("headline-now-learner", change.added_learners),
        ("headline-learner-left", change.removed_learners),
    ];
    let changes = changes.into_iter().filter(|(_, nodes)| !nodes.is_empty());
    let message_id = if is_committed { "headline-configuration-committed" } else { "headline-configuration-used" };
    let majority = tr!(message_id, need = change.voters.majority(), count = change.voters.all().len());
    phrases.join(changes.map(|(message_id, nodes)| phrases.about_nodes(message_id, nodes)).chain([majority]))
}

/// All nodes that have reached one kind of milestone among the news.
fn nodes_in(news: &[Reached], nodes_of: impl Fn(&Milestone) -> Option<ReplicaSet>) -> ReplicaSet {
    news.iter().filter_map(|reached| nodes_of(&reached.milestone)).fold(ReplicaSet::default(), ReplicaSet::union)
}

fn caught_up_nodes(news: &[Reached]) -> ReplicaSet {
    nodes_in(news, |milestone| if let Milestone::CaughtUp { nodes } = *milestone { Some(nodes) } else { None })
}

fn caught_up(session: &Session, news: &[Reached]) -> Option<Sentence> {
    let (phrases, (leader, term)) = (wording::phrases(session), session.leader()?);
    let nodes = Some(caught_up_nodes(news).without(ReplicaSet::only(leader))).filter(|nodes| !nodes.is_empty())?;
    let (leader, term) = (language().who(leader), phrases.term(term));
    Some(
        tr!("headline-caught-up", nodes = phrases.nodes(nodes), count = nodes.len(), leader = leader, term = term)
            .capital(),
    )
}

/// A sentence about some nodes and the snapshot that ends at an offset.
fn about_snapshot(session: &Session, message_id: &str, nodes: ReplicaSet, end_offset: u64) -> Option<Sentence> {
    let phrases = wording::phrases(session);
    // The entry has no cell to link to.
    let last_entry = phrases.entry(end_offset.checked_sub(1)?).plain(&[]);
    Some(tr!(message_id, nodes = phrases.nodes(nodes), count = nodes.len(), entry = last_entry).capital())
}

fn overwritten(session: &Session, write: &LogEntry, news: &[Reached]) -> Option<Statement> {
    // The first deletion knows the most holders.
    let former_holders = news.iter().find_map(|reached| match reached.milestone {
        Milestone::Overwritten { write: same, former_holders } if same == *write => Some(former_holders),
        _ => None,
    })?;
    writes::overwritten(session, write, former_holders)
}

fn is_removal_of_leader(reached: &Reached, news: &[Reached]) -> bool {
    news.iter().any(|other| {
        other.position >= reached.position
            && matches!(other.milestone, Milestone::SteppedDown { reason: StepDownReason::Removed { .. }, .. })
    })
}

/// The headline for one of the `news`. `None` if it no longer holds, or if another sentence of the headline tells it.
pub(super) fn describe(session: &Session, reached: &Reached, news: &[Reached]) -> Option<Statement> {
    let (sim, phrases) = (session.sim(), wording::phrases(session));
    // *Why?* has no chain of its own for most results, and then follows the messages that led to their event.
    let event = Focus { step: Some(reached.position), ..Focus::on(Topic::Event) };
    let (text, focus) = match reached.milestone {
        Milestone::Committed { ref entries, .. } => return writes::commit(session, entries),
        Milestone::Overwritten { ref write, .. } => return overwritten(session, write, news),
        Milestone::Doomed { ref writes } => {
            let write = writes.first()?;
            return Some(writes::loss(session, write, Some(writes::active_holder(sim, write)?)));
        }
        Milestone::Lost { ref writes } => return Some(writes::loss(session, writes.first()?, None)),
        Milestone::EntriesForgotten { node, ref entries } => {
            let last_write = entries.iter().rfind(|entry| entry.is_write())?;
            let other_holders = holders(sim, last_write.offset, last_write.entry);
            if other_holders.contains(node) || other_holders.is_empty() {
                return None;
            }
            let (node, writes) = (language().who(node), list_writes(entries)?);
            (tr!("headline-forgotten", node = node, writes = writes).capital(), event)
        }
        Milestone::AppliedTwice { write } if matches!(write.entry.payload, Payload::Set { .. }) => {
            (applied_twice(write), Focus { offset: Some(write.offset), ..Focus::on(Topic::Commit) })
        }
        Milestone::AppliedTwice { write } => (applied_twice(write), event),
        Milestone::DuplicateSkipped { write } => {
            (tr!("headline-duplicate-skipped", write = linked_entry(&write)), event)
        }
        Milestone::Retried(retry) => (retried_write(sim, retry)?, event),

        Milestone::ReadWaits { read, wait } => (waiting_read(session, read, wait)?, event),
        Milestone::ReadConfirmed { read } => {
            present_wait(sim, read)?;
            let (leader, node) = (language().who(read.held_by), language().who(read.request.node));
            (tr!(for phrases, "headline-read-confirmed", leader = leader, node = node), event)
        }
        Milestone::ReadAnswered { request, value, basis, .. } => {
            (answered_read(session, request, value, basis), Focus::on(Topic::Read))
        }
        Milestone::ReadRefused { request } => {
            (tr!("headline-read-refused", node = language().who(request.node)).capital(), event)
        }

        Milestone::ConfigurationInEffect { .. } | Milestone::ConfigurationCommitted { .. }
            if is_removal_of_leader(reached, news) =>
        {
            return None;
        }
        Milestone::ConfigurationInEffect { leader, change } => {
            let is_in_use = sim.leader().is_some_and(|(node, _)| node == leader) && sim.voters() == change.voters;
            if !is_in_use || !has_uncommitted_configuration(sim, leader) {
                return None;
            }
            (configuration(session, change, /* is_committed */ false), event)
        }
        Milestone::ConfigurationCommitted { change } if sim.voters() == change.voters => {
            (configuration(session, change, /* is_committed */ true), event)
        }
        Milestone::ConfigurationCommitted { .. } => return None,

        Milestone::SnapshotTaken { end_offset, .. } => {
            let nodes = nodes_in(news, |milestone| match *milestone {
                Milestone::SnapshotTaken { nodes, end_offset: same } if same == end_offset => Some(nodes),
                _ => None,
            });
            // A node can keep some entries that its snapshot covers.
            let is_compacted =
                nodes.iter().all(|id| stored_log(sim, id).is_some_and(|log| log.start().end_offset >= end_offset));
            let message_id = if is_compacted { "headline-log-compacted" } else { "headline-snapshot-taken" };
            (about_snapshot(session, message_id, nodes, end_offset)?, event)
        }
        Milestone::SnapshotSent { leader, to } => {
            // A KRaft leader sends its snapshot to a node with an empty log even if it has discarded nothing.
            let leader_start = Some(sim.log(leader)?.start().end_offset).filter(|&start| start > 0)?;
            let is_under_way =
                is_running(sim, to) && !sim.is_blocked(leader, to) && !caught_up_nodes(news).contains(to);
            if !is_under_way || sim.latest_snapshot(to).is_some_and(|(end, _)| end.end_offset >= leader_start) {
                return None;
            }
            let (leader, node) = (language().who(leader), language().who(to));
            let entries_word = phrases.terminology.entries;
            let message_id =
                if phrases.terminology.pulls { "headline-snapshot-fetched" } else { "headline-snapshot-sent" };
            (tr!(message_id, leader = leader, node = node, entries_word = entries_word).capital(), event)
        }
        Milestone::SnapshotInstalled { node, end_offset } => {
            let has_caught_up = caught_up_nodes(news).contains(node);
            let message_id =
                if has_caught_up { "headline-caught-up-by-snapshot" } else { "headline-snapshot-installed" };
            (about_snapshot(session, message_id, ReplicaSet::only(node), end_offset)?, event)
        }
        Milestone::CaughtUp { .. } => (caught_up(session, news)?, event),

        Milestone::PreVoteWon { .. }
        | Milestone::Won { .. }
        | Milestone::TooFewVotes { .. }
        | Milestone::Defeated { .. }
        | Milestone::SteppedDown { .. }
        | Milestone::LogChanged { .. }
        | Milestone::OnMajority { .. }
        | Milestone::CommitLearned { .. }
        | Milestone::Violated(_) => return None,
    };
    let admits_remark = matches!(reached.milestone, Milestone::CaughtUp { .. });
    Some(Statement { admits_remark, ..Statement::new(text, focus, None) })
}
