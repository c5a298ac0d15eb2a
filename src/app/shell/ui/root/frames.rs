//! Keeps the screen up to date. [`Root::refresh`] recomputes the components' data after a change of the model. While
//! something moves, [`Root::next_frame`] advances playback in each animation frame, and [`Root::animate`] moves the
//! arrows and timers directly, without a render. The text and the panels are throttled during playback.

use super::Root;
use crate::app::common::ui::bridge::Bridge;
use crate::app::common::ui::browser;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::picture::{PanelContent, cluster_content};
use crate::app::shell::model::slide::Slide;
use crate::app::shell::ui::message::RootMsg;
use crate::app::shell::ui::settings;
use crate::app::shell::ui::slide::SlideView;
use crate::app::stage::callout::view::placement::place_bubble;
use crate::app::stage::cluster::ui::term_colours::set_visible_terms;
use crate::app::stage::playback::model::player::Pace;
use crate::app::stage::run::model::effect::Redraw;
use crate::app::stage::timeline::ui::bar::x_at_time;
use crate::raft::ReplicaSet;
use crate::report::wording::language;
use gloo_render::request_animation_frame;
use gloo_utils::document;
use std::rc::Rc;
use yew::prelude::*;

/// While a large cluster plays, or in fast forward, the text and the panels are refreshed at most once in this many
/// milliseconds for each node.
const PANEL_MS_PER_NODE: f64 = 20.0;
/// During playback, sizes are read only this often, because reading them makes the browser recompute its styles.
const MEASURE_INTERVAL_MS: f64 = 200.0;
/// During playback, the list of steps changes at most this often, so that it can be read.
const STEPS_INTERVAL_MS: f64 = 500.0;
/// While a large cluster plays, the clock and the playhead move only this often, because new text needs a new layout.
const CLOCK_INTERVAL_MS: f64 = 100.0;
/// A cluster with at least this many nodes is large.
const LARGE_CLUSTER_NODES: u8 = 10;

impl Root {
    pub(super) fn redraw(&mut self) -> Redraw {
        self.refresh();
        Redraw::All
    }

    /// Brings the text, the timeline and the panels up to date, and returns true if it did. While a cluster of ten or
    /// more nodes plays, or in fast forward, it does nothing if they were refreshed recently.
    fn refresh_panels(&mut self) -> bool {
        let node_count = self.app.page().session().map_or(0, |session| session.sim().replicas());
        let is_throttled = node_count >= LARGE_CLUSTER_NODES || self.app.page().playback.pace() == Pace::Fast;
        let is_waiting = is_throttled && self.is_playing_through();
        if !self.panels.is_due(if is_waiting { PANEL_MS_PER_NODE * f64::from(node_count) } else { 0.0 }) {
            return false;
        }
        let mut content = PanelContent::of(self.app.page(), self.sizes.screen_rem(), self.sizes.widths());
        if content.narration == self.panels.content.narration {
            content.narration = self.panels.content.narration.clone();
        } else {
            // The text has changed, so the pointer may no longer be over the same node names.
            self.pointed_nodes = ReplicaSet::default();
        }
        self.panels.replace(content);
        self.is_cluster_only = false;
        true
    }

    /// Lists the steps again, unless the run is playing and the list is recent. Returns true if it has changed.
    fn refresh_steps(&mut self) -> bool {
        if !self.steps.is_due(if self.is_playing_through() { STEPS_INTERVAL_MS } else { 0.0 }) {
            return false;
        }
        let steps = self.app.page().source().steps().map(Rc::from);
        self.steps.replace(steps) != self.steps.content
    }

    /// Whether playback is about to leave this moment, so that its text may lag. It pauses at a
    /// [callout](crate::app::stage::callout), and the text must then match.
    fn is_playing_through(&self) -> bool {
        self.is_in_frame && self.app.page().is_moving() && self.app.page().callout.is_none()
    }

