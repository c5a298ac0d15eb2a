//! The *brief* is the sentence below the headline after *Step*. It describes the last notable [`Change`], such as a vote
//! or a commit.
//!
//! `Phrases::brief` has a general sentence for each kind of change. This file gathers the facts for it, and handles the
//! cases in which it would be misleading.

use super::disks;
use super::write_names::rename_writes;
use crate::explain::{Change, Write, entry_on, is_forced_timeout, is_superseded};
use crate::milestone::Milestone;
use crate::raft::{Entry, NoteCategory, Payload, Replica, ReplicaId, ReplicaSet, RoleCause, RoleKind};
use crate::report::entry_names::{control_entry_name, list_writes, message_name};
use crate::report::inputs::{as_if_scheduled, told_inputs};
use crate::report::wording;
use crate::session::{HeartbeatObstacle, LostHeartbeat, Session};
use crate::sim::{Command, Input, InputSource, Sim, TraceEvent, TraceEventKind, client_id, notes_of};
use crate::text::{ChangeContext, Sentence};
use crate::tr;

/// The node that a change is about.
fn changed_node(change: Change) -> Option<ReplicaId> {
    match change {
        Change::Elected { leader: id, .. }
        | Change::Committed { leader: id, .. }
        | Change::Campaigns(id)
        | Change::Counted { candidate: id, .. }
        | Change::Stopped(id)
        | Change::Started(id)
        | Change::Deposed(id)
        | Change::Role(id)
        | Change::Vote { by: id, .. }
        | Change::Log(id)
        | Change::Truncated(id)
        | Change::Noted { by: id, .. }
        | Change::Refused { by: id, .. } => Some(id),
        Change::Network => None,
    }
}

/// Gathers the facts that the general sentence needs, such as the size of a majority and the changed node's role.
fn change_context(session: &Session, step: u64, change: Change) -> ChangeContext {
    let sim = session.sim();
    // The voters and their quorum. `committers` are the same nodes with the quorum for a commit, which a run may set
    // separately from that for an election.
    let voters = match change {
        // A leader of a later term may have another configuration.
        Change::Elected { leader, .. } => sim.votes(leader).map_or_else(|| sim.voters(), |votes| votes.voters),
        _ if sim.leader().is_none() => sim.voters(),
        _ => sim.committers(),
    };
    let status = changed_node(change).and_then(|id| sim.status(id));
    let log = changed_node(change).and_then(|id| sim.log(id));
    let last_offset_and_log = log.and_then(|log| Some((log.end_offset().checked_sub(1)?, log)));
    let newest_entry = last_offset_and_log.and_then(|(offset, log)| Some((offset, log.get(offset)?)));
    let write = match newest_entry {
        Some((offset, Entry { payload: Payload::Set { key, value }, .. })) => Some(Write { key, value, offset }),
        _ => None,
    };
    let known_leader = status.and_then(|status| status.leader);
    let is_running = |leader: &ReplicaId| sim.replica(*leader).is_some();
    let active_voters: ReplicaSet =
        sim.ids().filter(|&id| is_running(&id) && !sim.is_paused(id) && sim.is_voter(id)).collect();
    ChangeContext {
        quorum_size: voters.needed_with(active_voters),
        voters: voters.all(),
        running_voter_count: active_voters.len(),
        role: changed_node(change).and_then(|id| sim.replica(id)).map(|replica| replica.status().role),
        epoch: status.map_or(0, |status| status.epoch),
        leader: known_leader.filter(is_running),
        stopped_leader: known_leader.filter(|leader| !is_running(leader)),
        write,
        // The newest entry can never be committed.
        is_conflicting: newest_entry.is_some_and(|(offset, entry)| is_superseded(sim, offset, entry)),
        has_new_voters: matches!(
            newest_entry,
            Some((_, Entry { payload: Payload::Voters { .. } | Payload::Members { .. }, .. }))
        ),
        is_connected: sim.is_whole(),
        // Commands that came with a link or a lesson are not the user's, and cannot be undone.
        is_forced: session.to_undo().is_some() && session.trace_at(step).is_some_and(is_forced_timeout),
    }
}

