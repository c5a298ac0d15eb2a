//! What the manual promises, as checks that run after every press. A check that needs further presses, such as *Undo*,
//! makes them on a copy of the page.

use super::super::Visit;
use super::super::tab::BrowserTab;
use super::observation::{Comparison, Observation, Picture, Shown, Work};
use super::offers::{Group, PRIVATE_WORD, is_on_stage, note_of};
use super::visitor::{Entry, Press, Visitor};
use crate::app::panels::share::model::run_files::RunFile;
use crate::app::panels::why::model::WhyMsg;
use crate::app::places::lessons::model::message::ListMsg;
use crate::app::shell::model::app::AppMsg;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::shortcuts::Key;
use crate::app::shell::model::slide::Slide;
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::comparison::{ComparedRun, ComparisonTarget, branch_name};
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::document::input;
use crate::scenario::Run;
use crate::session::{NoteAnchor, Session};
use std::cell::Cell;
use std::fmt::Debug;

pub struct Step<'a> {
    pub press: &'a Press,
    pub group: &'a Group,
    pub before: &'a Observation,
    pub after: &'a Observation,
    /// The browser after the press. What it remembers is still from before.
    pub visitor: &'a Visitor,
}

pub type Verdict = Result<(), String>;
pub type Check = (&'static str, fn(&Step<'_>) -> Verdict);

macro_rules! named {
    ($($check:ident),* $(,)?) => { &[$((stringify!($check), $check)),*] };
}

pub(super) use named;

pub const CHECKS: &[Check] = named![
    only_the_run_on_screen_changes,
    only_the_branch_on_screen_changes,
    undo_changes_only_what_it_names,
    undo_says_if_there_is_nothing_to_undo,
    redo_reverses_undo,
    undoing_a_move_gives_the_picture_before_it,
    the_first_download_has_every_branch,
    a_run_is_saved_or_leaving_asks,
    unsaved_runs_stay_in_the_tab,
    unsaved_progress_makes_leaving_ask,
    a_reload_gives_back_the_run,
    the_history_gives_back_each_run,
    a_bookmark_opens_its_moment,
    returning_stores_no_copy,
    a_button_has_an_effect_or_gives_a_reason,
    a_run_shares_only_its_own_note,
    a_note_appears_only_at_its_moment,
    a_comparison_survives_why_undo_and_a_reload,
    a_comparison_is_in_its_link,
    a_comparison_has_the_moves_on_screen,
    the_original_run_can_be_opened,
    no_run_reaches_the_host,
    nothing_of_a_log_leaves_the_tab,
];

thread_local! {
    /// Whether the running check has required anything. One that returns before that did not apply.
    pub static HAS_APPLIED: Cell<bool> = const { Cell::new(false) };
}

pub fn require(holds: bool, detail: impl FnOnce() -> String) -> Verdict {
    HAS_APPLIED.set(true);
    holds.ok_or_else(detail)
}

pub fn require_equal<T: PartialEq + Debug>(expected: &T, actual: &T) -> Verdict {
    require(expected == actual, || format!("expected {expected:?}\n  but got {actual:?}"))
}

impl Step<'_> {
    const fn tab(&self) -> &BrowserTab {
        self.visitor.browser_tab()
    }

    fn session(&self) -> Option<&Session> {
        self.visitor.page().session()
    }

    fn keeps_run(&self) -> bool {
        self.before.run_identity == self.after.run_identity
    }

    fn effect(&self) -> Option<&Effect> {
        if let Some(AppMsg::Page(PageMsg::Effect(effect))) = self.press.message() { Some(effect) } else { None }
    }

    fn is_undo_or_redo(&self) -> bool {
        matches!(self.effect(), Some(Effect::Branches(BranchMsg::Undo | BranchMsg::Redo)))
            || matches!(self.press.message(), Some(AppMsg::Key(Key::UndoOrRedo(..))))
    }

    /// A copy of the page after *Undo*, if the user can press that.
    fn undone(&self) -> Option<Visit> {
        let page = self.visitor.page();
        let mut copy = is_on_stage(page).then(|| Visit { page: page.clone(), browser: self.tab().storage.copy() })?;
        copy.page.notice = None;
        copy.send(Effect::Branches(BranchMsg::Undo));
        Some(copy)
    }
}

