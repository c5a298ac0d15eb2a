//! A *move* is what one press of a button did to a run, such as a timeout, a write, a partition or a round of
//! deliveries. A run stores only the resulting commands, so its moves are derived from those.
//!
//! | File | Job |
//! |---|---|
//! | `round`, `side_effects` | Turn a press into commands |
//! | `series` | Groups the commands again, without replaying the run |
//! | `derive` | Looks at the cluster before each series, to tell what the user meant |
//! | `perform` | Makes one move in a run that has gone differently |
//! | `pause` | Runs the events between two such moves |
//! | `repeat` | Repeats the moves literally, for *Why?* |
//! | `turns`, `rerun` | Repeat what the user meant, under other rules |
//! | `correspondence` | Says which node of such a rerun stands for which node of the original |
//! | `deviation` | Says which moves the rerun has made differently, and where the runs have parted |
//! | `elections` | Pairs the elections of two runs by the move that has led to them |
//! | `row`, `results`, `peculiarity` | Set the results of two runs side by side, and find what only one has recorded |
//! | `difference` | Chooses what explains those results |
//!
//! Different presses can leave the same commands. Delivering every message singly, in the order in which they are due,
//! counts as a round, and dropping only messages that the next partition would have dropped counts as part of it.

mod correspondence;
mod derive;
mod deviation;
mod difference;
mod elections;
mod pause;
mod peculiarity;
mod perform;
mod repeat;
mod rerun;
mod results;
pub mod round;
mod row;
mod series;
pub mod side_effects;
mod turns;

pub use derive::{Move, MoveKind, moves_between, recorded_wave_length};
pub use deviation::{Deviation, DeviationKind, Failure, Parting, is_refusal_for_leader};
pub use difference::{Difference, Emphasis};
pub use peculiarity::Peculiarity;
pub use perform::Hindrance;
pub use repeat::{FailedMove, Repetition};
pub use rerun::Rerun;
pub use results::compare;
pub use row::{Cell, Row, Subject, Trigger};
pub use series::{
    Series, SeriesKind, is_forced_timeout, series_at, series_of, simultaneous_timeouts, starts_something,
};
