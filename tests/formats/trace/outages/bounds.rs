//! The true duration of an outage lies within the reported bounds, however the logs were damaged.

use super::model::{Cluster, Outage, Statement};
use super::wording::{System, foreign};
use crate::seeds::seeds;
use crate::trace::files::try_import;
use raftwerk::internal::report::ElectionRow;
use raftwerk::internal::report::log_report as report;

/// Each file's name, and its lines with their true times.
type Logs = Vec<(String, Vec<(u64, String)>)>;

fn logs(cluster: &Cluster, system: System) -> Logs {
    let mut logs: Logs = (0..cluster.size()).map(|node| (format!("n{node}.log"), Vec::new())).collect();
    for &line in &cluster.lines {
        logs[line.node].1.extend(system.lines(line, cluster.size()).into_iter().map(|text| (line.at_ms, text)));
    }
    logs
}

/// Drops some nodes, cuts the others at both ends, rotates them, drops rotated files, and adds another program's lines.
fn damage(logs: &Logs, cluster: &mut Cluster) -> Logs {
    let mut below = |end: usize| cluster.pick(end);
    let mut damaged = Logs::new();
    for (name, lines) in logs {
        let (start, end) = (below(2) * below(lines.len() / 2), lines.len() - below(2) * below(lines.len() / 2));
        let mut kept = Vec::new();
        for pair in lines[start..end].windows(2) {
            kept.push(pair[0].clone());
            if below(4) == 0 {
                let at_ms = pair[0].0.midpoint(pair[1].0);
                kept.push((at_ms, foreign(at_ms)));
            }
        }
        let is_dropped = below(4) == 0;
        for (age, piece) in kept.chunks(kept.len() / 3 + 1 + below(2 * kept.len())).rev().enumerate() {
            if !is_dropped && below(5) > 0 {
                damaged.push((format!("{name}.{age}"), piece.to_vec()));
            }
        }
    }
    damaged
}

fn rows(logs: &Logs) -> Vec<ElectionRow> {
    let text = |lines: &[(u64, String)]| lines.iter().map(|(_, text)| text.as_str()).collect::<String>();
    let files: Vec<_> = logs.iter().map(|(name, lines)| (name, text(lines))).collect();
    try_import(&files, "")
        .map_or(Vec::new(), |import| report(&import).into_iter().flat_map(|it| it.elections).collect())
}

/// What is untrue about the rows.
#[expect(clippy::cast_precision_loss, reason = "the runs last a day at most")]
fn errors(cluster: &Cluster, logs: &Logs, rows: &[ElectionRow]) -> Vec<String> {
    let (mut errors, mut previous) = (Vec::new(), None);
    for row in rows {
        let place = cluster.outages.iter().position(|outage| Some(outage.term) == row.term);
        if previous.zip(place).is_some_and(|(previous, place)| place > previous + 1) && !row.may_follow_unlisted {
            errors.push(format!("an election is missing before {:?}", row.cells));
        }
        previous = place;
        let true_ms = match (place, &row.min_between) {
            (Some(place), _) => cluster.outages[place].to_ms - cluster.outages[place].from_ms,
            (None, Some(lines)) => {
                let log = logs.iter().find(|(name, _)| *name == lines.to.file).expect("a cited file");
                // An outage that the old leader itself ends has no election.
                let Some(ms) = cluster.outage_ms(log.1[lines.to.line as usize - 1].0) else { continue };
                ms
            }
            (None, None) => continue,
        } as f64;
        if row.leaderless_min_ms > Some(true_ms) || row.leaderless_max_ms.is_some_and(|ms| ms < true_ms) {
            errors.push(format!("{true_ms} ms is not {:?}: {:?}, {:?}", row.cells, row.min_between, row.max_between));
        }
    }
    errors
}

/// The rows of complete logs that lack a cause or a duration. "Unknown" is always true, so the bounds alone allow it.
fn omissions<'a>(
    cluster: &'a Cluster,
    system: System,
    rows: &'a [ElectionRow],
) -> impl Iterator<Item = &'a [String; 5]> {
    let says_too_little = move |(outages, row): &(&[Outage], &ElectionRow)| {
        let during = cluster.lines.iter().filter(|line| (outages[0].to_ms..=outages[1].to_ms).contains(&line.at_ms));
        let logs =
            |filter: fn(Statement) -> bool| during.clone().any(|it| it.term == outages[0].term && filter(it.statement));
        // Kafka logs no transfer and no higher term, so only the leader's own reasons are certain to show.
        let states_cause =
            !matches!(system, System::Kafka) || logs(|it| matches!(it, Statement::QuorumLost | Statement::Signal));
        let (duration, is_quorum_lost) = (&row.cells[3], logs(|it| matches!(it, Statement::QuorumLost)));
        states_cause && row.cause == "unknown"
            || !duration.contains(|letter: char| letter.is_ascii_digit())
            || is_quorum_lost && (row.cause == "timeout" || duration.contains("unknown"))
    };
    cluster.outages.windows(2).zip(&rows[1..]).filter(says_too_little).map(|(_, row)| &row.cells)
}

fn check(system: System) {
    let (mut wrong, mut outages, mut bounded, mut bounded_in_damaged) = (Vec::new(), 0, 0, 0);
    let has_both = |row: &&ElectionRow| row.leaderless_min_ms.and(row.leaderless_max_ms).is_some();
    // These seeds have rare incidents, such as two elections in one millisecond or a partition that heals during one.
    for seed in seeds(40).chain([157, 212, 237, 277, 315, 605, 680, 748, 1012, 2359, 3924]) {
        let mut cluster = Cluster::run(seed);
        let complete = logs(&cluster, system);
        for variant in 0..5 {
            let logs = if variant == 0 { complete.clone() } else { damage(&complete, &mut cluster) };
            let rows = rows(&logs);
            let mut errors = errors(&cluster, &logs, &rows);
            if variant == 0 {
                outages += rows.len() - 1;
                if rows.iter().map(|row| row.term).eq(cluster.outages.iter().map(|outage| Some(outage.term))) {
                    errors.extend(omissions(&cluster, system, &rows).map(|row| format!("{row:?} says too little")));
                } else {
                    errors.push(format!("the terms are {:?}", Vec::from_iter(rows.iter().map(|row| row.term))));
                }
            }
            *if variant == 0 { &mut bounded } else { &mut bounded_in_damaged } += rows.iter().filter(has_both).count();
            if !errors.is_empty() {
                let folder = format!("{}/outages/{system:?}-{seed}-{variant}", env!("CARGO_TARGET_TMPDIR"));
                std::fs::create_dir_all(&folder).expect("a folder");
                for (name, lines) in &logs {
                    let text: String = lines.iter().map(|(_, text)| text.as_str()).collect();
                    std::fs::write(format!("{folder}/{name}"), text).expect("a file");
                }
                wrong.extend(errors.into_iter().map(|error| format!("{folder}: {error}")));
            }
        }
    }
    println!(
        "{system:?}: both bounds for {bounded} of {outages} outages, and {bounded_in_damaged} times in damaged logs"
    );
    assert!(wrong.is_empty(), "{} errors:\n{}", wrong.len(), wrong.join("\n"));
    assert!(bounded * 3 > outages * 2 && bounded_in_damaged * 4 > outages);
}

#[test]
fn etcd_outages_lie_within_their_bounds() {
    check(System::Etcd);
}

#[test]
fn hashicorp_outages_lie_within_their_bounds() {
    check(System::Nomad);
}

#[test]
fn kafka_outages_lie_within_their_bounds() {
    check(System::Kafka);
}
