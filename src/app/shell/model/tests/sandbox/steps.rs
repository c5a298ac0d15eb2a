use super::*;
use crate::raft::RoleKind;
use crate::seeds::seeds;

/// The rows that the list has at any position on the way back to the start.
fn names_on_the_way_back(sandbox: &mut Sandbox) -> Vec<String> {
    let mut names = Vec::new();
    while sandbox.session().position() > 0 {
        names.extend(sandbox.step_names());
        sandbox.click("Back");
    }
    names
}

#[test]
fn figure_8_has_one_row_for_each_move_and_each_further_result() {
    let names = Sandbox::linked(&Sandbox::figure_8().session().run()).step_names();
    assert_eq!(names.len(), 30, "{names:#?}");
    let results: Vec<_> =
        names.iter().filter(|name| !name.ends_with("timed out") && !name.starts_with("The")).collect();
    assert_eq!(
        results,
        [
            "Node 1 won term 1",
            "Node 1 committed x = 1",
            "Nodes 1 and 2 were cut off",
            "x = 2 reached node 2",
            "Node 1 crashed",
            "Node 5 won term 2",
            "2 messages were dropped",
            "Node 5 crashed",
            "Node 1 restarted",
            "Node 4 was cut off",
            "Node 1 got too few votes in term 2",
            "Node 1 timed out without winning term 2",
            "Node 1 won term 3",
            "x = 2 reached a majority",
            "Node 1 crashed",
            "Node 5 restarted",
            "Node 5 got too few votes in term 3",
            "Node 5 timed out without winning term 3",
            "Node 5 won term 4",
            "x = 3 replaced x = 2 on nodes 2 and 3",
            "x = 3 reached a majority",
        ]
    );
}

/// The numbers in a text that are values of writes, and the others.
fn values_and_numbers(text: &str) -> (Vec<u64>, Vec<u8>) {
    let text = text.replace("x = ", "=").replace(',', "");
    let words = || text.split(' ');
    (
        words().filter_map(|word| word.strip_prefix('=')?.parse().ok()).collect(),
        words().filter_map(|word| word.parse().ok()).collect(),
    )
}

