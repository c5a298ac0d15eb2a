//! Forecasts from the current state: which nodes can win an election, and which log entries can still be overwritten.
//!
//! Uncommitted entries are judged by [`Segment`]: consecutive entries of one term on the same nodes. A claim that
//! something can happen comes with a [`Demonstration`], which the user can play.

use crate::explain::durability::{
    Segment, committed_end, has_guarantees, is_protected, is_provable, uncommitted_segments, with_all_restarted,
};
use crate::explain::{
    QuestionAnswer, committed_entry, entry_on, holders, is_superseded, is_timer_cancelled, prospect, stored_log,
};
use crate::order::Order;
use crate::raft::{Log, ReplicaSet};
use crate::report::answers::Candidacy;
use crate::report::commit_chance::{Chance, Chances};
use crate::report::wording::{self, language};
use crate::session::{Demonstration, Session};
use crate::text::{Sentence, capital};
use crate::{label, tr};
use std::cell::OnceCell;
use std::ops::RangeInclusive;

/// The most segments that are listed.
const SEGMENTS_MAX: usize = 60;

/// One row of a forecast: a node or a range of entries with its verdict, and the reason for it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Forecast {
    pub subject: String,
    pub reason: String,
    pub demonstration: Option<Demonstration>,
}

/// What can become of an uncommitted entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outlook {
    /// It cannot be overwritten, because of the election restriction (§5.4.1).
    Safe,
    /// A leader without the entry overwrites it in this demonstration.
    Overwritable(Demonstration),
    /// Conflicts with a committed entry.
    Superseded,
    Undetermined,
}

/// The outlook of consecutive uncommitted entries of one term.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EntryOutlook {
    pub offsets: RangeInclusive<u64>,
    pub term: u32,
    pub holders: ReplicaSet,
    pub outlook: Outlook,
}

/// One row for each node, which says whether it would win an election that it started now.
#[must_use]
pub fn election_forecasts(session: &Session) -> Vec<Forecast> {
    let forecast = |Candidacy { id, can_win, explanation }| {
        let obstacle = prospect(session.sim(), session.playhead_us(), id).because;
        // `QuestionAnswer::Nothing` means that nothing keeps the node from winning.
        let can_start_election = (session.sim().campaign(id).is_some() || obstacle == QuestionAnswer::Nothing)
            && !is_timer_cancelled(session.sim(), id)
            && !matches!(obstacle, QuestionAnswer::IsPaused | QuestionAnswer::VotesAreGone { .. });
        // The prediction assumes that no safety property has been violated. After a violation, a predicted win is
        // trusted only if it can be demonstrated. A defeat for lack of reachable voters is trusted only if no message
        // is on its way to the node, because that could be an old vote.
        let is_unproven = || match obstacle {
            QuestionAnswer::Nothing => can_win && session.demonstrate(Demonstration::Election(id)).is_none(),
            QuestionAnswer::TooFewInReach { .. } => session.sim().flights().any(|(key, _)| key.to == id),
            _ => false,
        };
        if !session.sim().violations().is_empty() && is_unproven() {
            let subject = format!("? {}", wording::node(session, id));
            return Forecast { subject, reason: label!("outlook-unproven-win"), demonstration: None };
        }
        // The prediction also ignores messages that wait for a busy disk or state machine.
        let has_work = session.sim().ids().any(|id| session.sim().has_unfinished_work(id));
        if has_work && obstacle == QuestionAnswer::Nothing && is_unproven() {
            let subject = format!("? {}", wording::node(session, id));
            return Forecast { subject, reason: label!("outlook-unproven-during-work"), demonstration: None };
        }
        Forecast {
            subject: format!("{} {}", if can_win { '✓' } else { '✗' }, wording::node(session, id)),
            reason: wording::plain(session, &explanation),
            demonstration: can_start_election.then_some(Demonstration::Election(id)),
        }
    };
    wording::who_can_win(session).into_iter().map(forecast).collect()
}

/// The outlook of each segment. Unless it is safe or superseded, the nodes that lack it are tried as leader in a copy
/// of the run, to see whether one overwrites it.
#[must_use]
pub fn outlooks(session: &Session) -> Vec<EntryOutlook> {
    let (sim, uncommitted_segments) = (session.sim(), uncommitted_segments(session.sim()));
    // A crashed node can come back and win, so safety is judged with every node running. It cannot be judged at all if,
    // for example, a rule is disabled or the voters are changing.
    let restarted_sim = is_provable(sim).then(|| with_all_restarted(sim));
    let is_safe = |segment: &&Segment| {
        !is_superseded(sim, segment.last_offset, segment.entry)
            && restarted_sim.as_ref().is_some_and(|sim| is_protected(sim, segment))
    };
    let last_safe_segment = uncommitted_segments.iter().rev().find(is_safe);
    // The nodes to try as leader: the current one first, and then the most up-to-date logs. Each cell caches the run in
    // which that node takes over and replicates its whole log.
    let mut rivals: Vec<_> = sim.ids().map(|id| (id, OnceCell::new())).collect();
    let is_leader = |id| sim.leader().is_some_and(|(leader, _)| leader == id);
    rivals.order_by_key(|&(id, _)| std::cmp::Reverse((is_leader(id), stored_log(sim, id).map(Log::last))));
    let outlook_of = |&Segment { last_offset, first_offset, entry, holders }: &Segment| {
        if is_superseded(sim, last_offset, entry) {
            return Outlook::Superseded;
        }
        // An entry that precedes a safe one in the same log is safe too.
        if last_safe_segment.is_some_and(|segment| {
            last_offset <= segment.last_offset && !segment.holders.intersection(holders).is_empty()
        }) {
            return Outlook::Safe;
        }
        let entry = holders.iter().find_map(|id| stored_log(sim, id)?.get(first_offset)).unwrap_or(entry);
        let rival = rivals.iter().filter(|(id, _)| !holders.contains(*id)).find(|(id, cached_takeover)| {
            cached_takeover
                .get_or_init(|| session.takeover(*id, |_| false))
                .as_ref()
                .is_some_and(|session| Session::is_overwritten(session.sim(), first_offset, entry))
        });
        rival.map_or(Outlook::Undetermined, |&(rival_id, _)| {
            Outlook::Overwritable(Demonstration::Overwrite { by: rival_id, offset: first_offset, entry })
        })
    };
    uncommitted_segments
        .iter()
        .map(|segment| EntryOutlook {
            offsets: segment.first_offset..=segment.last_offset,
            term: segment.entry.epoch,
            holders: segment.holders,
            outlook: outlook_of(segment),
        })
        .collect()
}