fn only_the_run_on_screen_changes(step: &Step<'_>) -> Verdict {
    let Step { before, after, .. } = step;
    let deleted_id = match step.press.message() {
        Some(AppMsg::Lessons(ListMsg::SavedRuns(RunsMsg::DeleteSaved(id)))) => Some(id),
        _ => None,
    };
    // A press that leaves a run, or returns to one, also saves edits that the storage had refused.
    let may_edit = step.keeps_run() || matches!(step.press, Press::LateReload(_));
    let is_edited = |id| may_edit && before.saved_id.as_ref() == Some(id);
    let is_caught_up = |id| step.visitor.tab.unsaved_work.iter().any(|work| after.saved_runs.get(id) == Some(work));
    let is_emptied = |id| before.saved_id.as_ref() == Some(id) && step.is_undo_or_redo();
    for (id, work) in before.saved_runs.iter().filter(|(id, work)| Some(*id) != deleted_id && work.has_edits()) {
        require(after.saved_runs.contains_key(id) || is_emptied(id), || format!("run {id} is gone"))?;
        if !is_edited(id) && !is_caught_up(id) && !matches!(step.press, Press::SwitchTab) {
            require_equal(&Some(work), &after.saved_runs.get(id))?;
        }
    }
    Ok(())
}

/// [`undo_changes_only_what_it_names`] and [`redo_reverses_undo`] cover those two presses.
fn only_the_branch_on_screen_changes(step: &Step<'_>) -> Verdict {
    let (Some(before), Some(after), Some(picture)) = (&step.before.work, &step.after.work, &step.before.picture) else {
        return Ok(());
    };
    if !step.keeps_run() || step.is_undo_or_redo() {
        return Ok(());
    }
    let named_id = match step.effect() {
        Some(Effect::Branches(BranchMsg::Name(id, _) | BranchMsg::Remove(id))) => Some(*id),
        _ => None,
    };
    for (&id, branch) in before.branches.iter().filter(|(id, _)| Some(**id) != named_id) {
        require(after.branches.contains_key(&id), || format!("branch {id} is gone"))?;
        if id != picture.branch {
            require_equal(branch, &after.branches[&id])?;
        }
    }
    Ok(())
}

fn undo_changes_only_what_it_names(step: &Step<'_>) -> Verdict {
    let Some((copy, session)) = step.undone().zip(step.session()) else { return Ok(()) };
    let page = step.visitor.page();
    require(copy.page.runs.generation() == page.runs.generation(), || "another run has opened".into())?;
    let (before, after) = (Work::of(session), Work::of(copy.session()));
    let label = page.context().undo_label().unwrap_or_default();
    for &id in before.branches.keys().chain(after.branches.keys()).filter(|&&id| id != session.branch()) {
        let is_named = [session, copy.session()].into_iter().any(|session| label.contains(&branch_name(session, id)));
        let is_unchanged = before.branches.get(&id) == after.branches.get(&id);
        require(is_unchanged || is_named, || format!("{label:?} changes branch {id}, which is not on screen"))?;
    }
    Ok(())
}

fn undo_says_if_there_is_nothing_to_undo(step: &Step<'_>) -> Verdict {
    let Some((copy, session)) = step.undone().zip(step.session()) else { return Ok(()) };
    let has_effect = copy.session().save_branches() != session.save_branches()
        || step.visitor.page().context().to_undo().is_some() && copy.session().can_redo()
        || copy.page.playback.is_active() != step.visitor.page().playback.is_active();
    require(has_effect || copy.page.notice.is_some(), || "Undo is silent".into())
}

fn redo_reverses_undo(step: &Step<'_>) -> Verdict {
    let Some((mut copy, session)) = step.undone().zip(step.session()) else { return Ok(()) };
    if copy.session().save_branches() == session.save_branches() {
        return Ok(());
    }
    copy.send(Effect::Branches(BranchMsg::Redo));
    require_equal(&session.save_branches(), &copy.session().save_branches())
}

/// Whether the note is still at the moment of `earlier`, with the same ending. *Add node* changes the hash of every state.
fn keeps_note_moment(session: &Session, earlier: NoteAnchor) -> bool {
    let place = |anchor: NoteAnchor| (anchor.branch, anchor.position, anchor.tasks, anchor.playhead_us, anchor.ending);
    session.note_anchor().map(place) == Some(place(earlier)) && session.at_note().is_some()
}

fn undoing_a_move_gives_the_picture_before_it(step: &Step<'_>) -> Verdict {
    let is_move = step.group.has_moves && step.keeps_run() && step.before.work != step.after.work;
    let Some(copy) = step.undone().filter(|_| is_move && step.before.shown.is_some()) else { return Ok(()) };
    require_equal(&step.before.picture, &Some(Picture::of(copy.session())))?;
    let mut work = Work::of(copy.session());
    if let Some(anchor) = step.before.work.as_ref().and_then(|work| work.note_anchor)
        && keeps_note_moment(copy.session(), anchor)
    {
        work.note_anchor = Some(anchor);
    }
    require_equal(&step.before.work, &Some(work))
}

