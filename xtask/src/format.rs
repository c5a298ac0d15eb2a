//! Formats the Rust sources with rustfmt, and the markup in `html!`, which rustfmt skips, with yew-fmt.

use crate::process::{cargo, combine_results, command, root, run};
use crate::tools;
use anyhow::Result;
use walkdir::{DirEntry, WalkDir};

/// One nested element per line, and inline styles as they are written. rustfmt would warn about these settings in
/// `rustfmt.toml`.
const MARKUP_SETTINGS: &str = r#"yew.use_small_heuristics="Default",yew.format_css=false"#;

pub(crate) fn check() -> Result<()> {
    combine_results([rustfmt(&["--check"]), yew_fmt(&["--check"])])
}

pub(crate) fn fix() -> Result<()> {
    rustfmt(&[])?;
    // Wrapped markup can change the layout of the Rust code around it, which takes a second pass.
    yew_fmt(&[])?;
    yew_fmt(&[])
}

/// A macro declares the modules of the lessons, so rustfmt would not find them by itself.
pub(crate) fn rustfmt(options: &[&str]) -> Result<()> {
    let lesson_folders = fs_err::read_dir(root().join("crates/course/src/lessons"))?;
    let lesson_modules =
        lesson_folders.flatten().map(|folder| folder.path().join("mod.rs")).filter(|path| path.exists());
    run(cargo().args(["fmt", "--all"]).args(options).arg("--").args(lesson_modules))
}

fn yew_fmt(options: &[&str]) -> Result<()> {
    let paths = WalkDir::new(root().join("src/app")).into_iter().flatten().map(DirEntry::into_path);
    let markup_files = paths
        .filter(|path| path.extension().is_some_and(|extension| extension == "rs"))
        .filter(|path| fs_err::read_to_string(path).is_ok_and(|source| source.contains("html!")));
    let mut formatter = command(tools::yew_fmt()?.join("yew-fmt"));
    run(formatter.args(["--edition", "2024", "--config", MARKUP_SETTINGS]).args(options).args(markup_files))
}
