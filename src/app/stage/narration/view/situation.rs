//! The headlines about the cluster's present state, such as who leads, or how far a write has been replicated.
//!
//! [`Headline`] classifies that state. This module adds the facts that it cannot hold: stalls, nodes that are not
//! voters, and the two voter sets of a joint configuration.
//!
//! Of its variants, `Broken` is a safety violation, `Asks` a candidate that requests votes, `Done` a committed write,
//! and `Waits` an uncommitted one, which is stored `on` some number of voters.

use super::election::election_headline;
use super::statement::Statement;
use super::write_names::name_retries;
use super::{disks, stall, writes};
use crate::app::common::view::wording::{self, language};
use crate::cause::{Focus, Topic};
use crate::explain::stall::{Cause, Past, Stall, diagnose, without_quorum};
use crate::explain::{Change, Headline, Write, commits_older_by_count, entry_at, entry_on, holders, majority_headline};
use crate::milestone::{Milestone, write_committed_before};
use crate::raft::{Payload, ReplicaId, ReplicaSet, RoleKind, Voters};
use crate::session::Session;
use crate::sim::{Property, Sim, Violation};
use crate::text::{Part, Phrases, Referent, Sentence};
use crate::tr;

/// How many of the old and the new voters are needed besides `nodes`. `None` if none are, or outside joint consensus.
fn joint_shortfall(voters: Voters, nodes: ReplicaSet) -> Option<Sentence> {
    match voters.both()?.map(|set| Voters::new(set).majority().saturating_sub(set.intersection(nodes).len())) {
        [0, 0] => None,
        [old, 0] => Some(tr!("headline-lacks-old", count = old)),
        [0, new] => Some(tr!("headline-lacks-new", count = new)),
        [old, new] => Some(tr!("headline-lacks-both", old = old, new = new)),
    }
}

/// The votes that a candidate lacks during joint consensus.
fn joint_tally(sim: &Sim, message_id: &str, node: ReplicaId) -> Option<Sentence> {
    let tally = sim.votes(node)?;
    Some(tr!(message_id, node = language().who(node), shortfall = joint_shortfall(tally.voters, tally.granted)?))
}

/// The progress of an uncommitted write, if the cluster has non-voters or a joint configuration. `is_old` means that
/// the write is from an earlier term.
fn replication_progress(sim: &Sim, phrases: Phrases<'_>, write: Write, is_old: bool) -> Option<Sentence> {
    let (voters, term_word) = (sim.committers(), phrases.terminology.epoch);
    if voters.both().is_none() && sim.ids().all(|id| sim.is_voter(id)) {
        return None;
    }
    let all_holders = holders(sim, write.offset, sim.log(sim.leader()?.0)?.get(write.offset)?);
    let voting_holders: ReplicaSet = all_holders.iter().filter(|&id| sim.is_voter(id)).collect();
    let write_text = language().write(write.key, write.value);
    let write = Sentence::from(Part::Thing(Referent::Entry(write.offset), write_text.into()));
    if voting_holders.is_empty() && !is_old {
        return Some(tr!(for phrases, "headline-only-non-voters", write = write));
    }
    let holders_phrase = if is_old {
        tr!("headline-node-count", count = all_holders.len())
    } else if all_holders == voting_holders {
        tr!("headline-voter-count", count = voting_holders.len())
    } else {
        tr!("headline-mixed-count", all = all_holders.len(), count = voting_holders.len())
    };
    let is_on_majority = voters.is_majority(voting_holders);
    let entry_word = phrases.terminology.entry;
    Some(match (voters.both(), is_on_majority, is_old) {
        (Some(_), false, false) => {
            tr!("headline-joint-replicating", write = write, shortfall = joint_shortfall(voters, voting_holders)?)
        }
        (Some(_), true, false) => tr!("headline-joint-replicated", write = write),
        (Some(_), true, true) => {
            tr!(for phrases, "headline-joint-older-term", write = write, term_word = term_word, entry_word = entry_word)
        }
        (None, false, false) => {
            tr!("headline-needs-voters", write = write, nodes = holders_phrase, need = voters.majority())
        }
        (None, true, false) if all_holders != voting_holders => {
            tr!(for phrases, "headline-mixed-replicated", write = write, count = all_holders.len())
        }
        (None, true, false) => tr!(for phrases, "headline-replicated", write = write, nodes = holders_phrase),
        (_, _, true) => tr!(
            for phrases,
            "headline-older-term",
            write = write,
            nodes = holders_phrase,
            term_word = term_word,
            entry_word = entry_word
        ),
    })
}

