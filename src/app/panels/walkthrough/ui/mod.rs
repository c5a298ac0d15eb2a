//! The Yew components of the walkthrough editor.

pub mod agenda;
pub mod choices;
pub mod editor;
mod goal;
mod lesson;
mod step_form;
mod step_list;
