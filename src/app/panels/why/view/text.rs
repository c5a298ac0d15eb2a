//! The text of the *Why?* panel: the question, such as "Why is node 2 the leader?", and one sentence for each [`Link`]
//! of the answer. The answer is a [`Chain`] of causes, and a link is one event in it.

use super::event::{clause, describe};
use super::{factors, obstacles};
use crate::app::common::view::values::value;
use crate::app::common::view::wording::{self, language};
use crate::app::stage::narration::view::headline::first_violation;
use crate::app::stage::narration::view::stall;
use crate::cause::{Chain, EntryId, Event, Inquiry, Link, Loss, Topic, awaits_sync};
use crate::explain::{commits_older_by_count, entry_on};
use crate::raft::{Payload, ReplicaId, ReplicaSet, Value};
use crate::session::Session;
use crate::sim::{Action, Property};
use crate::text::{Part, Referent, Sentence};
use crate::{label, tr};

/// Names a log entry: a write by its value, a configuration by its voters, and any other entry by its index.
pub(super) fn name(session: &Session, entry: EntryId) -> Sentence {
    match entry.payload {
        Payload::Set { key, value } => {
            Part::Thing(Referent::Entry(entry.offset), language().write(key, value).into()).into()
        }
        Payload::Members { old, .. } if !old.is_empty() => tr!("cause-joint-configuration"),
        Payload::Members { voters, .. } | Payload::Voters { members: voters, .. } => {
            tr!("cause-configuration", voters = value(session, Value::Nodes(voters)))
        }
        Payload::Add { .. } => {
            let position = wording::phrases(session).entry(entry.offset);
            tr!("cause-command", entry = position, command = language().payload(entry.payload))
        }
        _ => wording::phrases(session).entry(entry.offset),
    }
}

/// The name with the index and the term, which tell two entries with the same content apart.
fn full_name(session: &Session, entry: EntryId) -> Sentence {
    let say = wording::phrases(session);
    let (name, position, term) = (name(session, entry), say.entry(entry.offset), say.term(entry.term));
    match entry.payload {
        Payload::Set { .. } => tr!("cause-write-at", write = name, position = position, term = term),
        _ => tr!("cause-entry-of", entry = name, term = term),
    }
}

/// The entry's short name, or its full name if the short one could also mean another, committed entry.
pub(super) fn distinct_name(session: &Session, entry: EntryId) -> Sentence {
    let (log, is_write) = (session.sim().committed_log(), matches!(entry.payload, Payload::Set { .. }));
    let is_namesake = |at| {
        let other = log.get(at).filter(|it| (at, it.epoch) != (entry.offset, entry.term));
        other.is_some_and(|it| if is_write { it.payload == entry.payload } else { at == entry.offset })
    };
    if (0..log.end_offset()).any(is_namesake) { full_name(session, entry) } else { name(session, entry) }
}

/// The question that the panel asks about a topic, with the node and the entry that it concerns.
#[must_use]
pub fn question(inquiry: &Inquiry, topic: Topic) -> Sentence {
    let (session, (node, entry)) = (inquiry.session(), inquiry.subject(topic));
    let who = language().who(node.unwrap_or(ReplicaId(0)));
    let what = entry.map(|entry| distinct_name(session, entry)).unwrap_or_default();
    match (topic, session.sim().violations().first()) {
        (Topic::Violation, Some(violation)) => {
            tr!("why-violation", property = language().property(wording::words(session), violation.property).0)
        }
        (Topic::Stall, _) => tr!("why-stall"),
        (Topic::Loss, _) if node.is_none() => tr!("why-superseded", entry = what),
        (Topic::Loss, _) => tr!("why-loss", node = who, entry = what),
        (Topic::Read, _) => tr!("why-read", node = who),
        (Topic::Commit, _) => tr!("why-commit", entry = what),
        (Topic::Uncommitted, _) => tr!("why-uncommitted", entry = what),
        (Topic::Election, _) if node.is_none() => tr!("why-no-leader"),
        (Topic::Election, _) => tr!("why-election", node = who),
        (Topic::StepDown, _) => tr!("why-step-down", node = who),
        (Topic::Leader, _) => tr!("why-leader", node = who),
        (Topic::Violation | Topic::Event, _) => tr!("why-event"),
    }
}

