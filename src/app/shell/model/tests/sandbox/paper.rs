//! Sections 6 to 8 of the Raft paper by hand: reads, membership changes and snapshots.

use super::*;
use crate::app::common::view::options::RunOption;
use crate::app::shell::model::source::interface::Side;
use crate::app::stage::node_table::view::run::{TableOptions, node_table};
use crate::app::stage::node_table::view::table::NodeTable;
use crate::app::stage::run::model::view_state::Overlay;
use crate::raft::MemberChange;
use crate::sim::Command;

const TWO_LEADERS: &str = "Partition, 1, Split, Force timeout, 3, Deliver all, Write, 3, Deliver all";

impl Sandbox {
    fn hint(&self) -> String {
        self.visit.page.context().toolbar_hint().unwrap_or_default()
    }

    /// The table of the simple view at 1366 px.
    fn laptop_table(&self) -> NodeTable {
        node_table(self.session(), &TableOptions { width_rem: 25.625, is_large: true, ..TableOptions::default() })
    }

    fn entry_texts(&self) -> Vec<String> {
        self.laptop_table().rows[1].cells.iter().map(|cell| cell.command.clone()).collect()
    }
}

#[test]
fn a_read_is_one_attempt_at_the_leader_and_the_client_shows_its_value() {
    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox.click("Read");
    assert_eq!(sandbox.receipt(), "read x: waiting");
    sandbox.click("Deliver all");
    assert_eq!(sandbox.receipt(), "read x = 1: answered");
    assert!(sandbox.sim().clients().is_empty());

    sandbox.use_card(Selected::Node(ReplicaId(2)), "Read here");
    sandbox.click("Deliver all");
    assert_eq!(sandbox.text(), "Node 3 answered the read with x = 1. It first asked the leader how much is committed.");
}

#[test]
fn without_no_ops_a_read_under_a_new_leader_says_that_a_write_releases_it() {
    let mut sandbox = Sandbox::without_no_ops();
    sandbox.click("Force timeout, 1, Deliver all, Read");
    assert_eq!(sandbox.text(), "The read waits. Node 1 must first commit an entry from its own term.");
    assert_eq!(sandbox.advice(), "Commit a write, which will release the read.");
    sandbox.click("Write, Deliver all");
    assert!(sandbox.headline().starts_with("Node 1 answered the read with x = 1"), "{}", sandbox.headline());
}

#[test]
fn an_old_leader_cannot_answer_a_read_unless_reads_are_local() {
    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox.click(TWO_LEADERS);
    sandbox.click("Read, 1");
    assert_eq!(sandbox.receipt(), "read x: waiting");
    assert_eq!(sandbox.line(), "Node 1 cannot reach a majority to confirm that it is still the leader.");
    assert_eq!(sandbox.advice(), "Heal the partition.");

    let mut healed = Sandbox::linked(&sandbox.session().run());
    healed.click("Heal");
    healed.step_until("refused");
    assert_eq!(healed.receipt(), "read x: rejected");

    sandbox.toggle(RunOption::LocalReads);
    assert_eq!(sandbox.receipt(), "read x = 1: stale");
    assert_eq!(sandbox.text(), "Node 1 returned the stale value x = 1. x = 2 was already committed.");
}

#[test]
fn a_read_with_retries_shows_its_value_too() {
    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox.use_card(Selected::Client(0), "Read with retries");
    sandbox.click("Deliver all");
    assert_eq!(sandbox.receipt(), "read x = 1: answered");
}

