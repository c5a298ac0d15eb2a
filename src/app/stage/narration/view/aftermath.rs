//! The remarks on a headline that say what the user's last move has led to: what a node kept across its restart, that
//! the leader has outlasted a fault, what became of the other candidates, or who knows of a write.

use super::brief::is_first_start;
use super::news::News;
use super::statement::{Remark, Statement};
use crate::app::common::view::entry_names::list_writes;
use crate::app::common::view::wording::{self, language};
use crate::cause::Topic;
use crate::explain::durability::committed_end;
use crate::explain::{Headline, holders, reach};
use crate::milestone::{LogEntry, Milestone, Reaction, StepDownReason};
use crate::raft::{Payload, Replica, ReplicaId, ReplicaSet, RoleKind};
use crate::session::Session;
use crate::sim::{ClientOperation, ClientRequest, Command, Mark, MarkKind};
use crate::text::Sentence;
use crate::tr;

fn past_marks(session: &Session) -> &[Mark] {
    &session.marks()[..session.marks().partition_point(|mark| mark.step <= session.position())]
}

/// The term in which a mark's node has taken on a role.
fn term_as(mark: &Mark, wanted_role: RoleKind) -> Option<u32> {
    match mark.what {
        MarkKind::Became { role, epoch } if role == wanted_role => Some(epoch),
        _ => None,
    }
}

/// The term that a node was leading when it stopped last, unless its disk has lost that term and it has won it again.
fn interrupted_term(session: &Session, node: ReplicaId) -> Option<u32> {
    let own_marks = past_marks(session).iter().rev().filter(|mark| mark.replica == node);
    let is_after_stop = |mark: &&Mark| mark.what != MarkKind::Stopped;
    let mut earlier_marks = own_marks.clone().skip_while(is_after_stop).skip(1);
    let term = term_as(earlier_marks.find(|mark| matches!(mark.what, MarkKind::Became { .. }))?, RoleKind::Leader)?;
    let has_won_again = own_marks.take_while(is_after_stop).any(|mark| term_as(mark, RoleKind::Leader) == Some(term));
    (!has_won_again).then_some(term)
}

/// Says that nodes have learned who leads, if there has been no election since the last move.
fn found_leader(session: &Session, news: &News) -> Option<Sentence> {
    let (leader, term) = session.leader().filter(|_| !news.has_election)?;
    let follows = |&id: &ReplicaId| {
        let status = session.sim().replica(id).map(Replica::status);
        status.is_some_and(|status| (status.leader, status.epoch) == (Some(leader), term))
    };
    let nodes: ReplicaSet = news.nodes_with(Reaction::FoundLeader).iter().filter(follows).collect();
    (!nodes.is_empty()).then(|| wording::phrases(session).about_nodes("remark-found-leader", nodes))
}

/// Whether a restarted node has applied all committed writes again, and has received none of them since.
fn has_replayed_log(session: &Session, news: &News, node: ReplicaId) -> bool {
    let milestones = || news.milestones.iter().map(|reached| &reached.milestone);
    let sim = session.sim();
    milestones().any(|milestone| matches!(milestone, Milestone::CommitLearned { nodes, .. } if nodes.contains(node)))
        && !milestones()
            .any(|milestone| matches!(milestone, Milestone::LogChanged { nodes, .. } if nodes.contains(node)))
        && sim.latest_snapshot(node).is_none_or(|(end, _)| end.end_offset == 0)
        && sim.replica(node).is_some_and(|replica| replica.listener().next_offset() >= committed_end(sim))
}

fn restart(session: &Session, news: &News, id: ReplicaId) -> Option<Remark> {
    let (sim, phrases, node) = (session.sim(), wording::phrases(session), language().who(id));
    let known_end = sim.replica(id).filter(|_| !is_first_start(session, id))?.status().committed.unwrap_or(0);
    let term_word = phrases.terminology.epoch;
    let text = if let Some(term) = interrupted_term(session, id) {
        tr!("remark-not-resumed", node = node, term = phrases.term(term))
    } else if has_replayed_log(session, news, id) {
        return Some(Remark::After(tr!("remark-replayed", node = node).capital()));
    } else if let Some(text) = found_leader(session, news) {
        return Some(Remark::After(text));
    } else if known_end < committed_end(sim) {
        tr!("remark-restarted-unaware", node = node, term_word = term_word)
    } else {
        tr!("remark-restarted", node = node, term_word = term_word)
    };
    Some(Remark::Before(text.capital()))
}

/// Says whether the leader still has a majority, if it cannot exchange messages with some voters.
fn majority_after_fault(session: &Session, leader: ReplicaId) -> Option<Sentence> {
    let (sim, voters) = (session.sim(), session.sim().voters());
    let linked_voters = reach(sim, leader, voters);
    let absent_voters = voters.all().without(linked_voters);
    let message_id = if voters.is_majority(linked_voters) { "remark-outlasted" } else { "remark-majority-lost" };
    (!absent_voters.is_empty() && !sim.is_paused(leader))
        .then(|| wording::phrases(session).about_nodes(message_id, absent_voters))
}

