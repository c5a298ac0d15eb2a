//! Generates the random clusters and commands with which the search for safety violations tests the protocols.
//!
//! `scale(random.draw(), n)` is a random number below `n`. A seed must keep producing the same run, so the order of the
//! draws matters. A *record* is a [`Run`], and `Classic` is the paper's Raft.

use crate::raft::classic::{self, Backtracking, ClassicSettings, Reads, WhenRefused};
use crate::raft::kraft::{Bootstrap, KRaftSettings, Rules, VoterSource};
use crate::raft::{
    ClientSettings, ExecutorMode, Family, MemberChange, ProtocolSettings, ReplicaId, ReplicaSet, RuleChange,
    StateMachineRequest,
};
use crate::scenario::Run;
use crate::sim::{
    ClientOptions, Command, EventName, FlightName, Groups, LinkConditions, Sim, Stream, Writes, client_id, scale,
};

/// A run with settings drawn from the seed: 1 to 9 nodes, loss, duplication, reordering and protocol options. Even
/// seeds run KRaft, and odd seeds run the paper's Raft.
#[must_use]
pub fn random_cluster(seed: u64) -> Run {
    // The constants only select a random stream that is independent of the simulation's own.
    let mut random = Stream::of_link(seed ^ 0xa5a5, ReplicaId(20), ReplicaId(21));
    let mut draw_below = |bound| scale(random.draw(), bound);
    let bootstrap = if draw_below(2) == 0 { Bootstrap::Voters } else { Bootstrap::Nobody };
    let rules = Rules {
        pre_vote: draw_below(4) != 0,
        check_quorum: draw_below(4) != 0,
        fetched_refuses_pre_vote: draw_below(4) != 0,
        ..Rules::default()
    };
    let link_conditions = LinkConditions {
        latency_min_us: 1_000 * (1 + draw_below(50)),
        latency_max_us: 60_000 + 1_000 * draw_below(60),
        loss_ppm: 100_000 * draw_below(3),
        duplicate_ppm: 50_000 * draw_below(3),
        reorder_ppm: 50_000 * draw_below(3),
    };
    let replica_count = 1 + u8::try_from(draw_below(9)).expect("below 9");
    let kraft_settings = KRaftSettings {
        bootstrap,
        rules,
        voters_from: [VoterSource::Configured, VoterSource::Upgradable, VoterSource::Log, VoterSource::Log]
            [draw_below(4) as usize],
        auto_join: draw_below(2) == 0,
        snapshot_every: [0, 5, 20][draw_below(3) as usize],
        ..KRaftSettings::default()
    };
    let protocol = if seed.is_multiple_of(2) {
        ProtocolSettings::KRaft(kraft_settings)
    } else {
        ProtocolSettings::Classic(random_classic_settings(&mut random, replica_count))
    };
    let executor_mode = if uses_separate_events(seed) { ExecutorMode::SeparateEvents } else { ExecutorMode::OnePoll };
    let client_settings = ClientSettings { mode: executor_mode, ..ClientSettings::default() };
    Run { links: link_conditions, client: client_settings, ..Run::new(protocol, replica_count, seed) }
}

/// The cluster for a seed with one rule disabled or varied, or `None` if its protocol does not have the rule. The
/// settings are adjusted so that the rule takes effect.
#[must_use]
pub fn random_cluster_with_change(change: RuleChange, seed: u64) -> Option<Run> {
    let mut run = random_cluster(seed);
    if let ProtocolSettings::Classic(settings) = &mut run.protocol
        && matches!(change, RuleChange::Disabled(rule) if rule.is_about_leases())
    {
        settings.reads = Reads::Lease;
        settings.rules.check_quorum = true;
        // A second leader is elected most easily if it needs only one vote besides its own.
        settings.newcomers = ReplicaSet::default();
        run.replicas = 3;
    }
    if let ProtocolSettings::Classic(settings) = &mut run.protocol
        && settings.reads == Reads::Lease
        && matches!(change, RuleChange::Variant(variant) if !variant.supports_leases())
    {
        settings.reads = Reads::Index;
    }
    run.protocol.apply_change(change).then_some(run)
}

