//! Reads without a log entry, and what clients wait for (§8; dissertation §6.4).
//!
//! A leader may have been deposed without knowing it. So it remembers its commitIndex when it is asked, sends a heartbeat,
//! and answers once a majority has answered that: then nobody else had committed anything before the read was asked. Such a
//! heartbeat has a number, its *round*, which the answers repeat. With leases it answers at once as long as nobody else can
//! have been elected by now.

use super::message::ClassicMessage;
use super::note::Note;
use super::replica::{ClassicReplica, Cx, HEARTBEAT};
use super::rule::Rule;
use super::rulebook;
use super::settings::{ClassicSettings, Reads};
use super::waiting::{Read, Reader, WaitCondition, Waiting};
use crate::executor::MICROS_PER_MILLI;
use crate::raft::checks::{applied, check, check_quorum};
use crate::raft::ids::{ReplicaId, ReplicaSet};
use crate::raft::listener::Applied;
use crate::raft::log::Payload;
use crate::raft::request::{Answer, Ask};

fn lease_us(settings: &ClassicSettings) -> u64 {
    u64::from(settings.election_min_ms) * 100 / (100 + u64::from(settings.lease_drift_percent)) * MICROS_PER_MILLI
}

impl ClassicReplica {
    /// Takes what a client asks. It is answered by its ticket, now or later.
    pub(super) fn take_ask(&mut self, ticket: u32, ask: Ask, cx: &mut Cx<'_>) {
        let payload = match ask {
            Ask::Read { key } if cx.settings.reads != Reads::Log => {
                self.take_read(ticket, key, cx);
                return;
            }
            Ask::Read { key } => Payload::Read { key },
            Ask::Register => Payload::Register,
            Ask::Add { session, number, key, by } => Payload::Add { session, number, key, by },
        };
        if !self.check_leading() {
            self.answer(ticket, Answer::NotLeader { leader: self.leader() }, cx);
            return;
        }
        if let Some(to) = self.blocking_transfer(|_| true) {
            self.answer(ticket, Answer::Transferring { to }, cx);
            return;
        }
        self.waiting.push(Waiting { ticket, until: WaitCondition::Entry { index: self.last_index() + 1 } });
        self.append_commands([payload], cx);
    }

    pub(super) fn answer(&self, ticket: u32, answer: Answer, cx: &mut Cx<'_>) {
        match answer {
            Answer::Done { offset, .. } => applied!(rulebook::RESPOND, ["index" = offset]),
            Answer::Expired => applied!(rulebook::SESSION_EXPIRED),
            Answer::NotLeader { .. } | Answer::Transferring { .. } | Answer::Unknown => {}
        }
        cx.note(Note::Answered { answer });
        cx.answer(ticket, answer);
    }

    fn take_read(&mut self, ticket: u32, key: u16, cx: &mut Cx<'_>) {
        if cx.settings.reads == Reads::Local {
            applied!(rulebook::LOCAL_READ);
            self.answer_read(ticket, key, cx);
        } else if self.is_leader() {
            self.duties.reads.push(Read { reader: Reader::Client { ticket, key }, begun: None });
            self.serve_reads(cx);
            if self.duties.reads.iter().any(|read| read.begun.is_none()) {
                cx.note(Note::ReadWaits);
            }
        } else if let Some(leader) = self.known_leader() {
            applied!(rulebook::ASK_READ_INDEX, ["leaderId" = leader]);
            self.waiting.push(Waiting { ticket, until: WaitCondition::LeaderSays { key } });
            cx.note(Note::AsksForReadIndex { to: leader });
            cx.send(leader, ClassicMessage::ReadIndex { ticket });
        } else {
            self.answer(ticket, Answer::NotLeader { leader: None }, cx);
        }
    }

    fn answer_read(&self, ticket: u32, key: u16, cx: &mut Cx<'_>) {
        let answer = Answer::Done { offset: self.listener.next_offset(), value: self.listener.value(key) };
        self.answer(ticket, answer, cx);
    }

