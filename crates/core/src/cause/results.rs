//! Explains the results that have no topic of their own: a retry, a write that was committed twice, a node that had to
//! catch up, a new configuration, and a request that was given up.

use super::builder::{Builder, CONTEXT, ESSENTIAL};
use super::chain::{EntryId, Event};
use super::factor::{Clue, FactorKind};
use super::journal::Change;
use super::waiting::STOPPING_FAULTS;
use crate::explain::{entry_on, stored_log};
use crate::milestone::{LogEntry, Milestone, Retry};
use crate::raft::{ChangeError, Family, Payload, RefusedRequest, ReplicaId, RequestError, Rpc};
use crate::requests::{OpenRequest, Request, SnapshotTransfer, open_requests, reaches_majority};
use crate::session::Session;
use crate::sim::{ClientNote, Command, TraceEventKind, client_id};

/// How many events before a retry are searched for its reason.
const RETRY_EVENTS_MAX: u64 = 5_000;
const LINK_FAULTS: &[FactorKind] = &[
    FactorKind::Partition,
    FactorKind::BlockedLinks,
    FactorKind::MessageLoss,
    FactorKind::DroppedMessages,
    FactorKind::HeldMessage,
    FactorKind::DelayedMessage,
    FactorKind::Latency,
];

/// What [`Topic::Result`](super::Topic::Result) is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ResultQuestion {
    Retry(Retry),
    /// The second entry for a request has been committed.
    Duplicate(LogEntry),
    /// A node that was behind gets the entries that it lacked.
    CatchUp {
        node: ReplicaId,
    },
    /// The same, by a snapshot.
    Snapshot {
        node: ReplicaId,
    },
    Configuration,
    /// A node has given up this request, which was open until then.
    GivenUp(OpenRequest),
}

/// Whether a milestone says that an open request has ended without success.
fn ends(milestone: &Milestone, open: &OpenRequest) -> bool {
    match (milestone, open.request) {
        (Milestone::ReadRefused { request }, Request::Read(read)) => request.ticket == read.ticket,
        (Milestone::Refused { node, request }, _) if *node == open.node => matches!(
            (request, open.request),
            (RefusedRequest::UnfinishedTransfer { .. }, Request::Transfer { .. })
                | (
                    RefusedRequest::Failed(RequestError::Change(
                        ChangeError::Behind | ChangeError::Unreachable | ChangeError::TimedOut
                    )),
                    Request::Membership { .. }
                )
        ),
        _ => false,
    }
}

impl ResultQuestion {
    /// The question about a request that a node has given up in a step. One that it has refused at once has none.
    pub fn about_abandonment(session: &Session, step: u64) -> Option<Self> {
        let mut refusals = session.milestones_at(step);
        refusals.retain(|milestone| matches!(milestone, Milestone::ReadRefused { .. } | Milestone::Refused { .. }));
        let refusal = refusals.last()?;
        let requests = open_requests(&session.after_step(step - 1)?);
        requests.into_iter().find(|open| ends(refusal, open)).map(Self::GivenUp)
    }

    /// The question about the results of a step. One that causes another comes first.
    pub(super) fn at(session: &Session, step: u64) -> Option<Self> {
        if let Some(question) = Self::about_abandonment(session, step) {
            return Some(question);
        }
        session.milestones_at(step).iter().find_map(|milestone| match *milestone {
            Milestone::Retried(retry) => Some(Self::Retry(retry)),
            Milestone::AppliedTwice { write } | Milestone::DuplicateSkipped { write } => Some(Self::Duplicate(write)),
            Milestone::SnapshotSent { to: node, .. } | Milestone::SnapshotInstalled { node, .. } => {
                Some(Self::Snapshot { node })
            }
            Milestone::CaughtUp { nodes } => Some(Self::CatchUp { node: nodes.iter().next()? }),
            Milestone::ConfigurationInEffect { .. } | Milestone::ConfigurationCommitted { .. } => {
                Some(Self::Configuration)
            }
            _ => None,
        })
    }
}

