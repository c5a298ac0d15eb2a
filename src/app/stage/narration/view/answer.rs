//! The text that answers the question in a shared link, once the run has played to its
//! [ending](crate::app::stage::run::model::ending::Ending). It says how the run has ended.

use crate::explain::{Change, holders};
use crate::milestone::{LogEntry, Milestone};
use crate::report::changes::change_at;
use crate::report::narration::brief::brief;
use crate::report::narration::headline::headline;
use crate::report::narration::statement::Statement;
use crate::report::narration::write_names::linked_entry;
use crate::report::narration::{leadership, stall, writes};
use crate::report::wording::{self, language};
use crate::session::Session;
use crate::text::Sentence;
use crate::tr;

pub struct Answer {
    pub headline: Sentence,
    pub explanation: Sentence,
    /// The name of the lesson that explains it.
    pub lesson: Option<&'static str>,
}

impl From<Statement> for Answer {
    fn from(statement: Statement) -> Self {
        Self { headline: statement.text, explanation: statement.reason, lesson: statement.lesson_id }
    }
}

impl Answer {
    /// The answer at the current moment. Its explanation is one sentence.
    pub fn at(session: &Session, question_position: u64) -> Self {
        let answer = Self::of_last_event(session, question_position).unwrap_or_else(|| headline(session).into());
        Self { explanation: answer.explanation.first_sentence(), ..answer }
    }

    /// The write or the election that the last event has decided. `None` if the usual headline says it best, as it does
    /// after a safety violation.
    fn of_last_event(session: &Session, question_position: u64) -> Option<Self> {
        let last_milestones = session.milestones_at(session.begun());
        let is_duplicate = |milestone: &Milestone| {
            matches!(milestone, Milestone::AppliedTwice { .. } | Milestone::DuplicateSkipped { .. })
        };
        if !session.sim().violations().is_empty() || last_milestones.iter().any(is_duplicate) {
            return None;
        }
        let of_milestone = |milestone| Self::of_milestone(session, milestone, question_position);
        last_milestones.iter().rev().find_map(of_milestone)
    }

    fn of_milestone(session: &Session, milestone: &Milestone, question_position: u64) -> Option<Self> {
        let phrases = wording::phrases(session);
        let (headline, explanation) = match *milestone {
            Milestone::Doomed { ref writes } | Milestone::Lost { ref writes } => {
                return Some(Self::loss(session, writes.first()?));
            }
            Milestone::Committed { ref entries, .. } => return Self::commit(session, entries, question_position),
            Milestone::Won { node, term, .. } => (
                tr!("answer-won", node = language().who(node), term = phrases.term(term)).capital(),
                describe_deciding_event(session),
            ),
            Milestone::Defeated { .. } if let Some(statement) = stall::without_leader(session) => {
                return Some(statement.into());
            }
            Milestone::Defeated { nodes, campaign, cause, .. } => {
                let defeat = leadership::defeat(session, session.begun(), nodes, campaign, cause);
                (defeat.text, if defeat.reason.is_empty() { describe_deciding_event(session) } else { defeat.reason })
            }
            _ => return None,
        };
        Some(Self { headline, explanation, lesson: None })
    }

    fn loss(session: &Session, write: &LogEntry) -> Self {
        let sim = session.sim();
        // Prefer a holder that is running.
        let holder = holders(sim, write.offset, write.entry).iter().min_by_key(|&id| sim.replica(id).is_none());
        writes::lost_write(session, write, holder).into()
    }

    /// Of the writes that were committed together, the question is about one that it could see.
    fn commit(session: &Session, entries: &[LogEntry], question_position: u64) -> Option<Self> {
        let (sim, phrases) = (session.sim(), wording::phrases(session));
        let mut writes = entries.iter().filter(|entry| entry.is_write());
        let last_write = writes.clone().next_back()?;
        let asked_sim = session.after_step(question_position)?;
        let write =
            writes.rfind(|write| !holders(&asked_sim, write.offset, write.entry).is_empty()).unwrap_or(last_write);
        let (term_name, latest_term) = (phrases.term(write.entry.epoch), sim.committed_log().last_epoch());
        // An entry of an earlier term is committed indirectly, by an entry of a later one (§5.4.2).
        let explanation = if latest_term > write.entry.epoch {
            tr!(
                "answer-committed-later",
                term = term_name,
                later = phrases.term(latest_term),
                entry_word = phrases.terminology().entry
            )
        } else {
            tr!("answer-committed", term = term_name, count = holders(sim, write.offset, write.entry).len())
        };
        Some(Self {
            headline: tr!("headline-committed", write = linked_entry(session, write)),
            explanation,
            lesson: None,
        })
    }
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
        .unwrap_or_else(|| wording::describe(session, session.last_step(), false))
}
