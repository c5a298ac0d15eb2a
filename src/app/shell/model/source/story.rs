//! The stage's content during the [story](crate::lesson::story), the lesson that invents Raft step by step for an
//! online auction.
//!
//! The story plays ordinary runs, but must not show an idea, such as terms, before it has introduced it. So this source
//! wraps another, and reduces its content to the current [`Vocabulary`]. It also draws the clients as the auction's
//! [`Bidder`]s, and labels log entries with the prices that they bid.

use super::interface::{Side, Source};
use crate::app::common::view::replay::Transition;
use crate::app::common::view::rpc::MessageId;
use crate::app::panels::protocol_view::model::panels::{Contents, Widths, run_table};
use crate::app::panels::protocol_view::model::workspace::Arrangement;
use crate::app::stage::callout::view::content::Callout;
use crate::app::stage::chapter::model::content::Card;
use crate::app::stage::cluster::view::badges::Badges;
use crate::app::stage::cluster::view::cargo::Cargoes;
use crate::app::stage::cluster::view::clients::NamedClient;
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::narration::view::summary::Narration;
use crate::app::stage::node_table::view::columns::LogSpace;
use crate::app::stage::node_table::view::table::NodeTable;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::controls::{Controls, Playback};
use crate::app::stage::run::model::offer::Menu;
use crate::app::stage::run::model::panes::Pane;
use crate::app::stage::story::model::card::story_card;
use crate::app::stage::story::model::menu::menu;
use crate::app::stage::story::view::badges::{add_times, story_badges};
use crate::app::stage::story::view::bidders::{bid_flights, mark_endless_wait, named_bidder, next_change_us};
use crate::app::stage::story::view::callout::story_callout;
use crate::app::stage::story::view::scene::{Retelling, TAKEOVER_MAX_US, with_prices};
use crate::app::stage::story::view::table::only_logs;
use crate::app::stage::timeline::view::content::Timeline;
use crate::lesson::StoryPlace;
use crate::lesson::challenge::{Check, Tool};
use crate::lesson::story::{Activity, Bidder, Flaw, Vocabulary};
use crate::session::Session;
use std::rc::Rc;

pub struct StorySource<'a> {
    /// The source whose content is simplified: the run, or one node's view of it.
    pub base: Box<dyn Source + 'a>,
    pub run: RunContext<'a>,
    pub session: &'a Session,
    /// The student's current chapter, and the recorded part of a run (the clip) that it shows.
    pub place: StoryPlace<'a>,
}

impl StorySource<'_> {
    /// The ideas that the story has introduced so far.
    const fn vocabulary(&self) -> Vocabulary {
        self.place.clip.vocabulary
    }

    /// The node table, reduced to the logs. While the run is paused, it marks what the last event changed.
    fn table(&self, room: LogSpace) -> NodeTable {
        let last = if self.run.is_moving { None } else { Transition::last(self.session) };
        let (before, has_votes) = (last.as_ref().map(|last| &last.before), false);
        only_logs(run_table(self.run, self.session, before, room, has_votes), self.session.sim())
    }

    /// Whether the bidders are drawn. Two runs side by side leave no room for them.
    const fn has_bidders(&self) -> bool {
        self.run.beside.is_none()
    }

    /// Whether the run is paused in a state where the cluster makes no progress, and the chapter is about that flaw: it
    /// either asks the student to cause it (an attack), or demonstrates it.
    fn has_bidding_stopped(&self) -> bool {
        let is_subject = |flaw| match &self.place.chapter.activity {
            Activity::Attack { challenge, .. } => challenge.goal.contains(&Check::Flaw(flaw)),
            _ => self.place.clip.flaw == Some(flaw),
        };
        !self.run.is_moving
            && [Flaw::Stuck, Flaw::NoWinner].into_iter().any(|it| is_subject(it) && it.holds(self.session))
    }

    /// Whether each timer is labelled with its remaining time. That is for the chapters on heartbeats and terms, whose
    /// failures depend on timing, and only while playback rests.
    fn shows_times(&self) -> bool {
        let has_timeouts = self.session.base().protocol.longest_timeout_us() <= TAKEOVER_MAX_US;
        let is_still = self.run.reached_beat().is_some() || !self.run.is_moving;
        has_timeouts
            && is_still
            && self.has_bidders()
            && [Vocabulary::Heartbeats, Vocabulary::Terms].contains(&self.vocabulary())
    }
}

