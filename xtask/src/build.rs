//! Builds the static site and the npm package.

use crate::process::{cargo, command, empty_directory, root, run, step, target_dir};
use crate::toolchain::{Toolchain, compiler};
use crate::tools::{node_modules, npm_tool, trunk, wasm_bindgen};
use anyhow::Result;
use raftwerk_site::{Site, assemble, package_docs};
use std::path::PathBuf;

/// The version of everything that is published.
pub(crate) const VERSION: &str = env!("CARGO_PKG_VERSION");

/// Files that are copied into the npm package unchanged.
const PACKAGE_TEXTS: [&str; 3] = ["LICENSE-MIT", "LICENSE-APACHE", "CHANGELOG.md"];

/// WebAssembly features that all supported browsers implement.
const WASM_FEATURES: [&str; 6] = [
    "--enable-bulk-memory",
    "--enable-nontrapping-float-to-int",
    "--enable-sign-ext",
    "--enable-mutable-globals",
    "--enable-reference-types",
    "--enable-multivalue",
];

/// The directory of the quick or the release site.
pub(crate) fn site_dir(quick: bool) -> PathBuf {
    if quick { target_dir().join("site") } else { root().join("dist") }
}

/// Builds the site with Cargo alone and returns its directory.
pub(crate) fn quick_site() -> Result<PathBuf> {
    let compiler = compiler("quick")?;
    step("building the page (quick)", || {
        let mut site = assemble(&root(), |binary| compiler.binary(binary))?;
        site.join_stylesheets()?;
        site.enable_offline()?;
        site.add_reading_pages(&root())?;
        site.finish(None)?;
        let directory = empty_directory(site_dir(true))?;
        site.write(&directory)?;
        Ok(directory)
    })
}

/// Builds the optimised site with Trunk and returns its directory.
pub(crate) fn release_site(base_url: Option<&str>) -> Result<PathBuf> {
    let toolchain = Toolchain::new(&[trunk()?, wasm_bindgen()?, node_modules()?.join(".bin")])?;
    let dist = site_dir(false);
    step("building the page (release)", || {
        // `--offline` stops Trunk from downloading its own tools, but it applies to Cargo too.
        run(cargo().args(["fetch", "--locked", "--quiet"]))?;
        run(toolchain.command("trunk", false).args([
            "build",
            "--release",
            "--cargo-profile",
            "web",
            "--offline",
            "--log",
            "warn",
        ]))
    })?;
    step("minifying and compressing the page", || {
        let names = Site::read(&dist)?.files.into_keys().filter(|name| name.ends_with(".js") || name.ends_with(".css"));
        let options = ["--minify", "--allow-overwrite", "--log-level=warning", "--outbase=.", "--outdir=."];
        run(npm_tool("esbuild")?.current_dir(&dist).args(names).args(options))?;
        let mut site = Site::read(&dist)?;
        site.hash_on_demand_files()?;
        site.join_stylesheets()?;
        site.enable_offline()?;
        site.add_reading_pages(&root())?;
        site.finish(base_url)?;
        site.compress()?;
        site.write(&empty_directory(dist.clone())?)?;
        // Node.js has the reference encoder, which spares every `serve` the compilation of another.
        run(command("node").arg("tools/brotli.mjs").arg(&dist))
    })?;
    Ok(dist)
}

/// Builds the npm package into `pkg/`.
pub(crate) fn package(quick: bool) -> Result<()> {
    let compiler = compiler(if quick { "quick" } else { "web" })?;
    step(&format!("building the npm package ({})", compiler.profile), || {
        let mut package = compiler.package()?;
        for (name, content) in Site::read(&root().join("package"))?.files {
            package.files.insert(name, String::from_utf8(content)?.replace("VERSION", VERSION).into_bytes());
        }
        for name in PACKAGE_TEXTS {
            package.files.insert(name.into(), fs_err::read(root().join(name))?);
        }
        for (name, content) in package_docs(&root())?.files {
            package.files.insert(format!("docs/{name}"), content);
        }
        package.write(&empty_directory(root().join("pkg"))?)?;
        if !quick {
            let wasm = "pkg/raftwerk_bg.wasm";
            run(npm_tool("wasm-opt")?.args(WASM_FEATURES).args(["-Oz", wasm, "-o", wasm]))?;
        }
        Ok(())
    })
}