impl Builder<'_> {
    /// Shows the faults at two nodes, or between them, during some steps.
    pub fn add_faults_between(&mut self, [sender, receiver]: [ReplicaId; 2], start_step: u64, end_step: u64) {
        let steps = start_step..end_step;
        self.circumstances.push(Clue { kinds: LINK_FAULTS, nodes: Some([sender, receiver]), steps: steps.clone() });
        self.circumstances.push(Clue { kinds: STOPPING_FAULTS, nodes: Some([receiver; 2]), steps });
    }

    /// Adds the first attempt before `step` whose outcome the client did not learn, and the faults in its way.
    fn explain_retry(&mut self, retry: Retry, step: u64) -> Option<()> {
        let (client, mut attempt, mut doubtful_attempt) = (client_id(retry.client), None, None);
        self.session.visit_traces(step.saturating_sub(RETRY_EVENTS_MAX), step, &mut |position, trace| {
            for event in trace {
                let TraceEventKind::Client(note) = event.kind else { continue };
                let ends_in_doubt = match note {
                    ClientNote::Asked { number, to, .. } if (event.replica, number) == (client, retry.number) => {
                        attempt = Some((position, to));
                        false
                    }
                    ClientNote::TimedOut { number, .. } => (event.replica, number) == (client, retry.number),
                    ClientNote::OutcomeUnknown { client, number } => (client, number) == (retry.client, retry.number),
                    _ => false,
                };
                if ends_in_doubt && doubtful_attempt.is_none() {
                    doubtful_attempt = attempt.map(|(sent_step, node)| (sent_step, node, position));
                }
            }
        });
        let (sent_step, node, doubt_step) = doubtful_attempt?;
        self.add_link(sent_step, Some(client), Event::Other, CONTEXT);
        self.add_faults_between([client, node], sent_step, doubt_step);
        // A node that has the request cannot answer while it is cut off from the others.
        let sim = self.sim_after(doubt_step);
        if sim.replica(node).is_some() && !reaches_majority(&sim, node) {
            self.add_circumstance(STOPPING_FAULTS, doubt_step);
            self.add_circumstance(&[FactorKind::Partition, FactorKind::BlockedLinks], doubt_step);
        }
        self.add_with_origins(doubt_step, ESSENTIAL, 0);
        Some(())
    }

    /// Adds both entries of a request, and the reason for the retry between them.
    fn explain_duplicate(&mut self, write: LogEntry) -> Option<()> {
        let (log, second) = (self.session.sim().committed_log(), EntryId::new(write.offset, write.entry));
        let mut earlier_entries =
            (0..write.offset).rev().map_while(|offset| Some(EntryId::new(offset, log.get(offset)?)));
        let first = earlier_entries.find(|entry| entry.payload == second.payload)?;
        self.entry = Some(second);
        let (first_append, second_append) = (self.add_append(first, ESSENTIAL)?, self.add_append(second, ESSENTIAL)?);
        // A KRaft leader appends a batch by its timer, so no message there names the client.
        let is_for_write = |retry: Retry| match second.payload {
            Payload::Set { key, value } => (retry.key, retry.value) == (key, value),
            _ => second_append.message.is_some_and(|hop| hop.from == client_id(retry.client)),
        };
        let milestones = self.session.milestones(first_append.step..=second_append.step);
        let (retry, step) = milestones.iter().rev().find_map(|reached| match reached.milestone {
            Milestone::Retried(retry) if is_for_write(retry) => Some((retry, reached.position)),
            _ => None,
        })?;
        self.explain_retry(retry, step)?;
        self.add_commit(self.first_commit(second.offset)?, second, None, ESSENTIAL);
        Some(())
    }

    /// Adds the first committed entry that a node lacked before `step`, and the faults that kept it from that node.
    fn add_missed_entry(&mut self, node: ReplicaId, step: u64) -> Option<EntryId> {
        let sim = self.sim_after(step - 1);
        let committed_entries = (stored_log(&sim, node)?.start().end_offset..sim.committed_log().end_offset())
            .filter_map(|offset| Some(EntryId::new(offset, sim.ever_committed(offset)?)));
        let missed_entries: Vec<_> = committed_entries
            .filter(|entry| entry_on(&sim, node, entry.offset).is_none_or(|own| own.epoch != entry.term))
            .collect();
        let entry = *missed_entries.iter().find(|entry| entry.is_write()).or(missed_entries.first())?;
        let append = self.add_append(entry, ESSENTIAL)?;
        self.add_faults_between([append.node, node], append.step, step);
        self.circumstances.push(Clue {
            kinds: &[FactorKind::DataLoss],
            nodes: Some([node; 2]),
            steps: append.step..step,
        });
        // A node that has joined since then was never sent the entry.
        if !self.sim_after(append.step).voters().contains(node) {
            self.circumstances.push(Clue {
                kinds: &[FactorKind::MembershipChange],
                nodes: None,
                steps: append.step..step,
            });
        }
        Some(entry)
    }

    /// Adds the event in which the leader discarded an entry.
    fn add_compaction(&mut self, entry: EntryId, step: u64) -> Option<()> {
        let (leader, _) = self.sim_after(step).leader()?;
        let has_discarded =
            |step| stored_log(&self.sim_after(step), leader).is_some_and(|log| log.start().end_offset > entry.offset);
        let (mut kept_step, mut discarded_step) = (self.journal.start, Some(step).filter(|&step| has_discarded(step))?);
        while kept_step + 1 < discarded_step {
            let middle = kept_step.midpoint(discarded_step);
            *(if has_discarded(middle) { &mut discarded_step } else { &mut kept_step }) = middle;
        }
        self.add_link(discarded_step, Some(leader), Event::Other, ESSENTIAL);
        Some(())
    }

    /// Adds what has stopped the snapshot that was sent to `node` in the event `step`, if it is lost.
    fn add_lost_snapshot(&mut self, node: ReplicaId, step: u64) -> Option<()> {
        let leader = self.session.milestones_at(step).iter().find_map(|milestone| match *milestone {
            Milestone::SnapshotSent { leader, to } if to == node => Some(leader),
            _ => None,
        })?;
        if SnapshotTransfer::of(self.session, leader, node, step) == SnapshotTransfer::Lost {
            let is_raft = self.session.base().protocol.family() == Family::Classic;
            let rpc = if is_raft { Rpc::InstallSnapshot } else { Rpc::FetchSnapshot };
            let period = self.period_of_rpc(leader, step..self.session.position(), Some(rpc));
            self.add_obstacles(&period, period.main_loss(&[[leader, node]], None).into_iter().collect());
        }
        Some(())
    }

    /// Adds the user's request, the entry with the leader's latest configuration, and its commit if it has one.
    fn explain_configuration(&mut self, step: u64) -> Option<()> {
        let is_configuration =
            |entry: &&EntryId| matches!(entry.payload, Payload::Members { .. } | Payload::Voters { .. });
        let entry = self.journal.facts.iter().rev().skip_while(|fact| fact.step > step).find_map(|fact| {
            let Change::Gained(entries) = &fact.change else { return None };
            entries.iter().rfind(is_configuration).copied()
        })?;
        let append = self.add_append(entry, ESSENTIAL)?;
        let request = self.session.commands().iter().rfind(|placed| {
            placed.step < append.step
                && matches!(placed.command, Command::ChangeMembers { .. })
                && !self.journal.refused_steps.contains(&(placed.step + 1))
        })?;
        self.add_request(&[FactorKind::MembershipChange], request.step + 1);
        if let Some(commit) = self.first_commit(entry.offset).filter(|commit| commit.step <= step) {
            self.explain_commit(commit, entry);
        }
        Some(())
    }

    /// `None` if the run does not answer the question.
    pub fn explain_result(&mut self, question: ResultQuestion, step: u64) -> Option<()> {
        match question {
            ResultQuestion::Retry(retry) => {
                self.explain_retry(retry, step)?;
                self.add_link(step, Some(client_id(retry.client)), Event::Other, ESSENTIAL);
            }
            ResultQuestion::Duplicate(write) => self.explain_duplicate(write)?,
            ResultQuestion::CatchUp { node } => {
                self.add_missed_entry(node, step)?;
                self.add_with_origins(step, ESSENTIAL, 0);
            }
            ResultQuestion::Snapshot { node } => {
                let entry = self.add_missed_entry(node, step)?;
                self.add_compaction(entry, step)?;
                self.add_with_origins(step, ESSENTIAL, 0);
                self.add_lost_snapshot(node, step);
            }
            ResultQuestion::Configuration => self.explain_configuration(step)?,
            ResultQuestion::GivenUp(request) => self.explain_abandonment(request, step)?,
        }
        Some(())
    }
}
