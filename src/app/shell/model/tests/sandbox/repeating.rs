//! Repeating a run's moves gives what pressing the same buttons again gives.

use super::*;
use crate::app::stage::run::model::option_change::OptionChange;
use crate::cause::{self, Blame, Claim, Factor, FactorKind};
use crate::internal::report::causes;
use crate::raft::{Log, RoleKind};
use crate::report::why::focus::inquire;
use crate::seeds::seeds;
use crate::sim::MarkKind;
use std::ops::Range;

/// Some clicks that have changed the run.
#[derive(Debug)]
struct Press {
    labels: String,
    positions: Range<u64>,
    end_us: u64,
}

impl Press {
    fn lets_time_pass(&self) -> bool {
        self.labels.starts_with("Step") || self.labels == "Play"
    }

    fn is_fault(&self) -> bool {
        ["Crash", "Partition", "Drop all", "Force timeout"].iter().any(|label| self.labels.starts_with(label))
    }

    fn is_among(&self, factors: &[Factor]) -> bool {
        factors.iter().flat_map(|factor| &factor.parts).any(|part| self.positions.contains(&(part.step - 1)))
    }
}

fn wait_until(sandbox: &mut Sandbox, at_us: u64) {
    let session = sandbox.visit.page.runs.session_mut().unwrap();
    while session.next_due_us() <= at_us && session.step() {}
    session.set_playhead(at_us);
}

fn press_at_random(sandbox: &mut Sandbox, random: &mut Random, presses: &mut Vec<Press>) {
    let node = random.pick(&["1", "2", "3", "4", "5"]);
    let network = if sandbox.sim().is_whole() { "Partition, N, 1, Split" } else { "Heal" };
    let election = "Force timeout, N; Deliver all";
    let write = "Write, N; Deliver all";
    let choices = [
        "Write, N",
        write,
        "Deliver all",
        "Drop all",
        "Step, Step",
        "Play",
        "Crash, N",
        "Restart, N",
        election,
        election,
        network,
        network,
    ];
    for labels in random.pick(&choices).replace('N', node).split("; ") {
        let start = sandbox.session().position();
        let mut labels = labels.to_owned();
        if labels == "Play" {
            sandbox.visit.send(Effect::Playback(PlaybackMsg::PlayPause));
            for _ in 0..random.pick(&[3, 30]) {
                sandbox.visit.send(PageMsg::Tick(250.0));
            }
            sandbox.visit.page.playback.stop();
        } else {
            sandbox.click(&format!("{labels}, Cancel"));
        }
        let session = sandbox.session();
        if session.position() > start && labels.starts_with("Write") {
            labels = format!("Write, {}", session.commands().last().unwrap().command.place());
        }
        if session.position() > start || labels == "Play" {
            presses.push(Press { labels, positions: start..session.position(), end_us: session.playhead_us() });
        }
    }
}

#[test]
fn repeating_the_moves_of_random_presses_gives_the_same_run() {
    for seed in seeds(100) {
        let random = &mut Random::new(seed);
        let mut sandbox = Sandbox::new(random.pick(&Family::ALL));
        let mut presses = Vec::new();
        for _ in 0..25 {
            press_at_random(&mut sandbox, random, &mut presses);
        }
        let original = sandbox.session();
        let moment = (original.position(), original.playhead_us());
        let (change, run) = OptionChange::repeat(original, original.base().clone(), moment).unwrap();
        let repeated = Session::from_run(run).unwrap();
        assert_eq!(change.results().unwrap().rerun.deviations(), [], "seed {seed}");
        assert_eq!(repeated.commands(), original.commands(), "seed {seed}: {presses:#?}");
        // Step can stop between two events of one instant, but a repetition runs all of them.
        let mut continued = original.clone();
        continued.seek(repeated.position().max(original.position()));
        assert_eq!(continued.sim().now_us(), original.sim().now_us(), "seed {seed}");
        assert_eq!(repeated.digests(), continued.digests(), "seed {seed}");
    }
}

