//! Computes the *digests* of a simulation: hashes that show whether a replay has reproduced a run exactly.
//!
//! A user shares a run as a URL that holds its settings, its commands and parts of these hashes. Opening the URL replays
//! the run and compares them. Existing URLs therefore depend on the exact bytes that are hashed here, and on their
//! order.

use super::{Member, OpenStep, Sim};
use crate::raft::{Encoder, Replica, ReplicaId};

/// Three hashes of a run up to its current point. Equal runs have equal digests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Digests {
    /// A hash of all current state that affects later steps.
    pub state: u64,
    /// A rolling hash of the replicas' status changes and of all messages sent.
    pub protocol: u64,
    /// A rolling hash of the protocol digest, the time of each step, the deliveries and the executor tasks.
    pub run: u64,
}

impl Sim {
    /// Adds a replica's new role, persistent state and commit index to the input of the protocol digest.
    pub(super) fn encode_status(&mut self, id: ReplicaId) {
        let Member::Up(driver) = &self.members[id.index()] else {
            return;
        };
        let replica = driver.client().replica();
        let status = replica.status();
        let out = &mut self.scratch.protocol_encoder;
        // In the protocol digest, the tag 0 marks a status change and the tag 1 a message.
        out.u8(0);
        out.u64(self.time.now_us());
        out.u8(id.0);
        out.u8(status.role as u8);
        out.u32(status.epoch);
        replica.encode_persisted(out);
        out.option(status.committed);
    }

    /// Hashes the bytes collected during the current step into the protocol and run digests. Each digest's previous
    /// value is the hash seed for its new value.
    pub(super) fn update_digests(&mut self) {
        self.protocol_digest = self.scratch.protocol_encoder.digest(self.protocol_digest);
        self.scratch.run_encoder.u64(self.protocol_digest);
        self.run_digest = self.scratch.run_encoder.digest(self.run_digest);
        self.scratch.protocol_encoder.clear();
        self.scratch.run_encoder.clear();
    }

    /// The top byte of the [run digest](Digests::run). For each command, the URL of a shared run stores the value that
    /// this byte had just after the command. A replay compares these bytes to find the command by which it has diverged.
    #[must_use]
    pub const fn check_byte(&self) -> u8 {
        self.run_digest.to_be_bytes()[0]
    }

    /// The upper 32 bits of the [state digest](Self::state_digest). The URL of a shared run opens at a chosen position,
    /// and stores the value that these bits had there. A replay compares the value to verify that it has reached the
    /// same state.
    #[must_use]
    pub fn short_digest(&self) -> u32 {
        (self.state_digest() >> 32) as u32
    }

    /// A hash of all state that affects later steps.
    #[must_use]
    pub fn state_digest(&self) -> u64 {
        let mut out = Encoder::new(self.scratch.protocol_encoder.is_preview);
        self.encode(&mut out);
        out.digest(0)
    }

    /// Encodes all state that affects later steps.
    pub fn encode(&self, out: &mut Encoder) {
        out.u64(self.time.now_us());
        out.u64(self.steps);
        if let Some(OpenStep { replica, tasks_run }) = self.open_step {
            out.u8(replica.0);
            out.u32(tasks_run);
        }
        for (member, random) in self.members.iter().zip(&self.random) {
            random.encode(out);
            match member {
                Member::Up(driver) => {
                    out.u8(1);
                    driver.encode(out);
                }
                Member::Down { disk, timers, tasks, .. } => {
                    out.u8(0);
                    disk.encode(out);
                    // The preview release, which preceded version 1.0, did not keep these numbers while a node was
                    // down.
                    if !out.is_preview {
                        timers.encode(out);
                        out.u64(*tasks);
                    }
                }
                Member::Moving => out.u8(2),
            }
        }
        self.network.encode(out);
        for clock in &self.clocks {
            out.u64(clock.since_us);
            out.u64(clock.offset_us);
            out.u32(clock.rate_ppm);
        }
        for client in &self.clients {
            client.encode(out);
        }
        self.pending_requests.encode(out);
        // Older releases did not have the next three lists. `Encoder::later` writes a tag and the list's length, but
        // nothing if the length is 0. A run that does not use the lists therefore keeps its old digest.
        out.later(1, self.periodic_syncs.len() as u64, 0);
        for sync in &self.periodic_syncs {
            sync.encode(out);
        }
        out.later(2, self.workloads.len() as u64, 0);
        for workload in &self.workloads {
            workload.encode(out);
        }
        out.later(3, self.backups.len() as u64, 0);
        for backup in &self.backups {
            out.u8(backup.replica.0);
            backup.disk.encode(out);
        }
    }

    #[must_use]
    pub fn digests(&self) -> Digests {
        Digests { state: self.state_digest(), protocol: self.protocol_digest, run: self.run_digest }
    }
}
