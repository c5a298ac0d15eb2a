//! Finds a Rust toolchain that compiles to WebAssembly.
//!
//! In order of preference: the target is installed; rustup adds it; Debian's compiler builds the standard library from
//! source.

use crate::process::{command, output, run, step, target_dir};
use crate::tools::{apt_install, lock_cache_directory, npm_tool};
use anyhow::{Context, Result, ensure};
use raftwerk_site::{Compiler, TARGET, has_target};
use std::env;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The crates of the standard library that tests and the quick profile need.
const STD_WITH_UNWINDING: &str = "std,panic_unwind,panic_abort";

/// The environment for wasm builds.
pub(crate) struct Toolchain {
    /// The linker to use with Debian's compiler; `None` for the default toolchain.
    debian_linker: Option<PathBuf>,
    /// The value of PATH for the build.
    search_path: OsString,
}

impl Toolchain {
    /// Sets up the wasm target. `tool_directories` are directories to put first on PATH.
    pub(crate) fn new(tool_directories: &[PathBuf]) -> Result<Self> {
        // Two tasks must not install the target at the same time.
        let _lock = lock_cache_directory("wasm-target")?;
        let forces_debian = env::var_os("RAFTWERK_WASM").is_some_and(|value| value == "debian");
        let add_target =
            || step("installing the wasm target", || run(command("rustup").args(["target", "add", TARGET])));
        let mut directories = tool_directories.to_vec();
        let mut debian_linker = None;
        if forces_debian || !(has_target("rustc") || add_target().is_ok()) {
            let advice = format!("the wasm target is missing; run `rustup target add {TARGET}`. The fallback failed");
            debian_linker = Some(set_up_debian().context(advice)?);
            directories.push("/usr/bin".into());
        }
        directories.extend(env::split_paths(&env::var_os("PATH").unwrap_or_default()));
        Ok(Self { debian_linker, search_path: env::join_paths(directories)? })
    }

    /// A program with the environment of a wasm build.
    pub(crate) fn command(&self, program: &str) -> Command {
        self.command_with_std(program, STD_WITH_UNWINDING)
    }

    /// `std_crates` are the crates of the standard library to build from source, if Debian's compiler is used.
    fn command_with_std(&self, program: &str, std_crates: &str) -> Command {
        let mut command =
            command(which::which_in(program, Some(&self.search_path), ".").unwrap_or_else(|_| program.into()));
        // Trunk rejects the conventional NO_COLOR=1.
        command.env("PATH", &self.search_path).env_remove("NO_COLOR");
        if let Some(linker) = &self.debian_linker {
            for name in ["CARGO", "RUSTUP_TOOLCHAIN", "RUSTDOC"] {
                command.env_remove(name);
            }
            command
                .env("RUSTC", "/usr/bin/rustc")
                .env("RUSTC_BOOTSTRAP", "1")
                .env("CARGO_UNSTABLE_BUILD_STD", std_crates)
                .env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_LINKER", linker);
        }
        command
    }
}

/// The compiler for a Cargo profile: `quick` for development, or `web` for releases.
pub(crate) fn compiler(profile: &'static str) -> Result<Compiler> {
    let toolchain = Toolchain::new(&[])?;
    let std_crates = if profile == "quick" { STD_WITH_UNWINDING } else { "std,panic_abort" };
    Ok(Compiler {
        cargo: Box::new(move || toolchain.command_with_std("cargo", std_crates)),
        target_dir: target_dir(),
        profile,
        wasm_opt: if profile == "web" { Some(npm_tool("wasm-opt")?.get_program().into()) } else { None },
    })
}

/// Installs Debian's compiler and returns the default toolchain's wasm linker.
fn set_up_debian() -> Result<PathBuf> {
    let required_paths =
        ["/usr/bin/rustc", "/usr/bin/cargo", "/usr/bin/clippy-driver", "/usr/lib/rustlib/src/rust/library/std"];
    if !required_paths.iter().all(|path| Path::new(path).exists()) {
        apt_install(&["rustc-web", "cargo-web", "rust-web-src", "rust-web-clippy"])?;
    }
    let library_directory = output(command("rustc").args(["--print", "target-libdir"])).context("cannot run rustc")?;
    let linker = Path::new(&library_directory).with_file_name("bin").join("rust-lld");
    ensure!(linker.is_file(), "the Rust toolchain has no wasm linker at {}", linker.display());
    Ok(linker)
}
