//! Random incidents in which true sentences could add up to a false explanation.

use super::{LEADER, text, write};
use crate::audit::incidents::incident;
use crate::common::new_run;
use crate::properties::script::Script;
use raftwerk::internal::cause::Topic;
use raftwerk::internal::report::{causes, wording};
use raftwerk::raft::{Family, ReplicaId, RoleKind};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::Command;

/// Checks the first chain other than that of a lost election.
#[track_caller]
fn check(seed: u64, present: &[&str], absent: &[&str]) {
    let session = incident(seed).0;
    let mut chain = causes(&session, None).unwrap();
    if chain["about"] == "defeat" {
        chain = causes(&session, Topic::named(chain["topics"][1].as_str().unwrap())).unwrap();
    }
    check_chain(&chain, present, absent);
}

/// Checks the chain of a topic that the headline is not about.
#[track_caller]
fn check_topic(seed: u64, topic: Topic, present: &[&str], absent: &[&str]) {
    check_chain(&causes(&incident(seed).0, Some(topic)).unwrap(), present, absent);
}

#[track_caller]
fn check_chain(chain: &serde_json::Value, present: &[&str], absent: &[&str]) {
    let text = text(chain);
    assert!(present.iter().all(|it| text.contains(it)) && !absent.iter().any(|it| text.contains(it)), "{text}");
}

#[test]
fn a_lost_write_shows_what_kept_it_from_the_next_leader() {
    check(9383, &["The partition drops"], &["disk sync"]);
    check(8000, &["Node 3’s disk stalls", "Node 3 is waiting for a disk sync"], &[]);
}

#[test]
fn a_write_that_the_leader_has_not_synced_waits_for_the_disk() {
    check_topic(8013, Topic::Uncommitted, &["a disk sync takes 5", "Node 4 is still syncing"], &["loses", "in flight"]);
    check(8011, &["has not yet synced its own"], &["stored"]);
}

#[test]
fn a_crashed_leader_restarts_before_it_resigns() {
    check(8016, &["restarts in the resigned state", "remains the leader of epoch 1"], &["Node 2 restarts"]);
}

#[test]
fn a_restarted_candidate_has_not_timed_out() {
    check_topic(9516, Topic::Defeat, &["restarts as a candidate"], &["crashes"]);
    check(9150, &["Node 3 restarts as a candidate in epoch 6"], &["starts an election"]);
}

#[test]
fn a_changed_rule_is_omitted_where_the_standard_rules_give_the_same_answer() {
    check_topic(8020, Topic::Commit, &["commits x = 3"], &["rules"]);
    check(9168, &["Voters ignore the candidate’s log"], &[]);
}

#[test]
fn a_fault_with_no_additional_effect_is_not_a_cause() {
    check(8038, &["the crashes of nodes 1, 2 and 4"], &["partition"]);
    check(9141, &["would suffice to end node 2’s leadership of term 1"], &["partition"]);
    check(9101, &["the partition would suffice"], &["crash"]);
}

#[test]
fn a_stall_shows_the_faults_that_the_replays_cannot_decide_on() {
    check(9183, &["Node 1 crashes", "Node 2 crashes"], &[]);
    check(9255, &["clock now runs at 1000%"], &[]);
}

#[test]
fn failed_elections_name_the_faults_that_prevent_a_win() {
    check(9410, &["50% of the messages", "Node 2 crashes"], &[]);
    check(9358, &["a message takes up to 4"], &[]);
    check(9583, &["Node 2 is still syncing"], &["in flight"]);
    check(9528, &["a disk sync takes 2"], &[]);
    check(9640, &["30% of the messages", "Node 1 crashes"], &[]);
    check(9009, &["a disk sync takes 2", "Node 3 crashes"], &[]);
    check(9084, &["a disk sync takes 2"], &[]);
    check(9223, &["Node 3 crashes", "Node 4 crashes"], &[]);
    check(9199, &["30% of the messages"], &[]);
    check_topic(9071, Topic::Election, &["drops 4 vote requests from node 4"], &[]);
}

#[test]
fn a_loss_is_not_blamed_for_a_message_that_would_have_been_late() {
    check(9331, &["still in flight"], &["drop every"]);
    check(9198, &["still in flight"], &["loses"]);
}

#[test]
fn repeated_elections_begin_with_the_transfer_that_started_them() {
    check(9247, &["receives TimeoutNow"], &["every message"]);
}

#[test]
fn a_stale_local_read_shows_why_the_node_is_behind() {
    check(9051, &["The partition drops"], &[]);
    check(9251, &["Node 3 restarts"], &[]);
}

