//! Components.

pub mod glossary;
pub mod legend;
