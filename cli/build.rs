//! Embeds the page, from the first of these sources:
//!
//! 1. `page/` beside this file, which `cargo xtask release` puts into the published crate;
//! 2. a build of the surrounding workspace, with the default feature `build-page`;
//! 3. none; `serve` and `site` then report that the page is missing.

use anyhow::{Context, Result};
use raftwerk_site::Site;
use std::env;
use std::path::{Path, PathBuf};

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    if let Err(error) = embed() {
        println!("cargo::error={}", format!("{error:#}").replace('\n', " "));
    }
}

fn embed() -> Result<()> {
    let out = PathBuf::from(env::var_os("OUT_DIR").context("OUT_DIR is not set")?);
    let site = if Path::new("page").is_dir() {
        println!("cargo::rerun-if-changed=page");
        Site::read(Path::new("page"))?
    } else if cfg!(clippy) {
        Site::default()
    } else {
        build(&out)?
    };
    site.write(&out.join("page"))?;
    let entry = |name| format!(r#"({name:?}, include_bytes!(concat!(env!("OUT_DIR"), "/page/", {name:?}))),"#);
    Ok(std::fs::write(out.join("page.rs"), format!("&[{}]", site.files.keys().map(entry).collect::<String>()))?)
}

#[cfg(not(feature = "build-page"))]
fn build(_out: &Path) -> Result<Site> {
    Ok(Site::default())
}

#[cfg(feature = "build-page")]
fn build(out: &Path) -> Result<Site> {
    use raftwerk_site::{Compiler, Recipe, SOURCES, TARGET, has_target};

    anyhow::ensure!(
        has_target(env::var("RUSTC")?),
        "the page needs Rust's wasm target; run `rustup target add {TARGET}` and try again, \
         or pass --no-default-features to install without `serve` and `site`"
    );
    for path in SOURCES {
        println!("cargo::rerun-if-changed=../{path}");
    }
    let program = env::var("CARGO")?;
    let cargo = move || {
        let mut command = std::process::Command::new(&program);
        // The flags are meant for the native target, and the outer Cargo holds a lock on its build directory.
        for name in ["CARGO_ENCODED_RUSTFLAGS", "RUSTFLAGS", "CARGO_BUILD_BUILD_DIR"] {
            command.env_remove(name);
        }
        command.current_dir("..").arg("--locked");
        command
    };
    let compiler = Compiler {
        cargo: Box::new(cargo),
        target_dir: env::var_os("RAFTWERK_WASM_TARGET_DIR").map_or_else(|| out.join("target"), PathBuf::from),
        profile: if env::var("PROFILE")? == "release" { "web" } else { "quick" },
        wasm_opt: None,
    };
    Recipe { root: Path::new(".."), compiler: &compiler, minify: None, is_for_dev_server: false }.build()
}
