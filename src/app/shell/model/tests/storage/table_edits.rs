//! Edits of a state table lose no work.

use crate::app::common::model::route::Subject;
use crate::app::common::model::test_storage::Origin;
use crate::app::panels::documents::model::state::DocumentMsg;
use crate::app::panels::state_editor::model::cells::is_cell_block;
use crate::app::panels::state_editor::model::form::EditorMsg;
use crate::app::shell::model::tests::Visit;
use crate::app::stage::run::model::view_state::Overlay;
use crate::lesson::LessonStart;
use crate::setup::{Column, Role, Row};
use crate::text::Notice;

const LOGS: &str = "S1: 1 1 2\nS2: 1 1\nS3: 1";
const LINK: &str = "#1.UwGdjDEKg0AQRXcSgkWqVGll6m3WdLlGypBC4ijC6IIKIsvey8OItcdwrBQrsXv8N_NGcFhT0-RlVuMbUWNlW6GvE2CSKbXMtqVK1J-YxTks42JRHyMj20zQhCaM0GtMiONuOfJeH2pE28apwmst7P5_Hh4AcFXDHfrnZQrULVAzjEfMhw";

fn table(logs: &str) -> Visit {
    let mut tab = Visit::with(&Origin::default());
    tab.show(Overlay::STATE_EDITOR);
    tab.write_logs(logs);
    tab
}

/// Pastes into a cell, as the page does.
fn paste_cells(tab: &mut Visit, row: usize, columns: &[Column], text: &str) {
    assert!(is_cell_block(text, columns[0], "currentTerm"), "{text:?}");
    let columns = columns.iter().map(|&column| (column, "currentTerm".to_owned())).collect();
    tab.document(DocumentMsg::PasteCells(row, columns, text.into()));
}

#[test]
fn a_pasted_column_fills_that_column() {
    for text in ["3\n3\n2", "3\r\n3\r\n2\r\n", "3\r3\r2", "\u{feff}currentTerm\n3\n3\n2\n"] {
        let mut tab = table(LOGS);
        paste_cells(&mut tab, 0, &[Column::Term], text);
        assert_eq!(tab.column(Column::Term), ["3", "3", "2"]);
        assert_eq!(tab.column(Column::Name), ["S1", "S2", "S3"]);
        assert_eq!(tab.column(Column::Log), ["1 1 2", "1 1", "1"]);
        tab.undo();
        assert_eq!(tab.editor(), table(LOGS).editor());
    }
}

#[test]
fn pasted_cells_start_at_their_cell_and_add_rows() {
    let mut tab = table(LOGS);
    paste_cells(&mut tab, 1, &[Column::Term, Column::Vote, Column::Commit], "4\tS1\n\t\n5\t-\n");
    assert_eq!([tab.column(Column::Term), tab.column(Column::Vote)], [["", "4", "", "5"], ["", "S1", "", "-"]]);
    paste_cells(&mut tab, 2, &[Column::Log], "1 2\n1, 3");
    paste_cells(&mut tab, 0, &[Column::Name], "Node 1\nB");
    assert_eq!(tab.column(Column::Log), ["1 1 2", "1 1", "1 2", "1, 3"]);
    assert_eq!(tab.column(Column::Name), ["Node 1", "B", "S3", ""]);

    let before = tab.editor().clone();
    for text in ["1\n".repeat(26), "1\t2\n3\t4".into()] {
        paste_cells(&mut tab, 0, &[Column::Side], &text);
        assert!(matches!(tab.page.notice, Some(Notice::Failed(_))));
        assert_eq!(tab.editor(), &before);
    }
}

#[test]
fn logs_pasted_into_an_empty_table_decide_the_number_of_nodes() {
    let mut tab = table("");
    paste_cells(&mut tab, 0, &[Column::Log], "1 1 2\n1 1\n1");
    assert_eq!(tab.column(Column::Log), ["1 1 2", "1 1", "1"]);
}

#[test]
fn whole_tables_and_single_values_are_not_cells() {
    for column in [Column::Name, Column::Log, Column::Term] {
        for text in [LOGS, "S1 1 1\nS2 1", "S1\t1\t1\nS2\t1", "3", "3\r\n", "\n"] {
            assert!(!is_cell_block(text, column, "heading"), "{column:?} {text:?}");
        }
    }
}

#[test]
fn editing_the_pasted_text_keeps_typed_cells() {
    let mut tab = table(LOGS);
    tab.write_cell(1, Column::Term, "7");
    let mut edited = tab.editor().table.clone();
    edited.rows[1].role = Role::Crashed;
    edited.rows[0].delays.insert(1, "x".into());
    tab.edit_table(EditorMsg::Set(edited));
    tab.reload();
    tab.write_logs("S1: 1 1 2\nS2: 1 1 2\nS3: 1");
    assert_eq!([tab.column(Column::Log), tab.column(Column::Term)], [["1 1 2", "1 1 2", "1"], ["", "7", ""]]);

    tab.write_logs("S0: 1\nS1: 1 1 2\nS2: 1 1 2\nS3: 1");
    let rows = &tab.editor().table.rows;
    assert_eq!((rows[2].role, &rows[1].delays), (Role::Crashed, &[(2, "x".into())].into()));
    for (text, terms) in [
        ("S1: 1 1 2\nS3: 1", &["", ""][..]),
        ("", &["", ""]),
        ("S2: 1 1 2\nS1: 1 1 2\nS3: 1", &["7", "", ""]),
        ("B: 1 1 2\nS1: 1 1 2\nS3: 1", &["7", "", ""]),
    ] {
        tab.write_logs(text);
        assert_eq!(tab.column(Column::Term), terms, "{text}");
    }
}

