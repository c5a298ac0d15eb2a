//! Checks a chain's verdict on causes with replays of its own, under random numbers that the product has not used.

use super::facts::{delivers, headline, is_running};
use super::presses::{is_drop_at_partition, press};
use super::report::{Exemption, Report};
use super::stalls::{SYMPTOMS, none_has_quorum};
use raftwerk::raft::classic::Reads;
use raftwerk::raft::{ClientResponse, Entry, Log, ProtocolSettings, ReplicaId, ReplicaSet, RoleKind, TimerKind};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{Command, EventName, Groups, MarkKind, PPM, Property, Sim};
use serde_json::Value;

/// The product tests a claim on a sample, so a single continuation may differ. The claim is false if this many differ
/// before `CONFIRMATIONS` more agree than differ.
const REFUTATIONS: u32 = 8;
const CONFIRMATIONS: u32 = 3;
/// A scripted run can have timeouts of an hour, which no replay waits out. Such runs are not counted as [`CUT_SHORT`],
/// because their share depends on the number of random seeds.
const SCRIPTED_TIMEOUT_US_MIN: u64 = 60_000_000;
const CUT_SHORT: Exemption = Exemption { reason: "a replay reaches its limit of events", percent_max: 22 };

/// Whether a replay omits the factor with a code, of the action that ends at a position.
type Omits<'a> = &'a dyn Fn(u64, &str) -> bool;

pub fn number(value: &Value) -> u64 {
    value.as_u64().or_else(|| value.as_str()?.parse().ok()).unwrap_or_else(|| panic!("{value} is a number"))
}

pub fn node(value: &Value) -> ReplicaId {
    ReplicaId(u8::try_from(number(value) - 1).unwrap())
}

/// The initial settings and the actions, each with the position after it.
fn actions(session: &Session) -> Vec<(u64, Command)> {
    let (disk, conditions) = (session.base().extensions.disk, session.base().links);
    let durations = session.sim().ids().map(|replica| Command::SetDurations { replica, durations: disk.durations });
    let intervals =
        session.sim().ids().map(|replica| Command::SetSyncInterval { replica, interval_us: disk.sync_interval_us });
    let settings = durations.chain(intervals).chain([Command::SetLink { link: None, conditions }]);
    settings.map(|it| (0, it)).chain(session.commands().iter().map(|it| (it.step + 1, it.command))).collect()
}

const fn is_forced_timeout(command: Command) -> bool {
    matches!(command, Command::RunNow { event: EventName::Timer { timer, .. } }
        if matches!(timer.kind, TimerKind::Election | TimerKind::Fetch))
}

