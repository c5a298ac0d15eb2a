//! Checks the place of a callout for every pair of nodes, on the areas that the page gives the cluster view.

use super::content::Callout;
use super::placement::{Bubble, LINES_MAX, place_bubble, place_whole_bubble};
use crate::app::stage::cluster::view::arrows::{Arrow, Arrows, MessageDetails};
use crate::app::stage::cluster::view::badges::Badges;
use crate::app::stage::cluster::view::layout::SceneLayout;
use crate::app::stage::cluster::view::lines::wrap;
use crate::app::stage::cluster::view::partitions::Group;
use crate::app::stage::cluster::view::placement::StageArea;
use crate::app::stage::cluster::view::scene::{Link, Scene, scene};
use crate::raft::{Family, ReplicaId};
use crate::scenario::Run;
use crate::seeds::sample;
use crate::session::Session;
use crate::sim::Command;

/// The width, the height and the root font size: a laptop with a narrow and a wide table, a projector and a phone.
const AREAS: [(f64, f64, f64); 4] =
    [(660.0, 496.0, 16.0), (508.0, 488.0, 16.0), (615.0, 560.0, 21.4), (390.0, 281.0, 16.0)];
/// Among the longest in each language.
const TEXTS: [[&str; 2]; 2] = [
    ["Node 3 gets my pre-vote.", "Its log is as up-to-date as mine: both end at offset 12 in epoch 3."],
    ["我把预投票投给节点 3。", "它的日志比我的新：都止于纪元 3，但它长度为 12，我为 11。"],
];

fn vote(nodes: u8, candidate: ReplicaId, voter: ReplicaId) -> Session {
    let mut session = Session::from_run(Run::of(Family::Classic).resized(nodes)).unwrap();
    session.act(Command::RunNow { event: session.sim().campaign(candidate).unwrap() }).unwrap();
    let (key, _) = session.sim().flights().find(|(key, _)| key.to == voter).unwrap();
    session.act(Command::RunNow { event: (key.from, key.to, key.number, false).into() }).unwrap();
    session
}

