//! Holds the page so that components can read it, but can change it only with a message.

use crate::app::common::ui::browser::Browser;
use crate::app::shell::model::message::PageMsg;
use crate::app::{Draws, Page};
use std::ops::Deref;

pub struct Model(Page);

impl Model {
    pub const fn new(page: Page) -> Self {
        Self(page)
    }

    /// `words` is the length of the current narration.
    pub fn send(&mut self, msg: PageMsg, words: usize) -> Draws {
        self.0.handle(msg, words, &mut Browser)
    }
}

impl Deref for Model {
    type Target = Page;

    fn deref(&self) -> &Page {
        &self.0
    }
}
