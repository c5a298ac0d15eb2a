//! A list together with a second list that is derived from it on demand and cached.
//!
//! [`History`](super::History) stores `Action`s, but its older public methods return a borrowed slice of only those
//! that are `Command`s. The cache owns that slice.

use std::ops::{Deref, DerefMut};
use std::sync::OnceLock;

/// A `List`, and the cached `Item`s derived from it. It dereferences to the `List`. Mutable access clears the cache,
/// and a clone starts with an empty one.
#[derive(Debug)]
pub(super) struct Cached<List, Item> {
    list: List,
    cache: OnceLock<Vec<Item>>,
}

impl<List, Item> Cached<List, Item> {
    /// The derived list. `compute` is called only if it is not cached.
    pub fn view(&self, compute: impl FnOnce(&List) -> Vec<Item>) -> &[Item] {
        self.cache.get_or_init(|| compute(&self.list))
    }
}

impl<List, Item> From<List> for Cached<List, Item> {
    fn from(list: List) -> Self {
        Self { list, cache: OnceLock::new() }
    }
}

impl<List: Clone, Item> Clone for Cached<List, Item> {
    fn clone(&self) -> Self {
        self.list.clone().into()
    }
}

impl<List, Item> Deref for Cached<List, Item> {
    type Target = List;

    fn deref(&self) -> &List {
        &self.list
    }
}

impl<List, Item> DerefMut for Cached<List, Item> {
    fn deref_mut(&mut self) -> &mut List {
        self.cache.take();
        &mut self.list
    }
}
