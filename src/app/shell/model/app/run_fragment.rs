//! Remembers whether the URL's fragment holds a run. Every press asks that, and decoding a long run takes time.

use crate::document::input::single_run;
use std::cell::RefCell;

#[derive(Default)]
struct Checked {
    fragment: String,
    is_run: bool,
}

#[derive(Default)]
pub(super) struct RunFragmentCheck {
    last: RefCell<Checked>,
}

impl RunFragmentCheck {
    pub fn is_run(&self, fragment: &str) -> bool {
        let mut last = self.last.borrow_mut();
        if last.fragment != fragment {
            *last = Checked { fragment: fragment.to_owned(), is_run: single_run(fragment).is_some() };
        }
        last.is_run
    }
}
