//! A cluster speaks one of the protocols that there are; this is the list of them.
//!
//! Each has settings, a disk and a replica of its own, and here they are put together: the settings choose the protocol
//! when a run begins. Only a protocol's own folder, its tests, and the few files that `tests/architecture.rs` lists know of
//! one protocol alone.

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
use super::projection::{Fields, PeerView, Status, Votes};
use super::replica::{DiskContents, Replica};
use super::request::{RequestError, ShutdownOutcome, UserRequest};
use super::timers::{Timer, TimerTable};
use super::voters::Voters;

/// The protocols that there are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Family {
    /// KRaft.
    KRaft,
    /// The paper's Raft.
    Classic,
}

impl Family {
    /// That of the paper, whose words are used where nobody says which protocol it is.
    pub const PAPER: Self = Self::Classic;
    /// That of Kafka's controllers.
    pub const KAFKA: Self = Self::KRaft;
    /// All of them.
    pub const ALL: [Self; 2] = [Self::Classic, Self::KRaft];

    /// The protocol's rules.
    #[doc(hidden)]
    #[must_use]
    pub fn rulebook(self) -> super::checks::Rulebook {
        match self {
            Self::KRaft => kraft::rulebook::RULEBOOK,
            Self::Classic => classic::rulebook::RULEBOOK,
        }
    }

    /// The other one.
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
    /// KRaft.
    KRaft(KRaftSettings),
    /// The paper's Raft.
    Classic(ClassicSettings),
}

impl ProtocolSettings {
    /// A protocol as it is unless somebody says otherwise.
    #[must_use]
    pub fn of(family: Family) -> Self {
        match family {
            Family::KRaft => Self::KRaft(KRaftSettings::default()),
            Family::Classic => Self::Classic(ClassicSettings::default()),
        }
    }

    /// Another protocol, as unless somebody says otherwise, with timeouts as long as these.
    #[must_use]
    pub fn under(&self, family: Family) -> Self {
        match (self, family) {
            (Self::KRaft(kraft), Family::Classic) => Self::Classic(ClassicSettings {
                election_min_ms: kraft.election_timeout_ms,
                election_max_ms: kraft
                    .election_timeout_ms
                    .saturating_mul(2)
                    .min(LONGEST_MS)
                    .max(kraft.election_timeout_ms),
                heartbeat_ms: (kraft.election_timeout_ms / 3).max(1),
                ..ClassicSettings::default()
            }),
            (Self::Classic(raft), Family::KRaft) => Self::KRaft(KRaftSettings {
                election_timeout_ms: raft.election_min_ms,
                fetch_timeout_ms: raft.election_min_ms.saturating_add(raft.election_min_ms / 3).min(LONGEST_MS),
                bootstrap: kraft::Bootstrap::Nobody,
                ..KRaftSettings::default()
            }),
            (Self::KRaft(_), Family::KRaft) | (Self::Classic(_), Family::Classic) => self.clone(),
        }
    }

    /// These settings for a replay of a preview record; `None` if they use anything that the preview release lacked.
    pub(crate) fn for_preview(&self) -> Option<Self> {
        let preview = match self {
            Self::KRaft(it)
                if it.behaviour == kraft::Behaviour::V1 && !self.changes_voters() && it.snapshot_every == 0 =>
            {
                Self::KRaft(KRaftSettings { behaviour: kraft::Behaviour::Preview, ..it.clone() })
            }
            Self::Classic(it)
                if it.newcomers.is_empty()
                    && it.snapshot_every == 0
                    && it.reads == classic::Reads::Index
                    && it.off.has_pipelining()
                    && it.off.revision() != classic::Revision::Repairing =>
            {
                self.clone()
            }
            Self::KRaft(_) | Self::Classic(_) => return None,
        };
        self.switched_off().is_empty().then_some(preview)
    }

    /// Whether a leader can be asked to resign.
    #[must_use]
    pub const fn has_resignation(&self) -> bool {
        matches!(self, Self::KRaft(_))
    }

    /// Whether voters can be added and removed, or could be after an upgrade.
    #[must_use]
    pub fn changes_voters(&self) -> bool {
        match self {
            Self::KRaft(settings) => settings.voters_from != VoterSource::Configured,
            Self::Classic(_) => true,
        }
    }

    /// Whether replicas answer reads, and keep sessions for clients.
    #[must_use]
    pub const fn answers_clients(&self) -> bool {
        matches!(self, Self::Classic(_))
    }

