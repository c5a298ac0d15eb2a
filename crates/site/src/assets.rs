//! Assembles the site from the `data-trunk` links of `index.html`, in the same layout as Trunk.
//!
//! Only the link types that the page uses are supported; any other is an error.

use crate::files::{Site, content_hash};
use crate::wasm::Binary;
use anyhow::{Context, Result, bail, ensure};
use html5gum::{DefaultEmitter, StartTag, Token, Tokenizer};
use std::path::Path;

/// The paths in the repository on which the page depends.
pub const SOURCES: &[&str] = &[
    "Cargo.lock",
    "Cargo.toml",
    "cli/recorder",
    "crates/core",
    "crates/engine",
    "crates/trace",
    "docs",
    "index.html",
    "lessons",
    "locales",
    "src",
    "www",
];

/// Builds the files that the HTML in `source` links. `compile` supplies those of each wasm binary.
pub(crate) fn expand_links(
    source: &str,
    root: &Path,
    mut compile: impl FnMut(&Binary) -> Result<Site>,
) -> Result<Site> {
    let (mut site, mut html, mut copied_up_to) = (Site::default(), String::new(), 0);
    for Ok(token) in Tokenizer::new_with_emitter(source, DefaultEmitter::<usize>::new_with_span()) {
        let Token::StartTag(tag) = token else { continue };
        if attribute(&tag, "data-trunk").is_none() {
            continue;
        }
        let replacement = match attribute(&tag, "rel") {
            Some("rust") => add_binary(&mut site, &tag, &mut compile),
            _ => add_asset(&mut site, &tag, root),
        };
        html += &source[copied_up_to..tag.span.start];
        html += &replacement.with_context(|| format!("index.html: {}", &source[tag.span.start..tag.span.end]))?;
        copied_up_to = tag.span.end;
    }
    site.files.insert("index.html".into(), (html + &source[copied_up_to..]).into_bytes());
    Ok(site)
}

fn attribute<'a>(tag: &'a StartTag<usize>, name: &str) -> Option<&'a str> {
    str::from_utf8(tag.attributes.get(name.as_bytes())?).ok()
}

/// Adds the files of one link and returns the HTML that replaces it.
fn add_asset(site: &mut Site, tag: &StartTag<usize>, root: &Path) -> Result<String> {
    let href = attribute(tag, "href").context("href is missing")?.trim_end_matches('/');
    let (path, file_name) = (root.join(href), href.rsplit('/').next().unwrap_or(href));
    let target_path = attribute(tag, "data-target-path").map(|target_path| target_path.trim_end_matches('/'));
    let destination =
        target_path.map_or_else(|| file_name.to_owned(), |target_path| format!("{target_path}/{file_name}"));
    match attribute(tag, "rel") {
        Some("copy-file") => {
            site.files.insert(destination, fs_err::read(path)?);
            Ok(String::new())
        }
        Some("copy-dir") => {
            let directory = target_path.unwrap_or(file_name);
            let files = Site::read(&path)?.files.into_iter();
            site.files.extend(files.map(|(file_name, content)| (format!("{directory}/{file_name}"), content)));
            Ok(String::new())
        }
        Some(rel @ ("css" | "icon")) => {
            let content = fs_err::read(path)?;
            let (stem, extension) = destination.rsplit_once('.').context("the file name has no extension")?;
            let hashed_path = format!("{stem}-{}.{extension}", content_hash(&content));
            let rel = if rel == "css" { "stylesheet" } else { rel };
            let media = attribute(tag, "media").map(|media| format!(r#" media="{media}""#)).unwrap_or_default();
            let link = format!(r#"<link rel="{rel}" href="./{hashed_path}"{media}>"#);
            site.files.insert(hashed_path, content);
            Ok(link)
        }
        Some("inline") if attribute(tag, "type") == Some("html") => Ok(fs_err::read_to_string(path)?),
        _ => bail!("the site builder does not support this link type"),
    }
}

/// Compiles the binary of a `rel="rust"` link, adds its files, and returns the HTML that replaces the link.
fn add_binary(site: &mut Site, tag: &StartTag<usize>, compile: impl FnOnce(&Binary) -> Result<Site>) -> Result<String> {
    let binary_name = attribute(tag, "data-bin").context("data-bin is missing")?;
    let features = attribute(tag, "data-cargo-features").unwrap_or_default();
    // The page asks for `-O1` with its functions ordered by name, which compresses better than `-Oz`.
    let wasm_opt_level = attribute(tag, "data-wasm-opt").unwrap_or_default();
    let wasm_opt_parameters = attribute(tag, "data-wasm-opt-params").unwrap_or_default();
    let mut output = compile(&Binary {
        name: binary_name,
        features,
        wasm_opt_options: &format!("-O{wasm_opt_level} {wasm_opt_parameters}"),
    })?;
    let mut html = String::new();
    if attribute(tag, "data-type") == Some("worker") {
        ensure!(attribute(tag, "data-bindgen-target") == Some("web"), r#"a worker needs data-bindgen-target="web""#);
    } else {
        // The page's own binary gets hashed names and a script tag. A worker is loaded by a script, and needs no tag.
        let hashed_stem = format!("{binary_name}-{}", content_hash(&output.files));
        let wasm_size = output.files.get(&format!("{binary_name}_bg.wasm")).map_or(0, Vec::len);
        for suffix in [".js", "_bg.wasm"] {
            let content =
                output.files.remove(&format!("{binary_name}{suffix}")).context("the bindings are incomplete")?;
            site.files.insert(format!("{hashed_stem}{suffix}"), content);
        }
        // The same tag as `pattern_script` in Trunk.toml, plus the wasm's size for showing the download's progress.
        html = format!(
            r#"<script type="module" src="./boot.js" data-js="{hashed_stem}.js" data-wasm="{hashed_stem}_bg.wasm" data-bytes="{wasm_size}"></script>"#
        );
    }
    site.files.append(&mut output.files);
    Ok(html)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn build(html: &str) -> Result<Site> {
        expand_links(html, Path::new(env!("CARGO_MANIFEST_DIR")), |_| bail!("no binary is expected"))
    }

    #[test]
    fn links_are_expanded_and_other_markup_is_kept() {
        let other_markup = "<!-- <link data-trunk rel=x> --><p>节点</p>";
        let site =
            build(&format!("{other_markup}<link data-trunk rel=copy-dir href=src data-target-path='a/b'>end")).unwrap();
        assert_eq!(site.files["index.html"], format!("{other_markup}end").as_bytes());
        assert!(site.files.contains_key("a/b/lib.rs"));
    }

    #[test]
    fn errors_name_the_link() {
        for link in ["<link data-trunk rel=sass href=Cargo.toml>", "<link data-trunk rel=css href=missing.css>"] {
            assert!(build(link).unwrap_err().to_string().contains(link));
        }
    }
}
