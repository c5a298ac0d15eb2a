//! Opens, follows and closes the explanation.

use super::state::{Explanation, NAME, WhyMsg};
use crate::app::Page;
use crate::app::common::model::environment::Outside;
use crate::app::panels::why::view::text::{causes, numbers};
use crate::cause::{Inquiry, Topic};
use crate::label;
use std::rc::Rc;

impl Page {
    /// The explanation, while it is on screen.
    pub(crate) fn explanation(&self) -> Option<&Explanation> {
        self.why.open.as_ref().filter(|_| self.look.panel_id() == NAME)
    }

    /// The value of the URL parameter: the topic and the position at which it was asked, such as `leader-71`.
    pub(crate) fn why_parameter(&self) -> Option<String> {
        self.why.open.as_ref().map(|it| format!("{}-{}", it.chain.topic.name(), it.inquiry.session().position()))
    }

    fn explain(&mut self, topic: Option<Topic>) {
        let Some(session) = self.session() else { return };
        let (inquiry, origin) = (Rc::new(Inquiry::new(session)), (session.branch(), session.actions().len()));
        let topics = inquiry.topics();
        let Some(chain) = topic.iter().chain(&topics).find_map(|&topic| inquiry.chain(topic)) else { return };
        self.time.stop();
        self.look.show(NAME);
        self.why.open = Some(Explanation { inquiry, topics, chain, shows_all: false, origin });
    }

    /// Opens the explanation of a link as soon as its run is open, and closes one that no longer applies.
    pub(crate) fn follow_explanation(&mut self) {
        let Some(session) = self.runs.session_mut() else { return };
        let origin = (session.branch(), session.actions().len());
        if let Some(text) = self.why.requested.take()
            && let Some((name, step)) = text.rsplit_once('-')
            && let Some((topic, step)) = Topic::named(name).zip(step.parse::<u64>().ok())
        {
            let known = session.actions().last().map_or(0, |placed| placed.step).max(session.position());
            if step != session.position() && step <= known + crate::cause::EVENTS_MAX {
                session.seek(step);
            }
            return self.explain(Some(topic));
        }
        // *Share* keeps it, so that the link can carry it.
        let is_wanted = [NAME, "share"].contains(&self.look.panel_id());
        self.why.open.take_if(|it| !is_wanted || it.origin != origin);
        if self.why.open.is_none() && self.look.panel_id() == NAME {
            self.look.close();
        }
    }

    pub(crate) fn update_why(&mut self, msg: WhyMsg, outside: &mut dyn Outside) {
        match (msg, &mut self.why.open) {
            (WhyMsg::Open, _) => self.explain(None),
            (WhyMsg::Ask(topic), Some(open)) => {
                if let Some(chain) = open.inquiry.chain(topic) {
                    open.chain = chain;
                }
            }
            (WhyMsg::ShowAll(shows_all), Some(open)) => open.shows_all = shows_all,
            (WhyMsg::Replay(index), Some(Explanation { inquiry, chain, .. })) => {
                let Some((blame, session)) = chain.blame.as_ref().zip(self.runs.session_mut()) else { return };
                let Some((step, run)) = inquiry.without(blame, index) else { return };
                let omitted = causes(chain).enumerate().filter(|&(at, _)| blame.is_each_sufficient || at == index);
                let name =
                    label!("branch-without", events = numbers(omitted.map(|(_, number)| chain.links[number - 1].step)));
                session.seek(step);
                self.play_branch(run, name, outside);
            }
            (_, None) => {}
        }
    }
}
