//! A stalled run has a headline with a true cause, and following its advice ends the stall.

use super::facts::{
    Nodes, Template, advice, as_clause, delivers, has_role, headline, id, is_running, leaders, log, named_nodes,
    needed, newest_leader, nodes, numbers, status, suffices, term, those, voter_sets, voters_among,
};
use super::report::{Exemption, Report};
use super::{disks, pauses};
use crate::properties::script::Script;
use raftwerk::raft::{ProtocolSettings, Replica, RoleKind};
use raftwerk::session::Session;
use raftwerk::sim::{Command, LinkConditions, MarkKind, PPM, Sim, client_id};
use std::sync::LazyLock;

/// The first and the last are predictions; the others describe the recent past.
pub const SYMPTOMS: [&str; 5] = [
    "New writes cannot commit",
    "Nobody is getting elected",
    "Leaders keep getting deposed",
    "Writes are not committing",
    "The membership change has stalled the cluster",
];

/// A run has stalled if it makes no progress for this many of its longest timeouts.
const STALL_TIMEOUTS: u64 = 10;

const BROKEN_RUN: Exemption =
    Exemption { reason: "a violation or a fatal error interrupts the advice", percent_max: 6 };
const NO_REPAIR: Exemption = Exemption { reason: "no repair is known after a lost disk", percent_max: 1 };

type Check = fn(&Sim, &[String]) -> bool;

fn node(text: &str) -> u8 {
    *named_nodes(text).first().expect("a node")
}

/// A node with a new KRaft disk is no voter, even if no running node is left to know that.
fn is_voter(sim: &Sim, node: u8) -> bool {
    let knows_voters = |node| status(sim, node).is_some() && !voter_sets(sim, node)[0].is_empty();
    sim.is_voter(id(node)) && (sim.directory(id(node)) <= 1 || !those(sim, knows_voters).is_empty())
}

fn links(sim: &Sim) -> impl Iterator<Item = LinkConditions> {
    sim.ids().flat_map(move |from| sim.ids().filter(move |&to| to != from).map(move |to| sim.link(from, to)))
}

/// Whether a node is connected to a majority of its voters.
fn has_quorum(sim: &Sim, node: u8, is_connected: impl Fn(u8, u8) -> bool) -> bool {
    let peers = those(sim, |peer| {
        peer == node || is_running(sim, peer) && is_connected(node, peer) && is_connected(peer, node)
    });
    is_running(sim, node)
        && suffices(sim, &voters_among(sim, node, &peers), &voter_sets(sim, node), newest_leader(sim).is_some())
}

/// Whether no leader or voter is connected to a majority, by the newest configuration.
pub fn none_has_quorum(sim: &Sim, is_connected: impl Fn(u8, u8) -> bool + Copy) -> bool {
    let is_current = |node| sim.votes(id(node)).is_some_and(|it| it.voters == sim.voters()) && is_voter(sim, node);
    those(sim, |node| is_current(node) && has_quorum(sim, node, is_connected)).is_empty()
}

pub fn has_no_quorum(sim: &Sim) -> bool {
    none_has_quorum(sim, |from, to| delivers(sim, from, to))
}

/// Whether a majority is connected without a leader and the nodes that still accept its messages.
fn can_replace(sim: &Sim, leader: u8) -> bool {
    let hears = |node| is_running(sim, leader) && delivers(sim, leader, node) && term(sim, node) <= term(sim, leader);
    let free = those(sim, |node| node != leader && is_running(sim, node) && !hears(node));
    free.iter().any(|&node| has_quorum(sim, node, |from, to| free.contains(&from) && delivers(sim, from, to)))
}

fn too_few_run(sim: &Sim, parts: &[String], set: Option<usize>) -> bool {
    let voters: Nodes = match (sim.voters().both(), set) {
        (Some(both), Some(set)) => nodes(both[set]),
        (None, None | Some(1)) => nodes(sim.voters().all()),
        _ => return false,
    };
    let running = voters.iter().filter(|&&node| is_running(sim, node) && is_voter(sim, node)).count();
    let need = needed(sim, &voters, newest_leader(sim).is_some());
    numbers(&parts.join(" ").replace("none", "0")) == [running, need] && running < need
}

