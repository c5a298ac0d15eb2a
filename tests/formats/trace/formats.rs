//! The log formats of real programs.

use crate::trace::files::{faults, try_import};
use raftwerk::raft::{ReplicaId, RoleKind};
use raftwerk::trace::{EventKind, FaultKind, Format, Import, ReadError};

fn read(text: &str, patterns: &str) -> Result<Import, ReadError> {
    try_import(&[("", text)], patterns)
}

/// Lines of Kafka's own: a vote, and what a controller becomes.
const KAFKA: &str = "\
kafka-1 | [2025-04-09 10:16:48,870] INFO [RaftManager id=1] Completed transition to Unattached(epoch=4, leaderId=OptionalInt.empty, votedKey=Optional.empty, voters=[1, 2, 3], electionTimeoutMs=1909, highWatermark=Optional.empty) from null (org.apache.kafka.raft.QuorumState)
kafka-1 | some other line
[2025-04-09 10:16:49,100] INFO [RaftManager id=1] Vote request VoteRequestData(clusterId='x', voterId=1, topics=[TopicData(topicName='__cluster_metadata', partitions=[PartitionData(partitionIndex=0, replicaEpoch=5, replicaId=2, replicaDirectoryId=AA, voterDirectoryId=BB, lastOffsetEpoch=4, lastOffset=612, preVote=false)])]) with epoch 5 is granted (org.apache.kafka.raft.KafkaRaftClient)
[2025-04-09 10:16:49,090] INFO [RaftManager id=2] Completed transition to CandidateState(localId=2, localDirectoryId=AA, epoch=5, epochElection=EpochElection(voterStates={1=VoterState(replicaKey=ReplicaKey(id=1, directoryId=BB), state=UNRECORDED)}), highWatermark=Optional[LogOffsetMetadata(offset=612, metadata=Optional.empty)], electionTimeoutMs=1138) from ProspectiveState(epoch=4, leaderId=OptionalInt.empty) (org.apache.kafka.raft.QuorumState)
[2025-04-09 10:16:49,300] INFO [RaftManager id=1] Completed transition to FollowerState(fetchTimeoutMs=2000, epoch=5, leader=2, leaderEndpoints=x, votedKey=Optional[ReplicaKey(id=2, directoryId=AA)], voters=[1, 2, 3], highWatermark=Optional.empty, fetchingSnapshot=Optional.empty) from Unattached(epoch=5) (org.apache.kafka.raft.QuorumState)
";

#[test]
fn a_kafka_log_is_read_in_any_line_layout() {
    let import = read(KAFKA, "").expect("a log");
    let trace = &import.sections[0].trace;
    assert_eq!((trace.format, trace.events.len(), import.unread.len()), (Format::Kafka, 4, 1));
    assert_eq!(trace.names, ["1", "2", "3"]);
    // By their times node 2 stood before node 1 voted for it.
    let lines: Vec<u32> = trace.events.iter().map(|event| event.line).collect();
    assert_eq!(lines, [1, 4, 3, 5]);
    let candidate = &trace.events[1].now;
    assert_eq!((candidate.role, candidate.term, candidate.commit), (Some(RoleKind::Candidate), Some(5), Some(612)));
    let EventKind::Send(vote) = &trace.events[2].what else { panic!("{:?}", trace.events[2]) };
    assert_eq!((vote.to, vote.term, vote.index, vote.ok), (ReplicaId(1), Some(5), Some(612), Some(true)));
    assert_eq!(trace.events[3].now.leader, Some(ReplicaId(1)));
    assert_eq!(faults(&import.sections[0]), []);
}

/// Lines of etcd's own, in the layouts of its versions: two elections, of three nodes.
const ETCD: &str = r#"
{"level":"info","ts":"2026-03-02T10:00:01.100Z","caller":"raft/raft.go:706","msg":"a1 became follower at term 3"}
{"level":"info","ts":"2026-03-02T10:00:01.101Z","caller":"raft/raft.go:389","msg":"newRaft a1 [peers: [a1,b2,c3], term: 3, commit: 40, applied: 0, lastindex: 41, lastterm: 3]"}
{"level":"info","ts":"2026-03-02T10:00:02.000Z","logger":"raft","msg":"a1 is starting a new election at term 3"}
{"level":"info","ts":"2026-03-02T10:00:02.001Z","logger":"raft","msg":"a1 became candidate at term 4"}
{"level":"info","ts":"2026-03-02T10:00:02.002Z","logger":"raft","msg":"a1 received MsgVoteResp from a1 at term 4"}
2026-03-02 10:00:02.010000 I | raft: b2 became follower at term 4
2026-03-02 10:00:02.011000 I | raft: b2 [logterm: 3, index: 41, vote: 0] cast MsgVote for a1 [logterm: 3, index: 41] at term 4
{"level":"info","ts":"2026-03-02T10:00:02.020Z","logger":"raft","msg":"a1 received MsgVoteResp from b2 at term 4"}
{"level":"info","ts":"2026-03-02T10:00:02.021Z","logger":"raft","msg":"a1 became leader at term 4"}
{"level":"warn","ts":"2026-03-02T10:00:03.000Z","msg":"waiting for ReadIndex response took too long, retrying"}
2026-03-02 10:00:04.000000 I | raft: c3 became follower at term 5
2026-03-02 10:00:04.001000 I | raft: c3 [logterm: 4, index: 45, vote: 0] rejected MsgVote from b2 [logterm: 4, index: 44] at term 5
"#;

