//! Messages that nobody has sent, to see what a replica would say to them.

/// Such a message. Places are counted as its protocol does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Probe {
    /// Asks for a vote, or whether one would be given. `last` is where the candidate's log ends.
    Vote { epoch: u32, last_epoch: u32, last: u64, is_pre_vote: bool },
    /// A leader sends entries of these epochs after the one at `prev`; without any it is a heartbeat.
    Append { epoch: u32, prev_epoch: u32, prev: u64, entries: Vec<u32>, commit: u64 },
    /// A follower asks for what comes after its log, which ends at `last`.
    Fetch { epoch: u32, last_epoch: u32, last: u64 },
}
