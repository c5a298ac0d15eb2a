//! Both sides of a comparison suffer the same faults, or the page says that the runs have parted.

use super::Sandbox;
use crate::app::common::view::options::RunOption;
use crate::app::shell::model::tests::tab::Random;
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::comparison::ComparisonTarget;
use crate::app::stage::run::model::effect::Effect;
use crate::moves::Row;
use crate::raft::{Family, MemberChange, ReplicaId, ReplicaSet, RoleKind, StateEdit};
use crate::scenario::{Run, Start};
use crate::seeds::seeds;
use crate::session::Session;
use crate::sim::{Command, Groups, Placed, Sim};
use crate::text::Notice;

/// The running nodes that can exchange messages with a node, which is among them unless it is down or paused.
fn within_reach(sim: &Sim, node: ReplicaId) -> Vec<ReplicaId> {
    let is_running = |id| sim.replica(id).is_some() && !sim.is_paused(id);
    let is_open = |from, to| !sim.is_blocked(from, to) && sim.link(from, to).loss_ppm < 1_000_000;
    let is_linked = |id| id == node || is_open(node, id) && is_open(id, node);
    sim.ids().filter(|&id| is_running(node) && is_running(id) && is_linked(id)).collect()
}

/// The leader that could commit a write now.
pub(super) fn working_leader(sim: &Sim) -> Option<ReplicaId> {
    let term = |id| sim.status(id).unwrap().epoch;
    let leaders = sim.ids().filter(|&id| sim.replica(id).is_some() && sim.status(id).unwrap().role == RoleKind::Leader);
    let has_majority = |&leader: &ReplicaId| {
        within_reach(sim, leader).into_iter().filter(|&id| term(id) <= term(leader)).count() * 2 > sim.ids().count()
    };
    leaders.filter(has_majority).max_by_key(|&id| term(id))
}

/// For each fault of a run: how many voters its leader reaches before and after it. 0 if it is down or paused.
fn effects_of_faults(session: &Session) -> Vec<Option<[usize; 2]>> {
    let is_fault = |placed: &&Placed| {
        matches!(placed.command, Command::Crash { .. } | Command::Pause { .. } | Command::Partition { .. })
    };
    let effect = |placed: &Placed| {
        let sims = [placed.step, placed.step + 1].map(|position| session.after_step(position).unwrap());
        let leader = working_leader(&sims[0])?;
        Some(sims.map(|sim| within_reach(&sim, leader).len()))
    };
    session.past_commands().iter().filter(is_fault).map(effect).collect()
}

fn partition(nodes: &[ReplicaId]) -> Command {
    let mut groups = Groups::default();
    for &node in nodes {
        groups.put(node, 1);
    }
    Command::Partition { groups }
}

pub(super) const fn crash(replica: ReplicaId) -> Command {
    Command::Crash { replica, keep_unflushed: false }
}

impl Sandbox {
    fn leader(&self) -> ReplicaId {
        working_leader(self.sim()).unwrap()
    }

    /// Replaces a missing leader by hand or by the timers, if that is possible.
    pub(super) fn elect(&mut self, random: &mut Random) {
        let nodes = Vec::from_iter(self.sim().ids().filter(|&id| within_reach(self.sim(), id).len() >= 3));
        if working_leader(self.sim()).is_none() && !nodes.is_empty() && random.pick(&[false, true]) {
            self.click(&format!("Force timeout, {}, Cancel, Deliver all", random.pick(&nodes)));
        }
        for _ in 0..200 {
            if nodes.is_empty() || working_leader(self.sim()).is_some() {
                break;
            }
            self.click("Step");
        }
    }

    pub(super) fn repair(&mut self, random: &mut Random) {
        let sim = self.sim();
        let restarts = sim.ids().filter(|&id| sim.replica(id).is_none());
        let mut repairs = Vec::from_iter(restarts.map(|replica| Command::Restart { replica, is_wiped: false }));
        repairs.extend(sim.ids().filter(|&id| sim.is_paused(id)).map(|replica| Command::Resume { replica }));
        repairs.extend((!sim.is_whole()).then_some(Command::Heal));
        for command in repairs {
            if random.pick(&[false, true, true]) {
                self.perform(command);
            }
        }
    }

