//! A follower campaigns at the end of Kafka's logs. Only the other logs tell a lost leader from an isolated follower.

use crate::trace::files::{import, replay_of};
use raftwerk::internal::report::{ElectionRow, log_report as report};
use raftwerk::raft::ReplicaId;
use raftwerk::trace::Import;

const TIMEOUT: &str = "[2025-06-03 14:20:20,000] INFO [RaftManager id=3] Become candidate due to fetch timeout\n";

fn transition(second: u32, node: u32, state: &str) -> String {
    let time = format!("2025-06-03 14:20:{second:02},000");
    format!("[{time}] INFO [RaftManager id={node}] Completed transition to {state} from Unattached(epoch=7)\n")
}

fn follows(node: u32, leader: u32) -> String {
    transition(1, node, &format!("FollowerState(epoch=7, leaderId={leader}, voters=[1, 2, 3])"))
}

/// Lines that have nothing to do with Raft, every five seconds.
fn other_lines(until_second: u32) -> String {
    let line = |second| format!("[2025-06-03 14:20:{second:02},500] INFO Deleted a snapshot (kafka.log)\n");
    (2..=until_second).step_by(5).map(line).collect()
}

/// Node 1 leads epoch 7, and node 3 campaigns from second 20 to 50. The logs of nodes 1 and 2 end at the given seconds.
fn logs(leader_end_second: u32, follower_end_second: u32) -> Import {
    let campaign = |(epoch, second)| transition(second, 3, &format!("CandidateState(localId=3, epoch={epoch})"));
    let campaigns: String = (8..).zip([20, 30, 40, 50]).map(campaign).collect();
    import(&[
        ("1.log", transition(0, 1, "Leader(localId=1, epoch=7)") + &other_lines(leader_end_second)),
        ("2.log", follows(2, 1) + &other_lines(follower_end_second)),
        ("3.log", follows(3, 1) + TIMEOUT + &campaigns),
    ])
}

fn last_row(import: &Import) -> ElectionRow {
    report(import).remove(0).elections.pop().expect("a row")
}

/// Whether the replay ends with a leader, and whether node 1 is marked as silent.
fn replay_end(import: &Import) -> (bool, bool) {
    let mut replay = replay_of(import);
    replay.go_to(usize::MAX);
    (replay.leadership().is_some(), replay.is_silent(ReplicaId(0)))
}

#[test]
fn a_leader_whose_log_has_ended_leaves_the_outage_open() {
    let import = logs(17, 7);
    let row = last_row(&import);
    assert_eq!((row.leader, row.leaderless_min_ms), (None, None));
    assert_eq!((row.standing, row.cells[1].as_str()), (Some("open"), "unknown"));
    assert_eq!(
        row.standing_text.expect("a standing"),
        "Node 3 had no leader for 30.0 s. The logs leave two readings open: \
         node 3 may have been cut off, or node 1 and node 2 may have been down."
    );
    assert_eq!(row.cells[3], "unknown (30.0 s on node 3)");
    assert_eq!(replay_end(&import), (false, true));
}

#[test]
fn a_leader_that_outlives_the_first_campaign_can_still_be_lost() {
    assert_eq!(last_row(&logs(27, 7)).leader, None);
}

#[test]
fn a_leader_that_keeps_logging_anything_has_only_lost_a_follower() {
    let import = logs(52, 7);
    assert_eq!(last_row(&import).leader.as_deref(), Some("1"));
    assert_eq!(replay_end(&import), (true, false));
    let hints = report(&import).remove(0).hints;
    let hints: Vec<_> = hints.iter().map(|hint| (hint.code, hint.standing, hint.text.as_str())).collect();
    assert_eq!(hints, [("leaderless_node", Some("own_view"), "Node 3 had no leader for 30.0 s.")]);
}

#[test]
fn a_content_follower_disproves_the_outage_but_the_leader_is_shown_as_silent() {
    let import = logs(17, 52);
    assert_eq!(last_row(&import).leader.as_deref(), Some("1"));
    assert_eq!(replay_end(&import), (false, true));
}

#[test]
fn followers_that_name_different_leaders_are_pointed_out_without_a_violation() {
    let section = report(&import(&[("", follows(2, 1) + &follows(4, 3))])).remove(0);
    let remarks: Vec<_> = section.unchecked.iter().filter(|unchecked| unchecked.code == "one_leader").collect();
    assert_eq!((section.violations, remarks.len()), (0, 1));
    assert!(remarks[0].text.starts_with("The logs name different leaders of epoch 7"), "{}", remarks[0].text);
}

/// Node 3 alone. After each failed pre-vote it returns to node 1 for its fetch timeout, and no request ever fails.
fn failed_pre_votes(round_count: u32) -> String {
    let follower = "FollowerState(fetchTimeoutMs=2000, epoch=7, leader=1, voters=[1, 2, 3])";
    let prospective = "ProspectiveState(epoch=7, leaderId=OptionalInt[1], retries=1)";
    let line = |second: u32, to: &str, from: &str| {
        format!("[2025-06-03 14:20:{second:02},000] INFO [RaftManager id=3] Completed transition to {to} from {from}\n")
    };
    let timeout = |second: u32| TIMEOUT.replace(":20,", &format!(":{second},"));
    let round = |index| {
        timeout(10 + 4 * index)
            + &line(10 + 4 * index, prospective, follower)
            + &line(12 + 4 * index, follower, prospective)
    };
    line(1, follower, "Unattached(epoch=7)") + &(0..round_count).map(round).collect::<String>()
}

#[test]
fn a_return_after_a_failed_pre_vote_is_no_contact_with_the_leader() {
    let row = last_row(&import(&[("3.log", failed_pre_votes(10))]));
    assert_eq!((row.standing, row.cells[3].as_str()), (Some("open"), "unknown (38.0 s on node 3)"));
}

#[test]
fn a_node_that_stays_a_follower_beyond_its_fetch_timeout_has_found_the_leader() {
    let later_line = "[2025-06-03 14:20:40,000] INFO Deleted a snapshot (kafka.log)\n";
    let section = report(&import(&[("3.log", failed_pre_votes(2) + later_line)])).remove(0);
    assert_eq!(section.elections.last().expect("a row").leader.as_deref(), Some("1"));
    assert_eq!(section.hints[0].text, "Node 3 had no leader for 6.0 s.");
}