#[test]
fn typed_cells_follow_unnamed_lines_and_added_rows_stay() {
    let mut tab = table("1 1\n1 1\n1 2");
    let mut edited = tab.editor().table.clone();
    edited.rows.push(Row::default());
    tab.edit_table(EditorMsg::Set(edited));
    (0..4).for_each(|row| tab.write_cell(row, Column::Term, &(row + 3).to_string()));
    tab.write_logs("1 1\n1 1 1\n1 2");
    assert_eq!(tab.column(Column::Term), ["3", "4", "5", "6"]);
    tab.write_logs("1 1 1\n1 2");
    assert_eq!(tab.column(Column::Term), ["4", "5", "6"]);
}

#[test]
fn replacing_the_table_is_one_step() {
    let edits = [EditorMsg::Paste("1\n2".into()), EditorMsg::Clear];
    for edit in edits {
        let mut tab = table(LOGS);
        let before = tab.editor().clone();
        tab.edit_table(edit);
        assert_ne!(tab.editor().table, before.table);
        tab.escape();
        tab.step(5);
        tab.show(Overlay::STATE_EDITOR);
        tab.undo();
        assert_eq!(tab.editor(), &before);
    }
}

#[test]
fn only_an_unedited_or_started_table_follows_the_run() {
    let mut tab = table(LOGS);
    let typed = tab.editor().clone();
    tab.escape();
    tab.step(20);
    tab.show(Overlay::STATE_EDITOR);
    assert_eq!(tab.editor(), &typed);
    tab.edit_table(EditorMsg::Start);
    tab.step(20);
    tab.show(Overlay::STATE_EDITOR);
    assert_eq!(tab.editor().table, crate::setup::Table::at_moment(tab.session()));
}

#[test]
fn loading_a_state_or_starting_a_run_keeps_the_draft() {
    for edit in [EditorMsg::LoadMoment, EditorMsg::LoadStart, EditorMsg::Start] {
        let mut tab = table(LOGS);
        let (typed, drafts) = (tab.editor().clone(), tab.drafts("table"));
        tab.edit_table(edit);
        let mut later = Visit::with(&tab.browser.local);
        later.show(Overlay::STATE_EDITOR);
        assert_ne!(later.editor().table, typed.table);
        later.document(DocumentMsg::Open(drafts[0].0));
        assert_eq!(later.editor(), &typed);
    }
}

#[test]
fn an_invalid_setting_survives_and_can_be_undone() {
    let mut tab = table(LOGS);
    let mut draft = tab.editor().settings.clone();
    draft.texts[1] = "many".into();
    tab.edit_table(EditorMsg::Settings(draft));
    tab.reload();
    let draft = &tab.editor().settings;
    assert_eq!(
        (draft.texts[1].as_str(), draft.error.as_ref().map(|error| error.path.as_str())),
        ("many", Some("seed"))
    );
    tab.undo();
    assert_eq!(tab.editor(), table(LOGS).editor());
}

#[test]
fn a_received_table_survives_escape_and_a_reload() {
    let mut tab = Visit::at(&Origin::default(), LINK);
    let received = tab.editor().clone();
    assert_eq!(tab.column(Column::Name), ["S1", "S2", "S3"]);
    tab.escape();
    tab.show(Overlay::STATE_EDITOR);
    assert_eq!(tab.editor(), &received);

    tab.write_cell(0, Column::Log, "1 1 9");
    tab.reload();
    assert_eq!((tab.page.view_state.overlay(), tab.column(Column::Log)[0]), (Overlay::STATE_EDITOR, "1 1 9"));
    tab.escape();
    tab.reload();
    assert_eq!(tab.page.view_state.overlay(), Overlay::None);
    tab.show(Overlay::STATE_EDITOR);
    assert_eq!(tab.column(Column::Log)[0], "1 1 9");
    tab.undo();
    assert_eq!(tab.editor(), &received);
}

#[test]
fn a_received_table_leaves_the_typed_one_as_a_draft() {
    let mut tab = table(LOGS);
    tab.write_cell(0, Column::Term, "5");
    let typed = tab.editor().clone();
    tab.paste(LINK);
    assert_ne!(tab.editor(), &typed);
    let mut other = Visit::with(&tab.browser.local);
    other.show(Overlay::STATE_EDITOR);
    for tab in [&mut other, &mut tab] {
        tab.document(DocumentMsg::Open(1));
        assert_eq!(tab.editor(), &typed);
    }
}

#[test]
fn the_link_stays_in_the_url_if_the_tab_can_store_nothing() {
    let mut tab = Visit::at(&Origin::default(), LINK);
    tab.browser.tab_item_max = Some(0);
    tab.write_cell(0, Column::Log, "1");
    assert_eq!(tab.page.runs.route.hash(), LINK);
}

#[test]
fn the_editor_reopens_over_a_lesson() {
    let mut tab = Visit::with(&Origin::default());
    tab.page.runs.route = Subject::chapter("who-leads", LessonStart::default()).into();
    tab.reload();
    tab.show(Overlay::STATE_EDITOR);
    tab.write_logs(LOGS);
    tab.reload();
    assert_eq!((tab.course().name(), tab.editor().pasted.as_str()), ("who-leads", LOGS));
}