/// The headline for the last write in a node's log, if it is from the leader's term and not yet committed.
fn appended_write_progress(sim: &Sim, node: ReplicaId) -> Option<Headline> {
    let (leader, term) = sim.leader()?;
    let offset = sim.log(node)?.end_offset().checked_sub(1)?;
    let entry = sim.log(node)?.get(offset).filter(|entry| entry.epoch == term)?;
    let Payload::Set { key, value } = entry.payload else { return None };
    let voting_holders: ReplicaSet = holders(sim, offset, entry).iter().filter(|&id| sim.is_voter(id)).collect();
    let is_uncommitted = sim.status(leader)?.committed.unwrap_or(0) <= offset && voting_holders.contains(leader);
    is_uncommitted.then(|| Headline::Waits {
        write: Write { key, value, offset },
        on: voting_holders.len(),
        need: sim.committers().needed_with(voting_holders),
        is_old: false,
    })
}

/// A write that an earlier leader committed, and that this one cannot apply because it has no entry of its own term.
fn unapplied_write(sim: &Sim, phrases: Phrases<'_>, leader: ReplicaId, term: u32) -> Option<Sentence> {
    let (log, committed_end) = (sim.log(leader)?, sim.status(leader)?.committed.unwrap_or(0));
    let has_latest_term = sim.ids().filter_map(|id| sim.status(id)).all(|status| status.epoch <= term);
    // The explanation holds only for the leader of the latest term, and only if no rule of the protocol is changed.
    if log.last_epoch() >= term || !has_latest_term || !sim.settings().protocol.changes().is_empty() {
        return None;
    }
    let write =
        (committed_end..sim.committed_log().end_offset()).rev().find_map(|offset| match log.get(offset)?.payload {
            Payload::Set { key, value } => {
                Some(Part::Thing(Referent::Entry(offset), language().write(key, value).into()))
            }
            _ => None,
        })?;
    let (write, leader) = (Sentence::from(write), language().who(leader));
    Some(tr!("headline-unapplied", write = write, leader = leader, term = phrases.term(term)))
}

/// The headline for the first safety violation, if the name of the violated property does not say what happened.
fn specific_violation(sim: &Sim, phrases: Phrases<'_>) -> Option<Sentence> {
    let Violation { property, step, replica, other, offset, .. } = *sim.violations().first()?;
    let violation = match property {
        Property::StateMachineSafety if other.is_some() => {
            tr!("violated-same-state", entries_word = phrases.terminology.entries)
        }
        Property::HighWatermarkOnMajority if sim.first_discard_of_committed() == Some(step) => {
            tr!("violated-discarded", node = language().who(replica), entry = phrases.entry(offset?.checked_sub(1)?))
        }
        _ => return None,
    };
    Some(tr!("headline-violation", violation = violation))
}

/// Sets a stale value beside the committed one, if the first violation is such a read.
fn stale_read(session: &Session) -> Option<Sentence> {
    let violation = session.sim().violations().first().filter(|first| first.property == Property::LinearizableReads)?;
    let (request, value) = session.milestones_at(violation.step).into_iter().find_map(|milestone| match milestone {
        Milestone::ReadAnswered { request, value, is_stale: true, .. } => Some((request, value?)),
        _ => None,
    })?;
    let (_, committed_value) = write_committed_before(session.sim(), session.marks(), violation.step, request.key)?;
    let [stale, committed] = [value, committed_value].map(|value| language().write(request.key, value));
    let violation =
        tr!("violated-stale-value", node = language().who(request.node), stale = stale, committed = committed);
    (value != committed_value).then(|| tr!("headline-violation", violation = violation.capital()))
}

