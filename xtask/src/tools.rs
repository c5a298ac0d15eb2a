//! Installs tools on first use: from crates.io and npm into a per-user cache, and system packages with `apt-get`.

use crate::process::{cargo, command, is_ci, output, root, run, step};
use anyhow::{Context, Result, ensure};
use std::env;
use std::ffi::OsString;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::io::{IsTerminal, stdin};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use which::which;

const TRUNK_VERSION: &str = "0.22.1";
/// Must equal the version of the `wasm-bindgen` dependency in Cargo.toml.
const WASM_BINDGEN_VERSION: &str = "0.2.132";
const YEW_FMT_VERSION: &str = "0.6.3";
/// The oldest Node.js that the tests and the tools run on. The `engines` of each `package.json` name it too.
const NODEJS_MAJOR_VERSION: u32 = 26;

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
fn cargo_tool(crate_name: &str, program: &str, version: &str, features: &[&str]) -> Result<PathBuf> {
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
            run(cargo()
                .args(["install", crate_name, "--version", version, "--debug", "--no-default-features"])
                .args(features.iter().flat_map(|feature| ["--features", feature]))
                .arg("--root")
                .arg(&directory)
                // Optimising a tool's dependencies would take minutes, to save seconds.
                .args(["--config", r#"profile.dev.package."*".opt-level=0"#])
                .env("CARGO_PROFILE_DEV_DEBUG", "0")
                .env("CARGO_TARGET_DIR", &build_directory))?;
            Ok(fs_err::remove_dir_all(build_directory)?)
        })?;
    }
    Ok(bin_directory)
}

/// A value for PATH that finds the programs in these directories first.
pub(crate) fn search_path_with(directories: impl IntoIterator<Item = PathBuf>) -> Result<OsString> {
    let current_path = env::var_os("PATH").unwrap_or_default();
    Ok(env::join_paths(directories.into_iter().chain(env::split_paths(&current_path)))?)
}

/// The directory that contains `trunk`.
pub(crate) fn trunk() -> Result<PathBuf> {
    // Trunk does not compile without a TLS library, and rustls needs no system package.
    cargo_tool("trunk", "trunk", TRUNK_VERSION, &["rustls"])
}

/// The directory that contains `wasm-bindgen` and its test runner.
pub(crate) fn wasm_bindgen() -> Result<PathBuf> {
    cargo_tool("wasm-bindgen-cli", "wasm-bindgen", WASM_BINDGEN_VERSION, /* features */ &[])
}

/// The directory that contains `yew-fmt`.
pub(crate) fn yew_fmt() -> Result<PathBuf> {
    cargo_tool("yew-fmt", "yew-fmt", YEW_FMT_VERSION, /* features */ &[])
}

/// Fails unless a supported version of Node.js is on PATH.
pub(crate) fn require_nodejs() -> Result<()> {
    check_nodejs_version(output(command("node").arg("--version")).as_deref())
}

/// `version` is what `node --version` prints, such as `v26.1.0`, or `None` if Node.js is missing.
fn check_nodejs_version(version: Option<&str>) -> Result<()> {
    let major_version = version.and_then(|version| version.trim_prefix('v').split('.').next()?.parse::<u32>().ok());
    ensure!(
        major_version.is_some_and(|major_version| major_version >= NODEJS_MAJOR_VERSION),
        "this command needs Node.js {NODEJS_MAJOR_VERSION} or later, but found {}: https://nodejs.org",
        version.unwrap_or("none"),
    );
    Ok(())
}

/// The `node_modules` directory with the packages of `tools/package-lock.json`.
pub(crate) fn node_modules() -> Result<PathBuf> {
    require_nodejs()?;
    let manifest_directory = root().join("tools");
    let mut hasher = DefaultHasher::new();
    fs_err::read(manifest_directory.join("package-lock.json"))?.hash(&mut hasher);
    let (directory, _lock) = lock_cache_directory(&format!("npm-{:016x}", hasher.finish()))?;
    if !directory.join("done").is_file() {
        which("npm").context("this command needs npm, which comes with Node.js: https://nodejs.org")?;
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

#[cfg(test)]
mod tests {
    use super::check_nodejs_version;

    #[test]
    fn an_old_or_missing_nodejs_is_refused_with_the_version_that_is_needed() {
        let refusal = |version| check_nodejs_version(version).unwrap_err().to_string();
        assert!(refusal(Some("v24.15.0")).contains("needs Node.js 26 or later, but found v24.15.0"));
        assert!(refusal(None).contains("needs Node.js 26 or later, but found none"));
        assert!(check_nodejs_version(Some("v26.0.0")).is_ok());
        assert!(check_nodejs_version(Some("v100.1.0")).is_ok());
    }
}
