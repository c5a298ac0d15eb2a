//! *Step through an election*.

use super::tab::BrowserTab;
use crate::app::common::model::route::Screen;
use crate::app::panels::protocol_view::model::workspace::Arrangement;
use crate::app::panels::share::model::links::{RUN_EMBED_SIZE, embed_route};
use crate::app::panels::share::model::targets::TARGET_FIELD;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::places::Place;
use crate::app::shell::model::shortcuts::{Key, Shortcut, key_message};
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::election::model::can_show;
use crate::app::stage::election::model::paging;
use crate::app::stage::election::model::rule_offer;
use crate::app::stage::election::view::text::{ElectionText, election_text};
use crate::app::stage::narration::model::differences::differences;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::effect::NoteEdit;
use crate::app::stage::run::model::effect::{Effect, ElectionMsg};
use crate::app::stage::run::model::toolbar::{NodeTool, ToolbarMsg};
use crate::app::stage::run::model::view_state::{Overlay, ViewMsg};
use crate::app::stage::saved_runs::model::store;
use crate::app::stage::toolbar::model::button;
use crate::decision::Refusal;
use crate::lesson::challenge::Tool;
use crate::raft::{Family, ReplicaId, Rule};
use crate::scenario::Run;
use crate::session::BRANCHES_MAX;
use crate::sim::{Command, FlightName};
use std::collections::BTreeSet;

const CONCESSION: &str = "Node 4 gave up when it heard from the leader, because term 1 can have only one.";
const UNDO: Effect = Effect::Branches(BranchMsg::Undo);

impl BrowserTab {
    pub(super) fn time_out(&mut self, node: u8) {
        self.send(Effect::View(ViewMsg::Select(Some(Selected::Node(ReplicaId(node - 1))))));
    }

    pub(super) fn arrows(&self) -> Vec<FlightName> {
        self.page().scene.as_ref().unwrap().flights.iter().filter_map(|flight| flight.name).collect()
    }

    pub(super) fn select_arrow(&mut self, arrow: FlightName) {
        self.send(Effect::View(ViewMsg::Select(Some(Selected::Message(arrow)))));
    }

    /// The oldest arrow between two nodes.
    fn arrow_on(&self, link: (u8, u8)) -> FlightName {
        self.arrows().into_iter().filter(|(from, to, ..)| (from.0 + 1, to.0 + 1) == link).min().unwrap()
    }

    fn deliver(&mut self, links: &[(u8, u8)]) {
        links.iter().for_each(|&link| self.select_arrow(self.arrow_on(link)));
    }

    pub(super) fn drop_arrow(&mut self, arrow: FlightName) {
        self.send(Effect::Toolbar(ToolbarMsg::Use(NodeTool::Drop)));
        self.select_arrow(arrow);
    }

    fn drop_arrows(&mut self, links: &[(u8, u8)]) {
        links.iter().for_each(|&link| self.drop_arrow(self.arrow_on(link)));
    }

    /// If only one node is down, *Restart* acts on it at once.
    pub(super) fn use_on_node(&mut self, tool: Tool, node: u8) {
        self.send(button(tool, self.page().session().unwrap().sim()).effect);
        self.send(Effect::Toolbar(ToolbarMsg::Pick(ReplicaId(node - 1))));
    }

    fn finish_round(&mut self) {
        // The second press skips the animation.
        self.send(Effect::Toolbar(ToolbarMsg::DeliverAll));
        self.send(Effect::Toolbar(ToolbarMsg::DeliverAll));
    }

    fn cut_off(&mut self, nodes: &[u8]) {
        self.send(Effect::Toolbar(ToolbarMsg::Use(NodeTool::Partition)));
        nodes.iter().for_each(|node| self.send(Effect::Toolbar(ToolbarMsg::Pick(ReplicaId(node - 1)))));
        self.send(Effect::Toolbar(ToolbarMsg::Split));
    }

    fn text(&self) -> String {
        let ElectionText { headline, explanation, instruction } = self.caption();
        format!("{headline} {explanation} {instruction}")
    }

