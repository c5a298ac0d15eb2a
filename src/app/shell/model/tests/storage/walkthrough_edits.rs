//! Edits of a walkthrough lose no work and never move the correct answer.

use crate::app::common::model::route::Subject;
use crate::app::common::model::test_storage::Origin;
use crate::app::panels::documents::model::history::Direction;
use crate::app::panels::documents::model::state::DocumentMsg;
use crate::app::panels::walkthrough::model::choices::{ChoiceEdit, field_count};
use crate::app::panels::walkthrough::model::editor::AuthorMsg;
use crate::app::shell::model::documents::has_shown_document;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::tests::Visit;
use crate::app::stage::run::model::view_state::Overlay;
use crate::lesson::LessonStart;
use crate::lesson::walkthrough::{CHOICES_MAX, Step, Walkthrough};
use crate::raft::ReplicaId;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

fn draft(notes: &[&str]) -> Visit {
    let mut tab = Visit::with(&Origin::default());
    for note in notes {
        tab.step(3);
        tab.add_step(note);
    }
    tab
}

fn received() -> Walkthrough {
    draft(&["first", "second"]).page.author.draft
}

#[test]
fn rewording_a_choice_keeps_it_correct() {
    let rewordings: [(_, &[&str]); 2] = [
        (["Node 1", "Node 1 or 2"], &["Node 1 or ", "Node 1 o", "Node 1 ", "Node 1", "Node 1 a", "Node 1 and 3"]),
        (["3", "4"], &["", "5"]),
    ];
    for (choices, texts) in rewordings {
        let mut tab = draft(&["Who?"]);
        tab.edit_choice(ChoiceEdit::Paste(0, choices.join("\r\n")));
        tab.edit_choice(ChoiceEdit::Mark(Some(1)));
        for text in texts {
            tab.edit_choice(ChoiceEdit::Write(1, (*text).into()));
            tab.reload();
            assert_eq!(tab.selected_step().choices, [choices[0], text]);
            assert_eq!(tab.selected_step().right, Some(1));
        }
        assert_eq!(tab.selected_step().error(), None);
    }
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(2), failure_persistence: None, ..ProptestConfig::default() })]

    /// Each write gives its choice a unique text, by which the test recognises the marked one.
    #[test]
    fn the_mark_stays_with_its_choice(edits in prop::collection::vec((0..6, 0..6usize, 0..6usize), 0..40)) {
        let (mut step, mut correct) = (Step::default(), None::<String>);
        for (number, (kind, at, other)) in edits.into_iter().enumerate() {
            let (at, other, text) = (at % field_count(&step), other % field_count(&step), number.to_string());
            let here = step.choices.get(at).cloned().unwrap_or_default();
            let is_marked = step.right == Some(at);
            let (edit, expected) = match kind {
                0 => (ChoiceEdit::Write(at, text.clone()), if is_marked { Some(text) } else { correct.clone() }),
                1 => (ChoiceEdit::Write(at, String::new()), if is_marked { Some(String::new()) } else { correct.clone() }),
                2 => (ChoiceEdit::Remove(at), correct.clone().filter(|_| !is_marked)),
                3 => (ChoiceEdit::Swap(at, other), correct.clone()),
                4 => (ChoiceEdit::Mark(Some(at)), Some(here)),
                _ => {
                    let expected = if is_marked && here.is_empty() { Some(text.clone()) } else { correct.clone() };
                    (ChoiceEdit::Paste(at, format!("{text}\n{text}b\n")), expected)
                }
            };
            if let Some(next) = edit.apply(&step) {
                (step, correct) = (next, expected);
            }
            prop_assert_eq!(step.right.map(|right| step.choices[right].clone()), correct.clone());
            prop_assert!(step.choices.len() <= CHOICES_MAX);
        }
    }
}

