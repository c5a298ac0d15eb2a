//! Writes the lessons and the rule demos. Run by `cargo xtask fix`.

use raftwerk_course::{demos, files, lessons, story};

fn main() {
    for (name, content) in lessons::generate().into_iter().chain(demos::generate()).chain([story::generate()]) {
        files::write(name, &content);
    }
}