/// An action without the omitted factors.
fn harmless(run: &Run, mut action: Command, omits: &dyn Fn(&str) -> bool) -> Option<Command> {
    let restart = Command::Restart { replica: action.place(), is_wiped: false };
    let zero = |code, value: &mut u32| *value *= u32::from(!omits(code));
    if is_forced_timeout(action) {
        return (!omits("forced_timeout")).then_some(action);
    }
    match &mut action {
        Command::SetDurations { durations, .. } => {
            zero("sync_time", &mut durations.sync_us);
            zero("apply_time", &mut durations.apply_us);
            zero("snapshot_time", &mut durations.snapshot_us);
        }
        Command::StallDisk { duration_us, .. } => zero("disk_stall", duration_us),
        Command::SetSyncInterval { interval_us, .. } => zero("sync_interval", interval_us),
        Command::RestartFromBackup { .. } | Command::RestartTruncated { .. } if omits("data_loss") => {
            return Some(restart);
        }
        Command::SetLink { conditions: link, .. } => {
            zero("message_loss", &mut link.loss_ppm);
            let timeout_us = run.protocol.timing().shortest_timeout_ms.saturating_mul(1_000);
            if omits("latency") && link.latency_max_us > timeout_us / 4 {
                link.latency_max_us = run.links.latency_max_us.min(timeout_us / 12);
                link.latency_min_us = link.latency_max_us / 2;
            }
        }
        Command::Partition { groups } if omits("partition") => *groups = Groups::default(),
        Command::SetCut { is_cut, .. } if omits("blocked_links") => *is_cut = false,
        Command::SetHeld { is_held, .. } if omits("held_message") => *is_held = false,
        Command::SetClock { rate_ppm, .. } if omits("clock") => *rate_ppm = PPM,
        Command::Restart { .. } if omits("data_loss") => action = restart,
        Command::Crash { .. } if omits("crash") => action = restart,
        Command::Shutdown { .. } if omits("shutdown") => action = restart,
        Command::Pause { replica } if omits("pause") => action = Command::Resume { replica: *replica },
        Command::Drop { .. } if omits("dropped_messages") => return None,
        Command::Delay { .. } if omits("delayed_message") => return None,
        Command::Cancel { .. } if omits("cancelled_task") => return None,
        Command::Transfer { .. } if omits("transfer") => return None,
        Command::Resign { .. } if omits("resignation") => return None,
        Command::ChangeMembers { .. } if omits("membership_change") => return None,
        Command::RunNow { event: EventName::Timer { .. } }
        | Command::PushBack { event: EventName::Timer { .. }, .. }
        | Command::SetTimeout { .. }
        | Command::SpaceTimers { .. }
            if omits("changed_timer") =>
        {
            return None;
        }
        _ => {}
    }
    Some(action)
}

pub fn is_fault(run: &Run, command: Command) -> bool {
    harmless(run, command, &|_| true) != Some(command)
}

/// Repeats an action if it is still possible. A forced timeout applies to the node's present timer.
pub fn repeat(session: &mut Session, command: Command) {
    if session.act_without_undo(command).is_err() && is_forced_timeout(command) {
        let event = session.sim().campaign(command.place());
        let _ = event.map(|event| session.act_without_undo(Command::RunNow { event }));
    }
}

/// Whether the action or the setting at a position is a factor of this kind.
pub fn has_factor(session: &Session, step: u64, code: &str) -> bool {
    let (run, timing) = (session.base(), session.base().protocol.timing());
    let reads = |mode| matches!(&run.protocol, ProtocolSettings::Classic(it) if it.reads == mode);
    match code {
        "local_reads" => reads(Reads::Local),
        "lease_reads" => reads(Reads::Lease),
        "changed_rules" => !run.protocol.changes().is_empty(),
        "idle_interval" => {
            timing.idle_interval_ms >= timing.idle_timeout_ms
                || headline(session).contains(&format!("{} ms", timing.idle_interval_ms))
        }
        "timeout_range" => headline(session).contains("The election timeouts differ"),
        _ => actions(session).into_iter().any(|it| it.0 == step && harmless(run, it.1, &|it| it == code) != Some(it.1)),
    }
}

/// Whether the running voters are a quorum, and reach each other. That is enough even if none of them knows the newest
/// configuration, as when the leader has just removed itself.
fn has_healthy_voters(sim: &Sim) -> bool {
    let running: ReplicaSet = sim.ids().filter(|&id| sim.is_voter(id) && is_running(sim, id.0 + 1)).collect();
    let reaches_all = |id: ReplicaId| running.iter().all(|to| to == id || delivers(sim, id.0 + 1, to.0 + 1));
    sim.voters().is_majority(running) && sim.committers().is_majority(running) && running.iter().all(reaches_all)
}

struct Experiment<'a> {
    session: &'a Session,
    /// The state at each position.
    states: &'a [&'a Sim],
    /// The entry that the effect is about, and its offset.
    entry: Option<(u64, Entry)>,
    blame: &'a Value,
    start: Session,
    /// The position after the effect.
    end: u64,
    /// The positions of the actions that a replay skips altogether.
    skipped: Vec<u64>,
}

