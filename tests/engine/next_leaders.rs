//! Each node that is said to be able to become the next leader does so in its example, and no other node does in
//! random continuations with the same faults.

use crate::common::faulty_run;
use crate::properties::random::Random;
use crate::seeds::seeds;
use raftwerk::internal::outcome::{Obstacle, is_leadership_open, next_leaders};
use raftwerk::raft::{ReplicaId, RoleKind};
use raftwerk::session::Session;
use raftwerk::sim::{Command, EventName, Placed, Sim, TraceEventKind};

const CONTINUATIONS: usize = 12;
const EVENTS_MAX: usize = 400;

fn leader_of(sim: &Sim) -> Option<ReplicaId> {
    sim.ids()
        .find(|&id| sim.replica(id).is_some() && sim.status(id).is_some_and(|status| status.role == RoleKind::Leader))
}

/// The node that the last event has elected. It may have resigned again in the same event.
fn winner_of_last_event(sim: &Sim) -> Option<ReplicaId> {
    let is_win = |kind| matches!(kind, TraceEventKind::Note(note) if note.role_change().is_some_and(|change| change.to == RoleKind::Leader));
    sim.last_step().iter().find(|event| is_win(event.kind)).map(|event| event.replica)
}

/// The first leader if messages are reordered or lost, and timers expire in any order.
fn first_leader_at_random(mut sim: Sim, random: &mut Random) -> Option<ReplicaId> {
    for _ in 0..EVENTS_MAX {
        let pending: Vec<_> = sim.pending().into_iter().map(|event| event.name).collect();
        if pending.is_empty() {
            return None;
        }
        let command = match (random.below(8), random.pick(&pending)) {
            (0, EventName::Delivery { from, to, number, is_copy }) => Some(Command::Drop { from, to, number, is_copy }),
            (0..4, event) => Some(Command::RunNow { event }),
            _ => None,
        };
        if command.is_none_or(|command| sim.perform(Placed::manual(sim.steps(), sim.now_us(), command)).is_err()) {
            sim.step();
        }
        if let Some(leader) = winner_of_last_event(&sim) {
            return Some(leader);
        }
    }
    None
}

#[test]
fn a_possible_leader_wins_its_example_and_a_node_that_is_ruled_out_never_leads_first() {
    let (mut win_count, mut undetermined_count, mut running_excluded_count) = (0, 0, 0);
    let mut stranded_leader_count = 0;
    for seed in seeds(600) {
        let (mut session, random): (Session, _) = (faulty_run(seed, 400), &mut Random::new(seed));
        for position in (0..session.position()).step_by(37) {
            session.seek(position);
            if !is_leadership_open(session.sim()) {
                continue;
            }
            stranded_leader_count += usize::from(leader_of(session.sim()).is_some());
            let (found, context) = (next_leaders(&session), format!("seed {seed} at {position}"));
            for winner in &found.winners {
                let mut example = winner.example.play(&session).expect(&context);
                let end = example.position();
                example.seek(position);
                let first_leader =
                    (position..end).find_map(|_| example.step().then(|| winner_of_last_event(example.sim()))?);
                assert_eq!(first_leader, Some(winner.node), "{context}");
                win_count += 1;
            }
            for _ in 0..CONTINUATIONS {
                let leader = first_leader_at_random(session.sim().clone(), random);
                let exclusion = found.excluded.iter().find(|&&(node, _)| Some(node) == leader);
                assert!(
                    exclusion.is_none_or(|&(_, obstacle)| obstacle == Obstacle::NotFound),
                    "{context}: {exclusion:?}"
                );
            }
            for &(_, obstacle) in &found.excluded {
                undetermined_count += usize::from(obstacle == Obstacle::NotFound);
                running_excluded_count +=
                    usize::from(matches!(obstacle, Obstacle::TooFewVotes { .. } | Obstacle::LogBehind { .. }));
            }
        }
    }
    println!("{win_count} can win, {running_excluded_count} lack votes, {undetermined_count} are undetermined");
    assert!(stranded_leader_count > 0, "no leader was paused or cut off");
    assert!(running_excluded_count > 0 && 10 * undetermined_count < win_count + running_excluded_count);
}
