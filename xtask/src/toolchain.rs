//! Sets up the Rust toolchain for WebAssembly.

use crate::process::{cargo, command, run, step, target_dir};
use crate::tools::{lock_cache_directory, npm_tool};
use anyhow::{Context, Result};
use raftwerk_site::{Compiler, TARGET, has_target};

/// Adds the wasm target with rustup, unless the toolchain has it.
pub(crate) fn require_wasm_target() -> Result<()> {
    // Two tasks must not install the target at the same time.
    let _lock = lock_cache_directory("wasm-target")?;
    if has_target("rustc") {
        return Ok(());
    }
    step("installing the wasm target", || run(command("rustup").args(["target", "add", TARGET])))
        .with_context(|| format!("the wasm target is missing; run `rustup target add {TARGET}`"))
}

/// The compiler for a Cargo profile: `quick` for development, or `web` for releases.
pub(crate) fn compiler(profile: &'static str) -> Result<Compiler> {
    let wasm_opt = if profile == "web" { Some(npm_tool("wasm-opt")?.get_program().into()) } else { None };
    require_wasm_target()?;
    Ok(Compiler { cargo: Box::new(cargo), target_dir: target_dir(), profile, wasm_opt })
}
