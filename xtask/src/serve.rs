//! The development server. A request for the page waits for any pending rebuild, so a reload never shows stale code.

use crate::process::{root, step};
use crate::toolchain::compiler;
use anyhow::{Result, anyhow};
use raftwerk_site::{Compiler, Files, Recipe, SINGLE_FILE, SOURCES, Server, Site};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::{Duration, SystemTime};
use walkdir::WalkDir;

const POLL_INTERVAL: Duration = Duration::from_millis(300);

/// A built site. The manual, the lessons' articles and the single-file version of the site are added only when a
/// missing file is requested, so that no rebuild waits for them.
struct ServedSite {
    site: Site,
    /// The same content, in the form that the server takes.
    files: Files,
}

impl ServedSite {
    fn new(site: Site) -> Self {
        Self { files: site.clone().into(), site }
    }

    /// All files of the site, after generating the one at `path` if necessary.
    fn files_for(&mut self, path: &str) -> Result<Files> {
        let file_name = path.trim_start_matches('/');
        if !file_name.is_empty() && !self.site.files.contains_key(file_name) {
            self.site.add_reading_pages(&root())?;
            if file_name == SINGLE_FILE {
                self.site.add_generated_files(None)?;
            }
            self.files = self.site.clone().into();
        }
        Ok(self.files.clone())
    }
}

/// The latest build, and the modification times of the sources when it started.
struct Build {
    compiler: Compiler,
    source_mtimes: Vec<(PathBuf, SystemTime)>,
    site: Result<ServedSite>,
}

impl Build {
    /// Rebuilds the site if a source file has changed.
    fn refresh(&mut self) {
        let entries = SOURCES.iter().flat_map(|path| WalkDir::new(root().join(path)).sort_by_file_name()).flatten();
        let source_mtimes: Vec<_> = entries
            .filter_map(|entry| Some((entry.path().to_owned(), entry.metadata().ok()?.modified().ok()?)))
            .collect();
        if source_mtimes != self.source_mtimes {
            self.source_mtimes = source_mtimes;
            let recipe = Recipe { root: &root(), compiler: &self.compiler, minify: None, is_for_dev_server: true };
            self.site = step("building the page", || recipe.build()).map(ServedSite::new);
            if let Err(error) = &self.site {
                eprintln!("{error:#}");
            }
        }
    }
}

fn listen(port: u16, opens_browser: bool) -> Result<Server> {
    let server = Server::bind("127.0.0.1", port)?;
    println!("ready: {}", server.url());
    if opens_browser {
        server.open_browser();
    }
    Ok(server)
}

/// Serves a built site as `raftwerk serve` does, until interrupted.
pub(crate) fn serve_built(directory: &Path, port: u16, opens_browser: bool) -> Result<()> {
    let site = Site::read(directory)?;
    listen(port, opens_browser)?.serve(site)
}

/// Builds and serves the page until interrupted.
pub(crate) fn serve(port: u16, opens_browser: bool) -> Result<()> {
    // Report a port in use before the long build, but accept no connection until the page exists.
    drop(Server::bind("127.0.0.1", port)?);
    let mut build =
        Build { compiler: compiler("quick")?, source_mtimes: Vec::new(), site: Ok(ServedSite::new(Site::default())) };
    build.refresh();
    let server = listen(port, opens_browser)?;
    let build = Arc::new(Mutex::new(build));
    let watched_build = Arc::clone(&build);
    thread::spawn(move || {
        loop {
            thread::sleep(POLL_INTERVAL);
            watched_build.lock().expect("no build panics").refresh();
        }
    });
    server.run(move |path| {
        let mut build = build.lock().expect("no build panics");
        if matches!(path, "/" | "/index.html") {
            build.refresh();
        }
        build.site.as_mut().map_err(|error| anyhow!("{error:#}"))?.files_for(path)
    })
}
