//! The text that answers the question in a shared link, once the run has played to its
//! [ending](crate::app::stage::run::model::ending::Ending). It says that a write was committed or lost, or that an
//! election was won or lost, and why.

use super::brief::brief;
use super::headline::{Summary, summary};
use super::lost_write::LostWrite;
use super::write_names::linked_name;
use crate::app::common::view::changes::{change_at, last_notable_change};
use crate::app::common::view::milestone::{Campaign, Milestone};
use crate::app::common::view::wording::{self, language};
use crate::app::common::view::write_fate::WriteFate;
use crate::explain::{Change, holders};
use crate::session::Session;
use crate::sim::{InputSource, TraceEventKind};
use crate::text::Sentence;
use crate::tr;

pub struct Answer {
    pub headline: Sentence,
    pub explanation: Sentence,
    /// The name of the lesson that explains it.
    pub lesson: Option<&'static str>,
}

impl Answer {
    /// The answer at the current moment. If the last event has committed or lost a write, `fate` describes that write,
    /// and it is the answer. Otherwise the answer is the result of an election, or else a write that was lost earlier.
    /// `None` if there is no such result, or after a safety violation, which the usual narration covers.
    pub fn at(session: &Session, fate: Option<WriteFate>) -> Option<Self> {
        match fate {
            _ if !session.sim().violations().is_empty() => None,
            Some(fate) if fate.is_lost => Some(Self::loss(session, fate)),
            Some(fate) => Some(Self::commit(session, fate)),
            None => Self::election(session).or_else(|| Self::earlier_loss(session)),
        }
    }

    fn election(session: &Session) -> Option<Self> {
        let milestone = Milestone::last(session)?;
        let headline = election_headline(session, milestone)?;
        let explanation = match milestone {
            Milestone::Defeat(_) if is_timeout(session) => tr!("answer-timed-out"),
            _ => describe_deciding_event(session),
        };
        Some(Self { headline, explanation, lesson: None })
    }

    /// The usual narration, if it reports a write that was lost before the last event.
    fn earlier_loss(session: &Session) -> Option<Self> {
        let Summary { text, lesson_id: lesson, loss_explanation: loss, .. } =
            summary(session, last_notable_change(session).map(|(_, change, _)| change));
        Some(Self { headline: text, explanation: loss?, lesson })
    }

    fn loss(session: &Session, WriteFate { offset, entry, .. }: WriteFate) -> Self {
        let lost_write = LostWrite::of(session.sim(), offset, entry);
        let explanation = lost_write.explanation(session.sim(), wording::phrases(session));
        Self { headline: lost_write.headline(session.sim()), explanation, lesson: Some("two-leaders") }
    }

    fn commit(session: &Session, WriteFate { offset, entry, .. }: WriteFate) -> Self {
        let (sim, phrases) = (session.sim(), wording::phrases(session));
        let (term_name, latest_term) = (phrases.term(entry.epoch), sim.committed_log().last_epoch());
        // An entry of an earlier term is committed indirectly, by an entry of a later one (§5.4.2).
        let explanation = if latest_term > entry.epoch {
            tr!(
                "answer-committed-later",
                term = term_name,
                later = phrases.term(latest_term),
                entry_word = phrases.terminology.entry
            )
        } else {
            tr!("answer-committed", term = term_name, count = holders(sim, offset, entry).len())
        };
        Self { headline: tr!("headline-committed", write = linked_name(sim, offset, entry)), explanation, lesson: None }
    }
}

/// Whether a timer alone caused the last event.
fn is_timeout(session: &Session) -> bool {
    let has_message = session.last_trace().inputs().iter().any(|input| matches!(input.source, InputSource::Message(_)));
    session.last_step().iter().any(|event| matches!(event.what, TraceEventKind::Fired { .. })) && !has_message
}

/// Describes the last event, which has decided the election.
fn describe_deciding_event(session: &Session) -> Sentence {
    let (step, trace) = (session.position(), session.last_step());
    // The usual sentence for a new role counts the leader's followers, and does not say why this node gave up.
    let change = change_at(session, step, trace).filter(|change| !matches!(change, Change::Role(_)));
    let short_sentence = change.map(|change| brief(session, step, change, trace));
    // Without a short sentence, describe the whole step; `false` says that none of its tasks is still to run.
    short_sentence
        .filter(|short_sentence| !short_sentence.is_empty())
        .unwrap_or_else(|| wording::describe(session, session.last_trace(), false))
}

fn election_headline(session: &Session, milestone: Milestone) -> Option<Sentence> {
    let term_name = |term| wording::phrases(session).term(term);
    let sentence = match milestone {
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
