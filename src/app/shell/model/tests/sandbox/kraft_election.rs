//! KRaft's first election is not buried under the search for a leader.

use super::*;
use crate::app::common::view::options::with_protocol;
use crate::app::shell::model::narrated::message_details;
use crate::app::stage::cluster::view::arrows::Arrows;
use crate::app::stage::cluster::view::layout::SceneLayout;
use crate::app::stage::cluster::view::placement::StageArea;
use crate::app::stage::run::model::view_state::ViewMsg;
use crate::decision::Outcome;

impl Sandbox {
    /// With Raft's usual seed, several nodes reject a Fetch during the first election.
    fn with_rejected_fetches() -> Self {
        Self::linked(&with_protocol(&Run::newcomer(), Family::KRaft))
    }

    fn is_at_rejected_request(&self) -> bool {
        self.visit.page.callout.as_ref().is_some_and(|callout| callout.outcome == Outcome::RejectRequest)
    }

    /// How often *Step* on its way to the win, *Back* on its way to the start, and playback stop at a rejected request.
    fn stops_at_rejected_requests(&mut self) -> [usize; 3] {
        let mut counts = [0; 3];
        while self.session().leader().is_none() {
            self.click("Step");
            counts[0] += usize::from(self.is_at_rejected_request());
        }
        while self.session().position() > 0 {
            self.click("Back");
            counts[1] += usize::from(self.is_at_rejected_request());
        }
        self.visit.send(Effect::Playback(PlaybackMsg::PlayPause));
        while self.session().leader().is_none() {
            self.visit.send(PageMsg::Tick(250.0));
            counts[2] += usize::from(self.is_at_rejected_request());
        }
        counts
    }

    /// The RPC of each arrow that does not recede.
    fn prominent_rpcs(&self) -> Vec<String> {
        let (page, area) = (&self.visit.page, StageArea { width: 600.0, height: 500.0, rem: 16.0, has_client: true });
        let scene = page.scene.as_ref().unwrap();
        let (layout, details) = (SceneLayout::new(scene, &area, &[]), message_details(page, None));
        let arrows = Arrows::new(scene, &layout, &details, self.session().playhead_us(), &Arrows::default()).arrows;
        arrows
            .iter()
            .filter(|arrow| !arrow.recedes)
            .filter_map(|arrow| Some(arrow.flight.rpc?.name().to_owned()))
            .collect()
    }
}

#[test]
fn the_usual_cluster_elects_a_leader_without_a_rival_and_switches_back_to_the_usual_one() {
    let mut sandbox = Sandbox::new(Family::KRaft);
    sandbox.click(&["Step"; 10].join(", "));
    let names = sandbox.step_names();
    assert_eq!(names.last().unwrap(), "Node 1 won the election");
    assert_eq!(names.iter().filter(|name| name.ends_with("timed out")).count(), 1);

    sandbox.visit.send(PageMsg::SwitchProtocol(Family::Classic));
    assert_eq!(sandbox.visit.page.cluster_for_new_run(), Run::newcomer());
}

#[test]
fn a_cluster_of_the_users_choice_keeps_its_seed_in_both_protocols() {
    for run in [Run::newcomer().at_start(99), Run::newcomer().resized(3)] {
        let mut sandbox = Sandbox::linked(&run.clone().into_new_run());
        for family in [Family::KRaft, Family::Classic] {
            sandbox.visit.send(PageMsg::SwitchProtocol(family));
            assert_eq!(sandbox.session().base().seed, run.seed);
        }
    }
}

#[test]
fn only_the_protocol_view_stops_at_a_fetch_that_finds_no_leader() {
    assert_eq!(Sandbox::with_rejected_fetches().stops_at_rejected_requests(), [0; 3]);

    let mut sandbox = Sandbox::with_rejected_fetches();
    sandbox.visit.send(Effect::View(ViewMsg::ToggleProtocolView));
    assert!(!sandbox.stops_at_rejected_requests().contains(&0));
}

#[test]
fn the_search_for_a_leader_recedes_in_simple_but_replication_does_not() {
    let mut sandbox = Sandbox::with_rejected_fetches();
    while sandbox.session().leader().is_none() {
        sandbox.click("Step");
    }
    let has_prominent = |sandbox: &Sandbox, name: &str| sandbox.prominent_rpcs().iter().any(|rpc| rpc == name);
    assert!(has_prominent(&sandbox, "BeginQuorumEpoch") && !has_prominent(&sandbox, "Fetch"));

    sandbox.visit.send(Effect::View(ViewMsg::ToggleProtocolView));
    assert!(has_prominent(&sandbox, "Fetch"));

    sandbox.visit.send(Effect::View(ViewMsg::ToggleProtocolView));
    sandbox.click("Step");
    assert!(has_prominent(&sandbox, "Fetch"));
}
