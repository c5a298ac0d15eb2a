//! The checks of messages, on recordings of the simulated Raft. `RAFTWERK_SEEDS=0..1000` selects more runs.

use crate::seeds::{is_quick, seeds};
use crate::trace::files::text;
use crate::trace::recording::{Recording, join};
use raftwerk::internal::page::logs::ImportedLogs;
use raftwerk::internal::report::log_report as report;
use raftwerk::internal::report::{ElectionRow, SectionReport};
use raftwerk::raft::{Impact, Variant};
use std::collections::{BTreeMap, BTreeSet};

const STEPS: u32 = 1_500;

fn check(lines: &[(f64, String)]) -> SectionReport {
    let import = text(join(lines));
    assert_eq!((import.understood, import.sections.len()), (lines.len(), 1));
    report(&import).remove(0)
}

fn assert_clean(report: &SectionReport, run: &str) {
    assert!(report.faults.is_empty(), "{run}: {:#?}", report.faults[0]);
}

#[test]
fn a_correct_raft_gives_no_finding_despite_overlapping_handlers_late_sends_and_crashes() {
    let (mut complete, mut with_snapshots) = (0, 0);
    // The excerpt of seed 100 starts within a handler whose response has no term.
    for seed in seeds(40).chain([100]) {
        let lines = Recording::new(seed, "", STEPS).lines(true);
        let report = check(&lines);
        assert_clean(&report, &format!("seed {seed}"));
        complete += u64::from(report.unchecked.iter().all(|it| it.code != "commit" && it.code != "majority"));
        with_snapshots += u64::from(lines.iter().any(|(_, line)| line.contains("snapshot_answer")));

        let cut = usize::try_from(seed).unwrap() * 37 % (lines.len() / 2);
        assert_clean(&check(&lines[cut..]), &format!("seed {seed} from line {cut}"));
        // The recorder leaves out the values that it cannot establish.
        let field = ["index", "log_term", "entries", "commit"][cut % 4];
        let without_field = |(place, (time, line)): (usize, &(f64, String))| {
            (*time, if place % 97 == 96 { line.replace(&format!("\"{field}\""), "\"other\"") } else { line.clone() })
        };
        let partial: Vec<_> = lines.iter().enumerate().map(without_field).collect();
        assert_clean(&check(&partial), &format!("seed {seed} without some of {field}"));
        // A program may print only some of a call's lines.
        let omitted = cut % 14 + 1;
        let stage = |line: &str| usize::from(line.contains("\"receive\"")) + 2 * usize::from(line.contains("_answer"));
        let is_omitted = |line: &str| line.contains("message") && omitted >> stage(line) & 1 == 1;
        let rest: Vec<_> = lines.into_iter().filter(|(_, line)| !is_omitted(line)).collect();
        assert_clean(&check(&rest), &format!("seed {seed} without the stages {omitted:04b}"));
    }
    let runs = seeds(40).count() as u64;
    assert!(
        is_quick() || (complete * 10 > runs * 8 && with_snapshots * 10 > runs),
        "{complete} and {with_snapshots} of {runs}"
    );
}

