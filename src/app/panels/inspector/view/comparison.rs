//! The inspector's table for a message. Each row sets an argument of the message beside the value that its receiver has
//! before it arrives: for example, a candidate's last log entry beside the voter's own.

use crate::label;
use crate::order::Order;
use crate::raft::checks::RuleName;
use crate::raft::{
    AnyKind, Entry, MessageSummary, Payload, Records, Replica, ReplicaId, RoleKind, Rpc, Status, Value, Verdict,
};
use crate::report::values::format_value;
use crate::report::wording::{self, language};
use crate::session::Session;
use crate::sim::{FlightName, NetworkMessage, Sim};

/// What a row compares. The rows are sorted in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Topic {
    Term,
    /// The candidate, and the receiver's vote in the candidate's term.
    Vote,
    /// The ends of both logs.
    LastEntry,
    /// The fetch offset, and the end of the receiver's log.
    FetchOffset,
    /// The entry that the sender expects the receiver to have, as given by `prevLogIndex`, and the one that it has.
    Consistency,
    Entries,
    /// The position at which the logs diverge.
    Conflict,
    Commit,
    /// A vote, and those that the receiver has counted.
    Tally,
    /// A follower's result, and what the leader knows of that follower.
    Progress,
    Leader,
    /// An argument that the receiver has no value for.
    Other,
}

impl Topic {
    /// Whether to highlight this row when `rule` decides the event. The commit rules read no argument of the message,
    /// so they highlight the follower's progress, which made the leader try to commit.
    pub fn explains(self, rule: RuleName) -> bool {
        self.rules().contains(&rule)
            || match rule {
                RuleName::MajorityMatch | RuleName::OwnTerm => self == Self::Progress,
                RuleName::MajorityOffset | RuleName::OwnEpoch => self == Self::FetchOffset,
                _ => false,
            }
    }

    /// The rules that read these values.
    pub const fn rules(self) -> &'static [RuleName] {
        match self {
            Self::Term => &[
                RuleName::CurrentTerm,
                RuleName::LeaderTerm,
                RuleName::CurrentElection,
                RuleName::CurrentEpoch,
                RuleName::HigherTerm,
                RuleName::HigherEpoch,
            ],
            Self::Vote => &[RuleName::OneVote, RuleName::GrantVote, RuleName::RepeatVote],
            Self::LastEntry => &[RuleName::UpToDate],
            Self::Consistency => &[RuleName::Consistency],
            Self::FetchOffset => &[RuleName::ServeFetch, RuleName::LongPoll],
            Self::Entries => &[RuleName::TermOrder, RuleName::Append],
            Self::Conflict => &[RuleName::KeepCommitted, RuleName::Conflict, RuleName::Truncate],
            Self::Commit => &[RuleName::FollowerCommit, RuleName::FollowerWatermark],
            Self::Tally => &[RuleName::MajorityVotes, RuleName::MajorityPreVotes],
            Self::Progress => &[RuleName::MatchIndex, RuleName::NextIndex, RuleName::NoProgress],
            Self::Leader => &[RuleName::FollowLeader],
            Self::Other => &[],
        }
    }
}

/// One row of the table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Comparison {
    pub topic: Topic,
    pub name: String,
    pub message_value: String,
    pub receiver_value: String,
    /// The result of the receiver's check, if it makes one.
    pub passed: Option<bool>,
    /// Whether these values decide what the receiver does.
    pub is_deciding: bool,
}

/// Arguments that are part of another row, or that only the inspector's *More* section lists.
const OMITTED_ARGUMENTS: [&str; 15] = [
    "lastLogTerm",
    "lastOffsetEpoch",
    "prevLogTerm",
    "lastFetchedEpoch",
    "lastIncludedTerm",
    "replicaId",
    "preVote",
    "success",
    "hint: term",
    "hint: index",
    "round",
    "data[]",
    "maxWaitMs",
    "correlation id",
    "ackWhenCommitted",
];

