//! A run in the story, limited to the ideas and the words that have been introduced.

use super::interface::{Side, Source};
use crate::app::common::view::replay::Transition;
use crate::app::common::view::rpc::MessageId;
use crate::app::panels::protocol_view::model::panels::{Contents, Widths, run_table};
use crate::app::panels::protocol_view::model::workspace::Arrangement;
use crate::app::stage::chapter::model::content::Card;
use crate::app::stage::cluster::view::badges::Badges;
use crate::app::stage::cluster::view::cargo::Cargoes;
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::narration::view::summary::Narration;
use crate::app::stage::node_table::view::columns::Room;
use crate::app::stage::node_table::view::table::NodeTable;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::controls::{Controls, Playback};
use crate::app::stage::run::model::panes::Pane;
use crate::app::stage::story::model::story_card;
use crate::app::stage::story::view::badges::story_badges;
use crate::app::stage::story::view::events::story_events;
use crate::app::stage::story::view::scene::Retelling;
use crate::app::stage::story::view::table::only_logs;
use crate::app::stage::timeline::view::content::Timeline;
use crate::app::stage::timeline::view::events::TimelineEvent;
use crate::app::stage::toolbar::model::{Tools, button};
use crate::label;
use crate::lesson::StoryPlace;
use crate::lesson::challenge::Tool;
use crate::lesson::story::Vocabulary;
use crate::session::Session;
use std::rc::Rc;

pub struct StorySource<'a> {
    /// The source that the story retells: the run, or a node's view of it.
    pub base: Box<dyn Source + 'a>,
    pub run: RunContext<'a>,
    pub session: &'a Session,
    pub place: StoryPlace<'a>,
}

impl StorySource<'_> {
    const fn vocabulary(&self) -> Vocabulary {
        self.place.clip.vocabulary
    }

    fn table(&self, room: Room) -> NodeTable {
        let last = if self.run.is_moving { None } else { Transition::last(self.session) };
        let before = last.as_ref().map(|last| &last.before);
        only_logs(run_table(self.run, self.session, before, room, false), self.session.sim())
    }

    fn hint(&self) -> Option<String> {
        let usual = self.run.toolbar_hint()?;
        let asks_for_server = !self.run.toolbar.has_refusal() && self.vocabulary() < Vocabulary::Roles;
        Some(if asks_for_server { label!("story-select-server") } else { usual })
    }
}

impl Source for StorySource<'_> {
    fn scene(&self, side: Side) -> Option<Scene> {
        let scene = self.base.scene(side)?;
        Some(Retelling::new(self.session, self.vocabulary(), self.run.viewer()).scene(scene))
    }

    fn badges(&self, side: Side) -> Vec<Badges> {
        match side.session(self.run).filter(|_| self.run.viewer().is_none() && !self.run.look.is_setting_up()) {
            Some(session) => story_badges(session, self.vocabulary(), side == Side::Main && self.run.refers_to_votes()),
            None => self.base.badges(side),
        }
    }

    fn cargoes(&self) -> Cargoes {
        self.base.cargoes()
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

    /// The card replaces it on screen, but its length still paces the playback.
    fn narration(&self) -> Option<Narration> {
        self.base.narration()
    }

    fn card(&self, _narration: &Narration) -> Option<Card> {
        story_card(self.run)
    }

    fn timeline(&self) -> Option<Timeline> {
        self.base.timeline()
    }

    fn events(&self) -> Option<Vec<TimelineEvent>> {
        Some(if self.run.beside.is_some() { Vec::new() } else { story_events(self.session, self.place.clip) })
    }

    fn tools(&self) -> Tools {
        let Some(attempt) = self.run.attempt() else { return self.base.tools() };
        let sim = self.session.sim();
        // Before terms, the story has no rule for two primaries that meet.
        let forbids_healing = self.vocabulary() < Vocabulary::Terms && sim.groups().last() > 0;
        let tools = attempt.challenge.tools.iter().filter(|&&tool| !(forbids_healing && tool == Tool::Partition));
        Tools { buttons: tools.map(|&tool| button(tool, sim)).collect(), hint: self.hint() }
    }

    /// The protocol view and the timeline's bar would show terms and leaders before the story introduces them.
    fn controls(&self) -> Controls {
        Controls { has_selectable_entries: self.base.controls().has_selectable_entries, ..Controls::default() }
    }

    fn playback(&self) -> Playback {
        self.base.playback()
    }
}
