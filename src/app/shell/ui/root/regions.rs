//! Renders the regions that show a run: the toolbar, the cluster view, the list of steps, the footer with the timeline,
//! and the panels. It also selects the CSS grid that arranges them, and renders the printed sheet.

use super::Root;
use crate::app::common::ui::browser;
use crate::app::common::ui::local_link::local_note;
use crate::app::common::view::wording::language;
use crate::app::panels::branches::ui::comparison;
use crate::app::panels::protocol_view::model::workspace::{Arrangement, fits_workspace};
use crate::app::panels::protocol_view::ui::panels::Panels;
use crate::app::panels::share::model::links;
use crate::app::places::lessons::ui::handout::lesson_sheet;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::ui::footer::footer;
use crate::app::stage::callout::ui::annotation;
use crate::app::stage::cluster::ui::drawing::{Annotation, Stage};
use crate::app::stage::cluster::view::arrows::DETAILED_NODES_MAX;
use crate::app::stage::node_table::ui::legend::legend;
use crate::app::stage::node_table::ui::table::Table;
use crate::app::stage::node_table::view::run::{Request, node_table};
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::run::model::look::QuestionDraft;
use crate::app::stage::run::model::panes::Pane;
use crate::app::stage::steps::ui::StepList;
use crate::app::stage::timeline::ui::bar::TimeLine;
use crate::app::stage::toolbar::ui::bar::toolbar;
use crate::app::stage::toolbar::ui::menu::action_menu;
use crate::app::stage::viewpoint::ui::viewpoint_bar;
use crate::scenario::plain;
use crate::session::Session;
use std::rc::Rc;
use yew::prelude::*;

/// The width of the node table on paper.
const PRINT_REM: f64 = 42.0;
/// A table with at most this many rows has room for larger ones.
const FEW_ROWS: usize = 3;

impl Root {
    pub(super) fn toolbar(&self) -> Html {
        let (run, source) = (self.app.page().context(), self.app.page().source());
        let controls = source.controls();
        if controls.is_by_hand {
            return Html::default();
        }
        if let Some(bar) = controls.reveal_switch.and_then(|switch| viewpoint_bar(run, switch, &self.on.effect)) {
            return bar;
        }
        toolbar(run, source.tools(), controls, &self.on.effect, &self.on.page.reform(PageMsg::SwitchProtocol))
    }

    pub(super) fn stage(&self) -> Html {
        let (Some(scene), Some(floor)) = (&self.app.page().scene, &self.main.floor) else {
            return html! { <svg class="stage" ref={self.main.motion.stage()} /> };
        };
        let (run, send) = (self.app.page().context(), &self.on.effect);
        let source = self.app.page().source();
        let session = self.app.page().session();
        let names: Rc<[String]> = session.map_or_else(Rc::default, |session| session.names().into());
        let table_rem = self.arrangement.shows(Pane::State).then(|| self.sizes.widths().table.width_rem);
        let callout = run.callout.map(|callout| annotation(callout, self.bubble.as_ref(), scene, floor));
        let menu = source
            .menu()
            .map(|menu| Annotation { foreground: action_menu(&menu, floor, send), ..Annotation::default() });
        let receipts = self.main.clients.iter().map(|client| html! { <p>{ client.description() }</p> });
        let compared_table = table_rem.and_then(|width_rem| source.compared_table(width_rem));

        html! {
            <>
                <Stage names={names.clone()} scene={Rc::new(scene.clone())} floor={floor.clone()} motion={self.main.motion.clone()} chosen={self.app.page().protocol.selected()} filtered={source.filtered_messages()} pointed={self.pointed.union(self.app.page().toolbar.picked())} flag={self.app.page().school.course().and_then(|course| course.flag())}
                    annotation={menu.or(callout).unwrap_or_default()} clients={self.main.clients.clone()} groups={source.groups()}
                    is_by_hand={source.controls().is_by_hand}
                    badges={self.main.badges.clone()} pointed_message={self.pointed_message} referenced={self.app.page().context().references().unwrap_or_default().nodes} is_asking={self.asks_for_node() || self.app.page().toolbar.tool().is_some()} on_press={self.on.press.clone()} />
                if !self.main.clients.is_empty() { <div class="spoken receipts" aria-live="polite">{ for receipts }</div> }
                { comparison::current_heading(run) }
                { comparison::compared_run_view(run, &self.beside, compared_table, source.controls(), self.pointed, send) }
            </>
        }
    }

