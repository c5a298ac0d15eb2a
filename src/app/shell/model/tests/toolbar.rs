use super::Visit;
use crate::app::panels::new_cluster::model::settings::{Network, cluster};
use crate::app::shell::model::message::PageMsg;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::toolbar::{NodeTool, ToolbarMsg};
use crate::lesson::challenge::Tool;
use crate::raft::{Family, ReplicaId};
use crate::scenario::Run;
use crate::session::{Condition, Session};

impl Visit {
    fn press(&mut self, all: &[ToolbarMsg]) {
        for &msg in all {
            self.send(Effect::Toolbar(msg));
        }
    }

    fn watch(&mut self) {
        while self.page.is_moving() {
            self.send(PageMsg::Tick(50.0));
        }
    }

    /// Commits a write, as a leader must before it can add a node.
    fn commit_write(&mut self) {
        self.press(&[ToolbarMsg::Use(NodeTool::Write), ToolbarMsg::DeliverAll]);
        self.watch();
    }

    fn until(&mut self, condition: Condition) {
        self.send(Effect::Playback(PlaybackMsg::Until(condition)));
        self.watch();
    }

    fn steps(&mut self, count: usize) {
        for _ in 0..count {
            self.send(Effect::Playback(PlaybackMsg::Step { is_event: true }));
        }
    }

    fn headline(&self) -> String {
        self.page.source().narration().unwrap().headline.plain(&[])
    }
}

fn elected(family: Family) -> (Visit, ReplicaId) {
    let mut visit = Visit::new("");
    visit.send(PageMsg::SwitchProtocol(family));
    visit.until(Condition::Leaders(1));
    visit.steps(90);
    let leader = visit.session().leader().unwrap().0;
    (visit, leader)
}

#[test]
fn crash_waits_for_its_target_and_suspends_playback() {
    let (mut visit, leader) = elected(Family::Classic);
    visit.send(Effect::Playback(PlaybackMsg::PlayPause));
    visit.press(&[ToolbarMsg::Use(NodeTool::Crash)]);
    assert_eq!(
        (visit.page.is_moving(), visit.page.context().toolbar_hint().unwrap()),
        (false, "Select the node to crash.".into())
    );
    visit.press(&[ToolbarMsg::Pick(leader)]);
    assert!(visit.session().sim().replica(leader).is_none() && visit.page.is_moving());
    assert_eq!(visit.page.context().toolbar_hint(), None);
    visit.press(&[ToolbarMsg::Use(NodeTool::Crash), ToolbarMsg::Dismiss, ToolbarMsg::Pick(leader)]);
    assert!(visit.session().sim().replica(leader).is_none());
    visit.press(&[ToolbarMsg::Use(NodeTool::OnNode(Tool::Restart)), ToolbarMsg::Pick(leader)]);
    assert!(visit.session().sim().replica(leader).is_some());
}

#[test]
fn a_write_to_the_minority_is_announced_as_lost() {
    let (mut visit, old) = elected(Family::Classic);
    let (peer, far) = (ReplicaId((old.0 + 1) % 5), ReplicaId((old.0 + 2) % 5));
    visit.press(&[ToolbarMsg::Use(NodeTool::Write)]);
    visit.steps(60);
    assert_eq!(visit.headline(), "x = 1 is committed.");
    visit.press(&[ToolbarMsg::Use(NodeTool::Partition), ToolbarMsg::Split]);
    assert_eq!(visit.session().sim().groups().last(), 0, "no node is selected yet");
    visit.press(&[far, old, peer, far].map(ToolbarMsg::Pick));
    visit.press(&[ToolbarMsg::Split, ToolbarMsg::Use(NodeTool::Write)]);
    visit.until(Condition::Leaders(2));
    visit.press(&[ToolbarMsg::Use(NodeTool::Write), ToolbarMsg::Pick(far)]);
    visit.steps(60);
    let statement = crate::internal::report::headline(visit.session());
    assert_eq!(statement.text.plain(&[]), "x = 2 will be lost when the partition heals.");
    assert_eq!(statement.reason.plain(&[]), "The cluster has committed x = 3 at the same index instead.");
    visit.press(&[ToolbarMsg::Heal]);
    visit.steps(100);
    assert_eq!(visit.headline(), "x = 2 was lost.");
    visit.press(&[ToolbarMsg::Use(NodeTool::Write)]);
    visit.steps(100);
    assert_eq!(visit.headline(), "x = 4 is committed.");
}

