//! An open request is the headline, and each question of *Why?* has a chain that answers it.

use super::*;
use crate::app::panels::inspector::model::card::Inspection;
use crate::app::stage::run::model::view_state::ViewMsg;
use crate::raft::{MemberChange, ReplicaSet};
use crate::sim::Command;

const LEADER: ReplicaId = ReplicaId(0);

impl Sandbox {
    /// Node 1 leads a cluster of this size, and has committed a write.
    pub(super) fn of_size(family: Family, replicas: u8) -> Self {
        let mut run = Self::new(family).session().run();
        run.replicas = replicas;
        let mut sandbox = Self::linked(&run);
        sandbox.click("Force timeout, 1, Deliver all, Write, Deliver all");
        sandbox
    }

    /// The first question of *Why?*, its chain, and the rule below it.
    pub(super) fn answer(&self) -> String {
        let chain = crate::internal::report::causes(self.session(), None).unwrap();
        let links = chain["links"].as_array().unwrap().iter().flat_map(|link| [&link["text"], &link["remark"]]);
        let texts = [&chain["question"]].into_iter().chain(links).chain([&chain["reason"]]);
        texts.filter_map(|text| text.as_str()).collect::<Vec<_>>().join("\n")
    }

    #[track_caller]
    pub(super) fn assert_answer(&self, phrases: &[&str]) {
        let answer = self.answer();
        println!("{}\n{answer}\n", self.text());
        assert!(phrases.iter().all(|phrase| answer.contains(phrase)), "{answer}");
    }

    pub(super) fn change_members(&mut self, how: MemberChange, nodes: &[u8]) {
        let who: ReplicaSet = nodes.iter().map(|node| ReplicaId(node - 1)).collect();
        self.perform(Command::ChangeMembers { replica: LEADER, change: how, nodes: who });
    }
}

#[test]
fn a_waiting_read_outlasts_the_next_move_and_why_names_the_partition() {
    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox.click("Partition, 1, 2, Split, Read, Deliver all, Crash, 2");
    assert_eq!(
        sandbox.text(),
        "The read waits. Node 1 cannot reach a majority to confirm that it is still the leader."
    );
    sandbox.assert_answer(&[
        "Why does the read wait?",
        "partitioned",
        "Without this, the read is answered",
        "read index",
    ]);
}

#[test]
fn a_request_in_a_cluster_without_a_majority_is_the_headline_above_the_advice() {
    for (button, text) in [
        ("Read", "The read waits. Node 1 cannot reach a majority to confirm that it is still the leader."),
        ("Write", "x = 2 has reached 1 node. It needs 2, but node 1 cannot reach a majority."),
    ] {
        let mut sandbox = Sandbox::of_size(Family::Classic, 3);
        sandbox.click(&format!("Crash, 2, Crash, 3, {button}"));
        assert_eq!([sandbox.text(), sandbox.advice()], [text, "Restart one of nodes 2 and 3."]);
        sandbox.assert_answer(&["Node 2 crashes", "Node 3 crashes"]);
    }
}

#[test]
fn a_stall_names_the_removal_that_has_caused_it() {
    for family in Family::ALL {
        let mut sandbox = Sandbox::of_size(family, 3);
        sandbox.click("Crash, 3");
        sandbox.use_card(Selected::Node(LEADER), "Remove voter");
        sandbox.click("Deliver all");
        assert_eq!(
            sandbox.text(),
            "The membership change has stalled the cluster. Only 1 of the new voters is running, and 2 are needed."
        );
        sandbox.assert_answer(&["Node 3 crashes", "to remove node 1", "the membership change"]);
    }
}

#[test]
fn joint_consensus_says_that_it_lacks_the_new_voters() {
    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox.change_members(MemberChange::Replace, &[4, 5]);
    sandbox.click("Partition, 4, 5, Split");
    assert!(sandbox.line().ends_with("cannot reach a majority of the new voters."), "{}", sandbox.text());
    sandbox.assert_answer(&["partitioned"]);
}

#[test]
fn a_leader_that_hands_over_says_so_until_it_gives_up() {
    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox.use_card(Selected::Node(ReplicaId(1)), "Transfer leadership");
    assert_eq!(sandbox.text(), "Node 1 is transferring its leadership to node 2. Meanwhile, it refuses writes.");
    sandbox.click("Drop all");
    assert_eq!(
        sandbox.text(),
        "Node 1 is transferring its leadership to node 2. The TimeoutNow message was lost, and nobody will send it again."
    );
    sandbox.assert_answer(&["Why has node 2 not taken over yet?", "Without this, node 2 takes over", "TimeoutNow"]);
    sandbox.step_until("gave up the leadership transfer");
    assert_eq!(sandbox.headline(), "Node 1 gave up the leadership transfer.");
}

