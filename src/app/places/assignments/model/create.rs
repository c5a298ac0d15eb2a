//! The form in which a lecturer creates an [assignment](crate::app::places::assignments): a title, the number of
//! problems of each kind, and the lessons' challenges to include.

use super::assignment::{Assignment, KINDS};
use super::pages::AssignmentPage;
use crate::app::common::model::environment::PageEnvironment;
use crate::practice::Kind;

#[derive(Clone, Debug)]
pub enum CreateMsg {
    Title(String),
    Count(Kind, String),
    /// Adds or removes the challenge with this key.
    Toggle(u32),
    Submit,
}

#[derive(Debug)]
pub struct Create {
    pub title: String,
    /// The number of problems of each of the [`KINDS`], as typed.
    pub counts: [String; 6],
    pub challenges: Vec<u32>,
    pub shows_error: bool,
}

impl Default for Create {
    fn default() -> Self {
        Self {
            title: String::new(),
            counts: KINDS.map(|kind| if kind == Kind::Node { "0" } else { "2" }.to_owned()),
            challenges: Vec::new(),
            shows_error: false,
        }
    }
}

impl Create {
    /// Returns the lecturer's page once the assignment is created.
    pub fn update(&mut self, msg: CreateMsg, outside: &mut dyn PageEnvironment) -> Option<AssignmentPage> {
        match msg {
            CreateMsg::Title(text) => self.title = text,
            CreateMsg::Count(kind, text) => self.counts[kind as usize] = text,
            CreateMsg::Toggle(key) if self.challenges.contains(&key) => self.challenges.retain(|&it| it != key),
            CreateMsg::Toggle(key) => self.challenges.push(key),
            CreateMsg::Submit => match Assignment::new(&self.counts, &self.challenges, outside.random_seed()) {
                Ok(assignment) => {
                    return Some(AssignmentPage::Collect(assignment, std::mem::take(self).title.trim().to_owned()));
                }
                Err(_) => self.shows_error = true,
            },
        }
        None
    }
}
