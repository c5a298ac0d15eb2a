//! Computes the cluster view as plain data. [`scene`] says what is shown, and [`layout`] and [`arrows`] say where.

pub mod arrows;
pub mod badges;
pub mod ballot;
pub mod ballot_layout;
pub mod bands;
pub mod captions;
pub mod carried_entries;
pub mod client_placement;
pub mod clients;
pub mod layout;
pub mod messages;
pub mod partitions;
pub mod picture;
pub mod placement;
pub mod receipts;
pub mod ring;
pub mod scene;
pub mod shapes;

#[cfg(test)]
mod tests;