/// The term of the election that a chain is about, and its candidates, if it shows several.
pub(super) fn rivals(chain: &Chain) -> Option<(u32, ReplicaSet)> {
    let term_of = |link: &Link| if let Event::StartedElection { term, .. } = link.event { Some(term) } else { None };
    let term = term_of(chain.links.last()?).filter(|_| chain.topic == Topic::Election)?;
    let nodes: ReplicaSet =
        chain.links.iter().filter(|link| term_of(link) == Some(term)).filter_map(|link| link.node).collect();
    (nodes.len() > 1).then_some((term, nodes))
}

/// The heading above a chain: its [`question`], or a more specific one that names a lost write or competing candidates.
#[must_use]
pub fn title(inquiry: &Inquiry, chain: &Chain) -> Sentence {
    let property = inquiry.session().sim().violations().first().map(|violation| violation.property);
    match chain.entry.filter(|entry| matches!(entry.payload, Payload::Set { .. })) {
        Some(entry) if (chain.topic, property) == (Topic::Violation, Some(Property::LeaderCompleteness)) => {
            tr!("why-write-lost", entry = name(inquiry.session(), entry))
        }
        _ if let Some((term, nodes)) = rivals(chain) => {
            let say = wording::phrases(inquiry.session());
            tr!("why-rivals", nodes = say.nodes(nodes), term = say.term(term))
        }
        _ => question(inquiry, chain.topic),
    }
}

/// The user's action that was the event with this number, if that event was an action.
pub(super) fn action(session: &Session, step: u64) -> Option<Action> {
    session.actions().iter().find(|placed| placed.step + 1 == step).map(|placed| placed.command)
}