/// Whether the effect of a verdict is there. `None` for a stall, whose symptoms the audit of stalls checks.
fn has_effect(session: &Session, blame: &Blame) -> Option<bool> {
    let sim = session.sim();
    let holds = |log: &Log, wanted: cause::EntryId| {
        (0..log.end_offset()).any(|offset| {
            log.get(offset).is_some_and(|entry| (entry.epoch, entry.payload) == (wanted.term, wanted.payload))
        })
    };
    let leads = |node, term| sim.leader() == Some((node, term));
    Some(match blame.effect {
        cause::Effect::Wait { entry } => !holds(sim.committed_log(), entry),
        cause::Effect::Loss { entry } => {
            !holds(sim.committed_log(), entry) && sim.leader().is_none_or(|(id, _)| !holds(sim.log(id).unwrap(), entry))
        }
        cause::Effect::Election { node, term } | cause::Effect::StepDown { node, term } => !leads(node, term),
        cause::Effect::Timeout { node, term } => session.marks().iter().any(|mark| {
            let MarkKind::Became { role, epoch } = mark.kind else { return false };
            mark.step > blame.branch_step
                && mark.replica == node
                && (epoch > term || matches!(role, RoleKind::Prospective | RoleKind::Candidate))
        }),
        cause::Effect::NoQuorum => sim.ids().all(|id| {
            sim.ids().filter(|&peer| sim.replica(peer).is_some() && !sim.groups().are_apart(id, peer)).count() < 3
        }),
        cause::Effect::Violation => !sim.violations().is_empty(),
        // The audit checks these.
        cause::Effect::Stall
        | cause::Effect::Unanswered { .. }
        | cause::Effect::NoTakeover { .. }
        | cause::Effect::NotAdded { .. } => return None,
    })
}

/// Presses the buttons again, except the omitted ones.
fn recurs(family: Family, presses: &[Press], blame: &Blame, is_omitted: &dyn Fn(&Press) -> bool) -> Option<bool> {
    let mut sandbox = Sandbox::elected(family);
    let mut is_unchanged = true;
    for press in presses {
        if press.lets_time_pass() && is_unchanged {
            let session = sandbox.visit.page.runs.session_mut().unwrap();
            session.seek(press.positions.end);
            session.set_playhead(press.end_us);
        } else if press.lets_time_pass() {
            wait_until(&mut sandbox, press.end_us.min(blame.end_us));
        } else if is_omitted(press) {
            is_unchanged = false;
        } else if press.end_us <= blame.end_us {
            sandbox.click(&format!("{}, Cancel", press.labels));
        }
    }
    wait_until(&mut sandbox, blame.end_us);
    has_effect(sandbox.session(), blame)
}

#[test]
fn each_verdict_agrees_with_pressing_the_buttons_again_without_the_blamed_one() {
    let mut checked_count = 0;
    for seed in seeds(200) {
        let random = &mut Random::new(seed);
        let family = random.pick(&Family::ALL);
        let mut sandbox = Sandbox::elected(family);
        let mut presses = Vec::new();
        for _ in 0..random.pick(&[5, 9, 14]) {
            press_at_random(&mut sandbox, random, &mut presses);
        }
        let inquiry = inquire(sandbox.session());
        for investigation in inquiry.topics().into_iter().filter_map(|topic| inquiry.investigate(topic)) {
            let chain = investigation.finish().chain;
            // A verdict about an earlier fault says that it was undone, not left out. The audit checks those.
            let Some(blame) = chain.blame.as_ref().filter(|blame| blame.causes[0].step() > blame.branch_step) else {
                continue;
            };
            let effect_position = chain.links.last().unwrap().step;
            let mut check = |expected: bool, is_omitted: &dyn Fn(&Press) -> bool| {
                let is_late_fault = |press: &Press| press.is_fault() && press.positions.start >= effect_position;
                let result = recurs(family, &presses, blame, &|press| is_omitted(press) || is_late_fault(press));
                assert_ne!(result, Some(!expected), "seed {seed}: {blame:?} after {presses:?}");
                checked_count += usize::from(result.is_some());
            };
            for remedy in blame.remedies() {
                check(false, &|press| press.is_among(remedy));
            }
            let start = sandbox.session().after_step(blame.branch_step).unwrap();
            let sufficient_count = match blame.claim {
                _ if !start.is_whole() || start.ids().any(|id| start.replica(id).is_none()) => continue,
                Claim::AnySufficient(count) => count as usize,
                Claim::Sufficient => blame.causes.len(),
                Claim::EachNeeded | Claim::Together => continue,
            };
            for kept in blame.causes.windows(sufficient_count) {
                check(true, &|press| {
                    press.is_fault() && press.positions.start >= blame.branch_step && !press.is_among(kept)
                });
            }
        }
    }
    println!("{checked_count} claims were checked");
    assert!(checked_count >= seeds(200).count() / 2);
}