/// A three-node cluster whose elections take the fewest messages. Returns `None` if the protocol cannot have `change`.
#[must_use]
pub fn minimal_cluster(family: Family, change: Option<RuleChange>) -> Option<Run> {
    let link_conditions = LinkConditions { latency_min_us: 1_000, latency_max_us: 1_000, ..LinkConditions::default() };
    let mut protocol = ProtocolSettings::of(family);
    if let ProtocolSettings::KRaft(settings) = &mut protocol {
        settings.rules.pre_vote = false;
    }
    let mut run = Run { replicas: 3, links: link_conditions, protocol, ..Run::of(family) };
    change.is_none_or(|change| run.protocol.apply_change(change)).then_some(run)
}

/// Whether the Raft clients use separate events instead of one poll. Each protocol gets both modes.
const fn uses_separate_events(seed: u64) -> bool {
    seed % 4 < 2
}

/// Random settings for the paper's Raft.
fn random_classic_settings(random: &mut Stream, replica_count: u8) -> ClassicSettings {
    let mut draw_below = |bound| scale(random.draw(), bound);
    let backtracking =
        [Backtracking::OneByOne, Backtracking::TermHint, Backtracking::TwoSidedHint][draw_below(3) as usize];
    let check_quorum = draw_below(2) == 0;
    let mut settings = ClassicSettings {
        batch: [1, 4, 16][draw_below(3) as usize],
        backtracking,
        refused: [WhenRefused::Waits, WhenRefused::StepsDown][draw_below(2) as usize],
        rules: classic::Rules {
            pre_vote: draw_below(2) == 0,
            check_quorum,
            no_op: draw_below(2) == 0,
            no_op_on_demand: true,
        },
        snapshot_every: [0, 5, 20][draw_below(3) as usize],
        snapshot_keep: [0, 3][draw_below(2) as usize],
        snapshot_chunks: [1, 4][draw_below(2) as usize],
        // Leases require CheckQuorum.
        reads: if check_quorum { Reads::Lease } else { [Reads::Index, Reads::Log][draw_below(2) as usize] },
        sessions_max: [2, 8][draw_below(2) as usize],
        // In half of the larger clusters, the fourth node starts outside the configuration, so that it can be added.
        newcomers: if replica_count > 3 && draw_below(2) == 0 {
            ReplicaSet::only(ReplicaId(3))
        } else {
            ReplicaSet::default()
        },
        ..ClassicSettings::default()
    };
    settings.options.set_pipelining(draw_below(2) == 0);
    settings
}

/// A random membership change, usually of a kind that both protocols support.
pub(super) fn random_member_change(
    random: &mut Stream,
    target: ReplicaSet,
    replica_count: u8,
) -> (MemberChange, ReplicaSet) {
    match scale(random.draw(), 8) {
        0..=3 => (MemberChange::Add, target),
        4 | 5 => (MemberChange::Remove, target),
        6 => (MemberChange::Learn, target),
        // The new members are the target and a random subset, which is drawn as a bit mask.
        _ => (MemberChange::Replace, ReplicaSet(scale(random.draw(), 1 << replica_count)).union(target)),
    }
}

