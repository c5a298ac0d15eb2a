//! The conclusions that the *Why?* panel adds to the events of a [`Chain`] of causes:
//!
//! - The verdict says what happens when the run is replayed without the suspected causes, such as a crash.
//! - A deviation says what the standard rules would have done, if the user has changed a rule.
//! - The general reason gives the rule or the assumption of the protocol that explains the whole chain.

use super::event::{describe_protection, describe_rejection};
use super::factors::factor_names;
use super::text::{competing_candidates, rule_change_argument, unambiguous_entry_name};
use crate::cause::{
    Blame, Chain, Claim, Difference, Effect, Event, Factor, Inquiry, Link, Loss, Premise, Remark, ResultQuestion,
    Topic, Variable,
};
use crate::raft::{AnyNote, NoteCategory, ReplicaSet, RoleKind, Rpc, Rule, RuleChange, Value};
use crate::report::values::format_value;
use crate::report::wording::{self, language};
use crate::requests::{OpenRequest, Request, Wait};
use crate::session::Session;
use crate::sim::{Command, Property, TraceEventKind};
use crate::text::{Sentence, Terminology};
use crate::{label, tr};

/// The protocol's name for a variable, and its value as text.
fn name_and_value(session: &Session, variable: Variable) -> (String, String) {
    let Terminology { fields, peers, .. } = wording::words(session);
    let (name, value) = match variable {
        Variable::Term(term) => (fields.term.to_owned(), Value::Number(term.into())),
        Variable::Vote(vote) => (fields.vote.to_owned(), Value::Node(vote)),
        // An unknown commit index is displayed like a missing vote.
        Variable::Commit(index) => (fields.commit.to_owned(), index.map_or(Value::Node(None), Value::Number)),
        Variable::Matched(peer, index) => {
            (format!("{}[{}]", peers.match_index, wording::short_node_name(session, peer)), Value::Number(index))
        }
        Variable::LogLength(length) => (label!("cause-log-length"), Value::Number(length)),
        Variable::Sessions(count) => (label!("cause-sessions"), Value::Number(count)),
        Variable::Voters(voters) => (label!("cause-voter-set"), Value::Nodes(voters)),
    };
    (name, format_value(session, value))
}

/// Says what a node would have done under the standard rules.
fn deviation_sentence(session: &Session, difference: &Difference) -> Sentence {
    match difference {
        Difference::Decision(id, note) => {
            let decision = language().for_family(session.base().protocol.family()).note(*id, note).to_clause();
            tr!("cause-standard-decision", decision = decision)
        }
        Difference::LeaderProtection(id, note, protection) => {
            tr!("cause-standard-decision", decision = describe_protection(*id, *note, *protection))
        }
        Difference::Rejection(event) => tr!("cause-standard-decision", decision = describe_rejection(session, event)),
        Difference::Joint(id) => tr!("cause-standard-joint", node = language().who(*id)),
        Difference::NoAnswer(id) => tr!("cause-standard-no-answer", node = language().who(*id)),
        Difference::State(id, variables) => {
            let [(name, standard), (_, actual)] = variables.map(|variable| name_and_value(session, variable));
            tr!("cause-standard-state", node = language().who(*id), name = name, standard = standard, actual = actual)
        }
        Difference::Other => tr!("cause-standard-other"),
    }
}

/// The verdict if there is only one cause. `replay_result` says what happens in the replay without it. The sentence
/// also says if the cause had replaced an earlier fault or setting, or began before the replay and had to be undone.
fn single_cause_verdict(blame: &Blame, replay_result: Sentence) -> Sentence {
    let cause = &blame.causes[0];
    let event_number = blame.branch_step.max(cause.step());
    match cause.replaced_step(&[]) {
        // The initial settings count as actions at position 0.
        Some(0) => tr!("cause-replaces-setting", event = event_number, result = replay_result),
        Some(replaced_step) => {
            tr!("cause-replaces-fault", earlier = replaced_step, event = event_number, result = replay_result)
        }
        None if blame.branch_step > 0 && cause.step() <= blame.branch_step => {
            tr!("cause-undone", event = event_number, result = replay_result)
        }
        None => tr!("cause-without", result = replay_result),
    }
}