fn the_first_download_has_every_branch(step: &Step<'_>) -> Verdict {
    let Some(session) = step.session() else { return Ok(()) };
    let texts = RunFile::offered(session)[0].texts(session);
    let branches = input::branches(&texts[0]).map_err(|error| format!("{error:?}"))?;
    let (work, downloaded) = (Work::of(session), Work::of_branches(&branches));
    if RunFile::offered(session)[0] == RunFile::AllBranches {
        return require_equal(&work, &downloaded);
    }
    // A scenario has the note as its chapter, and its only branch has no number.
    if let Some(chapter) = session.note_chapter().filter(|_| session.at_note().is_some()) {
        require_equal(&vec![chapter], &branches[0].run.chapters)?;
    }
    let outline = |work: Work| (work.settings, Vec::from_iter(work.branches.into_values()));
    require_equal(&outline(work), &outline(downloaded))
}

fn a_run_is_saved_or_leaving_asks(step: &Step<'_>) -> Verdict {
    let after = step.after;
    let Some(work) = after.work.as_ref().filter(|work| after.is_own && work.has_edits()) else { return Ok(()) };
    // Another tab may have edited or deleted the saved copy. This one makes its own when it is next edited.
    let is_edited = step.keeps_run() && step.before.work != after.work && !matches!(step.press, Press::Watch(_));
    let must_be_saved = is_edited || step.visitor.is_undisturbed && !matches!(step.press, Press::Watch(_));
    let is_saved = after.saved_runs.values().any(|saved| saved == work);
    if !must_be_saved {
        return Ok(());
    }
    require(is_saved || after.asks_before_leaving, || format!("{work:?}"))
}

fn unsaved_runs_stay_in_the_tab(step: &Step<'_>) -> Verdict {
    // Deleting a saved run also discards the edits that the storage has refused for it.
    if matches!(step.press.message(), Some(AppMsg::Lessons(ListMsg::SavedRuns(RunsMsg::DeleteSaved(_))))) {
        return Ok(());
    }
    let is_being_edited = |work: &Work| step.keeps_run() && step.before.work.as_ref() == Some(work);
    for work in step.visitor.tab.unsaved_work.iter().filter(|work| !is_being_edited(work)) {
        let is_in_tab = step.visitor.page().runs.unsaved().any(|session| Work::of(session) == *work);
        let is_saved = step.after.saved_runs.values().any(|saved| saved == work);
        require(is_saved || is_in_tab && step.after.asks_before_leaving, || format!("{work:?}"))?;
    }
    Ok(())
}

fn unsaved_progress_makes_leaving_ask(step: &Step<'_>) -> Verdict {
    let prefixes = ["lesson.", "attempt.", "practice.", "assignment-answer.", "assignment-results.", "log-patterns."];
    let refused_keys = step.tab().storage.refused_keys();
    let unsaved_key = refused_keys.iter().find(|key| prefixes.iter().any(|prefix| key.starts_with(prefix)));
    unsaved_key.map_or(Ok(()), |key| require(step.after.asks_before_leaving, || key.clone()))
}

fn a_reload_gives_back_the_run(step: &Step<'_>) -> Verdict {
    let expected = match step.press {
        Press::Reload | Press::LeaveAndReturn => &step.before.shown_after_reload,
        Press::LateReload(_) => &step.visitor.shown_at_unload,
        _ => &None,
    };
    let Some(expected) = expected.as_ref().filter(|_| step.visitor.is_undisturbed) else { return Ok(()) };
    // A received run that has reached the very moment of a saved one is recognised, and gains its branches.
    let gained = |shown: Shown| if expected.branch_count == 1 { Shown { branch_count: 1, ..shown } } else { shown };
    require_equal(&Some(expected.clone()), &step.after.shown.clone().map(gained))
}

fn the_history_gives_back_each_run(step: &Step<'_>) -> Verdict {
    let (&Press::GoToEntry(index), true) = (step.press, step.visitor.is_undisturbed) else { return Ok(()) };
    let page = step.visitor.page();
    let shown = page.session().map(|session| Shown::of_session(session, page.runs.election().is_some()));
    match &step.visitor.tab.entries[index] {
        Entry::OwnRun(id) if step.after.saved_runs.contains_key(id) => {
            require_equal(&step.visitor.own_runs.get(id), &shown.as_ref())
        }
        Entry::Election(election) => require_equal(&Some(election), &shown.as_ref()),
        Entry::Unedited => require(page.runs.election().is_none(), || "an election has opened".into()),
        Entry::OwnRun(_) | Entry::Other => Ok(()),
    }
}

