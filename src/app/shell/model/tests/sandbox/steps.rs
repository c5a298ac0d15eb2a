use super::*;

#[test]
fn the_steps_tell_who_appended_rejected_committed_and_lost_which_value() {
    let mut sandbox = Sandbox::elected(Family::PAPER);
    sandbox.click("Write, Partition, 1, 2, Split, Deliver all, Force timeout, 3, Deliver all, Write, 3, Deliver all");
    sandbox.click("Heal, Step, Deliver all");
    let names = sandbox.step_names();
    for expected in [
        "The client sent x = 1 to node 1",
        "3 messages were dropped",
        "Node 2 appended x = 1",
        "Node 3 committed x = 2",
        "Node 5 rejected node 1’s old term",
        "Node 1 stepped down",
        "Node 2 replaced x = 1 with x = 2",
    ] {
        assert!(names.iter().any(|name| name.starts_with(expected)), "{expected} in {names:#?}");
    }
}

#[test]
fn a_leader_that_steps_down_and_votes_is_listed_with_both() {
    let mut sandbox = Sandbox::elected(Family::PAPER);
    sandbox.click("Force timeout, 2, Deliver all");
    assert!(sandbox.step_names().contains(&"Node 1 stepped down and voted for node 2".to_owned()));
}

#[test]
fn a_step_that_was_shown_stays_in_the_list() {
    for seed in 0..12 {
        let random = &mut Random::new(seed);
        let mut sandbox = Sandbox::elected(random.pick(&Family::ALL));
        let mut shown = sandbox.step_names();
        for turn in 0..35 {
            if turn < 10 {
                sandbox.click_at_random(random);
            } else {
                sandbox.click("Step");
            }
            let names = sandbox.step_names();
            assert!(names.starts_with(&shown), "seed {seed}: {shown:#?} became {names:#?}");
            shown = names;
        }
    }
}

#[test]
fn the_steps_of_an_abandoned_future_leave_the_list() {
    for way_back in ["Undo", "Back"] {
        let mut sandbox = Sandbox::elected(Family::PAPER);
        sandbox.click("Crash, 2, Crash, 3");
        assert_eq!(sandbox.step_names().pop().unwrap(), "Node 3 crashed");
        sandbox.click(&format!("{way_back}, Crash, 4"));
        let names = sandbox.step_names();
        assert_eq!(names[names.len() - 2..], ["Node 2 crashed", "Node 4 crashed"]);
    }
}
