//! Walkthroughs and state tables: drafts, links and files.

use crate::storage::tab::{Origin, Tab};
use raftwerk::lesson::walkthrough::{NOTE_MAX, STEPS_MAX};
use raftwerk::page::Msg;
use raftwerk::page::acts::ClusterAction;
use raftwerk::page::author::AuthorMsg;
use raftwerk::page::documents::DocumentMsg;
use raftwerk::page::editor::EditorMsg;
use raftwerk::page::keys::Shortcut;
use raftwerk::page::look::{Panel, ViewMsg};
use raftwerk::page::time::TimeMsg;
use raftwerk::raft::{ReplicaId, RoleKind};
use raftwerk::text::Notice;

fn page_down(tab: &mut Tab) {
    if let Some(msg) = tab.page.shortcut(Shortcut::Page(true)) {
        tab.send(msg);
    }
    tab.settle();
}

#[test]
fn a_reader_sees_the_exact_moments_of_all_branches() {
    let (mut author, mut moments) = (Tab::new(&Origin::default()), Vec::new());
    for index in 0..6 {
        match index {
            1 => author.send(Msg::Time(TimeMsg::Task)),
            3 => {
                author.send(Msg::Author(AuthorMsg::Select(0)));
                author.toggle(2);
            }
            5 => author.send(Msg::Time(TimeMsg::GoTo(900_000))),
            _ => author.step(7),
        }
        author.add_step(&format!("note {index}"));
        let moment = (format!("note {index}"), author.session().digests(), author.session().playhead_us());
        moments.insert(author.page.author.selected, moment);
    }
    assert_eq!(author.branches().len(), 2);
    author.reload();
    for text in [author.page.author.draft.link().unwrap() + "&utm=1", author.page.author.draft.to_file()] {
        let mut reader = Tab::new(&Origin::default());
        reader.start_run("mine");
        reader.paste(&text);
        for expected in moments.iter().chain(moments.last()) {
            assert_eq!(
                &(reader.course().words().says.clone(), reader.session().digests(), reader.session().playhead_us()),
                expected
            );
            page_down(&mut reader);
        }
        assert_eq!(reader.titles(), ["mine"]);
        assert!(reader.browser.origin.borrow().keys().all(|key| !key.starts_with("lesson")));
    }
}

#[test]
fn exceeding_a_limit_keeps_the_draft() {
    let mut tab = Tab::new(&Origin::default());
    (1..STEPS_MAX).for_each(|_| tab.add_step(&"字".repeat(NOTE_MAX)));
    assert!(tab.page.author.draft.link().is_ok());
    tab.add_step(&"a".repeat(NOTE_MAX + 1));
    let draft = tab.page.author.draft.clone();
    tab.send(Msg::Author(AuthorMsg::Add));
    assert!(matches!(tab.page.notice, Some(Notice::Failed(_))));
    assert!(draft.link().unwrap_err().to_string().contains("steps[49]: a text has 2001 characters"));
    tab.send(Msg::Author(AuthorMsg::DeleteDraft));
    tab.send(Msg::Author(AuthorMsg::Undo));
    tab.paste(&draft.to_file()[..100]);
    assert!(matches!(tab.page.notice, Some(Notice::CannotOpen(_))));
    tab.reload();
    assert_eq!(tab.page.author.draft, draft);

    let mut other = Tab::new(&Origin::default());
    other.paste(&draft.to_file());
    assert_eq!((other.page.look.panel, other.page.author.draft), (Panel::Walkthrough, draft));
}

#[test]
fn two_tabs_and_failing_storage_lose_no_draft() {
    let origin = Origin::default();
    let (mut one, mut two) = (Tab::new(&origin), Tab::new(&origin));
    one.add_step("shared");
    two.send(Msg::Author(AuthorMsg::Switch(Some(1))));
    one.add_step("one");
    two.browser.failures = u8::MAX;
    two.add_step("two");
    two.send(Msg::Author(AuthorMsg::Switch(None)));
    assert!(two.page.author.is_unsaved);
    two.browser.failures = 0;
    two.send(Msg::Author(AuthorMsg::Open));
    for (mut tab, note) in [(one, "one"), (two, "two")] {
        tab.reload();
        assert!(tab.page.author.draft.steps.iter().map(|step| &step.note).eq(["shared", note]));
    }
}

#[test]
fn an_invalid_table_survives_a_reload_and_can_be_shared() {
    let mut tab = Tab::new(&Origin::default());
    tab.send(Msg::Look(ViewMsg::Show(Panel::Situation)));
    tab.send(Msg::Editor(EditorMsg::Paste("1 1 3 2\n1".into())));
    tab.document(DocumentMsg::Confirm(true));
    let typed = tab.page.editor.clone().unwrap();
    tab.reload();
    for editor in [tab.page.editor, Tab::at(&Origin::default(), &typed.table.link().unwrap()).page.editor] {
        assert_eq!(editor.map(|it| (it.table, it.outcome.findings.len())), Some((typed.table.clone(), 1)));
    }
}

#[test]
fn a_timeout_can_be_scheduled() {
    let mut tab = Tab::new(&Origin::default());
    tab.send(Msg::Later(Some(1_000_000)));
    tab.send(Msg::Act(ClusterAction::TimeOut(ReplicaId(2))));
    assert_eq!(tab.session().position(), 0);
    tab.reload();
    tab.step(2);
    let role = tab.session().sim().status(ReplicaId(2)).unwrap().role;
    assert_eq!((tab.session().playhead_us(), role), (1_000_000, RoleKind::Candidate));
}

#[test]
fn released_document_links_keep_their_content() {
    let mut tabs = include_str!("../../golden/documents.txt").lines().map(|link| Tab::at(&Origin::default(), link));
    let (mut table, mut reader) = (tabs.next().unwrap(), tabs.next().unwrap());
    table.send(Msg::Editor(EditorMsg::Start));
    // The first step was recorded in the state of that table.
    assert_eq!(table.session().digests(), reader.session().digests());
    assert_eq!((reader.course().title(), reader.course().words().says.as_str()), ("Repair", "Three logs"));
    page_down(&mut reader);
    let wording = reader.course().words();
    assert_eq!([&wording.asks, &wording.choices[1], &wording.then], ["Does B accept?", "no", "Index 3 conflicts."]);
    assert_eq!(
        (reader.course().answer(1), &reader.page.notice),
        (Some(raftwerk::lesson::StudentResponse::Choice(1)), &None)
    );
}
