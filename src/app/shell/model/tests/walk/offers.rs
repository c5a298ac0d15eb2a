//! The presses that are possible at a moment, in groups. Where the model offers buttons as data, the presses come from
//! there. Elsewhere, a group repeats the condition under which the page draws its controls.

use super::super::tab::{PLACES, run_link};
use super::visitor::{Press, Visitor};
use crate::app::common::model::preferences::Preference;
use crate::app::common::model::route::Screen;
use crate::app::common::model::worker::{Job, Task};
use crate::app::common::view::options::RunOption;
use crate::app::panels::disks::model::DiskOperation;
use crate::app::panels::documents::model::history::Direction;
use crate::app::panels::documents::model::state::DocumentMsg;
use crate::app::panels::new_cluster::model::form::NewClusterMsg;
use crate::app::panels::outcomes::model::ShowMe;
use crate::app::panels::protocol_view::model::contents::Widths;
use crate::app::panels::share::model::note::SHOWS_ANSWER_FIELD;
use crate::app::panels::share::model::targets::TARGET_FIELD;
use crate::app::panels::state_editor::model::form::EditorMsg;
use crate::app::panels::state_editor::model::update::StateEditorMsg;
use crate::app::panels::walkthrough::model::editor::AuthorMsg;
use crate::app::panels::why::model::WhyMsg;
use crate::app::places::assignments::model::assignment::Assignment;
use crate::app::places::assignments::model::pages::AssignmentPage;
use crate::app::places::assignments::model::solve::SolveMsg;
use crate::app::places::assignments::model::state::AssignmentMsg;
use crate::app::places::check_logs::model::state::CheckLogsMsg;
use crate::app::places::lessons::model::message::ListMsg;
use crate::app::places::lessons::model::search::Target;
use crate::app::places::practice::model::draft::Edit;
use crate::app::places::practice::model::state::PracticeMsg;
use crate::app::places::practice::model::{AnswerMsg, Attempt};
use crate::app::places::what_if::model::find_violation::FindViolationMsg;
use crate::app::places::what_if::model::form::ExperimentForm;
use crate::app::places::what_if::model::proposal::Proposal;
use crate::app::places::what_if::model::state::{Finding, Tab, WhatIfMsg};
use crate::app::shell::model::app::{AppMsg, PracticePage};
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::page::Page;
use crate::app::shell::model::places::{NavigationMsg, Place};
use crate::app::shell::model::shortcuts::{Key, Shortcut};
use crate::app::stage::cluster::model::actions::{ClusterAction, Selected};
use crate::app::stage::election::model::can_show;
use crate::app::stage::narration::model::differences::differences;
use crate::app::stage::playback::model::bulk::{Bulk, Scope};
use crate::app::stage::playback::model::player::{Pace, PlaybackMsg};
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::comparison::ComparisonTarget;
use crate::app::stage::run::model::effect::{Effect, ElectionMsg, NoteEdit};
use crate::app::stage::run::model::lesson_player::LessonMsg;
use crate::app::stage::run::model::protocol_view::{Pane, ProtocolMsg};
use crate::app::stage::run::model::toolbar::{NodeTool, ToolbarMsg};
use crate::app::stage::run::model::view_state::{Overlay, ViewMsg, Viewpoint};
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::app::stage::toolbar::model::election_presets;
use crate::decision::Refusal;
use crate::outcome::Outcome;
use crate::raft::ReplicaId;
use crate::scenario::{Chapter, Run};
use crate::session::{Condition, Jump, Session};
use crate::text::{GlossaryTerm, Notice};

pub struct Group {
    pub name: &'static str,
    pub weight: usize,
    pub offers: fn(&Visitor) -> Vec<Press>,
    /// Whether every walk uses it.
    pub is_essential: bool,
    /// Whether its presses are enabled buttons. A key or a field may well do nothing.
    pub has_buttons: bool,
    /// Whether a press that edits the run is one move.
    pub has_moves: bool,
}

impl Group {
    const fn new(name: &'static str, weight: usize, offers: fn(&Visitor) -> Vec<Press>) -> Self {
        Self { name, weight, offers, is_essential: false, has_buttons: false, has_moves: false }
    }

    const fn essential(self) -> Self {
        Self { is_essential: true, ..self }
    }

    const fn of_buttons(self) -> Self {
        Self { has_buttons: true, ..self }
    }

    const fn of_moves(self) -> Self {
        Self { has_moves: true, has_buttons: true, ..self }
    }
}

