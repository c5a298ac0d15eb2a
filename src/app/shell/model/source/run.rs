//! The stage's usual content: the whole cluster of a simulated run, in the sandbox or a lesson.

use super::interface::{Side, Source};
use crate::app::common::view::options::changed_options;
use crate::app::panels::executor::model::ModeComparison;
use crate::app::panels::outcomes::model::OutcomeSampling;
use crate::app::panels::protocol_view::model::contents::{Contents, Widths};
use crate::app::panels::protocol_view::model::workspace::{Arrangement, arrange_run};
use crate::app::shell::model::table_plan::TablePlan;
use crate::app::stage::callout::view::content::Callout;
use crate::app::stage::chapter::model::card::card;
use crate::app::stage::chapter::model::content::Card;
use crate::app::stage::chapter::model::majorities::bands;
use crate::app::stage::cluster::view::badges::{Badges, fetch_waits_at};
use crate::app::stage::cluster::view::bands::Band;
use crate::app::stage::cluster::view::carried_entries::{CarriedEntriesByMessage, entries_by_message};
use crate::app::stage::cluster::view::clients::NamedClient;
use crate::app::stage::cluster::view::placement::DETAILED_NODES_MAX;
use crate::app::stage::cluster::view::receipts::named_clients;
use crate::app::stage::cluster::view::request_receipt::RequestReceipt;
use crate::app::stage::cluster::view::requests::{show_last_request, shown_receipt};
use crate::app::stage::cluster::view::scene::{Scene, scene};
use crate::app::stage::cluster::view::walls::{clear_old_crosses, finish_lost_arrows, keep_recent_drops};
use crate::app::stage::election::model::can_show;
use crate::app::stage::narration::model::caption::{Caption, caption};
use crate::app::stage::narration::model::differences::{Differences, differences, side_headlines};
use crate::app::stage::narration::model::{idle_time, narrate};
use crate::app::stage::node_table::view::run::{TableOptions, node_table};
use crate::app::stage::node_table::view::table::NodeTable;
use crate::app::stage::run::model::comparison::ComparedRun;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::controls::{Controls, PlaybackControls};
use crate::app::stage::run::model::protocol_view::Pane;
use crate::app::stage::steps::view::list::{ListedStep, StepFilter};
use crate::app::stage::steps::view::moves::{NamedMoves, with_moves};
use crate::app::stage::steps::view::shown::ShownSteps;
use crate::app::stage::timeline::view::content::Timeline;
use crate::app::stage::toolbar::model::{ToolbarContent, buttons};
use crate::label;
use crate::report::narration::summary::Narration;
use crate::report::narration::winner::standing_win;
use crate::report::rpc::MessageId;
use crate::session::Session;
use crate::sim::TraceEventKind;
use crate::sim::command_of;
use std::rc::Rc;

pub struct RunSource<'a> {
    pub context: RunContext<'a>,
    /// The cluster that is being set up, which replaces the run in the scene.
    pub preview: Option<&'a Session>,
    /// The data of the pane that compares executor modes.
    pub mode_comparison: &'a ModeComparison,
    /// The estimated share of each outcome of an election.
    pub outcome_sampling: &'a OutcomeSampling,
    pub table_plan: &'a TablePlan,
    pub shown_steps: &'a ShownSteps,
    pub named_moves: &'a NamedMoves,
    /// It changes when another run opens.
    pub run_generation: u64,
}

/// Names the options that are not the protocol's usual ones, below the notice of changed rules if there is one.
fn name_options(scene: &mut Scene, session: &Session) {
    let protocol = &session.base().protocol;
    let has_changed_rules = !protocol.changes().is_empty();
    let Some(names) = changed_options(session.base(), has_changed_rules) else { return };
    scene.changed_rules_notice =
        if has_changed_rules { format!("{}\n{names}", scene.changed_rules_notice) } else { names };
}

impl RunSource<'_> {
    fn main_scene(&self) -> Option<Scene> {
        if let Some(preview) = self.preview {
            return Some(scene(preview).at_rest());
        }
        let session = self.context.session?;
        let mut scene = scene(session).without(self.context.view_state.hidden_traffic);
        // A lesson shows a client only once its run has one.
        scene.client.take_if(|_| self.context.lesson_player.course().is_some() && session.sim().clients().is_empty());
        clear_old_crosses(&mut scene, session, self.context.is_sandbox());
        if self.context.is_sandbox() {
            finish_lost_arrows(&mut scene, session);
            show_last_request(&mut scene, session);
            name_options(&mut scene, session);
        }
        Some(scene)
    }
}