#[test]
fn deleting_a_draft_twice_can_be_undone() {
    let mut tab = draft(&["one", "two"]);
    let stored = tab.drafts("walkthrough");
    (0..2).for_each(|_| tab.document(DocumentMsg::Delete));
    assert_eq!(tab.drafts("walkthrough"), []);
    tab.reload();
    tab.document(DocumentMsg::UndoOrRedo(Direction::Undo));
    assert_eq!((tab.notes(), tab.drafts("walkthrough")), (vec!["one", "two"], stored));
}

#[test]
fn a_deleted_draft_is_restored_beside_newer_work() {
    let mut tab = draft(&["old"]);
    tab.document(DocumentMsg::Delete);
    tab.add_step("new");
    tab.reload();
    tab.document(DocumentMsg::Restore(0));
    assert_eq!(tab.notes(), ["old"]);
    assert_eq!(tab.page.author.stored_draft.others(&tab.browser)[0].1.steps[0].note, "new");
}

#[test]
fn a_deleted_step_returns_after_selecting_and_switching() {
    let mut tab = draft(&["one", "two", "three"]);
    tab.author(AuthorMsg::Delete(1));
    tab.author(AuthorMsg::Select(0));
    tab.document(DocumentMsg::New);
    tab.add_step("other");
    tab.document(DocumentMsg::Open(1));
    tab.undo();
    assert_eq!((tab.notes(), tab.page.author.selected), (vec!["one", "two", "three"], 1));
    tab.redo();
    assert_eq!(tab.notes(), ["one", "three"]);
}

#[test]
fn typing_is_undone_by_bursts() {
    let mut tab = draft(&[""]);
    let bursts: [&[&str]; 6] =
        [&["a", "ab", "abc"], &["ab", "a"], &["an", "ani", "ani h", "a你好"], &["a你好 pasted"], &[""], &["x", "xy"]];
    bursts.into_iter().flatten().for_each(|text| tab.write_note(text));
    tab.wait(2_000.0);
    tab.write_note("xyz");
    for expected in ["xy", "", "a你好 pasted", "a你好", "a", "abc", ""] {
        tab.undo();
        assert_eq!(tab.notes(), [expected]);
    }
}

#[test]
fn the_undo_shortcut_applies_to_the_run_or_draft_that_was_edited_last() {
    let mut tab = draft(&["note"]);
    let is_running = |tab: &Visit| tab.session().sim().replica(ReplicaId(1)).is_some();
    tab.toggle(1);
    tab.undo();
    assert_eq!((tab.notes(), is_running(&tab)), (vec!["note"], true));
    tab.redo();
    tab.send(PageMsg::UndoOrRedo(Direction::Undo, true));
    assert_eq!((tab.notes(), is_running(&tab)), (vec![""], false));
}

#[test]
fn leaving_an_unsaved_draft_asks_first() {
    let mut tab = draft(&["saved"]);
    assert!(!tab.page.has_unsaved_draft());
    tab.browser.failures = u8::MAX;
    tab.write_note("unsaved");
    tab.reload();
    assert_eq!((tab.notes(), tab.page.has_unsaved_draft()), (vec!["unsaved"], true));
    tab.document(DocumentMsg::New);
    assert_eq!((tab.notes(), tab.browser.confirmations), (vec!["unsaved"], 1));
    tab.browser.consents = true;
    tab.document(DocumentMsg::New);
    assert_eq!((tab.notes(), tab.page.has_unsaved_draft()), (vec![], false));
    tab.document(DocumentMsg::Restore(0));
    assert_eq!((tab.notes(), tab.page.has_unsaved_draft()), (vec!["unsaved"], true));
    tab.browser.failures = 0;
    tab.send(PageMsg::TabHidden(true));
    assert!(!tab.page.has_unsaved_draft());
    assert!(tab.drafts("walkthrough").iter().any(|(_, text)| text.contains("unsaved")));
}