/// The headline of the first violation.
pub(crate) fn first_violation(sim: &Sim, phrases: Phrases<'_>) -> Option<Sentence> {
    let Violation { property, step, epoch, .. } = *sim.violations().first()?;
    let general_headline = || phrases.headline(&Headline::Broken { property, epoch, step, lacks: None });
    Some(specific_violation(sim, phrases).unwrap_or_else(general_headline))
}

/// Names all candidates of a candidate's term, if there are several.
fn rival_candidates(sim: &Sim, phrases: Phrases<'_>, candidate: ReplicaId) -> Option<Sentence> {
    let (term, needed_count) = (sim.status(candidate)?.epoch, sim.votes(candidate)?.voters.majority());
    let is_rival = |&id: &ReplicaId| {
        sim.replica(id).is_some()
            && sim.status(id).is_some_and(|status| (status.role, status.epoch) == (RoleKind::Candidate, term))
    };
    let candidates: ReplicaSet = sim.ids().filter(is_rival).collect();
    let needs_same_votes = |id| {
        sim.votes(id).is_some_and(|votes| votes.voters.both().is_none() && votes.voters.majority() == needed_count)
    };
    (candidates.len() > 1).then(|| {
        if candidates.iter().all(needs_same_votes) {
            phrases.headline(&Headline::Rivals { candidates, need: needed_count })
        } else {
            tr!("headline-joint-candidates", nodes = phrases.nodes(candidates)).capital()
        }
    })
}

/// A more precise sentence than the general one for `headline`, if one is needed.
fn specific_headline(sim: &Sim, phrases: Phrases<'_>, headline: &Headline) -> Option<Sentence> {
    match *headline {
        Headline::Broken { .. } => specific_violation(sim, phrases).map(Sentence::capital),
        Headline::Waits { write, is_old, .. } => replication_progress(sim, phrases, write, is_old),
        Headline::Asks { candidate, .. } => rival_candidates(sim, phrases, candidate)
            .or_else(|| joint_tally(sim, "headline-joint-candidate", candidate).map(Sentence::capital)),
        Headline::PreVote { candidates, .. } if candidates.len() == 1 => {
            joint_tally(sim, "headline-joint-pre-vote", candidates.iter().next()?).map(Sentence::capital)
        }
        Headline::Rivals { candidates, .. } => rival_candidates(sim, phrases, candidates.iter().next()?),
        _ => None,
    }
}

/// The id of the lesson that explains why the cluster makes no progress.
const fn lesson_for(stall: Stall) -> Option<&'static str> {
    match stall.cause {
        Cause::TooFewRunning { joint_set: Some(_), .. } => Some("joint-consensus"),
        Cause::TooFewRunning { .. } | Cause::Partitioned => Some("how-many-may-fail"),
        Cause::NarrowTimeouts { .. } => Some("two-ask-at-once"),
        Cause::Disruptive { has_pre_vote: false, .. } => Some("pre-vote"),
        Cause::OlderEntries => Some("old-entry"),
        _ => None,
    }
}

/// Classifies the present state. Of several uncommitted writes, it is about the one that `last_change` has moved.
pub(super) fn classify(sim: &Sim, last_change: Option<Change>) -> Headline {
    // A commit is a milestone, and has its own headline.
    let last_change = last_change.filter(|change| !matches!(change, Change::Committed { .. }));
    match (majority_headline(sim, last_change), last_change) {
        // The line below the headline names the write that a node has just appended. With several pending writes, the
        // headline has to be about the same one.
        (general_headline @ Headline::Waits { is_old: false, .. }, Some(Change::Log(node))) => {
            appended_write_progress(sim, node).unwrap_or(general_headline)
        }
        // If the rule of §5.4.2 is disabled, a write of an earlier term only needs more copies, like any other.
        (Headline::Waits { write, on: holder_count, need: needed_count, .. }, _) if commits_older_by_count(sim) => {
            Headline::Waits { write, on: holder_count, need: needed_count, is_old: false }
        }
        (headline, _) => headline,
    }
}

