//! Decodes a million untrusted payloads: random, truncated, or mutated and given a valid checksum. None may panic, or
//! use more than 64 MB or a second of CPU time. At least one in ten must reach the validator, and one in a hundred a
//! replay.
#![cfg(not(target_arch = "wasm32"))]

#[path = "../fuzz/once.rs"]
mod once;
#[path = "common/seeds.rs"]
mod seeds;

use cpu_time::ThreadTime;
use miniz_oxide::deflate::compress_to_vec;
use once::plain::{decode_link, link_with_checksum};
use peak_alloc::PeakAlloc;
use raftwerk::raft::{Family, ReplicaId};
use raftwerk::scenario::link::LinkError;
use raftwerk::scenario::{Code, Run};
use raftwerk::session::Opening;
use raftwerk::sim::{Command, Plan, Stream, scale};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

#[global_allocator]
static ALLOCATOR: PeakAlloc = PeakAlloc;

/// The allocator counts for the whole process, so the tests of this file run one after another.
fn alone() -> MutexGuard<'static, ()> {
    static ONE: Mutex<()> = Mutex::new(());
    ONE.lock().unwrap_or_else(PoisonError::into_inner)
}

const PAYLOADS: u64 = 1_000_000;
/// Steps of a replay here, of most and of some; a longer one can be cut anywhere, as the page does. Most commands of the
/// list stand before the second.
const STEPS: u64 = 30;
const STEPS_OF_SOME: u64 = 500;

struct Lot {
    random: Stream,
    /// Unpacked records of the list of links.
    plain: Vec<Vec<u8>>,
    links: Vec<String>,
}

impl Lot {
    fn new(seed: u64) -> Self {
        let list = include_str!("golden/links.txt").lines().filter(|line| !line.starts_with('#'));
        let links: Vec<String> = list.filter_map(|line| line.split(' ').nth(1)).map(str::to_owned).collect();
        let plain = links.iter().map(|link| decode_link(link));
        Self { random: Stream::of_link(seed, ReplicaId(0), ReplicaId(1)), plain: plain.collect(), links }
    }

    fn draw(&mut self, bound: usize) -> usize {
        scale(self.random.draw(), u32::try_from(bound).expect("small")) as usize
    }

    fn byte(&mut self) -> u8 {
        u8::try_from(self.draw(256)).expect("a byte")
    }

    /// Changes some bytes: to near ones, to any, to the largest; takes some out, and puts some in.
    fn mutate(&mut self, bytes: &mut Vec<u8>) {
        for _ in 0..=self.draw(3) {
            if bytes.is_empty() {
                return;
            }
            let place = self.draw(bytes.len());
            match self.draw(7) {
                0 => bytes[place] ^= 1 << self.draw(8),
                1 | 2 => bytes[place] = bytes[place].wrapping_add(1),
                3 => bytes[place] = self.byte(),
                4 => bytes[place] = 0xff,
                5 => drop(bytes.remove(place)),
                _ => {
                    let byte = self.byte();
                    bytes.insert(place, byte);
                }
            }
        }
    }

    fn payload(&mut self, turn: u64) -> String {
        let place = self.draw(self.plain.len());
        match turn % 8 {
            // The checksum is right: changed records as they are, or deflated, and changed deflated bytes.
            0 | 2 | 4 => {
                let mut plain = self.plain[place].clone();
                self.mutate(&mut plain);
                plain.insert(0, 0);
                link_with_checksum(&plain)
            }
            6 => {
                let mut packed = compress_to_vec(&self.plain[place], 1);
                if self.draw(2) == 0 {
                    self.mutate(&mut packed);
                }
                packed.insert(0, 1);
                link_with_checksum(&packed)
            }
            // It is not.
            1 | 3 => {
                let mut text = self.links[place].clone().into_bytes();
                self.mutate(&mut text);
                String::from_utf8_lossy_owned(text)
            }
            5 => {
                let end = self.draw(self.links[place].len());
                self.links[place][..end].to_owned()
            }
            _ => {
                let length = self.draw(300);
                (0..length).map(|_| char::from(self.byte())).collect()
            }
        }
    }
}

/// What the fuzzer does, done some thousand times.
#[test]
fn any_decoded_payload_survives_a_round_trip() {
    let _alone = alone();
    let mut lot = Lot::new(8);
    for turn in 0..seeds::cases(6_000) {
        let place = lot.draw(lot.plain.len());
        let mut bytes = lot.plain[place].clone();
        bytes.insert(0, 0);
        if turn % 3 > 0 {
            lot.mutate(&mut bytes);
        }
        if turn % 64 == 1 {
            bytes = lot.links[place].clone().into_bytes();
        }
        once::once(&bytes);
    }
    once::once(include_bytes!("../scenarios/figure-7.json"));
    once::once(b"");
}

