//! The notices of downloads that have failed, each with *Try again*.

use crate::app::common::ui::bridge::Bridge;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::label;
use yew::prelude::*;

/// The name of each download in `www/bridge/retry.js`, and the id of the sentence that reports its failure.
const DOWNLOADS: [(&str, &str); 7] = [
    ("lessons", "download-failed-lessons"),
    ("language", "download-failed-language"),
    ("log-reader", "download-failed-log-reader"),
    ("mail-reader", "download-failed-mail-reader"),
    ("worker", "download-failed-worker"),
    ("recorder", "download-failed-recorder"),
    ("single-file", "download-failed-single-file"),
];

/// `failed_names` are separated by spaces.
pub fn notices(failed_names: &str) -> Html {
    let notice = |(name, sentence_id): (&'static str, &str)| {
        html! {
            <div key={name}>
                <p>{ format!("{} {}", label!(sentence_id), label!("download-advice")) }</p>
                <Button kind={ButtonKind::Primary} onclick={move |_| Bridge::AcceptRetry.send(name)}>
                    { label!("download-retry") }
                </Button>
                <Button onclick={move |_| Bridge::WithdrawRetry.send(name)}>{ label!("panel-close") }</Button>
            </div>
        }
    };
    DOWNLOADS
        .into_iter()
        .filter(|(name, _)| failed_names.split(' ').any(|failed| failed == *name))
        .map(notice)
        .collect()
}
