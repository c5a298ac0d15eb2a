//! Generates the runs of the story *Invent Raft*, and of the short tour. See `docs/maintaining/story.md`.
//!
//! The story builds an auction service, whose writes are the bids of Alice and Bob. In each of its parts, the student
//! *attacks* the current design until it shows a flaw, and chooses one of three *repairs*. A *trial* shows how each
//! repair fares, and in the *retest* the student attacks the right one.

mod copies;
mod cues;
mod design;
mod elections;
mod logs;
mod raft;
mod tour;

use raftwerk::internal::lesson::story::Chapter;

/// The path and content of a JSON file with one chapter per line, each with the index of its part.
fn json_file(name: &str, parts: impl IntoIterator<Item = Vec<Chapter>>) -> (String, String) {
    let assign_part =
        |(part, chapters): (usize, Vec<Chapter>)| chapters.into_iter().map(move |chapter| Chapter { part, ..chapter });
    let chapters = parts.into_iter().enumerate().flat_map(assign_part);
    let lines: Vec<_> = chapters.map(|chapter| serde_json::to_string(&chapter).expect("plain data")).collect();
    (format!("lessons/{name}.json"), format!("[\n{}\n]\n", lines.join(",\n")))
}

/// The path and the content of each generated file.
pub fn generate() -> [(String, String); 2] {
    let story_parts = [
        copies::one_server(),
        copies::backup(),
        copies::waiting_for_both(),
        copies::going_on_alone(),
        elections::free_voting(),
        elections::equal_timeouts(),
        logs::anyone_may_win(),
        logs::blind_appends(),
        logs::counting_copies(),
        raft::raft(),
    ];
    [json_file("story", story_parts), json_file("tour", tour::parts())]
}