const CAUSES: [(&str, Check); 27] = [
    ("no other node has taken over as the leader", |sim, _| newest_leader(sim).is_some_and(|it| sim.is_paused(id(it)))),
    ("no voters are running", |sim, _| those(sim, |node| is_running(sim, node) && is_voter(sim, node)).is_empty()),
    ("only {n} voters? (?:is|are) running, and {n} are needed", |sim, parts| too_few_run(sim, parts, None)),
    ("(?:only )?(none|[0-9]+) of the old voters (?:is|are) running, and {n} (?:is|are) needed", |sim, parts| {
        too_few_run(sim, parts, Some(0))
    }),
    ("(?:only )?(none|[0-9]+) of the new voters (?:is|are) running, and {n} (?:is|are) needed", |sim, parts| {
        too_few_run(sim, parts, Some(1))
    }),
    ("{nodes} lost (?:its disk|their disks), which leaves too few nodes that can vote", |sim, parts| {
        named_nodes(&parts[0]).iter().all(|&node| sim.directory(id(node)) > 1)
    }),
    ("{nodes} (cannot reach|does not hear back from) a majority of the new voters", |sim, parts| {
        super::directions::lacks_majority(sim, node(&parts[0]), &parts[1])
    }),
    ("no side of the partition can form a majority", |sim, _| {
        none_has_quorum(sim, |from, to| sim.groups().of(id(from)) == sim.groups().of(id(to)))
    }),
    ("no voter has a two-way connection to a majority", |sim, _| {
        none_has_quorum(sim, |from, to| delivers(sim, from, to))
    }),
    ("{nodes} is still the leader but cannot exchange messages with a majority", |sim, parts| {
        has_role(sim, node(&parts[0]), RoleKind::Leader)
            && is_running(sim, node(&parts[0]))
            && !has_quorum(sim, node(&parts[0]), |from, to| delivers(sim, from, to))
            && !can_replace(sim, node(&parts[0]))
    }),
    ("{nodes} is isolated from the majority, which has not elected a new leader yet", |sim, parts| {
        let leader = node(&parts[0]);
        newest_leader(sim) == Some(leader)
            && is_running(sim, leader)
            && !has_quorum(sim, leader, |from, to| delivers(sim, from, to))
            && can_replace(sim, leader)
    }),
    ("{nodes} can reach a majority, but {nodes} (?:has a|have) more up-to-date logs?", |sim, parts| {
        let last = |node| (log(sim, node).last_epoch(), log(sim, node).end_offset());
        has_quorum(sim, node(&parts[0]), |from, to| delivers(sim, from, to))
            && named_nodes(&parts[1]).iter().all(|&other| last(other) > last(node(&parts[0])))
    }),
    (
        "{nodes} (?:does not know that it is a voter|do not know that they are voters) and rejects? every pre-vote",
        |sim, parts| {
            named_nodes(&parts[0]).iter().all(|&node| sim.replica(id(node)).is_some_and(|it| !it.may_campaign()))
        },
    ),
    ("messages from {nodes} do not reach {nodes}, which keeps starting elections", |sim, parts| {
        !delivers(sim, node(&parts[0]), node(&parts[1]))
    }),
    ("{nodes} is no longer a voter but keeps starting elections", |sim, parts| {
        sim.replica(id(node(&parts[0]))).is_some_and(Replica::may_campaign)
            && !sim.voters().contains(id(node(&parts[0])))
    }),
    ("a round trip takes up to {n} ms, but a timeout can be as short as {n} ms", |sim, parts| {
        let [trip, timeout] = numbers(&parts.join(" "))[..] else { return false };
        let longest = links(sim).map(|link| link.latency_max_us as usize / 1_000).max().unwrap_or(0);
        timeout <= trip && longest <= trip && trip <= 2 * longest + 1
    }),
    ("a round trip takes up to {n} ms, so the leader is still waiting for acknowledgements", |sim, parts| {
        let longest = links(sim).map(|link| link.latency_max_us as usize / 1_000).max().unwrap_or(0);
        newest_leader(sim).is_some() && (longest..=2 * longest + 1).contains(&numbers(&parts[0])[0])
    }),
    ("heartbeats are {n} ms apart, but an election timeout can be as short as {n} ms", |sim, parts| {
        let ProtocolSettings::Classic(raft) = &sim.settings().protocol else { return false };
        numbers(&parts.join(" ")) == [raft.heartbeat_ms as usize, raft.election_min_ms as usize]
    }),
    ("a Fetch can wait {n} ms at the leader but times out after {n} ms", |sim, parts| {
        let ProtocolSettings::KRaft(it) = &sim.settings().protocol else { return false };
        numbers(&parts.join(" "))
            == [it.fetch_max_wait_ms as usize, it.fetch_timeout_ms.min(it.request_timeout_ms) as usize]
    }),
    ("the election timeouts differ by at most {n} ms, so the vote keeps splitting", |sim, parts| {
        let ProtocolSettings::Classic(raft) = &sim.settings().protocol else { return false };
        numbers(&parts[0]) == [(raft.election_max_ms - raft.election_min_ms) as usize]
    }),
    ("the clocks? on {nodes} runs? too fast or too slow for the timeouts", |sim, parts| {
        named_nodes(&parts[0]).iter().all(|&node| sim.clock(id(node)).rate_ppm != PPM)
    }),
    ("links lose up to {n}% of the messages", |sim, parts| {
        let clients = (0..).zip(sim.clients()).flat_map(|(it, _)| sim.ids().map(move |to| sim.link(client_id(it), to)));
        links(sim).chain(clients).any(|link| link.loss_ppm.div_ceil(10_000).to_string() == parts[0])
    }),
    ("a timer task on {nodes} was cancelled", |sim, parts| {
        let sleeps = |&node: &u8| {
            sim.raft_client(id(node)).is_some_and(|it| it.waking().count() < it.replica().timers().armed().count())
        };
        named_nodes(&parts[0]).iter().all(sleeps)
    }),
    ("the uncommitted entries are from earlier terms and must wait for one from the current term", |sim, _| {
        newest_leader(sim).is_some_and(|leader| log(sim, leader).last_epoch() < term(sim, leader))
    }),
    (
        "{nodes} lost acknowledged entries, which the leader does not resend under this run’s older rules",
        |sim, parts| {
            let peers = newest_leader(sim).and_then(|leader| sim.replica(id(leader))?.peers()).unwrap_or_default();
            named_nodes(&parts[0])
                .iter()
                .all(|&node| peers.iter().any(|it| it.id == id(node) && it.matched > Some(log(sim, node).end_offset())))
        },
    ),
    ("{nodes} keeps redirecting client {n} to {nodes}, which is not the leader", |sim, parts| {
        let to = node(&parts[2]);
        status(sim, node(&parts[0])).is_some_and(|it| it.leader == Some(id(to))) && newest_leader(sim) != Some(to)
    }),
    ("client {n} cannot (?:reach|exchange messages with) the leader", |sim, parts| {
        let client = client_id(node(&parts[0]) - 1);
        newest_leader(sim)
            .is_some_and(|leader| sim.is_blocked(client, id(leader)) || sim.link(client, id(leader)).loss_ppm == PPM)
    }),
];

