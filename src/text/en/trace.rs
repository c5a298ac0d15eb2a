//! English: what is said of a real cluster's trace.

use super::{English, nodes, who};
use crate::raft::{ReplicaId, ReplicaSet, RoleKind};
use crate::says;
use crate::text::{Sentence, Traces, log_event};
use crate::trace::{Event, Fault, Kind, Message, Trace, What, Wrong};

/// A message leaves a node.
fn sent(me: Sentence, message: &Message) -> Sentence {
    let to = who(message.to);
    match (message.kind, message.is_answer, message.ok) {
        (Kind::Vote, false, _) => says!("{} asks {} for its vote.", me, to),
        (Kind::PreVote, false, _) => says!("{} asks {} whether it would vote for it.", me, to),
        (Kind::Vote, true, Some(true)) => says!("{} votes for {}.", me, to),
        (Kind::Vote | Kind::PreVote, true, Some(false)) => says!("{} refuses its vote to {}.", me, to),
        (Kind::Append, false, _) if message.entries.unwrap_or(0) > 0 => says!("{} sends entries to {}.", me, to),
        (Kind::Append | Kind::Heartbeat, false, _) => says!("{} tells {} that it leads.", me, to),
        (Kind::Append, true, Some(true)) => says!("{} tells {} that it has the entries.", me, to),
        (Kind::Append, true, Some(false)) => says!("{} refuses the entries of {}.", me, to),
        (Kind::Snapshot, false, _) => says!("{} sends a snapshot to {}.", me, to),
        _ => says!("{} answers {}.", me, to),
    }
}

impl Traces for English {
    fn wrong(&self, fault: &Fault) -> Sentence {
        let me = who(fault.node);
        let sentence = match fault.wrong {
            Wrong::VotedTwice { term, first, second } => {
                says!("{} votes for {} in term {}, and has voted for {} already.", me, who(second), term, who(first))
            }
            Wrong::VotedForOlderLog { to } => says!("{} votes for {}, whose log is behind its own.", me, who(to)),
            Wrong::KeptVote { term, to } => says!(
                "{} refuses its vote to {} in term {}, has given it to nobody, and the log is good enough.",
                me,
                who(to),
                term
            ),
            Wrong::LedWithoutMajority { term, have, need } => {
                says!("{} leads term {} with {} of the {} votes that it needs.", me, term, have, need)
            }
            Wrong::SecondLeader { term, first } => {
                says!("{} leads term {}, which {} leads already.", me, term, who(first))
            }
            Wrong::TermFell { from, to } => says!("{} goes back from term {} to term {}.", me, from, to),
            Wrong::IgnoredTerm { told, term } => {
                says!("{} has heard of term {} and stays in term {}.", me, told, term)
            }
            Wrong::ObeyedOldLeader { old, term } => {
                says!("{} is in term {} and takes entries from the leader of term {}.", me, term, old)
            }
            Wrong::TookWithoutMatch { index } => {
                says!("{} takes entries after entry {}, which its log does not have.", me, index)
            }
            Wrong::CutLog { from, to } => {
                says!("{} cuts its log from {} to {} entries, and nothing has contradicted them.", me, from, to)
            }
            Wrong::CommittedTooFar { index, agrees } => says!(
                "{} calls entry {} committed; it knows only up to entry {} that it has the same as the leader.",
                me,
                index,
                agrees
            ),
            Wrong::CommittedOldTerm { index } => says!(
                "{} leads and calls entry {} committed, which is from an older term, before one of its own is.",
                me,
                index
            ),
            Wrong::CommittedWithoutMajority { index, have, need } => {
                says!("{} calls entry {} committed, but it is on {} of the {} nodes required.", me, index, have, need)
            }
            Wrong::CommittedOther { index } => {
                says!("{} calls entry {} committed, and another entry was committed there before.", me, index)
            }
            Wrong::ForgotTerm { from, to } => {
                says!("{} was in term {} before it started again, and is in term {} now.", me, from, to)
            }
            Wrong::ForgotVote { term } => {
                says!("{} has started again and does not know for whom it voted in term {}.", me, term)
            }
            Wrong::ForgotLog { from, to } => {
                says!("{} had acknowledged entries up to index {}, but its log now ends at index {}.", me, from, to)
            }
            Wrong::AppliedOutOfOrder { index, next } => {
                says!("{} applies entry {}; the next one is {}.", me, index, next)
            }
            Wrong::AppliedTooEarly { index, commit } => {
                says!("{} applies entry {}, and only {} entries are committed.", me, index, commit)
            }
        };
        sentence.capital()
    }

