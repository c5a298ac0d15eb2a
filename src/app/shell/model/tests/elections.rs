use super::Visit;
use crate::app::stage::node_table::view::width::TableWidth;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::toolbar::{NodeTool, ToolbarMsg};
use crate::app::stage::toolbar::model::election_presets;
use crate::lesson::challenge::Tool as Kind;
use crate::raft::{Family, Log, ReplicaId, ReplicaSet, RoleKind};
use crate::scenario::Run;
use crate::seeds::seeds;
use crate::session::Session;
use crate::sim::MarkKind;

const REJECTED: &str = "#1.AAEDAQQA3AsBuBcC6AcPAAAFBwIFBQcBARgBBf3YawAAnsJDAAUABAAZ3Av6AQUAGmUAAQEEAAMEAAADAAAABZ1FZs6-CC4Aree8AQGh4Oe9BQWy55lQ";
/// The election takes up to 25 presses of *Step*. One more can stop at the first heartbeat that a crashed node misses.
const TIE_STEPS_MAX: usize = 26;
/// With this many first seeds, every tie is known to resolve within that limit.
const QUICK_TIE_SEEDS: u64 = 20;

/// Whether there is a leader, and all nodes have had time to copy its log.
fn is_settled(session: &Session) -> bool {
    let sim = session.sim();
    let has_log_of = |leader| sim.ids().all(|id| sim.log(id).map(Log::last) == sim.log(leader).map(Log::last));
    session.position() >= 120 && session.leader().is_some_and(|(leader, _)| has_log_of(leader))
}

fn sandbox(family: Family, replicas: u8, seed: u64, has_leader: bool) -> Visit {
    let mut run = Run::of(family).resized(replicas);
    run.seed = seed;
    let mut session = Session::from_run(run).unwrap();
    while has_leader && !is_settled(&session) {
        assert!(session.step());
    }
    Visit::new(&format!("#{}", session.run().to_link()))
}

fn session(visit: &Visit) -> &Session {
    visit.page.session().unwrap()
}

fn headline(visit: &Visit) -> String {
    visit.page.source().narration().unwrap().headline.plain(&[])
}

fn step(visit: &mut Visit) -> u64 {
    visit.send(Effect::Playback(PlaybackMsg::Step { is_event: false }));
    session(visit).position()
}

/// The candidates, each with its term.
fn candidates(visit: &Visit) -> Vec<(ReplicaId, u32)> {
    let sim = session(visit).sim();
    let running = sim.ids().filter(|&id| sim.replica(id).is_some()).filter_map(|id| Some((id, sim.status(id)?)));
    running.filter(|(_, status)| status.role == RoleKind::Candidate).map(|(id, status)| (id, status.epoch)).collect()
}

/// The nodes that have requested votes or pre-votes after a step.
fn campaigners_after(session: &Session, step: u64) -> ReplicaSet {
    let is_campaign = |kind| matches!(kind, MarkKind::Became { role: RoleKind::Prospective | RoleKind::Candidate, .. });
    session.marks().iter().filter(|mark| mark.step > step && is_campaign(mark.kind)).map(|mark| mark.replica).collect()
}

#[test]
fn a_rejected_candidate_keeps_its_rejections_and_is_told_why() {
    let visit = Visit::new(REJECTED);
    assert_eq!(headline(&visit), "Node 4 cannot win term 2.");
    assert_eq!(
        crate::internal::report::headline(session(&visit)).reason.plain(&[]),
        "Too many voters have more up-to-date logs."
    );
    let badges = &visit.page.scene.as_ref().unwrap().nodes[3].badges;
    assert_eq!([&badges.tally_text, &badges.rejections_text], ["votes from 4", "rejected by 1, 2, 3, 5"]);
}

#[test]
fn two_candidates_start_in_one_term_without_a_crash() {
    for (family, has_leader) in Family::ALL.into_iter().flat_map(|family| [(family, false), (family, true)]) {
        let mut visit = sandbox(family, 5, 1, has_leader);
        visit.send(Effect::Toolbar(ToolbarMsg::TwoCandidates));
        let [(one, term), (other, other_term)] = candidates(&visit)[..] else { panic!("{family:?} {has_leader}") };
        assert_eq!(term, other_term);
        assert_eq!(headline(&visit), format!("Nodes {one} and {other} are candidates."));
        assert!(session(&visit).sim().ids().all(|id| session(&visit).sim().replica(id).is_some()));
    }
}

