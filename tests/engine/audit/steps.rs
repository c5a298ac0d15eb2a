//! Each step in the list has a specific name, which agrees with the state after it. `step_results` checks the parts of a
//! name that report a result.

use super::facts::{id, numbers};
use super::report::{Exemption, Report};
use super::{disks, inputs, runs, step_results};
use crate::seeds::seeds;
use raftwerk::internal::page::{ShownSteps, StepFilter, listed_steps};
use raftwerk::raft::{MemberChange, ReplicaId, RoleKind, StateMachineRequest, Verdict};
use raftwerk::session::Session;
use raftwerk::sim::{Command, HandledInput, InputSource, TraceEventKind};

const PAUSED: StepFilter = StepFilter { has_last_event: true, has_future: false };

const UNCHECKED: Exemption =
    Exemption { reason: "a step's name that has no check, such as that of most actions", percent_max: 35 };

/// Whether a name describes an input. `None` if there is no check for it.
fn describes(name: &str, input: &HandledInput) -> Option<bool> {
    if let Some((node, rest)) = name.split_once(" stepped down and ").or(name.split_once(" stepped down, but ")) {
        return Some(
            describes(&format!("{node} stepped down"), input)? && describes(&format!("{node} {rest}"), input)?,
        );
    }
    if name.contains(" rejected ") && name.ends_with(": the logs don’t match") {
        return Some(has_mismatch(input));
    }
    let (sim, kind, nodes) = (&input.after, name.replace(char::is_numeric, "N"), numbers(name));
    let named = |index: usize| id(nodes[index].try_into().expect("a node"));
    let (node, is_from_peer) = (|| named(0), || named(0) != named(1) && input.source == InputSource::Message(named(1)));
    let (was, is) = (|| input.before.status(node()).expect("a node"), || sim.status(node()).expect("a node"));
    let answers = |verdict| is_from_peer() && may_have_answered(input, named(1), verdict);
    let is_command = |command| sim.last_step().iter().any(|event| event.kind == TraceEventKind::Command(command));
    let is_change = |how| {
        let who = (1..nodes.len()).map(named).collect();
        is_command(Command::ChangeMembers { replica: node(), change: how, nodes: who })
    };
    let has_vote_of = || sim.votes(node()).is_some_and(|votes| votes.granted.contains(named(1)));
    Some(match kind.trim() {
        "An executor task ran" | "Node N’s timer fired: next request" | "Node N’s timer fired: retry" => false,
        "Node N crashed" | "Node N stopped" => sim.replica(node()).is_none(),
        "Node N was paused" => sim.is_paused(node()),
        "Node N resumed" => !sim.is_paused(node()),
        "Node N started an election" => is().epoch > was().epoch,
        "Node N started a pre-vote" => is().role == RoleKind::Prospective,
        "Node N timed out" => {
            matches!(is().role, RoleKind::Prospective | RoleKind::Candidate)
                && !matches!(input.source, InputSource::Message(_))
        }
        "Node N looked for the leader" => {
            input.source == InputSource::Message(node()) || is_delivered(input, node(), node())
        }
        "Node N voted for node N" => {
            // A node that a changed rule lets vote twice may remember only its first vote.
            let is_second_vote = was().voted.is_some() && !sim.settings().protocol.changes().is_empty();
            answers(Verdict::Granted) && (is().voted == Some(named(1)) || is_second_vote)
        }
        "Node N gave node N a pre-vote" => {
            answers(Verdict::Granted) && (is().voted.is_none() || is().voted == was().voted)
        }
        "Node N said no to node N" => answers(Verdict::Refused) && (is().voted.is_none() || is().voted == was().voted),
        "Node N got node N’s vote" | "Node N got node N’s pre-vote" => is_from_peer() && has_vote_of(),
        "Node N got a no from node N" => {
            is_from_peer() && received(input).is_none_or(|(verdict, _)| verdict == Verdict::Refused)
        }
        "Node N rejected node N’s request" => answers(Verdict::Refused),
        "Node N rejected node N’s old term" | "Node N rejected node N’s old epoch" => {
            answers(Verdict::Refused) && received(input).is_some_and(|(_, term)| term < was().epoch)
        }
        "Node N told node N that their logs don’t match" => answers(Verdict::Refused) && has_mismatch(input),
        "Node N handled node N’s queued message" => is_from_peer(),
        "Node N was down and missed a message" => sim.replica(node()).is_none(),
        "Node N stepped down" => was().role == RoleKind::Leader && is().role != RoleKind::Leader,
        "The network was partitioned" => sim.groups().last() > 0,
        "The network was healed" => sim.is_whole(),
        "The client sent a read to node N" => sim.last_step().iter().any(|event| {
            matches!(event.kind, TraceEventKind::Command(Command::Ask { replica, request: StateMachineRequest::Read { .. } }) if replica == node())
        }),
        "Node N was asked to transfer its leadership" => is_command(Command::Transfer { replica: node(), to: None }),
        "Node N was asked to transfer its leadership to node N" => {
            is_command(Command::Transfer { replica: node(), to: Some(named(1)) })
        }
        _ if kind.ends_with(" to the voters") => is_change(MemberChange::Add),
        _ if kind.ends_with(" to the learners") => is_change(MemberChange::Learn),
        _ if kind.starts_with("Node N was asked to remove ") => is_change(MemberChange::Remove),
        _ if kind.starts_with("Node N was asked to replace ") => is_change(MemberChange::Replace),
        _ if kind.starts_with("Node N got node N’s") => {
            is_from_peer() || named(0) != named(1) && is_delivered(input, named(1), node())
        }
        _ if kind.starts_with("Node N’s timer fired") => !matches!(input.source, InputSource::Message(_)),
        _ => return None,
    })
}

