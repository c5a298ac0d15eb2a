//! A *move* is what one press of a button did to a run, such as a timeout, a write, a partition or a round of
//! deliveries. A run stores only the resulting actions, so its moves are derived from those.
//!
//! | File | Job |
//! |---|---|
//! | `round`, `side_effects` | Turn a press into actions |
//! | `series` | Groups the actions again, without replaying the run |
//! | `derive` | Looks at the cluster before each series, to tell what the user meant |
//! | `repeat` | Makes the same moves in a run that goes differently |
//!
//! Different presses can leave the same actions. Delivering every message singly, in the order in which they are due,
//! counts as a round, and dropping only messages that the next partition would have dropped counts as part of it.

mod derive;
mod repeat;
pub mod round;
mod series;
pub mod side_effects;

pub use derive::{Move, MoveKind, moves_between, recorded_wave_length};
pub use repeat::{FailedMove, Hindrance, Repetition};
pub use series::{Series, SeriesKind, is_forced_timeout, series_at, series_of, starts_something};