#[test]
fn votes_that_may_be_pre_votes_are_not_checked() {
    let vote = regex::Regex::new(r#""type":"(?:pre_)?(vote\w*)",(.*)"#).unwrap();
    let value = regex::Regex::new(r#""(?:term|index|log_term|ok)":\w+"#).unwrap();
    let mut runs_with_pre_votes = 0;
    for seed in 0..12 {
        let mut lines = Recording::new(seed, "", STEPS).lines(true);
        if !lines.iter().any(|(_, line)| line.contains("pre_vote")) {
            continue;
        }
        runs_with_pre_votes += 1;
        for (_, line) in lines.iter_mut().filter(|(_, line)| vote.is_match(line)) {
            *line = value.replace_all(&vote.replace(line, r#""type":"$1",$2"#), r#""omitted":0"#).into_owned();
        }
        let report = check(&lines);
        assert_clean(&report, &format!("seed {seed}"));
        assert!(report.unchecked.iter().any(|it| it.code == "one_vote"), "seed {seed}");
    }
    assert!(runs_with_pre_votes > 0);
}

#[test]
fn safe_variants_give_no_finding() {
    // The recordings have a fixed membership.
    let is_safe = |&&variant: &&Variant| variant.impact() != Impact::Unsafe || variant == Variant::CommitIfOnAll;
    for variant in Variant::ALL.iter().filter(is_safe) {
        for seed in seeds(4) {
            let lines = Recording::new(seed + 1_000, variant.name(), STEPS).lines(true);
            assert_clean(&check(&lines), &format!("{}, seed {seed}", variant.name()));
        }
    }
}

/// The rows of the manual's table of planted bugs: each change, and its usual first finding.
fn documented_bugs() -> BTreeMap<&'static str, BTreeSet<&'static str>> {
    let manual = include_str!("../../../docs/maintaining/log-checker.md");
    let rows = manual.lines().skip_while(|line| !line.starts_with("| Planted bug")).skip(2);
    let names = |cell: &'static str| cell.split('`').skip(1).step_by(2);
    let cells = rows.take_while(|line| line.starts_with('|')).map(|row| row.split('|').collect::<Vec<_>>());
    cells.flat_map(|cells| names(cells[1]).map(move |change| (change, names(cells[2]).collect()))).collect()
}

#[test]
fn planted_bugs_are_found_as_documented() {
    let bugs = documented_bugs();
    // These bugs rarely show, so their search starts at a run in which they do.
    let first_seeds = BTreeMap::from([("vote_on_disk", 55), ("volatile_vote", 55), ("clear_vote_on_append", 171)]);
    let mut unsafe_variants = Variant::ALL.iter().filter(|variant| variant.impact() == Impact::Unsafe);
    assert!(unsafe_variants.all(|variant| bugs.contains_key(variant.name())), "the manual omits a variant");
    for (change, codes) in bugs.into_iter().filter(|(_, codes)| !codes.is_empty()) {
        let first_code = |seed| Some(check(&Recording::new(seed, change, STEPS).lines(true)).faults.first()?.code);
        let seed = first_seeds.get(change).copied().unwrap_or(0);
        assert!((seed..seed + 25).filter_map(first_code).any(|code| codes.contains(code)), "{change}");
    }
}

/// Prints the figures of the manual's table: `cargo test --test formats -- --ignored --nocapture detection`.
#[test]
#[ignore = "a measurement"]
fn detection_rates() {
    for change in documented_bugs().into_keys() {
        let (mut codes, mut unsafe_runs, mut missed) = (BTreeMap::<_, u32>::new(), 0, 0);
        for seed in seeds(200) {
            let mut recording = Recording::new(seed, change, STEPS);
            let first = check(&recording.lines(true)).faults.first().map(|fault| fault.code);
            first.into_iter().for_each(|code| *codes.entry(code).or_default() += 1);
            unsafe_runs += u32::from(!recording.sim.violations().is_empty());
            missed += u32::from(!recording.sim.violations().is_empty() && first.is_none());
        }
        println!("{change}: {codes:?}; {unsafe_runs} runs broke a safety property, {missed} of them without a finding");
    }
}

#[test]
fn the_replay_shows_only_terms_and_entries_that_the_nodes_have() {
    let mut entries = 0;
    for seed in seeds(20) {
        let mut recording = Recording::new(seed, "", STEPS);
        let lines = recording.lines(false);
        let mut replay = ImportedLogs::new(&join(&lines)).expect("a log").replay.expect("a trace");
        for (time, states) in &recording.states {
            replay.go_to(lines.partition_point(|line| line.0 <= time + 1e-9));
            for (inferred_node, (term, log)) in
                replay.minds().iter().zip(states).filter_map(|(inferred_node, it)| Some((inferred_node, it.as_ref()?)))
            {
                assert!(inferred_node.term <= Some(*term), "seed {seed} at {time}");
                let first = log.keys().next().copied().unwrap_or(u64::MAX);
                for (index, term) in inferred_node.log.range(first..) {
                    assert_eq!(log.get(index), Some(term), "seed {seed} at {time}, index {index}");
                    entries += 1;
                }
            }
        }
    }
    assert!(is_quick() || entries > 5_000, "{entries}");
}

#[test]
fn the_tolerant_reader_gives_the_same_events_as_the_fast_one() {
    let log = join(&Recording::new(2, "one_vote", STEPS).lines(true));
    let in_group = |name| log.replace("}\n", &format!(",\"group\":\"{name}\"}}\n"));
    for (log, sections) in [(log.clone(), 1), (in_group("100") + &in_group("n2-101"), 2)] {
        let (fast, tolerant) = (text(&log), text(log.replace("{\"time\"", "x { \"time\"")));
        assert_eq!((fast.sections.len(), tolerant.sections.len()), (sections, sections));
        assert_eq!(fast.sections[0].trace.events, tolerant.sections[0].trace.events);
        assert_eq!(report(&fast)[0].faults, report(&tolerant)[0].faults);
    }
}

#[test]
fn the_time_from_a_leaders_crash_to_the_next_election_lies_within_the_bounds() {
    let mut bounded = 0;
    for seed in seeds(20) {
        let mut recording = Recording::new(seed, "", STEPS);
        let rows = check(&recording.lines(true)).elections;
        for (previous, row) in rows.iter().zip(&rows[1..]).filter(|(_, row)| row.leader.is_some()) {
            let leadership = |row: &ElectionRow| recording.leaderships[&row.term.expect("a term")];
            let ((_, crashed), (elected, _)) = (leadership(previous), leadership(row));
            // A leader that loses its majority is out of office before it crashes, so this is itself a lower bound.
            let Some(after_crash_ms) = crashed.map(|crashed| (elected - crashed) * 1e3).filter(|&ms| ms > 0.0) else {
                continue;
            };
            // The recorder rounds its times.
            assert!(row.leaderless_max_ms.is_none_or(|most| most + 0.2 >= after_crash_ms), "seed {seed}: {row:?}");
            assert!(row.leaderless_min_ms.is_none_or(|least| least - 0.2 <= after_crash_ms), "seed {seed}: {row:?}");
            bounded += u32::from(row.leaderless_min_ms.and(row.leaderless_max_ms).is_some());
        }
    }
    assert!(is_quick() || bounded >= 10, "{bounded}");
}
