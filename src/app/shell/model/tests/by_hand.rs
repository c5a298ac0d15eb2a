//! *Step through an election*.

use super::tab::{BrowserTab, Random, run_link};
use crate::app::common::model::route::Screen;
use crate::app::panels::share::model::links::{RUN_EMBED_SIZE, embed_route};
use crate::app::panels::share::model::targets::TARGET_FIELD;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::places::Place;
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::election::model::paging;
use crate::app::stage::election::view::{ElectionText, election_text};
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::view_state::{Overlay, ViewMsg};
use crate::app::stage::saved_runs::model::store;
use crate::raft::{ReplicaId, RoleKind};
use crate::seeds::seeds;
use crate::session::BRANCHES_MAX;
use crate::sim::FlightName;
use std::collections::{BTreeMap, BTreeSet};

const UNDO: Effect = Effect::Branches(BranchMsg::Undo);

impl BrowserTab {
    fn time_out(&mut self, node: u8) {
        self.send(Effect::View(ViewMsg::Select(Some(Selected::Node(ReplicaId(node - 1))))));
    }

    fn arrows(&self) -> Vec<FlightName> {
        self.page().scene.as_ref().unwrap().flights.iter().filter_map(|flight| flight.name).collect()
    }

    fn select_arrow(&mut self, arrow: FlightName) {
        self.send(Effect::View(ViewMsg::Select(Some(Selected::Message(arrow)))));
    }

    fn deliver(&mut self, links: &[(u8, u8)]) {
        for &link in links {
            self.select_arrow(self.arrows().into_iter().find(|(from, to, ..)| (from.0 + 1, to.0 + 1) == link).unwrap());
        }
    }

    fn caption(&self) -> ElectionText {
        election_text(self.page().runs.election().expect("an election by hand"))
    }
}

fn contested() -> BrowserTab {
    let mut tab = BrowserTab::open("");
    tab.follow("?election");
    tab.time_out(2);
    tab.time_out(4);
    tab.deliver(&[(2, 1), (4, 3)]);
    tab
}

#[test]
fn at_most_30_words_precede_the_first_selection() {
    let ElectionText { headline, explanation, instruction: invitation } = BrowserTab::open("?election").caption();
    let text = [crate::label!("welcome-election"), headline, explanation, invitation.unwrap()].join(" ");
    assert!(text.split_whitespace().count() <= 30, "{text}");
}

#[test]
fn the_forward_button_delivers_until_a_node_has_won_and_then_does_nothing() {
    let mut tab = BrowserTab::open("?election");
    tab.time_out(2);
    while let Some(effect) = paging(tab.page().session().unwrap()).forward {
        assert_ne!(tab.caption().headline, "Node 2 is the leader of term 1.");
        tab.send(effect);
    }
    assert_eq!(tab.caption().headline, "Node 2 is the leader of term 1.");
}

#[test]
fn requests_of_two_terms_on_one_link_have_different_names() {
    let mut tab = BrowserTab::open("?election");
    tab.time_out(2);
    tab.time_out(2);
    let flights = &tab.page().scene.as_ref().unwrap().flights;
    let names: BTreeSet<_> = flights.iter().map(|flight| &flight.label).collect();
    assert_eq!((flights.len(), names.len()), (8, 8), "{names:?}");
}

#[test]
fn the_recipient_of_any_link_can_finish_the_election_and_undo_all_of_it() {
    let sender = contested();
    let code = embed_route("", &sender.page().sharing().unwrap().route, "", RUN_EMBED_SIZE);
    let embedded = code.split('"').nth(1).unwrap().replace("&amp;", "&");
    let full_page = BrowserTab::open(&embedded).app.full_page_route().to_url("");
    for link in [sender.address(), &sender.shared(), &embedded, &full_page] {
        let mut tab = BrowserTab::open(link);
        assert_eq!(tab.caption().headline, "Nodes 2 and 4 can still win. Each needs 3 votes.");
        tab.deliver(&[(4, 5), (5, 4), (3, 4)]);
        assert_eq!(tab.caption().headline, "Node 4 is the leader of term 1.");
        for left in [6, 5, 4, 3, 2, 1, 0, 0] {
            tab.send(UNDO);
            assert_eq!(
                (tab.page().source().steps().unwrap().len(), tab.page().runs.election().is_some()),
                (left, true)
            );
        }
    }
}

#[test]
fn the_start_has_a_short_url_and_starting_again_can_be_undone() {
    let mut tab = contested();
    let moment = tab.moment();
    tab.send(Effect::RestartElection);
    assert_eq!((tab.address(), tab.shared().as_str()), ("?election", "?election"));
    tab.send(UNDO);
    assert_eq!(tab.moment(), moment);
    tab.send(Effect::Show(Overlay::Share));
    tab.send(PageMsg::SetField(TARGET_FIELD.into(), "1".into()));
    assert_eq!(tab.shared(), "?election");
}

#[test]
fn back_leads_to_the_first_screen_and_forward_to_the_same_election() {
    let mut tab = contested();
    let moment = tab.moment();
    tab.back();
    assert_eq!(tab.page().screen(), Some(Screen::Welcome));
    tab.go_to_entry(1);
    tab.follow(&format!("#{moment}"));
    assert_eq!((tab.page().current_place(), &tab.moment()), (Place::Sandbox, &moment));
    tab.back();
    assert_eq!((tab.page().runs.election().is_some(), tab.moment()), (true, moment));
}

