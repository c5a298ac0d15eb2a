//! Computes the cluster view as plain data. [`scene`] says what is shown, and [`layout`] and [`arrows`] say where.

pub mod arrows;
pub mod badges;
pub mod ballot;
pub mod bands;
pub mod captions;
pub mod carried_entries;
mod client_layout;
pub mod client_placement;
pub mod clients;
pub mod content;
mod cuts;
mod fact_texts;
pub mod field_texts;
pub mod key;
pub mod layout;
pub mod lesson_notes;
pub mod lines;
pub mod messages;
pub mod narrated;
pub mod node_layout;
pub mod note_place;
pub mod notes;
pub mod partitions;
pub mod placement;
mod reads;
pub mod receipts;
pub mod request_receipt;
pub mod requests;
pub mod ring;
pub mod scene;
pub mod shapes;
pub mod space;
mod wall_layout;
pub mod walls;

#[cfg(test)]
mod picture_tests;
#[cfg(test)]
mod tests;
