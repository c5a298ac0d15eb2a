//! The headline is one result, and the sentence below it gives a reason that the run establishes. Hints stand apart.

use super::*;
use crate::app::stage::narration::model::hint::Hint;
use crate::app::stage::run::model::view_state::ViewMsg;
use crate::cause::Topic;
use crate::raft::{MemberChange, ReplicaSet, StateMachineRequest, Verdict};
use crate::report::why::focus::inquire;
use crate::seeds::seeds;
use crate::sim::{Command, FlightName};

const LEADER: ReplicaId = ReplicaId(0);

impl Sandbox {
    /// The first message between two nodes, which count from 1.
    fn message(&self, from: u8, to: u8) -> FlightName {
        let mut keys = self.sim().flights().map(|(key, _)| key);
        let key = keys.find(|key| (key.from.0 + 1, key.to.0 + 1) == (from, to)).expect("a message");
        (key.from, key.to, key.number, key.is_copy)
    }

    fn deliver(&mut self, from: u8, to: u8) {
        self.perform(Command::RunNow { event: self.message(from, to).into() });
    }

    fn narration_hint(&self) -> Option<Hint> {
        self.visit.page.hint()
    }

    fn duplicate(&mut self, from: u8, to: u8) {
        let (from, to, number, _) = self.message(from, to);
        self.perform(Command::Duplicate { from, to, number, after_us: 1 });
    }

    fn drop_messages(&mut self, is_dropped: impl Fn(Verdict) -> bool) {
        let flights = self.sim().flights().filter(|(_, flight)| is_dropped(flight.message.summary().verdict));
        for key in flights.map(|(key, _)| key).collect::<Vec<_>>() {
            self.perform(Command::Drop { from: key.from, to: key.to, number: key.number, is_copy: key.is_copy });
        }
    }
}

const fn read_at(node: u8) -> Command {
    Command::Ask { replica: ReplicaId(node - 1), request: StateMachineRequest::Read { key: 0 } }
}

fn change_members(how: MemberChange, node: u8) -> Command {
    Command::ChangeMembers { replica: LEADER, change: how, nodes: ReplicaSet::only(ReplicaId(node - 1)) }
}

#[test]
fn a_move_is_answered_with_its_result_and_at_most_one_reason() {
    let mut differences = Vec::new();
    for (family, clicks, text) in [
        (Family::Classic, "Crash, 5", "Node 1 is the leader in term 1. It still has a majority without node 5."),
        (
            Family::Classic,
            "Partition, 4, 5, Split",
            "Node 1 is the leader in term 1. It still has a majority without nodes 4 and 5.",
        ),
        (Family::Classic, "Partition, 1, Split", "Node 1 still leads, but cannot reach a majority."),
        (Family::Classic, "Crash, 1, Restart, 1", "There is no leader."),
        (
            Family::Classic,
            "Force timeout, 2, Deliver all",
            "Node 2 is the new leader. Its later term has deposed node 1.",
        ),
        (
            Family::Classic,
            "Partition, 1, Split, Write, Crash, 1, Force timeout, 2, Deliver all, Write, Deliver all",
            "x = 2 is committed. A majority has it, although node 1 is down.",
        ),
        (Family::KRaft, "Write, Deliver all", "x = 1 is committed. A majority has it."),
    ] {
        let mut sandbox = Sandbox::elected(family);
        sandbox.click(clicks);
        if sandbox.text() != text {
            differences.push((clicks, sandbox.text()));
        }
    }
    assert_eq!(differences, []);
}

#[test]
fn a_failover_ends_without_the_rule_on_earlier_terms() {
    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox.click("Crash, 1, Force timeout, 2, Deliver all");
    assert_eq!(sandbox.text(), "Node 2 is the new leader. A majority voted for it in term 2.");
    assert!(sandbox.visit.page.context().callout.is_none());
}

#[test]
fn a_defeat_is_announced_once_the_votes_show_it() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.click("Crash, 5, Write, Deliver all, Restart, 5, Force timeout, 5");
    assert_eq!(sandbox.text(), "Node 5 is a candidate with 1 vote. It needs 3 in all.");
    sandbox.click("Deliver all");
    assert_eq!(sandbox.text(), "Node 5 cannot win term 2. Too many voters have more up-to-date logs.");

    let mut sandbox = Sandbox::new(Family::Classic);
    sandbox.click("Force timeout, 2, Drop all");
    assert_eq!(sandbox.headline(), "Node 2 cannot win term 1.");
}

