//! The storage and the links of versions since 1.2, from `tests/capture/storage.mjs`. The assignment and the
//! experiment are opened in `tests/e2e/releases.test.mjs`.

use crate::app::common::model::preferences::SystemOverride;
use crate::app::common::model::test_storage::Origin;
use crate::app::panels::documents::model::state::DocumentMsg;
use crate::app::panels::walkthrough::model::editor::AuthorMsg;
use crate::app::places::practice::model::progress::Progress;
use crate::app::shell::model::page::Page;
use crate::app::shell::model::tests::Visit;
use crate::app::stage::run::model::lesson_player::finished_lessons;
use crate::app::stage::run::model::view_state::Overlay;
use crate::lesson::{LessonStart, Stage, StudentResponse};
use crate::practice::Kind;
use crate::raft::{Family, ReplicaId};
use crate::scenario::Run;
use crate::setup::{Column, Role};
use crate::sim::Command;
use raftwerk_course::files;
use serde_json::{Value, json};
use std::collections::BTreeMap;

const VERSIONS: [&str; 12] = ["1.2", "1.3", "1.4", "1.5", "1.6", "1.7", "1.8", "1.9", "1.10", "2.0", "2.1", "2.2"];
const NOTES: [&str; 2] = ["Five \"followers\" 选举", "Who wins?"];

fn area(version: &str, name: &str) -> BTreeMap<String, String> {
    let json = files::read(format!("tests/golden/storage-{version}.json")).replace("\"raftwerk.", "\"");
    serde_json::from_str::<BTreeMap<String, _>>(&json).unwrap().remove(name).unwrap()
}

fn fragment(version: &str, name: &str) -> String {
    let links: Value = serde_json::from_str(&files::read(format!("tests/golden/page-links-{version}.json"))).unwrap();
    links[name].as_str().unwrap().split_once('#').unwrap().1.into()
}

/// The link of the current branch of the tab's run.
fn stored_link(version: &str) -> String {
    let key = format!("run.2.{}", area(version, "sessionStorage")["run"]);
    let entry: Value = serde_json::from_str(&area(version, "localStorage")[&key]).unwrap();
    entry["run"]["raftwerk_branches"][0]["link"].as_str().unwrap().into()
}

fn upgraded_tab(version: &str) -> Visit {
    let mut tab = Visit::with(&Origin::default());
    tab.browser.local = Origin::new(area(version, "localStorage").into());
    tab.browser.session = Origin::new(area(version, "sessionStorage").into());
    tab.page = Page::new("", &mut tab.browser);
    tab.settle();
    tab
}

fn crash(node: u8) -> Command {
    Command::Crash { replica: ReplicaId(node), keep_unflushed: false }
}

fn commands(run: &Run) -> Vec<(u64, Command)> {
    run.commands.iter().map(|placed| (placed.step, placed.command)).collect()
}

/// The Raft options of a run, which must have the changes that the recording made.
fn changed_options(run: &Run) -> Value {
    let options = serde_json::from_str::<Value>(&run.to_json()).unwrap()["protocol"]["classic"].take();
    assert_eq!(options["variants"], json!(["no_reset_on_vote", "commit_if_on_all"]));
    assert_eq!(options["quorum"], json!({ "election": 4, "commit": 2 }));
    options
}

fn assert_table_is_whole(tab: &Visit) {
    assert_eq!(
        [Column::Name, Column::Log, Column::Term, Column::Timeout].map(|column| tab.column(column)),
        [["Leader", "S2", "S3"], ["1 1 3", "1 1 2", "1"], ["", "3", ""], ["", "", "150"]]
    );
    assert_eq!(tab.editor().table.rows[0].role, Role::Leader);
    assert_eq!(changed_options(&tab.editor().table.settings())["backtracking"], "term_hint");
}

fn assert_walkthrough_is_whole(tab: &Visit) {
    assert_eq!(tab.notes(), NOTES);
    let steps = &tab.page.author.draft.steps;
    assert_eq!(steps[1].choices, ["Node 1", "Node 2"]);
    assert_eq!((steps[1].right, steps[1].explanation.as_str()), (Some(1), "It timed out first."));
    for (step, position) in steps.iter().zip([26, 27]) {
        let session = step.open().unwrap();
        assert_eq!((session.position(), session.difference()), (position, None));
        changed_options(&session.run());
    }
}

