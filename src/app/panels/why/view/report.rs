//! The answer of the *Why?* panel as JSON, for the JavaScript package and the `raftwerk` command.
//!
//! It lists the events of a [chain of causes](crate::cause::Chain), and the faults, requests or settings that replays
//! of the run have shown to be responsible.

use super::focus::inquire;
use super::remarks::{cause_names, reason, remark};
use super::text::{sentence, title};
use crate::app::common::view::{codes, wording};
use crate::cause::{Blame, Claim, Factor, Hop, Inquiry, Investigation, Link, Remark, Topic};
use crate::session::Session;
use serde_json::{Value, json};

/// The responsible causes, whether they are necessary or sufficient, and the URL fragments of the runs without them.
fn blame(session: &Session, investigation: &Investigation, blame: &Blame) -> Value {
    let (code, sufficient) = match blame.claim {
        Claim::EachNeeded => ("each_needed", None),
        Claim::AnySufficient(1) => ("each_sufficient", Some(1)),
        Claim::AnySufficient(size) => ("some_sufficient", Some(size as usize)),
        Claim::Together => ("together", None),
        Claim::Sufficient => ("sufficient", Some(blame.causes.len())),
    };
    let cause = |factor: &Factor| {
        let mut steps: Vec<String> = factor.parts.iter().map(|part| part.step.to_string()).collect();
        steps.dedup();
        json!({ "code": factor.kind, "steps": steps, "text": cause_names(session, blame, std::slice::from_ref(factor)) })
    };
    let replays = blame.remedies().into_iter().filter_map(|it| Some(investigation.without(it)?.run().to_link()));
    let (effect, args) = codes::reason(&blame.effect);
    json!({
        "code": code,
        "causes": blame.causes.iter().map(cause).collect::<Value>(),
        "sufficient": sufficient,
        "effect": { "code": effect, "args": args },
        "start": blame.start.to_string(),
        "end_us": blame.end_us.to_string(),
        "replays": replays.collect::<Value>(),
    })
}

/// Explains `topic` at the present moment. The default is the topic that the *Why?* panel would open with. `None` if
/// there is no chain for the topic.
#[must_use]
pub fn causes(session: &Session, topic: Option<Topic>) -> Option<Value> {
    let inquiry = inquire(session);
    let topics = inquiry.topics();
    report(&inquiry, topic.or(topics.first().copied())?, &topics)
}

/// Like [`causes`], but the default topic and the list of topics do not depend on the narration's headline, which any
/// release may change.
#[must_use]
pub fn stable_causes(session: &Session, topic: Option<Topic>) -> Option<Value> {
    let focused = inquire(session);
    let unfocused = focused.without_focus();
    let topics = unfocused.stable_topics();
    let topic = topic.or(topics.first().copied())?;
    // The headline may name an entry or a node that has no chain.
    report(&focused, topic, &topics).or_else(|| report(&unfocused, topic, &topics))
}

/// Finds the chain for `topic`. `topics` are all those that can be asked about, which the result lists.
fn report(inquiry: &Inquiry, topic: Topic, topics: &[Topic]) -> Option<Value> {
    let session = inquiry.session();
    let investigation = inquiry.investigate(topic)?.finish();
    let chain = &investigation.chain;
    let message = |hop: &Hop| {
        let (sent, delivered) = (hop.sent.to_string(), hop.delivered.to_string());
        json!({ "from": hop.from, "to": hop.to, "number": hop.number, "sent": sent, "delivered": delivered })
    };
    let link = |link: &Link| {
        let (code, args) = codes::reason(&link.event);
        json!({
            "step": link.step.to_string(),
            "node": link.node,
            "code": code,
            "args": args,
            "text": wording::plain(session, &sentence(inquiry, link)),
            "remark": remark(session, chain, link).map(|it| wording::plain(session, &it)),
            "is_cause": link.is_cause,
            "is_deviation": matches!(link.remark, Some(Remark::Deviation(_))),
            "messages": link.hops.iter().map(message).collect::<Value>(),
        })
    };
    Some(json!({
        "about": chain.topic.name(),
        "topics": topics.iter().copied().map(Topic::name).collect::<Value>(),
        "question": wording::plain(session, &title(inquiry, chain)),
        "links": chain.links.iter().map(link).collect::<Value>(),
        "blame": chain.blame.as_ref().map(|it| blame(session, &investigation, it)),
        "has_untested_faults": chain.has_untested_faults,
        "reason": reason(session, chain),
    }))
}
