//! The challenges of the course vary, and what they say about an attempt is true.

use super::course::course;
use raftwerk::internal::lesson::challenge::{Challenge, Outcome};
use raftwerk::raft::{Replica, ReplicaId, RoleKind};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{Command, MarkKind};
use std::collections::{BTreeMap, BTreeSet};

fn start(case: &Challenge) -> Session {
    case.start(case.setting, case.seeds[0]).unwrap()
}

/// The commands of the solution, with their times after the start.
fn solution(case: &Challenge) -> Vec<(u64, Command)> {
    let plans = Run::from_link(&case.runs[case.setting]).unwrap().unwrap().plans;
    let plans = case.solution.iter().map(|&index| plans[index]);
    plans.map(|plan| (plan.at_us - case.start_ms * 1_000, plan.command)).collect()
}

/// Repeats a command as a student would: the page finds the leader and the message, and ignores what is impossible.
fn imitate(session: &mut Session, mut command: Command) {
    match &mut command {
        Command::Append { replica, .. } | Command::ChangeMembers { replica, .. } => {
            *replica = session.leader().map_or(*replica, |(leader, _)| leader);
        }
        Command::Drop { from, to, number, .. } | Command::Duplicate { from, to, number, .. } => {
            if let Some((key, _)) = session.sim().flights().find(|(key, _)| key.from == *from || key.to == *to) {
                (*from, *to, *number) = (key.from, key.to, key.number);
            }
        }
        _ => {}
    }
    session.act(command).ok();
}

fn is_solved_by_repeating(shown: &Challenge, case: &Challenge) -> bool {
    let mut session = start(case);
    for (after_us, command) in solution(shown) {
        if let Some(outcome) = case.play(&mut session, case.start_ms * 1_000 + after_us) {
            return outcome == Outcome::Solved;
        }
        imitate(&mut session, command);
    }
    case.play_to_end(&mut session) == Outcome::Solved
}

#[test]
fn repeating_a_shown_solution_solves_at_most_a_third_of_the_next_attempts() {
    let mut errors = Vec::new();
    for lesson in course("en") {
        let cases = lesson.challenge.unwrap().cases;
        assert!(cases.len() >= 6);
        for (index, shown) in cases.iter().enumerate() {
            assert!(is_solved_by_repeating(shown, shown), "{} {index}", lesson.name);
            let next: Vec<_> = (1..cases.len())
                .map(|later| is_solved_by_repeating(shown, &cases[(index + later) % cases.len()]))
                .collect();
            if next[0] || 3 * next.iter().filter(|&&it| it).count() > next.len() {
                errors.push(format!("{} {index}: {next:?}", lesson.name));
            }
        }
    }
    assert!(errors.is_empty(), "{errors:#?}");
}

/// The term and the command of each entry in a node's log.
fn log(session: &Session, id: ReplicaId) -> Vec<(u32, String)> {
    let log = session.sim().log(id).or_else(|| session.sim().disk_log(id)).unwrap();
    (0..log.end_offset())
        .filter_map(|offset| log.get(offset))
        .map(|it| (it.epoch, format!("{:?}", it.payload)))
        .collect()
}

#[test]
fn the_logs_vary_and_different_entries_have_different_values() {
    for lesson in course("en").into_iter().filter(|lesson| lesson.name != "who-leads") {
        let mut shapes = BTreeSet::new();
        for session in lesson.challenge.unwrap().cases.iter().map(start) {
            let logs: BTreeSet<_> = session.sim().ids().map(|id| log(&session, id)).collect();
            let mut places = BTreeMap::new();
            for (index, (term, command)) in logs.iter().flat_map(|log| log.iter().enumerate()) {
                let first = *places.entry(command).or_insert((index, term));
                assert!(first == (index, term) || !command.starts_with("Set"), "{}: {logs:?}", lesson.name);
            }
            shapes.insert(logs);
        }
        assert!(shapes.len() >= 3, "{}", lesson.name);
    }
}

/// Decides a sentence from its words and the run, without the challenge's checks.
fn is_true(sentence: &str, first: &Session, session: &Session) -> bool {
    let sim = session.sim();
    let node = sentence.strip_prefix("Node ").map(|rest| ReplicaId(rest.as_bytes()[0] - b'1'));
    let leads = |id| sim.replica(id).is_some_and(|it| it.status().role == RoleKind::Leader);
    let applied = |id| sim.replica(id).map_or(0, |it| it.listener().next_offset());
    let committed = first.sim().committed_log().end_offset();
    let elections: Vec<_> = session
        .marks()
        .iter()
        .filter_map(|mark| match mark.kind {
            MarkKind::Became { role: RoleKind::Leader, epoch } => Some((mark.replica, epoch)),
            _ => None,
        })
        .collect();
    match (node, if node.is_some() { &sentence[7..] } else { sentence }) {
        (Some(id), "is not the leader.") => !leads(id),
        (Some(id), "has not applied both entries." | "does not have the latest value.") => applied(id) < committed,
        (Some(id), "still has its entries from term 2." | "still has the entry from term 2.") => {
            log(session, id).iter().any(|it| it.0 == 2)
        }
        (Some(id), "has no snapshot.") => sim.log(id).is_none_or(|log| log.start().end_offset == 0),
        (_, "No new entry is committed.") => sim.committed_log().end_offset() == committed,
        (_, "Fewer than three nodes act as leader.") => sim.ids().filter(|&id| leads(id)).count() < 3,
        (_, "No node has won all five votes.") => sim.ids().all(|id| sim.votes(id).unwrap().granted.len() < 5),
        (_, "No term has had two leaders.") => {
            elections.iter().map(|it| it.1).collect::<BTreeSet<_>>().len() == elections.len()
        }
        (_, "Every leader so far has had the committed entry.") => {
            elections.iter().all(|it| log(session, it.0).len() as u64 >= committed)
        }
        (_, "One more failure would leave no majority.") => {
            let voters = sim.voters().all();
            2 * (voters.iter().filter(|&id| sim.replica(id).is_some()).count() - 1) <= voters.iter().count()
        }
        (_, "The last change is not committed.") => {
            sim.ids().any(|id| log(session, id).len() as u64 > sim.committed_log().end_offset())
        }
        (_, "The leader has applied it at most once.") => {
            applied(session.leader().unwrap().0) <= sim.clients()[0].requests().count() as u64
        }
        _ => panic!("no check for: {sentence}"),
    }
}

#[test]
fn the_unmet_goal_is_described_correctly_throughout_random_attempts() {
    let mut state = 1_usize;
    let mut below = |count: usize| {
        state = state * 75 % 65_537;
        state % count
    };
    for lesson in course("en") {
        let cases = lesson.challenge.unwrap().cases;
        let commands: Vec<_> = cases.iter().flat_map(solution).collect();
        for case in cases.iter().cycle().take(60) {
            let (first, words) = (start(case), lesson.notes.template.with_roles(&case.roles));
            let mut session = first.clone();
            for (_, own) in solution(case) {
                imitate(&mut session, if below(2) == 0 { own } else { commands[below(commands.len())].1 });
                let end_us = session.playhead_us() + case.turn_ms * 1_000;
                while case.evaluate(&session).is_none() && session.playhead_us() < end_us {
                    let sentence = &words.lacks[case.unmet_check(&session).unwrap()];
                    assert!(is_true(sentence, &first, &session), "{sentence} {}", session.run().to_link());
                    session.step();
                }
                if case.evaluate(&session).is_some() {
                    break;
                }
            }
        }
    }
}
