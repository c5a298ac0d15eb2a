//! Completes a [`Chain`] of causes for display: adds the faults and other [factors](Factor) to its events, and shortens
//! it to a few sentences.
//!
//! The events are known at once. Finding out which factors are causes takes many replays, so the caller shows a
//! provisional chain and calls [`Investigation::advance`] until it is finished. Each [`Link`] of the chain is one
//! sentence, and its `weight` says how important it is to keep.

use super::blame::{CauseSearch, Progress, REPLAYED_EVENTS_MAX};
use super::builder::{Builder, CONTEXT, ESSENTIAL};
use super::chain::{Blame, Chain, Effect, Event, Hop, Link, Remark, SENTENCES_MAX, Topic};
use super::endings::Endings;
use super::factor::{Factor, FactorKind};
use super::interruptions::InterruptionSearch;
use super::replay::Replay;
use crate::milestone::Milestone;
use crate::order::Order;
use crate::requests::Obstacle;
use crate::session::Session;

/// A chain, with the search for its causes.
#[derive(Clone, Debug)]
pub struct Investigation {
    /// The chain to show. It is provisional until the investigation is finished.
    pub chain: Chain,
    /// The links that the final chain starts from: not yet shortened, and with only those factors that are shown
    /// whether or not they turn out to be causes.
    links: Vec<Link>,
    endings: Endings,
    search: Option<CauseSearch>,
    is_testing_causes: bool,
    /// It runs after the search for causes, and is `None` once it has finished.
    interruption_search: Option<InterruptionSearch>,
}

/// Takes the messages that the user has dropped by `factor` out of the links that report them as missing.
fn take_dropped_hops(links: &mut [Link], factor: &Factor) -> Vec<Hop> {
    let mut dropped_hops = Vec::new();
    for link in links {
        if let Event::Unheard { obstacle: Obstacle::Dropped, nodes, to, messages, .. } = &mut link.event {
            let is_by_factor = |hop: &mut Hop| factor.parts.iter().any(|part| part.step == hop.delivered_step);
            dropped_hops.extend(link.lost_hops.extract_if(.., is_by_factor));
            *nodes = link.lost_hops.iter().map(|hop| hop.from).collect();
            *to = link.lost_hops.iter().map(|hop| hop.to).collect();
            *messages = link.lost_hops.len();
        }
    }
    dropped_hops
}

/// The link that shows a factor, which is added if there is none. Links that say the same less precisely are removed.
fn find_or_add_link<'a>(links: &'a mut Vec<Link>, factor: &Factor) -> &'a mut Link {
    let (kind, step, nodes) = (factor.kind, factor.step(), factor.nodes());
    let dropped_hops = take_dropped_hops(links, factor);
    let mut weight = if dropped_hops.is_empty() { CONTEXT } else { ESSENTIAL };
    for link in links.iter_mut() {
        // "Node 1 crashes" says more than "node 1 is down".
        if let Event::Unheard { obstacle, nodes: unheard_nodes, .. } = &mut link.event
            && matches!((*obstacle, kind), (Obstacle::Down, FactorKind::Crash) | (Obstacle::Paused, FactorKind::Pause))
        {
            if !unheard_nodes.intersection(nodes).is_empty() {
                weight = link.weight;
            }
            *unheard_nodes = unheard_nodes.without(nodes);
            link.node = unheard_nodes.iter().next();
        }
    }
    // Drop the links that have no node left, and the generic link for the step of this crash.
    links.retain(|link| match link.event {
        Event::Unheard { nodes, .. } => !nodes.is_empty(),
        event => (link.step, event, kind) != (step, Event::Other, FactorKind::Crash),
    });
    // The sentence about a lost entry already names the crash, and that about an election the forced timeout.
    let describes_factor = |link: &Link| {
        link.factor.as_ref() == Some(factor)
            || link.step == step
                && matches!(
                    (link.event, kind),
                    (Event::Lost { .. }, FactorKind::Crash | FactorKind::DataLoss)
                        | (Event::StartedElection { .. }, FactorKind::ForcedTimeout)
                )
    };
    let index = links.iter().position(describes_factor).unwrap_or_else(|| {
        links.retain(|link| (link.step, link.event) != (step, Event::Other));
        // A factor precedes the other links of its step.
        let index = links.iter().take_while(|link| link.factor.is_some()).count();
        links.insert(index, Link::of_factor(factor, weight));
        index
    });
    links[index].lost_hops.extend(dropped_hops);
    &mut links[index]
}

