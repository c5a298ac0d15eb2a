//! A blocked request is never told as progress, and the headline, the hint and *Why?* name the same obstacles.

use super::*;
use crate::raft::{MemberChange, Rpc, StateMachineRequest};
use crate::sim::{Command, DeliveryKey};

impl Sandbox {
    pub(super) fn flight_of(&self, rpc: Rpc) -> DeliveryKey {
        self.sim().flights().find(|(_, flight)| flight.message.summary().kind.rpc() == Some(rpc)).unwrap().0
    }

    pub(super) fn deliver_flight(&mut self, key: DeliveryKey) {
        self.perform(Command::RunNow { event: (key.from, key.to, key.number, key.is_copy).into() });
    }

    pub(super) fn read_at(&mut self, node: u8) {
        self.perform(Command::Ask { replica: ReplicaId(node - 1), request: StateMachineRequest::Read { key: 0 } });
    }

    pub(super) fn deliver_wave(&mut self) {
        crate::moves::round::wave(self.sim()).into_iter().for_each(|delivery| self.perform(delivery));
    }

    pub(super) fn play_until(&mut self, headline: &str) {
        for _ in 0..200 {
            if self.headline().contains(headline) {
                return;
            }
            self.click("Step");
        }
        panic!("no headline has said {headline:?}: {}", self.text());
    }

    /// The headline and its reason, even if a callout or the time has taken the reason's place.
    fn statement(&self) -> String {
        crate::report::narration::summary::headline_with_reason(self.session()).plain(&[])
    }

    pub(super) fn quotation(&self) -> String {
        self.visit.page.callout.as_ref().expect("a callout").quotation()
    }
}

#[test]
fn a_removal_behind_a_partition_is_not_called_done() {
    for family in Family::ALL {
        let mut sandbox = Sandbox::committed(family);
        sandbox.click("Partition, 1, 2, Split");
        sandbox.change_members(MemberChange::Remove, &[5]);
        sandbox.click("Deliver all");
        assert_eq!(sandbox.statement(), "The membership change is not committed yet. Node 1 cannot reach a majority.");
        assert_eq!(sandbox.advice(), "Heal the partition.");
        sandbox.assert_answer(&["partitioned"]);
    }
}

#[test]
fn a_removal_is_under_way_until_it_is_committed() {
    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox.change_members(MemberChange::Remove, &[5]);
    assert_eq!(sandbox.headline(), "Node 5 is being removed from the voters.");
    sandbox.click("Deliver all");
    assert_eq!(sandbox.headline(), "Node 5 is no longer a voter.");
}

#[test]
fn a_read_whose_index_is_dropped_waits_for_good() {
    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox.read_at(3);
    while !sandbox.headline().contains("has confirmed") {
        let (key, _) = sandbox.sim().flights().next().unwrap();
        sandbox.deliver_flight(key);
    }
    let DeliveryKey { from, to, number, is_copy, .. } = sandbox.flight_of(Rpc::ReadIndex);
    sandbox.perform(Command::Drop { from, to, number, is_copy });
    for _ in 0..2 {
        assert_eq!(
            sandbox.statement(),
            "The read waits. The ReadIndex message was lost, and nobody will send it again."
        );
        assert_eq!(sandbox.advice(), "This read will not be answered, so make another.");
        sandbox.assert_answer(&["1 ReadIndex response from node 1 to node 3 is dropped."]);
        let end_us = sandbox.session().playhead_us() + 9_000_000;
        while sandbox.session().playhead_us() < end_us {
            sandbox.visit.page.runs.session_mut().unwrap().step();
        }
    }
}

#[test]
fn a_read_at_an_isolated_follower_names_the_partition_also_once_it_is_refused() {
    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox.click("Partition, 3, Split");
    sandbox.read_at(3);
    assert_eq!(
        sandbox.statement(),
        "The read waits. Node 3 has asked the leader how much is committed, but cannot reach it."
    );
    sandbox.assert_answer(&["partitioned"]);
    sandbox.play_until("refused the read");
    sandbox.assert_answer(&["Why did node 3 give up the read?", "partitioned"]);
}

#[test]
fn a_read_at_a_paused_leader_names_the_pause() {
    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox.click("Read");
    sandbox.perform(Command::Pause { replica: ReplicaId(0) });
    sandbox.deliver_wave();
    assert_eq!([sandbox.statement(), sandbox.advice()], ["The read waits. Node 1 is paused.", "Resume node 1."]);
    sandbox.assert_answer(&["paused"]);
}

#[test]
fn a_read_that_lacks_an_entry_and_a_majority_names_both() {
    let mut sandbox = Sandbox::without_no_ops();
    sandbox.click("Force timeout, 2, Deliver all, Partition, 2, Split, Read");
    assert_eq!(
        sandbox.statement(),
        "The read waits. Node 2 must first commit an entry from its own term, but cannot reach a majority."
    );
    sandbox.assert_answer(&["partitioned", "from its own term"]);
}

