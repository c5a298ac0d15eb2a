//! For a state that Raft has reached, the search finds a history that leads to it.

use crate::common::new_run;
use crate::properties::random::Random;
use crate::seeds::{is_quick, seeds};
use raftwerk::internal::setup::history::{Answer, find};
use raftwerk::internal::setup::{Column, Problem, Role, Row, Table};
use raftwerk::raft::{Family, ProtocolSettings, ReplicaId, RoleKind};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{Command, EventName, Groups, Sim};

fn terms(sim: &Sim, id: ReplicaId) -> Vec<u32> {
    let log = sim.log(id).or_else(|| sim.disk_log(id)).unwrap();
    (0..log.end_offset()).map(|offset| log.get(offset).unwrap().epoch).collect()
}

fn fault(sim: &Sim, random: &mut Random) -> Option<Command> {
    let ids: Vec<ReplicaId> = sim.ids().collect();
    let replica = random.pick(&ids);
    let leaders: Vec<ReplicaId> = sim.ids().filter(|&id| sim.status(id).unwrap().role == RoleKind::Leader).collect();
    Some(match random.below(12) {
        0 => Command::Crash { replica, keep_unflushed: true },
        1 | 2 => Command::Restart { replica, is_wiped: false },
        3 => {
            let mut groups = Groups::default();
            ids.iter().for_each(|&id| groups.put(id, random.pick(&[0, 1])));
            Command::Partition { groups }
        }
        4 => Command::Heal,
        5 => Command::RunNow { event: sim.campaign(replica)? },
        6 | 7 => match sim.next_event()?.name {
            EventName::Delivery { from, to, number, is_copy } => Command::Drop { from, to, number, is_copy },
            _ => return None,
        },
        _ if leaders.is_empty() => return None,
        _ => Command::Append { replica: random.pick(&leaders), key: 0, value: sim.steps(), count: 1 },
    })
}

/// The last state of a random run that has at most a random number of terms and entries, up to six and ten.
pub fn reached(seed: u64) -> Session {
    let mut random = Random::new(seed);
    let mut run = new_run(Family::Classic, random.pick(&[2, 3, 3, 4, 5, 5, 5]), seed);
    if let ProtocolSettings::Classic(raft) = &mut run.protocol {
        (raft.rules.no_op, raft.batch) = (random.below(3) == 0, random.pick(&[1, 16, 16, 16]));
    }
    let (mut session, pace, term_max) =
        (Session::from_run(run).unwrap(), random.pick(&[2, 5, 15]), 3 + random.below(4));
    let is_small =
        |sim: &Sim| sim.ids().all(|id| sim.status(id).unwrap().epoch <= term_max && terms(sim, id).len() <= 10);
    while is_small(session.sim()) && session.position() < 3_000 {
        let command = (random.below(pace) == 0).then(|| fault(session.sim(), &mut random)).flatten();
        if command.is_none_or(|command| session.act(command).is_err()) && !session.step() {
            break;
        }
        session.forget_others();
    }
    session.seek(session.position().saturating_sub(1 + u64::from(random.below(20))));
    session
}

#[test]
fn states_of_random_runs_get_a_history_that_replays_to_them() {
    let (mut misses, mut inexact) = (Vec::new(), 0);
    for seed in seeds(500) {
        let session = reached(seed);
        let (table, sim) = (Table::at_moment(&session), session.sim());
        let found = match find(&table, &mut |_| ()) {
            Answer::Found(found) => found,
            Answer::NotFound => {
                let rows = table.rows.iter().map(|row| {
                    format!(
                        "{:?} {:?}",
                        row.role,
                        [Column::Log, Column::Term, Column::Vote, Column::Commit].map(|it| row.get(it))
                    )
                });
                println!("seed {seed}:\n  {}", rows.collect::<Vec<_>>().join("\n  "));
                misses.push(seed);
                continue;
            }
            other => panic!("seed {seed}: {other:?}"),
        };
        let replay = Session::from_run(Run::from_link(&found.run.to_link()).unwrap().unwrap()).unwrap();
        assert!(replay.base().starts.is_empty() && replay.sim().violations().is_empty(), "seed {seed}");
        assert!(replay.commands().iter().all(|it| !matches!(it.command, Command::Edit { .. })), "seed {seed}");
        let mut is_exact = true;
        for id in sim.ids() {
            let [(real, is_up), (again, is_up_again)] =
                [sim, replay.sim()].map(|sim| (sim.status(id).unwrap(), sim.replica(id).is_some()));
            let [commit, commit_again] = [real, again].map(|it| it.committed.filter(|_| is_up).unwrap_or(0));
            assert_eq!(
                (terms(sim, id), real.epoch, is_up),
                (terms(replay.sim(), id), again.epoch, is_up_again),
                "seed {seed}"
            );
            // The table leaves no vote and a commit index of 0 empty.
            assert!(
                real.voted.is_none_or(|it| again.voted == Some(it)) && (commit == 0 || commit == commit_again),
                "seed {seed}"
            );
            assert!(!is_up || real.role == again.role, "seed {seed}");
            is_exact &= (real.voted, commit) == (again.voted, commit_again);
        }
        inexact += u32::from(!is_exact);
    }
    println!("missed {}, and {inexact} differ in an empty cell", misses.len());
    // A tenth of the seeds is too small a sample for 95 %.
    assert!(misses.len() * if is_quick() { 10 } else { 20 } <= seeds(500).count(), "{misses:?}");
}

