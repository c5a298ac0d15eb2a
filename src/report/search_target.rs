//! What *Find a violation* can search for, and what the page says about a run that it has found.
//!
//! The run's own headline would report the most important result of its last moment, which is often an election. A
//! result is therefore described and explained by its target.

use super::narration::headline::headline;
use super::narration::writes::lost_write;
use super::wording;
use crate::cause::{Focus, Inquiry, Topic};
use crate::label;
use crate::raft::{Replica, ReplicaSet, RoleKind};
use crate::session::{Condition, Session};
use serde::{Deserialize, Serialize};

const LEADERLESS_SECONDS: u64 = 10;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SearchTarget {
    /// A violation of any safety property.
    #[default]
    Violation,
    TwoLeaders,
    Leaderless,
    LostWrite,
    NoMajority,
}

impl SearchTarget {
    pub const ALL: [Self; 5] = [Self::Violation, Self::TwoLeaders, Self::Leaderless, Self::LostWrite, Self::NoMajority];

    /// `None` for a violation, which the simulation itself detects.
    #[must_use]
    pub const fn condition(self) -> Option<Condition> {
        match self {
            Self::Violation => None,
            Self::TwoLeaders => Some(Condition::Leaders(2)),
            Self::Leaderless => Some(Condition::Gap { from_ms: LEADERLESS_SECONDS * 1_000 }),
            Self::LostWrite => Some(Condition::WriteLost),
            Self::NoMajority => Some(Condition::NoMajority),
        }
    }

    /// The text that follows *Until*.
    #[must_use]
    pub fn name(self) -> String {
        match self {
            Self::Violation => label!("search-safety-is-violated"),
            Self::TwoLeaders => label!("search-there-are-two-leaders"),
            Self::Leaderless => label!("search-leaderless"),
            Self::LostWrite => label!("search-a-write-is-lost"),
            Self::NoMajority => label!("search-no-node-can-be-elected"),
        }
    }

    /// The heading of a run that has just reached this target. `None` if it lacks the violation or the lost write.
    #[must_use]
    pub fn heading(self, session: &Session) -> Option<String> {
        let sim = session.sim();
        let phrases = wording::phrases(session);
        Some(match self {
            Self::Violation => {
                let (property, _) = phrases.property(sim.violations().first()?.property);
                let headline = wording::plain(session, &headline(session).text);
                label!("search-violated", property = property, headline = headline)
            }
            Self::TwoLeaders => {
                let is_leader = |&id: &_| sim.replica(id).is_some_and(|node| node.status().role == RoleKind::Leader);
                let leaders: ReplicaSet = sim.ids().filter(is_leader).collect();
                wording::plain(session, &phrases.about_nodes("headline-several-leaders", leaders))
            }
            Self::Leaderless => label!("search-found-leaderless"),
            Self::LostWrite => wording::plain(session, &lost_write(session, &session.just_lost_write()?, None).text),
            Self::NoMajority => label!("search-found-no-majority"),
        })
    }

    /// Prepares such a run for questions about its causes. The first question is about this target.
    #[must_use]
    pub fn inquire(self, session: &Session) -> Inquiry {
        let focus = match self {
            Self::Violation => headline(session).focus,
            Self::TwoLeaders | Self::Leaderless => Focus::on(Topic::Leader),
            Self::LostWrite => {
                Focus { offset: session.just_lost_write().map(|write| write.offset), ..Focus::on(Topic::Loss) }
            }
            Self::NoMajority => Focus::on(Topic::Stall),
        };
        Inquiry::new(session, focus)
    }
}
