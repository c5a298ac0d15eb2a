//! The scenarios in `scenarios/`, as the page shows them.

use super::*;
use crate::app::shell::model::source::interface::Side;
use crate::app::shell::model::tests::tab::prepared_link;
use crate::sim::Command;

impl Sandbox {
    fn prepared(name: &str) -> Self {
        Self::linked(&Run::from_link(&prepared_link(name)).unwrap().unwrap())
    }

    /// What a screen reader says of each node.
    fn spoken_names(&self) -> Vec<String> {
        self.visit.page.source().scene(Side::Main).unwrap().nodes.iter().map(|node| node.name.clone()).collect()
    }

    fn step_until_leader_is_not(&mut self, old_leader: Option<ReplicaId>) -> ReplicaId {
        for _ in 0..200 {
            self.click("Step");
            if let Some((leader, _)) = self.session().leader().filter(|&(leader, _)| Some(leader) != old_leader) {
                return leader;
            }
        }
        panic!("nobody was elected");
    }
}

#[test]
fn the_nodes_of_figure_7_have_the_papers_names() {
    let spoken_names = Sandbox::prepared("figure-7").spoken_names();
    let mut names: Vec<_> = spoken_names.iter().map(|name| name.split(',').next().unwrap()).collect();
    names.sort_unstable();
    assert_eq!(names, ["L", "a", "b", "c", "d", "e", "f"]);
}

#[test]
fn kraft_speaks_of_epochs_and_a_leader_that_shuts_down_gets_a_successor() {
    let mut sandbox = Sandbox::prepared("kraft");
    assert!(sandbox.spoken_names()[0].ends_with("epoch 0"));
    let leader = sandbox.step_until_leader_is_not(None);
    assert!(sandbox.spoken_names()[usize::from(leader.0)].ends_with("epoch 1"));
    sandbox.visit.send(Effect::Perform(vec![Command::Shutdown { replica: leader, timeout_ms: 5_000 }]));
    let successor = sandbox.step_until_leader_is_not(Some(leader));
    assert!(sandbox.spoken_names()[usize::from(successor.0)].contains(", leader,"));
}
