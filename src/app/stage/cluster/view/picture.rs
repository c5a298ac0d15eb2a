//! Everything that a cluster view shows: the nodes and messages of a [`Scene`], and the [`Badges`] around each node,
//! such as its vote.

use super::badges::Badges;
use super::scene::Scene;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Picture {
    pub scene: Scene,
    /// By node id.
    pub badges: Vec<Badges>,
}
