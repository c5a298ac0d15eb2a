//! Writes the lessons and the rule demos. Run by `cargo xtask fix`.

use raftwerk_course::{demos, files, generate, story};
use std::process::ExitCode;

fn main() -> ExitCode {
    match generate::lessons() {
        Ok(lessons) => {
            for (name, content) in lessons.into_iter().chain(demos::generate()).chain(story::generate()) {
                files::write(name, &content);
            }
            ExitCode::SUCCESS
        }
        Err(errors) => {
            eprintln!("{errors}");
            ExitCode::FAILURE
        }
    }
}
