//! Questions about a moment of a run, such as why a record is not committed or why a vote was rejected.

use raftwerk::internal::explain::{Question, QuestionAnswer, ask};
use raftwerk::internal::report::election_forecasts;
use raftwerk::raft::classic::ClassicSettings;
use raftwerk::raft::kraft::Note;
use raftwerk::raft::{Either, Family, ProtocolSettings, Replica, ReplicaId, ReplicaSet, RoleKind, Verdict};
use raftwerk::scenario::{Run, Start};
use raftwerk::session::Session;
use raftwerk::sim::{Command, TraceEventKind};

fn ids(all: &[u8]) -> ReplicaSet {
    let mut set = ReplicaSet::default();
    all.iter().for_each(|&id| set.insert(ReplicaId(id)));
    set
}

fn why(session: &Session, offset: u64) -> QuestionAnswer {
    ask(session.sim(), session.playhead_us(), [], Question::WhyNotCommitted { offset })
}

/// Node 1 of three is about to win: it stopped as candidate. All have two records of epoch 1.
fn three() -> Session {
    let start = |voted| Start { log: vec![1, 1], epoch: 2, voted, ..Start::default() };
    let starts = vec![start(Some(ReplicaId(0))), start(None), start(None)];
    let mut run = Run::of(Family::KRaft).resized(3);
    run.starts = starts;
    Session::from_run(run).expect("it opens")
}

#[test]
fn the_reason_that_a_record_is_not_committed_follows_its_replication() {
    let mut session = three();
    assert_eq!(why(&session, 0), QuestionAnswer::NoLeader { holders: ids(&[0, 1, 2]) });
    assert_eq!(why(&session, 7), QuestionAnswer::NoSuchEntry);
    while session.leader().is_none() {
        assert!(session.step());
    }
    assert_eq!(why(&session, 0), QuestionAnswer::TooFewHaveIt { told: ids(&[0]), need: 2 });
    // Once another has fetched from offset 2, a majority has the old records, and not the leader's first.
    let mut was_older = false;
    while session.sim().status(ReplicaId(0)).and_then(|it| it.committed).is_none() {
        was_older |= why(&session, 0) == QuestionAnswer::OfAnOlderEpoch { leader: ReplicaId(0), epoch_start: 2 };
        assert!(session.step());
    }
    assert!(was_older, "the moment that Raft 5.4.2 is about");
    assert_eq!(why(&session, 2), QuestionAnswer::IsCommitted { holders: ids(&[0, 1, 2]) });
}

#[test]
fn a_record_that_only_a_former_leader_has_is_reported_as_missing_from_the_leaders_log() {
    let mut session = three();
    while session.sim().status(ReplicaId(0)).and_then(|it| it.committed).is_none() {
        assert!(session.step());
    }
    for (from, to) in [(0, 1), (0, 2), (1, 0), (2, 0)] {
        let command = Command::SetCut { from: ReplicaId(from), to: ReplicaId(to), is_cut: true };
        session.act(command).expect("a link can be cut");
    }
    for _ in 0..3 {
        session.act(Command::Append { replica: ReplicaId(0), key: 1, value: 1, count: 1 }).expect("it leads");
        session.step();
    }
    let end = session.sim().status(ReplicaId(0)).expect("it runs").end_offset;
    assert!(matches!(why(&session, end - 1), QuestionAnswer::TooFewHaveIt { .. }));
    while session.leader().is_none_or(|(leader, _)| leader == ReplicaId(0)) {
        assert!(session.step());
    }
    assert_eq!(
        why(&session, end - 1),
        QuestionAnswer::NotInTheLeadersLog { leader: session.leader().expect("just seen").0 }
    );
}

