//! The formats that can be imported.

use serde::{Deserialize, Serialize};

/// The format of a trace, which identifies the system that wrote it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Format {
    /// One JSON object per line.
    Lines,
    /// etcd's own log, or the state trace of its library.
    Etcd,
    /// Kafka's own log.
    Kafka,
    /// Free text that a user-defined pattern describes.
    Pattern,
    /// hashicorp/raft: Consul, Vault and Nomad.
    Hashicorp,
    /// raft-rs: TiKV.
    RaftRs,
}

impl Format {
    /// Whether the log is from etcd, Kafka, hashicorp/raft or raft-rs. The exact meaning of their log messages is known
    /// from their source code, unlike that of a user's own program.
    #[must_use]
    pub const fn is_known_system(self) -> bool {
        !matches!(self, Self::Lines | Self::Pattern)
    }
}
