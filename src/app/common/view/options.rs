//! The options with which *Set up* repeats a run, and the names of all options that a run has changed.

use crate::label;
use crate::raft::classic::{Backtracking, Reads, Revision, WhenRefused};
use crate::raft::kraft::{Bootstrap, VoterSource};
use crate::raft::{ExecutorMode, Family, ProtocolSettings};
use crate::report::wording::language;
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
        let mut run = run.at_start(run.seed).with_current_rules();
        let is_on = !self.is_on(&run.protocol);
        match (self, &mut run.protocol) {
            (Self::PreVote, ProtocolSettings::Classic(raft)) => raft.rules.pre_vote = is_on,
            (Self::PreVote, ProtocolSettings::KRaft(kraft)) => kraft.rules.pre_vote = is_on,
            (Self::CheckQuorum, ProtocolSettings::Classic(raft)) => {
                raft.rules.check_quorum = is_on;
                // A lease depends on CheckQuorum.
                if raft.reads == Reads::Lease {
                    raft.reads = Reads::default();
                }
            }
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

/// The names of the options that a run has, and a new cluster in the sandbox does not.
fn added_options(run: &Run) -> Vec<String> {
    let mut names = Vec::new();
    let (label_ids, snapshot_interval) = match &run.protocol {
        ProtocolSettings::Classic(raft) => {
            let options = RunOption::all_of(Family::Classic).iter().filter(|option| option.is_on(&run.protocol));
            names.extend(options.map(|option| option.name()));
            let label_ids = vec![
                (raft.reads == Reads::Log, "option-log-reads"),
                (raft.reads == Reads::Lease, "option-lease-reads"),
                // Under the older revisions, it was on without anybody choosing it.
                (raft.options.has_pipelining() && raft.options.revision() == Revision::Repairing, "option-pipelining"),
                (raft.backtracking == Backtracking::TermHint, "option-backtracking-by-term"),
                (raft.backtracking == Backtracking::TwoSidedHint, "option-backtracking-by-both-logs"),
                (raft.refused == WhenRefused::StepsDown, "option-candidates-step-down"),
            ];
            (label_ids, raft.snapshot_every)
        }
        ProtocolSettings::KRaft(kraft) => {
            let label_ids = vec![
                (kraft.voters_from == VoterSource::Configured, "option-static-quorum"),
                (kraft.voters_from == VoterSource::Upgradable, "option-upgradable-quorum"),
                (kraft.auto_join, "option-auto-join"),
            ];
            (label_ids, kraft.snapshot_every)
        }
    };
    let shared_label_ids = [
        (snapshot_interval > 0, "option-automatic-snapshots"),
        (run.client.mode == ExecutorMode::OnePoll, "option-one-poll-event"),
    ];
    let chosen_label_ids = label_ids.into_iter().chain(shared_label_ids).filter(|&(is_on, _)| is_on);
    names.extend(chosen_label_ids.map(|(_, label_id)| label!(label_id)));
    names
}

/// The names of the options that a new cluster in the sandbox has, and a run does not. Raft starts with none.
fn removed_options(protocol: &ProtocolSettings) -> Vec<String> {
    let ProtocolSettings::KRaft(kraft) = protocol else { return Vec::new() };
    let options = RunOption::all_of(protocol.family()).iter().filter(|option| !option.is_on(protocol));
    let discovery = (kraft.bootstrap != Bootstrap::Voters).then(|| label!("option-leader-discovery"));
    options.map(|option| option.name()).chain(discovery).collect()
}

/// Names the options that differ from those of a new cluster, as in "Raft with PreVote". Those that are turned off get a
/// line of their own. An option is any setting that is chosen rather than typed as a number, and automatic snapshots.
///
/// If the run also changes rules, the lines follow a notice such as "not Raft", and so omit the protocol's name.
pub fn changed_options(run: &Run, has_changed_rules: bool) -> Option<String> {
    let protocol = language().terminology_of(run.protocol.family()).protocol;
    let line = |(label_id, names): (&str, Vec<String>)| {
        let options = names.into_iter().reduce(|list, next| label!("name-list", list = list, next = next))?;
        Some(label!(label_id, protocol = protocol, options = options))
    };
    let [with_id, without_id] = if has_changed_rules {
        ["view-changed-with", "view-changed-without"]
    } else {
        ["options-with", "options-without"]
    };
    let lists = [(with_id, added_options(run)), (without_id, removed_options(&run.protocol))];
    lists.into_iter().filter_map(line).reduce(|first, second| format!("{first}\n{second}"))
}

/// A setting that is typed as a number: the id of the message that names it, and its value as text.
pub type Setting = (&'static str, String);

/// The timeouts and the other numbers of a protocol.
pub fn protocol_numbers(protocol: &ProtocolSettings) -> Vec<Setting> {
    let milliseconds = |ms: u32| format!("{ms} ms");
    match protocol {
        ProtocolSettings::Classic(raft) => vec![
            ("given-election-timeout", format!("{}–{}", raft.election_min_ms, milliseconds(raft.election_max_ms))),
            ("given-heartbeat", milliseconds(raft.heartbeat_ms)),
            ("given-batch", raft.batch.to_string()),
            ("given-snapshot-interval", raft.snapshot_every.to_string()),
        ],
        ProtocolSettings::KRaft(kraft) => vec![
            ("given-election-timeout", milliseconds(kraft.election_timeout_ms)),
            ("given-fetch-timeout", milliseconds(kraft.fetch_timeout_ms)),
            ("given-request-timeout", milliseconds(kraft.request_timeout_ms)),
            ("given-linger", milliseconds(kraft.linger_ms)),
            ("given-snapshot-interval", kraft.snapshot_every.to_string()),
        ],
    }
}

/// The options of *Set up* that one run has and another does not, or the other way round.
pub fn differing_options(original: &Run, other: &Run) -> Vec<RunOption> {
    let options = RunOption::all_of(original.protocol.family()).iter().copied();
    options.filter(|option| option.is_on(&original.protocol) != option.is_on(&other.protocol)).collect()
}

/// The same cluster as a new run of another protocol. KRaft gets a dynamic quorum and bootstrap servers, without which
/// no node could be added, unless the nodes have custom initial states (`starts`).
pub fn with_protocol(base_run: &Run, family: Family) -> Run {
    let mut run = base_run.under(family).into_new_run();
    if let ProtocolSettings::KRaft(kraft) = &mut run.protocol
        && run.starts.is_empty()
    {
        (kraft.voters_from, kraft.bootstrap) = (VoterSource::Log, Bootstrap::Voters);
    }
    run
}

/// With the seed of Raft's usual cluster, a rival would time out during KRaft's first election.
const KRAFT_SEED: u64 = 36;

/// The cluster of a sandbox whose settings the user has not changed.
pub fn usual_sandbox(family: Family) -> Run {
    let raft = Run::newcomer();
    if family == Family::Classic { raft } else { with_protocol(&raft, family).at_start(KRAFT_SEED) }
}

/// The run that begins when a sandbox switches to the other protocol. One protocol's usual cluster becomes the other's,
/// and any other cluster keeps its seed.
pub fn switched_sandbox(initial_run: &Run) -> Run {
    let family = initial_run.protocol.family();
    let convert = |run: &Run| with_protocol(run, family.other());
    let converted_run = convert(initial_run);
    if converted_run == convert(&usual_sandbox(family)) { usual_sandbox(family.other()) } else { converted_run }
}
