//! Builds the [chains of causes](super::Chain) that follow one log entry: why it is committed, why it was lost, and why
//! a read returned its value.
//!
//! Each `explain_*` method answers one of these questions. The `add_*` methods look up an event in the run's
//! [journal](super::journal) and add it to the chain, with a `weight` that says how important it is. A [`Fact`]
//! is an event of the journal, and a [`Hop`] is a delivered message.

use super::builder::{Builder, CONTEXT, DETAIL, ESSENTIAL};
use super::chain::{EntryId, Event, Hop, Loss, Premise, Response};
use super::factor::{Clue, FactorKind};
use super::journal::{Change, Fact, writes_key};
use crate::explain::{entry_on, holders};
use crate::milestone::{Milestone, ReadBasis};
use crate::raft::{Payload, Replica, ReplicaId, ReplicaSet, Verdict};
use crate::requests::awaits_sync;
use crate::sim::{Command, Sim, TraceEventKind};

/// How many followers a chain about a commit shows.
const FOLLOWERS_SHOWN: usize = 2;
/// How many later elections are searched for the first leader that lacks an entry.
const ELECTIONS_MAX: usize = 16;

fn gains_entry(fact: &Fact, entry: EntryId) -> bool {
    matches!(&fact.change, Change::Gained(entries) if entries.contains(&entry))
}

