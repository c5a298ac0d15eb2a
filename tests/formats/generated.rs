//! The generated files are up to date. `cargo xtask fix` regenerates them.

use raftwerk::raft::Family;
use raftwerk::scenario::Run;
use raftwerk_course::files::check;
use std::path::Path;

#[test]
fn the_stored_links_encode_their_scenarios() {
    for name in ["newcomer", "kraft", "figure-7", "figure-8d"] {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("scenarios/{name}.json"));
        let text = std::fs::read_to_string(path).expect("the file is there");
        let run = Run::from_json(&text).expect("a good scenario");
        check(format!("scenarios/{name}.link"), &run.to_link());
        assert!(name != "newcomer" || run.into_new_run() == Run::newcomer(), "the page's own newcomer");
    }
}

/// Bundled scenarios and links replay with matching digests.
#[test]
fn every_stored_scenario_and_link_opens_without_a_warning() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let read = |path: &Path| std::fs::read_to_string(path).expect("the file is there");
    let mut all = Vec::new();
    for entry in std::fs::read_dir(root.join("scenarios")).expect("a folder") {
        let path = entry.expect("an entry").path();
        let run = match path.extension().and_then(|ending| ending.to_str()) {
            Some("json") => Run::from_json(&read(&path)).expect("a good scenario"),
            Some("link") => Run::from_link(&read(&path)).expect("a good link").expect("a link"),
            _ => continue,
        };
        all.push((path.display().to_string(), run));
    }
    for line in read(&root.join("tests/golden/links.txt")).lines().filter(|line| !line.starts_with('#')) {
        let mut words = line.split(' ');
        let (name, fragment) = (words.next().expect("a name"), words.next().expect("a link"));
        all.push((name.to_owned(), Run::from_link(fragment).expect("a good link").expect("a link")));
    }
    assert!(all.len() > 80, "{}", all.len());
    for (name, run) in all {
        let session = raftwerk::session::Session::from_run(run).expect("it opens");
        assert_eq!(session.difference(), None, "{name}");
    }
}

/// A cluster of 25 with a leader, and a client that appends twenty records a second for half a minute.
#[test]
fn the_benchmark_link_is_up_to_date() {
    use raftwerk::session::Session;
    use raftwerk::sim::Command;
    let mut run = Run::of(Family::KRaft).resized(25);
    run.title = "Twenty records a second".into();
    let mut session = Session::from_run(run).expect("a good record");
    while session.sim().now_us() < 5_000_000 {
        assert!(session.step());
    }
    let (leader, _) = session.leader().expect("it has a leader by now");
    let begins = session.position();
    for value in 0..600 {
        let at_us = 5_000_000 + value * 50_000;
        while session.next_due_us() < at_us {
            assert!(session.step());
        }
        session.set_playhead(at_us);
        session.act(Command::Append { replica: leader, key: 1, value, count: 1 }).expect("it leads");
    }
    let mut run = session.run();
    (run.position, run.playhead_us) = (begins, 0);
    check("tests/e2e/busy.link", &run.to_link());
}
