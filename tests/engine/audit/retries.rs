//! A write is called a retry exactly if some log has had its value before. Each write of these runs has its own value.

use super::facts::{log, named_nodes, newest_leader};
use super::losses::is_write;
use super::report::Report;
use super::staging::{Lecture, Pace};
use crate::properties::random::Random;
use crate::properties::script::Script;
use crate::seeds::seeds;
use raftwerk::internal::report::narration;
use raftwerk::internal::text::{Part, Referent, Sentence};
use raftwerk::raft::{Entry, Family};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{ClientOptions, Command};

/// The text with its writes named by their values alone, as the other audits expect them.
pub fn without_retries(text: &str) -> String {
    text.replace("A retry of ", "").replace("a retry of ", "")
}

/// A run in which leaders crash while a client writes.
fn interrupted_writes(seed: u64) -> Run {
    let mut random = Random::new(seed);
    let mut lecture = Lecture::new(Run::of(random.pick(&Family::ALL)).at_start(seed), Pace::Play);
    let timeout_ms = lecture.session.base().protocol.longest_timeout_us() / 1_000;
    lecture.act(Command::AddClient { options: ClientOptions::default() });
    for value in 1..=2 {
        lecture.session.run_ms(2 * timeout_ms);
        let Some(leader) = newest_leader(lecture.session.sim()) else { continue };
        let length = log(lecture.session.sim(), leader).end_offset();
        lecture.act(Command::ClientRequest { client: 0, key: 0, value });
        lecture.play_until(|sim| log(sim, leader).end_offset() > length);
        if random.below(2) == 0 {
            lecture.drop_all();
        }
        lecture.crash(leader).session.run_ms(3 * timeout_ms);
        lecture.restart(leader);
    }
    lecture.session.run()
}

/// Checks the write that a sentence links to in a node's log. `seen` has all entries so far, the oldest first.
fn audit_name(session: &Session, sentence: &Sentence, node: u8, seen: &[(u64, Entry)], report: &mut Report) {
    for part in &sentence.parts {
        let Part::Subject(Referent::Entry(offset), name) = part else { continue };
        let write = without_retries(name);
        let Some(entry) = log(session.sim(), node).get(*offset).filter(|&it| is_write(it, &write)) else { continue };
        let is_first = seen.iter().find(|(_, it)| it.payload == entry.payload) == Some(&(*offset, entry));
        report.reach(&name.replace(&write, "W"), || sentence.plain(&[]));
        if is_first != (write == *name) {
            report.fault(session, "a retry is confused with a first attempt".into(), || sentence.plain(&[]));
        }
    }
}

#[test]
fn exactly_the_repeated_entries_of_a_write_are_called_retries() {
    let mut report = Report::default();
    for run in seeds(30).map(interrupted_writes) {
        let end = run.position;
        let mut session = Session::from_run(run.rewound()).expect("the run opens");
        let mut seen = Vec::new();
        while session.position() < end && session.step() {
            for log in (1..=5).map(|node| log(session.sim(), node)) {
                for entry in (0..log.end_offset()).filter_map(|offset| Some((offset, log.get(offset)?))) {
                    if !seen.contains(&entry) {
                        seen.push(entry);
                    }
                }
            }
            let narration = narration(&session, false);
            if let Some(leader) = newest_leader(session.sim()) {
                audit_name(&session, &narration.headline, leader, &seen, &mut report);
            }
            if let Some((subject, _)) = narration.brief.plain(&[]).split_once(" appends ")
                && let Some(&node) = named_nodes(subject).first()
            {
                audit_name(&session, &narration.brief, node, &seen, &mut report);
            }
        }
    }
    report.finish(["W", "A retry of W", "a retry of W"].into_iter().map(str::to_owned));
}
