//! The challenge.

use crate::challenges::prelude::*;

pub fn design() -> Design {
    Design {
        limit_ms: 10_000,
        goal: vec![Steady(3)],
        refers_to: "sequence",
        ..among(
            [(150, 300), (200, 350), (2_000, 4_000), (15_000, 30_000)].map(|it| with_timing(3, it, (200, 250))).into(),
            2,
        )
    }
}