#[test]
fn the_name_of_a_round_is_true_and_omits_no_win_commit_or_loss() {
    let has = |log: &crate::raft::Log, value| {
        (0..log.end_offset()).any(|offset| log.get(offset).unwrap().payload == Payload::Set { key: 0, value })
    };
    let holds = |sim: &Sim, node: u8, value| has(crate::explain::stored_log(sim, ReplicaId(node - 1)).unwrap(), value);
    for seed in seeds(100) {
        let random = &mut Random::new(seed);
        let mut sandbox = Sandbox::elected(random.pick(&Family::ALL));
        for _ in 0..30 {
            sandbox.click_at_random(random);
        }
        let session = sandbox.session();
        let moves = sandbox.visit.page.source().timeline().unwrap().scale.moves.clone();
        for round in moves.iter().filter(|named| named.delivers_several()) {
            let [before, after] = [round.start, round.end].map(|position| session.after_step(position).unwrap());
            let leads = |sim: &Sim, node: u8| {
                sim.status(ReplicaId(node - 1)).is_some_and(|status| status.role == RoleKind::Leader)
            };
            // A node can append an entry and delete it again within one round.
            let states: Vec<_> =
                (round.start..=round.end).map(|position| session.after_step(position).unwrap()).collect();
            let events = || states.iter().zip(&states[1..]);
            let gains = |node, value| events().any(|(old, new)| !holds(old, node, value) && holds(new, node, value));
            let loses = |node, value| events().any(|(old, new)| holds(old, node, value) && !holds(new, node, value));
            let commits = |value| !has(before.committed_log(), value) && has(after.committed_log(), value);
            let context = format!("seed {seed}: {round:?}");
            for sentence in round.name().split(". ") {
                let (values, numbers) = values_and_numbers(sentence);
                let (_, nodes) = values_and_numbers(sentence.rsplit("node").next().unwrap());
                let copies = |sim| (1..=5).filter(|&node| holds(sim, node, values[0])).count();
                let says = |words| sentence.contains(words);
                let is_true = if says("won its pre-vote") {
                    let term = |sim: &Sim| sim.status(ReplicaId(numbers[0] - 1)).unwrap().epoch;
                    term(&after) > term(&before)
                } else if says(" won ") {
                    let mut has_won = false;
                    session.visit_states(round.start + 1, round.end, &mut |sim| {
                        has_won |= leads(sim, numbers[0])
                            && sim.status(ReplicaId(numbers[0] - 1)).unwrap().epoch == u32::from(numbers[1]);
                    });
                    has_won
                } else if says("too few") || says("did not win") {
                    // A KRaft node that is told of a resignation can begin its pre-vote within the round.
                    let mut has_campaigned = false;
                    session.visit_states(round.start, round.end, &mut |sim| {
                        let role = sim.status(ReplicaId(numbers[0] - 1)).unwrap().role;
                        has_campaigned |= matches!(role, RoleKind::Candidate | RoleKind::Prospective);
                    });
                    has_campaigned && !leads(&after, numbers[0])
                } else if says("stepped down") || says("resigned") {
                    // A node can win and be deposed within one round.
                    let mut has_led = false;
                    session.visit_states(round.start, round.end, &mut |sim| has_led |= leads(sim, numbers[0]));
                    has_led && !leads(&after, numbers[0])
                } else if says("learned that") {
                    values.iter().all(|&value| has(before.committed_log(), value))
                } else if says(" record") {
                    before.committed_log().end_offset() < after.committed_log().end_offset()
                        || says("appended")
                        || says("deleted")
                } else if says("caught up") {
                    let lacks = |sim: &Sim, node| {
                        (1..30).any(|value| has(before.committed_log(), value) && !holds(sim, node, value))
                    };
                    numbers.iter().all(|&node| !lacks(&after, node) && (1..30).any(|value| gains(node, value)))
                } else if says("lost") || says("no longer commit") {
                    values.iter().all(|&value| {
                        !has(session.sim().committed_log(), value) && (copies(&after) == 0) == says("lost")
                    })
                } else if says("committed") {
                    values.iter().all(|&value| commits(value))
                } else if says("a majority") {
                    copies(&before) < 3 && copies(&after) >= 3
                } else if says("reached") {
                    nodes.iter().all(|&node| values.iter().all(|&value| gains(node, value)))
                } else if says("replaced") {
                    nodes.iter().all(|&node| gains(node, values[0]) && loses(node, values[values.len() - 1]))
                } else if says("deleted") {
                    values.iter().all(|&value| loses(numbers[0], value))
                } else {
                    sentence == format!("{} messages were delivered", round.end - round.start)
                };
                assert!(is_true, "{context}");
            }
            assert!(
                round.name().contains(" won ") || (1..=5).all(|node| leads(&before, node) || !leads(&after, node)),
                "{context}"
            );
            assert_eq!(
                round
                    .name()
                    .split(". ")
                    .any(|part| part.contains("committed") && part.contains(" = ") && !part.contains("learned")),
                (1..30).any(commits),
                "{context}"
            );
            let has_loss = (1..30).any(|value| (1..=5).any(|node| loses(node, value)));
            assert_eq!(
                round.name().contains("replaced") || round.name().contains("deleted") && round.name().contains(" = "),
                has_loss,
                "{context}"
            );
        }
    }
}

#[test]
fn the_steps_tell_who_appended_rejected_committed_and_lost_which_value() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.click("Write, Partition, 1, 2, Split, Deliver all, Force timeout, 3, Deliver all, Write, 3, Deliver all");
    sandbox.click("Heal, Step, Deliver all");
    let names = names_on_the_way_back(&mut sandbox);
    for expected in [
        "The client sent x = 1 to node 1",
        "Nodes 1 and 2 were cut off",
        "Node 2 appended x = 1",
        "Node 3 committed x = 2",
        "Node 5 rejected node 1’s old term",
        "Node 1 stepped down",
        "Node 2 replaced x = 1 with x = 2",
    ] {
        assert!(names.iter().any(|name| name.starts_with(expected)), "{expected} in {names:#?}");
    }
}

