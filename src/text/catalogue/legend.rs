//! The symbols and keyboard shortcuts on the help page.

use crate::text::{LegendSection, LegendSymbol, Phrases};

impl Phrases {
    /// Each symbol with its name and meaning, under headings.
    pub fn legend(self) -> Vec<LegendSection> {
        vec![
            (
                self.label("legend-nodes"),
                vec![
                    (LegendSymbol::Follower, self.label("legend-follower"), self.label("legend-follower-meaning")),
                    (LegendSymbol::Candidate, self.label("legend-candidate"), self.label("legend-candidate-meaning")),
                    (LegendSymbol::Leader, self.label("legend-leader"), self.label("legend-leader-meaning")),
                    (LegendSymbol::Down, self.label("legend-crashed"), self.label("legend-crashed-meaning")),
                    (LegendSymbol::Paused, self.label("legend-paused"), self.label("legend-paused-meaning")),
                    (
                        LegendSymbol::ElectionTimeout,
                        self.label("legend-election-timer"),
                        self.label("legend-election-timer-meaning"),
                    ),
                    (
                        LegendSymbol::Unattached,
                        self.label("legend-unattached"),
                        self.label("legend-unattached-meaning"),
                    ),
                    (
                        LegendSymbol::Prospective,
                        self.label("legend-prospective"),
                        self.label("legend-prospective-meaning"),
                    ),
                    (LegendSymbol::Resigned, self.label("legend-resigned"), self.label("legend-resigned-meaning")),
                ],
            ),
            (
                self.label("legend-messages"),
                vec![
                    (LegendSymbol::Request, self.label("legend-request"), self.label("legend-request-meaning")),
                    (LegendSymbol::Response, self.label("legend-response"), self.label("legend-response-meaning")),
                    (LegendSymbol::Entries, self.label("legend-entries"), self.label("legend-entries-meaning")),
                    (LegendSymbol::Heartbeat, self.label("legend-heartbeat"), self.label("legend-heartbeat-meaning")),
                    (LegendSymbol::Lost, self.label("legend-lost"), self.label("legend-lost-meaning")),
                    (LegendSymbol::Held, self.label("legend-held"), self.label("legend-held-meaning")),
                ],
            ),
            (
                self.label("legend-logs"),
                vec![
                    (LegendSymbol::Committed, self.label("legend-committed"), self.label("legend-committed-meaning")),
                    (
                        LegendSymbol::Uncommitted,
                        self.label("legend-uncommitted"),
                        self.label("legend-uncommitted-meaning"),
                    ),
                    (LegendSymbol::Missing, self.label("legend-missing"), self.label("legend-missing-meaning")),
                    (
                        LegendSymbol::Conflicting,
                        self.label("legend-conflicting"),
                        self.label("legend-conflicting-meaning"),
                    ),
                ],
            ),
            (
                self.label("legend-network"),
                vec![
                    (LegendSymbol::Partition, self.label("legend-partition"), self.label("legend-partition-meaning")),
                    (LegendSymbol::Slow, self.label("legend-slow-link"), self.label("legend-slow-link-meaning")),
                    (
                        LegendSymbol::BlockedOneWay,
                        self.label("legend-blocked-one-way"),
                        self.label("legend-blocked-one-way-meaning"),
                    ),
                    (LegendSymbol::Client, self.label("legend-client"), self.label("legend-client-meaning")),
                ],
            ),
            (
                self.label("legend-timeline"),
                vec![
                    (
                        LegendSymbol::Leadership,
                        self.label("legend-leadership"),
                        self.label("legend-leadership-meaning"),
                    ),
                    (LegendSymbol::Election, self.label("legend-election"), self.label("legend-election-meaning")),
                    (LegendSymbol::Action, self.label("legend-your-action"), self.label("legend-your-action-meaning")),
                    (LegendSymbol::Ahead, self.label("legend-later-events"), self.label("legend-later-events-meaning")),
                    (
                        LegendSymbol::Violation,
                        self.label("legend-safety-violation"),
                        self.label("legend-safety-violation-meaning"),
                    ),
                    (LegendSymbol::Terms, self.label("legend-terms"), self.label("legend-terms-meaning")),
                ],
            ),
        ]
    }

    /// Each keyboard shortcut with its effect.
    pub fn shortcuts(self) -> Vec<(&'static str, &'static str)> {
        vec![
            (self.label("key-space"), self.label("key-play")),
            ("→ ←", self.label("key-step")),
            ("Enter", self.label("key-continue")),
            ("Page Down", self.label("key-chapter")),
            ("B", self.label("key-prose")),
            (self.label("key-digits"), self.label("key-node")),
            ("Ctrl Z, Ctrl Shift Z", self.label("key-undo-redo")),
            ("Esc", self.label("key-close")),
            (self.label("key-letters"), self.label("key-action")),
            ("?", self.label("key-open-help")),
        ]
    }
}
