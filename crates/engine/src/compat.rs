//! The names under which earlier releases exported some types. They stay valid, but new code uses the successors.

pub mod executor {
    pub use crate::executor::DequeuedTask as Turn;
}

pub mod raft {
    pub use crate::raft::{
        CompletedTask as Ran, NextWork as Upcoming, NoteCategory as Theme, ShutdownOutcome as Ended,
        TimerState as Armed,
    };
}

pub mod classic {
    pub use crate::raft::classic::{LogPosition as Place, RuleOptions as Off};
}

pub mod sim {
    pub use crate::sim::{
        AppendedAt as Taken, ClientNote as CallNote, ClientOperation as Want, ClientTimer as Alarm, MarkKind as Marked,
        NetworkMessage as Mail, ReplyStatus as Says, RequestResult as CallFate, SendOutcome as Fate,
        TraceEventKind as What,
    };
}
