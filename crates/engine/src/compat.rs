//! The names under which earlier releases exported some items. They stay valid, but new code uses the successors.

pub mod executor {
    pub use crate::executor::DequeuedTask as Turn;
}

pub mod raft {
    pub use crate::raft::{
        ClientResponse as Answer, CompletedTask as Ran, ExecutorMode as Form, NextWork as Upcoming,
        NoteCategory as Theme, ShutdownOutcome as Ended, StateMachineRequest as Ask,
        TRAFFIC_CATEGORIES as TRAFFIC_PARTS, TimerState as Armed,
    };
}

pub mod classic {
    pub use crate::raft::classic::RuleOptions as Off;
}

pub mod kraft {
    pub use crate::raft::kraft::{CHUNK_RECORDS as PIECE, ResponseHeader as Answer};
}

pub mod sim {
    pub use crate::sim::{
        AppendedAt as Taken, ClientNote as CallNote, ClientOperation as Want, ClientTimer as Alarm, MarkKind as Marked,
        NetworkMessage as Mail, ReplyStatus as Says, RequestMessage as Ask, RequestResult as CallFate,
        SendOutcome as Fate, TraceEventKind as What,
    };
}

/// Standard names for released enum variants, which cannot be renamed. Each constant also works as a pattern.
mod variants {
    use crate::raft::{NoteCategory, Traffic, Verdict};
    use crate::sim::ReplyStatus;

    impl Verdict {
        pub const REQUEST: Self = Self::Asks;
        pub const ACKNOWLEDGED: Self = Self::Plain;
    }

    impl Traffic {
        pub const QUORUM_CONTROL: Self = Self::Leading;
        pub const RESIGNATION: Self = Self::Ending;
        pub const HEARTBEATS: Self = Self::Quiet;
    }

    impl NoteCategory {
        pub const TRUNCATION: Self = Self::Cut;
        pub const WRITE_ACCEPTED: Self = Self::Taken;
    }

    impl ReplyStatus {
        pub const OUTCOME_UNKNOWN: Self = Self::NoLonger;
    }
}