/// A group that applies only inside a panel or on one screen has a high weight, because the user has gone there for it.
pub const GROUPS: &[Group] = &[
    Group::new("toolbar", 10, toolbar).essential().of_moves(),
    Group::new("past move", 30, past_move).essential().of_moves(),
    Group::new("heal", 6, heal).of_moves(),
    Group::new("target", 60, targets).essential().of_moves(),
    Group::new("elect", 6, elect).essential(),
    Group::new("add node", 4, add_node).of_moves(),
    Group::new("select", 2, select),
    Group::new("inspector", 40, inspector).essential().of_moves(),
    Group::new("election", 20, election).essential(),
    Group::new("rule", 60, without_rule),
    Group::new("playback", 5, playback).essential(),
    Group::new("rewind", 6, rewind).essential(),
    Group::new("watch", 40, watch).essential(),
    Group::new("keys", 1, keys),
    Group::new("undo", 4, undo).essential(),
    Group::new("narration", 3, narration).essential().of_buttons(),
    Group::new("open panel", 2, open_panel),
    Group::new("open branches", 15, open_branches),
    Group::new("branches", 30, branches).essential().of_buttons(),
    Group::new("share", 30, share).essential(),
    Group::new("live code", 30, live_code).essential().of_buttons(),
    Group::new("note", 2, note),
    Group::new("why", 30, why).essential(),
    Group::new("settings", 30, settings_panels).essential(),
    Group::new("editors", 30, editors).essential(),
    Group::new("view", 2, view),
    Group::new("protocol view", 16, protocol_view).essential(),
    Group::new("other run", 2, other_run).of_buttons(),
    Group::new("compare", 1, compare).of_buttons(),
    Group::new("place", 2, places).essential(),
    Group::new("link", 2, links),
    Group::new("lesson", 30, lesson_card).essential().of_buttons(),
    Group::new("lessons", 6, lesson_list).essential(),
    Group::new("what if", 40, what_if).essential(),
    Group::new("logs", 20, logs).essential(),
    Group::new("practice", 10, practice).essential(),
    Group::new("browser", 3, browser).essential(),
    Group::new("history", 2, history),
    Group::new("other tab", 1, other_tab),
    Group::new("storage", 1, storage),
    Group::new("unreliable storage", 8, unreliable_storage),
];

/// Every name in the imported logs contains this word.
pub const PRIVATE_WORD: &str = "secret";

/// The only note that is ever typed for a cluster, or sent with it.
pub fn note_of(run: &Run) -> String {
    format!("Note for {:?} {}?", run.protocol.family(), run.seed)
}

fn send_all<M: Into<AppMsg>>(messages: impl IntoIterator<Item = M>) -> Vec<Press> {
    messages.into_iter().map(Press::send).collect()
}

fn shows_live_code(page: &Page) -> bool {
    page.context().live_route().is_some() && page.view_state.live_question.as_ref().is_some_and(|live| live.shows_code)
}

/// Whether a run is in view.
pub fn is_on_stage(page: &Page) -> bool {
    let is_covered = page.screen().is_some() || page.current_place() == Place::Practice || shows_live_code(page);
    page.session().is_some() && !is_covered && page.runs.progress().is_none()
}

/// The run, if it is in view with its playback controls.
fn playable_session(page: &Page) -> Option<&Session> {
    let (run, controls) = (page.context(), page.source().controls());
    let has_transport = !controls.is_by_hand && !controls.hides_transport && !run.hides_transport();
    page.session().filter(|_| is_on_stage(page) && has_transport && !run.withholds_controls())
}

/// The run, if the toolbar is there too.
fn editable_session(page: &Page) -> Option<&Session> {
    let run = page.context();
    playable_session(page)
        .filter(|_| run.offers_actions() && !run.is_for_reader() && run.view_state.viewpoint.is_none())
}

fn sandbox_session(page: &Page) -> Option<&Session> {
    editable_session(page).filter(|_| page.context().is_sandbox())
}

fn session_in_panel(page: &Page, overlay: Overlay) -> Option<&Session> {
    page.session().filter(|_| is_on_stage(page) && page.view_state.overlay() == overlay)
}

fn toolbar(visitor: &Visitor) -> Vec<Press> {
    let page = visitor.page();
    if editable_session(page).is_none() {
        return Vec::new();
    }
    let buttons = page.source().toolbar_content().buttons.into_iter().map(|button| button.effect);
    // *Messages* opens the inspector, which may be open already.
    let is_inspecting = page.view_state.inspected_event().is_some();
    let buttons = buttons.filter(|effect| !(is_inspecting && matches!(effect, Effect::Toolbar(ToolbarMsg::Messages))));
    let round_buttons = [ToolbarMsg::DeliverAll, ToolbarMsg::DropAll].map(Effect::Toolbar);
    // *Deliver all* during a round finishes that move, instead of making a new one.
    let has_round_buttons = page.source().controls().has_round_buttons && page.playback.round().is_none();
    send_all(buttons.chain(round_buttons.into_iter().filter(|_| has_round_buttons)))
}

/// A move in the past starts a branch.
fn past_move(visitor: &Visitor) -> Vec<Press> {
    if sandbox_session(visitor.page()).is_some_and(Session::has_future) { toolbar(visitor) } else { Vec::new() }
}