#[test]
fn an_etcd_log_is_read_in_the_layout_of_each_version() {
    let import = read(ETCD, "").expect("a log");
    let trace = &import.sections[0].trace;
    assert_eq!((trace.format, trace.events.len(), import.unread.len()), (Format::Etcd, 11, 1));
    assert_eq!(trace.names, ["a1", "b2", "c3"]);
    let start = &trace.events[1];
    assert!(start.what == EventKind::Start && start.now.commit == Some(40) && start.now.last == Some(41), "{start:?}");
    let EventKind::Send(vote) = &trace.events[6].what else { panic!("{:?}", trace.events[6]) };
    assert_eq!((vote.to, vote.term, vote.index, vote.log_term), (ReplicaId(0), Some(4), Some(41), Some(3)));
    assert_eq!(trace.events[8].now.role, Some(RoleKind::Leader));
    assert_eq!(faults(&import.sections[0]), []);
    // A vote for a log that is behind is found.
    let bad = ETCD.replace("rejected MsgVote from b2", "cast MsgVote for b2");
    let import = read(&bad, "").expect("a log");
    let faults = faults(&import.sections[0]);
    assert!(
        matches!(faults.as_slice(), [it] if it.line == 13 && matches!(it.wrong, FaultKind::VotedForOlderLog { .. })),
        "{faults:?}"
    );
}

#[test]
fn print_statements_are_read_with_patterns_and_a_second_vote_is_found() {
    let text = "\
Test (2A): initial election ...
008256 VOTE S4 Granting Vote to S1 at T1
008260 LEAD S1 Achieved Majority for T1 (3), converting to Leader
008270 VOTE S4 Granting Vote to S2 at T1
  ... Passed --";
    let patterns = "\
{time} VOTE S{node} Granting Vote to S{to} at T{term} => grants
{time} LEAD S{node} Achieved Majority for T{term} => leader";
    let import = read(text, patterns).expect("a log");
    let trace = &import.sections[0].trace;
    assert_eq!((trace.format, trace.events.len(), import.unread.len()), (Format::Pattern, 3, 2));
    let faults = faults(&import.sections[0]);
    let [fault] = faults.as_slice() else { panic!("{faults:?}") };
    assert!(fault.line == 4 && matches!(fault.wrong, FaultKind::VotedTwice { term: 1, .. }), "{fault:?}");
    for (bad, why) in [
        ("S{nod}", "{nod} is unknown"),
        ("T{term}", "{node} is missing"),
        ("S{node} => dances", "“dances” means nothing"),
        ("S{node} => grants", "needs {to}"),
        ("S{node", "not closed"),
    ] {
        let error = read(text, bad).expect_err(bad).to_string();
        assert!(error.starts_with("pattern 1: ") && error.contains(why), "{bad}: {error}");
    }
}

#[test]
fn a_receive_is_ordered_after_its_send_despite_clock_skew() {
    // The clock of node 2 is half a second behind.
    let text = r#"
{"node":1,"time":1.0,"event":"send","message":{"type":"vote","to":2,"term":1,"index":0,"log_term":0}}
{"node":2,"time":0.6,"event":"receive","message":{"type":"vote","from":1,"term":1,"index":0,"log_term":0}}
{"node":2,"time":0.7,"event":"send","message":{"type":"vote_answer","to":1,"term":1,"ok":true}}
{"node":1,"time":1.2,"event":"receive","message":{"type":"vote_answer","from":2,"term":1,"ok":true}}"#;
    let import = read(text, "").expect("a log");
    let trace = &import.sections[0].trace;
    let order: Vec<u32> = trace.events.iter().map(|event| event.line).collect();
    assert_eq!((order, trace.moved), (vec![2, 3, 4, 5], 1));
    assert!(trace.events.is_sorted_by_key(|event| event.at_us));
}

#[test]
fn unreadable_lines_are_listed_by_number_and_the_rest_are_read() {
    let text = "panic: oops\n{\"node\":1,\"term\":1}\n{\"node\":1,\"trem\":1}\n2025 x {\"node\":2,\"term\":2}\n{\"node\":1,\"ter";
    let import = read(text, "").expect("a log");
    let trace = &import.sections[0].trace;
    assert_eq!(trace.events.len(), 2);
    let unread: Vec<(u32, bool)> = import.unread.iter().map(|it| (it.line, it.why.is_empty())).collect();
    assert_eq!(unread, [(1, true), (3, false), (5, false)]);
    assert!(import.unread[1].why.contains("trem"), "{:?}", import.unread[1]);
    assert_eq!(read("nothing\nof the kind", "").err(), Some(ReadError::Nothing));
    let many: String = (0..30).map(|node| format!("{{\"node\":{node}}}\n")).collect();
    assert_eq!(read(&many, "").err(), Some(ReadError::TooManyNodes));
}
