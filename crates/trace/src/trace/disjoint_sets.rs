//! A union-find structure over names. It groups the nodes of one cluster, and the addresses of one server.

use std::collections::BTreeMap;

#[derive(Default)]
pub(super) struct DisjointSets {
    indexes: BTreeMap<String, usize>,
    /// The parent of each name in its set's tree. A root is its own parent.
    parents: Vec<usize>,
    subtree_sizes: Vec<usize>,
}

impl DisjointSets {
    fn root(&self, mut index: usize) -> usize {
        while self.parents[index] != index {
            index = self.parents[index];
        }
        index
    }

    /// A number that identifies the name's set until the next [`Self::join`].
    pub(super) fn find(&self, name: &str) -> Option<usize> {
        Some(self.root(*self.indexes.get(name)?))
    }

    /// Returns the name's set, which is a new one if the name is new.
    pub(super) fn add(&mut self, name: &str) -> usize {
        self.find(name).unwrap_or_else(|| {
            let index = self.parents.len();
            self.indexes.insert(name.to_owned(), index);
            self.parents.push(index);
            self.subtree_sizes.push(1);
            index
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