fn heal(visitor: &Visitor) -> Vec<Press> {
    let is_heal = |press: &Press| press.description() == "Toolbar(Heal)";
    toolbar(visitor).into_iter().filter(is_heal).collect()
}

fn targets(visitor: &Visitor) -> Vec<Press> {
    let (page, run) = (visitor.page(), visitor.page().context());
    let Some(session) = editable_session(page).filter(|_| page.toolbar.tool().is_some()) else { return Vec::new() };
    let can_split = page.toolbar.tool() == Some(NodeTool::Partition) && run.can_split();
    let presets = election_presets(run).into_iter().map(|(msg, _)| msg);
    let splits = std::iter::repeat_n(ToolbarMsg::Split, if can_split { 5 } else { 0 });
    let picks = session.sim().ids().map(ToolbarMsg::Pick);
    send_all(picks.chain(presets).chain(splits).chain([ToolbarMsg::Dismiss]).map(Effect::Toolbar))
}

/// Most moves need a leader.
fn elect(visitor: &Visitor) -> Vec<Press> {
    let lacks_leader = sandbox_session(visitor.page()).is_some_and(|session| session.leader().is_none());
    send_all(lacks_leader.then_some(Effect::Playback(PlaybackMsg::Until(Condition::Next(Jump::Election)))))
}

fn add_node(visitor: &Visitor) -> Vec<Press> {
    let page = visitor.page();
    let mut messages = Vec::new();
    if sandbox_session(page).is_some_and(|session| session.leader().is_some()) {
        messages.push(ToolbarMsg::AddNode);
    }
    if session_in_panel(page, Overlay::Membership).and(sandbox_session(page)).is_some() {
        messages.push(ToolbarMsg::AddSpareNode);
    }
    send_all(messages.into_iter().map(Effect::Toolbar))
}

fn subjects(session: &Session) -> impl Iterator<Item = Selected> {
    let flights = session.sim().flights().map(|(key, _)| (key.from, key.to, key.number, key.is_copy));
    session.sim().ids().map(Selected::Node).chain(flights.map(Selected::Message))
}

fn select(visitor: &Visitor) -> Vec<Press> {
    let page = visitor.page();
    let Some(session) = page.session().filter(|_| is_on_stage(page) && page.toolbar.tool().is_none()) else {
        return Vec::new();
    };
    send_all(subjects(session).map(|subject| Effect::View(ViewMsg::Select(Some(subject)))))
}

fn inspector(visitor: &Visitor) -> Vec<Press> {
    let page = visitor.page();
    if !is_on_stage(page) || !page.view_state.has_selection() {
        return Vec::new();
    }
    let mut offers = page.source().menu().map_or_default(|menu| menu.offers);
    if let Some(card) = page.source().panel_contents(&|_| false, Widths::default()).inspection {
        offers.extend(card.primary_offer.iter().chain(&card.actions).chain(&card.timer_offer).cloned());
    }
    send_all(offers.into_iter().map(|offer| offer.effect).chain([Effect::View(ViewMsg::Select(None))]))
}

/// The offer for the latest of the recent refusals, as its card or *Why?* would make it.
fn without_rule(visitor: &Visitor) -> Vec<Press> {
    let page = visitor.page();
    if !is_on_stage(page) {
        return Vec::new();
    }
    let latest_refusal =
        |session: &Session| (1..=session.position()).rev().take(12).find_map(|position| Refusal::at(session, position));
    let offer = page.context().rule_offer(latest_refusal).map(|offer| offer.effect);
    let unrefuted_rule = differences(page.context()).unrefuted_rule.filter(|_| offer.is_none());
    send_all(offer.into_iter().chain(unrefuted_rule.map(Effect::ShowCounterexample)))
}

fn election(visitor: &Visitor) -> Vec<Press> {
    let page = visitor.page();
    let Some(session) = page.runs.election().filter(|_| is_on_stage(page)) else {
        let can_enter = sandbox_session(page).is_some_and(|session| can_show(&session.run()));
        return send_all(can_enter.then_some(Effect::Election(ElectionMsg::Enter)));
    };
    let selections = subjects(session).map(|subject| Effect::View(ViewMsg::Select(Some(subject))));
    let steps = [PlaybackMsg::Step { is_event: true }, PlaybackMsg::Back { is_event: true }].map(Effect::Playback);
    let buttons = page.source().toolbar_content().buttons.into_iter().map(|button| button.effect);
    let others = [
        Effect::Branches(BranchMsg::Undo),
        Effect::Toolbar(ToolbarMsg::DeliverAll),
        Effect::Playback(PlaybackMsg::PlayPause),
        Effect::Election(ElectionMsg::Begin(if session.sim().replicas() == 3 { 7 } else { 3 })),
    ];
    send_all(selections.chain(steps).chain(buttons).chain(others))
}