/// What a headline and its reason say about a stall.
struct Diagnosis {
    symptom: &'static str,
    cause: String,
}

fn diagnosis(headline: &str) -> Option<Diagnosis> {
    let (symptom, cause) = headline.split_once(". ")?;
    let (symptom, _) = pauses::split_condition(symptom);
    Some(Diagnosis { symptom: SYMPTOMS.into_iter().find(|it| *it == symptom)?, cause: as_clause(cause) })
}

/// Whether the leader would reach a majority of the voters that it had before an earlier membership change.
fn had_majority_before_change(session: &Session) -> bool {
    let (sim, leader) = (session.sim(), newest_leader(session.sim()).expect("a leader"));
    let is_linked =
        |peer| peer == leader || is_running(sim, peer) && delivers(sim, leader, peer) && delivers(sim, peer, leader);
    let changes = session.commands().iter().filter(|it| matches!(it.command, Command::ChangeMembers { .. }));
    let mut old_voters = changes.filter_map(|change| Some(nodes(session.after_step(change.step)?.voters().all())));
    old_voters.any(|voters| suffices(sim, &those(sim, is_linked), &[voters], true))
}

/// Checks the cause that a headline gives. Returns whether it reports a stall.
pub fn audit_facts(session: &Session, headline: &str, report: &mut Report) -> bool {
    static TEMPLATES: LazyLock<[Template; CAUSES.len()]> = LazyLock::new(|| CAUSES.map(|it| Template::new(it.0)));
    let Some(Diagnosis { symptom, cause }) = diagnosis(headline) else { return false };
    report.reach(symptom, || headline.to_owned());
    pauses::audit_text(session, headline, report);
    if symptom == SYMPTOMS[4] && !had_majority_before_change(session) {
        report.fault(session, format!("false: {symptom}"), || headline.to_owned());
    }
    if disks::audit_clause(session, &cause, report) {
        return true;
    }
    let found = TEMPLATES
        .iter()
        .zip(CAUSES)
        .find_map(|(template, (_, check))| Some((template.read(&cause)?, template.text, check)));
    match found {
        Some((parts, name, check)) if check(session.sim(), &parts) => report.reach(name, || headline.to_owned()),
        Some((_, name, _)) => report.fault(session, format!("a false cause: {name}"), || headline.to_owned()),
        None => report.fault(session, "an unknown cause".into(), || headline.to_owned()),
    }
    true
}

