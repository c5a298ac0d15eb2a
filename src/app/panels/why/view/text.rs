//! The sentences of a chain of causes.

use super::event::{clause, describe, rejection};
use crate::app::common::view::values::value;
use crate::app::common::view::wording::{self, language};
use crate::app::stage::narration::view::headline::first_violation;
use crate::app::stage::narration::view::stall;
use crate::cause::{Chain, Difference, Effect, EntryId, Event, Inquiry, Link, Loss, Remark, Topic, Variable};
use crate::raft::{Payload, QUORUM, ReplicaId, Value};
use crate::session::Session;
use crate::sim::{Action, Command, Property};
use crate::text::{Part, Phrases, Sentence, Thing};
use crate::{label, tr};

/// A write by its value, a configuration by its voters, and any other entry by its index.
pub(super) fn name(session: &Session, entry: EntryId) -> Sentence {
    match entry.payload {
        Payload::Set { key, value } => {
            Part::Thing(Thing::Entry(entry.offset), language().write(key, value).into()).into()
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

/// The question of a topic.
#[must_use]
pub fn question(inquiry: &Inquiry, topic: Topic) -> Sentence {
    let (session, (node, entry)) = (inquiry.session(), inquiry.subject(topic));
    let who = language().who(node.unwrap_or(ReplicaId(0)));
    let what = entry.map(|entry| name(session, entry)).unwrap_or_default();
    match (topic, session.sim().violations().first()) {
        (Topic::Violation, Some(violation)) => {
            tr!("why-violation", property = language().property(wording::words(session), violation.property).0)
        }
        (Topic::Stall, _) => tr!("why-stall"),
        (Topic::Loss, _) if node.is_none() => tr!("why-superseded", entry = what),
        (Topic::Loss, _) => tr!("why-loss", node = who, entry = what),
        (Topic::Read, _) => tr!("why-read", node = who),
        (Topic::Commit, _) => tr!("why-commit", entry = what),
        (Topic::StepDown, _) => tr!("why-step-down", node = who),
        (Topic::Leader, _) => tr!("why-leader", node = who),
        (Topic::Violation | Topic::Event, _) => tr!("why-event"),
    }
}

/// The question of a chain, which can name the write that a violation loses.
#[must_use]
pub fn title(inquiry: &Inquiry, chain: &Chain) -> Sentence {
    let property = inquiry.session().sim().violations().first().map(|violation| violation.property);
    match chain.entry.filter(|entry| matches!(entry.payload, Payload::Set { .. })) {
        Some(entry) if (chain.topic, property) == (Topic::Violation, Some(Property::LeaderCompleteness)) => {
            tr!("why-write-lost", entry = name(inquiry.session(), entry))
        }
        _ => question(inquiry, chain.topic),
    }
}

pub(super) fn action(session: &Session, step: u64) -> Option<Action> {
    session.actions().iter().find(|placed| placed.step + 1 == step).map(|placed| placed.command)
}

#[must_use]
pub fn sentence(inquiry: &Inquiry, link: &Link) -> Sentence {
    let session = inquiry.session();
    let (say, who) = (wording::phrases(session), |id| language().who(id));
    let (node, name) = (who(link.node.unwrap_or(ReplicaId(0))), |entry| name(session, entry));
    match link.event {
        Event::StartedElection { term, is_forced: true, .. } => tr!("cause-forced", node = node, term = say.term(term)),
        Event::StartedElection { term, leader: None, .. } => tr!("cause-timed-out", node = node, term = say.term(term)),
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
        Event::Appended { entry } => {
            tr!("cause-appended", node = node, entry = name(entry), term = say.term(entry.term))
        }
        Event::Sent { to, prev_log_index: previous, entries, leader_commit: commit } => {
            tr!("cause-sent", node = node, to = who(to), previous = previous, count = entries, commit = commit)
        }
        Event::Stored { entry, from } => tr!("cause-stored", node = node, entry = name(entry), from = who(from)),
        Event::Committed { entry, against: Some(other), .. } => {
            tr!("cause-committed-against", node = node, entry = name(entry), other = name(other))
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
            let (nodes, entry_term) = (say.nodes(holders), say.term(entry.term));
            match () {
                () if !is_on_majority => {
                    tr!("cause-committed-minority", node = node, entry = name(entry), nodes = nodes)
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
        Event::Fault { actions } => match action(session, link.step) {
            Some(Action::Command(Command::Drop { .. })) if actions > 1 => tr!("cause-dropped", count = actions),
            Some(_) if actions > 1 => tr!("cause-blocked", count = actions),
            action => action.map(|action| clause(wording::action_sentence(session, &action))).unwrap_or_default(),
        },
        Event::Violated => first_violation(session.sim(), say).map(clause).unwrap_or_default(),
        Event::Stalled => inquiry.stall().map(|it| clause(stall::finding(say, it))).unwrap_or_default(),
        Event::Other => describe(session, link.step),
    }
    .capital()
}

/// The numbers of the links that are causes.
pub fn causes(chain: &Chain) -> impl Iterator<Item = usize> {
    (1..).zip(&chain.links).filter(|(_, link)| link.is_cause).map(|(number, _)| number)
}

#[must_use]
pub fn numbers(all: impl Iterator<Item = impl ToString>) -> String {
    all.map(|it| it.to_string())
        .reduce(|list, next| label!("answer-list", list = list, next = next))
        .unwrap_or_default()
}

fn difference(session: &Session, difference: &Difference) -> Sentence {
    let words = wording::words(session);
    match difference {
        Difference::Decision(id, note) => {
            tr!("cause-standard-decision", decision = clause(Phrases::standard(language(), words).note(*id, note)))
        }
        Difference::Rejection(event) => tr!("cause-standard-decision", decision = rejection(session, event)),
        Difference::Joint(id) => tr!("cause-standard-joint", node = language().who(*id)),
        Difference::NoAnswer(id) => tr!("cause-standard-no-answer", node = language().who(*id)),
        Difference::State(id, variables) => {
            let [(name, standard), (_, actual)] = variables.map(|variable| {
                let (name, it) = match variable {
                    Variable::Term(term) => (words.fields[1].to_owned(), Value::Number(term.into())),
                    Variable::Vote(vote) => (words.fields[3].to_owned(), Value::Node(vote)),
                    Variable::Commit(end) => {
                        (words.committed.0.to_owned(), end.map_or(Value::Node(None), Value::Number))
                    }
                    Variable::Matched(peer, end) => {
                        (format!("{}[{}]", words.peers[0], wording::short(session, peer)), Value::Number(end))
                    }
                    Variable::LogLength(length) => (label!("cause-log-length"), Value::Number(length)),
                    Variable::Sessions(count) => (label!("cause-sessions"), Value::Number(count)),
                    Variable::Voters(voters) => (label!("cause-voter-set"), Value::Nodes(voters)),
                };
                (name, value(session, it))
            });
            tr!("cause-standard-state", node = language().who(*id), name = name, standard = standard, actual = actual)
        }
        Difference::Other => tr!("cause-standard-other"),
    }
}

#[must_use]
pub fn remark(session: &Session, chain: &Chain, link: &Link) -> Option<Sentence> {
    if let Remark::Deviation(it) = link.remark.as_ref()? {
        return Some(difference(session, it));
    }
    let blame = chain.blame.as_ref()?;
    let result = match blame.effect {
        Effect::Violation => tr!("cause-no-violation"),
        Effect::Stall => tr!("cause-no-stall"),
        Effect::Loss(entry) => tr!("cause-no-loss", entry = name(session, entry)),
        Effect::Election(id) => tr!("cause-no-election", node = language().who(id)),
        Effect::StepDown(id) => tr!("cause-no-step-down", node = language().who(id)),
    };
    Some(match causes(chain).count() {
        1 => tr!("cause-without", result = result),
        _ if blame.is_each_sufficient => tr!("cause-without-all", numbers = numbers(causes(chain)), result = result),
        _ => tr!("cause-without-any", numbers = numbers(causes(chain)), result = result),
    })
}

/// Why a changed rule is safe or unsafe in general.
#[must_use]
pub fn argument(change: &str) -> String {
    label!(&format!("argument-{}", change.replace('_', "-")))
}

/// The general reason behind a chain: what is wrong with a changed rule, or else the rule of the last event.
#[must_use]
pub fn reason(session: &Session, chain: &Chain) -> Option<String> {
    let (protocol, last) = (&session.base().protocol, chain.links.last()?);
    let is_deviation = |link: &Link| matches!(link.remark, Some(Remark::Deviation(_)));
    match (chain.topic, &protocol.changes()[..], protocol.quorum()) {
        (Topic::Violation, [QUORUM], Some(sizes)) if chain.links.iter().any(is_deviation) => {
            let (election, commit, nodes) = (sizes.election, sizes.commit, session.sim().replicas());
            let text = label!("what-if-quorums-disjoint", nodes = nodes, election = election, commit = commit);
            (!sizes.intersects(nodes)).then_some(text)
        }
        (Topic::Violation, &[change], _) if chain.links.iter().any(is_deviation) => Some(argument(change)),
        (Topic::Violation, ..) => session.sim().has_lost_a_disk().then(|| label!("cause-disk-assumption")),
        (Topic::Stall | Topic::Read, ..) => None,
        (Topic::Loss, ..) if !matches!(last.event, Event::Lost { .. }) => None,
        _ => {
            let mut rule = None;
            session.visit_traces(last.step, last.step, &mut |_, trace| rule = wording::rule(session, trace));
            rule.filter(|_| protocol.changes().is_empty()).map(str::to_owned)
        }
    }
}
