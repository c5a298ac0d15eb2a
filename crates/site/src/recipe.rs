//! The steps that build the site, for the development server, `cargo xtask dist` and `cargo install` alike.

use crate::assets::expand_links;
use crate::files::Site;
use crate::wasm::Compiler;
use anyhow::Result;
use std::path::Path;

/// The options that differ between builds of the site.
pub struct Recipe<'a> {
    /// The repository.
    pub root: &'a Path,
    /// Builds the wasm binaries.
    pub compiler: &'a Compiler,
    /// Bundles and minifies the scripts, and minifies the stylesheets.
    pub minify: Option<fn(&mut Site) -> Result<()>>,
    /// A build for the development server omits the offline cache, which would hide an edit, and the
    /// *reading pages* (the manual and the lessons' articles), which that server adds on request.
    pub is_for_dev_server: bool,
}

impl Recipe<'_> {
    /// Builds all files that do not depend on the site's public address. [`Site::add_generated_files`] adds the others.
    pub fn build(&self) -> Result<Site> {
        let index_html = fs_err::read_to_string(self.root.join("index.html"))?;
        let mut site = expand_links(&index_html, self.root, |binary_name| self.compiler.build_binary(binary_name))?;
        // This step edits single modules, so it precedes their bundling.
        site.hash_on_demand_files()?;
        if let Some(minify) = self.minify {
            minify(&mut site)?;
        }
        site.add_linked_lessons(self.root)?;
        site.join_stylesheets()?;
        if !self.is_for_dev_server {
            site.enable_offline()?;
            site.version_script_urls()?;
            site.add_reading_pages(self.root)?;
        }
        Ok(site)
    }
}