/// Describes one event of a chain, such as a vote or a commit.
#[must_use]
pub fn sentence(inquiry: &Inquiry, link: &Link) -> Sentence {
    let session = inquiry.session();
    let is_kraft = wording::words(session).pulls;
    let (say, who) = (wording::phrases(session), |id| language().who(id));
    let (node, name) = (who(link.node.unwrap_or(ReplicaId(0))), |entry| distinct_name(session, entry));
    match link.event {
        Event::StartedElection { term, told_by: Some(leader), .. } => {
            let message = if is_kraft { "cause-successor" } else { "cause-timeout-now" };
            tr!(message, node = node, leader = who(leader), term = say.term(term))
        }
        Event::RequestedPreVotes { told_by: Some(leader), .. } => {
            tr!("cause-pre-vote-successor", node = node, leader = who(leader))
        }
        Event::RequestedPreVotes { is_forced: true, .. } => tr!("cause-pre-vote-forced", node = node),
        Event::RequestedPreVotes { .. } => tr!("cause-pre-vote", node = node),
        Event::Unheard { obstacle, nodes, to, .. } => obstacles::sentence(session, obstacle, [nodes, to], &link.lost),
        Event::Resigned { note, .. } => clause(say.note(link.node.unwrap_or(ReplicaId(0)), &note)),
        Event::Waiting { entry, term, holders, counted, voters, need } => {
            let is_older = entry.term < term && !commits_older_by_count(session.sim());
            let message = match () {
                () if is_older && session.base().protocol.changes().contains(&"commit_if_on_all") => {
                    "cause-waiting-older-or-all"
                }
                () if is_older && holders.intersection(voters).len() >= need => "cause-waiting-older",
                () if is_older => "cause-waiting-older-minority",
                () if link.node.is_some_and(|id| awaits_sync(session.sim(), id, entry.offset)) => {
                    if !is_kraft && holders.len() == 1 && need > 1 {
                        "cause-waiting-unsent"
                    } else {
                        "cause-waiting-unsynced"
                    }
                }
                () if counted.len() >= need => "cause-waiting-leader",
                () if voters == session.sim().ids().collect() => "cause-waiting",
                () => "cause-waiting-voters",
            };
            let (nodes, voters, term) = (say.nodes(holders), say.nodes(voters), say.term(term));
            tr!(
                message,
                node = node,
                entry = name(entry),
                nodes = nodes,
                count = counted.len(),
                need = need,
                voters = voters,
                term = term,
                entry_word = say.terminology.entry
            )
        }
        Event::Leaderless => tr!("cause-leaderless"),
        Event::Voters { voters } => say.about("cause-voters", voters),
        Event::StartedElection { term, is_forced: true, .. } => tr!("cause-forced", node = node, term = say.term(term)),
        Event::StartedElection { term, leader: None, .. } => tr!("cause-timed-out", node = node, term = say.term(term)),
        Event::StartedElection { term, leader: Some(leader), .. } if is_kraft => {
            tr!("cause-no-fetch", node = node, leader = who(leader), term = say.term(term))
        }
        Event::StartedElection { term, leader: Some(leader), silent_us, .. } => {
            let duration = say.duration(silent_us / 1_000 * 1_000);
            tr!("cause-silence", node = node, leader = who(leader), duration = duration, term = say.term(term))
        }
        Event::Voted { candidate, term, own, theirs, is_second } => {
            let message = match () {
                () if is_second => "cause-voted-again",
                () if theirs.is_behind(own) => "cause-voted-although",
                () if theirs.end == 0 => "cause-voted-empty",
                () if theirs == own => "cause-voted-equal",
                () if theirs.epoch > own.epoch && own.end > 0 => "cause-voted-later",
                () => "cause-voted-longer",
            };
            tr!(message, node = node, candidate = who(candidate), term = say.term(term))
        }
        Event::Elected { term, voters, .. } if voters.is_empty() => {
            tr!("cause-set-up", node = node, term = say.term(term))
        }
        Event::Elected { term, lacks: None, stale_vote: Some(vote), .. } => {
            tr!(
                "cause-elected-stale",
                node = node,
                term = say.term(term),
                voter = who(vote.from),
                earlier = say.term(vote.term)
            )
        }
        Event::Elected { term, voters, lacks: None, .. } => {
            tr!("cause-elected", node = node, term = say.term(term), voters = say.nodes(voters))
        }
        Event::Elected { term, voters, lacks: Some(entry), .. } => {
            tr!(
                "cause-elected-without",
                node = node,
                term = say.term(term),
                voters = say.nodes(voters),
                entry = name(entry)
            )
        }
        Event::SteppedDown { later_term, from, .. } => {
            tr!("cause-stepped-down", node = node, term = say.term(later_term), from = who(from))
        }
        Event::Appended { entry, replaces: Some(old) } => {
            let (entry, term, old) =
                (self::name(session, entry), say.term(entry.term), value(session, Value::Nodes(old)));
            tr!("cause-reconfigured", node = node, entry = entry, term = term, old = old)
        }
        Event::Appended { entry, .. } => {
            tr!("cause-appended", node = node, entry = self::name(session, entry), term = say.term(entry.term))
        }
        Event::Sent { to, prev_log_index: previous, entries, leader_commit: commit } => {
            tr!("cause-sent", node = node, to = who(to), previous = previous, count = entries, commit = commit)
        }
        Event::Stored { entry, from } => tr!("cause-stored", node = node, entry = name(entry), from = who(from)),
        Event::Committed { entry, against: Some(other), .. }
            if full_name(session, entry) == full_name(session, other) =>
        {
            tr!("cause-committed-namesake", node = node, entry = full_name(session, entry))
        }
        Event::Committed { entry, against: Some(other), .. } => {
            tr!(
                "cause-committed-against",
                node = node,
                entry = full_name(session, entry),
                other = full_name(session, other)
            )
        }
        Event::Committed { entry, term, miscounted: Some(response), .. } => {
            let (entry, follower) = (name(entry), who(response.from));
            if response.term < term {
                tr!(
                    "cause-committed-stale",
                    node = node,
                    entry = entry,
                    follower = follower,
                    earlier = say.term(response.term)
                )
            } else {
                tr!("cause-committed-miscounted", node = node, entry = entry, follower = follower)
            }
        }
        Event::Committed { entry, term, holders, is_on_majority, .. } => {
            let sim = session.after_step(link.step).filter(|_| is_on_majority);
            let synced =
                holders.iter().filter(|&id| sim.as_ref().is_none_or(|sim| !awaits_sync(sim, id, entry.offset)));
            let last_term = sim.as_ref().zip(link.node).and_then(|(sim, leader)| {
                Some(entry_on(sim, leader, sim.status(leader)?.committed?.checked_sub(1)?)?.epoch)
            });
            let (nodes, entry_term) = (say.nodes(synced.collect()), say.term(entry.term));
            match () {
                () if !is_on_majority => {
                    tr!("cause-committed-minority", node = node, entry = name(entry), nodes = nodes)
                }
                () if entry.term < term && last_term == Some(term) => {
                    tr!(
                        "cause-committed-with-newer",
                        node = node,
                        entry = name(entry),
                        term = entry_term,
                        entry_word = say.terminology.entry,
                        own_term = say.term(term)
                    )
                }
                () if entry.term < term => {
                    tr!("cause-committed-older", node = node, entry = name(entry), term = entry_term, nodes = nodes)
                }
                () => tr!("cause-committed", node = node, entry = name(entry), nodes = nodes),
            }
        }
        Event::LearnedCommit { entry, against: None, .. } => tr!("cause-learned", node = node, entry = name(entry)),
        Event::LearnedCommit { entry, has_rejected, against: Some(other) } => {
            let message = if has_rejected { "cause-learned-rejected" } else { "cause-learned-against" };
            tr!(message, node = node, entry = name(entry), position = say.entry(entry.offset), other = name(other))
        }
        Event::Lost { entry, how } => match how {
            Loss::Truncated(from) => tr!("cause-truncated", node = node, entry = name(entry), from = who(from)),
            Loss::Wiped => tr!("cause-wiped", node = node, entry = name(entry)),
            Loss::Backup => tr!("cause-backup", node = node, entry = name(entry)),
            Loss::Damaged => tr!("cause-damaged", node = node, entry = name(entry)),
            Loss::Unsynced => tr!("cause-unsynced", node = node, entry = name(entry)),
        },
        Event::Read { key, value, misses, .. } => {
            let result = value.map_or_else(|| label!("rpc-no-value"), |value| language().write(key, value));
            match misses {
                Some(entry) => tr!("cause-read-stale", node = node, result = result, entry = name(entry)),
                None => tr!("cause-read", node = node, result = result),
            }
        }
        Event::Fault { .. } | Event::Request { .. } | Event::Setting { .. } => {
            link.factor.as_ref().map(|factor| factors::sentence(session, factor)).unwrap_or_default()
        }
        Event::Repaired { .. } => {
            link.factor.as_ref().map(|factor| factors::repair(session, factor)).unwrap_or_default()
        }
        Event::Premise { kind } => factors::premise(session, kind),
        Event::Violated => match session.sim().violations().first().map(|it| (it.property, say.term(it.epoch))) {
            Some((Property::MonotonicEpoch, term)) => tr!("cause-term-decreased", node = node, term = term),
            _ => first_violation(session.sim(), say).map(clause).unwrap_or_default(),
        },
        Event::Stalled => inquiry.stall().map(|it| clause(stall::finding(say, it))).unwrap_or_default(),
        Event::Other => describe(session, link.step),
    }
    .capital()
}

/// Why a changed rule is safe or unsafe in general.
#[must_use]
pub fn argument(change: &str) -> String {
    label!(&format!("argument-{}", change.replace('_', "-")))
}
