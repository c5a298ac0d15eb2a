//! *Try without this rule* on cards and in *Why?*, with the textbook's scene for each rule.

use super::*;
use crate::app::common::view::options::RunOption;
use crate::app::panels::inspector::model::card::Inspection;
use crate::app::panels::why::model::WhyMsg;
use crate::app::stage::narration::model::differences::differences;
use crate::app::stage::run::model::view_state::ViewMsg;
use crate::cause::Topic;
use crate::decision::Refusal;
use crate::raft::Rule;
use crate::report::why::remarks::general_reason;
use crate::report::why::text::rule_change_argument;
use crate::sim::{Command, Property};

impl Sandbox {
    fn offer_on_card(&self) -> Option<Effect> {
        let card = Inspection::of(self.visit.page.context(), None)?;
        card.actions.into_iter().find(|offer| offer.text == "Try without this rule").map(|offer| offer.effect)
    }

    /// Delivers a message from its card, which then stays open.
    fn deliver_from_card(&mut self, from: u8, to: u8) {
        let key = self.first_flight(from, to);
        let event = (key.from, key.to, key.number, key.is_copy).into();
        self.visit.send(Effect::Inspect(event));
        self.visit.send(Effect::perform([Command::RunNow { event }]));
    }

    #[track_caller]
    fn take_offer(&mut self, rule: Rule) {
        let offer = self.offer_on_card().expect("an offer");
        assert!(matches!(offer, Effect::TryWithoutRule(refusal) if refusal.rule == rule), "{offer:?}");
        self.visit.send(offer);
        assert_eq!(self.session().base().protocol.switched_off(), [rule]);
    }

    fn difference(&self) -> String {
        differences(self.visit.page.context()).sentence.unwrap_or_default()
    }

    /// Also checks that *Why?* leads to the disabled rule.
    #[track_caller]
    fn assert_violation(&mut self, property: Property) {
        assert_eq!(self.sim().violations().first().map(|violation| violation.property), Some(property));
        assert!(!self.difference().contains("No safety property"));
        let rule = self.session().base().protocol.switched_off()[0];
        self.visit.send(PageMsg::Why(WhyMsg::Open));
        let explanation = self.visit.page.explanation().unwrap();
        let reason = general_reason(&explanation.inquiry, &explanation.investigation.chain);
        assert_eq!(reason, Some(rule_change_argument(rule.into())));
    }
}

fn three_nodes(family: Family) -> Sandbox {
    let mut sandbox = Sandbox::new(family);
    let mut run = Run::newcomer().under(family).resized(3);
    if RunOption::PreVote.is_on(&run.protocol) {
        run = RunOption::PreVote.toggled_in(&run);
    }
    sandbox.visit.send(Effect::Begin(Box::new(run)));
    sandbox
}

#[test]
fn a_voter_that_votes_twice_elects_two_leaders_in_one_term() {
    for family in Family::ALL {
        let mut sandbox = three_nodes(family);
        sandbox.click("Force timeout, 1, Force timeout, 3");
        sandbox.deliver_from_card(1, 2);
        assert!(sandbox.offer_on_card().is_none());
        sandbox.deliver_from_card(3, 2);
        let original = sandbox.session().run();
        sandbox.take_offer(Rule::OneVote);
        let difference = sandbox.difference();
        assert!(difference.contains("node 2 said no here. No safety property is violated yet"), "{difference}");
        sandbox.deliver_between(&[(2, 1), (2, 3)]);
        sandbox.assert_violation(Property::ElectionSafety);
        sandbox.visit.send(Effect::ReturnToOriginal);
        assert_eq!(sandbox.session().run(), original);
    }
}

#[test]
fn a_restarted_voter_that_has_forgotten_its_vote_elects_two_leaders() {
    let mut sandbox = three_nodes(Family::Classic);
    sandbox.click("Force timeout, 1, Force timeout, 3");
    sandbox.deliver_between(&[(1, 2)]);
    sandbox.click("Crash, 2, Restart");
    sandbox.deliver_from_card(3, 2);
    sandbox.take_offer(Rule::VoteOnDisk);
    sandbox.deliver_between(&[(2, 1), (2, 3)]);
    sandbox.assert_violation(Property::ElectionSafety);
}

fn outdated_candidate() -> Sandbox {
    let mut sandbox = three_nodes(Family::Classic);
    sandbox.click("Force timeout, 1, Deliver all, Crash, 3, Write, Deliver all, Restart, Crash, 1, Force timeout, 3");
    sandbox
}

#[test]
fn an_outdated_log_wins_without_the_comparison_of_logs() {
    let mut sandbox = outdated_candidate();
    sandbox.deliver_from_card(3, 2);
    sandbox.take_offer(Rule::CompareLogs);
    sandbox.click("Deliver all");
    sandbox.assert_violation(Property::LeaderCompleteness);
}

