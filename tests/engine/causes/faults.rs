//! *Why?* blames exactly the faults, requests and settings that matter.

use super::{LEADER, assert_causes, crash, play, write};
use crate::common::new_run;
use crate::properties::script::{Script, open_link};
use raftwerk::internal::cause::Topic;
use raftwerk::raft::{Family, ReplicaId};
use raftwerk::session::Session;
use raftwerk::sim::{Command, Durations, LinkConditions, PPM, SyncMode};

const FOUR_CRASHES: &str =
    "1.AAEDAQQA3AsBuBcC9AMPAAAFAQIFBC0GAwYEwubqAcCaDMCaDMCaDAQAAQAAAgAAAwAABAAAAAAErII0qAi2AQDChvgHAYKJk_MKTIrAgQ";
const TRANSFER: &str = "1.AAEDAQQA3AsBuBcC9AMPAAADAQIFAR4Bg6mmAgEfAwEBAAAAAfoIRADDtt0DAd-m7wQHPtwzA";
const SLOW_APPLY: &str = "1.AAEDAQQA3AsBuBcC9AMPAAADAQMFAR4Bg6mmAgEMAwABAQAAAAENCHUAg82OBgGIkeP4DwoBAoCS9AEQppc-g";
const HALF_LOST: &str = "1.AAEDAQQA3AsBuBcC9AMPAAADAQIC4NQDwKkHoMIeAAAIGACRq90CAfrWtNAH9GUNLA";
const OLD_DISK_STALL: &str =
    "1.AAEDAQQA3AsBuBcC9AMPAAAFBgIFA1ABogQDgJvuAgDgrrkOAyoFwJoMDAUAAQEABQAAAAADyiccCP8EAKOy1BIBwqbhuQsheWHrA";
const SLOW_LINKS_AND_APPLY: &str = "1.AAEDAQQA3AsBuBcC9AMPAAADAQMCgJL0AYCS9AEAAAAI4wIAgI7OHAHGuKOYCgoBAoC1GA2bYzBg";
const SLOW_LINKS_AND_SYNC: &str =
    "1.AAEDAQQA3AsBuBcC9AMPAAADAQMFAgAcAgC9oLUBAgMBAAABBwCAkvQBgJL0AQAAAAAAAAIBpgikBAC9roMeAfL4nsECCgEBgLUYmaaXEA";
const RESTARTED_VOTER: &str =
    "1.AAEEAAAAAwECBQQAJgEQBADW1lAAgJvuAgQDAQAAAQACAAADAAECAAAAAARzBEwrCEIA_8HTAwGRrZbkDgeTrEUA";
const REPLACED_PARTITION: &str =
    "1.AAEDAQEPAAADAQIFAwAZFwMA_bFHgJL0AQMDAQAAARcCAQEBAhcBAQEAAAADHCpyCEUA_rjrAwH_97PCCgoLNQfA";

#[test]
fn every_crash_is_named_with_the_number_that_suffices() {
    assert_causes(
        &open_link(FOUR_CRASHES),
        None,
        &["crash"; 4],
        &["Of the crashes of nodes 1, 2, 3 and 4, any 3 would suffice"],
    );
    for family in Family::ALL {
        let faults = [vec![(6_000, crash(0)), (12_000, crash(1)), (30_000, Command::Pause { replica: ReplicaId(4) })]];
        let verdict = "The crash of node 1, the crash of node 2 and the pause of node 5 act together";
        assert_causes(&play(family, 1, &faults, 31_000), None, &["crash", "crash", "pause"], &[verdict]);
    }
}

#[test]
fn a_request_can_be_the_cause() {
    assert_causes(&open_link(TRANSFER), Some(Topic::Leader), &["transfer"], &["receives TimeoutNow from"]);
    let session = play(Family::Classic.other(), 1, &[vec![(6_000, Command::Resign { replica: LEADER })]], 12_000);
    assert_causes(&session, Some(Topic::Leader), &["resignation"], &["EndQuorumEpoch"]);
}

