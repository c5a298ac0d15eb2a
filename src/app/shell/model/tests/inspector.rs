//! Steps through elections with the inspector, the toolbar and the timeline.

use super::Visit;
use crate::app::panels::inspector::model::card::Inspection;
use crate::app::panels::inspector::view::event::When;
use crate::app::panels::share::model::links::links;
use crate::app::shell::model::message::PageMsg;
use crate::app::stage::cluster::model::actions::{Act, Chosen};
use crate::app::stage::cluster::view::badges::badges;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::look::{Asks, LookMsg};
use crate::app::stage::run::model::tools::{Tool, ToolbarMsg};
use crate::lesson::challenge::Tool as Kind;
use crate::raft::{Family, ReplicaId};

impl Visit {
    fn inspection(&self) -> Inspection {
        Inspection::of(self.page.context(), None).unwrap()
    }

    fn force_timeout(&mut self, node: u8) {
        self.send(Effect::Toolbar(ToolbarMsg::Use(Tool::OnNode(Kind::Timeout))));
        self.send(Effect::Toolbar(ToolbarMsg::Pick(ReplicaId(node - 1))));
    }

    /// Selects the latest message on a link.
    fn inspect(&mut self, from: u8, to: u8) {
        let flights =
            self.page.session().unwrap().sim().flights().map(|(it, _)| (it.from, it.to, it.number, it.is_copy));
        let name = flights.filter(|it| (it.0.0 + 1, it.1.0 + 1) == (from, to)).max().unwrap();
        self.send(Effect::Inspect(name.into()));
    }

    fn enter(&mut self) {
        self.send(self.inspection().primary.unwrap().effect);
    }

    fn deliver(&mut self, links: &[(u8, u8)]) {
        for &(from, to) in links {
            self.inspect(from, to);
            self.enter();
        }
    }

    fn rows(&self) -> Vec<String> {
        let rows = self.inspection().event.unwrap().rows.into_iter().map(|row| {
            let mark = row.passed.map_or("", |passed| if passed { " ✓" } else { " ✗" });
            format!("{}: {} | {}{mark}{}", row.name, row.sent, row.own, if row.is_deciding { " decides" } else { "" })
        });
        rows.map(|row| row.replace('\u{a0}', " ")).collect()
    }

    fn event_names(&self) -> Vec<String> {
        self.page.source().events().unwrap().into_iter().map(|event| event.name).collect()
    }

    fn shown_votes(&self) -> Vec<Option<u8>> {
        badges(self.page.session().unwrap(), false).iter().map(|it| it.vote.map(|id| id.0 + 1)).collect()
    }
}

fn two_candidates() -> Visit {
    let mut visit = Visit::new("");
    visit.force_timeout(1);
    visit.force_timeout(2);
    visit.deliver(&[(1, 3), (2, 4), (3, 1)]);
    visit
}

#[test]
fn a_second_request_is_decided_by_the_vote_before_and_after_its_delivery() {
    let mut visit = two_candidates();
    visit.inspect(2, 3);
    for when in [When::Pending, When::Past(6)] {
        let event = visit.inspection().event.unwrap();
        assert_eq!((event.title.as_str(), event.when), ("RequestVote from 2 to 3", when));
        assert_eq!(visit.rows(), ["term: 1 | 1 ✓", "vote: for 2 | voted for 1 ✗ decides", "last entry: none | none"]);
        visit.enter();
    }
    assert_eq!(visit.inspection().title, "RequestVote response from 3 to 2");
}

#[test]
fn a_stale_log_decides_although_the_term_is_higher() {
    let mut visit = two_candidates();
    visit.deliver(&[(1, 5), (5, 1)]);
    visit.send(Effect::Act(Act::WriteHere(ReplicaId(0))));
    visit.force_timeout(4);
    visit.inspect(4, 1);
    assert_eq!(
        visit.rows(),
        ["term: 2 | 1 ✓", "vote: for 4 | none in term 2 ✓", "last entry: none | term 1, index 1 ✗ decides"]
    );
}

#[test]
fn votes_are_shown_until_the_term_has_a_leader() {
    let mut visit = two_candidates();
    assert_eq!(visit.shown_votes(), [None, None, Some(1), Some(2), None]);
    visit.deliver(&[(1, 5), (5, 1)]);
    assert_eq!(visit.shown_votes(), [None; 5]);
}

#[test]
fn the_deciding_vote_can_be_changed_from_the_timeline() {
    let mut visit = two_candidates();
    visit.deliver(&[(1, 5), (5, 1)]);
    let names =
        ["1 times out", "2 times out", "3 voted for 1", "4 voted for 2", "1 gets 3’s vote", "5 voted for 1", "1 wins"];
    assert_eq!(visit.event_names(), names);
    let vote = visit.page.source().events().unwrap().remove(5);
    visit.send(Effect::InspectAt(vote.step, vote.subject.unwrap()));
    for action in ["Rewind", "Drop"] {
        visit.send(visit.inspection().actions.into_iter().find(|it| it.text == action).unwrap().effect);
    }
    let narration = visit.page.narration().unwrap();
    assert!(narration.brief.is_empty() && narration.full.plain(&[]).contains("dropped"), "{narration:?}");
    visit.deliver(&[(2, 5), (5, 2), (4, 2)]);
    assert_eq!(visit.event_names()[5..], ["1→5 dropped", "5 voted for 2", "2 gets 5’s vote", "2 wins"]);
}

#[test]
fn the_primary_action_alone_completes_an_election_in_both_protocols() {
    for family in Family::ALL {
        let mut visit = Visit::new("");
        visit.send(PageMsg::SwitchProtocol(family));
        visit.force_timeout(4);
        visit.inspect(4, 1);
        let leader = (0..60).find_map(|_| {
            visit.enter();
            visit.page.session().unwrap().leader()
        });
        assert_eq!(leader, Some((ReplicaId(3), 1)), "{family:?}");
    }
}

#[test]
fn a_timer_has_the_same_card() {
    let mut visit = Visit::new("");
    visit.send(Effect::Look(LookMsg::Choose(Some(Chosen::Node(ReplicaId(2))))));
    visit.send(visit.inspection().timer.unwrap().effect);
    assert_eq!(visit.inspection().primary.unwrap().text, "Force timeout");
    visit.enter();
    let event = visit.inspection().event.unwrap();
    assert_eq!((event.when, event.reaction.unwrap().reason.unwrap().rule.id), (When::Past(1), "raft-start-election"));
}

#[test]
fn a_question_leaves_the_values_and_hides_the_effect() {
    let asks = Asks { text: "Does node 3 grant it?".into(), right: "no".into(), others: "yes".into() };
    let [link, _] = links(two_candidates().page.session().unwrap(), "", &asks);
    let mut visit = Visit::new(link.split_once('#').unwrap().1);
    visit.inspect(2, 3);
    assert_eq!(visit.rows(), ["term: 1 | 1", "vote: for 2 | voted for 1", "last entry: none | none"]);
    assert!(visit.inspection().event.unwrap().reaction.is_none());
}
