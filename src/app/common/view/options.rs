//! The options with which *Set up* repeats a run, and their names.

use crate::label;
use crate::raft::classic::Reads;
use crate::raft::{Family, ProtocolSettings};
use crate::scenario::Run;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RunOption {
    PreVote,
    CheckQuorum,
    NoOp,
    LocalReads,
}

impl RunOption {
    /// A KRaft leader always begins its epoch with a record, and serves no reads.
    pub const fn all_of(family: Family) -> &'static [Self] {
        match family {
            Family::Classic => &[Self::PreVote, Self::CheckQuorum, Self::NoOp, Self::LocalReads],
            Family::KRaft => &[Self::PreVote, Self::CheckQuorum],
        }
    }

    pub fn is_on(self, protocol: &ProtocolSettings) -> bool {
        match (self, protocol) {
            (Self::PreVote, _) => protocol.has_pre_vote(),
            (Self::CheckQuorum, _) => protocol.has_check_quorum(),
            (Self::NoOp, ProtocolSettings::Classic(raft)) => raft.rules.no_op,
            (Self::LocalReads, ProtocolSettings::Classic(raft)) => raft.reads == Reads::Local,
            (Self::NoOp | Self::LocalReads, ProtocolSettings::KRaft(_)) => false,
        }
    }

    /// The same cluster as a new run, with this option the other way round.
    pub fn toggled_in(self, run: &Run) -> Run {
        let mut run = run.at_start(run.seed).into_new_run();
        let is_on = !self.is_on(&run.protocol);
        match (self, &mut run.protocol) {
            (Self::PreVote, ProtocolSettings::Classic(raft)) => raft.rules.pre_vote = is_on,
            (Self::PreVote, ProtocolSettings::KRaft(kraft)) => kraft.rules.pre_vote = is_on,
            (Self::CheckQuorum, ProtocolSettings::Classic(raft)) => raft.rules.check_quorum = is_on,
            (Self::CheckQuorum, ProtocolSettings::KRaft(kraft)) => kraft.rules.check_quorum = is_on,
            (Self::NoOp, ProtocolSettings::Classic(raft)) => raft.rules.no_op = is_on,
            (Self::LocalReads, ProtocolSettings::Classic(raft)) => {
                raft.reads = if is_on { Reads::Local } else { Reads::Index };
            }
            (Self::NoOp | Self::LocalReads, ProtocolSettings::KRaft(_)) => {}
        }
        run
    }

    /// Its name within a sentence.
    pub fn name(self) -> String {
        match self {
            Self::PreVote => "PreVote".to_owned(),
            Self::CheckQuorum => "CheckQuorum".to_owned(),
            Self::NoOp => label!("option-no-op"),
            Self::LocalReads => label!("option-local-reads"),
        }
    }

    pub fn menu_text(self) -> String {
        match self {
            Self::PreVote | Self::CheckQuorum => self.name(),
            Self::NoOp => label!("option-no-op-item"),
            Self::LocalReads => label!("option-local-reads-item"),
        }
    }
}

/// Names the options that differ from the protocol's usual ones, as in "Raft with PreVote". Raft has them off, and KRaft
/// on.
pub fn changed_options(protocol: &ProtocolSettings) -> Option<String> {
    let is_kraft = protocol.family() == Family::KRaft;
    let options = RunOption::all_of(protocol.family()).iter().filter(|option| option.is_on(protocol) != is_kraft);
    let names =
        options.map(|option| option.name()).reduce(|list, next| label!("name-list", list = list, next = next))?;
    Some(label!(if is_kraft { "options-kraft-without" } else { "options-raft-with" }, options = names))
}
