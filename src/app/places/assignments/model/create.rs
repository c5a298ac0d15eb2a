//! The form in which a lecturer creates an [assignment](crate::app::places::assignments): a title, the number of
//! problems of each kind, and the lessons' challenges to include. The students' link of an existing assignment leads
//! from here to its results.

use super::assignment::{Assignment, KINDS};
use super::pages::AssignmentPage;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::model::route::Route;
use crate::label;
use crate::practice::Kind;

#[derive(Clone, Debug)]
pub enum CreateMsg {
    Title(String),
    Count(Kind, String),
    /// Adds or removes the challenge with this key.
    ToggleChallenge(u32),
    Submit,
    /// The students' link of an existing assignment, as typed.
    Link(String),
    /// Opens the page that collects the results for that link.
    Collect,
}

#[derive(Debug)]
pub struct CreateForm {
    pub title: String,
    /// The number of problems of each of the [`KINDS`], as typed.
    pub count_texts: [String; 6],
    pub challenge_keys: Vec<u32>,
    /// Whether an invalid form shows its error, which it does only after the first attempt to submit it.
    pub shows_error: bool,
    pub link: String,
    /// Why `link` could not be opened.
    pub link_error: Option<String>,
}

impl Default for CreateForm {
    fn default() -> Self {
        Self {
            title: String::new(),
            count_texts: KINDS.map(|kind| if kind == Kind::Node { "0" } else { "2" }.to_owned()),
            challenge_keys: Vec::new(),
            shows_error: false,
            link: String::new(),
            link_error: None,
        }
    }
}

impl CreateForm {
    /// Returns the lecturer's page once an assignment is created or opened.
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
            CreateMsg::Link(text) => (self.link, self.link_error) = (text, None),
            CreateMsg::Collect => match collect_page(&self.link) {
                Ok(page) => {
                    self.link.clear();
                    return Some(page);
                }
                Err(error) => self.link_error = Some(error),
            },
        }
        None
    }
}

/// The lecturer's page of the assignment in a link. The error is a message for the user.
fn collect_page(link: &str) -> Result<AssignmentPage, String> {
    // The link ends in its checksum, so what follows is punctuation. `repairQuery` in `www/early.js` removes that from
    // the links that the page opens, but does not see this field.
    let link = link.trim_end_matches(|character: char| !character.is_alphanumeric());
    match AssignmentPage::from_subject(&Route::parse(link).subject).transpose()? {
        Some(AssignmentPage::Solve(assignment, title) | AssignmentPage::Collect(assignment, title)) => {
            Ok(AssignmentPage::Collect(assignment, title))
        }
        Some(AssignmentPage::Create) | None => Err(label!("assignment-not-a-link")),
    }
}