    fn happened(&self, event: &Event) -> Sentence {
        let me = who(event.node);
        let sentence = match &event.what {
            What::Start => says!("{} starts.", me),
            What::Stop => says!("{} stops.", me),
            What::Apply(index) => says!("{} applies entry {}.", me, *index),
            What::Send(message) => sent(me, message),
            What::Receive(message) => says!("{} hears from {}.", me, who(message.from)),
            What::Note(_) => log_event::describe(self, "term", event).unwrap_or_default(),
            What::State => match (event.now.role, event.now.term) {
                (Some(RoleKind::Leader), Some(term)) => says!("{} leads term {}.", me, term),
                (Some(RoleKind::Candidate), Some(term)) => says!("{} stands for leader in term {}.", me, term),
                (Some(RoleKind::Prospective), _) => says!("{} asks whether it could win.", me),
                (_, Some(term)) => says!("{} is in term {}.", me, term),
                (_, None) => says!("{} reports its state.", me),
            },
        };
        sentence.capital()
    }

    fn new_voters(&self, leader: ReplicaId, voters: ReplicaSet) -> Sentence {
        says!("{} counts other voters now: {}.", who(leader), nodes(voters)).capital()
    }

    fn on_message(&self, message: &Message) -> &'static str {
        match (message.kind, message.is_answer, message.ok) {
            (Kind::Vote, false, _) => "vote?",
            (Kind::PreVote, false, _) => "would you?",
            (Kind::Vote | Kind::PreVote, true, Some(true)) => "yes",
            (_, true, Some(false)) => "no",
            (Kind::Snapshot, false, _) => "snapshot",
            _ => "",
        }
    }

    fn understood(&self, trace: &Trace) -> String {
        let (events, nodes, unread) = (trace.events.len(), trace.names.len(), trace.unread.0);
        let mut says = format!("Events: {events}. Nodes: {nodes}.");
        match unread {
            0 => {}
            1 => says += " One other line was left out.",
            _ => says += &format!(" {unread} other lines were left out."),
        }
        if trace.moved > 0 {
            says += &format!(" By the clocks {} messages arrived before they were sent; they were moved.", trace.moved);
        }
        says
    }

    fn line(&self, number: u32) -> String {
        format!("Line {number}")
    }

    fn rule_broken(&self, wrong: Wrong) -> &'static str {
        match wrong {
            Wrong::VotedTwice { .. } => "Raft §5.2: one vote a term",
            Wrong::VotedForOlderLog { .. } => "Raft §5.4.1: no vote for a log that is behind",
            Wrong::KeptVote { .. } => "Raft figure 2: a new term has a new vote",
            Wrong::LedWithoutMajority { .. } => "Raft §5.2: a majority of votes of the same term",
            Wrong::SecondLeader { .. } => "Raft §5.2: at most one leader a term",
            Wrong::TermFell { .. } => "Raft §5.1: terms never fall",
            Wrong::IgnoredTerm { .. } => "Raft §5.1: whoever hears of a higher term goes there",
            Wrong::ObeyedOldLeader { .. } => "Raft §5.1: entries of an old leader are refused",
            Wrong::TookWithoutMatch { .. } => "Raft §5.3: the entry before new ones must match",
            Wrong::CutLog { .. } => "Raft figure 2: only a contradiction cuts a log",
            Wrong::CommittedTooFar { .. } => {
                "Raft figure 2: a follower commits no further than its log is known to agree"
            }
            Wrong::CommittedOldTerm { .. } => "Raft §5.4.2: only entries of the own term are committed by counting",
            Wrong::CommittedWithoutMajority { .. } => "Raft §5.3: an entry is committed once a majority has it",
            Wrong::CommittedOther { .. } => "Raft §5.4: what is committed stays",
            Wrong::ForgotTerm { .. } | Wrong::ForgotVote { .. } | Wrong::ForgotLog { .. } => {
                "Raft figure 2: term, vote and log are on disk before a node answers"
            }
            Wrong::AppliedOutOfOrder { .. } => "Raft §5.3: entries are applied in the order of the log",
            Wrong::AppliedTooEarly { .. } => "Raft §5.3: only committed entries are applied",
        }
    }
}
