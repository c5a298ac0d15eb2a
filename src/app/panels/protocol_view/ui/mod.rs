//! The Yew components of the *Protocol* view.

pub mod panels;
