//! Adds content hashes to the files that the page loads on demand and to the URLs of its scripts, so that a tab never
//! receives those of another version.

use crate::files::{LOG_READER, Site, content_hash, is_hashed, on_demand_group};
use anyhow::{Context, Result};
use std::collections::BTreeMap;

/// IIS refuses a file whose extension it does not know, so files with these are published as `NAME.EXTENSION-HASH.txt`.
const UNCOMMON_EXTENSIONS: [&str; 2] = ["ftl", "go"];

/// `www/bridge/assets.js` reverses this.
fn hashed_name(stem: &str, extension: &str, hash: &str) -> String {
    if UNCOMMON_EXTENSIONS.contains(&extension) {
        format!("{stem}.{extension}-{hash}.txt")
    } else {
        format!("{stem}-{hash}.{extension}")
    }
}

impl Site {
    /// Adds the hashed names, and writes them into the scripts that load the files.
    pub fn hash_on_demand_files(&mut self) -> Result<()> {
        self.hash_log_reader()?;
        self.hash_names()
    }

    /// Appends `?v=HASH` to each reference to a script whose name has no hash. A host such as GitHub Pages lets
    /// browsers cache every file for minutes, so a reload would otherwise run old scripts with a new `index.html`.
    pub fn version_script_urls(&mut self) -> Result<()> {
        // The service worker must keep its URL. Browsers check it for updates without using their cache.
        let needs_version = |name: &str| name.ends_with(".js") && name != "offline.js" && !is_hashed(name);
        let scripts: Vec<_> = self.files.keys().filter(|name| needs_version(name)).cloned().collect();
        let version = content_hash(&scripts.iter().map(|name| &self.files[name]).collect::<Vec<_>>());
        let add_version = |text: &str| {
            let is_import = (text.starts_with("./") || text.starts_with("../")) && needs_version(text);
            let is_reference = is_import || scripts.iter().any(|name| name == text);
            if is_reference { format!("{text}?v={version}") } else { text.to_owned() }
        };
        for (name, content) in &mut self.files {
            if scripts.contains(name) || name == "index.html" || name == "offline.js" {
                *content = str::from_utf8(content)?.split('"').map(add_version).collect::<Vec<_>>().join("\"").into();
            }
        }
        Ok(())
    }

    /// Adds a hash to the names of the script and the wasm of the worker that parses imported logs. They have none yet,
    /// because a script loads them, not the HTML.
    fn hash_log_reader(&mut self) -> Result<()> {
        let mut files = Vec::new();
        for suffix in [".js", "_bg.wasm"] {
            let name = format!("{LOG_READER}{suffix}");
            files.push((suffix, self.files.remove(&name).with_context(|| format!("the site has no {name}"))?));
        }
        let stem = format!("{LOG_READER}-{}", content_hash(&files));
        self.files.extend(files.into_iter().map(|(suffix, content)| (format!("{stem}{suffix}"), content)));
        self.replace("bridge/reader.js", LOG_READER, &stem)
    }

    /// Adds a hash to the name of each on-demand file. The files of a group, such as those of one language, share one
    /// hash.
    fn hash_names(&mut self) -> Result<()> {
        let mut groups: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for (name, content) in &self.files {
            if let Some((group, stem_and_extension)) = on_demand_group(name).zip(name.rsplit_once('.')) {
                groups.entry(group).or_default().push((stem_and_extension, content));
            }
        }
        let mut hashed_files = BTreeMap::new();
        for files in groups.into_values() {
            let hash = content_hash(&files);
            for ((stem, extension), content) in files {
                hashed_files.insert(hashed_name(stem, extension, &hash), content.clone());
            }
        }
        // The placeholder in the script is a string in an array, and so supplies the outer quotes.
        let joined_names = hashed_files.keys().map(String::as_str).collect::<Vec<_>>().join("\",\"");
        self.files.retain(|name, _| on_demand_group(name).is_none());
        self.files.append(&mut hashed_files);
        self.replace("bridge/assets.js", "HASHED_FILES", &joined_names)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const FILES: [&str; 4] = ["lessons/en.json", "lessons/zh.json", "locales/zh/page.ftl", "recorder.go"];

    /// Builds a site in which one file has other content.
    fn build_site(changed_file: &str) -> Site {
        let files = FILES.map(|name| (name, if name == changed_file { "new" } else { "old" }));
        let scripts = [("bridge/assets.js", "HASHED_FILES"), ("offline.js", r#"VERSION","FILES"#)];
        let mut site =
            Site { files: files.iter().chain(&scripts).map(|&(name, text)| (name.into(), text.into())).collect() };
        site.hash_names().unwrap();
        site.enable_offline().unwrap();
        site
    }

    fn files_listed_in<'a>(site: &'a Site, script: &str) -> Vec<&'a str> {
        str::from_utf8(&site.files[script]).unwrap().split("\",\"").collect()
    }

    #[test]
    fn a_change_renames_all_files_of_its_language_and_no_others() {
        let (old_site, new_site) = (build_site(""), build_site("lessons/zh.json"));
        let keeps_name: Vec<_> = files_listed_in(&old_site, "bridge/assets.js")
            .iter()
            .map(|&name| new_site.files.contains_key(name))
            .collect();
        assert_eq!(keeps_name, [true, false, false, true]);
    }

    #[test]
    fn a_changed_script_changes_every_url_that_leads_to_it() {
        let queries = |assets: &str| {
            let files = [
                ("index.html", r#"<script src="boot.js" data-js="page-0123456789abcdef.js">"#),
                ("boot.js", r#"import("./bridge/assets.js"); register("offline.js"); assetUrl("hunter.js")"#),
                ("offline.js", r#"["./","boot.js","bridge/assets.js"]"#),
                ("bridge/assets.js", assets),
                ("hunter-0123456789abcdef.js", ""),
                ("page-0123456789abcdef.js", ""),
            ];
            let mut site = Site { files: files.map(|(name, text)| (name.into(), text.into())).into() };
            site.version_script_urls().unwrap();
            let text = String::from_utf8(site.files.into_values().flatten().collect()).unwrap();
            text.split('"').filter_map(|url| Some(url.split_once('?')?.1.to_owned())).collect::<Vec<_>>()
        };
        let (old, new) = (queries("old"), queries("new"));
        assert_eq!(old, [old[0].as_str(); 4]);
        assert!(!new.contains(&old[0]));
    }

    #[test]
    fn only_the_hashed_names_exist_and_the_service_worker_lists_them() {
        let site = build_site("lessons/zh.json");
        let hashed_names = files_listed_in(&site, "bridge/assets.js");
        assert_eq!(hashed_names.len(), FILES.len());
        for (plain_name, &hashed_name) in FILES.into_iter().zip(&hashed_names) {
            assert!(site.files.contains_key(hashed_name) && !site.files.contains_key(plain_name), "{plain_name}");
        }
        // A missing file would make the installation fail, and with it the update of an older offline copy.
        let cached_names = [&["./", "bridge/assets.js"], &hashed_names[..]].concat();
        assert_eq!(files_listed_in(&site, "offline.js")[1..], cached_names);
    }
}
