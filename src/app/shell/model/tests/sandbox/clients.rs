//! The sandbox's clients that retry: each has its own figure, card and requests.

use super::*;
use crate::app::panels::inspector::model::card::Inspection;
use crate::app::stage::run::model::view_state::ViewMsg;
use crate::app::stage::steps::view::moves::NamedMoves;
use crate::sim::{ClientOptions, Command, Writes};

impl Sandbox {
    fn add_client(&mut self, writes: Writes) {
        let options = ClientOptions { writes, ..ClientOptions::default() };
        self.visit.send(Effect::perform([Command::AddClient { options }]));
    }

    /// Makes a request with the toolbar, or with the first client's card.
    fn request(&mut self, label: &str) {
        if label.ends_with("with retries") { self.use_card(Selected::Client(0), label) } else { self.click(label) }
    }

    fn figure_count(&self) -> u8 {
        self.visit.page.source().client_count()
    }

    fn card_text(&mut self, client: u8) -> String {
        self.visit.send(Effect::View(ViewMsg::Select(None)));
        self.visit.send(Effect::View(ViewMsg::Select(Some(Selected::Client(client)))));
        Inspection::of(self.visit.page.context(), None).unwrap().text.plain(&[])
    }

    fn step_until_headline(&mut self, words: &str) {
        for _ in 0..20 {
            if self.headline().contains(words) {
                return;
            }
            self.click("Step");
        }
        panic!("{words}: {}", self.headline());
    }
}

#[test]
fn an_added_client_stands_beside_the_first_and_opens_its_card() {
    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox.add_client(Writes::Add);
    assert_eq!(sandbox.figure_count(), 2);
    assert_eq!(sandbox.visit.page.context().view_state.subject(), Some(Selected::Client(1)));
    sandbox.add_client(Writes::Set);
    assert_eq!(sandbox.figure_count(), 3);
    sandbox.click("Undo, Undo");
    assert_eq!(sandbox.figure_count(), 1);
}

#[test]
fn a_counter_never_sends_the_toolbars_writes() {
    for (writes, figure_count) in [(Writes::Set, 1), (Writes::Add, 2), (Writes::AddOnce, 2)] {
        let mut sandbox = Sandbox::new(Family::Classic);
        sandbox.add_client(writes);
        assert_eq!(sandbox.figure_count(), figure_count, "{writes:?}");
        assert_eq!(sandbox.sim().clients()[0].options().writes, Writes::Set);
    }
}

#[test]
fn each_card_lists_only_the_requests_of_its_client() {
    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox.add_client(Writes::Add);
    assert!(sandbox.card_text(1).starts_with("To see a retry,"));
    sandbox.use_card(Selected::Client(1), "Increment with retries");
    sandbox.click("Deliver all");
    sandbox.use_card(Selected::Client(1), "Read with retries");
    sandbox.click("Deliver all");
    assert_eq!(sandbox.visit.page.source().request_receipt().unwrap().client, 1);
    assert!(sandbox.card_text(0).starts_with("x = 1: saved. To see a retry,"));
    assert_eq!(sandbox.card_text(1), "read x = 2: answered. Increment: saved.");
}

#[test]
fn the_timeline_gives_an_increment_no_value() {
    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox.add_client(Writes::Add);
    sandbox.use_card(Selected::Client(1), "Increment with retries");
    sandbox.use_card(Selected::Client(0), "Write with retries");
    let moves = NamedMoves::default().of(sandbox.session(), 0);
    let values: Vec<_> = moves.iter().filter_map(|named| named.written_value.as_deref()).collect();
    assert_eq!(values, ["x=1", "x=2"]);
}

#[test]
fn the_loss_of_the_reply_to_a_commit_makes_the_client_retry() {
    for (writes, action) in [(Writes::Set, "Write with retries"), (Writes::Add, "Increment with retries")] {
        let mut sandbox = Sandbox::elected(Family::Classic);
        sandbox.add_client(writes);
        sandbox.use_card(Selected::Client(1), action);
        sandbox.step_until_headline("has reached 1 node.");
        sandbox.step_until_headline("has reached a majority");
        sandbox.step_until_headline("is committed");

        sandbox.click("Deliver all");
        assert!(!sandbox.headline().contains("retry"), "{}", sandbox.headline());
        assert!(sandbox.receipt().ends_with(": saved"));

        sandbox.click("Undo, Drop all");
        sandbox.step_until_headline("applied twice");
        sandbox.click("Deliver all");
        assert!(sandbox.receipt().ends_with(": saved on retry"), "{}", sandbox.receipt());
    }
}

#[test]
fn a_reply_stays_while_time_passes_and_goes_with_the_next_move() {
    for request in ["Write", "Read", "Write with retries", "Read with retries"] {
        for next_move in ["Partition, 1, Split", "Crash, 1", "Force timeout, 2", "Add node"] {
            let mut sandbox = Sandbox::committed(Family::Classic);
            sandbox.request(request);
            sandbox.click("Deliver all");
            let reply = sandbox.receipt();
            sandbox.click("Step");
            assert_eq!(sandbox.receipt(), reply);
            for clicks in [next_move, "Step, Step"] {
                sandbox.click(clicks);
                assert_eq!(sandbox.visit.page.source().request_receipt(), None, "{request}, {next_move}");
                assert!(!sandbox.visit.page.scene.as_ref().unwrap().client.as_ref().unwrap().name.contains(&reply));
            }
        }
    }
}

#[test]
fn a_request_that_outlasts_a_move_still_shows_how_it_ends() {
    for (request, clicks, ending) in [
        ("Write", "Crash, 5, Deliver all", "x = 2: saved"),
        ("Write", "Crash, 1", "x = 2: no answer"),
        ("Read", "Crash, 5, Deliver all", "read x = 1: answered"),
        ("Read", "Crash, 1", "read x: no answer"),
        ("Write with retries", "Crash, 5, Deliver all", "x = 2: saved"),
        ("Read with retries", "Crash, 5, Deliver all", "read x = 1: answered"),
    ] {
        let mut sandbox = Sandbox::committed(Family::Classic);
        sandbox.request(request);
        sandbox.click(clicks);
        assert_eq!(sandbox.receipt(), ending);
        sandbox.click("Restart");
        assert_eq!(sandbox.visit.page.source().request_receipt(), None, "{request}, {clicks}");
    }
}
