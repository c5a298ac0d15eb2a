//! A comparison or another option repeats what the user meant, and shows the results of both runs.

use super::first_hour::SCENES;
use super::*;
use crate::app::common::view::options::RunOption;
use crate::app::shell::model::tests::tab::BrowserTab;
use crate::app::stage::run::model::comparison::ComparisonTarget;
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::milestone::{Milestone, Reached};
use crate::moves::{Cell, DeviationKind, Failure, Row, Subject, Trigger, is_forced_timeout, starts_something};
use crate::raft::RoleKind;
use crate::seeds::seeds;
use crate::sim::Command;

const FAILOVER: &str = "Write, Deliver all, Crash, 1, Force timeout, 2, Deliver all";

impl Sandbox {
    pub(super) fn compare(&mut self, target: ComparisonTarget) {
        self.visit.send(Effect::Branches(BranchMsg::Compare(Some(target))));
        self.watch();
    }

    pub(super) fn compared(&self) -> &Session {
        self.visit.page.compared_run.as_ref().unwrap().session()
    }

    pub(super) fn differences(&self) -> String {
        self.visit.page.source().differences().sentence.unwrap_or_default()
    }

    /// The rows of the table that are not folded, with a star before each that differs.
    pub(super) fn table(&self) -> Vec<String> {
        let rows = self.visit.page.source().differences().table.into_iter().flat_map(|table| table.rows);
        rows.filter(|row| !row.is_folded)
            .map(|row| format!("{}{}: {}", if row.differs { "* " } else { "" }, row.subject, row.cells.join(" | ")))
            .collect()
    }

    pub(super) fn has_parted(&self) -> bool {
        self.differences().contains("The runs part at")
    }

    pub(super) fn rows(&self) -> Vec<Row> {
        self.visit.page.compared_run.as_ref().unwrap().rows(self.session())
    }

