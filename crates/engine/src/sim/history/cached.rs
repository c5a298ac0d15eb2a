//! A list of actions, with a cache of its commands for the released calls that return a slice.

use std::ops::{Deref, DerefMut};
use std::sync::OnceLock;

/// Mutable access clears the cache.
#[derive(Debug)]
pub(super) struct Cached<List, Item> {
    list: List,
    cache: OnceLock<Vec<Item>>,
}

impl<List, Item> Cached<List, Item> {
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
