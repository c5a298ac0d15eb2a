//! A comparison or another option repeats what the user meant, and says where that goes differently.

use super::first_hour::SCENES;
use super::*;
use crate::app::common::view::options::RunOption;
use crate::app::stage::run::model::comparison::ComparisonTarget;
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::moves::starts_something;
use crate::raft::RoleKind;
use crate::seeds::seeds;
use crate::sim::{Command, MarkKind};

const FAILOVER: &str = "Write, Deliver all, Crash, 1, Force timeout, 2, Deliver all";

impl Sandbox {
    pub(super) fn compare(&mut self, target: ComparisonTarget) {
        self.visit.send(Effect::Branches(BranchMsg::Compare(Some(target))));
        self.watch();
    }

    fn compared(&self) -> &Session {
        self.visit.page.compared_run.as_ref().unwrap().session()
    }

    pub(super) fn differences(&self) -> String {
        self.visit.page.source().differences().join(" ")
    }
}

fn committed_values(session: &Session) -> Vec<u64> {
    let log = session.sim().committed_log();
    let value_at = |offset| if let Payload::Set { value, .. } = log.get(offset)?.payload { Some(value) } else { None };
    let mut values: Vec<_> = (0..log.end_offset()).filter_map(value_at).collect();
    values.sort_unstable();
    values
}

fn leaders(session: &Session) -> Vec<ReplicaId> {
    let sim = session.sim();
    sim.ids().filter(|&id| sim.replica(id).is_some() && sim.status(id).unwrap().role == RoleKind::Leader).collect()
}

fn move_count(session: &Session) -> usize {
    session.past_actions().iter().filter(|action| starts_something(action.command)).count()
}

/// Checks `text` against the two runs: it is silent only if they agree, and a missing move is called a failure.
fn check_account(original: &Session, repeated: &Session, text: &str, case: &str) {
    let has_same_results = leaders(original) == leaders(repeated)
        && committed_values(original) == committed_values(repeated)
        && original.sim().voters().all() == repeated.sim().voters().all()
        && original.playhead_us() == repeated.playhead_us();
    let claims_no_difference = text.is_empty() || text.starts_with("With and without");
    assert!(has_same_results || !claims_no_difference, "{case}: {text}");
    assert!(move_count(original) == move_count(repeated) || text.contains(" fail"), "{case}: {text}");
    if let Some((_, rest)) = text.split_once(" and elect node ") {
        let winner = ReplicaId(rest[..1].parse::<u8>().unwrap() - 1);
        let is_win = |what| matches!(what, MarkKind::Became { role: RoleKind::Leader, .. });
        assert!(repeated.past_marks().iter().any(|mark| mark.replica == winner && is_win(mark.kind)), "{case}: {text}");
        assert!(repeated.playhead_us() > original.playhead_us(), "{case}: {text}");
    }
}

fn check_all_reruns(sandbox: &mut Sandbox, case: &str) {
    let original = sandbox.session().clone();
    sandbox.compare(ComparisonTarget::Protocol);
    check_account(&original, sandbox.compared(), &sandbox.differences(), case);
    for &option in RunOption::all_of(original.base().protocol.family()).iter().filter(|_| original.length() > 0) {
        sandbox.toggle(option);
        check_account(&original, sandbox.session(), &sandbox.differences(), &format!("{case}, {option:?}"));
        sandbox.visit.send(Effect::Runs(RunsMsg::Back));
    }
}

#[test]
fn no_move_of_the_first_hour_differs_silently() {
    for scene in SCENES {
        let mut sandbox = Sandbox::new(scene.family);
        for press in scene.setup.iter().chain(scene.presses).filter(|press| !press.starts_with("Set up")) {
            sandbox.press(press);
            if !sandbox.session().has_future() {
                check_all_reruns(&mut sandbox, &format!("{}, {press}", scene.title));
            }
        }
    }
}