    pub(super) fn step_until_leader(&mut self) {
        while self.session().leader().is_none() {
            self.click("Step");
        }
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
    session.past_commands().iter().filter(|action| starts_something(action.command)).count()
}

/// The winners of a run, found by replaying it and watching the nodes' roles.
fn winners(session: &Session) -> Vec<ReplicaId> {
    let (mut winners, mut known) = (Vec::new(), Vec::new());
    session.visit_states(0, session.position(), &mut |sim| {
        let statuses = sim.ids().filter(|&id| sim.replica(id).is_some()).map(|id| (id, sim.status(id).unwrap()));
        for (id, status) in statuses.filter(|(_, status)| status.role == RoleKind::Leader) {
            if !known.contains(&(id, status.epoch)) {
                known.push((id, status.epoch));
                winners.push(id);
            }
        }
    });
    winners
}

/// Checks a cell against its own cluster. What it calls lost must not be committed later either.
fn check_cell(session: &Session, subject: Subject, cell: Cell, case: &str) {
    let has_command =
        |is_wanted: &dyn Fn(Command) -> bool| session.past_commands().iter().any(|it| is_wanted(it.command));
    let is_true = match (subject, cell) {
        (Subject::Leader(_), Cell::Won { node, trigger }) => {
            trigger != Trigger::Forced || has_command(&|it| is_forced_timeout(it) && it.place() == node)
        }
        (Subject::Leader(_), Cell::Vacated(node)) => winners(session).last() == Some(&node) && !leaders(session).contains(&node),
        (Subject::Write { value, .. }, _) => {
            let count_in = |session: &Session| committed_values(session).into_iter().filter(|&it| it == value).count();
            let is_made = has_command(&|command| {
                matches!(command, Command::Append { value: written, .. } | Command::ClientRequest { value: written, .. } if written == value)
            });
            let is_never_committed = || {
                let mut continued = session.detached();
                let restarts = session.sim().ids().map(|replica| Command::Restart { replica, is_wiped: false });
                restarts.chain([Command::Heal]).for_each(|command| _ = continued.act(command));
                let end_us = continued.playhead_us() + 10_000_000;
                while continued.playhead_us() < end_us && continued.step_unseen() {}
                count_in(&continued) == 0
            };
            match cell {
                Cell::Committed { count } => count == count_in(session),
                Cell::NotMade => !is_made,
                Cell::Waiting => {
                    let is_its_loss = |reached: &Reached| {
                        matches!(&reached.milestone, Milestone::Lost { writes }
                            if writes.iter().any(|write| write.entry.payload == Payload::Set { key: 0, value }))
                    };
                    is_made && count_in(session) == 0 && !session.milestones(0..=session.position()).iter().any(is_its_loss)
                }
                _ => is_made && is_never_committed(),
            }
        }
        (Subject::Read(_), Cell::Answered { value, .. }) => session.sim().reads().iter().any(|read| {
            matches!(read.response, Some(crate::raft::ClientResponse::Done { value: returned, .. }) if returned == value)
        }),
        (Subject::Violation, _) => session.sim().violations().is_empty() == (cell == Cell::NotYet),
        _ => true,
    };
    assert!(is_true, "{case}: {subject:?} is {cell:?}");
}

fn has_same_results(first: &Session, second: &Session) -> bool {
    winners(first) == winners(second) && committed_values(first) == committed_values(second)
}

/// Checks each cell, that no difference goes unmarked, and that a missing move is called a failure.
fn check_all_reruns(sandbox: &mut Sandbox, case: &str) {
    let original = sandbox.session().clone();
    sandbox.compare(ComparisonTarget::Protocol);
    let (rows, runs) = (sandbox.rows(), [&original, sandbox.compared()]);
    for row in &rows {
        runs.into_iter().zip(row.cells).for_each(|(session, cell)| check_cell(session, row.subject, cell, case));
    }
    for (side, session) in runs.into_iter().enumerate() {
        let mut listed_winners = Vec::new();
        for row in &rows {
            match row.cells[side] {
                Cell::Won { node, .. } => listed_winners.push(node),
                Cell::Kept(node) => assert!(listed_winners.contains(&node), "{case}: {rows:?}"),
                _ => {}
            }
        }
        assert_eq!(listed_winners, winners(session), "{case}");
    }
    let is_told = rows.iter().any(Row::differs) || sandbox.has_parted();
    assert!(has_same_results(runs[0], runs[1]) || is_told, "{case}: {rows:?}");
    let deviations = sandbox.visit.page.compared_run.as_ref().unwrap().rerun().unwrap().deviations();
    assert!(move_count(runs[0]) == move_count(runs[1]) || !deviations.is_empty(), "{case}");
    sandbox.visit.send(Effect::Branches(BranchMsg::Compare(None)));
    for &option in RunOption::all_of(original.base().protocol.family()).iter().filter(|_| original.length() > 0) {
        sandbox.toggle(option);
        let text = sandbox.differences();
        let claims_no_difference = text.is_empty() || text.contains(" the same");
        assert!(has_same_results(&original, sandbox.session()) || !claims_no_difference, "{case}, {option:?}: {text}");
        sandbox.visit.send(Effect::Runs(RunsMsg::Back));
    }
}

#[test]
fn a_comparison_does_not_depend_on_when_it_was_opened() {
    for seed in seeds(100) {
        let random = &mut Random::new(seed);
        let mut sandbox = Sandbox::elected(random.pick(&Family::ALL));
        sandbox.compare(ComparisonTarget::Protocol);
        let mut settled_cells = Vec::new();
        for _ in 0..8 {
            sandbox.click_at_random(random);
            let rows = sandbox.rows();
            for &(subject, cell) in &settled_cells {
                assert!(rows.iter().any(|row| (row.subject, row.cells[1]) == (subject, cell)), "seed {seed}: {rows:?}");
            }
            let is_settled =
                |row: &&Row| matches!(row.cells[1], Cell::Won { .. } | Cell::Committed { .. } | Cell::Lost);
            settled_cells = rows.iter().filter(is_settled).map(|row| (row.subject, row.cells[1])).collect();
        }
        let rows = sandbox.rows();
        sandbox.compare(ComparisonTarget::Protocol);
        assert_eq!(sandbox.rows(), rows, "seed {seed}");
    }
}

#[test]
fn a_repeated_run_gets_the_time_for_a_failover_by_timers() {
    for (family, is_live) in Family::ALL.into_iter().flat_map(|family| [(family, false), (family, true)]) {
        let mut sandbox = Sandbox::committed(family);
        if is_live {
            sandbox.compare(ComparisonTarget::Protocol);
        }
        sandbox.click("Crash, 1");
        sandbox.step_until_leader();
        if !is_live {
            sandbox.compare(ComparisonTarget::Protocol);
        }
        let (winner, _) = sandbox.compared().leader().unwrap();
        assert!(sandbox.table()[2].ends_with(&format!("| node {winner}")), "{:?}", sandbox.table());
        sandbox.toggle(RunOption::PreVote);
        assert!(sandbox.session().leader().is_some(), "{family:?}: {}", sandbox.differences());
    }
}

#[test]
fn a_repeated_run_gets_the_time_for_a_commit() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.click("Write");
    sandbox.step_until("committed x = 1");
    sandbox.compare(ComparisonTarget::Protocol);
    assert_eq!(sandbox.table(), ["First leader: node 1 | node 1", "x = 1: committed | committed"]);
}

