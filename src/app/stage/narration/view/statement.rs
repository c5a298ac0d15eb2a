//! A headline, with what the rest of the page needs to know about it.

use crate::cause::Focus;
use crate::explain::stall::Stall;
use crate::text::Sentence;

pub(crate) struct Statement {
    pub text: Sentence,
    /// What *Why?* explains first.
    pub focus: Focus,
    /// The lesson that explains it.
    pub lesson_id: Option<&'static str>,
    /// Why the write in the headline is lost.
    pub loss_explanation: Option<Sentence>,
    /// The stall that the headline reports.
    pub stall: Option<Stall>,
    /// Whether it reports a result, and not the present state.
    pub is_news: bool,
    /// Whether it is short and plain enough for any [`Remark`].
    pub admits_remark: bool,
}

/// A sentence that the headline has besides its [`Statement`]. A cause comes before it, and anything else after it.
pub(super) enum Remark {
    Before(Sentence),
    After(Sentence),
}

impl Statement {
    pub const fn new(text: Sentence, focus: Focus, lesson_id: Option<&'static str>) -> Self {
        Self { text, focus, lesson_id, loss_explanation: None, stall: None, is_news: false, admits_remark: false }
    }
}
