//! Builds everything that is published.

use crate::build::{VERSION, package, release_site};
use crate::process::{command, empty_directory, root, run};
use anyhow::{Result, ensure};

pub(crate) fn release() -> Result<()> {
    let changes = fs_err::read_to_string(root().join("CHANGELOG.md"))?;
    let has_section = changes.lines().any(|line| line.starts_with(&format!("## {VERSION} ")));
    ensure!(has_section, "CHANGELOG.md has no section \"## {VERSION} (date)\"");
    package(false)?;
    release_site(None)?;
    let release = empty_directory(root().join("release"))?;
    let page = format!("raftwerk-page-{VERSION}.tar.gz");
    run(command("npm").current_dir(&release).args(["pack", "--silent", "../pkg"]))?;
    run(command("tar").current_dir(&release).args(["-czf", &page, "-C", "../dist", "."]))
}
