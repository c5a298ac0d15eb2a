//! The settings of a simulated KRaft cluster, with Kafka's names and defaults, and the rules that a user can disable.
//!
//! The [parent module](super) defines Kafka's terms, such as *epoch* (term), *high watermark* (commit index) and
//! *observer* (non-voter).

use crate::executor::MICROS_PER_MILLI;
use crate::raft::ids::ReplicaSet;
use crate::raft::rule::Rule;
use crate::raft::voters::Voters;

/// The bootstrap servers: the nodes to which a replica sends Fetch when it knows no leader, because their responses can
/// name the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Bootstrap {
    /// The configured voters, which can include this replica. Kafka uses them if no bootstrap servers are configured.
    Voters,
    /// No bootstrap servers: the replica learns of the leader only from other messages.
    Nobody,
}

/// The source of the voter set.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum VoterSource {
    /// A static quorum (kraft.version 0): the voters are fixed in the configuration. It cannot be upgraded.
    #[default]
    Configured,
    /// A static quorum that can be upgraded to a dynamic one. The upgrade needs the id of each voter's disk (its
    /// directory id), so followers report theirs to the leader with UpdateRaftVoter, as in Kafka.
    Upgradable,
    /// A dynamic quorum (kraft.version 1): the voter set is in the log, and voters can be added and removed.
    Log,
}

/// A revision of this simulation's rules. Scenario files and shared links store it as the number `behaviour`.
///
/// Opening a saved run replays it, so a correction to the rules would change its result. Each correction therefore gets
/// a new number, and a saved run keeps the number that it was created with. New runs use [`V4`](Self::V4), so code for
/// a lower revision serves only to replay older runs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Behaviour {
    /// The rules of the preview, the release before 1.0. They equal those of `V1`, except that a starting replica
    /// queues no update of its state machine, which changes the numbers of all later tasks. This value is used only to
    /// convert a run from that release, and is never saved.
    Preview = 0,
    /// The rules of Raftwerk 1.0. They are those of `V2`, with these exceptions:
    ///
    /// - An Unattached node that already knows its leader's id stays Unattached when a message names that leader.
    /// - After a failed pre-vote, a Prospective node returns to its leader only if its log lists that leader as a
    ///   voter.
    /// - The check-quorum timer does not start when a sole voter adds a second one, and does not stop when only one
    ///   voter is left.
    /// - An observer that does not flush its log can be added as a voter.
    /// - After a crash, an observer that does not flush restarts from its newest snapshot only if its flushed records
    ///   end before its log's start offset. Under later rules, it is enough that they end before that snapshot.
    /// - If a voter fetches with a replacement disk, the leader treats the old disk as having fetched, and sends it no
    ///   BeginQuorumEpoch.
    /// - The wait between auto-join requests is counted from the last request, not from its response.
    /// - A new voter must have caught up with the leader's log within the last hour. A recent Fetch is not enough.
    V1 = 1,
    /// The rules of Raftwerk 1.1 and 1.2. They differ from `V4` as follows:
    ///
    /// - If the leader's request to an observer times out, that node cannot be added as a voter for the rest of the
    ///   epoch.
    /// - A leader cannot send itself ApiVersions, the request that precedes adding a voter, so a removed leader cannot
    ///   add itself again.
    /// - The leader tracks the progress of only one disk per node, the one that fetched last.
    /// - In an upgradable quorum, a leader keeps the directory id that a voter has reported, even after its leadership
    ///   ends. If the voter replaces its disk, that leader no longer counts it as a voter.
    /// - A leader that removes itself resigns without applying the records that it has just committed. If the request
    ///   to remove it timed out, it resigns when any later request to add or remove a voter is committed.
    /// - A follower sends UpdateRaftVoter and auto-join requests only when it is about to fetch from the leader, in
    ///   place of that Fetch. If such a request is due when the leader changes, the follower does not wait for another
    ///   period.
    /// - In an upgradable quorum, a follower whose UpdateRaftVoter was accepted sends no other in that epoch.
    /// - A follower does not back off after a failed UpdateRaftVoter.
    /// - An observer with auto-join asks to join even while its log is empty.
    /// - The check-quorum timer does not count contact from a voter that has since been removed, or an UpdateRaftVoter
    ///   in an upgradable quorum. When a sole voter adds a second one, the timer starts with its full duration.
    /// - The bootstrap checkpoint, the initial snapshot that holds only the voter set, does not count as the leader's
    ///   oldest snapshot.
    V2 = 2,
    /// The current rules, which are tested against Kafka 4.2.1. There is no `V3`, because the numbers are shared with
    /// the simulation of the paper's Raft, and revision 3 changed only that.
    #[default]
    V4 = 4,
    /// A placeholder for a saved run whose file has no `behaviour`. Opening the run tries `V2`, `V4` and `V1` in that
    /// order, and replaces the placeholder with the first that reproduces the saved result.
    ///
    /// A replica therefore does not normally see this value. If one does, it follows the current rules. If the run is
    /// saved again without being opened, it is saved as `V2`, the revision that would have been tried first.
    Unspecified = 255,
}

/// Rules that can be disabled to show what each one prevents. With all enabled, a replica follows Kafka 4.2.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rules {
    /// A voter must win a PreVote before it increments its epoch (KIP-996).
    pub pre_vote: bool,
    /// A leader resigns unless a majority of the voters keeps fetching from it (KAFKA-15489).
    pub check_quorum: bool,
    /// A follower that has fetched from its leader rejects PreVotes (KAFKA-17641).
    pub fetched_refuses_pre_vote: bool,
    /// A replica votes for at most one candidate per epoch (KIP-595).
    pub one_vote: bool,
    /// A vote is persisted before the response is sent (KIP-595).
    pub vote_on_disk: bool,
    /// A replica votes only for a candidate whose log is at least as up-to-date as its own (KIP-595).
    pub compare_logs: bool,
    /// The high watermark advances only once a majority has a record of the leader's epoch (KAFKA-12619).
    pub own_epoch: bool,
    /// Only the voters' fetch offsets count towards the high watermark (KIP-595).
    pub only_voters: bool,
    /// A voter change starts only after the previous one is committed (KIP-853).
    pub one_change: bool,
}

