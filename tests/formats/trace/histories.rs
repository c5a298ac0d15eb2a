//! Logs in which terms repeat, because a cluster started over or there are several clusters.

use crate::trace::files::{case, cluster, fault_lines, import, leaders, table, text, titles};
use crate::trace::servers::log;
use raftwerk::internal::report::log_report as report;
use raftwerk::internal::text::stable_section_title;

const NONE: [u32; 0] = [];

/// Expands lines of the form `second member statement term [leader]`.
fn etcd(lines: &[&str]) -> String {
    let expand = |line: &&str| {
        let words: Vec<_> = line.split(' ').collect();
        let (id, term) = (words[1], words[3]);
        let statement = match words[2] {
            "wins" => format!("{id} became leader at term {term}"),
            "follows" => format!("raft.node: {id} elected leader {} at term {term}", words[4]),
            _ => format!("newRaft {id} [peers: [], term: {term}, commit: 0, applied: 0, lastindex: 0, lastterm: 0]"),
        };
        format!("2025-06-02 08:00:{}.000 {statement}\n", words[0])
    };
    ["00 a wins 5", "00 b follows 5 a", "00 c follows 5 a"].iter().chain(lines).map(expand).collect()
}

/// One run of a Kafka node, which starts in an epoch and then campaigns.
fn kafka(minute: u32, id: u32, directory: &str, epoch: u32) -> String {
    let prefix = format!("[2025-06-02 08:{minute:02}:00,000] INFO [RaftManager id={id}] Completed transition to");
    format!(
        "{prefix} Unattached(epoch={epoch}, voters=[1, 2, 3]) from null\n\
         {prefix} CandidateState(localId={id}, localDirectoryId={directory},epoch={}, retries=1) from Unattached()\n",
        epoch + 1
    )
}

#[test]
fn a_real_restore_and_a_real_wipe_each_start_a_section() {
    let import = import(&cluster("etcd-restore"));
    let expected = ["Run 1", "Run 2, restored from a snapshot", "Run 3, restarted without data"];
    assert_eq!(titles(&import), expected);
    assert_eq!([0, 1, 2].map(|section| stable_section_title(&import, section)), expected);
    assert_eq!((leaders(&import).join(", "), fault_lines(&import)), ("2 n3, 2 n3, 2 n2".into(), vec![]));
    assert!(table(&import)[2].contains("05:19:30") && import.sections[2].trace.events[0].at_us < 1_000_000);
    assert!(report(&import)[1].notes[0].starts_with("A new history starts here (restored from a snapshot)."));
}

#[test]
fn the_log_of_any_one_member_shows_the_restore() {
    for file in cluster("etcd-restore") {
        let lines = file.1.lines().take_while(|line| !line.contains("05:19:29"));
        let import = text(lines.collect::<Vec<_>>().join("\n"));
        assert_eq!((import.sections.len(), fault_lines(&import)), (2, vec![]), "{}", file.0);
    }
}

#[test]
fn a_majority_that_is_reset_together_starts_a_section_even_before_an_election() {
    for (term, title) in [(0, "Run 2, restarted without data"), (3, "Run 2, restarted with older data")] {
        let import = text(etcd(&[&format!("10 a starts {term}"), &format!("11 b starts {term}")]));
        assert_eq!((titles(&import), fault_lines(&import)), (vec!["Run 1".into(), title.into()], vec![]));
    }
}

#[test]
fn members_that_lose_their_disks_in_a_running_cluster_remain_violations() {
    let faults = |lines: &[&str]| fault_lines(&text(etcd(lines)));
    assert_eq!(faults(&["10 b starts 0", "10 c starts 0", "11 b follows 5 a"]), [4, 5]);
    let one_by_one = ["10 c starts 0", "11 c follows 5 a", "20 a starts 0", "21 b wins 6", "22 a follows 6 b"];
    assert_eq!(faults(&one_by_one), [4, 6]);
    assert_eq!(faults(&["10 c starts 0", "11 b wins 5", "11 c follows 5 b"]), [4, 5]);
    let before_a_restore =
        ["10 c starts 0", "11 c follows 5 a", "20 a starts 0", "20 b starts 0", "20 c starts 0", "21 c wins 2"];
    assert_eq!(faults(&before_a_restore), [4]);
}