    /// Up to three failovers. A plain story only crashes the leader, and perhaps restarts it.
    fn tell_story(random: &mut Random, is_plain: bool) -> Self {
        let family = random.pick(&Family::ALL);
        let mut sandbox = Self::linked(&Run::newcomer().under(family).at_start(random.pick(&Vec::from_iter(0..1_000))));
        sandbox.elect(random);
        if random.pick(&[false, true]) {
            sandbox.compare(ComparisonTarget::Protocol);
        }
        for _ in 0..random.pick(&[1, 2, 3, 3]) {
            let Some(leader) = working_leader(sandbox.sim()) else { break };
            let followers = Vec::from_iter(within_reach(sandbox.sim(), leader).into_iter().filter(|&id| id != leader));
            let follower = random.pick(&followers);
            sandbox.click(
                &random
                    .pick(&["Cancel", "Write, N, Cancel", "Write, N, Cancel, Deliver all"])
                    .replace('N', &leader.to_string()),
            );
            let faults = random.pick(&[
                [None, Some(crash(leader))],
                [None, Some(Command::Pause { replica: leader })],
                [None, Some(partition(&[leader]))],
                [None, Some(partition(&[leader, follower]))],
                [Some(crash(follower)), Some(crash(leader))],
                [Some(crash(leader)), Some(Command::Pause { replica: follower })],
                [Some(partition(&[follower])), Some(crash(leader))],
            ]);
            for command in if is_plain { [None, Some(crash(leader))] } else { faults }.into_iter().flatten() {
                sandbox.perform(command);
                if !is_plain {
                    sandbox.click(random.pick(&["Cancel", "Cancel", "Step, Step"]));
                }
            }
            sandbox.elect(random);
            sandbox.repair(random);
            sandbox.elect(random);
        }
        sandbox.compare(ComparisonTarget::Protocol);
        sandbox
    }

    /// Raft's leaders are nodes 1 and 2. Returns the leader that KRaft has elected instead of node 2.
    fn with_different_leaders() -> (Self, ReplicaId) {
        let mut sandbox = Self::elected(Family::Classic);
        sandbox.compare(ComparisonTarget::Protocol);
        sandbox.click("Crash, 1, Force timeout, 2, Deliver all");
        let (leader, _) = sandbox.compared().leader().unwrap();
        assert_ne!(leader, sandbox.leader());
        (sandbox, leader)
    }
}

#[test]
fn each_fault_has_the_same_effect_on_both_leaders_unless_the_runs_have_parted() {
    let (mut story_count, mut parted_count) = (0, 0);
    for seed in seeds(600) {
        for is_plain in [true, false] {
            let mut sandbox = Sandbox::tell_story(&mut Random::new(seed), is_plain);
            assert!(!is_plain || !sandbox.has_parted(), "seed {seed}: {}", sandbox.differences());
            story_count += u32::from(!is_plain);
            parted_count += u32::from(sandbox.has_parted());
            while sandbox.has_parted() {
                sandbox.go_to(sandbox.session().past_commands().last().unwrap().step);
            }
            let [original, repeated] = [sandbox.session(), sandbox.compared()].map(effects_of_faults);
            assert_eq!(original, repeated, "seed {seed}, plain: {is_plain}");
        }
    }
    println!("{parted_count} of {story_count} stories have parted");
    assert!(parted_count * 4 <= story_count);
}

#[test]
fn a_crash_and_a_restart_find_the_leader_of_the_other_run() {
    let (mut sandbox, leader) = Sandbox::with_different_leaders();
    let sentence = format!(" was node {leader}.");
    sandbox.click("Write, Deliver all");
    assert!(!sandbox.differences().contains(&sentence));
    sandbox.click("Crash, 2");
    assert!(sandbox.compared().sim().replica(leader).is_none() && sandbox.compared().leader().is_none());
    assert!(sandbox.differences().ends_with(&sentence), "{}", sandbox.differences());
    assert_eq!(sandbox.differences().matches("In KRaft").count(), 1);
    sandbox.click("Restart, 2, Cancel");
    assert!(sandbox.compared().sim().replica(leader).is_some());
}

