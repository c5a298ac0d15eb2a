//! Rewords a node's [speech bubble](crate::app::stage::callout) for the [story](crate::app::stage::story), in which the
//! student builds up Raft for an auction. Entries are prices, and the text uses only the [`Vocabulary`], the concepts
//! introduced so far. For example, a price is "saved" until logs and commits are known.
//!
//! The story's early protocols are Raft with rules disabled. The usual bubble would call such a rule changed, but here
//! it has not been invented yet. The values still come from the usual bubble and its check.

use super::names::{node_name, price};
use crate::app::stage::callout::view::content::Callout;
use crate::app::stage::callout::view::speaker::Reason;
use crate::decision::{Decision, Outcome};
use crate::label;
use crate::lesson::story::{Status, Vocabulary, is_saved, offset_of, receipts, values_in_log};
use crate::raft::checks::{RuleName, ValueName};
use crate::raft::{ReplicaId, RoleCause, RoleKind, Rule, RuleChange, Variant};
use crate::session::Session;
use crate::sim::{Command, TraceEventKind, notes_of};

struct Narrator<'a> {
    session: &'a Session,
    vocabulary: Vocabulary,
}

/// The two sentences of a bubble: what the node has decided, and why.
type Statement = (String, String);

impl Narrator<'_> {
    fn name(&self, id: ReplicaId) -> String {
        node_name(id, self.vocabulary)
    }

    /// Whether the run alters Raft in the named way, such as `longest_log_wins`.
    fn has_rule_change(&self, change: impl Into<RuleChange>) -> bool {
        self.session.base().protocol.has(change)
    }

    /// Whether a node keeps its vote only in memory and has restarted.
    fn may_have_forgotten_vote(&self, node: ReplicaId) -> bool {
        let mut past_actions = self.session.commands().iter().filter(|action| action.step < self.session.position());
        let is_restart = |command| matches!(command, Command::Restart { replica, .. } if replica == node);
        self.has_rule_change(Variant::VolatileVote) && past_actions.any(|action| is_restart(action.command))
    }

    fn price_at(&self, node: ReplicaId, offset: u64) -> Option<String> {
        values_in_log(self.session.sim(), node).nth(offset.try_into().ok()?).map(price)
    }

    /// How many copies the leader has counted, and how many it needs.
    fn copy_count_text(&self, leader: ReplicaId, copy_count: u32) -> Option<String> {
        let sim = self.session.sim();
        let copies_needed = sim.settings().protocol.committers(sim.votes(leader)?.voters).majority();
        let node_word = label!(if self.vocabulary < Vocabulary::Roles { "story-servers" } else { "story-nodes" });
        Some(match (copies_needed, self.vocabulary) {
            (_, Vocabulary::Server) => label!("story-says-on-disk"),
            (1, _) => label!("story-says-no-wait"),
            _ => label!(
                if copy_count < copies_needed { "story-says-copies" } else { "story-says-enough-copies" },
                have = copy_count,
                all = sim.replicas(),
                machines = node_word,
                need = copies_needed
            ),
        })
    }

    /// Says that a price is not saved or committed yet.
    fn not_saved_text(&self, price: &str) -> String {
        let message_id =
            if self.vocabulary < Vocabulary::Logs { "story-says-not-saved" } else { "story-says-no-commit" };
        label!(message_id, price = price)
    }

    /// A leader has counted the copies of an entry, and commits it or waits.
    fn describe_commit(
        &self,
        Callout { node, outcome, reason, .. }: &Callout,
        decision: &Decision,
    ) -> Option<Statement> {
        let &(_, offset) = reason.entries.first()?;
        let (price, copy_count) = (self.price_at(*node, offset)?, reason.counted_nodes.len());
        let is_saved = |value| is_saved(self.session.sim(), value);
        let result_text = match outcome {
            Outcome::Commit if self.vocabulary < Vocabulary::Logs => label!("story-says-saved", price = price),
            Outcome::Commit => label!("story-says-commit", price = price),
            // The price is already saved, but this leader does not know that yet.
            _ if values_in_log(self.session.sim(), *node).nth(offset.try_into().ok()?).is_some_and(is_saved) => {
                label!("story-says-unaware", price = price)
            }
            _ => self.not_saved_text(&price),
        };
        if *outcome == Outcome::AwaitReplicas || !decision.check.has_failed() {
            return Some((result_text, self.copy_count_text(*node, copy_count)?));
        }
        let sim = self.session.sim();
        // There are enough copies, but the entry is from an earlier term than the leader's own (Figure 8 of the paper).
        let (entry_term, leader_term) = (sim.log(*node)?.get(offset)?.epoch, sim.status(*node)?.epoch);
        let reason_text = match outcome {
            _ if self.vocabulary < Vocabulary::Logs => self.copy_count_text(*node, copy_count)?,
            Outcome::Commit => label!("story-says-any-term", have = copy_count),
            _ => label!("story-says-old-term", have = copy_count, term = entry_term, own = leader_term),
        };
        Some((result_text, reason_text))
    }

    /// A node grants or denies its vote.
    fn describe_vote(&self, callout: &Callout, decision: &Decision) -> Option<Statement> {
        let (candidate_name, check) = (self.name(callout.peer?), &decision.check);
        let is_granted = callout.outcome == Outcome::GrantVote;
        let result_text = if is_granted {
            label!("story-says-grant", who = candidate_name)
        } else {
            label!("story-says-deny", who = candidate_name.to_lowercase())
        };
        let voted_for_name = || {
            let voted_for = check.node(&[ValueName::VotedFor])?;
            Some(if voted_for == callout.node { label!("story-myself") } else { self.name(voted_for).to_lowercase() })
        };
        let log_lengths = check.compared(&[ValueName::LastLogIndex]);
        let reason_text = match check.name {
            RuleName::OneVote if is_granted => label!("story-says-second-vote", who = voted_for_name()?),
            RuleName::OneVote if self.vocabulary < Vocabulary::Terms => {
                label!("story-says-voted", who = voted_for_name()?)
            }
            _ if self.vocabulary < Vocabulary::Terms => is_granted.then(|| label!("story-says-asked"))?,
            _ if callout.reason.is_repetition => callout.reason.text.clone(),
            RuleName::UpToDate if self.vocabulary < Vocabulary::Logs => {
                let may_have_forgotten = self.may_have_forgotten_vote(callout.node);
                let message_id = if may_have_forgotten { "story-says-forgotten-vote" } else { "story-says-first-vote" };
                label!(message_id, term = self.session.sim().status(callout.node)?.epoch)
            }
            RuleName::UpToDate if self.has_rule_change(Variant::LongestLogWins) => {
                label!("story-says-only-lengths", theirs = log_lengths?.theirs, own = log_lengths?.own)
            }
            RuleName::UpToDate if self.has_rule_change(Variant::LastTermOnly) => {
                let last_terms = check.compared(&[ValueName::LastLogTerm])?;
                label!("story-says-only-terms", theirs = last_terms.theirs, own = last_terms.own)
            }
            RuleName::UpToDate if self.session.base().protocol.has(Rule::CompareLogs) => {
                label!("story-says-no-comparison")
            }
            _ => match check.compared(&[ValueName::Term]).filter(|terms| terms.theirs < terms.own) {
                Some(terms) => label!("story-says-stale-request", theirs = terms.theirs, own = terms.own),
                None => callout.reason.text.clone(),
            },
        };
        Some((result_text, reason_text))
    }

    /// A candidate has counted its votes.
    fn describe_tally(&self, callout: &Callout, decision: &Decision) -> Option<Statement> {
        let vote_count = callout.reason.counted_nodes.len();
        let tally_text = label!(
            if callout.outcome == Outcome::Win { "story-says-enough-votes" } else { "story-says-votes" },
            have = vote_count,
            need = decision.check.number(&[ValueName::Majority, ValueName::Quorum])?
        );
        let keeps_reason = decision.knows_defeat(self.session.sim()) || callout.reason.is_repetition;
        Some(match (callout.outcome, self.vocabulary) {
            (Outcome::Win, Vocabulary::Heartbeats) => (label!("story-says-take-over"), label!("story-says-silence")),
            _ if self.vocabulary < Vocabulary::Votes => return None,
            (Outcome::Win, Vocabulary::Votes) => (label!("story-says-take-over"), tally_text),
            (Outcome::Win, Vocabulary::Roles) => (label!("story-says-leader"), tally_text),
            (Outcome::AwaitVotes, _) if keeps_reason => (callout.result.clone(), callout.reason.text.clone()),
            _ => (callout.result.clone(), tally_text),
        })
    }

    /// A follower has appended an entry.
    fn describe_append(&self, callout: &Callout, decision: &Decision) -> Option<Statement> {
        let (last_offset, value) = values_in_log(self.session.sim(), callout.node).enumerate().last()?;
        if self.vocabulary < Vocabulary::Logs {
            return Some((label!("story-says-store", price = price(value)), label!("story-says-copy")));
        }
        let reason_text =
            if decision.ignores_rule() { label!("story-says-no-check") } else { callout.reason.text.clone() };
        Some((label!("story-says-append", price = price(value), index = last_offset + 1), reason_text))
    }

    /// Rewords the usual callout. `None` if the story has not introduced this kind of decision.
    fn reword(&self, callout: Callout, decision: &Decision) -> Option<Callout> {
        if callout.role_change.is_some() && self.vocabulary < Vocabulary::Terms {
            return None;
        }
        let (result_text, reason_text) = match callout.outcome {
            Outcome::Commit | Outcome::RefuseCommit | Outcome::AwaitReplicas => {
                self.describe_commit(&callout, decision)?
            }
            Outcome::GrantVote | Outcome::RejectVote => self.describe_vote(&callout, decision)?,
            Outcome::Win | Outcome::AwaitVotes => self.describe_tally(&callout, decision)?,
            Outcome::Append => self.describe_append(&callout, decision)?,
            Outcome::StepDown | Outcome::Concede if self.vocabulary >= Vocabulary::Terms => return Some(callout),
            _ if self.vocabulary < Vocabulary::Logs => return None,
            Outcome::Backtrack => {
                (callout.result.clone(), label!("story-says-rejected", who = self.name(callout.peer?)))
            }
            _ => return Some(callout),
        };
        // The picture marks the nodes whose votes or copies were counted, unless the speaker is the only one.
        let counted_nodes = Some(callout.reason.counted_nodes).filter(|nodes| nodes.len() > 1).unwrap_or_default();
        let reason = Reason { text: reason_text, counted_nodes, is_ignored: false, ..callout.reason };
        Some(Callout { speaker_name: self.name(callout.node), result: result_text, reason, ..callout })
    }

    /// The callout of a node that has timed out and become a candidate.
    fn candidacy_callout(&self) -> Option<Callout> {
        let is_candidacy = |kind| match kind {
            TraceEventKind::Note(note) => {
                note.role_cause() == Some(RoleCause::Timeout)
                    && note.role_change().is_some_and(|change| change.to == RoleKind::Candidate)
            }
            _ => false,
        };
        let event = self.session.last_step().iter().find(|event| is_candidacy(event.kind))?;
        let (result_text, reason) = (label!("story-says-candidate"), label!("story-says-timeout").into());
        (self.vocabulary >= Vocabulary::Votes)
            .then(|| self.waiting_callout(event.replica, Outcome::AwaitVotes, result_text, reason))
    }

    /// The callout of a leader that has received a bid, and cannot save it yet.
    fn bid_callout(&self) -> Option<Callout> {
        let sim = self.session.sim();
        let receipt = receipts(self.session)
            .pop()
            .filter(|receipt| receipt.status == Status::Waiting && receipt.bid.at_us == sim.now_us())?;
        let (node, offset) = (receipt.bid.node, offset_of(sim, receipt.bid.value)? as u64);
        let reason_text = self.copy_count_text(node, /* copy_count */ 1)?;
        let reason = Reason { entries: vec![(node, offset)], ..reason_text.into() };
        Some(self.waiting_callout(node, Outcome::AwaitReplicas, self.not_saved_text(&price(receipt.bid.value)), reason))
    }

    /// A callout for an event without a recorded decision.
    fn waiting_callout(&self, node: ReplicaId, outcome: Outcome, result_text: String, reason: Reason) -> Callout {
        Callout {
            node,
            speaker_name: self.name(node),
            peer: None,
            outcome,
            role_change: None,
            result: result_text,
            reason,
            standard_outcome: None,
            later_statements: Vec::new(),
        }
    }
}

