//! The stage's content during the [story](crate::lesson::story), the lesson that invents Raft step by step for an
//! online auction.
//!
//! The story plays ordinary runs, but must not show an idea, such as terms, before it has introduced it. So this source
//! wraps another, and reduces its content to the current [`Vocabulary`]. It also draws the clients as the auction's
//! [`Bidder`]s, and labels log entries with the prices that they bid.

use super::interface::{Side, Source};
use crate::app::common::view::replay::Transition;
use crate::app::panels::protocol_view::model::contents::{Contents, Widths, run_table};
use crate::app::panels::protocol_view::model::workspace::Arrangement;
use crate::app::stage::callout::view::content::Callout;
use crate::app::stage::chapter::model::content::Card;
use crate::app::stage::cluster::view::carried_entries::CarriedEntriesByMessage;
use crate::app::stage::cluster::view::clients::NamedClient;
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::node_table::view::columns::LogSpace;
use crate::app::stage::node_table::view::table::NodeTable;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::controls::{Controls, PlaybackControls};
use crate::app::stage::run::model::offer::Menu;
use crate::app::stage::run::model::protocol_view::Pane;
use crate::app::stage::story::model::card::story_card;
use crate::app::stage::story::model::menu::menu;
use crate::app::stage::story::view::badges::{add_highest_bids, add_remaining_times, with_story_badges};
use crate::app::stage::story::view::bidders::{bid_flights, mark_endless_wait, named_bidder, next_change_us};
use crate::app::stage::story::view::callout::story_callout;
use crate::app::stage::story::view::scene::{DRAWN_TIMEOUT_MAX_US, SceneSimplifier, with_prices};
use crate::app::stage::story::view::table::only_logs;
use crate::app::stage::timeline::view::content::Timeline;
use crate::lesson::StoryPlace;
use crate::lesson::challenge::{Check, Tool};
use crate::lesson::story::{Activity, Bidder, Flaw, Vocabulary};
use crate::report::narration::summary::Narration;
use crate::report::rpc::MessageId;
use crate::session::Session;
use std::rc::Rc;

pub struct StorySource<'a> {
    /// The source whose content is simplified: the run, or one node's view of it.
    pub base: Box<dyn Source + 'a>,
    pub context: RunContext<'a>,
    pub session: &'a Session,
    /// The student's current chapter, and the recorded part of a run (the clip) that it shows.
    pub story_place: StoryPlace<'a>,
}

impl StorySource<'_> {
    /// The ideas that the story has introduced so far.
    const fn vocabulary(&self) -> Vocabulary {
        self.story_place.clip.vocabulary
    }

    /// The node table, reduced to the logs. While the run is paused, it marks what the last event changed.
    fn table(&self, space: LogSpace) -> NodeTable {
        let transition = if self.context.is_moving { None } else { Transition::last(self.session) };
        let (previous_state, has_votes) = (transition.as_ref().map(|transition| &transition.before), false);
        only_logs(run_table(self.context, self.session, previous_state, space, has_votes), self.session.sim())
    }

    /// The bidders are hidden when two runs are side by side, because each picture is then too small for them.
    const fn shows_bidders(&self) -> bool {
        self.context.compared_run.is_none()
    }

    /// Whether the run is paused in a state where the cluster makes no progress, and the chapter is about that flaw: it
    /// either asks the student to cause it (an attack), or demonstrates it.
    fn is_paused_at_stall(&self) -> bool {
        let is_chapter_about = |flaw| match &self.story_place.chapter.activity {
            Activity::Attack { challenge, .. } => challenge.goal.contains(&Check::Flaw(flaw)),
            _ => self.story_place.clip.flaw == Some(flaw),
        };
        !self.context.is_moving
            && [Flaw::Stuck, Flaw::NoWinner].into_iter().any(|flaw| is_chapter_about(flaw) && flaw.holds(self.session))
    }

    /// Whether each timer is labelled with its remaining time. That is for the story's chapters on heartbeats and
    /// terms, whose failures depend on timing, and only while playback rests.
    fn shows_time_left(&self) -> bool {
        let has_short_timeouts = self.session.base().protocol.longest_timeout_us() <= DRAWN_TIMEOUT_MAX_US;
        let is_paused = self.context.reached_beat().is_some() || !self.context.is_moving;
        has_short_timeouts
            && is_paused
            && !self.story_place.story.is_tour()
            && self.shows_bidders()
            && [Vocabulary::Heartbeats, Vocabulary::Terms].contains(&self.vocabulary())
    }
}

