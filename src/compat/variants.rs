//! Standard names for released enum variants, which cannot be renamed. Each constant also works as a pattern.

use crate::app::panels::inspector::model::details::Purpose;
use crate::app::stage::cluster::model::actions::{ClusterAction, Selected};
use crate::app::stage::cluster::view::messages::MessageStyle;
use crate::text::{GlossaryTerm, LegendSymbol};

impl Selected {
    pub const PARTITION: Self = Self::Water;
}

impl Purpose {
    pub(crate) const STAGGER_TIMEOUTS: Self = Self::Apart;
}

impl ClusterAction {
    pub const HEAL: Self = Self::Mend;
}

impl GlossaryTerm {
    pub const ELECTION_TIMEOUT: Self = Self::Patience;
}

impl LegendSymbol {
    pub const ELECTION_TIMEOUT: Self = Self::Patience;
    pub const REQUEST: Self = Self::Question;
    pub const RESPONSE: Self = Self::Answer;
    pub const COMMITTED: Self = Self::Done;
    pub const UNCOMMITTED: Self = Self::NotDone;
    pub const CONFLICTING: Self = Self::WillBeCut;
    pub const PARTITION: Self = Self::Island;
    pub const BLOCKED_ONE_WAY: Self = Self::CutOneWay;
    pub const LEADERSHIP: Self = Self::Reign;
    pub const ELECTION: Self = Self::Asked;
    pub const ACTION: Self = Self::Act;
    pub const VIOLATION: Self = Self::Broken;
}

impl MessageStyle {
    pub const REQUEST: Self = Self::Ask;
    pub const RESPONSE: Self = Self::Answer;
    pub const HEARTBEAT: Self = Self::Beat;
    pub const HEARTBEAT_RESPONSE: Self = Self::Heard;
}
