//! Writes the lessons and the rule demos. Run by `cargo xtask fix`.

use raftwerk_course::{demos, files, lessons};

fn main() {
    for (name, content) in lessons::generate().into_iter().chain(demos::generate()) {
        files::write(name, &content);
    }
}