/// What happened in the last `timeouts` longest timeouts.
struct Progress {
    elections: usize,
    has_committed: bool,
}

impl Progress {
    fn within(session: &Session, timeouts: u64) -> Self {
        let since_us = session.playhead_us().saturating_sub(timeouts * session.base().protocol.longest_timeout_us());
        let recent = || session.marks().iter().filter(|mark| mark.at_us >= since_us).map(|mark| mark.kind);
        Self {
            elections: recent().filter(|it| matches!(it, MarkKind::Became { role: RoleKind::Leader, .. })).count(),
            has_committed: recent().any(|it| matches!(it, MarkKind::Committed { .. })),
        }
    }
}

fn wait(session: &mut Session) {
    let end_us = session.playhead_us() + (STALL_TIMEOUTS + 4) * session.base().protocol.longest_timeout_us();
    while session.next_due_us() <= end_us && session.step_unseen() {}
    session.look_back();
    session.set_playhead(end_us);
}

fn is_stalled(session: &Session) -> bool {
    let (sim, progress) = (session.sim(), Progress::within(session, STALL_TIMEOUTS));
    let leader = newest_leader(sim);
    let has_work = leader.is_none_or(|leader| log(sim, leader).end_offset() > sim.committed_log().end_offset())
        || sim.clients().iter().any(|client| client.every_us() > 0);
    let has_lasting_leader = leader.is_some() && progress.elections == 0;
    let has_had_leader = session
        .marks()
        .iter()
        .rev()
        .take_while(|it| {
            it.at_us + STALL_TIMEOUTS * sim.settings().protocol.longest_timeout_us() > session.playhead_us()
        })
        .any(|it| matches!(it.kind, MarkKind::Stopped | MarkKind::Became { role: RoleKind::Resigned, .. }));
    progress.elections >= 6
        || has_work
            && !progress.has_committed
            && (has_lasting_leader
                || leader.is_none() && progress.elections == 0 && !has_had_leader && is_leaderless_since(session))
}

/// Whether there was no leader at the start of the period that `is_stalled` examines.
fn is_leaderless_since(session: &Session) -> bool {
    let mut earlier = session.clone();
    earlier
        .seek_time(session.playhead_us().saturating_sub(STALL_TIMEOUTS * session.base().protocol.longest_timeout_us()));
    leaders(earlier.sim()).is_empty()
}

/// Whether a write that is submitted now, to any present or future leader, commits.
pub fn new_write_commits(session: &Session) -> bool {
    const MARKER: u64 = u64::MAX;
    let mut session = session.clone();
    for _ in 0..4 {
        for leader in leaders(session.sim()) {
            let _ = session.act(Command::Append { replica: id(leader), key: 0, value: MARKER, count: 1 });
        }
        session.run_ms(session.base().protocol.longest_timeout_us() / 1_000);
    }
    let committed = session.sim().committed_log();
    (0..committed.end_offset()).any(|offset| format!("{:?}", committed.get(offset)).contains(&MARKER.to_string()))
}