fn playback(visitor: &Visitor) -> Vec<Press> {
    let mut messages = Vec::new();
    if playable_session(visitor.page()).is_some() {
        messages.extend([false, false, true].map(|is_event| PlaybackMsg::Step { is_event }));
        messages.extend([PlaybackMsg::PlayPause, PlaybackMsg::Pace(Pace::Fast), PlaybackMsg::Until(Condition::Idle)]);
    }
    send_all(messages.into_iter().map(Effect::Playback))
}

fn rewind(visitor: &Visitor) -> Vec<Press> {
    let page = visitor.page();
    let Some(session) = playable_session(page).filter(|session| session.length() > 0) else { return Vec::new() };
    let listed_steps = page.source().steps().unwrap_or_default();
    let jumps = listed_steps.iter().map(|step| step.position).chain([0]).map(PlaybackMsg::GoToStep);
    let others = [PlaybackMsg::Back { is_event: false }, PlaybackMsg::GoTo(session.known_us() / 2)];
    send_all(jumps.chain(others).map(Effect::Playback))
}

fn watch(visitor: &Visitor) -> Vec<Press> {
    if visitor.page().is_moving() { vec![Press::Watch(2), Press::Watch(12), Press::Watch(40)] } else { Vec::new() }
}

fn keys(_: &Visitor) -> Vec<Press> {
    let shortcuts = [Shortcut::Escape, Shortcut::Page(true), Shortcut::Page(false), Shortcut::Digit(1)];
    let others = [Key::Help, Key::Enter, Key::ToggleProse, Key::Playback(PlaybackMsg::PlayPause)];
    send_all(shortcuts.map(Key::Shortcut).into_iter().chain(others).map(AppMsg::Key))
}

fn undo(visitor: &Visitor) -> Vec<Press> {
    let directions = [Direction::Undo, Direction::Undo, Direction::Redo];
    let keys = directions.map(|direction| AppMsg::Key(Key::UndoOrRedo(direction, /* is_in_editor */ false)));
    send_all(keys.into_iter().filter(|_| is_on_stage(visitor.page())))
}

/// The buttons below the headline, and that of a notice.
fn narration(visitor: &Visitor) -> Vec<Press> {
    let (page, run) = (visitor.page(), visitor.page().context());
    let Some(session) = session_in_panel(page, Overlay::None) else { return Vec::new() };
    if !run.is_sandbox() || !page.source().controls().has_narration_buttons || run.shown_question().is_some() {
        return Vec::new();
    }
    let notice_button = match page.notice {
        Some(Notice::OtherFuture(id)) => Some(Effect::Branches(BranchMsg::Switch(id))),
        Some(Notice::Replaced | Notice::NothingToUndo { has_previous_run: true }) => Some(Effect::Runs(RunsMsg::Back)),
        Some(Notice::NotYet(_)) => Some(Effect::Playback(PlaybackMsg::KeepWaiting)),
        Some(Notice::LeftLesson) => Some(Effect::Lesson(LessonMsg::Resume)),
        _ => None,
    };
    let buttons = [
        run.can_watch().then_some(Effect::WatchFromStart),
        run.can_return_to_question().then_some(Effect::BackToQuestion),
        run.is_for_reader().then_some(Effect::View(ViewMsg::OpenTools)),
        run.fresh_edit().map(|_| Effect::Branches(BranchMsg::Undo)),
        page.toolbar.option_change.as_ref().map(|_| Effect::ReturnToOriginal),
        notice_button,
    ];
    let why = (session.position() > 0 && !page.playback.is_active()).then_some(PageMsg::Why(WhyMsg::Open));
    send_all(buttons.into_iter().flatten().map(PageMsg::Effect).chain(why))
}

fn open_panel(visitor: &Visitor) -> Vec<Press> {
    let page = visitor.page();
    let mut effects = Vec::from_iter(is_on_stage(page).then_some(Effect::Toggle(Overlay::Share)));
    if sandbox_session(page).is_some() {
        let panels = [Overlay::NewCluster, Overlay::Network, Overlay::Membership, Overlay::STATE_EDITOR];
        effects.extend(panels.map(Effect::Show).into_iter().chain([Effect::ShowDisk(None)]));
    }
    send_all(effects)
}

fn open_branches(visitor: &Visitor) -> Vec<Press> {
    let has_branches = sandbox_session(visitor.page()).is_some_and(|session| session.branches().len() > 1);
    send_all(has_branches.then_some(Effect::Toggle(Overlay::Branches)))
}

