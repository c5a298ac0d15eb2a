//! Practice problems. `RAFTWERK_SEEDS=1000` tests that many seeds of each kind.

mod figure_2;
mod page;
mod problems;
mod review;