#[test]
fn the_tabs_run_opens_with_both_branches() {
    // The recording takes a step for its walkthrough. The stored run has it if the page saved it before the reload.
    for (version, position) in [
        ("1.2", 26),
        ("1.3", 27),
        ("1.4", 27),
        ("1.5", 27),
        ("1.6", 26),
        ("1.7", 27),
        ("1.8", 27),
        ("1.9", 27),
        ("1.10", 27),
        ("2.0", 27),
        ("2.1", 27),
        ("2.2", 27),
    ] {
        let mut shared = Visit::at(&Origin::default(), &fragment(version, "run"));
        shared.settle();
        assert_eq!(shared.session().run().to_link(), fragment(version, "run"));
        let mut tab = upgraded_tab(version);
        for _ in 0..2 {
            assert_eq!(tab.session().run().to_link(), stored_link(version));
            assert_eq!(
                (tab.session().position(), tab.session().difference(), &tab.page.notice),
                (position, None, &None)
            );
            let [(original, first), (branch, second)] = <[_; 2]>::try_from(tab.branches()).unwrap();
            assert_eq!((original.name.as_str(), original.length, branch.length), ("Node 3 fails", 61, position));
            assert_eq!((commands(&first), commands(&second)), (vec![(60, crash(2))], vec![(20, crash(0))]));
            let fork = tab.session().fork_of(branch.id).unwrap();
            assert_eq!((fork.from, fork.step, fork.at_us, fork.command), (0, 20, 1_310_172, crash(0)));
            assert_eq!(changed_options(&first), changed_options(&second));
            tab.reload();
        }
    }
}

#[test]
fn saved_runs_are_listed_and_edited_in_place() {
    for version in VERSIONS {
        let mut tab = upgraded_tab(version);
        assert_eq!(tab.titles(), ["Lecture 5 分支", "Base", "KRaft"]);
        tab.open_saved(&tab.saved()[2].id);
        let run = tab.session().run();
        assert_eq!((run.protocol.family(), run.replicas, run.seed), (Family::KRaft, 3, 5));
        assert_eq!((commands(&run), run.position, tab.session().difference()), (vec![(40, crash(1))], 41, None));
        tab.toggle(1);
        assert_eq!(tab.titles(), ["KRaft", "Lecture 5 分支", "Base"]);
    }
}

#[test]
fn the_table_opens_with_its_history() {
    for version in VERSIONS {
        let mut tab = upgraded_tab(version);
        tab.show(Overlay::STATE_EDITOR);
        assert_table_is_whole(&tab);
        assert_eq!(tab.editor().pasted, "Leader: 1 1 3\nS2: 1 1 2\nS3: 1");
        tab.redo();
        assert_eq!(tab.column(Column::Name), ["Leader", "S2"]);
        (0..3).for_each(|_| tab.undo());
        assert_eq!([Column::Term, Column::Timeout].map(|column| tab.column(column)), [["", "3", ""], ["", "", ""]]);
        (0..2).for_each(|_| tab.undo());
        assert_eq!((tab.editor().pasted.as_str(), tab.editor().table.rows.len()), ("", 5));
        (0..4).for_each(|_| tab.redo());
        assert_table_is_whole(&tab);
        assert_eq!(tab.drafts("table").len(), 1);
    }
}

#[test]
fn the_walkthrough_opens_with_its_history() {
    for version in VERSIONS {
        let mut tab = upgraded_tab(version);
        tab.author(AuthorMsg::Open);
        assert_walkthrough_is_whole(&tab);
        tab.redo();
        assert_eq!(tab.notes(), NOTES[..1]);
        (0..10).for_each(|_| tab.undo());
        assert_eq!(tab.notes(), ["Deleted"]);
        (0..9).for_each(|_| tab.redo());
        assert_walkthrough_is_whole(&tab);
    }
}

#[test]
fn the_deleted_walkthrough_can_be_restored() {
    for version in VERSIONS {
        let mut tab = upgraded_tab(version);
        tab.author(AuthorMsg::Open);
        tab.document(DocumentMsg::Restore(0));
        assert_eq!((tab.notes(), tab.drafts("walkthrough").len()), (vec!["Deleted"], 2));
    }
}

#[test]
fn progress_and_preferences_open_without_loss() {
    for version in VERSIONS {
        let mut tab = upgraded_tab(version);
        assert_eq!((tab.page.preferences.is_dark, tab.page.preferences.is_protocol_view), (SystemOverride::Yes, false));
        assert_eq!(finished_lessons(&tab.browser), ["how-many-may-fail"]);
        assert_eq!(
            [Kind::Vote, Kind::Commit].map(|kind| Progress::default().totals(kind, &tab.browser)),
            [(1, 1), (0, 1)]
        );
        tab.start_lesson("who-leads", LessonStart::default());
        assert_eq!(
            (tab.course().place().0, tab.course().stage()),
            (0, Stage::Shown(StudentResponse::Node(ReplicaId(1))))
        );
    }
}

#[test]
fn the_links_to_the_table_and_the_walkthrough_open_without_loss() {
    for version in VERSIONS {
        assert_table_is_whole(&Visit::at(&Origin::default(), &fragment(version, "table")));
        let mut reader = Visit::at(&Origin::default(), &fragment(version, "walkthrough"));
        reader.author(AuthorMsg::Open);
        assert_walkthrough_is_whole(&reader);
    }
}
