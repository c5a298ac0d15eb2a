//! Names a round of deliveries by its results, which it finds by comparing the cluster before and after the round.

use super::facts::{common_end, writes_from};
use super::move_names::win_name;
use super::writes::list;
use crate::app::common::view::wording::{self, language, phrases};
use crate::explain::holders;
use crate::lesson::story::leaders;
use crate::moves::Move;
use crate::raft::{Payload, ReplicaId, ReplicaSet, RoleKind, Traffic};
use crate::session::Session;
use crate::sim::{Mark, MarkKind, Sim};
use crate::text::Sentence;
use crate::tr;

/// What has happened to the writes in one node's log.
#[derive(PartialEq, Eq)]
struct LogChange {
    deleted: Vec<String>,
    appended: Vec<String>,
}

struct RoundResults<'a> {
    session: &'a Session,
    before: Sim,
    after: Sim,
    marks: &'a [Mark],
}

fn has_votes_in_flight(sim: &Sim, node: ReplicaId) -> bool {
    sim.flights().any(|(key, flight)| {
        (key.from == node || key.to == node) && flight.message.summary().traffic() == Traffic::Votes
    })
}

impl RoundResults<'_> {
    fn win(&self) -> Option<Sentence> {
        self.marks.iter().rev().find_map(|mark| match mark.what {
            MarkKind::Became { role: RoleKind::Leader, epoch } => Some(win_name(self.session, mark.replica, epoch)),
            _ => None,
        })
    }

    /// The candidates that have received all the answers that they will get. Nobody has won in this round.
    fn defeat(&self) -> Option<Sentence> {
        let defeat_of = |node| {
            if !has_votes_in_flight(&self.before, node) || has_votes_in_flight(&self.after, node) {
                return None;
            }
            let (old, new) = self.before.status(node).zip(self.after.status(node))?;
            match (old.role, new.role) {
                (_, RoleKind::Candidate) => Some(("round-few-votes", new.epoch)),
                (RoleKind::Candidate, _) => Some(("round-defeat", old.epoch)),
                (RoleKind::Prospective, _) if old.epoch == new.epoch => Some(("round-few-pre-votes", old.epoch)),
                _ => None,
            }
        };
        // A node with a slow disk may still have a vote to send or to count.
        if self.after.ids().any(|node| self.after.has_unfinished_work(node)) {
            return None;
        }
        let defeat @ (label_id, term) = self.after.ids().find_map(defeat_of)?;
        let nodes = self.after.ids().filter(|&node| defeat_of(node) == Some(defeat)).collect();
        let term_word = wording::words(self.session).epoch;
        Some(tr!(label_id, node = phrases(self.session).nodes(nodes), name = term_word, term = term).capital())
    }

    fn step_down(&self) -> Option<Sentence> {
        let (node, _) = leaders(&self.before).find(|&old| leaders(&self.after).all(|leader| leader != old))?;
        Some(tr!("step-steps-down", node = language().who(node)).capital())
    }

    fn log_change(&self, node: ReplicaId) -> Option<LogChange> {
        let (old_log, log) = self.before.log(node).zip(self.after.log(node))?;
        let kept_end = common_end(old_log, log);
        Some(LogChange {
            deleted: writes_from(&self.after, old_log, kept_end),
            appended: writes_from(&self.after, log, kept_end),
        })
    }

    /// The first change of a kind, and all nodes on which exactly that has happened.
    fn shared_change(&self, is_wanted: fn(&LogChange) -> bool) -> Option<(LogChange, ReplicaSet)> {
        let change = self.after.ids().filter_map(|node| self.log_change(node)).find(is_wanted)?;
        let nodes = self.after.ids().filter(|&node| self.log_change(node).as_ref() == Some(&change)).collect();
        Some((change, nodes))
    }

    fn loss(&self) -> Option<Sentence> {
        let (change, nodes) = self.shared_change(|change| !change.deleted.is_empty())?;
        let nodes = phrases(self.session).nodes(nodes);
        let old = list(&change.deleted)?;
        Some(match list(&change.appended) {
            Some(new) => tr!("round-replaced", new = new, old = old, nodes = nodes),
            None => tr!("step-deletes-writes", node = nodes, writes = old).capital(),
        })
    }

    fn commit(&self) -> Option<Sentence> {
        let leader = self.marks.iter().rfind(|mark| matches!(mark.what, MarkKind::Committed { .. }))?.replica;
        let writes = writes_from(&self.after, self.after.committed_log(), self.before.committed_log().end_offset());
        Some(tr!("step-commits-writes", node = language().who(leader), writes = list(&writes)?).capital())
    }

    fn replication(&self) -> Option<Sentence> {
        let (change, nodes) = self.shared_change(|change| !change.appended.is_empty())?;
        let log = self.after.log(nodes.iter().next()?)?;
        let mut entries = (0..log.end_offset()).rev().filter_map(|offset| Some((offset, log.get(offset)?)));
        let (offset, last_write) = entries.find(|(_, entry)| matches!(entry.payload, Payload::Set { .. }))?;
        let is_on_majority = |sim: &Sim| sim.voters().is_majority(holders(sim, offset, last_write));
        Some(if is_on_majority(&self.after) && !is_on_majority(&self.before) {
            tr!("round-majority", writes = change.appended.last()?.as_str())
        } else {
            tr!("round-reached", writes = list(&change.appended)?, nodes = phrases(self.session).nodes(nodes))
        })
    }

    fn violation(&self) -> Option<Sentence> {
        (self.after.violations().len() > self.before.violations().len()).then(|| tr!("round-violation"))
    }
}

/// What a round has done to the leadership and to the writes. `None` if it has changed neither.
pub(super) fn round_name(session: &Session, round: &Move) -> Option<String> {
    let marks_until = |position| session.marks().partition_point(|mark| mark.step <= position);
    let results = RoundResults {
        session,
        before: session.after_step(round.start())?,
        after: session.after_step(round.end())?,
        marks: &session.marks()[marks_until(round.start())..marks_until(round.end())],
    };
    let mut sentences = match results.win() {
        Some(win) => vec![Some(win)],
        None => vec![results.step_down(), results.defeat()],
    };
    match [results.loss(), results.commit()] {
        [None, None] => sentences.push(results.replication()),
        fates => sentences.extend(fates),
    }
    sentences.push(results.violation());
    let name =
        sentences.into_iter().flatten().reduce(|first, second| tr!("step-both", first = first, second = second))?;
    Some(wording::plain(session, &name))
}
