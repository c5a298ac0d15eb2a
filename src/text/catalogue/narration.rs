//! The localised narration of a run: a headline about the cluster's state, a line about the last change, and the reason
//! for a node's state.
//!
//! `explain` decides what to say, and this file picks the message. Throughout, `need` is the size of a quorum, and
//! `left` the number of voters that are running. [`Terminology::pulls`] is true for KRaft.

use super::events;
use super::locale::{Locale, Localized, selectable};
use crate::explain::{Change, Headline, Reason, Write};
use crate::raft::RoleKind;
use crate::sim::Property;
use crate::text::{ChangeContext, Events, PageTexts, Phrases, Referent, Sentence, Terminology};

/// `x = 3`, linked to its log entry.
fn write_name(locale: Locale, write: Write) -> Sentence {
    selectable(Referent::Entry(write.offset), locale.write(write.key, write.value))
}

/// Says which safety property is violated, or names the committed write that is missing, if there is one.
fn violation_sentence(
    locale: Locale,
    terminology: &Terminology,
    property: Property,
    term: u32,
    missing_write: Option<Write>,
) -> Sentence {
    if let Some(write) = missing_write {
        return say!(locale, "violated-write-lost", write = write_name(locale, write));
    }
    let (commit_word, _) = terminology.committed;
    match property {
        Property::ElectionSafety => {
            say!(locale, "violated-election-safety", term = locale.term(terminology, term)).capital()
        }
        Property::LeaderAppendOnly => say!(locale, "violated-leader-append-only"),
        Property::LogMatching => {
            say!(locale, "violated-log-matching", index_word = terminology.place, term_word = terminology.epoch)
        }
        Property::LeaderCompleteness => say!(locale, "violated-leader-completeness", entry_word = terminology.entry),
        Property::StateMachineSafety => {
            say!(
                locale,
                "violated-state-machine-safety",
                entries_word = terminology.entries,
                index_word = terminology.place
            )
        }
        Property::MonotonicEpoch => say!(locale, "violated-monotonic-epoch", term_word = terminology.epoch),
        Property::MonotonicCommit => say!(locale, "violated-monotonic-commit", commit_word),
        Property::HighWatermarkOnMajority => say!(locale, "violated-high-watermark-on-majority"),
        Property::LeaderHighWatermark => {
            say!(locale, "violated-leader-high-watermark", commit_word)
        }
        Property::LinearizableReads => say!(locale, "violated-linearizable-reads"),
        Property::ExactlyOnce => say!(locale, "violated-exactly-once"),
    }
}

pub fn headline(locale: Locale, terminology: &Terminology, headline: &Headline) -> Sentence {
    let phrases = Phrases { language: &locale, terminology, suffixes: locale.suffixes };
    let term_name = |term| locale.term(terminology, term);
    match *headline {
        Headline::Broken { property, epoch, lacks, .. } => {
            violation_sentence(locale, terminology, property, epoch, lacks)
        }
        Headline::Done(write) => say!(locale, "headline-committed", write = write_name(locale, write)),
        Headline::Leaders(ref leaders) => {
            let list = locale.list(
                leaders
                    .iter()
                    .map(|&(node, term)| say!(locale, "headline-leader-in-term", node, term = term_name(term))),
            );
            say!(locale, "headline-leaders", count = leaders.len(), list)
        }
        Headline::TooFew { left: 0, .. } => say!(locale, "headline-no-voters"),
        Headline::TooFew { left, need } => say!(locale, "headline-too-few", left, need),
        Headline::Asks { candidate: node, votes, .. } => say!(locale, "headline-candidate", node, votes).capital(),
        Headline::Rivals { candidates, .. } => phrases.about_nodes("headline-candidates", candidates),
        Headline::PreVote { candidates, votes, need } => phrases.pre_vote(candidates, votes, need),
        Headline::SplitVote { epoch, .. } => phrases.split_vote(epoch),
        Headline::Nobody => say!(locale, "headline-no-leader"),
        // A write is in the logs of `count` voters, but is not committed yet.
        Headline::Waits { write, on: count, need, is_old: is_from_older_term } => {
            let write = write_name(locale, write);
            if count < need {
                let nodes = if terminology.pulls {
                    text!(locale, "headline-controller-count", count)
                } else {
                    text!(locale, "headline-node-count", count)
                };
                say!(locale, "headline-replicating", write, nodes)
            } else if is_from_older_term {
                say!(locale, "headline-older-on-majority", write)
            } else {
                say!(locale, "headline-replicated", write)
            }
        }
        Headline::Leads { leader, epoch: term, .. } => {
            say!(locale, "headline-leads", leader, term = term_name(term)).capital()
        }
    }
}

