//! Simplified Chinese.
//!
//! The field's own words keep their English beside them where they are explained: 任期（term）. Chinese has neither plurals
//! nor capitals, so there are fewer cases than in English. A space stands between Chinese and Latin letters or numbers.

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
pub struct Chinese;

impl Language for Chinese {
    fn code(&self) -> &'static str {
        "zh"
    }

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
        Verdict::Granted => "完成",
        Verdict::Refused | Verdict::Plain => "我不是领导者",
    }
}

/// The name of a client's request, or of the answer to one.
const fn client_message(verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::Asks => "请求",
        Verdict::Granted => "已提交",
        Verdict::Refused | Verdict::Plain => "未接受",
    }
}

/// The sentence for a note.
fn note(id: ReplicaId, note: &AnyNote) -> Sentence {
    match note {
        Either::KRaft(note) => kraft::note(id, note),
        Either::Classic(note) => classic::note(id, note),
    }
}

/// A node votes for another whose log is behind its own. Only a switched-off rule makes that possible.
fn voted_for_older(me: Sentence, to: ReplicaId, theirs: Sentence, ours: Sentence) -> Sentence {
    says!(
        "{} 同意了{}，尽管对方的{}（{}）落后于自己的（{}）：禁止这样做的规则已关闭。",
        me,
        node(to),
        LOG,
        theirs,
        ours
    )
}

/// A node votes for a second candidate in the same epoch. Only a switched-off rule makes that possible.
fn voted_again(me: Sentence, to: ReplicaId, before: ReplicaId, epoch: Sentence) -> Sentence {
    says!("{} 投票给{}，尽管它在{} 已经投给了{}：禁止这样做的规则已关闭。", me, node(to), epoch, node(before))
}

// Technical words that can be explained, in the forms that sentences use.
const CANDIDATE: Part = art(Art::Candidate, "候选人");
const COMMITTED: Part = art(Art::Committed, "已提交");
const FOLLOWER: Part = art(Art::Follower, "跟随者");
const HIGH_WATERMARK: Part = art(Art::HighWatermark, "高水位");
const LEADER: Part = art(Art::Leader, "领导者");
const LOG: Part = art(Art::Log, "日志");
const MAJORITY: Part = art(Art::Majority, "多数派");
const PATIENCE: Part = art(Art::Patience, "选举超时");
const VOTE: Part = art(Art::Vote, "选票");

const fn art(art: Art, words: &'static str) -> Part {
    Part::Thing(Thing::Art(art), Cow::Borrowed(words))
}

/// `节点 3`.
fn node(id: ReplicaId) -> Sentence {
    nodes(ReplicaSet::only(id))
}

/// `节点 3`, `节点 1、2`, or `没有节点`.
fn nodes(set: ReplicaSet) -> Sentence {
    if set.is_empty() {
        return "没有节点".into();
    }
    let numbers: Vec<String> = set.iter().map(|id| id.to_string()).collect();
    Part::Thing(Thing::Nodes(set), format!("节点 {}", numbers.join("、")).into()).into()
}

/// `客户端 2`. `client` counts from 0.
fn client(client: u8) -> Sentence {
    Part::Thing(Thing::Client(client), format!("客户端 {}", client + 1).into()).into()
}

/// The name of a node or a client: `节点 3`, `客户端 1`.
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

/// `epoch 5` or `任期 5`.
fn epoch(words: &Words, epoch: u32) -> Sentence {
    Part::Thing(Thing::Term(epoch), format!("{} {epoch}", words.epoch).into()).into()
}

/// `记录 4` or `条目 5`.
fn entry(words: &Words, offset: u64) -> Sentence {
    Part::Thing(Thing::Entry(offset), format!("{} {}", words.entry, words.number(offset)).into()).into()
}

/// `offset 4` or `索引 5`.
fn place(words: &Words, offset: u64) -> Sentence {
    Part::Thing(Thing::Entry(offset), format!("{} {}", words.place, words.number(offset)).into()).into()
}

/// A number of entries: `4 条记录`, `1 个条目`.
fn count(words: &Words, count: u64) -> String {
    format!("{count} {}{}", if words.pulls { "条" } else { "个" }, words.entry)
}

/// Joins sentences. The reference is the first one that is not empty.
fn joined(sentences: impl IntoIterator<Item = Sentence>) -> Sentence {
    sentences.into_iter().reduce(Sentence::and).unwrap_or_default()
}
