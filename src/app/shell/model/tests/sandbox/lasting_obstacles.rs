//! An obstacle keeps its direction and its history.

use super::*;
use crate::app::common::view::options::RunOption;
use crate::raft::{MemberChange, Rpc};
use crate::report::wording::node_reason;
use crate::sim::Command;

impl Sandbox {
    /// Node 1 leads three nodes, and has committed x = 1.
    fn of_three(options: &[RunOption]) -> Self {
        let mut sandbox = Self::of_size(Family::Classic, 3);
        options.iter().for_each(|&option| sandbox.toggle(option));
        sandbox
    }

    fn block(&mut self, from: u8, to: u8) {
        self.perform(Command::SetCut { from: ReplicaId(from - 1), to: ReplicaId(to - 1), is_cut: true });
    }

    pub(super) fn wait_ms(&mut self, duration_ms: u64) {
        let session = self.visit.page.runs.session_mut().unwrap();
        let end_us = session.playhead_us() + 1_000 * duration_ms;
        while session.sim().next_due_us() <= end_us && session.step() {}
        self.go_to(self.session().position());
    }

    fn card(&self, node: u8) -> String {
        node_reason(self.session(), ReplicaId(node - 1)).plain(&[])
    }

    /// Node 4 is running beside three voters, of which node 1 leads.
    fn with_newcomer() -> Self {
        let run = Run { replicas: 4, ..Run::newcomer() };
        let mut sandbox = Self::with_raft_setting(&run, &["newcomers"], serde_json::json!([4]));
        sandbox.click("Force timeout, 1, Deliver all, Write, Deliver all");
        sandbox
    }
}

#[test]
fn a_leader_whose_responses_are_blocked_still_reaches_its_followers() {
    let mut sandbox = Sandbox::of_three(&[]);
    sandbox.block(2, 1);
    sandbox.block(3, 1);
    sandbox.click("Write, Deliver all");
    assert_eq!(sandbox.stated_result(), "x = 2 has reached a majority. Node 1 does not hear back from a majority.");
    assert_eq!(sandbox.card(1), "This leader does not hear back from any other voter.");
    assert!(sandbox.card(2).starts_with("This node follows node 1"), "{}", sandbox.card(2));
}

#[test]
fn a_read_index_that_cannot_get_back_has_reached_the_leader() {
    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox.block(1, 3);
    sandbox.read_at(3);
    sandbox.click("Deliver all");
    assert_eq!(
        sandbox.stated_result(),
        "The read waits. Node 3 has asked the leader how much is committed, but the answer cannot get back."
    );
}

#[test]
fn a_write_behind_a_partition_names_its_obstacle() {
    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox.click("Partition, 1, 2, Split, Write, Deliver all");
    assert_eq!(sandbox.stated_result(), "x = 2 has reached 2 nodes. It needs 3, but node 1 cannot reach a majority.");
}

#[test]
fn a_hint_restores_the_link_before_it_adds_the_node_again() {
    let mut sandbox = Sandbox::with_newcomer();
    sandbox.block(4, 1);
    sandbox.change_members(MemberChange::Add, &[4]);
    sandbox.play_until("gave up");
    assert_eq!(sandbox.advice(), "Restore the blocked links. Then select node 4 and Add voter again.");
    sandbox.perform(Command::Heal);
    assert_eq!(sandbox.advice(), "Node 4 has not become a voter. To try again, select it and then Add voter.");
    sandbox.change_members(MemberChange::Add, &[4]);
    sandbox.wait_ms(2_000);
    assert!(sandbox.sim().is_voter(ReplicaId(3)));
}

#[test]
fn a_hint_does_not_add_a_node_while_nobody_can_lead() {
    let mut sandbox = Sandbox::with_newcomer();
    sandbox.click("Crash, 2, Crash, 3");
    sandbox.change_members(MemberChange::Remove, &[3]);
    sandbox.change_members(MemberChange::Add, &[4]);
    sandbox.click("Restart, 3, Cancel");
    sandbox.wait_ms(6_000);
    assert_eq!(sandbox.advice(), "Restart node 2.");
}

