//! The state of the *Why?* panel: which question is open, and the chain of events that answers it.
//!
//! An explanation belongs to the moment at which the user asked, and stays while they visit its events. Suspected
//! causes are tested by replaying the run without them, in slices, so that the page stays responsive.

use crate::app::stage::playback::model::moment::ExactMoment;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::view_state::Overlay;
use crate::cause::{Chain, Event, Inquiry, Investigation, Topic};
use crate::decision::Refusal;
use crate::label;
use crate::outcome::{NextLeaders, is_leadership_open, next_leaders};
use crate::report::narration::headline::headline;
use crate::report::narration::statement::Statement;
use crate::report::why::remarks::cause_names;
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
    /// Asks who can become leader at that moment.
    AskNextLeader,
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
    /// The chain of causes for the open question, and the replays that test them.
    pub investigation: Investigation,
    /// The last refusal in that chain that one rule has decided.
    pub refusal: Option<Refusal>,
    pub shows_all_events: bool,
    /// The lesson that explains the headline of that moment.
    pub lesson_id: Option<&'static str>,
    /// The branch and its number of actions. The explanation ends when either changes.
    run_version: (u32, usize),
}

#[derive(Clone, Debug, Default)]
pub struct WhyState {
    pub explanation: Option<Explanation>,
    /// The `why` parameter of an opened URL, kept until its run has been replayed.
    pub requested_question: Option<String>,
    /// Who can become leader, while that is shown, and the hash of the state that it is about.
    next_leaders: Option<(u64, Rc<NextLeaders>)>,
}

fn run_version(session: &Session) -> (u32, usize) {
    (session.branch(), session.commands().len())
}

fn refusal_in(chain: &Chain, session: &Session) -> Option<Refusal> {
    if chain.topic == Topic::Uncommitted {
        return Refusal::of_commit(session, chain.entry?.offset);
    }
    let mut rejections = chain.links.iter().rev().filter(|link| matches!(link.event, Event::Rejected { .. }));
    rejections.find_map(|link| Refusal::at(session, link.step))
}

/// Ends the URL parameter if the user has moved away from the moment of the question, so that the run stays at its own.
const STAY_SUFFIX: &str = "-stay";

/// The topic and the position in a value of the URL parameter, such as `leader-71`.
pub fn parse_question(text: &str) -> Option<(Topic, u64)> {
    let (topic_name, position) = text.trim_end_matches(STAY_SUFFIX).rsplit_once('-')?;
    Topic::named_on_page(topic_name).zip(position.parse().ok())
}

impl WhyState {
    /// The value of the URL parameter.
    pub fn url_parameter(&self, session: &Session) -> Option<String> {
        let explanation = self.explanation.as_ref()?;
        let position = explanation.inquiry.session().position();
        let suffix = if position == session.position() { "" } else { STAY_SUFFIX };
        Some(format!("{}-{position}{suffix}", explanation.investigation.chain.topic.name()))
    }

    pub fn next_leaders(&self) -> Option<&NextLeaders> {
        self.next_leaders.as_ref().map(|(_, leaders)| &**leaders)
    }

    /// Keeps the answer to *Who can become leader?* at the present moment. There is none while a leader is at work.
    pub fn update_next_leaders(&mut self, session: &Session, overlay: Overlay) {
        if overlay != Overlay::NextLeader || !is_leadership_open(session.sim()) {
            return self.next_leaders = None;
        }
        let digest = session.digests().state;
        if self.next_leaders.as_ref().is_none_or(|&(known_digest, _)| known_digest != digest) {
            self.next_leaders = Some((digest, Rc::new(next_leaders(session))));
        }
    }

    /// Whether replays remain to be run, for which the page has to send [`WhyMsg::Continue`].
    pub fn is_testing_causes(&self) -> bool {
        self.explanation.as_ref().is_some_and(|explanation| !explanation.investigation.is_finished())
    }

    /// Opens the explanation of `topic`, or else of the first topic that has one. `None` if none has.
    fn explain(&mut self, topic: Option<Topic>, session: &Session) -> Option<()> {
        let Statement { focus, lesson_id, .. } = headline(session);
        let inquiry = Rc::new(Inquiry::new(session, focus));
        let topics = inquiry.topics();
        let investigation = topic.iter().chain(&topics).find_map(|&topic| inquiry.investigate(topic))?;
        self.explanation = Some(Explanation {
            refusal: refusal_in(&investigation.chain, session),
            inquiry,
            topics,
            investigation,
            shows_all_events: false,
            lesson_id,
            run_version: run_version(session),
        });
        Some(())
    }

    /// Explains the moment that a link asks about, and goes there unless the link says to stay. Returns false if there is
    /// no such question.
    pub fn open_requested(&mut self, session: &mut Session) -> bool {
        let Some(parameter) = self.requested_question.take() else { return false };
        let Some((topic, step)) = parse_question(&parameter) else { return false };
        let mut copy = parameter.ends_with(STAY_SUFFIX).then(|| session.clone());
        let session = copy.as_mut().unwrap_or(session);
        // A URL can name any position, so limit how far beyond the recorded run it can make the page simulate.
        let last_known_step = session.commands().last().map_or(0, |placed| placed.step).max(session.position());
        if step != session.position() && step <= last_known_step + crate::cause::EVENTS_MAX {
            session.seek(step);
        }
        self.explain(Some(topic), session).is_some()
    }

    /// Drops the explanation if the run has changed or the user has left the panel. It survives a visit to the *Share*
    /// panel, so that the shared link can include the question.
    pub fn close_if_outdated(&mut self, session: &Session, overlay: Overlay) {
        self.explanation.take_if(|explanation| {
            !matches!(overlay, Overlay::Why | Overlay::Share) || explanation.run_version != run_version(session)
        });
    }

    pub fn update(&mut self, msg: WhyMsg, session: &mut Session) -> Option<Effect> {
        match (msg, &mut self.explanation) {
            // Before the first event there is nothing to explain.
            (WhyMsg::Open, _) if session.position() == 0 => return Some(Effect::Show(Overlay::NextLeader)),
            (WhyMsg::AskNextLeader, Some(explanation)) => {
                ExactMoment::of(explanation.inquiry.session()).visit(session);
                return Some(Effect::Show(Overlay::NextLeader));
            }
            (WhyMsg::Open, _) => return self.explain(None, session).map(|()| Effect::Show(Overlay::Why)),
            (WhyMsg::Ask(topic), Some(explanation)) => {
                explanation.investigation = explanation.inquiry.investigate(topic)?;
                explanation.refusal = refusal_in(&explanation.investigation.chain, explanation.inquiry.session());
            }
            (WhyMsg::ShowAll(shows_all_events), Some(explanation)) => explanation.shows_all_events = shows_all_events,
            (WhyMsg::Continue, Some(explanation)) => explanation.investigation.advance(SLICE_EVENTS),
            (WhyMsg::Replay(index), Some(Explanation { investigation, .. })) => {
                let blame = investigation.chain.blame.as_ref()?;
                let causes = *blame.remedies().get(index)?;
                let branch_name = label!("branch-without", causes = cause_names(session, blame, causes));
                return Some(Effect::PlayBranch {
                    from: Some(blame.branch_step),
                    session: Box::new(investigation.replay_without(causes)?),
                    name: branch_name,
                });
            }
            (_, None) => {}
        }
        None
    }
}
