//! Builds the static site and the npm package. A *quick* build, with the Cargo profile `quick`, is for development and
//! tests. A *release* build, with the profile `web`, is optimised for publishing.

use crate::process::{cargo, command, empty_directory, root, run, step, target_dir};
use crate::toolchain::{compiler, require_wasm_target};
use crate::tools::{npm_tool, search_path_with, trunk, wasm_bindgen};
use anyhow::{Context, Result};
use raftwerk_site::{Recipe, Site, package_docs, with_published_links};
use std::env;
use std::path::PathBuf;
use std::process::Command;

/// The version of everything that is published.
pub(crate) const VERSION: &str = env!("CARGO_PKG_VERSION");

/// Files that are copied into the npm package, with their links pointing to the published documents.
const PACKAGE_TEXTS: [&str; 3] = ["LICENSE-MIT", "LICENSE-APACHE", "CHANGELOG.md"];

/// The modules in `www/bridge` that `www/boot.js` imports.
const BRIDGE_ENTRY_POINTS: [&str; 3] = ["bridge/index.js", "bridge/updates.js", "bridge/has-fallback.js"];

/// The directory of the quick or the release site.
pub(crate) fn site_dir(is_quick: bool) -> PathBuf {
    if is_quick { target_dir().join("site") } else { root().join("dist") }
}

/// Builds the site with Cargo alone and returns its directory.
pub(crate) fn quick_site() -> Result<PathBuf> {
    let compiler = compiler("quick")?;
    step("building the page (quick)", || {
        let mut site = Recipe { root: &root(), compiler: &compiler, minify: None, is_for_dev_server: false }.build()?;
        site.add_generated_files(/* base_url */ None)?;
        let directory = empty_directory(site_dir(/* quick */ true))?;
        site.write(&directory)?;
        Ok(directory)
    })
}

/// Builds the optimised site and returns its directory.
pub(crate) fn release_site(base_url: Option<&str>) -> Result<PathBuf> {
    let compiler = compiler("web")?;
    let dist = site_dir(/* quick */ false);
    step("building the page (release)", || {
        let recipe = Recipe { root: &root(), compiler: &compiler, minify: Some(minify), is_for_dev_server: false };
        let mut site = recipe.build()?;
        site.add_generated_files(base_url)?;
        site.compress()?;
        site.write(&empty_directory(dist.clone())?)?;
        // Node.js has a Brotli encoder built in. A Rust one would have to be compiled even for `cargo xtask serve`.
        run(command("node").arg("tools/brotli.mjs").arg(&dist))
    })?;
    Ok(dist)
}

fn minify(site: &mut Site) -> Result<()> {
    let directory = empty_directory(target_dir().join("minified"))?;
    site.write(&directory)?;
    let esbuild = || -> Result<Command> {
        let mut command = npm_tool("esbuild")?;
        command.current_dir(&directory).arg("--target=chrome109,firefox115,safari16.4");
        command.args(["--minify", "--allow-overwrite", "--log-level=warning", "--outbase=.", "--outdir=."]);
        Ok(command)
    };
    // The browser finds separate modules one level of imports at a time. On a fast network, those round trips take
    // longer than the download of the wasm.
    run(esbuild()?.args(BRIDGE_ENTRY_POINTS).args(["--bundle", "--format=esm"]))?;
    // Over HTTP/1.1, a browser requests six files at once. A seventh would delay the first picture.
    let separate_modules = ["--external:./opening.js", "--external:./bridge/*"];
    run(esbuild()?.args(["boot.js", "--bundle", "--format=esm"]).args(separate_modules))?;
    let is_in_bridge = |name: &str| name.starts_with("bridge/");
    let scripts_and_styles = site.files.keys().filter(|name| name.ends_with(".js") || name.ends_with(".css"));
    run(esbuild()?.args(scripts_and_styles.filter(|name| !is_in_bridge(name))))?;
    *site = Site::read(&directory)?;
    site.files.retain(|name, _| !is_in_bridge(name) || BRIDGE_ENTRY_POINTS.contains(&name.as_str()));
    site.replace("index.html", r#"<link rel="modulepreload" href="fetch-wasm.js">"#, "")
}

/// Builds the page with `trunk build`, for the test that this still works, and returns its directory.
pub(crate) fn trunk_site() -> Result<PathBuf> {
    require_wasm_target()?;
    let mut trunk = command(trunk()?.join("trunk"));
    // Trunk rejects the conventional NO_COLOR=1.
    trunk.env("PATH", search_path_with([wasm_bindgen()?])?).env_remove("NO_COLOR");
    let directory = target_dir().join("trunk");
    step("building the page with Trunk", || {
        // `--offline` stops Trunk from downloading its own tools, but it applies to Cargo too.
        run(cargo().args(["fetch", "--locked", "--quiet"]))?;
        run(trunk.args(["build", "--offline", "--log", "warn", "--dist"]).arg(&directory))
    })?;
    Ok(directory)
}

/// Completes the site in Trunk's staging directory, before Trunk moves it into place.
pub(crate) fn complete_trunk_site() -> Result<()> {
    let directory = PathBuf::from(env::var_os("TRUNK_STAGING_DIR").context("this task runs only as a Trunk hook")?);
    step("adding the manual, the articles and the single file", || {
        let mut site = Site::read(&directory)?;
        // In the single file, a worker receives its translations through the list of hashed files.
        site.hash_on_demand_files()?;
        site.add_linked_lessons(&root())?;
        site.add_reading_pages(&root())?;
        site.add_generated_files(/* base_url */ None)?;
        site.write(&empty_directory(directory)?)
    })
}

/// Builds the npm package into `pkg/`.
pub(crate) fn package(is_quick: bool) -> Result<()> {
    let compiler = compiler(if is_quick { "quick" } else { "web" })?;
    step(&format!("building the npm package ({})", compiler.profile), || {
        let mut package = compiler.package()?;
        for (name, content) in Site::read(&root().join("package"))?.files {
            package.files.insert(name, String::from_utf8(content)?.replace("VERSION", VERSION).into_bytes());
        }
        for name in PACKAGE_TEXTS {
            let text = with_published_links(&fs_err::read_to_string(root().join(name))?);
            package.files.insert(name.into(), text.into_bytes());
        }
        for (name, content) in package_docs(&root())?.files {
            package.files.insert(format!("docs/{name}"), content);
        }
        package.write(&empty_directory(root().join("pkg"))?)
    })
}