impl Source for RunSource<'_> {
    fn scene(&self, side: Side) -> Option<Scene> {
        let mut scene = match side {
            Side::Main => self.main_scene()?,
            Side::Compared => self.context.compared_run?.cluster_scene(),
        };
        if self.context.compared_run.is_some_and(ComparedRun::is_from_lesson) {
            keep_recent_drops(&mut scene, side.session(self.context)?);
        } else if side == Side::Compared && self.context.is_sandbox() {
            let session = side.session(self.context)?;
            clear_old_crosses(&mut scene, session, /* is_sandbox */ true);
            finish_lost_arrows(&mut scene, session);
            show_last_request(&mut scene, session);
        }
        let shows_preview = side == Side::Main && self.context.view_state.is_setting_up();
        let Some(session) = side.session(self.context).filter(|_| !shows_preview) else { return Some(scene) };
        // While a lesson's text is about the votes, the leader keeps showing those that elected it.
        let keeps_tally = side == Side::Main && self.context.refers_to_votes();
        // In a large cluster, the nodes stand too close together to draw a waiting Fetch for each follower.
        let shows_fetches = self.context.is_sandbox() && scene.nodes.len() <= DETAILED_NODES_MAX;
        // A round of deliveries plays too, but with the clock stopped.
        let is_clock_stopped = !self.context.playback.is_active() || command_of(session.last_step()).is_some();
        let win = if is_clock_stopped && self.context.has_authors_moves() { standing_win(session) } else { None };
        Some(scene.with_badges(|id| {
            let fetch_waits_at = fetch_waits_at(session.sim(), id).filter(|_| shows_fetches);
            let badges = Badges { fetch_waits_at, ..Badges::of(session, id, keeps_tally || win.is_some()) };
            match win {
                Some((_, term)) => badges.with_election(session, id, term),
                None => badges,
            }
        }))
    }

    /// Clients are named only in chapters that show the responses they receive. The current sentence may refer to one.
    fn clients(&self) -> Vec<NamedClient> {
        let shows_responses = self.context.references().is_some_and(|references| references.has_receipts);
        let Some(session) = self.context.session.filter(|_| shows_responses) else { return Vec::new() };
        named_clients(session.sim(), self.context.shown_beat().and_then(|beat| beat.client))
    }

    /// A lesson draws one figure, unless it names its clients.
    fn client_count(&self) -> u8 {
        match self.context.session {
            Some(session) if self.context.is_sandbox() => {
                u8::try_from(session.sim().clients().len()).unwrap_or(1).max(1)
            }
            _ => 1,
        }
    }

    fn request_receipt(&self) -> Option<RequestReceipt> {
        // "x = 2 saved" could be the answer to an open question.
        if self.context.is_sandbox() && self.context.shown_question().is_none() {
            shown_receipt(self.context.session?)
        } else {
            None
        }
    }

    fn compared_receipt(&self) -> Option<RequestReceipt> {
        if self.context.is_sandbox() && self.context.shown_question().is_none() {
            shown_receipt(self.context.compared_run?.session())
        } else {
            None
        }
    }

    /// The coloured bands through the nodes of each majority, in a chapter about majorities.
    fn bands(&self) -> Vec<Band> {
        let course_and_session = self.context.lesson_player.course().zip(self.context.session);
        course_and_session.map(|(course, session)| bands(course, session)).unwrap_or_default()
    }

    fn callout(&self) -> Option<Callout> {
        let session = self.context.session.filter(|session| self.context.shows_callout(session))?;
        let callout = Callout::for_last_event(session)?;
        let is_simple_sandbox = self.context.is_sandbox() && !self.context.view_state.is_protocol_view;
        (!is_simple_sandbox || !callout.is_harmless_doubt(session.sim())).then_some(callout)
    }

    /// Only while the user drives the run, rather than a chapter, and no second run is beside it.
    fn pauses_at_decisions(&self) -> bool {
        self.context.is_free_run() && self.context.compared_run.is_none() && self.context.shown_question().is_none()
    }

    /// Not with two runs side by side, which must look alike.
    fn is_narrated(&self) -> bool {
        let run = self.context;
        let has_beat = run.is_reading() || run.reached_beat().is_some() && !run.lesson_player.has_task();
        has_beat && run.compared_run.is_none() && self.preview.is_none()
    }

    fn carried_entries(&self) -> CarriedEntriesByMessage {
        self.context.session.map(entries_by_message).unwrap_or_default()
    }

    fn delivered_since(&self, position: u64) -> Vec<MessageId> {
        let Some(session) = self.context.session else { return Vec::new() };
        let new_steps = session.traces().filter(|&(step, _)| step > position && step <= session.begun());
        let delivered_messages = new_steps.flat_map(|(_, trace)| trace).filter_map(|event| match event.kind {
            TraceEventKind::Delivered { from, number, .. } => Some((from, event.replica, number)),
            _ => None,
        });
        delivered_messages.collect()
    }

    fn arrangement(&self, screen_rem: (f64, f64)) -> Arrangement {
        if self.context.is_for_reader() && self.context.compared_run.is_none() && !self.table_plan.has_entries {
            return Arrangement::Simple(None);
        }
        arrange_run(self.context, screen_rem)
    }

    fn panel_contents(&self, is_pane_shown: &dyn Fn(Pane) -> bool, widths: Widths) -> Contents {
        Contents::of(self.context, self.mode_comparison, self.outcome_sampling, is_pane_shown, widths)
    }

    fn compared_table(&self, width_rem: f64) -> Option<NodeTable> {
        let folds_opening = self.context.is_simple_sandbox();
        let options = TableOptions { width_rem, folds_opening, ..TableOptions::default() };
        Some(node_table(self.context.compared_run?.session(), &options))
    }

    fn narration(&self) -> Option<Narration> {
        narrate(self.context)
    }

    fn caption(&self) -> Option<Caption> {
        caption(self.context)
    }

    fn side_headlines(&self) -> Option<[String; 2]> {
        side_headlines(self.context)
    }

    fn differences(&self) -> Differences {
        differences(self.context)
    }

    fn chapter_card(&self, narration: &Narration) -> Option<Card> {
        card(self.context, narration)
    }

    /// A lesson shows only the past, so that it does not reveal an answer.
    fn timeline(&self) -> Option<Timeline> {
        let session = self.context.session?;
        let course = self.context.lesson_player.course();
        // The actions in a lesson come from its script, and were never presses.
        let moves = if self.context.has_authors_moves() {
            self.named_moves.of(session, self.run_generation)
        } else {
            Rc::default()
        };
        Some(Timeline::of_run(
            session,
            moves,
            /* hides_future */ course.is_some() || self.context.conceals_future(),
        ))
    }

    /// Only the sandbox's simple view lists the steps. The protocol view has its own list of events.
    fn steps(&self) -> Option<Vec<ListedStep>> {
        let context = self.context;
        let session = context.session.filter(|_| context.is_sandbox() && !context.view_state.is_protocol_view)?;
        // A question and its answer have their own, shorter lists.
        let is_at_answer = context.is_at_question_ending() && context.withholds_controls();
        if context.is_for_reader() || context.shown_question().is_some() || is_at_answer {
            return None;
        }
        // A wave ends with whichever message was due last, which is rarely worth a row.
        let has_last_event = !context.playback.is_active() && !context.playback.is_after_wave;
        let filter =
            StepFilter { has_last_event, has_future: !context.withholds_controls() && !context.conceals_future() };
        let idle_name = idle_time(context).map(|duration| label!("step-idle", duration = duration));
        let steps = self.shown_steps.list_with(session, self.run_generation, filter, idle_name);
        let moves = self.named_moves.of(session, self.run_generation);
        Some(with_moves(steps, &moves, session.begun(), filter, context.playback.is_active()))
    }

    fn toolbar_content(&self) -> ToolbarContent {
        let Some(session) = self.context.session.filter(|_| self.context.offers_actions()) else {
            return ToolbarContent::default();
        };
        ToolbarContent {
            buttons: buttons(self.context, session.sim()),
            hint: self.context.toolbar_hint(),
            offers_election: can_show(&session.run()),
        }
    }

    fn controls(&self) -> Controls {
        let is_simple_view = !self.context.view_state.is_protocol_view;
        let has_tools = !self.context.is_for_reader();
        Controls {
            has_playback_options: has_tools,
            has_view_switches: self.context.session.is_some() && !self.context.view_state.is_setting_up(),
            reveal_switch: self.context.view_state.viewpoint,
            has_narration_buttons: true,
            // The protocol view has them above its list of events.
            has_round_buttons: self.context.is_sandbox() && is_simple_view && has_tools,
            has_commit_skip: true,
            has_selectable_entries: true,
            has_first_difference_button: true,
            has_timeline_bar: true,
            // A lesson does not merge similar events, because its text may be about any one of them.
            is_simple_sandbox: self.context.is_sandbox() && self.context.is_free_run() && is_simple_view,
            hides_transport: false,
            is_by_hand: false,
        }
    }

    fn playback_controls(&self) -> PlaybackControls {
        let (is_suspended, is_going) = (self.context.suspends_playback(), self.context.playback.is_active());
        PlaybackControls {
            is_playing: is_going && !is_suspended,
            is_primary: !is_going && !is_suspended && !self.context.has_primary_action(),
            is_adaptive: true,
        }
    }
}
