//! The challenge.

use crate::challenges::prelude::*;

pub fn design() -> Design {
    Design {
        limit_ms: 2_000,
        goal: vec![leader(0)],
        refers_to: "sequence",
        ..among([(150, 150), (600, 600), (3_000, 6_000), (150, 300)].map(|it| with_timing(5, it, (7, 8))).into(), 3)
    }
}