#[test]
fn a_rejected_vote_is_explained_by_the_voters_note() {
    // Two campaign at once.
    let run = Run::from_json(include_str!("../../scenarios/kraft.json")).expect("a good scenario");
    let mut session = Session::from_run(run).expect("it opens");
    let mut found = 0;
    for _ in 0..60 {
        assert!(session.step());
        let refusal = session.last_step().iter().find_map(|event| match event.kind {
            TraceEventKind::Sent { to, number, summary, .. } if summary.verdict == Verdict::Refused => {
                Some((event.replica, to, number))
            }
            _ => None,
        });
        let Some((by, to, number)) = refusal else { continue };
        let steps: Vec<_> = session.traces().map(|(_, trace)| trace).collect();
        let answer =
            ask(session.sim(), session.playhead_us(), steps.into_iter().rev(), Question::WhyRefused { by, to, number });
        let QuestionAnswer::Refused { by: who, note } = answer else { panic!("{answer:?}") };
        assert_eq!(who, by);
        assert!(matches!(note, Either::KRaft(Note::Refused { to: whom, .. }) if whom == to), "{note:?}");
        found += 1;
    }
    assert!(found > 0);
    let nobody = Question::WhyRefused { by: ReplicaId(0), to: ReplicaId(1), number: 9_999 };
    assert_eq!(ask(session.sim(), session.playhead_us(), [], nobody), QuestionAnswer::Forgotten);
}

#[test]
fn candidates_that_have_all_voted_cannot_win_their_term() {
    // All five time out at once, and each votes for itself.
    let mut session = Session::newcomer();
    session.act(Command::SpaceTimers { apart_us: 0 }).expect("nobody leads");
    let candidates = |session: &Session| {
        let asks =
            |id: &ReplicaId| session.sim().replica(*id).is_some_and(|it| it.status().role == RoleKind::Candidate);
        session.sim().ids().filter(asks).count()
    };
    while candidates(&session) < 5 {
        assert!(session.step());
    }
    let why = ask(session.sim(), session.playhead_us(), [], Question::WhyNotElected { replica: ReplicaId(0) });
    assert_eq!(why, QuestionAnswer::VotesAreGone { gone: ids(&[1, 2, 3, 4]), need: 3 });
}

#[test]
fn answers_use_the_time_of_the_playhead() {
    let mut settings = ClassicSettings::default();
    settings.rules.pre_vote = true;
    // Whether the lease of whoever would refuse is over before the next event comes depends on the seed.
    let is_over_before_the_next_event = |seed: u64| {
        let protocol = ProtocolSettings::Classic(settings.clone());
        let run = Run::new(protocol, 3, seed);
        let mut session = Session::from_run(run).expect("it opens");
        while session.leader().is_none() || session.sim().flights().next().is_some() {
            assert!(session.step());
        }
        let (leader, _) = session.leader().expect("just seen");
        session.act(Command::Crash { replica: leader, keep_unflushed: true }).expect("it runs");
        let replica = session.sim().ids().find(|&id| id != leader).expect("two are left");
        let why = |session: &Session| election_forecasts(session).remove(replica.index()).reason;
        let has_to_wait = why(&session).contains("can win after");
        session.set_playhead(session.next_due_us() - 1);
        has_to_wait && why(&session).contains("can win with")
    };
    assert!((1..20).any(is_over_before_the_next_event));
}

#[test]
fn a_record_committed_before_all_nodes_restarted_is_still_reported_as_committed() {
    let mut session = three();
    while session.sim().ids().any(|id| session.sim().status(id).and_then(|it| it.committed) < Some(3)) {
        assert!(session.step());
    }
    for replica in session.sim().ids().collect::<Vec<_>>() {
        session.act(Command::Crash { replica, keep_unflushed: true }).expect("it runs");
        session.act(Command::Restart { replica, is_wiped: false }).expect("it is down");
    }
    let mut was_committed = false;
    for _ in 0..5_000 {
        was_committed |= matches!(why(&session, 0), QuestionAnswer::WasCommitted { .. });
        assert!(!matches!(why(&session, 0), QuestionAnswer::OfAnOlderEpoch { .. }));
        assert!(session.step());
    }
    assert!(was_committed && matches!(why(&session, 0), QuestionAnswer::IsCommitted { .. }));
}
