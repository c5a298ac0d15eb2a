//! Walkthroughs and state tables: drafts, links and files.

use crate::app::common::model::test_storage::Origin;
use crate::app::panels::documents::model::history::Direction;
use crate::app::panels::documents::model::state::DocumentMsg;
use crate::app::panels::state_editor::model::form::EditorMsg;
use crate::app::panels::walkthrough::model::editor::AuthorMsg;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::shortcuts::{Shortcut, shortcut};
use crate::app::shell::model::tests::Visit;
use crate::app::stage::cluster::model::actions::ClusterAction;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::view_state::Overlay;
use crate::lesson::walkthrough::STEPS_MAX;
use crate::raft::{ReplicaId, RoleKind};
use crate::session::NOTE_CHARS_MAX;
use crate::text::Notice;

fn page_down(tab: &mut Visit) {
    if let Some(msg) = shortcut(&tab.page, Shortcut::Page(true)) {
        tab.send(msg);
    }
    tab.settle();
}

#[test]
fn a_reader_sees_the_exact_moments_of_all_branches() {
    let (mut author, mut moments) = (Visit::with(&Origin::default()), Vec::new());
    for index in 0..6 {
        match index {
            1 => _ = author.send(Effect::Playback(PlaybackMsg::Task)),
            3 => {
                author.send(PageMsg::Walkthrough(AuthorMsg::Select(0)));
                author.toggle(2);
            }
            5 => _ = author.send(Effect::Playback(PlaybackMsg::GoTo(900_000))),
            _ => author.step(7),
        }
        author.add_step(&format!("note {index}"));
        let moment = (format!("note {index}"), author.session().digests(), author.session().playhead_us());
        moments.insert(author.page.author.selected, moment);
    }
    assert_eq!(author.branches().len(), 2);
    author.reload();
    for text in [author.page.author.draft.link().unwrap() + "&utm=1", author.page.author.draft.to_file()] {
        let mut reader = Visit::with(&Origin::default());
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
        assert!(reader.browser.local.borrow().keys().all(|key| !key.starts_with("lesson")));
    }
}

#[test]
fn exceeding_a_limit_keeps_the_draft() {
    let mut tab = Visit::with(&Origin::default());
    (1..STEPS_MAX).for_each(|_| tab.add_step(&"字".repeat(NOTE_CHARS_MAX)));
    assert!(tab.page.author.draft.link().is_ok());
    tab.add_step(&"a".repeat(NOTE_CHARS_MAX + 1));
    let draft = tab.page.author.draft.clone();
    tab.send(PageMsg::Walkthrough(AuthorMsg::Add));
    assert!(matches!(tab.page.notice, Some(Notice::Failed(_))));
    assert!(draft.link().unwrap_err().to_string().contains("steps[49]: a text has 2001 characters"));
    tab.send(PageMsg::Walkthrough(AuthorMsg::DeleteDraft));
    tab.send(PageMsg::Document(DocumentMsg::UndoOrRedo(Direction::Undo)));
    tab.paste(&draft.to_file()[..100]);
    assert!(matches!(tab.page.notice, Some(Notice::CannotOpen(_))));
    tab.reload();
    assert_eq!(tab.page.author.draft, draft);

    let mut other = Visit::with(&Origin::default());
    other.paste(&draft.to_file());
    assert_eq!((other.page.view_state.overlay(), other.page.author.draft), (Overlay::Walkthrough, draft));
}

#[test]
fn two_tabs_and_failing_storage_lose_no_draft() {
    let origin = Origin::default();
    let (mut one, mut two) = (Visit::with(&origin), Visit::with(&origin));
    one.add_step("shared");
    two.send(PageMsg::Walkthrough(AuthorMsg::Switch(Some(1))));
    one.add_step("one");
    two.browser.failures = u8::MAX;
    two.add_step("two");
    two.send(PageMsg::Walkthrough(AuthorMsg::Switch(None)));
    assert!(two.page.author.is_unsaved);
    two.browser.failures = 0;
    two.send(PageMsg::Walkthrough(AuthorMsg::Open));
    for (mut tab, note) in [(one, "one"), (two, "two")] {
        tab.reload();
        assert!(tab.page.author.draft.steps.iter().map(|step| &step.note).eq(["shared", note]));
    }
}

#[test]
fn an_invalid_table_survives_a_reload_and_can_be_shared() {
    let mut tab = Visit::with(&Origin::default());
    tab.send(Effect::Toggle(Overlay::STATE_EDITOR));
    tab.edit_table(EditorMsg::Paste("1 1 3 2\n1".into()));
    tab.document(DocumentMsg::Confirm(true));
    let typed = tab.page.editor.clone().unwrap();
    tab.reload();
    for editor in [tab.page.editor, Visit::at(&Origin::default(), &typed.table.link().unwrap()).page.editor] {
        assert_eq!(editor.map(|it| (it.table, it.outcome.findings.len())), Some((typed.table.clone(), 1)));
    }
}

#[test]
fn a_timeout_can_be_scheduled() {
    let mut tab = Visit::with(&Origin::default());
    tab.send(Effect::Schedule(Some(1_000_000)));
    tab.send(Effect::Act(ClusterAction::TimeOut(ReplicaId(2))));
    assert_eq!(tab.session().position(), 0);
    tab.reload();
    tab.step(2);
    let role = tab.session().sim().status(ReplicaId(2)).unwrap().role;
    assert_eq!((tab.session().playhead_us(), role), (1_000_000, RoleKind::Candidate));
}

#[test]
fn released_document_links_keep_their_content() {
    let mut tabs = include_str!("../../../../../../tests/golden/documents.txt")
        .lines()
        .map(|link| Visit::at(&Origin::default(), link));
    let (mut table, mut reader) = (tabs.next().unwrap(), tabs.next().unwrap());
    table.edit_table(EditorMsg::Start);
    // The first step was recorded in the state of that table.
    assert_eq!(table.session().digests(), reader.session().digests());
    assert_eq!((reader.course().title(), reader.course().words().says.as_str()), ("Repair", "Three logs"));
    page_down(&mut reader);
    let wording = reader.course().words();
    assert_eq!([&wording.asks, &wording.choices[1], &wording.then], ["Does B accept?", "no", "Index 3 conflicts."]);
    assert_eq!(
        (reader.course().answer(1), &reader.page.notice),
        (Some(crate::lesson::StudentResponse::Choice(1)), &None)
    );
}
