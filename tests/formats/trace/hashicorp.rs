//! Logs of real Vault and Nomad clusters, written by `real-hashicorp.mjs`.

use crate::trace::files::{cluster, import, path};
use raftwerk::internal::report::ElectionRow;
use raftwerk::internal::report::log_report as report;
use serde::Deserialize;

pub const CLUSTERS: [&str; 4] = ["nomad-text", "nomad-json", "vault-text", "vault-json"];

/// What the servers reported. The script describes the fields.
#[derive(Debug, Deserialize)]
struct Outage {
    began: [String; 2],
    ended: String,
    leader: String,
    address: String,
    term: u32,
}

/// The recorded outages, each with its row. Earlier rows are those of the cluster's start.
fn outages(name: &str) -> Vec<(Outage, ElectionRow)> {
    let text = std::fs::read_to_string(path(name).join("outages.json")).expect(name);
    let outages: Vec<Outage> = serde_json::from_str(&text).expect(name);
    let rows = report(&import(&cluster(name))).remove(0).elections;
    let rows: Vec<_> = rows.into_iter().skip_while(|row| row.term < Some(outages[0].term)).collect();
    assert_eq!((rows.len(), outages.len()), (5, 5), "{name}");
    outages.into_iter().zip(rows).collect()
}

fn elected_at(row: &ElectionRow) -> String {
    format!("{}T{}Z", row.date.as_ref().expect("a date"), row.time.as_ref().expect("a time"))
}

#[test]
fn three_healthy_servers_are_three_nodes_in_one_section_without_warnings() {
    for name in CLUSTERS {
        let import = import(&cluster(name));
        let sections: Vec<_> = report(&import).iter().map(|it| (it.nodes.len(), it.faults.len())).collect();
        assert_eq!(sections, [(3, 0)], "{name}");
        assert_eq!(report(&import)[0].hints, [], "{name}");
        assert_eq!(import.unattributed, None, "{name}");
    }
}

#[test]
fn the_table_has_the_leaders_and_terms_that_the_servers_reported() {
    for name in CLUSTERS {
        for (outage, row) in outages(name) {
            let leader = if name.ends_with("json") { &outage.leader } else { &outage.address };
            assert_eq!((row.term, row.leader.as_ref()), (Some(outage.term), Some(leader)), "{name}");
            assert!((&outage.began[0]..=&outage.ended).contains(&&elected_at(&row)), "{name}: {outage:?}");
        }
    }
}
