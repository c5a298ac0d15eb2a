//! `raftwerk serve` serves the simulator's web page, and `raftwerk site` writes it to disk. `build.rs` embeds the
//! page's files in the binary.

use crate::output::{Output, Verdict, print_diagnostic};
use anyhow::{Context, Result, ensure};
use raftwerk_site::{Server, Site, base_url};
use serde_json::json;
use std::path::{Path, PathBuf};

/// The page's service worker keeps answering on its origin after the server stops, so a common port such as 8080 would
/// hide other applications.
const DEFAULT_PORT: u16 = 7238;

/// The name and the content of each file of the page.
static FILES: &[(&str, &[u8])] = include!(concat!(env!("OUT_DIR"), "/page.rs"));

/// The page's URL under `raftwerk serve` without options.
pub(crate) fn default_url() -> String {
    format!("http://127.0.0.1:{DEFAULT_PORT}/")
}

#[derive(clap::Args)]
#[command(after_help = "Examples:\n  raftwerk serve\n  raftwerk serve --host 0.0.0.0 --port 9000 --no-open")]
pub(crate) struct ServeArgs {
    /// The port to listen on; 0 selects a free one
    #[arg(long, value_name = "N", default_value_t = DEFAULT_PORT)]
    port: u16,
    /// The address to listen on; 0.0.0.0 or :: admits other machines
    #[arg(long, value_name = "ADDR", default_value = "127.0.0.1")]
    host: String,
    /// Do not open a browser
    #[arg(long)]
    no_open: bool,
}

#[derive(clap::Args)]
#[command(after_help = "Examples:\n  raftwerk site public --base-url https://example.org/raft/
  raftwerk site --single-file raftwerk.html")]
pub(crate) struct SiteArgs {
    /// The output directory; it is created if necessary
    #[arg(required_unless_present = "single_file")]
    dir: Option<PathBuf>,
    /// Write one HTML file instead, which opens without a server
    #[arg(long, value_name = "FILE", conflicts_with = "dir")]
    single_file: Option<PathBuf>,
    /// The site's public URL, for link previews, the sitemap and links from the single file
    #[arg(long, value_name = "URL", value_parser = base_url)]
    base_url: Option<String>,
    /// Overwrite existing files of the same names
    #[arg(long)]
    force: bool,
}

fn embedded_site() -> Result<Site> {
    ensure!(!FILES.is_empty(), "this build does not contain the page; install it without --no-default-features");
    Ok(Site { files: FILES.iter().map(|&(name, content)| (name.into(), content.into())).collect() })
}

pub(crate) fn serve(args: &ServeArgs, output: &mut Output) -> Result<Verdict> {
    let server = Server::bind(&args.host, args.port)?;
    let mut site = embedded_site()?;
    // A local server has no public URL.
    site.add_generated_files(None)?;
    let (url, other_urls) = (server.url(), server.other_urls());
    output.print_result(format_args!("ready: {url}"), &json!({ "url": url, "other_urls": other_urls }))?;
    if !output.is_json {
        other_urls.iter().for_each(|other_url| print_diagnostic(format_args!("also:  {other_url}")));
        if server.is_local() {
            print_diagnostic(
                "note: only this computer can open this address; to serve a class, join a network and pass \
                 --host 0.0.0.0",
            );
        }
    }
    if !args.no_open {
        server.open_browser();
    }
    server.serve(site)?;
    Ok(Verdict::Pass)
}

impl SiteArgs {
    fn check_overwrite(&self, path: &Path, content: &[u8]) -> Result<()> {
        let has_other_content =
            path.is_file() && std::fs::read(path).is_ok_and(|existing_content| existing_content != content);
        ensure!(self.force || !has_other_content, "{} already exists; pass --force to overwrite it", path.display());
        Ok(())
    }
}

fn write_single_file(path: &Path, args: &SiteArgs, output: &mut Output) -> Result<Verdict> {
    let (file_name, html) = (path.display().to_string(), embedded_site()?.single_file(args.base_url.as_deref())?);
    args.check_overwrite(path, &html)?;
    std::fs::write(path, &html).with_context(|| format!("cannot write {file_name}"))?;
    output.print_result(
        format_args!("Wrote {file_name}. Open it in a browser."),
        &json!({ "file": file_name, "bytes": html.len() }),
    )?;
    Ok(Verdict::Pass)
}

pub(crate) fn write_site(args: &SiteArgs, output: &mut Output) -> Result<Verdict> {
    if let Some(path) = &args.single_file {
        return write_single_file(path, args, output);
    }
    let dir = args.dir.as_ref().context("the output directory is missing")?;
    let mut site = embedded_site()?;
    site.add_generated_files(args.base_url.as_deref())?;
    site.compress()?;
    for (name, content) in &site.files {
        args.check_overwrite(&dir.join(name), content)?;
    }
    site.write(dir)?;
    let (directory, file_names) = (dir.display().to_string(), Vec::from_iter(site.files.keys()));
    let text = format!("Wrote {} files to {directory}.", file_names.len());
    output.print_result(text, &json!({ "directory": directory, "files": file_names }))?;
    Ok(Verdict::Pass)
}
