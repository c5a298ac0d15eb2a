//! *Who can become leader?*, in *Why?* and as the answer to a shared question.

use super::Sandbox;
use crate::app::panels::outcomes::model::ShowMe;
use crate::app::panels::outcomes::view::cards::cards;
use crate::app::panels::why::model::WhyMsg;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::page::Page;
use crate::app::shell::model::tests::questions::SEE_WHAT_HAPPENS;
use crate::app::shell::model::tests::tab::BrowserTab;
use crate::app::stage::run::model::effect::{Effect, NoteEdit};
use crate::app::stage::steps::view::recap::recap;
use crate::outcome::{Outcome, outcomes, shares};
use crate::raft::{Family, ReplicaId};
use crate::report::outcomes::next_leader::NextLeaderText;
use crate::scenario::{ChosenEnding, Run};
use crate::sim::Command;

impl Sandbox {
    /// Node 1 has replicated x = 1 only to node 2, and has crashed.
    fn after_partial_write() -> Self {
        let mut sandbox = Self::elected(Family::Classic);
        sandbox.click("Partition, 1, 2, Split, Write, Deliver all, Crash, 1, Heal");
        sandbox
    }
}

fn shown_text(page: &Page) -> Option<NextLeaderText> {
    Some(NextLeaderText::of(page.session()?, page.panels.why.next_leaders()?))
}

#[test]
fn why_says_who_can_become_leader_and_who_would_refuse() {
    let mut sandbox = Sandbox::after_partial_write();
    // The answer is about the next leader, so it also holds while another node is a candidate.
    for presses in ["Step, Back", "Force timeout, 3"] {
        sandbox.click(presses);
        sandbox.visit.send(PageMsg::Why(WhyMsg::Open));
        let position = sandbox.session().position();
        sandbox.go_to(1);
        sandbox.visit.send(PageMsg::Why(WhyMsg::AskNextLeader));
        assert_eq!(sandbox.session().position(), position);
        let NextLeaderText { headline, rows, .. } = shown_text(&sandbox.visit.page).unwrap();
        assert_eq!(headline, "Nodes 2, 3, 4 and 5 can win, but node 1 cannot.");
        assert_eq!(rows[0].title, "Node 1 cannot win");
        assert_eq!(rows[1].reason, "It can get the votes of nodes 2, 3, 4 and 5.");
        assert_eq!(
            rows[3].reason,
            "It can get the votes of nodes 3, 4 and 5. Node 2 would refuse, because its log is more up-to-date."
        );
    }
}

#[test]
fn a_reader_gets_that_answer_on_request_and_can_watch_each_win() {
    let mut author = Sandbox::after_partial_write();
    assert_eq!(recap(author.session()).last().unwrap(), "Pending: x = 1 on nodes 1 and 2");
    author.type_note("Which servers can become leader?");
    author.visit.send(Effect::EditNote(NoteEdit::Ending(ChosenEnding::NextLeader)));
    let sharing = author.sharing();
    assert_eq!(sharing.note.answers.unwrap().preview.headline, "Nodes 2, 3, 4 and 5 can win, but node 1 cannot.");

    let mut reader = BrowserTab::open(&sharing.route.to_url(""));
    for node in [3, 1].map(ReplicaId) {
        assert!(reader.page().context().question().is_some() && shown_text(reader.page()).is_none());
        reader.send(SEE_WHAT_HAPPENS);
        let text = shown_text(reader.page()).unwrap();
        assert_eq!(text.headline, "Nodes 2, 3, 4 and 5 can win, but node 1 cannot.");
        assert_eq!(reader.page().session().unwrap().digests(), author.session().digests());
        reader.play(PageMsg::PlayOutcome(ShowMe::Outcome(
            Outcome::Winner(node),
            text.rows[node.index()].example.unwrap(),
        )));
        assert_eq!(reader.page().session().unwrap().leader(), Some((node, 2)));
        assert!(reader.page().context().can_return_to_question());
        reader.send(Effect::BackToQuestion);
        assert!(reader.page().context().can_watch());
    }
}

#[test]
fn outcomes_gives_no_possible_winner_a_share_of_zero() {
    let sandbox = Sandbox::after_partial_write();
    let session = sandbox.session();
    let shown = cards(session, &outcomes(session), Some(&shares(session, 50)));
    assert_eq!(shown.summary, "Nodes 2, 3, 4 and 5 can win.");
    assert!(shown.cards.iter().any(|card| card.title.ends_with("can win") && card.percent == "with other timing"));
    assert!(shown.cards.iter().all(|card| card.percent != "0%"));
}

