//! Steps through elections with the inspector, the toolbar and the timeline.

use super::Visit;
use crate::app::panels::inspector::model::card::Inspection;
use crate::app::panels::inspector::view::event::EventStatus;
use crate::app::shell::model::message::PageMsg;
use crate::app::stage::cluster::model::actions::{ClusterAction, Selected};
use crate::app::stage::cluster::view::badges::Badges;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::toolbar::{NodeTool, ToolbarMsg};
use crate::app::stage::run::model::view_state::ViewMsg;
use crate::lesson::challenge::Tool as Kind;
use crate::raft::{Family, ReplicaId};
use crate::report::flights::triggering_event;
use crate::scenario::Chapter;

impl Visit {
    fn inspection(&self) -> Inspection {
        Inspection::of(self.page.context(), None).unwrap()
    }

    fn force_timeout(&mut self, node: u8) {
        self.send(Effect::Toolbar(ToolbarMsg::Use(NodeTool::OnNode(Kind::Timeout))));
        self.send(Effect::Toolbar(ToolbarMsg::Pick(ReplicaId(node - 1))));
    }

    /// Selects the latest message on a link.
    fn inspect(&mut self, from: u8, to: u8) {
        let flights =
            self.page.session().unwrap().sim().flights().map(|(key, _)| (key.from, key.to, key.number, key.is_copy));
        let name = flights.filter(|it| (it.0.0 + 1, it.1.0 + 1) == (from, to)).max().unwrap();
        self.send(Effect::Inspect(name.into()));
    }

    fn enter(&mut self) {
        self.send(self.inspection().primary_offer.unwrap().effect);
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
            format!(
                "{}: {} | {}{mark}{}",
                row.name,
                row.message_value,
                row.receiver_value,
                if row.is_deciding { " decides" } else { "" }
            )
        });
        rows.map(|row| row.replace('\u{a0}', " ")).collect()
    }

    fn event_names(&self) -> Vec<String> {
        self.page.source().steps().unwrap().into_iter().map(|event| event.name).collect()
    }

    fn shown_votes(&self) -> Vec<Option<u8>> {
        let session = self.page.session().unwrap();
        session.sim().ids().map(|id| Badges::of(session, id, false).voted_for.map(|id| id.0 + 1)).collect()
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
    for event_status in [EventStatus::Pending, EventStatus::Past(6)] {
        let event = visit.inspection().event.unwrap();
        assert_eq!((event.title.as_str(), event.event_status), ("RequestVote from 2 to 3", event_status));
        assert_eq!(visit.rows(), ["term: 1 | 1 ✓", "vote: for 2 | voted for 1 ✗ decides", "last entry: none | none"]);
        visit.enter();
    }
    assert_eq!(visit.inspection().title, "RequestVote response from 3 to 2");
}

