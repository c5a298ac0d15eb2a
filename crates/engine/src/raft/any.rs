//! Enums that hold the settings, the disk or the replica of either protocol: the paper's Raft or Kafka's KRaft.
//!
//! Each protocol has its own types for these. The simulator uses only the enums, which forward each call to the
//! protocol that the settings select. `tests/architecture.rs` lists the few other files that may refer to a specific
//! protocol.
//!
//! The [parent module](super) defines the terms, such as *replica* (a node's protocol state) and *epoch* (term).

use super::classic::{self, ClassicReplica, ClassicSettings};
use super::context::Context;
use super::digest::Encoder;
use super::edit::StateEdit;
use super::either::{AnyMessage, Either, of_each};
use super::ids::{ReplicaId, ReplicaSet};
use super::kraft::{self, KRaftReplica, KRaftSettings, VoterSource};
use super::listener::Listener;
use super::log::{Log, SnapshotContents};
use super::probe::Probe;
use super::projection::{Fields, PeerView, ReadWait, Status, Votes};
use super::replica::{DiskContents, Replica};
use super::request::{RequestError, ShutdownOutcome, UserRequest};
use super::timers::{Timer, TimerTable};
use super::voters::Voters;

/// A supported protocol: Raft or KRaft.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Family {
    /// Kafka's variant of Raft.
    KRaft,
    /// Raft as described in the paper.
    Classic,
}

impl Family {
    pub const ALL: [Self; 2] = [Self::Classic, Self::KRaft];

    /// The protocol's rules, grouped by topic. Replicas refer to them when they record their checks for display.
    #[must_use]
    pub fn rulebook(self) -> super::checks::Rulebook {
        match self {
            Self::KRaft => kraft::rulebook::RULEBOOK,
            Self::Classic => classic::rulebook::RULEBOOK,
        }
    }

    /// The other protocol.
    #[must_use]
    pub const fn other(self) -> Self {
        match self {
            Self::KRaft => Self::Classic,
            Self::Classic => Self::KRaft,
        }
    }
}

/// The protocol of a run, with its settings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProtocolSettings {
    /// Kafka's variant of Raft.
    KRaft(KRaftSettings),
    /// Raft as described in the paper.
    Classic(ClassicSettings),
}

impl ProtocolSettings {
    /// The default settings of a protocol.
    #[must_use]
    pub fn of(family: Family) -> Self {
        match family {
            Family::KRaft => Self::KRaft(KRaftSettings::default()),
            Family::Classic => Self::Classic(ClassicSettings::default()),
        }
    }

    /// Converts these settings to the protocol `family`, so that a similar cluster can run under it. The result has the
    /// defaults of that protocol, except for timeouts that are derived from the election timeout of these settings.
    /// Returns these settings unchanged if they already belong to `family`.
    #[must_use]
    pub fn under(&self, family: Family) -> Self {
        match (self, family) {
            // KRaft draws each election timeout from [T, 2T), where T is its setting, so Raft gets the same range.
            (Self::KRaft(kraft), Family::Classic) => Self::Classic(ClassicSettings {
                election_min_ms: kraft.election_timeout_ms,
                election_max_ms: kraft
                    .election_timeout_ms
                    .saturating_mul(2)
                    .min(DERIVED_TIMEOUT_MS_MAX)
                    .max(kraft.election_timeout_ms),
                heartbeat_ms: (kraft.election_timeout_ms / 3).max(1),
                ..ClassicSettings::default()
            }),
            // The paper's Raft has no bootstrap servers, so the KRaft cluster gets none.
            (Self::Classic(raft), Family::KRaft) => Self::KRaft(KRaftSettings {
                election_timeout_ms: raft.election_min_ms,
                fetch_timeout_ms: raft
                    .election_min_ms
                    .saturating_add(raft.election_min_ms / 3)
                    .min(DERIVED_TIMEOUT_MS_MAX),
                bootstrap: kraft::Bootstrap::Nobody,
                ..KRaftSettings::default()
            }),
            (Self::KRaft(_), Family::KRaft) | (Self::Classic(_), Family::Classic) => self.clone(),
        }
    }

