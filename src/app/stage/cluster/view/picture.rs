//! A scene together with the marks on its nodes.

use super::badges::Badges;
use super::scene::Scene;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Picture {
    pub scene: Scene,
    /// By node id.
    pub badges: Vec<Badges>,
}
