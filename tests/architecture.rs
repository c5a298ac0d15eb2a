//! Enforces the module table of ARCHITECTURE.md and the layout of `src/app`, and rejects import cycles between files.
//!
//! Paths are read with `syn`: `use` trees, and every path in code or in a macro that starts with `crate`, `super`,
//! `self`, `raftwerk` or a child module.

use proc_macro2::{TokenStream, TokenTree};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use syn::visit::Visit;

/// The modules of a crate, or else the module with this name.
fn modules_named(name: &str) -> Vec<&str> {
    match name {
        "engine" => vec!["order", "executor", "raft", "sim"],
        "core" => include_str!("../crates/core/src/lib.rs")
            .lines()
            .filter_map(|line| line.strip_circumfix("pub mod ", ';'))
            .collect(),
        module => vec![module],
    }
}

/// Each module and the modules that it may import, from the table in ARCHITECTURE.md.
fn allowed_imports() -> BTreeMap<&'static str, Vec<&'static str>> {
    let lines = include_str!("../ARCHITECTURE.md").lines().skip_while(|line| !line.starts_with("| Module |"));
    let rows = lines.skip(2).take_while(|line| line.starts_with('|'));
    rows.map(|row| {
        let cells: Vec<_> = row.split('|').map(str::trim).collect();
        (cells[1].trim_matches('`'), cells[3].split(", ").flat_map(modules_named).collect())
    })
    .collect()
}

/// The names that precede a module of the table in a path.
const ROOTS: [&str; 4] = ["crate", "raftwerk", "raftwerk_core", "raftwerk_engine"];

/// Crates that only components and entry points may use.
const WEB: [&str; 11] = [
    "web_sys",
    "js_sys",
    "wasm_bindgen",
    "serde_wasm_bindgen",
    "tsify",
    "yew",
    "gloo_events",
    "gloo_timers",
    "gloo_render",
    "gloo_utils",
    "wasm_bindgen_futures",
];

/// Modules in which floating-point numbers would end up in a run.
const EXACT: [&str; 12] = [
    "requests",
    "executor",
    "raft",
    "sim",
    "scenario",
    "explain",
    "milestone",
    "session",
    "moves",
    "practice",
    "cause",
    "outcome",
];

/// The only modules that may name a protocol, including their children: its own folder, the two protocol enums, and
/// the code that exists once per protocol, such as its part of the record, its section of the catalogue and its
/// settings in the form. All other code uses the enums.
const NAMES_PROTOCOLS: [&[&str]; 20] = [
    &["raft", "changes"],
    &["experiment", "design"],
    &["raft", "kraft"],
    &["raft", "classic"],
    &["raft", "any"],
    &["raft", "either"],
    &["raft", "refusal"],
    &["raft", "rpc"],
    &["raft", "writes"],
    &["scenario", "v1"],
    &["scenario", "validate"],
    &["scenario", "run"],
    &["hunt", "draw"],
    &["practice"],
    // Like the practice problems, the safety argument is about the paper's Raft alone.
    &["lesson", "majorities"],
    &["text", "catalogue", "kraft"],
    &["text", "catalogue", "classic"],
    &["app", "panels", "new_cluster", "model", "settings"],
    &["app", "common", "view", "options"],
    // It checks the node table against each protocol's own state.
    &["app", "shell", "model", "tests", "protocol_view", "panels"],
];

/// The files that declare the protocols' modules.
const DECLARES_PROTOCOLS: [&[&str]; 2] = [&["raft"], &["text", "catalogue"]];

fn is_protocol(name: &str) -> bool {
    matches!(name, "kraft" | "classic") || name.starts_with("KRaft") || name.starts_with("Classic")
}

fn is_test(attributes: &[syn::Attribute]) -> bool {
    let is_it = |attribute: &syn::Attribute| {
        attribute.path().is_ident("cfg")
            && attribute.parse_args::<syn::Path>().is_ok_and(|condition| condition.is_ident("test"))
    };
    attributes.iter().any(is_it)
}

/// The protocols that a file names outside its tests. A variant of `Family` only says which protocol a run has, and is
/// allowed everywhere.
#[derive(Default)]
struct Protocols {
    names: BTreeSet<String>,
    is_after_family: bool,
}