    pub(super) fn caption(&self) -> ElectionText {
        election_text(self.page().runs.election().expect("an election by hand"), self.page().playback.is_playing())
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
    let text = [crate::label!("welcome-election"), headline, explanation, invitation].join(" ");
    assert!(text.split_whitespace().count() <= 30, "{text}");
}

#[test]
fn the_forward_button_delivers_every_message_and_the_text_says_why_the_loser_gave_up() {
    let mut tab = BrowserTab::open("?election");
    tab.time_out(2);
    tab.time_out(4);
    let mut texts = Vec::new();
    while let Some(effect) = paging(tab.page().session().unwrap()).forward {
        tab.send(effect);
        texts.push(tab.caption().explanation);
    }
    assert!(texts.iter().any(|text| text.contains("Term 1 has a leader, so node 4 gives up")), "{texts:#?}");
    assert_eq!((tab.caption().headline.as_str(), tab.arrows()), ("Node 2 is the leader.", Vec::new()));
    assert!(tab.caption().explanation.ends_with(CONCESSION), "{texts:#?}");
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
        assert_eq!(tab.caption().headline, "Nodes 2 and 4 are candidates.");
        tab.deliver(&[(4, 5), (5, 4), (3, 4)]);
        assert_eq!(tab.caption().headline, "Node 4 is the leader.");
        for left in [6, 5, 4, 3, 2, 1, 0, 0] {
            tab.send(UNDO);
            assert_eq!(
                (tab.page().session().unwrap().commands().len(), tab.page().runs.election().is_some()),
                (left, true)
            );
        }
    }
}

#[test]
fn the_start_has_a_short_url_and_starting_again_can_be_undone() {
    let mut tab = contested();
    let moment = tab.moment();
    tab.send(Effect::Election(ElectionMsg::StartAgain));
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
    let link = Run::newcomer().resized(9).to_link();
    let tab = BrowserTab::open(&format!("?election#{link}"));
    assert_eq!((tab.page().current_place(), tab.page().session().unwrap().sim().replicas()), (Place::Sandbox, 9));
    assert!(BrowserTab::open("?election#1.damaged").page().session().is_none());
    let mut tab = contested();
    tab.send(Effect::perform(vec![Command::Pause { replica: ReplicaId(0) }]));
    assert_eq!((tab.page().current_place(), tab.address()), (Place::Sandbox, &*format!("#{}", tab.moment())));
}

fn explanation_after(moves: impl FnOnce(&mut BrowserTab)) -> (String, String) {
    let mut tab = BrowserTab::open("?election");
    tab.time_out(1);
    moves(&mut tab);
    let ElectionText { headline, explanation, .. } = tab.caption();
    (headline, explanation)
}

#[test]
fn a_lost_vote_matters_only_once_a_majority_is_out_of_reach() {
    let (headline, explanation) = explanation_after(|tab| {
        tab.deliver(&[(1, 2)]);
        tab.drop_arrows(&[(2, 1)]);
    });
    assert_eq!(headline, "Node 1 is a candidate with 1 vote.");
    assert_eq!(explanation, "It needs 3 in all. Node 2’s vote for node 1 is lost. Node 1 can still win.");
    let (headline, explanation) = explanation_after(|tab| tab.drop_arrows(&[(1, 2), (1, 3), (1, 4)]));
    assert_eq!(headline, "Node 1 cannot win term 1.");
    assert!(explanation.contains("in this simulator a candidate asks only once."), "{explanation}");
}

#[test]
fn two_of_five_cannot_elect_anyone_and_a_restarted_node_remembers_its_vote() {
    let crash_three = |tab: &mut BrowserTab| {
        tab.deliver(&[(1, 2)]);
        [2, 3, 4].into_iter().for_each(|node| tab.use_on_node(Tool::Crash, node));
        tab.drop_arrows(&[(2, 1)]);
    };
    assert_eq!(explanation_after(crash_three).0, "Only 2 of the 5 nodes are running.");
    let (_, explanation) = explanation_after(|tab| {
        crash_three(tab);
        tab.use_on_node(Tool::Restart, 2);
    });
    assert!(explanation.ends_with("Node 2 remembers term 1 and its vote for node 1, so it cannot vote for another."));
}

