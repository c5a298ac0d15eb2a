//! A chain of causes for the package and the command.

use super::text::{reason, remark, sentence, title};
use crate::app::common::view::{codes, wording};
use crate::cause::{Hop, Inquiry, Link, Remark, Topic};
use crate::session::Session;
use serde_json::{Value, json};

/// The chain of a topic at the present moment, or of the most pressing one. `None` if there is no such chain.
#[must_use]
pub fn causes(session: &Session, topic: Option<Topic>) -> Option<Value> {
    let inquiry = Inquiry::new(session);
    let (session, topics) = (inquiry.session(), inquiry.topics());
    let chain = inquiry.chain(topic.or(topics.first().copied())?)?;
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
            "text": wording::plain(session, &sentence(&inquiry, link)),
            "remark": remark(session, &chain, link).map(|it| wording::plain(session, &it)),
            "is_cause": link.is_cause,
            "is_deviation": matches!(link.remark, Some(Remark::Deviation(_))),
            "messages": link.hops.iter().map(message).collect::<Value>(),
        })
    };
    let blame = chain.blame.as_ref().map(|blame| {
        let count = if blame.is_each_sufficient { 1 } else { super::text::causes(&chain).count() };
        let replays = (0..count).filter_map(|index| Some(inquiry.without(blame, index)?.1.run().to_link()));
        json!({ "code": if blame.is_each_sufficient { "each_sufficient" } else { "each_needed" }, "replays": replays.collect::<Value>() })
    });
    Some(json!({
        "about": chain.topic.name(),
        "topics": topics.into_iter().map(Topic::name).collect::<Value>(),
        "question": wording::plain(session, &title(&inquiry, &chain)),
        "links": chain.links.iter().map(link).collect::<Value>(),
        "blame": blame,
        "has_untested_faults": chain.has_untested_faults,
        "reason": reason(session, &chain),
    }))
}
