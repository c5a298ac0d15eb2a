//! The binary layout of a run in a link. It uses postcard, lists only the settings that differ from the defaults, and
//! stores the commands in columns.
//!
//! `docs/reference/link-format.md` specifies every byte. The first byte says whether the rest is deflated, which is
//! done only if it saves space.
//!
//! The layout is frozen, and so are the `wire` types that it embeds: `Links`, `RaftClient`, `Start`, `Command`,
//! `Flight` and `Ending`.

use super::before_1_0::upgrade_link;
use super::bounds::at_most;
use super::convert::is_supported_version;
use super::wire::{self, Big};
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec_with_limit;
use serde::de::{Error, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize};
use std::fmt;

/// The maximum size of a decompressed payload, in bytes.
pub const UNPACKED_MAX: usize = 2 * 1024 * 1024;
/// The values of the first byte.
const PLAIN: u8 = 0;
const DEFLATED: u8 = 1;
/// The deflate level. Payloads are small, so a high level costs little time.
const DEFLATE_LEVEL: u8 = 9;

/// Why a payload cannot be decoded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PayloadError {
    /// Its format, behaviour revision or compression method is not supported.
    Unknown,
    /// It is malformed.
    Malformed,
    /// It exceeds the size limit.
    TooLarge,
}

/// Encodes a struct as a list of the fields that differ from their defaults, so that fields can be added later.
///
/// It defines an enum with one variant per field. `of` lists the changed fields, and `set` applies one. A field after
/// `and` is left out, because it has a list of its own.
macro_rules! sparse {
    ($options:ident of $wire:ident { $($name:ident($field:ident: $type:ty),)* } $(and $rest:ident)?) => {
        #[derive(Serialize, Deserialize)]
        enum $options { $($name($type),)* }

        impl $options {
            fn of(wire: &wire::$wire) -> Vec<Self> {
                let defaults = wire::$wire::default();
                // There is no `..`, so a new field causes a compile error here.
                let wire::$wire { $($field,)* $($rest: _)? } = wire;
                let mut changed = Vec::new();
                $(if *$field != defaults.$field { changed.push(Self::$name($field.clone())); })*
                changed
            }

            fn set(self, wire: &mut wire::$wire) {
                match self { $(Self::$name(value) => wire.$field = value,)* }
            }
        }
    };
}

sparse! {
    KRaftOption of KRaft {
        ElectionTimeout(election_timeout_ms: u32),
        FetchTimeout(fetch_timeout_ms: u32),
        ElectionBackoffMax(election_backoff_max_ms: u32),
        RequestTimeout(request_timeout_ms: u32),
        RetryBackoff(retry_backoff_ms: u32),
        FetchMaxWait(fetch_max_wait_ms: u32),
        Linger(linger_ms: u32),
        Observers(observers: Vec<u8>),
        ObserversFlush(observers_flush: bool),
        Bootstrap(bootstrap: wire::Bootstrap),
        VotersFrom(voters_from: wire::VoterSource),
        AutoJoin(auto_join: bool),
        Moved(moved: Vec<u8>),
        SnapshotEvery(snapshot_every: u32),
    } and rules
}

sparse! {
    KRaftRule of KRaftRules {
        PreVote(pre_vote: bool),
        CheckQuorum(check_quorum: bool),
        FetchedRefusesPreVote(fetched_refuses_pre_vote: bool),
        OneVote(one_vote: bool),
        VoteOnDisk(vote_on_disk: bool),
        CompareLogs(compare_logs: bool),
        OwnEpoch(own_epoch: bool),
        OnlyVoters(only_voters: bool),
        OneChange(one_change: bool),
    }
}

