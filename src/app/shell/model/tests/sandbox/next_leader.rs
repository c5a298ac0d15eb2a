//! *Who can become leader?*, in *Why?* and as the answer to a shared question.

use super::Sandbox;
use crate::app::panels::outcomes::model::ShowMe;
use crate::app::panels::outcomes::view::cards::cards;
use crate::app::panels::why::model::WhyMsg;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::page::Page;
use crate::app::shell::model::tests::questions::SEE_WHAT_HAPPENS;
use crate::app::shell::model::tests::tab::BrowserTab;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::steps::view::recap::recap;
use crate::outcome::{Outcome, outcomes, shares};
use crate::raft::{Family, ReplicaId};
use crate::report::outcomes::next_leader::NextLeaderText;
use crate::session::ChosenAnswer;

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
    author.visit.send(Effect::ChooseAnswer(ChosenAnswer::NextLeader));
    let sharing = author.sharing();
    assert_eq!(sharing.answers.unwrap().preview.headline, "Nodes 2, 3, 4 and 5 can win, but node 1 cannot.");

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
    assert!(recap(author.session())[0].contains("cut off"), "{:?}", recap(author.session()));
    assert_eq!(recap(author.session()).last().unwrap(), "Pending: x = 1 on nodes 1 and 2");
}
