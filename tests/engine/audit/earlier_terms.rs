//! The headlines about writes of several terms are true of the logs, now and in the past.

use super::facts::{Nodes, Template, holders, is_quorum, is_same, log, named_nodes, those};
use super::losses::is_write;
use super::report::Report;
use crate::properties::script::open_link;
use raftwerk::raft::{Entry, Payload};
use raftwerk::session::Session;
use raftwerk::sim::Sim;
use std::sync::LazyLock;

struct Claim<'a> {
    session: &'a Session,
    sim: &'a Sim,
    parts: Vec<String>,
    /// The offset that the first write links to.
    offset: u64,
}

fn is_majority(sim: &Sim, nodes: &Nodes) -> bool {
    is_quorum(nodes, &[those(sim, |_| true)])
}

impl Claim<'_> {
    /// A node's entry, if it has the write in this placeholder.
    fn entry(&self, sim: &Sim, node: u8, index: usize) -> Option<Entry> {
        let log = log(sim, node);
        let entry =
            if self.offset < log.start().end_offset { sim.ever_committed(self.offset) } else { log.get(self.offset) };
        entry.filter(|&entry| is_write(entry, &self.parts[index]))
    }

    /// The earlier states, the latest first.
    fn past(&self) -> impl Iterator<Item = Sim> {
        (0..self.session.position()).rev().filter_map(|step| self.session.after_step(step))
    }

    /// Whether exactly the nodes in one placeholder have the write in another.
    fn is_held_by(&self, write_index: usize, nodes_index: usize) -> Option<bool> {
        let named = named_nodes(&self.parts[nodes_index]);
        Some(named == holders(self.sim, self.offset, self.entry(self.sim, *named.first()?, write_index)?))
    }

    fn has_left_majority(&self) -> Option<bool> {
        let named = named_nodes(self.parts.last()?);
        let node = *named.first()?;
        Some(self.past().any(|past| {
            let Some(entry) = self.entry(&past, node, 0) else { return false };
            let former = holders(&past, self.offset, entry);
            is_majority(&past, &former)
                && &former - &holders(self.sim, self.offset, entry) == named
                && !is_same(self.sim.ever_committed(self.offset), Some(entry))
        }))
    }

    /// The writes of earlier terms that were committed in the same event as the first write.
    fn committed_with_it(&self) -> Option<Vec<Entry>> {
        let entry = self.sim.ever_committed(self.offset).filter(|&entry| is_write(entry, &self.parts[0]))?;
        let before = self.past().find(|past| past.ever_committed(self.offset).is_none())?;
        let entries = (before.committed_log().end_offset()..self.offset).filter_map(|it| self.sim.ever_committed(it));
        Some(entries.filter(|it| it.epoch < entry.epoch && matches!(it.payload, Payload::Set { .. })).collect())
    }
}

type Check = fn(&Claim<'_>) -> Option<bool>;

const HEADLINES: [(&str, Check); 5] = [
    ("{*} is only on {nodes}. {nodes} (?:has|have) {*} at the same (?:index|offset).", |it| {
        let is_minority = !is_majority(it.sim, &named_nodes(&it.parts[1]));
        Some(it.is_held_by(0, 1)? && it.is_held_by(3, 2)? && it.parts[1] != it.parts[2] && is_minority)
    }),
    (
        "{*} was overwritten, although a majority had it. It was never committed, and {*} has replaced it on {nodes}.",
        |it| {
            Some(
                it.has_left_majority()?
                    && named_nodes(&it.parts[2]).iter().all(|&node| it.entry(it.sim, node, 1).is_some()),
            )
        },
    ),
    ("{*} was deleted, although a majority had it. It was never committed, and is now gone from {nodes}.", |it| {
        it.has_left_majority()
    }),
    ("{*} is committed, and so are {n} older writes. A commit covers the whole log before it.", |it| {
        Some(it.committed_with_it()?.len().to_string() == it.parts[1])
    }),
    ("{*} is committed, and that also commits {*}. A commit covers the whole log before it.", |it| {
        let [older] = it.committed_with_it()?[..] else { return None };
        Some(is_write(older, &it.parts[1]))
    }),
];

/// Returns false for any other headline.
pub fn audit(session: &Session, headline: &str, offset: u64, report: &mut Report) -> bool {
    static TEMPLATES: LazyLock<[Template; HEADLINES.len()]> = LazyLock::new(|| HEADLINES.map(|it| Template::new(it.0)));
    for (template, (name, check)) in TEMPLATES.iter().zip(HEADLINES) {
        let Some(parts) = template.read(headline) else { continue };
        report.reach(name, || headline.to_owned());
        if check(&Claim { session, sim: session.sim(), parts, offset }) != Some(true) {
            report.fault(session, format!("false: {name}"), || headline.to_owned());
        }
        return true;
    }
    false
}

pub fn expected() -> impl Iterator<Item = String> {
    HEADLINES.into_iter().map(|(name, _)| name.to_owned())
}

#[test]
fn a_write_that_its_replaced_leader_can_still_commit_is_not_said_to_wait() {
    // Node 2 has won term 2 with x = 1 in its log, and a late copy of x = 1 then lets node 1 commit it in term 1.
    let mut session = open_link(
        "1.AX1QPUsDQRDdryOCBjsFIWZKi-MgEQuFkEIsbOxELEQ2uZU7uLuNd5ucaS3s_BW2FpZaKv4MrdIICin0BzhzuTq78NjdefPem-WSK_axyp83xVdjnXHJvYby2owvXW22fLUlZ4wL3EygJIJHoBA8jiAJBIHiFUUQhUAQKEEUQRRBHYJ4gq1xjIVPkgqSKa4IPMmwnSmFfUwJchNkJMhSUQJvEUOSqKzi7d2Wp6-9o_2t-9-N6Z1I3j8fvq9hfrG9M2vO_x4bvHV5YkMDXYh0AaXNwJk8hW4AhxrPkQGbhJAYHZrch4yoHR8KFycJDG2axg5uoAedPpzZMTJdpB0MDGgY5XaQmLTPVlr4Qy8_b7PVJmdP_NwUAVSeuxAXtVRc-5K2BRTVw6EZuaJKkGhn0Gw09UFnYR0CH8ZZRciNCeDYkVik8zQxRXGwINFQGMlCRENUOelWxpkPNseME4uueHdRXS2rISI9MZCbq3FhwuAffXVf9A",
    );
    while session.sim().committed_log().end_offset() == 0 {
        assert!(session.step());
    }
    assert_eq!(session.sim().committed_log().last_epoch(), 1);
    let mut report = Report::default();
    super::audit_headlines(session.run(), &mut report);
    report.finish(std::iter::empty());
}
