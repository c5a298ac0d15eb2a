//! Logs that are pasted while the state editor is open.

use crate::app::common::model::test_storage::Origin;
use crate::app::panels::documents::model::history::Direction;
use crate::app::panels::documents::model::state::DocumentMsg;
use crate::app::panels::state_editor::model::form::EditorMsg;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::tests::Visit;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::view_state::Overlay;
use crate::scenario::Run;
use crate::setup::paste::{Answer, Meaning, Scope};
use crate::setup::{Column, Problem};

fn editor() -> Visit {
    let mut tab = Visit::with(&Origin::default());
    tab.send(Effect::Toggle(Overlay::STATE_EDITOR));
    tab
}

fn logs(tab: &Visit) -> Vec<&str> {
    tab.page.editor.as_ref().unwrap().table.rows.iter().map(|row| row.get(Column::Log)).collect()
}

fn edit(tab: &mut Visit, msg: DocumentMsg) {
    tab.send(PageMsg::Document(msg));
}

#[test]
fn logs_pasted_outside_the_fields_go_to_the_editor() {
    for text in ["S1: 1 1 2\nS2: 1", "S1,1,1,2\nS2,1", r#"{"S1": [1, 1, 2], "S2": [1]}"#] {
        let mut tab = editor();
        tab.paste(text);
        assert_eq!(logs(&tab), ["1 1 2", "1"], "{text}");
    }
}

#[test]
fn a_link_still_opens_and_a_damaged_one_is_named() {
    let (mut tab, link) = (editor(), Run::newcomer().at_start(77).to_link());
    tab.paste(&format!("https://example.org/#{}", &link[..link.len() - 2]));
    assert!(tab.page.notice.is_some() && tab.page.editor.as_ref().unwrap().pasted.is_empty());
    tab.paste(&format!("https://example.org/#{link}"));
    assert_eq!(tab.session().base().seed, 77);
}

fn can_start(tab: &Visit) -> bool {
    tab.editor().outcome.run.is_some()
}

#[test]
fn an_inferred_table_can_be_used_only_after_confirmation() {
    let detours: [fn(&mut Visit); 8] = [
        |tab| {
            *tab = Visit::with(&tab.browser.local);
            tab.show(Overlay::STATE_EDITOR);
            tab.document(DocumentMsg::Open(tab.drafts("table")[0].0));
        },
        Visit::reload,
        |tab| [Direction::Undo, Direction::Redo].into_iter().for_each(|it| edit(tab, DocumentMsg::UndoOrRedo(it))),
        |tab| {
            [DocumentMsg::Confirm(true), DocumentMsg::UndoOrRedo(Direction::Undo)]
                .into_iter()
                .for_each(|it| edit(tab, it));
        },
        |tab| [Overlay::Share, Overlay::STATE_EDITOR].into_iter().for_each(|it| tab.show(it)),
        |tab| tab.write_logs(""),
        |tab| tab.write_logs("No logs here."),
        |tab| tab.write_cell(0, Column::Term, "4"),
    ];
    for (first, second) in detours.into_iter().flat_map(|first| detours.map(|second| (first, second))) {
        let mut tab = editor();
        tab.paste("Server,Term,Entries\nS1,3,3\nS2,3,3\nS3,3,2");
        first(&mut tab);
        second(&mut tab);
        tab.edit_table(EditorMsg::Start);
        assert_eq!((logs(&tab), can_start(&tab)), (vec!["1 1 1", "1 1 1", "1 1"], false));
        edit(&mut tab, DocumentMsg::Confirm(true));
        tab.reload();
        tab.edit_table(EditorMsg::Start);
        assert_eq!(tab.session().sim().ids().count(), 3);
    }
}

#[test]
fn an_answer_outlasts_typing_but_a_confirmation_does_not() {
    let mut tab = editor();
    tab.paste("S1: 3 1 2\nS2: 3 1");
    edit(&mut tab, DocumentMsg::Answer(Answer::Mark((1, 1), Scope::Similar, Meaning::Unused)));
    edit(&mut tab, DocumentMsg::Answer(Answer::Mark((1, 1), Scope::FromStart, Meaning::Unused)));
    for text in ["S1: 3 1 2\nS2: 3 1 2", "\nS1: 3 1 2\nS2: 3 1 2"] {
        edit(&mut tab, DocumentMsg::Confirm(true));
        tab.reload();
        assert!(can_start(&tab));
        tab.write_logs(text);
        assert_eq!((logs(&tab), can_start(&tab)), (vec!["1 2", "1 2"], false));
    }
    edit(&mut tab, DocumentMsg::ResetAnswers);
    assert_eq!(logs(&tab), ["3 1 2"; 2]);
    edit(&mut tab, DocumentMsg::UndoOrRedo(Direction::Undo));
    tab.write_logs("A: 1 1 2\nB: 1 1");
    assert_eq!((logs(&tab), can_start(&tab)), (vec!["1 1 2", "1 1"], true));
}

#[test]
fn a_violation_is_reported_only_for_a_confirmed_table() {
    let mut tab = editor();
    tab.paste("A: 5 3\nB: 4 3");
    assert_eq!(tab.editor().outcome.findings, []);
    edit(&mut tab, DocumentMsg::Confirm(true));
    assert!(matches!(tab.editor().outcome.findings[0].problem, Problem::TermDecreases { .. }));
}

#[test]
fn text_without_logs_blocks_the_earlier_table_until_the_text_is_deleted() {
    let mut tab = editor();
    tab.write_logs("Figure 7");
    assert!(!can_start(&tab));
    tab.write_logs("");
    assert!(can_start(&tab));
}

#[test]
fn an_older_draft_keeps_its_table_until_the_reading_is_reset() {
    let mut tab = editor();
    tab.write_logs("S1: 1 1 2\nS2: 1");
    // Version 1.2 stored only the text, the position of a reading, and the rows.
    for item in tab.browser.local.borrow_mut().values_mut() {
        *item = item.replace(r#""S1: 1 1 2\nS2: 1""#, r#""S1: 113\nS2: 1","reading":1"#);
    }
    let mut tab = Visit::with(&tab.browser.local);
    tab.show(Overlay::STATE_EDITOR);
    tab.document(DocumentMsg::Open(tab.drafts("table")[0].0));
    assert_eq!((logs(&tab), can_start(&tab)), (vec!["1 1 2", "1"], false));
    tab.write_logs("");
    assert!(!can_start(&tab));
    tab.undo();
    tab.document(DocumentMsg::Confirm(true));
    assert_eq!((logs(&tab), can_start(&tab)), (vec!["1 1 2", "1"], true));
    tab.document(DocumentMsg::ResetAnswers);
    assert_eq!((logs(&tab), can_start(&tab)), (vec!["1 1 3", "1"], false));
}

#[test]
fn an_oversized_paste_changes_nothing() {
    let mut tab = editor();
    tab.paste("S1: 1");
    let before = tab.page.editor.clone();
    tab.paste(&"1 ".repeat(2_000_000));
    assert!(tab.page.notice.is_some() && tab.page.editor == before);
}

#[test]
fn unreadable_text_is_not_blamed_on_raft() {
    for text in ["S1: 1 … 2", "S1: (1,1) (3,1)", "S1: 1 -1"] {
        let mut tab = editor();
        tab.paste(text);
        let outcome = tab.page.editor.unwrap().outcome;
        assert!(
            matches!(&outcome.findings[..], [only] if matches!(only.problem, Problem::NotANumber { .. })),
            "{text}"
        );
    }
}
