//! The actions on a selected subject that are allowed at the moment.

use crate::app::stage::cluster::model::actions::{self, Chosen};
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::effect::Effect;
use crate::label;
use crate::lesson::challenge::Tool;
use crate::raft::ReplicaId;
use crate::sim::Command;

#[derive(Clone, Debug)]
pub struct Offer {
    pub text: String,
    /// The letter that selects it while the inspector has the focus.
    pub key: Option<char>,
    pub effect: Effect,
}

impl Offer {
    pub const fn new(text: String, effect: Effect) -> Self {
        Self { text, key: None, effect }
    }

    /// The kind by which a challenge allows it.
    pub fn kind(&self) -> Option<Tool> {
        let Effect::Perform(actions) = &self.effect else { return None };
        actions.iter().find_map(|&action| Tool::of(action))
    }
}

/// The kinds of action in *Disks*.
pub const DISK_TOOLS: [Tool; 3] = [Tool::Durations, Tool::SyncInterval, Tool::Backup];

/// Actions that are otherwise under *More*, but that a challenge can depend on.
fn challenge_actions(replica: ReplicaId) -> [(String, char, Vec<Command>); 4] {
    let clock = |percent: u32, key| {
        (
            label!("challenge-clock", percent = percent),
            key,
            vec![Command::SetClock { replica, rate_ppm: percent * 10_000 }],
        )
    };
    [
        (label!("details-shut-down"), 'D', vec![actions::shutdown(replica)]),
        (label!("details-take-a-snapshot"), 'P', vec![Command::TakeSnapshot { replica }]),
        clock(25, 'L'),
        clock(400, 'F'),
    ]
}

impl RunContext<'_> {
    /// Whether an open challenge, if there is one, allows all of these commands.
    pub(crate) fn allows(&self, commands: &[Command]) -> bool {
        self.attempt().is_none_or(|attempt| commands.iter().all(|&command| attempt.challenge.allows(command.into())))
    }

    pub(crate) fn actions_on(&self, subject: Chosen) -> Vec<Offer> {
        let Some(session) = self.session else { return Vec::new() };
        let node = if let Chosen::Node(id) = subject { Some(id) } else { None };
        let rows = actions::menu(session, subject).into_iter().flat_map(|menu| menu.rows);
        let usual = rows.filter_map(|row| Some((row.text, row.letter, actions::commands(session, row.act?))));
        let running = node.filter(|&id| self.attempt().is_some() && session.sim().replica(id).is_some());
        let disk = node.filter(|_| self.offers_actions() && self.allows_any(&DISK_TOOLS));
        usual
            .chain(running.into_iter().flat_map(challenge_actions))
            .filter(|(.., commands)| self.allows(commands))
            .map(|(text, key, commands)| Offer { text, key: Some(key), effect: Effect::perform(commands) })
            .chain(disk.map(|id| Offer {
                text: label!("disks-menu"),
                key: Some('K'),
                effect: Effect::ShowDisk(Some(id)),
            }))
            .collect()
    }
}
