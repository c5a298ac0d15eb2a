//! A union-find structure over names. It groups the nodes of one cluster, and the addresses of one server.

use std::collections::BTreeMap;

#[derive(Default)]
pub(crate) struct DisjointSets {
    index_by_name: BTreeMap<String, usize>,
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
    pub(crate) fn find(&self, name: &str) -> Option<usize> {
        Some(self.root(*self.index_by_name.get(name)?))
    }

    /// Returns the name's set, which is a new one if the name is new.
    pub(crate) fn find_or_add(&mut self, name: &str) -> usize {
        self.find(name).unwrap_or_else(|| {
            let index = self.parents.len();
            self.index_by_name.insert(name.to_owned(), index);
            self.parents.push(index);
            self.subtree_sizes.push(1);
            index
        })
    }

    pub(crate) fn join(&mut self, first_name: &str, second_name: &str) {
        let mut roots = [self.find_or_add(first_name), self.find_or_add(second_name)];
        roots.sort_by_key(|&root| self.subtree_sizes[root]);
        let [smaller_root, larger_root] = roots;
        if smaller_root != larger_root {
            self.parents[smaller_root] = larger_root;
            self.subtree_sizes[larger_root] += self.subtree_sizes[smaller_root];
        }
    }
}