#[test]
fn a_win_is_named_although_a_later_term_has_begun() {
    let (_, explanation) = explanation_after(|tab| {
        tab.deliver(&[(1, 2), (1, 3)]);
        tab.time_out(2);
        tab.deliver(&[(3, 1), (2, 1)]);
    });
    assert!(explanation.ends_with("Node 1 has won term 1."), "{explanation}");
}

/// Node 1 wins with the votes of nodes 2 and 3, and node 2 then starts term 2.
fn challenge_the_leader(tab: &mut BrowserTab) {
    tab.deliver(&[(1, 2), (2, 1), (1, 3), (3, 1)]);
    tab.time_out(2);
}

#[test]
fn a_leader_of_an_earlier_term_still_leads_after_its_rival_has_crashed() {
    let (headline, explanation) = explanation_after(|tab| {
        challenge_the_leader(tab);
        tab.deliver(&[(2, 3)]);
        tab.use_on_node(Tool::Crash, 2);
    });
    assert_eq!(headline, "Node 1 is the leader in term 1.");
    assert!(explanation.starts_with("It steps down when it hears of term 2."), "{explanation}");
}

#[test]
fn dropping_the_request_that_would_depose_a_leader_is_not_harmless() {
    let (_, explanation) = explanation_after(|tab| {
        challenge_the_leader(tab);
        tab.use_on_node(Tool::Crash, 2);
        tab.drop_arrows(&[(2, 1)]);
    });
    assert!(explanation.ends_with("Node 1 stays the leader, because it has not heard of term 2."), "{explanation}");
}

#[test]
fn the_votes_of_a_candidate_of_an_earlier_term_are_counted() {
    let (headline, _) = explanation_after(|tab| {
        tab.time_out(1);
        tab.arrows().into_iter().for_each(|arrow| tab.drop_arrow(arrow));
        tab.time_out(2);
        tab.deliver(&[(2, 3), (3, 2)]);
    });
    assert_eq!(headline, "Node 2 is a candidate with 2 votes.");
}

#[test]
fn a_candidate_that_is_a_term_behind_cannot_win() {
    let (headline, explanation) = explanation_after(|tab| {
        challenge_the_leader(tab);
        tab.use_on_node(Tool::Crash, 1);
        tab.deliver(&[(2, 3), (2, 4), (4, 2), (3, 2)]);
        tab.use_on_node(Tool::Crash, 2);
        tab.time_out(5);
    });
    assert_eq!(headline, "Node 5 cannot win term 1.");
    assert!(explanation.starts_with("Nodes 2, 3 and 4 are already in a later term."), "{explanation}");
}

#[test]
fn faults_outlast_a_reload_a_link_and_the_move_to_the_sandbox() {
    let mut tab = contested();
    tab.drop_arrows(&[(2, 3)]);
    tab.use_on_node(Tool::Crash, 1);
    let after_crash = tab.caption();
    tab.use_on_node(Tool::Restart, 1);
    let (caption, moment) = (tab.caption(), tab.moment());
    assert_eq!(BrowserTab::open(&tab.shared()).caption(), caption);
    assert_eq!(BrowserTab::open(&format!("#{moment}")).moment(), moment);
    tab.reload();
    assert_eq!(tab.caption(), caption);
    tab.send(UNDO);
    assert_eq!(tab.caption(), after_crash);
}

fn elected(leader: u8) -> BrowserTab {
    let mut tab = BrowserTab::open("?election");
    tab.time_out(leader);
    tab.finish_round();
    tab
}

