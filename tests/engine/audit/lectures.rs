//! The exact statements in the experiments that a lecturer stages.

use super::facts::{headline, id};
use super::staging::{Lecture, Pace, kraft_without_pre_vote};
use crate::properties::script::open_link;
use raftwerk::internal::outcome::candidate_status::candidate_status;
use raftwerk::internal::page::Callout;
use raftwerk::internal::report::{causes, describe_defeat, narration};
use raftwerk::raft::RoleKind;
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::Command;

const PACES: [Pace; 4] = [Pace::Waves, Pace::Shuffled(1), Pace::Shuffled(2), Pace::Play];
const INDIRECT_COMMIT: &str =
    "x = 4 is committed, and that also commits x = 2. A commit covers the whole log before it.";

/// Node 5 has just appended the retry of a write that nodes 1 and 2 hold.
const RETRY: &str = "1.AAEDAQQA3AsBuBcC6AcPAAAFBwIFCgcBGgEBCwUBARQK_dhrAJ7CQwAAkNwKjfcFAAC6vgoKGdwL-gEFABplAAEAAQABAQADAQAAAxplAAICAQIHAAABAAMFAAAGGmUAAwAAAAqdbgkxUI1jJ6IOCGAA1KymAgHC8LufCgz-IVzQ";
/// Node 2 has restarted without its log, and votes for a node that never had its entry.
const VOLATILE_LOG: &str = "1.AR2LsRFAQBQF3_uf4YZARqAFuUBtBAqQyzUgkpjRgBGqACO8DtzZ2XCXSmYUaCShQcWAHoPp7IltTOExSoA5qSlBJyBwU6EKJKLCvyqb2bbv3j1xjcsO5HKvh34SbnXlw";

fn raft(pace: Pace) -> Lecture {
    Lecture::new(Run::newcomer(), pace)
}

fn first_question(session: &Session) -> String {
    causes(session, None).expect("a chain")["question"].to_string()
}

#[test]
fn each_part_of_figure_8_has_a_headline_that_states_its_point() {
    for pace in PACES {
        let mut lecture = raft(pace);
        let [a, b, c] = ['a', 'b', 'c'].map(|part| headline(&lecture.figure_8(part).session));
        let [d, e] = ['d', 'e'].map(|part| headline(&lecture.clone().figure_8(part).session));
        let expected = [
            "x = 2 has reached 2 nodes. It needs 3, but node 1 cannot reach a majority.",
            "x = 3 is only on node 5. Nodes 1 and 2 have x = 2 at the same index.",
            "x = 2 is on a majority, but is not committed. \
             It is from an earlier term, so node 1 can commit it only with a new entry of its own.",
            "x = 2 was overwritten, although a majority had it. \
             It was never committed, and x = 3 has replaced it on nodes 2 and 3.",
            INDIRECT_COMMIT,
        ];
        assert_eq!([a, b, c, d, e], expected, "{pace:?}");
        let question = first_question(&lecture.figure_8('d').session);
        assert!(question.contains("x = 2"), "{question}");
    }
}

#[test]
fn a_commit_stays_in_the_headline_while_a_follower_catches_up() {
    for pace in PACES {
        let mut lecture = raft(pace);
        lecture.figure_8('a').figure_8('b').figure_8('c').heal().figure_8('e').send_heartbeats().deliver_all();
        assert_eq!(headline(&lecture.session), INDIRECT_COMMIT, "{pace:?}");
    }
}

#[test]
fn a_write_is_reported_lost_however_the_repair_is_delivered() {
    for pace in PACES {
        let mut lecture = raft(pace);
        lecture.elect(1).partition(&[1, 2]).write(1).deliver_all().elect(5).write(2).deliver_all();
        let reason = "The cluster has committed x = 2 at the same index instead.";
        assert_eq!(
            headline(&lecture.session),
            format!("x = 1 will be lost when the partition heals. {reason}"),
            "{pace:?}"
        );
        lecture.heal().send_heartbeats().deliver_all();
        assert_eq!(headline(&lecture.session), format!("x = 1 was lost. {reason}"), "{pace:?}");
    }
}