/// Sorts the links by step, drops the least important ones until they fit [`SENTENCES_MAX`], and adds the ends of the
/// faults that remain.
fn shorten(links: Vec<Link>, endings: &Endings) -> Vec<Link> {
    // Sorting keys instead of links keeps the page's code small.
    let mut sort_keys: Vec<(u64, usize)> = links.iter().map(|link| link.step).zip(0..).collect();
    sort_keys.order();
    let mut links: Vec<Option<Link>> = links.into_iter().map(Some).collect();
    let mut links: Vec<Link> = sort_keys.into_iter().filter_map(|(_, index)| links[index].take()).collect();
    // A single voter appends and commits an entry in one step. The append must come first.
    for index in 1..links.len() {
        if let [Event::Committed { entry, .. }, Event::Appended { entry: appended_entry, .. }] =
            [links[index - 1].event, links[index].event]
            && entry == appended_entry
        {
            links.swap(index - 1, index);
        }
    }
    while links.len() + endings.missing_from(&links).len() + links.iter().filter(|link| link.remark.is_some()).count()
        > SENTENCES_MAX
    {
        // The last link is the event that the chain explains, so it always stays.
        let optional_links = links[..links.len() - 1].iter().enumerate().filter(|(_, link)| link.weight < ESSENTIAL);
        let Some((index, _)) = optional_links.min_by_key(|(_, link)| link.weight) else { break };
        links.remove(index);
    }
    let missing_endings = endings.missing_from(&links);
    insert_in_order(&mut links, missing_endings);
    links
}

fn insert_in_order(links: &mut Vec<Link>, new_links: Vec<Link>) {
    for new_link in new_links {
        if !links.contains(&new_link) {
            links.insert(links.partition_point(|link| link.step < new_link.step), new_link);
        }
    }
}

impl Investigation {
    /// Builds the provisional chain, and prepares the search for the causes of `effect`. `end_position` is the position
    /// after the effect.
    pub(super) fn new(builder: Builder<'_>, topic: Topic, effect: Option<Effect>, end_position: u64) -> Self {
        let search = effect.and_then(|effect| builder.search_for_causes(effect, end_position));
        // Until causes are established, the chain shows the factors that would explain its events, as a partition
        // explains a missing heartbeat. It does not call them causes yet.
        let (mut links, mut provisional_links) = (builder.links.clone(), builder.links.clone());
        let factors = builder.factors(&(builder.journal.start..end_position));
        let is_circumstance = |factor: &Factor| {
            !factor.is_negligible(builder.session.base())
                && builder.circumstances.iter().any(|clue| factor.explains(clue))
        };
        for factor in factors.iter().filter(|factor| builder.matches_a_clue(factor) || is_circumstance(factor)) {
            // Raft tolerates every fault but a loss of data. In the chain of a violation, the other faults are mere
            // context, and may be dropped for space.
            let is_context =
                topic == Topic::Violation && !matches!(factor.kind, FactorKind::DataLoss | FactorKind::SyncInterval);
            let link = find_or_add_link(&mut provisional_links, factor);
            link.weight = if is_context { link.weight } else { ESSENTIAL };
            // These factors stay in the final chain even if they are not causes. For a lost quorum, the page counts
            // every stopped node, so the chain must show them all.
            if factor.kind.is_request() || is_circumstance(factor) || effect == Some(Effect::NoQuorum) {
                find_or_add_link(&mut links, factor).weight = ESSENTIAL;
            }
        }
        // For a stall or an unfinished election, also show the active faults that may be prolonging it.
        let may_hinder = |factor: &&Factor| {
            effect == Some(Effect::Stall) && !factor.is_negligible(builder.session.base())
                || topic == Topic::Election && (factor.kind.disconnects() || factor.kind == FactorKind::MessageLoss)
        };
        let current_position = builder.session.position();
        for factor in factors
            .iter()
            .filter(may_hinder)
            .filter(|factor| factor.is_active_during(&(current_position..current_position)))
        {
            find_or_add_link(&mut provisional_links, factor);
        }
        let endings = Endings::new(&builder, factors, end_position);
        let chain = Chain {
            topic,
            entry: builder.entry,
            links: shorten(provisional_links, &endings),
            blame: None,
            has_untested_faults: false,
        };
        let interruption_search =
            (topic == Topic::Violation).then(|| InterruptionSearch::new(&builder, end_position)).flatten();
        Self { chain, links, endings, is_testing_causes: search.is_some(), search, interruption_search }
    }

