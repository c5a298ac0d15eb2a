//! Every file in `scenarios/` is valid, has the formatting of `to_json`, and runs.

use raftwerk::raft::{Family, RoleKind};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use std::fs;
use std::path::Path;

#[test]
fn every_scenario_opens_runs_and_elects_a_leader_without_a_violation() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("scenarios");
    let mut count = 0;
    for entry in fs::read_dir(folder).expect("the folder is there") {
        let path = entry.expect("an entry").path();
        if path.extension().is_none_or(|ending| ending != "json") {
            continue;
        }
        count += 1;
        let text = fs::read_to_string(&path).expect("a file");
        let run = Run::from_json(&text).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
        raftwerk_course::files::check(&path, &(run.to_json() + "\n"));
        let mut session = Session::from_run(run).expect("it opens");
        let mut led = false;
        for _ in 0..2_000 {
            if !session.step() {
                break;
            }
            let sim = session.sim();
            led |= sim.ids().any(|id| sim.status(id).is_some_and(|s| s.role == RoleKind::Leader));
        }
        // In KRaft's one nobody has led before.
        let is_stuck = path.ends_with("constrained-election.json");
        assert_eq!(led, !is_stuck, "{}: a leader", path.display());
        assert!(session.sim().violations().is_empty(), "{}: {:?}", path.display(), session.sim().violations());
    }
    assert!(count >= 14, "{count} scenarios");
}

#[test]
fn bad_input_names_its_field() {
    let good = Run::of(Family::KRaft).to_json();
    let bad = |from: &str, to: &str| {
        let text = good.replacen(from, to, 1);
        assert_ne!(text, good, "{from} is there");
        Run::from_json(&text).expect_err("it is bad")
    };
    assert_eq!(bad("\"replicas\": 5", "\"replicas\": 26").path, "replicas");
    assert_eq!(bad("\"latency_min_us\": 60000", "\"latency_min_us\": 120001").path, "links.latency_min_us");
    assert_eq!(bad("\"loss_ppm\": 0", "\"loss_ppm\": 1000001").path, "links.loss_ppm");
    assert_eq!(
        bad("\"election_timeout_ms\": 1000", "\"election_timeout_ms\": 0").path,
        "protocol.kraft.election_timeout_ms"
    );
    for seed in ["18446744073709551616", "-1", "1e3", "0x10", "1 000", "", "007"] {
        assert_eq!(bad("\"seed\": \"1\"", &format!("\"seed\": \"{seed}\"")).path, "seed", "{seed:?}");
    }
    assert!(bad("\"title\"", "\"__proto__\"").message.contains("unknown field"));
}

#[test]
fn inconsistent_initial_states_name_their_field() {
    use raftwerk::raft::ProtocolSettings;
    use raftwerk::raft::ReplicaId;
    use raftwerk::raft::kraft::KRaftSettings;
    use raftwerk::scenario::Start;
    let good = || {
        let mut run = Run::of(Family::KRaft).resized(3);
        run.starts = vec![
            Start {
                log: vec![1, 1, 2],
                epoch: 3,
                leader: Some(ReplicaId(1)),
                high_watermark: Some(3),
                ..Start::default()
            },
            Start { log: vec![1, 1, 2], epoch: 3, leader: Some(ReplicaId(1)), ..Start::default() },
            Start { log: vec![1, 1], epoch: 2, voted: Some(ReplicaId(2)), high_watermark: Some(2), ..Start::default() },
        ];
        run
    };
    let session = Session::from_run(good()).expect("it opens");
    let ends = |id| session.sim().status(ReplicaId(id)).map(|status| status.end_offset);
    assert_eq!([ends(0), ends(1), ends(2)], [Some(3), Some(3), Some(2)]);
    let again = Run::from_link(&session.run().to_link());
    assert_eq!(again, Ok(Some(session.run())));

    let bad = |change: fn(&mut Run)| {
        let mut run = good();
        change(&mut run);
        run.validate().expect_err("it contradicts itself").path
    };
    assert_eq!(
        bad(|it| {
            it.starts.pop();
        }),
        "starts"
    );
    assert_eq!(bad(|it| it.starts[0].log = vec![2, 1]), "starts[0].log");
    assert_eq!(bad(|it| it.starts[0].log = vec![0, 1]), "starts[0].log");
    assert_eq!(bad(|it| it.starts[0].epoch = 1), "starts[0].epoch");
    assert_eq!(bad(|it| it.starts[1].leader = Some(ReplicaId(3))), "starts[1].leader");
    assert_eq!(bad(|it| it.starts[1].leader = Some(ReplicaId(2))), "starts[1].leader");
    assert_eq!(bad(|it| it.starts[2].voted = Some(ReplicaId(9))), "starts[2].voted");
    assert_eq!(bad(|it| it.starts[0].voted = Some(ReplicaId(0))), "starts[0].voted");
    assert_eq!(bad(|it| it.starts[0].high_watermark = Some(4)), "starts[0].high_watermark");
    assert_eq!(bad(|it| it.starts[1].high_watermark = Some(1)), "starts[1].high_watermark");
    assert_eq!(bad(|it| it.starts[2].log = vec![1, 2]), "starts[2].high_watermark");
    assert_eq!(bad(|it| it.starts[1].log = vec![1, 1]), "starts[0].high_watermark");
    let observers = |all: &[u8]| {
        let mut run = good();
        let mut kraft = KRaftSettings::default();
        for &id in all {
            kraft.observers.insert(ReplicaId(id));
        }
        run.protocol = ProtocolSettings::KRaft(kraft);
        run.validate().map_err(|error| error.path)
    };
    assert_eq!(observers(&[2]), Err("starts[2].voted".into()), "an observer did not vote for itself");
    assert_eq!(observers(&[0, 1, 2]), Err("protocol.kraft.observers".into()));
    assert_eq!(observers(&[7]), Err("protocol.kraft.observers".into()));
}

#[test]
fn seeds_that_differ_beyond_53_bits_give_different_runs() {
    let run = |seed| {
        let mut session = Session::from_run(Run::of(Family::KRaft).at_start(seed)).expect("it opens");
        for _ in 0..50 {
            session.step();
        }
        session.digests()
    };
    assert_ne!(run(9_007_199_254_740_992), run(9_007_199_254_740_993));
    assert_ne!(run(0), run(u64::MAX));
}
