use crate::app::common::view::message_filter::{Spacing, TrafficKinds};
use crate::app::common::view::replay::Transition;
use crate::app::panels::sequence::view::content::{End, sequence};
use crate::app::panels::sequence::view::geometry::Diagram;
use crate::app::shell::model::tests::protocol_view::runs::random_schedules;
use crate::app::stage::node_table::view::variables::{ABSENT, VariableReader};
use crate::raft::{Replica, ReplicaId};
use crate::seeds::is_quick;
use crate::sim::{Sim, TraceEventKind};

#[test]
fn the_diagram_has_the_order_of_the_events() {
    random_schedules(|session, context| {
        let sequence = sequence(session, 15, TrafficKinds::default());
        let (Some(first), Some(last)) = (sequence.events.first(), sequence.events.last()) else { return };
        let (mut deliveries, mut sends) = (Vec::new(), Vec::new());
        session.visit_traces(first.step, last.step, &mut |step, trace| {
            for event in trace {
                match event.kind {
                    TraceEventKind::Delivered { from, number, is_wasted: false, .. } => {
                        deliveries.push((from, event.replica, number));
                    }
                    TraceEventKind::Sent { to, number, .. } => sends.push(((event.replica, to, number), step)),
                    _ => {}
                }
            }
        });
        for spacing in [Spacing::ByEvent, Spacing::ByTime] {
            let diagram = Diagram::new(&sequence, &[], spacing, (820.0, 160.0), 16.0);
            assert!(diagram.columns.windows(2).all(|pair| pair[1] - pair[0] > 5.0), "{context}");
            assert!(diagram.ticks.windows(2).all(|pair| pair[0].text != pair[1].text), "{context}");
            let mut arrows: Vec<_> =
                sequence.messages.iter().zip(diagram.arrows.iter().map(|(route, _)| route)).collect();
            for (message, route) in &arrows {
                let sent =
                    sends.iter().find(|(id, _)| *id == message.id).map_or(diagram.left, |&(_, step)| diagram.x(step));
                assert!(route.from.0 == sent && sent < route.to.0, "{context}: {message:?}");
            }
            arrows.retain(|(message, _)| matches!(message.end, End::Delivered(_)));
            arrows.sort_by(|a, b| a.1.to.0.total_cmp(&b.1.to.0));
            assert_eq!(arrows.iter().map(|(message, _)| message.id).collect::<Vec<_>>(), deliveries, "{context}");
        }
        if !session.has_future() {
            let in_flight = sequence.messages.iter().filter(|message| message.end == End::InFlight).count();
            assert_eq!(in_flight + sequence.omitted, session.sim().flights().count(), "{context}");
        }
    });
}

/// A variable of a running node, read from its replica.
fn variable(sim: &Sim, id: ReplicaId, name: &str, leader: Option<ReplicaId>) -> Option<String> {
    let replica = sim.replica(id)?;
    let node = |id: Option<ReplicaId>| id.map_or("none".to_owned(), |id| id.to_string());
    let (name, leader) = match name.split_once(" at ") {
        Some((name, number)) => (name, Some(ReplicaId(number.parse::<u8>().unwrap() - 1))),
        None => (name, leader),
    };
    let peer = || Some(sim.replica(leader.filter(|&leader| leader != id)?)?.peers()?[id.index()]);
    Some(match name {
        "state" => format!("{:?}", replica.status().role).to_lowercase(),
        "currentTerm" => replica.classic()?.term().to_string(),
        "votedFor" => node(replica.classic()?.voted()),
        "commitIndex" => replica.classic()?.commit_index().to_string(),
        "lastApplied" => replica.listener().next_offset().to_string(),
        "nextIndex" => (peer()?.next? + 1).to_string(),
        "matchIndex" | "fetchOffset" => peer()?.matched?.to_string(),
        "leaderEpoch" => replica.kraft()?.stored().epoch.to_string(),
        "votedId" => node(replica.kraft()?.stored().voted),
        "leaderId" => node(replica.kraft()?.leader()),
        "logEndOffset" => replica.log().end_offset().to_string(),
        "highWatermark" => replica.status().committed?.to_string(),
        other => panic!("unknown variable {other}"),
    })
}

#[test]
fn the_state_table_equals_the_state_of_the_engine() {
    let mut changed = std::collections::BTreeSet::new();
    random_schedules(|session, context| {
        let Some(last) = Transition::last(session) else { return };
        let before = session.after_step(session.position() - 1).unwrap();
        let leader = session.leader().map(|(id, _)| id);
        let reader = VariableReader { session, sim_before: Some(&last.before) };
        let variables = reader.protocol_variables(&|_| true).into_iter().map(|(_, variable)| variable);
        for row in variables.chain([reader.roles()]) {
            for (id, cell) in session.sim().ids().zip(&row.cells) {
                for (sim, shown) in [(session.sim(), &cell.value), (&before, cell.old.as_ref().unwrap_or(&cell.value))]
                {
                    let is_volatile = ["commitIndex", "lastApplied", "highWatermark"].contains(&row.name.as_str());
                    if sim.replica(id).is_some() || is_volatile {
                        let expected = variable(sim, id, &row.name, leader).unwrap_or(ABSENT.to_owned());
                        assert_eq!(*shown, expected, "{context}: {} of node {id}", row.name);
                    }
                }
                changed.extend(cell.old.as_ref().map(|_| row.name.split(' ').next().unwrap().to_owned()));
            }
        }
    });
    assert!(is_quick() || changed.len() == 13, "every variable changed at some point: {changed:?}");
}
