//! Work that takes time, and disks that lose data.

mod data_loss;
mod durations;
mod incidents;
mod random;
mod tools;
