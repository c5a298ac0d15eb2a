//! The account of an election is whole: it names the winner, the reason for a defeat, the terms without a leader, and
//! why a late message changes nothing. The votes stay in the picture while the clock stands at the win.

use super::*;
use crate::app::shell::model::source::interface::Side;
use crate::app::stage::cluster::model::actions::{ClusterAction, block_link};
use crate::app::stage::narration::model::narrate;
use crate::cause::{Focus, Inquiry, Topic};
use crate::milestone::{DefeatCause, Milestone};
use crate::raft::{Replica, RoleKind, Traffic, Verdict};
use crate::report::flights::find_flight;
use crate::report::why::text::link_sentence;
use crate::seeds::seeds;
use crate::sim::{Command, FlightName, MarkKind};
use std::collections::BTreeMap;

/// How often each check has applied, and its first failure.
#[derive(Debug, Default)]
struct Audit(BTreeMap<&'static str, (usize, Option<String>)>);

impl Audit {
    fn check(&mut self, name: &'static str, holds: bool, sandbox: &Sandbox) {
        let (count, failure) = self.0.entry(name).or_default();
        *count += 1;
        if !holds {
            failure.get_or_insert_with(|| format!("{} at #{}", sandbox.account(), sandbox.session().run().to_link()));
        }
    }
}

/// The messages in flight that pass a test.
fn flights(sim: &Sim, test: impl Fn(ReplicaId, ReplicaId, Traffic, Verdict) -> bool) -> Vec<FlightName> {
    let flights = sim.flights().filter(|(key, flight)| {
        let summary = flight.message.summary();
        test(key.from, key.to, summary.traffic(), summary.verdict)
    });
    flights.map(|(key, _)| (key.from, key.to, key.number, key.is_copy)).collect()
}

/// Whether a node gets further if it is given its votes at this position.
fn would_time_have_helped(session: &Session, position: u64, node: ReplicaId) -> bool {
    let mut session = session.clone();
    session.seek(position);
    let role = session.sim().status(node).unwrap().role;
    for verdict in [Verdict::Request, Verdict::Granted] {
        let is_own = |from, to, traffic, other| {
            traffic == Traffic::Votes && other == verdict && node == if verdict == Verdict::Request { from } else { to }
        };
        for flight in flights(session.sim(), is_own) {
            _ = session.act(Command::RunNow { event: flight.into() });
        }
    }
    let new_role = session.sim().status(node).unwrap().role;
    new_role != role && matches!(new_role, RoleKind::Candidate | RoleKind::Leader)
}

impl Sandbox {
    /// The headline and the sentence below it.
    fn account(&self) -> String {
        let narration = narrate(self.visit.page.context()).unwrap();
        format!("{} {}", narration.headline.plain(&[]), narration.brief.plain(&[]))
    }

    fn why_elected(&self) -> String {
        let inquiry = Inquiry::new(self.session(), Focus::on(Topic::Leader));
        let links = inquiry.investigate(Topic::Leader).unwrap().chain.links;
        links.iter().map(|link| link_sentence(&inquiry, link).plain(&[])).collect::<Vec<_>>().join(" ")
    }

    fn audit_win(&self, leader_before: Option<(ReplicaId, u32)>, time_before_us: u64, audit: &mut Audit) {
        let Some((leader, term)) = self.sim().leader().filter(|&leader| Some(leader) != leader_before) else { return };
        let wins = self.session().past_marks().iter().filter_map(|mark| match mark.kind {
            MarkKind::Became { role: RoleKind::Leader, epoch, .. } => Some(epoch),
            _ => None,
        });
        let wins: Vec<u32> = wins.collect();
        if wins.last() != Some(&term) || leader_before.is_some_and(|(_, term_before)| term_before > term) {
            return;
        }
        if self.session().playhead_us() == time_before_us {
            let (account, name) = (self.account().to_lowercase(), format!("node {leader} "));
            let is_named = account.split(". ").any(|sentence| {
                sentence.contains(&name) && (sentence.contains("lead") || sentence.contains("has won"))
            });
            // Beside a headline about several leaders, the winner's callout tells them apart.
            let speaker = self.visit.page.context().callout.map(|callout| callout.node);
            audit.check("winner", is_named || account.contains("are leaders") && speaker == Some(leader), self);
        }
        let previous_term = wins.iter().copied().filter(|&other| other < term).max().unwrap_or(0);
        let accounts_for_terms = self.why_elected().contains("Nobody wins");
        audit.check(
            if term > previous_term + 1 { "vacant terms" } else { "next term" },
            accounts_for_terms == (term > previous_term + 1),
            self,
        );
    }

    fn audit_defeat(&self, audit: &mut Audit) {
        let (session, account) = (self.session(), self.account());
        let milestones = session.milestones(session.position().saturating_sub(100).max(1)..=session.position());
        let last_timeout = milestones.iter().rev().find_map(|reached| match reached.milestone {
            Milestone::Defeated { nodes, cause: DefeatCause::Timeout, .. } => {
                Some((reached.position, nodes.iter().next()?))
            }
            _ => None,
        });
        if let Some((position, node)) = last_timeout
            && account.starts_with(&format!("Node {node} did not win"))
        {
            let blames_timer = account.contains("timed out before");
            audit.check("defeat", !blames_timer || would_time_have_helped(session, position - 1, node), self);
        }
    }

    fn deliver_and_audit(&mut self, flight @ (_, receiver, ..): FlightName, audit: &mut Audit) {
        let state = |sim: &Sim| {
            let replica = sim.replica(receiver)?;
            let matches: Vec<_> = replica.peers().unwrap_or_default().iter().map(|peer| peer.matched).collect();
            Some(format!(
                "{:?}",
                (replica.status(), replica.votes(), replica.log().last(), matches, sim.flights().count())
            ))
        };
        let message = find_flight(self.sim(), flight).unwrap().message.summary();
        let mut dropped = self.session().clone();
        let (from, to, number, is_copy) = flight;
        dropped.act(Command::Drop { from, to, number, is_copy }).unwrap();
        let position = self.session().position();
        self.visit.send(Effect::Act(ClusterAction::Deliver(flight)));
        self.watch();
        let is_routine = message.traffic() == Traffic::Heartbeats
            && Some(message.epoch) == self.sim().status(receiver).map(|status| status.epoch);
        let is_unchanged = state(self.sim()).is_some() && state(self.sim()) == state(dropped.sim());
        if is_unchanged && message.verdict != Verdict::Request && !is_routine && self.session().position() > position {
            let is_explained =
                self.visit.page.context().callout.is_some() || self.account().contains("changes nothing");
            audit.check("late message", is_explained, self);
        } else if self.account().contains("changes nothing") {
            let kept = |sim: &Sim| sim.replica(receiver).map(|replica| (replica.status(), replica.log().last()));
            audit.check("no change", kept(self.sim()) == kept(dropped.sim()), self);
        }
    }
}

#[test]
fn random_elections_leave_no_gap_in_their_account() {
    let mut audit = Audit::default();
    for (seed, family) in seeds(60).flat_map(|seed| Family::ALL.map(|family| (seed, family))) {
        let (mut sandbox, random) = (Sandbox::elected(family), &mut Random::new(seed));
        for _ in 0..30 {
            let (leader_before, time_before_us) = (sandbox.sim().leader(), sandbox.session().playhead_us());
            let between_nodes = flights(sandbox.sim(), |from, to, _, _| from.0.max(to.0) < 5 && from != to);
            match random.pick(&[0, 1, 2, 3, 4, 5]) {
                0 => sandbox.click(&format!("Force timeout, {}, Cancel", random.pick(&[1, 2, 3, 4, 5]))),
                1 => sandbox.click("Step"),
                2..=4 if !between_nodes.is_empty() => {
                    sandbox.deliver_and_audit(random.pick(&between_nodes), &mut audit);
                }
                _ => sandbox.click_at_random(random),
            }
            sandbox.audit_win(leader_before, time_before_us, &mut audit);
            sandbox.audit_defeat(&mut audit);
        }
    }
    assert!(audit.0.values().all(|(_, failure)| failure.is_none()), "{audit:#?}");
    assert!(["winner", "vacant terms", "late message"].iter().all(|name| audit.0.contains_key(name)), "{audit:#?}");
}

#[test]
fn a_pre_vote_that_cannot_succeed_is_not_blamed_on_the_timer() {
    let mut sandbox = Sandbox::linked(&Run::newcomer().under(Family::KRaft).resized(3));
    sandbox.click("Force timeout, 1, Deliver all");
    sandbox.visit.send(Effect::perform(block_link(ReplicaId(0), ReplicaId(1))));
    let mut audit = Audit::default();
    let mut accounts = Vec::new();
    while sandbox.session().playhead_us() < 9_000_000 {
        sandbox.click("Step");
        sandbox.audit_defeat(&mut audit);
        accounts.push(sandbox.account());
    }
    assert!(matches!(audit.0["defeat"], (1.., None)), "{audit:?}");
    let expected = "Node 2 did not win its pre-vote. Node 3 still has a leader, and node 1 is unreachable.";
    assert!(accounts.iter().any(|account| account == expected), "{accounts:#?}");
}

#[test]
fn the_votes_and_the_ballot_of_a_rival_stay_until_the_next_move() {
    let votes = |sandbox: &Sandbox| {
        let nodes = sandbox.visit.page.source().scene(Side::Main).unwrap().nodes;
        let ballot_count = nodes.iter().filter(|node| node.badges.ballot.is_some()).count();
        (ballot_count, nodes.iter().filter(|node| node.badges.voted_for.is_some()).count())
    };
    let mut sandbox = Sandbox::new(Family::Classic);
    sandbox.click("Force timeout, 2, Force timeout, 4, Deliver all");
    assert_eq!((votes(&sandbox), votes(&Sandbox::linked(&sandbox.session().run()))), ((2, 3), (2, 3)));
    sandbox.click("Write");
    assert_eq!(votes(&sandbox), (0, 0));
}
