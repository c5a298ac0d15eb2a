//! *Set up* repeats the run with one option changed.

use super::*;
use crate::app::common::view::options::RunOption;
use crate::app::panels::new_cluster::model::settings::{Draft, Kind, fields};
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::raft::Rule;
use crate::report::wording::{language, switch_language};
use crate::sim::Command;

const REJOIN: &str = "Partition, 4, Split, Force timeout, 4, Force timeout, 4, Heal, Force timeout, 4, Deliver all";
const REJOIN_DIFFERENCE: &str = "With PreVote, node 1 remains the leader, and node 4 is not elected.";

impl Sandbox {
    pub(super) fn toggle(&mut self, option: RunOption) {
        self.visit.send(Effect::ToggleOption(option));
    }

    fn stage_notice(&self) -> String {
        self.visit.page.scene.as_ref().unwrap().changed_rules_notice.clone()
    }

    /// Blocks the links from all other nodes to one.
    fn make_deaf(&mut self, to: ReplicaId) {
        for from in self.sim().ids().filter(|&id| id != to).collect::<Vec<_>>() {
            self.perform(Command::SetCut { from, to, is_cut: true });
        }
    }

    fn wait_a_minute(&mut self) {
        while self.session().playhead_us() < 60_000_000 {
            self.visit.page.runs.session_mut().unwrap().step();
        }
    }
}

#[test]
fn pre_vote_keeps_a_rejoining_node_from_deposing_the_leader_and_can_be_taken_back() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.click(REJOIN);
    let original = sandbox.session().run();
    assert_eq!(sandbox.session().leader(), Some((ReplicaId(3), 4)));

    sandbox.toggle(RunOption::PreVote);
    assert_eq!(sandbox.text(), "Node 4 did not win its pre-vote. The others still have a leader.");
    assert_eq!(sandbox.differences(), REJOIN_DIFFERENCE);
    assert_eq!(sandbox.stage_notice(), "Raft with PreVote");
    assert!(!sandbox.visit.page.is_moving());

    sandbox.visit.send(Effect::Runs(RunsMsg::Back));
    assert_eq!(sandbox.session().run(), original);
    assert_eq!((sandbox.differences(), sandbox.stage_notice()), (String::new(), String::new()));
}

#[test]
fn kraft_without_pre_vote_lets_a_rejoining_node_depose_the_leader() {
    let mut sandbox = Sandbox::elected(Family::KRaft);
    sandbox.click(REJOIN);
    assert_eq!(sandbox.session().leader(), Some((ReplicaId(0), 1)));
    sandbox.toggle(RunOption::PreVote);
    assert_ne!(sandbox.session().leader(), Some((ReplicaId(0), 1)));
    assert_eq!(sandbox.stage_notice(), "KRaft without PreVote");
}

#[test]
fn changing_an_option_twice_gives_the_same_run() {
    for &option in RunOption::all_of(Family::Classic) {
        let mut sandbox = Sandbox::committed(Family::Classic);
        sandbox.click("Add node, Deliver all, Crash, 3, Write, Deliver all, Step, Read, Deliver all");
        let (values, headline) = (sandbox.values(6), sandbox.headline());
        sandbox.toggle(option);
        assert!(option.is_on(&sandbox.session().base().protocol));
        assert_eq!(sandbox.values(6), values, "{option:?}");
        sandbox.toggle(option);
        assert_eq!((sandbox.values(6), sandbox.headline()), (values, headline), "{option:?}");
    }
}

#[test]
fn an_option_that_makes_no_difference_says_so() {
    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox.toggle(RunOption::CheckQuorum);
    assert_eq!(
        sandbox.differences(),
        "With and without CheckQuorum, the leaders and the results of your requests are the same."
    );
    sandbox.click("Step");
    assert_eq!(sandbox.differences(), "", "the original has ended");
    sandbox.click("Write");
    assert!(sandbox.visit.page.toolbar.option_change.is_none());
}

#[test]
fn the_note_on_an_option_covers_the_whole_run_and_follows_the_language() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    let early_position = sandbox.session().position();
    sandbox.click(REJOIN);
    sandbox.go_to(early_position);
    sandbox.toggle(RunOption::PreVote);
    assert_eq!(sandbox.differences(), REJOIN_DIFFERENCE);
    sandbox.go_to(sandbox.session().length());
    assert_eq!(sandbox.differences(), REJOIN_DIFFERENCE);
    switch_language("zh");
    let chinese = sandbox.differences();
    switch_language("en");
    assert!(chinese.starts_with("启用 PreVote 时"), "{chinese}");
}

