//! The headlines about writes that are committed, retried, overwritten or lost.
//!
//! Some outlive their terms, as in Figure 8 of the Raft paper (§5.4.2). Such a write can reach a
//! majority without being committed, and then be overwritten or committed indirectly.

use super::moment::Moment;
use super::replication;
use super::statement::Statement;
use super::write_names::{linked_entry, write_name};
use crate::cause::Topic;
use crate::explain::{committed_entry, delivers, entry_on, holders, is_superseded, stored_log};
use crate::milestone::{LogEntry, Milestone, Reached, Retry, doomed_writes};
use crate::raft::{Payload, ReplicaId, ReplicaSet};
use crate::report::entry_names::write_text;
use crate::report::rpc::request_name;
use crate::report::wording::{self, language};
use crate::session::Session;
use crate::sim::{ClientOperation, Sim};
use crate::text::Sentence;
use crate::tr;

const fn is_win(milestone: &Milestone) -> bool {
    matches!(milestone, Milestone::Won { .. })
}

/// Says that a write has also committed the writes of earlier terms among `entries`, if there are any.
fn indirect_commit(session: &Session, write: &LogEntry, entries: &[LogEntry]) -> Option<Statement> {
    let mut older_writes = entries
        .iter()
        .filter(|older| older.entry.epoch < write.entry.epoch && matches!(older.entry.payload, Payload::Set { .. }));
    let older = older_writes.next().filter(|_| replication::is_plain_cluster(session.sim()))?;
    let (name, count) = (linked_entry(session, write), 1 + older_writes.count());
    let text = if count > 1 {
        tr!("headline-also-commits-several", write = name, count = count)
    } else {
        tr!("headline-also-commits", write = name, other = write_name(session, older.offset, older.entry)?)
    };
    Some(Statement::about_entry(text, Topic::Commit, write.offset).because(tr!("because-earlier-in-log")))
}

/// Says that a committed write is from an earlier term, or else that a majority has it, and without which voters.
fn commit_reason(moment: &Moment<'_>, write: &LogEntry) -> Option<Sentence> {
    let (sim, phrases, voters) = (moment.sim, moment.phrases, moment.sim.voters());
    let (leader, term) = sim.leader()?;
    if !moment.has_standard_rules() || voters.both().is_some() {
        return None;
    }
    if write.entry.epoch < term {
        let (node, term) = (language().who(leader), phrases.term(write.entry.epoch));
        let is_committer =
            sim.status(leader)?.committed > Some(write.offset) && sim.committed_log().last_epoch() > write.entry.epoch;
        return is_committer.then(|| tr!("because-inherited", node = node, term = term).capital());
    }
    let voting_holders: ReplicaSet =
        holders(sim, write.offset, write.entry).iter().filter(|&id| sim.is_voter(id)).collect();
    if !voters.is_majority(voting_holders) {
        return None;
    }
    let has_compacted = |id| stored_log(sim, id).is_some_and(|log| log.start().end_offset > write.offset);
    let lacks_write = |&id: &ReplicaId| !voting_holders.contains(id) && !has_compacted(id);
    let missing_voters = || voters.all().iter().filter(lacks_write);
    let down_voters: ReplicaSet = missing_voters().filter(|&id| sim.replica(id).is_none()).collect();
    let absent_voters: ReplicaSet = missing_voters()
        .filter(|&id| down_voters.contains(id) || sim.is_paused(id) || !delivers(sim, leader, id))
        .collect();
    Some(if voters.all() == ReplicaSet::only(leader) {
        tr!("because-only-voter", node = language().who(leader)).capital()
    } else if absent_voters.is_empty() {
        tr!("because-majority")
    } else if absent_voters == down_voters {
        phrases.about_nodes("because-majority-despite-down", absent_voters)
    } else {
        phrases.about_nodes("because-majority-despite-unreachable", absent_voters)
    })
}