/// Names the effect that the replays have tested, such as "to violate safety". The effect can be narrower than
/// the question: a crash ends a leadership, but does not choose the successor.
fn tested_effect(session: &Session, effect: Effect) -> Sentence {
    let phrases = wording::phrases(session);
    match effect {
        Effect::Violation => tr!("effect-violation"),
        Effect::Stall => tr!("effect-stall"),
        Effect::NoQuorum => tr!("effect-no-quorum"),
        Effect::Loss { entry } => tr!("effect-loss", entry = unambiguous_entry_name(session, entry)),
        Effect::Wait { entry } => tr!("effect-wait", entry = unambiguous_entry_name(session, entry)),
        Effect::Unanswered { .. } => tr!("effect-unanswered"),
        Effect::NoTakeover { node } => tr!("effect-no-takeover", node = language().who(node)),
        Effect::NotAdded { nodes } => tr!("effect-not-added", nodes = phrases.nodes(nodes)),
        Effect::Election { node, term } => {
            tr!("effect-election", node = language().who(node), term = phrases.term(term))
        }
        Effect::Timeout { .. } => tr!("effect-timeout"),
        Effect::StepDown { node, .. } => tr!("effect-step-down", node = language().who(node)),
    }
}

/// The second sentence of an event in the chain, if it has one: a deviation or the verdict.
#[must_use]
pub fn remark(session: &Session, chain: &Chain, chain_link: &Link) -> Option<Sentence> {
    if let Remark::Deviation(difference) = chain_link.remark.as_ref()? {
        return Some(deviation_sentence(session, difference));
    }
    let blame = chain.blame.as_ref()?;
    let replay_result = match blame.effect {
        Effect::Violation => tr!("cause-no-violation"),
        Effect::Stall => tr!("cause-no-stall"),
        Effect::NoQuorum => tr!("cause-has-quorum"),
        Effect::Loss { entry } => tr!("cause-no-loss", entry = unambiguous_entry_name(session, entry)),
        Effect::Wait { entry } => tr!("cause-no-wait", entry = unambiguous_entry_name(session, entry)),
        Effect::Unanswered { .. } => tr!("cause-read-answered"),
        Effect::NoTakeover { node } => tr!("cause-takes-over", node = language().who(node)),
        Effect::NotAdded { nodes } => {
            tr!("cause-added", nodes = wording::phrases(session).nodes(nodes), count = nodes.len())
        }
        Effect::Election { node, term } => {
            tr!("cause-no-election", node = language().who(node), term = wording::phrases(session).term(term))
        }
        Effect::Timeout { node, .. } => tr!("cause-no-timeout", node = language().who(node)),
        Effect::StepDown { node, .. } => tr!("cause-no-step-down", node = language().who(node)),
    };
    let (causes, cause_count) = (factor_names(session, &blame.causes, &blame.causes), blame.causes.len());
    let verdict = match blame.claim {
        Claim::EachNeeded | Claim::Together if cause_count == 1 => {
            return Some(tr!("cause-verdict", verdict = single_cause_verdict(blame, replay_result)).capital());
        }
        Claim::EachNeeded => tr!("cause-without-any", causes = causes, result = replay_result),
        Claim::AnySufficient(subset_size) => {
            let effect = tested_effect(session, blame.effect);
            tr!("cause-any-suffice", size = subset_size, causes = causes, effect = effect, result = replay_result)
        }
        Claim::Together => tr!("cause-without-all", causes = causes, result = replay_result),
        Claim::Sufficient => tr!("cause-suffices", causes = causes, effect = tested_effect(session, blame.effect)),
    };
    // A cause may have overwritten an earlier fault, as one partition replaces another. A replay without the cause does
    // not bring that fault back, and the verdict has to say so.
    let remedies = blame.remedies().into_iter();
    let replacing_faults: Vec<Factor> = remedies
        .flat_map(|remedy| remedy.iter().filter(|factor| factor.replaced_step(remedy).is_some()))
        .cloned()
        .collect();
    let verdict = if replacing_faults.is_empty() {
        verdict
    } else {
        tr!("cause-not-restored", verdict = verdict, causes = factor_names(session, &replacing_faults, &blame.causes))
    };
    // The replays branch off the run at `branch_step`. If a cause is older, the verdict holds only from there on.
    let precedes_replays = blame.branch_step > 0 && blame.causes[0].step() <= blame.branch_step;
    if precedes_replays {
        return Some(tr!("cause-verdict-from", verdict = verdict, event = blame.branch_step).capital());
    }
    Some(tr!("cause-verdict", verdict = verdict).capital())
}

/// The names of some of a verdict's causes.
#[must_use]
pub fn cause_names(session: &Session, blame: &Blame, causes: &[Factor]) -> String {
    wording::plain(session, &factor_names(session, causes, &blame.causes))
}

