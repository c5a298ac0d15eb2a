//! Tries every action of the toolbar and the cards while messages are in flight. `--nocapture` prints each result.

use super::*;
use crate::app::panels::inspector::model::card::Inspection;
use crate::app::panels::inspector::model::details::ButtonAction;
use crate::app::stage::run::model::toolbar::NodeTool;
use crate::app::stage::run::model::view_state::Overlay;
use crate::sim::Command;

fn messages(sim: &Sim) -> Vec<Selected> {
    sim.flights().map(|(key, _)| Selected::Message((key.from, key.to, key.number, key.is_copy))).collect()
}

/// A write is on its way from node 1, with one copy held. Node 3 is paused, node 4 is down, and node 5 is isolated.
fn troubled(family: Family) -> Sandbox {
    let mut sandbox = Sandbox::elected(family);
    sandbox.click("Write, Deliver all, Write, Crash, 4, Partition, 5, Split");
    sandbox.visit.send(Effect::perform([Command::Pause { replica: ReplicaId(2) }]));
    sandbox.use_card(messages(sandbox.sim())[0], "Hold");
    sandbox
}

fn healthy(family: Family) -> Sandbox {
    let mut sandbox = Sandbox::elected(family);
    sandbox.click("Write, Deliver all, Write");
    sandbox
}

fn card_actions(sandbox: &mut Sandbox, subject: Selected) -> Vec<(String, Effect)> {
    sandbox.visit.send(Effect::Show(Overlay::Details(subject)));
    let card = Inspection::of(sandbox.visit.page.context(), None).unwrap_or_default();
    sandbox.visit.send(Effect::Show(Overlay::None));
    let details = card.details.unwrap_or_default();
    let offers = card.primary_offer.into_iter().chain(card.actions).map(|offer| (offer.text, offer.effect));
    let buttons = details.actions.into_iter().filter_map(|button| match button.action {
        ButtonAction::Perform(commands) => Some((button.text, Effect::perform(commands))),
        _ => None,
    });
    let fields = details.numbers.into_iter().map(|purpose| {
        let (initial_value, _) = purpose.first();
        (format!("{purpose:?}"), Effect::perform([purpose.command(initial_value)]))
    });
    offers.chain(buttons).chain(fields).filter(|(_, effect)| !matches!(effect, Effect::ShowDisk(_))).collect()
}

fn line_below_headline(sandbox: &Sandbox) -> String {
    let narration = sandbox.visit.page.source().narration().unwrap();
    if narration.brief.is_empty() { narration.full } else { narration.brief }.plain(&[])
}

/// What is wrong with the result of an action, if anything. The action is then undone.
fn fault_of(sandbox: &mut Sandbox, label: &str, act: impl FnOnce(&mut Sandbox)) -> Option<String> {
    let before = sandbox.session().digests();
    act(sandbox);
    if sandbox.session().digests() == before {
        return Some(format!("{label} does nothing: {:?}", sandbox.visit.page.notice));
    }
    println!(
        "{label} | {} | {} | {} in flight",
        sandbox.step_names().pop().unwrap(),
        line_below_headline(sandbox),
        sandbox.sim().flights().count()
    );
    let crossing_count = sandbox.crossing_count();
    sandbox.click("Undo");
    assert_eq!(sandbox.session().digests(), before, "{label} is one step");
    (crossing_count > 0).then(|| format!("{label} lets a message through a wall"))
}

#[test]
fn every_action_on_a_card_acts_respects_the_walls_and_is_one_step() {
    let mut faults = Vec::new();
    for mut sandbox in Family::ALL.into_iter().flat_map(|family| [healthy(family), troubled(family)]) {
        let others = [Selected::Client(0), Selected::Partition, Selected::Link(ReplicaId(0), ReplicaId(1))];
        for subject in sandbox.sim().ids().map(Selected::Node).chain(messages(sandbox.sim())).chain(others) {
            for (label, effect) in card_actions(&mut sandbox, subject) {
                faults.extend(fault_of(&mut sandbox, &label, |sandbox| _ = sandbox.visit.send(effect)));
            }
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn every_action_of_the_toolbar_acts_respects_the_walls_and_is_one_step() {
    for family in Family::ALL {
        let mut sandbox = healthy(family);
        for clicks in ["Force timeout, 2", "Write", "Crash, 1", "Partition, 1, 2, Split", "Deliver all", "Drop all"] {
            assert_eq!(fault_of(&mut sandbox, clicks, |sandbox| sandbox.click(clicks)), None);
        }
        for msg in [ToolbarMsg::SplitVote, ToolbarMsg::TwoCandidates, ToolbarMsg::Tie, ToolbarMsg::Use(NodeTool::Read)]
        {
            if sandbox.visit.page.context().is_unavailable(msg) {
                assert_eq!((family, msg), (Family::Classic.other(), ToolbarMsg::Use(NodeTool::Read)));
                continue;
            }
            let press = |sandbox: &mut Sandbox| _ = sandbox.visit.send(Effect::Toolbar(msg));
            assert_eq!(fault_of(&mut healthy(family), &format!("{msg:?}"), press), None);
        }
        let mut sandbox = troubled(family);
        for clicks in ["Restart, 4", "Heal", "Write", "Deliver all", "Drop all"] {
            assert_eq!(fault_of(&mut sandbox, clicks, |sandbox| sandbox.click(clicks)), None);
        }
    }
}

/// *Undo* leaves a hidden reserve node, so the digest of the whole state differs.
#[test]
fn adding_a_node_keeps_the_write_in_flight_and_can_be_undone() {
    for family in Family::ALL {
        let mut sandbox = healthy(family);
        let messages_before = messages(sandbox.sim());
        sandbox.click("Add node, Deliver all");
        assert!(sandbox.sim().is_voter(ReplicaId(5)));
        assert_eq!(sandbox.values(6), [1, 2]);
        sandbox.click("Undo, Undo");
        assert_eq!(sandbox.sim().replicas(), 5);
        assert_eq!(messages(sandbox.sim()), messages_before);
    }
}

#[test]
fn a_tie_is_described_by_its_election_and_not_by_the_delays_that_arrange_it() {
    for family in Family::ALL {
        let mut sandbox = healthy(family);
        sandbox.visit.send(Effect::Toolbar(ToolbarMsg::Tie));
        assert!(sandbox.headline().ends_with("are candidates."), "{}", sandbox.headline());
        assert_eq!(sandbox.line(), "Each needs 3 votes in all.");
    }
}

#[test]
fn a_delivery_to_a_crashed_node_is_described_instead_of_an_earlier_change() {
    let mut sandbox = troubled(Family::Classic);
    let is_for_node_4 = |message: &Selected| matches!(message, Selected::Message((_, ReplicaId(3), ..)));
    sandbox.use_card(messages(sandbox.sim()).into_iter().find(is_for_node_4).unwrap(), "Deliver");
    assert_eq!(line_below_headline(&sandbox), "Node 4 is down, so node 1’s message is lost.");
}