/// The same faults in a new cluster with other timeouts.
fn with_settings(session: &Session, advice: &str) -> Session {
    let mut scenario = session.run().under(session.base().protocol.family());
    match &mut scenario.protocol {
        ProtocolSettings::Classic(raft) if advice.contains("heartbeat") => raft.heartbeat_ms = raft.election_min_ms / 5,
        ProtocolSettings::Classic(raft) => raft.election_max_ms = 2 * raft.election_min_ms,
        ProtocolSettings::KRaft(kraft) => {
            kraft.request_timeout_ms = kraft.request_timeout_ms.max(2_000);
            kraft.fetch_max_wait_ms = kraft.fetch_max_wait_ms.min(500);
        }
    }
    let mut run = Session::from_run(scenario).expect("the run opens");
    run.run_ms(session.playhead_us() / 1_000);
    run
}

/// Does what one sentence of advice says. False if the audit does not understand it.
fn follow(session: &mut Session, sentence: &str) -> bool {
    let named = || named_nodes(sentence).into_iter().map(id);
    let restart =
        |replica| [Command::Crash { replica, keep_unflushed: true }, Command::Restart { replica, is_wiped: false }];
    let sim = session.sim();
    let ends = || sim.ids().chain((0..sim.clients().len()).map(|client| client_id(client.try_into().unwrap())));
    let change_links = |change: &dyn Fn(LinkConditions) -> LinkConditions| {
        let pairs =
            ends().flat_map(|from| ends().map(move |to| (from, to))).filter(|&(from, to)| sim.has_link(from, to));
        let changed = pairs.filter(|&(from, to)| change(sim.link(from, to)) != sim.link(from, to));
        changed
            .map(|(from, to)| Command::SetLink { link: Some((from, to)), conditions: change(sim.link(from, to)) })
            .collect()
    };
    let commands: Vec<Command> = match sentence.split(' ').take(3).collect::<Vec<_>>()[..] {
        // Any of the nodes will do, so the position picks them.
        ["Restart", count, "of"] => {
            let (_, list) = sentence.split_once(" of ").expect("a list");
            let mut nodes: Vec<_> = named_nodes(list).into_iter().map(id).collect();
            let shift = usize::try_from(session.position()).expect("a short run") % nodes.len();
            nodes.rotate_left(shift);
            nodes.into_iter().take(count.parse().unwrap_or(1)).flat_map(restart).collect()
        }
        ["Restart", ..] => named().flat_map(restart).collect(),
        ["Resume", ..] => named().map(|replica| Command::Resume { replica }).collect(),
        ["Crash", ..] => named().map(|replica| Command::Crash { replica, keep_unflushed: true }).collect(),
        ["Heal", ..] | ["Restore", "the", "blocked"] => vec![Command::Heal],
        ["Reduce", "the", "message"] => change_links(&|link| LinkConditions { loss_ppm: 0, ..link }),
        ["Reset", ..] => sim.ids().map(|replica| Command::SetClock { replica, rate_ppm: PPM }).collect(),
        ["Submit", ..] => {
            leaders(sim).into_iter().map(|it| Command::Append { replica: id(it), key: 0, value: 1, count: 1 }).collect()
        }
        ["Lower", "the", "latency," | "latency"] => {
            change_links(&|link| LinkConditions { latency_min_us: 5_000, latency_max_us: 15_000, ..link })
        }
        ["With", "CheckQuorum,", ..] if !sim.settings().protocol.has_check_quorum() => Vec::new(),
        ["PreVote", ..] if !sim.settings().protocol.has_pre_vote() => Vec::new(),
        ["Wait", ..] => Vec::new(),
        ["Start", "a", "cluster"] => {
            *session = with_settings(session, sentence);
            Vec::new()
        }
        _ => return false,
    };
    commands.into_iter().for_each(|command| _ = session.act(command));
    true
}

/// Whether restarting every node and repairing every link lets a write commit.
fn recovers_after_all_repairs(session: &Session) -> bool {
    let mut session = session.clone();
    let restart = format!("Restart {:?}", those(session.sim(), |_| true));
    for sentence in [&restart, "Heal", "Reduce the message loss", "Reset", "Lower the latency,"] {
        follow(&mut session, sentence);
    }
    wait(&mut session);
    new_write_commits(&session)
}

/// The user's last request stays in the headline of a cluster without a majority, so this first makes a harmless move.
fn headline_after_a_move(session: &Session) -> String {
    let text = headline(session);
    if diagnosis(&text).is_some() || advice(session).is_empty() {
        return text;
    }
    let (mut session, rate_ppm) = (session.clone(), session.sim().clock(id(1)).rate_ppm);
    _ = session.act(Command::SetClock { replica: id(1), rate_ppm });
    headline(&session)
}

