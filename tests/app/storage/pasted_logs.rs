//! Logs that are pasted while the state editor is open.

use super::tab::{Origin, Tab};
use raftwerk::page::Msg;
use raftwerk::page::documents::{Direction, DocumentMsg};
use raftwerk::page::editor::EditorMsg;
use raftwerk::page::look::{LookMsg, Panel};
use raftwerk::scenario::{Record, link};
use raftwerk::setup::{Column, Problem};

fn editor() -> Tab {
    let mut tab = Tab::new(&Origin::default());
    tab.send(Msg::Look(LookMsg::Show(Panel::Situation)));
    tab
}

fn logs(tab: &Tab) -> Vec<&str> {
    tab.page.editor.as_ref().unwrap().table.rows.iter().map(|row| row.get(Column::Log)).collect()
}

fn edit(tab: &mut Tab, msg: DocumentMsg) {
    tab.page.edit_document(msg, &mut tab.browser);
}

#[test]
fn f01_logs_pasted_outside_the_fields_go_to_the_editor() {
    for text in ["S1: 1 1 2\nS2: 1", "S1,1,1,2\nS2,1", r#"{"S1": [1, 1, 2], "S2": [1]}"#] {
        let mut tab = editor();
        tab.paste(text);
        assert_eq!(logs(&tab), ["1 1 2", "1"], "{text}");
    }
}

#[test]
fn a_link_still_opens_and_a_damaged_one_is_named() {
    let (mut tab, link) = (editor(), link::encode(&Record { seed: 77, ..Record::newcomer() }));
    tab.paste(&format!("https://example.org/#{}", &link[..link.len() - 2]));
    assert!(tab.page.notice.is_some() && tab.page.editor.as_ref().unwrap().pasted.is_empty());
    tab.paste(&format!("https://example.org/#{link}"));
    assert_eq!(tab.session().settings().seed, 77);
}

#[test]
fn an_ambiguous_paste_waits_for_a_choice_that_lasts() {
    let mut tab = editor();
    tab.paste("S1: 112\nS2: 11");
    tab.send(Msg::Editor(EditorMsg::Start));
    assert_eq!(logs(&tab), [""; 5], "nothing is applied or started");
    edit(&mut tab, DocumentMsg::ChooseReading(1));
    assert_eq!(logs(&tab), ["112", "11"]);
    edit(&mut tab, DocumentMsg::ChooseReading(0));
    tab.reload();
    assert!(tab.page.editor.as_ref().unwrap().outcome.run.is_some());
    tab.send(Msg::Editor(EditorMsg::Paste("S1: 112\nS2: 112".into())));
    assert_eq!(logs(&tab), ["1 1 2", "1 1 2"]);
    tab.paste("A: 33\nB: 3");
    assert_eq!((logs(&tab), &tab.page.editor.as_ref().unwrap().outcome.run), (vec!["1 1 2", "1 1 2"], &None));
    edit(&mut tab, DocumentMsg::Travel(Direction::Undo));
    assert!(tab.page.editor.as_ref().unwrap().outcome.run.is_some());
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
    for text in ["S1: 1 3 2 or 4", "S1: 1 … 2", "S1: (1,1) (3,1)", "S1: 1.1 1.2 2.1", "S1: 2 2 (1)", "S1: 1 -1"] {
        let mut tab = editor();
        tab.paste(text);
        let outcome = tab.page.editor.unwrap().outcome;
        assert!(
            matches!(&outcome.findings[..], [only] if matches!(only.problem, Problem::NotANumber { .. })),
            "{text}"
        );
    }
}
