//! The names under which earlier releases exported some items. They stay valid, but new code uses the successors.

pub mod trace {
    pub use crate::trace::{
        EventKind as What, FaultKind as Wrong, InferredNode as Mind, MessageInFlight as Flying, ReportedState as Known,
        RoleTransition as Turn, UnreadLine as Unread,
    };
}
