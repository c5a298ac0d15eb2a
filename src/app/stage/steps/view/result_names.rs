//! Names [milestones](crate::milestone) in a few words, for the list of steps, the timeline and the answer to a question.

use crate::explain::Campaign;
use crate::label;
use crate::milestone::{DefeatCause, LogEntry, Milestone, Read, Reconfiguration, StepDownReason};
use crate::raft::{ReadWait, ReplicaId, ReplicaSet};
use crate::report::entry_names::{control_entry_name, list_writes, list_writes_as_subject, read_result};
use crate::report::refusals::refusal_name;
use crate::report::rpc::request_name;
use crate::report::wording::{self, language, phrases};
use crate::session::Session;
use crate::sim::Property;
use crate::text::Sentence;
use crate::tr;

/// How much of the run a name covers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Span {
    Event,
    /// Several events, such as a round of deliveries.
    Round,
}

pub(super) fn win_name(session: &Session, leader: ReplicaId, term: u32) -> Sentence {
    tr!("recap-win", node = language().who(leader), name = wording::words(session).epoch, term = term).capital()
}

fn campaign_name(session: &Session, message_ids: [&str; 2], nodes: ReplicaSet, campaign: Campaign) -> Sentence {
    let [election_id, pre_vote_id] = message_ids;
    let message_id = if campaign.is_pre_vote { pre_vote_id } else { election_id };
    let phrases = phrases(session);
    tr!(message_id, node = phrases.nodes(nodes), count = nodes.len(), term = phrases.term(campaign.term)).capital()
}

fn step_down_name(session: &Session, node: ReplicaId, reason: StepDownReason) -> Sentence {
    let (phrases, node) = (phrases(session), language().who(node));
    let subject =
        tr!(if phrases.terminology().pulls { "step-resigns" } else { "step-steps-down" }, node = node.clone());
    match reason {
        StepDownReason::LaterTerm { term, .. } => tr!("step-down-for-term", node = node, term = phrases.term(term)),
        StepDownReason::Transfer { to } => tr!("step-down-for-transfer", node = node, other = language().who(to)),
        StepDownReason::NoQuorum => tr!(for phrases, "step-down-without-quorum", event = subject),
        StepDownReason::Removed { .. } => tr!("step-down-removed", event = subject),
        StepDownReason::Shutdown => tr!("step-down-for-shutdown", event = subject),
        StepDownReason::AskedToResign | StepDownReason::Unknown => subject,
    }
    .capital()
}

/// What some nodes did to the writes in their logs. `subject` names them.
fn log_change_name(
    session: &Session,
    subject: Sentence,
    deleted: &[LogEntry],
    appended: &[LogEntry],
    span: Span,
) -> Option<Sentence> {
    let new_writes =
        if span == Span::Round { list_writes_as_subject(session, appended) } else { list_writes(session, appended) };
    Some(match (list_writes(session, deleted), new_writes, span) {
        (Some(old), Some(new), Span::Event) => {
            tr!("step-replaces-writes", node = subject, old = old, new = new).capital()
        }
        (Some(old), Some(new), Span::Round) => tr!("round-replaced", new = new, old = old, nodes = subject),
        (Some(old), None, _) => tr!("step-deletes-writes", node = subject, writes = old).capital(),
        (None, new, Span::Event) => tr!("step-appends-writes", node = subject, writes = new?).capital(),
        (None, new, Span::Round) => tr!("round-reached", writes = new?, nodes = subject),
    })
}

fn read_wait_name(session: &Session, read: Read, wait: ReadWait) -> Sentence {
    let node = language().who(read.held_by);
    match wait {
        ReadWait::ReadIndex => tr!("step-read-awaits-index"),
        ReadWait::FirstCommit => tr!("step-read-awaits-commit", node = node),
        ReadWait::Confirmation => tr!(for phrases(session), "step-read-awaits-confirmation", node = node),
        ReadWait::Apply => tr!("step-read-awaits-apply", node = node),
        ReadWait::OwnEntry => tr!("step-read-awaits-entry"),
    }
}

fn configuration_name(session: &Session, message_id: &str, change: Reconfiguration) -> Sentence {
    let (voters, phrases) = (change.voters, phrases(session));
    let is_about_voters = !change.added_voters.union(change.removed_voters).is_empty();
    let configuration = match voters.both() {
        Some(_) => tr!("configuration-joint"),
        None if !change.added_learners.is_empty() => tr!("configuration-new"),
        None if change.removed_voters.is_empty() && is_about_voters => {
            tr!("configuration-with", nodes = phrases.nodes(change.added_voters))
        }
        None if change.added_voters.is_empty() && is_about_voters => {
            tr!("configuration-without", nodes = phrases.nodes(change.removed_voters))
        }
        None => tr!("configuration-new"),
    };
    tr!(message_id, configuration = configuration).capital()
}

