use super::*;
use crate::app::stage::timeline::view::leader_timeline::leadership_timeline;
use crate::app::stage::timeline::view::scale::Target;
use crate::seeds::seeds;

#[test]
fn every_leader_of_figure_8_has_a_bar() {
    let timeline = Sandbox::figure_8().visit.page.source().timeline().unwrap();
    assert_eq!(timeline.scale.moves.len(), 27);
    let leaders = &timeline.leaders;
    assert_eq!(leaders.periods.iter().map(|period| period.term).collect::<Vec<_>>(), [1, 2, 3, 4]);
    for period in &leaders.periods {
        let (start, end) = period.span_us;
        assert!(end - start > leaders.until_us / 60, "{period:?}");
    }
}

#[test]
fn pointing_at_a_move_or_a_time_finds_it() {
    for seed in seeds(40) {
        let random = &mut Random::new(seed);
        let mut sandbox = Sandbox::elected(random.pick(&Family::ALL));
        for _ in 0..20 {
            sandbox.click_at_random(random);
        }
        let timeline = sandbox.visit.page.source().timeline().unwrap();
        let scale = &timeline.scale;
        assert_eq!(scale.target_at(0), Target::Position(0));
        for named in scale.moves.iter() {
            assert!(scale.place_after(named) <= timeline.leaders.known_us);
            assert_eq!(scale.target_at(scale.place_after(named)), Target::Move(named), "seed {seed}");
        }
        for place in (0..timeline.leaders.known_us).step_by(10_007) {
            if let Target::Time(at_us) = scale.target_at(place) {
                assert_eq!(scale.place(u64::MAX, at_us), place, "seed {seed}");
            }
        }
        // The author's page has named the moves one by one.
        let recipient = Sandbox::linked(&sandbox.session().run());
        assert_eq!(recipient.visit.page.source().timeline().unwrap().scale.moves, scale.moves, "seed {seed}");
    }
}

#[test]
fn moves_at_different_times_need_no_room() {
    let mut sandbox = Sandbox::new(Family::Classic);
    sandbox.click("Step, Partition, 1, 2, Split, Step, Step, Crash, 3, Step");
    assert_eq!(*sandbox.visit.page.source().timeline().unwrap().leaders, leadership_timeline(sandbox.session()));
}
