//! Decoding reverses encoding, and links are short.

use crate::common;
use crate::links::schema;
use crate::seeds::{cases, is_quick, seeds};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use raftwerk::raft::{Family, ReplicaId};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{Command, EventName};

proptest! {
    #![proptest_config(ProptestConfig { cases: cases(2_000), failure_persistence: None, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    /// What comes back is what was shared, in a link as in a file, and sharing twice gives the same text.
    #[test]
    fn any_scenario_survives_a_round_trip_through_a_link_and_json(seed: u64) {
        let text = schema::anything(seed).to_string();
        let run = Run::from_json(&text).unwrap_or_else(|error| panic!("{error}\n{text}"));
        let fragment = run.to_link();
        prop_assert_eq!(Run::from_link(&fragment), Ok(Some(run.clone())));
        let again = Run::from_json(&run.to_json());
        prop_assert_eq!(again.as_ref(), Ok(&run));
        prop_assert_eq!(run.to_link(), fragment);
    }

    /// Nothing in a link needs escaping, and what escapes it anyway does no harm. It ends in a letter or digit.
    #[test]
    fn a_link_needs_no_escaping_and_survives_percent_encoding(seed: u64) {
        let run = Run::from_json(&schema::anything(seed).to_string()).expect("a good scenario");
        let fragment = run.to_link();
        prop_assert!(fragment.bytes().all(|letter| letter.is_ascii_alphanumeric() || b"-_.".contains(&letter)));
        prop_assert!(fragment.ends_with(|letter: char| letter.is_ascii_alphanumeric()));
        let escape = |letter: char| if letter.is_ascii_alphanumeric() { letter.to_string() } else { format!("%{:02X}", u32::from(letter)) };
        let escaped: String = fragment.chars().map(escape).collect();
        prop_assert_eq!(Run::from_link(&escaped), Ok(Some(run)));
    }
}

/// All that can be said is said by some scenario of those that are tried.
#[test]
fn the_random_scenarios_cover_the_whole_schema() {
    let mut said = std::collections::BTreeSet::new();
    for seed in seeds(2_000) {
        said.extend(schema::said(&schema::anything(seed)));
    }
    let missing: Vec<String> = schema::all().difference(&said).cloned().collect();
    assert!(is_quick() || missing.is_empty(), "never said: {missing:?}");
}

#[test]
fn node_names_survive_a_round_trip() {
    let names =
        ["50% & up", "a+b=c?#/", "节点 ①", "👩‍👩‍👧‍👦", "__proto__", "constructor", "toString", "hasOwnProperty", "NaN", ""];
    let mut run = Run::of(Family::KRaft).resized(10);
    run.names = names.map(str::to_owned).to_vec();
    let again = Run::from_link(&run.to_link()).expect("a good link").expect("a link");
    assert_eq!(again.names, names);
    assert_eq!(Run::from_json(&run.to_json()).expect("a good file").names, names);
}

/// Fifty things done by hand, as somebody does who clicks while events pass.
fn by_hand(seed: u64) -> Session {
    let mut session = Session::from_run(common::record(seed * 2)).expect("it opens");
    let mut done = 0;
    let mut turn = 0_u64;
    while done < 50 {
        turn += 1;
        for _ in 0..turn % 7 {
            session.step();
        }
        let gap_us = session.next_due_us() - session.sim().now_us();
        session.set_playhead(session.sim().now_us() + gap_us / 2);
        let count = session.sim().replicas();
        let id = |n: u64| ReplicaId(u8::try_from(n % u64::from(count)).expect("small"));
        let (one, other) = (id(turn), id(turn / 3 + 1));
        let flying = session.sim().pending().into_iter().map(|event| event.name);
        let flying = flying.filter_map(|name| match name {
            EventName::Delivery { from, to, number, is_copy } => Some((from, to, number, is_copy)),
            _ => None,
        });
        let first = flying.into_iter().next();
        let command = match (turn % 8, first) {
            (0, _) => Command::Crash { replica: one, keep_unflushed: false },
            (1, _) => Command::Restart { replica: id(turn - 1), is_wiped: false },
            (2, Some((from, to, number, is_copy))) => Command::Drop { from, to, number, is_copy },
            (3, _) => Command::SetCut { from: one, to: other, is_cut: true },
            (4, _) => Command::Heal,
            (5, Some((from, to, number, is_copy))) => Command::Delay { from, to, number, is_copy, by_us: 250_000 },
            (6, Some((from, to, number, is_copy))) => {
                Command::RunNow { event: EventName::Delivery { from, to, number, is_copy } }
            }
            _ => Command::Append { replica: one, key: 1, value: turn, count: 1 },
        };
        done += u32::from(session.act(command).is_ok());
    }
    session
}

#[test]
fn a_link_with_fifty_manual_commands_stays_under_600_characters() {
    let lengths: Vec<usize> = (0..20).map(|seed| by_hand(seed).run().to_link().len()).collect();
    assert!(lengths.iter().all(|&length| length < 600), "{lengths:?}");
}

/// Seeds that JavaScript would round are different runs.
#[test]
fn seeds_survive_json_without_rounding() {
    let digest = |seed: u64| {
        let run = Run::of(Family::KRaft).at_start(seed);
        let again = Run::from_json(&run.to_json()).expect("a good file");
        assert_eq!(again.seed, seed);
        let mut session = Session::from_run(again).expect("it opens");
        session.seek(200);
        session.digests().run
    };
    let all: std::collections::BTreeSet<u64> =
        [0, 9_007_199_254_740_991, 9_007_199_254_740_992, 9_007_199_254_740_993, u64::MAX].map(digest).into();
    assert_eq!(all.len(), 5);
}
