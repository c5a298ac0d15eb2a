//! Holds the page so that components can read it, but can change it only with a message.

use crate::app::common::ui::browser::Browser;
use crate::app::shell::model::message::PageMsg;
use crate::app::{Draws, Page};
use std::ops::Deref;

/// It is empty only after [`Model::leave`].
pub struct Model(Option<Page>);

impl Model {
    pub const fn new(page: Page) -> Self {
        Self(Some(page))
    }

    /// `words` is the length of the current narration.
    pub fn send(&mut self, msg: PageMsg, words: usize) -> Draws {
        self.0.as_mut().map_or(Draws::Nothing, |page| page.handle(msg, words, &mut Browser))
    }

    /// Saves the page and gives it up.
    pub fn leave(&mut self) -> Option<Page> {
        self.send(PageMsg::Leave, 0);
        self.0.take()
    }
}

impl Deref for Model {
    type Target = Page;

    fn deref(&self) -> &Page {
        self.0.as_ref().expect("the root component is mounted")
    }
}
