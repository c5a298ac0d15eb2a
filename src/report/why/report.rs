//! The answer of the *Why?* panel as JSON, for the JavaScript package and the `raftwerk` command.
//!
//! It lists the events of a [chain of causes](crate::cause::Chain), and the faults, requests or settings that replays
//! of the run have shown to be responsible.
//!
//! An [`Inquiry`] holds a moment of a run and its history, about which we can ask several questions. An
//! [`Investigation`] answers one of them: it replays the run without each suspect, to see if the effect remains.

use super::focus::{inquire, inquire_stably};
use super::remarks::{cause_names, general_reason, remark};
use super::text::{link_sentence, title};
use crate::cause::{Blame, Claim, Factor, Hop, Inquiry, Investigation, Link, Remark, Topic};
use crate::report::{codes, wording};
use crate::session::Session;
use serde_json::{Value, json};

/// The responsible causes, whether they are necessary or sufficient, and the URL fragments of the runs without them.
fn blame_json(session: &Session, investigation: &Investigation, blame: &Blame) -> Value {
    let (claim_code, sufficient_count) = match blame.claim {
        Claim::EachNeeded => ("each_needed", None),
        Claim::AnySufficient(1) => ("each_sufficient", Some(1)),
        Claim::AnySufficient(size) => ("some_sufficient", Some(size as usize)),
        // Removing all of them prevents the effect.
        Claim::Together => ("together", None),
        // They produce the effect on their own, but other factors can produce it too.
        Claim::Sufficient => ("sufficient", Some(blame.causes.len())),
    };
    let cause_json = |factor: &Factor| {
        let mut steps: Vec<String> = factor.parts.iter().map(|part| part.step.to_string()).collect();
        steps.dedup();
        let text = cause_names(session, blame, std::slice::from_ref(factor));
        json!({ "code": factor.kind, "steps": steps, "text": text })
    };
    // A remedy is a set of causes whose removal prevents the effect.
    let replay_links =
        blame.remedies().into_iter().filter_map(|causes| Some(investigation.replay_without(causes)?.run().to_link()));
    let (effect_code, effect_args) = codes::code_and_args(&blame.effect);
    json!({
        "code": claim_code,
        "causes": blame.causes.iter().map(cause_json).collect::<Value>(),
        "sufficient": sufficient_count,
        "effect": { "code": effect_code, "args": effect_args },
        // The replays follow the original run up to this step, and then branch off.
        "start": blame.branch_step.to_string(),
        "end_us": blame.end_us.to_string(),
        "replays": replay_links.collect::<Value>(),
    })
}

/// Explains `topic` at the present moment. The default is the topic that the *Why?* panel would open with. `None` if
/// there is no chain for the topic.
#[must_use]
pub fn causes(session: &Session, topic: Option<Topic>) -> Option<Value> {
    let inquiry = inquire(session);
    let topics = inquiry.topics();
    chain_json(&inquiry, topic.or(topics.first().copied())?, &topics)
}

/// Like [`causes`], but with the same topics in every release. [`causes`] takes its cue from the headline, the sentence
/// with which the page describes the current moment, and any release may choose another headline.
#[must_use]
pub fn stable_causes(session: &Session, topic: Option<Topic>) -> Option<Value> {
    let focused_inquiry = inquire_stably(session);
    let unfocused_inquiry = focused_inquiry.without_focus();
    let topics = unfocused_inquiry.stable_topics();
    let topic = topic.or(topics.first().copied())?;
    // An inquiry's focus is the entry or node that the headline names. If that has no chain, try without the focus.
    chain_json(&focused_inquiry, topic, &topics).or_else(|| chain_json(&unfocused_inquiry, topic, &topics))
}

/// Finds the chain for `topic`. `topics` are all those that can be asked about, which the result lists.
fn chain_json(inquiry: &Inquiry, topic: Topic, topics: &[Topic]) -> Option<Value> {
    let session = inquiry.session();
    let investigation = inquiry.investigate(topic)?.finish();
    let cause_chain = &investigation.chain;
    let message_json = |hop: &Hop| {
        let (sent_step, delivered_step) = (hop.sent_step.to_string(), hop.delivered_step.to_string());
        json!({ "from": hop.from, "to": hop.to, "number": hop.number, "sent": sent_step, "delivered": delivered_step })
    };
    let link_json = |chain_link: &Link| {
        let (code, args) = codes::code_and_args(&chain_link.event);
        json!({
            "step": chain_link.step.to_string(),
            "node": chain_link.node,
            "code": code,
            "args": args,
            "text": wording::plain(session, &link_sentence(inquiry, chain_link)),
            "remark": remark(session, cause_chain, chain_link).map(|sentence| wording::plain(session, &sentence)),
            "is_cause": chain_link.is_cause,
            // In a run with altered rules, this marks the first event that the standard rules handle differently.
            "is_deviation": matches!(chain_link.remark, Some(Remark::Deviation(_))),
            "messages": chain_link.hops.iter().map(message_json).collect::<Value>(),
        })
    };
    Some(json!({
        "about": cause_chain.topic.name(),
        "topics": topics.iter().copied().map(Topic::name).collect::<Value>(),
        "question": wording::plain(session, &title(inquiry, cause_chain)),
        "links": cause_chain.links.iter().map(link_json).collect::<Value>(),
        "blame": cause_chain.blame.as_ref().map(|blame| blame_json(session, &investigation, blame)),
        "has_untested_faults": cause_chain.has_untested_faults,
        "reason": general_reason(inquiry, cause_chain),
    }))
}