#[test]
fn the_latest_request_is_the_headline_and_the_card_of_its_node_has_the_others() {
    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox.click("Partition, 1, 2, Split, Read, Write, Deliver all, Crash, 2");
    assert_eq!(sandbox.headline(), "x = 2 has reached 2 nodes.");
    sandbox.visit.send(Effect::View(ViewMsg::Select(Some(Selected::Node(LEADER)))));
    let card = Inspection::of(sandbox.visit.page.context(), None).unwrap().text.plain(&[]);
    let ending = "x = 2 has reached 2 nodes. The read waits. Node 1 cannot reach a majority to confirm that it is still the leader.";
    assert!(card.ends_with(ending), "{card}");
}

#[test]
fn a_periodic_clients_requests_stay_out_of_the_headline() {
    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox.perform(Command::AddClient { options: crate::sim::ClientOptions::default() });
    sandbox.perform(Command::SetRate { client: 0, every_us: 100_000 });
    let mut open_count = 0;
    for _ in 0..60 {
        sandbox.visit.send(Effect::Playback(PlaybackMsg::Step { is_event: true }));
        sandbox.watch();
        open_count += crate::requests::open_requests(sandbox.sim()).len();
        assert_eq!(sandbox.headline(), "Node 1 is the leader in term 1.");
    }
    assert!(open_count > 0);
}

#[test]
fn a_write_that_is_applied_twice_has_both_attempts_and_the_reason_for_the_retry() {
    for (fault, cause) in [("Drop all", "dropped"), ("Drop all, Crash, 1", "Node 1 crashes")] {
        let mut sandbox = Sandbox::elected(Family::Classic);
        sandbox.use_card(Selected::Client(0), "Write with retries");
        sandbox.step_until("committed x = 1");
        sandbox.click(fault);
        sandbox.step_until("retried");
        sandbox.assert_answer(&["Why did the client retry?", cause, "client session"]);
        sandbox.step_until("applied twice");
        sandbox.assert_answer(&["Why was x = 1 committed twice?", cause, "client session"]);
        assert_eq!(sandbox.answer().matches(" appends x = 1").count(), 2);
    }
}

#[test]
fn a_node_that_catches_up_has_its_missed_write_and_its_crash_in_the_chain() {
    for family in Family::ALL {
        let mut sandbox = Sandbox::elected(family);
        sandbox.click("Crash, 3, Write, Deliver all, Restart, 3");
        sandbox.step_until("Node 3 caught up");
        sandbox.assert_answer(&["Why did node 3 have to catch up?", "Node 3 crashes", "appends x = 1"]);

        let mut sandbox = Sandbox::elected(family);
        sandbox.click("Crash, 4, Write, Deliver all, Write, Deliver all");
        sandbox.perform(Command::TakeSnapshot { replica: LEADER });
        sandbox.click("Restart, 4");
        sandbox.step_until("installed a snapshot");
        sandbox.assert_answer(&["Why did node 4 need a snapshot?", "Node 4 crashes", "appends x = 1", "Node 1 "]);
    }
}

#[test]
fn a_new_configuration_has_its_request_and_its_commit_in_the_chain() {
    for family in Family::ALL {
        let mut sandbox = Sandbox::committed(family);
        sandbox.change_members(MemberChange::Remove, &[5]);
        sandbox.click("Deliver all");
        sandbox.assert_answer(&["Why did the configuration change?", "to remove node 5", "commits the configuration"]);
    }
}

#[test]
fn a_round_after_a_resignation_says_that_the_successors_wait() {
    let mut sandbox = Sandbox::committed(Family::KRaft);
    sandbox.perform(Command::Resign { replica: LEADER });
    assert_eq!(sandbox.advice(), "");
    sandbox.click("Deliver all");
    assert_eq!(
        [sandbox.text(), sandbox.advice()],
        ["Node 1 resigned.", "The successors wait for their timers. Select Step or Play."]
    );
    sandbox.step_until("won the election");
    assert_eq!(sandbox.advice(), "");
}