    /// The rules without which it is another protocol, by their names in files.
    #[must_use]
    pub fn rules(family: Family) -> Vec<&'static str> {
        match family {
            Family::KRaft => kraft::Rules::NEEDED.to_vec(),
            Family::Classic => classic::Rule::ALL.map(classic::Rule::name).to_vec(),
        }
    }

    /// Those of them that are switched off.
    #[must_use]
    pub fn switched_off(&self) -> Vec<&'static str> {
        match self {
            Self::KRaft(settings) => {
                let mut rules = settings.rules;
                kraft::Rules::NEEDED.into_iter().filter(|name| rules.needed(name) == Some(&mut false)).collect()
            }
            Self::Classic(settings) => settings.off.iter().map(classic::Rule::name).collect(),
        }
    }

    /// Switches one of them on or off.
    pub fn switch(&mut self, rule: &str, is_on: bool) {
        match self {
            Self::KRaft(settings) => {
                if let Some(it) = settings.rules.needed(rule) {
                    *it = is_on;
                }
            }
            Self::Classic(settings) => {
                if let Some(it) = classic::Rule::ALL.into_iter().find(|it| it.name() == rule) {
                    settings.off.set(it, !is_on);
                }
            }
        }
    }

    #[must_use]
    pub const fn has_pre_vote(&self) -> bool {
        match self {
            Self::KRaft(settings) => settings.rules.pre_vote,
            Self::Classic(settings) => settings.rules.pre_vote,
        }
    }

    #[must_use]
    pub const fn has_check_quorum(&self) -> bool {
        match self {
            Self::KRaft(settings) => settings.rules.check_quorum,
            Self::Classic(settings) => settings.rules.check_quorum,
        }
    }

    /// Whether reads count on clocks that go nearly right.
    #[must_use]
    pub fn has_leases(&self) -> bool {
        matches!(self, Self::Classic(settings) if settings.reads == classic::Reads::Lease)
    }

    /// Whether a voter is known by its disk, so that a node that has lost its own is another voter.
    #[must_use]
    pub fn knows_disks(&self) -> bool {
        matches!(self, Self::KRaft(settings) if settings.voters_from == VoterSource::Log)
    }

    /// Whether a leader can write configured voters into the log.
    #[must_use]
    pub fn is_upgradable(&self) -> bool {
        matches!(self, Self::KRaft(settings) if settings.voters_from == VoterSource::Upgradable)
    }

    /// Who votes at first, of so many replicas.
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

    /// The longest time for which a replica waits before it seeks votes or, as a leader, gives up, in microseconds.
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
            Self::KRaft(settings) => settings.election_timeout_ms.saturating_mul(2).min(settings.request_timeout_ms),
            Self::Classic(settings) => settings.election_max_ms,
        };
        u64::from(ms) * crate::executor::MICROS_PER_MILLI
    }

    #[doc(hidden)]
    #[must_use]
    pub fn timing(&self) -> Timing {
        match self {
            Self::KRaft(it) => Timing {
                shortest_timeout_ms: it.election_timeout_ms.min(it.request_timeout_ms).min(it.fetch_timeout_ms),
                idle_interval_ms: it.fetch_max_wait_ms,
                idle_timeout_ms: it.fetch_timeout_ms.min(it.request_timeout_ms),
                timeout_spread_ms: None,
            },
            Self::Classic(it) => Timing {
                shortest_timeout_ms: it.election_min_ms,
                idle_interval_ms: it.heartbeat_ms,
                idle_timeout_ms: it.election_min_ms,
                timeout_spread_ms: Some(it.election_max_ms.saturating_sub(it.election_min_ms)),
            },
        }
    }

    /// A disk in the middle of a run; what is on an empty one is the default.
    #[must_use]
    pub fn disk_of(&self, contents: DiskContents) -> AnyDisk {
        match self {
            Self::KRaft(_) => Either::KRaft(kraft::Disk::of(contents)),
            Self::Classic(_) => Either::Classic(classic::Disk::of(contents)),
        }
    }

    /// A message that nobody has sent; `None` if the protocol has no such message.
    #[must_use]
    pub fn message(&self, to: ReplicaId, probe: &Probe) -> Option<AnyMessage> {
        match self {
            Self::KRaft(_) => kraft::message::KRaftMessage::probe(to, probe).map(Into::into),
            Self::Classic(_) => classic::message::ClassicMessage::probe(probe).map(Into::into),
        }
    }

    /// Which protocol it is.
    #[must_use]
    pub const fn family(&self) -> Family {
        match self {
            Self::KRaft(_) => Family::KRaft,
            Self::Classic(_) => Family::Classic,
        }
    }
}

