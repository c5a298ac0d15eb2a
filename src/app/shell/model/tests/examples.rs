//! Nothing new inherits the settings of a counterexample, a trial or a lesson.

use super::tab::BrowserTab;
use crate::app::common::model::worker::Task;
use crate::app::common::view::options::usual_sandbox;
use crate::app::panels::new_cluster::model::form::NewClusterMsg;
use crate::app::places::what_if::model::find_violation::FindViolationMsg;
use crate::app::places::what_if::model::state::WhatIfMsg;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::places::Place;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::view_state::Overlay;
use crate::raft::{Family, Rule, Variant};
use crate::report::counterexample::counterexample_link;
use crate::scenario::Run;

/// The number of nodes and the shortest timeout.
type Shape = (u8, u32);

fn shape_of(run: &Run) -> Shape {
    (run.replicas, run.protocol.timing().shortest_timeout_ms)
}

fn own_cluster() -> Run {
    usual_sandbox(Family::Classic).resized(7)
}

fn counterexample() -> &'static str {
    counterexample_link(Family::Classic, Rule::OneVote.into())
}

fn at_counterexample() -> BrowserTab {
    let mut tab = BrowserTab::sandbox();
    tab.send(Effect::Begin(Box::new(own_cluster())));
    tab.send(Effect::OpenExample(counterexample().into()));
    assert_ne!(shape_of(tab.page().session().unwrap().base()), shape_of(&own_cluster()));
    tab
}

fn shape_in_worker(tab: &mut BrowserTab, msg: PageMsg) -> Shape {
    tab.go(Place::WhatIf);
    tab.send(msg);
    let task: Task = serde_json::from_str(&tab.storage.worker_task.borrow()).unwrap();
    shape_of(&Run::from_link(&task.run).unwrap().unwrap())
}

fn shape_of_experiment(tab: &mut BrowserTab) -> Shape {
    shape_in_worker(tab, PageMsg::WhatIf(WhatIfMsg::Run))
}

#[test]
fn after_a_counterexample_experiments_and_searches_use_the_users_own_cluster() {
    let mut tab = at_counterexample();
    let search = PageMsg::FindViolation(FindViolationMsg::Start(1, 0.0));
    assert_eq!(shape_in_worker(&mut tab, search), shape_of(&own_cluster()));
    tab.go(Place::Sandbox);
    tab.crash(1);
    tab.reload();
    assert_eq!(shape_of_experiment(&mut tab.beside("?view=simple")), shape_of(&own_cluster()));
    tab.send(Effect::OpenExample(counterexample_link(Family::Classic, Variant::VolatileVote.into()).into()));
    assert_eq!(shape_of_experiment(&mut tab), shape_of(&own_cluster()));
}

#[test]
fn after_a_counterexample_a_new_run_has_the_users_own_cluster() {
    let ways: [Vec<PageMsg>; 4] = [
        vec![PageMsg::WhatIf(WhatIfMsg::StartUnchanged)],
        vec![PageMsg::WhatIf(WhatIfMsg::Start { keeps_changes: true })],
        vec![Effect::Show(Overlay::NewCluster).into(), PageMsg::NewCluster(NewClusterMsg::Start)],
        vec![PageMsg::SwitchProtocol(Family::KRaft)],
    ];
    for presses in ways {
        let mut tab = at_counterexample();
        presses.iter().for_each(|press| tab.send(press.clone()));
        let run = tab.page().session().unwrap().base();
        assert_eq!(shape_of(run), shape_of(&own_cluster()), "{presses:?}");
    }
}

#[test]
fn a_lesson_and_its_counterexample_leave_the_usual_cluster() {
    for url in [format!("#{}", counterexample()), "?lesson=two-leaders".to_owned()] {
        assert_eq!(
            shape_of_experiment(&mut BrowserTab::open(&url)),
            shape_of(&usual_sandbox(Family::Classic)),
            "{url}"
        );
    }
}

#[test]
fn the_cluster_of_any_other_link_applies() {
    let mut tab = at_counterexample();
    let linked_run = Run::of(Family::Classic).resized(4);
    tab.follow(&format!("#{}", linked_run.to_link()));
    assert_eq!(shape_of_experiment(&mut tab), shape_of(&linked_run));
}
