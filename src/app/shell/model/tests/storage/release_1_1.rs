//! The storage of a tab in which version 1.1.0 took two lessons, graded three problems, and edited two walkthroughs and
//! a state table.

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
use crate::setup::{Column, Role};
use std::collections::BTreeMap;

fn area(name: &str) -> BTreeMap<String, String> {
    let json = include_str!("../../../../../../tests/golden/storage-1.1.json").replace("raftwerk.", "");
    serde_json::from_str::<BTreeMap<String, _>>(&json).unwrap().remove(name).unwrap()
}

fn upgraded_tab() -> Visit {
    let mut tab = Visit::with(&Origin::default());
    tab.browser.local = Origin::new(area("localStorage").into());
    tab.browser.session = Origin::new(area("sessionStorage").into());
    tab.page = Page::new("", &mut tab.browser);
    tab
}

#[test]
fn drafts_open_without_loss_and_are_edited_in_place() {
    let mut tab = upgraded_tab();
    assert!(tab.page.author.is_active);
    tab.reload();
    assert_eq!(tab.session().base().title, "Lecture 4");
    assert_eq!(tab.page.author.draft.title, "Elections 选举");
    assert_eq!(tab.notes(), ["Five \"followers\"\nand no leader", "Who wins?"]);
    let step = tab.selected_step();
    assert_eq!(step.choices, ["Node 1", "", "Node 2", ""]);
    assert_eq!((step.right, step.explanation.as_str()), (Some(2), "It timed out first."));
    assert_eq!(step.open().unwrap().digests(), tab.session().digests());

    tab.author(AuthorMsg::Open);
    tab.write_note("edited");
    tab.undo();
    tab.document(DocumentMsg::Open(2));
    assert_eq!(tab.page.author.draft.title, "Only a title");
    let released = area("localStorage");
    assert_eq!(tab.drafts("walkthrough"), [1, 2].map(|id| (id, released[&format!("walkthrough.1.{id}")].clone())));
}

#[test]
fn the_table_opens_without_loss_at_any_moment() {
    let mut tab = upgraded_tab();
    tab.step(5);
    tab.reload();
    tab.show(Overlay::STATE_EDITOR);
    let rows = &tab.editor().table.rows;
    assert_eq!((rows[0].role, &rows[0].delays), (Role::Leader, &[(2, "10-20".into())].into()));
    assert_eq!(
        [Column::Name, Column::Log, Column::Term, Column::Timeout].map(|column| tab.column(column)),
        [["Leader", "S2", "S3"], ["1 1 3", "1 1 2", "1"], ["", "3", ""], ["", "", "soon"]]
    );
    tab.write_cell(2, Column::Timeout, "150");
    tab.reload();
    assert_eq!((tab.column(Column::Timeout)[2], tab.drafts("table").len()), ("150", 1));
}

#[test]
fn progress_opens_without_loss() {
    let mut tab = upgraded_tab();
    assert_eq!(finished_lessons(&tab.browser), ["who-leads"]);
    assert_eq!(Progress::default().totals(Kind::Vote, &tab.browser), (2, 3));
    tab.start_lesson("two-leaders", LessonStart::default());
    assert_eq!((tab.course().place().0, tab.course().stage()), (0, Stage::Shown(StudentResponse::Choice(1))));
}