impl Experiment<'_> {
    fn time(&self, step: u64) -> u64 {
        self.states[usize::try_from(step).unwrap()].now_us()
    }

    fn has_effect(&self, session: &Session) -> bool {
        let (sim, args) = (session.sim(), &self.blame["effect"]["args"]);
        let became = |test: &dyn Fn(ReplicaId, RoleKind, bool) -> bool| {
            session.marks().iter().filter(|it| it.step > self.start.position()).any(|mark| {
                matches!(mark.kind, MarkKind::Became { role, epoch } if test(mark.replica, role, u64::from(epoch) > number(&args["term"])))
            })
        };
        let has_entry = |log: &Log| {
            let (offset, wanted) = self.entry.expect("a node had the entry");
            let first = offset.min(self.start.sim().committed_log().end_offset());
            (first..log.end_offset())
                .filter_map(|at| log.get(at))
                .any(|it| (it.epoch, it.payload) == (wanted.epoch, wanted.payload))
        };
        match self.blame["effect"]["code"].as_str().unwrap() {
            "violation" => !sim.violations().is_empty(),
            "no_quorum" => none_has_quorum(sim, |from, to| delivers(sim, from, to)) && !has_healthy_voters(sim),
            // The audit of stalls checks these symptoms.
            "stall" => headline(session).split_once('.').is_some_and(|(symptom, _)| SYMPTOMS.contains(&symptom)),
            "wait" => !has_entry(sim.committed_log()),
            "unanswered" => {
                let last_read = sim.reads().iter().rfind(|read| read.node == node(&args["node"]));
                !last_read.is_some_and(|read| matches!(read.response, Some(ClientResponse::Done { .. })))
            }
            "no_takeover" => !session.marks().iter().any(|mark| {
                (mark.step > self.start.position() && mark.replica == node(&args["node"]))
                    && matches!(mark.kind, MarkKind::Became { role: RoleKind::Leader, .. })
            }),
            "not_added" => args["nodes"].as_array().unwrap().iter().any(|added| !sim.voters().contains(node(added))),
            "loss" => {
                !has_entry(sim.committed_log()) && !sim.leader().and_then(|it| sim.log(it.0)).is_some_and(has_entry)
            }
            "election" => {
                sim.leader().is_none_or(|it| it.0 != node(&args["node"]))
                    || became(&|_, role, is_later| role == RoleKind::Leader && is_later)
            }
            "step_down" => {
                became(&|id, role, is_later| id == node(&args["node"]) || role == RoleKind::Leader && is_later)
            }
            "timeout" => became(&|id, role, is_later| {
                id == node(&args["node"]) && (is_later || matches!(role, RoleKind::Prospective | RoleKind::Candidate))
            }),
            other => panic!("{other} has no check"),
        }
    }

    /// Sets up the network and the nodes as if the omitted factors had not begun.
    fn undo(&self, session: &mut Session, omits: Omits<'_>) {
        use Command::{Crash, Heal, Partition, Pause, SetClock, SetCut, SetHeld, SetLink, Shutdown};
        let past: Vec<_> = actions(self.session).into_iter().filter(|it| it.0 <= self.start.position()).collect();
        let subject = |action: Command| match action {
            Crash { .. } | Shutdown { .. } => Some((0, action.place())),
            Pause { .. } => Some((1, action.place())),
            SetClock { .. } => Some((2, action.place())),
            Command::SetDurations { .. } => Some((3, action.place())),
            Command::StallDisk { .. } => Some((4, action.place())),
            Command::SetSyncInterval { .. } => Some((5, action.place())),
            _ => None,
        };
        for (index, &(step, action)) in past.iter().enumerate() {
            let Some(wanted) = harmless(self.session.base(), action, &|code| omits(step, code)) else { continue };
            let is_due = match action {
                SetLink { .. } | SetCut { .. } | Partition { .. } | Heal => true,
                SetHeld { .. } => wanted != action,
                _ => {
                    wanted != action
                        && subject(action).is_some()
                        && past[index + 1..].iter().all(|it| subject(it.1) != subject(action))
                }
            };
            if is_due {
                let _ = session.act_without_undo(wanted);
            }
        }
    }

    fn replay(&self, omits: Omits<'_>, seed: u32, report: &mut Report) -> bool {
        let (mut session, base, end_us) = (self.start.clone(), self.session.base(), number(&self.blame["end_us"]));
        session.act_without_undo(Command::Reseed { seed }).unwrap();
        self.undo(&mut session, omits);
        let limit = session.position() + 4 * self.end + 4_000;
        let run_to = |session: &mut Session, at_us: u64, events: usize| {
            while session.next_due_us() < at_us && session.position() < limit && session.step_unseen() {}
            (0..events).for_each(|_| _ = session.next_due_us() == at_us && session.step_unseen());
            session.set_playhead(at_us);
        };
        let mut last = self.start.position();
        for placed in self.session.commands().iter().filter(|it| it.step >= self.start.position() && it.at_us <= end_us)
        {
            run_to(
                &mut session,
                placed.at_us,
                (last + 1..=placed.step).filter(|&it| self.time(it) == placed.at_us).count(),
            );
            last = placed.step + 1;
            if self.skipped.contains(&last) || is_drop_at_partition(self.session, placed) {
                continue;
            }
            let is_late_fault = last > self.end && is_fault(base, placed.command);
            let Some(action) = harmless(base, placed.command, &|code| omits(last, code)).filter(|_| !is_late_fault)
            else {
                continue;
            };
            match self.states.get(usize::try_from(last).unwrap()) {
                Some(after) => press(&mut session, action, placed.is_planned, after),
                None => repeat(&mut session, action),
            }
        }
        if self.blame["effect"]["code"] == "stall" {
            run_to(&mut session, self.session.playhead_us(), 100);
            if self.has_effect(&session) {
                return true;
            }
        }
        run_to(&mut session, end_us, 100);
        if base.protocol.longest_timeout_us() < SCRIPTED_TIMEOUT_US_MIN {
            report.skips(CUT_SHORT, session.position() >= limit);
        }
        self.has_effect(&session)
    }

    fn confirms(&self, omits: Omits<'_>, expected: bool, report: &mut Report) -> bool {
        let (mut agreed, mut differed) = (0, 0);
        while differed < REFUTATIONS && agreed < differed + CONFIRMATIONS {
            let is_expected = self.replay(omits, agreed + differed, report) == expected;
            *(if is_expected { &mut agreed } else { &mut differed }) += 1;
        }
        differed < REFUTATIONS
    }
}