fn typed(logs: &[&str]) -> Table {
    let mut table = Table::empty(&Run::of(Family::Classic));
    table.rows = vec![Row::default(); logs.len()];
    table.rows.iter_mut().zip(logs).for_each(|(row, log)| row.set(Column::Log, *log));
    table
}

#[test]
fn the_figures_of_the_paper_have_histories() {
    let figure_7 = [
        "1 1 1 4 4 5 5 6 6 6",
        "1 1 1 4 4 5 5 6 6",
        "1 1 1 4",
        "1 1 1 4 4 5 5 6 6 6 6",
        "1 1 1 4 4 5 5 6 6 6 7 7",
        "1 1 1 4 4 4 4",
        "1 1 1 2 2 2 3 3 3 3 3",
    ];
    for logs in [
        &["5 6 7", "5 8", "5 8"][..],
        &figure_7,
        &["1 2 4", "1 2", "1 2", "1", "1 3"],
        &["1 3", "1 3", "1 3", "1 3", "1 3"],
        &["1 1"],
    ] {
        let Answer::Found(found) = find(&typed(logs), &mut |_| ()) else { panic!("{logs:?}") };
        let replay = Session::from_run(found.run).unwrap();
        let shown = |id| terms(replay.sim(), id).iter().map(u32::to_string).collect::<Vec<_>>().join(" ");
        assert_eq!(replay.sim().ids().map(shown).collect::<Vec<_>>(), logs);
    }
}

#[test]
fn a_state_without_a_history_reports_a_reason_or_the_search_limit() {
    let answer = |logs: &[&str]| find(&typed(logs), &mut |_| ());
    assert!(
        matches!(answer(&["1 2", "2 2", "1"]), Answer::Unreachable(it) if matches!(it.problem, Problem::PrefixDiffers { .. }))
    );
    assert!(matches!(answer(&["2 1", "", ""]), Answer::Unreachable(_)));
    assert!(matches!(answer(&["one", "", ""]), Answer::Invalid(_)));
    assert_eq!(answer(&["51", "51", "51"]), Answer::Unsupported);
}

fn replayed(table: &Table) -> Session {
    match find(table, &mut |_| ()) {
        Answer::Found(found) => Session::from_run(found.run).unwrap(),
        other => panic!("{other:?}"),
    }
}

#[test]
fn a_leader_without_a_term_may_be_stale_and_is_refuted_only_if_no_term_fits() {
    let led = |logs: &[&str]| {
        let mut table = typed(logs);
        table.rows[0].role = Role::Leader;
        table
    };
    let status = replayed(&led(&["1 1", "1 2", "1 2"])).sim().status(ReplicaId(0)).unwrap();
    assert_eq!((status.role, status.epoch), (RoleKind::Leader, 1));
    assert!(matches!(find(&led(&["1", "1 1"]), &mut |_| ()), Answer::Unreachable(_)));
}

