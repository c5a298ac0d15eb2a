//! `tests/first-hour.txt` holds what Simple says after each press of the scenes that a new user plays first. A change
//! of wording thus shows as a diff of that file. `cargo xtask fix` rewrites it.

use super::*;
use crate::app::common::view::options::RunOption;
use crate::app::stage::callout::view::content::Callout;
use crate::app::stage::narration::model::hint::Hint;
use crate::app::stage::run::model::comparison::ComparisonTarget;
use crate::report::why::focus::inquire;
use crate::report::why::text::title;
use crate::report::wording::switch_language;
use crate::sim::Command;
use crate::text::LANGUAGES;
use std::fmt::Write;

const PATH: &str = "tests/first-hour.txt";

pub(super) struct Scene {
    pub title: &'static str,
    pub family: Family,
    /// The presses that have been recorded in another scene.
    pub setup: &'static [&'static str],
    pub presses: &'static [&'static str],
}

const ELECTED: &[&str] = &["Force timeout, 1", "Deliver all"];
const COMMITTED: &[&str] = &["Force timeout, 1", "Deliver all", "Write", "Deliver all"];

const fn in_raft(title: &'static str, setup: &'static [&'static str], presses: &'static [&'static str]) -> Scene {
    Scene { title, family: Family::Classic, setup, presses }
}

const fn in_kraft(title: &'static str, setup: &'static [&'static str], presses: &'static [&'static str]) -> Scene {
    Scene { title, family: Family::KRaft, setup, presses }
}

#[rustfmt::skip]
pub(super) const SCENES: &[Scene] = &[
    in_raft("An election by Step", &[], &["Step"; 11]),
    in_kraft("An election by Step in KRaft", &[], &["Step"; 16]),
    in_kraft("A forced election by Step in KRaft", &["Force timeout, 1"], &["Step"; 11]),
    in_raft("A failover", &[], &[
        "Force timeout, 1", "Deliver all", "Write", "Deliver all",
        "Crash, 1", "Force timeout, 2", "Deliver all", "Write", "Deliver all",
        "Restart, 1", "Step", "Deliver all",
    ]),
    in_raft("A failover by Step", COMMITTED, &["Crash, 1", "Step", "Step", "Step", "Step", "Step", "Step", "Step", "Step", "Step"]),
    in_raft("A failover by timers, until the win", COMMITTED, &["Crash, 1", "Step until a node wins"]),
    in_kraft("A failover in KRaft", &[], &[
        "Force timeout, 1", "Deliver all", "Write", "Deliver all",
        "Crash, 1", "Force timeout, 2", "Deliver all", "Step until a node wins", "Deliver all", "Write", "Deliver all",
    ]),
    in_raft("A write by Step", ELECTED, &["Write", "Step", "Step", "Step", "Step", "Step", "Step", "Step", "Step", "Step", "Step"]),
    in_raft("A read", COMMITTED, &["Read", "Deliver all"]),
    in_raft("Too many crashes", COMMITTED, &["Crash, 2", "Crash, 3", "Crash, 4", "Write", "Deliver all", "Restart, 2"]),
    in_raft("Two candidates", &[], &["Force timeout, 2", "Force timeout, 4", "Deliver all"]),
    in_raft("A leadership transfer", COMMITTED, &["Node 2: Transfer leadership", "Deliver all"]),
    in_raft("Tutorial: write on the wrong side of a partition", ELECTED, &[
        "Partition, 1, 2, Split", "Write", "Deliver all", "Force timeout, 4", "Deliver all", "Write, 4", "Deliver all",
        "Heal", "Step until a write is lost",
    ]),
    in_raft("Tutorial: Figure 8", COMMITTED, &[
        "Write", "Partition, 1, 2, Split", "Deliver all",
        "Crash, 1", "Force timeout, 5", "Deliver all", "Write", "Drop all",
        "Crash, 5", "Restart, 1", "Heal", "Node 4: Isolate", "Force timeout, 1", "Deliver all", "Force timeout, 1", "Deliver all",
        "Crash, 1", "Restart, 5", "Heal", "Force timeout, 5", "Deliver all", "Force timeout, 5", "Deliver all",
        "Go back to: x = 2 reached a majority", "Write", "Deliver all",
    ]),
    in_raft("Recipe: a stale read", COMMITTED, &[
        "Partition, 1, Split", "Force timeout, 3", "Deliver all", "Write, 3", "Deliver all", "Read, 1", "Set up: local reads",
    ]),
    in_raft("Recipe: a node that rejoins", ELECTED, &[
        "Partition, 4, Split", "Force timeout, 4", "Force timeout, 4", "Heal", "Force timeout, 4", "Deliver all",
        "Set up: PreVote",
    ]),
    in_raft("Recipe: two nodes join, and the leader leaves", COMMITTED, &[
        "Add node", "Deliver all", "Add node", "Deliver all", "Node 1: Remove voter", "Deliver all",
    ]),
    in_raft("Recipe: catching up by a snapshot", ELECTED, &[
        "Crash, 4", "Write", "Write", "Deliver all", "Node 1: Take a snapshot", "Restart, 4", "Step", "Step",
    ]),
    in_raft("Recipe: a retry that is applied twice", ELECTED, &[
        "Client: Write with retries", "Step until a write commits", "Drop all", "Step until a client retries",
        "Step until a write commits",
    ]),
    in_raft("Recipe: one broken link", ELECTED, &[
        "Write", "Arrow to node 3: Block link", "Deliver all", "Step", "Step", "Step", "Step", "Step", "Step",
    ]),
];

impl Sandbox {
    pub(super) fn press(&mut self, press: &str) {
        let node = |number: &str| ReplicaId(number.parse::<u8>().unwrap() - 1);
        match press.split_once(": ") {
            Some(("Set up", "PreVote")) => self.toggle(RunOption::PreVote),
            Some(("Set up", "local reads")) => self.toggle(RunOption::LocalReads),
            Some(("Node 1", "Take a snapshot")) => self.perform(Command::TakeSnapshot { replica: node("1") }),
            Some(("Client", label)) => self.use_card(Selected::Client(0), label),
            Some(("Go back to", words)) => {
                let steps = self.visit.page.source().steps().unwrap();
                self.go_to(steps.iter().rfind(|step| step.name.contains(words)).expect(words).position);
            }
            Some((subject, label)) if let Some(number) = subject.strip_prefix("Node ") => {
                self.use_card(Selected::Node(node(number)), label);
            }
            Some((subject, label)) if let Some(number) = subject.strip_prefix("Arrow to node ") => {
                let (key, _) = self.sim().flights().find(|(key, _)| key.to == node(number)).expect(subject);
                self.use_card(Selected::Message((key.from, key.to, key.number, key.is_copy)), label);
            }
            _ if press == "Step until a node wins" => self.step_until("won the election"),
            _ if press == "Step until a write commits" => self.step_until(" committed x"),
            _ if press == "Step until a write is lost" => self.step_until("was lost"),
            _ if press == "Step until a client retries" => self.step_until("retried"),
            _ => self.click(press),
        }
    }

    /// Each text around the picture, with the name of its place. `start` is the position before the press.
    fn texts(&self, start: u64) -> Vec<(&'static str, String)> {
        let (page, session) = (&self.visit.page, self.session());
        let narration = page.source().narration().unwrap();
        let mut texts = vec![("headline", narration.headline.plain(&[])), ("sentence", narration.line().plain(&[]))];
        texts.extend(page.source().differences().sentence.map(|text| ("option", text)));
        texts.extend(page.callout.as_ref().map(|callout| ("callout", Callout::quotation(callout))));
        texts.extend(page.hint().map(|hint| match hint {
            Hint::Advice(advice) => ("advice", advice.plain(&[])),
            Hint::Usage(usage) => ("hint", usage),
        }));
        let steps = page.source().steps().unwrap();
        let current = steps.iter().map(|step| step.position).rfind(|&position| position <= session.position());
        let new_steps = steps.into_iter().filter(|step| Some(step.position) == current && start != session.position());
        texts.extend(new_steps.map(|step| ("step", step.name)));
        let inquiry = inquire(session);
        let investigation = inquiry.topics().into_iter().find_map(|topic| inquiry.investigate(topic));
        texts.extend(investigation.map(|answer| ("why", title(&inquiry, &answer.chain).plain(&[]))));
        texts
    }
}

/// The buttons are pressed by their English labels, and the page is then read in the given language.
fn transcript(scene: &Scene, language_code: &str) -> String {
    let mut sandbox = Sandbox::new(scene.family);
    scene.setup.iter().for_each(|press| sandbox.press(press));
    let mut text = format!("\n## {}\n", scene.title);
    if !scene.setup.is_empty() {
        writeln!(text, "\nAfter: {}", scene.setup.join("; ")).unwrap();
    }
    let new_cluster = scene.setup.is_empty().then_some("A new cluster");
    for press in new_cluster.iter().chain(scene.presses) {
        let start = sandbox.session().position();
        if Some(*press) != new_cluster {
            sandbox.press(press);
        }
        switch_language(language_code);
        sandbox.visit.page.refresh_text();
        writeln!(text, "\n> {press}").unwrap();
        for (place, words) in sandbox.texts(start).into_iter().filter(|(_, words)| !words.is_empty()) {
            writeln!(text, "{place:<9} {words}").unwrap();
        }
        switch_language("en");
    }
    text + &reruns(scene, language_code)
}

/// What the end of a scene says beside the other protocol, and with each option.
fn reruns(scene: &Scene, language_code: &str) -> String {
    let mut sandbox = Sandbox::new(scene.family);
    let moves = scene
        .setup
        .iter()
        .chain(scene.presses)
        .take_while(|press| !press.starts_with("Set up") && !press.starts_with("Go back"));
    moves.for_each(|press| sandbox.press(press));
    switch_language(language_code);
    sandbox.compare(ComparisonTarget::Protocol);
    let [_, headline] = sandbox.visit.page.source().side_headlines().unwrap();
    let mut text = format!("\n> Compare with the other protocol\nheadline  {headline}\n");
    for row in sandbox.table() {
        writeln!(text, "row       {row}").unwrap();
    }
    if let Some(sentence) = sandbox.visit.page.source().differences().sentence {
        writeln!(text, "sentence  {sentence}").unwrap();
    }
    text.push_str("\n> Repeat with each option\n");
    for &option in RunOption::all_of(scene.family) {
        sandbox.toggle(option);
        writeln!(text, "option    {}", sandbox.differences()).unwrap();
        sandbox.toggle(option);
    }
    switch_language("en");
    text
}

#[test]
fn the_first_hour_reads_as_its_transcript() {
    let mut text = "What Simple says after each press. `cargo xtask fix` rewrites this file.\n".to_owned();
    for language in LANGUAGES {
        writeln!(text, "\n# {}", language.code).unwrap();
        text.extend(SCENES.iter().map(|scene| transcript(scene, language.code)));
    }
    if std::env::var_os("RAFTWERK_WRITE").is_some() {
        std::fs::write(PATH, &text).unwrap();
    }
    let recorded = std::fs::read_to_string(PATH).unwrap();
    let difference = recorded.lines().zip(text.lines()).enumerate().find(|(_, (old, new))| old != new);
    assert!(recorded == text, "{PATH} differs: {difference:?}. Run `cargo xtask fix`, and read its diff.");
}
