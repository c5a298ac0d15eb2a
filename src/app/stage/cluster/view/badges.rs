//! *Badges* are the facts that the cluster view shows about a node, such as its vote, its clock rate, its membership
//! and a disk sync in progress. Most become [notes](super::notes) beside it.

use super::ballot::Ballot;
use super::captions::{Caption, LastHeard, membership_caption};
use crate::app::common::view::disk_work::work_badge;
use crate::label;
use crate::raft::{LocalClock, Replica, ReplicaId, ReplicaSet, RoleKind};
use crate::report::wording::{self, language};
use crate::session::Session;
use crate::sim::Sim;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Badges {
    /// The responses to the vote requests of a candidate, or of a leader at the moment of its election.
    pub ballot: Option<Ballot>,
    /// The nodes that have voted for it, for a screen reader.
    pub tally_text: String,
    /// The nodes that have rejected it, for a screen reader.
    pub rejections_text: String,
    /// Its name, if it has more than a number.
    pub name: Option<String>,
    /// Whether the student chose it as the answer in a lesson.
    pub is_answer: bool,
    /// The other node that it has voted for, while the election is open or the clock stands at its win.
    pub voted_for: Option<ReplicaId>,
    /// The rate of its clock, unless that is normal.
    pub clock_rate_text: Option<String>,
    /// `None` for an ordinary voter.
    pub caption: Option<Caption>,
    /// What it is busy with, such as a sync, and its queue; or that its disk is stalled.
    pub work_text: Option<String>,
    /// When that work began and will end, in global microseconds.
    pub work_span_us: Option<(u64, u64)>,
    /// The KRaft leader at which its Fetch is waiting.
    pub fetch_waits_at: Option<ReplicaId>,
    /// In the view of another node: when that node last heard from this one.
    pub last_heard: Option<LastHeard>,
    /// In the [story](crate::app::stage::story): the value that it stores.
    pub value: Option<String>,
    /// In the story: a fact that the current chapter is about, such as the time left on its timer.
    pub note: Option<String>,
    /// In the story: the name and the value of a spare machine or an archive beside it.
    pub reserve: Option<(String, String)>,
}

impl Badges {
    /// The badges of a node in a run. With `keeps_tally`, a leader keeps showing the votes that elected it.
    pub fn of(session: &Session, id: ReplicaId, keeps_tally: bool) -> Self {
        let sim = session.sim();
        let rate_ppm = Some(sim.clock(id).rate_ppm).filter(|&rate_ppm| rate_ppm != LocalClock::default().rate_ppm);
        let node_work = sim.node_work(id, session.playhead_us());
        Self {
            voted_for: vote_in_open_election(sim, id),
            work_text: work_badge(&node_work),
            work_span_us: node_work.busy.or(node_work.background_sync).map(|work| (work.start_us, work.end_us)),
            clock_rate_text: rate_ppm.map(|rate_ppm| label!("node-clock", rate = language().percent(rate_ppm))),
            caption: membership_caption(sim, wording::words(session), id),
            name: session.names().get(id.index()).cloned(),
            ..Self::of_ballot(session, Ballot::of(session, id, keeps_tally))
        }
    }

    /// Adds what a whiteboard keeps of the election of a term: the node's vote, and its ballot if it was a candidate.
    #[must_use]
    pub fn with_election(self, session: &Session, id: ReplicaId, term: u32) -> Self {
        match vote_in_term(session.sim(), id, term) {
            Some(candidate) if candidate != id => Self { voted_for: Some(candidate), ..self },
            Some(_) if self.ballot.is_none() => {
                let Self { ballot, tally_text, rejections_text, .. } =
                    Self::of_ballot(session, Ballot::recount(session, id));
                Self { ballot, tally_text, rejections_text, ..self }
            }
            _ => self,
        }
    }

    /// Badges with nothing but a ballot and its description.
    pub fn of_ballot(session: &Session, ballot: Option<Ballot>) -> Self {
        let describe_voters = |message_id: &str, voters: Option<ReplicaSet>| {
            let names: Vec<_> =
                voters.unwrap_or_default().iter().map(|id| wording::short_node_name(session, id)).collect();
            if names.is_empty() { String::new() } else { label!(message_id, nodes = names.join(", ")) }
        };
        Self {
            ballot,
            tally_text: describe_voters("node-votes", ballot.map(|ballot| ballot.granted)),
            rejections_text: describe_voters("node-rejections", ballot.map(|ballot| ballot.rejected)),
            ..Self::default()
        }
    }
}

/// The vote of a running node that is in this term.
pub fn vote_in_term(sim: &Sim, id: ReplicaId, term: u32) -> Option<ReplicaId> {
    sim.replica(id).map(Replica::status).filter(|status| status.epoch == term)?.voted
}

/// The other node that a node has voted for, while that term has no leader.
pub fn vote_in_open_election(sim: &Sim, id: ReplicaId) -> Option<ReplicaId> {
    let own_status = sim.replica(id)?.status();
    let knows_leader =
        |other| sim.status(other).is_some_and(|status| status.epoch >= own_status.epoch && status.leader.is_some());
    own_status.voted.filter(|&other| other != id && own_status.leader.is_none() && !sim.ids().any(knows_leader))
}

/// The KRaft leader at which a follower's Fetch is waiting.
pub fn fetch_waits_at(sim: &Sim, follower: ReplicaId) -> Option<ReplicaId> {
    let leader = sim.replica(follower)?.status().leader?;
    let replica = sim.replica(leader).filter(|replica| replica.status().role == RoleKind::Leader)?;
    (replica.waiting_fetchers().contains(follower) && !sim.is_blocked(leader, follower)).then_some(leader)
}
