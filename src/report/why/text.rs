//! The text of the *Why?* panel: the question, such as "Why is node 2 the leader?", and one sentence for each [`Link`]
//! of the answer. The answer is a [`Chain`] of causes, and a link is one event in it.

use super::event::{describe, describe_fully, describe_note, describe_protection};
use super::{factors, obstacles};
use crate::cause::{Chain, EntryId, Event, Inquiry, Link, Loss, ResultQuestion, Topic};
use crate::explain::{commits_older_by_count, entry_on};
use crate::outcome::candidate_status::candidate_status;
use crate::raft::{Payload, ReplicaId, ReplicaSet, RoleKind, RuleChange, Value, Variant};
use crate::report::entry_names::{initial_entry_name, write_text};
use crate::report::narration::defeat::{describe_defeat, describe_vacancies};
use crate::report::narration::{requests, stall, violation};
use crate::report::values::format_value;
use crate::report::wording::{self, language};
use crate::requests::{OpenRequest, Request, awaits_sync};
use crate::session::Session;
use crate::sim::{Command, Property};
use crate::text::{Part, Referent, Sentence};
use crate::{label, tr};

/// Names a log entry: a client's write by its value, a configuration by its voters, and any other entry by its index.
pub fn entry_name(session: &Session, entry: EntryId) -> Sentence {
    if let Some(name) = initial_entry_name(session, entry.offset, entry.term) {
        return name;
    }
    match entry.payload {
        Payload::Set { key, value } => {
            Part::Subject(Referent::Entry(entry.offset), language().write(key, value).into()).into()
        }
        Payload::Members { old: old_voters, .. } if !old_voters.is_empty() => tr!("cause-joint-configuration"),
        Payload::Members { voters, .. } | Payload::Voters { members: voters, .. } => {
            tr!("cause-configuration", voters = format_value(session, Value::Nodes(voters)))
        }
        Payload::Add { .. } => {
            let position_text = wording::phrases(session).entry(entry.offset);
            tr!("cause-command", entry = position_text, command = language().payload(entry.payload))
        }
        _ => wording::phrases(session).entry(entry.offset),
    }
}

/// The name with the index and the term, which tell two entries with the same content apart.
fn full_entry_name(session: &Session, entry: EntryId) -> Sentence {
    let phrases = wording::phrases(session);
    let (name, position_text, term) =
        (entry_name(session, entry), phrases.entry(entry.offset), phrases.term(entry.term));
    match entry.payload {
        _ if session.has_invented_value(entry.offset, entry.term) => name,
        Payload::Set { .. } => tr!("cause-write-at", write = name, position = position_text, term = term),
        _ => tr!("cause-entry-of", entry = name, term = term),
    }
}

/// The entry's short name, or its full name if the short one could also mean another, committed entry.
pub(super) fn unambiguous_entry_name(session: &Session, entry: EntryId) -> Sentence {
    let (log, is_write) = (session.sim().committed_log(), matches!(entry.payload, Payload::Set { .. }));
    let has_same_name = |offset| {
        let other_entry =
            log.get(offset).filter(|other_entry| (offset, other_entry.epoch) != (entry.offset, entry.term));
        other_entry.is_some_and(
            |other_entry| if is_write { other_entry.payload == entry.payload } else { offset == entry.offset },
        )
    };
    if (0..log.end_offset()).any(has_same_name) { full_entry_name(session, entry) } else { entry_name(session, entry) }
}

fn request_noun(open: OpenRequest) -> Sentence {
    match open.request {
        Request::Transfer { .. } => tr!("cause-the-transfer"),
        Request::Membership { .. } => tr!("cause-the-change"),
        Request::Read(_) | Request::Write(_) => tr!("cause-the-read"),
    }
}

fn request_question(open: OpenRequest) -> Sentence {
    match open.request {
        Request::Transfer { to } => tr!("why-transfer-waits", node = language().who(to)),
        Request::Membership { .. } => tr!("why-change-waits"),
        Request::Read(_) | Request::Write(_) => tr!("why-read-waits"),
    }
}

fn result_question(result: ResultQuestion) -> Sentence {
    match result {
        ResultQuestion::Retry(_) => tr!("why-retry"),
        ResultQuestion::Duplicate(write) => {
            tr!("why-committed-twice", write = write_text(write.entry.payload).unwrap_or_default())
        }
        ResultQuestion::CatchUp { node } => tr!("why-behind", node = language().who(node)),
        ResultQuestion::Snapshot { node } => tr!("why-snapshot-needed", node = language().who(node)),
        ResultQuestion::Configuration => tr!("why-configuration"),
        ResultQuestion::GivenUp(open) => {
            tr!("why-given-up", node = language().who(open.node), request = request_noun(open))
        }
    }
}

