//! Renders the regions that show a run: the toolbar, the cluster view, the list of steps, the footer with the timeline,
//! and the panels. It also selects the CSS grid that arranges them, and renders the printed sheet.

use super::{PanelContent, Root};
use crate::app::common::ui::browser;
use crate::app::common::ui::local_link::local_link_warning;
use crate::app::panels::branches::ui::comparison;
use crate::app::panels::protocol_view::model::workspace::{Arrangement, fits_workspace, replaces_ring};
use crate::app::panels::protocol_view::ui::panels::Panels;
use crate::app::panels::share::model::links;
use crate::app::places::lessons::ui::handout::lesson_sheet;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::ui::bottom_bar::bottom_bar;
use crate::app::shell::ui::footer::run_controls;
use crate::app::shell::ui::sidebar::has_drawer;
use crate::app::stage::callout::ui::callout_annotation;
use crate::app::stage::chapter::model::content::{BarButtons, Card};
use crate::app::stage::chapter::ui::playback_buttons;
use crate::app::stage::cluster::ui::drawing::{Annotation, ClusterView};
use crate::app::stage::cluster::view::arrows::DETAILED_NODES_MAX;
use crate::app::stage::election;
use crate::app::stage::node_table::ui::legend::legend;
use crate::app::stage::node_table::ui::table::Table;
use crate::app::stage::node_table::view::run::{TableOptions, node_table};
use crate::app::stage::run::model::protocol_view::Pane;
use crate::app::stage::run::model::view_state::Viewpoint;
use crate::app::stage::steps::ui::StepList;
use crate::app::stage::steps::view::list::fault_positions;
use crate::app::stage::timeline::ui::bar::TimelineBar;
use crate::app::stage::toolbar::ui::bar::toolbar;
use crate::app::stage::toolbar::ui::menu::action_menu;
use crate::app::stage::viewpoint::ui::viewpoint_bar;
use crate::report::wording::language;
use crate::scenario::plain;
use crate::session::Session;
use std::rc::Rc;
use yew::prelude::*;

/// The width of the node table on paper.
const PRINT_WIDTH_REM: f64 = 42.0;
const TITLE_CHARACTERS_MAX: usize = 80;
/// A node table with at most this many rows has room to make them taller.
const FEW_ROWS: usize = 3;
/// A lower screen cannot stack the narration, a callout and the table.
const LOW_SCREEN_REM: f64 = 25.0;

impl Root {
    /// The reader of a link has no toolbar. While the user sees the run as one node, a switch between that view and the
    /// whole cluster replaces it.
    pub(super) fn toolbar(&self) -> Html {
        let (run, source) = (self.app.page().context(), self.app.page().source());
        let controls = source.controls();
        if run.is_for_reader() {
            return Html::default();
        }
        if let Some(bar) = self.viewpoint_in_toolbar().and_then(|view| viewpoint_bar(run, view, &self.callbacks.effect))
        {
            return bar;
        }
        let on_protocol = self.callbacks.page.reform(PageMsg::SwitchProtocol);
        toolbar(run, source.toolbar_content(), controls, &self.callbacks.effect, &on_protocol)
    }

    /// The node's view whose switch replaces the toolbar.
    pub(super) fn viewpoint_in_toolbar(&self) -> Option<Viewpoint> {
        let page = self.app.page();
        let controls = page.source().controls();
        controls.reveal_switch.filter(|_| !page.context().is_for_reader())
    }