/// No timeout of one protocol becomes longer than this in the other: an hour.
const LONGEST_MS: u32 = 3_600_000;

/// What survives a crash.
pub type AnyDisk = Either<kraft::Disk, classic::Disk>;

/// A replica of any protocol.
pub type AnyReplica = Either<KRaftReplica, ClassicReplica>;

impl AnyReplica {
    /// When a leader's read lease ends, in local microseconds.
    #[must_use]
    pub fn lease_end_us(&self, settings: &ProtocolSettings) -> Option<u64> {
        let ProtocolSettings::Classic(settings) = settings else { return None };
        self.classic()?.lease_end_us(settings)
    }

    /// The members that receive the log but do not vote. KRaft's observers are not members.
    #[must_use]
    pub fn learners(&self) -> ReplicaSet {
        self.classic().map(|it| it.members().latest().1.learners).unwrap_or_default()
    }

    /// Its latest snapshot: where it ends, and the state machine in it.
    pub(crate) fn latest_snapshot(&self) -> Option<SnapshotContents<'_>> {
        match self {
            Self::KRaft(it) => it.latest_snapshot().map(kraft::Snapshot::contents),
            Self::Classic(it) => it.snapshot().map(classic::Snapshot::contents),
        }
    }

    pub(crate) fn accepts(&self, edit: StateEdit) -> bool {
        self.classic().is_some_and(|it| it.accepts(edit))
    }

    pub(crate) fn edit(&mut self, edit: StateEdit, cx: &mut Context<'_, ProtocolSettings>) {
        if let (Self::Classic(it), ProtocolSettings::Classic(settings)) = (self, cx.settings) {
            it.edit(edit, &mut Context { now_us: cx.now_us, settings, random: cx.random, effects: cx.effects });
        }
    }

    /// It as a KRaft replica.
    #[must_use]
    pub const fn kraft(&self) -> Option<&KRaftReplica> {
        match self {
            Self::KRaft(it) => Some(it),
            Self::Classic(_) => None,
        }
    }

    /// It as a server of the paper's.
    #[must_use]
    pub const fn classic(&self) -> Option<&ClassicReplica> {
        match self {
            Self::Classic(it) => Some(it),
            Self::KRaft(_) => None,
        }
    }
}

/// A context of one protocol out of one of all.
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

/// Makes a replica act, with the context of its protocol.
macro_rules! drive {
    ($replica:expr, $cx:ident, $it:ident => $does:expr) => {
        match $replica {
            Either::KRaft($it) => {
                let $cx: &mut Context<'_, KRaftSettings> = &mut context!($cx, KRaft);
                $does
            }
            Either::Classic($it) => {
                let $cx: &mut Context<'_, ClassicSettings> = &mut context!($cx, Classic);
                $does
            }
        }
    };
}

/// The settings that decide whether a leader can last, in terms that apply to both protocols.
#[doc(hidden)]
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Timing {
    pub shortest_timeout_ms: u32,
    /// The longest time for which an idle leader sends nothing to a follower.
    pub idle_interval_ms: u32,
    /// The shortest time after which a follower gives up waiting for that message.
    pub idle_timeout_ms: u32,
    /// The width of the range of election timeouts, if it can be set.
    pub timeout_spread_ms: Option<u32>,
}

impl AnyDisk {
    pub(crate) const fn log_mut(&mut self) -> &mut Log {
        of_each!(self, disk => &mut disk.log)
    }

