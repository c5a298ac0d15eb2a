//! Each step in the list has a specific name, which agrees with the state after it.

use super::facts::{id, numbers};
use super::report::{Exemption, Report};
use super::{disks, inputs, runs};
use crate::seeds::seeds;
use raftwerk::raft::{ReplicaId, RoleKind};
use raftwerk::reports::{StepFilter, listed_steps};
use raftwerk::session::Session;
use raftwerk::sim::{HandledInput, InputSource, TraceEventKind};

const PAUSED: StepFilter = StepFilter { has_last_event: true, has_future: false };

const UNCHECKED: Exemption =
    Exemption { reason: "a step's name that has no check, such as that of most actions", percent_max: 35 };

/// Whether a name describes an input. `None` if there is no check for it.
fn describes(name: &str, input: &HandledInput) -> Option<bool> {
    let (sim, kind, nodes) = (&input.after, name.replace(char::is_numeric, "N"), numbers(name));
    let named = |index: usize| id(nodes[index].try_into().expect("a node"));
    let (node, is_from_peer) = (|| named(0), || named(0) != named(1) && input.source == InputSource::Message(named(1)));
    let (was, is) = (|| input.before.status(node()).expect("a node"), || sim.status(node()).expect("a node"));
    Some(match kind.trim() {
        "An executor task ran" | "Node N’s timer fired: next request" | "Node N’s timer fired: retry" => false,
        "Node N crashed" | "Node N stopped" => sim.replica(node()).is_none(),
        "Node N was paused" => sim.is_paused(node()),
        "Node N resumed" => !sim.is_paused(node()),
        "Node N won the election" => matches!(is().role, RoleKind::Leader | RoleKind::Resigned),
        "Node N started an election" => is().epoch > was().epoch,
        "Node N started a pre-vote" => is().role == RoleKind::Prospective,
        "Node N timed out" => {
            matches!(is().role, RoleKind::Prospective | RoleKind::Candidate)
                && !matches!(input.source, InputSource::Message(_))
        }
        "Node N fetched from itself while looking for the leader" => {
            input.source == InputSource::Message(node()) || is_delivered(input, node(), node())
        }
        "Node N voted for node N"
        | "Node N said no to node N"
        | "Node N got a no from node N"
        | "Node N rejected node N’s request"
        | "Node N handled node N’s queued message" => is_from_peer(),
        "Node N was down and missed a message" => sim.replica(node()).is_none(),
        "Node N stepped down" => was().role == RoleKind::Leader && is().role != RoleKind::Leader,
        "The network was partitioned" => sim.groups().last() > 0,
        "The network was healed" => sim.is_whole(),
        _ if kind.starts_with("Node N got node N’s") => {
            is_from_peer() || named(0) != named(1) && is_delivered(input, named(1), node())
        }
        _ if kind.starts_with("Node N’s timer fired") => !matches!(input.source, InputSource::Message(_)),
        _ if kind.starts_with("Node N") && kind.contains("vote") && nodes.len() == 2 => is_from_peer(),
        _ => return None,
    })
}

fn is_delivered(input: &HandledInput, sender: ReplicaId, receiver: ReplicaId) -> bool {
    input.after.last_step().iter().any(|event| {
        event.replica == receiver
            && matches!(event.what, TraceEventKind::Delivered { from, is_wasted: false, .. } if from == sender)
    })
}

#[test]
fn every_event_has_a_specific_and_true_name() {
    let mut report = Report::default();
    let random = seeds(40).flat_map(|seed| [runs::random(seed), disks::random(seed, seed % 2 == 0)]);
    for mut run in random.chain(seeds(20).map(runs::crowded)) {
        run.names.clear();
        let end = run.position.min(400);
        let mut session = Session::from_run(run.rewound()).expect("the run opens");
        while session.position() < end && session.step_and_look() {
            let Some(event) = listed_steps(&session, PAUSED).pop() else { continue };
            // The names are in the order of the inputs, but need not mention all of them.
            let inputs = inputs::last(&session);
            let mut remaining = inputs.iter();
            for name in event.name.split(". ") {
                let kind = name.replace(char::is_numeric, "N");
                report.reach(kind.trim(), String::new);
                if !report.skips(UNCHECKED, describes(name, &inputs[0]).is_none())
                    && !remaining.any(|input| describes(name, input) == Some(true))
                {
                    report.fault(&session, kind, || format!("{} {:?}", event.name, session.last_trace()));
                }
            }
        }
    }
    let expected = [
        "A read was submitted",
        "A write was submitted",
        "Node N crashed",
        "Node N was paused",
        "Node N synced its disk",
        "Node N won the election",
    ];
    report.finish(expected.into_iter().map(str::to_owned));
}

#[test]
fn an_early_step_keeps_the_name_and_the_position_that_it_had() {
    let mut early = 0;
    for run in seeds(40).map(runs::random).chain(seeds(10).map(runs::crowded)) {
        let seed = run.seed;
        let mut session = Session::from_run(run).expect("the run opens");
        let end = session.position();
        session.seek(end + 1_000);
        for step in listed_steps(&session, StepFilter::default()).into_iter().filter(|step| step.position <= end) {
            session.seek(step.position);
            let original = listed_steps(&session, PAUSED).pop().expect("a step");
            assert_eq!(original.position, step.position, "seed {seed}");
            // Of an event with several inputs, only the action or the win is kept.
            assert!(original.name.split(". ").any(|name| name == step.name), "seed {seed}: {original:?}, {step:?}");
            early += 1;
        }
    }
    assert!(early > 0);
}