fn branches(visitor: &Visitor) -> Vec<Press> {
    let page = visitor.page();
    let Some(session) = session_in_panel(page, Overlay::Branches) else { return Vec::new() };
    let mut messages = Vec::from_iter(session.can_redo().then_some(BranchMsg::Redo));
    messages.extend(page.context().undo_label().map(|_| BranchMsg::Undo));
    for branch in session.branches() {
        messages.push(BranchMsg::Name(branch.id, format!("{}n{}", branch.name, branch.id)));
        if !branch.is_current {
            let comparison = BranchMsg::Compare(Some(ComparisonTarget::Branch(branch.id)));
            messages.extend([BranchMsg::Switch(branch.id), BranchMsg::Switch(branch.id), BranchMsg::Remove(branch.id)]);
            messages.push(comparison);
        }
    }
    send_all(messages.into_iter().map(Effect::Branches).chain([Effect::Show(Overlay::None)]))
}

fn note(visitor: &Visitor) -> Vec<Press> {
    send_all(sandbox_session(visitor.page()).map(|_| Effect::Show(Overlay::Share)))
}

fn share(visitor: &Visitor) -> Vec<Press> {
    let page = visitor.page();
    let Some(session) = session_in_panel(page, Overlay::Share).filter(|_| page.shared_table().is_none()) else {
        return Vec::new();
    };
    let Some(sharing) = page.sharing() else { return Vec::new() };
    let mut effects = vec![Effect::Show(Overlay::None), Effect::Rename("A title".into())];
    if sharing.target().is_run() {
        let mut edits = vec![NoteEdit::Text(note_of(session.base())); 3];
        if !sharing.note.fields.is_empty() {
            edits.push(NoteEdit::HidesAnswer(!sharing.note.is_question()));
        }
        if sharing.note.is_question() && !sharing.note.is_answer_folded {
            edits.extend(vec![NoteEdit::Answer("The author knows.\nSo does <b>Raft</b>.".into()); 2]);
        }
        edits.extend(sharing.note.distant.iter().filter_map(|note| note.offered_ending).map(NoteEdit::Ending));
        effects.extend(edits.into_iter().map(Effect::EditNote));
    }
    if let Some(note) = &sharing.note.distant {
        effects.extend([Effect::MoveNote].into_iter().chain(note.is_reachable.then_some(Effect::GoToNote)));
    }
    let other_answers = sharing
        .note
        .answers
        .iter()
        .flat_map(|answers| [answers.options.first(), answers.options.get(1), answers.options.last()]);
    effects.extend(other_answers.flatten().map(|option| Effect::EditNote(NoteEdit::Ending(option.ending))));
    effects.extend(sharing.can_ask_live.then_some(Effect::AskLive));
    let other_target = (sharing.target_index + 1) % sharing.targets.len();
    let others =
        [PageMsg::SetField(TARGET_FIELD.into(), other_target.to_string()), PageMsg::Walkthrough(AuthorMsg::Open)];
    let unfold = sharing.note.is_answer_folded.then(|| PageMsg::SetField(SHOWS_ANSWER_FIELD.into(), "true".into()));
    send_all(effects.into_iter().map(PageMsg::Effect).chain(others).chain(unfold))
}

fn live_code(visitor: &Visitor) -> Vec<Press> {
    send_all(shows_live_code(visitor.page()).then_some(Effect::ShowLiveCode(false)))
}

fn why(visitor: &Visitor) -> Vec<Press> {
    let page = visitor.page();
    if let Some(leaders) = page.panels.why.next_leaders().filter(|_| is_on_stage(page)) {
        let wins = leaders.winners.iter().map(|winner| ShowMe::Outcome(Outcome::Winner(winner.node), winner.example));
        return send_all(wins.map(PageMsg::PlayOutcome).chain([Effect::Show(Overlay::None).into()]));
    }
    let Some(explanation) = page.explanation().filter(|_| is_on_stage(page)) else { return Vec::new() };
    if page.is_testing_causes() {
        return send_all([PageMsg::Why(WhyMsg::Continue)]);
    }
    let remedy_count = explanation.investigation.chain.blame.as_ref().map_or(0, |blame| blame.remedies().len());
    let questions = explanation.topics.iter().copied().map(WhyMsg::Ask);
    let questions = questions.chain(explanation.inquiry.session().leader().is_none().then_some(WhyMsg::AskNextLeader));
    let messages = questions.chain((0..remedy_count).map(WhyMsg::Replay)).chain([WhyMsg::ShowAll(true)]);
    send_all(messages.map(PageMsg::Why).chain([Effect::Show(Overlay::None).into()]))
}