fn a_bookmark_opens_its_moment(step: &Step<'_>) -> Verdict {
    let moment_of = |shown: Option<Shown>| shown.map(|shown| (shown.is_election, shown.moment));
    let (expected, actual) = match step.press {
        Press::Bookmark => {
            let other_tab = BrowserTab::with(step.tab().storage.copy().for_new_tab(), step.tab().address());
            (Shown::in_address(step.visitor.page()), Shown::of(other_tab.page()))
        }
        &Press::OpenBookmark(index) => (step.visitor.bookmarks[index].1.clone(), step.after.shown.clone()),
        _ => return Ok(()),
    };
    if expected.is_none() { Ok(()) } else { require_equal(&moment_of(expected), &moment_of(actual)) }
}

fn returning_stores_no_copy(step: &Step<'_>) -> Verdict {
    let is_in_election =
        [step.before, step.after].iter().all(|seen| seen.shown.as_ref().is_some_and(|run| run.is_election));
    let only_moves_about = is_in_election
        || matches!(
            step.press,
            Press::Reload
                | Press::LeaveAndReturn
                | Press::GoToEntry(_)
                | Press::OpenBookmark(_)
                | Press::Send(AppMsg::Go(_) | AppMsg::FollowLink(_))
        );
    let edited_ids = |seen: &'_ Observation| {
        Vec::from_iter(seen.saved_runs.iter().filter(|(_, work)| work.has_edits()).map(|(id, _)| id.clone()))
    };
    if only_moves_about && step.visitor.is_undisturbed {
        require_equal(&edited_ids(step.before), &edited_ids(step.after))?;
    }
    Ok(())
}

fn a_button_has_an_effect_or_gives_a_reason(step: &Step<'_>) -> Verdict {
    if !step.group.has_buttons {
        return Ok(());
    }
    let Step { before, after, .. } = step;
    let has_effect = !step.keeps_run()
        || (&before.work, &before.picture, &before.appearance) != (&after.work, &after.picture, &after.appearance);
    let page = step.visitor.page();
    let gives_reason = page.notice.is_some() || page.context().toolbar_hint().is_some();
    require(has_effect || gives_reason, || "nothing has changed".into())
}

fn run_in(url: &str) -> Option<Run> {
    Run::from_link(url.rsplit('#').next()?).ok()?
}

fn a_run_shares_only_its_own_note(step: &Step<'_>) -> Verdict {
    let Some(session) = step.session().filter(|_| step.after.shown.is_some()) else { return Ok(()) };
    let own_note = note_of(session.base());
    let file = session.branch_with_note();
    for run in [run_in(&step.tab().shared()), run_in(step.tab().address()), Some(file)].into_iter().flatten() {
        let is_foreign = |text: &str| text.starts_with("Note for") && text != note_of(&run);
        require(!run.chapters.iter().any(|chapter| is_foreign(&chapter.text)), || format!("{:?}", run.chapters))?;
    }
    let shared_run = run_in(&step.tab().shared()).filter(|run| run.position > 0 && session.at_note().is_some());
    require(shared_run.is_none_or(|run| run.chapters.len() == 1), || "the note is missing".into())?;
    let picture_text = format!("{:?}", Slide::of(step.visitor.page()).map(|slide| slide.text));
    require(!picture_text.replace(&own_note, "").contains("Note for"), || picture_text)
}

fn a_note_appears_only_at_its_moment(step: &Step<'_>) -> Verdict {
    let Some(session) = step.session().filter(|_| step.after.shown.is_some()) else { return Ok(()) };
    let Some(anchor) = session.note_anchor() else { return Ok(()) };
    let without_ending = |anchor: NoteAnchor| anchor.with_ending(None);
    let earlier_anchor = step.before.work.as_ref().and_then(|work| work.note_anchor).filter(|_| step.keeps_run());
    if matches!(step.effect(), Some(Effect::MoveNote)) || step.keeps_run() && earlier_anchor.is_none() {
        let page = step.visitor.page();
        let places = [Some(session.position()), Some(0), page.context().linked_moment().map(|moment| moment.position)];
        require(anchor.branch == session.branch() && places.contains(&Some(anchor.position)), || {
            format!("{anchor:?}")
        })?;
    } else if let Some(earlier_anchor) = earlier_anchor.filter(|&earlier| !keeps_note_moment(session, earlier)) {
        require_equal(&without_ending(earlier_anchor), &without_ending(anchor))?;
    }
    // The address can lag behind, and is checked whenever it shows the present.
    let address =
        run_in(step.tab().address()).filter(|run| run.position == session.position() && !step.tab().is_hurried);
    let file = Run::from_json(&RunFile::Scenario.texts(session)[0]).ok();
    for run in [run_in(&step.tab().shared()), address, file].into_iter().flatten() {
        if let [chapter] = run.chapters.as_slice() {
            require_equal(&[anchor.position; 2], &[run.position, chapter.position])?;
            let opened = Session::from_run(run).map_err(|error| error.to_string())?;
            let at_note = session.at_note().ok_or("the moment of the note is gone")?;
            require_equal(&at_note.digests().run, &opened.digests().run)?;
        }
    }
    let page = step.visitor.page();
    let is_in_picture = format!("{:?}", Slide::of(page).map(|slide| slide.text)).contains("Note for");
    require(!is_in_picture || (session.branch(), session.position()) == (anchor.branch, anchor.position), || {
        "the image has it".into()
    })
}

