//! Fits the walls and the client between the nodes of a [`SceneLayout`].

use super::client_layout::ClientSide;
use super::cuts::Cutter;
use super::layout::SceneLayout;
use super::partitions::{arcs, side_letters};
use super::placement::float;
use super::ring::Ring;
use super::scene::Scene;
use super::space::Space;
use crate::sim::client_number;

impl SceneLayout {
    /// Lays out the partition, and moves the client out of the way of all walls. Each arc gets a cut, except those on the
    /// client's side. If no node is on that side, the client gets a circle, and the largest side stays uncut. Without a
    /// `ring`, the nodes are in rows, and only get letters.
    pub(super) fn add_walls(&mut self, scene: &Scene, ring: Option<&Ring>) {
        let (sides, client_side) = self.inputs.sides();
        let mut arcs = arcs(&sides);
        let needs_letters = arcs.len() > if ring.is_some() { 2 } else { 0 };
        if let Some(ring) = ring.filter(|_| !scene.groups.is_empty() || !scene.links.is_empty()) {
            let is_client_alone = !sides.contains(&client_side);
            let size = |side: &usize| sides.iter().filter(|&other| other == side).count();
            let inner_side = sides.iter().copied().max_by_key(size).filter(|_| is_client_alone).unwrap_or(client_side);
            arcs.retain(|arc| sides[arc.start] != inner_side);
            let ring_space = Space::of_ring(self);
            let cutter = Cutter {
                ring,
                node_count: sides.len(),
                node_radius: self.radius,
                wall_width: self.wall_width(),
                picture_size: self.picture_size,
                space: &ring_space,
            };
            let mut space = ring_space.clone();
            // The wall on a client's own link moves with it.
            let node_links =
                scene.links.iter().filter(|link| client_number(link.from).or(client_number(link.to)).is_none());
            for (from, to) in node_links.filter_map(|link| self.wall_ends(scene, link)) {
                space.add_link_wall([from, to]);
            }
            let is_reachable: Vec<_> = self.inputs.ring_slots.iter().map(|&slot| sides[slot] == inner_side).collect();
            let circle_radius = is_client_alone.then(|| 1.2 * self.client_radius() + self.wall_width() / 2.0);
            let neighbours = (0..sides.len()).map(|position| [position, (position + 1) % sides.len()]);
            let outer_links: Vec<_> = neighbours
                .filter(|ends| ends.iter().any(|&position| sides[position] == inner_side))
                .map(|ends| ends.map(|position| ring.point_at(float(position), 1.0)))
                .collect();
            let side = ClientSide { is_reachable: &is_reachable, outer_links: &outer_links, circle_radius };
            let placed = scene.client.is_some().then(|| self.place_client(&space, &cutter, &arcs, &side)).flatten();
            let (lines, client) =
                placed.unwrap_or_else(|| (cutter.choices(&arcs).next().unwrap_or_default(), ring.client_position()));
            (self.partition_lines, self.client) = (lines, Some(client));
            if let Some(radius) = circle_radius {
                self.partition_lines.add_circle(client, radius);
            }
        }
        if needs_letters {
            self.partition_lines.letters = side_letters(&sides);
        }
    }
}