/// The callout for the last event. `None` if the last event has nothing that the story can tell yet.
pub fn story_callout(session: &Session, vocabulary: Vocabulary) -> Option<Callout> {
    let narrator = Narrator { session, vocabulary };
    let decision_callout =
        Callout::with_decision(session).and_then(|(callout, decision)| narrator.reword(callout, &decision));
    decision_callout.or_else(|| narrator.candidacy_callout()).or_else(|| narrator.bid_callout())
}

/// The callout of an election by hand: the story's for a vote under Raft's own rules, and
/// otherwise the usual one. A late message gets none, because the text beside the picture says why it is ignored.
pub fn election_callout(session: &Session) -> Option<Callout> {
    let sim = session.sim();
    let has_entries = sim.ids().filter_map(|id| sim.log(id)).any(|log| log.end_offset() > 0);
    let narrator = Narrator { session, vocabulary: if has_entries { Vocabulary::Logs } else { Vocabulary::Terms } };
    let Some((callout, decision)) = Callout::with_decision(session) else { return narrator.candidacy_callout() };
    let is_plain =
        session.base().protocol.changes().is_empty() && !notes_of(session.last_step()).any(|note| note.is_pre_vote());
    match callout.outcome {
        Outcome::GrantVote | Outcome::RejectVote | Outcome::Win | Outcome::AwaitVotes if is_plain => {
            narrator.reword(callout, &decision)
        }
        Outcome::IgnoreLate => None,
        _ => Some(callout),
    }
}