fn verdict(sandbox: &Sandbox) -> (Claim, Vec<FactorKind>) {
    let inquiry = inquire(sandbox.session());
    let blame = inquiry.investigate(inquiry.topics()[0]).unwrap().finish().chain.blame.expect("a verdict");
    (blame.claim, blame.causes.iter().map(|cause| cause.kind).collect())
}

fn chain_text(sandbox: &Sandbox) -> String {
    let chain = causes(sandbox.session(), None).unwrap();
    let sentences = chain["links"].as_array().unwrap().iter().flat_map(|link| [&link["text"], &link["remark"]]);
    sentences.filter_map(|sentence| sentence.as_str()).collect::<Vec<_>>().join("\n")
}

#[test]
fn a_write_on_the_minoritys_side_is_lost_because_of_the_partition() {
    for opening in ["Partition, 1, 2, Split, Write", "Write, Partition, 1, 2, Split"] {
        let mut sandbox = Sandbox::elected(Family::Classic);
        sandbox.click(&format!("{opening}, Deliver all, Force timeout, 4, Deliver all, Write, 4, Deliver all"));
        assert_eq!(verdict(&sandbox), (Claim::EachNeeded, vec![FactorKind::Partition]), "{opening}");
        sandbox.click("Heal, Step, Step, Step, Step, Step");
        assert_eq!(verdict(&sandbox), (Claim::EachNeeded, vec![FactorKind::Partition, FactorKind::ForcedTimeout]));
    }
}

#[test]
fn a_partition_and_its_drops_are_one_fault() {
    let mut sandbox = Sandbox::new(Family::Classic);
    sandbox.click("Force timeout, 1, Partition, 1, 2, Split, Deliver all");
    let text = chain_text(&sandbox);
    assert!(text.contains("partition") && !text.contains("are dropped"), "{text}");

    for family in Family::ALL {
        let mut sandbox = Sandbox::elected(family);
        sandbox.click("Write, Partition, 1, 2, Split");
        while sandbox.sim().leader().is_none_or(|(_, term)| term == 1) {
            sandbox.click("Step");
        }
        assert_eq!(verdict(&sandbox), (Claim::EachNeeded, vec![FactorKind::Partition]), "{family:?}");
    }
}

#[test]
fn the_chain_of_figure_8_has_the_leaders_that_spread_and_overwrote_the_entry() {
    let text = chain_text(&Sandbox::figure_8());
    assert!(text.contains("Node 5 appends x = 3 as the leader of term 2"), "{text}");
    assert!(
        text.contains("Node 1 becomes the leader of term 3") && text.contains("Node 5 becomes the leader of term 4"),
        "{text}"
    );
}

#[test]
fn no_verdict_rests_on_a_write_that_could_not_be_made() {
    // Without node 5's first timeout, x = 2 survives too, but no leader could have taken x = 3.
    assert_eq!(verdict(&Sandbox::figure_8()), (Claim::EachNeeded, vec![FactorKind::Partition]));
}

#[test]
fn a_crash_is_needed_even_though_its_node_cannot_be_wiped_without_it() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.click("Crash, 1");
    sandbox.use_card(Selected::Node(ReplicaId(0)), "Restart with an empty disk");
    while sandbox.sim().leader().is_none() {
        sandbox.click("Step");
    }
    let blame = inquire(sandbox.session()).investigate(cause::Topic::Leader).unwrap().finish().chain.blame.unwrap();
    assert_eq!((blame.claim, blame.causes[0].kind), (Claim::EachNeeded, FactorKind::Crash));
}