#[test]
fn add_node_leaves_the_past_unchanged() {
    for family in Family::ALL {
        let (mut visit, _) = elected(family);
        visit.commit_write();
        let (position, before) = (visit.session().position(), visit.session().digests().protocol);
        let past = (visit.page.source().narration(), visit.page.scene.clone());
        visit.press(&[ToolbarMsg::AddNode, ToolbarMsg::DeliverAll]);
        visit.watch();
        assert_eq!((visit.session().sim().voters().all().len(), visit.page.context().toolbar_hint()), (6, None));

        let reopened = Session::from_run(Run::from_link(&visit.session().run().to_link()).unwrap().unwrap()).unwrap();
        assert_eq!((reopened.difference(), reopened.digests()), (None, visit.session().digests()));
        assert_eq!(Run::from_json(&reopened.run().to_json()), Ok(reopened.run()));

        visit.send(Effect::Playback(PlaybackMsg::GoToStep(position)));
        assert_eq!((visit.session().sim().replicas(), visit.session().digests().protocol), (5, before));
        assert_eq!(visit.page.scene, past.1);
        assert_eq!(visit.page.source().narration().map(|panel| panel.headline), past.0.map(|panel| panel.headline));
        visit.send(Effect::Playback(PlaybackMsg::GoToStep(visit.session().length())));
        for _ in 0..2 {
            visit.send(Effect::Branches(BranchMsg::Undo));
        }
        assert_eq!((visit.session().sim().replicas(), visit.session().has_future()), (5, false));
    }
}

#[test]
fn any_new_cluster_can_grow_to_the_limit() {
    for (family, seed) in Family::ALL.into_iter().flat_map(|family| (0..12).map(move |seed| (family, seed))) {
        let (nodes, network) = ([1, 2, 5, 19][seed % 4], Network::ALL[seed % 2]);
        let mut visit = Visit::new("");
        visit.send(Effect::Begin(Box::new(cluster(family, nodes, network, seed as u64))));
        visit.press(&[
            ToolbarMsg::Use(NodeTool::OnNode(Tool::Timeout)),
            ToolbarMsg::Pick(ReplicaId(0)),
            ToolbarMsg::DeliverAll,
        ]);
        visit.watch();
        visit.commit_write();
        for count in nodes + 1..=nodes + 6 {
            visit.press(&[ToolbarMsg::AddNode, ToolbarMsg::DeliverAll]);
            visit.watch();
            assert_eq!(
                visit.session().sim().replicas(),
                count,
                "{family:?} {seed}: {:?}",
                visit.page.context().toolbar_hint()
            );
        }
        visit.send(Effect::Playback(PlaybackMsg::GoToStep(u64::MAX)));
        assert_eq!(visit.session().sim().voters().all().len(), u32::from(nodes) + 6);
        assert_eq!((visit.session().branches().len(), visit.session().sim().violations()), (1, &[][..]));
        if nodes == 19 {
            visit.press(&[ToolbarMsg::AddNode]);
            assert_eq!(visit.page.context().toolbar_hint().unwrap(), "A cluster can have at most 25 nodes.");
        }
    }
}

#[test]
fn add_node_keeps_all_branches_and_the_retries_of_a_client() {
    let (mut visit, _) = elected(Family::Classic);
    visit.commit_write();
    let commit_position = visit.session().position();
    visit.press(&[ToolbarMsg::Use(NodeTool::Crash), ToolbarMsg::Pick(ReplicaId(0))]);
    visit.press(&[ToolbarMsg::Use(NodeTool::Crash), ToolbarMsg::Pick(ReplicaId(4)), ToolbarMsg::Use(NodeTool::Write)]);
    visit.steps(200);
    let original = visit.session().digests().protocol;
    visit.send(Effect::Playback(PlaybackMsg::GoToStep(commit_position)));
    visit.press(&[ToolbarMsg::AddNode]);
    visit.watch();
    assert_eq!((visit.session().branches().len(), visit.session().sim().replicas()), (2, 6));
    visit.send(Effect::Branches(BranchMsg::Switch(0)));
    visit.send(Effect::Playback(PlaybackMsg::GoToStep(u64::MAX)));
    assert_eq!((visit.session().digests().protocol, visit.session().sim().replicas()), (original, 5));
}

#[test]
fn a_refused_addition_gives_its_reason_and_changes_nothing() {
    let crash = |node| [ToolbarMsg::Use(NodeTool::Crash), ToolbarMsg::Pick(ReplicaId(node))];
    let partition = [ToolbarMsg::Use(NodeTool::Partition), ToolbarMsg::Pick(ReplicaId(0)), ToolbarMsg::Split];
    let cases = [
        (Run::newcomer(), [0, 1, 2].map(crash).concat(), "needs a majority"),
        (Run::newcomer(), partition.to_vec(), "Heal the partition"),
        (Run::of(Family::Classic.other()), Vec::new(), "set Quorum type to dynamic"),
        (Run::newcomer(), Vec::new(), "needs a leader"),
    ];
    for (run, faults, reason) in cases {
        let mut visit = Visit::new(&run.to_link());
        visit.press(&faults);
        let before = visit.session().run();
        visit.press(&[ToolbarMsg::AddNode]);
        assert!(
            visit.page.context().toolbar_hint().unwrap().contains(reason),
            "{reason}: {:?}",
            visit.page.context().toolbar_hint()
        );
        assert_eq!(visit.session().run(), before);
    }
}

#[test]
fn a_split_vote_can_be_provoked_before_and_after_an_election() {
    for mut visit in [Visit::new(""), elected(Family::Classic).0] {
        visit.press(&[ToolbarMsg::SplitVote]);
        let is_split = |_| {
            visit.steps(1);
            visit.headline().starts_with("The vote is split")
        };
        assert!((0..40).any(is_split));
    }
}
