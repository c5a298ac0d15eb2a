//! The words for the [facts](Fact) that a lesson notes beside a node, such as "lease: 4.2 s left".

use super::scene::node_timer;
use crate::label;
use crate::lesson::beat::Fact;
use crate::raft::ReplicaId;
use crate::report::wording;
use crate::session::Session;
use crate::sim::TraceEventKind;

const SECOND_US: u64 = 1_000_000;

/// Seconds to the nearest tenth, without a trailing zero.
fn seconds(us: u64) -> String {
    let tenths = (us + SECOND_US / 20) / (SECOND_US / 10);
    if tenths.is_multiple_of(10) { (tenths / 10).to_string() } else { format!("{}.{}", tenths / 10, tenths % 10) }
}

fn duration(us: u64) -> String {
    if us < SECOND_US { format!("{}\u{a0}ms", us / 1_000) } else { format!("{}\u{a0}s", seconds(us)) }
}

fn range(min_us: u64, max_us: u64) -> String {
    let min = if max_us < SECOND_US { (min_us / 1_000).to_string() } else { seconds(min_us) };
    format!("{min}–{}", duration(max_us))
}

/// When the node last received a message from a voter.
fn last_contact_us(session: &Session, id: ReplicaId) -> Option<u64> {
    let past_steps = session.traces().rev().skip_while(|&(step, _)| step > session.position());
    past_steps.flat_map(|(_, trace)| trace).find_map(|event| {
        let TraceEventKind::Delivered { from, .. } = event.kind else { return None };
        let is_from_voter = session.sim().voters().all().iter().any(|voter| voter == from);
        (event.replica == id && is_from_voter).then_some(event.at_us)
    })
}

/// `None` if the node has no such value, or if the story supplies it.
pub fn fact_text(fact: Fact, session: &Session, id: ReplicaId) -> Option<String> {
    let sim = session.sim();
    let now_us = session.playhead_us();
    let protocol = &sim.settings().protocol;
    let name = |node| wording::short_node_name(session, node);
    Some(match fact {
        Fact::RoundTrip => {
            let links = session.base().links;
            let range = range(2 * u64::from(links.latency_min_us), 2 * u64::from(links.latency_max_us));
            label!("node-round-trip", range = range)
        }
        Fact::TimeoutRange => {
            let min_us = u64::from(protocol.timing().shortest_timeout_ms) * 1_000;
            label!("node-timeout-range", range = range(min_us, protocol.longest_timeout_us()))
        }
        Fact::TimeLeft => label!("node-time-left", time = duration(node_timer(sim, id)?.due_us.checked_sub(now_us)?)),
        Fact::Lease => {
            let end_us = sim.replica(id)?.lease_end_us(protocol)?;
            match end_us.saturating_sub(sim.clock(id).local_us(now_us)) {
                0 => label!("node-lease-expired"),
                left_us => label!("node-lease", time = duration(left_us)),
            }
        }
        Fact::TimeSince(position) => {
            label!("node-time-since", time = duration(now_us.checked_sub(session.after_step(position)?.now_us())?))
        }
        Fact::Silence => label!("node-silence", time = duration(now_us - last_contact_us(session, id)?)),
        Fact::SyncInterval => {
            label!("node-sync-interval", time = duration(sim.disk_settings(id).sync_interval_us.into()))
        }
        Fact::Term => format!("{} {}", wording::words(session).epoch, sim.status(id)?.epoch),
        Fact::Vote => label!("node-voted-for", node = name(sim.status(id)?.voted?)),
        Fact::Leader => match sim.status(id)?.leader {
            Some(leader) => label!("node-leader", node = name(leader)),
            None => label!("node-leader-unknown"),
        },
        Fact::HighestBid => return None,
    })
}