impl Protocols {
    /// Names within a macro, which is not parsed.
    fn tokens(&mut self, tokens: TokenStream) {
        for token in tokens {
            match token {
                TokenTree::Group(group) => self.tokens(group.stream()),
                TokenTree::Ident(ident) => self.visit_ident(&ident),
                TokenTree::Punct(_) | TokenTree::Literal(_) => {}
            }
        }
    }
}

impl<'ast> Visit<'ast> for Protocols {
    fn visit_item_mod(&mut self, item: &'ast syn::ItemMod) {
        if !is_test(&item.attrs) {
            syn::visit::visit_item_mod(self, item);
        }
    }

    fn visit_macro(&mut self, item: &'ast syn::Macro) {
        self.tokens(item.tokens.clone());
        syn::visit::visit_macro(self, item);
    }

    fn visit_ident(&mut self, ident: &'ast syn::Ident) {
        let name = ident.to_string();
        let is_variant_of_family = std::mem::replace(&mut self.is_after_family, name == "Family");
        if is_protocol(&name) && !is_variant_of_family {
            self.names.insert(name);
        }
    }
}

#[derive(Default)]
struct Paths {
    /// The modules that the file declares, with which a relative path can start.
    children: BTreeSet<String>,
    /// The module path of the file, from the crate's root.
    here: Vec<String>,
    /// Each module or crate that is used, and whether it is re-exported.
    found: BTreeSet<(String, bool)>,
    /// The full path of every imported item, except re-exports.
    imported: BTreeSet<Vec<String>>,
    re_exports: BTreeSet<Vec<String>>,
    floats: usize,
}

impl Paths {
    fn of(here: Vec<String>, file: &syn::File) -> Self {
        let child = |item: &syn::Item| if let syn::Item::Mod(it) = item { Some(it.ident.to_string()) } else { None };
        let mut paths = Self { here, children: file.items.iter().filter_map(child).collect(), ..Self::default() };
        paths.visit_file(file);
        paths
    }

    fn note(&mut self, segments: &[String], is_public: bool) {
        let mut at: Vec<String> = match segments.first().map(String::as_str) {
            Some(root) if ROOTS.contains(&root) => Vec::new(),
            Some("raftwerk_trace") => vec!["trace".to_owned()],
            Some("self") => self.here.clone(),
            Some("super") => self.here.clone(),
            Some(child) if self.children.contains(child) => [&self.here[..], &segments[..1]].concat(),
            Some(other) => {
                self.found.insert((other.to_owned(), is_public));
                return;
            }
            None => return,
        };
        for segment in segments.iter().skip(usize::from(segments[0] != "super")) {
            if segment == "super" {
                at.pop();
            } else {
                at.push(segment.clone());
            }
        }
        if let Some(module) = at.first() {
            self.found.insert((module.clone(), is_public));
        }
        if is_public { &mut self.re_exports } else { &mut self.imported }.insert(at);
    }

    fn path(&mut self, segments: &[String]) {
        let Some(first) = segments.first().map(String::as_str) else { return };
        if segments.len() > 1
            && (matches!(first, "super" | "self" | "raftwerk_trace")
                || ROOTS.contains(&first)
                || WEB.contains(&first)
                || self.children.contains(first))
        {
            self.note(segments, false);
        }
        if matches!(first, "f32" | "f64") {
            self.floats += 1;
        }
    }

    /// Finds the paths in a macro's unparsed tokens. `prefix` precedes a group such as `crate::{a, b}`.
    fn tokens(&mut self, tokens: TokenStream, prefix: &[String]) {
        let (mut segments, mut colons) = (Vec::new(), 0);
        for token in tokens {
            if matches!(&token, TokenTree::Punct(punct) if punct.as_char() == ':') {
                colons += 1;
                continue;
            }
            if std::mem::take(&mut colons) != 2 {
                self.path(&segments);
                segments = prefix.to_vec();
            }
            match token {
                TokenTree::Ident(ident) => segments.push(ident.to_string()),
                TokenTree::Group(group) => self.tokens(group.stream(), &std::mem::take(&mut segments)),
                TokenTree::Punct(_) | TokenTree::Literal(_) => {}
            }
        }
        self.path(&segments);
    }