#[test]
fn a_stale_log_decides_although_the_term_is_higher() {
    let mut visit = two_candidates();
    visit.deliver(&[(1, 5), (5, 1)]);
    visit.send(Effect::Act(ClusterAction::WriteHere(ReplicaId(0))));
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
fn the_deciding_vote_can_be_changed_after_going_back_to_its_step() {
    let mut visit = two_candidates();
    visit.deliver(&[(1, 5), (5, 1)]);
    let names = [
        "Nodes 1 and 2 timed out",
        "Node 3 voted for node 1",
        "Node 4 voted for node 2",
        "Node 1 got node 3’s vote",
        "Node 5 voted for node 1",
        "Node 1 won the election",
    ];
    assert_eq!(visit.event_names(), names);
    let vote = visit.page.source().steps().unwrap().remove(4);
    visit.send(Effect::Playback(PlaybackMsg::GoToStep(vote.position)));
    assert_eq!(visit.event_names(), names, "the later steps stay");
    visit.send(Effect::Inspect(triggering_event(visit.page.session().unwrap().last_step()).unwrap()));
    for action in ["Rewind", "Drop"] {
        visit.send(visit.inspection().actions.into_iter().find(|offer| offer.text == action).unwrap().effect);
    }
    assert_eq!(visit.page.source().narration().unwrap().headline.plain(&[]), "Node 2 is a candidate with 1 vote.");
    visit.deliver(&[(2, 5), (5, 2), (4, 2)]);
    assert_eq!(
        visit.event_names()[4..],
        [
            "A message from node 1 to node 5 was dropped",
            "Node 5 voted for node 2",
            "Node 2 got node 5’s vote",
            "Node 2 won the election"
        ]
    );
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
    visit.send(Effect::View(ViewMsg::Select(Some(Selected::Node(ReplicaId(2))))));
    visit.send(visit.inspection().timer_offer.unwrap().effect);
    assert_eq!(visit.inspection().primary_offer.unwrap().text, "Force timeout");
    visit.enter();
    let event = visit.inspection().event.unwrap();
    assert_eq!(
        (event.event_status, event.reaction.unwrap().deciding_rule.unwrap().rule.id),
        (EventStatus::Past(1), "raft-start-election")
    );
}

#[test]
fn a_question_leaves_the_values_and_hides_the_effect() {
    let mut run = two_candidates().session().run();
    let choices = ["no", "yes"].map(String::from).into();
    run.chapters = vec![Chapter {
        position: run.position,
        text: "Does node 3 grant it?".into(),
        choices,
        right: Some(0),
        ..Chapter::default()
    }];
    let mut visit = Visit::new(&run.to_link());
    visit.inspect(2, 3);
    assert_eq!(visit.rows(), ["term: 1 | 1", "vote: for 2 | voted for 1", "last entry: none | none"]);
    assert!(visit.inspection().event.unwrap().reaction.is_none());
}

/// The rows, the evidence and the changes on the card of a message in a linked run.
fn card(link: &str, from: u8, to: u8, number: u32) -> String {
    let mut visit = Visit::new(link);
    visit.send(Effect::Inspect((ReplicaId(from - 1), ReplicaId(to - 1), number, false).into()));
    let reaction = visit.inspection().event.unwrap().reaction.unwrap();
    let lines =
        visit.rows().into_iter().chain(reaction.commit_evidence.map(|text| text.plain(&[]))).chain(reaction.changes);
    lines.collect::<Vec<_>>().join("\n").replace('\u{a0}', " ")
}

#[test]
fn a_fetch_is_compared_with_the_end_of_the_leaders_log() {
    let card = card("1.AWNkYWBgYGZkYmVkAEJmRgYgBcTFHAIM0y4JM75__20KHwAIdy0og", 3, 1, 4);
    assert!(card.contains("fetch offset: 0 | end offset 1") && !card.contains("last record"), "{card}");
}

#[test]
fn a_conflict_shows_both_terms_and_the_deleted_entries() {
    let card = card("1.ASWIuQ3AIADEzlwiJVWqLE7LFgzBAAyBxBZ8cmHZGD7J-DKBIAm8depGEzPHmv15FetPbql4AAdArr4Q", 1, 2, 3);
    assert!(card.contains("at index 1: term 2 | term 1 decides") && card.contains("entries 1–3 deleted"), "{card}");
}

#[test]
fn a_commit_gives_its_index_and_its_majority() {
    let card = card(
        "1.AUWMwQmAUAxDkxRBqOhZcBy3cCFBkL-BGziF_rlsPWgCITxIaOQAGNU4-Mnxy40AFYYYXTGBlEEpmZIpmdAxbqLYO52WUsdzK_u8tvHJqx53_wAIi29Tg",
        2,
        1,
        3,
    );
    assert!(
        card.contains("N is 1. The leader counts 2 of 3 voters (nodes 1 and 2) as storing entry 1, from term"),
        "{card}"
    );
}

#[test]
fn a_rejection_shows_the_adopted_term_and_resets_no_timer() {
    let card = card("1.AUWIMQ4AEBTFXvNIJAaD2zuO1YlsPosubYqhScbJQhLBVyYmjnyzl1trjl0PL90-sg", 1, 2, 1);
    assert!(card.contains("term 1 → 2") && !card.contains("reset"), "{card}");
}