/// `None` if the milestone concerns no write, or another milestone of the same event says it.
fn result_name(session: &Session, milestone: &Milestone, span: Span) -> Option<Sentence> {
    let phrases = phrases(session);
    let about = |message_id, node| tr!(for phrases, message_id, node = language().who(node)).capital();
    let about_writes = |message_id, writes: &[LogEntry]| {
        Some(tr!(for phrases, message_id, writes = list_writes_as_subject(session, writes)?, count = writes.len()))
    };
    let about_nodes_and_writes = |message_id, nodes, entries: &[LogEntry]| {
        Some(
            tr!(
                message_id,
                node = phrases.nodes(nodes),
                writes = list_writes(session, entries)?,
                count = entries.len()
            )
            .capital(),
        )
    };
    Some(match *milestone {
        Milestone::PreVoteWon { node, .. } => about("step-wins-pre-vote", node),
        Milestone::Won { node, .. } if span == Span::Event => about("step-wins", node),
        Milestone::Won { node, term, .. } => win_name(session, node, term),
        Milestone::TooFewVotes { nodes, campaign } => {
            campaign_name(session, ["round-few-votes", "round-few-pre-votes"], nodes, campaign)
        }
        Milestone::Defeated { nodes, campaign, cause: DefeatCause::Timeout, .. } => {
            campaign_name(session, ["step-election-expires", "step-pre-vote-expires"], nodes, campaign)
        }
        Milestone::Defeated { nodes, campaign, .. } => {
            campaign_name(session, ["round-defeat", "round-pre-vote-defeat"], nodes, campaign)
        }
        Milestone::SteppedDown { node, reason, .. } => step_down_name(session, node, reason),

        Milestone::LogChanged { nodes, ref deleted, ref appended } => {
            log_change_name(session, phrases.nodes(nodes), deleted, appended, span)?
        }
        Milestone::EntriesForgotten { node, ref entries } => {
            about_nodes_and_writes("step-forgets-writes", ReplicaSet::only(node), entries)?
        }
        Milestone::OnMajority { ref writes } => {
            tr!(for phrases, "round-majority", writes = list_writes_as_subject(session, writes)?)
        }
        Milestone::Committed { node, ref entries } => {
            about_nodes_and_writes("step-commits-writes", ReplicaSet::only(node), entries)?
        }
        Milestone::CommitLearned { nodes, ref writes, .. } => {
            about_nodes_and_writes("step-learns-commit", nodes, writes)?
        }
        // The change of the log names the write.
        Milestone::Overwritten { .. } => return None,
        Milestone::Doomed { ref writes } => about_writes("step-writes-doomed", writes)?,
        Milestone::Lost { ref writes } => about_writes("step-writes-lost", writes)?,
        Milestone::AppliedTwice { write } => {
            about_writes("step-applied-twice", &[LogEntry { is_retry: false, ..write }])?
        }
        Milestone::DuplicateSkipped { write } => about_writes("step-duplicate-skipped", &[write])?,

        Milestone::NoOpAppended { node, is_for_read: true } => about("step-no-op-for-read", node),
        Milestone::NoOpAppended { node, is_for_read: false } => about("step-no-op-for-change", node),
        Milestone::ReadWaits { read, wait } => read_wait_name(session, read, wait),
        Milestone::ReadConfirmed { read } => {
            tr!(for phrases, "step-read-confirmed", node = language().who(read.held_by))
        }
        Milestone::ReadAnswered { request, value, is_stale, .. } => {
            let message_id = if is_stale { "step-read-stale" } else { "step-read-answered" };
            tr!(message_id, node = language().who(request.node), result = read_result(request.key, value)).capital()
        }
        Milestone::ReadRefused { request } => about("step-read-refused", request.node),
        Milestone::Retried(retry) => {
            let request = request_name(retry.operation, retry.key, retry.value);
            tr!("step-retry", node = language().who(retry.to), request = request)
        }

        Milestone::ConfigurationInEffect { change, .. } => {
            configuration_name(session, "step-configuration-used", change)
        }
        Milestone::ConfigurationCommitted { change } => {
            configuration_name(session, "step-configuration-committed", change)
        }

        Milestone::SnapshotTaken { nodes, .. } => phrases.about_nodes("step-snapshot-taken", nodes),
        Milestone::SnapshotSent { leader, to } => {
            let message_id = if span == Span::Event { "step-snapshot-chunk" } else { "round-snapshot-sent" };
            tr!(message_id, node = language().who(leader), other = language().who(to)).capital()
        }
        Milestone::SnapshotInstalled { node, .. } => about("step-snapshot-installed", node),
        Milestone::CaughtUp { nodes } => phrases.about_nodes("step-caught-up", nodes),

        Milestone::Refused { node, request } => refusal_name(node, request),

        // The name of the read says that it is stale.
        Milestone::Violated(violation) if violation.property == Property::LinearizableReads => return None,
        Milestone::Violated(violation) => {
            let (property, _) = wording::phrases(session).property(violation.property);
            tr!("step-violation", property = property).capital()
        }
    })
}

/// The names of some milestones, in order, without those about [other entries than writes](control_entry_names).
pub fn result_names(session: &Session, milestones: &[Milestone], span: Span) -> Vec<Sentence> {
    let mut names = Vec::new();
    for name in milestones.iter().filter_map(|milestone| result_name(session, milestone, span)) {
        if !names.contains(&name) {
            names.push(name);
        }
    }
    names
}

/// Names what has happened to entries such as a no-op. They are mentioned only if nothing else has happened.
pub fn control_entry_names(session: &Session, milestones: &[Milestone]) -> Vec<Sentence> {
    let phrases = phrases(session);
    let name = |milestone: &Milestone| {
        let (message_id, nodes, entries) = match milestone {
            Milestone::LogChanged { nodes, deleted, appended } if deleted.is_empty() => {
                ("step-appends-writes", *nodes, appended)
            }
            Milestone::LogChanged { nodes, deleted, .. } => ("step-deletes-writes", *nodes, deleted),
            Milestone::Committed { node, entries } => ("step-commits-writes", ReplicaSet::only(*node), entries),
            _ => return None,
        };
        let entries = match &entries[..] {
            [only] => control_entry_name(only.entry.payload),
            _ => label!("step-control-entries", count = entries.len(), entries_word = phrases.terminology().entries),
        };
        Some(tr!(message_id, node = phrases.nodes(nodes), writes = entries).capital())
    };
    milestones.iter().filter_map(name).collect()
}
