//! The page while it shows imported logs: the report, or the replay in the simple or the protocol view.

use super::Root;
use crate::app::common::view::wording::language;
use crate::app::places::check_logs::model::state::ImportedLogs;
use crate::app::places::check_logs::ui::{report, sidebar};
use crate::app::shell::model::message::PageMsg;
use crate::app::stage::cluster::ui::drawing::Stage;
use std::rc::Rc;
use yew::prelude::*;

impl Root {
    pub(super) fn imported_log_view(&self, traced: &ImportedLogs) -> Html {
        let on_trace = self.on.page.reform(PageMsg::CheckLogs);
        let notice = self.on.notice(self.app.page());
        let (Ok(replay), false) = (&traced.read, traced.shows_report) else {
            return html! {
                <main key={language().code()} class="screen log-report">
                    { self.header() }
                    <div class="screen-body" key="report">{ report::report(traced, notice, &on_trace) }</div>
                </main>
            };
        };
        let stage = match (&self.app.page().scene, &self.main.floor) {
            (Some(scene), Some(floor)) => html! {
                <Stage names={Rc::from(replay.trace.names.as_slice())} scene={Rc::new(scene.clone())} floor={floor.clone()} motion={self.main.motion.clone()} chosen={None} pointed={self.pointed} flag={None}
                    is_asking=false on_press={Callback::noop()} />
            },
            _ => html! { <svg class="stage" ref={self.main.motion.stage()} /> },
        };
        html! {
            <main key={language().code()} class={classes!("page", "log-replay", self.layout_classes())} data-rows={self.rows().to_string()}>
                { self.header() }
                { sidebar::replay_sidebar(traced, replay, &self.narration, notice, &on_trace) }
                { self.toolbar() }
                { stage }
                { self.footer() }
                { self.panels() }
            </main>
        }
    }
}