    /// Converts these settings for replaying a run that was recorded with the preview, the release before 1.0. Returns
    /// `None` if the settings use a feature that the preview lacked, because such a run cannot have been recorded with
    /// the preview.
    pub(crate) fn for_preview(&self) -> Option<Self> {
        let preview = match self {
            Self::KRaft(settings)
                if settings.behaviour == kraft::Behaviour::V1
                    && !self.changes_voters()
                    && settings.snapshot_every == 0 =>
            {
                Self::KRaft(KRaftSettings { behaviour: kraft::Behaviour::Preview, ..settings.clone() })
            }
            Self::Classic(settings)
                if settings.newcomers.is_empty()
                    && settings.snapshot_every == 0
                    && settings.reads == classic::Reads::Index
                    && !settings.rules.no_op_on_demand
                    && settings.options.has_pipelining()
                    && settings.options.revision() != classic::Revision::Repairing =>
            {
                self.clone()
            }
            Self::KRaft(_) | Self::Classic(_) => return None,
        };
        self.switched_off().is_empty().then_some(preview)
    }

    /// Whether a leader appends a no-op entry once a read or a membership change needs an entry from its term.
    #[must_use]
    pub const fn has_no_op_on_demand(&self) -> bool {
        matches!(self, Self::Classic(settings) if settings.rules.no_op_on_demand)
    }

    /// Whether a leader can be asked to resign, which only KRaft supports.
    #[must_use]
    pub const fn has_resignation(&self) -> bool {
        matches!(self, Self::KRaft(_))
    }

    /// Whether voters can be added and removed. This includes a KRaft cluster that must first be
    /// [upgraded](Self::is_upgradable).
    #[must_use]
    pub fn changes_voters(&self) -> bool {
        match self {
            Self::KRaft(settings) => settings.voters_from != VoterSource::Configured,
            Self::Classic(_) => true,
        }
    }

    /// Whether replicas serve reads and keep client sessions, which only the paper's Raft does here.
    #[must_use]
    pub const fn answers_clients(&self) -> bool {
        matches!(self, Self::Classic(_))
    }

    /// Whether PreVote is enabled: a node asks whether it could win before it increments its term.
    #[must_use]
    pub const fn has_pre_vote(&self) -> bool {
        match self {
            Self::KRaft(settings) => settings.rules.pre_vote,
            Self::Classic(settings) => settings.rules.pre_vote,
        }
    }

    /// Whether CheckQuorum is enabled: a leader steps down if it does not hear from a majority.
    #[must_use]
    pub const fn has_check_quorum(&self) -> bool {
        match self {
            Self::KRaft(settings) => settings.rules.check_quorum,
            Self::Classic(settings) => settings.rules.check_quorum,
        }
    }

    /// Whether an observer asks to become a voter by itself, which only KRaft's can.
    #[must_use]
    pub const fn has_auto_join(&self) -> bool {
        matches!(self, Self::KRaft(settings) if settings.auto_join)
    }

    /// Whether the nodes take snapshots by themselves.
    #[must_use]
    pub const fn takes_snapshots(&self) -> bool {
        match self {
            Self::KRaft(settings) => settings.snapshot_every > 0,
            Self::Classic(settings) => settings.snapshot_every > 0,
        }
    }

    /// Whether reads use leader leases, which assume bounded clock drift.
    #[must_use]
    pub fn has_leases(&self) -> bool {
        matches!(self, Self::Classic(settings) if settings.reads == classic::Reads::Lease)
    }

    /// Whether the cluster starts with a dynamic quorum, in which a voter is identified by the id of its disk (its
    /// directory id) as well as its node id. A node that replaces its disk is then no longer the same voter (KIP-853).
    #[must_use]
    pub fn knows_disks(&self) -> bool {
        matches!(self, Self::KRaft(settings) if settings.voters_from == VoterSource::Log)
    }

    /// Whether a leader can upgrade a static quorum, whose voters are fixed in the configuration, to a dynamic one,
    /// whose voters are stored in the log.
    #[must_use]
    pub fn is_upgradable(&self) -> bool {
        matches!(self, Self::KRaft(settings) if settings.voters_from == VoterSource::Upgradable)
    }

