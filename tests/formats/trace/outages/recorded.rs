//! Real Vault and Nomad clusters. `outages.json` has the times that the recording script measured around each fault.

use crate::trace::files::{cluster, import, ms_of_day, path};
use raftwerk::internal::report::log_report as report;
use serde_json::Value;

#[test]
fn the_measured_outages_lie_within_the_bounds_whichever_files_are_given() {
    for name in ["nomad-json", "nomad-text", "vault-json", "vault-text"] {
        let outages = std::fs::read_to_string(path(name).join("outages.json")).expect(name);
        let outages: Vec<Value> = serde_json::from_str(&outages).expect("JSON");
        for subset in 1..8 {
            let files: Vec<_> = (0..).zip(cluster(name)).filter(|it| subset >> it.0 & 1 > 0).map(|it| it.1).collect();
            let rows: Vec<_> = report(&import(&files)).into_iter().flat_map(|section| section.elections).collect();
            for outage in &outages {
                let row = rows.iter().find(|row| row.term.map(u64::from) == outage["term"].as_u64());
                assert!(row.is_some() || subset != 7, "{name}: {outage}");
                let Some(row) = row else { continue };
                let context = format!("{name}, files {subset:03b}: {outage} is {:?}", row.cells);
                let elected_ms = row.time.as_deref().and_then(ms_of_day).expect("a time");
                let [longest_ms, shortest_ms] =
                    [0, 1].map(|end| elected_ms - outage["began"][end].as_str().and_then(ms_of_day).expect("a time"));
                // The logs and the script both cut their times to milliseconds.
                assert!(
                    [row.leaderless_min_ms, row.leaderless_ms].iter().all(|&ms| ms <= Some(longest_ms + 1.0)),
                    "{context}"
                );
                assert!(row.leaderless_max_ms.is_none_or(|ms| ms + 1.0 >= shortest_ms), "{context}");
                let cause = match outage["action"].as_str().expect("an action") {
                    "kill" => "timeout",
                    "stop" => "shutdown",
                    "kill_followers" => "quorum_lost",
                    "kill_all" => "cluster_restart",
                    other => other,
                };
                assert!(
                    subset != 7 || row.cause == cause && row.leaderless_max_ms.is_some() && !row.may_follow_unlisted,
                    "{context}"
                );
            }
        }
    }
}