impl Source for StorySource<'_> {
    fn scene(&self, side: Side) -> Option<Scene> {
        let mut scene = SceneSimplifier::new(self.session, self.vocabulary(), self.context.viewer())
            .simplify(self.base.scene(side)?);
        if self.shows_bidders() {
            scene.flights.extend(bid_flights(self.session, self.vocabulary()).into_iter().map(Rc::new));
        }
        // One node's view and the preview of a new cluster keep their own badges. Otherwise the story's replace them.
        let session = side
            .session(self.context)
            .filter(|_| self.context.viewer().is_none() && !self.context.view_state.is_setting_up());
        let Some(session) = session else { return Some(scene) };
        let keeps_tally = side == Side::Main && self.context.refers_to_votes();
        let mut scene = with_story_badges(scene, session, self.vocabulary(), keeps_tally);
        if self.shows_time_left() {
            add_remaining_times(&mut scene, session);
        }
        if let Some(beat) = self.context.reached_beat() {
            add_highest_bids(&mut scene, beat, session);
        }
        Some(scene)
    }

    fn clients(&self) -> Vec<NamedClient> {
        let is_selectable =
            self.context.challenge_attempt().is_some_and(|attempt| attempt.challenge.tools.contains(&Tool::Write));
        let to_client = |bidder: Bidder| NamedClient {
            is_referenced: self.context.shown_beat().is_some_and(|beat| beat.client == Some(bidder as u8)),
            is_selectable,
            ..named_bidder(self.session, bidder, self.story_place)
        };
        let mut clients: Vec<_> = Bidder::ALL.into_iter().filter(|_| self.shows_bidders()).map(to_client).collect();
        if self.is_paused_at_stall() {
            clients.iter_mut().for_each(mark_endless_wait);
        }
        clients
    }

    fn menu(&self) -> Option<Menu> {
        menu(self.context, self.session, self.vocabulary())
    }

    fn next_change_us(&self) -> Option<u64> {
        next_change_us(self.session)
    }

    fn callout(&self) -> Option<Callout> {
        // The speech bubble is hidden while the user has something selected.
        let is_shown = self.context.view_state.selected.is_none() && self.context.shows_callout(self.session);
        is_shown.then(|| story_callout(self.session, self.vocabulary())).flatten()
    }

    fn pauses_at_decisions(&self) -> bool {
        self.base.pauses_at_decisions()
    }

    fn is_narrated(&self) -> bool {
        self.base.is_narrated()
    }

    fn carried_entries(&self) -> CarriedEntriesByMessage {
        with_prices(self.base.carried_entries(), self.session)
    }

    fn delivered_since(&self, position: u64) -> Vec<MessageId> {
        self.base.delivered_since(position)
    }

    fn arrangement(&self, screen_rem: (f64, f64)) -> Arrangement {
        self.base.arrangement(screen_rem)
    }

    fn panel_contents(&self, is_pane_shown: &dyn Fn(Pane) -> bool, widths: Widths) -> Contents {
        let table = match self.context.viewer() {
            Some(_) => self.base.panel_contents(is_pane_shown, widths).table,
            None => is_pane_shown(Pane::State).then(|| Rc::new(self.table(widths.table_space))),
        };
        Contents { table, ..Contents::default() }
    }

    /// The narration is not displayed, because the chapter's card replaces it, but its length still paces playback.
    fn narration(&self) -> Option<Narration> {
        self.base.narration()
    }

    fn chapter_card(&self, _narration: &Narration) -> Option<Card> {
        story_card(self.context)
    }

    fn timeline(&self) -> Option<Timeline> {
        None
    }

    /// Offers neither the protocol view nor the timeline, which would show terms and leaders before the story
    /// introduces them.
    fn controls(&self) -> Controls {
        Controls { hides_transport: true, ..Controls::default() }
    }

    fn playback_controls(&self) -> PlaybackControls {
        self.base.playback_controls()
    }
}