    pub(super) fn cluster_view(&self) -> Html {
        let (Some(scene), Some(layout)) = (&self.app.page().scene, &self.main_viewport.layout) else {
            return html! { <svg class="stage" ref={self.main_viewport.motion.svg()} /> };
        };
        let (run, on_effect) = (self.app.page().context(), &self.callbacks.effect);
        let source = self.app.page().source();
        let table_width_rem =
            self.panels.content.arrangement.shows(Pane::State).then(|| self.sizes.widths().table_space.width_rem);
        let callout = run.callout.map(|callout| callout_annotation(callout, self.bubble.as_ref(), scene, layout));
        let menu = source
            .menu()
            .map(|menu| Annotation { foreground: action_menu(&menu, layout, on_effect), ..Annotation::default() });
        let clients_with_receipts =
            self.main_viewport.content.clients.iter().filter(|client| !client.receipts.is_empty());
        let client_descriptions = clients_with_receipts.map(|client| html! { <p>{ client.description() }</p> });
        let compared_table = table_width_rem.and_then(|width_rem| source.compared_table(width_rem));
        let [headline, compared_headline] = source.side_headlines().map(|texts| texts.map(Some)).unwrap_or_default();
        let referenced = match run.references() {
            Some(references) => references.nodes,
            None => run.protocol_view.task_node.into_iter().collect(),
        };

        html! {
            <>
                <ClusterView
                    arrows={self.main_viewport.motion.arrows()}
                    scene={Rc::new(scene.clone())}
                    layout={layout.clone()}
                    motion={self.main_viewport.motion.clone()}
                    selected={self.app.page().protocol_view.selected()}
                    size={self.is_printing.then(|| (layout.area().width, layout.area().height))}
                    pointed={self.pointed_nodes.union(self.app.page().toolbar.picked_nodes())}
                    annotation={menu.or(callout).unwrap_or_default()}
                    clients={self.main_viewport.content.clients.clone()}
                    request_receipt={self.main_viewport.content.request_receipt.clone()}
                    groups={source.bands()}
                    is_by_hand={source.controls().is_by_hand}
                    pointed_message={self.pointed_message}
                    {referenced}
                    is_asking={self.asks_for_node() || run.toolbar.tool().is_some()}
                    disabled_nodes={run.unsuitable_nodes()}
                    on_press={self.callbacks.cluster_input.clone()}
                />
                if !self.main_viewport.content.clients.is_empty() {
                    <div class="spoken receipts" data-announce="true">{ for client_descriptions }</div>
                }
                { comparison::current_heading(run, headline) }
                { comparison::compared_run_view(
                    run, &self.compared_viewport, compared_headline, compared_table, self.pointed_nodes, on_effect,
                ) }
            </>
        }
    }

    pub(super) fn step_list(&self) -> Html {
        let Some(steps) = self.steps.content.clone() else { return Html::default() };
        let current = steps.iter().map(|step| step.position).rfind(|&position| position <= self.refreshed_position);
        let fault_positions =
            self.app.page().session().map(|session| fault_positions(session, &steps)).unwrap_or_default();
        html! { <StepList {steps} {current} {fault_positions} on_time={self.callbacks.playback.clone()} /> }
    }

    /// The current chapter's card, and apart from it the buttons that it has in the footer.
    pub(super) fn chapter(&self) -> (Option<Card>, Option<BarButtons>) {
        let page = self.app.page();
        let mut card = page.source().chapter_card(&self.panels.content.narration);
        let bar_buttons = card.as_mut().and_then(|card| card.take_bar_buttons(self.has_transport()));
        // The student has to say who they are before the lesson goes on.
        if page.lesson_tracker.offered_claim.is_some() {
            return (card, bar_buttons.map(|_| BarButtons::default()));
        }
        (card, bar_buttons)
    }

    fn has_transport(&self) -> bool {
        !self.app.page().source().controls().hides_transport && !self.app.page().context().hides_transport()
    }

    pub(super) fn footer(&self, chapter_buttons: Option<BarButtons>) -> Html {
        let (page, on_effect) = (self.app.page(), &self.callbacks.effect);
        if let Some(session) = page.session().filter(|_| page.source().controls().is_by_hand) {
            let is_playing = page.source().playback_controls().is_playing;
            let buttons = election::ui::playback_buttons(page.context(), is_playing, on_effect);
            return bottom_bar(Some(election::model::paging(session)), buttons, on_effect);
        }
        let Some(BarButtons { paging, playback }) = chapter_buttons else {
            return bottom_bar(None, self.run_controls(/* follows_paging */ false), on_effect);
        };
        let controls = html! {
            if self.has_transport() {
                { self.run_controls(/* follows_paging */ true) }
            } else {
                <key="sentences">{ playback_buttons(&playback, on_effect) }</>
            }
        };
        bottom_bar(Some(paging), controls, on_effect)
    }

    fn run_controls(&self, follows_paging: bool) -> Html {
        let (motion, controls) = (&self.main_viewport.motion, self.app.page().source().controls());
        let session = self.app.page().session();
        let now_us = session.map(|session| session.sim().now_us()).or(self.app.page().playhead_us()).unwrap_or(0);
        let position = session.map_or(0, |session| session.position());
        let timeline = html! {
            <TimelineBar
                timeline={self.panels.content.timeline.leaders.clone()}
                axis={self.panels.content.timeline.axis.clone()}
                scale={self.panels.content.timeline.scale.clone()}
                {position}
                now_us={self.panels.content.timeline.scale.place(position, now_us)}
                branch_spans_us={self.panels.content.timeline.branches.clone()}
                width={self.sizes.timeline_width}
                rem={self.sizes.rem}
                playhead_ref={motion.playhead()}
                past_clip_ref={motion.past_clip()}
                on_seek={self.callbacks.playback.clone()}
            />
        };
        let timeline = html! {
            <div class="timeline">
                if controls.has_timeline_bar {
                    { timeline }
                }
            </div>
        };
        let (on_time, on_effect) = (&self.callbacks.playback, &self.callbacks.effect);
        run_controls(self.app.page(), timeline, motion.clock(), follows_paging, on_time, on_effect)
    }