fn includes(causes: &[&Value], step: u64, code: &str) -> bool {
    causes.iter().any(|it| it["code"] == code && it["steps"].as_array().unwrap().iter().any(|it| number(it) == step))
}

/// Whether the same actions, at the same times, give no stale read with ReadIndex.
fn is_cured_by_read_index(session: &Session) -> bool {
    let mut run = session.run().under(session.base().protocol.family());
    if let ProtocolSettings::Classic(raft) = &mut run.protocol {
        raft.reads = Reads::Index;
    }
    let mut run = Session::from_run(run).unwrap();
    while run.next_due_us() <= session.playhead_us() && run.step_unseen() {}
    run.sim().violations().first().is_none_or(|it| it.property != Property::LinearizableReads)
}

pub fn audit(session: &Session, states: &[&Sim], chain: &Value, report: &mut Report) -> Result<(), String> {
    let (blame, links) = (&chain["blame"], chain["links"].as_array().unwrap());
    let require = |holds: bool, fault: &str| holds.ok_or_else(|| format!("{fault}: {}", blame["effect"]["code"]));
    if links.iter().any(|link| link["is_cause"] == true && link["args"]["kind"] == "local_reads") {
        report.reach("local_reads", String::new);
        require(is_cured_by_read_index(session), "ReadIndex does not help")?;
    }
    let Some(code) = blame["code"].as_str() else { return Ok(()) };
    let causes: Vec<&Value> = blame["causes"].as_array().unwrap().iter().collect();
    let remarks: String = links.iter().filter_map(|link| link["remark"].as_str()).collect();
    report.reach(code, || remarks.clone());
    require(remarks.contains("suffice") != blame["sufficient"].is_null(), "the sentence makes another claim")?;
    for cause in &causes {
        let kind = cause["code"].as_str().unwrap();
        report.reach(&format!("{kind}{}", if cause["steps"][0] == "0" { " from the start" } else { "" }), || {
            cause["text"].to_string()
        });
        require(
            links.iter().any(|it| it["is_cause"] == true && it["step"] == cause["steps"][0]),
            "a cause is not shown",
        )?;
        let breaks_assumption =
            ["data_loss", "sync_interval"].contains(&kind) || kind == "clock" && session.base().protocol.has_leases();
        require(chain["about"] != "violation" || breaks_assumption, "a tolerated fault is blamed")?;
    }
    let mut start = session.clone();
    start.forget_others();
    if start.position() != number(&blame["start"]) {
        start.seek(number(&blame["start"]));
    }
    start.forget_ahead();
    start.scheduled().to_vec().into_iter().for_each(|plan| start.unschedule(plan));
    let (id, end) = (&blame["effect"]["args"]["entry"], number(&links[links.len() - 1]["step"]));
    let logs = states
        .iter()
        .rev()
        .filter(|sim| sim.steps() <= end)
        .flat_map(|sim| sim.ids().filter_map(|id| sim.log(id).or_else(|| sim.disk_log(id))));
    let entry = id["offset"]
        .as_u64()
        .and_then(|at| Some((at, logs.filter_map(|log| log.get(at)).find(|it| id["term"] == it.epoch)?)));
    let mut experiment = Experiment { session, states, entry, blame, start, end, skipped: Vec::new() };
    // "Without this" must also hold if the action never happens. Without a loss of data, the node still restarts.
    if remarks.contains("Without this") && causes[0]["steps"][0] != "0" && causes[0]["code"] != "data_loss" {
        experiment.skipped = causes[0]["steps"].as_array().unwrap().iter().map(number).collect();
        require(experiment.confirms(&|_, _| false, false, report), "it also happens if the action is skipped")?;
        experiment.skipped.clear();
    }
    let remedies = causes.chunks(if code == "each_needed" { 1 } else { causes.len() }).filter(|_| code != "sufficient");
    for (index, remedy) in remedies.enumerate() {
        require(
            experiment.confirms(&|step, code| includes(remedy, step, code), false, report),
            "it also happens without the cause",
        )?;
        let offered =
            Session::from_run(Run::from_link(blame["replays"][index].as_str().unwrap()).unwrap().unwrap()).unwrap();
        require(
            offered.difference().is_none() && !experiment.has_effect(&offered),
            "the offered replay has the effect",
        )?;
    }
    let Some(size) = blame["sufficient"].as_u64() else { return Ok(()) };
    for set in (0..1_u64 << causes.len()).filter(|set| u64::from(set.count_ones()) == size) {
        let kept: Vec<&Value> =
            (0..causes.len()).filter(|index| set >> index & 1 == 1).map(|index| causes[index]).collect();
        let omits = |step, code: &str| {
            !includes(&kept, step, code) && (code != "membership_change" || includes(&causes, step, code))
        };
        require(experiment.confirms(&omits, true, report), "the causes do not suffice alone")?;
    }
    Ok(())
}

pub fn expected() -> impl Iterator<Item = String> {
    let claims = ["each_needed", "each_sufficient", "some_sufficient", "together"];
    let settings = ["message_loss from the start", "latency from the start", "apply_time from the start"];
    let others =
        ["crash", "partition", "blocked_links", "pause", "sync_time", "disk_stall", "transfer", "forced_timeout"];
    claims.into_iter().chain(settings).chain(others).map(str::to_owned)
}