#[test]
fn a_run_without_moves_differs_by_its_round_of_pre_votes() {
    let mut sandbox = Sandbox::new(Family::Classic);
    sandbox.step_until_leader();
    sandbox.toggle(RunOption::PreVote);
    assert_eq!(
        sandbox.differences(),
        "The results are the same, but with PreVote, a round of pre-votes comes before an election."
    );
}

#[test]
fn a_resignation_is_named_instead_of_an_unrelated_move() {
    let mut sandbox = Sandbox::of_size(Family::Classic, 2);
    sandbox.click("Crash, 2, Write");
    while sandbox.session().playhead_us() < 9_000_000 {
        sandbox.click("Step");
    }
    sandbox.compare(ComparisonTarget::Protocol);
    assert_eq!(sandbox.differences(), "In KRaft, node 1 resigns because too few voters are fetching from it.");
    assert!(sandbox.table().contains(&"* Next leader: not yet | not yet; node 1 stepped down".to_owned()));
}

#[test]
fn runs_with_the_same_results_have_headlines_about_the_same_one() {
    for seed in seeds(100) {
        let mut sandbox = Sandbox::linked(&Run::newcomer().at_start(seed));
        sandbox.click("Force timeout, 1, Deliver all, Partition, 1, Split, Write");
        while leaders(sandbox.session()).len() < 2 {
            sandbox.click("Step");
        }
        sandbox.click(&format!("Deliver all, Write, {}, Deliver all", leaders(sandbox.session())[1]));
        sandbox.compare(ComparisonTarget::Protocol);
        let [first, second] = sandbox.visit.page.source().side_headlines().unwrap();
        let has_same_writes =
            sandbox.rows().iter().all(|row| !row.differs() || matches!(row.subject, Subject::Leader(_)));
        assert!(!has_same_writes || first == second, "seed {seed}: {first} {second} {:?}", sandbox.table());
    }
}

#[test]
fn a_long_table_folds_all_rows_but_those_that_differ_and_the_latest() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.click("Write, Deliver all, Force timeout, 4, Deliver all, Write, Deliver all, Write, Deliver all");
    sandbox.compare(ComparisonTarget::Protocol);
    assert_eq!(sandbox.table(), ["* Next leader: node 4, forced | none; node 1 stays", "x = 3: committed | committed"]);
    assert_eq!(sandbox.visit.page.source().differences().table.unwrap().rows.len(), 5);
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
        let mut sandbox = Sandbox::elected(Family::Classic);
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
        assert!(sandbox.differences().starts_with("In KRaft, the voters refuse node 2’s pre-vote"));
        let next_leader = format!("* Next leader: node 2, forced | node {winner}, by its timer");
        assert_eq!(sandbox.table(), ["First leader: node 1 | node 1", "x = 1: committed | committed", &next_leader]);
        assert!(sandbox.compared().commands().iter().filter(|action| is_forced_timeout(action.command)).count() == 2);

        let failover = (sandbox.session().position(), sandbox.compared().digests());
        sandbox.click("Write, Deliver all");
        assert_eq!(committed_values(sandbox.compared()), [1, 2]);
        assert_eq!(sandbox.visit.page.source().compared_receipt().unwrap().text(), sandbox.receipt());
        sandbox.go_to(failover.0);
        assert_eq!(sandbox.compared().digests(), failover.1);
        sandbox.go_to(failover.0 - 1);
        assert_eq!(sandbox.compared().playhead_us(), 0);
        assert!(!sandbox.differences().contains("timers"));
    }
}

#[test]
fn the_voters_also_wait_if_the_user_steps_through_the_forced_election() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.compare(ComparisonTarget::Protocol);
    sandbox.click("Crash, 1, Force timeout, 2");
    while sandbox.session().leader().is_none() {
        sandbox.click("Step");
    }
    assert!(sandbox.compared().leader().is_some());
    assert!(sandbox.differences().ends_with("wait for their own timers."));
}

#[test]
fn a_refused_pre_vote_is_the_result_while_the_leader_can_be_reached() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.click("Force timeout, 4, Deliver all");
    sandbox.compare(ComparisonTarget::Protocol);
    assert_eq!((sandbox.compared().playhead_us(), sandbox.compared().leader()), (0, Some((ReplicaId(0), 1))));
    assert_eq!(
        sandbox.differences(),
        "In KRaft, the voters refuse node 4’s pre-vote because they still follow their leader."
    );
}

