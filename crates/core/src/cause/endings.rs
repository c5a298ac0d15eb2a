//! Adds the end of each fault that a [chain of causes](super::Chain) mentions, such as the restart after a crash.
//! Without it, a crashed node would seem to vote, or a message to cross a partition.
//!
//! A fault is a [`Factor`], and each of its commands is a [`Part`] that can end separately. A [`Link`] is one event of
//! the chain, not a network link.

use super::builder::{Builder, ESSENTIAL};
use super::chain::{Event, Link};
use super::factor::{Factor, FactorKind, Part, node_of};
use super::journal::Change;
use super::obstacles::possible_causes;
use crate::sim::{Command, Placed};

/// The lasting faults of a run and its commands, up to the last event of a chain.
#[derive(Clone, Debug)]
pub(super) struct Endings {
    faults: Vec<Factor>,
    commands: Vec<Placed>,
}

/// Whether a link describes the command at its position.
const fn describes_command(chain_link: &Link) -> bool {
    matches!(chain_link.event, Event::Fault { .. } | Event::Lost { .. } | Event::Other)
}

/// Whether a link tells the reader about a part of a fault: by naming the fault, by reporting messages that it stopped,
/// or by describing its command.
fn mentions(chain_link: &Link, kind: FactorKind, part: &Part) -> bool {
    match (chain_link.event, &chain_link.factor) {
        (_, Some(factor)) => factor.kind == kind && factor.parts.contains(part),
        (Event::Unheard { obstacle, nodes, to, since, .. }, _) => {
            // `to` is empty if the obstacle is in the nodes themselves, as when they are down.
            let receivers = if to.is_empty() { nodes } else { to };
            kind.disconnects()
                && possible_causes(obstacle).contains(&kind)
                && part.is_active_during(&(since..chain_link.step))
                && nodes.iter().any(|sender| receivers.iter().any(|receiver| part.affects([sender, receiver])))
        }
        _ => chain_link.step == part.step && describes_command(chain_link),
    }
}

/// Whether a link describes the command that began a fault, or the restart after it.
pub(super) fn mentions_command(chain_link: &Link, fault: &Factor) -> bool {
    let is_restart = fault.kind == FactorKind::Crash && chain_link.step == fault.parts[0].end_step;
    describes_command(chain_link) && (chain_link.step == fault.step() || is_restart)
}

/// Adds the end of one part of a fault that covers several network links or nodes. Consecutive repairs share one link
/// of the chain.
fn add_repair(added_links: &mut Vec<Link>, kind: FactorKind, part: Part) {
    let event = Event::Repaired { kind };
    match added_links.iter_mut().rfind(|chain_link| chain_link.event == event && chain_link.step + 1 >= part.end_step) {
        Some(Link { step, factor: Some(factor), .. }) => {
            *step = part.end_step;
            factor.parts.push(part);
        }
        _ => {
            let factor = Some(Factor { kind, parts: vec![part] });
            added_links.push(Link { factor, ..Link::new(part.end_step, None, event, ESSENTIAL) });
        }
    }
}

impl Endings {
    pub fn new(builder: &Builder<'_>, mut faults: Vec<Factor>, end_step: u64) -> Self {
        faults.retain(|factor| factor.kind.is_lasting());
        // A node that stops by itself is down like one that has crashed.
        let journal = builder.journal;
        let stops = journal.facts.iter().filter(|fact| matches!(fact.change, Change::Stopped));
        for stop in stops.filter(|stop| builder.links.iter().any(|chain_link| chain_link.step == stop.step)) {
            let restart = journal.first_fact(&|fact| {
                fact.node == stop.node && fact.step > stop.step && matches!(fact.change, Change::Started)
            });
            let command = Command::Crash { replica: stop.node, keep_unflushed: false };
            let part =
                restart.map(|restart| Part { command, step: stop.step, end_step: restart.step, replaced_step: None });
            faults.extend(part.map(|part| Factor { kind: FactorKind::Crash, parts: vec![part] }));
        }
        Self {
            faults,
            commands: builder.session.commands().iter().filter(|placed| placed.step < end_step).copied().collect(),
        }
    }

    fn parts(&self) -> impl Iterator<Item = (&Factor, Part)> {
        self.faults.iter().flat_map(|factor| factor.parts.iter().map(move |&part| (factor, part)))
    }

    /// The links to add to a chain, so that it also shows where each of its faults ended or was replaced by another.
    pub fn missing_from(&self, links: &[Link]) -> Vec<Link> {
        let is_shown =
            |(factor, part): &(&Factor, Part)| links.iter().any(|chain_link| mentions(chain_link, factor.kind, part));
        let (mut active_parts, mut added_links): (Vec<_>, Vec<Link>) =
            (self.parts().filter(is_shown).collect(), Vec::new());
        // `active_parts` are the parts that the reader knows of, and must still believe to be in force. Each command
        // that ends one of them has to be shown.
        for placed in &self.commands {
            let (step, command) = (placed.step + 1, placed.command);
            let ended_parts: Vec<_> = active_parts.extract_if(.., |(_, part)| part.end_step == step).collect();
            for (&Factor { kind, .. }, part) in ended_parts {
                // The sentence of a disk stall already says when it expires.
                if kind == FactorKind::DiskStall && !matches!(command, Command::StallDisk { .. }) {
                    continue;
                }
                let all_links = || links.iter().chain(&added_links);
                // The command may begin another fault: a new partition replaces the old one, and a crash ends a pause.
                let replacement = self.parts().find(|(next_factor, next_part)| {
                    next_part.step == step && [kind, FactorKind::Crash].contains(&next_factor.kind)
                });
                if let Some((next_factor, next_part)) = replacement {
                    // Of several replacements in a row, only those that are in force at some link matter.
                    let is_needed =
                        links.iter().any(|chain_link| (step..next_part.end_step).contains(&chain_link.step))
                            && !all_links().any(|chain_link| {
                                !matches!(chain_link.event, Event::Unheard { .. })
                                    && mentions(chain_link, next_factor.kind, &next_part)
                            });
                    added_links.extend(is_needed.then(|| Link::of_factor(next_factor, ESSENTIAL)));
                    // The replacement needs an ending too. If its whole factor is shown, so do all its parts.
                    let tracked_parts =
                        next_factor.parts.iter().filter(|&&other_part| is_needed || other_part == next_part);
                    let new_parts: Vec<_> = tracked_parts
                        .map(|&other_part| (next_factor, other_part))
                        .filter(|factor_and_part| !active_parts.contains(factor_and_part))
                        .collect();
                    active_parts.extend(new_parts);
                } else if kind.is_collective() && command != Command::Heal {
                    // Such a fault is undone one network link or node at a time.
                    add_repair(&mut added_links, kind, part);
                } else if !all_links().any(|chain_link| chain_link.step == step && describes_command(chain_link)) {
                    added_links.push(Link::new(step, node_of(command), Event::Other, ESSENTIAL));
                }
            }
        }
        added_links
    }
}
