//! A node that ignores a message, or acts on a changed rule, says so.

use super::*;
use crate::sim::{Command, DeliveryKey};

impl Sandbox {
    /// Holds the first message with entries, or about them, that is on its way from one node to another.
    fn hold_entries(&mut self, from: u8, to: u8) -> DeliveryKey {
        let link = (ReplicaId(from - 1), ReplicaId(to - 1));
        let find = |sim: &Sim| {
            let mut flights = sim.flights();
            let found =
                flights.find(|(key, flight)| (key.from, key.to) == link && flight.message.summary().entries > 0);
            found.map(|(key, _)| key)
        };
        while find(self.sim()).is_none() {
            assert!(self.session().playhead_us() < 1_000_000, "no such message is sent");
            self.visit.send(Effect::Playback(PlaybackMsg::Step { is_event: true }));
            self.watch();
        }
        let key @ DeliveryKey { from, to, number, is_copy, .. } = find(self.sim()).unwrap();
        self.perform(Command::SetHeld { from, to, number, is_copy, is_held: true });
        key
    }
}

#[test]
fn records_from_an_earlier_epoch_are_ignored_with_a_reason() {
    let mut sandbox = Sandbox::elected(Family::KRaft);
    sandbox.click("Write");
    let response = sandbox.hold_entries(1, 2);
    sandbox.click("Crash, 1");
    sandbox.step_until_leader();
    sandbox.deliver_flight(response);
    let quotation = sandbox.quotation();
    assert!(quotation.contains("I’m ignoring node 1’s response. It’s from epoch 1, but"), "{quotation}");
}

#[test]
fn an_overtaken_acknowledgement_is_ignored_with_a_reason() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.click("Write");
    let acknowledgement = sandbox.hold_entries(2, 1);
    sandbox.click("Deliver all, Write, Deliver all");
    sandbox.wait_ms(1_200);
    sandbox.deliver_flight(acknowledgement);
    let quotation = sandbox.quotation();
    assert!(quotation.contains("I already know that its log matches mine up to index 2."), "{quotation}");
}

#[test]
fn an_acknowledgement_for_a_deposed_leader_is_ignored_with_a_reason() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.click("Write");
    let acknowledgement = sandbox.hold_entries(2, 1);
    sandbox.click("Deliver all, Force timeout, 3, Deliver all");
    sandbox.deliver_flight(acknowledgement);
    assert!(sandbox.quotation().contains("It’s from term 1, but I’m already in term 2."), "{}", sandbox.quotation());
}

#[test]
fn a_voter_that_has_lost_its_log_by_a_changed_rule_says_so() {
    let variants = serde_json::json!(["volatile_log"]);
    let mut sandbox = Sandbox::with_raft_setting(&Run::newcomer(), &["variants"], variants);
    sandbox.click("Force timeout, 1, Deliver all, Partition, 4, 5, Split, Write, Deliver all");
    sandbox.click("Crash, 1, Restart, 1, Cancel, Heal, Force timeout, 5");
    let (request, _) = sandbox.sim().flights().find(|(key, _)| key.to == ReplicaId(0)).unwrap();
    sandbox.deliver_flight(request);
    let quotation = sandbox.quotation();
    assert!(quotation.contains("I lost my log") && quotation.contains("Under the standard rules"), "{quotation}");
}