pub fn audit(mut session: Session, report: &mut Report) {
    let text = headline(&session);
    audit_facts(&session, &text.replace("epoch", "term"), report);
    if text.starts_with(SYMPTOMS[0]) && new_write_commits(&session) {
        report.fault(&session, "a write commits after all".into(), || text);
    }
    let mut followed: Vec<String> = Vec::new();
    loop {
        wait(&mut session);
        let text = headline_after_a_move(&session).replace("epoch", "term");
        // A node that has lost its disk can stop with a fatal error each time it restarts.
        let has_failed_again = !followed.is_empty() && session.sim().ids().any(|id| session.sim().fault(id).is_some());
        if report.skips(BROKEN_RUN, !session.sim().violations().is_empty() || has_failed_again) {
            return;
        }
        audit_facts(&session, &text, report);
        let Some(Diagnosis { symptom, cause }) = diagnosis(&text) else {
            if is_stalled(&session) {
                let family = session.base().protocol.family();
                report.fault(&session, format!("{family:?}: a stall without a cause"), || {
                    format!("{text} {}", describe(session.sim()))
                });
            }
            return;
        };
        let (advice, recent) = (advice(&session), Progress::within(&session, 2));
        let text = format!("{text} {advice}");
        let is_true = match symptom {
            "Nobody is getting elected" => leaders(session.sim()).is_empty() && recent.elections == 0,
            "Leaders keep getting deposed" => Progress::within(&session, STALL_TIMEOUTS).elections >= 3,
            "Writes are not committing" => !recent.has_committed,
            _ => !new_write_commits(&session),
        };
        // A lost disk can leave a cluster in a state from which the protocol has no way out.
        if report.skips(NO_REPAIR, is_true && advice == "There is no known fix." && session.sim().has_lost_a_disk()) {
            return;
        }
        // A write helps only the leader that receives it, so that advice may be repeated for its successor.
        let text = if advice.starts_with("Submit") { format!("{text} {:?}", session.leader()) } else { text.clone() };
        let is_repeated = followed.last() == Some(&text) || followed.len() > 8;
        let is_hopeless =
            ["There is no known fix.", "Restarting nodes will not help."].iter().any(|it| advice.starts_with(it));
        let kind = cause.replace(char::is_numeric, "").replace(", ", "");
        if !is_true || is_repeated || is_hopeless && recovers_after_all_repairs(&session) {
            let fault = if is_true { format!("the advice is wrong: {kind}") } else { format!("false: {symptom}") };
            report.fault(&session, fault, || format!("{text} after {followed:?} {}", describe(session.sim())));
        } else if let Some(actions) = disks::follow(&session, advice.trim_end_matches('.'), &cause) {
            session.act_all(&actions).expect("the nodes exist");
            followed.push(text);
            continue;
        } else if !is_hopeless && !advice.split_terminator('.').all(|sentence| follow(&mut session, sentence.trim())) {
            report.fault(&session, "unknown advice".into(), || text.clone());
        } else if !is_hopeless {
            followed.push(text);
            continue;
        }
        return;
    }
}

fn describe(sim: &Sim) -> String {
    let node = |node| {
        let Some(it) = status(sim, node) else { return format!("\n    {node}: down") };
        let (voters, hears) =
            (voter_sets(sim, node), those(sim, |from| is_running(sim, from) && delivers(sim, from, node)));
        let (last, disk) = (log(sim, node).last(), sim.directory(id(node)));
        format!(
            "\n    {node}: {:?} {} of {:?}, log {last:?}, voters {voters:?}, hears {hears:?}, disk {disk}",
            it.role,
            it.epoch,
            it.leader.map(|id| id.0 + 1)
        )
    };
    (1..=sim.replicas()).map(node).collect()
}

pub fn expected() -> impl Iterator<Item = String> {
    // The scenes with membership changes reach the other two.
    let sentences = SYMPTOMS.into_iter().chain(CAUSES.map(|it| it.0));
    sentences.filter(|text| *text != SYMPTOMS[4] && !text.ends_with("majority of the new voters")).map(str::to_owned)
}
