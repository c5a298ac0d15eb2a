use super::*;
use crate::app::stage::playback::model::bulk::Bulk;
use crate::raft::Rpc;

const DELIVER_ALL: Effect = Effect::Toolbar(ToolbarMsg::DeliverAll);
const ONE_WAVE: PageMsg = PageMsg::Tick(1_000.0);

#[test]
fn deliver_all_elects_the_only_candidate_while_the_clock_stands_still() {
    for family in Family::ALL {
        let sandbox = Sandbox::elected(family);
        assert_eq!(sandbox.sim().leader(), Some((ReplicaId(0), 1)));
        assert_eq!(sandbox.sim().flights().count(), 0);
        assert_eq!(sandbox.session().playhead_us(), 0);
        let run = Run::from_link(&sandbox.session().run().to_link()).unwrap().unwrap();
        assert_eq!(Session::from_run(run).unwrap().digests(), sandbox.session().digests());
    }
}

#[test]
fn an_action_between_two_waves_ends_the_round_without_a_new_branch() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.click("Write");
    sandbox.visit.send(DELIVER_ALL);
    assert!(sandbox.values(2).is_empty(), "the first wave has yet to travel");
    sandbox.visit.send(ONE_WAVE);
    assert_eq!(sandbox.values(2), [1]);
    sandbox.click("Crash, 1");
    assert_eq!(sandbox.receipt(), "x = 1: no answer");
    assert_eq!(sandbox.sim().flights().count(), 4);
    assert_eq!(sandbox.session().branches().len(), 1);
}

#[test]
fn undo_takes_back_a_round_at_any_wave() {
    for wave_count in 0..6 {
        let mut sandbox = Sandbox::new(Family::Classic);
        sandbox.click("Force timeout, 1");
        sandbox.visit.send(DELIVER_ALL);
        for _ in 0..wave_count {
            sandbox.visit.send(ONE_WAVE);
        }
        sandbox.click("Undo");
        assert_eq!(sandbox.session().length(), 1, "after {wave_count} waves");
    }
}

#[test]
fn a_second_press_finishes_the_round_at_once() {
    let mut sandbox = Sandbox::new(Family::Classic);
    sandbox.click("Force timeout, 1");
    sandbox.visit.send(DELIVER_ALL);
    sandbox.visit.send(DELIVER_ALL);
    assert!(!sandbox.visit.page.is_moving());
    assert_eq!(sandbox.session().digests(), Sandbox::elected(Family::Classic).session().digests());
}

#[test]
fn in_random_runs_a_round_ends_soon_and_takes_no_time() {
    for seed in 0..30 {
        let random = &mut Random::new(seed);
        let mut sandbox = Sandbox::elected(random.pick(&Family::ALL));
        for _ in 0..10 {
            sandbox.click_at_random(random);
            sandbox.click_at_random(random);
            let start_us = sandbox.session().playhead_us();
            sandbox.visit.send(DELIVER_ALL);
            for _ in 0..20 {
                sandbox.visit.send(ONE_WAVE);
            }
            assert!(!sandbox.visit.page.is_moving(), "seed {seed}: {:?}", sandbox.session().last_step());
            assert_eq!(sandbox.session().playhead_us(), start_us, "seed {seed}");
            // A KRaft node that finds no leader never stops fetching.
            let mut leftovers = sandbox.sim().flights().map(|(_, flight)| flight.message.summary());
            assert!(
                leftovers.all(|message| message.kind.rpc() == Some(Rpc::Fetch) && message.entries == 0),
                "seed {seed}"
            );
        }
    }
}

#[test]
fn buttons_with_nothing_to_act_on_are_disabled_and_say_why() {
    let mut sandbox = Sandbox::new(Family::Classic);
    for (label, reason) in [
        ("Write", "A write needs a leader."),
        ("Restart", "No node is down."),
        ("Deliver all", "No message is in flight."),
        ("Drop all", "No message is in flight."),
    ] {
        sandbox.click(label);
        assert!(sandbox.visit.page.context().toolbar_hint().unwrap().starts_with(reason), "{label}");
        assert_eq!(sandbox.session().position(), 0);
    }
    assert!(sandbox.visit.page.context().is_unavailable(ToolbarMsg::DropAll));
    sandbox.click("Force timeout, 1");
    assert!(!sandbox.visit.page.context().is_unavailable(ToolbarMsg::DropAll));
}

#[test]
fn a_lagging_candidates_defeat_names_the_logs_even_if_other_voters_are_down() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.click("Crash, 5, Write, Deliver all, Crash, 1, Crash, 4, Restart, 5, Force timeout, 5, Deliver all");
    assert!(sandbox.line().to_lowercase().contains("nodes 2 and 3 have more up-to-date logs"), "{}", sandbox.text());
}

#[test]
fn a_host_sees_and_pauses_whatever_moves_the_run() {
    for effect in [DELIVER_ALL, Effect::Playback(PlaybackMsg::PlayTo(50)), Effect::Playback(PlaybackMsg::PlayPause)] {
        let mut sandbox = Sandbox::new(Family::Classic);
        sandbox.click("Force timeout, 1");
        sandbox.visit.send(effect.clone());
        for (request, is_playing) in [("state", true), ("play", true), ("pause", false)] {
            sandbox.visit.send(PageMsg::HostRequest(format!(r#"[1, "\"{request}\""]"#)));
            let answer = sandbox.visit.browser.host_answers.pop().unwrap();
            assert!(answer.contains(&format!(r#""is_playing":{is_playing}"#)), "{effect:?}: {answer}");
            assert_eq!(sandbox.visit.page.is_moving(), is_playing);
        }
    }
}

#[test]
fn deliver_all_does_the_same_in_a_task_as_in_the_sandbox() {
    for seed in 0..8 {
        let random = &mut Random::new(seed);
        let mut sandbox = Sandbox::elected(random.pick(&Family::ALL));
        for _ in 0..10 {
            sandbox.click_at_random(random);
            let mut task = sandbox.session().clone();
            for command in Bulk::DeliverUntilIdle.commands(&task) {
                task.act(command).unwrap();
            }
            sandbox.click("Deliver all");
            assert_eq!(task.digests(), sandbox.session().digests(), "seed {seed}");
        }
    }
}