#[test]
fn a_tie_divides_the_votes_evenly_and_resolves_soon() {
    let clusters = Family::ALL.into_iter().flat_map(|family| [3, 4, 5].map(|replicas| (family, replicas)));
    let (mut tie_count, mut slow_count) = (0_usize, 0);
    for ((family, replicas), seed) in clusters.flat_map(|cluster| seeds(20).map(move |seed| (cluster, seed))) {
        let (mut visit, context) =
            (sandbox(family, replicas, seed, seed % 2 == 1), format!("{family:?} {replicas} seed {seed}"));
        let start = session(&visit).position();
        visit.send(Effect::Toolbar(ToolbarMsg::Use(NodeTool::OnNode(Kind::Timeout))));
        let (_, offer) = election_presets(visit.page.context()).remove(1);
        visit.send(Effect::Toolbar(ToolbarMsg::Tie));
        let sim = session(&visit).sim();
        let crashed = sim.ids().find(|&id| sim.replica(id).is_none());
        assert_eq!(
            offer,
            crashed.map_or_else(|| "Split vote".to_owned(), |id| format!("Split vote (crashes node {id})")),
            "{context}"
        );
        let [(one, term), (other, _)] = candidates(&visit)[..] else { panic!("{context}") };
        let (mut steps, mut has_tied, tie_step) = (0, false, session(&visit).position());
        while session(&visit).leader().is_none_or(|(_, led)| led < term) {
            step(&mut visit);
            steps += 1;
            let sim = session(&visit).sim();
            let votes = |id| {
                sim.ids()
                    .filter(|&voter| {
                        sim.status(voter).is_some_and(|status| (status.epoch, status.voted) == (term, Some(id)))
                    })
                    .count()
            };
            has_tied |=
                [one, other].map(votes) == [usize::from(replicas / 2); 2] && headline(&visit).contains("vote is split");
            // Random timeouts can collide again, which takes more steps.
            let is_contested_again = campaigners_after(session(&visit), tie_step).len() > 1;
            let may_take_longer = is_contested_again && seed >= QUICK_TIE_SEEDS;
            assert!(steps <= TIE_STEPS_MAX * if may_take_longer { 2 } else { 1 }, "{context}");
        }
        tie_count += 1;
        slow_count += usize::from(steps > TIE_STEPS_MAX);
        assert!(has_tied && session(&visit).leader().is_some_and(|(_, led)| led > term), "{context}");
        visit.send(Effect::Branches(BranchMsg::Undo));
        assert_eq!(session(&visit).position(), start, "{context}");
    }
    assert!(slow_count <= tie_count.div_ceil(50), "{slow_count} of {tie_count} ties were slow");
}

#[test]
fn a_tie_that_could_not_resolve_is_refused_and_changes_nothing() {
    let mut visit = sandbox(Family::Classic, 5, 1, false);
    for node in [0, 1] {
        visit.send(Effect::Toolbar(ToolbarMsg::Use(NodeTool::Crash)));
        visit.send(Effect::Toolbar(ToolbarMsg::Pick(ReplicaId(node))));
    }
    let before = session(&visit).digests();
    visit.send(Effect::Toolbar(ToolbarMsg::Tie));
    assert!(visit.page.context().toolbar_hint().unwrap().starts_with("No split vote"));
    assert_eq!(session(&visit).digests(), before);
}

#[test]
fn one_step_covers_a_run_of_rejections_and_back_retraces_the_steps() {
    for family in Family::ALL {
        let mut visit = sandbox(family, 5, 1, false);
        visit.send(Effect::Toolbar(ToolbarMsg::SplitVote));
        let mut stops = vec![session(&visit).position()];
        while session(&visit).leader().is_none() && stops.len() < 20 {
            stops.push(step(&mut visit));
        }
        assert!(stops.windows(2).any(|pair| pair[1] - pair[0] >= 10), "{family:?}: {stops:?}");
        assert_eq!(session(&visit).length(), session(&visit).position());
        while let Some(stop) = stops.pop() {
            assert_eq!(session(&visit).position(), stop, "{family:?}");
            visit.send(Effect::Playback(PlaybackMsg::Back { is_event: false }));
        }
    }
}

#[test]
fn each_granted_vote_has_a_step_of_its_own() {
    let mut visit = Visit::new("");
    step(&mut visit);
    for voters in 2..=5 {
        step(&mut visit);
        let sim = session(&visit).sim();
        assert_eq!(sim.ids().filter(|&id| sim.status(id).unwrap().voted.is_some()).count(), voters);
    }
}

#[test]
fn the_table_of_the_sandbox_keeps_its_width_as_the_logs_grow() {
    let mut visit = sandbox(Family::Classic, 5, 1, true);
    let empty = visit.page.table_plan.width;
    for _ in 0..8 {
        visit.send(Effect::Toolbar(ToolbarMsg::Use(NodeTool::Write)));
        (0..12).for_each(|_| _ = step(&mut visit));
    }
    assert_eq!(TableWidth::for_sandbox(session(&visit)), TableWidth::Full);
    visit.send(Effect::Branches(BranchMsg::Undo));
    assert_eq!((empty, visit.page.table_plan.width), (TableWidth::Narrow, TableWidth::Narrow));
}
