//! Replays recorded runs of Kafka's `KafkaRaftClient` and compares every step. `README.md` describes the recordings.

mod cluster;
mod notation;
mod recording;
mod replay;

use crate::seeds::{has_all_cases, sample};
use raftwerk::raft::kraft::Behaviour;
use raftwerk::raft::{ExecutorMode, Family, checks};
use recording::Recording;
use replay::{Mismatch, replay};
use std::collections::BTreeSet;
use std::sync::LazyLock;

static RANDOM: LazyLock<Vec<Recording>> = LazyLock::new(|| recording::read(include_bytes!("random.jsonl.gz")));
static SCRIPTED: LazyLock<Vec<Recording>> = LazyLock::new(|| recording::read(include_bytes!("scripted.jsonl.gz")));

/// The scripted recordings whose last step shows a difference that `docs/reference/kraft.md` lists.
const DOCUMENTED: [(&str, &[&str]); 5] = [
    ("voters-after-truncation", &[r#"node 3 voters: Kafka "1,2,3", Raftwerk "1,2,3,4""#]),
    (
        "snapshot-then-truncation",
        &[
            "node 3 timeout: Kafka -1, Raftwerk 10090",
            "node 3 voter: Kafka false, Raftwerk true",
            r#"node 3 voters: Kafka "", Raftwerk "1,2,3""#,
        ],
    ),
    ("acknowledgement-after-removal", &[r#"node 3 role: Kafka "down", Raftwerk "leader""#]),
    (
        "end-epoch-to-empty-disk",
        &[
            "only Raftwerk sent 3010 3<1#37 EndQuorumEpoch NONE leader=3 epoch=1",
            "only Raftwerk sent 3010 1>3#34 Fetch epoch=1 last=0@0 hwm=-1",
            r#"node 1 role: Kafka "down", Raftwerk "follower""#,
        ],
    ),
    (
        "idle-leader",
        &[
            "only Raftwerk sent 4802 3>1#37 BeginQuorumEpoch leader=3 epoch=1",
            "only Raftwerk sent 4802 3>2#36 BeginQuorumEpoch leader=3 epoch=1",
        ],
    ),
];

fn assert_as_documented(recording: &Recording, mode: ExecutorMode) {
    let expected = DOCUMENTED.iter().find(|(name, _)| *name == recording.name).map(|(_, differences)| Mismatch {
        step: recording.steps.len() - 1,
        differences: differences.iter().map(|&it| it.to_owned()).collect(),
    });
    assert_eq!(replay(recording, Behaviour::default(), mode), expected, "{}", recording.name);
}

/// Also counts the rules that the recordings reach, which would otherwise need a second replay.
#[test]
fn every_step_agrees_with_kafka_except_where_documented() {
    assert_eq!((RANDOM.len(), SCRIPTED.len()), (312, 12));
    let mut outcomes = BTreeSet::new();
    for recording in sample(&*RANDOM).chain(&*SCRIPTED) {
        let ((), checks) = checks::record(|| assert_as_documented(recording, ExecutorMode::SeparateEvents));
        outcomes.extend(checks.iter().map(|check| (check.rule.id, check.passed)));
    }
    if !has_all_cases() {
        return;
    }

    let rules: Vec<_> = Family::KRaft.rulebook().iter().flat_map(|(_, rules)| *rules).map(|rule| rule.id).collect();
    let with_outcomes = |wanted: &[Option<bool>]| -> Vec<_> {
        let seen =
            |rule| [None, Some(false), Some(true)].into_iter().filter(|&it| outcomes.contains(&(rule, it))).collect();
        rules.iter().copied().filter(|&rule| Vec::as_slice(&seen(rule)) == wanted).collect()
    };
    let unreached = with_outcomes(&[]);
    println!("The recordings reach {} of {} rules, but not {unreached:?}.", rules.len() - unreached.len(), rules.len());
    assert_eq!(unreached, ["kraft-keep-committed", "kraft-upgradable", "kraft-known-directories"]);
    assert_eq!(with_outcomes(&[Some(true)]), ["kraft-dynamic-quorum", "kraft-flushes"], "conditions that never fail");
    assert_eq!(with_outcomes(&[Some(false)]), [""; 0], "conditions that never hold");
}

#[test]
fn the_one_poll_mode_agrees_too() {
    for recording in sample(RANDOM.iter().chain(&*SCRIPTED)) {
        assert_as_documented(recording, ExecutorMode::OnePoll);
    }
}

#[test]
fn behaviour_2_still_differs_at_the_last_step_of_each_finding() {
    let findings: Vec<_> = RANDOM.iter().chain(&*SCRIPTED).filter(|it| it.finding.is_some()).collect();
    assert_eq!(findings.len(), 73);
    for recording in findings {
        let step = replay(recording, Behaviour::V2, ExecutorMode::SeparateEvents).map(|mismatch| mismatch.step);
        assert_eq!(step, Some(recording.steps.len() - 1), "{}", recording.name);
    }
}
