//! A priority queue that can remove any entry, not only the first.
//!
//! It is a binary heap of keys and slot numbers over a slab of entries. Each slot stores its position in the heap, so
//! removing any entry costs O(log n), like adding one. Vacant slots are reused, so the queue does not allocate again
//! for a size that it has already reached. Entries with equal keys are popped in an unspecified but deterministic
//! order, so callers include a sequence number in the key.

/// Identifies an entry while it is in the queue. After that the handle matches nothing, even if its slot is reused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Handle {
    slot: u32,
    generation: u32,
}

impl Handle {
    /// A handle that matches no entry of any queue. It marks a task that is stored outside the heap.
    pub(super) const NOT_IN_HEAP: Self = Self { slot: u32::MAX, generation: 0 };
}

#[derive(Clone, Debug)]
struct Slot<T> {
    /// Incremented when the entry is removed or replaced, which invalidates its handle.
    generation: u32,
    /// The index in the heap, valid while the slot is occupied.
    position: u32,
    entry: Option<T>,
}

/// Entries ordered by key, least first.
#[derive(Clone, Debug)]
pub struct OrderedQueue<K, T> {
    /// A binary min-heap of (key, index in `slots`).
    heap: Vec<(K, u32)>,
    slots: Vec<Slot<T>>,
    /// The indexes of the vacant slots.
    free: Vec<u32>,
}

impl<K, T> Default for OrderedQueue<K, T> {
    #[inline]
    fn default() -> Self {
        Self { heap: Vec::new(), slots: Vec::new(), free: Vec::new() }
    }
}

impl<K: Ord + Copy, T> OrderedQueue<K, T> {
    #[must_use]
    #[inline]
    pub fn len(&self) -> usize {
        self.heap.len()
    }

    #[must_use]
    #[inline]
    pub fn is_empty(&self) -> bool {
        self.heap.is_empty()
    }

    /// Adds an entry.
    ///
    /// # Panics
    /// If the queue would hold more than 2^32 entries.
    #[inline(always)]
    pub fn push(&mut self, key: K, value: T) -> Handle {
        let position = u32::try_from(self.heap.len()).expect("a queue holds fewer than 2^32 entries");
        let slot = if let Some(slot) = self.free.pop() {
            let stored = &mut self.slots[slot as usize];
            stored.position = position;
            stored.entry = Some(value);
            slot
        } else {
            let slot = u32::try_from(self.slots.len()).expect("a queue holds fewer than 2^32 entries");
            self.slots.push(Slot { generation: 0, position, entry: Some(value) });
            slot
        };
        self.heap.push((key, slot));
        self.sift_up(position as usize, (key, slot));
        Handle { slot, generation: self.slots[slot as usize].generation }
    }

    /// The least key.
    #[inline]
    #[must_use]
    pub fn first_key(&self) -> Option<K> {
        self.heap.first().map(|&(key, _)| key)
    }

    /// The least key and its value.
    #[must_use]
    #[inline]
    pub fn first(&self) -> Option<(K, &T)> {
        let &(key, slot) = self.heap.first()?;
        Some((key, self.slots[slot as usize].entry.as_ref()?))
    }

    /// Removes and returns the entry with the least key.
    #[inline]
    pub fn pop(&mut self) -> Option<(K, T)> {
        if self.heap.is_empty() { None } else { Some(self.remove_at(0)) }
    }

    /// The key and value for `handle`, if its entry is still in the queue.
    #[must_use]
    #[inline]
    pub fn get(&self, handle: Handle) -> Option<(K, &T)> {
        let slot = self.slots.get(handle.slot as usize)?;
        if slot.generation != handle.generation {
            return None;
        }
        slot.entry.as_ref().map(|value| (self.heap[slot.position as usize].0, value))
    }

    /// The value for `handle`, if its entry is still in the queue.
    #[inline]
    pub fn get_mut(&mut self, handle: Handle) -> Option<&mut T> {
        let slot = self.slots.get_mut(handle.slot as usize)?;
        if slot.generation != handle.generation {
            return None;
        }
        slot.entry.as_mut()
    }

    /// Removes and returns the entry for `handle`, if it is still in the queue.
    #[inline]
    pub fn remove(&mut self, handle: Handle) -> Option<(K, T)> {
        self.get(handle)?;
        let position = self.slots[handle.slot as usize].position;
        Some(self.remove_at(position as usize))
    }

    /// Replaces the entry for `handle`, which must still be in the queue. Returns the new entry's handle.
    #[inline]
    pub fn replace(&mut self, handle: Handle, key: K, value: T) -> Handle {
        let slot = &mut self.slots[handle.slot as usize];
        assert_eq!(slot.generation, handle.generation, "the entry is still here");
        slot.generation = slot.generation.wrapping_add(1);
        slot.entry = Some(value);
        let (generation, position) = (slot.generation, slot.position as usize);
        self.sift(position, (key, handle.slot));
        Handle { slot: handle.slot, generation }
    }

    /// All entries, in no particular order.
    #[inline]
    pub fn iter(&self) -> impl Iterator<Item = (Handle, K, &T)> {
        self.heap.iter().filter_map(|&(key, slot)| {
            let stored = &self.slots[slot as usize];
            stored.entry.as_ref().map(|value| (Handle { slot, generation: stored.generation }, key, value))
        })
    }

    #[inline(always)]
    fn remove_at(&mut self, position: usize) -> (K, T) {
        let (key, slot) = self.heap.swap_remove(position);
        if let Some(&moved) = self.heap.get(position) {
            self.sift(position, moved);
        }
        let stored = &mut self.slots[slot as usize];
        stored.generation = stored.generation.wrapping_add(1);
        self.free.push(slot);
        (key, stored.entry.take().expect("a slot in the heap is occupied"))
    }

    /// Writes `node` to `position` in the heap, and records that position in its slot.
    #[inline]
    fn put(&mut self, position: usize, node: (K, u32)) {
        self.heap[position] = node;
        self.slots[node.1 as usize].position = to_u32(position);
    }

    /// Fills the hole at `position` with `node`, which belongs there or above.
    #[inline(always)]
    fn sift_up(&mut self, mut position: usize, node: (K, u32)) {
        while position > 0 && node.0 < self.heap[(position - 1) / 2].0 {
            let parent = (position - 1) / 2;
            self.put(position, self.heap[parent]);
            position = parent;
        }
        self.put(position, node);
    }

    /// Fills the hole at `start` with `node`, which may belong above or below it.
    #[inline]
    fn sift(&mut self, start: usize, node: (K, u32)) {
        let mut position = start;
        while let Some(left) = self.heap.get(2 * position + 1) {
            let is_right = self.heap.get(2 * position + 2).is_some_and(|right| right.0 < left.0);
            let child = 2 * position + 1 + usize::from(is_right);
            if self.heap[child].0 >= node.0 {
                break;
            }
            self.put(position, self.heap[child]);
            position = child;
        }
        // A node that did not move down may have to move up.
        if position == start { self.sift_up(position, node) } else { self.put(position, node) }
    }
}

fn to_u32(position: usize) -> u32 {
    u32::try_from(position).expect("a queue holds fewer than 2^32 entries")
}