    #[must_use]
    pub const fn is_finished(&self) -> bool {
        !self.is_testing_causes && self.interruption_search.is_none()
    }

    /// Replaces the provisional chain with one that shows the established causes.
    fn mark_causes(&mut self, blame: Blame) {
        let mut links = std::mem::take(&mut self.links);
        let is_of_cause = |link: &mut Link| link.factor.as_ref().is_some_and(|factor| blame.causes.contains(factor));
        let earlier_links: Vec<Link> = links.extract_if(.., is_of_cause).collect();
        for (number, factor) in (1..).zip(&blame.causes) {
            let link = find_or_add_link(&mut links, factor);
            if let Some(earlier_link) = earlier_links.iter().find(|link| link.factor.as_ref() == Some(factor)) {
                link.lost_hops.extend(&earlier_link.lost_hops);
            }
            (link.is_cause, link.weight) = (true, ESSENTIAL);
            // The sentence about the replays' result follows the last cause.
            link.remark = (number == blame.causes.len()).then_some(Remark::Blame);
        }
        (self.chain.links, self.chain.blame) = (shorten(links, &self.endings), Some(blame));
    }

    /// Continues the replays for about this many events.
    pub fn advance(&mut self, event_count: u64) {
        match self.search.as_mut().filter(|_| self.is_testing_causes).map(|search| search.advance(event_count)) {
            Some(Progress::Unfinished) => return,
            Some(Progress::Abandoned) => self.chain.has_untested_faults = true,
            Some(Progress::Finished(Some(blame))) => self.mark_causes(blame),
            Some(Progress::Finished(None)) | None => {}
        }
        self.is_testing_causes = false;
        let links = &mut self.chain.links;
        if let Some(factors) = self.interruption_search.as_mut().and_then(|search| search.advance(event_count, links)) {
            // They are added after the chain is shortened, so that they displace none of its events.
            insert_in_order(links, factors.iter().map(|factor| Link::of_factor(factor, ESSENTIAL)).collect());
            let missing_endings = self.endings.missing_from(links);
            insert_in_order(links, missing_endings);
            self.interruption_search = None;
        }
    }

    #[must_use]
    pub fn finish(mut self) -> Self {
        self.advance(REPLAYED_EVENTS_MAX);
        self
    }

    /// The run without some of the chain's causes. It leaves the original run at [`Blame::branch_step`], and stands at
    /// the result that was asked about, if that has come.
    #[must_use]
    pub fn replay_without(&self, causes: &[Factor]) -> Option<Session> {
        let episode = &self.search.as_ref()?.episode;
        // Continuation 0 keeps the run's own random numbers.
        let mut replay = Replay::new(episode, causes.to_vec(), 0);
        replay.advance(episode, &mut { REPLAYED_EVENTS_MAX })?;
        // The replay kept no traces of its steps, but the page needs them for display.
        replay.session.look_back();
        let Blame { effect, branch_step, .. } = *self.chain.blame.as_ref()?;
        let is_answer = |milestone: &Milestone| match (effect, milestone) {
            (Effect::Loss { entry } | Effect::Wait { entry }, Milestone::Committed { entries, .. }) => {
                entries.iter().any(|committed| committed.entry.payload == entry.payload)
            }
            (Effect::NoTakeover { node }, &Milestone::Won { node: winner, .. }) => winner == node,
            _ => false,
        };
        let milestones = replay.session.milestones(branch_step + 1..=replay.session.position());
        if let Some(answer) = milestones.iter().find(|reached| is_answer(&reached.milestone)) {
            replay.session.seek(answer.position);
        }
        Some(replay.session)
    }
}
