//! The title of the browser tab, which also names bookmarks and history entries.

use super::{App, PracticePage};
use crate::app::common::model::route::Screen;
use crate::app::places::practice::model::kind_name;
use crate::label;
use crate::report::wording::{self, PRODUCT};
use crate::scenario::plain;
use crate::session::Session;

/// Titles that users wrote are cut to this length by [`plain`].
const CHARACTERS_MAX: usize = 80;

fn practice_title(page: &PracticePage) -> String {
    match page {
        PracticePage::Problems(request) => {
            let subtitle = match request.worksheet_size {
                None => label!("practice-number", seed = request.seed.unwrap_or(0)),
                Some(_) if request.shows_answer_key => label!("practice-key"),
                Some(_) => label!("practice-worksheet"),
            };
            format!("{} · {subtitle}", kind_name(request.kind))
        }
        PracticePage::Assignment(page) => page.heading(),
        PracticePage::Invalid(..) => label!("practice-title"),
    }
}

fn screen_title(screen: Screen) -> Option<String> {
    Some(match screen {
        Screen::Welcome => return None,
        Screen::Lessons | Screen::PathEnd => label!("lessons-title"),
        Screen::WhatIf => label!("what-if"),
        Screen::CheckLogs | Screen::LogReport | Screen::LogReplay => label!("trace-open"),
        Screen::Help => label!("navigation-help"),
        Screen::StateEditor => label!("panel-custom-initial-state"),
    })
}

/// The run's title, or else its question, or else its protocol and size.
fn run_title(session: &Session) -> String {
    let run = session.base();
    // A link with a question for its recipient stores it as the only chapter.
    let question = if let [question] = run.chapters.as_slice() { question.text.as_str() } else { "" };
    let possible_titles = [&run.title, question].map(|text| plain(text, CHARACTERS_MAX));
    possible_titles.into_iter().find(|text| !text.is_empty()).unwrap_or_else(|| {
        label!("title-cluster", protocol = wording::words(session).protocol, count = session.sim().ids().count())
    })
}

impl App {
    /// The name of what is on screen, followed by that of the product: "Lessons · Raftwerk".
    pub fn title(&self) -> String {
        let page = &self.page;
        let content_title = match (&self.place_states.practice_page, page.screen()) {
            (Some(practice_page), _) => Some(practice_title(practice_page)),
            (None, Some(screen)) => screen_title(screen),
            _ if self.awaits_lesson() => Some(label!("lessons-title")),
            _ if page.runs.election().is_some() => Some(label!("welcome-election")),
            (None, None) => {
                let lesson_title = page.lesson_player.course().map(|course| plain(course.title(), CHARACTERS_MAX));
                lesson_title.filter(|title| !title.is_empty()).or_else(|| page.session().map(run_title))
            }
        };
        content_title.map_or_else(|| PRODUCT.to_owned(), |content_title| format!("{content_title} · {PRODUCT}"))
    }
}