    pub(crate) fn latest_snapshot(&self) -> Option<SnapshotContents<'_>> {
        match self {
            Self::KRaft(disk) => disk.snapshots.last().map(|it| it.contents()),
            Self::Classic(disk) => disk.snapshot.as_ref().map(|it| it.contents()),
        }
    }

    /// A node's last status, reduced to what this disk has kept.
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

    /// This disk with the content of an earlier copy. Correlation ids go on, because they stand for connections.
    pub(crate) fn reverted_to(&self, earlier: &Self) -> Self {
        let mut disk = earlier.clone();
        if let (Self::KRaft(disk), Self::KRaft(current)) = (&mut disk, self) {
            disk.correlation = current.correlation;
        }
        disk
    }

    /// Its directory id; 0 if the protocol has no such ids.
    pub(crate) const fn directory(&self) -> u16 {
        match self {
            Self::KRaft(disk) => disk.directory,
            Self::Classic(_) => 0,
        }
    }

    /// A new disk in the place of this one, which was lost.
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

    /// Writes it for a state digest.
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
        drive!(self, cx, it => it.poll_state(cx))
    }

    #[inline]
    fn handle(&mut self, from: ReplicaId, message: AnyMessage, cx: &mut Context<'_, ProtocolSettings>) {
        match (self, message) {
            (Self::KRaft(it), Either::KRaft(message)) => {
                let cx: &mut Context<'_, KRaftSettings> = &mut context!(cx, KRaft);
                it.handle(from, message, cx);
            }
            (Self::Classic(it), Either::Classic(message)) => {
                let cx: &mut Context<'_, ClassicSettings> = &mut context!(cx, Classic);
                it.handle(from, message, cx);
            }
            // A cluster speaks one protocol.
            (Self::KRaft(_), Either::Classic(_)) | (Self::Classic(_), Either::KRaft(_)) => {}
        }
    }

    #[inline]
    fn poll_listeners(&mut self, cx: &mut Context<'_, ProtocolSettings>) {
        drive!(self, cx, it => it.poll_listeners(cx));
    }

    #[inline]
    fn fire(&mut self, timer: Timer, cx: &mut Context<'_, ProtocolSettings>) -> bool {
        drive!(self, cx, it => it.fire(timer, cx))
    }

    fn request(
        &mut self,
        request: UserRequest,
        cx: &mut Context<'_, ProtocolSettings>,
    ) -> Result<Option<u64>, RequestError> {
        drive!(self, cx, it => it.request(request, cx))
    }

    #[inline]
    fn ended(&self) -> Option<ShutdownOutcome> {
        of_each!(self, it => it.ended())
    }

    #[inline]
    fn timers(&self) -> &TimerTable {
        of_each!(self, it => it.timers())
    }

    #[inline]
    fn timers_mut(&mut self) -> &mut TimerTable {
        of_each!(self, it => it.timers_mut())
    }

    fn campaigns_on(&self) -> Option<Timer> {
        of_each!(self, it => it.campaigns_on())
    }

    #[inline]
    fn log(&self) -> &Log {
        of_each!(self, it => it.log())
    }

    fn stop(self, keep_unflushed: bool) -> AnyDisk {
        match self {
            Self::KRaft(it) => Either::KRaft(it.stop(keep_unflushed)),
            Self::Classic(it) => Either::Classic(it.stop(keep_unflushed)),
        }
    }

    #[inline]
    fn status(&self) -> Status {
        of_each!(self, it => it.status())
    }

    #[inline]
    fn votes(&self) -> Votes {
        of_each!(self, it => it.votes())
    }

    fn listener(&self) -> &Listener {
        of_each!(self, it => it.listener())
    }

    fn fields(&self, put: &mut Fields<'_>) {
        of_each!(self, it => it.fields(put));
    }

    fn peers(&self) -> Option<Vec<PeerView>> {
        of_each!(self, it => it.peers())
    }

    fn may_campaign(&self) -> bool {
        of_each!(self, it => it.may_campaign())
    }

    fn directory(&self) -> u16 {
        of_each!(self, it => it.directory())
    }

    fn counts_as_voter(&self, id: ReplicaId, directory: u16) -> bool {
        of_each!(self, it => it.counts_as_voter(id, directory))
    }

    fn commits_from(&self) -> Option<u64> {
        of_each!(self, it => it.commits_from())
    }

    fn loyal_to(&self, settings: &ProtocolSettings, now_us: u64, candidate: ReplicaId) -> Option<ReplicaId> {
        match (self, settings) {
            (Self::KRaft(it), ProtocolSettings::KRaft(settings)) => it.loyal_to(settings, now_us, candidate),
            (Self::Classic(it), ProtocolSettings::Classic(settings)) => it.loyal_to(settings, now_us, candidate),
            (Self::KRaft(_), ProtocolSettings::Classic(_)) | (Self::Classic(_), ProtocolSettings::KRaft(_)) => None,
        }
    }

    fn encode(&self, out: &mut Encoder) {
        of_each!(self, it => it.encode(out));
    }

    #[inline]
    fn encode_persisted(&self, out: &mut Encoder) {
        of_each!(self, it => it.encode_persisted(out));
    }
}