/// A run that says the most that a short link can: each may take a second at most, and 64 MB.
#[test]
fn a_short_link_that_demands_much_work_is_rejected_or_opens_within_the_limits() {
    let _alone = alone();
    // Plans that all come due at once, and cannot be carried out.
    let mut run = Run::of(Family::KRaft);
    let command = Command::Resume { replica: ReplicaId(0) };
    run.plans = vec![Plan { at_us: 0, command }; 100_000];
    let link = run.to_link();
    assert!(link.len() < 1_000, "{} characters", link.len());
    ALLOCATOR.reset_peak_usage();
    let before = ALLOCATOR.current_usage_as_mb();
    let start = ThreadTime::now();
    let run = Run::from_link(&link).expect("it is good").expect("it is a link");
    let mut opening = Opening::of(run).expect("it opens");
    assert!(opening.go_on(1).is_ok());
    assert!(start.elapsed() < Duration::from_secs(1), "{:?}", start.elapsed());
    assert!(ALLOCATOR.peak_usage_as_mb() - before < 64.0);
    // The same section twenty times.
    let once = decode_link(&link);
    let mut many = once.clone();
    // format, behaviour, protocol with two empty lists, replicas, seed, one section.
    assert_eq!(many[..7], [1, 4, 0, 0, 0, 5, 1]);
    many[7] = 20;
    for _ in 1..20 {
        many.extend_from_slice(&once[8..]);
    }
    let mut packed = compress_to_vec(&many, 9);
    packed.insert(0, 1);
    ALLOCATOR.reset_peak_usage();
    let before = ALLOCATOR.current_usage_as_mb();
    assert!(Run::from_link(&link_with_checksum(&packed)).is_err());
    assert!(ALLOCATOR.peak_usage_as_mb() - before < 64.0);
}

/// How many payloads came how far, and how long the longest took.
#[derive(Default)]
struct Reached {
    validated: u64,
    replayed: u64,
    finished: u64,
    longest: Duration,
}

/// Opens so many payloads, one after the other.
fn open_payloads(mut lot: Lot, count: u64) -> Reached {
    let mut reached = Reached::default();
    for turn in 0..count {
        let payload = lot.payload(turn);
        let start = ThreadTime::now();
        match Run::from_link(&payload) {
            Ok(None) => assert!(payload.trim_start_matches('#').is_empty(), "{payload}"),
            Ok(Some(run)) => {
                reached.validated += 1;
                let steps = if turn % 32 == 0 { STEPS_OF_SOME } else { STEPS };
                if let Ok(mut opening) = Opening::of(run) {
                    let is_done = opening.go_on(steps);
                    // Some end before their first step.
                    reached.replayed += u64::from(opening.progress().0 > 0 || is_done == Ok(true));
                    reached.finished += u64::from(is_done == Ok(true) && opening.finish().is_ok());
                }
            }
            Err(LinkError::Invalid(error)) if error.code == Code::Shape && error.path == "record" => {}
            Err(LinkError::Invalid(_)) => reached.validated += 1,
            Err(LinkError::Damaged | LinkError::Unknown(_)) => {}
        }
        reached.longest = reached.longest.max(start.elapsed());
    }
    reached
}

#[test]
fn a_million_payloads_cause_no_panic_and_stay_within_the_limits() {
    let _alone = alone();
    let payloads = seeds::sample(seeds::seeds(PAYLOADS)).count() as u64;
    let lots = [8, 9].map(Lot::new);
    ALLOCATOR.reset_peak_usage();
    let before = ALLOCATOR.current_usage_as_mb();
    let halves = std::thread::scope(|scope| {
        let threads = lots.map(|lot| scope.spawn(|| open_payloads(lot, payloads / 2)));
        threads.map(|thread| thread.join().expect("no payload makes a panic"))
    });
    // This is what both threads took together, so no single payload took more.
    let most = ALLOCATOR.peak_usage_as_mb() - before;
    let sum = |of: fn(&Reached) -> u64| halves.iter().map(of).sum::<u64>();
    let (validated, replayed, finished) = (sum(|it| it.validated), sum(|it| it.replayed), sum(|it| it.finished));
    let longest = halves.iter().map(|it| it.longest).max().unwrap_or_default();
    println!(
        "{validated} came to the validator, {replayed} to a replay, {finished} to its end; at most {longest:?} and {most} MB"
    );
    assert!(validated >= payloads / 10, "{validated} came to the validator");
    assert!(replayed >= payloads / 100, "{replayed} came to a replay");
    assert!(finished >= payloads / 1_000, "{finished} came to their end");
    assert!(longest < Duration::from_secs(1), "one took {longest:?}");
    assert!(most < 64.0, "two took {most} MB");
}

/// Little that says it is much.
#[test]
fn a_payload_that_decompresses_beyond_the_size_limit_is_rejected() {
    let _alone = alone();
    let mut packed = compress_to_vec(&vec![0; 200_000_000], 9);
    assert!(packed.len() < 300_000);
    packed.insert(0, 1);
    ALLOCATOR.reset_peak_usage();
    let before = ALLOCATOR.current_usage_as_mb();
    let error = Run::from_link(&link_with_checksum(&packed)).expect_err("it is too much");
    assert!(matches!(error, LinkError::Invalid(error) if error.code == Code::TooMuch));
    assert!(ALLOCATOR.peak_usage_as_mb() - before < 64.0);
}

#[test]
fn mutated_or_deeply_nested_json_causes_no_panic() {
    let _alone = alone();
    let good = include_str!("../scenarios/figure-7.json");
    let mut lot = Lot::new(8);
    for _ in 0..20_000 {
        let mut bytes = good.as_bytes().to_vec();
        lot.mutate(&mut bytes);
        let _ = Run::from_json(&String::from_utf8_lossy(&bytes));
    }
    assert_eq!(Run::from_json(&"[".repeat(100_000)).expect_err("it is deep").code, Code::Shape);
}
