//! Compares the public API of the library crates with that of the last release.
//!
//! `cargo-semver-checks` does not follow a re-export into another crate. So it compares copies of both workspaces, in
//! which the library contains the modules that it otherwise re-exports. That covers the items and their paths at once.

use crate::process::{command, empty_directory, output, root, run, step, target_dir};
use crate::tools::semver_checks;
use anyhow::{Context, Result, ensure};
use raftwerk_site::Site;
use std::path::{Path, PathBuf};

/// The commit of release 1.9.0. Update it after each release, so that the additions are protected too.
const BASELINE_COMMIT: &str = "f2b047b4fcf13906b6e602b6f7c84f20be402bf9";

/// The crates in `crates/` that are API only through the library. The engine is also released under its own name.
const MERGED_CRATES: [&str; 2] = ["core", "trace"];

pub(crate) fn check() -> Result<()> {
    ensure!(
        output(command("git").args(["cat-file", "-e", &format!("{BASELINE_COMMIT}^{{tree}}")])).is_some(),
        "the API check needs a Git clone that contains commit {BASELINE_COMMIT}; \
         in a shallow clone, run `git fetch --unshallow`"
    );
    let program = semver_checks()?.join("cargo-semver-checks");
    step("Rust API", || {
        let (baseline_dir, current_dir) = (copy_baseline()?, copy_checkout()?);
        merge_crates(&baseline_dir)?;
        merge_crates(&current_dir)?;
        run(command(program)
            .current_dir(current_dir)
            .env("CARGO_TARGET_DIR", target_dir().join("api/target"))
            .args(["semver-checks", "--package", "raftwerk-engine", "--package", "raftwerk"])
            .args(["--release-type", "minor", "--default-features", "--baseline-root"])
            .arg(baseline_dir))
    })
}

fn copy_baseline() -> Result<PathBuf> {
    let directory = empty_directory(target_dir().join("api/baseline"))?;
    run(command("git").args(["archive", BASELINE_COMMIT, "--output"]).arg(directory.join("source.tar")))?;
    run(command("tar").current_dir(&directory).args(["-xmf", "source.tar"]))?;
    Ok(directory)
}

/// Copies the working tree, including uncommitted changes. [`Site`] serves only as a set of files in memory.
fn copy_checkout() -> Result<PathBuf> {
    let file_names = output(command("git").args(["ls-files", "-z", "--cached", "--others", "--exclude-standard"]));
    let mut checkout = Site::default();
    for name in file_names.context("cannot list the files of the checkout")?.split_terminator('\0') {
        if root().join(name).is_file() {
            checkout.files.insert(name.into(), fs_err::read(root().join(name))?);
        }
    }
    let directory = empty_directory(target_dir().join("api/current"))?;
    checkout.write(&directory)?;
    Ok(directory)
}

/// Gives the library the modules and the dependencies of each merged crate.
fn merge_crates(workspace: &Path) -> Result<()> {
    let (library_path, manifest_path) = (workspace.join("src/lib.rs"), workspace.join("Cargo.toml"));
    for crate_name in MERGED_CRATES {
        let directory = workspace.join("crates").join(crate_name);
        // The baseline may be older than the crate.
        if directory.is_dir() {
            let merged_manifest = fs_err::read_to_string(directory.join("Cargo.toml"))?;
            fs_err::write(
                &manifest_path,
                add_dependencies(&fs_err::read_to_string(&manifest_path)?, &merged_manifest),
            )?;
            fs_err::write(&library_path, mount_modules(&fs_err::read_to_string(&library_path)?, crate_name))?;
        }
        // A crate keeps the old names of renamed items in its `crate::compat`. After the merge, that path means the
        // library's module, which must therefore export those names too.
        if directory.join("src/compat.rs").is_file() {
            let compat_path = workspace.join("src/compat/mod.rs");
            let path = format!("../../crates/{crate_name}/src/compat.rs");
            let module_declaration =
                format!("#[path = {path:?}] mod {crate_name}_names;\npub use {crate_name}_names::*;\n");
            fs_err::write(&compat_path, fs_err::read_to_string(&compat_path)? + &module_declaration)?;
        }
    }
    Ok(())
}

/// Rewrites the source of `lib.rs`, so that `pub use raftwerk_core::hunt;` becomes `#[path = "…"] pub mod hunt;`. A
/// `#[doc(hidden)]` above a re-export is repeated for each of its modules.
fn mount_modules(library_source: &str, crate_name: &str) -> String {
    let re_export = format!("pub use raftwerk_{crate_name}::");
    let (mut rewritten_source, mut attribute) = (String::new(), "");
    for line in library_source.lines() {
        if line == "#[doc(hidden)]" {
            attribute = line;
            continue;
        }
        if let Some(modules) = line.strip_prefix(&re_export) {
            for module in modules.trim_matches(['{', '}', ';']).split(", ") {
                let path = format!("../crates/{crate_name}/src/{module}/mod.rs");
                rewritten_source += &format!("{attribute}#[path = {path:?}] pub mod {module};\n");
            }
        } else {
            rewritten_source += &format!("{attribute}\n{line}\n");
        }
        attribute = "";
    }
    rewritten_source
}

/// Adds the dependencies of `other_manifest` that `manifest` lacks. Comparing lines is enough, because both inherit
/// their shared dependencies from the workspace.
fn add_dependencies(manifest: &str, other_manifest: &str) -> String {
    const HEADING: &str = "[dependencies]";
    fn dependencies(manifest: &str) -> Vec<&str> {
        manifest.lines().skip_while(|line| *line != HEADING).skip(1).take_while(|line| !line.is_empty()).collect()
    }
    let existing_dependencies = dependencies(manifest);
    let mut lines = vec![HEADING];
    lines.extend(dependencies(other_manifest).into_iter().filter(|line| !existing_dependencies.contains(line)));
    manifest.replace(HEADING, &lines.join("\n"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_re_exported_modules_are_mounted_and_hidden_ones_stay_hidden() {
        let library = "#[doc(hidden)]\npub use raftwerk_core::{cause, setup};\npub use raftwerk_core::hunt;";
        let expected = [
            r#"#[doc(hidden)]#[path = "../crates/core/src/cause/mod.rs"] pub mod cause;"#,
            r#"#[doc(hidden)]#[path = "../crates/core/src/setup/mod.rs"] pub mod setup;"#,
            r#"#[path = "../crates/core/src/hunt/mod.rs"] pub mod hunt;"#,
        ];
        assert_eq!(mount_modules(library, "core").lines().collect::<Vec<_>>(), expected);
    }
}