/// Reports the last write among entries that were committed together.
fn commit(moment: &Moment<'_>, entries: &[LogEntry]) -> Option<Statement> {
    let write = entries.iter().rfind(|entry| entry.is_write())?;
    indirect_commit(moment.session, write, entries).or_else(|| {
        let text = tr!("headline-committed", write = linked_entry(moment.session, write));
        Some(Statement::about_entry(text, Topic::Commit, write.offset).because(commit_reason(moment, write)))
    })
}

/// A retry is news while its client still waits, and only if the first attempt may have succeeded.
fn retry(sim: &Sim, reached: &Reached, retry: Retry) -> Option<Statement> {
    let request =
        sim.clients().get(usize::from(retry.client))?.requests().find(|request| request.number == retry.number)?;
    let write = match retry.operation {
        _ if request.is_settled() || !retry.is_in_doubt => return None,
        ClientOperation::Set => request_name(retry.operation, retry.key, retry.value).into(),
        ClientOperation::Add { .. } => tr!("client-increment"),
        ClientOperation::Read | ClientOperation::Register => return None,
    };
    let text = tr!("headline-retries", write = write, node = language().who(retry.to));
    Some(Statement::of_result(text, reached).because(tr!("because-in-doubt")))
}

/// The headline for a write that has been committed or retried.
pub(super) fn progress(moment: &Moment<'_>, reached: &Reached) -> Option<Statement> {
    if moment.has_steady_writes() {
        return None;
    }
    match &reached.milestone {
        Milestone::Committed { entries, .. } => commit(moment, entries),
        Milestone::Retried(attempt) => retry(moment.sim, reached, *attempt),
        _ => None,
    }
}

pub(super) fn duplicate(moment: &Moment<'_>) -> Option<Statement> {
    moment.latest(|reached| match reached.milestone {
        Milestone::AppliedTwice { write } => {
            // Both entries are meant, so the name links to neither.
            let text = tr!("headline-applied-twice", write = write_text(write.entry.payload)?);
            let statement = Statement::of_result(text, reached);
            Some(statement.because(tr!(if write.is_retry { "because-retry-committed" } else { "because-two-entries" })))
        }
        Milestone::DuplicateSkipped { write } => {
            let text = tr!("headline-applied-once", write = write_text(write.entry.payload)?);
            Some(Statement::of_result(text, reached).because(tr!("because-session")))
        }
        _ => None,
    })
}

/// Reports that a write has been deleted from some of the majority that had it. That write is not called lost, because a
/// node that still has it may yet be elected.
fn overwritten(moment: &Moment<'_>, write: &LogEntry) -> Option<Statement> {
    let (session, sim) = (moment.session, moment.sim);
    let &LogEntry { offset, entry, .. } = write;
    // The first deletion knows the most holders.
    let former_holders = moment.news.iter().find_map(|reached| match reached.milestone {
        Milestone::Overwritten { write: same, former_holders } if same == *write => Some(former_holders),
        _ => None,
    })?;
    let deleters = former_holders.without(holders(sim, offset, entry));
    let was_on_majority = sim.voters().is_majority(former_holders) && replication::is_plain_cluster(sim);
    if !was_on_majority || deleters.is_empty() || !matches!(entry.payload, Payload::Set { .. }) {
        return None;
    }
    let (name, nodes) = (linked_entry(session, write), moment.phrases.nodes(deleters));
    let (text, reason) = if let Some(replacement) = entry_on(sim, sim.leader()?.0, offset)
        && deleters.without(holders(sim, offset, replacement)).is_empty()
        && let Some(other) = write_name(session, offset, replacement)
    {
        (tr!("headline-overwritten", write = name), tr!("because-replaced", other = other, nodes = nodes))
    } else {
        (tr!("headline-deleted", write = name), tr!("because-deleted", nodes = nodes))
    };
    Some(Statement::about_entry(text, Topic::Loss, offset).because(reason).with_lesson("old-entry"))
}