/// The question that the panel asks about a topic, with the node and the entry that it concerns.
#[must_use]
pub fn question(inquiry: &Inquiry, topic: Topic) -> Sentence {
    let (session, (node, entry)) = (inquiry.session(), inquiry.subject(topic));
    // A topic without a node does not use this name.
    let node_name = language().who(node.unwrap_or(ReplicaId(0)));
    let entry_name = entry.map(|entry| unambiguous_entry_name(session, entry)).unwrap_or_default();
    match (topic, session.sim().violations().first()) {
        (Topic::Violation, Some(violation)) => {
            let (property_name, _) = wording::phrases(session).property(violation.property);
            tr!("why-violation", property = property_name)
        }
        (Topic::Stall, _) => tr!("why-stall"),
        (Topic::Loss, _) if node.is_none() => tr!("why-superseded", entry = entry_name),
        (Topic::Loss, _) => tr!("why-loss", node = node_name, entry = entry_name),
        (Topic::Read, _) => tr!("why-read", node = node_name),
        (Topic::Commit, _) => tr!("why-commit", entry = entry_name),
        (Topic::Uncommitted, _) => tr!("why-uncommitted", entry = entry_name),
        (Topic::Election, _) if node.is_none() => tr!("why-no-leader"),
        (Topic::Election, _) => tr!("why-election", node = node_name),
        (Topic::Defeat, _) if inquiry.is_pre_vote_lost() => tr!("why-pre-vote-lost", node = node_name),
        (Topic::Defeat, _) => tr!("why-election-lost", node = node_name),
        (Topic::StepDown, _) => tr!("why-step-down", node = node_name),
        (Topic::Leader, _) => tr!("why-leader", node = node_name),
        (Topic::Request, _) if let Some(open) = inquiry.request() => request_question(open),
        (Topic::Result, _) if let Some((result, _)) = inquiry.result() => result_question(result),
        (Topic::Violation | Topic::Event | Topic::Request | Topic::Result, _) => tr!("why-event"),
    }
}

/// The term of the election that a chain is about, and its candidates, if it shows several.
pub(super) fn competing_candidates(cause_chain: &Chain) -> Option<(u32, ReplicaSet)> {
    let term_of =
        |chain_link: &Link| if let Event::StartedElection { term, .. } = chain_link.event { Some(term) } else { None };
    let term = term_of(cause_chain.links.last()?).filter(|_| cause_chain.topic == Topic::Election)?;
    let candidacies = cause_chain.links.iter().filter(|chain_link| term_of(chain_link) == Some(term));
    let nodes: ReplicaSet = candidacies.filter_map(|chain_link| chain_link.node).collect();
    (nodes.len() > 1).then_some((term, nodes))
}

/// The heading above a chain: its [`question`], or a more specific one that names a lost write or competing candidates.
#[must_use]
pub fn title(inquiry: &Inquiry, cause_chain: &Chain) -> Sentence {
    let property = inquiry.session().sim().violations().first().map(|violation| violation.property);
    match cause_chain.entry.filter(|entry| matches!(entry.payload, Payload::Set { .. })) {
        Some(entry) if (cause_chain.topic, property) == (Topic::Violation, Some(Property::LeaderCompleteness)) => {
            tr!("why-write-lost", entry = entry_name(inquiry.session(), entry))
        }
        _ if let Some((term, nodes)) = competing_candidates(cause_chain) => {
            let phrases = wording::phrases(inquiry.session());
            tr!("why-rivals", nodes = phrases.nodes(nodes), term = phrases.term(term))
        }
        _ => question(inquiry, cause_chain.topic),
    }
}

/// The user's action that is event number `step`, if there is one. An action is stored with the position before it.
pub fn action_at(session: &Session, step: u64) -> Option<Command> {
    session
        .commands()
        .iter()
        .find(|placed_action| placed_action.step + 1 == step)
        .map(|placed_action| placed_action.command)
}