#[test]
fn back_to_the_original_run_takes_back_several_options() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.click(REJOIN);
    let original = sandbox.session().run();
    for option in [RunOption::PreVote, RunOption::NoOp, RunOption::CheckQuorum, RunOption::LocalReads] {
        sandbox.toggle(option);
        assert!(!sandbox.session().has_future());
    }
    assert_eq!(sandbox.differences(), REJOIN_DIFFERENCE.replace("PreVote", "these options"));
    sandbox.visit.send(Effect::Runs(RunsMsg::Back));
    assert_eq!(sandbox.session().run(), original);
}

#[test]
fn check_quorum_replaces_a_leader_that_receives_nothing() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.make_deaf(ReplicaId(0));
    sandbox.click("Write");
    sandbox.wait_a_minute();
    assert_eq!(sandbox.session().leader(), Some((ReplicaId(0), 1)));
    sandbox.toggle(RunOption::CheckQuorum);
    assert_ne!(sandbox.session().leader().unwrap().0, ReplicaId(0));
}

#[test]
fn pre_vote_protects_a_leader_from_a_node_that_receives_nothing() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.make_deaf(ReplicaId(4));
    sandbox.wait_a_minute();
    assert!(sandbox.sim().status(ReplicaId(4)).unwrap().epoch > 5);
    sandbox.toggle(RunOption::PreVote);
    assert_eq!(sandbox.session().leader(), Some((ReplicaId(0), 1)));
}

#[test]
fn a_timeout_that_comes_too_early_says_that_time_must_pass() {
    let mut sandbox = Sandbox::elected(Family::KRaft);
    sandbox.click("Crash, 1, Force timeout, 2");
    assert_eq!(sandbox.advice(), "");
    sandbox.click("Deliver all");
    assert_eq!(sandbox.advice(), "Time must pass first. Select Step or Play.");
}

/// Every form that differs from that of a new cluster by one tick or one choice, with the path of that field.
fn forms_with_one_change(base: &Run) -> Vec<(&'static str, Draft)> {
    let form = Draft::of_run(base);
    let mut forms = Vec::new();
    for (index, field) in fields(form.family).enumerate() {
        let texts: Vec<String> = match field.kind {
            Kind::Checkbox(..) => vec![true.to_string(), false.to_string()],
            Kind::Choice(..) => (0..language().setting_options(field.path).len()).map(|at| at.to_string()).collect(),
            Kind::Number(..) if field.path.ends_with("snapshot_every") => vec!["3".to_owned()],
            Kind::Number(..) | Kind::Seed => Vec::new(),
        };
        let other_texts = texts.into_iter().filter(|text| *text != form.texts[index]);
        forms.extend(other_texts.map(|text| (field.path, form.with_text(index, text))));
    }
    forms
}

#[test]
fn each_option_of_all_settings_starts_a_run_whose_stage_names_it() {
    for family in Family::ALL {
        let sandbox = Sandbox::new(family);
        let mut notices = vec![sandbox.stage_notice()];
        assert_eq!(notices, [""]);
        let base = sandbox.session().base();
        for (path, form) in forms_with_one_change(base) {
            let notice = Sandbox::linked(&form.apply(base).expect(path)).stage_notice();
            assert!(!notices.contains(&notice), "{path}: {notice:?}");
            notices.push(notice);
        }
    }
}

#[test]
fn lease_reads_come_and_go_with_check_quorum() {
    let base = Run::newcomer();
    let index_of = |name| fields(Family::Classic).position(|field| field.path.ends_with(name)).unwrap();
    let lease = language().setting_options("protocol.classic.reads").iter().position(|&name| name == "lease").unwrap();
    let form = Draft::of_run(&base).with_text(index_of(".reads"), lease.to_string());
    assert_eq!(form.with_text(index_of(".check_quorum"), false.to_string()), Draft::of_run(&base));

    let mut sandbox = Sandbox::linked(&form.apply(&base).unwrap());
    assert_eq!(sandbox.stage_notice(), "Raft with CheckQuorum, lease reads");
    sandbox.toggle(RunOption::CheckQuorum);
    assert_eq!(sandbox.stage_notice(), "");
}

#[test]
fn a_run_that_is_not_raft_is_not_also_called_raft_with_an_option() {
    let mut run = RunOption::PreVote.toggled_in(&Run::newcomer());
    run.protocol.switch(Rule::OneVote, /* is_on */ false);
    assert_eq!(Sandbox::linked(&run).stage_notice(), "not Raft: 1 rule disabled\nwith PreVote");
}
