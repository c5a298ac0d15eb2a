//! Particular runs, which reach statements that random runs rarely do.

use super::facts::id;
use crate::properties::script::{Script, kraft, open, open_link, raft};
use raftwerk::raft::kraft::{ChangeKind, MessageKind};
use raftwerk::raft::{Either, Rule, StateEdit};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{ClientOptions, Command, TraceEvent, TraceEventKind, client_id};
use serde_json::{Value, json};

fn led(replicas: u8, settings: Value) -> Session {
    let mut session = raft(replicas, settings);
    assert!(session.elect(id(1)));
    session.run_ms(1_000);
    session
}

fn until(mut session: Session, is_reached: impl Fn(&Session) -> bool) -> Session {
    while !is_reached(&session) {
        assert!(session.step() && session.position() < 5_000, "the moment is reached");
    }
    session
}

fn has_noted(session: &Session, code: &str) -> bool {
    session
        .last_step()
        .iter()
        .any(|event| matches!(event.kind, TraceEventKind::Note(note) if json!(note).to_string().contains(code)))
}

fn time_out(session: &mut Session, node: u8) {
    let event = session.sim().campaign(id(node)).expect("the node has an election timer");
    session.act(Command::RunNow { event }).expect("the timer fires");
}

pub fn late_vote() -> Session {
    let mut session = Session::newcomer();
    (0..8).for_each(|_| assert!(session.step()));
    session
}

/// Nodes 2 and 3 are down, and the leader is replacing them with nodes 4 and 5.
pub fn joint_without_old_majority(check_quorum: bool) -> Session {
    let mut session = led(5, json!({"newcomers": [4, 5], "rules": {"no_op": true, "check_quorum": check_quorum}}));
    session.crash(2);
    session.crash(3);
    session.change(1, "replace", &[1, 4, 5]);
    until(
        session,
        |session| if check_quorum { session.leader().is_none() } else { session.sim().voters().both().is_some() },
    )
}

pub fn transfer_vote() -> Session {
    let mut session = led(3, json!({"rules": {"check_quorum": true}}));
    session.apply(json!({"transfer": {"replica": 1, "to": 2}}));
    until(session, |session| session.status(3).voted == Some(id(2)))
}

pub fn pre_vote_without_lease() -> Session {
    let mut session = led(3, json!({"rules": {"pre_vote": true}, "off": ["pre_vote_lease"]}));
    time_out(&mut session, 2);
    until(session, |session| has_noted(session, "granted\":{"))
}

pub fn second_change_during_catch_up() -> Session {
    let mut session = led(5, json!({"newcomers": [4, 5], "rules": {"no_op": true}}));
    session.change(1, "add", &[4]);
    session.change(1, "add", &[5]);
    session
}

pub fn kraft_timeout_without_pre_vote() -> Session {
    let mut session = open(json!({"format": 1, "replicas": 3, "protocol": {"kraft": {"rules": {"pre_vote": false}}}}));
    time_out(&mut session, 1);
    session
}

pub fn kraft_shutdown() -> Session {
    let mut session = kraft(2, 3, json!({}));
    session.apply(json!({"shutdown": {"replica": 2, "timeout_ms": 5_000}}));
    session
}

pub fn kraft_batch() -> Session {
    let mut session = kraft(2, 5, json!({}));
    let (leader, _) = session.leader().expect("a leader");
    session.append(leader.0 + 1, 1);
    until(session, |session| has_noted(session, "drained"))
}

pub fn kraft_lagging_voter() -> Session {
    let mut session =
        open(json!({"format": 1, "replicas": 4, "protocol": {"kraft": {"voters_from": "log", "observers": [4]}}}));
    (1..=3).for_each(|to| session.apply(json!({"set_cut": {"from": 4, "to": to, "is_cut": true}})));
    session.run_ms(6_000);
    session.apply(json!("heal"));
    session.change(session.leader().expect("a leader").0.0 + 1, "add", &[4]);
    until(session, |session| has_noted(session, "change_refused"))
}

