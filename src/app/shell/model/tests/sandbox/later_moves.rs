//! What a comparison has said about one move stays true, whatever moves follow.

use super::Sandbox;
use super::fair_faults::{crash, working_leader};
use crate::app::common::view::options::RunOption;
use crate::app::shell::model::tests::tab::Random;
use crate::app::stage::run::model::comparison::ComparisonTarget;
use crate::moves::{Cell, Difference, Emphasis, Row, Subject, Trigger};
use crate::raft::{Family, ReplicaId};
use crate::scenario::Run;
use crate::seeds::seeds;
use crate::sim::{Command, LinkConditions};

const REJOIN: &str = "Partition, 4, Split, Force timeout, 4, Force timeout, 4, Heal, Force timeout, 4, Deliver all";
const TWO_FAILOVERS: &str =
    "Crash, 4, Force timeout, 2, Deliver all, Crash, 2, Force timeout, 3, Deliver all, Write, Deliver all";
/// Stories with a fault after the runs have already parted.
const PARTED_TWICE_SEEDS: [u64; 2] = [33, 57];

#[test]
fn a_prevented_election_shifts_no_later_row() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.click(&format!("{REJOIN}, {TWO_FAILOVERS}"));
    sandbox.compare(ComparisonTarget::Protocol);
    let cells: Vec<_> = sandbox.rows().iter().map(|row| row.cells[1]).collect();
    assert!(
        matches!(
            cells[..],
            [Cell::Won { .. }, Cell::Kept(ReplicaId(0)), Cell::Won { .. }, Cell::Won { .. }, Cell::Committed { .. }]
        ),
        "{cells:?}"
    );
    sandbox.toggle(RunOption::PreVote);
    let verdict = sandbox.differences();
    assert!(verdict.starts_with("With PreVote, node 1 remains the leader, and node 4 is not elected."), "{verdict}");
}

#[test]
fn the_cause_of_a_prevented_election_outlasts_a_failover() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.click("Force timeout, 4, Deliver all, Crash, 4, Force timeout, 2, Deliver all, Write, Deliver all");
    sandbox.compare(ComparisonTarget::Protocol);
    let verdict = sandbox.differences();
    assert!(verdict.starts_with("In KRaft, the voters refuse node 4’s pre-vote"), "{verdict}");
}

impl Sandbox {
    /// Sets how many of the messages from and to a node are lost.
    fn set_loss(&mut self, node: ReplicaId, loss_ppm: u32) {
        for peer in Vec::from_iter(self.sim().ids().filter(|&id| id != node)) {
            let conditions = LinkConditions { loss_ppm, ..self.sim().link(node, peer) };
            for link in [(node, peer), (peer, node)] {
                self.perform(Command::SetLink { link: Some(link), conditions });
            }
        }
    }

    /// One episode of a story, which ends with a leader if the cluster can have one.
    fn add_episode(&mut self, leader: ReplicaId, random: &mut Random) {
        let follower = random.pick(&Vec::from_iter(self.sim().ids().filter(|&id| id != leader)));
        match random.pick(&[0, 0, 1, 2, 3, 3, 4]) {
            0 => self.click(&format!("Force timeout, {follower}, Cancel, Deliver all")),
            1 => self.click(&format!("{}, Cancel", REJOIN.replace('4', &follower.to_string()))),
            2 => self.click(&format!("Write, {leader}, Cancel, Deliver all")),
            3 => self.perform(crash(leader)),
            _ => self.set_loss(leader, 1_000_000),
        }
        self.elect(random);
        self.repair(random);
    }

    fn verdict(&self) -> Option<Difference> {
        let rerun = self.visit.page.compared_run.as_ref().unwrap().rerun().unwrap();
        rerun.difference([self.session(), self.compared()], &self.rows(), Emphasis::Result)
    }
}

#[test]
fn later_moves_change_no_finished_row_and_no_verdict() {
    let (mut one_sided_count, mut verdict_count) = (0, 0);
    for seed in seeds(300).chain(PARTED_TWICE_SEEDS) {
        let random = &mut Random::new(seed);
        let mut sandbox = Sandbox::linked(&Run::newcomer().under(random.pick(&Family::ALL)).at_start(seed));
        sandbox.elect(random);
        sandbox.compare(ComparisonTarget::Protocol);
        let (mut finished_rows, mut verdict) = (Vec::<(Subject, [Cell; 2])>::new(), None);
        for _ in 0..6 {
            let Some(leader) = working_leader(sandbox.sim()) else { break };
            sandbox.add_episode(leader, random);
            let rows = sandbox.rows();
            for finished in &finished_rows {
                assert!(
                    rows.iter().any(|row| (row.subject, row.cells) == *finished),
                    "seed {seed}: {finished:?} {rows:?}"
                );
            }
            assert!(verdict.is_none() || sandbox.verdict() == verdict, "seed {seed}: {verdict:?} {rows:?}");
            // Each episode begins with a move, so no timer can replace a leader that has stayed until then.
            let has_leaders = [sandbox.sim(), sandbox.compared().sim()].iter().all(|sim| working_leader(sim).is_some());
            let is_finished = |row: &&Row| {
                row.cells.iter().all(|cell| match cell {
                    Cell::Kept(_) => has_leaders,
                    cell => matches!(cell, Cell::Won { .. } | Cell::Committed { .. } | Cell::Lost),
                })
            };
            finished_rows = rows.iter().filter(is_finished).map(|row| (row.subject, row.cells)).collect();
            verdict = sandbox.verdict().filter(|difference| match *difference {
                Difference::Result(Row { subject, cells, .. }) => {
                    let is_by_chance = matches!(
                        cells,
                        [Cell::Won { trigger: Trigger::Timer, .. }, Cell::Won { trigger: Trigger::Timer, .. }]
                    );
                    finished_rows.contains(&(subject, cells)) && !is_by_chance
                }
                _ => false,
            });
        }
        one_sided_count +=
            finished_rows.iter().filter(|(_, cells)| matches!(cells, [Cell::Won { .. }, Cell::Kept(_)])).count();
        verdict_count += usize::from(verdict.is_some());
    }
    assert!(one_sided_count > 2 && verdict_count > 2, "{one_sided_count} {verdict_count}");
}
