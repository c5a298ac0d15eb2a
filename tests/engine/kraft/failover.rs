//! Why the first election after a leader's crash usually fails. `--nocapture` prints the figures of the reference.

use raftwerk::raft::kraft::{Bootstrap, VoterSource};
use raftwerk::raft::{Family, ProtocolSettings, ReplicaId};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{Command, Stream, scale};

const TRIALS: u64 = 100;

fn wait(session: &mut Session, duration_us: u64) {
    let end_us = session.playhead_us() + duration_us;
    while session.next_due_us() <= end_us && session.step_unseen() {}
    session.set_playhead(end_us);
}

/// Crashes the first leader after `idle_us`, and counts the trials in which the next epoch elects nobody. With
/// `spread_us`, each follower's fetch timeout is set to 2 s plus a random part of that time.
fn failed_elections(run: &Run, idle_us: u64, spread_us: Option<u32>) -> usize {
    let fails = |&seed: &u64| {
        let mut session = Session::from_run(run.at_start(seed)).unwrap();
        while session.leader().is_none() && session.step_unseen() {}
        wait(&mut session, idle_us);
        let (leader, epoch) = session.leader().unwrap();
        session.act(Command::Crash { replica: leader, keep_unflushed: false }).unwrap();
        if let Some(spread_us) = spread_us {
            // A response that is still in flight would restart the timer.
            wait(&mut session, run.links.latency_max_us.into());
            let mut random = Stream::of_link(seed, ReplicaId(0), ReplicaId(1));
            for replica in (0..run.replicas).map(ReplicaId).filter(|&id| id != leader) {
                let after_us = 2_000_000 + scale(random.draw(), spread_us);
                session.act(Command::SetTimeout { replica, after_us }).unwrap();
            }
        }
        while session.leader().is_none() && session.step_unseen() {}
        session.leader().unwrap().1 > epoch + 1
    };
    (0..TRIALS).filter(fails).count()
}

#[test]
fn a_failover_splits_the_vote_because_the_fetch_timeouts_expire_together() {
    for replicas in [3, 5] {
        let mut run = Run::newcomer().under(Family::KRaft);
        run.replicas = replicas;
        // The sandbox has a dynamic quorum.
        if let ProtocolSettings::KRaft(settings) = &mut run.protocol {
            settings.voters_from = VoterSource::Log;
            settings.bootstrap = Bootstrap::Voters;
        }
        let mut fast_run = run.clone();
        fast_run.links.latency_min_us = 1_000;
        fast_run.links.latency_max_us = 2_000;

        let usual = failed_elections(&run, 1_000_000, None);
        let fast = failed_elections(&fast_run, 1_000_000, None);
        let drifted = failed_elections(&run, 30_000_000, None);
        let equal = failed_elections(&run, 1_000_000, Some(1));
        let random = failed_elections(&run, 1_000_000, Some(2_000_000));
        println!("{replicas} nodes: usual {usual}, fast {fast}, after 30 s {drifted}, equal {equal}, random {random}");
        assert!(usual > 50 && fast > 50, "a faster network does not help");
        assert!(random < drifted && drifted < usual && usual < equal, "spreading the timeouts does");
    }
}