#[test]
fn selecting_the_leader_sends_heartbeats_and_selecting_a_crashed_node_says_that_it_is_down() {
    let mut tab = elected(1);
    tab.time_out(1);
    assert_eq!(tab.arrows().len(), 4);
    assert!(tab.text().contains("Node 1 sends heartbeats"), "{}", tab.text());
    tab.use_on_node(Tool::Crash, 3);
    let moment = tab.moment();
    tab.time_out(3);
    let hint = tab.page().source().toolbar_content().hint;
    assert_eq!((hint.as_deref(), tab.moment()), (Some("Node 3 is down, so it cannot time out."), moment));
}

#[test]
fn random_timeouts_resolve_a_split_vote_and_the_user_goes_on_by_hand() {
    let mut tab = BrowserTab::open("?election");
    [1, 2, 3].into_iter().for_each(|node| tab.time_out(node));
    tab.deliver(&[(1, 4), (2, 5)]);
    tab.finish_round();
    assert!(tab.text().starts_with("The vote is split") && tab.text().contains("select Play"), "{}", tab.text());
    tab.send(Effect::Playback(PlaybackMsg::PlayPause));
    for _ in 0..2_000 {
        if tab.page().session().unwrap().leader().is_none() {
            tab.send(PageMsg::Tick(50.0));
        }
    }
    assert!(tab.text().ends_with("Select Pause to go on by hand."), "{}", tab.text());
    tab.send(Effect::Playback(PlaybackMsg::PlayPause));
    let (leader, _) = tab.page().session().unwrap().leader().expect("a leader");
    tab.use_on_node(Tool::Crash, leader.0 + 1);
    let caption = tab.caption();
    assert_eq!(caption.headline, "There is no leader.");
    tab.reload();
    assert_eq!(BrowserTab::open(&tab.shared()).caption(), caption);
    tab.send(UNDO);
    assert_eq!(tab.page().session().unwrap().leader().map(|(node, _)| node), Some(leader));
}

#[test]
fn an_old_leader_is_deposed_once_the_partition_has_healed() {
    let mut tab = elected(1);
    tab.cut_off(&[1, 2]);
    tab.time_out(3);
    tab.finish_round();
    assert!(tab.text().starts_with("Nodes 1 and 3 are leaders") && tab.text().ends_with("Heal the partition."));
    tab.send(Effect::Toolbar(ToolbarMsg::Heal));
    tab.time_out(1);
    tab.deliver(&[(1, 4)]);
    assert!(tab.text().contains("Node 4 rejects node 1’s heartbeat, because term 1 is over."), "{}", tab.text());
    tab.deliver(&[(4, 1)]);
    assert!(tab.text().starts_with("Node 1 stepped down. It learned of term 2 from node 4."), "{}", tab.text());
}

#[test]
fn another_number_of_nodes_has_its_own_link_and_history_entry() {
    let mut tab = contested();
    let moment = tab.moment();
    tab.send(Effect::Election(ElectionMsg::Begin(7)));
    for other_tab in [BrowserTab::open(tab.address()), BrowserTab::open(&tab.shared())] {
        assert_eq!(other_tab.page().runs.election().unwrap().sim().replicas(), 7);
    }
    tab.back();
    assert_eq!((tab.page().runs.election().is_some(), tab.moment()), (true, moment));
}

#[test]
fn an_outdated_log_is_prepared_in_the_sandbox_and_loses_its_election_here() {
    let mut tab = elected(1);
    let has_table = |tab: &BrowserTab| tab.page().source().arrangement((80.0, 40.0)) != Arrangement::Simple(None);
    tab.use_on_node(Tool::Crash, 5);
    assert!(!has_table(&tab));
    tab.send(Effect::Election(ElectionMsg::OpenInSandbox));
    tab.send(Effect::Toolbar(ToolbarMsg::Use(NodeTool::Write)));
    tab.finish_round();
    let (own_moment, stored) = (tab.moment(), store::list(&tab.storage));
    tab.send(Effect::Election(ElectionMsg::Enter));
    assert!(has_table(&tab) && tab.address().starts_with("?election#"));
    tab.use_on_node(Tool::Restart, 5);
    tab.time_out(5);
    tab.deliver(&[(5, 2)]);
    assert!(tab.text().contains("A node refuses a candidate whose log is less up-to-date"), "{}", tab.text());
    assert!(tab.page().callout.as_ref().unwrap().quotation().contains("log"));
    tab.go(Place::Sandbox);
    assert_eq!((tab.moment(), store::list(&tab.storage)), (own_moment, stored));
}

