//! Compiles to WebAssembly with Cargo and generates the JavaScript bindings in this process.

use crate::files::Site;
use anyhow::{Context, Result, ensure};
use std::ffi::OsStr;
use std::path::{Path, PathBuf};
use std::process::Command;
use wasm_bindgen_cli_support::Bindgen;

/// The compilation target of the page and the npm package.
pub const TARGET: &str = "wasm32-unknown-unknown";

/// The package is optimised for size, with the WebAssembly features that all supported browsers implement.
const PACKAGE_OPTIONS: &str = "-Oz --enable-bulk-memory --enable-nontrapping-float-to-int --enable-sign-ext \
                               --enable-mutable-globals --enable-reference-types --enable-multivalue";

/// Whether a compiler has the standard library for [`TARGET`].
pub fn has_target(rustc: impl AsRef<OsStr>) -> bool {
    let output = Command::new(rustc).args(["--print", "target-libdir", "--target", TARGET]).output();
    output.is_ok_and(|output| Path::new(String::from_utf8_lossy(&output.stdout).trim()).is_dir())
}

/// A binary target of the workspace.
pub(crate) struct Binary<'a> {
    /// The target's name.
    pub name: &'a str,
    /// Cargo features, separated by commas.
    pub features: &'a str,
    /// The options for `wasm-opt`, separated by spaces.
    pub wasm_opt_options: &'a str,
}

/// The settings of a wasm build.
pub struct Compiler {
    /// Creates a Cargo command that runs in the repository root.
    pub cargo: Box<dyn Fn() -> Command + Send + Sync>,
    /// Cargo's target directory, as an absolute path.
    pub target_dir: PathBuf,
    /// The Cargo profile: `quick` for development, or `web` for a release.
    pub profile: &'static str,
    /// The path of `wasm-opt`, if the output is to be optimised further.
    pub wasm_opt: Option<PathBuf>,
}

impl Compiler {
    /// Builds a binary; returns `NAME.js` and `NAME_bg.wasm`.
    pub(crate) fn build_binary(&self, binary: &Binary) -> Result<Site> {
        self.compile(binary)?;
        self.generate_bindings(binary, binary.name, false)
    }

    /// Builds the npm package's binary; returns `raftwerk.js`, its wasm and its TypeScript declarations.
    pub fn package(&self) -> Result<Site> {
        let binary = Binary { name: "raftwerk-package", features: "page", wasm_opt_options: PACKAGE_OPTIONS };
        self.compile(&binary)?;
        self.generate_bindings(&binary, "raftwerk", true)
    }

    fn compile(&self, binary: &Binary) -> Result<()> {
        let mut command = (self.cargo)();
        command.args(["build", "--bin", binary.name, "--features", binary.features]);
        command.args(["--target", TARGET, "--profile", self.profile, "--target-dir"]).arg(&self.target_dir);
        ensure!(command.status().context("cannot start Cargo")?.success(), "compilation failed; see Cargo's output");
        Ok(())
    }

    /// Generates the bindings, optionally with TypeScript declarations, and runs `wasm-opt`. Both are slow,
    /// so their output is reused until Cargo writes a new wasm file.
    fn generate_bindings(&self, binary: &Binary, module_name: &str, has_typescript: bool) -> Result<Site> {
        let wasm_path = self.target_dir.join(TARGET).join(self.profile).join(binary.name).with_extension("wasm");
        // The stamp file records the inputs from which the output was made. It is emptied first, so that an interrupted
        // run is not reused.
        let (output_dir, stamp_path) = (wasm_path.with_extension("bindings"), wasm_path.with_extension("stamp"));
        let inputs =
            format!("{:?}", (fs_err::metadata(&wasm_path)?.modified()?, &self.wasm_opt, binary.wasm_opt_options));
        if !output_dir.is_dir()
            || !fs_err::read_to_string(&stamp_path).is_ok_and(|previous_inputs| previous_inputs == inputs)
        {
            fs_err::write(&stamp_path, "")?;
            if output_dir.exists() {
                fs_err::remove_dir_all(&output_dir)?;
            }
            Bindgen::new()
                .input_path(&wasm_path)
                .out_name(module_name)
                .web(true)?
                .typescript(has_typescript)
                .omit_default_module_path(false)
                // `wasm-opt` orders the functions by name, and then removes the names itself.
                .demangle(self.wasm_opt.is_some())
                .remove_name_section(self.profile == "web" && self.wasm_opt.is_none())
                .generate(&output_dir)?;
            if let Some(wasm_opt_path) = &self.wasm_opt {
                let bound_wasm_path = output_dir.join(format!("{module_name}_bg.wasm"));
                let mut wasm_opt = Command::new(wasm_opt_path);
                wasm_opt
                    .args(binary.wasm_opt_options.split_whitespace())
                    .arg(&bound_wasm_path)
                    .arg("--output")
                    .arg(&bound_wasm_path);
                ensure!(wasm_opt.status().context("cannot start wasm-opt")?.success(), "wasm-opt failed");
            }
            fs_err::write(stamp_path, inputs)?;
        }
        Site::read(&output_dir)
    }
}
