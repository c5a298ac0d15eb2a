//! The scenarios that have a card below the lessons. Their text is in `<language>.toml`.

mod figures;

use crate::files;
use raftwerk::lesson::Lesson;
use raftwerk::lesson::walkthrough::Walkthrough;
use raftwerk::scenario::Run;

/// The `Lesson::path` of a scenario.
const PATH: usize = 6;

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

/// A card without chapters, which links to `still`.
pub fn card(name: &str) -> Lesson {
    let walkthrough =
        |steps: Result<_, String>| Walkthrough::new(String::new(), steps.expect(name)).link().expect(name);
    let still = match name {
        "figure-7" => walkthrough(figures::seven()),
        "figure-8" => walkthrough(figures::eight()),
        _ => Run::from_json(&files::read(format!("scenarios/{name}.json"))).expect("a valid scenario").to_link(),
    };
    Lesson {
        name: name.to_owned(),
        path: PATH,
        minutes: 0,
        still,
        next: String::new(),
        chapters: Vec::new(),
        variants: Vec::new(),
    }
}

/// What each step of a walkthrough refers to.
pub fn references(name: &str) -> &'static [&'static str] {
    match name {
        "figure-7" => &["log", "log", "log nextIndex", "log nextIndex", "log"],
        "figure-8" => &["entry-2", "entry-2", "entry-2", "entry-2", "entry-2 entry-3"],
        _ => &[],
    }
}