/// The leader is asked to add a node that has not yet answered its BeginQuorumEpoch.
fn kraft_busy_connection() -> Session {
    let mut session = kraft(4, 3, json!({}));
    session.crash(1);
    let mut session = until(session, |session| has_noted(session, r#"{"told":1}"#));
    session.change(2, "remove", &[1]);
    session.run_ms(1_000);
    session.change(2, "add", &[1]);
    session
}

/// The leader resigns while an auto-join request is in flight, so the observer backs off.
fn kraft_backoff() -> Session {
    let mut session = kraft(4, 3, json!({"auto_join": true}));
    session.reboot(3, true);
    let kind = Either::KRaft(MessageKind::ChangeVoters(ChangeKind::Remove));
    let is_request = |it: &TraceEvent| matches!(it.kind, TraceEventKind::Sent { summary, .. } if summary.kind == kind);
    let mut session = until(session, |session| session.last_step().iter().any(is_request));
    // Otherwise EndQuorumEpoch would start an election, which abandons the request.
    session.apply(json!({"set_cut": {"from": 2, "to": 1, "is_cut": true}}));
    session.apply(json!({"resign": {"replica": 2}}));
    until(session, |session| has_noted(session, "change_answered"))
}

pub fn lease_read() -> Session {
    let mut session = led(3, json!({"reads": "lease", "rules": {"check_quorum": true, "no_op": true}}));
    session.apply(json!({"read": {"replica": 1, "key": 0}}));
    session
}

pub const SLOW_PRE_VOTE: &str = "1.AAEBAQABAAEDAQIC4MZb4MZbAAAACA0AkNOiAgH8isrXCgbkB2Gg";
pub const CRASHED_KRAFT_LEADER: &str =
    "1.AAECAAEKAgADAQIFBHsEAQEEwJaxAoLXBgAABAwCAAEBAAIABAIDFAAEAQIUAAAAAAQw-eBUCIIBAMLttwIB1aSslwM6ZjGFA";
pub const UNAWARE_VOTER: &str =
    "1.AAECAAIHAQMKAgADAQIFBXEEAQUBBcCWsQLPzwsAoMIeAAUcAgABAwQCAwoABgIDAQACABgAAAAFM4DpINYIsQIAgI7OHAGFioVS3owbog";
pub const LATE_SNAPSHOT: &str = "1.AZWPvUpDQRSEZ87ZvUbwp1IDKgrK9RHUJlbaWYkgWNuID2FtlWewsbFLaxG0tLWRkCoJqdMFQiBzkhQpk91qvmFnZkk6X9stZm6xQpOyXILLnLJZW_02ztGsfR1hfkonwKRamNphRkLSQlpIwwa1R8yDeTCHcx0mloKlYAmHDOqyM8yVk-mFfC_0bJYTHb4Wri-4SX9WqRVIrhwQ6kKWiKDpKu2TLELGKu2L8dW_3stP5-bq8Wmnev1_-zHu_x4M7k8vhme7J3f1y7fnvc_uw3FlH436Jkffw_ftCQCoz0XQ";
/// A KRaft voter repeats its vote for a request with an older log.
const REPEATED_VOTE: &str = "1.ASWKwQoBYRhF7_2_GTNj5l-TF1AYL-ElLOQBrDzCLC1YzWamJEslysLSVknhEVCikLGx0mTK7S5OnUMDyqFLyFcbKpkyesh4kPvf1JCCreiIkBY1jkFrGbvnrbkvIw2d_pDXE4H1TaA9AWhkITIqscJkY0DgCzyFOqsCosZMQ8FXyKab73YnvHcP895k9LEbWFwCMo1nkZUXvorqacpuxR8X-SF4Q";
/// A resigned KRaft leader with an empty log receives a PreVote.
const EMPTY_LOG_WITH_EPOCH: &str = "1.ARWOP0sDYQzG8yTv27ueJ4IeeMJ7tFtFBGcHN6GDg5tbP4vgdIOKWFBHt9KC_xDBQQ6HDgUdOogotnjQpTo5dFGhNP0lhJCQPA8M-fRg0ZuRoWc6sB0ECCGzEZgk9YTzWv4i5wcFTbKxwArYQIONAmtYQZy1hS5v-WuTfmvDE6brDJTd882HGRx7jU__vS7j_YCab6afom9OL3C38hpRTExgfSqSVhZ-6kUPEBV8bHp5Y54oBM0hkYIInOhqqeX_wVLIlCAUKiHWtgLHUL8gAG5anVriIrcX9X4DZZAT0UlZSIm31lz3e7c66l0ly0-D1Z1uqbV9FvlHfpXSvXUcPv-Pggk6_5y9Q";
pub const LEARNERS: &str = "1.AAEBAQQAoJwBAcC4AgKIJwYDBAUGAQIBBgECBQUACRcBBwUAktIVkeUmAJbpDAUDAQAAARwBAgMEBQYXAQICAwwBAAEBHAEDAwQFBgAAAAVrJCb-qQgoAJmESAG1xd6sDg0wSvyg";

/// The write of `LEARNERS` under a joint configuration, with every node in reach.
pub fn joint_write() -> Session {
    let mut session = led(6, json!({"newcomers": [4, 5, 6], "rules": {"no_op": true}}));
    session.change(1, "replace", &[4, 5, 6]);
    let mut session = until(session, |session| session.sim().voters().both().is_some());
    session.append(1, 1);
    session
}

pub fn deposed_leader() -> Session {
    let mut session = led(3, json!({}));
    session.apply(json!({"partition": {"groups": [[1]]}}));
    until(session, |session| session.leader().is_some_and(|(_, term)| term > 1))
}

/// Figure 8 without the rule for entries of earlier terms, just after node 3 has restarted.
pub fn commit_without_own_term() -> Session {
    let mut demos = super::runs::demonstrations();
    let scenario = demos.find(|scenario| scenario.protocol.switched_off() == [Rule::CountOwnTerm]).expect("a demo");
    let restart =
        scenario.commands.iter().find(|it| it.command == Command::Restart { replica: id(3), is_wiped: false });
    let position = restart.expect("node 3 restarts").step + 1;
    let mut session = Session::from_run(scenario).expect("it opens");
    session.seek(position);
    session.forget_ahead();
    session
}

pub fn all_copies_wiped() -> Session {
    let mut session = led(3, json!({}));
    session.crash(3);
    session.append(1, 1);
    session.run_ms(1_000);
    session.reboot(1, true);
    session.reboot(2, true);
    session
}

pub fn all_holders_crashed() -> Session {
    let mut session = led(3, json!({}));
    session.apply(json!({"partition": {"groups": [[3]]}}));
    session.append(1, 1);
    let mut session = until(session, |session| session.status(2).end_offset == 1);
    session.crash(1);
    session.crash(2);
    session
}

pub fn three_way_partition() -> Session {
    let mut session = led(5, json!({}));
    session.apply(json!({"partition": {"groups": [[1, 2], [3, 4], [5]]}}));
    session
}

/// Without the consistency check, a follower is sent an entry of term 1 to follow its entry of term 2.
fn decreasing_terms() -> Session {
    let starts =
        json!([{"log": [[1, 2]], "epoch": 3, "voted": 1}, {"log": [[2, 1]], "epoch": 3}, {"log": [], "epoch": 3}]);
    let settings = json!({"off": ["check_prev"]});
    let mut session = open(json!({"format": 1, "replicas": 3, "protocol": {"classic": settings}, "starts": starts}));
    for edit in [StateEdit::Leader, StateEdit::Progress { follower: id(2), next_index: 2, match_index: 0 }] {
        session.act(Command::Edit { replica: id(1), edit }).expect("the edit is possible");
    }
    session.run_ms(1_000);
    session
}

fn kraft_upgrade() -> Session {
    let mut session = open(json!({"format": 1, "replicas": 3, "protocol": {"kraft": {"voters_from": "upgradable"}}}));
    session.run_ms(10_000);
    session.act(Command::Upgrade { replica: session.leader().expect("a leader").0 }).expect("the leader is running");
    session
}

/// The leader replaces its snapshot while a follower is fetching it.
fn kraft_replaced_snapshot() -> Session {
    let mut session = kraft(2, 3, json!({}));
    let (leader, _) = session.leader().expect("a leader");
    let follower = (leader.0 + 1) % 3 + 1;
    let take_snapshot = |session: &mut Session| {
        session.append(leader.0 + 1, 1);
        session.run_ms(700);
        session.act(Command::TakeSnapshot { replica: leader }).expect("the leader is running");
    };
    session.crash(follower);
    take_snapshot(&mut session);
    session.apply(json!({"restart": {"replica": follower, "is_wiped": false}}));
    let asks_for_snapshot = |session: &Session| {
        session.sim().flights().any(|(_, it)| format!("{:?}", it.message).contains("SnapshotRequest"))
    };
    let mut session = until(session, asks_for_snapshot);
    let (key, _) = session.sim().flights().find(|(key, _)| key.from == id(follower)).expect("the request");
    let delay = Command::Delay { from: key.from, to: key.to, number: key.number, is_copy: false, by_us: 1_600_000 };
    session.act(delay).expect("it is in flight");
    (0..2).for_each(|_| take_snapshot(&mut session));
    session.run_ms(1_000);
    session
}

/// The leader of a joint configuration crashes, and a follower requests pre-votes.
fn joint_pre_vote() -> Session {
    let mut session = led(5, json!({"newcomers": [4, 5], "rules": {"no_op": true, "pre_vote": true}}));
    session.change(1, "replace", &[1, 4, 5]);
    let mut session = until(session, |session| session.sim().votes(id(2)).is_some_and(|it| it.voters.both().is_some()));
    session.crash(1);
    time_out(&mut session, 2);
    session
}

/// Node 1 has a longer log than the others, and all three have an entry of an earlier term.
fn with_variant(name: &str) -> Session {
    let starts = json!([{"log": [[1, 2]], "epoch": 1}, {"log": [[1, 1]], "epoch": 1}, {"log": [[1, 1]], "epoch": 1}]);
    let (protocol, links) =
        (json!({"classic": {"variants": [name]}}), json!({"reorder_ppm": 500_000, "duplicate_ppm": 500_000}));
    let mut session = open(json!({"format": 1, "replicas": 3, "protocol": protocol, "starts": starts, "links": links}));
    assert!(session.elect(id(1)));
    session.run_ms(2_000);
    (0..10).for_each(|_| session.append(1, 1));
    session.run_ms(1_000);
    session
}

pub fn runs() -> impl Iterator<Item = Run> {
    let runs = [
        late_vote(),
        joint_without_old_majority(true),
        transfer_vote(),
        pre_vote_without_lease(),
        second_change_during_catch_up(),
        kraft_timeout_without_pre_vote(),
        kraft_shutdown(),
        kraft_batch(),
        kraft_lagging_voter(),
        kraft_busy_connection(),
        kraft_backoff(),
        lease_read(),
        joint_write(),
        deposed_leader(),
        commit_without_own_term(),
        all_copies_wiped(),
        all_holders_crashed(),
        decreasing_terms(),
        kraft_upgrade(),
        kraft_replaced_snapshot(),
        joint_pre_vote(),
        with_variant("strictly_newer_log"),
        with_variant("commit_if_on_all"),
        with_variant("match_can_decrease"),
    ];
    let links = [
        SLOW_PRE_VOTE,
        CRASHED_KRAFT_LEADER,
        UNAWARE_VOTER,
        LATE_SNAPSHOT,
        REPEATED_VOTE,
        EMPTY_LOG_WITH_EPOCH,
        LEARNERS,
        DEPOSED_WITHOUT_SUCCESSOR,
        SUPPRESSED_TIMER,
        UNAPPLIED_WRITE,
        KEPT_VOTE_AND_LEASE,
    ]
    .map(open_link);
    runs.into_iter().chain(links).map(|session| session.run())
}

fn block(session: &mut Session, from: u8, to: u8) {
    session.apply(json!({"set_cut": {"from": from, "to": to, "is_cut": true}}));
}

fn joint_without_new_majority() -> Session {
    let mut session = joint_write();
    session.crash(4);
    session.crash(5);
    session
}

fn kraft_without_two_disks() -> Session {
    let mut session = kraft(2, 3, json!({}));
    let leader = session.leader().expect("a leader").0.0 + 1;
    (1..=3).filter(|&node| node != leader).for_each(|node| session.reboot(node, true));
    session
}

/// The leader's heartbeats arrive, but no response does.
pub fn leader_that_cannot_receive() -> Session {
    let mut session = led(3, json!({}));
    block(&mut session, 2, 1);
    block(&mut session, 3, 1);
    session.append(1, 1);
    session
}

fn cancelled_timers() -> Session {
    let mut session = raft(3, json!({}));
    for replica in session.sim().ids() {
        let (_, number, _) = session.sim().raft_client(replica).expect("it is running").queue()[0];
        session.act(Command::Cancel { replica, number: number.try_into().unwrap() }).expect("the task is waiting");
    }
    session
}

fn only_older_entries() -> Session {
    let starts = vec![json!({"log": [[1, 1]], "epoch": 1}); 3];
    open(json!({"format": 1, "replicas": 3, "protocol": {"classic": {}}, "starts": starts}))
}

/// Node 2 has lost its disk under behaviour 2, and node 3 cannot stand in for it.
fn unrepaired_follower() -> Session {
    let mut session = open(json!({"format": 1, "behaviour": 2, "replicas": 3, "protocol": {"classic": {}}}));
    assert!(session.elect(id(1)));
    session.append(1, 1);
    session.run_ms(1_000);
    session.reboot(2, true);
    session.crash(3);
    session.append(1, 1);
    session
}

fn disconnected_client() -> Session {
    let mut session = led(3, json!({}));
    let commands = [
        Command::AddClient { options: ClientOptions::default() },
        Command::SetRate { client: 0, every_us: 700_000 },
        Command::SetCut { from: client_id(0), to: id(1), is_cut: true },
    ];
    session.act_all(&commands).expect("the commands are possible");
    session
}

/// Node 3 leads term 1 alone, and the majority is in term 2 without a leader.
pub const DEPOSED_WITHOUT_SUCCESSOR: &str = "1.AAEDAQAAAwECBQEeAcCNtwEBFwEBAwAAAAHCCCgArrWNAgHT2MXICgLrhDhA";
/// The followers hear the leader, which hears none of them.
pub const SUPPRESSED_TIMER: &str = "1.AU2MoQ2AQBAEf__vDgQfGqAGKkBhkLRCHSQEg0RQA4YEhcDRAy1g8PDnfldMJpssHEwow7JvEMUfwwYTxYt1EGchliCkZAgHOnXd1ANJScjYQB_8_PZjvVxF2nZVmT5kjunOce7rl_wPUq6-A";
/// The leader commits a write and crashes before it tells anyone.
pub const UNAPPLIED_WRITE: &str =
    "1.AAEDAQQA3AsBuBcC6AcPAAAFBwIFAw0BDAOaqHMA2b0QAxncC_oBBQAaZQABAAEAAAAAA_f9eQi2BQDzs5gpAYu2jqwNiuJBCQ";
/// Node 3 keeps its own vote in every term, and node 4 has just restarted.
pub const KEPT_VOTE_AND_LEASE: &str = "1.AVVQTS8DYRCej3f3XbutNKInu9k9NCFuThzUH-AniAs_RKWkQZOeSiSN3ihR2gMiJBzER1EHPVFtiURJhIOERMRbLppMnsyTmXnmmUFGC3Y1vLEYBWmoI0nNYIv8FECTABFF5KtD0EeRqhdaOq5fTrFCBlNzWROMyIQkCCWxpoIVEYorcHOxntU9Tr_q27cMsP7ZOhknyM3yXLE7EYLairFTx-idyFR616bxoCTeJvTTbD9sHHM2b36feYfvNP8kEosUTVFyPLi1TK5UhqpXvJ-R1aU2AB_hCbIhPAa7YYSZAEgqD_-agAEZAqiSl-SY3WDKpoh1toh8yOB2sv-uYAkOOiiRm6bVEwj8yCaooofSxzCIv9vIQZsYlRborOQB3IEus77pzfQt5J9HR5zz66OCL1guh3Phx6G6lSoZw1CIVwgjtfsH-QM3wRjiQ";
pub const SLOW_ACKNOWLEDGEMENTS: &str =
    "1.AU2KsQ2AIAAE_3kVC-MILuVCdlYOYBzAOIEJFaFgCRZgDKCjuOQuOYqAaEZtpPz1t7RVj_NdGwAsTZ-LwHpBYf_mh_DunhiTy0MBoxV9UA";

/// A random run in which a KRaft node with a wiped disk has the votes to win, but cannot.
pub const WIPED_VOTERS_SEED: u64 = 4522;
/// A changed run in which a candidate keeps its own vote, so that the other node cannot win.
pub const KEPT_VOTE_SEED: u64 = 2122;
/// A troubled run in which a removed node redirects the client to another removed node.
pub const REDIRECT_LOOP_SEED: u64 = 2477;
/// A changed run in which a voter that compares only the last terms rejects a candidate.
pub const LOWER_LAST_TERM_SEED: u64 = 1;

pub fn stalls() -> impl Iterator<Item = Run> {
    let runs = [
        three_way_partition(),
        joint_without_old_majority(false),
        joint_without_new_majority(),
        kraft_without_two_disks(),
        leader_that_cannot_receive(),
        cancelled_timers(),
        only_older_entries(),
        unrepaired_follower(),
        disconnected_client(),
        open_link(SLOW_PRE_VOTE),
        open_link(SLOW_ACKNOWLEDGEMENTS),
        open_link(UNAWARE_VOTER),
    ];
    runs.into_iter().map(|session| session.run())
}

/// The leader is in a minority, and several elections of the majority fail in a row.
pub const FAILED_SUCCESSION: &str = "#1.AAEDAQIOAQ4PAAECAQXZZQIFBKoBAfQCBQSAm-4CAICt4gSgjQYEFgPQ0j0MAwABARcBAgIDDAMAAgEAAAAEnvmbdAiZBQCg8MQKAdDfi-sLj072Pg";