/// Says what has become of the other candidates in the leader's term, or else of its predecessor, or of the elections
/// before it.
fn rivals(session: &Session, news: &News, leader: ReplicaId, term: u32) -> Option<Sentence> {
    let (sim, phrases) = (session.sim(), wording::phrases(session));
    let is_earlier_win = |mark: &&Mark| term_as(mark, RoleKind::Leader).is_some_and(|won_term| won_term != term);
    let recent_marks = past_marks(session).iter().rev().take_while(|mark| !is_earlier_win(mark));
    let candidacies = recent_marks.filter_map(|mark| Some((mark.replica, term_as(mark, RoleKind::Candidate)?)));
    let follows = |id| sim.replica(id).is_some_and(|replica| replica.status().leader == Some(leader));
    let losers: ReplicaSet = candidacies
        .clone()
        .filter(|&(id, own_term)| id != leader && own_term == term && follows(id))
        .map(|(id, _)| id)
        .collect();
    if !losers.is_empty() {
        return Some(phrases.about_nodes("remark-rivals-follow", losers));
    }
    let deposed_leader = news.milestones.iter().find_map(|reached| match reached.milestone {
        Milestone::SteppedDown { node, reason: StepDownReason::LaterTerm { term: later_term, .. }, .. }
            if later_term == term =>
        {
            Some(node)
        }
        _ => None,
    });
    if let Some(node) = deposed_leader.filter(|&node| node != leader) {
        return Some(tr!("remark-deposed", node = language().who(node), term_word = phrases.terminology.epoch));
    }
    let last_term = candidacies.map(|(_, own_term)| own_term).filter(|&own_term| own_term < term).max()?;
    let had_leader = past_marks(session).iter().any(|mark| term_as(mark, RoleKind::Leader) == Some(last_term));
    (!had_leader).then(|| tr!("remark-term-without-leader", term = phrases.term(last_term)).capital())
}

/// Says that a node has received entries, although a message to it was dropped.
fn made_up_for_drop(session: &Session, news: &News, offset: u64) -> Option<Sentence> {
    let (leader, _) = session.leader()?;
    let has_appended_since = |node, position| news.appended_after(node, position).any(|entry| entry.offset == offset);
    let receivers = news.later_actions.iter().filter_map(|action| match action.command.as_command()? {
        Command::Drop { from, to, .. } if from == leader && has_appended_since(to, action.step) => Some(to),
        _ => None,
    });
    let nodes = Some(receivers.collect::<ReplicaSet>()).filter(|nodes| !nodes.is_empty())?;
    Some(wording::phrases(session).about_nodes("remark-after-drop", nodes))
}

/// Says that a write is on a majority, but the leader does not know that. In Raft, that is worth a word only if the
/// acknowledgements are not on their way.
fn unheard_majority(session: &Session, offset: u64) -> Option<Sentence> {
    let (sim, (leader, _)) = (session.sim(), session.leader()?);
    let peers = sim.replica(leader)?.peers()?;
    let known_holders = peers.iter().filter(|peer| peer.matched > Some(offset)).map(|peer| peer.id);
    let voting_holders = holders(sim, offset, sim.log(leader)?.get(offset)?).intersection(sim.voters().all());
    let is_known = sim.voters().is_majority(known_holders.chain([leader]).collect());
    if is_known || !sim.voters().is_majority(voting_holders) {
        return None;
    }
    if wording::words(session).pulls {
        return Some(tr!("remark-next-fetch"));
    }
    let is_on_its_way =
        sim.flights().any(|(key, _)| key.to == leader) || sim.ids().any(|id| sim.has_unfinished_work(id));
    (!is_on_its_way).then(|| tr!("remark-unheard-majority"))
}

/// Says how a write leaves a KRaft leader, while no follower has it.
fn awaits_fetch(session: &Session, offset: u64) -> Option<Sentence> {
    let (sim, (leader, _)) = (session.sim(), session.leader().filter(|_| wording::words(session).pulls)?);
    (holders(sim, offset, sim.log(leader)?.get(offset)?).len() == 1).then(|| tr!("remark-awaits-fetch"))
}

