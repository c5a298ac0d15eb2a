//! The exact words of the page in particular runs, feature by feature. The [audit](crate::audit) checks random runs.

mod callouts;
mod decisions;
mod forecasts;
mod headlines;
mod several_inputs;

use crate::properties::script::open_link;
use raftwerk::internal::page::Callout;
use raftwerk::internal::report::wording;

pub fn quotation(link: &str) -> String {
    Callout::for_last_event(&open_link(link)).unwrap().quotation()
}

pub fn sentence(link: &str) -> String {
    let session = open_link(link);
    wording::describe(&session, session.last_step(), false).plain(&[])
}

#[track_caller]
pub fn assert_says(text: &str, parts: &[&str]) {
    let positions: Vec<_> = parts.iter().map(|part| text.find(part)).collect();
    assert!(positions.iter().all(Option::is_some) && positions.is_sorted(), "{text}");
}