/// One short sentence about the last change, for the line below the headline.
pub fn brief(locale: Locale, terminology: &Terminology, change: Change, context: &ChangeContext) -> Sentence {
    let ChangeContext { need, of: voters, left, role, epoch: term, leader, write, .. } = *context;
    let ChangeContext { is_whole: is_connected, is_in_vain: is_conflicting, late: stopped_leader, .. } = *context;
    let term_name = |term| locale.term(terminology, term);
    match change {
        Change::Elected { .. } if voters == 1 => say!(locale, "brief-elected-alone"),
        Change::Elected { leader, .. } => say!(locale, "brief-elected", leader, need),
        Change::Campaigns(node) if context.is_by_hand => say!(locale, "brief-forced-timeout", node),
        Change::Campaigns(node) => say!(locale, "brief-timeout", node),
        Change::Counted { candidate, from, is_yes: true } => say!(locale, "brief-vote-received", candidate, from),
        Change::Counted { candidate, from, .. } => say!(locale, "brief-rejection-received", candidate, from),
        Change::Vote { by: voter, to, is_yes: true } => {
            say!(locale, "brief-vote-granted", voter, to, term_word = terminology.epoch)
        }
        Change::Vote { by: voter, to, .. } => say!(locale, "brief-vote-rejected", voter, to),
        Change::Stopped(node) if left < need => say!(locale, "brief-quorum-lost", node, need, left),
        Change::Stopped(node) if left == need => say!(locale, "brief-bare-quorum", node, left),
        Change::Stopped(node) => say!(locale, "brief-stopped", node, left),
        Change::Started(node) => say!(locale, "brief-started", node, term = term_name(term)),
        Change::Network if is_connected => say!(locale, "brief-healed"),
        Change::Network => say!(locale, "brief-partitioned"),
        Change::Deposed(node) => match leader {
            Some(leader) => {
                say!(locale, "brief-steps-down-and-follows", node, leader, term = term_name(term))
            }
            None => say!(locale, "brief-steps-down", node, term = term_name(term)),
        },
        Change::Role(node) => match (role, leader, stopped_leader) {
            (Some(RoleKind::Follower), Some(leader), _) => {
                say!(locale, "brief-follows", node, leader, term = term_name(term))
            }
            (_, _, Some(leader)) => say!(locale, "brief-late-leader", node, leader),
            _ => say!(locale, "brief-term", node, term = term_name(term)),
        },
        Change::Committed { .. } => say!(locale, "brief-committed"),
        Change::Log(node) => match write {
            Some(write) if is_conflicting => {
                say!(locale, "brief-conflicting-append", node, write = write_name(locale, write))
            }
            Some(write) => say!(locale, "brief-append", node, write = write_name(locale, write)),
            None if context.has_new_voters => say!(locale, "brief-configuration", node),
            None => say!(locale, "brief-log-changed", node),
        },
        Change::Cut(node) => match leader {
            Some(leader) => say!(locale, "brief-truncates-to-leader", node, entries_word = terminology.entries, leader),
            None => say!(locale, "brief-truncates", node, entries_word = terminology.entries),
        },
        Change::Noted { by, note } => locale.note(by, &note),
        Change::Refused { by, why: error } => events::describe_rejection(locale, terminology, by, error),
    }
    .capital()
}

/// Introduces a cluster of `count` voters before anything has happened.
pub fn introduction(locale: Locale, terminology: &Terminology, count: u32) -> Sentence {
    match count {
        1 => say!(locale, "brief-start-alone"),
        _ if terminology.pulls => say!(locale, "brief-start-kraft", count),
        _ => say!(locale, "brief-start-raft", count),
    }
}

/// Why a node is in its current state, such as a candidate that still lacks votes.
pub fn reason(locale: Locale, terminology: &Terminology, reason: Reason) -> Sentence {
    let phrases = Phrases { language: &locale, terminology, suffixes: locale.suffixes };
    let term_name = |term| locale.term(terminology, term);
    match reason {
        Reason::Down { epoch: term, entries: 0 } => {
            say!(locale, "reason-down-empty", term = term_name(term))
        }
        Reason::Down { epoch: term, entries } => {
            say!(locale, "reason-down", term = term_name(term), entries = locale.entries(terminology, entries))
        }
        Reason::Paused => say!(locale, "reason-paused"),
        Reason::Leads { of: 1, .. } => say!(locale, "reason-leads-alone"),
        Reason::Leads { of: voters, .. } => say!(locale, "reason-leads", voters),
        // The leader cannot reach a majority. `with` has the other voters that it does reach.
        Reason::LeadsInVain { with, .. } if with.is_empty() => say!(locale, "reason-isolated-leader"),
        Reason::LeadsInVain { with: peers, of: voters } => {
            say!(locale, "reason-minority-leader", peers, count = peers.len() + 1, voters)
        }
        Reason::LeftBehind { epoch: term } => {
            say!(locale, "reason-stale-leader", term = term_name(term))
        }
        Reason::Asks { votes, need } => say!(locale, "reason-candidate", votes, need),
        Reason::CannotWin => say!(locale, "reason-cannot-win", term_word = terminology.epoch),
        Reason::Follows(leader) => say!(locale, "reason-follows", leader),
        // A long list of voters is replaced with their number.
        Reason::Observes { voters } if voters.len() > 5 => say!(locale, "reason-observes-many", count = voters.len()),
        Reason::Observes { voters } => say!(locale, "reason-observes", voters),
        Reason::Waits => say!(locale, "reason-waits"),
        Reason::WouldLose { is_apart: true } => say!(locale, "reason-minority"),
        Reason::WouldLose { .. } => say!(locale, "reason-would-lose"),
        Reason::AsksPreVotes { votes, need } => say!(locale, "reason-pre-votes", votes, need),
        Reason::LogBehind { own, ahead, theirs } => phrases.log_behind(own, ahead, theirs),
        Reason::NewDisk => say!(locale, "reason-new-disk").by("KIP-853"),
        Reason::LacksMajorityOf(voters) => phrases.about_nodes("reason-lacks-majority", voters),
        Reason::Resigned => say!(locale, "reason-resigned"),
    }
}