impl Rules {
    /// All rules enabled.
    pub const ON: Self = Self {
        pre_vote: true,
        check_quorum: true,
        fetched_refuses_pre_vote: true,
        one_vote: true,
        vote_on_disk: true,
        compare_logs: true,
        own_epoch: true,
        only_voters: true,
        one_change: true,
    };

    /// The switch for a rule that safety depends on; `None` if KRaft does not have the rule.
    pub const fn switch(&mut self, rule: Rule) -> Option<&mut bool> {
        Some(match rule {
            Rule::OneVote => &mut self.one_vote,
            Rule::VoteOnDisk => &mut self.vote_on_disk,
            Rule::CompareLogs => &mut self.compare_logs,
            Rule::OwnEpoch => &mut self.own_epoch,
            Rule::OnlyVoters => &mut self.only_voters,
            Rule::OneChange => &mut self.one_change,
            _ => return None,
        })
    }
}

impl Default for Rules {
    fn default() -> Self {
        Self::ON
    }
}

/// The configuration of a KRaft cluster. Timeouts are in milliseconds. A property such as `fetch.timeout.ms`
/// is Kafka's, without its prefix `controller.quorum.`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KRaftSettings {
    /// `election.timeout.ms`: with this value as T, each election timeout is drawn from [T, 2T - 1].
    pub election_timeout_ms: u32,
    /// `fetch.timeout.ms`: how long a follower waits for a successful Fetch before it seeks election. It is not
    /// randomised, and also sets the check-quorum and BeginQuorumEpoch periods.
    pub fetch_timeout_ms: u32,
    /// `election.backoff.max.ms`: the longest time that a follower waits to seek election after its leader has
    /// resigned.
    pub election_backoff_max_ms: u32,
    /// `request.timeout.ms`: how long a replica waits for a response. It also limits the duration of a voter change.
    pub request_timeout_ms: u32,
    /// `retry.backoff.ms`: how long a replica waits, after certain error responses, before its next request to that
    /// peer.
    pub retry_backoff_ms: u32,
    /// The longest time for which the leader may hold a Fetch while it has nothing new.
    pub fetch_max_wait_ms: u32,
    /// `append.linger.ms`: how long a leader buffers records, to form a batch, before it appends them to the log.
    pub linger_ms: u32,
    /// The initial observers, which fetch but start no elections. The other replicas are the initial voters.
    pub observers: ReplicaSet,
    /// Whether observers flush the records that they fetch, which they must do to become voters.
    pub observers_flush: bool,
    pub bootstrap: Bootstrap,
    pub rules: Rules,
    /// The quorum type: static, static but upgradable, or dynamic.
    pub voters_from: VoterSource,
    /// `auto.join.enable`: an observer asks to become a voter. Requires `observers_flush`.
    pub auto_join: bool,
    /// The nodes whose network addresses (endpoints) differ from those in the initial voter set. Such a voter sends
    /// UpdateRaftVoter, which asks the leader to correct the voter's entry.
    pub moved: ReplicaSet,
    /// The number of applied records between automatic snapshots; 0 disables them.
    pub snapshot_every: u32,
    /// The revision of the rules.
    pub behaviour: Behaviour,
}

impl Default for KRaftSettings {
    fn default() -> Self {
        Self {
            election_timeout_ms: 1_000,
            fetch_timeout_ms: 2_000,
            election_backoff_max_ms: 1_000,
            request_timeout_ms: 2_000,
            retry_backoff_ms: 20,
            fetch_max_wait_ms: 500,
            linger_ms: 25,
            observers: ReplicaSet::default(),
            observers_flush: true,
            bootstrap: Bootstrap::Voters,
            rules: Rules::default(),
            voters_from: VoterSource::default(),
            auto_join: false,
            moved: ReplicaSet::default(),
            snapshot_every: 0,
            behaviour: Behaviour::default(),
        }
    }
}

impl KRaftSettings {
    /// An upper bound on the election, fetch and check-quorum timeouts, in microseconds.
    #[must_use]
    pub fn longest_timeout_us(&self) -> u64 {
        let election_us = u64::from(self.election_timeout_ms) * 2 * MICROS_PER_MILLI;
        election_us.max(self.fetch_timeout_us()).max(self.check_quorum_us())
    }

    /// The initial voters of a cluster with `replicas` nodes.
    #[must_use]
    pub fn voters(&self, replicas: u8) -> Voters {
        Voters::new(ReplicaSet::first(replicas).without(self.observers))
    }

    /// The check-quorum timeout, after which a leader that has not heard from a majority resigns: 1.5 times the fetch
    /// timeout, in microseconds.
    #[must_use]
    pub fn check_quorum_us(&self) -> u64 {
        u64::from(self.fetch_timeout_ms) * 3 / 2 * MICROS_PER_MILLI
    }

    /// The interval at which a leader announces itself with BeginQuorumEpoch to voters that are not fetching: half the
    /// fetch timeout, in microseconds.
    #[must_use]
    pub fn begin_quorum_us(&self) -> u64 {
        u64::from(self.fetch_timeout_ms) / 2 * MICROS_PER_MILLI
    }

    /// The fetch timeout in microseconds.
    #[must_use]
    pub fn fetch_timeout_us(&self) -> u64 {
        u64::from(self.fetch_timeout_ms) * MICROS_PER_MILLI
    }
}