#[test]
fn no_random_move_differs_silently() {
    for seed in seeds(100) {
        let random = &mut Random::new(seed);
        let mut sandbox = Sandbox::elected(random.pick(&Family::ALL));
        for _ in 0..random.pick(&[3, 8, 16]) {
            sandbox.click_at_random(random);
        }
        check_all_reruns(&mut sandbox, &format!("seed {seed}"));
    }
}

#[test]
fn after_a_plain_failover_kraft_elects_a_leader_and_commits_the_next_write() {
    for is_live in [false, true] {
        let mut sandbox = Sandbox::elected(Family::PAPER);
        if is_live {
            sandbox.compare(ComparisonTarget::Protocol);
        }
        sandbox.click(FAILOVER);
        if !is_live {
            sandbox.compare(ComparisonTarget::Protocol);
        }
        let (winner, _) = sandbox.compared().leader().unwrap();
        let [_, headline] = sandbox.visit.page.source().side_headlines().unwrap();
        assert_eq!(headline, format!("Node {winner} is the new leader."));
        let text = sandbox.differences();
        assert!(
            text.starts_with("In KRaft, the voters wait ") && text.contains(&format!("elect node {winner}")),
            "{text}"
        );
        assert!(
            sandbox
                .compared()
                .actions()
                .iter()
                .filter(|action| crate::moves::is_forced_timeout(action.command))
                .count()
                == 2
        );

        let failover = (sandbox.session().position(), sandbox.compared().digests());
        sandbox.click("Write, Deliver all");
        assert_eq!(committed_values(sandbox.compared()), [1, 2]);
        assert_eq!(sandbox.visit.page.source().compared_receipt().unwrap().text(), sandbox.receipt());
        sandbox.go_to(failover.0);
        assert_eq!(sandbox.compared().digests(), failover.1);
        sandbox.go_to(failover.0 - 1);
        assert_eq!((sandbox.compared().playhead_us(), sandbox.differences()), (0, String::new()));
    }
}

#[test]
fn the_voters_also_wait_if_the_user_steps_through_the_forced_election() {
    let mut sandbox = Sandbox::elected(Family::PAPER);
    sandbox.compare(ComparisonTarget::Protocol);
    sandbox.click("Crash, 1, Force timeout, 2");
    while sandbox.session().leader().is_none() {
        sandbox.click("Step");
    }
    assert!(sandbox.compared().leader().is_some());
    assert!(sandbox.differences().starts_with("In KRaft, the voters wait "));
}

#[test]
fn a_refused_pre_vote_is_the_result_while_the_leader_can_be_reached() {
    let mut sandbox = Sandbox::elected(Family::PAPER);
    sandbox.click("Force timeout, 4, Deliver all");
    sandbox.compare(ComparisonTarget::Protocol);
    assert_eq!((sandbox.compared().playhead_us(), sandbox.compared().leader()), (0, Some((ReplicaId(0), 1))));
    assert_eq!(
        sandbox.differences(),
        "In KRaft, the run differs after “Node 4 timed out”: node 1 is the leader instead of node 4."
    );
}

#[test]
fn a_request_never_crosses_a_wall_to_reach_a_leader() {
    let mut sandbox = Sandbox::elected(Family::PAPER);
    sandbox.click("Force timeout, 4, Deliver all, Partition, 4, Split, Write");
    sandbox.compare(ComparisonTarget::Protocol);
    let is_write = |action| matches!(action, Command::Append { .. });
    assert!(!sandbox.compared().actions().iter().any(|action| is_write(action.command)));
    assert!(sandbox.differences().ends_with("to node 4” fails, because the only leader is out of reach."));
    sandbox.go_to(sandbox.session().position() - 1);
    assert!(!sandbox.differences().contains("fails"));
}