sparse! {
    ClassicOption of Classic {
        ElectionMin(election_min_ms: u32),
        ElectionMax(election_max_ms: u32),
        Heartbeat(heartbeat_ms: u32),
        Batch(batch: u8),
        Backtracking(backtracking: wire::Backtracking),
        Refused(refused: wire::Refused),
        Newcomers(newcomers: Vec<u8>),
        SnapshotEvery(snapshot_every: u32),
        SnapshotKeep(snapshot_keep: u32),
        SnapshotChunks(snapshot_chunks: u8),
        CatchUpRounds(catch_up_rounds: u8),
        Reads(reads: wire::Reads),
        LeaseDrift(lease_drift_percent: u8),
        SessionsMax(sessions_max: u8),
        Off(off: Vec<wire::ClassicSwitch>),
        Pipelining(pipelining: bool),
        Variants(variants: Vec<wire::Variant>),
        Quorum(quorum: Option<wire::Quorum>),
    } and rules
}

sparse! {
    ClassicRule of ClassicRules {
        PreVote(pre_vote: bool),
        CheckQuorum(check_quorum: bool),
        NoOp(no_op: bool),
        NoOpOnDemand(no_op_on_demand: bool),
    }
}

sparse! {
    DiskOption of Disk {
        SyncInterval(sync_interval_us: u32),
        Sync(sync_us: u32),
        Apply(apply_us: u32),
        Snapshot(snapshot_us: u32),
        SyncMode(sync_mode: wire::SyncMode),
    }
}

#[derive(Serialize, Deserialize)]
enum Protocol {
    Kraft(Vec<KRaftOption>, Vec<KRaftRule>),
    Classic(Vec<ClassicOption>, Vec<ClassicRule>),
}

/// The commands in columns, so that similar values are adjacent and compress well.
#[derive(Serialize, Deserialize)]
struct Commands {
    /// The steps since the previous command.
    #[serde(deserialize_with = "at_most::<100_000, _, _>")]
    steps: Vec<u64>,
    /// The microseconds since the previous command.
    #[serde(deserialize_with = "at_most::<100_000, _, _>")]
    times: Vec<u64>,
    #[serde(deserialize_with = "at_most::<100_000, _, _>")]
    commands: Vec<wire::Command>,
    /// For each command that interrupts a step, its index and the number of that step's executor tasks that precede it.
    #[serde(deserialize_with = "at_most::<100_000, _, _>")]
    within: Vec<(u32, u32)>,
    /// The indexes of the commands that were scheduled.
    #[serde(deserialize_with = "at_most::<100_000, _, _>")]
    planned: Vec<u32>,
    /// The indexes of the commands without a [check byte](wire::Placed::check), the hash that verifies their replay.
    #[serde(deserialize_with = "at_most::<100_000, _, _>")]
    unchecked: Vec<u32>,
    /// The check bytes of the others.
    #[serde(deserialize_with = "at_most::<100_000, _, _>")]
    checks: Vec<u8>,
}

/// The commands that are scheduled for a later time, in columns.
#[derive(Serialize, Deserialize)]
struct Plans {
    /// The microseconds since the previous scheduled command.
    #[serde(deserialize_with = "at_most::<100_000, _, _>")]
    times: Vec<u64>,
    #[serde(deserialize_with = "at_most::<100_000, _, _>")]
    commands: Vec<wire::Command>,
}

#[derive(Serialize, Deserialize)]
struct Chapter {
    position: u64,
    text: String,
    #[serde(deserialize_with = "at_most::<4, _, _>")]
    choices: Vec<String>,
}

