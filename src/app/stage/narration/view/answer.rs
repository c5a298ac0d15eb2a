//! The headline at the answer to a shared question.

use crate::app::common::view::milestone::{Campaign, Milestone};
use crate::app::common::view::wording::{self, language};
use crate::session::Session;
use crate::text::Sentence;
use crate::tr;

/// The result of the election that the last event has decided. Other milestones are in the usual headline.
pub fn election_result(session: &Session) -> Option<Sentence> {
    let term_name = |term| wording::phrases(session).term(term);
    let sentence = match Milestone::last(session)? {
        Milestone::Win { node, term } => tr!("answer-won", node = language().who(node), term = term_name(term)),
        Milestone::Defeat(Campaign { node, is_pre_vote: true, .. }) => {
            tr!("answer-lost-pre-vote", node = language().who(node))
        }
        Milestone::Defeat(Campaign { node, term, .. }) => {
            tr!("answer-lost", node = language().who(node), term = term_name(term))
        }
        Milestone::Violation | Milestone::Commit | Milestone::Loss => return None,
    };
    Some(sentence.capital())
}