    fn confirming(&self, round: u32) -> ReplicaSet {
        self.leader_state().map_or_else(ReplicaSet::default, |leader| leader.confirming(round))
    }

    fn is_answered(&self, round: u32) -> bool {
        self.committers().is_majority(self.confirming(round))
    }

    /// Whether no other leader can have been elected yet: a majority has responded to a heartbeat so recent that none
    /// of its members grants a vote.
    fn has_lease(&mut self, cx: &Cx<'_>) -> bool {
        let settings = cx.settings;
        if settings.reads != Reads::Lease {
            return false;
        }
        let sent_us = if self.may_hold_lease(settings) { self.latest_answered_us() } else { None };
        let remaining_us = sent_us.map_or(0, |sent_us| (sent_us + lease_us(settings)).saturating_sub(cx.now_us));
        check!(rulebook::LEASE, remaining_us > 0, ["remainingMs" = remaining_us.div_ceil(MICROS_PER_MILLI)])
    }

    fn may_hold_lease(&self, settings: &ClassicSettings) -> bool {
        settings.reads == Reads::Lease && !(self.duties.has_told && self.options.enforces(Rule::LeaseAndTransfer))
    }

    /// When a leader's lease ends, by its own clock.
    pub(crate) fn lease_end_us(&self, settings: &ClassicSettings) -> Option<u64> {
        let &(_, sent_us) = self.duties.sent_us.iter().rfind(|&&(round, _)| self.is_answered(round))?;
        self.may_hold_lease(settings).then(|| sent_us + lease_us(settings))
    }

    /// When the latest round was sent that a majority has answered. Those before it are forgotten.
    fn latest_answered_us(&mut self) -> Option<u64> {
        let place = self.duties.sent_us.iter().rposition(|&(round, _)| self.is_answered(round))?;
        self.duties.sent_us.drain(..place);
        self.duties.sent_us.first().map(|&(_, sent_us)| sent_us)
    }

    /// Answers the reads that can be answered, and begins what the others need.
    pub(super) fn serve_reads(&mut self, cx: &mut Cx<'_>) {
        let Some(leader) = self.leader_state() else { return };
        if self.duties.reads.is_empty()
            || !check!(
                rulebook::READ_AFTER_COMMIT,
                self.commit_index >= leader.first_index,
                ["commitIndex" = self.commit_index, "firstIndexOfTerm" = leader.first_index]
            ) && self.options.enforces(Rule::OwnEntryForReads)
        {
            return;
        }
        let needs_round = self.options.enforces(Rule::RoundForReads);
        let has_lease = needs_round && self.has_lease(cx);
        let mut reads = std::mem::take(&mut self.duties.reads);
        reads.retain_mut(|read| {
            let is_new = read.begun.is_none();
            let (index, round) = *read.begun.get_or_insert((self.commit_index, self.duties.round + 1));
            let is_ready = has_lease && is_new
                || check_quorum(
                    self.options.stated(&rulebook::READ_QUORUM),
                    "confirmedBy",
                    self.confirming(round),
                    self.committers(),
                )
                || !needs_round;
            if !is_ready {
                if is_new {
                    cx.arm(&mut self.timers, HEARTBEAT, 0);
                }
                return true;
            }
            match read.reader {
                Reader::Client { ticket, key } => self.wait_for_applied(ticket, index, key, cx),
                Reader::Server { id, ticket } => {
                    applied!(rulebook::SEND_READ_INDEX, ["follower" = id], ["readIndex" = index]);
                    cx.send(id, ClassicMessage::ReadIndexAnswer { ticket, index: Some(index) });
                }
            }
            false
        });
        self.duties.reads = reads;
    }