impl Source for StorySource<'_> {
    fn scene(&self, side: Side) -> Option<Scene> {
        let mut scene =
            Retelling::new(self.session, self.vocabulary(), self.run.viewer()).scene(self.base.scene(side)?);
        if self.has_bidders() {
            scene.flights.extend(bid_flights(self.session, self.vocabulary()).into_iter().map(Rc::new));
        }
        Some(scene)
    }

    fn badges(&self, side: Side) -> Vec<Badges> {
        let session = side.session(self.run).filter(|_| self.run.viewer().is_none() && !self.run.look.is_setting_up());
        let Some(session) = session else { return self.base.badges(side) };
        let mut badges = story_badges(session, self.vocabulary(), side == Side::Main && self.run.refers_to_votes());
        if let Some(scene) = self.shows_times().then(|| self.base.scene(side)).flatten() {
            add_times(&mut badges, &scene, session, self.vocabulary());
        }
        badges
    }

    fn clients(&self) -> Vec<NamedClient> {
        let is_selectable = self.run.attempt().is_some_and(|attempt| attempt.challenge.tools.contains(&Tool::Write));
        let client = |bidder: Bidder| NamedClient {
            is_referenced: self.run.reached_beat().is_some_and(|beat| beat.client == Some(bidder as u8)),
            is_selectable,
            ..named_bidder(self.session, bidder, self.vocabulary())
        };
        let mut clients: Vec<_> = Bidder::ALL.into_iter().filter(|_| self.has_bidders()).map(client).collect();
        if self.has_bidding_stopped() {
            clients.iter_mut().for_each(mark_endless_wait);
        }
        clients
    }

    fn menu(&self) -> Option<Menu> {
        menu(self.run, self.session, self.vocabulary())
    }

    fn next_change_us(&self) -> Option<u64> {
        next_change_us(self.session)
    }

    fn callout(&self) -> Option<Callout> {
        let is_shown = self.run.look.chosen.is_none() && self.run.shows_callout(self.session);
        is_shown.then(|| story_callout(self.session, self.vocabulary())).flatten()
    }

    fn pauses_at_decisions(&self) -> bool {
        self.base.pauses_at_decisions()
    }

    fn cargoes(&self) -> Cargoes {
        with_prices(self.base.cargoes(), self.session)
    }

    fn delivered_since(&self, position: u64) -> Vec<MessageId> {
        self.base.delivered_since(position)
    }

    fn filtered_messages(&self) -> usize {
        self.base.filtered_messages()
    }

    fn arrangement(&self, screen: (f64, f64)) -> Arrangement {
        self.base.arrangement(screen)
    }

    fn contents(&self, shows: &dyn Fn(Pane) -> bool, widths: Widths) -> Contents {
        let table = match self.run.viewer() {
            Some(_) => self.base.contents(shows, widths).table,
            None => shows(Pane::State).then(|| Rc::new(self.table(widths.table))),
        };
        Contents { table, ..Contents::default() }
    }

    /// The narration is not displayed, because the chapter's card replaces it, but its length still paces playback.
    fn narration(&self) -> Option<Narration> {
        self.base.narration()
    }

    fn card(&self, _narration: &Narration) -> Option<Card> {
        story_card(self.run)
    }

    fn timeline(&self) -> Option<Timeline> {
        None
    }

    /// Offers neither the protocol view nor the timeline, which would show terms and leaders before the story
    /// introduces them.
    fn controls(&self) -> Controls {
        Controls { hides_footer: true, ..Controls::default() }
    }

    fn playback(&self) -> Playback {
        self.base.playback()
    }
}