    /// Recomputes the data that the components show.
    pub(super) fn refresh(&mut self) {
        if !self.is_playing_through() {
            settings::apply(self.app.page().preferences);
        }
        self.leave_guard = self.app.has_unsaved_work().then(browser::ask_before_leaving);
        if !self.is_in_frame || !self.app.page().is_moving() {
            document().set_title(&self.app.title());
        }
        if self.app.place_states().practice_page.is_some() {
            return;
        }
        self.panels.mark_stale();
        self.steps.mark_stale();
        self.refresh_steps();
        self.is_cluster_only = !self.refresh_panels();
        let Some(scene) = &self.app.page().scene else { return };
        let source = self.app.page().source();
        // A manual step jumps in time, so the messages that it has delivered are animated to their receivers.
        let is_animated = !self.is_in_frame && !self.prefers_reduced_motion();
        let delivered_messages = if is_animated { source.delivered_since(self.refreshed_position) } else { Vec::new() };
        self.refreshed_position = self.app.page().session().map_or(0, |session| session.begun());
        let playhead_us = self.app.page().playhead_us().unwrap_or(0);
        self.main_viewport.content = cluster_content(self.app.page(), self.pointed_message);
        self.compared_viewport.content.request_receipt = source.compared_receipt();
        self.main_viewport.lay_out(scene, playhead_us, &delivered_messages);
        let callout = self.app.page().callout.as_ref().zip(self.main_viewport.layout.as_ref());
        self.bubble = callout
            .and_then(|(callout, layout)| place_bubble(callout, scene, layout, &self.main_viewport.motion.arrows()));
        if let Some((compared_run, scene)) = self.app.page().compared_run.as_ref().zip(self.app.page().compared_scene())
        {
            self.compared_viewport.content.details.is_playing = self.main_viewport.content.details.is_playing;
            self.compared_viewport.lay_out(scene, compared_run.session().playhead_us(), &[]);
        }
        let slide = if self.opening_panel.is_some() { None } else { Slide::of(self.app.page()) };
        self.slide = slide.map(|slide| SlideView::new(slide, self.slide.take(), playhead_us));
        set_visible_terms(self.terms_on_screen());
    }

    /// The terms of the nodes, the logs, the messages and the timeline, in that order.
    fn terms_on_screen(&self) -> impl Iterator<Item = u32> {
        let scenes = self.app.page().scene.iter().chain(self.app.page().compared_scene());
        let node_terms = scenes.clone().flat_map(|scene| &scene.nodes).map(|node| node.term);
        let entry_terms = self.panels.content.contents.table.iter().flat_map(|table| table.terms());
        let message_terms = scenes.flat_map(|scene| &scene.flights).map(|flight| flight.term);
        let leader_terms = self.panels.content.timeline.leaders.periods.iter().rev().map(|period| period.term);
        node_terms.chain(entry_terms).chain(message_terms).chain(leader_terms)
    }

    pub(super) fn prefers_reduced_motion(&self) -> bool {
        self.app.page().preferences.reduces_motion.or(browser::prefers_reduced_motion())
    }

    /// Measures the elements whose drawings depend on their size. Returns true if a size has changed.
    pub(super) fn measure(&mut self) -> bool {
        // On paper, the picture keeps its layout and is scaled.
        if self.is_printing {
            return false;
        }
        let sizes = self.sizes.updated();
        let has_changed = std::mem::replace(&mut self.sizes, sizes) != sizes;
        let has_main_resized = self.main_viewport.measure();
        let has_compared_resized = self.app.page().compared_run.is_some() && self.compared_viewport.measure();
        has_changed || has_main_resized || has_compared_resized
    }