    /// Begins a new round with the heartbeat that is about to be sent, if somebody waits for one.
    pub(super) fn begin_round(&mut self, cx: &Cx<'_>) {
        let has_leases = cx.settings.reads == Reads::Lease;
        let is_wanted = |read: &Read| read.begun.is_some_and(|(_, round)| round > self.duties.round);
        if has_leases || self.duties.reads.iter().any(is_wanted) {
            self.duties.round += 1;
            if has_leases {
                self.latest_answered_us();
                self.duties.sent_us.push((self.duties.round, cx.now_us));
            }
        }
    }

    fn wait_for_applied(&mut self, ticket: u32, index: u64, key: u16, cx: &mut Cx<'_>) {
        if self.listener.next_offset() >= index {
            self.answer_read(ticket, key, cx);
        } else {
            self.waiting.push(Waiting { ticket, until: WaitCondition::Applied { index, key } });
            cx.notify();
        }
    }

    /// Another server wants to know what is committed, to answer a read itself.
    pub(super) fn on_read_index(&mut self, from: ReplicaId, ticket: u32, cx: &mut Cx<'_>) {
        if self.check_leading() {
            self.duties.reads.push(Read { reader: Reader::Server { id: from, ticket }, begun: None });
            self.serve_reads(cx);
        } else {
            cx.send(from, ClassicMessage::ReadIndexAnswer { ticket, index: None });
        }
    }

    /// The leader says what was committed when this server asked it, or that it leads no more.
    pub(super) fn on_read_index_answer(&mut self, ticket: u32, index: Option<u64>, cx: &mut Cx<'_>) {
        let asked = |it: &Waiting| it.ticket == ticket && matches!(it.until, WaitCondition::LeaderSays { .. });
        let Some(place) = self.waiting.iter().position(asked) else { return };
        let Waiting { until: WaitCondition::LeaderSays { key }, .. } = self.waiting.remove(place) else { return };
        match index {
            Some(index) => self.wait_for_applied(ticket, index, key, cx),
            None => {
                applied!(rulebook::ABORT_REQUESTS);
                self.answer(ticket, Answer::NotLeader { leader: None }, cx);
            }
        }
    }

    /// An entry was applied: whoever waits for it, or for a read up to there, is answered.
    pub(super) fn answer_applied(&mut self, applied: Applied, cx: &mut Cx<'_>) {
        let now = self.listener.next_offset();
        let waiting = std::mem::take(&mut self.waiting);
        for it in waiting {
            match it.until {
                WaitCondition::Entry { index } if index == now => {
                    let answer = match applied {
                        Applied::Value(value) => Answer::Done { offset: index, value },
                        Applied::Expired => Answer::Expired,
                    };
                    self.answer(it.ticket, answer, cx);
                }
                WaitCondition::Applied { index, key } if index <= now => self.answer_read(it.ticket, key, cx),
                _ => self.waiting.push(it),
            }
        }
    }

    /// The server follows somebody else from now on, or is in another term: it answers whoever waited for the leader.
    pub(super) fn abort_requests(&mut self, cx: &mut Cx<'_>) {
        let reads = std::mem::take(&mut self.duties.reads);
        if !reads.is_empty() || self.waiting.iter().any(|it| !matches!(it.until, WaitCondition::Applied { .. })) {
            applied!(rulebook::ABORT_REQUESTS);
        }
        for read in reads {
            match read.reader {
                Reader::Client { ticket, .. } => self.answer(ticket, Answer::NotLeader { leader: self.leader() }, cx),
                Reader::Server { id, ticket } => {
                    cx.send(id, ClassicMessage::ReadIndexAnswer { ticket, index: None });
                }
            }
        }
        let waiting = std::mem::take(&mut self.waiting);
        for it in waiting {
            match it.until {
                WaitCondition::Entry { .. } => self.answer(it.ticket, Answer::Unknown, cx),
                WaitCondition::LeaderSays { .. } => {
                    self.answer(it.ticket, Answer::NotLeader { leader: self.leader() }, cx)
                }
                WaitCondition::Applied { .. } => self.waiting.push(it),
            }
        }
    }
}
