//! Digests: hashes of a simulation's state and events, which verify that a replay matches the original run.
//!
//! A shared link or a saved file stores a run's inputs and parts of its digests. Opening it replays the run, and a
//! different digest shows that the replay has diverged.
//!
//! A digest is the XXH64 hash of the bytes in an [`Encoder`]. Each type writes its fields in an explicit little-endian
//! layout, so the result does not depend on the platform, on derived traits or on hash map order.
//!
//! # Invariants
//!
//! Existing links must keep their digests, so a layout can be extended but not changed. A new field is written after a
//! *tag*, a byte that identifies the field. It is omitted while it has its default, the value that it implicitly had in
//! all older runs. See [`Encoder::later`] and `docs/maintaining/link-format.md` before adding a field.

use xxhash_rust::xxh64::xxh64;

/// Collects the bytes of a *digest*: a hash that verifies that a replay matches the original run.
///
/// A *state digest* covers all state that affects a simulation's future. A *protocol digest* covers only the protocol's
/// actions, such as the messages that it sends, regardless of how they were divided into tasks.
#[derive(Clone, Debug, Default)]
pub struct Encoder {
    bytes: Vec<u8>,
    /// Whether to write the older layout of the preview, the release before 1.0, in order to verify a run that was
    /// recorded with it.
    pub(crate) is_preview: bool,
}

impl Encoder {
    pub(crate) fn new(is_preview: bool) -> Self {
        Self { bytes: Vec::new(), is_preview }
    }

    #[inline]
    pub fn clear(&mut self) {
        self.bytes.clear();
    }

    #[inline]
    pub fn u8(&mut self, value: u8) {
        self.bytes.push(value);
    }

    /// Appends an executor task's number and kind. This runs for every task, so it uses a single write for speed.
    #[inline]
    pub fn task(&mut self, number: u64, kind: u8) {
        let mut all = [kind; 9];
        all[..8].copy_from_slice(&number.to_le_bytes());
        self.bytes.extend_from_slice(&all);
    }

    /// Appends several bytes in a single write.
    #[inline]
    pub(crate) fn bytes<const N: usize>(&mut self, bytes: [u8; N]) {
        self.bytes.extend_from_slice(&bytes);
    }

    #[inline]
    pub fn u32(&mut self, value: u32) {
        self.bytes.extend_from_slice(&value.to_le_bytes());
    }

    #[inline]
    pub fn u64(&mut self, value: u64) {
        self.bytes.extend_from_slice(&value.to_le_bytes());
    }

    /// Appends a signed number in two's complement.
    #[inline]
    pub fn i64(&mut self, value: i64) {
        self.bytes.extend_from_slice(&value.to_le_bytes());
    }

    /// Appends a flag as one byte.
    #[inline]
    pub fn bool(&mut self, value: bool) {
        self.u8(u8::from(value));
    }

    /// Appends a presence flag, followed by the value if there is one.
    #[inline]
    pub fn option(&mut self, value: Option<u64>) {
        self.bool(value.is_some());
        if let Some(value) = value {
            self.u64(value);
        }
    }

    /// Appends a field that older versions did not have, preceded by the `tag` byte that identifies it. Appends nothing
    /// if `value` equals `default`, the value that the field implicitly had in those versions.
    pub fn later(&mut self, tag: u8, value: u64, default: u64) {
        if value != default {
            self.u8(tag);
            self.u64(value);
        }
    }

    /// The hash of the collected bytes. The `previous` digest seeds the hash, so that a digest can be extended event by
    /// event.
    #[must_use]
    #[inline]
    pub fn digest(&self, previous: u64) -> u64 {
        xxh64(&self.bytes, previous)
    }
}
