//! The line below the headline is that headline's reason, the description of the last event, or one of the sentences
//! here. The other audits check the first two.

use super::audit_headlines;
use super::facts::{Template, has_role, id, log, named_nodes, newest_leader, status, term, those};
use super::report::Report;
use super::results::has_name;
use super::staging::{Lecture, Pace};
use super::trials::{deliver_all, messages};
use crate::properties::random::{Random, try_apply};
use crate::seeds::seeds;
use raftwerk::internal::report::{Viewing, headline, line, narration};
use raftwerk::raft::{Family, Replica, RoleKind};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{Command, EventName, FlightName, Sim, command_of, notes_of};
use std::sync::LazyLock;

struct Claim<'a> {
    session: &'a Session,
    parts: Vec<String>,
}

impl Claim<'_> {
    fn node(&self, index: usize) -> u8 {
        *named_nodes(&self.parts[index]).first().expect("a node")
    }

    /// The cluster before the message that the user has delivered, if dropping it would have left the named receiver in
    /// the same state.
    fn before_futile_delivery(&self) -> Option<Sim> {
        let Command::RunNow { event: EventName::Delivery { from, to, number, is_copy } } =
            command_of(self.session.last_step())?
        else {
            return None;
        };
        let before = self.session.after_step(self.session.position() - 1)?;
        let mut dropped = before.clone();
        try_apply(&mut dropped, Command::Drop { from, to, number, is_copy });
        let state = |sim: &Sim| (sim.status(to), sim.votes(to), sim.log(to).map(|log| log.last()));
        (to == id(self.node(0)) && state(&dropped) == state(self.session.sim())).then_some(before)
    }

    fn changes_nothing(&self, is_cause: impl Fn(&Sim, u8) -> bool) -> bool {
        self.before_futile_delivery().is_some_and(|before| is_cause(&before, self.node(0)))
    }

    /// Whether the write is in no state machine, stays so without a new entry, and is applied after one.
    fn is_safe_write(&self) -> bool {
        let (sim, leader) = (self.session.sim(), self.node(1));
        let is_named = |&offset: &u64| {
            sim.ever_committed(offset).is_some_and(|entry| has_name(sim, offset, entry, &self.parts[0]))
        };
        let Some(offset) = (0..log(sim, leader).end_offset()).rfind(is_named) else { return false };
        let has_applied =
            |sim: &Sim, node| sim.replica(id(node)).is_some_and(|it| it.listener().next_offset() > offset);
        let mut copy = sim.clone();
        let mut is_applied_early = !those(sim, |node| has_applied(sim, node)).is_empty();
        deliver_all(
            &mut copy,
            |_, _| true,
            |sim| {
                is_applied_early |= has_applied(sim, leader) && log(sim, leader).last_epoch() < term(sim, leader);
            },
        );
        newest_leader(sim) == Some(leader) && !is_applied_early
    }

    /// Whether the recent events have at least this many votes or rejections at the named nodes.
    fn counts_votes(&self) -> bool {
        let (named, count) = (named_nodes(&self.parts[0]), self.parts[1].parse().expect("a number"));
        let past_traces = self.session.traces().rev().skip_while(|&(step, _)| step > self.session.begun());
        let voting_steps = past_traces.filter(|(_, trace)| notes_of(trace).any(|note| note.vote().is_some()));
        voting_steps.take(count).filter(|(_, trace)| named.contains(&(trace[0].replica.0 + 1))).count() == count
    }
}