#[test]
fn a_transfer_that_is_given_up_keeps_its_cause() {
    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox.click("Crash, 3");
    sandbox.perform(Command::Transfer { replica: ReplicaId(0), to: Some(ReplicaId(2)) });
    sandbox.play_until("gave up");
    sandbox.assert_answer(&["Why did node 1 give up the leadership transfer?", "Node 3 crashes"]);
}

#[test]
fn a_kraft_leader_gives_up_adding_a_crashed_observer() {
    let mut sandbox = Sandbox::committed(Family::KRaft);
    sandbox.change_members(MemberChange::Remove, &[5]);
    sandbox.click("Deliver all, Crash, 5");
    sandbox.change_members(MemberChange::Add, &[5]);
    assert_eq!(sandbox.statement(), "Node 5 is waiting to become a voter. Node 1 cannot reach node 5.");
    sandbox.play_until("gave up the membership change");
    sandbox.assert_answer(&["Why did node 1 give up the membership change?", "Node 5 crashes"]);
}

#[test]
fn a_doomed_write_outlasts_a_lost_pre_vote() {
    let mut sandbox = Sandbox::committed(Family::KRaft);
    sandbox.click("Partition, 1, Split, Write");
    sandbox.play_until("will be lost");
    sandbox.click("Heal");
    while !sandbox.headline().contains("was lost") {
        assert!(!sandbox.headline().contains("pre-vote"), "{}", sandbox.statement());
        assert!(sandbox.session().playhead_us() < 30_000_000, "{}", sandbox.statement());
        sandbox.click("Step");
    }
}

#[test]
fn a_forced_timeout_is_not_hidden_by_an_open_write() {
    let mut sandbox = Sandbox::committed(Family::KRaft);
    sandbox.click("Write, Force timeout, 3");
    assert!(sandbox.headline().starts_with("Node 3 has "), "{}", sandbox.statement());
}

#[test]
fn a_step_down_is_not_hidden_by_an_older_defeat() {
    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox.click("Partition, 4, Split, Force timeout, 4, Heal");
    assert_eq!(sandbox.headline(), "Node 4 cannot win term 2.");
    while sandbox.session().leader().is_some() {
        sandbox.click("Step");
    }
    assert_eq!(sandbox.statement(), "Node 1 stepped down. It learned of term 2 from node 4.");
}

#[test]
fn a_verdict_names_the_effect_that_was_tested() {
    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox.click("Crash, 1, Force timeout, 3, Deliver all");
    sandbox.assert_answer(&["Why was node 3 elected?", "the crash of node 1 would suffice to end node 1’s leadership"]);
}

#[test]
fn a_dropped_message_is_one_item_with_its_own_name() {
    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox.use_card(Selected::Node(ReplicaId(2)), "Transfer leadership");
    sandbox.click("Drop all");
    let answer = sandbox.answer();
    assert!(answer.contains("1 TimeoutNow request from node 1 to node 3 is dropped."), "{answer}");
    assert!(answer.matches("dropped").count() == 1 && !answer.contains("loses"), "{answer}");
}

#[test]
fn a_retry_in_kraft_explains_both_commits() {
    let mut sandbox = Sandbox::elected(Family::KRaft);
    sandbox.use_card(Selected::Client(0), "Write with retries");
    sandbox.step_until("committed x = 1");
    while sandbox.sim().flights().all(|(key, _)| key.to.0 < sandbox.sim().replicas()) {
        sandbox.visit.send(Effect::Playback(PlaybackMsg::Step { is_event: true }));
        sandbox.watch();
    }
    let (key, _) = sandbox.sim().flights().find(|(key, _)| key.to.0 >= sandbox.sim().replicas()).unwrap();
    sandbox.perform(Command::Delay {
        from: key.from,
        to: key.to,
        number: key.number,
        is_copy: false,
        by_us: 9_000_000,
    });
    sandbox.play_until("applied twice");
    sandbox.assert_answer(&["Why was x = 1 committed twice?", "client session"]);
}

#[test]
fn a_vote_from_an_earlier_term_gets_a_callout() {
    let mut sandbox = Sandbox::new(Family::Classic);
    sandbox.click("Force timeout, 1");
    sandbox.deliver_wave();
    let vote = sandbox.flight_of(Rpc::RequestVote);
    sandbox.click("Force timeout, 1");
    sandbox.deliver_flight(vote);
    assert!(sandbox.quotation().contains("It’s about the election for term 1, but I’m already in term 2."));
}

#[test]
fn overtaken_entries_get_a_callout() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.click("Write");
    let old = sandbox.flight_of(Rpc::AppendEntries);
    let DeliveryKey { from, to, number, is_copy, .. } = old;
    sandbox.perform(Command::SetHeld { from, to, number, is_copy, is_held: true });
    sandbox.click("Write");
    while sandbox.values(to.0 + 1).len() < 2 {
        sandbox.click("Step");
    }
    sandbox.deliver_flight(old);
    assert!(sandbox.quotation().contains("My log stays as it is."), "{}", sandbox.quotation());
}