/// Each section occurs at most once. An omitted section is empty or has its default value.
#[derive(Serialize, Deserialize)]
enum Section {
    Title(String),
    Names(#[serde(deserialize_with = "at_most::<25, _, _>")] Vec<String>),
    Links(wire::Links),
    RaftClient(wire::RaftClient),
    Starts(#[serde(deserialize_with = "at_most::<25, _, _>")] Vec<wire::Start>),
    Commands(Commands),
    Plans(Plans),
    Chapters(#[serde(deserialize_with = "at_most::<1_000, _, _>")] Vec<Chapter>),
    Moment {
        position: u64,
        tasks: u32,
        playhead_us: u64,
        digest: Option<u32>,
    },
    /// The correct answers: the index of a chapter and the index of its choice.
    Right(#[serde(deserialize_with = "at_most::<1_000, _, _>")] Vec<(u32, u8)>),
    Disk(Vec<DiskOption>),
    ReserveNodes(u8),
    /// The index of each chapter that says whether it hides its answer, and whether it does.
    HidesAnswer(#[serde(deserialize_with = "at_most::<1_000, _, _>")] Vec<(u32, bool)>),
    /// The index of each chapter with an answer in its author's words, and that answer.
    Answers(#[serde(deserialize_with = "at_most::<1_000, _, _>")] Vec<(u32, String)>),
    /// The index of each chapter with a chosen ending, and that ending.
    Endings(#[serde(deserialize_with = "at_most::<1_000, _, _>")] Vec<(u32, wire::Ending)>),
}

impl Section {
    const fn number(&self) -> u32 {
        match self {
            Self::Title(_) => 0,
            Self::Names(_) => 1,
            Self::Links(_) => 2,
            Self::RaftClient(_) => 3,
            Self::Starts(_) => 4,
            Self::Commands(_) => 5,
            Self::Plans(_) => 6,
            Self::Chapters(_) => 7,
            Self::Moment { .. } => 8,
            Self::Right(_) => 9,
            Self::Disk(_) => 10,
            Self::ReserveNodes(_) => 11,
            Self::HidesAnswer(_) => 12,
            Self::Answers(_) => 13,
            Self::Endings(_) => 14,
        }
    }
}

/// Deserialises the sections, and stops at the first duplicate, so that repeated sections cannot exhaust memory.
fn once_each<'de, D: Deserializer<'de>>(source: D) -> Result<Vec<Section>, D::Error> {
    struct SectionsVisitor;

    impl<'de> Visitor<'de> for SectionsVisitor {
        type Value = Vec<Section>;

        fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
            f.write_str("sections")
        }

        fn visit_seq<A: SeqAccess<'de>>(self, mut sequence: A) -> Result<Vec<Section>, A::Error> {
            let (mut sections, mut seen_section_bits) = (Vec::new(), 0u32);
            while let Some(section) = sequence.next_element::<Section>()? {
                let bit = 1 << section.number();
                if seen_section_bits & bit != 0 {
                    return Err(A::Error::custom("a section appears twice"));
                }
                seen_section_bits |= bit;
                sections.push(section);
            }
            Ok(sections)
        }
    }

    source.deserialize_seq(SectionsVisitor)
}

#[derive(Serialize, Deserialize)]
struct Layout {
    format: u16,
    behaviour: u16,
    protocol: Protocol,
    replicas: u8,
    seed: u64,
    #[serde(deserialize_with = "once_each")]
    sections: Vec<Section>,
}

/// The difference between each number and its predecessor.
fn deltas(numbers: impl Iterator<Item = u64>) -> Vec<u64> {
    let mut previous = 0u64;
    let delta = |number: u64| number.wrapping_sub(std::mem::replace(&mut previous, number));
    numbers.map(delta).collect()
}

/// The running sums, which reverse the delta encoding.
fn running_sums(differences: &[u64]) -> impl Iterator<Item = u64> {
    differences.iter().scan(0u64, |sum, difference| {
        *sum = sum.wrapping_add(*difference);
        Some(*sum)
    })
}

fn index_u32(index: usize) -> u32 {
    u32::try_from(index).unwrap_or(u32::MAX)
}

/// An optional field of the chapters: the index of each chapter that has it, and its value.
fn chapter_column<T>(chapters: &[wire::Chapter], field: fn(&wire::Chapter) -> Option<T>) -> Vec<(u32, T)> {
    (0..).zip(chapters).filter_map(|(index, chapter)| Some((index, field(chapter)?))).collect()
}

fn split_into_columns(commands: Vec<wire::Placed>) -> Commands {
    let mut columns = Commands {
        steps: deltas(commands.iter().map(|placed_command| placed_command.step.0)),
        times: deltas(commands.iter().map(|placed_command| placed_command.at_us.0)),
        commands: Vec::new(),
        within: Vec::new(),
        planned: Vec::new(),
        unchecked: Vec::new(),
        checks: Vec::new(),
    };
    for (index, placed_command) in commands.into_iter().enumerate() {
        let wire::Placed { step: _, tasks, at_us: _, command, is_planned, check } = placed_command;
        columns.commands.push(command);
        if tasks > 0 {
            columns.within.push((index_u32(index), tasks));
        }
        if is_planned {
            columns.planned.push(index_u32(index));
        }
        match check {
            Some(check) => columns.checks.push(check),
            None => columns.unchecked.push(index_u32(index)),
        }
    }
    columns
}

/// Returns `None` if the columns do not fit together.
fn join_columns(columns: Commands) -> Option<Vec<wire::Placed>> {
    let command_count = columns.commands.len();
    if columns.steps.len() != command_count
        || columns.times.len() != command_count
        || columns.unchecked.len() + columns.checks.len() != command_count
    {
        return None;
    }
    let (mut mid_step_commands, mut planned_indexes) =
        (columns.within.iter().peekable(), columns.planned.iter().peekable());
    let (mut unchecked_indexes, mut check_bytes) = (columns.unchecked.iter().peekable(), columns.checks.iter());
    let moments = running_sums(&columns.steps).zip(running_sums(&columns.times));
    let placed_commands =
        columns.commands.into_iter().zip(moments).enumerate().map(|(index, (command, (step, at_us)))| {
            let index = index_u32(index);
            wire::Placed {
                step: Big(step),
                tasks: mid_step_commands
                    .next_if(|&&(command_index, _)| command_index == index)
                    .map_or(0, |&(_, tasks)| tasks),
                at_us: Big(at_us),
                command,
                is_planned: planned_indexes.next_if_eq(&&index).is_some(),
                check: if unchecked_indexes.next_if_eq(&&index).is_some() { None } else { check_bytes.next().copied() },
            }
        });
    let placed_commands: Vec<wire::Placed> = placed_commands.collect();
    // Every index must refer to a command.
    let are_all_indexes_used =
        mid_step_commands.next().is_none() && planned_indexes.next().is_none() && unchecked_indexes.next().is_none();
    are_all_indexes_used.then_some(placed_commands)
}

fn into_layout(scenario: wire::Scenario) -> Layout {
    let wire::Scenario {
        format,
        behaviour,
        title,
        protocol,
        replicas,
        names,
        seed,
        links,
        raft_client,
        disk,
        reserve_nodes,
        starts,
        commands,
        plans,
        chapters,
        view: wire::View { position, tasks, playhead_us, digest },
    } = scenario;
    let mut sections = Vec::new();
    let mut add_if = |is_present: bool, section: Section| {
        if is_present {
            sections.push(section);
        }
    };
    add_if(!title.is_empty(), Section::Title(title));
    add_if(!names.is_empty(), Section::Names(names));
    add_if(links != wire::Links::default(), Section::Links(links));
    add_if(raft_client != wire::RaftClient::default(), Section::RaftClient(raft_client));
    add_if(!starts.is_empty(), Section::Starts(starts));
    add_if(!commands.is_empty(), Section::Commands(split_into_columns(commands)));
    let plan_time_deltas = deltas(plans.iter().map(|plan| plan.at_us.0));
    let planned_commands = plans.into_iter().map(|plan| plan.command).collect();
    add_if(!plan_time_deltas.is_empty(), Section::Plans(Plans { times: plan_time_deltas, commands: planned_commands }));
    let correct_choices = chapter_column(&chapters, |chapter| chapter.right);
    let hiding_choices = chapter_column(&chapters, |chapter| chapter.hides_answer);
    let answers = chapter_column(&chapters, |chapter| (!chapter.answer.is_empty()).then(|| chapter.answer.clone()));
    let endings = chapter_column(&chapters, |chapter| chapter.ending.clone());
    let chapter =
        |chapter: wire::Chapter| Chapter { position: chapter.position.0, text: chapter.text, choices: chapter.choices };
    add_if(!chapters.is_empty(), Section::Chapters(chapters.into_iter().map(chapter).collect()));
    add_if(
        position.0 > 0 || tasks > 0 || playhead_us.0 > 0 || digest.is_some(),
        Section::Moment { position: position.0, tasks, playhead_us: playhead_us.0, digest },
    );
    add_if(!correct_choices.is_empty(), Section::Right(correct_choices));
    add_if(!disk.is_default(), Section::Disk(DiskOption::of(&disk)));
    add_if(reserve_nodes > 0, Section::ReserveNodes(reserve_nodes));
    add_if(!hiding_choices.is_empty(), Section::HidesAnswer(hiding_choices));
    add_if(!answers.is_empty(), Section::Answers(answers));
    add_if(!endings.is_empty(), Section::Endings(endings));
    let protocol = match protocol {
        wire::Protocol::Kraft(kraft) => Protocol::Kraft(KRaftOption::of(&kraft), KRaftRule::of(&kraft.rules)),
        wire::Protocol::Classic(classic) => {
            Protocol::Classic(ClassicOption::of(&classic), ClassicRule::of(&classic.rules))
        }
    };
    Layout { format, behaviour, protocol, replicas, seed: seed.0, sections }
}

fn into_scenario(layout: Layout) -> Option<wire::Scenario> {
    let protocol = match layout.protocol {
        Protocol::Kraft(options, rules) => {
            let mut kraft = wire::KRaft::default();
            options.into_iter().for_each(|option| option.set(&mut kraft));
            rules.into_iter().for_each(|rule| rule.set(&mut kraft.rules));
            wire::Protocol::Kraft(kraft)
        }
        Protocol::Classic(options, rules) => {
            let mut classic = wire::Classic::default();
            options.into_iter().for_each(|option| option.set(&mut classic));
            rules.into_iter().for_each(|rule| rule.set(&mut classic.rules));
            wire::Protocol::Classic(classic)
        }
    };
    let mut scenario = wire::Scenario {
        format: layout.format,
        behaviour: layout.behaviour,
        title: String::new(),
        protocol,
        replicas: layout.replicas,
        names: Vec::new(),
        seed: Big(layout.seed),
        links: wire::Links::default(),
        raft_client: wire::RaftClient::default(),
        disk: wire::Disk::default(),
        reserve_nodes: 0,
        starts: Vec::new(),
        commands: Vec::new(),
        plans: Vec::new(),
        chapters: Vec::new(),
        view: wire::View::default(),
    };
    let mut correct_choices = Vec::new();
    let mut hiding_choices = Vec::new();
    let mut answers = Vec::new();
    let mut endings = Vec::new();
    for section in layout.sections {
        match section {
            Section::Title(title) => scenario.title = title,
            Section::Names(names) => scenario.names = names,
            Section::Links(links) => scenario.links = links,
            Section::RaftClient(raft_client) => scenario.raft_client = raft_client,
            Section::Starts(starts) => scenario.starts = starts,
            Section::Commands(commands) => scenario.commands = join_columns(commands)?,
            Section::Plans(Plans { times, commands }) => {
                if times.len() != commands.len() {
                    return None;
                }
                let to_wire_plan = |(at_us, command)| wire::Plan { at_us: Big(at_us), command };
                scenario.plans = running_sums(&times).zip(commands).map(to_wire_plan).collect();
            }
            Section::Chapters(chapters) => {
                let chapter = |Chapter { position, text, choices }| wire::Chapter {
                    position: Big(position),
                    text,
                    choices,
                    right: None,
                    hides_answer: None,
                    answer: String::new(),
                    ending: None,
                };
                scenario.chapters = chapters.into_iter().map(chapter).collect();
            }
            Section::Disk(options) => options.into_iter().for_each(|option| option.set(&mut scenario.disk)),
            Section::ReserveNodes(count) => scenario.reserve_nodes = count,
            Section::Right(choices) => correct_choices = choices,
            Section::HidesAnswer(choices) => hiding_choices = choices,
            Section::Answers(column) => answers = column,
            Section::Endings(column) => endings = column,
            Section::Moment { position, tasks, playhead_us, digest } => {
                let (position, playhead_us) = (Big(position), Big(playhead_us));
                scenario.view = wire::View { position, tasks, playhead_us, digest };
            }
        }
    }
    for (chapter_index, choice) in correct_choices {
        scenario.chapters.get_mut(chapter_index as usize)?.right = Some(choice);
    }
    for (chapter_index, hides_answer) in hiding_choices {
        scenario.chapters.get_mut(chapter_index as usize)?.hides_answer = Some(hides_answer);
    }
    for (chapter_index, answer) in answers {
        scenario.chapters.get_mut(chapter_index as usize)?.answer = answer;
    }
    for (chapter_index, ending) in endings {
        scenario.chapters.get_mut(chapter_index as usize)?.ending = Some(ending);
    }
    Some(scenario)
}

/// Encodes a scenario as a payload.
///
/// # Panics
/// Never: every scenario has a binary form.
pub fn pack(scenario: wire::Scenario) -> Vec<u8> {
    let uncompressed = postcard::to_vec(&into_layout(scenario)).expect("every record has a binary form");
    compress(uncompressed)
}

pub(super) fn compress(uncompressed: Vec<u8>) -> Vec<u8> {
    let deflated = compress_to_vec(&uncompressed, DEFLATE_LEVEL);
    let (method, bytes) =
        if deflated.len() < uncompressed.len() { (DEFLATED, deflated) } else { (PLAIN, uncompressed) };
    [vec![method], bytes].concat()
}

/// Decodes a payload. The scenario is not validated.
pub fn unpack(bytes: &[u8]) -> Result<wire::Scenario, PayloadError> {
    let uncompressed = &decompress(bytes)?;
    let ((format, behaviour), _) =
        postcard::take_from_bytes::<(u16, u16)>(uncompressed).map_err(|_| PayloadError::Malformed)?;
    if !is_supported_version(format, behaviour) {
        return Err(PayloadError::Unknown);
    }
    // Links from before version 1.0 carry the same version numbers, but parse only after they have been rewritten.
    parse(uncompressed)
        .or_else(|| parse(&upgrade_link::<Protocol, Section>(uncompressed)?))
        .ok_or(PayloadError::Malformed)
}

fn parse(uncompressed: &[u8]) -> Option<wire::Scenario> {
    into_scenario(postcard::from_bytes_exact(uncompressed).ok()?)
}

pub(super) fn decompress(bytes: &[u8]) -> Result<Vec<u8>, PayloadError> {
    let (&method, body) = bytes.split_first().ok_or(PayloadError::Malformed)?;
    let uncompressed = match method {
        PLAIN => body.to_vec(),
        DEFLATED => decompress_to_vec_with_limit(body, UNPACKED_MAX).map_err(|error| match error.status {
            miniz_oxide::inflate::TINFLStatus::HasMoreOutput => PayloadError::TooLarge,
            _ => PayloadError::Malformed,
        })?,
        _ => return Err(PayloadError::Unknown),
    };
    if uncompressed.len() > UNPACKED_MAX {
        return Err(PayloadError::TooLarge);
    }
    Ok(uncompressed)
}