#[test]
fn a_decreased_term_or_high_watermark_names_its_node() {
    check(8021, &["Node 1 is back in term 0"], &[]);
    check(9770, &["too low"], &["empty disk"]);
    check(9192, &["Node 1 becomes the leader", "too low"], &["truncated"]);
}

#[test]
fn an_inactive_setting_is_not_a_cause_beside_a_sufficient_fault() {
    check(9320, &["the partition would suffice"], &["apply"]);
    check(9332, &["the partition would suffice"], &["stall"]);
}

#[test]
fn an_election_names_the_previous_leader_and_why_it_resigned() {
    check(9391, &["Node 5 becomes the leader", "Node 5 crashes"], &[]);
    check(9620, &["it resigns as the leader"], &["vote request"]);
    check(9416, &["it resigns as the leader"], &[]);
}

#[test]
fn a_vote_request_is_traced_to_its_election() {
    check(9310, &["Node 4 has not heard from a leader"], &["notifies"]);
}

#[test]
fn two_entries_with_the_same_name_are_told_apart() {
    check(9372, &["a second record 0 of epoch 1"], &[]);
}

#[test]
fn a_single_lost_fetch_says_why_it_matters() {
    check(9384, &["loses 1 Fetch request", "waits for its request timeout"], &[]);
}

#[test]
fn a_partition_heals_before_messages_cross_it() {
    check_topic(9655, Topic::Leader, &["The network is healed"], &[]);
    check(9607, &["The network is healed"], &[]);
}

#[test]
fn a_verdict_says_that_the_replay_also_ends_a_replaced_fault() {
    check(12007, &["fault from event 595; with neither in force after event 599, node 1 remains"], &["Without this"]);
    check(9026, &["already high; with neither in force"], &["Without this"]);
}

#[test]
fn a_replay_without_a_partition_keeps_a_blocked_link() {
    let chain = causes(&incident(12007).0, None).unwrap();
    let run = Run::from_link(chain["blame"]["replays"][0].as_str().unwrap()).unwrap().unwrap();
    let replay = Session::from_run(run).unwrap();
    assert!(replay.sim().is_cut(ReplicaId(0), ReplicaId(4)));
    assert_eq!(replay.sim().leader(), Some((ReplicaId(0), 1)));
}

#[test]
fn a_verdict_says_where_the_replay_ends_an_older_cause() {
    check(12009, &["If this is undone at event 2, safety holds"], &["Without this"]);
}

#[test]
fn an_unchanged_setting_is_attributed_to_the_event_that_set_it() {
    check(12004, &["From the start, 5%", "From now on, a message takes"], &["From now on, 5%", "loss at event"]);
    check(12010, &["From the start, a message takes up to 4"], &["From now on, a message takes"]);
}

#[test]
fn a_chain_mentions_that_a_partition_has_healed() {
    check(12004, &["The network is partitioned", "The network is healed"], &[]);
}

#[test]
fn syncing_before_sending_is_not_presented_as_a_rule_of_raft() {
    check_topic(12019, Topic::Uncommitted, &["syncs before it sends, which Raft does not require"], &[]);
}

#[test]
fn a_second_vote_shows_the_crash_that_lost_the_first() {
    let chain = causes(&incident(12009).0, None).unwrap();
    let crashes = chain["links"].as_array().unwrap().iter().filter(|it| it["text"].to_string().contains("crashes"));
    assert_eq!(crashes.map(|it| &it["step"]).collect::<Vec<_>>(), ["309"]);
}

#[test]
fn a_timeout_that_is_forced_on_a_busy_node_does_not_expire() {
    for family in Family::ALL {
        let (mut session, replica) = (Session::from_run(new_run(family, 3, 1)).unwrap(), ReplicaId(1));
        assert!(session.elect(LEADER));
        session.run_ms(2_000);
        session.act_all(&[Command::StallDisk { replica, duration_us: 700_000 }, write(1)]).unwrap();
        while !session.sim().has_unfinished_work(replica) && session.step() {}
        session.act(Command::RunNow { event: session.sim().campaign(replica).unwrap() }).unwrap();
        let forced = session.position();
        while session.sim().status(replica).unwrap().role == RoleKind::Follower && session.position() < forced + 100 {
            session.step();
        }
        let text = wording::describe(&session, session.last_step(), false).plain(&[]);
        let is_neutral = text.contains("Node 2 becomes a") || text.contains("Node 2 stops following");
        assert!(session.position() > forced && is_neutral && !text.contains("expired"), "{text}");
    }
}