/// The brief for a change of the network, unless it is fully connected or the general wording of a partition fits.
fn network_brief(sim: &Sim, trace: &[TraceEvent]) -> Option<Sentence> {
    let changed_link = trace.iter().find_map(|event| match event.kind {
        TraceEventKind::Command(Command::SetCut { from, to, .. }) => Some((from, to)),
        _ => None,
    });
    let describe_link = |message_id, (from, to)| {
        let language = wording::language();
        Some(tr!(message_id, from = language.who(from), to = language.who(to)))
    };
    let endpoints: Vec<_> = sim.ids().chain((0..).take(sim.clients().len()).map(client_id)).collect();
    let any_link = |test: &dyn Fn(ReplicaId, ReplicaId) -> bool| {
        sim.ids().any(|node| {
            endpoints.iter().any(|&endpoint| node != endpoint && (test(node, endpoint) || test(endpoint, node)))
        })
    };
    match changed_link {
        _ if sim.is_whole() => None,
        Some((from, to)) if sim.is_cut(from, to) && sim.is_cut(to, from) => {
            describe_link("brief-link-blocked", (from, to))
        }
        Some((from, to)) if sim.is_cut(from, to) => describe_link("command-block-link", (from, to)),
        Some((from, to)) if !sim.is_blocked(from, to) => describe_link("command-restore-link", (from, to)),
        _ if any_link(&|from, to| sim.groups().are_apart(from, to)) => None,
        _ if any_link(&|from, to| sim.is_cut(from, to)) => Some(tr!("brief-links-blocked")),
        _ => Some(tr!("brief-healed")),
    }
}

/// How many of the other running nodes follow a leader in a term.
fn followers_brief(sim: &Sim, leader: ReplicaId, term: u32) -> Sentence {
    let other_statuses = sim.ids().filter(|&id| id != leader).filter_map(|id| Some(sim.replica(id)?.status()));
    let is_following: Vec<bool> = other_statuses
        .map(|status| (status.role, status.leader, status.epoch) == (RoleKind::Follower, Some(leader), term))
        .collect();
    let (count, leader) = (is_following.iter().filter(|&&follows| follows).count(), wording::language().who(leader));
    if count == is_following.len() {
        tr!("brief-all-follow", leader = leader)
    } else {
        tr!("brief-some-follow", count = count, all = is_following.len(), leader = leader)
    }
}

/// The brief for a new role or term, which the general wording takes to be the result of a message from the leader.
fn role_brief(session: &Session, input: &Input, context: &ChangeContext) -> Option<Sentence> {
    let sim = session.sim();
    let is_leading = |leader| sim.status(leader).is_some_and(|status| status.role == RoleKind::Leader);
    match (input.source, context.leader, context.stopped_leader) {
        (InputSource::Message(_), Some(leader), _)
            if context.role == Some(RoleKind::Follower) && is_leading(leader) =>
        {
            Some(followers_brief(sim, leader, context.epoch))
        }
        (InputSource::Message(sender), _, Some(stopped_leader)) if sender == stopped_leader => None,
        (InputSource::Message(_), None, None)
            if notes_of(&input.events).any(|note| note.role_cause() == Some(RoleCause::LaterTerm)) =>
        {
            None
        }
        _ => Some(wording::describe_input(session, as_if_scheduled(&input.events), false)),
    }
}

/// Whether a node that was added to the run has been started only once so far.
fn is_first_start(session: &Session, id: ReplicaId) -> bool {
    let past_actions = session.past_commands().iter();
    let start_commands = past_actions.map(|action| action.command).filter(
        |command| matches!(*command, Command::Restart { replica, .. } | Command::Resume { replica } if replica == id),
    );
    id.0 >= session.base().replicas && start_commands.count() == 1
}

