//! *Why?* names the faults and settings behind a safety violation.

use super::assert_causes;
use crate::properties::script::open_link;
use crate::statements::assert_says;
use raftwerk::internal::report::causes;

const POWER_FAILURE: &str = "1.AR2KIQ6DQBQF3_u_Dc22SWVTU80VegJOQ_AoAgi4A46EhBvgkCAxoDgCkiBQsIyYjBgqb5ifbD6y6htQyt38SH5pMUldCYAoD2ExLqOi-LtyWa1fCocgcH4KnimgXnO4eV3rB_vSP1IimTKHwxiX5gApsSR7Q";
const LOCAL_READ: &str =
    "1.AAEBAQELAwADAQIFBQAtGQELBQC9toQBwIQ9AMDPJAUDAQAAAQwBAAEBFwEBAwwBAAIBIAMAAAAABRyoXydiCFMAvYrmAQHIx8mBAgiZi_5A";

#[test]
fn a_power_failure_shows_the_loss_on_every_node_and_blames_the_sync_interval() {
    let phrases = ["Node 1 loses x = 7", "Node 2 loses x = 7", "Node 3 loses x = 7", "synced only every"];
    assert_causes(&open_link(POWER_FAILURE), None, &["sync_interval"], &phrases);
}

#[test]
fn a_stale_local_read_is_blamed_on_the_read_mode() {
    assert_causes(
        &open_link(LOCAL_READ),
        None,
        &["local_reads"],
        &["without asking the leader or a majority", "Raft tolerates partitions"],
    );
}

#[test]
fn the_chain_of_a_stale_read_has_the_transfer_that_broke_the_lease() {
    let chain = causes(&open_link("1.AU2MQQrCUAxEZyZ-EJToShEUXbrqbTyB4inceArBrRsPIugxPEhbmpQuOpDhhcmEpM3kXC0gUjSqOJYcydHUFQYxxi2c-zhfs-9MIDEsukGRysQkJQlzZSazXA2HfALfPjbH--37PpXL9fyc7tDWFX-f1790y1bzCA"), None).unwrap();
    assert_says(&chain["links"].to_string(), &["TimeoutNow", "commit"]);
}