    /// Handles an animation frame. Returns true if the components have to render again.
    pub(super) fn next_frame(&mut self, ctx: &Context<Self>, now_ms: f64) -> bool {
        self.requested_frame = None;
        // No time elapses in the first frame after an idle period.
        let elapsed_ms = self.last_frame_ms.map_or(0.0, |last_ms| now_ms - last_ms);
        self.last_frame_ms = Some(now_ms);
        let is_measure_due = !self.app.page().is_moving() || now_ms - self.sizes_measured_ms >= MEASURE_INTERVAL_MS;
        self.sizes_measured_ms = if is_measure_due { now_ms } else { self.sizes_measured_ms };
        let has_resized = is_measure_due && self.measure();
        let mut redraw =
            if self.app.page().is_moving() { self.dispatch(PageMsg::Tick(elapsed_ms)) } else { Redraw::Motion };
        if has_resized {
            redraw = self.redraw();
        }
        if self.refresh_panels() {
            set_visible_terms(self.terms_on_screen());
            redraw = Redraw::All;
        }
        if self.refresh_steps() {
            redraw = Redraw::All;
        }
        if redraw != Redraw::All {
            self.animate(ctx, now_ms);
        }
        redraw == Redraw::All
    }

    /// Moves the arrows, timers and clock, and requests another frame if they are still moving.
    pub(super) fn animate(&mut self, ctx: &Context<Self>, now_ms: f64) {
        let mut needs_frame = self.app.page().is_moving();
        let has_reduced_motion = self.prefers_reduced_motion();
        let wave = self.app.page().playback.travelling_wave();
        if let (Some(playhead_us), Some(scene), Some(layout)) =
            (self.app.page().playhead_us(), &self.app.page().scene, &self.main_viewport.layout)
        {
            self.main_viewport.motion.set_playing(needs_frame);
            self.compared_viewport.motion.set_playing(needs_frame);
            let wave_progress = if has_reduced_motion { 0.0 } else { wave.progress };
            self.main_viewport.motion.set_wave_progress(wave_progress, wave.only_message);
            let is_smooth = !has_reduced_motion && !needs_frame;
            let shown_us = self.main_viewport.motion.smoothed_time_us(playhead_us, now_ms, is_smooth);
            needs_frame |= self.main_viewport.motion.draw(scene, layout, shown_us, now_ms, has_reduced_motion)
                || shown_us != playhead_us;
            let is_throttled = scene.nodes.len() >= LARGE_CLUSTER_NODES.into() && self.is_playing_through();
            if !is_throttled || now_ms - self.clock_drawn_ms >= CLOCK_INTERVAL_MS {
                self.clock_drawn_ms = now_ms;
                let clock_text =
                    self.panels.content.timeline.clock.clone().unwrap_or_else(|| language().time(playhead_us));
                let place = self.panels.content.timeline.scale.place(self.refreshed_position, shown_us);
                let playhead_x =
                    x_at_time(&self.panels.content.timeline.leaders, self.sizes.timeline_width, self.sizes.rem, place);
                self.main_viewport.motion.draw_time(&clock_text, playhead_x);
            }
        }
        if let (Some(compared_run), Some(scene), Some(layout)) =
            (&self.app.page().compared_run, self.app.page().compared_scene(), &self.compared_viewport.layout)
        {
            let playhead_us = compared_run.session().playhead_us();
            needs_frame |= self.compared_viewport.motion.draw(scene, layout, playhead_us, now_ms, has_reduced_motion);
        }
        if let Some((slide, playhead_us)) = self.slide.as_ref().zip(self.app.page().playhead_us()) {
            slide.draw(playhead_us, wave);
        }
        if !needs_frame {
            self.last_frame_ms = None;
            if self.app.page().recording.is_active {
                self.dispatch(PageMsg::StopRecording);
                Bridge::StopVideo.send("");
            }
        } else if self.requested_frame.is_none() {
            let link = ctx.link().clone();
            self.requested_frame =
                Some(request_animation_frame(move |now_ms| link.send_message(RootMsg::Frame(now_ms))));
        }
        self.schedule_rehearsal();
    }
}