type Check = fn(&Claim<'_>) -> bool;

const LINES: &[(&str, Check)] = &[
    ("{nodes} is down, so {*}’s message is lost.", |it| it.changes_nothing(|sim, node| status(sim, node).is_none())),
    ("{nodes} has left term {n} behind, so {nodes}’s response changes nothing.", |it| {
        it.changes_nothing(|sim, node| term(sim, node) > it.parts[1].parse().expect("a term"))
    }),
    ("{nodes} has already won, so {nodes}’s response changes nothing.", |it| {
        it.changes_nothing(|sim, node| has_role(sim, node, RoleKind::Leader))
    }),
    ("{nodes} has already counted {nodes}’s vote, so this copy changes nothing.", |it| {
        it.changes_nothing(|sim, node| sim.votes(id(node)).is_some_and(|tally| tally.granted.contains(id(it.node(1)))))
    }),
    ("{nodes} is no longer waiting for {nodes}’s response, so it changes nothing.", |it| {
        it.changes_nothing(|_, _| true)
    }),
    ("This rejection answers an earlier request of {nodes}, so it changes nothing.", |it| {
        it.changes_nothing(|sim, node| has_role(sim, node, RoleKind::Leader))
    }),
    ("{nodes} learns nothing new from this response, so it changes nothing.", |it| it.changes_nothing(|_, _| true)),
    ("{*} is safe, but {nodes} learns that only by committing a new entry in its own term.", |it| it.is_safe_write()),
    (
        "{nodes} (?:granted|rejected|got) {n} (?:more )?(?:pre-votes|requests|rejections|votes)(?: in a row| between them)?.",
        |it| it.counts_votes(),
    ),
    ("Nothing has changed for {*}.", |it| {
        let idle_since_us = it.session.playhead_us().saturating_sub(it.session.base().protocol.longest_timeout_us());
        it.session.past_commands().iter().all(|placed| placed.at_us <= idle_since_us)
    }),
];

/// Checks the line that *Step* would leave at this moment, if no callout stands beside it.
pub fn audit(session: &Session, report: &mut Report) {
    static TEMPLATES: LazyLock<Vec<Template>> =
        LazyLock::new(|| LINES.iter().map(|(text, _)| Template::new(text)).collect());
    // Between two such events, only the time in the line changes.
    if command_of(session.last_step()).is_none() && notes_of(session.last_step()).next().is_none() {
        return;
    }
    let (statement, narration) = (headline(session), narration(session, false));
    let text = line(session, &statement, &narration, Viewing::default()).plain(&[]);
    let text = text
        .split_once(" leader. ")
        .filter(|(winner, _)| is_announcement(session, winner))
        .map_or(text.as_str(), |(_, rest)| rest);
    let described = [&statement.reason, &narration.brief, &narration.full].map(|sentence| sentence.plain(&[]));
    if described.iter().any(|known| known.starts_with(text))
        || text.strip_suffix(" leader.").is_some_and(|it| is_announcement(session, it))
    {
        return;
    }
    let text = text.replace("epoch", "term");
    match TEMPLATES.iter().zip(LINES).find_map(|(template, row)| Some((template.read(&text)?, row))) {
        Some((parts, &(name, check))) => {
            report.reach(name, || text.clone());
            if !check(&Claim { session, parts }) {
                report.fault(session, format!("false: {name}"), || text);
            }
        }
        None => {
            report.fault(session, format!("an unknown line: {}", text.replace(char::is_numeric, "")), || text.clone());
        }
    }
}

/// Whether these words are "Node 2 is the" or "Node 2 is the new", of the present leader.
fn is_announcement(session: &Session, words: &str) -> bool {
    newest_leader(session.sim()).is_some_and(|leader| words.trim_end_matches(" new") == format!("Node {leader} is the"))
}

/// Elections and writes whose messages are duplicated and delivered in any order, and then a restart of all nodes.
fn disordered(seed: u64) -> Run {
    let (mut random, family) = (Random::new(seed), Family::ALL[usize::from(seed % 3 == 2)]);
    let mut lecture =
        Lecture::new(Run::newcomer().under(family).resized(random.pick(&[3, 5])).at_start(seed), Pace::Button);
    lecture.time_out(1);
    for value in 0..60 {
        let in_flight: Vec<FlightName> = messages(lecture.session.sim());
        let node = random.pick(&[1, 2, 3]);
        let message = (!in_flight.is_empty()).then(|| random.pick(&in_flight));
        match (random.below(20), message) {
            (0, _) | (_, None) => lecture.time_out(node),
            (1, _) => lecture.write(value),
            (2, _) if lecture.session.sim().replica(id(node)).is_none() => lecture.restart(node),
            (2, _) => lecture.crash(node),
            (3..=6, Some((from, to, number, _))) => {
                lecture.act(Command::Duplicate { from, to, number, after_us: 1_000 })
            }
            (_, Some(message)) => lecture.act(Command::RunNow { event: message.into() }),
        };
    }
    lecture.deliver_all().write(60).deliver_all();
    for node in 1..=lecture.session.sim().replicas() {
        lecture.crash(node).restart(node);
    }
    let end = lecture.session.position() + 60;
    lecture.play_until(|sim| sim.steps() >= end);
    lecture.session.run()
}

#[test]
fn the_line_says_truly_why_a_message_or_a_write_has_no_effect() {
    let mut report = Report::default();
    for run in seeds(100).map(disordered) {
        audit_headlines(run, &mut report);
    }
    report.finish(LINES[..8].iter().map(|&(text, _)| text.to_owned()));
}