    fn tree(&mut self, tree: &syn::UseTree, before: &mut Vec<String>, is_public: bool) {
        match tree {
            syn::UseTree::Path(path) => {
                before.push(path.ident.to_string());
                self.tree(&path.tree, before, is_public);
                before.pop();
            }
            syn::UseTree::Group(group) => {
                for item in &group.items {
                    self.tree(item, before, is_public);
                }
            }
            syn::UseTree::Name(name) => {
                before.push(name.ident.to_string());
                self.note(before, is_public);
                before.pop();
            }
            syn::UseTree::Rename(name) => {
                before.push(name.ident.to_string());
                self.note(before, is_public);
                before.pop();
            }
            syn::UseTree::Glob(_) => self.note(before, is_public),
        }
    }
}

impl<'ast> Visit<'ast> for Paths {
    /// Inside an inline module, `super` is the file itself.
    fn visit_item_mod(&mut self, item: &'ast syn::ItemMod) {
        self.here.push(item.ident.to_string());
        syn::visit::visit_item_mod(self, item);
        self.here.pop();
    }

    fn visit_item_use(&mut self, item: &'ast syn::ItemUse) {
        let is_public = !matches!(item.vis, syn::Visibility::Inherited);
        self.tree(&item.tree, &mut Vec::new(), is_public);
    }

    fn visit_path(&mut self, path: &'ast syn::Path) {
        let segments: Vec<String> = path.segments.iter().map(|segment| segment.ident.to_string()).collect();
        self.path(&segments);
        syn::visit::visit_path(self, path);
    }

    /// The body of an exported macro becomes part of its callers, not of the file that defines it.
    fn visit_item_macro(&mut self, item: &'ast syn::ItemMacro) {
        if !item.attrs.iter().any(|attribute| attribute.path().is_ident("macro_export")) {
            syn::visit::visit_item_macro(self, item);
        }
    }

    fn visit_macro(&mut self, item: &'ast syn::Macro) {
        self.tokens(item.tokens.clone(), &[]);
        syn::visit::visit_macro(self, item);
    }
}

#[derive(Clone, Copy, PartialEq, PartialOrd)]
enum Layer {
    View,
    Model,
    Ui,
}

/// The groups of `src/app`. Each imports only itself and those before it.
const GROUPS: [&str; 5] = ["common", "stage", "panels", "places", "shell"];

/// The path of the feature that contains a path of `app`. `common` and `shell` are each one feature.
fn feature<T: AsRef<str>>(path: &[T]) -> Option<&[T]> {
    let is_single = ["common", "shell"].contains(&path.get(1)?.as_ref());
    path.get(..if is_single { 2 } else { 3 }).filter(|_| path[0].as_ref() == "app")
}

/// The layer of a file or an item of `app`.
fn layer(path: &[&str]) -> Layer {
    match feature(path).map(|feature| &path[feature.len()..]) {
        // A feature imported as a whole gives access to its components.
        Some([] | ["ui", ..]) => Layer::Ui,
        Some(["view", ..]) => Layer::View,
        _ => Layer::Model,
    }
}

/// The architecture violations of a file.
fn faults(module: &str, here: &[&str], source: &str) -> Vec<String> {
    let file = syn::parse_file(source).expect("the file parses");
    // The browser executor uses the browser's clock and timers, which no run depends on.
    let is_real_time = here == ["executor", "default", "browser"];
    let place = here;
    let here = here.iter().map(|part| (*part).to_owned()).collect();
    let paths = Paths::of(here, &file);
    let modules = allowed_imports();
    let allowed = modules.get(module).map_or(&[][..], Vec::as_slice);
    let mut faults = Vec::new();
    for path in paths.imported.iter().filter(|path| path.first().is_some_and(|first| first == "app")) {
        let imported: Vec<&str> = path.iter().map(String::as_str).collect();
        if layer(&imported) > layer(place) {
            faults.push(format!("imports {} from a higher layer", path.join("::")));
        }
    }
    let is_web = layer(place) == Layer::Ui || matches!(module, "api" | "main" | "log_worker");
    for (name, is_public) in paths.found {
        let is_module = modules.contains_key(name.as_str());
        if is_module && name != module && !allowed.contains(&name.as_str()) {
            faults.push(format!("{module} may not import {name}"));
        }
        if is_module && name != module && is_public {
            faults.push(format!("{module} re-exports {name}"));
        }
        if WEB.contains(&name.as_str()) && !is_web && !is_real_time {
            faults.push(format!("{module} may not use {name}"));
        }
    }
    let mut protocols = Protocols::default();
    protocols.visit_file(&file);
    let is_under = |known: &&[&str]| place.starts_with(known);
    if !NAMES_PROTOCOLS.iter().any(is_under) && !DECLARES_PROTOCOLS.contains(&place) {
        faults.extend(protocols.names.iter().map(|name| format!("{module} names the protocol {name}")));
    }
    if paths.floats > 0 && EXACT.contains(&module) && !is_real_time {
        faults.push(format!("{module} uses floating-point numbers"));
    }
    faults
}