impl<'a> Builder<'a> {
    /// The event in which a node last lost an entry, up to a step.
    pub fn last_loss(&self, node: ReplicaId, entry: EntryId, step: u64) -> Option<&'a Fact> {
        self.journal.last_fact(step, &|fact| {
            fact.node == node && matches!(&fact.change, Change::Lost(entries) if entries.contains(&entry))
        })
    }

    /// The first event in which any node's commit index covered an offset. `None` if that happened before the journal
    /// begins.
    pub fn first_commit(&self, offset: u64) -> Option<&'a Fact> {
        let fact =
            self.journal.first_fact(&|fact| matches!(fact.change, Change::Committed { end, .. } if end > offset))?;
        let was_already_committed = || self.sim_before_fact(fact).ever_committed(offset).is_some();
        (!was_already_committed()).then_some(fact)
    }

    /// The entry at an offset of a node's log after a step.
    pub fn entry_of(&self, node: ReplicaId, offset: u64, step: u64) -> Option<EntryId> {
        entry_on(&self.sim_after(step), node, offset).map(|entry| EntryId::new(offset, entry))
    }

    /// The first event in which any node gained an entry.
    pub fn creation(&self, entry: EntryId) -> Option<&'a Fact> {
        self.journal.first_fact(&|fact| gains_entry(fact, entry))
    }

    /// Adds the event in which a leader created an entry.
    pub fn add_append(&mut self, entry: EntryId, weight: u8) -> Option<&'a Fact> {
        let fact = self.creation(entry)?;
        // The node did not create the entry if a copy already existed, if the node was not leading the entry's term, or
        // if the step only set up the initial logs (`NumberEntries`).
        if !holders(&self.sim_before_fact(fact), entry.offset, entry.entry()).is_empty()
            || self
                .sim_after_fact(fact)
                .status(fact.node)
                .is_none_or(|status| status.epoch != entry.term || status.leader.is_some_and(|id| id != fact.node))
            || self.command_at(fact.step) == Some(Command::NumberEntries)
        {
            return None;
        }
        // The client's request, if there was one. The ids of clients are higher than those of nodes.
        let request = fact.message.filter(|hop| hop.from.0 >= self.session.sim().replicas());
        let is_configuration = matches!(entry.payload, Payload::Members { .. } | Payload::Voters { .. });
        let voters_in = |sim: Sim| sim.votes(fact.node).map(|votes| votes.voters);
        let previous_voters = is_configuration.then(|| voters_in(self.sim_before_fact(fact))).flatten();
        // The previous voters are mentioned only if the entry changes them, and they were not a joint configuration.
        let replaced_voters = previous_voters
            .filter(|previous| previous.both().is_none() && Some(*previous) != voters_in(self.sim_after_fact(fact)))
            .map(|previous| previous.all());
        self.add_fact_with_hops(fact, Event::Appended { entry, replaces: replaced_voters }, weight, request);
        Some(fact)
    }

    /// Adds the event in which a follower last stored an entry, up to a step.
    pub fn add_store(&mut self, node: ReplicaId, entry: EntryId, step: u64, weight: u8) {
        let Some(fact) = self.journal.last_fact(step, &|fact| fact.node == node && gains_entry(fact, entry)) else {
            return;
        };
        let is_leader = self.sim_after_fact(fact).status(node).is_some_and(|status| status.leader == Some(node));
        if let Some(hop) = fact.message.filter(|_| !is_leader) {
            self.add_fact(fact, Event::Stored { entry, from: hop.from }, weight);
        }
    }

    /// Adds the event in which a node's commit index covered an entry, and returns the nodes that stored it then.
    pub fn add_commit(
        &mut self,
        fact: &Fact,
        entry: EntryId,
        contradicted_entry: Option<EntryId>,
        weight: u8,
    ) -> ReplicaSet {
        let sim = self.sim_after_fact(fact);
        let holders = holders(&sim, entry.offset, entry.entry());
        // After a violation, the node may have committed another entry at this index.
        if holders.is_empty()
            || self.entry_of(fact.node, entry.offset, fact.step).is_some_and(|own_entry| own_entry != entry)
        {
            return holders;
        }
        // A leader that is deposed by this very message commits as a follower.
        let term_in = |sim: &Sim| sim.status(fact.node).map(|status| status.epoch);
        let is_deposed =
            term_in(&self.sim_before_fact(fact)) < term_in(&sim) && sim.leader().is_none_or(|(id, _)| id != fact.node);
        let event = if matches!(fact.change, Change::Committed { is_leader: true, .. }) && !is_deposed {
            let voters = sim.votes(fact.node).map_or_else(|| sim.voters(), |votes| votes.voters);
            let is_on_majority = crate::raft::Voters::new(voters.all()).is_majority(holders);
            let peers = sim.replica(fact.node).and_then(Replica::peers).unwrap_or_default();
            // The leader believes that the sender stores the entry, but it does not.
            let is_miscounted = |hop: &Hop| {
                !holders.contains(hop.from)
                    && peers.iter().any(|peer| peer.id == hop.from && peer.matched > Some(entry.offset))
            };
            let miscounted_response = fact.message.filter(is_miscounted);
            Event::Committed {
                entry,
                term: sim.status(fact.node).map_or(0, |status| status.epoch),
                holders,
                is_on_majority,
                miscounted: miscounted_response.map(|hop| Response { from: hop.from, term: hop.summary.epoch }),
                against: contradicted_entry,
            }
        } else {
            // Under changed rules, a follower can take the commit index from a request that it rejects. That is
            // recognised by the rejection being the only message that it sends.
            let is_rejection =
                |kind| matches!(kind, TraceEventKind::Sent { summary, .. } if summary.verdict == Verdict::Refused);
            let mut send_events = fact
                .input
                .as_ref()
                .map_or_else(|| self.main_input(fact.step, None).events, |input| input.after.last_step().to_vec());
            send_events.retain(|event| matches!(event.kind, TraceEventKind::Sent { .. }));
            let has_rejected = fact.message.is_some_and(|hop| hop.summary.verdict == Verdict::Request)
                && matches!(send_events[..], [event] if is_rejection(event.kind));
            Event::LearnedCommit { entry, has_rejected, against: contradicted_entry }
        };
        self.add_fact(fact, event, weight);
        holders
    }

    /// Adds the event in which an entry left a node's log.
    pub fn add_loss(&mut self, fact: &Fact, entry: EntryId, weight: u8) {
        let loss = match (self.command_at(fact.step), fact.message) {
            (_, Some(hop)) => Loss::Truncated(hop.from),
            (Some(Command::Restart { is_wiped: true, .. }), _) => Loss::Wiped,
            (Some(Command::RestartFromBackup { .. }), _) => Loss::Backup,
            (Some(Command::RestartTruncated { .. }), _) => Loss::Damaged,
            (Some(Command::Crash { .. } | Command::Restart { .. }), _) => Loss::Unsynced,
            (_, None) => return self.add_with_origins(fact.step, weight, 0),
        };
        if !matches!(loss, Loss::Truncated(_)) {
            let kinds: &[FactorKind] =
                if loss == Loss::Unsynced { &[FactorKind::SyncInterval] } else { &[FactorKind::DataLoss] };
            self.add_clue(kinds, [fact.node; 2], fact.step - 1..fact.step);
        }
        if loss == Loss::Unsynced {
            let (nodes, steps) = (Some([fact.node; 2]), fact.step - 1..fact.step);
            self.circumstances.push(Clue { kinds: &[FactorKind::DiskStall], nodes, steps });
        }
        self.add_fact(fact, Event::Lost { entry, how: loss }, weight);
    }

    /// Explains the commit in `fact`: the leader appended the entry, and enough followers stored it.
    pub fn explain_commit(&mut self, fact: &Fact, entry: EntryId) {
        self.entry = Some(entry);
        if let Some(append_fact) = self.add_append(entry, ESSENTIAL) {
            self.add_needed_repairs(fact, append_fact.step);
        }
        let sim = self.sim_after_fact(fact);
        let (term, last_hop) = (sim.status(fact.node).map_or(0, |status| status.epoch), fact.message);
        // An entry from an earlier term commits with a later one.
        let Change::Committed { end, .. } = fact.change else { return };
        let deciding_entry = self
            .entry_of(fact.node, end - 1, fact.step)
            .filter(|last_entry| entry.term < term && last_entry.term == term);
        if let Some(deciding_entry) = deciding_entry {
            self.add_append(deciding_entry, ESSENTIAL);
        }
        let deciding_entry = deciding_entry.unwrap_or(entry);
        // Show first the follower whose acknowledgement completed the majority.
        let other_holders =
            holders(&sim, deciding_entry.offset, deciding_entry.entry()).without(ReplicaSet::only(fact.node));
        let deciding_follower = last_hop.map(|hop| hop.from).filter(|&id| other_holders.contains(id));
        let followers = deciding_follower
            .into_iter()
            .chain(other_holders.iter().filter(|&id| Some(id) != deciding_follower && sim.is_voter(id)));
        let followers_needed = sim.committers().majority().saturating_sub(1) as usize;
        for follower in followers.take(followers_needed.min(FOLLOWERS_SHOWN)) {
            self.add_store(follower, deciding_entry, fact.step, CONTEXT);
        }
        self.add_commit(fact, entry, None, ESSENTIAL);
    }

    /// Adds the first leader of a later term, up to a step, that lacks an uncommitted entry.
    fn add_leader_without_entry(&mut self, entry: EntryId, append_fact: Option<&Fact>, step: u64) {
        let later_wins =
            self.journal.facts.iter().take_while(|fact| fact.step <= step).filter_map(|fact| match fact.change {
                Change::Elected { term } if term > entry.term => Some((fact, term)),
                _ => None,
            });
        let lacks_entry = |(fact, _): &(&Fact, u32)| self.entry_of(fact.node, entry.offset, fact.step) != Some(entry);
        let Some((fact, term)) = later_wins.take(ELECTIONS_MAX).find(lacks_entry) else { return };
        let Some(election) = self.election(Some(fact.node), term, fact.step) else { return };
        if let Some(campaign) = election.campaign {
            self.latest_leadership(entry.term, campaign.step)
                .into_iter()
                .for_each(|leader| self.add_election_reason(campaign, leader));
            self.add_campaign(campaign, DETAIL);
        }
        let existed_at_election = append_fact.is_none_or(|append| append.step < fact.step);
        self.add_win(&election, existed_at_election.then_some(entry), ReplicaSet::default(), ESSENTIAL);
        if let Some(append_fact) = append_fact {
            self.onset = self.onset.min(append_fact.step - 1);
            if existed_at_election && append_fact.node != fact.node {
                self.add_failed_replication(entry, append_fact, fact);
            }
        }
    }

    /// A later leader may have spread an entry, even to a majority, before `message` removed it. This then adds the
    /// election of the message's sender, whose own entry and a holder's vote show why the copies were no protection.
    fn add_overwriting_leader(&mut self, entry: EntryId, message: Hop) {
        let Some(election) = self.election(Some(message.from), message.summary.epoch, message.sent_step) else {
            return;
        };
        let win_step = election.win.step;
        let holders = holders(&self.sim_after(win_step), entry.offset, entry.entry());
        if holders.contains(message.from) || self.links.iter().any(|link| link.step == win_step) {
            return;
        }
        if let Some(last_copy) = self.journal.last_fact(win_step, &|fact| gains_entry(fact, entry))
            && let Some(hop) = last_copy.message.filter(|hop| hop.summary.epoch > entry.term)
            && let Some(spreader) = self.election(Some(hop.from), hop.summary.epoch, hop.sent_step)
        {
            self.add_win(&election, (!holders.is_empty()).then_some(entry), ReplicaSet::default(), ESSENTIAL);
            self.add_win(&spreader, None, ReplicaSet::default(), ESSENTIAL);
            self.add_store(last_copy.node, entry, win_step, ESSENTIAL);
            if let Some(vote) = holders.iter().find_map(|holder| election.vote_of(holder)) {
                self.add_vote(vote.grant, ESSENTIAL);
                if let Some(rival_entry) = self.entry_of(message.from, entry.offset, vote.grant.step) {
                    self.add_append(rival_entry, ESSENTIAL);
                }
            }
        }
    }

    /// Adds what kept an entry from a later candidate or leader, which need not be what caused the election.
    pub fn add_failed_replication(&mut self, entry: EntryId, append_fact: &Fact, election_fact: &Fact) {
        let ends_replication = |fact: &Fact| {
            fact.step > append_fact.step
                && (fact.node == append_fact.node
                    && matches!(fact.change, Change::SteppedDown { .. } | Change::Stopped)
                    || fact.node == election_fact.node && matches!(fact.change, Change::Campaigned { .. }))
        };
        let end_step = self
            .journal
            .first_fact(&ends_replication)
            .map_or(election_fact.step, |fact| fact.step.min(election_fact.step))
            - 1;
        let period = self.period(append_fact.node, append_fact.step..end_step);
        let sim = self.sim_after(end_step);
        // A leader that had not synced the entry could not send it, so the obstacle was its own.
        let finding = if awaits_sync(&sim, append_fact.node, entry.offset)
            && !sim.is_blocked(append_fact.node, election_fact.node)
        {
            period.final_outage(append_fact.node)
        } else {
            period.main_obstacle(election_fact.node, self.awaited_replication())
        };
        let is_new = |new_obstacle| {
            !self
                .links
                .iter()
                .any(|link| matches!(link.event, Event::Unheard { obstacle, .. } if obstacle == new_obstacle))
        };
        let finding = finding.filter(|finding| !finding.obstacle.is_delay() && is_new(finding.obstacle));
        self.add_obstacles(&period, finding.into_iter().collect());
    }

    /// Explains why an entry was lost, usually because a leader without it was elected. `removal` is `None` if a node
    /// still holds the entry, although it conflicts with the committed log.
    pub fn explain_loss(&mut self, entry: EntryId, removal: Option<&Fact>) {
        self.entry = Some(entry);
        let step = removal.map_or(self.session.position(), |fact| fact.step);
        let (append_fact, sim) = (self.add_append(entry, ESSENTIAL), self.sim_after(step));
        let committed_log = sim.committed_log();
        // Compare with the entry committed at the same offset, or with the last one if the committed log is shorter.
        let offset = entry.offset.min(committed_log.end_offset().saturating_sub(1));
        let committed_entry = committed_log.get(offset).map(|stored| EntryId::new(offset, stored));
        // A leader's message removed the entry, or will remove it. Otherwise a crash or a disk fault did.
        let is_truncated = removal.is_none_or(|fact| fact.message.is_some());
        if is_truncated {
            self.add_leader_without_entry(entry, append_fact, step);
        }
        if let Some(message) = removal.and_then(|fact| fact.message) {
            self.add_overwriting_leader(entry, message);
        }
        if let Some((committed_entry, fact)) = committed_entry.zip(self.first_commit(offset)) {
            if committed_entry == entry {
                self.add_commit(fact, entry, None, ESSENTIAL);
            } else if is_truncated && (offset == entry.offset || committed_entry.term > entry.term) {
                // A reader must see that a retry of the same write has succeeded.
                let is_retry = entry.is_write() && committed_entry.payload == entry.payload;
                self.add_commit(fact, committed_entry, Some(entry), if is_retry { ESSENTIAL } else { CONTEXT });
            }
        }
        removal.into_iter().for_each(|fact| self.add_loss(fact, entry, ESSENTIAL));
    }

    /// Explains the result of a read by the last write to its key that the node had applied. For a stale read,
    /// `missed_entry` is the committed entry that the result should have reflected.
    pub fn explain_read(&mut self, fact: &Fact, missed_entry: Option<EntryId>) {
        let Change::Read { key, value, applied_count: applied } = fact.change else { return };
        let sim = self.sim_after_fact(fact);
        let mut entries =
            (0..applied).rev().map_while(|offset| Some(EntryId::new(offset, entry_on(&sim, fact.node, offset)?)));
        if let Some(entry) = entries.find(|entry| writes_key(entry.payload, key)) {
            self.add_append(entry, DETAIL);
            let weight = if missed_entry.is_some() { DETAIL } else { ESSENTIAL };
            // After a violation, another entry may have been committed at the same index.
            let is_about_entry =
                |commit_fact: &&Fact| self.entry_of(commit_fact.node, entry.offset, commit_fact.step) == Some(entry);
            let commit = self.first_commit(entry.offset).filter(is_about_entry);
            let learns_commit = |commit_fact: &Fact| {
                commit_fact.node == fact.node
                    && matches!(commit_fact.change, Change::Committed { start, end, is_leader: false }
                        if (start..end).contains(&entry.offset))
            };
            let follower_commit = self.journal.last_fact(fact.step, &learns_commit).filter(is_about_entry);
            for fact in commit.into_iter().chain(follower_commit) {
                self.add_commit(fact, entry, None, weight);
            }
        }
        // Mention how reads are served. Local reads are marked as the cause of a stale result; leases are not.
        if self.session.base().has_local_reads() {
            self.add_premise(Premise::LocalReads, missed_entry.is_some());
        } else if self.has_used_lease(fact) && self.session.base().protocol.changes().is_empty() {
            self.add_premise(Premise::LeaseReads, false);
        }
        self.add_fact(fact, Event::Read { key, value, applied, misses: missed_entry }, ESSENTIAL);
    }

    /// Whether a leader has answered a read under its lease. If that has ended, it asks a majority after all.
    fn has_used_lease(&self, read_fact: &Fact) -> bool {
        self.session.milestones_at(read_fact.step).iter().any(|milestone| {
            matches!(milestone, Milestone::ReadAnswered { request, basis: ReadBasis::Lease, .. }
                if request.node == read_fact.node)
        })
    }
}
