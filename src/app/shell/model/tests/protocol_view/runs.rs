//! Manually scheduled runs.

use crate::app::panels::events::view::rows::next_events;
use crate::app::stage::playback::model::bulk::{Bulk, Scope};
use crate::raft::{ExecutorMode, Family, ReplicaId};
use crate::scenario::Run;
use crate::seeds::sample;
use crate::session::Session;
use crate::sim::{Command, Stream, scale};

pub fn cluster(family: Family, replicas: u8) -> Session {
    Session::from_run(Run::of(family).resized(replicas)).unwrap()
}

pub fn time_out(session: &mut Session, node: u8) {
    let event = session.sim().campaign(ReplicaId(node - 1)).unwrap();
    session.act(Command::RunNow { event }).unwrap();
}

pub fn deliver(session: &mut Session, from: u8, to: u8) {
    let (key, _) = session.sim().flights().find(|(key, _)| (key.from.0 + 1, key.to.0 + 1) == (from, to)).unwrap();
    session.act(Command::RunNow { event: (key.from, key.to, key.number, key.is_copy).into() }).unwrap();
}

pub fn bulk(session: &mut Session, action: Bulk) {
    session.act_all(&action.commands(session)).unwrap();
}

/// Calls `check` after each action of seeded random schedules, in both protocols and both executor modes. Every action
/// that the list of next events offers must succeed.
pub fn random_schedules(mut check: impl FnMut(&Session, &str)) {
    for (family, seed) in Family::ALL.into_iter().flat_map(|family| sample(0..12_u8).map(move |seed| (family, seed))) {
        let mut run = Run::of(family).resized(3 + seed % 3).at_start(seed.into());
        run.client.mode = if seed % 2 == 0 { ExecutorMode::SeparateEvents } else { ExecutorMode::OnePoll };
        let mut session = Session::from_run(run).unwrap();
        let mut stream = Stream::of_link(seed.into(), ReplicaId(0), ReplicaId(1));
        let mut below = |bound: usize| scale(stream.draw(), u32::try_from(bound).unwrap()) as usize;
        if seed >= 6 {
            time_out(&mut session, 1);
            bulk(&mut session, Bulk::DeliverUntilIdle);
        }
        for turn in 0..100 {
            let replica = session.sim().ids().nth(below(session.sim().replicas().into())).unwrap();
            session.forget_others();
            match below(20) {
                _ if session.sim().replica(replica).is_none() => {
                    session.act(Command::Restart { replica, is_wiped: false }).unwrap();
                }
                0 => session.act(Command::Crash { replica, keep_unflushed: false }).unwrap(),
                1 | 2 => {
                    let replica = session.leader().map_or(replica, |(leader, _)| leader);
                    session.act(Command::Append { replica, key: 0, value: turn, count: 1 }).unwrap();
                }
                3 => session.step_back(),
                4 => bulk(&mut session, Bulk::DeliverUntilIdle),
                5 => bulk(&mut session, Bulk::Deliver(Scope::All)),
                6 => bulk(&mut session, Bulk::Drop(Scope::To(replica))),
                7..12 => assert!(session.step()),
                _ => {
                    let actions = next_events(&session, 100).0.into_iter().flat_map(|event| event.actions);
                    let commands: Vec<Command> = actions.filter_map(|(_, command)| command).collect();
                    session.act(commands[below(commands.len())]).unwrap();
                }
            }
            check(&session, &format!("{family:?}, seed {seed}, action {turn}"));
        }
    }
}