    /// The initial voters in a cluster of `replicas` nodes.
    #[must_use]
    pub fn voters(&self, replicas: u8) -> Voters {
        match self {
            Self::KRaft(settings) => settings.voters(replicas),
            Self::Classic(settings) => settings.initial(replicas).deciders(),
        }
    }

    /// Sets the nodes that are outside the initial voter set.
    pub const fn set_non_voters(&mut self, nodes: ReplicaSet) {
        match self {
            Self::KRaft(settings) => settings.observers = nodes,
            Self::Classic(settings) => settings.newcomers = nodes,
        }
    }

    /// The longest timeout after which a replica starts an election or a leader steps down, in microseconds.
    #[must_use]
    pub fn longest_timeout_us(&self) -> u64 {
        match self {
            Self::KRaft(settings) => settings.longest_timeout_us(),
            Self::Classic(settings) => settings.longest_timeout_us(),
        }
    }

    /// The longest time that a candidate waits for the response to a vote request, in microseconds.
    #[must_use]
    pub fn vote_timeout_us(&self) -> u64 {
        let ms = match self {
            // The wait ends when the request timeout or the election timeout expires, whichever is first. The
            // randomised election timeout is less than twice `election_timeout_ms`.
            Self::KRaft(settings) => settings.election_timeout_ms.saturating_mul(2).min(settings.request_timeout_ms),
            Self::Classic(settings) => settings.election_max_ms,
        };
        u64::from(ms) * crate::executor::MICROS_PER_MILLI
    }

    /// The timeouts and intervals that determine whether leadership is stable.
    #[must_use]
    pub fn timing(&self) -> Timing {
        match self {
            Self::KRaft(settings) => Timing {
                shortest_timeout_ms: settings
                    .election_timeout_ms
                    .min(settings.request_timeout_ms)
                    .min(settings.fetch_timeout_ms),
                idle_interval_ms: settings.fetch_max_wait_ms,
                idle_timeout_ms: settings.fetch_timeout_ms.min(settings.request_timeout_ms),
                timeout_spread_ms: None,
            },
            Self::Classic(settings) => Timing {
                shortest_timeout_ms: settings.election_min_ms,
                idle_interval_ms: settings.heartbeat_ms,
                idle_timeout_ms: settings.election_min_ms,
                timeout_spread_ms: Some(settings.election_max_ms.saturating_sub(settings.election_min_ms)),
            },
        }
    }

    /// A disk with the given contents, for a run that starts from an existing state. Default contents give an empty
    /// disk.
    #[must_use]
    pub fn disk_of(&self, contents: DiskContents) -> AnyDisk {
        match self {
            Self::KRaft(_) => Either::KRaft(kraft::Disk::of(contents)),
            Self::Classic(_) => Either::Classic(classic::Disk::of(contents)),
        }
    }

    /// Builds the hypothetical message that `probe` describes, addressed to the node `to`; `None` if the protocol has
    /// no such message.
    #[must_use]
    pub fn message(&self, to: ReplicaId, probe: &Probe) -> Option<AnyMessage> {
        match self {
            Self::KRaft(_) => kraft::message::KRaftMessage::probe(to, probe).map(Into::into),
            Self::Classic(_) => classic::message::ClassicMessage::probe(probe).map(Into::into),
        }
    }

    #[must_use]
    pub const fn family(&self) -> Family {
        match self {
            Self::KRaft(_) => Family::KRaft,
            Self::Classic(_) => Family::Classic,
        }
    }
}

/// The upper bound for the timeouts that [`ProtocolSettings::under`] derives: one hour.
const DERIVED_TIMEOUT_MS_MAX: u32 = 3_600_000;

/// The persistent state of a replica of any protocol.
pub type AnyDisk = Either<kraft::Disk, classic::Disk>;

/// A replica of any protocol.
pub type AnyReplica = Either<KRaftReplica, ClassicReplica>;

impl AnyReplica {
    /// When a leader's read lease ends, in microseconds on its own clock; `None` if it has no lease.
    #[must_use]
    pub fn lease_end_us(&self, settings: &ProtocolSettings) -> Option<u64> {
        let ProtocolSettings::Classic(settings) = settings else { return None };
        self.classic()?.lease_end_us(settings)
    }

