//! The page while it shows what a real cluster has printed: the same three places, without anything that can be done to a run.

use super::Root;
use crate::ui::msg::Msg;
use crate::ui::stage::Stage;
use crate::ui::time::{TimeLine, Transport};
use crate::ui::words;
use raftwerk::page::Msg as PageMsg;
use raftwerk::page::time::TimeMsg;
use raftwerk::page::traced::Traced;
use raftwerk::scenario::plain_names;
use raftwerk::view::say::labels;
use std::rc::Rc;
use yew::prelude::*;

impl Root {
    pub(super) fn traced(&self, ctx: &Context<Self>, traced: &Traced) -> Html {
        let page = ctx.link().callback(Msg::Page);
        let on = page.reform(PageMsg::Time);
        let names = traced.read.as_ref().map(|replay| plain_names(&replay.trace.names)).unwrap_or_default();
        let stage = match (&self.page.scene, &self.main.floor) {
            (Some(scene), Some(floor)) => html! {
                <Stage names={Rc::from(names)} scene={Rc::new(scene.clone())} floor={floor.clone()} motion={self.main.motion.clone()} chosen={None} pointed={self.pointed} flag={None}
                    is_asking=false on_press={Callback::noop()} />
            },
            _ => html! { <svg class="stage" ref={self.main.motion.stage()} /> },
        };
        let notice = self.page.notice.as_ref().map(|it| words::notice(it, &ctx.link().callback(Msg::Tells)));
        html! {
            <main class="page">
                <p class="name">{ labels().name }</p>
                { words::traced(traced, &self.narration, notice.unwrap_or_default(), &page.reform(PageMsg::Trace)) }
                { stage }
                if let Ok(replay) = &traced.read {
                    <Transport is_playing={traced.is_going()} is_next=false can_search=false pace={self.page.time.pace()} clock={self.main.motion.clock()} on={on.clone()} />
                    <TimeLine reigns={self.reigns.clone()} now_us={replay.now_us()} width={self.line.0} rem={self.line.1}
                        now={self.main.motion.now()} past={self.main.motion.past()} on_go={on.reform(TimeMsg::GoTo)} />
                }
            </main>
        }
    }
}
