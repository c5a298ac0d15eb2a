//! What the checks can see of the page and its storage at one moment.

use super::super::tab::BrowserTab;
use crate::app::shell::model::page::Page;
use crate::app::stage::cluster::view::scene::scene;
use crate::app::stage::run::model::comparison::ComparisonTarget;
use crate::app::stage::saved_runs::model::store;
use crate::scenario::Run;
use crate::session::{AuthorNote, NoteAnchor, SavedBranch, Session};
use crate::sim::{Command, Plan};
use std::collections::BTreeMap;

/// What the user has put into a branch, without the moment that it shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BranchWork {
    pub name: String,
    /// Each with its position.
    pub moves: Vec<(u64, Command)>,
    pub plans: Vec<Plan>,
}

/// What the user has put into a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Work {
    /// `reserve_nodes` is set to 0, because the page does not show it.
    pub settings: Run,
    pub note: Option<AuthorNote>,
    pub note_anchor: Option<NoteAnchor>,
    pub branches: BTreeMap<u32, BranchWork>,
}

impl Work {
    pub fn of(session: &Session) -> Self {
        Self::of_branches(&session.save_branches())
    }

    pub fn of_branches(branches: &[SavedBranch]) -> Self {
        let branch_work = |SavedBranch { id, name, run, .. }: &SavedBranch| {
            let moves = run.commands.iter().map(|placed| (placed.step, placed.command)).collect();
            (*id, BranchWork { name: name.clone(), moves, plans: run.plans.clone() })
        };
        let mut settings = branches[0].run.at_start(branches[0].run.seed);
        settings.extensions.reserve_nodes = 0;
        Self {
            settings,
            note: branches[0].author_note.clone(),
            note_anchor: branches[0].note_anchor,
            branches: branches.iter().map(branch_work).collect(),
        }
    }

    pub fn has_edits(&self) -> bool {
        self.note.is_some() || self.branches.values().any(|branch| !branch.moves.is_empty())
    }
}

/// The run that the sandbox or the election by hand shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Shown {
    pub is_election: bool,
    /// The link to its moment, without a note.
    pub moment: String,
    /// An election has no list of branches.
    pub branch_count: usize,
}

impl Shown {
    /// `None` on any other screen.
    pub fn of(page: &Page) -> Option<Self> {
        let is_election = page.runs.election().is_some();
        let is_uncovered = page.screen().is_none() && !page.navigation.is_in_practice && page.runs.progress().is_none();
        let is_plain_run = page.lesson_player.latest().is_none() && page.documents.editor.is_none();
        Some(Self::of_session(page.session().filter(|_| is_uncovered && is_plain_run)?, is_election))
    }

    /// The same, if the address holds it. That does not follow playback, and keeps the moment that a link has shared
    /// until the reader has watched up to it.
    pub fn in_address(page: &Page) -> Option<Self> {
        Self::of(page).filter(|_| !page.playback.is_active() && page.playback.watched_moment().is_none())
    }

    /// The same, if a reload has to show it again. The reader of a shared question or moment returns to that.
    pub fn after_reload(page: &Page) -> Option<Self> {
        let is_reading = page.runs.is_guest() && page.context().asked_question().is_some();
        Self::of(page).filter(|_| !is_reading && page.playback.watched_moment().is_none())
    }

    pub fn of_session(session: &Session, is_election: bool) -> Self {
        let branch_count = if is_election { 1 } else { session.branches().len() };
        Self { is_election, moment: Run { chapters: Vec::new(), ..session.run() }.to_link(), branch_count }
    }
}

/// The moment of a run as the user sees it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Picture {
    pub branch: u32,
    pub position: u64,
    playhead_us: u64,
    scene: String,
}

impl Picture {
    pub fn of(session: &Session) -> Self {
        let (branch, position, playhead_us) = (session.branch(), session.position(), session.playhead_us());
        Self { branch, position, playhead_us, scene: format!("{:?}", scene(session).nodes) }
    }
}

/// The second run of a comparison.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Comparison {
    Protocol,
    Branch,
    /// The run before an option was changed.
    Original,
}

impl Comparison {
    /// `None` if the page shows no comparison, or that of a lesson.
    pub fn of(page: &Page) -> Option<Self> {
        Shown::of(page)?;
        match &page.compared_run {
            Some(compared_run) => Some(match compared_run.target()? {
                ComparisonTarget::Protocol => Self::Protocol,
                ComparisonTarget::Branch(_) => Self::Branch,
            }),
            None => page.toolbar.option_change.as_ref().map(|_| Self::Original),
        }
    }
}

pub struct Observation {
    pub comparison: Option<Comparison>,
    /// It changes whenever another run takes the stage.
    pub run_identity: (usize, usize, u64),
    pub work: Option<Work>,
    pub picture: Option<Picture>,
    pub shown: Option<Shown>,
    pub shown_after_reload: Option<Shown>,
    /// Whether the run is the user's own, rather than that of a link or a lesson.
    pub is_own: bool,
    /// Its id, if the list of saved runs has it.
    pub saved_id: Option<String>,
    pub saved_runs: BTreeMap<String, Work>,
    pub asks_before_leaving: bool,
    pub headline: Option<String>,
    pub has_definition: bool,
    /// Everything else by which the user can tell that a press has had an effect.
    pub appearance: String,
}

pub fn headline(page: &Page) -> Option<String> {
    Some(page.source().narration()?.headline.plain(&[]))
}

fn appearance(tab: &BrowserTab) -> String {
    let page = tab.page();
    let stage = (&page.view_state, &page.protocol_view, &page.toolbar.tool(), page.toolbar.picked_nodes());
    let messages = (
        &page.notice,
        page.context().toolbar_hint(),
        page.context().fresh_edit(),
        page.session().map(Session::can_redo),
        page.source().caption().is_some(),
    );
    let card = page.source().narration().and_then(|narration| page.source().chapter_card(&narration));
    let playback =
        (page.playback.is_active(), page.playback.round().is_some(), page.playback.pace(), page.schedule_at_us);
    let comparison = page.compared_run.as_ref().map(|compared_run| compared_run.target());
    let note = (page.session().and_then(Session::note_anchor), &page.panels.fields);
    format!("{:?}", (tab.url(), note, page.current_place(), stage, messages, card, playback, comparison))
}

impl Observation {
    pub fn of(tab: &BrowserTab, tab_switch_count: usize) -> Self {
        let page = tab.page();
        let saved_work = |id: &str| Work::of_branches(&store::load(id, &tab.storage).unwrap().0.branches().unwrap());
        let saved_runs: BTreeMap<_, _> =
            store::list(&tab.storage).into_iter().map(|run| (run.id.clone(), saved_work(&run.id))).collect();
        Self {
            run_identity: (tab_switch_count, tab.load_count, page.runs.generation().0),
            comparison: Comparison::of(page),
            work: page.runs.session().map(Work::of),
            picture: page.runs.session().map(Picture::of),
            shown: Shown::of(page),
            shown_after_reload: Shown::after_reload(page),
            is_own: page.runs.session().is_some() && !page.runs.is_guest(),
            saved_id: page.runs.id().filter(|id| saved_runs.contains_key(*id)).map(str::to_owned),
            saved_runs,
            asks_before_leaving: tab.app.has_unsaved_work(),
            headline: headline(page),
            has_definition: page.view_state.explained.is_some(),
            appearance: appearance(tab),
        }
    }
}