    pub(super) fn step_list(&self) -> Html {
        let Some(steps) = self.steps.clone() else { return Html::default() };
        let current = steps.iter().map(|step| step.position).rfind(|&position| position <= self.position);
        html! { <StepList {steps} {current} on_time={self.on.time.clone()} /> }
    }

    pub(super) fn footer(&self) -> Html {
        let (motion, controls) = (&self.main.motion, self.app.page().source().controls());
        if controls.hides_footer {
            return Html::default();
        }
        let session = self.app.page().session();
        let now_us = session.map(|it| it.sim().now_us()).or(self.app.page().playhead_us()).unwrap_or(0);
        let timeline = html! {
            <TimeLine reigns={self.timeline.reigns.clone()} axis={self.timeline.axis.clone()} {now_us}
                branches={self.timeline.branches.clone()} width={self.sizes.timeline} rem={self.sizes.rem}
                now={motion.now()} past={motion.past()} on_go={self.on.time.reform(TimeMsg::GoTo)} />
        };
        let timeline = html! {
            <div class="timeline">
                if controls.has_timeline_bar { { timeline } }
            </div>
        };
        footer(self.app.page(), timeline, motion.clock(), &self.on.time, &self.on.effect)
    }

    pub(super) fn panels(&self) -> Html {
        let Self { arrangement, contents, sizes, on, .. } = self;
        let page = self.app.page();
        Panels {
            run: page.context(),
            controls: page.source().controls(),
            arrangement: *arrangement,
            contents,
            pointed: self.pointed_message,
            diagram: sizes.diagram,
            rem: sizes.rem,
            is_slide: page.choices.is_projector,
            has_table_room: fits_workspace(sizes.screen_rem()) && page.session().is_some() && page.beside.is_none(),
            on: &on.panels,
            send: &on.effect,
        }
        .view()
    }

    /// The classes that select the page's grid.
    pub(super) fn layout_classes(&self) -> Classes {
        let run = self.app.page().context();
        let arrangement = match self.arrangement {
            Arrangement::Simple(None) => "",
            Arrangement::Simple(Some(Pane::State)) => "docked",
            // A challenge needs the cluster view for its actions.
            Arrangement::Simple(Some(Pane::Executor | Pane::Modes))
                if run.references().is_some_and(|it| !it.is_challenge) =>
            {
                "docked wide-dock executor-stage"
            }
            Arrangement::Simple(Some(_)) => "docked wide-dock",
            Arrangement::Tabs(Pane::Executor | Pane::Modes)
                if run.toolbar.tool().is_none() && run.school.course().is_none() =>
            {
                "protocol docked tabbed executor-tab"
            }
            Arrangement::Tabs(_) => "protocol docked tabbed",
            Arrangement::Workspace(_) => "protocol docked workspace",
        };
        classes!(
            arrangement,
            (self.rows() <= FEW_ROWS).then_some("few-rows"),
            (self.rows() > DETAILED_NODES_MAX).then_some("dense")
        )
    }

    /// The number of table rows for which the styles reserve room.
    pub(super) fn rows(&self) -> usize {
        self.app.page().scene.as_ref().map_or(0, |scene| scene.nodes.len())
    }

    /// The content that is printed below the picture: the time, all logs and the link, or a lesson's handout.
    pub(super) fn print_sheet(&self, session: &Session) -> Html {
        if let Some(course) = self.app.page().school.latest().filter(|course| course.is_lesson()) {
            return lesson_sheet(course, session);
        }
        let table = Rc::new(node_table(session, &Request { width_rem: PRINT_REM, ..Request::default() }));
        let [link, _] = links::links(session, &browser::shared_address(), &QuestionDraft::default());
        html! {
            <section class="sheet">
                <p><b>{ plain(&session.base().title, 80) }</b>{ " " }{ language().time(session.playhead_us()) }</p>
                <Table table={table.clone()} />
                { legend(&table) }
                <p class="note">{ &link }{ local_note(&link) }</p>
            </section>
        }
    }
}
