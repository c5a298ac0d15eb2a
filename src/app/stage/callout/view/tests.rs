//! Checks the place of a callout for every pair of nodes, on the areas that the page gives the cluster view.

use super::content::Callout;
use super::lines::wrap;
use super::placement::{is_own_arrow, place};
use crate::app::stage::cluster::view::arrows::Arrows;
use crate::app::stage::cluster::view::badges::badges;
use crate::app::stage::cluster::view::layout::Floor;
use crate::app::stage::cluster::view::placement::Ground;
use crate::app::stage::cluster::view::scene::scene;
use crate::raft::{Family, ReplicaId};
use crate::scenario::Run;
use crate::seeds::sample;
use crate::session::Session;
use crate::sim::Command;

/// The width, the height and the root font size: a laptop, a phone and a projector.
const AREAS: [(f64, f64, f64); 3] = [(508.0, 488.0, 16.0), (390.0, 281.0, 16.0), (415.0, 560.0, 22.0)];
/// Among the longest in each language.
const TEXTS: [[&str; 2]; 2] = [
    ["Node 3 gets my pre-vote.", "Its log is as up-to-date as mine: both end at offset 12, epoch 3."],
    ["我把预投票投给节点 3。", "它的日志比我的新：都止于纪元 3，但它长度为 12，我为 11。"],
];

fn vote(nodes: u8, candidate: ReplicaId, voter: ReplicaId) -> Session {
    let mut session = Session::from_run(Run::of(Family::PAPER).resized(nodes)).unwrap();
    session.act(Command::RunNow { event: session.sim().campaign(candidate).unwrap() }).unwrap();
    let (key, _) = session.sim().flights().find(|(key, _)| key.to == voter).unwrap();
    session.act(Command::RunNow { event: (key.from, key.to, key.number, false).into() }).unwrap();
    session
}

#[test]
fn a_callout_covers_neither_a_node_nor_its_own_arrow() {
    let pairs = |nodes: u8| {
        (0..nodes).flat_map(move |voter| (1..nodes).map(move |step| (nodes, voter, (voter + step) % nodes)))
    };
    let mut faults = Vec::new();
    for (nodes, voter, candidate) in sample([3, 5, 9].into_iter().flat_map(pairs)) {
        let session = vote(nodes, ReplicaId(candidate), ReplicaId(voter));
        let scene = scene(&session);
        for ((width, height, rem), [result, reason]) in
            AREAS.into_iter().flat_map(|area| TEXTS.map(|text| (area, text)))
        {
            let callout = Callout {
                result: result.to_owned(),
                reason: reason.to_owned().into(),
                ..Callout::last(&session).unwrap()
            };
            let floor = Floor::new(&scene, &Ground { width, height, rem, has_nav: false, has_client: true });
            let layout = Arrows::new(&scene, &floor, session.playhead_us(), &Arrows::default());
            let arrow = layout.arrows.iter().find(|arrow| is_own_arrow(&callout, arrow)).unwrap();
            let is_clear = place(&callout, &scene, &floor, &badges(&session, false), &layout).is_some_and(|bubble| {
                let mut drawn =
                    (0..=100).map(|step| arrow.route.at(arrow.progress(layout.at_us) * f64::from(step) / 100.0));
                floor.spots.iter().all(|spot| bubble.rect.distance(spot.at) > spot.radius)
                    && drawn.all(|at| bubble.rect.distance(at) > 0.0)
            });
            faults
                .extend((!is_clear).then(|| format!("{nodes} nodes, {voter} to {candidate}, width {width}: {result}")));
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn no_line_starts_with_a_number_or_with_punctuation() {
    assert_eq!(wrap("It ends in term 3, and mine in term 4.", 6.8), ["It ends in", "term 3, and", "mine in term 4."]);
    assert_eq!(wrap("它是空的，我止于任期 3。", 4.2), ["它是空", "的，我止", "于任", "期 3。"]);
}