    /// The members that receive the log but do not vote. Always empty in KRaft, whose non-voters (observers) are not
    /// part of the cluster membership.
    #[must_use]
    pub fn learners(&self) -> ReplicaSet {
        self.classic().map(|replica| replica.members().latest().1.learners).unwrap_or_default()
    }

    /// The target of a leader's leadership transfer, while one is in progress.
    #[must_use]
    pub fn transfer_target(&self) -> Option<ReplicaId> {
        self.classic()?.transfer_target()
    }

    /// Whether a leader has accepted a membership change that waits for the commit of an entry from its own term.
    #[must_use]
    pub fn has_deferred_change(&self) -> bool {
        self.classic().is_some_and(ClassicReplica::has_deferred_change)
    }

    /// The nodes that a leader has agreed to make voters, but has not put into a configuration yet.
    #[must_use]
    pub fn joining_nodes(&self) -> ReplicaSet {
        match self {
            Self::KRaft(replica) => replica.joining_nodes(),
            Self::Classic(replica) => replica.joining_nodes(),
        }
    }

    /// The replicas whose Fetch requests are waiting at this one. Raft has none.
    #[must_use]
    pub fn waiting_fetchers(&self) -> ReplicaSet {
        self.kraft().map(KRaftReplica::waiting_fetchers).unwrap_or_default()
    }

    /// What the read with this ticket is waiting for at this replica.
    pub(crate) fn read_wait(&self, ticket: u32) -> Option<ReadWait> {
        self.classic()?.read_wait(ticket)
    }

    pub(crate) fn read_confirmers(&self, ticket: u32) -> Option<ReplicaSet> {
        self.classic()?.read_confirmers(ticket)
    }

    /// The end position and the state machine contents of the latest snapshot.
    pub(crate) fn latest_snapshot(&self) -> Option<SnapshotContents<'_>> {
        match self {
            Self::KRaft(replica) => replica.latest_snapshot().map(kraft::Snapshot::contents),
            Self::Classic(replica) => replica.snapshot().map(classic::Snapshot::contents),
        }
    }

    /// Whether the edit is possible in the replica's current state. KRaft supports no edits.
    pub(crate) fn accepts(&self, edit: StateEdit) -> bool {
        self.classic().is_some_and(|replica| replica.accepts(edit))
    }

    /// Applies an edit that the replica [accepts](Self::accepts).
    pub(crate) fn edit(&mut self, edit: StateEdit, cx: &mut Context<'_, ProtocolSettings>) {
        if let (Self::Classic(replica), ProtocolSettings::Classic(settings)) = (self, cx.settings) {
            replica.edit(edit, &mut Context { now_us: cx.now_us, settings, random: cx.random, effects: cx.effects });
        }
    }

    /// The KRaft replica; `None` under the paper's Raft.
    #[must_use]
    pub const fn kraft(&self) -> Option<&KRaftReplica> {
        match self {
            Self::KRaft(replica) => Some(replica),
            Self::Classic(_) => None,
        }
    }

    /// The replica of the paper's Raft; `None` under KRaft.
    #[must_use]
    pub const fn classic(&self) -> Option<&ClassicReplica> {
        match self {
            Self::Classic(replica) => Some(replica),
            Self::KRaft(_) => None,
        }
    }
}

/// Converts a `Context<ProtocolSettings>` into the context of one protocol.
macro_rules! context {
    ($cx:expr, $family:ident) => {
        Context {
            now_us: $cx.now_us,
            settings: match $cx.settings {
                ProtocolSettings::$family(settings) => settings,
                _ => unreachable!("a cluster speaks one protocol"),
            },
            random: &mut *$cx.random,
            effects: &mut *$cx.effects,
        }
    };
}

/// Evaluates `$body` with the concrete replica, and with `$cx` converted to the context of its protocol.
macro_rules! with_protocol_context {
    ($replica:expr, $cx:ident, $inner:ident => $body:expr) => {
        match $replica {
            Either::KRaft($inner) => {
                let $cx: &mut Context<'_, KRaftSettings> = &mut context!($cx, KRaft);
                $body
            }
            Either::Classic($inner) => {
                let $cx: &mut Context<'_, ClassicSettings> = &mut context!($cx, Classic);
                $body
            }
        }
    };
}