/// The protocol rule behind an event of the chain. One event can apply several, such as adopting a term and then
/// granting a vote, so this picks the rule that the event's sentence is about. Any other rule of the event is relevant
/// only if the question is about that event itself.
fn applied_rule(session: &Session, topic: Topic, chain_link: &Link) -> Option<&'static str> {
    let describes_event = |note: &AnyNote| match chain_link.event {
        Event::SteppedDown { .. } | Event::Resigned { .. } => {
            note.role_change().is_some_and(|change| change.from == Some(RoleKind::Leader))
        }
        Event::StartedElection { .. } | Event::RequestedPreVotes { .. } => note.role_change().is_some(),
        Event::Elected { .. } => note.role_change().is_some_and(|change| change.to == RoleKind::Leader),
        Event::Committed { .. } => note.summary().category == NoteCategory::Commit,
        _ => false,
    };
    let mut rule = None;
    session.visit_traces(chain_link.step, chain_link.step, &mut |_, trace| {
        let rule_of_note = trace.iter().find_map(|event| match event.kind {
            TraceEventKind::Note(note) if describes_event(&note) => Some(language().rule_of(&note)),
            _ => None,
        });
        rule = rule_of_note.or_else(|| wording::rule(session, trace).filter(|_| topic == Topic::Event));
    });
    rule
}

/// The message with the rule that makes a request wait.
const fn request_rule(open: OpenRequest, is_kraft: bool) -> Option<&'static str> {
    Some(match (open.request, open.wait) {
        (Request::Read(_), Wait::Copies { .. }) | (Request::Write(_), _) => return None,
        (Request::Read(_), _) => "raft-why-read-index",
        (Request::Membership { .. }, _) if is_kraft => "kraft-why-membership",
        (Request::Membership { .. }, Wait::CatchUp { .. }) => "raft-why-catching-up",
        (Request::Membership { .. }, _) => "raft-why-membership",
        (Request::Transfer { .. }, _) => "raft-why-transfer",
    })
}

/// The message with the rule behind a result.
const fn result_rule(result: ResultQuestion, is_kraft: bool) -> Option<&'static str> {
    Some(match result {
        ResultQuestion::Retry(_) | ResultQuestion::Duplicate(_) => "cause-retry-reason",
        ResultQuestion::CatchUp { .. } => return None,
        ResultQuestion::GivenUp(open) => return request_rule(open, is_kraft),
        ResultQuestion::Snapshot { .. } if is_kraft => "kraft-why-snapshot",
        ResultQuestion::Snapshot { .. } => "raft-why-install-snapshot",
        ResultQuestion::Configuration if is_kraft => "kraft-why-membership",
        ResultQuestion::Configuration => "raft-why-membership",
    })
}

