//! *Why?* explains why a leader stopped leading.

use super::{LEADER, assert_causes};
use crate::common::new_run;
use crate::properties::script::{Script, open_link};
use raftwerk::internal::cause::Topic;
use raftwerk::internal::report::narration;
use raftwerk::raft::{Family, ProtocolSettings};
use raftwerk::session::Session;
use raftwerk::sim::{Command, Durations, SyncMode};

const FORCED_TIMEOUT: &str = "1.AAEDAQQA3AsBuBcC9AMPAAADAQIFAhgBAoCS9AEAAgMBAAAFAgEDBQAAAAACriQIGgCAkvQBAdywrtoMPUc4tA";
const WIPED_LEADER: &str = "1.AAEEAAAAAwECBQQAJgEuBADW1lAAwJaxAgQDAQAAAQABAAEBAQACAAAAAARzBBgHCCwAwtFmAd3Ro5UK-88Iyg";
const WIPED_LEADER_AND_CRASH: &str =
    "1.AAEEAAAAAwECBQQAJgEuBADW1lAAwJaxAgQDAQAAAQABAAEBAQACAAAAAARzBBgHCFcA1vG-AwGbpOimDAa0AWPw";
const LONG_PAUSE: &str = "1.AAEDAQEPAAMAAQEBAgEDAQIFAwAd4QEDANuvUYDaxAkDAwEAAAEUARUBAAAAAw50wgiqAwCbjtMKAY2M1TUJ8IdIg";

#[test]
fn a_step_down_ends_with_the_rule_about_higher_terms() {
    assert_causes(
        &open_link(FORCED_TIMEOUT),
        Some(Topic::StepDown),
        &["started_election"],
        &["A node that sees a higher term adopts it"],
    );
}

#[test]
fn a_wiped_leader_stops_because_it_has_forgotten_its_election() {
    let phrases = ["Node 1 restarts with an empty disk", "a message names it as the leader of epoch 1"];
    assert_causes(&open_link(WIPED_LEADER), Some(Topic::Event), &[], &phrases);
    assert!(narration(&open_link(WIPED_LEADER), false).brief.plain(&[]).contains(phrases[1]));
    assert_causes(&open_link(WIPED_LEADER_AND_CRASH), None, &["data_loss", "crash"], &phrases);
}

#[test]
fn a_frozen_leader_is_the_cause_of_its_step_down_after_any_time() {
    assert_causes(&open_link(LONG_PAUSE), Some(Topic::StepDown), &["pause"], &["Node 1 resumes"]);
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
            assert_causes(&session, Some(Topic::StepDown), &[kind], &[]);
        }
    }
}
