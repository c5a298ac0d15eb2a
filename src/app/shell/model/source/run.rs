//! The stage's usual content: the whole cluster of a simulated run, in the sandbox or a lesson.

use super::interface::{Side, Source};
use crate::app::common::view::rpc::MessageId;
use crate::app::panels::executor::model::ModeComparison;
use crate::app::panels::outcomes::model::Sampling;
use crate::app::panels::protocol_view::model::panels::{Contents, Widths};
use crate::app::panels::protocol_view::model::workspace::{Arrangement, arrange_run};
use crate::app::stage::callout::view::content::Callout;
use crate::app::stage::chapter::model::card::card;
use crate::app::stage::chapter::model::content::Card;
use crate::app::stage::chapter::model::majorities::bands;
use crate::app::stage::cluster::view::badges::{Badges, badges};
use crate::app::stage::cluster::view::bands::Band;
use crate::app::stage::cluster::view::cargo::{Cargoes, cargoes};
use crate::app::stage::cluster::view::clients::NamedClient;
use crate::app::stage::cluster::view::receipts::named_clients;
use crate::app::stage::cluster::view::scene::{Scene, scene};
use crate::app::stage::narration::model::narrate;
use crate::app::stage::narration::view::summary::Narration;
use crate::app::stage::node_table::view::run::{Request, node_table};
use crate::app::stage::node_table::view::table::NodeTable;
use crate::app::stage::run::model::comparison::ComparedRun;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::controls::{Controls, Playback};
use crate::app::stage::run::model::panes::Pane;
use crate::app::stage::steps::view::list::{ListedStep, StepFilter, listed_steps};
use crate::app::stage::timeline::view::content::Timeline;
use crate::app::stage::timeline::view::reigns::{leadership_timeline, other_branches};
use crate::app::stage::toolbar::model::{Tools, buttons};
use crate::session::Session;
use crate::sim::TraceEventKind;
use std::rc::Rc;

pub struct RunSource<'a> {
    pub run: RunContext<'a>,
    /// The cluster that is being set up, which replaces the run in the scene.
    pub preview: Option<&'a Session>,
    /// The data of the pane that compares executor modes.
    pub modes: &'a ModeComparison,
    /// The estimated share of each outcome of an election.
    pub sampling: &'a Sampling,
}

impl RunSource<'_> {
    fn main_scene(&self) -> Option<Scene> {
        if let Some(preview) = self.preview {
            return Some(scene(preview).at_rest());
        }
        let session = self.run.session?;
        let mut scene = scene(session).without(self.run.look.hidden);
        // A lesson shows a client only once its run has one.
        scene.client.take_if(|_| self.run.school.course().is_some() && session.sim().clients().is_empty());
        Some(scene)
    }
}

impl Source for RunSource<'_> {
    fn scene(&self, side: Side) -> Option<Scene> {
        match side {
            Side::Main => self.main_scene(),
            Side::Compared => self.run.beside.map(ComparedRun::cluster_scene),
        }
    }

    fn badges(&self, side: Side) -> Vec<Badges> {
        match (side, side.session(self.run)) {
            (Side::Main, Some(session)) if !self.run.look.is_setting_up() => {
                badges(session, self.run.refers_to_votes())
            }
            (Side::Compared, Some(session)) => badges(session, false),
            _ => Vec::new(),
        }
    }

    fn clients(&self) -> Vec<NamedClient> {
        let session = self.run.session.filter(|_| self.run.references().is_some_and(|it| it.has_receipts));
        let referenced = self.run.reached_beat().and_then(|beat| beat.client);
        session.map(|session| named_clients(session.sim(), referenced)).unwrap_or_default()
    }

    fn groups(&self) -> Vec<Band> {
        self.run
            .school
            .course()
            .zip(self.run.session)
            .map(|(course, session)| bands(course, session))
            .unwrap_or_default()
    }

    fn callout(&self) -> Option<Callout> {
        Callout::last(self.run.session.filter(|session| self.run.shows_callout(session))?)
    }

    fn pauses_at_decisions(&self) -> bool {
        self.run.is_free_run() && self.run.beside.is_none()
    }

    fn cargoes(&self) -> Cargoes {
        self.run.session.map(cargoes).unwrap_or_default()
    }

    fn delivered_since(&self, position: u64) -> Vec<MessageId> {
        let Some(session) = self.run.session else { return Vec::new() };
        let steps = session.recent().filter(|&(step, _)| step > position && step <= session.begun());
        let delivered = steps.flat_map(|(_, trace)| trace).filter_map(|event| match event.what {
            TraceEventKind::Delivered { from, number, .. } => Some((from, event.replica, number)),
            _ => None,
        });
        delivered.collect()
    }

    fn filtered_messages(&self) -> usize {
        let flights = self.run.session.into_iter().flat_map(|session| session.sim().flights());
        flights.filter(|(_, flight)| self.run.look.hidden.has(flight.message.summary().traffic() as usize)).count()
    }

    fn arrangement(&self, screen: (f64, f64)) -> Arrangement {
        arrange_run(self.run, screen)
    }

    fn contents(&self, shows: &dyn Fn(Pane) -> bool, widths: Widths) -> Contents {
        Contents::of(self.run, self.modes, self.sampling, shows, widths)
    }

    fn compared_table(&self, width_rem: f64) -> Option<NodeTable> {
        Some(node_table(self.run.beside?.session(), &Request { width_rem, ..Request::default() }))
    }

    fn narration(&self) -> Option<Narration> {
        narrate(self.run)
    }

    fn card(&self, narration: &Narration) -> Option<Card> {
        card(self.run, narration)
    }

    /// A lesson shows only the past, so that it does not reveal an answer.
    fn timeline(&self) -> Option<Timeline> {
        let session = self.run.session?;
        let reigns = match self.run.school.course() {
            Some(_) => leadership_timeline(session).until_now(session.playhead_us(), session.next_due_us()),
            None => leadership_timeline(session),
        };
        Some(Timeline { reigns: Rc::new(reigns), branches: other_branches(session), ..Timeline::default() })
    }

    /// Only the sandbox's simple view lists the steps. The protocol view has its own list, with every event.
    fn steps(&self) -> Option<Vec<ListedStep>> {
        let run = self.run;
        let session = run.session.filter(|_| run.is_sandbox() && !run.look.is_close)?;
        Some(listed_steps(session, StepFilter { has_last_event: !run.is_moving, has_future: !run.is_asking() }))
    }

    fn tools(&self) -> Tools {
        let Some(session) = self.run.session.filter(|_| self.run.offers_actions()) else { return Tools::default() };
        Tools { buttons: buttons(self.run, session.sim()), hint: self.run.toolbar_hint() }
    }

    fn controls(&self) -> Controls {
        Controls {
            has_view_switches: self.run.session.is_some() && !self.run.look.is_setting_up(),
            reveal_switch: self.run.look.viewpoint,
            has_narration_buttons: true,
            has_selectable_entries: true,
            has_first_difference: true,
            has_timeline_bar: true,
            // A lesson does not merge similar events, because its text may be about any one of them.
            groups_repeats: self.run.is_sandbox() && self.run.is_free_run() && !self.run.look.is_close,
            has_fitted_table: !self.run.look.is_close,
            hides_footer: false,
            is_by_hand: false,
        }
    }

    fn playback(&self) -> Playback {
        let (is_held, is_going) = (self.run.suspends_playback(), self.run.time.is_going());
        Playback {
            is_playing: is_going && !is_held,
            is_primary: !is_going && !is_held && !self.run.has_primary_action(),
            is_adaptive: true,
        }
    }
}
