//! The menu of actions during a task of the [story](crate::app::stage::story), in which the cluster runs an auction. A
//! selected node can be crashed or isolated, for example, and a selected client (a [`Bidder`]) can send a bid.

use crate::app::stage::cluster::model::actions::{ClusterAction, Selected, commands};
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::offer::{Menu, Offer};
use crate::app::stage::story::view::bidders::{bidding_obstacle, reachable_leaders};
use crate::app::stage::story::view::names::{node_name, price};
use crate::label;
use crate::lesson::challenge::Tool;
use crate::lesson::story::{Bidder, Vocabulary, next_bid};
use crate::raft::{ReplicaId, ReplicaSet};
use crate::session::Session;

fn is_partitioned(session: &Session) -> bool {
    session.sim().groups().last() > 0
}

/// One action for each leader to which the bidder can send its next bid.
fn bid_offers(session: &Session, bidder: Bidder, vocabulary: Vocabulary) -> Vec<Offer> {
    let (leaders, price_text): (Vec<_>, _) =
        (reachable_leaders(session.sim(), bidder).collect(), price(next_bid(session, bidder)));
    let offer_text = |node| match leaders.len() {
        1 => label!("story-bid", price = price_text.as_str()),
        _ => label!("story-bid-at", price = price_text.as_str(), who = node_name(node, vocabulary).to_lowercase()),
    };
    leaders.iter().map(|&node| Offer::new(offer_text(node), Effect::Bid(bidder, node))).collect()
}

/// The actions on a node, each with the Fluent id of its label.
fn node_actions(session: &Session, node: ReplicaId) -> Vec<(&'static str, ClusterAction)> {
    if session.sim().replica(node).is_none() {
        return vec![("action-restart", ClusterAction::Restart { node, is_wiped: false })];
    }
    let isolate_action =
        ("action-isolate", ClusterAction::Partition { nodes: ReplicaSet::only(node), with_client: false });
    let basic_actions =
        [("action-crash", ClusterAction::Crash(node)), ("action-force-timeout", ClusterAction::TimeOut(node))];
    basic_actions.into_iter().chain((!is_partitioned(session)).then_some(isolate_action)).collect()
}

/// The allowed actions for the selection. `None` if nothing is selected, or a bidder is selected in a task without
/// bids.
pub fn menu(run: RunContext<'_>, session: &Session, vocabulary: Vocabulary) -> Option<Menu> {
    let selection = run.view_state.selected?;
    // The menu shows this text if it has no actions.
    let mut no_actions_note = label!("story-no-actions");
    let offers = if let Selected::Client(client_number) = selection {
        let bidder = *Bidder::ALL.get(usize::from(client_number)).filter(|_| run.allows_any(&[Tool::Write]))?;
        no_actions_note =
            bidding_obstacle(session, bidder, vocabulary).map_or(no_actions_note, |receipt| receipt.lines.concat());
        bid_offers(session, bidder, vocabulary)
    } else {
        let actions_on_node =
            if let Selected::Node(node) = selection { node_actions(session, node) } else { Vec::new() };
        // Healing is offered only once the story has introduced terms. Until then, no rule says which of two leaders
        // must step down when they meet.
        let can_heal = is_partitioned(session) && vocabulary >= Vocabulary::Terms;
        let actions =
            actions_on_node.into_iter().chain(can_heal.then_some(("page-heal-partition", ClusterAction::Heal)));
        actions
            .map(|(label_id, action)| (label_id, commands(session, action)))
            .filter(|(_, commands)| !commands.is_empty() && run.allows(commands))
            .map(|(label_id, commands)| Offer::new(label!(label_id), Effect::perform(commands)))
            .collect()
    };
    Some(Menu { subject: selection, offers, empty_note: no_actions_note })
}
