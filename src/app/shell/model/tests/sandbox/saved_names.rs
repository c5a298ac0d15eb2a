//! The names of saved runs that have no title.

use super::*;
use crate::app::stage::saved_runs::model::name::describe_run;

#[test]
fn a_run_is_named_after_what_the_user_did_and_not_after_its_deliveries() {
    assert_eq!(
        describe_run(&Sandbox::figure_8().session().run()),
        "Raft: 6 timeouts, 3 writes, 2 partitions, 3 crashes"
    );
}

#[test]
fn a_run_without_actions_is_named_after_its_duration() {
    let mut sandbox = Sandbox::new(Family::KRaft);
    assert_eq!(describe_run(&sandbox.session().run()), "New KRaft cluster");
    sandbox.visit.send(Effect::Playback(PlaybackMsg::Step { is_event: false }));
    let name = describe_run(&sandbox.session().run());
    assert!(name.starts_with("KRaft cluster after 1."), "{name}");
}
