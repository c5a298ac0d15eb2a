//! Disjoint sets of names.

use std::collections::BTreeMap;

#[derive(Default)]
pub(super) struct Partition {
    places: BTreeMap<String, usize>,
    /// The parent of each name in its set's tree, and the size of the subtree.
    tree: Vec<(usize, usize)>,
}

impl Partition {
    fn root(&self, mut place: usize) -> usize {
        while self.tree[place].0 != place {
            place = self.tree[place].0;
        }
        place
    }

    /// A number that identifies the name's set until the next [`Self::join`].
    pub(super) fn set(&self, name: &str) -> Option<usize> {
        Some(self.root(*self.places.get(name)?))
    }

    /// Returns the name's set, which is a new one if the name is new.
    pub(super) fn add(&mut self, name: &str) -> usize {
        self.set(name).unwrap_or_else(|| {
            let place = self.tree.len();
            self.places.insert(name.to_owned(), place);
            self.tree.push((place, 1));
            place
        })
    }

    pub(super) fn join(&mut self, one: &str, other: &str) {
        let mut roots = [self.add(one), self.add(other)];
        roots.sort_by_key(|&root| self.tree[root].1);
        let [small, large] = roots;
        if small != large {
            self.tree[small].0 = large;
            self.tree[large].1 += self.tree[small].1;
        }
    }
}
