//! The page while it shows imported logs: the report, or the replay in the simple or the protocol view.

use super::Root;
use crate::app::places::check_logs::model::state::ImportedLogs;
use crate::app::places::check_logs::ui::{report, sidebar};
use crate::app::shell::model::message::PageMsg;
use crate::app::stage::cluster::ui::drawing::ClusterView;
use crate::report::wording::language;
use std::rc::Rc;
use yew::prelude::*;

impl Root {
    pub(super) fn imported_log_view(&self, imported_logs: &ImportedLogs) -> Html {
        let on_log_msg = self.callbacks.page.reform(PageMsg::CheckLogs);
        let notice = self.callbacks.notice(self.app.page());
        // Show the report if the user has asked for it, or if the logs could not be read.
        let (Ok(replay), false) = (&imported_logs.replay, imported_logs.shows_report) else {
            let pasted_lines = &self.app.page().log_input.pasted_lines;
            return html! {
                <main key={language().code()} class="screen log-report">
                    { self.header() }
                    <div class="screen-body" key="report">
                        { report::report(imported_logs, pasted_lines, notice, &on_log_msg) }
                    </div>
                </main>
            };
        };
        let cluster_view = match (&self.app.page().scene, &self.main_viewport.layout) {
            (Some(scene), Some(layout)) => html! {
                <ClusterView
                    arrows={self.main_viewport.motion.arrows()}
                    scene={Rc::new(scene.clone())}
                    layout={layout.clone()}
                    motion={self.main_viewport.motion.clone()}
                    selected={None}
                    pointed={self.pointed_nodes}
                    is_asking=false
                    on_press={Callback::noop()}
                />
            },
            _ => html! { <svg class="stage" ref={self.main_viewport.motion.svg()} /> },
        };
        html! {
            <main
                key={language().code()}
                class={classes!("page", "log-replay", "own-grid", self.layout_classes())}
                data-rows={self.row_count().to_string()}
            >
                { self.header() }
                { sidebar::replay_sidebar(imported_logs, replay, &self.panels.content.narration, notice, &on_log_msg) }
                { self.toolbar() }
                { cluster_view }
                { self.footer(None) }
                { self.panels() }
            </main>
        }
    }
}
