//! Runs whose causes are easy to get wrong.

use super::{LEADER, crash, play, text, write};
use crate::audit::runs::demonstrations;
use crate::common::new_run;
use crate::properties::script::Script;
use raftwerk::internal::cause::Topic;
use raftwerk::internal::report::{causes, narration};
use raftwerk::raft::{Family, ProtocolSettings, ReplicaId, Rule, StateMachineRequest};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{Command, Durations, LinkConditions, PPM, SyncMode};

const FOUR_CRASHES: &str =
    "1.AAEDAQQA3AsBuBcC9AMPAAAFAQIFBC0GAwYEwubqAcCaDMCaDMCaDAQAAQAAAgAAAwAABAAAAAAErII0qAi2AQDChvgHAYKJk_MKTIrAgQ";
const POWER_FAILURE: &str = "1.AR2KIQ6DQBQF3_u_Dc22SWVTU80VegJOQ_AoAgi4A46EhBvgkCAxoDgCkiBQsIyYjBgqb5ifbD6y6htQyt38SH5pMUldCYAoD2ExLqOi-LtyWa1fCocgcH4KnimgXnO4eV3rB_vSP1IimTKHwxiX5gApsSR7Q";
const LOCAL_READ: &str =
    "1.AAEBAQELAwADAQIFBQAtGQELBQC9toQBwIQ9AMDPJAUDAQAAAQwBAAEBFwEBAwwBAAIBIAMAAAAABRyoXydiCFMAvYrmAQHIx8mBAgiZi_5A";
const TRANSFER: &str = "1.AAEDAQQA3AsBuBcC9AMPAAADAQIFAR4Bg6mmAgEfAwEBAAAAAfoIRADDtt0DAd-m7wQHPtwzA";
const SLOW_APPLY: &str = "1.AAEDAQQA3AsBuBcC9AMPAAADAQMFAR4Bg6mmAgEMAwABAQAAAAENCHUAg82OBgGIkeP4DwoBAoCS9AEQppc-g";
const HALF_LOST: &str = "1.AAEDAQQA3AsBuBcC9AMPAAADAQIC4NQDwKkHoMIeAAAIGACRq90CAfrWtNAH9GUNLA";
const RETRIED_WRITE: &str =
    "1.AAEDAQQA3AsBuBcC9AMPAAAFAQIFBC0BTycEwubqAQCAm-4CgIl6BBcBAQUMBQABAQwBAAEBGAAAAASsBpsXCO0BAMKcxwcBjZCf0AQu1MJsg";
const OLD_DISK_STALL: &str =
    "1.AAEDAQQA3AsBuBcC9AMPAAAFBgIFA1ABogQDgJvuAgDgrrkOAyoFwJoMDAUAAQEABQAAAAADyiccCP8EAKOy1BIBwqbhuQsheWHrA";
const SLOW_LINKS_AND_APPLY: &str = "1.AAEDAQQA3AsBuBcC9AMPAAADAQMCgJL0AYCS9AEAAAAI4wIAgI7OHAHGuKOYCgoBAoC1GA2bYzBg";
const SLOW_LINKS_AND_SYNC: &str =
    "1.AAEDAQQA3AsBuBcC9AMPAAADAQMFAgAcAgC9oLUBAgMBAAABBwCAkvQBgJL0AQAAAAAAAAIBpgikBAC9roMeAfL4nsECCgEBgLUYmaaXEA";
const WAITING_WRITE: &str =
    "1.AAEDAQQA3AsBuBcC9AMPAAAFAQIFAy0tAQPC5uoBgIl6AAMMBQABARcBAgEFDAUAAgEAAAADBS4dCGcAgvShAwHp-82YAwV-M-Xg";