type Files = BTreeMap<Vec<String>, String>;
type Graph = BTreeMap<Vec<String>, BTreeSet<Vec<String>>>;

/// What a file imports outside its tests.
fn imports(here: &[String], source: &str) -> Paths {
    let mut file = syn::parse_file(source).expect("the file parses");
    file.items.retain(|item| !matches!(item, syn::Item::Mod(inside) if is_test(&inside.attrs)));
    Paths::of(here.to_vec(), &file)
}

/// The edges that are part of a cycle.
fn cycles(graph: &Graph) -> Vec<String> {
    let reachable_from = |from| {
        let (mut seen, mut next) = (BTreeSet::new(), vec![from]);
        while let Some(node) = next.pop() {
            next.extend(graph.get(node).into_iter().flatten().filter(|other| seen.insert(*other)));
        }
        seen
    };
    let reachable: BTreeMap<&Vec<String>, _> = graph.keys().map(|from| (from, reachable_from(from))).collect();
    let reaches = |from, to| reachable.get(from).is_some_and(|all| all.contains(to));
    let edges = graph.iter().flat_map(|(from, all)| all.iter().map(move |to| (from, to)));
    edges
        .filter(|(from, to)| from != to && reaches(*to, *from))
        .map(|(from, to)| format!("{} and {}", from.join("/"), to.join("/")))
        .collect()
}

/// The import cycles between the files of a module.
fn import_cycles(files: &Files) -> Vec<String> {
    let edges = |(here, source): (&Vec<String>, &String)| {
        // A path belongs to the file with its longest prefix.
        let file_of = |path: Vec<String>| {
            (1..=path.len()).rev().map(|parts| path[..parts].to_vec()).find(|it| files.contains_key(it))
        };
        (
            here.clone(),
            imports(here, source).imported.into_iter().filter_map(file_of).filter(|it| it[0] == here[0]).collect(),
        )
    };
    cycles(&files.iter().map(edges).collect())
}

/// The cycles between features, and the imports of a higher group. There are no exceptions.
fn feature_faults(files: &Files) -> Vec<String> {
    let (mut graph, mut faults) = (Graph::new(), Vec::new());
    let rank = |path: &[String]| GROUPS.iter().position(|group| *group == path[1]);
    for (here, source) in files.iter().filter(|(path, _)| !path.iter().any(|part| part == "tests")) {
        let Some(from) = feature(here) else { continue };
        let Paths { imported, re_exports, .. } = imports(here, source);
        for path in imported.union(&re_exports).filter(|path| path.first().is_some_and(|first| first == "app")) {
            match feature(path).filter(|to| rank(to) <= rank(from)) {
                Some(to) => graph.entry(from.to_vec()).or_default().extend([to.to_vec()]),
                None => faults.push(format!("{} imports {}", here.join("/"), path.join("::"))),
            }
        }
    }
    [faults, cycles(&graph)].concat()
}

fn sources(folder: &Path, all: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(folder).expect("a folder").map(|entry| entry.expect("an entry").path()) {
        if entry.is_dir() {
            sources(&entry, all);
        } else if entry.extension().is_some_and(|ending| ending == "rs") {
            all.push(entry);
        }
    }
}

/// The sources of the library crates. Each imports the modules of those below it at its root, so paths are alike in all.
const SOURCE_FOLDERS: [&str; 3] = ["crates/engine/src", "crates/core/src", "src"];

/// The sources by their module paths.
fn files() -> Files {
    let mut files = files_in(&SOURCE_FOLDERS);
    files.extend(crate_as_module("crates/trace/src", "trace"));
    assert!(files.len() > 30, "the sources are found");
    files
}

/// The sources of a crate, as if it were a top-level module with this name.
fn crate_as_module(folder: &str, module: &str) -> Files {
    let nest = |(mut path, source): (Vec<String>, String)| {
        path.retain(|part| part != "lib");
        path.insert(0, module.to_owned());
        (path, source.replace("crate::", &format!("crate::{module}::")))
    };
    files_with_roots(&[folder]).into_iter().map(nest).collect()
}