#[test]
fn the_sandbox_offers_the_election_only_for_a_run_that_it_can_show() {
    assert!(can_show(&Run::newcomer().resized(7)));
    assert!(!can_show(&Run::newcomer().resized(8)) && !can_show(&Run::newcomer().under(Family::KRaft)));
    let replica = ReplicaId(0);
    for command in [Command::Pause { replica }, Command::StallDisk { replica, duration_us: 1_000 }] {
        let mut session = elected(1).page().session().unwrap().clone();
        session.act(command).unwrap();
        assert!(!can_show(&session.run()), "{command:?}");
    }
}

#[test]
fn a_reload_keeps_the_question_and_its_answer() {
    let mut tab = contested();
    tab.send(Effect::Show(Overlay::Share));
    tab.send(Effect::EditNote(NoteEdit::Text("Who wins?".to_owned())));
    tab.send(Effect::EditNote(NoteEdit::Answer("Either can.".to_owned())));
    let link = tab.shared();
    tab.reload();
    assert_eq!((tab.page().runs.election().is_some(), tab.shared()), (true, link));
    assert_eq!(tab.page().session().unwrap().author_note().unwrap().answer, "Either can.");
}

#[test]
fn a_digit_does_not_act_while_a_tool_is_armed() {
    let mut tab = elected(1);
    tab.send(Effect::Toolbar(ToolbarMsg::Use(NodeTool::Crash)));
    assert!(key_message(tab.page(), Key::Shortcut(Shortcut::Digit(0))).is_none());
}

#[test]
fn a_refusal_is_tried_without_its_rule_and_the_way_back_outlasts_moves_a_reload_and_a_link() {
    let mut tab = contested();
    assert!(rule_offer(tab.page().context()).is_none());
    tab.deliver(&[(4, 1)]);
    let (original, stored) = (tab.moment(), store::list(&tab.storage));
    tab.send(rule_offer(tab.page().context()).unwrap().effect);
    assert!(differences(tab.page().context()).sentence.unwrap().starts_with("In standard Raft, node 1 said no here."));
    tab.deliver(&[(2, 3), (1, 2), (3, 2), (1, 4), (3, 4)]);
    assert!(!tab.page().session().unwrap().sim().violations().is_empty(), "{}", tab.text());
    let reader = BrowserTab::open(&tab.shared());
    tab.reload();
    for mut tab in [tab, reader] {
        assert!(tab.page().runs.election().is_some());
        assert!(!tab.page().scene.as_ref().unwrap().changed_rules_notice.is_empty());
        tab.send(Effect::ReturnToOriginal);
        assert_eq!((tab.page().runs.election().is_some(), tab.moment()), (true, original.clone()));
        assert!(store::list(&tab.storage).len() <= stored.len() && !tab.address().contains("compare"));
    }
}

#[test]
fn a_lesson_and_an_open_question_offer_no_trial() {
    let mut author = contested();
    author.deliver(&[(4, 1)]);
    author.send(Effect::Show(Overlay::Share));
    author.send(Effect::EditNote(NoteEdit::Text("Who wins?".to_owned())));
    let any_refusal = |_: &_| Some(Refusal { position: 0, node: ReplicaId(0), rule: Rule::OneVote });
    assert!(author.page().context().rule_offer(any_refusal).is_some());
    for url in [author.shared().as_str(), "?lesson=who-leads"] {
        assert!(BrowserTab::open(url).page().context().rule_offer(any_refusal).is_none(), "{url}");
    }
}
