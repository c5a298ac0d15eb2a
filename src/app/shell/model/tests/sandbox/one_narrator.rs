//! Scenes in which one part of the page could contradict another, or leave a student with a wrong idea.

use super::*;
use crate::app::shell::model::source::interface::Side;
use crate::app::stage::narration::model::narrate;
use crate::cause::{FactorKind, Topic};
use crate::moves::{Cell, Subject, compare};
use crate::outcome::next_leaders;
use crate::report::outcomes::next_leader::NextLeaderText;
use crate::report::why::focus::inquire;
use crate::report::why::text::link_sentence;
use crate::sim::{Command, DeliveryKey};

impl Sandbox {
    /// The headline and the line below it.
    fn said(&self) -> String {
        let narration = narrate(self.visit.page.context()).unwrap();
        format!("{} {}", narration.headline.plain(&[]), narration.brief.plain(&[])).trim_end().to_owned()
    }

    pub(super) fn first_flight(&self, from: u8, to: u8) -> DeliveryKey {
        let keys = self.sim().flights().map(|(key, _)| key);
        keys.filter(|key| (key.from.0 + 1, key.to.0 + 1) == (from, to)).min_by_key(|key| key.number).unwrap()
    }

    pub(super) fn deliver_between(&mut self, links: &[(u8, u8)]) {
        links.iter().for_each(|&(from, to)| self.deliver_flight(self.first_flight(from, to)));
    }

    fn causes_of_election(&self) -> Vec<FactorKind> {
        let chain = inquire(self.session()).investigate(Topic::Leader).unwrap().finish().chain;
        chain.blame.unwrap().causes.iter().map(|factor| factor.kind).collect()
    }
}

#[test]
fn a_timeout_after_the_leaders_crash_has_not_ended_its_leadership() {
    for earlier_fault in [None, Some((ReplicaId(0), ReplicaId(3)))] {
        let mut sandbox = Sandbox::elected(Family::Classic);
        sandbox.click("Write, Deliver all");
        if let Some((from, to)) = earlier_fault {
            sandbox.perform(Command::SetCut { from, to, is_cut: true });
        }
        sandbox.click("Crash, 1, Force timeout, 2, Force timeout, 3");
        sandbox.deliver_between(&[(2, 4), (3, 5)]);
        sandbox.click("Deliver all, Force timeout, 2, Deliver all");
        let causes = sandbox.causes_of_election();
        assert!(causes.contains(&FactorKind::Crash) && !causes.contains(&FactorKind::ForcedTimeout), "{causes:?}");
    }
}

#[test]
fn a_committed_write_that_no_state_machine_has_is_called_safe() {
    let mut sandbox = Sandbox::linked(&Run::newcomer().resized(3));
    sandbox.click("Force timeout, 1, Deliver all, Write, Deliver all");
    sandbox.click("Crash, 1, Restart, 1, Cancel, Crash, 2, Restart, 2, Cancel, Crash, 3, Restart, 3, Cancel");
    sandbox.step_until_leader();
    sandbox.wait_ms(3_000);
    let leader = sandbox.sim().leader().unwrap().0;
    let expected =
        format!("x = 1 is safe, but node {leader} learns that only by committing a new entry in its own term.");
    assert!(sandbox.said().ends_with(&expected), "{}", sandbox.said());
    sandbox.click("Write, Deliver all");
    assert!(!sandbox.said().contains("is safe"), "{}", sandbox.said());
}

#[test]
fn a_repeated_vote_is_called_one_and_counts_once() {
    let mut sandbox = Sandbox::new(Family::Classic);
    sandbox.click("Force timeout, 1");
    let DeliveryKey { from, to, number, .. } = sandbox.first_flight(1, 2);
    sandbox.perform(Command::Duplicate { from, to, number, after_us: 1_000 });
    sandbox.deliver_between(&[(1, 2), (1, 2)]);
    assert!(sandbox.quotation().contains("I voted for it earlier in term 1"), "{}", sandbox.quotation());
    sandbox.deliver_between(&[(2, 1), (2, 1)]);
    assert!(sandbox.quotation().contains("I already have node 2’s vote, and it counts only once."));
    let expected = [
        "Node 2 voted for node 1",
        "Node 2 repeated its vote for node 1",
        "Node 1 got node 2’s vote",
        "Node 1 got node 2’s vote again, which counts once",
    ];
    assert!(sandbox.step_names().ends_with(&expected.map(str::to_owned)), "{:?}", sandbox.step_names());
}

#[test]
fn a_kraft_vote_from_an_earlier_epoch_is_said_to_change_nothing() {
    let mut sandbox = Sandbox::linked(&Run::newcomer().under(Family::KRaft).resized(3));
    sandbox.click("Force timeout, 1");
    let find_vote = |sim: &Sim| {
        let mut flights = sim.flights();
        let is_vote = |summary: crate::raft::MessageSummary<_>| {
            (summary.verdict, summary.epoch) == (crate::raft::Verdict::Granted, 1)
        };
        flights.find(|(_, flight)| is_vote(flight.message.summary())).map(|(key, _)| key)
    };
    while find_vote(sandbox.sim()).is_none() {
        sandbox.click("Step");
    }
    let vote @ DeliveryKey { from, to, number, is_copy, .. } = find_vote(sandbox.sim()).unwrap();
    sandbox.perform(Command::SetHeld { from, to, number, is_copy, is_held: true });
    sandbox.click("Deliver all, Crash, 1, Restart, 1, Cancel");
    sandbox.step_until_leader();
    sandbox.click("Deliver all");
    sandbox.deliver_flight(vote);
    let expected = format!("Node 1 has left epoch 1 behind, so node {from}’s response changes nothing.");
    assert!(sandbox.said().ends_with(&expected), "{}", sandbox.said());
}