/// The sources without `lib.rs` and `internal.rs`, which only re-export the modules.
fn files_in(folders: &[&str]) -> Files {
    files_with_roots(folders).into_iter().filter(|(parts, _)| parts != &["lib"] && parts != &["internal"]).collect()
}

fn files_with_roots(folders: &[&str]) -> Files {
    let mut all = Vec::new();
    for folder in folders {
        sources(Path::new(folder), &mut all);
    }
    let file = |path: PathBuf| {
        let inside = folders.iter().find_map(|folder| path.strip_prefix(folder).ok());
        let inside = inside.expect("below a source folder").with_extension("");
        let mut parts: Vec<String> = inside.iter().map(|part| part.to_string_lossy().into_owned()).collect();
        if parts.last().is_some_and(|last| last == "mod") {
            parts.pop();
        }
        (parts, fs::read_to_string(&path).expect("a source"))
    };
    all.into_iter().map(file).collect()
}

#[test]
fn every_module_imports_only_the_modules_that_it_is_allowed_to() {
    let wrong = files().into_iter().flat_map(|(here, source)| {
        let parts: Vec<&str> = here.iter().map(String::as_str).collect();
        let name = here.join("/");
        faults(parts[0], &parts, &source).into_iter().map(move |fault| format!("{name}: {fault}"))
    });
    let wrong: Vec<String> = wrong.collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn the_files_of_a_module_have_no_import_cycle() {
    let found = import_cycles(&files());
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn the_files_of_the_course_and_the_tools_have_no_import_cycle() {
    for folder in ["cli/src", "crates/course/src", "crates/site/src", "xtask/src"] {
        // `import_cycles` looks within each top-level module, so the whole crate is treated as one.
        let nested = files_in(&[folder]).into_iter().map(|(path, source)| {
            ([vec!["tool".to_owned()], path].concat(), source.replace("crate::", "crate::tool::"))
        });
        assert_eq!(import_cycles(&nested.collect()), [""; 0], "{folder}");
    }
}

#[test]
fn a_planted_cycle_is_found() {
    let file = |path: &str, source: &str| (path.split('/').map(str::to_owned).collect(), source.to_owned());
    let ring = [
        file("sim", "pub use one::One;"),
        file("sim/one", "use super::two::Two; pub struct One;"),
        file("sim/two", "fn f() { crate::sim::three::go(); }"),
        file("sim/three", "use crate::sim::one::One;"),
        file("sim/four", "use super::One; #[cfg(test)] mod tests { use super::*; }"),
    ];
    assert_eq!(import_cycles(&ring.into()), ["sim/one and sim/two", "sim/three and sim/one", "sim/two and sim/three"]);
}

#[test]
fn a_planted_violation_is_found() {
    let seen = |module: &str, here: &[&str], source: &str| !faults(module, here, source).is_empty();
    assert!(seen("trace", &["trace", "read"], "use raftwerk_engine::sim::Sim;"));
    assert!(seen("sim", &["sim", "network"], "use raftwerk_trace::Importer;"));
    assert!(seen("executor", &["executor", "queue"], "use crate::raft::Log;"));
    assert!(seen("raft", &["raft", "log"], "use super::super::sim::Sim;"));
    assert!(seen("raft", &["raft", "log"], "fn f() { crate::sim::Sim::new(); }"));
    assert!(seen("sim", &["sim", "network"], "use crate::{executor::NEVER, app::stage};"));
    assert!(seen("session", &["session"], "pub use crate::sim::Sim;"));
    assert!(seen("app", &["app", "stage", "cluster", "view"], "use web_sys::Element;"));
    assert!(seen("session", &["session"], "use wasm_bindgen::prelude::*;"));
    assert!(seen("app", &["app", "stage", "cluster", "view"], "use crate::api::Simulation;"));
    assert!(seen("api", &["api"], "use crate::app::shell::model::page::Page;"));
    assert!(!seen("api", &["api"], "use wasm_bindgen::prelude::*; use crate::session::Session;"));
    assert!(seen("executor", &["executor", "mock"], "use gloo_timers::callback::Timeout;"));
    assert!(seen("sim", &["sim", "random"], "fn f(x: f64) {}"));
    assert!(seen("app", &["app", "stage", "cluster", "view"], "use crate::raft::kraft::Role;"));
    assert!(!seen("session", &["session"], "fn f(x: Family) -> bool { x == Family::Classic }"));
    assert!(seen("app", &["app", "stage", "cluster", "view"], "fn f() { assert!(matches!(x, Either::Classic(_))); }"));
    assert!(seen("sim", &["sim", "trace"], "use crate::raft::classic::ClassicSettings;"));
    assert!(!seen("sim", &["sim", "trace"], "#[cfg(test)] mod tests { use crate::raft::kraft::KRaft; }"));
    assert!(!seen("scenario", &["scenario", "v1"], "use crate::raft::kraft::KRaftSettings;"));
    assert!(!seen("sim", &["sim", "random"], "use super::network::Network; use crate::raft::Random;"));
}

#[test]
fn paths_inside_macros_are_checked() {
    let seen = |body: &str| !faults("sim", &["sim", "trace"], &format!("fn f() {{ {body} }}")).is_empty();
    assert!(seen(r#"format!("{}", crate::text::name(1))"#));
    assert!(seen("html! { <p class={super::super::text::class()} /> }"));
    assert!(seen("vec![Line { text: crate::text::TEXT }]"));
    assert!(seen("wrap! { use crate::{raft::Log, app::Scene}; }"));
    assert!(seen("vec![web_sys::window()]"));
    assert!(seen("vec![1 as f64]"));
    assert!(!seen(r#"format!("crate::text", self.text, crate::raft::id(text))"#));

    let file = |name: &str, other: &str| (vec!["sim".into(), name.into()], format!("m!(super::{other}::f());"));
    assert_eq!(import_cycles(&[file("one", "two"), file("two", "one")].into()).len(), 2);
}

#[test]
fn a_cycle_through_a_relative_import_is_found() {
    for parent in ["mod child; use child::Child;", "mod child; struct Parent(child::Child);"] {
        let files =
            [(vec!["app".into()], parent.into()), (vec!["app".into(), "child".into()], "use super::Parent;".into())];
        assert_eq!(import_cycles(&files.into()), ["app and app/child", "app/child and app"]);
    }
}

#[test]
fn a_layer_imports_only_lower_layers() {
    let allows =
        |layer: &str, path: &str| faults("app", &["app", "panels", "share", layer], &format!("use {path};")).is_empty();
    for (path, expected) in [
        ("crate::app::stage::cluster::view::Scene", [true, true, true]),
        ("crate::app::shell::model::page::Page", [false, true, true]),
        ("crate::app::common::model::Choices", [false, true, true]),
        ("super::ui::Share", [false, false, true]),
        ("crate::app::places::help", [false, false, true]),
        ("yew::Html", [false, false, true]),
        ("crate::api::Simulation", [false; 3]),
    ] {
        assert_eq!(["view", "model", "ui"].map(|layer| allows(layer, path)), expected, "{path}");
    }
}

#[test]
fn an_inline_module_may_import_its_own_file() {
    let found = |source: &str| faults("app", &["app", "panels", "share", "view"], source).len();
    assert_eq!(found("mod tests { use super::*; }"), 0);
    assert_eq!(found("mod tests { use super::super::ui::Share; }"), 1);
}

#[test]
fn every_file_belongs_to_a_listed_module_and_to_a_layer_of_its_feature() {
    for path in files().keys() {
        assert!(allowed_imports().contains_key(path[0].as_str()), "{path:?} is not in ARCHITECTURE.md");
        assert!(path[0] != "app" || path.get(1).is_none_or(|group| GROUPS.contains(&group.as_str())), "{path:?}");
        if let Some(feature) = feature(path) {
            assert!(Path::new("src").join(feature.join("/")).is_dir(), "{feature:?} is not a folder");
            assert!(
                path.get(feature.len()).is_none_or(|layer| ["model", "view", "ui"].contains(&layer.as_str())),
                "{path:?}"
            );
        }
    }
    assert!(include_str!("../src/lib.rs").contains("\nmod app;"), "the features are private");
}

#[test]
fn no_selector_in_rust_uses_has_which_firefox_115_rejects() {
    for (path, source) in files_in(&["src/app"]) {
        assert!(!source.replace("::has(", "").contains(":has("), "{path:?}");
    }
}

#[test]
fn every_stylesheet_is_linked_and_named_after_a_feature() {
    let html = include_str!("../index.html");
    let mut names: Vec<_> = fs::read_dir("www/styles").unwrap().map(|it| it.unwrap().file_name()).collect();
    names.retain(|name| name != ".DS_Store");
    for name in names.iter().map(|name| name.to_str().unwrap()) {
        let is_shared = ["controls.css", "layout.css", "tablet.css"].contains(&name);
        let has_feature = is_part_of_page(name.trim_end_matches(".css"));
        assert!(is_shared || has_feature, "{name} has no feature");
        assert!(html.contains(&format!("www/styles/{name}")), "{name} is not linked");
    }
    assert_eq!(html.matches(r#"rel="css""#).count(), names.len());
}

#[test]
fn the_private_state_of_the_page_has_one_field_per_feature() {
    let file = syn::parse_file(include_str!("../src/app/shell/model/page.rs")).unwrap();
    let page = file.items.iter().find_map(|item| match item {
        syn::Item::Struct(it) if it.ident == "Page" => Some(it),
        _ => None,
    });
    let private = page.unwrap().fields.iter().filter(|field| !matches!(field.vis, syn::Visibility::Public(_)));
    let names: Vec<String> = private.map(|field| field.ident.as_ref().unwrap().to_string()).collect();
    // A loose flag or counter belongs in the state of its feature. Each field is named after a feature or its struct.
    let sources = files_in(&["src/app"]).into_values().collect::<String>().to_lowercase();
    let is_struct = |name: &String| sources.contains(&format!("pub struct {} ", name.replace('_', "")));
    assert!(!names.is_empty() && names.iter().all(|name| is_part_of_page(name) || is_struct(name)), "{names:?}");
}

#[test]
fn the_introduction_to_the_page_matches_the_source() {
    let introduction = include_str!("../src/app/README.md");
    let mention =
        regex::Regex::new(r"(?:(?<item>\w+)`\s\()?`(?<path>\w+/[\w/]+\.\w+)`(?::\s+```diff(?<diff>[^`]+))?").unwrap();
    let mut diff_count = 0;
    for found in mention.captures_iter(introduction) {
        let path = &found["path"];
        let source =
            fs::read_to_string(Path::new("src/app").join(path)).or_else(|_| fs::read_to_string(path)).expect(path);
        let diff = found.name("diff").map_or("", |diff| diff.as_str());
        let old_lines = diff.lines().filter_map(|line| line.strip_prefix([' ', '-']));
        // The part before the first bracket survives, if a reader applies the example.
        for text in old_lines.chain(found.name("item").map(|item| item.as_str())) {
            assert!(source.contains(text.split('[').next().unwrap()), "{path} lacks `{text}`");
        }
        diff_count += usize::from(!diff.is_empty());
    }
    assert!(diff_count >= 5, "only {diff_count} changes of the example were found");
}

/// Whether a folder or a file of the page has this name.
fn is_part_of_page(name: &str) -> bool {
    files().keys().any(|path| path[0] == "app" && path[path.len() - 1] == name)
}

#[test]
fn features_depend_only_downwards() {
    let found = feature_faults(&files());
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn a_cycle_between_features_and_an_import_of_the_shell_are_found() {
    let found = |source: &str| {
        let all =
            [("app/panels/why/view", "use crate::app::panels::share::view::Line;"), ("app/panels/share/ui", source)];
        feature_faults(&all.map(|(path, source)| (path.split('/').map(String::from).collect(), source.into())).into())
            .len()
    };
    assert_eq!(found("use crate::app::stage::run::model::effect::Effect;"), 0);
    assert_eq!(found("use crate::app::panels::why::model::Why;"), 2);
    assert_eq!(found("pub use crate::app::panels::why::model::Why;"), 2);
    assert_eq!(found("use crate::app::shell::model::page::Page;"), 1);
    assert_eq!(found("use crate::app::panels;"), 1);
}

#[test]
fn the_page_has_methods_in_at_most_ten_files() {
    let has_methods =
        |(_, source): &(_, String)| source.lines().any(|line| line.starts_with("impl") && line.ends_with(" Page {"));
    let names: Vec<_> =
        files().into_iter().filter(has_methods).map(|(path, _): (Vec<String>, _)| path.join("/")).collect();
    assert!(names.len() <= 10, "{names:#?}");
    let outside: Vec<_> = names.iter().filter(|name| !name.starts_with("app/shell/model/")).collect();
    assert!(outside.is_empty(), "{outside:#?}");
}