fn settings_panels(visitor: &Visitor) -> Vec<Press> {
    let page = visitor.page();
    let Some(session) = page.session().filter(|_| is_on_stage(page)) else { return Vec::new() };
    let mut messages = match page.view_state.overlay() {
        Overlay::NewCluster => {
            let node_counts = ["1", "3"].map(|count| NewClusterMsg::NodeCount(count.into()));
            let others = [NewClusterMsg::OpenSettings, NewClusterMsg::Start, NewClusterMsg::Start];
            node_counts.into_iter().chain(others).map(PageMsg::NewCluster).collect()
        }
        Overlay::Network => {
            let cancellations = session.scheduled().iter().map(|&plan| Effect::Unschedule(plan));
            let schedule = Effect::Schedule(Some(session.playhead_us() + 2_000_000));
            cancellations.chain([schedule, Effect::Act(ClusterAction::Write)]).map(PageMsg::Effect).collect()
        }
        Overlay::Disks => vec![PageMsg::Disk(Some(ReplicaId(0)), DiskOperation::Stall(500_000))],
        Overlay::Membership => vec![Effect::Toolbar(ToolbarMsg::AddSpareNode).into()],
        _ => return Vec::new(),
    };
    messages.push(Effect::Show(Overlay::None).into());
    send_all(messages)
}

/// The fields of the editors have random tests of their own, in `storage`.
fn editors(visitor: &Visitor) -> Vec<Press> {
    let page = visitor.page();
    let mut messages = match page.view_state.overlay() {
        _ if page.session().is_none() || page.current_place() == Place::Practice => return Vec::new(),
        Overlay::STATE_EDITOR => {
            let edits = [EditorMsg::LoadMoment, EditorMsg::Clear, EditorMsg::Start];
            edits.map(|edit| PageMsg::StateEditor(StateEditorMsg::Edit(edit))).to_vec()
        }
        Overlay::Walkthrough => {
            let mut messages = vec![AuthorMsg::Add, AuthorMsg::Close];
            if !page.author.draft.steps.is_empty() {
                messages.extend([AuthorMsg::Select(0), AuthorMsg::Delete(0), AuthorMsg::Preview]);
            }
            messages.into_iter().map(PageMsg::Walkthrough).collect()
        }
        _ => return Vec::new(),
    };
    messages.extend([PageMsg::Document(DocumentMsg::UndoOrRedo(Direction::Undo)), Effect::Show(Overlay::None).into()]);
    send_all(messages)
}

fn view(visitor: &Visitor) -> Vec<Press> {
    let page = visitor.page();
    let mut messages = vec![PageMsg::SetPreference(Preference::Presentation(!page.preferences.is_presenting))];
    if sandbox_session(page).is_some() {
        let toggle = Effect::View(ViewMsg::ToggleProtocolView);
        let viewpoint = Effect::SetViewpoint(Some(Viewpoint::of(ReplicaId(0))));
        let definition = Effect::View(ViewMsg::Explain(GlossaryTerm::Vote));
        messages.extend([toggle.clone(), toggle, viewpoint, definition.clone(), definition].map(PageMsg::Effect));
    } else if is_on_stage(page) && page.view_state.viewpoint.is_some() {
        messages = vec![Effect::SetViewpoint(None).into()];
    }
    send_all(messages)
}

fn protocol_view(visitor: &Visitor) -> Vec<Press> {
    let page = visitor.page();
    let Some(session) = sandbox_session(page).filter(|_| page.view_state.is_protocol_view) else { return Vec::new() };
    let mut effects = vec![
        Effect::Protocol(ProtocolMsg::Show(Pane::Election)),
        Effect::Maximise(!page.protocol_view.is_maximised),
        Effect::Playback(PlaybackMsg::Task),
        Effect::ShowTasks(ReplicaId(0)),
        Effect::RunNextTask(ReplicaId(0)),
    ];
    effects.extend(session.sim().pending().first().map(|event| Effect::Inspect(event.name)));
    let mut messages: Vec<_> = effects.into_iter().map(PageMsg::Effect).collect();
    messages.push(PageMsg::BulkAction(Bulk::Deliver(Scope::All)));
    if page.protocol_view.pane == Pane::Election {
        let outcomes = page.source().panel_contents(&|pane| pane == Pane::Election, Widths::default()).outcomes;
        let possibilities = outcomes.into_iter().flat_map(|outcomes| outcomes.cards).filter_map(|card| card.outcome);
        messages.extend(possibilities.map(|case| PageMsg::PlayOutcome(ShowMe::Outcome(case.outcome, case.example))));
    }
    send_all(messages)
}

fn other_run(visitor: &Visitor) -> Vec<Press> {
    let Some(session) = sandbox_session(visitor.page()) else { return Vec::new() };
    let family = session.base().protocol.family();
    let options = RunOption::all_of(family).iter().map(|&option| Effect::ToggleOption(option).into());
    send_all(options.chain(std::iter::repeat_n(PageMsg::SwitchProtocol(family.other()), 4)))
}

fn compare(visitor: &Visitor) -> Vec<Press> {
    let page = visitor.page();
    let target = page.compared_run.is_none().then_some(ComparisonTarget::Protocol);
    send_all(sandbox_session(page).map(|_| Effect::Branches(BranchMsg::Compare(target))))
}