#[test]
fn a_callout_covers_no_node_arrow_label_or_ballot_and_is_a_bubble_except_on_a_phone() {
    let pairs = |nodes: u8| {
        (0..nodes).flat_map(move |voter| (1..nodes).map(move |step| (nodes, voter, (voter + step) % nodes)))
    };
    let (mut faults, mut shortened) = (Vec::new(), 0);
    for (nodes, voter, candidate) in sample([3, 5, 9].into_iter().flat_map(pairs)) {
        let session = vote(nodes, ReplicaId(candidate), ReplicaId(voter));
        let scene = scene(&session).with_badges(|id| Badges::of(&session, id, false));
        let usual = Callout::for_last_event(&session).unwrap();
        let long = TEXTS.map(|[result, reason]| Callout {
            result: result.to_owned(),
            reason: reason.to_owned().into(),
            ..usual.clone()
        });
        for (area @ (width, height, rem), callout) in
            AREAS.into_iter().flat_map(|area| long.iter().chain([&usual]).map(move |callout| (area, callout)))
        {
            let stage_area = StageArea { width, height, rem, has_client: true };
            let scene_layout = SceneLayout::new(&scene, &stage_area, &[]);
            let layout = Arrows::new(
                &scene,
                &scene_layout,
                &MessageDetails::default(),
                session.playhead_us(),
                &Arrows::default(),
            );
            let is_clear = |Bubble { rect, heading, reason, .. }: Bubble| {
                let is_visible = |arrow: &Arrow| {
                    let mut drawn = (0..=100)
                        .map(|step| arrow.route.point_at(arrow.progress(layout.at_us) * f64::from(step) / 100.0));
                    drawn.all(|at| rect.distance(at) > 2.0)
                        && arrow.label_area(arrow.progress(layout.at_us)).is_none_or(|label| !label.overlaps(&rect))
                };
                heading.len() + reason.len() <= LINES_MAX
                    && scene_layout
                        .positions
                        .iter()
                        .all(|position| rect.distance(position.centre) > position.measures.timer_radius)
                    && scene_layout.nodes.iter().flat_map(|node| &node.notes).all(|(_, note)| !note.overlaps(&rect))
                    && layout.arrows.iter().all(|arrow| is_visible(arrow))
            };
            let bubble = place_bubble(callout, &scene, &scene_layout, &layout);
            let is_whole = place_whole_bubble(callout, &scene, &scene_layout, &layout).is_some();
            shortened += usize::from(!is_whole && area == AREAS[0] && *callout == usual && nodes <= 5);
            if !bubble.map_or(area == AREAS[3], is_clear) {
                faults.push(format!("{nodes} nodes, {voter} to {candidate}, width {width}: {}", callout.result));
            }
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
    assert_eq!(shortened, 0);
}

#[test]
fn a_callout_covers_no_partition_and_no_blocked_link() {
    let mut bubble_count = 0;
    for (voter, other) in (0..5).flat_map(|voter| (0..5).map(move |other| (ReplicaId(voter), ReplicaId(other)))) {
        let session = vote(5, ReplicaId((voter.0 + 1) % 5), voter);
        let callout = Callout::for_last_event(&session).unwrap();
        let (cut_off, rest) = (0..5).partition(|&index| index == other.index());
        let groups = vec![Group { nodes: cut_off, has_client: false }, Group { nodes: rest, has_client: true }];
        let links =
            session.sim().ids().filter(|&id| id != other).map(|to| Link { from: other, to, latency_text: None });
        let scenes = [Scene { groups, ..scene(&session) }, Scene { links: links.collect(), ..scene(&session) }];
        for (scene, (width, height, rem)) in scenes.iter().flat_map(|scene| AREAS.map(|area| (scene, area))) {
            let layout = SceneLayout::new(scene, &StageArea { width, height, rem, has_client: true }, &[]);
            let arrows =
                Arrows::new(scene, &layout, &MessageDetails::default(), session.playhead_us(), &Arrows::default());
            let Some(Bubble { rect, .. }) = place_bubble(&callout, scene, &layout, &arrows) else { continue };
            bubble_count += 1;
            let case = format!("node {voter} speaks, node {other} is cut off, width {width}");
            assert!(!layout.partition_lines.band(layout.wall_width()).any(|disc| disc.touches(rect)), "{case}");
            for link in &scene.links {
                let ((start, _), (left, right)) =
                    (layout.link_ends(scene, link).unwrap(), layout.wall_ends(scene, link).unwrap());
                assert!([start, left, right].into_iter().all(|point| rect.distance(point) > 0.0), "{case}");
            }
        }
    }
    assert!(bubble_count >= 75, "only {bubble_count} callouts are bubbles");
}

#[test]
fn no_line_starts_with_a_number_or_with_punctuation() {
    assert_eq!(wrap("It ends in term 3, and mine in term 4.", 6.8), ["It ends in", "term 3, and", "mine in term 4."]);
    assert_eq!(wrap("它是空的，我止于任期 3。", 4.2), ["它是空", "的，我止", "于任", "期 3。"]);
}

#[test]
fn a_bubble_never_omits_the_changed_rule_behind_its_result() {
    let mut shortened_count = 0;
    for (voter, (width, height, rem)) in (1..9).flat_map(|voter| AREAS.map(|area| (voter, area))) {
        let session = vote(9, ReplicaId(0), ReplicaId(voter));
        let scene = scene(&session);
        let layout = SceneLayout::new(&scene, &StageArea { width, height, rem, has_client: true }, &[]);
        let arrows = Arrows::new(&scene, &layout, &MessageDetails::default(), 0, &Arrows::default());
        let is_shortened = |callout: &Callout| {
            place_bubble(callout, &scene, &layout, &arrows).is_some_and(|bubble| bubble.reason.is_empty())
        };
        let mut callout = Callout::for_last_event(&session).unwrap();
        let remark = "Under the standard rules, this node would not accept the request.";
        callout.reason.text += remark;
        shortened_count += usize::from(is_shortened(&callout));
        assert!(!is_shortened(&Callout { standard_outcome: Some(remark.to_owned()), ..callout }), "node {voter}");
    }
    assert!(shortened_count > 0, "every bubble has room for its reason");
}