/// Each moment of a write, while node 5 is a candidate behind a partition or blocked links.
fn moments_beside_a_cut_off_candidate() -> Vec<Session> {
    let mut moments = Vec::new();
    for run in [Run::newcomer(), kraft_without_pre_vote()] {
        let mut lecture = Lecture::new(run, Pace::Play);
        lecture.elect(1);
        for lecture in [lecture.clone().partition(&[5]), lecture.block(5, &[1, 2, 3, 4])] {
            let start = lecture.time_out(5).session.position();
            for position in start..=lecture.write(1).deliver_all().session.position() {
                lecture.session.seek(position);
                moments.push(lecture.session.clone());
            }
        }
    }
    moments
}

#[test]
fn a_write_at_a_working_leader_outranks_a_candidate_that_is_cut_off() {
    for session in moments_beside_a_cut_off_candidate() {
        let text = headline(&session);
        if text.starts_with("x = 1 ") {
            assert!(first_question(&session).contains("x = 1"), "{text}");
        } else {
            // The forced timeout is the user's last move until the write has been appended.
            assert!(["Node 1 is the leader", "Node 5 "].iter().any(|start| text.starts_with(start)), "{text}");
        }
    }
}

#[test]
fn a_candidate_that_reaches_the_followers_keeps_the_headline() {
    let text = headline(&raft(Pace::Waves).elect(1).block(5, &[1]).time_out(5).session);
    assert_eq!(text, "Node 5 is a candidate with 1 vote. It needs 3 in all.");
}

fn defeat_of_node_5(session: &Session) -> String {
    describe_defeat(session, RoleKind::Candidate, id(5), &candidate_status(session, id(5))).plain(&[])
}

#[test]
fn a_cut_off_candidate_keeps_its_reason_while_the_other_logs_grow() {
    for session in moments_beside_a_cut_off_candidate() {
        let text = defeat_of_node_5(&session).replace("epoch", "term");
        assert_eq!(text, "Node 5 cannot win term 2: it cannot reach a majority.");
    }
}

#[test]
fn a_lagging_candidate_keeps_its_reason_when_rivals_appear() {
    let mut lecture = raft(Pace::Waves);
    lecture.elect(1).partition(&[5]).write(1).deliver_all().crash(1).heal();
    for node in [5, 2, 3, 3] {
        let text = defeat_of_node_5(&lecture.time_out(node).session);
        assert_eq!(text, "Node 5 cannot win term 2: too many voters have more up-to-date logs.");
    }
}

#[test]
fn the_entry_of_a_retry_is_called_a_retry() {
    let session = open_link(RETRY);
    let (headline, brief) = (headline(&session), narration(&session, false).brief.plain(&[]));
    assert_eq!(headline, "A retry of x = 2 is only on node 5. Nodes 1 and 2 have x = 2 at the same index.");
    assert_eq!(brief, "Node 5 appends a retry of x = 2 to its log.");
}

#[test]
fn a_vote_with_a_volatile_log_names_the_loss_and_the_standard_refusal() {
    assert_eq!(
        Callout::for_last_event(&open_link(VOLATILE_LOG)).expect("a vote").explanation(),
        "Its log is as up-to-date as mine: both are empty. I lost my log when I restarted. \
         Under the standard rules, this node would not accept the request."
    );
}

#[test]
fn a_vote_after_a_lost_disk_names_the_loss_and_blames_no_rule() {
    for run in [Run::newcomer(), kraft_without_pre_vote()] {
        let mut lecture = Lecture::new(run, Pace::Play);
        lecture.elect(1).write(1).deliver_all().crash(2).partition(&[2, 3]);
        lecture.act(Command::Restart { replica: id(2), is_wiped: true }).time_out(3);
        lecture.play_until(|sim| sim.status(id(2)).is_some_and(|status| status.voted.is_some()));
        let text = Callout::for_last_event(&lecture.session).expect("a vote").explanation();
        assert!(text.ends_with("which is empty. I lost my log when I restarted."), "{text}");
    }
}
