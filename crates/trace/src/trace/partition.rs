//! A union-find structure over names. It groups the nodes of one cluster, and the addresses of one server.

use std::collections::BTreeMap;

#[derive(Default)]
pub(super) struct Partition {
    places: BTreeMap<String, usize>,
    /// The parent of each name in its set's tree. A root is its own parent.
    parents: Vec<usize>,
    subtree_sizes: Vec<usize>,
}

impl Partition {
    fn root(&self, mut place: usize) -> usize {
        while self.parents[place] != place {
            place = self.parents[place];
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
            let place = self.parents.len();
            self.places.insert(name.to_owned(), place);
            self.parents.push(place);
            self.subtree_sizes.push(1);
            place
        })
    }

    pub(super) fn join(&mut self, one: &str, other: &str) {
        let mut roots = [self.add(one), self.add(other)];
        roots.sort_by_key(|&root| self.subtree_sizes[root]);
        let [small, large] = roots;
        if small != large {
            self.parents[small] = large;
            self.subtree_sizes[large] += self.subtree_sizes[small];
        }
    }
}