/// The brief for a change that the general wording would misreport, such as a pre-vote or an election that no timeout
/// started.
fn specific_brief(session: &Session, change: Change, input: &Input, context: &ChangeContext) -> Option<Sentence> {
    let (language, trace) = (wording::language(), &input.events[..]);
    let terminology = wording::words(session);
    let phrases = wording::step_phrases(session, trace);
    let mut notes = notes_of(trace);
    let is_pre_vote = notes.clone().any(|note| note.is_pre_vote());
    let trace_has = |predicate: fn(&TraceEventKind) -> bool| trace.iter().any(|event| predicate(&event.kind));
    let is_pause = trace_has(|kind| matches!(kind, TraceEventKind::Command(Command::Pause { .. })));
    // During a membership change, a leader's own configuration and the cluster's can differ, so both are tested.
    let has_joint_configuration = |id| session.sim().votes(id).is_some_and(|votes| votes.voters.both().is_some());
    let is_cluster_joint = session.sim().voters().both().is_some();
    let describe_vote =
        |message_id, node, voter| tr!(message_id, node = language.who(node), voter = language.who(voter));
    let describe_node = |message_id, id| phrases.about_nodes(message_id, ReplicaSet::only(id));
    let brief = match change {
        // A node has stopped with an error, so the whole step is described.
        _ if trace_has(|kind| matches!(kind, TraceEventKind::Failed(..))) => {
            wording::describe_input(session, &input.events, false)
        }
        Change::Vote { by, to, is_granted } if is_pre_vote => {
            describe_vote(if is_granted { "brief-pre-vote-granted" } else { "brief-pre-vote-rejected" }, to, by)
        }
        Change::Counted { candidate, from, is_granted } if is_pre_vote => {
            describe_vote(if is_granted { "brief-pre-vote-counted" } else { "brief-pre-vote-denied" }, candidate, from)
        }
        Change::Campaigns(id) => {
            let role_notes = notes.filter(|note| note.role_change().is_some());
            let role_change = role_notes.clone().next_back()?.role_change()?;
            let old_role = role_notes.clone().next()?.role_change()?.from;
            let (node, term) = (language.who(id), phrases.term(role_change.epoch));
            match role_change.to {
                RoleKind::Candidate if is_pre_vote => tr!("brief-pre-vote-won", node = node, term = term),
                // A message has started the election, and not a timeout. The node's own notes give the reason.
                _ if matches!(input.source, InputSource::Message(_)) => {
                    phrases.join(role_notes.map(|note| phrases.note(id, &note)))
                }
                RoleKind::Prospective if old_role == Some(RoleKind::Resigned) => {
                    tr!("brief-resignation-ends", node = node, term = term)
                }
                RoleKind::Prospective => tr!(for phrases, "brief-pre-vote-starts", node = node, term = term),
                // A follower that fetches has a fetch timeout instead of an election timeout.
                _ if terminology.pulls && !is_forced_timeout(trace) => tr!("brief-timed-out", node = node, term = term),
                _ => return None,
            }
        }
        Change::Elected { leader, .. } if has_joint_configuration(leader) => {
            describe_node("brief-elected-jointly", leader)
        }
        // No single count describes the two majorities of a joint configuration.
        Change::Elected { leader, .. } if is_cluster_joint => {
            phrases.note(leader, &notes.rfind(|note| note.role_change().is_some())?)
        }
        Change::Committed { leader, .. } if has_joint_configuration(leader) || is_cluster_joint => {
            phrases.note(leader, &notes.find(|note| note.commit().is_some())?)
        }
        Change::Committed { leader, end } => {
            let offset = end.checked_sub(1)?;
            let entry = session.sim().log(leader).and_then(|log| log.get(offset));
            // The general wording covers a client's write. Other entries, such as a no-op, are named by their index.
            if matches!(entry, Some(Entry { payload: Payload::Set { .. }, .. })) {
                return None;
            }
            let entry = phrases.entry(offset);
            tr!(for phrases, "brief-committed-entry", entry = entry)
        }
        // Records that wait for their batch, and the chunks of a snapshot, do not change the log yet.
        Change::Log(id) if !notes.clone().any(|note| note.is_append()) => phrases.note(
            id,
            &notes.find(|note| matches!(note.summary().category, NoteCategory::Log | NoteCategory::WriteAccepted))?,
        ),
        Change::Log(id) if context.write.is_none() && !context.has_new_voters => {
            let log = session.sim().log(id)?;
            let payload = log.get(log.end_offset().checked_sub(1)?)?.payload;
            tr!("brief-append", node = language.who(id), write = control_entry_name(payload))
        }
        // Only a later term makes a leader follow another or leave its term. Its own note gives any other reason.
        Change::Deposed(id)
            if let Some(note) = notes.clone().find(|note| note.role_change().is_some())
                && note.role_cause() != Some(RoleCause::LaterTerm) =>
        {
            phrases.note(id, &note)
        }
        Change::Role(_) => role_brief(session, input, context)?,
        // Enough voters may be running, and yet be unable to reach each other.
        Change::Stopped(id)
            if !session.sim().is_whole() && context.running_voter_count == context.quorum_size && !is_pause =>
        {
            describe_node("brief-down", id)
        }
        Change::Started(id) if is_first_start(session, id) => describe_node("brief-new-node", id),
        Change::Network => network_brief(session.sim(), trace)?,
        Change::Stopped(id) if is_pause => describe_node("brief-paused", id),
        Change::Stopped(id) if is_cluster_joint => describe_node("brief-down", id),
        Change::Started(id)
            if trace_has(|kind| matches!(kind, TraceEventKind::Command(Command::Restart { is_wiped: true, .. }))) =>
        {
            describe_node("brief-wiped", id)
        }
        _ => return None,
    };
    Some(brief.capital())
}