#[test]
fn a_repeated_vote_counts_once() {
    let mut sandbox = Sandbox::new(Family::Classic);
    sandbox.click("Force timeout, 1");
    sandbox.deliver(1, 2);
    sandbox.duplicate(2, 1);
    sandbox.deliver(2, 1);
    sandbox.deliver(2, 1);
    assert_eq!(sandbox.headline(), "Node 1 is a candidate with 2 votes.");
}

#[test]
fn a_leader_cannot_commit_without_the_acknowledgements() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.click("Write");
    (2..=5).for_each(|follower| sandbox.deliver(1, follower));
    sandbox.drop_messages(|verdict| verdict != Verdict::Request);
    assert_eq!(sandbox.text(), "x = 1 has reached a majority. The leader has not heard that yet.");
}

#[test]
fn a_refused_move_is_a_result_with_its_reason() {
    let remove = |node| change_members(MemberChange::Remove, node);
    let write = |node| Command::Append { replica: ReplicaId(node), key: 0, value: 7, count: 1 };
    let transfer = Command::Transfer { replica: LEADER, to: Some(ReplicaId(1)) };
    for (commands, text) in [
        (vec![remove(5), remove(4)], "Node 1 refused the membership change. The previous change is not committed yet."),
        (vec![write(1)], "Node 2 refused the write. It is not the leader."),
        (vec![transfer, write(0)], "Node 1 refused the request. It is transferring its leadership to node 2."),
    ] {
        let mut sandbox = Sandbox::committed(Family::Classic);
        commands.into_iter().for_each(|command| sandbox.perform(command));
        assert_eq!(sandbox.text(), text);
    }

    let mut sandbox = Sandbox::without_no_ops();
    sandbox.click("Force timeout, 1, Deliver all");
    sandbox.perform(remove(5));
    assert_eq!(sandbox.line(), "It has not committed anything in its own term yet.");
}

#[test]
fn a_reason_claims_nothing_of_a_node_that_is_down_cut_off_or_absent() {
    let mut sandbox = Sandbox::elected(Family::KRaft);
    sandbox.click("Write");
    sandbox.step_until("reached a majority");
    sandbox.click("Partition, 1, Split");
    assert!(!sandbox.text().contains("acknowledge"), "{}", sandbox.text());

    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox.click("Crash, 2, Restart, 2");
    sandbox.perform(read_at(2));
    assert_eq!(sandbox.text(), "Node 2 refused the read. It does not know who the leader is.");

    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox.click("Crash, 3");
    sandbox.perform(change_members(MemberChange::Learn, 3));
    assert_eq!(sandbox.headline(), "Node 3 is becoming a learner.");

    let mut sole_voter = Run::of(Family::KRaft);
    sole_voter.replicas = 1;
    let mut sandbox = Sandbox::linked(&sole_voter);
    sandbox.click("Force timeout, 1, Write");
    assert_eq!(sandbox.text(), "x = 1 is committed. Node 1 is the only voter.");
}

#[test]
fn why_credits_a_lease_only_with_a_read_that_used_it() {
    for (has_lease_ended, mentions_lease) in [(false, true), (true, false)] {
        let settings = r#"{"format": 1, "replicas": 5, "protocol": {"classic": {"reads": "lease", "rules": {"check_quorum": true}}}}"#;
        let run = Run::from_json(settings).unwrap();
        let mut sandbox = Sandbox::linked(&run);
        sandbox.click("Force timeout, 1, Deliver all, Write, Deliver all, Step, Step, Deliver all");
        if has_lease_ended {
            sandbox.perform(Command::Transfer { replica: LEADER, to: Some(ReplicaId(1)) });
            sandbox.click("Drop all");
        }
        sandbox.perform(read_at(1));
        sandbox.click("Deliver all");
        assert_eq!(sandbox.headline(), "Node 1 answered the read with x = 1.");
        assert_eq!(sandbox.line().contains("lease"), mentions_lease, "{}", sandbox.line());
        let chain = crate::internal::report::causes(sandbox.session(), Some(Topic::Read)).unwrap().to_string();
        assert_eq!(chain.contains("without asking a majority"), mentions_lease, "{chain}");
    }
}

