//! The symbols and keyboard shortcuts on the help page.

use super::locale::{Locale, Localized};
use crate::text::{LegendSection, LegendSymbol};

/// Each symbol with its name and meaning, under headings. This is built once per language, so it can be leaked.
pub fn legend_sections(locale: Locale) -> Vec<LegendSection> {
    let section = |heading, symbols: Vec<_>| -> LegendSection { (heading, symbols.leak()) };
    vec![
        section(
            locale.label("legend-nodes"),
            vec![
                (LegendSymbol::Follower, locale.label("legend-follower"), locale.label("legend-follower-meaning")),
                (LegendSymbol::Candidate, locale.label("legend-candidate"), locale.label("legend-candidate-meaning")),
                (LegendSymbol::Leader, locale.label("legend-leader"), locale.label("legend-leader-meaning")),
                (LegendSymbol::Down, locale.label("legend-crashed"), locale.label("legend-crashed-meaning")),
                (LegendSymbol::Paused, locale.label("legend-paused"), locale.label("legend-paused-meaning")),
                (
                    LegendSymbol::ElectionTimeout,
                    locale.label("legend-election-timer"),
                    locale.label("legend-election-timer-meaning"),
                ),
                (
                    LegendSymbol::Unattached,
                    locale.label("legend-unattached"),
                    locale.label("legend-unattached-meaning"),
                ),
                (
                    LegendSymbol::Prospective,
                    locale.label("legend-prospective"),
                    locale.label("legend-prospective-meaning"),
                ),
                (LegendSymbol::Resigned, locale.label("legend-resigned"), locale.label("legend-resigned-meaning")),
            ],
        ),
        section(
            locale.label("legend-messages"),
            vec![
                (LegendSymbol::Request, locale.label("legend-request"), locale.label("legend-request-meaning")),
                (LegendSymbol::Response, locale.label("legend-response"), locale.label("legend-response-meaning")),
                (LegendSymbol::Entries, locale.label("legend-entries"), locale.label("legend-entries-meaning")),
                (LegendSymbol::Heartbeat, locale.label("legend-heartbeat"), locale.label("legend-heartbeat-meaning")),
                (LegendSymbol::Lost, locale.label("legend-lost"), locale.label("legend-lost-meaning")),
                (LegendSymbol::Held, locale.label("legend-held"), locale.label("legend-held-meaning")),
            ],
        ),
        section(
            locale.label("legend-logs"),
            vec![
                (LegendSymbol::Committed, locale.label("legend-committed"), locale.label("legend-committed-meaning")),
                (
                    LegendSymbol::Uncommitted,
                    locale.label("legend-uncommitted"),
                    locale.label("legend-uncommitted-meaning"),
                ),
                (LegendSymbol::Missing, locale.label("legend-missing"), locale.label("legend-missing-meaning")),
                (
                    LegendSymbol::Conflicting,
                    locale.label("legend-conflicting"),
                    locale.label("legend-conflicting-meaning"),
                ),
            ],
        ),
        section(
            locale.label("legend-network"),
            vec![
                (LegendSymbol::Partition, locale.label("legend-partition"), locale.label("legend-partition-meaning")),
                (LegendSymbol::Slow, locale.label("legend-slow-link"), locale.label("legend-slow-link-meaning")),
                (
                    LegendSymbol::BlockedOneWay,
                    locale.label("legend-blocked-one-way"),
                    locale.label("legend-blocked-one-way-meaning"),
                ),
                (LegendSymbol::Client, locale.label("legend-client"), locale.label("legend-client-meaning")),
            ],
        ),
        section(
            locale.label("legend-timeline"),
            vec![
                (
                    LegendSymbol::Leadership,
                    locale.label("legend-leadership"),
                    locale.label("legend-leadership-meaning"),
                ),
                (LegendSymbol::Election, locale.label("legend-election"), locale.label("legend-election-meaning")),
                (LegendSymbol::Action, locale.label("legend-your-action"), locale.label("legend-your-action-meaning")),
                (LegendSymbol::Ahead, locale.label("legend-later-events"), locale.label("legend-later-events-meaning")),
                (
                    LegendSymbol::Violation,
                    locale.label("legend-safety-violation"),
                    locale.label("legend-safety-violation-meaning"),
                ),
                (LegendSymbol::Terms, locale.label("legend-terms"), locale.label("legend-terms-meaning")),
            ],
        ),
    ]
}

/// Each keyboard shortcut with its effect.
pub fn shortcuts(locale: Locale) -> Vec<(&'static str, &'static str)> {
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
