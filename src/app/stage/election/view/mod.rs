//! What an [election by hand](crate::app::stage::election) shows.

pub mod picture;
pub mod text;