/// A message between replicas, and the cluster just before its delivery.
struct Arrival<'a> {
    session: &'a Session,
    sim: &'a Sim,
    from: ReplicaId,
    to: ReplicaId,
    summary: MessageSummary<AnyKind>,
    fields: Vec<(&'static str, Value)>,
}

fn row(topic: Topic, name: impl Into<String>, message_value: String, receiver_value: Option<String>) -> Comparison {
    Comparison {
        topic,
        name: name.into(),
        message_value,
        receiver_value: receiver_value.unwrap_or_default(),
        passed: None,
        is_deciding: false,
    }
}

/// Kafka sends -1 for an unknown value.
fn as_number(value: &Value) -> Option<u64> {
    match *value {
        Value::Number(number) => Some(number),
        Value::Signed(number) => number.try_into().ok(),
        _ => None,
    }
}

impl Arrival<'_> {
    fn receiver_status(&self) -> Option<Status> {
        self.sim.replica(self.to).map(Replica::status)
    }

    /// The index or offset of the last entry before `end_offset`, such as "index 3". `None` if that is 0.
    fn position_text(&self, end_offset: u64) -> Option<String> {
        let terminology = wording::words(self.session);
        Some(format!("{}\u{a0}{}", terminology.place, terminology.number(end_offset.checked_sub(1)?)))
    }

    /// Names the entry before `end_offset` by its term and its index or offset.
    fn entry_text(&self, term: u64, end_offset: u64) -> String {
        // A KRaft log has its leader's epoch before the first record of that epoch is written.
        let position_text =
            self.position_text(end_offset).or_else(|| (term > 0).then(|| label!("inspector-empty-log")));
        let term_text = format!("{}\u{a0}{term}", wording::words(self.session).epoch);
        position_text.map_or_else(
            || label!("value-none"),
            |position_text| label!("inspector-entry", term = term_text, position = position_text),
        )
    }

    /// Names the entry that the message refers to, taking its term from an argument such as `prevLogTerm`.
    fn message_entry_text(&self, end_offset: u64) -> String {
        let is_term = |name: &str| name.ends_with("Term") || name.starts_with("last") && name.ends_with("Epoch");
        let term = self.fields.iter().find(|(name, _)| is_term(name)).and_then(|(_, value)| as_number(value));
        self.entry_text(term.unwrap_or(0), end_offset)
    }

    fn receiver_entry_text(&self, end_offset: u64) -> Option<String> {
        let log = self.sim.log(self.to)?;
        Some(match end_offset.checked_sub(1).and_then(|offset| log.get(offset)) {
            Some(entry) => self.entry_text(entry.epoch.into(), end_offset),
            None if end_offset == log.start().end_offset => self.entry_text(log.start().epoch.into(), end_offset),
            None if end_offset < log.start().end_offset => label!("table-compacted"),
            None => label!("inspector-no-entry", position = self.position_text(end_offset)?),
        })
    }

    fn vote_row(&self) -> Comparison {
        let node_name = |id| wording::short_node_name(self.session, id);
        let receiver_value = self.receiver_status().map(|status| match status.voted {
            None => label!("inspector-no-vote"),
            Some(_) if status.epoch < self.summary.epoch => {
                let term = wording::phrases(self.session).term(self.summary.epoch);
                label!("inspector-no-vote-in", term = wording::plain(self.session, &term))
            }
            Some(id) if id == self.to => label!("node-voted-for-self"),
            Some(id) => label!("node-voted-for", node = node_name(id)),
        });
        row(
            Topic::Vote,
            label!("inspector-vote"),
            label!("inspector-vote-for", node = node_name(self.from)),
            receiver_value,
        )
    }

    /// How many votes the receiver has and needs, or its role if it is no longer collecting votes.
    fn tally_text(&self) -> Option<String> {
        let (role, tally) = (self.receiver_status()?.role, self.sim.votes(self.to)?);
        let granted = tally.granted.intersection(tally.voters.all());
        Some(if matches!(role, RoleKind::Candidate | RoleKind::Prospective) {
            label!("inspector-tally", votes = granted.len(), need = tally.voters.needed_with(granted))
        } else {
            wording::phrases(self.session).node_state(Some(role), None).to_owned()
        })
    }

    fn entries_row(&self, records: Option<&Records>) -> Comparison {
        let terminology = wording::words(self.session);
        let is_initial =
            |entry: &Entry| records.is_some_and(|records| self.session.has_invented_value(records.base(), entry.epoch));
        let message_value = match records.map_or(&[][..], Records::entries) {
            [] => label!("value-none"),
            [entry] if matches!(entry.payload, Payload::Set { .. } | Payload::NoOp) && !is_initial(entry) => {
                language().short_payload(entry.payload)
            }
            entries => label!(
                "arrow-entries",
                count = entries.len(),
                entry_word = terminology.entry,
                entries_word = terminology.entries
            ),
        };
        let receiver_value = self.receiver_status().map(|status| {
            self.position_text(status.end_offset).map_or_else(
                || label!("inspector-empty-log"),
                |position_text| label!("inspector-log-end", position = position_text),
            )
        });
        row(Topic::Entries, terminology.entries, message_value, receiver_value)
    }

    /// The first carried entry whose term differs from that of the receiver's entry at its position.
    fn conflict_row(&self, records: &Records) -> Option<Comparison> {
        let (log, term_word) = (self.sim.log(self.to)?, wording::words(self.session).epoch);
        (records.base()..).zip(records.entries()).find_map(|(offset, sent_entry)| {
            let receiver_entry = log.get(offset).filter(|receiver_entry| receiver_entry.epoch != sent_entry.epoch)?;
            let [message_value, receiver_value] =
                [sent_entry.epoch, receiver_entry.epoch].map(|term| format!("{term_word}\u{a0}{term}"));
            let name = label!("inspector-at", position = self.position_text(offset + 1)?);
            Some(row(Topic::Conflict, name, message_value, Some(receiver_value)))
        })
    }

    /// The second row of an argument that the receiver compares with two of its values.
    fn extra_row(&self, name: &str, argument: &Value) -> Option<Comparison> {
        match (name, argument) {
            (_, Value::Records(records)) => self.conflict_row(records.as_ref()?),
            ("fetchOffset", _) => {
                let receiver_value =
                    self.receiver_status().map(|status| label!("inspector-end-offset", offset = status.end_offset));
                Some(row(
                    Topic::FetchOffset,
                    label!("inspector-fetch-offset"),
                    as_number(argument)?.to_string(),
                    receiver_value,
                ))
            }
            _ => None,
        }
    }

    /// The row for the argument `name`; `None` if it gets no row of its own.
    fn main_row(&self, name: &'static str, argument: &Value) -> Option<Comparison> {
        let (terminology, status) = (wording::words(self.session), self.receiver_status());
        // `end_offset` is used only for arguments that are log positions. A Raft index equals the offset after its
        // entry.
        let (argument_text, end_offset) =
            (format_value(self.session, argument.clone()), as_number(argument).unwrap_or(0));
        let sender_progress =
            || self.sim.replica(self.to)?.peers()?.into_iter().find(|sender_progress| sender_progress.id == self.from);
        let consistency_row = |label_id| {
            let name = label!(label_id, entry_word = terminology.entry);
            row(Topic::Consistency, name, self.message_entry_text(end_offset), self.receiver_entry_text(end_offset))
        };
        Some(match (name, argument) {
            ("term" | "replicaEpoch" | "leaderEpoch" | "currentLeaderEpoch", _) => {
                row(Topic::Term, terminology.epoch, argument_text, status.map(|status| status.epoch.to_string()))
            }
            ("lastLogIndex" | "lastOffset", _) => {
                let receiver_value =
                    self.sim.log(self.to).map(|log| self.entry_text(log.last_epoch().into(), log.end_offset()));
                let name = label!("inspector-last-entry", entry_word = terminology.entry);
                row(Topic::LastEntry, name, self.message_entry_text(end_offset), receiver_value)
            }
            ("prevLogIndex" | "fetchOffset", _) => consistency_row("inspector-previous-entry"),
            ("lastIncludedIndex", _) if self.summary.verdict == Verdict::Request => {
                consistency_row("inspector-snapshot-entry")
            }
            ("divergingEpoch", Value::EpochEnd(leader_end)) => {
                let receiver_value =
                    self.sim.log(self.to).map(|log| Value::EpochEnd(log.end_offset_for_epoch(leader_end.epoch)));
                row(
                    Topic::Conflict,
                    label!("inspector-diverging-epoch"),
                    argument_text,
                    receiver_value.map(|epoch_end| format_value(self.session, epoch_end)),
                )
            }
            (_, Value::Records(records)) => self.entries_row(records.as_ref()),
            ("leaderCommit" | "highWatermark", _) => {
                let is_kraft = terminology.pulls;
                let name = if is_kraft { label!("inspector-high-watermark") } else { label!("inspector-commit") };
                row(
                    Topic::Commit,
                    name,
                    language().offset(as_number(argument)),
                    status.map(|status| language().offset(status.committed)),
                )
            }
            ("voteGranted", &Value::Bool(is_granted)) => {
                let message_value = if is_granted { label!("inspector-granted") } else { label!("arrow-rejected") };
                row(Topic::Tally, label!("inspector-vote"), message_value, self.tally_text())
            }
            // The simulator adds these two fields to the paper's AppendEntries response: how far the logs match after a
            // success, and which `prevLogIndex` was rejected after a failure.
            ("matches up to", _) => row(
                Topic::Progress,
                "matchIndex",
                argument_text,
                sender_progress().map(|sender_progress| language().offset(sender_progress.matched)),
            ),
            ("of prevLogIndex", _) => {
                let receiver_value = sender_progress()
                    .and_then(|sender_progress| sender_progress.next)
                    .map(|next| format!("nextIndex {}", terminology.number(next)));
                row(Topic::Progress, label!("inspector-no-match"), self.position_text(end_offset)?, receiver_value)
            }
            ("leaderId", _) => row(
                Topic::Leader,
                label!("inspector-leader"),
                argument_text,
                status.map(|status| format_value(self.session, Value::Node(status.leader))),
            ),
            ("errorCode", Value::Word("NONE")) => return None,
            _ if OMITTED_ARGUMENTS.contains(&name) => return None,
            _ => row(Topic::Other, language().protocol_field(name), argument_text, None),
        })
    }
}

/// The rows for a message and its receiver in `sim`, without the results of any checks.
pub fn comparisons(
    session: &Session,
    sim: &Sim,
    (from, to, ..): FlightName,
    message: &NetworkMessage,
) -> Vec<Comparison> {
    let NetworkMessage::Peer(message) = message else {
        return Vec::new();
    };
    let mut arrival = Arrival { session, sim, from, to, summary: message.summary(), fields: Vec::new() };
    message.fields(from, &mut |name, value| arrival.fields.push((name, value)));
    let mut rows: Vec<_> = arrival.fields.iter().filter_map(|(name, value)| arrival.main_row(name, value)).collect();
    rows.extend(arrival.fields.iter().filter_map(|(name, value)| arrival.extra_row(name, value)));
    if arrival.summary.verdict == Verdict::Request
        && matches!(arrival.summary.kind.rpc(), Some(Rpc::RequestVote | Rpc::Vote))
    {
        rows.push(arrival.vote_row());
    }
    rows.order_by_key(|row| row.topic as u8);
    rows
}