/// The general reason behind a chain: what is wrong with a changed rule, or else the rule of the last event.
#[must_use]
pub fn general_reason(inquiry: &Inquiry, chain: &Chain) -> Option<String> {
    let session = inquiry.session();
    let (protocol, last_link) = (&session.base().protocol, chain.links.last()?);
    let is_deviation = |chain_link: &Link| matches!(chain_link.remark, Some(Remark::Deviation(_)));
    let has_premise = |kind| chain.links.iter().any(|chain_link| chain_link.event == Event::Premise { kind });
    let violation = session.sim().violations().first();
    let has_lost_data =
        violation.is_some_and(|violation| session.sim().disk_losses().iter().any(|loss| loss.step <= violation.step));
    let is_low_watermark =
        violation.is_some_and(|violation| violation.property == Property::LeaderHighWatermark) && chain.entry.is_none();
    let is_stale_read = violation.is_some_and(|violation| violation.property == Property::LinearizableReads);
    let terminology = wording::words(session);
    let disk_assumption =
        || label!("cause-disk-assumption", term_word = terminology.epoch, entries_word = terminology.entries);
    // The second element lists the rules that the user has changed.
    match (chain.topic, &protocol.changes()[..], protocol.quorum()) {
        (Topic::Violation, ..) if has_premise(Premise::LocalReads) => Some(label!("cause-local-read-reason")),
        (Topic::Violation, ..) if has_lost_data && chain.blame.is_some() => Some(disk_assumption()),
        (Topic::Violation, [RuleChange::Quorum], Some(quorum_sizes)) if chain.links.iter().any(is_deviation) => {
            let (election_quorum, commit_quorum, node_count) =
                (quorum_sizes.election, quorum_sizes.commit, session.sim().replicas());
            let text = label!(
                "what-if-quorums-disjoint",
                nodes = node_count,
                election = election_quorum,
                commit = commit_quorum
            );
            (!quorum_sizes.intersects(node_count)).then_some(text)
        }
        // A KRaft leader may report a high watermark before a majority has a record of its own epoch.
        (Topic::Violation, [RuleChange::Disabled(Rule::OwnEpoch)], _) if is_low_watermark => {
            Some(label!("cause-watermark-reason"))
        }
        (Topic::Violation, &[change], _) if chain.links.iter().any(is_deviation) => Some(rule_change_argument(change)),
        (Topic::Violation, ..) if has_lost_data => Some(disk_assumption()),
        (Topic::Violation, [], _) if is_stale_read && protocol.has_leases() => Some(label!("cause-lease-assumption")),
        (Topic::Loss, changes, _) => {
            let (sim, entry) = (session.sim(), chain.entry?);
            let is_overwritten = chain.links.iter().any(|chain_link| {
                matches!(chain_link.event, Event::Lost { how: Loss::Truncated(_), .. } | Event::Committed { .. })
            });
            // Losing an entry is safe if it was never committed.
            let is_safe = violation.is_none()
                && sim.ever_committed(entry.offset).is_none_or(|committed_entry| committed_entry.epoch != entry.term);
            if is_safe && !changes.is_empty() {
                return Some(label!(
                    "cause-allowed-loss",
                    entry_word = terminology.entry,
                    protocol = terminology.protocol
                ));
            }
            (is_overwritten && is_safe).then(|| {
                label!("cause-uncommitted-reason", entry_word = terminology.entry, entries_word = terminology.entries)
            })
        }
        // The remaining reasons quote the standard rules, so none is given if any rule was changed.
        (Topic::Violation | Topic::Stall | Topic::Read, ..) | (_, [_, ..], _) => None,
        // `pulls` is true for KRaft, whose followers fetch from the leader.
        (Topic::Uncommitted, ..) if terminology.pulls => Some(label!("kraft-why-high-watermark")),
        (Topic::Uncommitted, ..) => Some(label!("raft-why-committed")),
        (Topic::Request, ..) if let Event::Pending { request } = last_link.event => {
            request_rule(request, terminology.pulls).map(|message_id| label!(message_id))
        }
        (Topic::Result, ..) => result_rule(inquiry.result()?.0, terminology.pulls).map(|message_id| label!(message_id)),
        _ if let Event::Defeated { is_split: true, term, .. } = last_link.event => Some(rivalry_reason(session, term)),
        (Topic::Defeat, ..) => chain.links.iter().find_map(|chain_link| match chain_link.event {
            Event::Rejected { note, .. } => Some(language().rule_of(&note).to_owned()),
            _ => None,
        }),
        _ if let Some((term, _)) = competing_candidates(chain) => Some(rivalry_reason(session, term)),
        _ if last_link.event == Event::Leaderless => None,
        _ => applied_rule(session, chain.topic, last_link).map(str::to_owned),
    }
}

/// Why a term has several candidates. KRaft's fixed fetch timeout is the reason if it made at least two of them stand.
fn rivalry_reason(session: &Session, term: u32) -> String {
    // The followers whose leader has resigned, which ends their wait early.
    let mut told = ReplicaSet::default();
    let mut timed_out = ReplicaSet::default();
    let mut candidates = ReplicaSet::default();
    for (_, trace) in session.traces() {
        let is_forced = trace.iter().any(|event| matches!(event.kind, TraceEventKind::Command(Command::RunNow { .. })));
        for event in trace {
            let node = event.replica;
            match event.kind {
                TraceEventKind::Delivered { summary, .. } if summary.kind.rpc() == Some(Rpc::EndQuorumEpoch) => {
                    told.insert(node);
                }
                TraceEventKind::Note(note) if let Some(change) = note.role_change() => {
                    if change.to == RoleKind::Candidate && change.epoch == term && timed_out.contains(node) {
                        candidates.insert(node);
                    }
                    timed_out.remove(node);
                    if change.from == Some(RoleKind::Follower) {
                        if change.to == RoleKind::Prospective && !is_forced && !told.contains(node) {
                            timed_out.insert(node);
                        }
                        told.remove(node);
                    }
                }
                _ => {}
            }
        }
    }
    let has_fetch_timeout = wording::words(session).pulls;
    label!(if has_fetch_timeout && candidates.len() > 1 { "cause-fetch-timeout-reason" } else { "cause-rivals-reason" })
}