    pub(super) fn panels(&self) -> Html {
        let Self { sizes, callbacks, .. } = self;
        let PanelContent { arrangement, contents, .. } = &self.panels.content;
        let page = self.app.page();
        Panels {
            run: page.context(),
            controls: page.source().controls(),
            arrangement: *arrangement,
            contents,
            hovered_message: self.pointed_message,
            diagram_size: sizes.diagram_size,
            rem: sizes.rem,
            has_table_room: fits_workspace(sizes.screen_rem())
                && page.session().is_some()
                && page.compared_run.is_none(),
            callbacks: &callbacks.panels,
            on_effect: &callbacks.effect,
        }
        .view()
    }

    /// The classes that select the page's grid.
    pub(super) fn layout_classes(&self) -> Classes {
        let run = self.app.page().context();
        let arrangement_classes = match self.panels.content.arrangement {
            Arrangement::Simple(None) => "",
            Arrangement::Simple(Some(Pane::State)) => "docked",
            Arrangement::Simple(Some(Pane::Executor)) => "docked wide-dock with-queue",
            Arrangement::Simple(Some(Pane::Modes)) => "docked wide-dock dock-only",
            Arrangement::Simple(Some(Pane::States)) => "docked wide-dock with-states",
            Arrangement::Simple(Some(_)) => "docked wide-dock",
            Arrangement::Tabs(pane) if replaces_ring(run, pane, self.sizes.screen_rem()) => {
                "protocol docked tabbed dock-only always-maximised"
            }
            Arrangement::Tabs(_) if run.is_panel_maximised() => "protocol docked tabbed dock-only",
            Arrangement::Tabs(Pane::Executor) => "protocol docked tabbed with-queue",
            Arrangement::Tabs(_) => "protocol docked tabbed",
            Arrangement::Workspace(_) | Arrangement::TallTab(_) => "protocol docked workspace",
        };
        let (page, is_embedded) = (self.app.page(), browser::is_embedded());
        // An upright page may grow with its text, unless something on it is sized to fill the screen.
        let is_flowing = self.panels.content.arrangement == Arrangement::Simple(Some(Pane::State))
            && !is_embedded
            && !has_drawer(page)
            && run.compared_run.is_none()
            && self.panels.content.contents.inspection.as_ref().is_none_or(|inspection| !inspection.is_selected);
        // A small screen on its side has the table below the text, unless the text needs the whole height.
        let has_three_columns = run.lesson_player.course().is_some()
            || matches!(self.panels.content.arrangement, Arrangement::Tabs(_))
            || page.preferences.is_presenting && run.asked_question().is_some()
            || !is_embedded && self.sizes.screen_rem().1 < LOW_SCREEN_REM;
        classes!(
            arrangement_classes,
            is_flowing.then_some("flowing"),
            has_three_columns.then_some("three-columns"),
            (self.row_count() <= FEW_ROWS).then_some("few-rows"),
            (self.row_count() > DETAILED_NODES_MAX).then_some("dense")
        )
    }

    /// The number of table rows for which the styles reserve room.
    pub(super) fn row_count(&self) -> usize {
        self.app.page().scene.as_ref().map_or(0, |scene| scene.nodes.len())
    }

    /// The content that is printed below the picture: the time, all logs and the link, or a lesson's handout.
    pub(super) fn print_sheet(&self, session: &Session) -> Html {
        if let Some(course) = self.app.page().lesson_player.latest().filter(|course| course.is_lesson()) {
            return lesson_sheet(course, session);
        }
        let withheld = self.app.page().context().withheld();
        let table = Rc::new(node_table(
            session,
            &TableOptions { width_rem: PRINT_WIDTH_REM, withheld, ..TableOptions::default() },
        ));
        let link = links::run_link(session, &browser::shared_address());
        html! {
            <section class="sheet">
                <p>
                    <b>{ plain(&session.base().title, TITLE_CHARACTERS_MAX) }</b>
                    { " " }
                    { language().time(session.playhead_us()) }
                </p>
                <Table table={table.clone()} />
                { legend(&table) }
                <p class="note">{ &link }{ local_link_warning(&link) }</p>
            </section>
        }
    }
}
