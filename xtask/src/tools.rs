//! Installs tools on first use: from crates.io and npm into a per-user cache, and system packages with `apt-get`.

use crate::process::{cargo, command, is_ci, output, root, run, step};
use anyhow::{Context, Result, ensure};
use std::env;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::io::{IsTerminal, stdin};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use which::which;

const TRUNK_VERSION: &str = "0.21.14";
/// Must equal the version of the `wasm-bindgen` dependency in Cargo.toml.
const WASM_BINDGEN_VERSION: &str = "0.2.130";
const YEW_FMT_VERSION: &str = "0.6.3";

/// A tool's directory in the cache, locked against concurrent installs until the returned file is dropped.
pub(crate) fn lock_cache_directory(name: &str) -> Result<(PathBuf, std::fs::File)> {
    let user_cache = (env::var_os("XDG_CACHE_HOME").or_else(|| env::var_os("LOCALAPPDATA")).map(PathBuf::from))
        .or_else(|| env::home_dir().map(|home| home.join(".cache")));
    let tools_directory = (env::var_os("RAFTWERK_TOOLS").map(PathBuf::from))
        .or_else(|| user_cache.map(|cache| cache.join("raftwerk/tools")))
        .context("there is no home directory for the tool cache; set RAFTWERK_TOOLS")?;
    let directory = std::path::absolute(tools_directory.join(name))?;
    fs_err::create_dir_all(&directory)?;
    let lock = std::fs::File::from(fs_err::File::create(directory.join("lock"))?);
    if lock.try_lock().is_err() {
        step(&format!("waiting for another task to set up {name}"), || Ok(lock.lock()?))?;
    }
    Ok((directory, lock))
}

/// The directory of a program from crates.io: on PATH if the version matches, otherwise in the cache.
fn cargo_tool(crate_name: &str, program: &str, version: &str) -> Result<PathBuf> {
    let has_version = |path: &Path| {
        output(command(path).arg("--version")).is_some_and(|text| text.split_whitespace().any(|word| word == version))
    };
    if let Some(directory) = which(program).ok().filter(|path| has_version(path)).as_deref().and_then(Path::parent) {
        return Ok(directory.to_owned());
    }
    let (directory, _lock) = lock_cache_directory(&format!("{crate_name}-{version}"))?;
    let bin_directory = directory.join("bin");
    if !has_version(&bin_directory.join(program)) {
        step(&format!("building {crate_name} {version} (once, into {})", directory.display()), || {
            let build_directory = directory.join("build");
            let install = |options: &[&str]| {
                run(cargo()
                    .args(["install", crate_name, "--version", version, "--debug", "--no-default-features", "--root"])
                    .arg(&directory)
                    .args(options)
                    // Optimising a tool's dependencies would take minutes, to save seconds.
                    .args(["--config", r#"profile.dev.package."*".opt-level=0"#])
                    .env("CARGO_PROFILE_DEV_DEBUG", "0")
                    .env("CARGO_TARGET_DIR", &build_directory))
            };
            install(&["--locked"]).or_else(|_| {
                // A registry mirror may lack a version that the tool's lock file names.
                eprintln!("warning: {crate_name} does not install with its lock file; trying without --locked");
                install(&[])
            })?;
            Ok(fs_err::remove_dir_all(build_directory)?)
        })?;
    }
    Ok(bin_directory)
}

/// The directory that contains `trunk`.
pub(crate) fn trunk() -> Result<PathBuf> {
    cargo_tool("trunk", "trunk", TRUNK_VERSION)
}

/// The directory that contains `wasm-bindgen` and its test runner.
pub(crate) fn wasm_bindgen() -> Result<PathBuf> {
    cargo_tool("wasm-bindgen-cli", "wasm-bindgen", WASM_BINDGEN_VERSION)
}

/// The directory that contains `yew-fmt`.
pub(crate) fn yew_fmt() -> Result<PathBuf> {
    cargo_tool("yew-fmt", "yew-fmt", YEW_FMT_VERSION)
}

/// The `node_modules` directory with the packages of `tools/package-lock.json`.
pub(crate) fn node_modules() -> Result<PathBuf> {
    let manifest_directory = root().join("tools");
    let mut hasher = DefaultHasher::new();
    fs_err::read(manifest_directory.join("package-lock.json"))?.hash(&mut hasher);
    let (directory, _lock) = lock_cache_directory(&format!("npm-{:016x}", hasher.finish()))?;
    if !directory.join("done").is_file() {
        which("npm").context("this command needs Node.js 20 or later, with npm: https://nodejs.org")?;
        step(&format!("installing the npm tools (once, into {})", directory.display()), || {
            for name in ["package.json", "package-lock.json"] {
                fs_err::copy(manifest_directory.join(name), directory.join(name))?;
            }
            let args = ["ci", "--include=dev", "--no-audit", "--no-fund", "--ignore-scripts"];
            run(command("npm").current_dir(&directory).args(args).stdout(Stdio::null()))?;
            Ok(fs_err::write(directory.join("done"), "")?)
        })?;
    }
    Ok(directory.join("node_modules"))
}

/// A program of one of the npm tools.
pub(crate) fn npm_tool(program: &str) -> Result<Command> {
    let modules = node_modules()?;
    let mut tool = command(modules.join(".bin").join(program));
    tool.env("RAFTWERK_NPM", modules);
    Ok(tool)
}

fn is_root() -> bool {
    output(command("id").arg("-u")).is_some_and(|id| id == "0")
}

/// Whether [`apt_install`] proceeds without the user's confirmation.
pub(crate) fn installs_without_asking() -> bool {
    is_root() || is_ci()
}

/// Installs Debian packages. Asks before using `sudo`, except in CI.
pub(crate) fn apt_install(packages: &[&str]) -> Result<()> {
    ensure!(which("apt-get").is_ok(), "automatic installation needs apt-get");
    let package_list = packages.join(" ");
    if !installs_without_asking() {
        let mut answer = String::new();
        if stdin().is_terminal() {
            eprint!("Run `sudo apt-get install {package_list}`? [y/N] ");
            stdin().read_line(&mut answer)?;
        }
        let is_confirmed = matches!(answer.trim().to_lowercase().as_str(), "y" | "yes");
        ensure!(is_confirmed, "on Debian, run `sudo apt-get install {package_list}`");
    }
    let apt_get = || {
        let mut apt = command(if is_root() { "env" } else { "sudo" });
        apt.args(["DEBIAN_FRONTEND=noninteractive", "apt-get"]).stdout(Stdio::null());
        apt
    };
    // `apt-get` fails if another task is already running it.
    let _lock = lock_cache_directory("apt")?;
    step(&format!("installing system packages: {package_list}"), || {
        run(apt_get().arg("update"))?;
        run(apt_get().args(["install", "-y", "--no-install-recommends"]).args(packages))
    })
}