#[test]
fn an_initial_setting_can_be_the_cause_and_the_missing_heartbeat_is_accounted_for() {
    assert_causes(
        &open_link(SLOW_APPLY),
        Some(Topic::StepDown),
        &["apply_time"],
        &["From the start, applying one entry takes 4", "busy applying"],
    );
    assert_causes(
        &open_link(HALF_LOST),
        Some(Topic::Leader),
        &["message_loss"],
        &["50% of the messages", "The network loses"],
    );
}

#[test]
fn a_fault_that_only_shifted_the_timing_is_not_a_cause() {
    assert_causes(&open_link(OLD_DISK_STALL), Some(Topic::Leader), &["crash"], &[]);
    for (family, seed) in Family::ALL.into_iter().flat_map(|family| (0..20).map(move |seed| (family, seed))) {
        let mut session = Session::from_run(new_run(family, 5, seed)).unwrap();
        assert!(session.elect(LEADER));
        session.act_all(&[Command::StallDisk { replica: LEADER, duration_us: 200_000 }, write(1)]).unwrap();
        session.run_ms(if seed % 2 == 0 { 30_000 } else { 300 });
        session.act(crash(0)).unwrap();
        while session.leader().is_none() && session.step() {}
        assert_causes(&session, Some(Topic::Leader), &["crash"], &["Without this, node 1 remains the leader of "]);
    }
}

#[test]
fn the_headline_and_the_chain_blame_slow_links_and_not_a_harmless_disk() {
    for session in [SLOW_LINKS_AND_APPLY, SLOW_LINKS_AND_SYNC].map(open_link) {
        let reason = raftwerk::internal::report::headline(&session).reason.plain(&[]);
        assert!(reason.starts_with("A round trip takes up to 8000 ms"), "{reason}");
        assert_causes(&session, None, &["latency"], &["a message takes up to 4", "on all links"]);
    }
}

#[test]
fn blocked_links_are_listed_and_a_sync_mode_without_a_duration_is_not_a_cause() {
    let cuts = (1..4).map(|from| (6_000, Command::SetCut { from: ReplicaId(from), to: LEADER, is_cut: true }));
    let mut session = play(Family::Classic, 1, &[cuts.collect()], 6_500);
    let durations = Durations::new(0, 0, 0, SyncMode::Background);
    session.act_all(&[Command::SetDurations { replica: LEADER, durations }, write(1)]).unwrap();
    session.run_ms(500);
    assert_causes(&session, None, &["blocked_links"], &["the links 2 → 1, 3 → 1 and 4 → 1"]);
}

#[test]
fn a_chain_mentions_the_end_of_a_fault() {
    assert_causes(&open_link(RESTARTED_VOTER), None, &["crash"; 2], &["Node 2 restarts"]);
    assert_causes(&open_link(REPLACED_PARTITION), None, &["partition"], &["into (node 1) and (nodes 2 and 3)"]);
    let links = |at_ms, is_cut| {
        let ends = (1..5).flat_map(|node| [(LEADER, ReplicaId(node)), (ReplicaId(node), LEADER)]);
        ends.map(|(from, to)| (at_ms, Command::SetCut { from, to, is_cut })).collect()
    };
    let blocked = play(Family::Classic, 1, &[links(6_000, true), links(12_000, false)], 14_000);
    assert_causes(
        &blocked,
        Some(Topic::StepDown),
        &["blocked_links"],
        &["no longer blocked on the links 1 ⇄ 2, 1 ⇄ 3, 1 ⇄ 4 and 1 ⇄ 5."],
    );
    let loss = |loss_ppm| Command::SetLink {
        link: None,
        conditions: LinkConditions { loss_ppm, ..LinkConditions::default() },
    };
    for family in Family::ALL {
        let session = play(family, 1, &[vec![(6_000, loss(PPM)), (16_000, loss(0))]], 30_000);
        assert_causes(&session, Some(Topic::Leader), &["message_loss"], &["The message loss ends on all links."]);
    }
}
