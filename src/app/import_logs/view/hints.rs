//! The wording of hints, which the page, the command and the package share.

use super::citation::Citation;
use super::replay::plain;
use crate::text::log_event::node;
use crate::trace::{Hint, Import, Stall, Trace};
use crate::{label, tr};
use serde::Serialize;

/// A pattern that may explain why a test stalled. It is not a violation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct HintRow {
    /// The first rejection.
    #[serde(flatten)]
    pub at: Citation,
    /// A stable name.
    pub code: &'static str,
    pub node: String,
    pub text: String,
    pub advice: String,
    /// For `refusals`: their term, their number, and the last one's prevLogIndex.
    pub term: Option<u32>,
    pub count: Option<u32>,
    pub prev_index: Option<u64>,
    /// For `never_campaigns`: the number of terms.
    pub terms: Option<u32>,
    /// The first and the last rejection.
    pub evidence: Vec<Citation>,
}

impl HintRow {
    pub(crate) fn new(import: &Import, trace: &Trace, hint: &Hint) -> Self {
        let [first, last] = hint.events.map(|event| trace.events[event].at_us);
        let (who, seconds) = (node(hint.node), (last - first) / 1_000_000);
        let (code, text, advice, [term, count, terms], prev_index) = match hint.stall {
            Stall::Refusals { term, leader, count, previous_index } => {
                let text = tr!(
                    "trace-hint-refusals",
                    node = who,
                    leader = node(leader),
                    term = term,
                    count = count,
                    seconds = seconds
                );
                let index = previous_index.map(|index| label!("trace-hint-refusals-index", index = index));
                let advice =
                    index.into_iter().chain([label!("trace-hint-refusals-advice")]).collect::<Vec<_>>().join(" ");
                ("refusals", text, advice, [Some(term), Some(count), None], previous_index)
            }
            Stall::NeverCampaigns { terms } => {
                let text = tr!("trace-hint-never-campaigns", node = who, terms = terms, seconds = seconds);
                ("never_campaigns", text, label!("trace-hint-never-campaigns-advice"), [None, None, Some(terms)], None)
            }
        };
        let evidence: Vec<_> = hint.events.map(|event| Citation::new(import, trace, event)).into();
        let (node, text) = (trace.names[hint.node.index()].clone(), plain(trace, &text));
        Self { at: evidence[0].clone(), code, node, text, advice, term, count, prev_index, terms, evidence }
    }
}