/// The timing settings that determine whether leadership is stable, in terms that apply to both protocols.
#[derive(Clone, Copy, Debug)]
pub struct Timing {
    /// The shortest of the election timeout and, in KRaft, the request and fetch timeouts.
    pub shortest_timeout_ms: u32,
    /// The longest time for which an idle leader sends nothing to a follower.
    pub idle_interval_ms: u32,
    /// The shortest time after which a follower stops waiting for a message from its leader.
    pub idle_timeout_ms: u32,
    /// The longest election timeout minus the shortest. `None` in KRaft, which has no separate setting for the longest.
    pub timeout_spread_ms: Option<u32>,
}

impl AnyDisk {
    pub(crate) const fn log_mut(&mut self) -> &mut Log {
        of_each!(self, disk => &mut disk.log)
    }

    pub(crate) fn latest_snapshot(&self) -> Option<SnapshotContents<'_>> {
        match self {
            Self::KRaft(disk) => disk.snapshots.last().map(|snapshot| snapshot.contents()),
            Self::Classic(disk) => disk.snapshot.as_ref().map(|snapshot| snapshot.contents()),
        }
    }

    /// The status to show for a crashed node: its `last` status, with the epoch, the vote and the log end offset that
    /// survived on this disk.
    pub(crate) const fn status_after_crash(&self, last: Status) -> Status {
        match self {
            Self::KRaft(disk) => {
                Status { epoch: disk.quorum.epoch, voted: disk.quorum.voted, end_offset: disk.log.end_offset(), ..last }
            }
            Self::Classic(disk) => {
                Status { epoch: disk.term, voted: disk.voted, end_offset: disk.log.end_offset(), ..last }
            }
        }
    }

    /// The result of restoring this disk from a backup, `earlier`. KRaft's counter of request ids (correlation ids)
    /// keeps its current value, so that a response to an old request cannot match a new one.
    pub(crate) fn reverted_to(&self, earlier: &Self) -> Self {
        let mut disk = earlier.clone();
        if let (Self::KRaft(disk), Self::KRaft(current)) = (&mut disk, self) {
            disk.correlation = current.correlation;
        }
        disk
    }

    /// The directory id, which identifies this disk in KRaft; 0 if the protocol has no such ids.
    pub(crate) const fn directory(&self) -> u16 {
        match self {
            Self::KRaft(disk) => disk.directory,
            Self::Classic(_) => 0,
        }
    }

    /// An empty disk that replaces this one after a disk loss.
    #[must_use]
    pub fn replaced(&self) -> Self {
        match self {
            Self::KRaft(lost) => Self::KRaft(lost.replaced()),
            Self::Classic(_) => Self::Classic(classic::Disk::default()),
        }
    }

    #[must_use]
    pub const fn log(&self) -> &Log {
        match self {
            Self::KRaft(disk) => &disk.log,
            Self::Classic(disk) => &disk.log,
        }
    }

    /// Encodes the disk for a [state digest](Encoder).
    pub fn encode(&self, out: &mut Encoder) {
        of_each!(self, disk => disk.encode(out));
    }
}

impl Replica for AnyReplica {
    type Settings = ProtocolSettings;
    type Message = AnyMessage;
    type Disk = AnyDisk;

    fn start(id: ReplicaId, replicas: u8, disk: AnyDisk, cx: &mut Context<'_, ProtocolSettings>) -> Self {
        match disk {
            Either::KRaft(disk) => {
                let mut cx: Context<'_, KRaftSettings> = context!(cx, KRaft);
                Self::KRaft(KRaftReplica::start(id, replicas, disk, &mut cx))
            }
            Either::Classic(disk) => {
                let mut cx: Context<'_, ClassicSettings> = context!(cx, Classic);
                Self::Classic(ClassicReplica::start(id, replicas, disk, &mut cx))
            }
        }
    }

    #[inline(always)]
    fn poll_state(&mut self, cx: &mut Context<'_, ProtocolSettings>) -> bool {
        with_protocol_context!(self, cx, replica => replica.poll_state(cx))
    }