/// Says that the client of a committed write is still waiting, if it has attempts left.
fn awaits_reply(session: &Session, offset: u64) -> Option<Sentence> {
    let entry = session.sim().ever_committed(offset)?;
    let is_its_request = |request: &ClientRequest| match entry.payload {
        Payload::Add { session, number, .. } => {
            request.want == ClientOperation::Add { session } && request.number == number
        }
        _ => request.taken.iter().any(|place| place.offset == offset && place.epoch == entry.epoch),
    };
    let mut senders = session
        .sim()
        .clients()
        .iter()
        .filter_map(|client| Some((client.options(), client.requests().find(|request| is_its_request(request))?)));
    let (options, request) = senders.next()?;
    // Without a session, the increments of two clients can look alike.
    let is_waiting = senders.next().is_none() && !request.is_settled() && request.attempts < options.attempts;
    is_waiting.then(|| tr!("remark-awaits-reply"))
}

/// Says that a new leader has a no-op entry, while that is the last in its log.
fn no_op(session: &Session, leader: ReplicaId, term: u32) -> Option<Sentence> {
    let log = session.sim().log(leader)?;
    let last_entry = log.get(log.end_offset().checked_sub(1)?)?;
    if last_entry.epoch != term || last_entry.payload != Payload::NoOp {
        return None;
    }
    let is_committed = session.sim().status(leader)?.committed == Some(log.end_offset());
    Some(tr!(if is_committed { "remark-no-op-committed" } else { "remark-no-op-appended" }))
}

/// Says which earlier writes have been committed with this one, or else who knows of the commit.
fn commit(session: &Session, news: &News, offset: u64) -> Option<Sentence> {
    let mut earlier_writes: Vec<LogEntry> = Vec::new();
    let mut informed = ReplicaSet::default();
    for reached in &news.milestones {
        match &reached.milestone {
            Milestone::Committed { entries, .. } => {
                earlier_writes.extend(entries.iter().filter(|entry| entry.is_write() && entry.offset < offset));
            }
            Milestone::CommitLearned { nodes, writes, .. } if writes.iter().any(|write| write.offset == offset) => {
                informed = informed.union(*nodes);
            }
            _ => {}
        }
    }
    if let Some(writes) = list_writes(&earlier_writes) {
        return Some(tr!("remark-earlier-writes", writes = writes, count = earlier_writes.len()));
    }
    let phrases = wording::phrases(session);
    let is_kraft = phrases.terminology.pulls;
    if informed.is_empty() {
        return is_kraft.then(|| tr!("remark-high-watermark"));
    }
    let has_uninformed_follower =
        session.sim().ids().any(|id| Some(id) != session.leader().map(|(leader, _)| leader) && !informed.contains(id));
    let nodes = if has_uninformed_follower || informed.len() == 1 {
        phrases.nodes(informed)
    } else {
        tr!("remark-all-followers")
    };
    let message_id = if is_kraft { "remark-high-watermark-learned" } else { "remark-commit-learned" };
    Some(tr!(message_id, nodes = nodes, count = informed.len()).capital())
}

fn about_write(session: &Session, news: &News, statement: &Statement) -> Option<Sentence> {
    let offset = statement.focus.offset?;
    match statement.focus.topic {
        Topic::Uncommitted => unheard_majority(session, offset)
            .or_else(|| made_up_for_drop(session, news, offset))
            .or_else(|| awaits_fetch(session, offset)),
        Topic::Commit => awaits_reply(session, offset)
            .or_else(|| made_up_for_drop(session, news, offset))
            .or_else(|| commit(session, news, offset)),
        _ => None,
    }
}

/// Says that writes can no longer commit. The headline itself reports that only if a running voter has them.
pub(super) fn doomed_writes(news: &News, remaining_writes: &[LogEntry]) -> Option<Remark> {
    let doomed_writes = news.milestones.iter().flat_map(|reached| match &reached.milestone {
        Milestone::Doomed { writes } => &writes[..],
        _ => &[],
    });
    let writes: Vec<_> = doomed_writes.filter(|write| remaining_writes.contains(write)).copied().collect();
    Some(Remark::After(tr!("remark-doomed", writes = list_writes(&writes)?)))
}

pub(super) fn remark(session: &Session, news: &News, state: &Headline, statement: &Statement) -> Option<Remark> {
    let last_command = news.last_move.and_then(|action| action.as_command());
    if let Some(text) = about_write(session, news, statement) {
        return Some(Remark::After(text));
    }
    if let Some(Command::Restart { replica, is_wiped: false }) = last_command {
        return restart(session, news, replica);
    }
    let Headline::Leads { leader, epoch: term, .. } = *state else { return None };
    let text =
        match last_command {
            _ if news.last_win_position() > 0 && !statement.is_news => {
                rivals(session, news, leader, term).or_else(|| no_op(session, leader, term))
            }
            Some(Command::Heal | Command::Resume { .. } | Command::SetCut { is_cut: false, .. }) => {
                found_leader(session, news)
            }
            Some(
                Command::Crash { .. } | Command::Pause { .. } | Command::Partition { .. } | Command::SetCut { .. },
            ) if !statement.is_news => majority_after_fault(session, leader),
            _ => None,
        };
    text.map(Remark::After)
}
