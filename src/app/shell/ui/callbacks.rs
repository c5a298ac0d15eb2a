//! The callbacks that the shell gives to features. They are created once, because a new callback makes a component
//! render again.

use super::message::RootMsg;
use crate::app::common::ui::sentence::SentenceMsg;
use crate::app::panels::protocol_view::ui::panels::PanelCallbacks;
use crate::app::panels::why::model::WhyMsg;
use crate::app::places::what_if::model::find_violation::FindViolationMsg;
use crate::app::places::what_if::model::proposal::Proposal;
use crate::app::places::what_if::model::state::WhatIfMsg;
use crate::app::shell::model::app::AppMsg;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::page::Page;
use crate::app::stage::cluster::ui::svg::ClusterInput;
use crate::app::stage::narration::ui::notice::notice;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::ui::PanelContext;
use crate::raft::Variant;
use yew::prelude::*;

pub struct Callbacks {
    pub root: Callback<RootMsg>,
    pub app: Callback<AppMsg>,
    pub page: Callback<PageMsg>,
    pub effect: Callback<Effect>,
    /// The commands of the playback controls.
    pub playback: Callback<PlaybackMsg>,
    /// Clicks, drags and hovering in the cluster view.
    pub cluster_input: Callback<ClusterInput>,
    /// A glossary term in a text was selected, or the pointer is over the name of a node.
    pub sentence: Callback<SentenceMsg>,
    /// *Why?* was selected.
    pub why: Callback<()>,
    /// The name and the new text of a field in the open panel.
    pub field_input: Callback<(String, String)>,
    pub panels: PanelCallbacks,
}

impl Callbacks {
    pub fn new(root: Callback<RootMsg>) -> Self {
        let app = root.reform(RootMsg::App);
        let page = app.reform(AppMsg::Page);
        let effect = page.reform(PageMsg::Effect);
        let choose_variant =
            |variant: Variant| WhatIfMsg::Choose(Proposal { change: variant.into(), ..Proposal::default() });
        Self {
            playback: effect.reform(Effect::Playback),
            cluster_input: root.reform(RootMsg::Cluster),
            sentence: root.reform(RootMsg::Sentence),
            why: page.reform(|()| PageMsg::Why(WhyMsg::Open)),
            field_input: page.reform(|(name, text)| PageMsg::SetField(name, text)),
            panels: PanelCallbacks {
                on_bulk_action: page.reform(PageMsg::BulkAction),
                show_me: page.reform(PageMsg::PlayOutcome),
                shrink: page.reform(|()| PageMsg::FindViolation(FindViolationMsg::Shrink)),
                open_variant: page.reform(PageMsg::WhatIf).reform(choose_variant),
                hover_message: root.reform(|message| RootMsg::Cluster(ClusterInput::Hover(message))),
            },
            root,
            app,
            page,
            effect,
        }
    }

    /// What a panel needs to read the run and to send effects; `None` without a run.
    pub fn panel_context<'a>(&'a self, page: &'a Page) -> Option<PanelContext<'a>> {
        Some(PanelContext {
            run: page.context(),
            session: page.session()?,
            on_effect: &self.effect,
            on_sentence: &self.sentence,
        })
    }

    /// Renders the current status message, with its button.
    pub fn notice(&self, page: &Page) -> Html {
        page.notice_text()
            .map(|(text, button)| notice(text, button, &self.root.reform(|()| RootMsg::FollowNotice)))
            .unwrap_or_default()
    }
}
