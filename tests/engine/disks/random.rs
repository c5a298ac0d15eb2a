//! Random durations, stalls and crashes. Even seeds run KRaft, so `RAFTWERK_SEEDS=20000` is 10,000 runs of each
//! protocol.

use crate::seeds::seeds;
use crate::slow_disks::{Faults, MODES, set_durations, stall, syncing, write};
use crate::unsynced::{crash, restart};
use raftwerk::raft::classic::{
    AppendEntries, AppendEntriesResponse, AppendOutcome, ClassicMessage, EntryId, Phase, RequestVote,
    RequestVoteResponse,
};
use raftwerk::raft::kraft::Body;
use raftwerk::raft::{AnyMessage, Either, ReplicaId};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{
    Command, DiskNote, Durations, LinkConditions, NetworkMessage, Placed, QUEUE_MAX, Sim, TraceEventKind, disk_notes_of,
};

fn start(run: Run) -> Sim {
    Session::from_run(run).unwrap().sim().clone()
}

fn perform(sim: &mut Sim, command: Command) -> bool {
    sim.perform(Placed::manual(sim.steps(), sim.now_us(), command)).is_ok()
}

/// Plays a random run, and looks at the cluster after each step.
fn play(seed: u64, steps: u32, mut look: impl FnMut(&Sim)) -> Sim {
    let mut faults = Faults::new(seed);
    let mut sim = start(faults.cluster(seed));
    for _ in 0..steps {
        for action in faults.actions(&sim) {
            if perform(&mut sim, action) {
                look(&sim);
            }
        }
        if sim.step() {
            look(&sim);
        }
    }
    sim
}

#[test]
fn no_safety_property_is_violated_and_queues_are_bounded() {
    let (mut interrupted, mut committed) = (0, 0);
    // In seed 10,051, the only voter commits an entry and adds a second voter in one task.
    for seed in seeds(1_000).chain([10_051]) {
        let sim = play(seed, 2_000, |sim| {
            assert_eq!(sim.violations(), [], "seed {seed}");
            for (id, note) in disk_notes_of(sim.last_step()) {
                interrupted += u32::from(matches!(note, DiskNote::SyncInterrupted { entries: 1.. }));
                let queued = sim.raft_client(id).map_or(0, |client| client.queue().len() + client.inbox_len());
                // A message can bring a state poll with it.
                assert!(queued <= QUEUE_MAX as usize + 1, "seed {seed}");
            }
        });
        assert!(sim.ids().all(|id| sim.fault(id).is_none()) && !sim.has_lost_a_disk(), "seed {seed}");
        committed += sim.committed_log().end_offset();
    }
    assert!(interrupted > 0 && committed > 0);
}

/// What a message says is on its sender's disk: an epoch, the vote in it, and the end of the log.
fn promise(from: ReplicaId, to: ReplicaId, message: &AnyMessage) -> Option<(u32, Option<ReplicaId>, u64)> {
    let unsigned = |epoch: i32| epoch.unsigned_abs();
    Some(match message {
        Either::Classic(message) => match *message {
            ClassicMessage::RequestVote(RequestVote { term, phase: Phase::Vote, .. }) => (term, Some(from), 0),
            ClassicMessage::RequestVoteResponse(RequestVoteResponse {
                term,
                vote_granted: true,
                phase: Phase::Vote,
                ..
            }) => (term, Some(to), 0),
            ClassicMessage::AppendEntriesResponse(AppendEntriesResponse {
                term,
                outcome: AppendOutcome::Matches { index },
                ..
            }) => (term, None, index),
            ClassicMessage::AppendEntriesResponse(AppendEntriesResponse { term, .. }) => (term, None, 0),
            ClassicMessage::AppendEntries(AppendEntries {
                term,
                entries: ref records,
                leader_commit: commit,
                prev_log: EntryId { index: prev_index, .. },
                ..
            }) => (term, None, records.as_ref().map_or(commit, |it| prev_index + it.entries().len() as u64)),
            _ => return None,
        },
        Either::KRaft(message) => match message.body {
            Body::VoteRequest { epoch, .. } | Body::BeginQuorumEpochRequest { epoch, .. } => (unsigned(epoch), None, 0),
            Body::VoteResponse { header, .. } => (unsigned(header.epoch), None, 0),
            Body::FetchRequest { epoch, offset, .. } => (unsigned(epoch), None, offset.unsigned_abs()),
            _ => return None,
        },
    })
}