#[test]
fn a_node_without_a_role_may_lead_but_a_stored_follower_may_not() {
    let mut table = typed(&["1", "1", "1"]);
    table.rows.iter_mut().for_each(|row| row.set(Column::Commit, "1"));
    assert!(Table::at_moment(&replayed(&table)).rows.iter().all(|row| row.get(Column::Commit) == "1"));
    assert_eq!(serde_json::from_value::<Table>(serde_json::json!(table)).unwrap(), table);
    table.rows = vec![serde_json::from_str(r#"{"role":"follower","cells":{"log":"1"},"delays":{}}"#).unwrap(); 3];
    assert!(Table::at_moment(&replayed(&table)).rows.iter().all(|row| row.role == Role::Follower));
}

#[test]
fn partly_given_states_of_random_runs_are_never_unreachable_and_nearly_always_found() {
    const COLUMNS: [Column; 4] = [Column::Log, Column::Term, Column::Vote, Column::Commit];
    let mut misses = Vec::new();
    for seed in seeds(110) {
        let (whole, mut random) = (Table::at_moment(&reached(seed)), Random::new(seed));
        for given in ["roles", "commits", "random cells"] {
            let mut table = whole.clone();
            for row in &mut table.rows {
                let mut keeps = |name| given == name || given == "random cells" && random.below(2) == 0;
                let real = std::mem::take(row);
                row.choose_role(keeps("roles").then_some(real.role));
                for (column, is_kept) in COLUMNS.into_iter().zip([true, keeps(""), keeps(""), keeps("commits")]) {
                    row.set(column, if is_kept { real.get(column) } else { "" });
                }
            }
            match find(&table, &mut |_| ()) {
                Answer::Found(found) => {
                    let end = Table::at_moment(&Session::from_run(found.run).unwrap());
                    for (row, end) in table.rows.iter().zip(&end.rows) {
                        assert!(row.chosen_role().is_none_or(|role| role == end.role), "seed {seed}, {given}");
                        assert!(
                            COLUMNS.iter().all(|&it| ["", end.get(it)].contains(&row.get(it))),
                            "seed {seed}: {row:?}, {end:?}"
                        );
                    }
                }
                Answer::NotFound => misses.push(format!("seed {seed}, {given}: {:?}", table.rows)),
                other => panic!("seed {seed}, {given}: {other:?}"),
            }
        }
    }
    println!("missed {}:\n{}", misses.len(), misses.join("\n"));
    assert!(misses.len() <= 1 + seeds(110).count() / 30);
}

#[test]
fn each_chapter_of_a_history_agrees_with_the_cluster_beside_it() {
    let claim =
        regex::Regex::new(r"[Nn]odes? ([\d, ]+(?: and \d)?) (won term|received|appended)[^.,]*?(\d+)[.,]").unwrap();
    let mut claims = 0;
    for seed in seeds(40) {
        let report = raftwerk::internal::report::history(&Table::at_moment(&reached(seed)), &mut |_| ());
        let Some(link) = report["fragment"].as_str() else { continue };
        let mut session = Session::from_run(Run::from_link(link).unwrap().unwrap().rewound()).unwrap();
        for chapter in session.base().chapters.clone() {
            let (before, text, mut commands) = (session.sim().clone(), &chapter.text, Vec::new());
            while session.position() < chapter.position && session.step() {
                commands.extend(session.sim().last_step().iter().map(|it| format!("{:?}", it.kind)));
            }
            for (command, words) in [("Command(Crash", "crashed"), ("Command(Drop", "were lost")] {
                assert_eq!(
                    commands.iter().any(|it| it.starts_with(command)),
                    text.contains(words),
                    "seed {seed}: {text}"
                );
            }
            let (sim, mut changed) = (session.sim(), Vec::new());
            for (_, [nodes, verb, number]) in claim.captures_iter(text).map(|it| it.extract()) {
                for id in nodes.matches(char::is_numeric).map(|node| ReplicaId(node.parse::<u8>().unwrap() - 1)) {
                    let status = sim.status(id).unwrap();
                    if verb == "won term" {
                        assert_eq!(
                            (status.role, status.epoch),
                            (RoleKind::Leader, number.parse().unwrap()),
                            "seed {seed}: {text}"
                        );
                    } else {
                        assert_eq!(terms(sim, id).len().to_string(), number, "seed {seed}: {text}");
                        changed.push(id);
                    }
                    claims += 1;
                }
            }
            assert!(
                sim.ids().all(|id| changed.contains(&id) == (terms(&before, id) != terms(sim, id))),
                "seed {seed}: {text}"
            );
        }
    }
    assert!(claims > 0);
}