#[test]
fn the_summary_lists_a_pending_write_that_can_no_longer_commit() {
    let mut author = Sandbox::elected(Family::Classic);
    author.click("Partition, 1, 2, Split, Write, Deliver all, Force timeout, 3, Deliver all, Write, 3, Deliver all");
    author.click("Heal");
    assert_eq!(author.session().sim().committed_log().last_epoch(), 2);
    assert!(recap(author.session())[1].contains("cut off"), "{:?}", recap(author.session()));
    assert_eq!(recap(author.session()).last().unwrap(), "Pending: x = 1 on nodes 1 and 2");
}

fn ask_who_can_lead(sandbox: &mut Sandbox) -> Option<NextLeaderText> {
    sandbox.visit.send(PageMsg::Why(WhyMsg::Open));
    sandbox.visit.send(PageMsg::Why(WhyMsg::AskNextLeader));
    shown_text(&sandbox.visit.page)
}

#[test]
fn the_question_is_offered_while_the_leader_is_cut_off_or_paused() {
    for family in Family::ALL {
        let mut sandbox = Sandbox::elected(family);
        sandbox.click("Partition, 4, 5, Split");
        assert_eq!(ask_who_can_lead(&mut sandbox), None, "the leader still has a majority");

        sandbox.click("Heal, Partition, 1, 2, Split");
        let text = ask_who_can_lead(&mut sandbox).unwrap();
        assert_eq!(text.headline, "Nodes 3, 4 and 5 can win, but nodes 1 and 2 cannot.", "{family:?}");

        sandbox.click("Heal");
        sandbox.visit.send(Effect::perform([Command::Pause { replica: ReplicaId(0) }]));
        assert_eq!(ask_who_can_lead(&mut sandbox).unwrap().headline, "Nodes 2, 3, 4 and 5 can win.", "{family:?}");
    }
}

#[test]
fn each_row_has_the_last_term_and_the_length_of_its_log() {
    let rows = ask_who_can_lead(&mut Sandbox::after_partial_write()).unwrap().rows;
    let logs: Vec<_> = rows.iter().map(|row| row.log.as_str()).collect();
    assert_eq!(logs, ["last term 1, length 1", "last term 1, length 1", "empty log", "empty log", "empty log"]);
}

#[test]
fn an_observer_and_a_node_that_is_shutting_down_cannot_win() {
    let observers = "1.AZ1Ru0pDQRCdx-7da7QTBEEEwSqIFta5_2Cp2AiKWNhYiUFQsLLxB0KwVQQF0Uo0hZUKItiIYmknKZImgUDmzP2DbHF2ds5jXxxI6Wc8SYgVoZgkFsQjjeg4XdBoo_U-X84ntUKZiMUCSRTAYiCAAGB1ELAGtjMqNUlwHXqKJbziEnFxAGEQEBA91L1laITObQ4BDuuph7oDUcHjBWLNUCE0Ih4So2FLCICXM1QZWHjLy8CmCXkKr-9mSw5-jxw6AevHzdEbowm2bzGJExEOJyoQq70Wnq5ofp2fLazuN-qTx99LD-275s7t1ulU7e1xcXYzHbRfV-rVl6v77b-LweHH5W5rb7lxffOUful_vTtTncvX6Ohzg_vPvU42BAzGPEkA";
    let shutdown = "1.AZ1Rr0sEURCemTe7bx8aFMWmIBwYzEZhg8kiGAyCQbNiEDRsOTgVQYuHyb_AJCLIxbPZ1CALiuFQhANBNNqcb_wP7oVvv5nvx1t2WYnpdYg0SlYSD3oUMF7SwOf2oeGP_fkyMBFLYCZhMTBqTA3U2f8oZHsDcV8wpmABieBmdkuAaqDqMYziMQGDgISij4NCUMQUBQGjQcCV4gWi8GWoApMMKvocGCNAOEeBVznLADneDxcpCiRHFUBzJCLMEb4IFRAAGqEWUAuoBQ2z_Smz-C5hl2BJlPhoxr5iWd299WfvW4f1eXP0rF1dTW51Jj4b7zfXc8vttS4fPC9tjhzvvZy2-tP1xvdHvX1x8vW487M6trgw1a12O8UKNZ_W-fK310t_0Fkdjg";
    let rows_of = |link| {
        let mut sandbox = Sandbox::linked(&Run::from_link(link).unwrap().unwrap());
        ask_who_can_lead(&mut sandbox).unwrap().rows
    };
    for row in &rows_of(observers)[3..] {
        assert_eq!(row.title, format!("Node {} cannot win", row.node));
        assert_eq!(row.reason, "Only a voter can be a candidate.");
    }
    let row = &rows_of(shutdown)[0];
    assert_eq!([&row.title, &row.reason], ["Node 1 cannot win", "A node that is shutting down starts no election."]);
}
