//! Builds "How the log ends", the part of the log report that appears after a failed test or if no leader remains. For
//! each node, it says when the node last had a leader, when it last campaigned, and how the voters responded.

use super::citation::Citation;
use super::duration::{Bound, format_length};
use super::names::{node_name, plain, trace_terminology};
use crate::label;
use crate::order::Order;
use crate::raft::{ReplicaId, ReplicaSet};
use crate::text::log_event::node;
use crate::trace::{Activity, Campaign, Contact, Election, EventKind, Import, Note, Reply, Section, Trace, Verdict};
use serde::Serialize;

/// The last time that a node did something.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct LastEvent {
    /// Identifies the kind of event for scripts, such as `led` or `timed_out`. It is the same in every language.
    pub code: &'static str,
    pub text: String,
    /// `None` if the statement is that the log has no such event.
    pub at: Option<Citation>,
    pub before_end_ms: Option<f64>,
    pub term: Option<u32>,
    pub leader: Option<String>,
    /// The voters in an election, grouped by their response.
    pub granted: Vec<String>,
    pub rejected: Vec<String>,
    pub unreachable: Vec<String>,
    pub unanswered: Vec<String>,
}

/// One node at the end of a failed test, or of a log without a leader.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct NodeEnding {
    pub node: String,
    /// In the order of the log.
    pub events: Vec<LastEvent>,
    #[serde(skip)]
    pub heading: String,
}

/// Turns the [`Activity`] of each node into sentences.
struct EndingWriter<'a> {
    import: &'a Import,
    section: &'a Section,
    trace: &'a Trace,
}