/// What *Why?* explains about a state. `offset` is the entry that its headline names.
fn focus_of(headline: &Headline, offset: Option<u64>) -> Focus {
    let (topic, candidate) = match *headline {
        Headline::Broken { .. } => (Topic::Violation, None),
        // Too few nodes are available for a quorum.
        Headline::TooFew { .. } => (Topic::Stall, None),
        Headline::Waits { .. } => (Topic::Uncommitted, None),
        // No node leads. In the next cases, one or more candidates are asking for votes.
        Headline::Nobody => (Topic::Election, None),
        Headline::Asks { candidate, .. } => (Topic::Election, Some(candidate)),
        Headline::Rivals { candidates, .. }
        | Headline::PreVote { candidates, .. }
        | Headline::SplitVote { candidates, .. } => (Topic::Election, candidates.iter().next()),
        // Any other headline is about the leader, unless it names a log entry.
        _ if offset.is_none() => (Topic::Leader, None),
        Headline::Done(_) | Headline::Leaders(_) | Headline::Leads { .. } => (Topic::Commit, None),
    };
    Focus { offset, node: candidate, ..Focus::on(topic) }
}

/// Says why the cluster makes no progress, if it makes none.
pub(super) fn describe_stall(session: &Session, headline: &Headline) -> Option<Statement> {
    let (marks, actions) = (session.marks(), session.actions());
    let past = Past {
        now_us: session.playhead_us(),
        marks: &marks[..marks.partition_point(|mark| mark.step <= session.position())],
        actions: &actions[..actions.partition_point(|action| action.step < session.position())],
    };
    let stall = match headline {
        Headline::Broken { .. } => None,
        Headline::TooFew { .. } => without_quorum(session.sim()),
        _ => diagnose(session.sim(), past),
    }?;
    let waiting_read = stall::waiting_read(session, stall).unwrap_or_default();
    let text = wording::phrases(session).join([stall::describe(session, stall), waiting_read]);
    Some(Statement { stall: Some(stall), ..Statement::new(text, focus_of(headline, None), lesson_for(stall)) })
}

fn named_offset(sentence: &Sentence) -> Option<u64> {
    sentence.parts.iter().find_map(|part| match part {
        Part::Thing(Referent::Entry(offset), _) => Some(*offset),
        _ => None,
    })
}

pub(super) fn describe(session: &Session, headline: &Headline) -> Statement {
    let (sim, phrases) = (session.sim(), wording::phrases(session));
    if let Headline::Leads { leader, epoch, .. } = *headline
        && let Some(text) = unapplied_write(sim, phrases, leader, epoch)
    {
        let focus = focus_of(headline, named_offset(&text));
        let text = name_retries(sim, text, &|offset| entry_on(sim, leader, offset));
        return Statement::new(text, focus, Some("old-entry"));
    }
    let election_text = match headline {
        Headline::Asks { .. } | Headline::Rivals { .. } => election_headline(session, RoleKind::Candidate),
        Headline::PreVote { .. } => election_headline(session, RoleKind::Prospective),
        _ => None,
    };
    // A verdict counts on votes that a stalled disk will hold up, even if no request has reached that node yet.
    let remark = match disks::remark(sim, phrases, session.playhead_us()) {
        remark if remark.is_empty() && election_text.is_some() => {
            wording::answerer(session).stalled_disks(sim.voters().all())
        }
        remark => remark,
    };
    let detailed_text = election_text.or_else(|| writes::across_terms(session, headline));
    let admits_remark = detailed_text.is_none()
        && remark.is_empty()
        && !matches!(headline, Headline::Waits { is_old: true, .. } | Headline::SplitVote { .. });
    let text = detailed_text
        .or_else(|| stale_read(session))
        .or_else(|| specific_headline(sim, phrases, headline))
        .unwrap_or_else(|| phrases.headline(headline));
    let named_entry = |offset| match headline {
        Headline::Waits { .. } => sim.leader().and_then(|(leader, _)| entry_on(sim, leader, offset)),
        _ => entry_at(sim, offset),
    };
    let text = phrases.join([name_retries(sim, text, &named_entry), remark]);
    let focus = focus_of(headline, named_offset(&text));
    Statement { admits_remark, ..Statement::new(text, focus, headline.lesson()) }
}
