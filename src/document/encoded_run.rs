//! The JSON form in which a run is saved in the browser or in a backup file. Each branch, an alternative history of the
//! run, is stored as a link.

use crate::order::Order;
use crate::scenario::link::{self, LinkError};
use crate::scenario::{
    Code, InputError, POSITION_MAX, Run, command_from_wire, command_to_wire, read_json, v1, validate_command,
};
use crate::session::{AuthorNote, BRANCHES_MAX, Fork, NoteAnchor, SavedBranch, Session};
use serde::de::IgnoredAny;
use serde::{Deserialize, Serialize};

/// Leaves room to number further branches without overflow.
const BRANCH_ID_MAX: u32 = u32::MAX / 2;

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct EncodedRun {
    /// The current branch comes first.
    raftwerk_branches: Vec<StoredBranch>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct StoredBranch {
    id: u32,
    name: String,
    fork: Option<StoredFork>,
    /// The number of steps that have been simulated.
    length: u64,
    link: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    note: Option<AuthorNote>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    note_anchor: Option<NoteAnchor>,
}

/// Where a branch leaves its parent `from`, and the action with which it does so.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct StoredFork {
    from: u32,
    step: u64,
    at_us: u64,
    command: v1::Command,
}

fn invalid_branches(code: Code, reason: &str) -> LinkError {
    InputError::new(code, "raftwerk_branches", reason).into()
}

impl StoredBranch {
    fn encode(SavedBranch { id, name, fork, length, run, author_note, note_anchor }: SavedBranch) -> Self {
        let fork = fork.map(|Fork { from, step, at_us, command }| StoredFork {
            from,
            step,
            at_us,
            command: command_to_wire(command),
        });
        Self { id, name, fork, length, link: run.to_link(), note: author_note, note_anchor }
    }

    fn decode(&self) -> Result<SavedBranch, LinkError> {
        let largest_id = self.id.max(self.fork.as_ref().map_or(0, |fork| fork.from));
        if largest_id > BRANCH_ID_MAX || self.length > POSITION_MAX {
            return Err(invalid_branches(Code::Range, "a branch id or length is too large"));
        }
        let run = Run::from_link(&self.link)?.ok_or(LinkError::Damaged)?;
        let fork = match self.fork {
            Some(StoredFork { from, step, at_us, ref command }) => {
                let action = command_from_wire(command)?;
                validate_command("fork.command", &action, run.extensions.capacity(run.replicas))?;
                Some(Fork { from, step, at_us, command: action })
            }
            None => None,
        };
        Ok(SavedBranch {
            id: self.id,
            name: self.name.clone(),
            fork,
            length: self.length,
            run,
            author_note: self.note.clone(),
            note_anchor: self.note_anchor,
        })
    }
}

impl EncodedRun {
    pub(crate) fn of(session: &Session) -> Self {
        Self { raftwerk_branches: session.save_branches().into_iter().map(StoredBranch::encode).collect() }
    }

    /// A run with one branch. The link is not checked.
    pub(crate) fn of_link(link: &str) -> Self {
        Self { raftwerk_branches: vec![StoredBranch { link: link.to_owned(), ..StoredBranch::default() }] }
    }

    /// Reads a backup file. `None` unless the text is JSON with the key `raftwerk_branches`.
    pub(crate) fn from_file(text: &str) -> Option<Result<Self, InputError>> {
        #[derive(Deserialize)]
        struct BackupProbe {
            raftwerk_branches: Option<IgnoredAny>,
        }
        serde_json::from_str::<BackupProbe>(text).ok()?.raftwerk_branches.map(|_| read_json("backup", text))
    }

    pub(crate) fn to_file(&self) -> String {
        serde_json::to_string_pretty(self).expect("plain data serializes")
    }

    /// The link fragment of the current branch.
    pub(crate) fn link(&self) -> &str {
        self.raftwerk_branches.first().map_or("", |branch| &branch.link)
    }

    /// The run of the current branch, if it is readable.
    pub(crate) fn run(&self) -> Option<Run> {
        Run::from_link(self.link()).ok()?
    }

    pub(crate) const fn branch_count(&self) -> usize {
        self.raftwerk_branches.len()
    }

    /// Whether every link is short enough to be opened again.
    pub(crate) fn fits_in_links(&self) -> bool {
        self.raftwerk_branches.iter().all(|branch| branch.link.len() <= link::FRAGMENT_MAX)
    }

    /// Whether this is the default cluster ([`Run::newcomer`]), with any seed, before its first step.
    pub(crate) fn is_blank(&self) -> bool {
        matches!(&self.raftwerk_branches[..], [branch] if branch.length == 0 && branch.name.is_empty() && branch.note.is_none())
            && self.run().is_some_and(|run| {
                run.position == 0 && Run::newcomer().at_start(run.seed) == run.rewound().into_new_run()
            })
    }

    /// Whether the two differ at most in the moment shown and in how far they have been played.
    pub(crate) fn has_same_edits(&self, other: &Self) -> bool {
        let rewind_branches = |encoded_run: &Self| {
            let rewind = |branch: SavedBranch| SavedBranch { length: 0, run: branch.run.rewound(), ..branch };
            let mut branches: Vec<_> = encoded_run.branches().ok()?.into_iter().map(rewind).collect();
            branches.order_by_key(|branch| branch.id);
            Some(branches)
        };
        self == other || rewind_branches(self).is_some_and(|our_branches| Some(our_branches) == rewind_branches(other))
    }

    /// Whether this run is a later state of `earlier_run`: a branch has the same settings, starts with the same
    /// actions, and has reached its position before any further action.
    pub(crate) fn continues(&self, earlier_run: &Run) -> bool {
        let settings_of = |run: &Run| {
            let mut start = run.at_start(run.seed);
            start.title.clear();
            start
        };
        let continues = |SavedBranch { run, length, .. }: &SavedBranch| {
            let Some(added_actions) = run.commands.strip_prefix(earlier_run.commands.as_slice()) else { return false };
            let common_end = added_actions.first().map_or(run.position.max(*length), |action| action.step);
            earlier_run.position <= common_end
                && run.chapters == earlier_run.chapters
                && settings_of(run) == settings_of(earlier_run)
        };
        self.branches().is_ok_and(|branches| branches.iter().any(continues))
    }

    /// Decodes and validates the branches. There is at least one.
    pub(crate) fn branches(&self) -> Result<Vec<SavedBranch>, LinkError> {
        if !(1..=BRANCHES_MAX).contains(&self.branch_count()) {
            return Err(invalid_branches(Code::Range, &format!("expected 1 to {BRANCHES_MAX} branches")));
        }
        let settings_of = |branch: &SavedBranch| branch.run.at_start(branch.run.seed);
        let mut branches: Vec<SavedBranch> = Vec::new();
        for stored_branch in &self.raftwerk_branches {
            let branch = stored_branch.decode()?;
            if branches.iter().any(|earlier| earlier.id == branch.id) {
                return Err(invalid_branches(Code::Contradiction, "two branches have the same id"));
            }
            if branches.first().is_some_and(|first| settings_of(first) != settings_of(&branch)) {
                return Err(invalid_branches(Code::Contradiction, "the branches have different settings"));
            }
            branches.push(branch);
        }
        Ok(branches)
    }
}