#[test]
fn the_users_run_and_a_paused_lesson_outlast_an_election() {
    let mut tab = BrowserTab::sandbox();
    tab.crash(1);
    let (own, stored) = (tab.moment(), store::list(&tab.storage));
    tab.follow("?lesson=timing&chapter=2");
    tab.follow("?election");
    tab.time_out(3);
    tab.back();
    assert_eq!(tab.page().lesson_player.lesson().unwrap().name(), "timing");
    tab.go_to_entry(tab.index + 1);
    tab.go(Place::Sandbox);
    assert_eq!((tab.moment(), store::list(&tab.storage)), (own, stored));
}

#[test]
fn a_step_can_be_changed_any_number_of_times() {
    let mut tab = contested();
    for voter in [1, 3, 5].into_iter().cycle().take(BRANCHES_MAX + 5) {
        tab.send(Effect::Playback(PlaybackMsg::GoToStep(2)));
        tab.deliver(&[(4, voter)]);
        let last = tab.page().source().steps().unwrap().pop().unwrap();
        assert_eq!(
            (last.position, last.name, &tab.page().notice),
            (3, format!("Node {voter} voted for node 4"), &None)
        );
    }
}

#[test]
fn any_other_run_continues_in_the_sandbox() {
    let tab = BrowserTab::open(&format!("?election#{}", run_link(2)));
    assert_eq!((tab.page().current_place(), tab.moment()), (Place::Sandbox, run_link(2)));
    assert!(BrowserTab::open("?election#1.damaged").page().session().is_none());
    let mut tab = contested();
    tab.send(PageMsg::HostRequest(r#"[1, "\"step\""]"#.to_owned()));
    assert_eq!((tab.page().current_place(), tab.address()), (Place::Sandbox, &*format!("#{}", tab.moment())));
}

/// The nodes that a clause names, without its term.
fn named(clause: &str) -> BTreeSet<u8> {
    clause.split("term").next().unwrap().bytes().filter(u8::is_ascii_digit).map(|digit| digit - b'1').collect()
}

/// No message is lost and no log has an entry, so a candidate can get every vote that no rival has.
#[test]
fn the_headline_and_the_steps_agree_with_a_count_of_the_votes() {
    let mut results = BTreeSet::new();
    for seed in seeds(300) {
        let (mut tab, random) = (BrowserTab::open("?election"), &mut Random::new(seed));
        for turn in 0..40 {
            match tab.arrows() {
                arrows if turn > seed % 5 && !arrows.is_empty() && random.pick(&Vec::from_iter(0..12)) > 0 => {
                    tab.select_arrow(random.pick(&arrows));
                }
                _ => tab.time_out(random.pick(&[1, 2, 3, 4, 5])),
            }
            let (session, ElectionText { headline, instruction: invitation, .. }) =
                (tab.page().session().unwrap(), tab.caption());
            let mut nodes: BTreeMap<_, _> =
                (0..5).map(|id| (id, session.sim().status(ReplicaId(id)).unwrap())).collect();
            let steps = tab.page().source().steps().unwrap();
            assert_eq!(steps.len() as u64, session.position(), "seed {seed}");
            if let Some((voter, candidate)) = steps.last().unwrap().name.split_once(" voted for ") {
                assert_eq!(nodes[named(voter).first().unwrap()].voted, named(candidate).pop_first().map(ReplicaId));
            }
            let term = nodes.values().map(|status| status.epoch).max().unwrap();
            nodes.retain(|_, status| status.epoch == term);
            let with_role = |role| nodes.iter().filter(move |(_, status)| status.role == role).map(|(&id, _)| id);
            let can_win =
                |&id: &u8| nodes.values().filter(|status| status.voted.is_some_and(|other| other.0 != id)).count() < 3;
            let (contenders, losers): (BTreeSet<_>, BTreeSet<_>) = with_role(RoleKind::Candidate).partition(can_win);
            if let Some(leader) = with_role(RoleKind::Leader).next() {
                assert_eq!(headline, format!("Node {} is the leader of term {term}.", leader + 1), "seed {seed}");
                results.insert("won");
            } else if contenders.is_empty() {
                assert_eq!(headline, format!("Split vote: no candidate can win term {term}."), "seed {seed}");
                assert_eq!(invitation.unwrap(), "Select a candidate to make it time out.");
                results.insert("split");
            } else if let ([candidate], true) = (&Vec::from_iter(contenders.clone())[..], losers.is_empty()) {
                let votes = session.sim().votes(ReplicaId(*candidate)).unwrap().granted;
                assert!(votes.iter().all(|voter| nodes[&voter.0].voted == Some(ReplicaId(*candidate))), "seed {seed}");
                assert_eq!(headline, format!("Node {} has {} of the 3 votes it needs.", candidate + 1, votes.len()));
                results.insert("counting");
            } else {
                let claimed = (
                    named(headline.split(" can ").next().unwrap()),
                    named(headline.split(" but ").nth(1).unwrap_or("")),
                );
                assert_eq!(claimed, (contenders, losers), "seed {seed}: {headline}");
                results.insert("open");
            }
        }
    }
    assert_eq!(results.len(), 4);
}