#[test]
fn every_request_to_the_leader_goes_to_the_leader_of_the_new_run() {
    let mut sandbox = Sandbox::elected(Family::PAPER);
    sandbox.click("Force timeout, 4, Deliver all, Write, Deliver all, Add node, Deliver all, Read, Deliver all");
    sandbox.use_card(Selected::Node(ReplicaId(2)), "Transfer leadership");
    sandbox.click("Deliver all");
    sandbox.toggle(RunOption::PreVote);
    assert!(!sandbox.differences().contains("fail"), "{}", sandbox.differences());
    assert!(sandbox.sim().voters().all().contains(ReplicaId(5)));
    assert_eq!(sandbox.sim().reads().last().unwrap().node, ReplicaId(0));
    assert_eq!(leaders(sandbox.session()), [ReplicaId(2)]);
}

#[test]
fn a_membership_change_is_repeated_under_the_other_protocol() {
    for family in Family::ALL {
        let mut sandbox = Sandbox::elected(family);
        sandbox.click("Write, Deliver all, Add node, Deliver all, Add node, Deliver all");
        sandbox.compare(ComparisonTarget::Protocol);
        assert_eq!((sandbox.compared().sim().voters().all().len(), sandbox.differences()), (7, String::new()));
    }
}

#[test]
fn a_transfer_becomes_a_resignation_in_kraft() {
    let mut sandbox = Sandbox::elected(Family::PAPER);
    sandbox.use_card(Selected::Node(ReplicaId(1)), "Transfer leadership");
    sandbox.click("Deliver all");
    sandbox.compare(ComparisonTarget::Protocol);
    assert!(sandbox.differences().starts_with("In KRaft, node 1 resigns, because it cannot transfer its leadership."));
    assert_ne!(sandbox.compared().leader().unwrap().0, ReplicaId(0));
}

#[test]
fn a_refusal_is_named_with_its_reason_unless_the_original_was_refused_too() {
    let mut sandbox = Sandbox::elected(Family::KAFKA);
    sandbox.click("Add node, Deliver all");
    sandbox.compare(ComparisonTarget::Protocol);
    let text = sandbox.differences();
    assert!(text.contains("fails: node 1 refuses, because it has not committed anything"), "{text}");

    let mut sandbox = Sandbox::elected(Family::PAPER);
    sandbox.perform(Command::Append { replica: ReplicaId(1), key: 0, value: 1, count: 1 });
    assert_eq!(sandbox.headline(), "Node 2 refused the write.");
    sandbox.compare(ComparisonTarget::Protocol);
    assert_eq!(sandbox.differences(), "");
}

#[test]
fn the_other_protocol_follows_each_move_forwards_and_backwards() {
    for family in Family::ALL {
        let mut sandbox = Sandbox::new(family);
        sandbox.compare(ComparisonTarget::Protocol);
        let mut moments = Vec::new();
        for labels in ["Force timeout, 3", "Deliver all", "Write", "Deliver all", "Crash, 3"] {
            sandbox.click(labels);
            assert_eq!(sandbox.compared().leader(), sandbox.session().leader(), "{labels}");
            moments.push((sandbox.session().position(), sandbox.compared().digests()));
        }
        let committed = sandbox.compared().sim().committed_log();
        assert_eq!(committed.get(committed.end_offset() - 1).unwrap().payload, Payload::Set { key: 0, value: 1 });
        for &(position, digests) in moments.iter().rev().chain(&moments) {
            sandbox.go_to(position);
            assert_eq!(sandbox.compared().digests(), digests);
        }
        sandbox.click("Undo, Step");
        assert_eq!(sandbox.compared().leader(), Some((ReplicaId(2), 1)));
    }
}

#[test]
fn two_branches_agree_until_they_part_at_the_same_instant() {
    let mut sandbox = Sandbox::figure_8();
    sandbox.go_to(17);
    sandbox.click("Crash, 2");
    sandbox.compare(ComparisonTarget::Branch(0));
    assert_eq!(sandbox.differences(), "The branches part at “Node 2 crashed”.");
    for position in [0, 9, 17] {
        sandbox.go_to(position);
        assert_eq!(sandbox.compared().digests(), sandbox.session().digests());
    }
}
