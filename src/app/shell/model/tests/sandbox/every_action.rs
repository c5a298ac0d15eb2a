//! Tries every action of the toolbar and the cards while messages are in flight. `--nocapture` prints each result.

use super::*;
use crate::app::panels::inspector::model::card::Inspection;
use crate::app::panels::inspector::model::details::ButtonAction;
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
    let buttons = details.acts.into_iter().filter_map(|button| match button.does {
        ButtonAction::Do(commands) => Some((button.text, Effect::perform(commands))),
        _ => None,
    });
    let fields = details.numbers.into_iter().map(|purpose| {
        let (initial_value, _) = purpose.first();
        (format!("{purpose:?}"), Effect::perform([purpose.command(initial_value)]))
    });
    offers.chain(buttons).chain(fields).filter(|(_, effect)| !matches!(effect, Effect::ShowDisk(_))).collect()
}

/// What is wrong with the result of an action, if anything. The action is then undone.
fn fault_of(sandbox: &mut Sandbox, label: &str, act: impl FnOnce(&mut Sandbox)) -> Option<String> {
    let before = sandbox.session().digests();
    act(sandbox);
    if sandbox.session().digests() == before {
        return Some(format!("{label} does nothing: {:?}", sandbox.visit.page.notice));
    }
    let description = sandbox.visit.page.narration().unwrap();
    let line = if description.brief.is_empty() { description.full } else { description.brief };
    println!(
        "{label} | {} | {} | {} in flight",
        sandbox.step_names().pop().unwrap(),
        line.plain(&[]),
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
        let others = [Selected::Client(0), Selected::PARTITION, Selected::Link(ReplicaId(0), ReplicaId(1))];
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
        let mut sandbox = troubled(family);
        for clicks in ["Restart, 4", "Heal", "Write", "Deliver all", "Drop all"] {
            assert_eq!(fault_of(&mut sandbox, clicks, |sandbox| sandbox.click(clicks)), None);
        }
    }
}