#[test]
fn two_nodes_join_and_the_leader_is_removed() {
    for family in Family::ALL {
        let mut sandbox = Sandbox::committed(family);
        for (node, majority) in [(6, "4 of 6"), (7, "4 of 7")] {
            sandbox.visit.send(Effect::Toolbar(ToolbarMsg::AddNode));
            assert!(!sandbox.visit.page.is_moving());
            assert_eq!(sandbox.headline(), format!("Node {node} is waiting to become a voter."));
            sandbox.click("Deliver all");
            let headline =
                format!("Node {node} is now a voter. The change is committed, and a majority is {majority} voters.");
            assert_eq!(sandbox.text(), headline, "{family:?}");
        }
        sandbox.use_card(Selected::Node(ReplicaId(0)), "Remove voter");
        sandbox.click("Deliver all");
        assert_eq!(sandbox.line(), "It has committed its own removal.");
        assert!(sandbox.entry_texts().ends_with(&["add 6".into(), "add 7".into(), "remove 1".into()]));
    }
}

#[test]
fn an_addition_survives_other_moves_or_says_that_it_has_ended() {
    for family in Family::ALL {
        let mut sandbox = Sandbox::committed(family);
        sandbox.click("Add node, Write, Crash, 3, Deliver all");
        assert!(sandbox.sim().is_voter(ReplicaId(5)), "{family:?}");

        let mut sandbox = Sandbox::committed(family);
        sandbox.click("Add node");
        sandbox.step_until("configuration with node 6 was committed");

        let mut sandbox = Sandbox::committed(family);
        sandbox.click("Add node, Crash, 1");
        assert!(sandbox.advice().starts_with("Node 6 has not become a voter."));
    }
}

#[test]
fn add_node_names_what_must_come_first_instead_of_doing_it() {
    let mut sandbox = Sandbox::without_no_ops();
    for (clicks, hint) in [
        ("Cancel", "Elect one first."),
        ("Force timeout, 1, Deliver all", "Select Write, and let that write commit."),
        ("Write", "something that it has appended. Select Deliver all."),
        ("Deliver all, Add node", "must finish first. Select Deliver all."),
    ] {
        sandbox.click(clicks);
        let before = sandbox.session().run();
        sandbox.click("Add node");
        assert!(sandbox.hint().ends_with(hint), "{}", sandbox.hint());
        assert_eq!(sandbox.session().run(), before);
    }
}

#[test]
fn a_laptop_shows_five_entries_without_a_fold() {
    for (family, clicks) in [
        (Family::Classic, "Write, Write, Write, Write, Deliver all"),
        (Family::Classic, "Add node, Deliver all, Write, Write, Deliver all, Add node, Deliver all"),
        (Family::Classic, "Write, Write, Write, Write, Deliver all, Add node"),
        (Family::KRaft, "Add node, Deliver all"),
    ] {
        let mut sandbox = Sandbox::committed(family);
        sandbox.click(clicks);
        let texts = sandbox.entry_texts();
        assert!(texts.len() == 5 && texts.iter().all(|text| !text.is_empty()), "{clicks}: {texts:?}");
    }
}

#[test]
fn a_snapshot_is_a_block_with_its_content() {
    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox.click("Write, Deliver all");
    sandbox.perform(Command::TakeSnapshot { replica: ReplicaId(0) });
    let table = sandbox.laptop_table();
    assert_eq!((&table.rows[0].snapshot, &table.rows[1].snapshot), (&Some(("x=2".to_owned(), 1)), &None));
    assert_eq!(table.leading_headings, []);
}

#[test]
fn a_fetch_waits_at_the_leader_until_a_record_answers_it() {
    let mut sandbox = Sandbox::elected(Family::KRaft);
    let waiting_count = |sandbox: &Sandbox| {
        let nodes = &sandbox.visit.page.scene.as_ref().unwrap().nodes;
        nodes.iter().filter(|node| node.badges.fetch_waits_at == Some(ReplicaId(0))).count()
    };
    assert_eq!(waiting_count(&sandbox), 4);
    sandbox.click("Write");
    assert_eq!(waiting_count(&sandbox), 0);
    sandbox.step_until("reached a majority");
    assert_eq!(sandbox.headline(), "x = 1 has reached a majority.");
}

