//! The *key* below the ring, which explains the marks and the partition line that are on screen.

use super::arrows::{Arrows, MarkKind};
use super::scene::Scene;
use crate::label;
use std::collections::BTreeSet;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Symbol {
    Partition,
    Mark(MarkKind),
}

/// What all requests and responses on screen are about.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Topic {
    Votes,
    PreVotes,
    #[default]
    Other,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Key {
    symbols: BTreeSet<Symbol>,
    topic: Topic,
}

impl Key {
    pub fn new(scene: &Scene, arrows: &Arrows) -> Self {
        let marks = arrows.arrows.iter().filter_map(|arrow| Some((arrow.mark.kind?, &arrow.flight)));
        let exchanges =
            marks.clone().filter(|(kind, _)| matches!(kind, MarkKind::Request | MarkKind::Yes | MarkKind::No));
        let topics = exchanges.map(|(_, flight)| match flight.is_about_vote() {
            true if flight.says.starts_with("PreVote") => Topic::PreVotes,
            true => Topic::Votes,
            false => Topic::Other,
        });
        let topic = topics.reduce(|one, other| if one == other { one } else { Topic::Other }).unwrap_or_default();
        let partition = (!scene.groups.is_empty()).then_some(Symbol::Partition);
        Self { symbols: marks.map(|(kind, _)| Symbol::Mark(kind)).chain(partition).collect(), topic }
    }

    /// Keeps the marks of the previous key too. During playback, they would otherwise vanish before they can be read.
    pub fn keep_marks_of(&mut self, previous: &Self) {
        if self.topic == previous.topic {
            self.symbols.extend(previous.symbols.iter().filter(|&&symbol| symbol != Symbol::Partition));
        }
    }

    /// Each symbol with its meaning. With `is_short`, the meanings do not name the topic.
    pub fn items(&self, is_short: bool) -> Vec<(Symbol, String)> {
        let vote = if self.topic == Topic::PreVotes { label!("callout-pre-vote") } else { label!("callout-vote") };
        let names_vote = !is_short && self.topic != Topic::Other;
        let meaning = |symbol| match symbol {
            Symbol::Partition => label!("legend-partition"),
            Symbol::Mark(MarkKind::Request) if names_vote => label!("mark-vote-request", vote = vote.as_str()),
            Symbol::Mark(MarkKind::Yes) if names_vote => label!("mark-vote-granted", vote = vote.as_str()),
            Symbol::Mark(MarkKind::No) if names_vote => label!("mark-vote-refused", vote = vote.as_str()),
            Symbol::Mark(MarkKind::Request) => label!("legend-request"),
            Symbol::Mark(MarkKind::Yes) => label!("mark-yes"),
            Symbol::Mark(MarkKind::No) => label!("mark-no"),
            Symbol::Mark(MarkKind::Heartbeat) => label!("arrow-heartbeat"),
            Symbol::Mark(MarkKind::Entries) => label!("mark-data"),
            Symbol::Mark(MarkKind::Lost) => label!("arrow-lost"),
        };
        self.symbols.iter().map(|&symbol| (symbol, meaning(symbol))).collect()
    }
}