#[test]
fn a_kraft_voter_with_a_new_disk_is_an_observer_and_cannot_win() {
    let scenario = Run::newcomer().under(Family::KRaft).resized(5).to_json();
    let mut scenario: serde_json::Value = serde_json::from_str(&scenario).unwrap();
    scenario["protocol"]["kraft"]["voters_from"] = "log".into();
    let mut sandbox = Sandbox::linked(&Run::from_json(&scenario.to_string()).unwrap());
    sandbox.click("Force timeout, 1, Deliver all, Write, Deliver all, Crash, 3");
    sandbox.perform(Command::Restart { replica: ReplicaId(2), is_wiped: true });
    sandbox.wait_ms(4_000);
    let statement = crate::report::narration::headline::headline(sandbox.session());
    assert_eq!(statement.reason.plain(&[]), "Node 3 has lost its disk, so it is now an observer without a vote.");
    sandbox.click("Crash, 1");
    let row = NextLeaderText::of(sandbox.session(), &next_leaders(sandbox.session())).rows[2].line();
    assert!(
        row.starts_with("Node 3 cannot win") && row.contains("It has lost its disk, so it is an observer"),
        "{row}"
    );
}

#[test]
fn a_comparison_calls_a_write_lost_if_only_a_stale_message_has_it() {
    let link = "1.AZWSPWtUURCGz5kzc-_u3atBRNdGRdBGEIyIHynCoiJ2VoqKiG0EWUwliJBitbA0nRbZgEr8AWowIKudktpGLQQ_UvgBgknKzHNSBzZ34W\
        VnznNm3pl7Y4oaPrfifFuWypEgIaZopVg3xKGfkQ3yW4cvEbth-OfB037c4Gj2_lTcRKVucjqK_4L44C6GqItFl4QIojEjAoIIogIiIMINge\
        MgJRDEEE1wCS7BJbgU6uhL9pQCI4aowimcck2B1W0G7x5UBJ-CT9HszpxiAEUMSVg0TJjkQqVLNoEdoY36v9pobPQ3MbgGHF3XEZyYhWDBa4\
        XS2-SBaWhI7s9OFE-a8qUSvwitU57Gpdbgm9JkIA0QRHIVAzHfRfDSbd-bOq3QBcdFHrzlVgrGLXBbZOeEJR5LwnxASGmhSSQ0IYxNck1yDC\
        mEsSJshlqCvzuxilyLXAVShV18IhNjP_6vvl84fvHL4tuHhzq3n52pb20_eeBIMXp3cHa58-7w3p_98S0r8ckjW3zZeD7Yse_vi_32z97MXB\
        i9frUzOfm6P7h0auHV3Inz53p3puve45XZg2NHL9-4Vm37fmxmz1Lv45Wdp9vju79O_P7052ZjOoZ7898kTv2a-6Brk8A85g";
    let sandbox = Sandbox::linked(&Run::from_link(link).unwrap().unwrap());
    assert!(sandbox.said().starts_with("x = 4 was lost."), "{}", sandbox.said());
    let rows = compare([sandbox.session(); 2]);
    let row = rows.iter().find(|row| row.subject == Subject::Write { key: 0, value: 4 }).unwrap();
    assert_eq!(row.cells, [Cell::Lost; 2]);
}

#[test]
fn a_winners_ballot_has_the_votes_that_arrive_after_the_win() {
    for family in Family::ALL {
        let mut sandbox = Sandbox::linked(&Run::newcomer().under(family).resized(3));
        sandbox.click("Force timeout, 1, Deliver all");
        let nodes = sandbox.visit.page.source().scene(Side::Main).unwrap().nodes;
        let supporters = nodes.iter().filter(|node| node.badges.voted_for == Some(ReplicaId(0))).count();
        assert_eq!((supporters, nodes[0].badges.ballot.unwrap().granted.len()), (2, 3), "{family:?}");
    }
}

#[test]
fn the_headline_follows_the_pre_votes_that_come_after_a_lost_one() {
    let mut sandbox = Sandbox::elected(Family::KRaft);
    sandbox.click("Partition, 1, 2, Split, Force timeout, 3, Deliver all");
    for _ in 0..12 {
        sandbox.click("Step");
        let others = crate::explain::Contenders::of(sandbox.sim()).campaigners.iter().any(|id| id.0 > 2);
        assert!(!others || !sandbox.said().starts_with("Node 3 cannot win"), "{}", sandbox.said());
    }
}

#[test]
fn an_outdated_log_is_the_reason_why_a_node_that_is_a_term_behind_loses_its_pre_vote() {
    let mut sandbox = Sandbox::with_raft_setting(&Run::newcomer().resized(3), &["rules", "pre_vote"], true.into());
    sandbox.click("Force timeout, 1, Deliver all, Crash, 3, Write, Deliver all, Crash, 1, Restart, 1, Cancel");
    sandbox.step_until_leader();
    sandbox.click("Deliver all, Restart, 3, Cancel, Force timeout, 3, Deliver all");
    assert_eq!(sandbox.said(), "Node 3 did not win its pre-vote. Too many voters have more up-to-date logs.");
    let inquiry = inquire(sandbox.session());
    let links = inquiry.investigate(Topic::Defeat).unwrap().chain.links;
    let chain: String = links.iter().map(|link| link_sentence(&inquiry, link).plain(&[])).collect();
    assert!(chain.contains("x = 1"), "{chain}");
}