    #[inline]
    fn handle(&mut self, from: ReplicaId, message: AnyMessage, cx: &mut Context<'_, ProtocolSettings>) {
        match (self, message) {
            (Self::KRaft(replica), Either::KRaft(message)) => {
                let cx: &mut Context<'_, KRaftSettings> = &mut context!(cx, KRaft);
                replica.handle(from, message, cx);
            }
            (Self::Classic(replica), Either::Classic(message)) => {
                let cx: &mut Context<'_, ClassicSettings> = &mut context!(cx, Classic);
                replica.handle(from, message, cx);
            }
            // All nodes of a cluster run the same protocol.
            (Self::KRaft(_), Either::Classic(_)) | (Self::Classic(_), Either::KRaft(_)) => {}
        }
    }

    #[inline]
    fn poll_listeners(&mut self, cx: &mut Context<'_, ProtocolSettings>) {
        with_protocol_context!(self, cx, replica => replica.poll_listeners(cx));
    }

    #[inline]
    fn fire(&mut self, timer: Timer, cx: &mut Context<'_, ProtocolSettings>) -> bool {
        with_protocol_context!(self, cx, replica => replica.fire(timer, cx))
    }

    fn request(
        &mut self,
        request: UserRequest,
        cx: &mut Context<'_, ProtocolSettings>,
    ) -> Result<Option<u64>, RequestError> {
        with_protocol_context!(self, cx, replica => replica.request(request, cx))
    }

    #[inline]
    fn ended(&self) -> Option<ShutdownOutcome> {
        of_each!(self, replica => replica.ended())
    }

    #[inline]
    fn timers(&self) -> &TimerTable {
        of_each!(self, replica => replica.timers())
    }

    #[inline]
    fn timers_mut(&mut self) -> &mut TimerTable {
        of_each!(self, replica => replica.timers_mut())
    }

    fn campaigns_on(&self) -> Option<Timer> {
        of_each!(self, replica => replica.campaigns_on())
    }

    #[inline]
    fn log(&self) -> &Log {
        of_each!(self, replica => replica.log())
    }

    fn stop(self, keep_unflushed: bool) -> AnyDisk {
        match self {
            Self::KRaft(replica) => Either::KRaft(replica.stop(keep_unflushed)),
            Self::Classic(replica) => Either::Classic(replica.stop(keep_unflushed)),
        }
    }

    #[inline]
    fn status(&self) -> Status {
        of_each!(self, replica => replica.status())
    }

    #[inline]
    fn votes(&self) -> Votes {
        of_each!(self, replica => replica.votes())
    }

    fn listener(&self) -> &Listener {
        of_each!(self, replica => replica.listener())
    }

    fn fields(&self, put: &mut Fields<'_>) {
        of_each!(self, replica => replica.fields(put));
    }

    fn peers(&self) -> Option<Vec<PeerView>> {
        of_each!(self, replica => replica.peers())
    }

    fn may_campaign(&self) -> bool {
        of_each!(self, replica => replica.may_campaign())
    }

    fn directory(&self) -> u16 {
        of_each!(self, replica => replica.directory())
    }

    fn counts_as_voter(&self, id: ReplicaId, directory: u16) -> bool {
        of_each!(self, replica => replica.counts_as_voter(id, directory))
    }

    fn commits_from(&self) -> Option<u64> {
        of_each!(self, replica => replica.commits_from())
    }

    fn loyal_to(&self, settings: &ProtocolSettings, now_us: u64, candidate: ReplicaId) -> Option<ReplicaId> {
        match (self, settings) {
            (Self::KRaft(replica), ProtocolSettings::KRaft(settings)) => replica.loyal_to(settings, now_us, candidate),
            (Self::Classic(replica), ProtocolSettings::Classic(settings)) => {
                replica.loyal_to(settings, now_us, candidate)
            }
            (Self::KRaft(_), ProtocolSettings::Classic(_)) | (Self::Classic(_), ProtocolSettings::KRaft(_)) => None,
        }
    }

    fn encode(&self, out: &mut Encoder) {
        of_each!(self, replica => replica.encode(out));
    }

    #[inline]
    fn encode_persisted(&self, out: &mut Encoder) {
        of_each!(self, replica => replica.encode_persisted(out));
    }
}