/// Describes one event of a chain, such as a vote or a commit.
#[must_use]
pub fn link_sentence(inquiry: &Inquiry, chain_link: &Link) -> Sentence {
    let session = inquiry.session();
    let is_kraft = wording::words(session).pulls;
    let (phrases, name_node) = (wording::phrases(session), |id| language().who(id));
    let node = chain_link.node.unwrap_or(ReplicaId(0));
    let (node_name, name_entry) = (name_node(node), |entry| unambiguous_entry_name(session, entry));
    match chain_link.event {
        // A snapshot is told as such, and not by the entries that it brings.
        Event::Stored { .. } | Event::Other
            if matches!(inquiry.result(), Some((ResultQuestion::Snapshot { .. }, step)) if step == chain_link.step) =>
        {
            describe_fully(session, chain_link.step)
        }
        Event::StartedElection { term, .. } if let Some(vacancies) = describe_vacancies(phrases, &chain_link.vacant_terms) => {
            tr!("cause-vacant-terms", vacancies, node = node_name, term = phrases.term(term))
        }
        Event::StartedElection { term, told_by: Some(leader), .. } => {
            let message_id = if is_kraft { "cause-successor" } else { "cause-timeout-now" };
            tr!(message_id, node = node_name, leader = name_node(leader), term = phrases.term(term))
        }
        Event::RequestedPreVotes { told_by: Some(leader), .. } => {
            tr!("cause-pre-vote-successor", node = node_name, leader = name_node(leader))
        }
        Event::RequestedPreVotes { is_forced: true, .. } => tr!("cause-pre-vote-forced", node = node_name),
        Event::RequestedPreVotes { .. } => tr!("cause-pre-vote", node = node_name),
        Event::Unheard { obstacle, nodes, to, .. } => {
            obstacles::obstacle_sentence(session, obstacle, [nodes, to], &chain_link.lost_hops)
        }
        Event::Rejected { note, protection: Some(protection), .. } => describe_protection(node, note, protection),
        Event::Resigned { note, .. } | Event::Rejected { note, .. } | Event::Conceded { note } => {
            describe_note(session, chain_link.step, node, note)
        }
        Event::Defeated { term, is_split: true, .. } => phrases.split_vote(term),
        Event::Defeated { is_pre_vote, .. } => {
            let role = if is_pre_vote { RoleKind::Prospective } else { RoleKind::Candidate };
            describe_defeat(session, role, node, &candidate_status(session, node))
        }
        Event::FetchedFromItself { is_request: true } => tr!("cause-own-fetch", node = node_name),
        Event::FetchedFromItself { .. } => tr!("cause-own-fetch-response", node = node_name),
        // The leader cannot commit yet. `holders` store the entry, but it has learned that only of `known_holders`.
        Event::Waiting { entry, term, holders, counted: known_holders, voters, need: quorum_size } => {
            // An entry of an earlier term is not committed by counting replicas (§5.4.2), unless that rule is off.
            let needs_newer_entry = entry.term < term && !commits_older_by_count(session.sim());
            let message_id = match () {
                () if needs_newer_entry && session.base().protocol.has(Variant::CommitIfOnAll) => {
                    "cause-waiting-older-or-all"
                }
                () if needs_newer_entry && holders.intersection(voters).len() >= quorum_size => "cause-waiting-older",
                () if needs_newer_entry => "cause-waiting-older-minority",
                () if chain_link.node.is_some_and(|id| awaits_sync(session.sim(), id, entry.offset)) => {
                    // This Raft leader syncs an entry before it sends it, so no follower has it yet.
                    if !is_kraft && holders.len() == 1 && quorum_size > 1 {
                        "cause-waiting-unsent"
                    } else {
                        "cause-waiting-unsynced"
                    }
                }
                () if known_holders.len() >= quorum_size => "cause-waiting-leader",
                () if voters == session.sim().ids().collect() => "cause-waiting",
                () => "cause-waiting-voters",
            };
            let (nodes, voters, term) = (phrases.nodes(holders), phrases.nodes(voters), phrases.term(term));
            tr!(
                message_id,
                node = node_name,
                entry = name_entry(entry),
                nodes = nodes,
                count = known_holders.len(),
                need = quorum_size,
                voters = voters,
                term = term,
                entry_word = phrases.terminology().entry
            )
        }
        Event::Pending { request } => {
            let statement = requests::describe(session, request);
            phrases.join([statement.text, statement.reason]).to_clause()
        }
        Event::GaveUp { request } => tr!("cause-gives-up", node = node_name, request = request_noun(request)),
        Event::Leaderless => tr!("cause-leaderless"),
        Event::Voters { voters } => phrases.about_nodes("cause-voters", voters),
        Event::StartedElection { term, is_forced: true, .. } => {
            tr!("cause-forced", node = node_name, term = phrases.term(term))
        }
        Event::StartedElection { term, leader: None, .. } => {
            tr!("cause-timed-out", node = node_name, term = phrases.term(term))
        }
        Event::StartedElection { term, leader: Some(leader), .. } if is_kraft => {
            tr!("cause-no-fetch", node = node_name, leader = name_node(leader), term = phrases.term(term))
        }
        Event::StartedElection { term, leader: Some(leader), silent_us, .. } => {
            // Rounded down to whole milliseconds.
            let duration = phrases.duration(silent_us / 1_000 * 1_000);
            tr!(
                "cause-silence",
                node = node_name,
                leader = name_node(leader),
                duration = duration,
                term = phrases.term(term)
            )
        }
        Event::Voted { candidate, term, own: voter_log_end, theirs: candidate_log_end, is_second: is_second_vote } => {
            let message_id = match () {
                () if is_second_vote => "cause-voted-again",
                () if candidate_log_end.is_behind(voter_log_end) => "cause-voted-although",
                () if candidate_log_end.end == 0 => "cause-voted-empty",
                () if candidate_log_end == voter_log_end => "cause-voted-equal",
                () if candidate_log_end.epoch > voter_log_end.epoch && voter_log_end.end > 0 => "cause-voted-later",
                () => "cause-voted-longer",
            };
            tr!(message_id, node = node_name, candidate = name_node(candidate), term = phrases.term(term))
        }
        // The user made the node a leader, without an election.
        Event::Elected { term, voters, .. } if voters.is_empty() => {
            tr!("cause-set-up", node = node_name, term = phrases.term(term))
        }
        Event::Elected { term, lacks: None, stale_vote: Some(vote), .. } => {
            let (voter, earlier_term) = (name_node(vote.from), phrases.term(vote.term));
            tr!(
                "cause-elected-stale",
                node = node_name,
                term = phrases.term(term),
                voter = voter,
                earlier = earlier_term
            )
        }
        Event::Elected { term, voters, lacks: None, .. } => {
            tr!("cause-elected", node = node_name, term = phrases.term(term), voters = phrases.nodes(voters))
        }
        Event::Elected { term, voters, lacks: Some(entry), .. } => {
            let (term, voters) = (phrases.term(term), phrases.nodes(voters));
            tr!("cause-elected-without", node = node_name, term = term, voters = voters, entry = name_entry(entry))
        }
        Event::SteppedDown { later_term, from, .. } => {
            tr!("cause-stepped-down", node = node_name, term = phrases.term(later_term), from = name_node(from))
        }
        Event::Appended { entry, replaces: Some(old_voters) } => {
            let (entry, term, old_voters) =
                (entry_name(session, entry), phrases.term(entry.term), format_value(session, Value::Nodes(old_voters)));
            tr!("cause-reconfigured", node = node_name, entry = entry, term = term, old = old_voters)
        }
        Event::Appended { entry, .. } => {
            tr!("cause-appended", node = node_name, entry = entry_name(session, entry), term = phrases.term(entry.term))
        }
        Event::Sent { to, prev_log_index, entries: entry_count, leader_commit } => {
            tr!(
                "cause-sent",
                node = node_name,
                to = name_node(to),
                previous = prev_log_index,
                count = entry_count,
                commit = leader_commit
            )
        }
        Event::Stored { entry, from } => {
            tr!("cause-stored", node = node_name, entry = name_entry(entry), from = name_node(from))
        }
        // The entry conflicts with `other_entry`. Their names can be equal although their contents differ.
        Event::Committed { entry, against: Some(other_entry), .. } => {
            let (entry, other_entry) = (full_entry_name(session, entry), full_entry_name(session, other_entry));
            if entry == other_entry {
                tr!("cause-committed-namesake", node = node_name, entry = entry)
            } else {
                tr!("cause-committed-against", node = node_name, entry = entry, other = other_entry)
            }
        }
        // A response made the leader count a follower that does not store the entry.
        Event::Committed { entry, term, miscounted: Some(response), .. } => {
            let (entry, follower) = (name_entry(entry), name_node(response.from));
            if response.term < term {
                let earlier_term = phrases.term(response.term);
                tr!(
                    "cause-committed-stale",
                    node = node_name,
                    entry = entry,
                    follower = follower,
                    earlier = earlier_term
                )
            } else {
                tr!("cause-committed-miscounted", node = node_name, entry = entry, follower = follower)
            }
        }
        Event::Committed { entry, term, holders, is_on_majority, .. } => {
            // For a commit on a majority, name only the nodes that had synced the entry by then.
            let sim = session.after_step(chain_link.step).filter(|_| is_on_majority);
            let synced_holders =
                holders.iter().filter(|&id| sim.as_ref().is_none_or(|sim| !awaits_sync(sim, id, entry.offset)));
            let last_committed_term = sim.as_ref().zip(chain_link.node).and_then(|(sim, leader)| {
                Some(entry_on(sim, leader, sim.status(leader)?.committed?.checked_sub(1)?)?.epoch)
            });
            let (nodes, entry_term) = (phrases.nodes(synced_holders.collect()), phrases.term(entry.term));
            match () {
                () if !is_on_majority => {
                    tr!("cause-committed-minority", node = node_name, entry = name_entry(entry), nodes = nodes)
                }
                () if entry.term < term && last_committed_term == Some(term) => {
                    tr!(
                        "cause-committed-with-newer",
                        node = node_name,
                        entry = name_entry(entry),
                        term = entry_term,
                        entry_word = phrases.terminology().entry,
                        own_term = phrases.term(term)
                    )
                }
                () if entry.term < term => {
                    tr!(
                        "cause-committed-older",
                        node = node_name,
                        entry = name_entry(entry),
                        term = entry_term,
                        nodes = nodes
                    )
                }
                () => tr!("cause-committed", node = node_name, entry = name_entry(entry), nodes = nodes),
            }
        }
        Event::LearnedCommit { entry, against: None, .. } => {
            tr!("cause-learned", node = node_name, entry = name_entry(entry))
        }
        Event::LearnedCommit { entry, has_rejected, against: Some(other_entry) } => {
            let message_id = if has_rejected { "cause-learned-rejected" } else { "cause-learned-against" };
            let position_text = phrases.entry(entry.offset);
            tr!(
                message_id,
                node = node_name,
                entry = name_entry(entry),
                position = position_text,
                other = name_entry(other_entry)
            )
        }
        Event::Lost { entry, how: loss } => match loss {
            Loss::Truncated(from) => {
                tr!("cause-truncated", node = node_name, entry = name_entry(entry), from = name_node(from))
            }
            Loss::Wiped => tr!("cause-wiped", node = node_name, entry = name_entry(entry)),
            Loss::Backup => tr!("cause-backup", node = node_name, entry = name_entry(entry)),
            Loss::Damaged => tr!("cause-damaged", node = node_name, entry = name_entry(entry)),
            Loss::Unsynced => tr!("cause-unsynced", node = node_name, entry = name_entry(entry)),
        },
        Event::Read { key, value, misses: missed_entry, .. } => {
            let result = value.map_or_else(|| label!("rpc-no-value"), |value| language().write(key, value));
            match missed_entry {
                Some(entry) => tr!("cause-read-stale", node = node_name, result = result, entry = name_entry(entry)),
                None => tr!("cause-read", node = node_name, result = result),
            }
        }
        // A link's `factor` is the fault, client request or unusual setting that it describes.
        Event::Fault { commands, .. } if !chain_link.lost_hops.is_empty() => {
            obstacles::drop_sentence(session, commands, &chain_link.lost_hops)
        }
        Event::Fault { .. } | Event::Request { .. } | Event::Setting { .. } => {
            chain_link.factor.as_ref().map(|factor| factors::sentence(session, factor)).unwrap_or_default()
        }
        Event::Repaired { .. } => {
            chain_link.factor.as_ref().map(|factor| factors::repair_sentence(session, factor)).unwrap_or_default()
        }
        Event::Premise { kind } => factors::premise_sentence(session, kind),
        Event::Violated => match session.sim().violations().first() {
            Some(violation) if violation.property == Property::MonotonicEpoch => {
                tr!("cause-term-decreased", node = node_name, term = phrases.term(violation.epoch))
            }
            Some(&first) => {
                violation::describe(session.sim(), phrases, first, /* missing_write */ None).to_clause()
            }
            None => Sentence::default(),
        },
        Event::Stalled => inquiry.stall().map(|stall| stall::describe(session, stall).to_clause()).unwrap_or_default(),
        Event::Other => describe(session, chain_link.step, chain_link.sent_hop),
    }
    .capital()
}

/// Why a changed rule is safe or unsafe in general.
#[must_use]
pub fn rule_change_argument(change: RuleChange) -> String {
    label!(&format!("argument-{}", change.name().replace('_', "-")))
}
