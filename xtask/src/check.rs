//! Static checks. All of them run, and all failures are reported.

use crate::failures::repeatable;
use crate::process::{cargo, combine_results, run, step, target_dir};
use crate::toolchain::require_wasm_target;
use crate::tools::npm_tool;
use crate::{format, go};
use anyhow::Result;
use clap::ValueEnum;
use raftwerk_site::TARGET;

const DENY_WARNINGS: [&str; 3] = ["--", "-D", "warnings"];

#[derive(Clone, Copy, ValueEnum)]
pub(crate) enum Part {
    /// ESLint and the TypeScript compiler
    Js,
    /// gofmt
    Go,
    /// rustfmt, yew-fmt, Clippy and rustdoc
    Rust,
}

pub(crate) fn check(part: Option<Part>) -> Result<()> {
    match part {
        Some(Part::Js) => repeatable("check js", check_javascript()),
        Some(Part::Go) => repeatable("check go", go::check_format()),
        Some(Part::Rust) => repeatable("check rust", check_rust()),
        None => combine_results([Part::Go, Part::Js, Part::Rust].map(|part| check(Some(part)))),
    }
}

fn check_javascript() -> Result<()> {
    combine_results([
        step("ESLint", || run(npm_tool("eslint")?.args(["--config", "tools/eslint.config.mjs", "--max-warnings=0"]))),
        step("JavaScript types", || run(npm_tool("tsc")?.args(["--project", "tsconfig.json"]))),
    ])
}

fn check_rust() -> Result<()> {
    combine_results([
        step("format", format::check),
        step("Clippy, native", || {
            let target_args = ["--workspace", "--no-default-features", "--all-targets"];
            run(cargo().args(["clippy", "--quiet", "--keep-going"]).args(target_args).args(DENY_WARNINGS))
        }),
        step("Clippy, wasm", || {
            let target_args = ["--target", TARGET, "--features", "page", "--lib", "--bins", "--test", "web"];
            require_wasm_target()?;
            run(cargo().args(["clippy", "--quiet", "--keep-going"]).args(target_args).args(DENY_WARNINGS))
        }),
        step("docs", || {
            let libraries = ["raftwerk", "raftwerk-core", "raftwerk-engine", "raftwerk-trace"];
            run(cargo()
                .args(["doc", "--quiet", "--no-deps", "--lib"])
                .args(libraries.iter().flat_map(|name| ["--package", name]))
                .env("RUSTDOCFLAGS", "-D warnings"))
        }),
        check_separate_workspace("fuzz"),
        check_separate_workspace("tests/openraft"),
    ])
}

/// Checks that a crate outside the main workspace still compiles.
fn check_separate_workspace(directory: &str) -> Result<()> {
    step(&format!("{directory} compiles"), || {
        run(cargo()
            .args(["check", "--quiet", "--locked", "--manifest-path", &format!("{directory}/Cargo.toml")])
            .env("CARGO_TARGET_DIR", target_dir())
            // Nothing is linked, so libFuzzer's C++ sources need not be compiled.
            .env("CUSTOM_LIBFUZZER_PATH", target_dir().join("libunused.a"))
            .env("CARGO_PROFILE_DEV_DEBUG", "false"))
    })
}