fn places(visitor: &Visitor) -> Vec<Press> {
    let ways_back = if sandbox_session(visitor.page()).is_some() { 0 } else { 8 };
    let places = PLACES.into_iter().chain(std::iter::repeat_n(Place::Sandbox, ways_back));
    send_all(places.map(AppMsg::Go))
}

fn links(_: &Visitor) -> Vec<Press> {
    let mut question = Run::newcomer().at_start(100);
    question.chapters.push(Chapter { text: note_of(&question), ..Chapter::default() });
    let homework = Assignment::new(&["2".to_owned()], &[], 482_913).unwrap().code();
    let urls = [
        "?election".to_owned(),
        "?election".to_owned(),
        "?lesson=who-leads".to_owned(),
        "?lesson=two-leaders&chapter=2".to_owned(),
        "?lesson=tour".to_owned(),
        "?lesson=invent-raft".to_owned(),
        "?practice=vote&seed=7".to_owned(),
        format!("?assignment={homework}"),
        format!("#{}", run_link(2)),
        format!("#{}", question.to_link()),
        "#damaged".to_owned(),
    ];
    let pasted =
        [AppMsg::LinkPasted(format!("#{}", run_link(3))), Effect::Runs(RunsMsg::OpenText(question.to_json())).into()];
    send_all(urls.map(AppMsg::FollowLink).into_iter().chain(pasted))
}

/// The card of a lesson, a walkthrough or a shared question.
fn lesson_card(visitor: &Visitor) -> Vec<Press> {
    let page = visitor.page();
    let narration = session_in_panel(page, Overlay::None).and_then(|_| page.source().narration());
    let Some(card) = narration.and_then(|narration| page.source().chapter_card(&narration)) else { return Vec::new() };
    let buttons = card.buttons.into_iter().map(|button| button.effect);
    let choices = card.choices.into_iter().filter(|_| card.question.is_some()).map(|choice| choice.effect);
    let settings = card.setting_choices.into_iter().filter(|(_, is_selected, _)| !is_selected);
    let last_chapter =
        card.progress_segments.into_iter().next_back().filter(|_| card.progress.is_some_and(|(index, _)| index == 0));
    send_all(
        buttons
            .chain(choices)
            .chain(settings.map(|(_, _, effect)| effect))
            .chain(last_chapter.map(|(_, effect)| effect)),
    )
}

fn lesson_list(visitor: &Visitor) -> Vec<Press> {
    let page = visitor.page();
    if page.screen() != Some(Screen::Lessons) || page.current_place() != Place::Lessons {
        return Vec::new();
    }
    let mut messages = vec![ListMsg::Search("vote".into()), ListMsg::Show(Target::Pane(Pane::Safety))];
    messages.extend(page.lesson_player.open_course().map(|_| ListMsg::Continue));
    for run in page.runs.saved(&visitor.browser_tab().storage) {
        let row =
            [RunsMsg::OpenSaved(run.id.clone()), RunsMsg::OpenSaved(run.id.clone()), RunsMsg::DeleteSaved(run.id)];
        messages.extend(row.map(ListMsg::SavedRuns));
    }
    send_all(messages.into_iter().map(AppMsg::Lessons))
}

/// Whether the worker's task takes only a moment. The walk leaves the others unanswered, as an impatient user does.
fn has_short_task(visitor: &Visitor) -> bool {
    serde_json::from_str::<Task>(&visitor.browser_tab().storage.worker_task.borrow()).is_ok_and(|task| match task.job {
        Job::Predict { .. } => true,
        Job::Experiment(design) => design.trials <= 2,
        _ => false,
    })
}

fn what_if(visitor: &Visitor) -> Vec<Press> {
    let page = visitor.page();
    if page.current_place() != Place::WhatIf || page.session().is_none() {
        return Vec::new();
    }
    if has_short_task(visitor) {
        return vec![Press::AwaitWorker];
    }
    let what_if = &page.what_if;
    let mut messages = Vec::from([Tab::Rule, Tab::Experiment, Tab::Search].map(WhatIfMsg::Show));
    let mut others = Vec::new();
    match (what_if.tab, &what_if.finding) {
        (Tab::Rule, Some(Finding::Counterexample(counterexample))) => {
            messages.extend([WhatIfMsg::Start { keeps_changes: false }, WhatIfMsg::Choose(Proposal::default())]);
            others.extend(vec![Effect::OpenExample(counterexample.link.clone()).into(); 4]);
        }
        (Tab::Rule, _) => messages.extend(vec![WhatIfMsg::FindCounterexample; 6]),
        (Tab::Experiment, _) => {
            let short_form = ExperimentForm { trials: "2".into(), ..ExperimentForm::default() };
            messages.extend([WhatIfMsg::Edit(short_form), WhatIfMsg::Run, WhatIfMsg::Cancel]);
            let has_results = what_if.results.is_some();
            messages.extend(has_results.then_some(WhatIfMsg::OpenTrial { setting_index: 0, trial_number: 1 }));
        }
        (Tab::Search, _) => {
            others.extend([FindViolationMsg::Start(1, 0.0), FindViolationMsg::Stop].map(PageMsg::FindViolation));
        }
    }
    send_all(messages.into_iter().map(PageMsg::WhatIf).chain(others))
}

