//! Makes the usual first presses on a throwaway page, while the real one is idle.
//!
//! A browser compiles each wasm function when it is first called. On a slow phone, that takes as long as the rest of a
//! first press.

use super::message::PageMsg;
use super::page::Page;
use super::picture::{PanelContent, cluster_content};
use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::model::log_import::{Imported, LogRequest};
use crate::app::common::model::route::Route;
use crate::app::panels::protocol_view::model::contents::Widths;
use crate::app::panels::why::model::WhyMsg;
use crate::app::stage::callout::view::placement::place_bubble;
use crate::app::stage::cluster::view::arrows::Arrows;
use crate::app::stage::cluster::view::layout::SceneLayout;
use crate::app::stage::cluster::view::placement::StageArea;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::comparison::ComparisonTarget;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::toolbar::{NodeTool, ToolbarMsg};
use crate::app::stage::run::model::view_state::Overlay;
use crate::lesson::challenge::Tool;
use crate::raft::ReplicaId;
use std::hint::black_box;

const SCREEN_REM: (f64, f64) = (24.0, 42.0);
const STAGE: StageArea = StageArea { width: 390.0, height: 368.0, rem: 16.0, has_client: true };
/// The longest frame that playback follows, so that a round of messages takes few of them.
const FRAME_MS: f64 = 250.0;

/// An election, a write, its explanation, a partition, and a comparison.
fn presses() -> Vec<PageMsg> {
    let toolbar = |msg| PageMsg::Effect(Effect::Toolbar(msg));
    let step = || PageMsg::Effect(Effect::Playback(PlaybackMsg::Step { is_event: false }));
    vec![
        toolbar(ToolbarMsg::Use(NodeTool::OnNode(Tool::Timeout))),
        toolbar(ToolbarMsg::Pick(ReplicaId(0))),
        step(),
        toolbar(ToolbarMsg::DeliverAll),
        toolbar(ToolbarMsg::Use(NodeTool::Write)),
        step(),
        toolbar(ToolbarMsg::DeliverAll),
        PageMsg::Why(WhyMsg::Open),
        Effect::Show(Overlay::None).into(),
        toolbar(ToolbarMsg::Use(NodeTool::Partition)),
        toolbar(ToolbarMsg::Pick(ReplicaId(0))),
        toolbar(ToolbarMsg::Split),
        Effect::Branches(BranchMsg::Compare(Some(ComparisonTarget::Protocol))).into(),
    ]
}

/// A browser that stores nothing and has nobody to talk to.
struct Nowhere;

impl PageEnvironment for Nowhere {
    fn items(&self) -> Vec<(String, String)> {
        Vec::new()
    }

    fn item(&self, _: &str) -> Option<String> {
        None
    }

    fn try_item(&mut self, _: &str, _: Option<&str>) -> bool {
        true
    }

    fn tab_item(&self, _: &str) -> Option<String> {
        None
    }

    fn set_tab_item(&mut self, _: &str, _: &str) {}

    fn send_worker_task(&mut self, _: &str) {}

    fn import_logs(&mut self, _: LogRequest<'_>) -> Option<Imported> {
        None
    }

    fn set_run_for_crash_screen(&mut self, _: &str) {}

    fn date_ms(&self) -> Option<f64> {
        None
    }

    fn random_seed(&mut self) -> u64 {
        0
    }

    fn confirm(&mut self, _: &str) -> bool {
        true
    }

    fn answer_host(&mut self, _: &str) {}
}

/// Computes what the browser would draw. The compiler must not omit the work for lack of a use.
fn derive_picture(page: &Page) {
    let source = page.source();
    black_box((
        PanelContent::of(page, SCREEN_REM, Widths::default()),
        source.steps(),
        source.differences(),
        page.hint(),
    ));
    let Some((scene, at_us)) = page.scene.as_ref().zip(page.playhead_us()) else { return };
    let content = cluster_content(page, None);
    let layout = content.placed_in(&SceneLayout::new(scene, &STAGE, &content.clients), scene);
    let arrows = Arrows::new(scene, &layout, &content.details, at_us, &Arrows::default());
    black_box(page.callout.as_ref().and_then(|callout| place_bubble(callout, scene, &layout, &arrows)));
}

pub struct Rehearsal {
    /// Created with the first piece of work, so that it does not delay the real page.
    page: Option<Box<Page>>,
    presses: std::vec::IntoIter<PageMsg>,
}

impl Default for Rehearsal {
    fn default() -> Self {
        Self { page: None, presses: presses().into_iter() }
    }
}

impl Rehearsal {
    /// Makes one press or plays one frame, so that a real press never waits long. Returns false once it is over.
    pub fn advance(&mut self) -> bool {
        let page = self.page.get_or_insert_with(|| {
            let mut page = Box::new(Page::empty(Route::default(), &Nowhere));
            page.start(&mut Nowhere);
            page
        });
        let Some(msg) = page.is_moving().then_some(PageMsg::Tick(FRAME_MS)).or_else(|| self.presses.next()) else {
            return false;
        };
        page.handle(msg, 0, &mut Nowhere);
        if !page.is_moving() {
            derive_picture(page);
        }
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_press_of_the_rehearsal_has_its_effect() {
        let (mut rehearsal, mut has_explained) = (Rehearsal::default(), false);
        for _ in 0..100 {
            if !rehearsal.advance() {
                break;
            }
            has_explained |= rehearsal.page.as_ref().unwrap().explanation().is_some();
        }
        assert!(!rehearsal.advance(), "it is still going on");
        let page = rehearsal.page.unwrap();
        let sim = page.session().unwrap().sim();
        assert!(crate::explain::stored_log(sim, ReplicaId(4)).unwrap().end_offset() > 0);
        assert!(has_explained && !sim.is_whole() && page.compared_run.is_some());
    }
}
