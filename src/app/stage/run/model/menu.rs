//! Adapts a subject's menu to the open challenge.

use super::context::RunContext;
use super::effect::Effect;
use crate::app::stage::cluster::model::actions::{self, Chosen, Menu};
use crate::label;
use crate::lesson::challenge::Tool;
use crate::sim::Command;

impl RunContext<'_> {
    /// The menu of a subject, without the actions that an open challenge does not allow.
    pub(crate) fn menu(&self, chosen: Chosen) -> Option<Menu> {
        let session = self.session?;
        let mut menu = actions::menu(session, chosen)?;
        if let Some(attempt) = self.attempt() {
            let is_allowed =
                |act| actions::commands(session, act).into_iter().all(|it| attempt.challenge.allows(it.into()));
            menu.rows.retain(|row| row.act.is_none_or(is_allowed));
        }
        Some(menu)
    }

    /// Further rows of a node's menu: *Disks*, and the actions of *All details* that an open challenge allows.
    pub(crate) fn extra_rows(&self, chosen: Chosen) -> Vec<(String, char, Effect)> {
        let (Chosen::Node(replica), Some(session)) = (chosen, self.session) else { return Vec::new() };
        let mut rows = Vec::new();
        if let Some(attempt) = self.attempt().filter(|_| session.sim().replica(replica).is_some()) {
            let clock = |percent: u32, key| {
                (
                    label!("challenge-clock", percent = percent),
                    key,
                    Command::SetClock { replica, rate_ppm: percent * 10_000 },
                )
            };
            let all = [
                (label!("details-shut-down"), 'D', actions::shutdown(replica)),
                (label!("details-take-a-snapshot"), 'P', Command::TakeSnapshot { replica }),
                clock(25, 'L'),
                clock(400, 'F'),
            ];
            let allowed = all.into_iter().filter(|&(.., command)| attempt.challenge.allows(command.into()));
            rows.extend(allowed.map(|(text, key, command)| (text, key, Effect::Perform(vec![command.into()]))));
        }
        if self.offers_actions() && self.allows_any(&[Tool::Durations, Tool::SyncInterval, Tool::Backup]) {
            rows.push((label!("disks-menu"), 'K', Effect::ShowDisk(Some(replica))));
        }
        rows
    }
}
