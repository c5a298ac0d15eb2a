use super::*;

const FRAME_MS: f64 = 50.0;

/// Returns the real time that it took.
fn play_until_settled(demo: &mut Demo) -> f64 {
    let mut elapsed_ms = 0.0;
    while !demo.is_settled() {
        assert!(elapsed_ms < 60_000.0, "the cluster never settles");
        demo.tick(FRAME_MS);
        elapsed_ms += FRAME_MS;
    }
    elapsed_ms
}

fn leader_has_value(demo: &Demo) -> bool {
    demo.session.leader().is_some_and(|(id, _)| demo.scene.nodes[id.index()].badges.value.as_deref() == Some("x = 1"))
}

#[test]
fn a_visitor_sees_a_commit_a_crash_and_an_election_within_half_a_minute() {
    let mut demo = Demo::default();
    assert_eq!((demo.scene.flights[0].text.name.as_str(), demo.client().description()), ("write", "client".to_owned()));
    let write_ms = play_until_settled(&mut demo);
    assert_eq!((demo.client().description().as_str(), demo.link()), ("client, ✓ x = 1 saved", None));
    demo.toggle_node(demo.leader_to_crash().iter().next().unwrap());
    assert_eq!(demo.caption().0, "The leader is gone, so the others elect a new one.");
    assert!(write_ms + play_until_settled(&mut demo) < 30_000.0);
    assert!(leader_has_value(&demo) && demo.caption().0.ends_with("the value has survived."));
}

#[test]
fn the_caption_is_true_after_any_sequence_of_clicks() {
    for seed in 0..30 {
        let (mut demo, mut random) = (Demo::default(), crate::practice::RandomStream::new(seed, 0));
        for _ in 0..10 {
            demo.toggle_node(ReplicaId(u8::try_from(random.below(5)).unwrap()));
            if random.below(2) == 0 {
                demo.settle();
            }
            let (text, crashed) =
                (demo.caption().0, demo.scene.nodes.iter().filter(|node| node.role.is_none()).count());
            assert_eq!(text.starts_with("Raft has to wait"), crashed >= 3, "{seed}: {text}");
            assert!(!text.contains("survived") || leader_has_value(&demo), "{seed}: {text}");
        }
    }
}