#[test]
fn a_draft_survives_a_reload_when_its_history_exceeds_the_tabs_storage() {
    for max in [1_000, 100] {
        let mut tab = draft(&[&"long ".repeat(300)]);
        tab.browser.tab_item_max = Some(max);
        tab.write_note("short");
        tab.reload();
        if max == 100 {
            tab.author(AuthorMsg::Switch(Some(1)));
        }
        assert_eq!((tab.notes(), tab.page.author.stored_draft.can(Direction::Undo)), (vec!["short"], false));
    }
}

#[test]
fn damaged_tab_storage_loses_no_draft() {
    let edited = draft(&["字 one", "two"]);
    let state = edited.browser.session.borrow()["walkthrough-open.1"].clone();
    for damaged in [state.replace("\"past\":[[", "\"past\":[[9"), state.replace("]],", "],[3,1,\"\"]],"), "{".into()] {
        let mut tab = Visit::with(&edited.browser.local);
        tab.browser.session.borrow_mut().insert("walkthrough-open.1".into(), damaged);
        tab.reload();
        tab.author(AuthorMsg::Switch(Some(1)));
        (0..6).for_each(|_| tab.undo());
        (0..6).for_each(|_| tab.redo());
        assert_eq!(tab.notes(), ["字 one", "two"]);
    }
}

#[test]
fn an_edited_copy_returns_after_a_reload() {
    let mut tab = Visit::at(&Origin::default(), &received().link().unwrap());
    tab.author(AuthorMsg::Open);
    tab.write_note("edited");
    let moment = tab.session().digests();
    tab.reload();
    assert!(has_shown_document(&tab.browser));
    assert_eq!((tab.page.view_state.overlay(), tab.page.walkthrough()), (Overlay::Walkthrough, None));
    assert_eq!(tab.session().digests(), moment);
    tab.escape();
    tab.author(AuthorMsg::Open);
    assert_eq!((tab.notes(), tab.drafts("walkthrough").len()), (vec!["edited", "second"], 1));
}

#[test]
fn opening_a_walkthrough_again_adds_no_identical_draft() {
    let (origin, link) = (Origin::default(), received().link().unwrap());
    for _ in 0..2 {
        let mut tab = Visit::at(&origin, &link);
        tab.author(AuthorMsg::Open);
        assert_eq!((tab.notes(), tab.drafts("walkthrough").len()), (vec!["first", "second"], 1));
    }
}

#[test]
fn a_dropped_walkthrough_returns_to_its_step() {
    let mut tab = Visit::with(&Origin::default());
    tab.paste(&received().to_file());
    tab.reload();
    tab.page.restore_view(false, |name| (name == "step").then(|| "2".into()));
    assert_eq!((tab.course().words().says.as_str(), tab.session().position()), ("second", 6));

    tab.start_run("mine");
    tab.reload();
    assert_eq!((tab.page.walkthrough(), tab.session().base().title.as_str()), (None, "mine"));
}

#[test]
fn share_defaults_to_the_displayed_content() {
    let shared = |tab: &mut Visit| {
        tab.show(Overlay::Share);
        (tab.page.shared_walkthrough().map(|it| it.steps[0].note.clone()), tab.page.shared_table().cloned())
    };
    let mut tab = draft(&["secret"]);
    tab.page.runs.route = Subject::chapter("two-leaders", LessonStart::default()).into();
    tab.reload();
    assert_eq!((tab.course().name(), tab.page.view_state.overlay()), ("two-leaders", Overlay::None));
    assert_eq!(shared(&mut tab), (None, None));

    tab.author(AuthorMsg::Open);
    assert_eq!(shared(&mut tab), (Some("secret".into()), None));
    tab.start_run("other");
    assert_eq!(shared(&mut tab), (None, None));
    tab.paste(&received().to_file());
    assert_eq!(shared(&mut tab), (Some("first".into()), None));

    tab.show(Overlay::STATE_EDITOR);
    tab.write_logs("1 1\n1");
    let table = tab.editor().table.clone();
    assert_eq!(shared(&mut tab), (None, Some(table)));
}
