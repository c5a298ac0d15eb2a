//! No-op entries on demand keep Raft safe, and leave no request waiting for a write.

use crate::properties::random::Random;
use crate::seeds::{is_quick, seeds};
use raftwerk::hunt::RandomRun;
use raftwerk::internal::requests::{Request, Wait, open_requests};
use raftwerk::raft::ProtocolSettings;
use raftwerk::sim::notes_of;
use std::collections::BTreeSet;

#[test]
fn a_waiting_read_or_change_always_has_an_entry_of_its_leaders_term_on_the_way() {
    let mut reasons = BTreeSet::new();
    for seed in seeds(400) {
        let mut cluster = Random::new(seed).cluster(seed);
        let ProtocolSettings::Classic(raft) = &mut cluster.protocol else { continue };
        (raft.rules.no_op, raft.rules.no_op_on_demand) = (false, true);
        let mut run = RandomRun::starting_from(cluster);
        for _ in 0..2_000 {
            run.advance(1);
            let sim = run.sim();
            reasons.extend(notes_of(sim.last_step()).filter_map(|note| note.is_no_op_for_read()));
            for open in open_requests(sim).into_iter().filter(|open| !matches!(open.request, Request::Write(_))) {
                let leader = sim.replica(open.held_by).unwrap();
                if open.wait == Wait::OwnTermCommit && leader.transfer_target().is_none() {
                    let term = sim.status(open.held_by).unwrap().epoch;
                    assert_eq!(sim.log(open.held_by).unwrap().last_epoch(), term, "seed {seed}: {open:?}");
                }
            }
        }
        assert_eq!(run.sim().violations(), [], "seed {seed}");
    }
    assert!(is_quick() || reasons.len() == 2, "{reasons:?}");
}
