//! Links to the manual. They open in a new tab, so that the page keeps its state.

use super::address;
use crate::label;
use yew::prelude::*;

/// A path in the site, and the Fluent id of its name. `tests/e2e/manual.test.mjs` checks the paths in this file.
pub type Topic = (&'static str, &'static str);

pub const CONTENTS: Topic = ("manual/index.html", "manual-contents");
pub const SANDBOX: Topic = ("manual/guide.html", "manual-sandbox");
pub const SHARING: Topic = ("manual/guide.html#sharing", "manual-sharing");
pub const TEACHING: Topic = ("manual/teaching.html", "manual-teaching");
pub const CLASS: Topic = ("manual/teaching.html#give-the-lecture", "manual-class");
pub const PRACTICE: Topic = ("manual/homework.html#practice", "manual-practice");
pub const ASSIGNMENTS: Topic = ("manual/homework.html#set-homework", "manual-assignments");
pub const WHAT_IF: Topic = ("manual/what-if.html", "manual-what-if");
pub const LOGS: Topic = ("manual/logs.html", "manual-logs");
pub const JSON_LINES: Topic = ("manual/traces.html#json-lines", "manual-json-lines");
pub const OWN_RAFT: Topic = ("manual/tutorials/lab.html", "manual-own-raft");

pub fn links(topics: &[Topic]) -> Html {
    let link = |&(path, label_id): &Topic| {
        html! { <a href={address::of_page(path)} hreflang="en" target="_blank">{ label!(label_id) }</a> }
    };
    html! {
        if !topics.is_empty() {
            <div class="manual-links" role="navigation" aria-label={label!("manual-title")}>
                <b>{ label!("manual-title") }</b>
                { for topics.iter().map(link) }
            </div>
        }
    }
}