#[test]
fn a_request_never_crosses_a_wall_to_reach_a_leader() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.click("Partition, 1, Split, Force timeout, 4, Deliver all");
    // By then, the old leader has resigned in KRaft.
    while sandbox.session().playhead_us() < 6_000_000 {
        sandbox.click("Step");
    }
    sandbox.click("Write, 1");
    sandbox.compare(ComparisonTarget::Protocol);
    let is_write = |action| matches!(action, Command::Append { .. });
    assert!(!sandbox.compared().commands().iter().any(|action| is_write(action.command)));
    let last_deviation = |sandbox: &Sandbox| {
        let rerun = sandbox.visit.page.compared_run.as_ref().unwrap().rerun().unwrap();
        rerun.past_deviations(sandbox.session()).last().unwrap().kind
    };
    assert_eq!(last_deviation(&sandbox), DeviationKind::Failed(Failure::LeaderOutOfReach));
    assert_eq!(sandbox.table().last().unwrap(), "* x = 1: still waiting | not requested");
    sandbox.go_to(sandbox.session().position() - 1);
    assert_eq!(last_deviation(&sandbox), DeviationKind::VotersWaited(ReplicaId(3)));
}

#[test]
fn every_request_to_the_leader_goes_to_the_leader_of_the_new_run() {
    let mut sandbox = Sandbox::elected(Family::Classic);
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
        assert_eq!(sandbox.compared().sim().voters().all().len(), 7);
        assert_eq!(sandbox.table()[2..], [6, 7].map(|node| format!("Addition of node {node}: committed | committed")));
    }
}

#[test]
fn a_transfer_becomes_a_resignation_in_kraft() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.use_card(Selected::Node(ReplicaId(1)), "Transfer leadership");
    sandbox.click("Deliver all");
    sandbox.compare(ComparisonTarget::Protocol);
    assert!(sandbox.differences().starts_with("In KRaft, node 1 resigns, because it cannot transfer its leadership."));
    assert_ne!(sandbox.compared().leader().unwrap().0, ReplicaId(0));
}

#[test]
fn a_refusal_is_named_with_its_reason_unless_the_original_was_refused_too() {
    let mut sandbox = Sandbox::without_no_ops();
    sandbox.visit.send(Effect::ToggleOption(RunOption::NoOp));
    sandbox.click("Force timeout, 1, Deliver all, Add node, Deliver all");
    sandbox.visit.send(Effect::ToggleOption(RunOption::NoOp));
    let text = sandbox.differences();
    assert!(text.contains("fails: node 1 refuses, because it has not committed anything"), "{text}");

    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.perform(Command::Append { replica: ReplicaId(1), key: 0, value: 1, count: 1 });
    assert_eq!(sandbox.headline(), "Node 2 refused the write.");
    sandbox.compare(ComparisonTarget::Protocol);
    assert_eq!(sandbox.table()[1], "x = 1: refused | refused");
    assert!(!sandbox.differences().contains("fails"));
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

#[test]
fn a_long_table_keeps_a_write_that_both_runs_have_lost() {
    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox.click(
        "Partition, 1, Split, Write, Force timeout, 2, Deliver all, Write, 2, Deliver all, Write, 2, Deliver all",
    );
    sandbox.compare(ComparisonTarget::Protocol);
    assert!(sandbox.table().contains(&"x = 2: will be lost | will be lost".to_owned()), "{:?}", sandbox.table());
}

#[test]
fn pre_votes_are_not_blamed_for_another_winner() {
    let mut differing_count = 0;
    for seed in seeds(100) {
        let mut sandbox = Sandbox::linked(&Run::newcomer().at_start(seed));
        sandbox.step_until_leader();
        sandbox.compare(ComparisonTarget::Protocol);
        sandbox.perform(Command::Crash { replica: leaders(sandbox.session())[0], keep_unflushed: false });
        sandbox.step_until_leader();
        let has_other_winner = winners(sandbox.session()) != winners(sandbox.compared());
        assert_eq!(sandbox.differences().contains("pre-votes"), !has_other_winner, "seed {seed}");
        differing_count += u32::from(has_other_winner);
    }
    assert!(differing_count > 0);
}

#[test]
fn after_a_reload_both_ways_back_open_the_saved_original() {
    for way_back in [Effect::ReturnToOriginal, Effect::ToggleOption(RunOption::PreVote)] {
        let mut sandbox = Sandbox::committed(Family::Classic);
        sandbox.click("Crash, 3, Back, Crash, 4, Back");
        let original_id = sandbox.visit.page.runs.id().unwrap().to_owned();
        sandbox.toggle(RunOption::PreVote);
        let mut tab = BrowserTab::with(sandbox.visit.browser.copy(), &sandbox.sharing().route.to_url(""));
        tab.reload();
        tab.send(way_back);
        assert_eq!(tab.page().runs.id(), Some(original_id.as_str()));
        assert_eq!(tab.page().session().unwrap().branches().len(), 2);
    }
}