/// The verdict and the term of the message that has just arrived.
fn received(input: &HandledInput) -> Option<(Verdict, u32)> {
    input.after.last_step().iter().find_map(|event| match event.kind {
        TraceEventKind::Delivered { summary, .. } => Some((summary.verdict, summary.epoch)),
        _ => None,
    })
}

/// A slow disk can hold the response back, so there may be none.
fn may_have_answered(input: &HandledInput, peer: ReplicaId, verdict: Verdict) -> bool {
    let responses = input.after.last_step().iter().filter_map(|event| match event.kind {
        TraceEventKind::Sent { to, summary, .. } if to == peer && summary.verdict != Verdict::Request => {
            Some(summary.verdict)
        }
        _ => None,
    });
    let verdicts: Vec<_> = responses.collect();
    verdicts.is_empty() || verdicts.contains(&verdict)
}

fn has_mismatch(input: &HandledInput) -> bool {
    format!("{:?}", input.after.last_step()).contains("Mismatch")
}

fn is_delivered(input: &HandledInput, sender: ReplicaId, receiver: ReplicaId) -> bool {
    input.after.last_step().iter().any(|event| {
        event.replica == receiver
            && matches!(event.kind, TraceEventKind::Delivered { from, is_wasted: false, .. } if from == sender)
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
        let steps = ShownSteps::default();
        while session.position() < end && session.step_and_look() {
            let Some(event) = step_results::last_step(&steps.list(&session, 0, PAUSED)) else { continue };
            // The names are in the order of the inputs, but need not mention all of them.
            let inputs = inputs::last(&session);
            let mut remaining = inputs.iter();
            let (names, has_wall_remark) = step_results::clauses(&event.name);
            let has_crossed = session.last_step().iter().any(|event| {
                matches!(event.kind, TraceEventKind::Delivered { from, .. } if inputs[0].before.is_blocked(from, event.replica))
            });
            if has_wall_remark && !has_crossed {
                report.fault(&session, "no wall was crossed".into(), || event.name.clone());
            }
            for name in names.iter().map(String::as_str).filter(|name| !step_results::is_result(name)) {
                let kind = name.replace(char::is_numeric, "N");
                report.reach(kind.trim(), String::new);
                if !report.skips(UNCHECKED, describes(name, &inputs[0]).is_none())
                    && !remaining.any(|input| describes(name, input) == Some(true))
                {
                    report.fault(&session, kind, || format!("{} {:?}", event.name, session.last_step()));
                }
            }
        }
    }
    let expected = [
        "The client sent a read to node N",
        "Node N was asked to add node N to the voters",
        "Node N was asked to remove node N",
        "Node N was asked to transfer its leadership to node N",
        "Node N rejected node N’s old term",
        "Node N crashed",
        "Node N was paused",
        "Node N synced its disk",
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
            let original = step_results::last_step(&listed_steps(&session, PAUSED)).expect("a step");
            assert_eq!(original.position, step.position, "seed {seed}");
            // Of an event with several inputs, it may be only the action or the win that is kept.
            let is_part = original.name.split(". ").any(|name| name.split(" (").next() == Some(&step.name));
            assert!(original.name == step.name || is_part, "seed {seed}: {original:?}, {step:?}");
            early += 1;
        }
    }
    assert!(early > 0);
}

#[test]
fn the_audit_notices_swapped_names() {
    let opposites = [
        ("Node N voted for node M", "Node N said no to node M"),
        ("Node N got node M’s vote", "Node N got a no from node M"),
        ("Node N rejected node M’s old term", "Node N told node M that their logs don’t match"),
    ];
    let mut unnoticed: Vec<_> = opposites.into_iter().flat_map(|(one, other)| [(one, other), (other, one)]).collect();
    for mut run in (0..200).map(runs::random) {
        run.names.clear();
        let end = run.position.min(600);
        let mut session = Session::from_run(run.rewound()).expect("the run opens");
        let steps = ShownSteps::default();
        while session.position() < end && session.step_and_look() {
            let [input] = &inputs::last(&session)[..] else { continue };
            let Some(step) = step_results::last_step(&steps.list(&session, 0, PAUSED)) else { continue };
            let [first, second] = numbers(&step.name)[..] else { continue };
            let fill =
                |template: &str| template.replace(" N", &format!(" {first}")).replace(" M", &format!(" {second}"));
            unnoticed
                .retain(|(right, wrong)| fill(right) != step.name || describes(&fill(wrong), input) != Some(false));
        }
        if unnoticed.is_empty() {
            return;
        }
    }
    panic!("these swaps are not noticed: {unnoticed:?}");
}