#[test]
fn a_power_failure_right_after_a_message_is_sent_keeps_what_it_depends_on() {
    let mut during_work = 0;
    for seed in seeds(300) {
        play(seed, 1_000, |sim| {
            for event in sim.last_step() {
                let TraceEventKind::Sent { to, number, .. } = event.kind else { continue };
                let from = event.replica;
                let mut flights = sim.flights().filter(|(key, _)| (key.from, key.to, key.number) == (from, to, number));
                let Some(NetworkMessage::Peer(message)) = flights.next().map(|(_, flight)| &flight.message) else {
                    continue;
                };
                let Some((epoch, vote, end)) = promise(from, to, message) else { continue };
                during_work += u32::from(sim.first_unsynced(from, sim.now_us()).is_some());
                let mut crashed = sim.clone();
                perform(&mut crashed, crash(from.0));
                let (kept, log) = (crashed.status(from).unwrap(), crashed.disk_log(from).unwrap());
                let is_kept = kept.epoch == epoch && log.end_offset() >= end && (vote.is_none() || kept.voted == vote);
                assert!(is_kept || kept.epoch > epoch, "seed {seed}, step {}: {message:?}, {kept:?}", sim.steps());
            }
        });
    }
    assert!(during_work > 0);
}

#[test]
fn a_cluster_commits_again_once_its_faults_end() {
    for seed in seeds(300) {
        let mut faults = Faults::new(seed);
        let mut sim = start(faults.cluster(seed));
        for _ in 0..1_000 {
            for action in faults.actions(&sim) {
                // Other faults, such as a cancelled task, can outlast the repair.
                if matches!(
                    action,
                    Command::SetDurations { .. }
                        | Command::StallDisk { .. }
                        | Command::Append { .. }
                        | Command::Crash { .. }
                        | Command::Restart { .. }
                ) {
                    perform(&mut sim, action);
                }
            }
            sim.step();
        }
        perform(&mut sim, Command::SetLink { link: None, conditions: LinkConditions::default() });
        for ReplicaId(node) in sim.ids() {
            for action in
                [restart(node), stall(node, 0), set_durations(node, syncing(5_000, MODES[faults.below(2) as usize]))]
            {
                perform(&mut sim, action);
            }
        }
        let (end, limit_us) = (sim.committed_log().end_offset(), sim.now_us() + 120_000_000);
        let mut asked = None;
        while sim.committed_log().end_offset() == end {
            match sim.leader().filter(|&leader| asked.replace(leader) != Some(leader)) {
                Some((leader, _)) => _ = perform(&mut sim, write(leader.0, 1)),
                None => assert!(sim.step() && sim.now_us() < limit_us, "seed {seed}"),
            }
        }
    }
}

#[test]
fn zero_durations_change_nothing() {
    for seed in seeds(200) {
        let mut faults = Faults::new(seed);
        let mut run = faults.cluster(seed);
        run.extensions.disk.durations = Durations::default();
        let mut plain = start(run.clone());
        run.extensions.disk.durations = syncing(0, MODES[1]);
        let mut timed = start(run);
        for _ in 0..600 {
            // A cancelled poll is made up for differently when a message passes through the queue.
            let commands = faults.actions(&plain).into_iter().filter(|command| !command.concerns_disk());
            for command in commands.filter(|command| !matches!(command, Command::Cancel { .. })) {
                assert_eq!(perform(&mut plain, command), perform(&mut timed, command), "seed {seed}");
            }
            assert_eq!(plain.step(), timed.step());
            assert_eq!(plain.digests().run, timed.digests().run, "seed {seed}, step {}", plain.steps());
        }
    }
}

#[test]
fn runs_replay_from_their_links_and_task_by_task() {
    for seed in seeds(200) {
        let mut faults = Faults::new(seed);
        let mut session = Session::from_run(faults.cluster(seed)).unwrap();
        for _ in 0..400 {
            for action in faults.actions(session.sim()) {
                let _ = session.act(action);
            }
            let sim = session.sim();
            assert!(sim.next_event().is_none_or(|next| sim.pending().contains(&next)), "seed {seed}");
            _ = if faults.below(3) == 0 { session.step_task() } else { session.step() };
            session.forget_others();
        }
        let opened = Session::from_run(Run::from_link(&session.run().to_link()).unwrap().unwrap()).unwrap();
        assert_eq!((opened.digests(), opened.difference()), (session.digests(), None), "seed {seed}");
    }
}