/// Describes the change that the step with this trace made.
pub fn brief(session: &Session, step: u64, change: Change, trace: &[TraceEvent]) -> Sentence {
    let trace = session.trace_at(step).unwrap_or(trace);
    if let Some(disk_loss) = disks::describe_loss(wording::phrases(session), trace) {
        return disk_loss;
    }
    match &told_inputs(trace)[..] {
        [input] => {
            let context = change_context(session, step, change);
            let sentence = specific_brief(session, change, input, &context)
                .unwrap_or_else(|| wording::step_phrases(session, &input.events).brief(change, &context));
            rename_writes(session, sentence, &|offset| entry_on(session.sim(), changed_node(change)?, offset))
        }
        // A brief draws on the present state, which shows only the result of the last input.
        _ => wording::describe(session, as_if_scheduled(trace), false),
    }
}

fn describe_lost_heartbeat(
    session: &Session,
    LostHeartbeat { from, to, message, obstacle }: LostHeartbeat,
) -> Sentence {
    let message_id = match obstacle {
        HeartbeatObstacle::Partition => "brief-stopped-by-partition",
        HeartbeatObstacle::BlockedLink => "brief-stopped-by-block",
        HeartbeatObstacle::LossyLink => "brief-lost-on-link",
        HeartbeatObstacle::ReceiverDown => "brief-receiver-down",
    };
    let (sender, receivers) = (wording::language().who(from), wording::phrases(session).nodes(to));
    tr!(message_id, node = sender, message = message_name(session, message), nodes = receivers).capital()
}

/// Describes a step that matters although it has made no [`Change`]. `None` if its full description says it best.
pub(super) fn quiet_brief(session: &Session, step: u64) -> Option<Sentence> {
    let milestones = session.milestones_at(step);
    match &milestones[..] {
        [] => Some(describe_lost_heartbeat(session, session.first_lost_heartbeat(step)?)),
        [Milestone::CommitLearned { nodes, writes, informed }] if informed.intersection(*nodes) == *nodes => {
            let (count, writes) = (writes.len(), list_writes(session, writes)?);
            let nodes = wording::phrases(session).nodes(*informed);
            if informed.len() > 1 {
                return Some(tr!("brief-commit-known", nodes = nodes, writes = writes, count = count).capital());
            }
            let message = session.trace_at(step)?.iter().find_map(|event| match event.kind {
                TraceEventKind::Delivered { summary, .. } => Some(message_name(session, summary)),
                _ => None,
            })?;
            Some(tr!("brief-commit-learned", node = nodes, message = message, writes = writes, count = count).capital())
        }
        _ => None,
    }
}