fn logs(visitor: &Visitor) -> Vec<Press> {
    let page = visitor.page();
    let line = |name, role| format!(r#"{{"node":"{PRIVATE_WORD}-{name}","role":"{role}","term":2}}"#);
    let messages = match page.screen() {
        _ if page.current_place() != Place::Logs => return Vec::new(),
        Some(Screen::LogReport) => {
            vec![
                CheckLogsMsg::Seek(2),
                CheckLogsMsg::Seek(2),
                CheckLogsMsg::Patterns("# none".into()),
                CheckLogsMsg::Close,
            ]
        }
        Some(Screen::LogReplay) => vec![CheckLogsMsg::TakeOver, CheckLogsMsg::TakeOver, CheckLogsMsg::Report],
        _ if page.log_input.pasted_lines.is_empty() => {
            vec![CheckLogsMsg::Paste([line("a", "follower"), line("b", "leader")].join("\n"))]
        }
        _ => vec![CheckLogsMsg::CheckPasted],
    };
    send_all(messages.into_iter().map(PageMsg::CheckLogs).chain([PageMsg::Navigate(NavigationMsg::Show(None))]))
}

fn answers(attempt: &Attempt) -> Vec<AnswerMsg> {
    let Some(field) = attempt.current_field().filter(|_| attempt.answer().is_none()) else {
        return vec![AnswerMsg::Continue, AnswerMsg::Next];
    };
    if attempt.is_at_introduction() {
        return vec![AnswerMsg::Start];
    }
    vec![AnswerMsg::Edit(Edit::Choose(field, 1)), AnswerMsg::Submit]
}

/// Practice problems, and a student's homework.
fn practice(visitor: &Visitor) -> Vec<Press> {
    let states = visitor.browser_tab().app.place_states();
    match &states.practice_page {
        Some(PracticePage::Problems(_)) => {
            let messages = states.practice.attempt().map_or_default(answers);
            send_all(messages.into_iter().map(|msg| AppMsg::Practice(PracticeMsg::Answer(msg))))
        }
        Some(PracticePage::Assignment(AssignmentPage::Solve(assignment, _))) => {
            let page = &states.assignments.solve_pages[&assignment.code_digits()];
            let messages = match (&page.work, page.problem_index) {
                (None, _) if page.typed_id.is_empty() => {
                    vec![SolveMsg::EditId { typed: "s1".into(), normalised: "s1".into() }]
                }
                (None, _) => vec![SolveMsg::Start],
                (Some(work), Some(index)) => answers(&work.attempts[index]).into_iter().map(SolveMsg::Answer).collect(),
                (Some(_), None) => vec![SolveMsg::Show(Some(0)), SolveMsg::ChangeStudent],
            };
            send_all(messages.into_iter().map(|msg| AppMsg::Assignment(AssignmentMsg::Solve(msg))))
        }
        _ => Vec::new(),
    }
}

/// The user stays if the browser asks.
fn browser(visitor: &Visitor) -> Vec<Press> {
    let tab = visitor.browser_tab();
    let mut presses = vec![Press::Hurry(!tab.is_hurried), Press::Bookmark];
    if !tab.app.has_unsaved_work() {
        presses.extend([Press::Reload, Press::Reload, Press::LeaveAndReturn]);
        presses.extend((0..visitor.bookmarks.len()).map(Press::OpenBookmark).next_back());
    }
    if visitor.is_undisturbed && sandbox_session(visitor.page()).is_some() && !tab.app.has_unsaved_work() {
        let late_effects =
            [Effect::Act(ClusterAction::Crash(ReplicaId(0))), Effect::Playback(PlaybackMsg::Step { is_event: true })];
        presses.extend(late_effects.map(|effect| Press::LateReload(effect.into())));
    }
    presses
}

fn history(visitor: &Visitor) -> Vec<Press> {
    let tab = visitor.browser_tab();
    (0..tab.entry_count()).filter(|&index| index != tab.index).map(Press::GoToEntry).collect()
}

fn other_tab(_: &Visitor) -> Vec<Press> {
    vec![Press::SwitchTab]
}

fn storage(visitor: &Visitor) -> Vec<Press> {
    vec![Press::FillStorage(!visitor.browser_tab().storage.is_filled())]
}

fn unreliable_storage(visitor: &Visitor) -> Vec<Press> {
    Vec::from_iter((visitor.is_new && visitor.is_undisturbed).then_some(Press::UseUnreliableStorage))
}
