//! The ready-made runs that the page lists below the lessons. Two are walkthroughs of figures from the paper, and the
//! others are read from `scenarios/`. Their text is in `<language>.toml`.

mod figures;

use crate::files;
use raftwerk::internal::lesson::file::LessonEntry;
use raftwerk::internal::lesson::walkthrough::Walkthrough;
use raftwerk::scenario::Run;

/// The heading (`Lesson::topic`) under which the scenarios are listed.
const SCENARIO_TOPIC: usize = 6;

pub const ALL: [&str; 8] = [
    "figure-7",
    "figure-8",
    "figure-8d",
    "figure-8e",
    "chain-of-three",
    "tails-on-a-triangle",
    "one-way-out",
    "bad-network",
];

/// A scenario's entry in the list: a lesson without chapters, which opens the link of its thumbnail.
pub fn entry(name: &str) -> LessonEntry {
    let walkthrough_link =
        |steps: Result<_, String>| Walkthrough::new(String::new(), steps.expect(name)).link().expect(name);
    let link = match name {
        "figure-7" => walkthrough_link(figures::figure_7()),
        "figure-8" => walkthrough_link(figures::figure_8()),
        _ => Run::from_json(&files::read(format!("scenarios/{name}.json"))).expect("a valid scenario").to_link(),
    };
    LessonEntry { name: name.to_owned(), topic: SCENARIO_TOPIC, thumbnail_link: link, ..LessonEntry::default() }
}

/// What each step of a walkthrough needs on screen, such as the logs or the entry at index 2.
pub fn on_screen(name: &str) -> &'static [&'static str] {
    match name {
        "figure-7" => &["log", "log", "log nextIndex", "log nextIndex", "log"],
        "figure-8" => &["entry-2", "entry-2", "entry-2", "entry-2", "entry-2 entry-3"],
        _ => &[],
    }
}
