//! Rewrites the generated files and pictures, which the tests otherwise check.

use crate::browsers::{node_test, nodejs};
use crate::build::{quick_site, release_site};
use crate::native::{cargo_for_product, cargo_test};
use crate::process::{run, step, target_dir};
use crate::test::cargo_test_crates;
use crate::tools::require_nodejs;
use crate::{format, go};
use anyhow::Result;
use std::process::Command;

/// Formats the code and rewrites the generated files. With `RAFTWERK_WRITE`, a test writes the file that it otherwise
/// checks.
pub(crate) fn regenerate() -> Result<()> {
    format::fix()?;
    go::format()?;
    let generating_tests =
        ["figures::", "partial_connectivity::", "links::", "scenarios::", "trace::", "transcripts::", "generated::"];
    run(cargo_test_crates().env("RAFTWERK_WRITE", "1"))?;
    run(cargo_test().arg("--lib").env("RAFTWERK_WRITE", "1"))?;
    run(cargo_test().args(["--tests", "--"]).args(generating_tests).env("RAFTWERK_WRITE", "1"))?;
    // The lesson list includes scenarios, so it comes last.
    regenerate_lessons()
}

/// Rewrites the lessons and the rule demos from their scripts, then checks them against their text. Also refreshes
/// the record of translations, which fails if only the English of a text has changed.
pub(crate) fn regenerate_lessons() -> Result<()> {
    format::rustfmt(&[])?;
    // `cargo run` would resolve features without the dev-dependencies, and compile the library a second time.
    run(cargo_for_product("build").args(["--bin", "generate-course", "--test", "app"]))?;
    run(&mut Command::new(target_dir().join("debug/generate-course")))?;
    run(cargo_test().args(["--test", "app", "lessons::"]))?;
    run(cargo_test().args(TRANSLATION_TESTS).env("RAFTWERK_WRITE", "1"))
}

const TRANSLATION_TESTS: [&str; 3] = ["--test", "app", "text::translations::"];

/// Records every translation as matching its present English text.
pub(crate) fn confirm_translations() -> Result<()> {
    run(cargo_test().args(TRANSLATION_TESTS).env("RAFTWERK_CONFIRM_TRANSLATIONS", "1"))
}

/// Rewrites the still figures of the reading pages.
pub(crate) fn regenerate_figures(lesson: Option<&str>) -> Result<()> {
    require_nodejs()?;
    let site = quick_site()?;
    step("drawing the figures", || {
        run(nodejs()?.arg("tests/capture/figures.mjs").args(lesson).env("RAFTWERK_SITE", &site))
    })
}

/// Rewrites the picture that is shown while the page loads, the reference screenshots, the manual's pictures and the
/// README's animation.
pub(crate) fn regenerate_pictures(quick: bool) -> Result<()> {
    require_nodejs()?;
    let site = if quick {
        quick_site()?
    } else {
        release_site(/* base_url */ None)?
    };
    step("taking the pictures", || {
        run(node_test(None)?.arg("tests/e2e/pictures.test.mjs").env("RAFTWERK_SITE", &site).env("RAFTWERK_WRITE", "1"))
    })?;
    step("drawing the manual's pictures", || {
        run(nodejs()?.arg("tests/capture/guide.mjs").env("RAFTWERK_SITE", &site))
    })?;
    step("recording the animation", || run(nodejs()?.arg("tests/capture/animation.mjs").env("RAFTWERK_SITE", &site)))
}