/// The rows of *Safe entries*: one for all committed entries, and one for each uncommitted segment.
#[must_use]
pub fn entry_forecasts(session: &Session) -> Vec<Forecast> {
    let (sim, terminology) = (session.sim(), wording::words(session));
    let phrases = wording::phrases(session);
    let display_index = |&offset: &u64| terminology.number(offset);
    let range_name = |offsets: &RangeInclusive<u64>| match [offsets.start(), offsets.end()].map(display_index) {
        [first, last] if first == last => capital(&format!("{} {first}", terminology.entry)),
        [first, last] => capital(&format!("{} {first}–{last}", terminology.entries)),
    };
    let new_forecast = |subject, reason: Sentence, demonstration| Forecast {
        subject,
        reason: wording::plain(session, &reason),
        demonstration,
    };
    let commit_chances = Chances::new(session);
    let uncommitted_forecast = |entry_outlook: &EntryOutlook| {
        let last = *entry_outlook.offsets.end();
        let commit_chance = entry_outlook
            .holders
            .iter()
            .find_map(|id| entry_on(sim, id, last))
            .and_then(|entry| commit_chances.of(last, entry));
        let entry_count = entry_outlook.offsets.end() - entry_outlook.offsets.start() + 1;
        let (verdict, reason, demonstration) = match entry_outlook.outlook {
            Outlook::Safe => (label!("outlook-safe"), tr!("outlook-safe-reason", count = entry_count), None),
            Outlook::Superseded if !has_guarantees(sim) => {
                (label!("outlook-conflicting"), tr!("outlook-conflicting-reason"), None)
            }
            Outlook::Superseded => (label!("outlook-superseded"), tr!("outlook-superseded-reason"), None),
            Outlook::Overwritable(overwrite @ Demonstration::Overwrite { by: rival_id, .. }) => {
                let rival_name = language().who(rival_id);
                let reason = if sim.leader().is_some_and(|(leader, _)| leader == rival_id) {
                    tr!("outlook-leader-lacks", node = rival_name, count = entry_count)
                } else {
                    tr!("outlook-rival", node = rival_name, count = entry_count)
                };
                (label!("outlook-overwritable"), reason.capital(), Some(overwrite))
            }
            _ => (label!("outlook-undetermined"), tr!("outlook-undetermined-reason"), None),
        };
        // If the entries can never be committed, that replaces the verdict.
        let (verdict, reason) = match commit_chance {
            Some(no_chance @ Chance::Never(_)) => {
                (label!("outlook-superseded"), no_chance.describe(phrases, entry_count))
            }
            Some(commit_chance) if entry_outlook.outlook != Outlook::Safe => {
                (verdict, phrases.join([reason, commit_chance.describe(phrases, entry_count)]))
            }
            _ => (verdict, reason),
        };
        let subject = label!(
            "outlook-subject",
            entries = range_name(&entry_outlook.offsets),
            term = phrases.term(entry_outlook.term),
            verdict = verdict
        );
        new_forecast(
            subject,
            phrases.join([tr!("outlook-holders", nodes = phrases.nodes(entry_outlook.holders)), reason]),
            demonstration,
        )
    };
    let committed_forecast = committed_end(sim).checked_sub(1).map(|last| {
        let reason = if committed_entry(sim, last).is_some_and(|entry| holders(sim, last, entry).is_empty()) {
            tr!("outlook-lost", entry = phrases.entry(last))
        } else if has_guarantees(sim) {
            tr!("outlook-committed-reason")
        } else {
            tr!("outlook-no-guarantee")
        };
        new_forecast(label!("outlook-committed", entries = range_name(&(0..=last))), reason, None)
    });
    let entry_outlooks = outlooks(session);
    let overflow_forecast = (entry_outlooks.len() > SEGMENTS_MAX)
        .then(|| new_forecast("…".to_owned(), tr!("outlook-more", limit = SEGMENTS_MAX), None));
    committed_forecast
        .into_iter()
        .chain(entry_outlooks.iter().take(SEGMENTS_MAX).map(uncommitted_forecast))
        .chain(overflow_forecast)
        .collect()
}
