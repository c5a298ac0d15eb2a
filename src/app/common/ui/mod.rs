//! The Yew components of several features.

pub mod address;
pub mod bridge;
pub mod browser;
pub mod button;
pub mod clipboard;
pub mod controls;
pub mod dropdown;
pub mod form;
pub mod intersections;
pub mod languages;
pub mod local_link;
pub mod manual;
pub mod more_options;
pub mod number_field;
pub mod number_form;
pub mod recap;
pub mod retry;
pub mod select;
pub mod sentence;
pub mod text_area;
pub mod text_field;
