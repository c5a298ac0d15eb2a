//! The state that the features of the [stage](crate::app::stage) share. [`context`] reads it, [`effect`] lists the
//! changes that a feature can request, and [`control`] makes them.

pub mod addition;
pub mod branch_message;
pub mod compared_link;
pub mod comparison;
mod concealment;
pub mod context;
pub mod control;
pub mod controls;
pub mod effect;
pub mod emphasis;
pub mod ending;
pub mod goal;
pub mod lesson_player;
pub mod live_question;
pub mod membership;
pub mod offer;
pub mod option_change;
pub mod paging;
pub mod passage;
pub mod possible_actions;
pub mod protocol_view;
pub mod question;
pub mod reader;
pub mod references;
mod result;
pub mod rhythm;
pub mod rule_trial;
pub mod scenario_chapters;
pub mod side_effects;
pub mod subject_actions;
pub mod toolbar;
pub mod toolbar_state;
mod undo;
pub mod view_state;
