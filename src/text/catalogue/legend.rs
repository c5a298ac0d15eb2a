//! The symbols and keyboard shortcuts on the help page.

use super::locale::{Locale, Localized};
use crate::text::{Sign, Signs};

/// Built once per language, so the sections can be leaked.
pub fn signs(locale: Locale) -> Vec<Signs> {
    let section = |heading, signs: Vec<_>| -> Signs { (heading, signs.leak()) };
    vec![
        section(
            locale.label("legend-nodes"),
            vec![
                (Sign::Follower, locale.label("legend-follower"), locale.label("legend-follower-meaning")),
                (Sign::Candidate, locale.label("legend-candidate"), locale.label("legend-candidate-meaning")),
                (Sign::Leader, locale.label("legend-leader"), locale.label("legend-leader-meaning")),
                (Sign::Down, locale.label("legend-crashed"), locale.label("legend-crashed-meaning")),
                (Sign::Paused, locale.label("legend-paused"), locale.label("legend-paused-meaning")),
                (Sign::Patience, locale.label("legend-election-timer"), locale.label("legend-election-timer-meaning")),
                (Sign::Unattached, locale.label("legend-unattached"), locale.label("legend-unattached-meaning")),
                (Sign::Prospective, locale.label("legend-prospective"), locale.label("legend-prospective-meaning")),
                (Sign::Resigned, locale.label("legend-resigned"), locale.label("legend-resigned-meaning")),
            ],
        ),
        section(
            locale.label("legend-messages"),
            vec![
                (Sign::Question, locale.label("legend-request"), locale.label("legend-request-meaning")),
                (Sign::Answer, locale.label("legend-response"), locale.label("legend-response-meaning")),
                (Sign::Entries, locale.label("legend-entries"), locale.label("legend-entries-meaning")),
                (Sign::Heartbeat, locale.label("legend-heartbeat"), locale.label("legend-heartbeat-meaning")),
                (Sign::Lost, locale.label("legend-lost"), locale.label("legend-lost-meaning")),
                (Sign::Held, locale.label("legend-held"), locale.label("legend-held-meaning")),
            ],
        ),
        section(
            locale.label("legend-logs"),
            vec![
                (Sign::Done, locale.label("legend-committed"), locale.label("legend-committed-meaning")),
                (Sign::NotDone, locale.label("legend-uncommitted"), locale.label("legend-uncommitted-meaning")),
                (Sign::Missing, locale.label("legend-missing"), locale.label("legend-missing-meaning")),
                (Sign::WillBeCut, locale.label("legend-conflicting"), locale.label("legend-conflicting-meaning")),
            ],
        ),
        section(
            locale.label("legend-network"),
            vec![
                (Sign::Island, locale.label("legend-partition"), locale.label("legend-partition-meaning")),
                (Sign::Slow, locale.label("legend-slow-link"), locale.label("legend-slow-link-meaning")),
                (
                    Sign::CutOneWay,
                    locale.label("legend-blocked-one-way"),
                    locale.label("legend-blocked-one-way-meaning"),
                ),
                (Sign::Client, locale.label("legend-client"), locale.label("legend-client-meaning")),
            ],
        ),
        section(
            locale.label("legend-timeline"),
            vec![
                (Sign::Reign, locale.label("legend-leadership"), locale.label("legend-leadership-meaning")),
                (Sign::Asked, locale.label("legend-election"), locale.label("legend-election-meaning")),
                (Sign::Act, locale.label("legend-your-action"), locale.label("legend-your-action-meaning")),
                (Sign::Ahead, locale.label("legend-later-events"), locale.label("legend-later-events-meaning")),
                (
                    Sign::Broken,
                    locale.label("legend-safety-violation"),
                    locale.label("legend-safety-violation-meaning"),
                ),
                (Sign::Terms, locale.label("legend-terms"), locale.label("legend-terms-meaning")),
            ],
        ),
    ]
}

pub fn keys(locale: Locale) -> Vec<(&'static str, &'static str)> {
    vec![
        (locale.label("key-space"), locale.label("key-play")),
        ("→ ←", locale.label("key-step")),
        ("Enter", locale.label("key-continue")),
        ("Page Down", locale.label("key-chapter")),
        ("B", locale.label("key-prose")),
        (locale.label("key-digits"), locale.label("key-node")),
        ("Ctrl Z, Ctrl Shift Z", locale.label("key-undo-redo")),
        ("Esc", locale.label("key-close")),
        (locale.label("key-letters"), locale.label("key-action")),
        ("?", locale.label("key-open-help")),
    ]
}
