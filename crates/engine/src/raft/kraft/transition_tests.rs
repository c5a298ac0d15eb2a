//! Checks that each illegal transition between KRaft's roles fails an assertion. `state.rs` explains the roles and has
//! the table of legal transitions.

use super::replica::KRaftReplica;
use super::{Cause, Disk, KRaftSettings, QuorumRecord};
use crate::raft::context::{Context, Effects, Purpose, Random};
use crate::raft::ids::{ReplicaId, ReplicaSet};
use crate::raft::projection::RoleKind;
use crate::raft::replica::Replica;
use std::panic::{AssertUnwindSafe, catch_unwind};

/// A source of randomness that always returns 0.
struct Zero;

impl Random for Zero {
    fn below(&mut self, _: Purpose, _: u32) -> u32 {
        0
    }
}

type Cx<'a> = Context<'a, KRaftSettings>;

/// Starts replica `id` from `disk` and passes it to `run`. Replicas 0 to 2 are voters, and replica 3 is an observer.
fn with_replica<R>(id: u8, disk: Disk, run: impl FnOnce(&mut KRaftReplica, &mut Cx<'_>) -> R) -> R {
    let mut settings = KRaftSettings::default();
    settings.observers.insert(ReplicaId(3));
    let (mut random, mut effects) = (Zero, Effects::default());
    let mut cx = Context { now_us: 0, settings: &settings, random: &mut random, effects: &mut effects };
    let mut replica = KRaftReplica::start(ReplicaId(id), 4, disk, &mut cx);
    run(&mut replica, &mut cx)
}

/// A disk with an empty log and this election state, from which a starting replica derives its role.
fn disk(epoch: u32, leader: Option<u8>, voted: Option<u8>) -> Disk {
    let quorum = QuorumRecord { epoch, leader: leader.map(ReplicaId), voted: voted.map(ReplicaId), voted_directory: 0 };
    Disk { quorum, ..Disk::default() }
}

/// Whether `transition` panics on replica `id` after it has started from `disk`.
fn is_illegal(id: u8, disk: &Disk, transition: impl FnOnce(&mut KRaftReplica, &mut Cx<'_>)) -> bool {
    let disk = disk.clone();
    catch_unwind(AssertUnwindSafe(|| with_replica(id, disk, transition))).is_err()
}

/// An arbitrary cause. No assertion depends on it.
const CAUSE: Cause = Cause::HigherEpoch;

/// Makes replica 0 the leader, and then runs `transition`.
fn with_leader(disk: Disk, transition: impl FnOnce(&mut KRaftReplica, &mut Cx<'_>)) {
    with_replica(0, disk, |replica, cx| {
        replica.become_prospective(CAUSE, cx);
        replica.become_candidate(CAUSE, cx);
        let super::Role::Candidate { tally, .. } = &mut replica.role else { panic!("expected a candidate") };
        tally.granted = ReplicaSet::first(2);
        replica.become_leader(CAUSE, cx);
        transition(replica, cx);
    });
}

#[test]
fn illegal_transitions_panic_from_unattached() {
    let unattached = disk(5, None, None);
    assert!(is_illegal(0, &unattached, |replica, cx| replica.become_unattached(5, CAUSE, cx)));
    assert!(is_illegal(0, &unattached, |replica, cx| replica.become_candidate(CAUSE, cx)));
    assert!(is_illegal(0, &unattached, |replica, cx| replica.become_leader(CAUSE, cx)));
    assert!(is_illegal(0, &unattached, |replica, cx| replica.become_resigned(CAUSE, cx)));
    assert!(is_illegal(0, &unattached, |replica, cx| replica.become_unattached(4, CAUSE, cx)));
    assert!(is_illegal(0, &unattached, |replica, cx| replica.become_follower(4, ReplicaId(1), CAUSE, cx)));
    assert!(is_illegal(0, &unattached, |replica, cx| replica.add_vote(ReplicaId(0), 0, cx)));
    assert!(!is_illegal(0, &unattached, |replica, cx| replica.add_vote(ReplicaId(1), 0, cx)));
    assert!(!is_illegal(0, &unattached, |replica, cx| replica.become_prospective(CAUSE, cx)));
}

#[test]
fn illegal_transitions_panic_from_candidate() {
    let candidate = disk(1, None, Some(0));
    assert!(is_illegal(0, &candidate, |replica, cx| replica.become_unattached(1, CAUSE, cx)));
    assert!(is_illegal(0, &candidate, |replica, cx| replica.become_leader(CAUSE, cx)), "without a majority");
    assert!(is_illegal(0, &candidate, |replica, cx| replica.become_resigned(CAUSE, cx)));
    assert!(is_illegal(0, &candidate, |replica, cx| replica.add_vote(ReplicaId(1), 0, cx)));
    assert!(!is_illegal(0, &candidate, |replica, cx| replica.become_unattached(5, CAUSE, cx)));
    assert!(!is_illegal(0, &candidate, |replica, cx| replica.become_follower(1, ReplicaId(1), CAUSE, cx)));
}

#[test]
fn illegal_transitions_panic_from_leader() {
    let illegal = |transition: fn(&mut KRaftReplica, &mut Cx<'_>)| {
        catch_unwind(AssertUnwindSafe(|| with_leader(disk(0, None, None), transition))).is_err()
    };
    assert!(illegal(|replica, cx| replica.become_unattached(1, CAUSE, cx)));
    assert!(illegal(|replica, cx| replica.become_follower(1, ReplicaId(1), CAUSE, cx)));
    assert!(illegal(|replica, cx| replica.become_prospective(CAUSE, cx)));
    assert!(illegal(|replica, cx| replica.become_candidate(CAUSE, cx)));
    assert!(illegal(|replica, cx| replica.become_leader(CAUSE, cx)));
    assert!(!illegal(|replica, cx| replica.become_unattached(5, CAUSE, cx)));
    assert!(!illegal(|replica, cx| replica.become_follower(5, ReplicaId(1), CAUSE, cx)));
    assert!(!illegal(|replica, cx| replica.become_resigned(CAUSE, cx)));
}

#[test]
fn illegal_transitions_panic_from_follower() {
    let follower = disk(8, Some(2), None);
    assert!(is_illegal(0, &follower, |replica, cx| replica.become_follower(8, ReplicaId(1), CAUSE, cx)));
    assert!(is_illegal(0, &follower, |replica, cx| replica.become_follower(8, ReplicaId(2), CAUSE, cx)));
    assert!(is_illegal(0, &follower, |replica, cx| replica.become_unattached(8, CAUSE, cx)));
    assert!(is_illegal(0, &follower, |replica, cx| replica.add_vote(ReplicaId(1), 0, cx)));
    assert!(is_illegal(0, &follower, |replica, cx| replica.become_follower(9, ReplicaId(0), CAUSE, cx)), "of itself");
}

#[test]
fn illegal_transitions_panic_from_observer() {
    let observer = disk(5, Some(1), None);
    assert!(is_illegal(3, &observer, |replica, cx| replica.become_prospective(CAUSE, cx)));
    assert!(is_illegal(3, &observer, |replica, cx| replica.become_candidate(CAUSE, cx)));
    assert!(is_illegal(3, &observer, |replica, cx| replica.become_leader(CAUSE, cx)));
    assert!(is_illegal(3, &observer, |replica, cx| replica.become_resigned(CAUSE, cx)));
    assert!(!is_illegal(3, &observer, |replica, cx| replica.become_unattached(6, CAUSE, cx)));
}

#[test]
fn illegal_transitions_panic_from_resigned() {
    let resigned = disk(5, Some(0), None);
    with_replica(0, resigned.clone(), |replica, _| assert_eq!(replica.role().kind(), RoleKind::Resigned));
    assert!(!is_illegal(0, &resigned, |replica, cx| replica.become_unattached(6, CAUSE, cx)));
    assert!(is_illegal(0, &resigned, |replica, cx| replica.become_follower(5, ReplicaId(0), CAUSE, cx)));
    // As in Kafka, no assertion stops a Resigned replica from following another leader of its own epoch, although an
    // epoch has only one leader (KAFKA-18379). No message can cause this transition, because `maybe_transition` reports
    // a second leader as a fault.
    assert!(!is_illegal(0, &resigned, |replica, cx| replica.become_follower(5, ReplicaId(1), CAUSE, cx)));
}