#[test]
fn a_violation_within_a_new_history_is_found() {
    assert_eq!(fault_lines(&text(etcd(&["10 a starts 0", "10 b starts 0", "11 a wins 2", "12 b wins 2"]))), [7]);
}

#[test]
fn a_reformatted_kafka_node_is_a_new_replica() {
    let alone = text(kafka(0, 1, "old", 7) + &kafka(9, 1, "new", 0));
    assert_eq!((titles(&alone).join("; "), fault_lines(&alone)), ("Run 1; Run 2, reformatted".into(), vec![]));
    let one_of_two = text(kafka(0, 1, "old", 7) + &kafka(1, 2, "other", 8) + &kafka(9, 1, "new", 0));
    assert_eq!((one_of_two.sections.len(), fault_lines(&one_of_two)), (1, vec![]));
    assert!(report(&one_of_two)[0].notes[0].starts_with("Reformatted while the cluster kept running: node 1."));
    assert_eq!(fault_lines(&text(kafka(0, 1, "same", 7) + &kafka(9, 1, "same", 0))), [3]);
}

#[test]
fn a_hashicorp_cluster_that_is_created_again_keeps_both_rows_of_a_repeated_term() {
    let run = |minute: u32, leader: u32| {
        let start = |node| [format!("n{node} {minute} new"), format!("n{node} {minute} follows {node}")];
        let lines: Vec<_> =
            (1..=3).flat_map(start).chain([format!("n{leader} {} wins {leader} 2", minute + 1)]).collect();
        log(&lines.iter().map(String::as_str).collect::<Vec<_>>())
    };
    for leader in [1, 2] {
        let import = text(run(10, 1) + &run(20, leader));
        assert_eq!(leaders(&import), ["2 10.0.0.1:8300".into(), format!("2 10.0.0.{leader}:8300")]);
        assert_eq!(fault_lines(&import), NONE);
    }
    let replaced = text(run(10, 1) + &log(&["n2 20 new", "n2 20 follows 2", "n2 30 wins 2 3"]));
    assert_eq!(replaced.sections.len(), 1);
}

#[test]
fn real_hashicorp_logs_that_are_repeated_a_day_later_are_two_histories() {
    for name in crate::trace::hashicorp::CLUSTERS {
        let files = cluster(name);
        let twice: Vec<_> =
            files.iter().map(|(file, text)| (file, text.clone() + &text.replace("12-26", "12-27"))).collect();
        let (once, twice) = (table(&import(&files)), import(&twice));
        assert_eq!((table(&twice), fault_lines(&twice)), ([once.clone(), once].concat(), vec![]), "{name}");
    }
}

#[test]
fn clusters_are_told_apart_by_their_ids_or_configurations() {
    assert_eq!(titles(&text(case("etcd-two-clusters.log"))), ["cluster c1c1c1c1c1c1c1c1", "cluster c2c2c2c2c2c2c2c2"]);
    assert_eq!(fault_lines(&text(case("etcd-two-clusters.log").replace("c2", "c1"))), [10]);
    let two = text(log(&["a 00 starts 1 2", "a 01 wins 1 5", "b 00 starts 3 4", "b 01 wins 3 5"]));
    assert_eq!(
        (titles(&two).join("; "), fault_lines(&two)),
        ("cluster 10.0.0.1:8300; cluster 10.0.0.3:8300".into(), vec![])
    );

    let files = [cluster("etcd-3.3"), cluster("etcd-json")];
    let (mut together, mut apart) = (table(&import(&files.concat())), files.map(|it| table(&import(&it))).concat());
    together.sort();
    apart.sort();
    assert_eq!(together, apart);
}

