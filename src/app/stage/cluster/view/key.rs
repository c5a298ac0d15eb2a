//! The *key* below the ring, which explains the marks and the partition line that are on screen.

use super::arrows::{Arrow, Arrows, MarkKind};
use super::messages::Flight;
use super::scene::Scene;
use crate::label;
use crate::raft::Rpc;
use std::collections::BTreeMap;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Symbol {
    Partition,
    BlockedLink,
    WaitingFetch,
    /// The mark of a request that asks for nothing, such as a resignation.
    Announcement,
    Mark(MarkKind),
}

impl Symbol {
    pub fn of(arrow: &Arrow) -> Option<Self> {
        Some(match arrow.mark.kind? {
            MarkKind::Request if arrow.flight.is_announcement() => Self::Announcement,
            kind => Self::Mark(kind),
        })
    }

    /// What it means on any message.
    fn general_meaning(self) -> String {
        match self {
            Self::Partition => label!("legend-partition"),
            Self::BlockedLink => label!("mark-blocked-link"),
            Self::WaitingFetch => label!("mark-waiting-fetch"),
            Self::Announcement => label!("mark-announcement"),
            Self::Mark(MarkKind::Request) => label!("legend-request"),
            Self::Mark(MarkKind::Yes) => label!("mark-response"),
            Self::Mark(MarkKind::No) => label!("arrow-rejected"),
            Self::Mark(MarkKind::Heartbeat) => label!("arrow-heartbeat"),
            Self::Mark(MarkKind::Entries) => label!("mark-data"),
            Self::Mark(MarkKind::Lost) => label!("arrow-lost"),
        }
    }

    /// What it means on this message.
    fn meaning_on(self, flight: &Flight) -> Meaning {
        let rpc = flight.rpc.map_or("", Rpc::name);
        let vote = if flight.rpc == Some(Rpc::PreVote) { label!("callout-pre-vote") } else { label!("callout-vote") };
        let vote_text = |id: &str| label!(id, vote = vote.as_str());
        let long = match self {
            Self::Mark(MarkKind::Request) if flight.is_about_vote() => vote_text("mark-vote-request"),
            Self::Mark(MarkKind::Yes) if flight.is_about_vote() => vote_text("mark-vote-granted"),
            Self::Mark(MarkKind::No) if flight.is_about_vote() => vote_text("mark-vote-refused"),
            _ if flight.rpc.is_none() => self.general_meaning(),
            Self::Mark(MarkKind::Request) | Self::Announcement => rpc.to_owned(),
            Self::Mark(MarkKind::Yes) => label!("mark-response-to", rpc = rpc),
            Self::Mark(MarkKind::Entries) if flight.rpc == Some(Rpc::Fetch) => label!("mark-response-to", rpc = rpc),
            Self::Mark(MarkKind::No) => label!("mark-rejected", rpc = rpc),
            _ => self.general_meaning(),
        };
        let short = match self {
            Self::Mark(MarkKind::Yes) if flight.is_about_vote() => vote,
            _ => self.general_meaning(),
        };
        Meaning { long, short }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Meaning {
    long: String,
    short: String,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Key {
    /// `None` if the symbol stands on messages of several kinds, or on none.
    meanings: BTreeMap<Symbol, Option<Meaning>>,
    has_votes: bool,
}

impl Key {
    pub fn new(scene: &Scene, arrows: &Arrows) -> Self {
        let mut key = Self::default();
        for (symbol, flight) in arrows.arrows.iter().filter_map(|arrow| Some((Symbol::of(arrow)?, &arrow.flight))) {
            let meaning = symbol.meaning_on(flight);
            let common_meaning = key.meanings.entry(symbol).or_insert_with(|| Some(meaning.clone()));
            common_meaning.take_if(|earlier| *earlier != meaning);
            key.has_votes |= flight.is_about_vote();
        }
        if !scene.groups.is_empty() {
            key.add(Symbol::Partition);
        }
        if scene.links.iter().any(|link| link.latency_text.is_none()) {
            key.add(Symbol::BlockedLink);
        }
        key
    }

    /// Adds a symbol that stands on no message.
    pub fn add(&mut self, symbol: Symbol) {
        self.meanings.insert(symbol, None);
    }

    /// Keeps the marks of the previous key too, until an election starts or ends. During playback, they would otherwise
    /// vanish before they can be read.
    pub fn keep_marks_of(&mut self, previous: &Self) {
        if self.has_votes == previous.has_votes {
            for (&symbol, meaning) in previous
                .meanings
                .iter()
                .filter(|&(&symbol, _)| !matches!(symbol, Symbol::Partition | Symbol::BlockedLink))
            {
                self.meanings.entry(symbol).or_insert_with(|| meaning.clone());
            }
        }
    }

    /// Each symbol with its meaning. With `is_short`, the meanings do not name the RPCs.
    pub fn items(&self, is_short: bool) -> Vec<(Symbol, String)> {
        let item = |(&symbol, meaning): (&Symbol, &Option<Meaning>)| match meaning {
            Some(Meaning { short, .. }) if is_short => (symbol, short.clone()),
            Some(Meaning { long, .. }) => (symbol, long.clone()),
            None => (symbol, symbol.general_meaning()),
        };
        self.meanings.iter().map(item).collect()
    }
}