#[test]
fn an_arrow_blocks_its_link_and_heal_removes_the_block() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.click("Write");
    let (key, _) = sandbox.sim().flights().find(|(key, _)| key.to == ReplicaId(1)).unwrap();
    sandbox.use_card(Selected::Message((key.from, key.to, key.number, key.is_copy)), "Block link");
    sandbox.click("Deliver all");
    assert!(sandbox.sim().is_cut(ReplicaId(0), ReplicaId(1)) && sandbox.sim().is_cut(ReplicaId(1), ReplicaId(0)));
    assert_eq!(sandbox.text(), "x = 1 is committed. A majority has it, although node 2 is out of reach.");
    assert!(sandbox.visit.page.source().toolbar_content().buttons.iter().any(|button| button.text == "Heal"));
    sandbox.click("Heal");
    assert!(sandbox.sim().is_whole());
}

#[test]
fn restart_asks_for_a_node_only_if_several_are_down() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.click("Crash, 2, Crash, 3, Restart");
    let unsuitable_nodes: Vec<_> = sandbox.visit.page.context().unsuitable_nodes().iter().map(|id| id.0 + 1).collect();
    assert_eq!(unsuitable_nodes, [1, 4, 5]);
    sandbox.click("2, Restart");
    assert!(sandbox.sim().ids().all(|id| sandbox.sim().replica(id).is_some()));
}

#[test]
fn every_released_link_can_be_narrated_and_drawn() {
    let lines = include_str!("../../../../../../tests/golden/links.txt").lines().filter(|line| !line.starts_with('#'));
    for link in lines.filter_map(|line| line.split(' ').nth(1)) {
        let mut visit = Visit::new(link);
        while visit.page.session().is_none() {
            visit.send(PageMsg::Tick(50.0));
        }
        let sandbox = Sandbox { visit };
        let source = sandbox.visit.page.source();
        assert!(source.narration().is_some() && source.scene(Side::Main).is_some(), "{link}");
        assert_eq!(source.scene(Side::Main).unwrap().nodes.len(), sandbox.laptop_table().rows.len());
        assert!(!source.toolbar_content().buttons.is_empty());
        // These must not panic either.
        _ = (source.request_receipt(), sandbox.advice());
    }
}

#[test]
fn spare_nodes_start_outside_the_configuration_and_join_by_joint_consensus() {
    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox.visit.send(Effect::Show(Overlay::Membership));
    for _ in 0..2 {
        sandbox.visit.send(Effect::Toolbar(ToolbarMsg::AddSpareNode));
    }
    assert_eq!((sandbox.sim().replicas(), sandbox.sim().voters().all().len()), (7, 5));
    assert_eq!(sandbox.visit.page.view_state.overlay(), Overlay::Membership);

    let who = [0, 5, 6].map(ReplicaId).into_iter().collect();
    sandbox.perform(Command::ChangeMembers { replica: ReplicaId(0), change: MemberChange::Replace, nodes: who });
    sandbox.click("Deliver all");
    assert_eq!(sandbox.sim().voters().all(), who);
}

#[test]
fn the_picture_and_the_table_have_the_same_word_for_a_node_without_a_vote() {
    for (family, how, word) in [
        (Family::Classic, MemberChange::Remove, "spare"),
        (Family::Classic, MemberChange::Learn, "learner"),
        (Family::KRaft, MemberChange::Remove, "observer"),
    ] {
        let (mut sandbox, id) = (Sandbox::committed(family), ReplicaId(4));
        sandbox.perform(Command::ChangeMembers {
            replica: ReplicaId(0),
            change: how,
            nodes: [id].into_iter().collect(),
        });
        sandbox.click("Deliver all");
        let nodes = &sandbox.visit.page.scene.as_ref().unwrap().nodes;
        assert_eq!(nodes.iter().find(|node| node.id == id).unwrap().state_word, word);
        let table = node_table(sandbox.session(), &TableOptions { width_rem: 60.0, ..TableOptions::default() });
        assert_eq!(table.rows[id.index()].leading_values[0].value, word);
    }
}
