//! Compares the counts of votes in the headline, the line below it and the callout with the ballots in the picture.

use super::*;
use crate::seeds::seeds;

/// The numbers of votes that a text gives.
fn stated_counts(text: &str) -> Vec<u32> {
    let pattern = regex::Regex::new(r"(?:has|have|with|got) (\d+) (?:pre-)?vote").unwrap();
    pattern.captures_iter(text).map(|found| found[1].parse().unwrap()).collect()
}

#[test]
fn a_count_in_the_text_agrees_with_a_ballot() {
    let mut rival_count = 0;
    for (seed, node_count) in seeds(60).flat_map(|seed| [3, 4, 5, 9].map(|node_count| (seed, node_count))) {
        let mut random = Random::new(seed);
        let mut sandbox = Sandbox::unstarted(random.pick(&Family::ALL), node_count);
        for _ in 0..25 {
            let node = random.pick(&[1, 2, 3]);
            sandbox.click(
                &random.pick(&["Force timeout, N, Cancel", "Step", "Step", "Step"]).replace('N', &node.to_string()),
            );
            let page = &sandbox.visit.page;
            let nodes = &page.scene.as_ref().unwrap().nodes;
            let votes_of = |id| Some(nodes.iter().find(|node| node.id == id)?.badges.ballot?.granted.len());
            let ballots: Vec<_> = sandbox.sim().ids().filter_map(votes_of).collect();
            let narration = page.source().narration().unwrap();
            let text = format!("{} {}", narration.headline.plain(&[]), narration.line().plain(&[]));
            let link = || sandbox.session().run().to_link();
            let named = sandbox.sim().ids().find(|id| text.starts_with(&format!("Node {id} has")));
            for count in stated_counts(&text) {
                let agrees = named.map_or_else(|| ballots.contains(&count), |id| votes_of(id) == Some(count));
                assert!(agrees, "{text} {ballots:?} #{}", link());
                rival_count += usize::from(ballots.len() > 1);
            }
            if let Some(callout) = &page.callout {
                for count in stated_counts(&callout.quotation()) {
                    assert_eq!(votes_of(callout.node), Some(count), "{} #{}", callout.quotation(), link());
                }
            }
        }
    }
    assert!(rival_count > 0, "no count was stated beside two ballots");
}