const FORCED_TIMEOUT: &str = "1.AAEDAQQA3AsBuBcC9AMPAAADAQIFAhgBAoCS9AEAAgMBAAAFAgEDBQAAAAACriQIGgCAkvQBAdywrtoMPUc4tA";
const OLDER_ENTRY: &str = "1.AAEDAQEPAAADAQIFBwAZAQEBAQEHAP2xRwAAAAAABwMBAAABFwEBAQwBAAEBAAEAAQEAGAMBAAADAAAABxwqZH--d6wIJQDF11IBsePR6w0_6jWyw";
const RESTARTED_VOTER: &str =
    "1.AAEEAAAAAwECBQQAJgEQBADW1lAAgJvuAgQDAQAAAQACAAADAAECAAAAAARzBEwrCEIA_8HTAwGRrZbkDgeTrEUA";
const REPLACED_PARTITION: &str =
    "1.AAEDAQEPAAADAQIFAwAZFwMA_bFHgJL0AQMDAQAAARcCAQEBAhcBAQEAAAADHCpyCEUA_rjrAwH_97PCCgoLNQfA";
const WIPED_LEADER: &str = "1.AAEEAAAAAwECBQQAJgEuBADW1lAAwJaxAgQDAQAAAQABAAEBAQACAAAAAARzBBgHCCwAwtFmAd3Ro5UK-88Iyg";
const WIPED_LEADER_AND_CRASH: &str =
    "1.AAEEAAAAAwECBQQAJgEuBADW1lAAwJaxAgQDAQAAAQABAAEBAQACAAAAAARzBBgHCFcA1vG-AwGbpOimDAa0AWPw";
const LONG_PAUSE: &str = "1.AAEDAQEPAAMAAQEBAgEDAQIFAwAd4QEDANuvUYDaxAkDAwEAAAEUARUBAAAAAw50wgiqAwCbjtMKAY2M1TUJ8IdIg";

fn open(link: &str) -> Session {
    Session::from_run(Run::from_link(link).unwrap().unwrap()).unwrap()
}

/// Asserts the kinds of all causes of a chain, and parts of its text.
#[track_caller]
fn check(session: &Session, topic: Option<Topic>, kinds: &[&str], phrases: &[&str]) {
    let chain = causes(session, topic).unwrap();
    let links = chain["links"].as_array().unwrap().iter().filter(|link| link["is_cause"] == true);
    let named: Vec<&str> = links.filter_map(|link| link["args"]["kind"].as_str().or(link["code"].as_str())).collect();
    let text = text(&chain);
    println!("{text}\n");
    assert_eq!(named, kinds);
    phrases.iter().for_each(|phrase| assert!(text.contains(phrase), "{phrase}"));
}

#[test]
fn every_crash_is_named_with_the_number_that_suffices() {
    check(&open(FOUR_CRASHES), None, &["crash"; 4], &["Of the crashes of nodes 1, 2, 3 and 4, any 3 would suffice"]);
    for family in Family::ALL {
        let faults = [vec![(6_000, crash(0)), (12_000, crash(1)), (30_000, Command::Pause { replica: ReplicaId(4) })]];
        let verdict = "The crash of node 1, the crash of node 2 and the pause of node 5 act together";
        check(&play(family, 1, &faults, 31_000), None, &["crash", "crash", "pause"], &[verdict]);
    }
}

#[test]
fn a_power_failure_shows_the_loss_on_every_node_and_blames_the_sync_interval() {
    let phrases = ["Node 1 loses x = 7", "Node 2 loses x = 7", "Node 3 loses x = 7", "synced only every"];
    check(&open(POWER_FAILURE), None, &["sync_interval"], &phrases);
}

#[test]
fn a_stale_local_read_is_blamed_on_the_read_mode() {
    check(
        &open(LOCAL_READ),
        None,
        &["local_reads"],
        &["without asking the leader or a majority", "Raft tolerates partitions"],
    );
}

