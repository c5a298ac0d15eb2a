//! A manual election: the visitor makes a node time out, and delivers each message. The clock does not advance.

use crate::app::stage::callout::view::content::Callout;
use crate::app::stage::cluster::view::messages::{Flight, MessageStyle};
use crate::app::stage::cluster::view::picture::Picture;
use crate::app::stage::cluster::view::scene::scene;
use crate::app::stage::story::view::badges::story_badges;
use crate::app::stage::story::view::callout::story_callout;
use crate::app::stage::story::view::scene::Retelling;
use crate::decision::Outcome;
use crate::label;
use crate::lesson::story::{Vocabulary, leaders};
use crate::raft::{ReplicaId, Traffic};
use crate::scenario::Run;
use crate::session::Session;
use crate::sim::{Command, EventName, FlightName};
use std::rc::Rc;

pub struct Election {
    pub session: Session,
}

impl Default for Election {
    fn default() -> Self {
        Self { session: Session::from_run(Run::newcomer().into_new_run()).expect("a valid run") }
    }
}

impl Election {
    fn has_begun(&self) -> bool {
        !self.session.actions().is_empty()
    }

    /// Terms appear with the first timeout, whose text introduces them.
    fn vocabulary(&self) -> Vocabulary {
        if self.has_begun() { Vocabulary::Terms } else { Vocabulary::Roles }
    }

    fn run_now(&mut self, event: EventName) {
        if self.session.act(Command::RunNow { event }).is_ok() {
            while self.session.sim().next_event().is_some_and(|next| next.name == event) && self.session.step() {}
        }
    }

    /// A leader has no election timer, so selecting it does nothing.
    pub fn time_out(&mut self, node: ReplicaId) {
        if let Some(event) = self.session.sim().campaign(node) {
            self.run_now(event);
        }
    }

    pub fn deliver(&mut self, message: FlightName) {
        self.run_now(message.into());
    }

    /// The picture without heartbeats, which the text does not explain.
    pub fn picture(&self) -> Picture {
        let (session, vocabulary) = (&self.session, self.vocabulary());
        let mut scene = Retelling::new(session, vocabulary, None).scene(scene(session));
        let selectable = |flight: &Rc<Flight>| {
            Rc::new(Flight { name: Some((flight.from, flight.to, flight.number, false)), ..Flight::clone(flight) })
        };
        let is_vote = |flight: &&Rc<Flight>| flight.kind == Traffic::Votes as usize;
        scene.flights = scene.flights.iter().filter(is_vote).map(selectable).collect();
        scene.client = None;
        Picture { scene, badges: story_badges(session, vocabulary, true) }
    }

    /// Responses come first, so that each vote is counted before the next request arrives.
    pub fn next_message(&self) -> Option<FlightName> {
        self.picture()
            .scene
            .flights
            .iter()
            .min_by_key(|flight| (flight.manner == MessageStyle::REQUEST, flight.to))?
            .name
    }

    /// The leader of the latest term, and that term.
    pub fn winner(&self) -> Option<(ReplicaId, u32)> {
        let sim = self.session.sim();
        let latest = sim.ids().filter_map(|id| sim.status(id)).map(|status| status.epoch).max();
        leaders(sim).find(|&(_, term)| Some(term) == latest)
    }

    /// The callout of the node that received the last message.
    pub fn callout(&self) -> Option<Callout> {
        story_callout(&self.session, self.vocabulary()).filter(|_| self.last_candidate().is_none())
    }

    /// The node that the last action has made a candidate.
    fn last_candidate(&self) -> Option<ReplicaId> {
        match self.session.actions().last()?.command.as_command()? {
            Command::RunNow { event: EventName::Timer { replica, .. } } => Some(replica),
            _ => None,
        }
    }

    fn explanation(&self) -> String {
        let outcome = self.callout().map(|callout| callout.outcome);
        if !self.has_begun() {
            label!("election-start")
        } else if let Some(node) = self.last_candidate() {
            let term = self.session.sim().status(node).map_or(0, |status| status.epoch);
            label!("election-candidate", node = node.to_string(), term = term)
        } else if let Some((node, term)) = self.winner() {
            label!("election-won", node = node.to_string(), term = term)
        } else if self.next_message().is_none() {
            label!("election-split")
        } else if matches!(outcome, Some(Outcome::GrantVote | Outcome::RejectVote)) {
            label!("election-one-vote")
        } else {
            label!("election-majority")
        }
    }

    /// The reason for what has just happened, and what the visitor can do.
    pub fn caption(&self) -> (String, String) {
        let invitation = match (self.winner(), self.next_message()) {
            (Some(_), _) => String::new(),
            (None, Some(_)) => label!("election-select-arrow"),
            (None, None) => label!("election-select-node"),
        };
        (self.explanation(), invitation)
    }

    pub fn link(&self) -> String {
        format!("#{}", self.session.run().to_link())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::practice::RandomStream;
    use crate::raft::RoleKind;

    #[test]
    fn one_selection_after_at_most_30_words_starts_an_election_that_the_visitor_finishes() {
        let mut election = Election::default();
        let (text, invitation) = election.caption();
        let screen = [label!("welcome-election"), text, invitation, label!("navigation-back")].join(" ");
        assert!(screen.split_whitespace().count() <= 30, "{screen}");
        election.time_out(ReplicaId(2));
        assert_eq!(election.picture().scene.flights.len(), 4);
        let mut outcomes = Vec::new();
        while election.winner().is_none() {
            election.deliver(election.next_message().unwrap());
            outcomes.push(election.callout().unwrap().outcome);
        }
        assert_eq!(outcomes, [Outcome::GrantVote, Outcome::AwaitVotes, Outcome::GrantVote, Outcome::Win]);
        assert_eq!(election.winner(), Some((ReplicaId(2), 1)));
    }

    #[test]
    fn the_caption_is_true_after_any_sequence_of_selections() {
        let mut kinds = std::collections::BTreeSet::new();
        for seed in crate::seeds::seeds(200) {
            let (mut election, mut draws) = (Election::default(), RandomStream::new(seed, 0));
            for turn in 0..40 {
                let arrows = election.picture().scene.flights.iter().filter_map(|it| it.name).collect::<Vec<_>>();
                match draws.pick(arrows).filter(|_| turn > seed % 4 && draws.below(30) > 0) {
                    Some(arrow) => election.deliver(arrow),
                    None => election.time_out(ReplicaId(draws.below(5).try_into().unwrap())),
                }
                let (sim, (text, _)) = (election.session.sim(), election.caption());
                let statuses: Vec<_> = sim.ids().map(|id| sim.status(id).unwrap()).collect();
                let latest = statuses.iter().map(|status| status.epoch).max().unwrap();
                let has_leader = statuses.iter().any(|it| it.role == RoleKind::Leader && it.epoch == latest);
                if let Some(node) = text.strip_prefix("Node ").and_then(|rest| rest[..1].parse::<usize>().ok()) {
                    let role = if text.contains("is now a candidate") { RoleKind::Candidate } else { RoleKind::Leader };
                    assert_eq!(statuses[node - 1].role, role, "{seed}: {text}");
                    assert!(text.contains(&format!("term {}", statuses[node - 1].epoch)), "{seed}: {text}");
                }
                assert!(!text.starts_with("No candidate") || !has_leader, "{seed}");
                assert_eq!(sim.now_us(), 0);
                kinds.insert(text.replace(char::is_numeric, ""));
            }
        }
        assert_eq!(kinds.len(), 5, "{kinds:?}");
    }
}