const TWO_CLUSTERS: [&str; 2] = ["cluster f00d", "cluster beef, restarted without data"];

#[test]
fn a_member_that_starts_with_a_new_cluster_id_is_in_a_new_cluster() {
    let log = case("etcd-new-cluster-id.log");
    let lines: Vec<_> = log.split_inclusive('\n').collect();
    let rotations = (0..lines.len()).map(|cut| vec![("log", lines[cut..].concat()), ("log.1", lines[..cut].concat())]);
    let other_forms = [
        vec![("newest first", lines.iter().rev().copied().collect())],
        vec![("untimed", lines.iter().map(|line| line.split_once(" | ").unwrap().1).collect())],
        vec![("log", log.clone()), ("copy", log.clone())],
    ];
    for files in rotations.chain(other_forms) {
        let import = import(&files);
        assert_eq!(titles(&import), TWO_CLUSTERS, "{files:?}");
        assert_eq!((leaders(&import).join(", "), fault_lines(&import)), ("4 a, 2 b".into(), vec![]), "{files:?}");
        assert_eq!(import.sections[0].trace.names, ["a"]);
    }
    for end in 2..lines.len() {
        assert_eq!(fault_lines(&text(lines[..end].concat())), NONE, "{end} lines");
    }
}

#[test]
fn a_foreign_cluster_id_in_a_warning_does_not_excuse_a_lost_disk() {
    let import = text(case("etcd-new-cluster-id.log").replace("in cluster beef", "in cluster f00d"));
    assert_eq!((import.sections.len(), fault_lines(&import)), (1, vec![11]));
}

#[test]
fn a_violation_under_a_new_cluster_id_is_found() {
    let log = case("etcd-new-cluster-id.log") + "2025-06-02 08:09:00.000000 I | raft: a became leader at term 2\n";
    assert_eq!(fault_lines(&text(log)), [14]);
}

#[test]
fn real_etcd_logs_that_are_repeated_under_another_id_are_two_clusters() {
    let cluster_id = regex::Regex::new(r#"(in cluster |"cluster-id":")\w+"#).unwrap();
    for name in ["etcd-json", "etcd-text", "etcd-3.1", "etcd-3.4"] {
        let files = cluster(name);
        let again =
            |text: &str| cluster_id.replace_all(text, "${1}beef").replace("2026-", "2027-").replace("2026/", "2027/");
        for count in [1, files.len()] {
            let later: Vec<_> = files[..count].iter().map(|(file, text)| (file.clone(), again(text))).collect();
            let mut both = files.clone();
            both.iter_mut().zip(&later).for_each(|((_, text), (_, later))| text.push_str(later));
            let both = import(&both);
            assert_eq!((both.sections.len(), fault_lines(&both)), (2, vec![]), "{name}");
            let causes =
                |import| crate::trace::outages::causes::rows(&import).into_iter().map(|row| (row.term, row.cause));
            assert!(causes(both).eq(causes(import(&files)).chain(causes(import(&later)))), "{name}");
        }
    }
}

#[test]
fn a_kafka_candidate_is_in_the_cluster_that_its_voter_logs() {
    let vote = |minute: u32, voter: u32, cluster: &str, epoch: u32| {
        format!(
            "[2025-06-02 08:{minute:02}:01,000] INFO [RaftManager id={voter}] Vote request VoteRequestData(\
             clusterId='{cluster}', candidateEpoch={epoch}, candidateId=1) with epoch {epoch} is granted\n"
        )
    };
    let log = |id| text(kafka(0, 1, "", 7) + &vote(0, 2, "f00d", 8) + &kafka(9, 1, "", 0) + &vote(9, 3, id, 1));
    assert_eq!(titles(&log("beef")), TWO_CLUSTERS);
    assert_eq!((fault_lines(&log("beef")), fault_lines(&log("f00d"))), (vec![], vec![4]));
}