fn a_comparison_survives_why_undo_and_a_reload(step: &Step<'_>) -> Verdict {
    let Step { before, after, .. } = step;
    let is_reload =
        matches!(step.press, Press::Reload) && step.visitor.is_undisturbed && step.tab().address().contains("compare=");
    let is_why = matches!(step.press.message(), Some(AppMsg::Page(PageMsg::Why(WhyMsg::Open))));
    // The sentence on a changed option ends with the next edit.
    let is_undo = step.is_undo_or_redo() && before.comparison != Some(Comparison::Original);
    if before.comparison.is_some() && (is_reload || is_why || is_undo) {
        require_equal(&before.comparison, &after.comparison)?;
    }
    Ok(())
}

fn a_comparison_is_in_its_link(step: &Step<'_>) -> Verdict {
    let page = step.visitor.page();
    let Some(sharing) = step.after.comparison.as_ref().and_then(|_| page.sharing()) else { return Ok(()) };
    // A link that opens at a distant note shows that moment instead.
    if sharing.note.distant.is_some() || !sharing.route.to_url("").contains("compare=") && sharing.omission.is_some() {
        return Ok(());
    }
    let reader = BrowserTab::open(&sharing.route.to_url(""));
    require_equal(&step.after.comparison, &Comparison::of(reader.page()))?;
    require(reader.page().compared_run.is_none() || reader.page().explanation().is_none(), || "Why? hides it".into())
}

fn a_comparison_has_the_moves_on_screen(step: &Step<'_>) -> Verdict {
    let compared_run = step.visitor.page().compared_run.as_ref().filter(|shown| !shown.is_behind());
    let is_protocol = step.after.comparison == Some(Comparison::Protocol);
    let Some((shown, session)) = compared_run.filter(|_| is_protocol).zip(step.session()) else { return Ok(()) };
    let fresh = ComparedRun::new(session, ComparisonTarget::Protocol).filter(|fresh| !fresh.is_behind());
    fresh.map_or(Ok(()), |fresh| require_equal(&fresh.rows(session), &shown.rows(session)))
}

fn the_original_run_can_be_opened(step: &Step<'_>) -> Verdict {
    let page = step.visitor.page();
    let change = page.toolbar.option_change.as_ref().filter(|_| step.after.comparison == Some(Comparison::Original));
    let Some(change) = change else { return Ok(()) };
    let mut copy = Visit { page: page.clone(), browser: step.tab().storage.copy() };
    copy.send(Effect::ReturnToOriginal);
    let outline = |session: &Session| (session.base().protocol.clone(), session.commands().to_vec());
    require_equal(&outline(change.original()), &outline(copy.session()))
}

fn no_run_reaches_the_host(step: &Step<'_>) -> Verdict {
    for url in [step.tab().address(), &step.tab().shared()] {
        let query = url.split('#').next().unwrap_or_default();
        require(!query.split(['=', '&']).any(|value| matches!(Run::from_link(value), Ok(Some(_)))), || url.to_owned())?;
    }
    Ok(())
}

fn nothing_of_a_log_leaves_the_tab(step: &Step<'_>) -> Verdict {
    if !step.visitor.has_seen_log && step.visitor.page().imported_logs.is_none() {
        return Ok(());
    }
    let slide = step.session().and_then(|_| Slide::of(step.visitor.page()));
    let picture = slide.map(|slide| format!("{:?} {:?} {:?}", slide.text, slide.scene, slide.table));
    let run = step.session().map(Session::run);
    let leaving = format!("{run:?} {picture:?} {} {:?}", step.tab().address(), step.tab().storage.local);
    require(!leaving.contains(PRIVATE_WORD), || leaving)
}