#[test]
fn a_leader_that_steps_down_and_votes_is_listed_with_both() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.click("Force timeout, 2, Deliver all");
    assert!(names_on_the_way_back(&mut sandbox).contains(&"Node 1 stepped down and voted for node 2".to_owned()));
}

#[test]
fn a_step_that_was_shown_stays_in_the_list() {
    for seed in 0..12 {
        let random = &mut Random::new(seed);
        let mut sandbox = Sandbox::elected(random.pick(&Family::ALL));
        let mut shown = sandbox.step_names();
        for turn in 0..35 {
            if turn < 10 {
                sandbox.click_at_random(random);
            } else {
                sandbox.click("Step");
            }
            // The row for an idle time grows with it.
            shown.pop_if(|name| name.starts_with("Nothing changed"));
            let names = sandbox.step_names();
            assert!(names.starts_with(&shown), "seed {seed}: {shown:#?} became {names:#?}");
            shown = names;
        }
    }
}

#[test]
fn the_steps_of_an_abandoned_future_leave_the_list() {
    for way_back in ["Undo", "Back"] {
        let mut sandbox = Sandbox::elected(Family::Classic);
        sandbox.click("Crash, 2, Crash, 3");
        assert_eq!(sandbox.step_names().pop().unwrap(), "Node 3 crashed");
        sandbox.click(&format!("{way_back}, Crash, 4"));
        let names = sandbox.step_names();
        assert_eq!(names[names.len() - 2..], ["Node 2 crashed", "Node 4 crashed"]);
    }
}

#[test]
fn each_preset_of_force_timeout_has_one_row() {
    let split_vote = &["Node 5 crashed", "Nodes 1 and 3 were set up for a split vote"][..];
    let cases = [
        (Family::Classic, ToolbarMsg::Tie, split_vote),
        (Family::KRaft, ToolbarMsg::Tie, split_vote),
        (Family::Classic, ToolbarMsg::TwoCandidates, &["Nodes 1 and 3 timed out"]),
        (Family::KRaft, ToolbarMsg::TwoCandidates, &["Nodes 1 and 3 became candidates"]),
        (Family::Classic, ToolbarMsg::SplitVote, &["Nodes 1, 2, 3, 4 and 5 timed out"]),
        (Family::KRaft, ToolbarMsg::SplitVote, &["Nodes 1, 2, 3, 4 and 5 timed out"]),
    ];
    for (family, preset, rows) in cases {
        let mut sandbox = Sandbox::new(family);
        sandbox.visit.send(Effect::Toolbar(preset));
        assert_eq!(sandbox.step_names(), rows);

        sandbox.click("Deliver all");
        let names = sandbox.step_names();
        assert!(names.len() > rows.len() && names[..rows.len()] == *rows, "{names:?}");
        assert_eq!(Sandbox::linked(&sandbox.session().run()).step_names(), names);
    }
}

#[test]
fn the_row_of_simultaneous_timeouts_grows_and_shrinks_with_them() {
    let mut sandbox = Sandbox::new(Family::Classic);
    sandbox.click("Force timeout, 2, Force timeout, 4, Force timeout, 5");
    assert_eq!(sandbox.step_names(), ["Nodes 2, 4 and 5 timed out"]);
    sandbox.click("Undo");
    assert_eq!(sandbox.step_names(), ["Nodes 2 and 4 timed out"]);
    sandbox.click("Force timeout, 2");
    assert_eq!(sandbox.step_names(), ["Nodes 2 and 4 timed out", "Node 2 timed out without winning term 1"]);
}
