//! Encodes state for digests, in an explicit little-endian layout.
//!
//! A digest is the XXH64 hash of the bytes in an [`Encoder`]. It does not depend on the platform, on derived traits or
//! on hash map order.
//!
//! # Invariants
//!
//! Shared links contain digests, so a layout can be extended but not changed. A new field is written under its own tag,
//! and only if it differs from the value that it had in all older runs. See `docs/reference/link-format.md` before
//! adding one.

use xxhash_rust::xxh64::xxh64;

/// Collects the bytes of a digest in a reusable buffer.
#[derive(Clone, Debug, Default)]
pub struct Encoder {
    bytes: Vec<u8>,
    /// Whether to use the layout of the preview release, in order to verify its records.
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

    /// Appends a task's number and kind. Each step has several tasks, so both values are appended in a single write.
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

    /// Appends a field that older versions did not have, under its own `tag`. Appends nothing if `value` equals
    /// `default`, the value that the field implicitly had in those versions.
    pub fn later(&mut self, tag: u8, value: u64, default: u64) {
        if value != default {
            self.u8(tag);
            self.u64(value);
        }
    }

    /// The hash of the collected bytes, with the `previous` digest as its seed.
    #[must_use]
    #[inline]
    pub fn digest(&self, previous: u64) -> u64 {
        xxh64(&self.bytes, previous)
    }
}
