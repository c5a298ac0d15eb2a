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
    ToggleChallenge(u32),
    Submit,
}

#[derive(Debug)]
pub struct CreateForm {
    pub title: String,
    /// The number of problems of each of the [`KINDS`], as typed.
    pub count_texts: [String; 6],
    pub challenge_keys: Vec<u32>,
    /// Whether an invalid form shows its error, which it does only after the first attempt to submit it.
    pub shows_error: bool,
}

impl Default for CreateForm {
    fn default() -> Self {
        Self {
            title: String::new(),
            count_texts: KINDS.map(|kind| if kind == Kind::Node { "0" } else { "2" }.to_owned()),
            challenge_keys: Vec::new(),
            shows_error: false,
        }
    }
}

impl CreateForm {
    /// Returns the lecturer's page once the assignment is created.
    pub fn update(&mut self, msg: CreateMsg, environment: &mut dyn PageEnvironment) -> Option<AssignmentPage> {
        match msg {
            CreateMsg::Title(text) => self.title = text,
            CreateMsg::Count(kind, text) => self.count_texts[kind as usize] = text,
            CreateMsg::ToggleChallenge(key) if self.challenge_keys.contains(&key) => {
                self.challenge_keys.retain(|&other_key| other_key != key);
            }
            CreateMsg::ToggleChallenge(key) => self.challenge_keys.push(key),
            CreateMsg::Submit => {
                match Assignment::new(&self.count_texts, &self.challenge_keys, environment.random_seed()) {
                    Ok(assignment) => {
                        return Some(AssignmentPage::Collect(assignment, std::mem::take(self).title.trim().to_owned()));
                    }
                    Err(_) => self.shows_error = true,
                }
            }
        }
        None
    }
}