#[test]
fn a_dropped_snapshot_is_called_lost_and_why_shows_the_drop() {
    for (family, rpc) in [(Family::Classic, Rpc::InstallSnapshot), (Family::KRaft, Rpc::FetchSnapshot)] {
        let mut sandbox = Sandbox::committed(family);
        sandbox.click("Crash, 3, Write, Deliver all");
        sandbox.perform(Command::TakeSnapshot { replica: ReplicaId(0) });
        sandbox.click("Restart, 3, Cancel");
        while !sandbox.headline().contains("snapshot to") && !sandbox.headline().contains("a snapshot from") {
            assert!(sandbox.session().playhead_us() < 20_000_000, "{}", sandbox.text());
            sandbox.visit.send(Effect::Playback(PlaybackMsg::Step { is_event: true }));
            sandbox.watch();
        }
        sandbox.click("Drop all");
        assert_eq!(
            sandbox.stated_result(),
            "The snapshot for node 3 was lost. That node is still behind, so the leader must send it again."
        );
        sandbox.assert_answer(&["Why did node 3 need a snapshot?", rpc.name(), "dropped"]);
        sandbox.wait_ms(10_000);
        assert!(!sandbox.headline().contains("lost"), "{}", sandbox.text());
    }
}

#[test]
fn a_hopeless_pre_vote_says_why() {
    let mut sandbox = Sandbox::of_three(&[RunOption::PreVote]);
    sandbox.block(1, 2);
    sandbox.block(2, 1);
    sandbox.wait_ms(25_000);
    assert_eq!(
        sandbox.stated_result(),
        "Node 2 cannot win its pre-vote. Node 3 still has a leader, and node 1 is unreachable."
    );
    let recipient = Sandbox::linked(&sandbox.session().run());
    let line = recipient.visit.page.source().narration().unwrap().brief.plain(&[]);
    assert_eq!(line, "Node 3 still has a leader, and node 1 is unreachable.");
}

#[test]
fn an_old_pre_vote_does_not_hide_the_defeat_of_a_forced_one() {
    let mut sandbox = Sandbox::of_size(Family::Classic, 2);
    sandbox.toggle(RunOption::PreVote);
    sandbox.toggle(RunOption::CheckQuorum);
    sandbox.click("Crash, 2, Write");
    sandbox.wait_ms(7_000);
    sandbox.click("Restart, 2, Cancel, Force timeout, 2, Deliver all");
    assert_eq!(sandbox.stated_result(), "Node 2 cannot win its pre-vote. Too many voters have more up-to-date logs.");
}

#[test]
fn why_shows_the_fault_that_prolonged_an_outage_and_its_end() {
    let node = ReplicaId(1);
    let cut = |is_cut| Command::SetCut { from: node, to: ReplicaId(2), is_cut };
    for (fault, repair, phrases) in [
        (Command::Pause { replica: node }, Command::Resume { replica: node }, ["is paused", "resume"]),
        (cut(true), Command::Heal, ["blocked", "heal"]),
        (
            Command::Crash { replica: node, keep_unflushed: false },
            Command::Restart { replica: node, is_wiped: false },
            ["Node 2 crashes", "Node 2 restarts"],
        ),
    ] {
        let mut sandbox = Sandbox::of_three(&[RunOption::PreVote, RunOption::CheckQuorum]);
        sandbox.perform(fault);
        sandbox.click("Crash, 1");
        sandbox.wait_ms(10_000);
        sandbox.perform(repair);
        sandbox.step_until_leader();
        sandbox.assert_answer(&["elected?", "Node 1 crashes", phrases[0], phrases[1]]);
    }
}

#[test]
fn why_omits_a_pause_that_the_election_did_not_wait_for() {
    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox.perform(Command::Pause { replica: ReplicaId(4) });
    sandbox.click("Crash, 1");
    sandbox.perform(Command::Resume { replica: ReplicaId(4) });
    sandbox.click("Force timeout, 2, Deliver all");
    assert!(!sandbox.answer().contains("pause") && !sandbox.answer().contains("resume"), "{}", sandbox.answer());
}