#[test]
fn a_request_can_be_the_cause() {
    check(&open(TRANSFER), Some(Topic::Leader), &["transfer"], &["receives TimeoutNow from"]);
    let session = play(Family::Classic.other(), 1, &[vec![(6_000, Command::Resign { replica: LEADER })]], 12_000);
    check(&session, Some(Topic::Leader), &["resignation"], &["EndQuorumEpoch"]);
}

#[test]
fn an_initial_setting_can_be_the_cause_and_the_missing_heartbeat_is_accounted_for() {
    check(
        &open(SLOW_APPLY),
        Some(Topic::StepDown),
        &["apply_time"],
        &["From the start, applying one entry takes 4", "busy applying"],
    );
    check(&open(HALF_LOST), Some(Topic::Leader), &["message_loss"], &["50% of the messages", "The network loses"]);
}

#[test]
fn a_lost_write_is_told_apart_from_its_retry() {
    let phrases = ["term 2), which conflicts with x = 1 (entry", "partitioned into (node"];
    check(&open(RETRIED_WRITE), Some(Topic::Loss), &["partition"], &phrases);
}

#[test]
fn a_fault_that_only_shifted_the_timing_is_not_a_cause() {
    check(&open(OLD_DISK_STALL), Some(Topic::Leader), &["crash"], &[]);
    for (family, seed) in Family::ALL.into_iter().flat_map(|family| (0..20).map(move |seed| (family, seed))) {
        let mut session = Session::from_run(new_run(family, 5, seed)).unwrap();
        assert!(session.elect(LEADER));
        session.act_all(&[Command::StallDisk { replica: LEADER, duration_us: 200_000 }, write(1)]).unwrap();
        session.run_ms(if seed % 2 == 0 { 30_000 } else { 300 });
        session.act(crash(0)).unwrap();
        while session.leader().is_none() && session.step() {}
        check(&session, Some(Topic::Leader), &["crash"], &["Without this, node 1 remains the leader of "]);
    }
}

#[test]
fn the_headline_and_the_chain_blame_slow_links_and_not_a_harmless_disk() {
    for session in [SLOW_LINKS_AND_APPLY, SLOW_LINKS_AND_SYNC].map(open) {
        let reason = raftwerk::internal::report::headline(&session).reason.plain(&[]);
        assert!(reason.starts_with("A round trip takes up to 8000 ms"), "{reason}");
        check(&session, None, &["latency"], &["a message takes up to 4", "on all links"]);
    }
}

#[test]
fn the_default_question_for_a_pending_write_is_why_it_is_not_committed() {
    check(&open(WAITING_WRITE), None, &["partition"], &["Why is x = 2 not committed yet?", "2 copies but needs 3"]);
    for family in Family::ALL {
        check(
            &play(family, 1, &[vec![(6_000, write(1))]], 6_050),
            None,
            &[],
            &["Why is x = 1 not committed yet?", "still in flight"],
        );
    }
}

#[test]
fn a_step_down_ends_with_the_rule_about_higher_terms() {
    check(
        &open(FORCED_TIMEOUT),
        Some(Topic::StepDown),
        &["started_election"],
        &["A node that sees a higher term adopts it"],
    );
}

#[test]
fn blocked_links_are_listed_and_a_sync_mode_without_a_duration_is_not_a_cause() {
    let cuts = (1..4).map(|from| (6_000, Command::SetCut { from: ReplicaId(from), to: LEADER, is_cut: true }));
    let mut session = play(Family::Classic, 1, &[cuts.collect()], 6_500);
    let durations = Durations::new(0, 0, 0, SyncMode::Background);
    session.act_all(&[Command::SetDurations { replica: LEADER, durations }, write(1)]).unwrap();
    session.run_ms(500);
    check(&session, None, &["blocked_links"], &["the links 2 → 1, 3 → 1 and 4 → 1"]);
}

#[test]
fn a_new_configuration_names_the_voters_that_it_replaces() {
    let mut session = Session::from_run(
        demonstrations().find(|it| it.protocol.changes() == [Rule::ChangeAfterOwnEntry.into()]).unwrap(),
    )
    .unwrap();
    while session.sim().violations().is_empty() && session.has_future() && session.step() {}
    check(&session, None, &[], &["its voters were [1, 2, 3, 4] until now"]);
}

