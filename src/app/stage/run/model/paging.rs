//! *Back* and the forward button, with which the bottom bar leads through a lesson, a walkthrough or an election.
//!
//! Both are pressed many times in a row, so they are always there. Where one has nothing to do, it has no effect. The
//! forward button never leaves, undoes or gives up a question: those actions stand beside the text.

use crate::app::stage::run::model::effect::Effect;
use crate::label;

#[derive(Clone, Debug)]
pub struct Paging {
    pub back: Option<Effect>,
    pub forward: Option<Effect>,
    pub forward_text: String,
    /// Whether going forward is the page's main action. It is not while an optional task is open, for example.
    pub is_forward_primary: bool,
}

impl Default for Paging {
    fn default() -> Self {
        Self { back: None, forward: None, forward_text: label!("page-continue"), is_forward_primary: false }
    }
}
