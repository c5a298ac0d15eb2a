//! English.
//!
//! Sentences that both protocols need are written once, with the words of the run's protocol ([`Words`]). For
//! everything else, each protocol has a section of its own. Some sentences are written with a small first letter; the
//! function that joins them makes it a capital.

mod answers;
mod classic;
mod commands;
mod details;
mod events;
mod kraft;
mod labels;
mod marks;
mod page;

use super::{Art, Language, Part, Sentence, Thing, Words};
use crate::raft::{AnyKind, AnyNote, Either, Family, MessageSummary, ReplicaId, ReplicaSet, Verdict};
use crate::says;
use crate::sim::client_number;
use std::borrow::Cow;

#[derive(Debug)]
pub struct English;

impl Language for English {
    fn words(&self, family: Family) -> &'static Words {
        match family {
            Family::KRaft => &kraft::WORDS,
            Family::Classic => &classic::WORDS,
        }
    }

    fn message(&self, summary: &MessageSummary<AnyKind>) -> String {
        let MessageSummary { kind, epoch, verdict, entries } = *summary;
        match kind {
            Either::KRaft(kind) => kraft::message(&MessageSummary { kind, epoch, verdict, entries }),
            Either::Classic(kind) => classic::message(&MessageSummary { kind, epoch, verdict, entries }),
        }
    }

    fn rule_of(&self, note: &AnyNote) -> &'static str {
        match note {
            Either::KRaft(note) => kraft::rule(note),
            Either::Classic(note) => classic::rule(note),
        }
    }
}

/// The words on a message that flies over the stage; empty if its shape says enough.
const fn message_short(summary: &MessageSummary<AnyKind>) -> &'static str {
    let MessageSummary { kind, epoch, verdict, entries } = *summary;
    match kind {
        Either::KRaft(kind) => kraft::short(&MessageSummary { kind, epoch, verdict, entries }),
        Either::Classic(kind) => classic::short(&MessageSummary { kind, epoch, verdict, entries }),
    }
}

/// The words on an answer to a client. A client's request shows what it writes instead.
const fn client_short(verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::Asks => "",
        Verdict::Granted => "done",
        Verdict::Refused | Verdict::Plain => "I don’t lead",
    }
}

/// The name of a client's request, or of the answer to one.
const fn client_message(verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::Asks => "request",
        Verdict::Granted => "committed",
        Verdict::Refused | Verdict::Plain => "not taken",
    }
}

/// The sentence for a note.
fn note(id: ReplicaId, note: &AnyNote) -> Sentence {
    match note {
        Either::KRaft(note) => kraft::note(id, note),
        Either::Classic(note) => classic::note(id, note),
    }
    .capital()
}

/// A node votes for another whose log is behind its own. Only a switched-off rule makes that possible.
fn voted_for_older(me: Sentence, to: ReplicaId, theirs: Sentence, ours: Sentence) -> Sentence {
    says!(
        "{} says yes to {}, though {}’s {} ({}) is behind its own ({}): the rule against it is switched off.",
        me,
        node(to),
        node(to),
        LOG,
        theirs,
        ours
    )
}

/// A node votes for a second candidate in the same epoch. Only a switched-off rule makes that possible.
fn voted_again(me: Sentence, to: ReplicaId, before: ReplicaId, epoch: Sentence) -> Sentence {
    says!(
        "{} votes for {}, though it has voted for {} in {}: the rule against it is switched off.",
        me,
        node(to),
        node(before),
        epoch
    )
}

// Technical words that can be explained, in the forms that sentences use.
const CANDIDATE: Part = art(Art::Candidate, "candidate");
const COMMITTED: Part = art(Art::Committed, "committed");
const FOLLOWER: Part = art(Art::Follower, "follower");
const HIGH_WATERMARK: Part = art(Art::HighWatermark, "high watermark");
const LEADER: Part = art(Art::Leader, "leader");
const LOG: Part = art(Art::Log, "log");
const MAJORITY: Part = art(Art::Majority, "majority");
const PATIENCE: Part = art(Art::Patience, "election timeout");
const VOTE: Part = art(Art::Vote, "vote");
const VOTES: Part = art(Art::Vote, "votes");

const fn art(art: Art, words: &'static str) -> Part {
    Part::Thing(Thing::Art(art), Cow::Borrowed(words))
}

/// `node 3`.
fn node(id: ReplicaId) -> Sentence {
    nodes(ReplicaSet::only(id))
}

/// `node 3`, `nodes 1, 2`, or `nobody`.
fn nodes(set: ReplicaSet) -> Sentence {
    let numbers: Vec<String> = set.iter().map(|id| id.to_string()).collect();
    match numbers.len() {
        0 => "nobody".into(),
        1 => Part::Thing(Thing::Nodes(set), format!("node {}", numbers[0]).into()).into(),
        _ => Part::Thing(Thing::Nodes(set), format!("nodes {}", numbers.join(", ")).into()).into(),
    }
}

/// `client 2`. `client` counts from 0.
fn client(client: u8) -> Sentence {
    Part::Thing(Thing::Client(client), format!("client {}", client + 1).into()).into()
}

/// The name of a node or a client: `node 3`, `client 1`.
fn who(id: ReplicaId) -> Sentence {
    client_number(id).map_or_else(|| node(id), client)
}

/// The short name of a node or a client: `3`, `c1`.
fn mark(id: ReplicaId) -> Sentence {
    match client_number(id) {
        Some(client) => Part::Thing(Thing::Client(client), format!("c{}", client + 1).into()).into(),
        None => Part::Thing(Thing::Nodes(ReplicaSet::only(id)), id.to_string().into()).into(),
    }
}

/// `epoch 5` or `term 5`.
fn epoch(words: &Words, epoch: u32) -> Sentence {
    Part::Thing(Thing::Term(epoch), format!("{} {epoch}", words.epoch).into()).into()
}

/// `record 4` or `entry 5`.
fn entry(words: &Words, offset: u64) -> Sentence {
    Part::Thing(Thing::Entry(offset), format!("{} {}", words.entry, words.number(offset)).into()).into()
}

/// `offset 4` or `index 5`.
fn place(words: &Words, offset: u64) -> Sentence {
    Part::Thing(Thing::Entry(offset), format!("{} {}", words.place, words.number(offset)).into()).into()
}

/// A number of entries: `1 record`, `4 records`.
fn count(words: &Words, count: u64) -> String {
    format!("{count} {}", if count == 1 { words.entry } else { words.entries })
}

/// Joins sentences with spaces between them. The reference is the first one that is not empty.
fn joined(sentences: impl IntoIterator<Item = Sentence>) -> Sentence {
    let all = sentences.into_iter().filter(|sentence| !sentence.is_empty());
    all.reduce(|before, next| says!("{} {}", before, next)).unwrap_or_default()
}
