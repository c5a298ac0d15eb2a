//! Explains how a safety property came to be violated, as a [chain of causes](super::Chain). For example, two leaders
//! share a term because a node voted, lost its disk, and voted again.
//!
//! The main properties each have a method that adds the relevant events from the run's [journal](super::journal). Such
//! a method stops with `None` when it cannot find an event, and keeps what it has added.
//!
//! Each event becomes a *link* with a weight. If the chain is too long, `DETAIL` links are dropped first, then
//! `CONTEXT`, and never `ESSENTIAL`. A *clue* says which kinds of fault to suspect, between which two nodes, and in
//! which steps; `[node; 2]` means at that node itself.

use super::builder::{Builder, CONTEXT, DETAIL, ESSENTIAL};
use super::chain::{EntryId, Event};
use super::factor::FactorKind;
use super::journal::{Change, Fact};
use super::obstacles::AwaitedMessage;
use crate::explain::{entry_on, holders};
use crate::raft::{ReplicaId, ReplicaSet, Rule, RuleChange};
use crate::sim::{Property, Violation};

const DATA_LOSS_KINDS: &[FactorKind] = &[FactorKind::DataLoss, FactorKind::SyncInterval];

impl Builder<'_> {
    /// Builds the chain of a violation. If the property's own method does not reach the violating step, that step is
    /// added with the message that it handled.
    pub fn explain_violation(&mut self, violation: Violation) {
        let Violation { property, step, replica, other: other_node, epoch, offset } = violation;
        let _ = match (property, offset, other_node) {
            (Property::ElectionSafety, _, Some(other_node)) => {
                self.explain_two_leaders([other_node, replica], epoch, step)
            }
            (Property::LeaderCompleteness, Some(offset), _) => {
                self.explain_incomplete_leader(replica, epoch, offset, step)
            }
            (Property::LeaderHighWatermark, Some(offset), _) => self
                .explain_incomplete_leader(replica, epoch, offset, step)
                .or_else(|| self.explain_low_watermark(replica, epoch, step)),
            (Property::HighWatermarkOnMajority, Some(high_watermark @ 1..), _) => {
                self.explain_minority(replica, high_watermark - 1, step)
            }
            (Property::StateMachineSafety, Some(offset), None) => self.explain_two_commits(replica, offset, step),
            (Property::LinearizableReads, Some(offset), _) => self.explain_stale_read(replica, offset, step),
            _ => None,
        };
        if self.links.iter().all(|link| link.step != step) {
            if let Some(entry) = offset.and_then(|offset| self.entry_of(other_node.unwrap_or(replica), offset, step)) {
                self.add_append(entry, DETAIL);
                if property == Property::ExactlyOnce {
                    self.add_first_attempt(replica, entry, step);
                }
            }
            self.add_fact_at(step, None, CONTEXT);
            let handled_message =
                self.journal.handled_message(step, self.main_input(step, None).source).filter(|hop| hop.from != hop.to);
            self.add_link(step, Some(replica), Event::Violated, ESSENTIAL).hops.extend(handled_message);
            handled_message.into_iter().for_each(|hop| self.add_origin(hop));
        }
        // No committed entry is missing from the leader, and the only disabled rule is that it must first commit in its
        // own epoch. That alone explains its low high watermark, so no disk is suspected.
        if property == Property::LeaderHighWatermark
            && self.entry.is_none()
            && self.session.base().protocol.changes() == [RuleChange::Disabled(Rule::OwnEpoch)]
        {
            return;
        }
        // If the chain shows no loss of data, any such loss may matter.
        if !self.clues.iter().any(|clue| clue.kinds.iter().any(|kind| DATA_LOSS_KINDS.contains(kind))) {
            for loss in self.session.sim().disk_losses().iter().filter(|loss| loss.step <= step) {
                self.add_clue(DATA_LOSS_KINDS, [loss.replica; 2], loss.step.saturating_sub(1)..step);
            }
        }
    }

    /// Adds the commit that a new leader's high watermark falls behind, and that leader's election.
    fn explain_low_watermark(&mut self, leader: ReplicaId, term: u32, step: u64) -> Option<()> {
        let entry = self.committed_entry(self.sim_after(step).committed_log().end_offset().checked_sub(1)?, step)?;
        self.add_commit(self.first_commit(entry.offset)?, entry, None, ESSENTIAL);
        self.add_win(&self.election(Some(leader), term, step)?, None, ReplicaSet::default(), ESSENTIAL);
        self.add_link(step, Some(leader), Event::Violated, ESSENTIAL);
        Some(())
    }

    /// Adds the earlier entry with the same command as a retry.
    fn add_first_attempt(&mut self, node: ReplicaId, retry: EntryId, step: u64) {
        let sim = self.sim_after(step);
        let mut earlier_entries =
            (0..retry.offset).filter_map(|offset| Some(EntryId::new(offset, entry_on(&sim, node, offset)?)));
        if let Some(first_attempt) = earlier_entries.find(|entry| entry.payload == retry.payload) {
            self.add_append(first_attempt, CONTEXT);
        }
    }

    fn committed_entry(&self, offset: u64, step: u64) -> Option<EntryId> {
        self.sim_after(step).ever_committed(offset).map(|entry| EntryId::new(offset, entry))
    }

    /// Explains two leaders in one term by their elections, and by the node that voted for both, if there is one.
    fn explain_two_leaders(&mut self, leaders: [ReplicaId; 2], term: u32, step: u64) -> Option<()> {
        let elections = [self.election(Some(leaders[0]), term, step)?, self.election(Some(leaders[1]), term, step)?];
        let double_voter = elections[0].voters.intersection(elections[1].voters).iter().next();
        let mut vote_steps = Vec::new();
        for election in &elections {
            match double_voter.and_then(|voter| election.vote_of(voter)) {
                Some(vote) => {
                    self.add_vote(vote.grant, ESSENTIAL);
                    vote_steps.push(vote.grant.step);
                }
                None => {
                    election.campaign.into_iter().for_each(|fact| self.add_campaign(fact, DETAIL));
                    vote_steps.extend(election.campaign.map(|fact| fact.step));
                }
            }
            self.add_win(election, None, double_voter.into_iter().collect(), ESSENTIAL);
        }
        let (voter, between_votes) = (double_voter?, *vote_steps.iter().min()?..*vote_steps.iter().max()?);
        // Find the stop that made the voter forget its first vote: the last one before which it still had that vote, or
        // a later term.
        let remembers_vote = |step| {
            self.sim_after(step)
                .status(voter)
                .is_some_and(|status| status.epoch > term || status.epoch == term && status.voted.is_some())
        };
        let is_stop = |fact: &Fact| {
            fact.node == voter && fact.step > between_votes.start && matches!(fact.change, Change::Stopped)
        };
        let stop_fact =
            self.journal.last_fact(between_votes.end, &|fact| is_stop(fact) && remembers_vote(fact.step - 1));
        if let Some(stop_fact) = stop_fact.or_else(|| self.journal.last_fact(between_votes.end, &is_stop)) {
            // With periodic syncs, the crash itself can lose the vote.
            if self.sim_after(stop_fact.step).sync_interval_us(voter) > 0 {
                self.add_with_origins(stop_fact.step, ESSENTIAL, 0);
            }
            for voter in elections[0].voters.intersection(elections[1].voters).iter() {
                self.add_clue(DATA_LOSS_KINDS, [voter; 2], between_votes.clone());
            }
        }
        Some(())
    }

    /// Explains how a leader was elected without a committed entry. It looks for a *witness*: a node that had stored
    /// the entry, and yet voted for that leader.
    fn explain_incomplete_leader(
        &mut self,
        leader: ReplicaId,
        term: u32,
        reported_offset: u64,
        step: u64,
    ) -> Option<()> {
        let election = self.election(Some(leader), term, step)?;
        let sim = self.sim_after(step);
        // Choose the missing entry to show: preferably a client's write, searching from the reported offset upwards and
        // then downwards.
        let committed_offsets = (reported_offset..sim.committed_log().end_offset()).chain((0..reported_offset).rev());
        let committed_entries =
            committed_offsets.filter_map(|offset| Some(EntryId::new(offset, sim.ever_committed(offset)?)));
        let mut missing_entries = committed_entries.filter(|entry| {
            entry_on(&sim, leader, entry.offset).is_none_or(|own_entry| EntryId::new(entry.offset, own_entry) != *entry)
        });
        let entry = missing_entries.clone().find(|entry| entry.is_write()).or_else(|| missing_entries.next())?;
        self.entry = Some(entry);
        let commit_fact = self.first_commit(entry.offset);
        let holders_at_commit = match commit_fact {
            Some(fact) => self.add_commit(fact, entry, None, ESSENTIAL),
            None => holders(&self.sim_after(self.journal.start), entry.offset, entry.entry()),
        };
        let witnesses = holders_at_commit.intersection(election.voters);
        let losses = witnesses.iter().filter_map(|id| self.last_loss(id, entry, election.win.step));
        let loss = losses.min_by_key(|fact| fact.step);
        let witness = loss.map(|fact| fact.node).or_else(|| witnesses.iter().next());
        if let Some(fact) = loss {
            self.add_store(fact.node, entry, fact.step, DETAIL);
            // Show every node that lost the entry, because with it, each would have rejected the candidate.
            for id in sim.ids() {
                let is_lacking = entry_on(&sim, id, entry.offset)
                    .is_none_or(|own_entry| EntryId::new(entry.offset, own_entry) != entry);
                if let Some(fact) = self.last_loss(id, entry, election.win.step).filter(|_| is_lacking) {
                    self.add_loss(fact, entry, ESSENTIAL);
                }
            }
        } else if let Some(last_entry) = sim.log(leader).and_then(|log| {
            (0..log.end_offset())
                .rev()
                .filter_map(|offset| Some(EntryId::new(offset, log.get(offset)?)))
                .find(|own_entry| own_entry.term < term)
        }) {
            // The entry with which the leader's log passed the voters' comparison.
            self.add_append(last_entry, CONTEXT);
        }
        if loss.is_none() {
            self.add_append(entry, DETAIL);
        }
        if let Some(vote) = witness.and_then(|id| election.vote_of(id)) {
            self.add_vote(vote.grant, ESSENTIAL);
        }
        self.add_win(&election, Some(entry), witness.into_iter().collect(), ESSENTIAL);
        Some(())
    }

    /// Explains why a committed entry is on too few voters: a node lost it, or the leader miscounted.
    fn explain_minority(&mut self, node: ReplicaId, offset: u64, step: u64) -> Option<()> {
        let entry = self.committed_entry(offset, step)?;
        self.entry = Some(entry);
        self.add_append(entry, CONTEXT);
        let commit_fact = self.first_commit(offset);
        if let Some(fact) = commit_fact {
            self.add_commit(fact, entry, None, ESSENTIAL);
        }
        let other_nodes = self.session.sim().ids().filter(|&id| id != node);
        let losses: Vec<&Fact> =
            [node].into_iter().chain(other_nodes).filter_map(|id| self.last_loss(id, entry, step)).collect();
        for fact in losses {
            self.add_store(fact.node, entry, fact.step, DETAIL);
            self.add_loss(fact, entry, ESSENTIAL);
        }
        Some(())
    }

    /// Explains how `node` came to commit another entry than the one that was first committed at `offset`.
    fn explain_two_commits(&mut self, node: ReplicaId, offset: u64, step: u64) -> Option<()> {
        let (first_entry, own_entry) = (self.committed_entry(offset, step)?, self.entry_of(node, offset, step)?);
        let second_commit =
            self.journal.last_fact(step, &|fact| fact.node == node && matches!(fact.change, Change::Committed { .. }));
        let second_commit = second_commit.filter(|fact| fact.step == step && first_entry != own_entry)?;
        self.add_append(own_entry, CONTEXT);
        self.add_append(first_entry, DETAIL);
        if let Some(fact) = self.first_commit(offset) {
            for holder in self.add_commit(fact, first_entry, None, ESSENTIAL).iter() {
                if let Some(loss) = self.last_loss(holder, first_entry, step) {
                    self.add_loss(loss, first_entry, ESSENTIAL);
                }
            }
        }
        self.add_commit(second_commit, own_entry, Some(first_entry), ESSENTIAL);
        Some(())
    }

    /// The position at which the last candidate last heard from the previous leader.
    fn lease_start(&self, step: u64) -> u64 {
        let leader_contact = |fact: &Fact| match fact.change {
            Change::Campaigned { trigger, .. } => trigger.contact,
            _ => None,
        };
        self.journal
            .last_fact(step, &|fact| leader_contact(fact).is_some())
            .and_then(leader_contact)
            .map_or(0, |last_contact| last_contact.sent_step)
    }

    /// Explains why `node` answered a read without the committed entry at `offset`.
    fn explain_stale_read(&mut self, node: ReplicaId, offset: u64, step: u64) -> Option<()> {
        let read_fact =
            self.journal.last_fact(step, &|fact| fact.node == node && matches!(fact.change, Change::Read { .. }));
        let (read_fact, entry) = (read_fact.filter(|fact| fact.step == step)?, self.committed_entry(offset, step)?);
        self.entry = Some(entry);
        if let Some(fact) = self.first_commit(offset) {
            // Either the entry's leader has replaced this node, or this node has replaced it.
            let terms = [fact.node, node].map(|id| self.sim_after(step).status(id).map_or(0, |status| status.epoch));
            if let Some(election) = self.election(None, terms[0].max(terms[1]), step) {
                // Voters ignore the lease of a leader that transfers its leadership.
                if let Some(campaign) = election.campaign.filter(|campaign| self.is_transfer(campaign)) {
                    self.suspect_last_command(&[FactorKind::Transfer], None, campaign.step);
                    self.add_campaign(campaign, ESSENTIAL);
                }
                self.add_win(&election, None, ReplicaSet::default(), CONTEXT);
            }
            self.add_commit(fact, entry, None, ESSENTIAL);
            // Leases rely on the clocks, so the clock of any node may be at fault.
            if self.session.base().protocol.has_leases() {
                self.session
                    .sim()
                    .ids()
                    .for_each(|id| self.add_clue(&[FactorKind::Clock], [id; 2], self.lease_start(step)..step));
            }
            let (run, restart_step) = (self.session.base(), self.last_restart_step(node, step));
            // A restarted node may answer a local read before it has applied its log again.
            if run.has_local_reads() && restart_step > fact.step {
                self.add_link(restart_step, Some(node), Event::Other, ESSENTIAL);
            }
            // Show what kept the news of the commit from the reading node.
            if fact.node != node && fact.step < step && (run.has_local_reads() || run.protocol.changes().is_empty()) {
                let period = self.period(fact.node, fact.step..step - 1);
                self.add_obstacles(
                    &period,
                    period.main_obstacle(node, AwaitedMessage::Heartbeat).into_iter().collect(),
                );
            }
        }
        self.explain_read(read_fact, Some(entry));
        Some(())
    }
}
