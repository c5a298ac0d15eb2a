//! Shared code neither checks which source is displayed, nor compares translated text.

use proc_macro2::{TokenStream, TokenTree};
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

/// The fields and methods that reveal the source, each with the paths in `src/app` that implement that source.
const QUESTIONS: [(&str, &[&str]); 4] = [
    ("story", &["stage/story/", "stage/run/model/control/story.rs", "stage/run/model/control/tour.rs"]),
    ("viewer", &["stage/viewpoint/", "stage/run/model/control/viewpoint.rs", "stage/story/view/scene.rs"]),
    ("viewpoint", &["stage/viewpoint/", "stage/run/model/control/viewpoint.rs"]),
    ("imported_logs", &["shell/ui/root/imported_log.rs"]),
];

/// The choice of the source, and the list of lessons, which is not on the stage.
const UNRESTRICTED: [&str; 2] = ["shell/model/source/", "places/lessons/"];

/// The other files that ask, with their questions in the order above.
/// They change, store or name the state from which the source is chosen.
const EXCEPTIONS: [(&str, &[&str]); 15] = [
    // These hold the state, and set it aside.
    ("shell/model/page.rs", &["imported_logs"]),
    ("shell/model/navigation.rs", &["viewpoint", "imported_logs"]),
    ("shell/model/opening.rs", &["imported_logs"]),
    ("shell/model/projection.rs", &["viewpoint"]),
    ("stage/run/model/context.rs", &["story", "viewpoint"]),
    ("stage/run/model/control/mod.rs", &["viewpoint"]),
    // These send input to the log instead of the run.
    ("shell/model/dispatch.rs", &["imported_logs"]),
    ("shell/model/effects.rs", &["imported_logs"]),
    ("shell/model/shortcuts.rs", &["imported_logs"]),
    // These read and write the route, and select its screen.
    ("shell/model/app/arrival.rs", &["story"]),
    ("shell/model/app/location.rs", &["viewer"]),
    ("shell/model/front.rs", &["viewer"]),
    ("shell/ui/root/screens.rs", &["imported_logs"]),
    // These move through chapters and events.
    ("stage/playback/model/player.rs", &["viewer"]),
    ("stage/run/model/references.rs", &["story", "viewer"]),
];

/// The code as tokens between single spaces, including the bodies of macros. Comments and literals are omitted.
pub fn tokens(code: &str) -> String {
    fn flatten(stream: TokenStream) -> String {
        let text = |token| match token {
            TokenTree::Group(group) => format!("( {}) ", flatten(group.stream())),
            TokenTree::Literal(_) => String::new(),
            other => format!("{other} "),
        };
        stream.into_iter().map(text).collect()
    }
    flatten(code.parse().expect("valid tokens"))
}

/// The questions that a file asks about sources other than its own.
fn questions(path: &str, code: &str) -> Vec<&'static str> {
    let tokens = tokens(code);
    let is_owner = |owners: &[&str]| owners.iter().chain(&UNRESTRICTED).any(|owner| path.starts_with(owner));
    let asked = QUESTIONS.iter().filter(|(name, owners)| !is_owner(owners) && tokens.contains(&format!(". {name} ")));
    asked.map(|&(name, _)| name).collect()
}

fn compares_translation(code: &str) -> bool {
    let tokens = tokens(code).replace("crate : : ", "").replace("& ", "").replace(" tr ! ", " label ! ");
    let is_compared = |operator| {
        tokens.contains(&format!("{operator} label !")) || tokens.contains(&format!("label ! ( ) {operator}"))
    };
    ["= =", "! ="].into_iter().any(is_compared)
}

/// The path and the code of each file in a folder of `src/app`, without the tests.
pub fn files(folder: &str) -> Vec<(String, String)> {
    let mut all = Vec::new();
    for entry in fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("src/app").join(folder)).unwrap() {
        let entry = entry.unwrap();
        let name = entry.file_name().into_string().unwrap();
        if entry.path().is_dir() && name != "tests" {
            all.extend(files(&format!("{folder}{name}/")));
        } else if name.ends_with(".rs") && name != "tests.rs" {
            all.push((format!("{folder}{name}"), fs::read_to_string(entry.path()).unwrap()));
        }
    }
    all
}

#[test]
fn only_the_listed_files_check_which_source_is_shown() {
    let files = files("");
    let asked = files.iter().map(|(path, code)| (path.as_str(), questions(path, code)));
    let found: BTreeSet<_> = asked.filter(|(_, names)| !names.is_empty()).collect();
    let listed = BTreeSet::from(EXCEPTIONS.map(|(path, names)| (path, names.to_vec())));
    let (unlisted, obsolete) = (&found - &listed, &listed - &found);
    assert!(unlisted.is_empty(), "let the `Source` provide the answer: {unlisted:?}");
    assert!(obsolete.is_empty(), "remove these exceptions: {obsolete:?}");
}

#[test]
fn a_planted_check_of_the_source_is_found() {
    let shared = "stage/toolbar/ui/bar.rs";
    assert_eq!(questions(shared, "html! { if run\n.story().is_none() { <p /> } }"), ["story"]);
    assert_eq!(
        questions(shared, "page.imported_logs.is_some() || run.viewer().is_some()"),
        ["viewer", "imported_logs"]
    );
    assert_eq!(questions("stage/viewpoint/ui.rs", "run.look.viewpoint.zip(run.story())"), ["story"]);
    assert!(questions(shared, r#"focus(".viewpoint "); run.history() // run.story()"#).is_empty());
}

#[test]
fn no_file_compares_translated_text() {
    for (path, code) in files("") {
        assert!(!compares_translation(&code), "{path} should compare values, and translate them afterwards");
    }
}

#[test]
fn a_planted_comparison_of_translated_text_is_found() {
    assert!(compares_translation(r#"caption == &crate::label!("viewpoint-you")"#));
    assert!(compares_translation(r#"if tr!("viewpoint-never") != caption {}"#));
    assert!(!compares_translation(r#"let caption = label!("viewpoint-you");"#));
}