#[test]
fn the_other_leader_is_no_longer_named_once_it_has_a_successor() {
    let (mut sandbox, _) = Sandbox::with_different_leaders();
    sandbox.click("Crash, 2");
    sandbox.step_until_leader();
    assert!(sandbox.differences().ends_with("Your moves followed each run’s own leader."), "{}", sandbox.differences());
}

#[test]
fn a_changed_option_also_crashes_its_own_leader() {
    let (mut sandbox, _) = Sandbox::with_different_leaders();
    sandbox.click("Crash, 2");
    sandbox.toggle(RunOption::PreVote);
    assert_eq!(effects_of_faults(sandbox.session()), [Some([5, 0]), Some([4, 0])]);
}

#[test]
fn the_removal_of_corresponding_nodes_is_one_row() {
    let (mut sandbox, leader) = Sandbox::with_different_leaders();
    sandbox.click("Write, Deliver all");
    let nodes = ReplicaSet::only(leader);
    sandbox.perform(Command::ChangeMembers { replica: ReplicaId(1), change: MemberChange::Remove, nodes });
    sandbox.click("Deliver all");
    assert_eq!(sandbox.table().last().unwrap(), &format!("Removal of node {leader}: committed | committed"));
    let (leader, _) = sandbox.compared().leader().unwrap();
    assert!(sandbox.compared().sim().voters().all().contains(leader));
}

#[test]
fn no_result_after_the_runs_have_parted_is_marked() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.perform(Command::SetCut { from: ReplicaId(3), to: ReplicaId(4), is_cut: true });
    sandbox.click("Force timeout, 4, Deliver all");
    sandbox.compare(ComparisonTarget::Protocol);
    let position = sandbox.session().position();
    assert!(!sandbox.has_parted() && sandbox.rows().iter().any(Row::differs));
    sandbox.click("Crash, 4, Force timeout, 2, Deliver all");
    assert_eq!(
        sandbox.differences(),
        "In KRaft, the voters refuse node 4’s pre-vote because they still follow their leader. \
         The runs part at “Node 4 crashed”, and later results are not compared. In KRaft, the leader was node 1, which had \
         other faults than the other run’s leader."
    );
    assert_eq!(
        sandbox.table()[1..],
        ["* Next leader: node 4, forced | none; node 1 stays", "Leader no. 3: node 2, forced | none; node 1 stays"]
    );
    sandbox.go_to(position);
    assert!(!sandbox.has_parted());
}

#[test]
fn a_state_that_starts_with_a_leader_is_not_compared_with_kraft() {
    let start = Start { log: vec![1], epoch: 1, voted: Some(ReplicaId(0)), ..Start::default() };
    let mut sandbox = Sandbox::linked(&Run { starts: vec![start; 5], ..Run::newcomer() });
    sandbox.perform(Command::Edit { replica: ReplicaId(0), edit: StateEdit::Leader });
    sandbox.visit.send(Effect::Branches(BranchMsg::Compare(Some(ComparisonTarget::Protocol))));
    assert!(sandbox.visit.page.compared_run.is_none());
    assert_eq!(sandbox.visit.page.notice, Some(Notice::OnlyRaftStartsWithRoles));
}

#[test]
fn every_read_is_listed() {
    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox.click(&["Read, Deliver all"; 5].join(", "));
    sandbox.compare(ComparisonTarget::Protocol);
    assert_eq!(sandbox.table().iter().filter(|row| row.starts_with("* Read")).count(), 5);
}

#[test]
fn the_sentence_quotes_no_single_delivery() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.perform(Command::Transfer { replica: ReplicaId(0), to: Some(ReplicaId(1)) });
    while let Some(&delivery) = crate::moves::round::wave(sandbox.sim()).last() {
        sandbox.perform(delivery);
    }
    sandbox.compare(ComparisonTarget::Protocol);
    assert_eq!(sandbox.differences(), "In KRaft, node 1 resigns, because it cannot transfer its leadership.");
}