#[test]
fn an_entry_of_an_earlier_term_commits_only_with_a_newer_one() {
    let mut session = open(OLDER_ENTRY);
    for _ in 0..20 {
        let chain = text(&causes(&session, Some(Topic::Uncommitted)).unwrap());
        assert!(chain.contains("only together with a newer entry"), "{chain}");
        assert!(!chain.contains("required") && !chain.contains("in flight"), "{chain}");
        session.step();
    }
    session.act(Command::Ask { replica: LEADER, request: StateMachineRequest::Register }).unwrap();
    session.run_ms(1_000);
    check(&session, Some(Topic::Commit), &[], &["its own entry from term 2, and with it x = 1"]);
}

#[test]
fn a_chain_mentions_the_end_of_a_fault() {
    check(&open(RESTARTED_VOTER), None, &["crash"; 2], &["Node 2 restarts"]);
    check(&open(REPLACED_PARTITION), None, &["partition"], &["into (node 1) and (nodes 2 and 3)"]);
    let links = |at_ms, is_cut| {
        let ends = (1..5).flat_map(|node| [(LEADER, ReplicaId(node)), (ReplicaId(node), LEADER)]);
        ends.map(|(from, to)| (at_ms, Command::SetCut { from, to, is_cut })).collect()
    };
    let blocked = play(Family::Classic, 1, &[links(6_000, true), links(12_000, false)], 14_000);
    check(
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
        check(&session, Some(Topic::Leader), &["message_loss"], &["The message loss ends on all links."]);
    }
}

#[test]
fn a_wiped_leader_stops_because_it_has_forgotten_its_election() {
    let phrases = ["Node 1 restarts with an empty disk", "a message names it as the leader of epoch 1"];
    check(&open(WIPED_LEADER), Some(Topic::Event), &[], &phrases);
    assert!(narration(&open(WIPED_LEADER), false).brief.plain(&[]).contains(phrases[1]));
    check(&open(WIPED_LEADER_AND_CRASH), None, &["data_loss", "crash"], &phrases);
}

#[test]
fn a_frozen_leader_is_the_cause_of_its_step_down_after_any_time() {
    check(&open(LONG_PAUSE), Some(Topic::StepDown), &["pause"], &["Node 1 resumes"]);
    for (family, seconds) in
        Family::ALL.into_iter().flat_map(|family| [5_u32, 10, 20, 60, 300].map(|time| (family, time)))
    {
        let (mut run, replica, duration_us) =
            (new_run(family, 3, seconds.into()), LEADER, seconds.min(60) * 1_000_000_u32);
        if let ProtocolSettings::Classic(raft) = &mut run.protocol {
            raft.rules.check_quorum = true;
        }
        let slow = |sync_us, apply_us| Command::SetDurations {
            replica,
            durations: Durations::new(sync_us, apply_us, 0, SyncMode::default()),
        };
        for (kind, freeze) in [
            ("pause", Command::Pause { replica }),
            ("sync_time", slow(duration_us, 0)),
            ("apply_time", slow(0, duration_us)),
            ("disk_stall", Command::StallDisk { replica, duration_us }),
        ] {
            let mut session = Session::from_run(run.clone()).unwrap();
            assert!(session.elect(LEADER));
            session.run_ms(2_000);
            session.act_all(&[freeze]).unwrap();
            if kind == "pause" {
                session.run_ms(u64::from(seconds) * 1_000);
                session.act(Command::Resume { replica }).unwrap();
            } else {
                session.append(1, 1);
                session.run_ms(u64::from(duration_us) / 1_000);
            }
            session.run_ms(5_000);
            check(&session, Some(Topic::StepDown), &[kind], &[]);
        }
    }
}