#[test]
fn a_hint_on_a_control_goes_once_it_has_been_followed() {
    let mut sandbox = Sandbox::new(Family::Classic);
    sandbox.click("Force timeout, 1");
    assert!(matches!(sandbox.narration_hint(), Some(Hint::Usage(_))));
    sandbox.visit.send(Effect::Perform(vec![Command::RunNow { event: sandbox.message(1, 2).into() }]));
    sandbox.click("Deliver all, Write");
    assert_eq!(sandbox.narration_hint(), None);

    sandbox.click("Deliver all, Crash, 1");
    assert!(matches!(sandbox.narration_hint(), Some(Hint::Usage(_))));
    sandbox.step_until("won the election");
    sandbox.click("Deliver all, Restart, 1");
    assert_eq!(sandbox.narration_hint(), None);
}

#[test]
fn advice_for_a_stuck_run_stays_in_both_views_and_out_of_the_headline() {
    let mut sandbox = Sandbox::committed(Family::Classic);
    for _ in 0..2 {
        sandbox.click("Crash, 2, Crash, 3, Crash, 4");
        assert_eq!(sandbox.headline(), "Only 2 of the 5 nodes are running.");
        assert_eq!(sandbox.advice(), "Restart one of nodes 2, 3 and 4.");
        sandbox.click("Restart, 2, Restart, 3, Restart, 4");
        assert_eq!(sandbox.advice(), "");
        sandbox.visit.send(Effect::View(ViewMsg::ToggleProtocolView));
    }
}

#[test]
fn a_moment_has_one_headline_one_sentence_and_one_subject() {
    let sentence_count = |text: &str| text.matches(". ").count() + usize::from(!text.is_empty());
    for seed in seeds(60) {
        let random = &mut Random::new(seed);
        let mut sandbox = Sandbox::elected(random.pick(&Family::ALL));
        for _ in 0..25 {
            sandbox.click_at_random(random);
            let (headline, line) = (sandbox.headline(), sandbox.line());
            // At the moment of a win, the winner's name may come first.
            let reason = line
                .split_once(" is the new leader. ")
                .or(line.split_once(" is the leader. "))
                .map_or(&*line, |(_, reason)| reason);
            assert!(sentence_count(&headline) == 1 && sentence_count(reason) <= 1, "seed {seed}: {headline} {line}");
            assert_ne!(headline, line, "seed {seed}");
            let expected_topic = [
                (" is committed", Topic::Commit),
                (" lost", Topic::Loss),
                (" the new leader", Topic::Leader),
                ("cannot win", Topic::Defeat),
                (" stepped down", Topic::StepDown),
                (" has reached ", Topic::Uncommitted),
                (" cannot commit", Topic::Stall),
            ]
            .into_iter()
            .find(|(words, _)| headline.contains(words));
            if let Some((_, topic)) = expected_topic {
                assert_eq!(inquire(sandbox.session()).topics()[0], topic, "seed {seed}: {headline}");
            }
        }
    }
}

#[test]
fn one_escape_closes_why_whatever_else_is_open() {
    use crate::app::panels::why::model::WhyMsg;
    use crate::app::shell::model::shortcuts::{Key, Shortcut, key_message};
    use crate::app::stage::run::model::view_state::{Overlay, ViewMsg};
    let refused_press = Effect::Toolbar(ToolbarMsg::DeliverAll);
    for effect in [refused_press, Effect::View(ViewMsg::Select(Some(Selected::Node(ReplicaId(1)))))] {
        let mut sandbox = Sandbox::elected(Family::Classic);
        sandbox.visit.send(PageMsg::Why(WhyMsg::Open));
        sandbox.visit.send(effect);
        assert_eq!(sandbox.visit.page.view_state.overlay(), Overlay::Why);
        let escape = key_message(&sandbox.visit.page, Key::Shortcut(Shortcut::Escape)).unwrap();
        sandbox.visit.send(escape);
        assert_eq!(sandbox.visit.page.view_state.overlay(), Overlay::None);
    }
}
