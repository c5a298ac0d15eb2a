//! Compiles to WebAssembly with Cargo and generates the JavaScript bindings in this process.

use crate::files::Site;
use anyhow::{Context, Result, ensure};
use std::ffi::OsStr;
use std::path::{Path, PathBuf};
use std::process::Command;
use wasm_bindgen_cli_support::Bindgen;

/// The compilation target of the page and the npm package.
pub const TARGET: &str = "wasm32-unknown-unknown";

/// Whether a compiler has the standard library for [`TARGET`].
pub fn has_target(rustc: impl AsRef<OsStr>) -> bool {
    let output = Command::new(rustc).args(["--print", "target-libdir", "--target", TARGET]).output();
    output.is_ok_and(|output| Path::new(String::from_utf8_lossy(&output.stdout).trim()).is_dir())
}

/// A binary target of the workspace.
pub struct Binary<'a> {
    /// The target's name.
    pub name: &'a str,
    /// Cargo features, separated by commas.
    pub features: &'a str,
}

/// The settings of a wasm build.
pub struct Compiler {
    /// Creates a Cargo command that runs in the repository root.
    pub cargo: Box<dyn Fn() -> Command + Send + Sync>,
    /// Cargo's target directory, as an absolute path.
    pub target_dir: PathBuf,
    /// `quick` or `web`.
    pub profile: &'static str,
}

impl Compiler {
    /// Builds a binary; returns `NAME.js` and `NAME_bg.wasm`.
    pub fn binary(&self, binary: &Binary) -> Result<Site> {
        self.compile(binary)?;
        self.bind(binary.name, binary.name, false)
    }

    /// Builds the npm package's binary; returns `raftwerk.js`, its wasm and its TypeScript declarations.
    pub fn package(&self) -> Result<Site> {
        let binary = Binary { name: "raftwerk-package", features: "page" };
        self.compile(&binary)?;
        self.bind(binary.name, "raftwerk", true)
    }

    fn compile(&self, binary: &Binary) -> Result<()> {
        let mut cargo = (self.cargo)();
        cargo.args(["build", "--bin", binary.name, "--features", binary.features]);
        cargo.args(["--target", TARGET, "--profile", self.profile, "--target-dir"]).arg(&self.target_dir);
        ensure!(cargo.status().context("cannot start Cargo")?.success(), "compilation failed; see Cargo's output");
        Ok(())
    }

    /// Binding takes seconds, so its output is reused until Cargo writes a new wasm file.
    fn bind(&self, name: &str, module: &str, typescript: bool) -> Result<Site> {
        let wasm = self.target_dir.join(TARGET).join(self.profile).join(name).with_extension("wasm");
        let (output, stamp) = (wasm.with_extension("bindings"), wasm.with_extension("stamp"));
        let modified = format!("{:?}", fs_err::metadata(&wasm)?.modified()?);
        if !output.is_dir() || !fs_err::read_to_string(&stamp).is_ok_and(|bound| bound == modified) {
            fs_err::write(&stamp, "")?;
            if output.exists() {
                fs_err::remove_dir_all(&output)?;
            }
            Bindgen::new()
                .input_path(&wasm)
                .out_name(module)
                .web(true)?
                .typescript(typescript)
                .omit_default_module_path(false)
                .demangle(false)
                .remove_name_section(self.profile == "web")
                .generate(&output)?;
            fs_err::write(stamp, modified)?;
        }
        Site::read(&output)
    }
}
