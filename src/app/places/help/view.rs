//! Collects the terms of the glossary and their definitions, for the help page and the search.

use crate::order::Order;
use crate::raft::Family;
use crate::text::{GlossaryTerm, Phrases};
use std::collections::BTreeMap;

/// The terms that the narration links to their definitions. Their wording depends on the protocol.
const LINKED_TERMS: [GlossaryTerm; 13] = [
    GlossaryTerm::Node,
    GlossaryTerm::Leader,
    GlossaryTerm::Follower,
    GlossaryTerm::Candidate,
    GlossaryTerm::Term,
    GlossaryTerm::Vote,
    GlossaryTerm::Log,
    GlossaryTerm::Entry,
    GlossaryTerm::Committed,
    GlossaryTerm::Majority,
    GlossaryTerm::ElectionTimeout,
    GlossaryTerm::Offset,
    GlossaryTerm::HighWatermark,
];

pub(crate) struct Term {
    /// Identifies the term in every language.
    pub(crate) number: usize,
    pub(crate) name: &'static str,
    pub(crate) definition: String,
}

/// The terms of both protocols, by number. Those that the protocols share occur twice.
pub(crate) fn all_terms(language: Phrases) -> Vec<Term> {
    let mut protocols = Family::ALL.map(|family| language.for_family(family));
    // KRaft, whose followers pull entries, sorts first. `glossary` keeps the last definition of each name, so the
    // paper's wording defines the terms that both protocols use.
    protocols.order_by_key(|phrases| !phrases.terminology().pulls);
    let linked_terms = protocols.into_iter().flat_map(|phrases| LINKED_TERMS.map(|term| phrases.definition(term)));
    let further_terms = language.further_terms().into_iter().map(|(name, definition)| (name, definition.to_owned()));
    linked_terms
        .chain(further_terms)
        .enumerate()
        .map(|(number, (name, definition))| Term { number, name, definition })
        .collect()
}

/// Each term once, in alphabetical order.
pub(crate) fn glossary(language: Phrases) -> Vec<Term> {
    let terms_by_name = all_terms(language).into_iter().map(|term| (term.name.to_lowercase(), term));
    terms_by_name.collect::<BTreeMap<_, _>>().into_values().collect()
}
