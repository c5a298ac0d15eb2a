//! The state of the *Why?* panel: which question is open, and the chain of events that answers it.
//!
//! An explanation belongs to the moment at which the user asked, and stays while they visit its events. Suspected
//! causes are tested by replaying the run without them, in slices, so that the page stays responsive.

use crate::app::panels::why::view::focus::inquire;
use crate::app::panels::why::view::remarks::cause_names;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::look::Overlay;
use crate::cause::{Inquiry, Investigation, Topic};
use crate::label;
use crate::session::Session;
use std::rc::Rc;

/// How many events are replayed before the browser gets a turn.
const SLICE_EVENTS: u64 = 15_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WhyMsg {
    /// Asks the most pressing question about the present moment.
    Open,
    /// Asks another question about the same moment.
    Ask(Topic),
    /// Shows all events in the diagram, or only those of the chain.
    ShowAll(bool),
    /// Plays the run in a new branch, without one set of causes. The index is into
    /// [`Blame::remedies`](crate::cause::Blame::remedies).
    Replay(usize),
    /// Continues the replays that test the causes.
    Continue,
}

#[derive(Clone, Debug)]
pub struct Explanation {
    /// The run at the moment of the question.
    pub inquiry: Rc<Inquiry>,
    /// Everything that can be asked about that moment.
    pub topics: Vec<Topic>,
    pub answer: Investigation,
    pub shows_all: bool,
    /// The branch and its number of actions. The explanation ends when either changes.
    origin: (u32, usize),
}

#[derive(Clone, Debug, Default)]
pub struct Why {
    pub open: Option<Explanation>,
    /// The `why` parameter of an opened URL, kept until its run has been replayed.
    pub requested: Option<String>,
}

fn origin(session: &Session) -> (u32, usize) {
    (session.branch(), session.actions().len())
}

/// The topic and the position in a value of the URL parameter, such as `leader-71`.
pub fn parse_question(text: &str) -> Option<(Topic, u64)> {
    let (name, position) = text.rsplit_once('-')?;
    Topic::named(name).zip(position.parse().ok())
}

impl Why {
    /// The value of the URL parameter.
    pub fn parameter(&self) -> Option<String> {
        self.open.as_ref().map(|it| format!("{}-{}", it.answer.chain.topic.name(), it.inquiry.session().position()))
    }

    /// Whether it waits for [`WhyMsg::Continue`].
    pub fn is_testing(&self) -> bool {
        self.open.as_ref().is_some_and(|it| !it.answer.is_finished())
    }

    /// Opens the explanation of `topic`, or else of the first topic that has one. `None` if none has.
    fn explain(&mut self, topic: Option<Topic>, session: &Session) -> Option<()> {
        let inquiry = Rc::new(inquire(session));
        let topics = inquiry.topics();
        let answer = topic.iter().chain(&topics).find_map(|&topic| inquiry.investigate(topic))?;
        self.open = Some(Explanation { inquiry, topics, answer, shows_all: false, origin: origin(session) });
        Some(())
    }

    /// Goes to the moment that a link asks about, and explains it. Returns false if there is no such question.
    pub fn open_requested(&mut self, session: &mut Session) -> bool {
        let Some((topic, step)) = self.requested.take().as_deref().and_then(parse_question) else { return false };
        let known = session.actions().last().map_or(0, |placed| placed.step).max(session.position());
        if step != session.position() && step <= known + crate::cause::EVENTS_MAX {
            session.seek(step);
        }
        self.explain(Some(topic), session).is_some()
    }

    /// Drops an explanation that no longer applies. *Share* keeps it, so that the link can carry it.
    pub fn follow(&mut self, session: &Session, panel: Overlay) {
        self.open.take_if(|it| !matches!(panel, Overlay::Why | Overlay::Share) || it.origin != origin(session));
    }

    pub fn update(&mut self, msg: WhyMsg, session: &Session) -> Option<Effect> {
        match (msg, &mut self.open) {
            (WhyMsg::Open, _) => return self.explain(None, session).map(|()| Effect::Show(Overlay::Why)),
            (WhyMsg::Ask(topic), Some(open)) => open.answer = open.inquiry.investigate(topic)?,
            (WhyMsg::ShowAll(shows_all), Some(open)) => open.shows_all = shows_all,
            (WhyMsg::Continue, Some(open)) => open.answer.advance(SLICE_EVENTS),
            (WhyMsg::Replay(index), Some(Explanation { answer, .. })) => {
                let blame = answer.chain.blame.as_ref()?;
                let causes = *blame.remedies().get(index)?;
                let name = label!("branch-without", causes = cause_names(session, blame, causes));
                return Some(Effect::PlayBranch {
                    from: Some(blame.start),
                    run: Box::new(answer.without(causes)?),
                    name,
                });
            }
            (_, None) => {}
        }
        None
    }
}