/// A random command, which may be impossible in the current state. A command for a node usually goes to `replica`, and
/// one for a link to `from` and `to`. With `with_tasks`, it may also cancel or run a queued executor task.
#[must_use]
pub fn random_command(
    sim: &Sim,
    random: &mut Stream,
    (replica, from, to): (ReplicaId, ReplicaId, ReplicaId),
    with_tasks: bool,
) -> Command {
    let pending_events = sim.pending();
    let event_index = scale(random.draw(), u32::try_from(pending_events.len()).expect("few"));
    let event = pending_events.get(event_index as usize).map(|event| event.name);
    let deliveries: Vec<FlightName> = pending_events
        .iter()
        .filter_map(|event| match event.name {
            EventName::Delivery { from, to, number, is_copy } => Some((from, to, number, is_copy)),
            EventName::Timer { .. } | EventName::Task { .. } | EventName::Client { .. } => None,
        })
        .collect();
    let first_delivery = deliveries.first().copied();
    let task_queue = sim.raft_client(replica).map(|client| client.queue()).unwrap_or_default();
    let first_task_number = task_queue.first().map(|&(_, number, _)| u32::try_from(number).expect("few"));
    let client_index = u8::try_from(scale(random.draw(), 3)).expect("small");
    let leader = sim.leader().map_or(replica, |(leader, _)| leader);
    // Each number is one chance in 40. A command that lacks its event or message falls through to the last arm. Client
    // requests all use the same key, 7, so that reads and writes can conflict.
    match (scale(random.draw(), 40), event, first_delivery) {
        (0 | 1, ..) if with_tasks && let Some(number) = first_task_number => match scale(random.draw(), 2) {
            0 => Command::Cancel { replica, number },
            _ => Command::RunNow { event: EventName::Task { replica, number } },
        },
        (8, ..) => Command::Resign { replica },
        (10 | 11, ..) => {
            let value = u64::from(scale(random.draw(), 1_000));
            let count = 1 + u8::try_from(scale(random.draw(), 5)).expect("small");
            Command::Append { replica: leader, key: 1, value, count }
        }
        (9, ..) => Command::Shutdown { replica, timeout_ms: 1_000 + scale(random.draw(), 4_000) },
        (0, ..) => Command::Crash { replica, keep_unflushed: scale(random.draw(), 2) == 0 },
        (1 | 2, ..) => Command::Restart { replica, is_wiped: false },
        (3, Some(event), _) => Command::RunNow { event },
        (4, _, Some((from, to, number, is_copy))) => Command::Drop { from, to, number, is_copy },
        (12, _, Some((from, to, number, is_copy))) => {
            Command::SetHeld { from, to, number, is_copy, is_held: scale(random.draw(), 3) > 0 }
        }
        (5, _, Some((from, to, number, _))) => Command::Duplicate { from, to, number, after_us: 5_000 },
        (6, ..) => Command::SetCut { from, to, is_cut: scale(random.draw(), 2) == 0 },
        (13, _, Some((from, to, number, is_copy))) => {
            Command::Delay { from, to, number, is_copy, by_us: scale(random.draw(), 500_000) }
        }
        (14, _, Some(first_flight)) => Command::Swap { one: first_flight, other: deliveries[deliveries.len() - 1] },
        (15, Some(event @ (EventName::Timer { .. } | EventName::Client { .. })), _) => {
            Command::PushBack { event, by_us: scale(random.draw(), 2_000_000) }
        }
        (16, ..) => Command::SpaceTimers { apart_us: scale(random.draw(), 3) * 150_000 },
        (17, ..) => Command::Pause { replica },
        (18 | 19, ..) => {
            let paused_replica = sim.ids().find(|&id| sim.is_paused(id));
            Command::Resume { replica: paused_replica.unwrap_or(replica) }
        }
        (20, ..) => Command::SetClock { replica, rate_ppm: 500_000 + scale(random.draw(), 1_500_000) },
        (21, ..) => {
            // Puts each node and each client on one of two sides.
            let mut groups = Groups::default();
            let client_ids = (0..).zip(sim.clients()).map(|(client_index, _)| client_id(client_index));
            for id in sim.ids().chain(client_ids) {
                groups.put(id, u8::try_from(scale(random.draw(), 2)).expect("small"));
            }
            Command::Partition { groups }
        }
        (22 | 23, ..) => Command::Heal,
        (24, ..) => Command::AddClient {
            options: ClientOptions {
                timeout_ms: 300 + scale(random.draw(), 2_000),
                writes: [Writes::Set, Writes::Add, Writes::AddOnce][scale(random.draw(), 3) as usize],
                ..ClientOptions::default()
            },
        },
        (34 | 35, ..) => Command::ClientRead { client: client_index, key: 7 },
        (36, ..) => {
            let to = (scale(random.draw(), 3) > 0).then_some(to);
            Command::Transfer { replica, to }
        }
        (37 | 38, ..) => {
            let requests = [
                StateMachineRequest::Read { key: 7 },
                StateMachineRequest::Register,
                StateMachineRequest::Add {
                    session: scale(random.draw(), 30),
                    number: scale(random.draw(), 9),
                    key: 7,
                    by: 1,
                },
            ];
            Command::Ask { replica, request: requests[scale(random.draw(), 3) as usize] }
        }
        (25 | 26, ..) => {
            Command::ClientRequest { client: client_index, key: 7, value: scale(random.draw(), 1_000).into() }
        }
        (28 | 29, ..) => {
            let (change, members) = random_member_change(random, ReplicaSet::only(to), sim.replicas());
            Command::ChangeMembers { replica: leader, change, nodes: members }
        }
        (30 | 31, ..) => Command::TakeSnapshot { replica },
        (32, ..) => Command::Upgrade { replica: leader },
        (27, ..) => Command::SetRate { client: client_index, every_us: scale(random.draw(), 3) * 200_000 },
        _ => Command::SetLink {
            link: Some((from, to)),
            conditions: LinkConditions { loss_ppm: 300_000, ..LinkConditions::default() },
        },
    }
}
