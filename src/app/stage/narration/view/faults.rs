//! The remarks that name the fault behind a headline: a lost disk, or a pause of a node that the headline is about.

use super::news::News;
use super::statement::Remark;
use crate::app::common::view::wording::{self, language};
use crate::raft::ReplicaSet;
use crate::session::Session;
use crate::sim::{Command, Property};
use crate::text::{Part, Referent, Sentence};
use crate::tr;

fn named_nodes(sentence: &Sentence) -> ReplicaSet {
    let nodes_of = |part: &Part| if let Part::Thing(Referent::Nodes(nodes), _) = *part { Some(nodes) } else { None };
    sentence.parts.iter().filter_map(nodes_of).fold(ReplicaSet::default(), ReplicaSet::union)
}

pub(super) fn remark(session: &Session, news: &News, headline: &Sentence) -> Option<Remark> {
    let (phrases, named_nodes) = (wording::phrases(session), named_nodes(headline));
    let paused_nodes: ReplicaSet = named_nodes.iter().filter(|&id| session.sim().is_paused(id)).collect();
    let text = match news.last_move.and_then(|action| action.as_command()) {
        Some(Command::Restart { replica, is_wiped: true }) => {
            tr!("remark-wiped", node = language().who(replica), term_word = phrases.terminology.epoch)
        }
        _ if !paused_nodes.is_empty() => phrases.about_nodes("remark-paused", paused_nodes),
        Some(Command::Resume { replica }) if named_nodes.contains(replica) => {
            tr!("remark-resumed", node = language().who(replica))
        }
        _ => return None,
    };
    Some(Remark::Before(text.capital()))
}

/// Names the nodes that lost their disks before the first violation, since the protocol assumes that none does.
pub(super) fn wiped_before_violation(session: &Session) -> Option<Remark> {
    let sim = session.sim();
    // A read can be stale on any disk, and a changed rule can violate any property.
    let violation = sim.violations().first().filter(|first| first.property != Property::LinearizableReads)?;
    let earlier_actions = session.actions().iter().take_while(|action| action.step < violation.step);
    let wiped_nodes = earlier_actions.filter_map(|action| match action.command.as_command()? {
        Command::Restart { replica, is_wiped: true } => Some(replica),
        _ => None,
    });
    let nodes: ReplicaSet = wiped_nodes.collect();
    (!nodes.is_empty() && sim.settings().protocol.changes().is_empty())
        .then(|| Remark::After(wording::phrases(session).about_nodes("remark-wiped-earlier", nodes)))
}