#[test]
fn why_offers_the_rule_of_a_rejection_and_the_run_opens_where_that_rule_first_acts() {
    let mut sandbox = outdated_candidate();
    sandbox.deliver_between(&[(3, 2)]);
    let first_refusal = sandbox.session().position();
    sandbox.click("Deliver all, Force timeout, 3, Deliver all");
    sandbox.visit.send(PageMsg::Why(WhyMsg::Open));
    let refusal = sandbox.visit.page.explanation().unwrap().refusal.unwrap();
    assert!(refusal.rule == Rule::CompareLogs && refusal.position > first_refusal);
    sandbox.visit.send(Effect::TryWithoutRule(refusal));
    assert_eq!((sandbox.session().position(), sandbox.session().has_future()), (first_refusal, false));
    assert!(sandbox.difference().starts_with("The rule first acts at this earlier step."));
}

#[test]
fn a_stale_leader_overwrites_a_committed_entry_if_it_is_not_rejected() {
    let mut sandbox = three_nodes(Family::Classic);
    sandbox.click("Force timeout, 1, Deliver all, Partition, 1, Split, Force timeout, 3, Deliver all");
    sandbox.click("Write, 3, Deliver all, Heal, Write, 1");
    sandbox.deliver_from_card(1, 2);
    sandbox.take_offer(Rule::RefuseOldTerm);
    sandbox.click("Crash, 3, Deliver all, Force timeout, 2, Deliver all");
    sandbox.assert_violation(Property::LeaderCompleteness);
}

#[test]
fn logs_stop_matching_without_the_consistency_check() {
    let mut sandbox = three_nodes(Family::Classic);
    sandbox.click("Force timeout, 1, Deliver all, Partition, 1, Split, Write, Force timeout, 2, Deliver all");
    sandbox.click("Write, 2, Deliver all, Force timeout, 3, Deliver all, Heal, Write, 3");
    sandbox.deliver_from_card(3, 1);
    sandbox.take_offer(Rule::CheckPrev);
    sandbox.click("Deliver all, Write, Deliver all");
    sandbox.assert_violation(Property::LogMatching);
}

#[test]
fn figure_8_loses_a_committed_entry_if_replicas_of_an_earlier_term_are_counted() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.click(&format!("Write, Partition, 1, 2, Split, Deliver all, {}", FIGURE_8[1..3].join(", ")));
    sandbox.visit.send(PageMsg::Why(WhyMsg::Open));
    let explanation = sandbox.visit.page.explanation().unwrap();
    assert_eq!(explanation.investigation.chain.topic, Topic::Uncommitted);
    assert!(matches!(explanation.refusal, Some(Refusal { rule: Rule::CountOwnTerm, .. })));
    sandbox.visit.send(Effect::View(ViewMsg::Select(Some(Selected::Entry(0)))));
    sandbox.take_offer(Rule::CountOwnTerm);
    assert!(sandbox.difference().contains("node 1 did not commit here"), "{}", sandbox.difference());
    sandbox.click(&format!("Drop all, Cancel, {}", FIGURE_8[3]));
    sandbox.assert_violation(Property::LeaderCompleteness);
}

#[test]
fn the_loss_of_an_uncommitted_write_is_not_blamed_on_a_disabled_rule() {
    let mut run = Run::newcomer().resized(3);
    run.protocol.switch(Rule::EntriesOnDisk, /* is_on */ false);
    let mut sandbox = Sandbox::linked(&run);
    sandbox.click("Force timeout, 1, Deliver all, Partition, 1, Split, Write, Force timeout, 2, Deliver all");
    sandbox.click("Write, 2, Deliver all, Heal");
    sandbox.wait_ms(1_500);
    sandbox.visit.send(PageMsg::Why(WhyMsg::Open));
    sandbox.visit.send(PageMsg::Why(WhyMsg::Ask(Topic::Loss)));
    let explanation = sandbox.visit.page.explanation().unwrap();
    let reason = general_reason(&explanation.inquiry, &explanation.investigation.chain).unwrap();
    assert!(reason.ends_with("Standard Raft can lose such an uncommitted write too."), "{reason}");
}

#[test]
fn the_branch_that_a_replay_leaves_stays_at_the_moment_of_the_question() {
    let mut sandbox = three_nodes(Family::Classic);
    sandbox.click("Force timeout, 1, Deliver all, Partition, 1, Split, Write, Force timeout, 2, Deliver all");
    sandbox.click("Write, 2, Deliver all, Heal");
    sandbox.wait_ms(1_500);
    let (branch, position) = (sandbox.session().branch(), sandbox.session().position());
    sandbox.visit.send(PageMsg::Why(WhyMsg::Open));
    while sandbox.visit.page.panels.why.is_testing_causes() {
        sandbox.visit.send(PageMsg::Why(WhyMsg::Continue));
    }
    sandbox.visit.send(PageMsg::Why(WhyMsg::Replay(0)));
    assert_ne!(sandbox.session().branch(), branch);
    sandbox.visit.send(Effect::Branches(BranchMsg::Switch(branch)));
    assert_eq!(sandbox.session().position(), position);
}

#[test]
fn a_message_blocks_its_own_direction_with_one_press() {
    let mut sandbox = three_nodes(Family::Classic);
    sandbox.click("Force timeout, 1");
    let key = sandbox.first_flight(1, 2);
    sandbox.use_card(Selected::Message((key.from, key.to, key.number, key.is_copy)), "Block one way");
    assert!(sandbox.sim().is_cut(key.from, key.to) && !sandbox.sim().is_cut(key.to, key.from));
    assert_eq!(sandbox.step_names().pop().unwrap(), "The link from node 1 to node 2 was blocked");
}
