//! Forecasts, experiments, searches and shrinking take durations into account.

use crate::slow_disks::{production, set_durations, settled, stall, syncing};
use crate::unsynced::{HOUR_US, crash, power_failure, wait};
use raftwerk::hunt::{FoundRun, RandomSearch, SearchCriteria};
use raftwerk::internal::experiment::{Design, Preset, Setting, Study};
use raftwerk::internal::report::election_forecasts;
use raftwerk::raft::{Family, ReplicaId, Rule};
use raftwerk::scenario::{InputError, Run};
use raftwerk::session::Session;
use raftwerk::sim::{Durations, SyncMode};

#[test]
fn the_scenario_in_the_manual_runs() {
    let (_, rest) = include_str!("../../../docs/reference/raft.md").split_once("```json").unwrap();
    let mut session = Session::from_run(Run::from_json(rest.split_once("```").unwrap().0).unwrap()).unwrap();
    wait(&mut session, 10_000_000);
    assert_eq!(session.sim().disk_settings(ReplicaId(0)).durations, syncing(2_500_000, SyncMode::Background));
    assert_eq!(session.sim().stalled_until_us(ReplicaId(1), session.playhead_us()), Some(29_000_000));
}

fn study(session: &Session, preset: Preset, sync_ms: u32) -> Result<Study, InputError> {
    let (mut design, mut setting) = (Design::default(), Setting::default());
    setting.sync_ms = Some(sync_ms);
    (design.preset, design.settings) = (preset, vec![setting]);
    Study::of(&session.run(), design)
}

#[test]
fn a_forecast_adds_both_syncs_to_the_round_trip_and_names_a_stall() {
    let mut session = settled(production(Family::Classic, 3, 1, 2_000));
    session.act_all(&[crash(0), stall(2, 500_000)]).unwrap();
    let row = election_forecasts(&session).remove(1);
    assert!(row.subject.starts_with('✓') && row.reason.ends_with("the stalled disk of node 3."), "{row:?}");
    assert!(session.demonstrate(row.demonstration.unwrap()).is_some());
    session.act_all(&[1, 2].map(|node| set_durations(node, syncing(1_000_000, SyncMode::Background)))).unwrap();
    let row = election_forecasts(&session).remove(1);
    assert!(row.reason.contains("at least 2004 ms") && row.reason.ends_with("syncs of nodes 2 and 3."), "{row:?}");
}

#[test]
fn an_experiment_varies_the_sync_time() {
    let mut session = settled(production(Family::Classic, 3, 1, 2_000));
    for sync_ms in [0, 10, 25] {
        let trial = study(&session, Preset::SteadyWrites, sync_ms).unwrap().play(0).unwrap();
        assert_eq!(trial.commit_us / u64::from(trial.writes), 2 * u64::from(sync_ms) * 1_000 + 4_000);
    }
    assert_eq!(study(&session, Preset::SteadyWrites, 3_600_001).unwrap_err().path, "settings[0].sync_ms");

    session.act(set_durations(1, Durations::new(9_000, 50, 0, SyncMode::Background))).unwrap();
    let run = study(&session, Preset::CurrentMoment, 3).unwrap().trial_run(0, 0).unwrap();
    let trial = Session::from_run(run).unwrap();
    let durations: Vec<_> = trial.sim().ids().map(|id| trial.sim().disk_settings(id).durations).collect();
    let blocking = syncing(3_000, SyncMode::Blocking);
    assert_eq!(durations, [blocking, Durations::new(3_000, 50, 0, SyncMode::Background), blocking]);
}

#[test]
fn a_search_with_slow_disks_finds_only_what_a_disabled_rule_allows() {
    for family in Family::ALL {
        let mut cluster = production(family, 3, 1, 20_000);
        cluster.extensions.disk.durations = syncing(15_000, SyncMode::Background);
        assert!(
            RandomSearch::new(SearchCriteria { cluster: Some(cluster.clone()), ..SearchCriteria::default() }, 0)
                .search(30_000)
                .is_none()
        );
        cluster.protocol.switch(Rule::CompareLogs, false);
        let found = RandomSearch::new(SearchCriteria { cluster: Some(cluster), ..SearchCriteria::default() }, 0)
            .search(300_000)
            .unwrap();
        assert!(!Session::from_run(found.run).unwrap().sim().violations().is_empty());
    }
}

#[test]
fn shrinking_removes_durations_that_a_violation_does_not_need() {
    let mut run = production(Family::Classic, 3, 1, 2_000);
    run.extensions.disk.sync_interval_us = HOUR_US;
    run.extensions.disk.durations = Durations::new(0, 10, 0, SyncMode::Blocking);
    let mut session = settled(run);
    power_failure(&mut session);
    let disk = FoundRun::here(&session).unwrap().shrunk().run.extensions.disk;
    assert_eq!((disk.sync_interval_us, disk.durations), (HOUR_US, Durations::default()));
}