/// A running voter that has an entry. A node that is down or has left the cluster may keep its copy for ever.
fn active_holder(sim: &Sim, write: &LogEntry) -> Option<ReplicaId> {
    holders(sim, write.offset, write.entry).iter().find(|&id| sim.replica(id).is_some() && sim.is_voter(id))
}

/// Says what was committed instead of a lost write.
fn loss_reason(session: &Session, &LogEntry { offset, entry, .. }: &LogEntry) -> Sentence {
    let (sim, terminology) = (session.sim(), wording::words(session));
    match committed_entry(sim, offset).and_then(|entry| write_name(session, offset, entry)) {
        Some(other) => tr!("because-other-write", other = other, index_word = terminology.place),
        None if is_superseded(sim, offset, entry) => tr!("because-conflict", entries_word = terminology.entries),
        None => tr!("because-no-copy"),
    }
}

/// Reports a write that can never be committed. While `holder` still has it, the loss is yet to come.
pub fn lost_write(session: &Session, write: &LogEntry, holder: Option<ReplicaId>) -> Statement {
    let sim = session.sim();
    let is_partitioned = |holder| {
        sim.replica(holder).is_some() && sim.leader().is_some_and(|(leader, _)| sim.groups().are_apart(leader, holder))
    };
    let message_id = match holder {
        Some(holder) if is_partitioned(holder) => "headline-lost-after-heal",
        Some(_) => "headline-will-be-lost",
        None => "headline-lost",
    };
    Statement::about_entry(tr!(message_id, write = linked_entry(session, write)), Topic::Loss, write.offset)
        .because(loss_reason(session, write))
        .with_lesson("two-leaders")
}

/// Says that a write will be lost, if that is certain.
pub(super) fn if_doomed(moment: &Moment<'_>, write: &LogEntry) -> Option<Statement> {
    let holder = doomed_writes(moment.sim).contains(write).then(|| active_holder(moment.sim, write))??;
    Some(lost_write(moment.session, write, Some(holder)))
}

/// A write that a running voter still has, although it can no longer commit.
pub(super) fn doomed(moment: &Moment<'_>) -> Option<Statement> {
    if moment.has_steady_writes() {
        return None;
    }
    doomed_writes(moment.sim)
        .iter()
        .find_map(|write| Some(lost_write(moment.session, write, Some(active_holder(moment.sim, write)?))))
}

/// `describe_overwrite` gives the headline for a write that is not yet certain to be lost.
fn latest_loss(moment: &Moment<'_>, describe_overwrite: impl Fn(&LogEntry) -> Option<Statement>) -> Option<Statement> {
    if moment.has_steady_writes() {
        return None;
    }
    let (session, sim) = (moment.session, moment.sim);
    moment.latest_until(is_win, |reached| match &reached.milestone {
        Milestone::Doomed { writes } => {
            let write = writes.first()?;
            Some(lost_write(session, write, Some(active_holder(sim, write)?)))
        }
        Milestone::Lost { writes } => Some(lost_write(session, writes.first()?, None)),
        Milestone::LogChanged { deleted, .. } if !deleted.is_empty() => {
            let doomed_writes = doomed_writes(sim);
            let write = deleted.iter().find(|write| doomed_writes.contains(write))?;
            Some(lost_write(session, write, active_holder(sim, write)))
        }
        Milestone::Overwritten { write, .. } => describe_overwrite(write),
        _ => None,
    })
}

/// The latest write among the news that has been lost or overwritten.
pub(super) fn loss(moment: &Moment<'_>) -> Option<Statement> {
    latest_loss(moment, |write| overwritten(moment, write))
}

/// The same, unless that write has only been overwritten.
pub(super) fn certain_loss(moment: &Moment<'_>) -> Option<Statement> {
    let certain = latest_loss(moment, |_| None)?;
    loss(moment).filter(|latest| latest.text == certain.text)
}