impl EndingWriter<'_> {
    /// Completes the description of an event with its term, its line, and its distance from the end of the log.
    fn describe_event(
        &self,
        code: &'static str,
        event_index: usize,
        description: String,
        term: Option<u32>,
    ) -> LastEvent {
        let before_end_us = self.section.calls.until_end_us(&self.trace.events, event_index);
        let description = match term {
            Some(term) => {
                let term = format!("{} {term}", trace_terminology(self.trace).epoch);
                label!("trace-last-in-term", what = description, term = term)
            }
            None => description,
        };
        let text = match self.section.clock {
            Some(_) if before_end_us < 1_000 => label!("trace-last-at-end", what = description),
            Some(clock) => {
                label!(
                    "trace-last-before-end",
                    what = description,
                    duration = format_length(before_end_us, clock, Bound::Lower)
                )
            }
            None => label!("trace-last-untimed", what = description),
        };
        #[expect(clippy::cast_precision_loss, reason = "52 bits of microseconds are 142 years")]
        let before_end_ms = self.section.clock.map(|_| before_end_us as f64 / 1e3);
        let citation = Some(Citation::new(self.import, self.trace, event_index));
        LastEvent { code, text, at: citation, before_end_ms, term, ..LastEvent::default() }
    }

    /// Describes the last time that a node led or had a leader.
    fn describe_contact(&self, id: ReplicaId, Contact { event: event_index, leader, term }: Contact) -> LastEvent {
        // Nodes do not log heartbeats, so they may have heard from the leader long after naming it.
        let is_message_from_leader =
            matches!(&self.trace.events[event_index].what, EventKind::Receive(message) if Some(message.from) == leader);
        let (code, description) = match leader.map(|leader| node_name(self.trace, leader)) {
            _ if leader == Some(id) => ("led", label!("trace-last-led")),
            Some(leader_name) if is_message_from_leader => {
                ("heard_leader", label!("trace-last-heard", leader = leader_name))
            }
            Some(leader_name) => ("logged_leader", label!("trace-last-named", leader = leader_name)),
            None => ("logged_leader", label!("trace-last-had-leader")),
        };
        LastEvent {
            leader: leader.map(|id| self.trace.names[id.index()].clone()),
            ..self.describe_event(code, event_index, description, term)
        }
    }

    fn describe_campaign(&self, campaign: &Campaign) -> LastEvent {
        let (code, message_id) = match self.trace.events[campaign.event].what {
            EventKind::Note(Note::Timeout { .. }) => ("timed_out", "trace-last-timeout"),
            _ if campaign.is_pre_vote => ("pre_vote", "trace-last-pre-vote"),
            _ => ("campaigned", "trace-last-campaign"),
        };
        let mut last_event = self.describe_event(code, campaign.event, label!(message_id), campaign.term);
        for (reply, message_id) in [
            (Reply::Granted, "trace-last-granted"),
            (Reply::Rejected, "trace-last-rejected"),
            (Reply::Unreachable, "trace-last-unreachable"),
            (Reply::Undelivered, "trace-last-undelivered"),
            (Reply::None, "trace-last-unanswered"),
        ] {
            let voter_names: Vec<_> =
                campaign.voters_with_reply(reply).iter().map(|id| node_name(self.trace, id)).collect();
            if !voter_names.is_empty() {
                last_event.text = label!(
                    "name-sentences",
                    first = last_event.text,
                    second = label!(message_id, nodes = voter_names.join(", "))
                );
            }
        }
        if campaign.replies.is_empty() {
            last_event.text =
                label!("name-sentences", first = last_event.text, second = label!("trace-last-no-replies"));
        }
        let node_names = |nodes: ReplicaSet| nodes.iter().map(|id| self.trace.names[id.index()].clone()).collect();
        LastEvent {
            granted: node_names(campaign.voters_with_reply(Reply::Granted)),
            rejected: node_names(campaign.voters_with_reply(Reply::Rejected)),
            unreachable: node_names(campaign.voters_with_reply(Reply::Unreachable)),
            unanswered: node_names(
                campaign.voters_with_reply(Reply::None).union(campaign.voters_with_reply(Reply::Undelivered)),
            ),
            ..last_event
        }
    }

    fn node(&self, id: ReplicaId, activity: &Activity) -> NodeEnding {
        let describe_absence =
            |code, message_id: &str| LastEvent { code, text: label!(message_id), ..LastEvent::default() };
        let describe_event = |code, message_id: &str, event_index: Option<usize>| {
            Some(self.describe_event(code, event_index?, label!(message_id), None))
        };
        let contact = activity.contact.map(|contact| self.describe_contact(id, contact));
        let campaign = activity.campaign.as_ref().map(|campaign| self.describe_campaign(campaign));
        // A node aborts an election if it knows no peers, or if it knows some but is not a voter itself.
        let has_peers = |event_index: usize| {
            self.trace.events[event_index].what == EventKind::Note(Note::ElectionAborted { has_peers: true })
        };
        let abort_message_id =
            if activity.aborted.is_some_and(has_peers) { "trace-last-not-voter" } else { "trace-last-no-peers" };
        // A start matters only if the node has had no leader since.
        let recent_start =
            activity.started.filter(|&start| activity.contact.is_none_or(|contact| start > contact.event));
        // The first line that shows it without a leader, unless that line is already listed as an aborted election.
        let first_leaderless =
            activity.leaderless_since(self.trace, id).filter(|&first_event| Some(first_event) != activity.aborted);
        let events = [
            (!activity.has_lines).then(|| describe_absence("no_lines", "trace-last-no-lines")),
            contact.or_else(|| activity.has_lines.then(|| describe_absence("no_leader", "trace-last-no-leader"))),
            campaign.or_else(|| activity.has_lines.then(|| describe_absence("no_campaign", "trace-last-no-campaign"))),
            describe_event("started", "trace-last-started", recent_start),
            describe_event("leaderless", "trace-last-leaderless", first_leaderless),
            describe_event("election_aborted", abort_message_id, activity.aborted),
            describe_event("stopped", "trace-last-stopped", activity.stopped),
        ];
        let mut events: Vec<_> = events.into_iter().flatten().collect();
        events.order_by_key(|last_event| last_event.at.as_ref().map_or(usize::MAX, |citation| citation.event));
        let heading = plain(self.trace, &node(id));
        NodeEnding { node: self.trace.names[id.index()].clone(), events, heading }
    }
}

/// Describes each node if the test failed, an election was aborted, or the last election has no winner.
/// `trace` is passed separately because the page moves a section's events into its replay.
pub(crate) fn node_endings(
    import: &Import,
    section: &Section,
    trace: &Trace,
    verdict: &Verdict,
    last_election: Option<&Election>,
) -> Vec<NodeEnding> {
    // Only an abort after the last election counts. `None` compares below every event.
    let has_aborted =
        verdict.activities.iter().any(|activity| activity.aborted > last_election.map(|election| election.event));
    let needs_explanation = section.test.has_passed == Some(false)
        || has_aborted
        || last_election.is_some_and(|election| election.leader.is_none());
    let writer = EndingWriter { import, section, trace };
    let node_activities = (0..).map(ReplicaId).zip(&verdict.activities);
    if needs_explanation {
        node_activities.map(|(id, activity)| writer.node(id, activity)).collect()
    } else {
        Vec::new()
    }
}
