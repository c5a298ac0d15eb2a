//! The ways in which a lesson's [`Script`] advances the simulation: for a duration, or until something happens.
//!
//! The session's playhead is the current simulated time, which may lie between two events. A [`Claim`] fails if the
//! run does not go as the lesson says, and the script is then tried with another seed.

use super::{Claim, Script, claim};
use raftwerk::raft::{RoleKind, Timer, TimerKind};

/// The simulated time after which [`Script::run_until`] gives up.
const WAIT_LIMIT_US: u64 = 120_000_000;

impl Script {
    pub fn wait_ms(&mut self, duration_ms: u64) {
        let until_us = self.session.playhead_us() + duration_ms * 1_000;
        while self.session.next_due_us() <= until_us {
            assert!(self.session.step());
        }
        self.session.set_playhead(until_us);
    }

    /// Lets up to 20 ms pass without an event, so that the next action has a time of its own.
    pub fn idle_briefly(&mut self) {
        let now_us = self.session.playhead_us();
        self.session.set_playhead((now_us + 20_000).min(self.session.next_due_us().saturating_sub(1)).max(now_us));
    }

    /// Returns the current position, the number of events so far, at which a chapter can be placed. Also [idles
    /// briefly](Self::idle_briefly).
    pub fn bookmark_position(&mut self) -> u64 {
        self.idle_briefly();
        self.session.position()
    }

    /// Runs event by event until a condition holds. `description` is for the error message.
    pub fn run_until(&mut self, description: &str, condition: impl Fn(&Self) -> bool) -> Claim {
        let end_us = self.session.playhead_us() + WAIT_LIMIT_US;
        while !condition(self) {
            if self.session.playhead_us() > end_us || !self.session.step() {
                return Err(format!("the run reaches {description}"));
            }
        }
        Ok(())
    }

    /// Runs until the next election starts by itself, and claims that it is this node's.
    pub fn await_timeout(&mut self, node: u8) -> Claim {
        let highest_term = |script: &Self| script.nodes().map(|node| script.term(node)).max();
        let highest_term_before = highest_term(self);
        self.run_until("an election timeout", |script| highest_term(script) > highest_term_before)?;
        let has_timed_out_first =
            self.role(node) == Some(RoleKind::Candidate) && Some(self.term(node)) > highest_term_before;
        claim(has_timed_out_first, &format!("node {node} times out first"))
    }

    /// Runs until the messages that are now in flight on a link have arrived.
    pub fn await_delivery(&mut self, from: u8, to: u8) -> Claim {
        let last_message =
            self.in_flight(from, to).pop().ok_or(format!("a message is in flight from {from} to {to}"))?;
        self.run_until("the delivery", |script| !script.in_flight(from, to).contains(&last_message))
    }

    /// Runs until no message is in flight, except those that are held.
    pub fn await_all_messages(&mut self) {
        while self.session.sim().flights().any(|(_, flight)| flight.held.is_none()) {
            assert!(self.session.step());
        }
    }

    /// Runs until no message from the leader is in flight.
    pub fn await_leader_messages(&mut self) {
        let leader = self.leaders()[0];
        let have_arrived = |script: &Self| script.nodes().all(|node| script.in_flight(leader, node).is_empty());
        self.run_until("the heartbeat's arrival", have_arrived).expect("no link is blocked");
    }

    /// Runs until the newest leader has sent its next heartbeat.
    pub fn await_heartbeat(&mut self) {
        let (leader, _) = self.session.leader().expect("there is a leader");
        // The timer gets a new number each time that it is set, which the leader does after each heartbeat.
        let timer_number = |script: &Self| {
            script.session.sim().timers(leader).map(|(timers, _)| timers.get(Timer::new(TimerKind::Heartbeat)).number)
        };
        let timer_number_before = timer_number(self);
        self.run_until("a heartbeat", |script| timer_number(script) != timer_number_before)
            .expect("the leader is running");
    }

    /// Runs until one follower has received the next heartbeat, so that its response is in flight.
    pub fn await_heartbeat_response(&mut self) {
        self.await_heartbeat();
        let leader = self.leaders()[0];
        let is_answered = |script: &Self| script.nodes().any(|node| !script.in_flight(node, leader).is_empty());
        self.run_until("a response", is_answered).expect("no link is blocked");
    }

    /// Runs past the next heartbeat and all messages that it causes.
    pub fn await_heartbeat_round(&mut self) {
        self.await_heartbeat();
        self.await_all_messages();
    }
}
